"""Files that a program does not find: a volume hides them, or they are mounted elsewhere."""

from collections import Counter
from dataclasses import dataclass
from posixpath import basename, join

from quorate.diagnose.case import Case
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.rollouts import latest_changes
from quorate.diagnose.target import workloads
from quorate.kube import Obj
from quorate.kube.objects import all_containers_in, command_words, containers_in, label_of
from quorate.kube.regexes import lazy_regex

PROGRAM = lazy_regex(
    r"\.(?:[cm]?js|ts|py|pyc|rb|php|pl|jar|war|class|dll|exe|so|sh|wasm|beam)$|/(?:bin|sbin|node_modules|vendor)/"
)
"""Files that come with an image, while those of a ConfigMap or Secret are read by them."""


def mount_at(pod_spec: Obj, container: Obj, path: str) -> tuple[str, Obj] | None:
    """Return the mount path and the volume at a path in the container; None if that belongs to the image."""
    mounts = [m for m in container.get("volumeMounts") or () if f"{path}/".startswith(f"{m['mountPath'].rstrip('/')}/")]
    mount = max(mounts, key=lambda m: len(m["mountPath"]), default=None)
    volumes = pod_spec.get("volumes") or ()
    return None if mount is None else (mount["mountPath"], next((v for v in volumes if v["name"] == mount["name"]), {}))


def is_hidden(case: Case, pod_spec: Obj, container: Obj, path: str, *, is_of_image: bool = False) -> bool:
    """Whether the image probably has the file: the mount is new, or the file is a program and nothing fills the volume.

    `is_of_image`: the image itself names it as its program.
    """
    mount = mount_at(pod_spec, container, path)
    if mount is None or path == mount[0]:
        return False
    if any(c.what.startswith(f"the mount at {mount[0]}") and not c.old for c in latest_changes(case)):
        return True
    others = (c for c in all_containers_in(pod_spec) if c is not container)
    is_filled = any(m.get("name") == mount[1].get("name") for c in others for m in c.get("volumeMounts") or ())
    words = [str(w) for w in command_words(container)]
    return not is_filled and bool(is_of_image or PROGRAM.search(path) or path in words)


_PATH = lazy_regex(r"(?<![\w/.:])/[\w.@-]+(?:/[\w.@-]+)*(?<!\.)")


def given_file(pod_spec: Obj, container: Obj, text: str) -> tuple[str, str] | None:
    """Return a file that a message names and the ConfigMap or Secret from which it comes ("ConfigMap/site"); None if there is none."""
    for path in _PATH.findall(text):
        mount = mount_at(pod_spec, container, path)
        if mount is not None and ("configMap" in mount[1] or "secret" in mount[1]):
            return path, source_of(mount[1]).replace(" ", "/")
    return None


def source_of(volume: Obj) -> str:
    """Return "ConfigMap site", "Secret tls", "PersistentVolumeClaim data", or "volume cache"."""
    for field, key, kind in (
        ("configMap", "name", "ConfigMap"),
        ("secret", "secretName", "Secret"),
        ("persistentVolumeClaim", "claimName", "PersistentVolumeClaim"),
    ):
        if volume.get(field):
            return f"{kind} {volume[field].get(key)}"
    return f"volume {volume.get('name')}"


def files_in(case: Case, volume: Obj) -> list[str]:
    """Return the files of a ConfigMap volume; none for other volumes, and if the ConfigMap was not read."""
    ref = volume.get("configMap") or {}
    config = case.config_map_named(str(ref.get("name") or "")) or {}
    paths = {str(item["key"]): str(item["path"]) for item in ref.get("items") or ()}
    keys = (*(config.get("data") or ()), *(config.get("binaryData") or ()))
    return [paths.get(key, key) for key in keys if not paths or key in paths]


@dataclass(frozen=True, slots=True)
class MisplacedFile:
    """A file from a volume. `path`: where it is mounted. `wanted`: where it should be; "" if nothing shows that.

    like  the workload with the same image that has it there; "" if the program itself names the path
    """

    source: str
    path: str
    wanted: str
    like: str = ""


def misplaced_file(case: Case, spec: Obj, container: Obj, file: str) -> MisplacedFile | None:
    """Return the file of a volume that has the name of a missing one; None if no volume has it, or it is in its place."""
    mounted = _mounted(case, spec, container).get(basename(file))
    if mounted is None:
        return None
    path, source = mounted
    if file.startswith("/"):
        return None if file == path else MisplacedFile(source, path, file)
    found = Counter(
        (there[0], label_of(other))
        for other in workloads(case.evidence, case.namespace)
        if other is not case.obj
        for same in containers_in(pod_spec(other))
        if same.get("image") == container.get("image")
        and (there := _mounted(case, pod_spec(other), same).get(basename(file))) is not None
    )
    if not found:
        return MisplacedFile(source, path, "")
    usual = Counter(p for p, _ in found).most_common(1)[0][0]
    like = next(name for p, name in found if p == usual)
    return None if usual == path else MisplacedFile(source, path, usual, like)


def _mounted(case: Case, spec: Obj, container: Obj) -> dict[str, tuple[str, str]]:
    """Return the files that ConfigMaps give a container: by name, with their path and the ConfigMap."""
    volumes = {v["name"]: v for v in spec.get("volumes") or ()}
    found: dict[str, tuple[str, str]] = {}
    for mount in container.get("volumeMounts") or ():
        volume = volumes.get(mount.get("name")) or {}
        files = files_in(case, volume)
        if part := mount.get("subPath"):
            files = [f for f in files if f == part]
            # A single file may have another name where it is mounted.
            found |= {basename(mount["mountPath"]): (mount["mountPath"], source_of(volume)) for _ in files}
        else:
            found |= {basename(f): (join(mount["mountPath"], f), source_of(volume)) for f in files}
    return found
