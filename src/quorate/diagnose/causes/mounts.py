"""Causes for which a container cannot use what is mounted into it."""

import re
from dataclasses import replace
from posixpath import dirname

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.causes.data import Place, from_log, place_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.pods.files import files_in, source_of
from quorate.diagnose.rollouts import advice_with_rollback, latest_changes, revision_before_trouble
from quorate.diagnose.storage import VolumePath
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import kubectl, placeholder
from quorate.model.fix import Fix, Manual, Patch, patch_container, patch_pod_spec
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.software.entry import catalogue
from quorate.software.servers import runs_one_of

FILLED = {"secret", "configMap", "projected", "downwardAPI"}
"""Volumes that the kubelet fills: their files belong to root, and no container can change them."""
_REFUSED = lazy_regex(
    r'(?s)mounting "[^"]+" to rootfs (?:"[^"]+" )?at "(?:[^"]*/merged(?=/))?([^"]+)".*(?:not|is) a directory'
)


@cause("A volume is mounted at the wrong path", "start", needs=("pods", "configmaps"))
def mount_path_wrong(case: Case) -> Hypothesis | None:
    """A directory is mounted where a file belongs, or the reverse: a subPath is missing, or is no key of its ConfigMap."""
    for pod in case.in_stage("crashing", "failed", "init", "config", "unready"):
        # Older runtimes quote each other, with a backslash more each time.
        message = f"{pod.message}\n{pod.exit.message if pod.exit else ''}".replace("\\", "")
        if case.was_replaced(pod):
            continue
        pods = [p for p in case.unhealthy_pods if p.container == pod.container]
        if found := _unknown_sub_path(case, pod, message, Assessment(*pods, case)):
            return found
        if refused := _REFUSED.search(message):
            do = f"To put a single file at {refused[1]}, name its key in subPath of the volumeMount. Otherwise mount the volume at a directory"
            sentence = f"{names(pods)} cannot start: a volume is mounted at {refused[1]}, and one of the two is a file, the other a directory"
            return (
                Assessment(*pods)
                .proves(refused[0][:300], pod.status_path, pod.since)
                .finding(sentence, Fix(do, (case.show_yaml(),)))
            )
    return None


def _unknown_sub_path(case: Case, pod: PodState, message: str, assessment: Assessment) -> Hypothesis | None:
    """Find a subPath for which the kubelet has made an empty directory, if the runtime or the program complains of its place."""
    volumes = {volume["name"]: volume for volume in pod.spec.get("volumes") or ()}
    for mount in pod.container_spec().get("volumeMounts") or ():
        volume, part, path = volumes.get(mount["name"], {}), mount.get("subPath"), mount["mountPath"]
        files = files_in(case, volume) if part else []
        if not files or any(f"{file}/".startswith(f"{part}/") for file in files):
            continue
        errors = (w.text for w in reversed(case.log_of(pod)) if w.level in ("error", "fatal") or "directory" in w.text)
        if complaint := next((text for text in (message, *errors) if path in text), ""):
            why = f"subPath {part} of its mount at {path} is no key of {source_of(volume)}, which has {', '.join(files[:5])}"
            right = next(iter([f for f in files if path.endswith(f"/{f}")] or nearest(part, files, 1) or files))
            mounts = [{"mountPath": path, "subPath": right}]
            steps = (patch_container(case.obj, pod.container, volumeMounts=mounts),) if case.kind in WORKLOADS else ()
            assessment.proves(why, f"{pod.label} volumeMounts").suggests(
                complaint.strip()[:300], pod.status_path, pod.since
            )
            return assessment.finding(
                f"{pod.name} cannot start: {why}, so a directory is mounted there",
                Fix(f"Set subPath to {right}", steps),
            )
    return None


def _security(problem: LoggedProblem) -> Obj:
    return {**(problem.first.spec.get("securityContext") or {}), **(problem.spec.get("securityContext") or {})}


@cause("File permissions are too open", "run")
def file_too_open(case: Case) -> Hypothesis | None:
    """An application refuses a file or directory because others than its own user may use it, mostly since fsGroup opened its volume."""
    problem = logged(case, "too-open")
    if problem is None or not problem.volume_at(file := problem.named("file")):
        return None  # It belongs to the image.
    group = _security(problem).get("fsGroup")
    summary = (
        f"{file} is open to others than its user" if group is None else f"fsGroup {group} opens {file} to that group"
    )
    # The pod has the volume of its service account's token, but the template does not.
    mounts = [m for m in problem.spec["volumeMounts"] if not m["name"].startswith("kube-api-access-")]
    container = {key: problem.spec[key] for key in ("image", "securityContext") if problem.spec.get(key)}
    container |= {"name": "close-to-others", "command": ["chmod", "go-rwx", file], "volumeMounts": mounts}
    advice = Fix(
        f"Let an init container close {file} to others",
        (patch_pod_spec(case.ref, initContainers=[container]),) if case.kind in WORKLOADS else (),
        "its data is not damaged: delete no volume, and open nothing further",
    )
    if FILLED & place_of(problem).volume.keys():
        advice = Fix(
            f"Let an init container copy {file} to an emptyDir, with its own user as owner and mode 0400, and use the copy"
        )
    return from_log(problem, f"{summary}, and container {problem.container} refuses that", advice)


