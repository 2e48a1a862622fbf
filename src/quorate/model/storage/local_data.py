"""Which of the volumes that are deleted with a pod may hold data.

The data directories of known software decide. For other mounts only their paths and names tell, and a doubt counts as data.
"""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import spec_of
from quorate.kube.pod import sidecars_of
from quorate.kube.regexes import lazy_regex
from quorate.model.storage.directories import MOUNTED, DataDirectory, Mount, is_within, keeps_data, mounts_of
from quorate.model.workload import Workload

RUNTIME_FOLDERS = ("/dev", "/etc", "/run", "/var/cache", "/var/log", "/var/run", "/var/lib/istio")
"""Folders without data by the Filesystem Hierarchy Standard, and that of a sidecar which is injected into every pod."""
SCRATCH_WORD = lazy_regex(
    r"(?:te?mp|scratch|cache|shm|run|runtime|pid|sock|socket|lock|etc|conf|config|configuration|cfg|setting|cert|"
    r"certificate|tls|ssl|secret|token|cookie|credential|keystore|truststore|script|bin|tool|plugin|extension)s?(?:dir)?|"
    r"ya?ml|properties|cnf|ini|toml"
)
DATA_WORD = lazy_regex(
    r"\w*data(?:dir|base|store)?s?|(?:ts|rocks|level)?db|stor(?:e|age)|state|persist\w*|wal|journal|raft|"
    r"(?:commit|bin|data|txn?|x|op|redo)logs?|(?:upload|backup|snapshot|queue|spool|ledger|transaction)s?"
)
LOG_WORD = lazy_regex(r"logs?(?:dir)?")
PATH_FLAG = lazy_regex(r"(?<!\S)-([\w.-]+)[= ](/\S*)")
COPY_COMMAND = lazy_regex(r"\b(?:cp|envsubst|git clone)\b")


@dataclass(frozen=True, slots=True)
class LocalVolume:
    """A volume that is deleted with its pod. `kind` is "emptyDir" or "ephemeral"; `path` is where it is mounted."""

    kind: str
    name: str
    path: str


def holds_data(workload: Workload) -> bool | None:
    """Whether the pods of a workload keep data, unlike a cache or an arbiter; None if its software is not known."""
    software = workload.own.software
    if not software.known:
        return None
    return workload.own.holds_data and not (software.members.arbiter_is_stateless and workload.is_arbiter)


def volumes_with_data(pod: Obj, directories: Sequence[DataDirectory], *, holds_data: bool | None) -> list[LocalVolume]:
    """Return the emptyDir and generic ephemeral volumes of a pod that may hold data.

    directories   the data directories of the pod's software
    holds_data    see the function of that name
    """
    spec = spec_of(pod)
    storage = _PodStorage(spec, directories, holds_data)
    found: dict[str, LocalVolume] = {}
    for container in (*(spec.get("containers") or ()), *sidecars_of(spec)):
        writable = [mount for mount in container.get("volumeMounts") or () if not mount.get("readOnly")]
        for mount in mounts_of({"spec": {"template": pod}}, {**container, "volumeMounts": writable}):
            if not mount.lasts and storage.may_hold_data(container["name"], mount):
                found.setdefault(mount.volume, LocalVolume(mount.store, mount.volume, mount.path))
    return list(found.values())


@dataclass(frozen=True)
class _PodStorage:
    spec: Obj
    directories: Sequence[DataDirectory]
    holds_data: bool | None

    def may_hold_data(self, container: str, mount: Mount) -> bool:
        located = [found for found in self.directories if found.mount.volume == mount.volume and found.why != MOUNTED]
        if located:  # Charts mount parts of one volume at many paths.
            return self.holds_data is not False and any(found.mount.path == mount.path for found in located)
        if self._has_unlocated_data and self._names_data(mount.volume):
            return True
        if self.holds_data is None and (DATA_WORD.fullmatch(mount.volume) or self._has_data_flag(container, mount)):
            return True
        if any(is_within(mount.path, folder) for folder in RUNTIME_FOLDERS):
            return False
        for name in self._names_of(mount):
            if (is_data := self._names_data(name)) is not None:
                return is_data
        if self.holds_data is not None and container in self._containers_with_lasting_data:
            # A PVC within the server's folder may have only a part of the data, without the commit log beside it.
            guessed = (found.path for found in self.directories if found.why == MOUNTED)
            return is_within(mount.path, "/var/lib") and any(is_within(path, mount.path) for path in guessed)
        if is_within(mount.path, "/var/lib"):
            return True
        return not self._is_filled_at_start(mount.volume)

    def _has_data_flag(self, container: str, mount: Mount) -> bool:
        """Whether a flag such as --data-dir names a path on the mount."""
        own = (one for one in self.spec.get("containers") or () if one["name"] == container)
        flags = (flag for one in own for flag in PATH_FLAG.findall(_command_of(one)))
        return any(self._names_data(name) and is_within(path, mount.path) for name, path in flags)

    def _names_of(self, mount: Mount) -> list[str]:
        """Return the names that tell what a mount is for, the most telling one first."""
        *parents, last = mount.path.split("/")
        return [last, mount.sub_path, mount.volume, *reversed(parents)]

    def _names_data(self, name: str) -> bool | None:
        """Whether the name of a folder or a volume stands for data or for scratch space; None if for neither."""
        words = re.findall(r"[a-z]+", name.lower())
        if any(map(SCRATCH_WORD.fullmatch, words)):
            return False
        if any(map(DATA_WORD.fullmatch, words)):
            return True
        if any(map(LOG_WORD.fullmatch, words)):
            return self._has_unlocated_data  # The data of a message broker is a log, too.
        return None

    @property
    def _has_unlocated_data(self) -> bool:
        """Whether the software keeps data, but neither a lasting volume nor a known directory on a volume has it."""
        if not self.holds_data or any(map(keeps_data, self.spec.get("volumes") or ())):
            return False
        return not any(found.mount.volume and found.why != MOUNTED for found in self.directories)

    @property
    def _containers_with_lasting_data(self) -> Collection[str]:
        return {directory.container for directory in self.directories if not directory.is_lost}

    def _is_filled_at_start(self, volume: str) -> bool:
        """Whether an init container copies files into the volume, as it will for the next pod."""
        for container in self.spec.get("initContainers") or ():
            is_mounted = any(mount.get("name") == volume for mount in container.get("volumeMounts") or ())
            if is_mounted and COPY_COMMAND.search(_command_of(container)):
                return True
        return False


def _command_of(container: Obj) -> str:
    return " ".join((*(container.get("command") or ()), *(container.get("args") or ())))
