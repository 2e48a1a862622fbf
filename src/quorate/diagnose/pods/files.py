"""Files that a program does not find: a volume hides them, or they are mounted elsewhere."""

from collections.abc import Iterator
from posixpath import join

from quorate.diagnose.case import Case
from quorate.diagnose.rollouts import latest_changes
from quorate.kube import Obj
from quorate.kube.objects import all_containers_in, command_words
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


def is_hidden(case: Case, pod_spec: Obj, container: Obj, path: str) -> bool:
    """Whether the image probably has the file: the mount is new, or the file is a program and nothing fills the volume."""
    mount = mount_at(pod_spec, container, path)
    if mount is None or path == mount[0]:
        return False
    if any(c.what.startswith(f"the mount at {mount[0]}") and not c.old for c in latest_changes(case)):
        return True
    others = (c for c in all_containers_in(pod_spec) if c is not container)
    is_filled = any(m.get("name") == mount[1].get("name") for c in others for m in c.get("volumeMounts") or ())
    words = [str(w) for w in command_words(container)]
    return not is_filled and bool(PROGRAM.search(path) or path in words)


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


def mounted_files(case: Case, pod_spec: Obj, container: Obj) -> Iterator[tuple[str, str]]:
    """Yield the path of each file that a ConfigMap gives a container, and that ConfigMap."""
    volumes = {v["name"]: v for v in pod_spec.get("volumes") or ()}
    for mount in container.get("volumeMounts") or ():
        volume, path, part = volumes.get(mount.get("name")) or {}, mount["mountPath"], mount.get("subPath")
        for file in files_in(case, volume):
            if not part or part == file:
                yield path if part else join(path, file), source_of(volume)
