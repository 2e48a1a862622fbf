"""Causes for which a volume is not mounted or not writable."""

import re
from dataclasses import replace
from posixpath import dirname

from quorate.checks.misconfigurations import EXPANDABLE
from quorate.diagnose.advice.steps import show_pods_on
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.nodes.daemons import missing_driver
from quorate.diagnose.pods.crashes import Crash, largest_crash, log_command
from quorate.diagnose.pods.files import mount_at, source_of
from quorate.diagnose.rollouts import advice_with_rollback, latest_changes
from quorate.diagnose.storage import (
    DENIED,
    MISSING_OBJECT,
    TIMED_OUT,
    pods_waiting_for_volumes,
    start_driver,
    unregistered_driver,
)
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.clock import MINUTE
from quorate.kube.objects import WORKLOADS, command_words, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, grep, kubectl, placeholder
from quorate.model.components import find_component, pod_down_on, words_of
from quorate.model.events import transition_at
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, Step, patch_pod_spec
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural
from quorate.software.entry import Save, catalogue
from quorate.software.servers import runs_one_of

_SERVER = lazy_regex(r"Mounting arguments:.*?\s(?://([\w.-]+)/|\[?([\w.:-]+?)\]?:/)\S*\s", re.S)
_SILENT = lazy_regex(
    r"mount\.(?:nfs4?|cifs).*(?:timed out|no route to host|refused|unreachable)|mount error\((?:110|111|112|113)\)|host is down",
    re.I,
)


@cause("The volume cannot be mounted", "start", "mechanism", needs=("pods", "events"))
def mount_failed(case: Case) -> Hypothesis | None:
    """The node cannot mount the pod's volumes, for a reason other than a missing object or an attachment."""
    for waiting_pod in pods_waiting_for_volumes(case):
        events = [t for t in reversed(waiting_pod.mount) if not MISSING_OBJECT.search(t.message)]
        telling = [t for t in events if not TIMED_OUT.search(t.message)]
        known = (t for t in telling if (m := case.meaning_of(t.message)) is not None and m.is_exact)
        event = next(known, next(iter(telling or events), None))
        if event is None or "is not bound" in event.message:
            continue
        assessment = Assessment().proves(event, waiting_pod.pod.label)
        if not telling and (twice := _claim_twice(case, waiting_pod.pod, assessment)) is not None:
            return twice
        if not telling:
            assessment.contradicts("a timeout does not say why")
        if event.count > 1:
            assessment.notes(f"reported {plural(event.count, 'time')}", f"event on {waiting_pod.pod.label}", event.last)
        denied = bool(DENIED.search(event.message))
        silent = bool(_SILENT.search(event.message))
        server = _SERVER.search(event.message) if silent else None
        host = (server[1] or server[2]) if server is not None else "the file server"
        driver, node = unregistered_driver(event.message), waiting_pod.pod.node
        meaning = None if silent or driver else case.meaning_of(event.message)
        if meaning is not None and denied and not meaning.is_exact:
            meaning = None
        exact = meaning is not None and meaning.is_exact
        missing = missing_driver(case.evidence, node, driver) if driver and node else None
        if missing is not None:
            assessment.suggests(missing.text, missing.where)
        reason = (
            f"its CSI driver {driver} does not run on {node or 'its node'}{f': {missing.text}' if missing is not None else ', or has not registered there'}"
            if driver
            else f"its node {'may not mount' if denied and not exact else 'cannot mount'} its volume: "
            + (f"{host} does not answer: " if silent else f"{meaning.text}: " if meaning is not None else "")
            + (meaning.line if meaning is not None else event.message)
        )
        advice = (
            missing.advice
            if missing is not None
            else start_driver(node, driver)
            if driver
            else Fix(
                meaning.advice
                if meaning is not None and meaning.is_exact and meaning.advice
                else "Check the permissions of the export or directory, and securityContext.fsGroup"
                if denied
                else f"Bring {host} back, or let the nodes reach it (NFS: port 2049, SMB: port 445): the kubelet then mounts the volume by itself"
                if silent
                else meaning.advice
                if meaning is not None and meaning.advice
                else "Fix what the message reports: the file system, the driver on the node, or the network to the storage",
                (case.describe("pod", waiting_pod.pod.name), show_pods_on(node) | grep("csi", i=True)),
                meaning.risk if meaning is not None and meaning.is_exact else "",
            )
        )
        by = pod_down_on(case.evidence, node, {"csi", *words_of(driver)}) if driver else None
        sentence = f"{waiting_pod.pod.name} cannot start: {reason}"
        return assessment.finding(
            sentence,
            advice,
            [missing, waiting_pod.pod],
            title=meaning.title() if meaning is not None else "",
            suspect=by,
        )
    return None


