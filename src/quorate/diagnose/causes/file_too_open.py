"""An application refuses a file or directory because others than its own user may use it, mostly since fsGroup opened its volume."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, logged, state_of_pods
from quorate.diagnose.template_changes import latest_changes
from quorate.kube import Obj
from quorate.kube.owners import WORKLOADS
from quorate.model.fix import Fix, patch_pod_spec

ID = "file-too-open"
TITLE = "Others may use a file that must be its own"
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

READ_ONLY = ("secret", "configMap", "projected", "downwardAPI")
"""Volumes that the kubelet fills: their files belong to root, and no container can change them."""


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "too-open")
    mount = problem.volume_at(problem.named("file")) if problem is not None else None
    if problem is None or mount is None:
        return None  # It belongs to the image.
    file, text = problem.named("file"), problem.message.text
    group = (problem.first.pod["spec"].get("securityContext") or {}).get("fsGroup")
    assessment = assess(case, problem)
    assessment.supports(
        0.5, f"{mount[0]} is the mount of a volume", f"{problem.first.label} spec.containers[{problem.container}]"
    )
    why = f"{file} is open to others than its user"
    if group is not None:
        why = f"fsGroup {group} opens {file} to that group"
        assessment.supports(
            0.5, f"fsGroup is {group}: the files of its volumes belong to that group", f"{case.label} securityContext"
        )
    sentence = f"{state_of_pods(problem)}: {why}, and container {problem.container} refuses that: {text}"
    advice = _copy(file) if any(mount[1].get(k) for k in READ_ONLY) else _close(case, problem, file, group)
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, *problem.labels], advice=advice)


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
    container["volumeMounts"] = problem.spec.get("volumeMounts") or []
    if security := problem.spec.get("securityContext"):
        container["securityContext"] = security
    spec = {**({"securityContext": {"fsGroup": None}} if is_new else {}), "initContainers": [container]}
    return Fix(
        f"{'Remove fsGroup again, without which it ran before, and let' if is_new else 'Let'} an init container close {file} to others",
        (patch_pod_spec(case.ref, **spec),) if case.kind in WORKLOADS else (),
        "its data is not damaged: delete no volume, and open nothing further",
    )
