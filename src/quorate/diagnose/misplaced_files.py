"""Files that a container is given at another path than where its program looks for them."""

from collections import Counter
from dataclasses import dataclass
from posixpath import basename, join

from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hidden_files import source_of
from quorate.diagnose.target import workloads
from quorate.kube import Obj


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
        (there[0], f"{other['kind']}/{other['metadata']['name']}")
        for other in workloads(case.evidence, case.namespace)
        if other is not case.obj
        for same in pod_spec(other).get("containers") or ()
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
        ref = volume.get("configMap") or {}
        config = case.evidence.get("configmaps", case.namespace, str(ref.get("name") or "")) or {}
        keys = {str(i["key"]): str(i["path"]) for i in ref.get("items") or ()}
        files = [keys.get(k, k) for k in config.get("data") or {} if not keys or k in keys]
        if part := mount.get("subPath"):
            files = [f for f in files if f == part]
            # A single file may have another name where it is mounted.
            found |= {basename(mount["mountPath"]): (mount["mountPath"], source_of(volume)) for _ in files}
        else:
            found |= {basename(f): (join(mount["mountPath"], f), source_of(volume)) for f in files}
    return found