def _claim_twice(case: Case, pod: PodState, assessment: Assessment) -> Hypothesis | None:
    """Find two volumes with one claim: the kubelet mounts it once, and waits for the other name for ever."""
    claims = {
        v["name"]: v["persistentVolumeClaim"].get("claimName")
        for v in pod.spec.get("volumes") or ()
        if v.get("persistentVolumeClaim")
    }
    same = [name for name, claim in claims.items() if [*claims.values()].count(claim) > 1]
    if not same:
        return None
    claim = claims[same[0]]
    text = f"its volumes {' and '.join(n for n in same if claims[n] == claim)} name the same claim {claim}"
    assessment.notes(text, f"{pod.label} spec.volumes")
    advice = Fix(
        f"Let only {same[0]} name the claim, and use that volume in all its volumeMounts, each with its own subPath",
        (case.show_yaml(),),
    )
    sentence = f"{pod.name} cannot start: {text}, and the kubelet mounts a claim only once for a pod"
    return assessment.finding(sentence, advice, [pod, case], title="Two volumes name the same claim")


_MOUNT = lazy_regex(
    r'(?:error )?mounting "(?P<source>[^"]+)" to rootfs (?:"[^"]+" )?at "(?:[^"]*/merged(?=/))?(?P<path>[^"]+)"'
    r".*(?:not a directory|is a directory)",
    re.S,
)
_VOLUME = lazy_regex(r"/volumes/[^/]+/([^/\s\"]+)|/volume-subpaths/([^/\s\"]+)")


@cause("A volume is mounted at the wrong path", "start")
def mount_path_wrong(case: Case) -> Hypothesis | None:
    """A volume is mounted where the image has something of another sort: a directory on a file, or a file on a directory."""
    crash = largest_crash(case, lambda c: _refused_mount(c) is not None)
    match = _refused_mount(crash) if crash is not None else None
    if crash is None or match is None:
        return None
    path, volume = match["path"], _VOLUME.search(match["source"])
    name = f"volume {volume[1] or volume[2]}" if volume else "a volume"
    assessment = crash.assess()
    assessment.suggests(match[0][:300], crash.first.status_path)
    sentence = f"{names(crash.pods)} cannot start: {name} is mounted at {path}, and one of the two is a file, the other a directory"
    advice = Fix(
        f"To put a single file at {path}, name its key in subPath of the volumeMount. Otherwise mount the volume at a directory",
        (case.show_yaml(),),
    )
    return assessment.finding(sentence, advice)


def _refused_mount(crash: Crash) -> re.Match[str] | None:
    # Older runtimes quote each other, with a backslash more each time.
    text = f"{crash.first.message}\n{crash.exit.message if crash.exit else ''}".replace("\\", "")
    return _MOUNT.search(text)


READ_ONLY = ("secret", "configMap", "projected", "downwardAPI")
"""Volumes that the kubelet fills: their files belong to root, and no container can change them."""


