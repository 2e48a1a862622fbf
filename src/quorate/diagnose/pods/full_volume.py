"""Which volume a "no space" message is about. An expansion cannot be undone, so a PVC is named only if it is known."""

import posixpath
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from quorate.diagnose.pods.files import mount_at
from quorate.kube import Obj
from quorate.kube.objects import namespace_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import LogMessage, is_request, log_of
from quorate.model.storage.directories import is_within

FULL = 0.8
"""The used share of bytes or inodes from which a volume can be the reason: some servers stop at a watermark of 85 %."""
SHARED_MEMORY = "/dev/shm"
_NO_VOLUME = lazy_regex(
    r"(?i)/dev/shm|shared memory|\b(?:shmget|semget|semaphores?|file watchers)\b|inotify|cgroup|ephemeral-storage|of the node"
)
"""The kernel also answers ENOSPC when one of its own tables is full."""
_PATH = lazy_regex(r"""(?:^|(?<=[\s'"`(=]))/[\w.@#+-]+(?:/[\w.@#+-]+)*""")
_NO_DATA = lazy_regex(r"\.(?:go|py|js|rb|rs|php|java|cc?|cpp|h|sh)$|/s?bin/")
"""Paths that say who reports the error."""
_SYSTEM = lazy_regex(r"^/(?:tmp|var|run|home|root|opt|usr|etc)(?:/|$)")
"""Outside of the mounts, any other path may be that of a request, unless the words around it show a file."""
_BEFORE_FILE = lazy_regex(
    r"""(?i)\b(?:writ\w+|open\w*|creat\w+|mkdir|file|dir|directory|stream|device)(?: to)?:? ['"`]?$"""
)
_AFTER_FILE = lazy_regex(r"""(?i)^['"`]?(?:: | \()no space left""")
_EXCEPTION = lazy_regex(r"^(?:Caused by: )?[\w.$]+(?:Exception|Error)\b")
_WAL = lazy_regex(r"(?i)(?<!rene)(?<!dra)wal(?![a-z])|write-ahead|xlog")
"""As in "pgwal" and "db-1-wal", but not in "renewal" or "wallet"."""


@dataclass(frozen=True, slots=True)
class FullVolume:
    """What has no space. Either `claim` is the PVC to expand, or `remediation` says what to do instead.

    summary   what is wrong, as a clause; None with a `claim`
    """

    claim: str | None = None
    summary: str | None = None
    remediation: str | None = None


def full_volume(evidence: Evidence, pod: Obj, container: Obj, message: LogMessage) -> FullVolume | None:
    """Return what is full, by the path in the message, the mounts and the volume usage; None if the pod has no volume for it."""
    text = f"{message.text} {message.meaning}"
    if _NO_VOLUME.search(text):
        return FullVolume(
            summary="a limit of its node or of its shared memory is reached",
            remediation=f"Raise the limit that the message names; {SHARED_MEMORY} grows with an emptyDir of medium Memory. A larger PVC does not help",
        )
    volumes = _volumes_by_path(pod, container)
    claims = {path: name for path, volume in volumes.items() if (name := _claim_of(volume))}
    if path := _written_path(evidence, pod, container, message):
        mount = mount_at(pod["spec"], container, path)
        if mount is None or mount[0] not in claims:
            return _outside_of_claims(path, mount) if claims or mount else None
        # A data directory has a link to a separate WAL volume.
        linked = _wal_claims(claims) if _WAL.search(path) else []
        return _among(evidence, pod, linked or [claims[mount[0]]], [])
    if not claims:
        unplaced = [] if volumes else list(claim_names(pod))  # Pasted text may lack the mounts.
        return _among(evidence, pod, unplaced, []) if unplaced else None
    names = list(dict.fromkeys(claims.values()))
    wal = _wal_claims(claims)
    if _WAL.search(text):
        return _among(evidence, pod, wal or names, [])
    if message.named("file"):  # It is relative to the data directory.
        return _among(evidence, pod, [name for name in names if name not in wal] or names, [])
    # Only an emptyDir in memory answers ENOSPC at its sizeLimit. For one on a disk the kubelet evicts the pod.
    small = [path for path, volume in volumes.items() if _is_limited_memory(volume) and path != SHARED_MEMORY]
    return _among(evidence, pod, names, small)


def _volumes_by_path(pod: Obj, container: Obj) -> dict[str, Obj]:
    by_name = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    mounts = container.get("volumeMounts") or ()
    return {mount["mountPath"]: by_name.get(mount["name"], {}) for mount in mounts if not mount.get("readOnly")}


