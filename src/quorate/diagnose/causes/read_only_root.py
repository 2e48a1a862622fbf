"""The application writes to its own file system, and readOnlyRootFilesystem forbids that; or to a volume that it mounts with readOnly."""

import re
from posixpath import dirname

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import Crash, assess, largest_crash, log_command
from quorate.diagnose.hidden_files import mount_at, source_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix, Patch, Step
from quorate.model.unseen import is_from_text
from quorate.model.wording import verb

ID = "read-only-root"
TITLE = "The container may not write to its own file system"
NEEDS = ("pods",)
EXPLAINS = (
    "logged-error",
    "volume-permission",
    "crash-application",
    "file-missing",
    "not-ready",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)

_READ_ONLY = lazy_regex(r"read-only file system|EROFS|no usable temporary directory", re.I)
"""Python says the last: it can write to none of the places where it looks."""
_PATH = lazy_regex(r"(?<![\w/.])(/[\w.@-]+(?:/[\w.@-]+)*)")


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: any(_READ_ONLY.search(line) for line in c.log_lines))
    if crash is None:
        return None
    pod, container = crash.first, crash.first.container_spec()
    line = next(line for line in crash.log_lines if _READ_ONLY.search(line))
    path = next(iter(_PATH.findall(line)), "")
    if (mounted := mount_at(pod.pod["spec"], container, path)) is not None:
        return _of_volume(case, crash, line, *mounted)
    is_set = (container.get("securityContext") or {}).get("readOnlyRootFilesystem")
    # A description has the mounts, but not the security context.
    if not is_set and not (
        is_from_text(pod.pod) and container.get("volumeMounts") and "securityContext" not in container
    ):
        return None
    if not (is_set or path):
        return None
    folder = dirname(path) if path.count("/") > 1 else path
    assessment = assess(case, crash, 0.6).supports(
        0.7, f"its log says: {line}", f"log of {pod.label} ({pod.container})"
    )
    if is_set:
        where = f"{pod.label} spec.containers[{pod.container}].securityContext"
        assessment.supports(0.6, "readOnlyRootFilesystem is true", where)
    else:
        assessment.missing(f"its securityContext was not seen, but no volume is mounted at {path}")
    sentence = (
        f"{names(crash.pods)} {verb(crash.pods, 'crashes')}: container {pod.container} writes to {path or 'its own file system'}, and "
        "readOnlyRootFilesystem forbids that"
    )
    commands: list[Step] = [log_command(case, pod)]
    if folder and case.kind in ROLLED_OUT:
        volume = re.sub(r"[^a-z0-9]+", "-", folder.lower()).strip("-")[:50]
        mount = {"name": pod.container, "volumeMounts": [{"name": volume, "mountPath": folder}]}
        body = {"spec": {"template": {"spec": {"volumes": [{"name": volume, "emptyDir": {}}], "containers": [mount]}}}}
        commands.insert(0, Patch(case.ref, body, "strategic"))
    advice = Fix(
        f"Mount an emptyDir at {folder or 'the directory that it writes to'}; further directories may follow",
        tuple(commands),
        "an emptyDir hides what the image has there, and is lost with the pod",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in crash.pods], advice=advice)


def _of_volume(case: Case, crash: Crash, line: str, path: str, volume: Obj) -> Hypothesis | None:
    """Find a volume that is read-only by its mount. ConfigMaps and Secrets always are, and a disk becomes so after errors."""
    pod = crash.first
    mount = next(m for m in pod.container_spec()["volumeMounts"] if m["mountPath"] == path)
    is_set = mount.get("readOnly") or (volume.get("persistentVolumeClaim") or {}).get("readOnly")
    if not is_set or not volume.keys() & {"persistentVolumeClaim", "emptyDir", "ephemeral", "hostPath"}:
        return None
    assessment = assess(case, crash, 0.6).supports(
        0.7, f"its log says: {line}", f"log of {pod.label} ({pod.container})"
    )
    assessment.supports(
        0.6, f"{path} is mounted with readOnly", f"{pod.label} spec.containers[{pod.container}].volumeMounts"
    )
    sentence = (
        f"{names(crash.pods)} {verb(crash.pods, 'crashes')}: container {pod.container} writes to {source_of(volume)}, which it mounts "
        f"at {path} with readOnly: true"
    )
    advice = advice_with_rollback(
        case,
        "Take readOnly out, if this data is its own",
        log_command(case, pod),
        risk="if another pod writes there, two writers may damage the data",
    )
    return assessment.finding(
        ID,
        "The container mounts its volume read-only",
        sentence,
        objects=[*(p.label for p in crash.pods), case.label],
        advice=advice,
    )