@cause("File permissions are too open", "run")
def file_too_open(case: Case) -> Hypothesis | None:
    """An application refuses a file or directory because others than its own user may use it, mostly since fsGroup opened its volume."""
    problem = logged(case, "too-open")
    mount = problem.volume_at(problem.named("file")) if problem is not None else None
    if problem is None or mount is None:
        return None  # It belongs to the image.
    file, text = problem.named("file"), problem.text
    group = (problem.first.spec.get("securityContext") or {}).get("fsGroup")
    assessment = problem.assess()
    assessment.suggests(
        f"{mount[0]} is the mount of a volume", f"{problem.first.label} spec.containers[{problem.container}]"
    )
    why = f"{file} is open to others than its user"
    if group is not None:
        why = f"fsGroup {group} opens {file} to that group"
        assessment.suggests(
            f"fsGroup is {group}: the files of its volumes belong to that group", f"{case.label} securityContext"
        )
    sentence = f"{problem.state}: {why}, and container {problem.container} refuses that: {text}"
    advice = _copy(file) if any(mount[1].get(k) for k in READ_ONLY) else _close(case, problem, file, group)
    return assessment.finding(sentence, advice, [case, *problem.pods])


def _copy(file: str) -> Fix:
    return Fix(
        f"Let an init container copy {file} to an emptyDir, with its own user as owner and mode 0400, and use the copy: the files of "
        "a Secret or ConfigMap belong to root, and fsGroup lets a group read them"
    )


def _close(case: Case, problem: LoggedProblem, file: str, group: int | None) -> Fix:
    """Advise to take the permissions back before each start, and fsGroup away if the volume was used without it before."""
    is_new = group is not None and any(c.what == "securityContext.fsGroup" and not c.old for c in latest_changes(case))
    container: Obj = {
        "name": "close-to-others",
        "image": problem.spec.get("image"),
        "command": ["chmod", "go-rwx", file],
    }
    # The pod has the volume of its service account's token, but the template does not.
    mounts = problem.spec.get("volumeMounts") or ()
    container["volumeMounts"] = [mount for mount in mounts if not mount["name"].startswith("kube-api-access-")]
    if security := problem.spec.get("securityContext"):
        container["securityContext"] = security
    spec = {**({"securityContext": {"fsGroup": None}} if is_new else {}), "initContainers": [container]}
    return Fix(
        f"{'Remove fsGroup again, without which it ran before, and let' if is_new else 'Let'} an init container close {file} to others",
        (patch_pod_spec(case.ref, **spec),) if case.kind in WORKLOADS else (),
        "its data is not damaged: delete no volume, and open nothing further",
    )


_READ_ONLY = lazy_regex(r"read-only file system|EROFS|no usable temporary directory", re.I)
"""Python says the last: it can write to none of the places where it looks."""
_PATH = lazy_regex(r"(?<![\w/.])(/[\w.@-]+(?:/[\w.@-]+)*)")


