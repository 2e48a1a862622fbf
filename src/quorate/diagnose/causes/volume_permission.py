"""The application cannot use its volume: the directory belongs to another user, or its file system lacks links or locks."""

import re
from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.model.command import get, kubectl, placeholder
from quorate.model.fix import Delete, Fix, Manual, patch_pod_spec
from quorate.model.unseen import is_from_text
from quorate.software.entry import Save, catalogue
from quorate.software.servers import runs_one_of

ID = "volume-permission"
TITLE = "The application may not write to its volume"
NEEDS = ("pods",)
EXPLAINS = (
    "crash-application",
    "data-corrupt",
    "logged-error",
    "not-ready",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)

_CHANGES_OWNER = lazy_regex(r"\bchown\b")


def detect(case: Case) -> Hypothesis | None:
    if (problem := logged(case, "wrong-file-system")) is not None:
        advice = advice_of(problem, "Keep this data on a block volume", log_command(case, problem))
        objects = [*problem.labels, case.label]
        # What the log says after it follows from it.
        return assess(case, replace(problem, decides=True)).finding(
            ID, title_of(problem, TITLE), sentence_of(problem, ""), objects=objects, advice=advice
        )
    problem = logged(case, "not-permitted")
    if problem is None:
        return None
    file, pod = problem.named("file"), problem.first
    mount = problem.volume_at(file)
    mounts = [m["mountPath"] for m in problem.spec.get("volumeMounts") or () if not m.get("readOnly")]
    named = re.search(r"server root dir (/[^\s)]+)", problem.message.text)
    mount_path = named[1] if named else mount[0] if mount is not None else next(iter(mounts), "")
    if mount is None and (file.startswith("/") or (not mount_path and not file and pod.stage == "unseen")):
        return None  # It belongs to the image, or nothing tells of a volume.
    if mount is not None and "emptyDir" in mount[1] and pod.stage == "init" and pod.restarts:
        return _left_in_empty_dir(case, problem, mount[1]["name"])
    security = {**(pod.pod["spec"].get("securityContext") or {}), **(problem.spec.get("securityContext") or {})}
    assessment, group = assess(case, problem), security.get("runAsGroup") or security.get("runAsUser")
    if mount is not None:
        assessment.supports(
            0.5,
            f"{mount[0]} is the mount of a volume",
            f"{pod.label} spec.containers[{problem.container}].volumeMounts",
        )
    if security.get("fsGroup") is None and not is_from_text(pod.pod):
        assessment.supports(
            0.2, "no fsGroup is set, so the volume keeps its owner", f"{pod.label} spec.securityContext"
        )
    sentence = f"{state_of_pods(problem)}: container {problem.container} may not use its volume: {problem.message.text}"
    known = f"{group}, the group" if group else "the group"
    advice = Fix(
        f"Set securityContext.fsGroup to {known} that the application runs as (or runAsUser to the owner of the data)",
        (
            patch_pod_spec(case.ref, securityContext={"fsGroup": group})
            if group and case.kind in WORKLOADS
            else get(case.resource, n=case.namespace, o="jsonpath={.spec..securityContext}"),
        ),
        "a change of fsGroup on a large volume makes the next start slow, unless fsGroupChangePolicy is OnRootMismatch",
    )
    if problem.message.phrase.advice and not (group and case.kind in WORKLOADS):
        advice = advice_of(problem, "", log_command(case, problem))
    elif _CHANGES_OWNER.search(problem.message.text):
        summary = "Only root may change the owner of files, and NFS refuses it even to root (root_squash). Switch that step off and set securityContext.fsGroup, or change the owner where the files are kept"
        advice = advice_of(problem, summary, log_command(case, problem))
    if security.get("fsGroup") is not None and group in (None, security["fsGroup"]):
        summary = (
            f"fsGroup is {security['fsGroup']} already, and does not make it the owner. If the storage ignores fsGroup or refuses root, as NFS and SMB "
            "do, change the owner where the files are kept, or use a block volume. Else let an init container that runs as root change it (chown)"
        )
        advice = Fix(summary, (log_command(case, problem),))
    if mount is not None and (kind := _without_fs_group(case, mount[1])):
        user = security.get("runAsUser")
        sentence += f". It is {kind}, where fsGroup has no effect"
        summary = f"Give the directory to {f'user {user}' if user is not None else 'the user of the application'} where its files are kept (chown), or by an init container that runs as root"
        advice = Fix(summary, (log_command(case, problem),), "others may use the same directory")
    if problem.is_running and mount_path and (save := _how_to_save(problem.spec)) is not None:
        advice = _save_first(case, problem, mount_path, security.get("runAsUser"), save)
    return assessment.finding(
        ID,
        title_of(problem, TITLE),
        sentence_of(problem, sentence),
        objects=[*problem.labels, case.label],
        advice=advice,
    )