def _claim_of(volume: Obj) -> str | None:
    return (volume.get("persistentVolumeClaim") or {}).get("claimName")


def _is_limited_memory(volume: Obj) -> bool:
    source = volume.get("emptyDir") or {}
    return source.get("medium") == "Memory" and "sizeLimit" in source


def _wal_claims(claims: dict[str, str]) -> list[str]:
    return list(dict.fromkeys(name for path, name in claims.items() if _WAL.search(f"{path} {name}")))


def _written_path(evidence: Evidence, pod: Obj, container: Obj, message: LogMessage) -> str | None:
    """Return the absolute path that could not be written: of a copy's two, the last."""
    if not container.get("volumeMounts"):
        return None
    if file := message.named("file"):
        return file if file.startswith("/") else _in_nested_mount(file, _volumes_by_path(pod, container))
    for text in _lines_of_error(log_of(evidence, pod, container["name"]), message):
        if files := _files_in(text, pod, container):
            return files[-1]
    return None


def _in_nested_mount(file: str, mounts: Collection[str]) -> str | None:
    """Return the absolute path of a relative file, if one of its folders is a mount within another one."""
    nested = [path for path in mounts if any(is_within(path, other) for other in mounts if other != path)]
    file = folder = posixpath.normpath(file)
    while folder := posixpath.dirname(folder):
        for path in nested:
            if path.rstrip("/").endswith(f"/{folder}"):
                return posixpath.join(path, posixpath.relpath(file, folder))
    return None


def _lines_of_error(log: Sequence[LogLine], message: LogMessage) -> Iterator[str]:
    """Yield the message, and for an exception also those that it has caused and the error that reports them."""
    yield message.text
    lines = [line for line in log if not line.is_frame]
    index = max((i for i, line in enumerate(lines) if line.text == message.text), default=0)
    while index > 0 and _EXCEPTION.match(lines[index].text):
        is_cause = lines[index].text.startswith("Caused by")
        index -= 1
        above = lines[index]
        is_report = above.level in ("fatal", "error", "warning") and not _EXCEPTION.match(above.text)
        if not (is_cause or is_report):
            return
        yield above.text


def _files_in(text: str, pod: Obj, container: Obj) -> list[str]:
    """Return the paths in a line that can be those of a written file."""
    files = []
    for found in _PATH.finditer(text):
        path = found[0]
        is_known = mount_at(pod["spec"], container, path) or _SYSTEM.match(path)
        is_called_file = _BEFORE_FILE.search(text[: found.start()])
        has_failed = _AFTER_FILE.match(text[found.end() :]) and not is_request(text)
        if (is_known or is_called_file or has_failed) and not _NO_DATA.search(path):
            files.append(path)
    return files


def _outside_of_claims(path: str, mount: tuple[str, Obj] | None) -> FullVolume:
    if mount is None:
        return FullVolume(
            summary=f"the disk of its node is full, as {path} is on no volume",
            remediation="Free space on the node, or let it write to a volume. A larger PVC does not help",
        )
    mount_path, volume = mount
    remediation = "Give that volume more space, or let it write to a PVC"
    if "emptyDir" in volume:
        remediation = (
            f"Raise the sizeLimit of emptyDir {volume['name']}, free space on its node, or let it write to a PVC"
        )
    return FullVolume(summary=f"the volume at {mount_path} is full", remediation=remediation)


def _among(evidence: Evidence, pod: Obj, claims: list[str], other_mounts: list[str]) -> FullVolume:
    """Choose among the PVCs that a message can be about."""
    stats = {name: found for name in claims if (found := evidence.volume_stats.get((namespace_of(pod), name)))}
    for name in sorted(stats, key=lambda name: max(stats[name].share, stats[name].inode_share), reverse=True):
        if stats[name].share >= FULL:
            return FullVolume(claim=name)
        if stats[name].inode_share >= FULL:
            return FullVolume(
                summary=f"its volume {name} has free space, but no inodes left",
                remediation="Find out what makes so many small files, and let the software clean them up",
            )
    unmeasured = [name for name in claims if name not in stats]
    if len(unmeasured) == 1 and not other_mounts:
        return FullVolume(claim=unmeasured[0])
    if not unmeasured:
        return FullVolume(
            summary=f"a write found no space, although {', '.join(claims)} has room now",
            remediation="See whether another file system is full, or a temporary file, such as a snapshot, needs more than is free",
        )
    return FullVolume(
        summary=f"one of its volumes is full ({', '.join([*unmeasured, *other_mounts])})",
        remediation="See which one it is, and expand only that one",
    )