@cause("The container's root file system is read-only", "run")
def read_only_root(case: Case) -> Hypothesis | None:
    """The application writes to its own file system, and readOnlyRootFilesystem forbids that; or to a volume that it mounts with readOnly."""
    crash = largest_crash(case, lambda c: any(_READ_ONLY.search(line) for line in c.log_lines))
    if crash is None:
        return None
    pod, container = crash.first, crash.first.container_spec()
    line = next(line for line in crash.log_lines if _READ_ONLY.search(line))
    path = next(iter(_PATH.findall(line)), "")
    if (mounted := mount_at(pod.spec, container, path)) is not None:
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
    assessment = crash.assess().suggests(f"its log says: {line}", f"log of {pod.label} ({pod.container})")
    if is_set:
        where = f"{pod.label} spec.containers[{pod.container}].securityContext"
        assessment.suggests("readOnlyRootFilesystem is true", where)
    else:
        assessment.missing(f"its securityContext was not seen, but no volume is mounted at {path}")
    sentence = (
        f"{clause(crash.pods, 'crashes')}: container {pod.container} writes to {path or 'its own file system'}, and "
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
    return assessment.finding(sentence, advice)


def _of_volume(case: Case, crash: Crash, line: str, path: str, volume: Obj) -> Hypothesis | None:
    """Find a volume that is read-only by its mount. ConfigMaps and Secrets always are, and a disk becomes so after errors."""
    pod = crash.first
    mount = next(m for m in pod.container_spec()["volumeMounts"] if m["mountPath"] == path)
    is_set = mount.get("readOnly") or (volume.get("persistentVolumeClaim") or {}).get("readOnly")
    if not is_set or not volume.keys() & {"persistentVolumeClaim", "emptyDir", "ephemeral", "hostPath"}:
        return None
    assessment = crash.assess().suggests(f"its log says: {line}", f"log of {pod.label} ({pod.container})")
    assessment.suggests(
        f"{path} is mounted with readOnly", f"{pod.label} spec.containers[{pod.container}].volumeMounts"
    )
    sentence = (
        f"{clause(crash.pods, 'crashes')}: container {pod.container} writes to {source_of(volume)}, which it mounts "
        f"at {path} with readOnly: true"
    )
    advice = advice_with_rollback(
        case,
        "Take readOnly out, if this data is its own",
        log_command(case, pod),
        risk="if another pod writes there, two writers may damage the data",
    )
    return assessment.finding(sentence, advice, [*crash.pods, case], title="The container mounts its volume read-only")


REASON = "VolumePermissionChangeInProgress"
_RECURSIVE = lazy_regex(r"\bch(?:own|mod|grp) (?:-\w*R\w*|--recursive)\b")


@cause("A recursive volume ownership change is slow", "start", needs=("pods", "events"))
def slow_ownership(case: Case) -> Hypothesis | None:
    """The kubelet changes the owner of every file on a large volume (fsGroup) before it starts the pod."""
    for pod in case.in_stage("creating", "init"):
        events = case.events_of(pod.pod, REASON)
        if not events:
            continue
        latest = events[-1]
        assessment = Assessment().proves(latest.message, f"event on {pod.label}", events[0].first)
        context = pod.spec.get("securityContext") or {}
        group, claims = context.get("fsGroup"), claim_names(pod.pod)
        if group is not None:
            assessment.notes(f"fsGroup is {group}", f"{pod.label} spec.securityContext.fsGroup")
        files = latest.message.partition("processed ")[2].rstrip(".")
        sentence = (
            f"{pod.name} waits until the kubelet has changed the owner of every file on {', '.join(claims) or 'its volume'}"
            f"{f' to fsGroup {group}' if group is not None else ''}{f' ({files} so far)' if files else ''}"
        )
        advice = _advice(case, pod.name)
        return assessment.finding(sentence, advice, [pod])
    return _without_details(case) or _by_init_container(case) or _by_selinux(case)


def _by_selinux(case: Case) -> Hypothesis | None:
    """With SELinux, CRI-O gives each file a label while it creates the container, and the kubelet does not wait so long."""
    for pod in case.in_stage("config", "creating"):
        event = next(
            (e for e in case.events_of(pod.pod, "Failed") if "stage container volume configuration" in e.message), None
        )
        if event is None or not claim_names(pod.pod):
            continue
        assessment = Assessment().proves(event, pod.label)
        sentence = (
            f"{pod.name} waits until CRI-O has given every file on {', '.join(claim_names(pod.pod))} its SELinux label"
        )
        advice = Fix(
            "Wait until it is done. For the next time let the volume be mounted with its label (seLinuxChangePolicy: MountOption, if its driver can)",
            (case.describe("pod", pod.name),),
            "do not delete the pod meanwhile: the change would begin again",
        )
        return assessment.finding(sentence, advice, [pod], title="Every file on a volume gets its SELinux label")
    return None


def _by_init_container(case: Case) -> Hypothesis | None:
    """Charts do the same in an init container, at each start."""
    for pod in case.in_stage("init"):
        container = pod.container_spec()
        command = _RECURSIVE.search(" ".join(map(str, command_words(container))))
        if command is None or pod.running_since is None or pod.restarts or not case.is_late(pod):
            continue
        assessment = Assessment().proves(
            f"init container {pod.container} runs {command[0]}, and has not ended", pod.status_path, pod.running_since
        )
        sentence = f"{pod.name} waits until init container {pod.container} has gone through every file on {', '.join(claim_names(pod.pod)) or 'its volume'} ({command[0]})"
        advice = Fix(
            "Wait until it is done. Then leave that to fsGroup with fsGroupChangePolicy: OnRootMismatch, which only looks at the root of the volume",
            (case.show_logs(pod.name, pod.container),),
            "do not delete the pod meanwhile: the change would begin again",
        )
        return assessment.finding(sentence, advice, [pod])
    return None


def _without_details(case: Case) -> Hypothesis | None:
    """Before 1.33 no event tells of it: the volume is attached, and the kubelet only says that it has waited in vain."""
    for waiting in pods_waiting_for_volumes(case):
        pod, context = waiting.pod, waiting.pod.spec.get("securityContext") or {}
        attached = case.events_of(pod.pod, "SuccessfulAttachVolume")
        changes_all = context.get("fsGroup") is not None and context.get("fsGroupChangePolicy") != "OnRootMismatch"
        if (
            not (attached and changes_all)
            or waiting.attach
            or not all(TIMED_OUT.search(t.message) for t in waiting.mount)
        ):
            continue
        assessment = Assessment().suggests(
            "its volume is attached, and no event names an error of the mount",
            f"event on {pod.label}",
            attached[-1].last,
        )
        assessment.notes(
            f"fsGroup is {context['fsGroup']}, for every file at each start", f"{pod.label} spec.securityContext"
        )
        assessment.missing(f'the log of the kubelet of {pod.node}, which would say "Setting volume ownership"')
        sentence = (
            f"{pod.name} probably waits until the kubelet has changed the owner of every file on "
            f"{', '.join(claim_names(pod.pod)) or 'its volume'} to fsGroup {context['fsGroup']}"
        )
        return assessment.finding(sentence, _advice(case, pod.name), [pod])
    return None


def _advice(case: Case, pod: str) -> Fix:
    return Fix(
        "Wait until it is done. Then set fsGroupChangePolicy: OnRootMismatch, so that the next start only looks at the root of "
        "the volume",
        (case.describe("pod", pod),),
        "do not delete the pod meanwhile: the change would begin again",
    )


_CHANGES_OWNER = lazy_regex(r"\bchown\b")


@cause("Permission denied on the volume", "run")
def volume_permission(case: Case) -> Hypothesis | None:
    """The application cannot use its volume: the directory belongs to another user, or its file system lacks links or locks."""
    if (problem := logged(case, "wrong-file-system")) is not None:
        advice = problem.advice("Keep this data on a block volume", problem.log_command)
        # What the log says after it follows from it.
        return (
            replace(problem, decides=True)
            .assess()
            .finding(problem.sentence(""), advice, [*problem.pods, case], title=problem.title())
        )
    problem = logged(case, "not-permitted")
    if problem is None:
        return None
    file, pod = problem.named("file"), problem.first
    if not file and logged(case, "forbidden") is not None:
        return None  # Clients of the Kubernetes API call its 403 "Permission denied", too.
    mount = problem.volume_at(file)
    mounts = [m["mountPath"] for m in problem.spec.get("volumeMounts") or () if not m.get("readOnly")]
    named = re.search(r"server root dir (/[^\s)]+)", problem.text)
    mount_path = named[1] if named else mount[0] if mount is not None else next(iter(mounts), "")
    if mount is None and (file.startswith("/") or (not mount_path and not file and pod.stage == "unseen")):
        return None  # It belongs to the image, or nothing tells of a volume.
    if mount is not None and "emptyDir" in mount[1] and pod.stage == "init" and pod.restarts:
        return _left_in_empty_dir(case, problem, mount[1]["name"])
    security = {**(pod.spec.get("securityContext") or {}), **(problem.spec.get("securityContext") or {})}
    assessment, group = problem.assess(), security.get("runAsGroup") or security.get("runAsUser")
    if mount is not None:
        assessment.suggests(
            f"{mount[0]} is the mount of a volume", f"{pod.label} spec.containers[{problem.container}].volumeMounts"
        )
    if security.get("fsGroup") is None and not is_from_text(pod.pod):
        assessment.notes("no fsGroup is set, so the volume keeps its owner", f"{pod.label} spec.securityContext")
    sentence = f"{problem.state}: container {problem.container} may not use its volume: {problem.text}"
    known = f"{group}, the group" if group else "the group"
    advice = Fix(
        f"Set securityContext.fsGroup to {known} that the application runs as (or runAsUser to the owner of the data)",
        (
            patch_pod_spec(case.ref, securityContext={"fsGroup": group})
            if group and case.kind in WORKLOADS
            else case.show(case.resource, o="jsonpath={.spec..securityContext}"),
        ),
        "a change of fsGroup on a large volume makes the next start slow, unless fsGroupChangePolicy is OnRootMismatch",
    )
    if problem.phrase.advice and not (group and case.kind in WORKLOADS):
        advice = problem.advice("", problem.log_command)
    elif _CHANGES_OWNER.search(problem.text):
        summary = "Only root may change the owner of files, and NFS refuses it even to root (root_squash). Switch that step off and set securityContext.fsGroup, or change the owner where the files are kept"
        advice = problem.advice(summary, problem.log_command)
    if security.get("fsGroup") is not None and group in (None, security["fsGroup"]):
        summary = (
            f"fsGroup is {security['fsGroup']} already, and does not make it the owner. If the storage ignores fsGroup or refuses root, as NFS and SMB "
            "do, change the owner where the files are kept, or use a block volume. Else let an init container that runs as root change it (chown)"
        )
        advice = Fix(summary, (problem.log_command,))
    if mount is not None and (kind := _without_fs_group(case, mount[1])):
        user = security.get("runAsUser")
        sentence += f". It is {kind}, where fsGroup has no effect"
        summary = f"Give the directory to {f'user {user}' if user is not None else 'the user of the application'} where its files are kept (chown), or by an init container that runs as root"
        advice = Fix(summary, (problem.log_command,), "others may use the same directory")
    if problem.is_running and mount_path and (save := _how_to_save(problem.spec)) is not None:
        advice = _save_first(case, problem, mount_path, security.get("runAsUser"), save)
    return assessment.finding(problem.sentence(sentence), advice, title=problem.title())


def _without_fs_group(case: Case, volume: Obj) -> str:
    """Return what a volume is if the kubelet does not give it to fsGroup: "an NFS export"; "" if it does, or that is not known."""
    name = str((volume.get("persistentVolumeClaim") or {}).get("claimName") or "")
    claim = case.claim_named(name)
    bound = case.volume_named(str(claim["spec"].get("volumeName"))) if claim is not None else None
    source = bound["spec"] if bound is not None else volume
    return "an NFS export" if "nfs" in source else "a hostPath" if "hostPath" in source else ""


def _left_in_empty_dir(case: Case, problem: LoggedProblem, volume: str) -> Hypothesis | None:
    """Everybody may write to an emptyDir: what is in the way was put there in this pod, and outlives a restart of its node."""
    assessment = problem.assess().contradicts("who wrote the file is not known")
    sentence = f"{problem.state}: emptyDir {volume} has files that it may not replace, of an earlier run or another container: {problem.text}"
    advice = Fix(
        f"Let {problem.container} remove or overwrite what is there (cp -f), as the user that wrote it. If an earlier run left it, a new pod starts again",
        (problem.log_command, *(() if case.kind == "Pod" else (case.delete_pod(problem.first.name),))),
        "a new pod has nothing of what is in the emptyDirs of this one",
    )
    return assessment.finding(sentence, advice)


def _how_to_save(container: Obj) -> Save | None:
    """Return how its server saves, if its newest data is only in memory."""
    variables = {"", *(variable["name"] for variable in container.get("env") or ())}
    saves = (
        save for entry in catalogue().values() for save in entry.storage.save if runs_one_of(container, entry.images)
    )
    return next((save for save in saves if save.if_set in variables), None)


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


_TOO_SOON = lazy_regex(r"ModificationRateExceeded|modification rate per volume|wait at least \d+ hours", re.I)


@cause("A PVC expansion is pending", "upkeep", needs=("persistentvolumeclaims", "storageclasses", "events"))
def volume_resize_pending(case: Case) -> Hypothesis | None:
    """A claim has not grown to its requested size: the driver cannot expand it, or the file system waits for a restart of the pod."""
    for claim in case.claims:
        status = status_of(claim)
        capacity = (status.get("capacity") or {}).get("storage")
        name, assessment = name_of(claim), Assessment()
        conditions = {c.get("type"): c for c in status.get("conditions") or ()}
        # kubectl describe does not print the requested size, but the condition.
        wanted = requested_storage(claim)
        if capacity is None or (compare(wanted, capacity) <= 0 and "Resizing" not in conditions):
            continue
        size = f"to {wanted}" if compare(wanted, capacity) > 0 else f"beyond {capacity}"
        failed = [t for t in case.events_of(claim) if t.reason in ("VolumeResizeFailed", "FileSystemResizeFailed")]
        since = next((transition_at(c) for c in conditions.values()), None)
        assessment.suggests(
            f"claim {name} asks for {wanted} and has {capacity}"
            if size.startswith("to")
            else f"claim {name} is being resized",
            f"PersistentVolumeClaim/{name} status.capacity",
            since,
        )
        severity: Severity = "problem"
        class_name = storage_class_name(claim)
        storage_class = case.evidence.get("storageclasses.storage.k8s.io", "", class_name)
        driver = str((storage_class or {}).get("provisioner") or "")
        infeasible = str((status.get("allocatedResourceStatuses") or {}).get("storage") or "")
        shown, component = case.describe("pvc", name), None
        if failed or infeasible.endswith("Infeasible"):
            message = failed[-1].message if failed else infeasible
            assessment.proves(message, f"PersistentVolumeClaim/{name}", failed[-1].first if failed else None)
            problem = f"the driver fails: {message}"
            advice = Fix(
                "See what the message says, such as a limit of the storage. A size that the storage cannot give can be lowered again, to any "
                f"that is larger than {capacity}",
                (shown,),
            )
            if _TOO_SOON.search(message):
                advice = Fix(
                    "Wait: the cloud changes a volume only once in some hours, and the resizer tries again by itself. If the disk is full before "
                    "that, free space on it",
                    (shown,),
                )
        elif "FileSystemResizePending" in conditions:
            assessment.suggests(
                "FileSystemResizePending: the volume has grown, its file system waits for the node",
                f"PersistentVolumeClaim/{name} status.conditions",
            )
            problem = "its file system grows when the node mounts it next"
            advice = Fix(
                "Restart its pod if this lasts: some drivers grow a file system only when they mount it", (shown,)
            )
            if case.pods_read and not case.pods_using(claim):
                problem += ", and no pod uses it"
                summary = "A pod has to mount it. If an operator creates that pod only after the resize, each waits for the other: mount the claim once in any pod"
                advice = Fix(summary, (shown,), "do not delete the claim: it has the data")
        elif storage_class is not None and not storage_class.get("allowVolumeExpansion"):
            assessment.suggests(
                f"class {class_name} does not allow expansion", f"StorageClass/{class_name} allowVolumeExpansion"
            )
            problem = f"its class {class_name} does not allow expansion"
            advice = Fix(
                f"If driver {driver} can expand volumes, allow it in the class. Otherwise the data has to move to a larger volume",
                (Patch(ObjectRef("StorageClass", "", class_name), EXPANDABLE, "strategic"), shown),
            )
        else:
            if since is not None and case.now - since < 5 * MINUTE:
                severity = "notice"
            waiting = case.events_of(claim, "ExternalExpanding")
            component = find_component(case.evidence, words_of(driver)) if driver else None
            text = waiting[-1].message if waiting else "no event shows a failure"
            assessment.supports(
                0.4 if waiting else 0.2, text, f"event on PersistentVolumeClaim/{name}" if waiting else ""
            )
            problem = f"driver {driver or 'of its class'} has not done it yet"
            advice = Fix(
                f"See whether driver {driver or 'of its class'} runs with a resizer (csi-resizer), and what that logs",
                (shown, get("pods", A=True, o="wide") | grep("csi", i=True)),
            )
        return assessment.finding(
            f"claim {name} has not grown {size}: {problem}",
            advice,
            [f"PersistentVolumeClaim/{name}"],
            severity=severity,
            suspect=component.subject if component is not None and component.is_down else None,
        )
    return None