def _without_fs_group(case: Case, volume: Obj) -> str:
    """Return what a volume is if the kubelet does not give it to fsGroup: "an NFS export"; "" if it does, or that is not known."""
    name = str((volume.get("persistentVolumeClaim") or {}).get("claimName") or "")
    claim = case.evidence.get("persistentvolumeclaims", case.namespace, name)
    bound = (
        case.evidence.get("persistentvolumes", "", str(claim["spec"].get("volumeName"))) if claim is not None else None
    )
    source = bound["spec"] if bound is not None else volume
    return "an NFS export" if "nfs" in source else "a hostPath" if "hostPath" in source else ""


def _left_in_empty_dir(case: Case, problem: LoggedProblem, volume: str) -> Hypothesis | None:
    """Everybody may write to an emptyDir: what is in the way was put there in this pod, and outlives a restart of its node."""
    assessment = assess(case, problem).contradicts(0.2, "who wrote the file is not known")
    sentence = f"{state_of_pods(problem)}: emptyDir {volume} has files that it may not replace, of an earlier run or another container: {problem.message.text}"
    advice = Fix(
        f"Let {problem.container} remove or overwrite what is there (cp -f), as the user that wrote it. If an earlier run left it, a new pod starts again",
        (
            log_command(case, problem),
            *(() if case.kind == "Pod" else (Delete(case.ref_to("Pod", problem.first.name)),)),
        ),
        "a new pod has nothing of what is in the emptyDirs of this one",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[*problem.labels, case.label], advice=advice)


def _how_to_save(container: Obj) -> Save | None:
    """Return how its server saves, if its newest data is only in memory."""
    variables = {"", *(variable["name"] for variable in container.get("env") or ())}
    ways = (
        save for entry in catalogue().values() for save in entry.storage.save if runs_one_of(container, entry.images)
    )
    return next((save for save in ways if save.if_set in variables), None)


def _save_first(case: Case, problem: LoggedProblem, path: str, user: int | None, save: Save) -> Fix:
    """Advise to save before any restart: the newest data is only in the memory of the server, which cannot save it when it stops."""
    pod, container = problem.first.name, problem.container
    owner = str(user) if user is not None else placeholder("user id of the server")
    in_pod = kubectl("exec", pod, n=case.namespace, c=container)
    debug = kubectl("debug", pod, n=case.namespace, image="busybox", target=container, profile="sysadmin")
    return Fix(
        f"Do not restart it yet. Make {path} writable in the running pod, and let it save. Only when that has succeeded, set "
        f"securityContext.fsGroup{f' to {user}' if user is not None else ''} in {case.label}, so that the volume stays writable",
        (
            Manual(debug.running("chown", "-R", owner, f"/proc/1/root{path}")),
            Manual(in_pod.running(*save.run)),
            in_pod.running(*save.check),
        ),
        "any restart before a save succeeds loses all that was written since the last one, also that by a change of its template",
    )
