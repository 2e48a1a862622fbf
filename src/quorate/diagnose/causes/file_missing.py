"""An application lacks a file, library or module: it is not in the image, or not where a volume is mounted."""

from posixpath import dirname

from quorate.diagnose.case import LONG_RUNNING_KINDS, Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hidden_files import given_file, is_hidden, source_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.diagnose.logged_tokens import TOKEN, without_token
from quorate.diagnose.misplaced_files import MisplacedFile, misplaced_file
from quorate.diagnose.rollback import advice_with_rollback, caused_by_update
from quorate.kube import Obj
from quorate.model.fix import Patch

ID = "file-missing"
TITLE = "A file that it needs does not exist"
NEEDS = ("pods", "configmaps")
EXPLAINS = (
    "crash-application",
    "crash-command",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)

GIVE_TOKEN = {"spec": {"template": {"spec": {"automountServiceAccountToken": True}}}}


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "missing-file", "wrong-runtime") or without_token(case)
    if problem is None or (problem.first.exit is not None and problem.first.exit.reason == "StartError"):
        return None  # The container runtime says that, not the application: its command is wrong.
    file, image = problem.named("file") or problem.named("name"), problem.spec.get("image")
    if problem.message.kind == "missing-setting":
        file = f"{TOKEN}/serviceaccount/token"
    if not file and (given := given_file(problem.first.pod["spec"], problem.spec, problem.message.text)) is not None:
        file = given[0]
    assessment = assess(case, problem)
    if caused_by_update(case, [p.name for p in problem.pods]):
        assessment.supports(0.3, "only pods of the newest revision lack it", f"{case.label} status.updateRevision")
    mount = problem.volume_at(file)
    objects = [*problem.labels, case.label]
    misplaced = misplaced_file(case, problem.first.pod["spec"], problem.spec, file) if file else None
    gets_no_token = file.startswith(TOKEN) and mount is None and case.kind in LONG_RUNNING_KINDS
    if file.startswith(TOKEN) and mount is None:
        where, summary = (
            "its pods get no token of their service account (automountServiceAccountToken)",
            "Set automountServiceAccountToken to true in the pod template",
        )
    elif mount is not None and (part := _absent_part(case, problem, *mount)):
        source = source_of(mount[1])
        assessment.supports(0.6, f"the mount at {mount[0]} has subPath {part}", f"{problem.first.label} volumeMounts")
        where = f"its mount has subPath {part}, and for a key that {source} does not have the kubelet mounts an empty folder"
        summary = f"Correct subPath, or give {source} the key {part}; then restart its pods"
        objects.append(source.replace(" ", "/"))
    elif misplaced is not None:
        assessment.supports(
            0.6,
            f"{misplaced.source} is mounted at {misplaced.path}",
            f"{problem.first.label} spec.containers[{problem.container}].volumeMounts",
        )
        where = f"{misplaced.source} has it, but is mounted at {misplaced.path}"
        summary = "Mount it where the program looks for it"
        if misplaced.wanted:
            where += f", not at {misplaced.wanted}{f' as in {misplaced.like}' if misplaced.like else ''}"
            summary = f"Mount it at {misplaced.wanted}: correct mountPath"
        objects.append(misplaced.source.replace(" ", "/"))
    elif mount is not None:
        path, source = mount[0], source_of(mount[1])
        assessment.supports(
            0.4,
            f"{path} is the mount of {source}",
            f"{problem.first.label} spec.containers[{problem.container}].volumeMounts",
        )
        hidden = file.rstrip("/") == path.rstrip("/") or is_hidden(case, problem.first.pod["spec"], problem.spec, file)
        where, summary = (
            (
                f"{source} is mounted at {path} and hides what the image has there",
                f"Mount {source} at a folder of its own, or each of its files alone with subPath, and tell the program where it is",
            )
            if hidden
            else (
                f"{source}, which is mounted at {path}, does not have it",
                f"Put {file} into {source}, or mount the right one",
            )
        )
        objects.append(source.replace(" ", "/"))
    elif problem.message.kind == "wrong-runtime":
        where, summary = (
            f"{image} has another version of its runtime or libraries: {problem.message.text}",
            "Build the image on the runtime that the program was made for",
        )
    else:
        where, summary = (
            f"it is not in {image or 'its image'}",
            f"Correct the path, build an image that has {file or 'the file'}, or mount it",
        )
    lacks = (
        f"container {problem.container} lacks {file or 'a file'}: " if problem.message.kind != "wrong-runtime" else ""
    )
    exact = advice_of(problem, summary)
    is_exact = mount is None and misplaced is None and bool(problem.message.phrase.advice)
    sentence = f"{state_of_pods(problem)}: {lacks}{where}"
    if is_exact:
        sentence, summary = sentence_of(problem, sentence), exact.title
    commands = [Patch(case.ref, GIVE_TOKEN, "strategic")] if gets_no_token else []
    if misplaced is not None and misplaced.wanted and case.kind in LONG_RUNNING_KINDS:
        commands = [_move(case, misplaced)]
    advice = advice_with_rollback(case, summary, *commands)
    title = title_of(problem, TITLE) if is_exact else TITLE
    return assessment.finding(ID, title, sentence, objects=objects, advice=advice)


def _absent_part(case: Case, problem: LoggedProblem, path: str, volume: Obj) -> str:
    """Return the subPath of a mount if its ConfigMap or Secret has no such key; else ""."""
    part = next((m.get("subPath") for m in problem.spec.get("volumeMounts") or () if m["mountPath"] == path), "")
    source = volume.get("configMap") or volume.get("secret")
    if not part or not source:
        return ""
    config = case.evidence.get("configmaps", case.namespace, str(source.get("name") or "")) or {}
    keys = [i.get("path") for i in source.get("items") or ()] or [
        *(config.get("data") or ()),
        *(config.get("binaryData") or ()),
    ]
    is_absent = (
        not any(f"{k}/".startswith(f"{part}/") for k in keys)
        if keys
        else "is a directory" in problem.message.text.lower() or "EISDIR" in problem.message.text
    )
    return str(part) if is_absent else ""


def _move(case: Case, file: MisplacedFile) -> Patch:
    """Return the command that mounts a file, or the folder with it, where it is looked for."""
    old, new = file.path, file.wanted
    if not any(
        m.get("mountPath") == old
        for c in pod_spec(case.obj).get("containers") or ()
        for m in c.get("volumeMounts") or ()
    ):
        old, new = dirname(old), dirname(new)
    return Patch(case.ref, (f"mountPath: {old}\n", f"mountPath: {new}\n"), "text")