@cause("The container's root file system is read-only", "run")
def read_only_root(case: Case) -> Hypothesis | None:
    """The application writes to its own file system, and readOnlyRootFilesystem forbids that."""
    if (problem := logged(case, "read-only-files")) is None:
        return None
    file = problem.named("file") or "".join(re.findall(r"(?<![\w/.])/[\w.@/-]*\w", problem.text)[:1])
    if problem.volume_at(file):
        return None  # The mount is read-only, or the disk has become so after errors.
    # A description has the mounts, but not the security context.
    is_described = (
        file and is_from_text(problem.first.pod) and problem.spec.get("volumeMounts") and not _security(problem)
    )
    if not (_security(problem).get("readOnlyRootFilesystem") or is_described):
        return None
    folder = dirname(file) if file.count("/") > 1 else file
    name = re.sub(r"[^a-z0-9]+", "-", folder.lower()).strip("-")[:50]
    steps: tuple[Patch, ...] = ()
    # Only the first directory is known, so a rollback is the surer way.
    if name and case.kind in WORKLOADS and revision_before_trouble(case) is None:
        containers = [{"name": problem.container, "volumeMounts": [{"name": name, "mountPath": folder}]}]
        key = "initContainers" if problem.first.init else "containers"
        steps = (patch_pod_spec(case.ref, volumes=[{"name": name, "emptyDir": {}}], **{key: containers}),)
    advice = Fix(
        f"Mount an emptyDir at {folder or 'the directory that it writes to'}; further directories may follow",
        (*steps, problem.log_command),
        "an emptyDir hides what the image has there, and is lost with the pod",
    )
    summary = f"container {problem.container} writes to {file or 'its own file system'}, and readOnlyRootFilesystem forbids that"
    return from_log(problem, summary, advice)


@cause("Permission denied on the volume", "run")
def volume_permission(case: Case) -> Hypothesis | None:
    """The application cannot use its volume: the directory belongs to another user, or its file system lacks links or locks."""
    if problem := logged(case, "wrong-file-system"):
        return from_log(replace(problem, decides=True))
    if (problem := logged(case, "not-permitted")) is None:
        return None
    file, place = problem.named("file"), place_of(problem)
    is_unknown = is_from_text(problem.first.pod) and (file or "root dir" in problem.text)
    may_be_volume = not file.startswith("/") and (problem.spec.get("volumeMounts") or is_unknown)
    # Clients of the Kubernetes API call its 403 "Permission denied", too.
    if not (place.mount or may_be_volume) or (not file and logged(case, "forbidden")):
        return None
    summary = (
        problem.message.meaning if problem.phrase.meaning else f"container {problem.container} may not use its volume"
    )
    change = next((c for c in latest_changes(case) if c.what.endswith("runAsUser") and c.old and c.new), None)
    if change and not problem.is_running:
        do = f"Let it run as user {change.old} again, or give the data to user {change.new} first (chown)"
        advice = advice_with_rollback(case, do, problem.log_command, risk="the data is whole: do not delete the claim")
        found = from_log(
            problem, f"since runAsUser was changed from {change.old} to {change.new}, {summary}", advice, case.label
        )
        return found and replace(found, depth="origin")
    return from_log(problem, summary, _save_first(problem, place) or _grant_access(problem, place))


def _grant_access(problem: LoggedProblem, place: Place) -> Fix:
    case, security = problem.case, _security(problem)
    group, source = (
        security.get("runAsGroup") or security.get("runAsUser"),
        VolumePath(case, place.claim, []).volume.get("spec") or place.volume,
    )
    chown = "Change the owner where the files are kept, or by an init container that runs as root (chown)"
    if kind := next((kind for kind in ("nfs", "hostPath") if kind in source), ""):
        return Fix(
            f"The volume is of type {kind}, where fsGroup has no effect. {chown}",
            (problem.log_command,),
            "others may use the same directory",
        )
    if "fsGroup" in security and group in (None, security["fsGroup"]):
        return problem.advice(
            f"fsGroup is {security['fsGroup']} already, and does not make it the owner. {chown}", problem.log_command
        )
    do = f"Set securityContext.fsGroup to {f'{group}, ' if group else ''}the group that the application runs as (or runAsUser to the owner of the data)"
    risk = (
        "a change of fsGroup on a large volume makes the next start slow, unless fsGroupChangePolicy is OnRootMismatch"
    )
    if group and case.kind in WORKLOADS:
        return Fix(do, (patch_pod_spec(case.ref, securityContext={"fsGroup": group}),), risk)
    return problem.advice(do, case.show(case.resource, o="jsonpath={.spec..securityContext}"), risk=risk)


def _save_first(problem: LoggedProblem, place: Place) -> Fix | None:
    """Advise to save before any restart, if the newest data is only in the memory of a server that cannot save it when it stops."""
    variables = {"", *(variable["name"] for variable in problem.spec.get("env") or ())}
    saves = (
        s
        for e in catalogue().values()
        for s in e.storage.save
        if s.if_set in variables and runs_one_of(problem.spec, e.images)
    )
    if not problem.is_running or (save := next(saves, None)) is None:
        return None
    pod, namespace, path = (
        problem.first.name,
        problem.case.namespace,
        place.mount or problem.spec["volumeMounts"][0]["mountPath"],
    )
    owner = str(_security(problem).get("runAsUser") or placeholder("user id of the server"))
    in_pod = kubectl("exec", pod, n=namespace, c=problem.container)
    debug = kubectl("debug", pod, n=namespace, image="busybox", target=problem.container, profile="sysadmin")
    return Fix(
        f"Do not restart it yet. Make {path} writable in the running pod, and let it save. Only when that has succeeded, set "
        f"securityContext.fsGroup in {problem.case.label}, so that the volume stays writable",
        (
            Manual(debug.running("chown", "-R", owner, f"/proc/1/root{path}")),
            Manual(in_pod.running(*save.run)),
            in_pod.running(*save.check),
        ),
        "any restart before a save succeeds loses all that was written since the last one, also that by a change of its template",
    )
