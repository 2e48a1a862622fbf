"""An object should be gone, but a finalizer keeps it: the controller that set it has not removed it."""

from quorate.checks.finalizers import BUILT_IN, Keeper, advice_for, keeper_of
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.symptoms import overdue
from quorate.kube.clock import MINUTE
from quorate.kube.times import human_duration
from quorate.model.command import Command, get
from quorate.model.events import instant
from quorate.model.fix import Fix
from quorate.model.unseen import is_from_text
from quorate.model.wording import verb

ID = "finalizer-stuck"
TITLE = "A finalizer keeps an object that should be gone"
NEEDS = ("pods",)
EXPLAINS = ("terminating-stuck", "controller-backlogged", "grace-period-running", "progress-deadline")

RISK = "removing it by hand skips the clean-up: what the finalizer guards (an external volume, a registration) is left behind"


def detect(case: Case) -> Hypothesis | None:
    return _pods(case) or _object(case)


def _pods(case: Case) -> Hypothesis | None:
    pods = [
        p
        for p in case.in_stage("terminating")
        if p.pod["metadata"].get("finalizers") and (overdue(case, p) or _ended(p.pod))
    ]
    if not pods:
        return None
    pod = pods[0]
    finalizers = pod.pod["metadata"]["finalizers"]
    keeper = keeper_of(case.evidence, finalizers[0])
    age = f" for {human_duration(case.now - pod.since)}" if pod.since is not None else ""
    assessment = Assessment().supports(
        0.85,
        f"{names(pods)} {verb(pods, 'is')} Terminating{age}, with the finalizer(s) {', '.join(finalizers)}",
        f"{pod.label} metadata.finalizers",
        pod.since,
    )
    if _ended(pod.pod):
        assessment.supports(
            0.6, "its containers have ended, so only the finalizer keeps it", f"{pod.label} status.containerStatuses"
        )
    waits = f"; {case.label} creates no new {pod.name} meanwhile" if case.kind == "StatefulSet" else ""
    sentence = (
        f"{names(pods)} {verb(pods, 'has')} ended but {verb(pods, 'is')} kept by {', '.join(finalizers)}{age}{waits}"
    )
    show = get("pod", pod.name, n=case.namespace, o="jsonpath={.metadata.finalizers}")
    return _found(assessment, sentence, [p.label for p in pods], finalizers[0], keeper, show)


def _object(case: Case) -> Hypothesis | None:
    """Find an object without pods, such as a custom resource or a volume, whose deletion waits."""
    meta, since = case.obj["metadata"], instant(case.obj["metadata"].get("deletionTimestamp"))
    finalizers = [str(f) for f in meta.get("finalizers") or ()]
    if since is None or not finalizers or case.kind in ("Pod", "PersistentVolumeClaim", "Namespace"):
        return None
    own = [f for f in finalizers if f not in BUILT_IN]
    # Who pastes it has waited.
    is_new = case.now - since < MINUTE
    if (is_new and not is_from_text(case.obj)) or (not own and case.pods):
        return None  # Its pods are still ending.
    finalizer, age = (own or finalizers)[0], "a while" if is_new else human_duration(case.now - since)
    keeper = keeper_of(case.evidence, finalizer)
    assessment = Assessment().supports(
        0.9,
        f"it was deleted {age} ago, and has the finalizer(s) {', '.join(finalizers)}",
        f"{case.label} metadata.finalizers",
        since,
    )
    for event in [e for e in case.events_of(case.obj) if e.warning][-1:]:
        assessment.supports(0.4, event.message, f"event on {case.label}", event.first)
    sentence = f"{case.label} was deleted {age} ago and is kept by {finalizer}; {keeper.text}"
    if case.kind == "CustomResourceDefinition":
        return _kind_of_object(case, assessment, sentence, finalizer)
    return _found(assessment, sentence, [case.label], finalizer, keeper, get(case.resource, n=case.namespace, o="yaml"))


def _kind_of_object(case: Case, assessment: Assessment, sentence: str, finalizer: str) -> Hypothesis | None:
    """Say what keeps a kind of object: mostly one that waits for the operator, which was removed first."""
    summary = (
        "List the objects of this kind that are left, with their finalizers. Start their operator again: it cleans up and lets them go, and "
        "the kind with them. Only if it is gone for good, whoever knows what they guard may take the finalizers out of these objects, not out of the kind"
    )
    columns = "NAMESPACE:.metadata.namespace,NAME:.metadata.name,FINALIZERS:.metadata.finalizers"
    advice = Fix(summary, (get(case.name, A=True, o=f"custom-columns={columns}"),), RISK)
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _found(
    assessment: Assessment, sentence: str, objects: list[str], finalizer: str, keeper: Keeper, show: Command
) -> Hypothesis | None:
    summary, commands = advice_for(finalizer, keeper)
    return assessment.finding(
        ID, TITLE, sentence, objects=objects, advice=Fix(summary, (show, *commands), RISK), suspect=keeper.down
    )


def _ended(pod: dict[str, object]) -> bool:
    status = pod.get("status")
    if not isinstance(status, dict):
        return False
    if status.get("phase") in ("Succeeded", "Failed"):
        return True
    states = [s.get("state") or {} for s in status.get("containerStatuses") or ()]
    return bool(states) and all("terminated" in s for s in states)
