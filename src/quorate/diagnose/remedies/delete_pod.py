"""Deletes a pod so that its controller re-creates it, if disruption budgets and quorum allow it.

With the strategy OnDelete it replaces all pods of an older revision, one at a time, and waits for each to be ready.
"""

from quorate.diagnose.case import Case, names
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.kube.owners import controller_of
from quorate.model.fix import Delete, Evict, ObjectRef, Wait
from quorate.model.pod_state import PodState

ID = "delete-pod"
TITLE = "Delete a pod"
PARAMETERS = {"pod": "its name"}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    case, pod = context.case, context.pod()
    uid, revision = context.parameters.get("uid"), context.parameters.get("revision")
    if "pod" not in context.parameters and uid and pod.pod["metadata"].get("uid") != uid:
        raise RemedyError(f"{pod.name} is another pod than the one that was diagnosed")
    if revision and case.hash_of(pod) != revision:
        raise RemedyError(f"{pod.name} is not of revision {revision} any more")
    if controller_of(pod.pod) is None:
        raise RemedyError(f"{pod.name} has no controller that would re-create it")
    if pod.stage == "terminating":
        raise RemedyError(f"{pod.name} is being deleted already, and a deletion is never forced automatically")
    if pod.stage == "lost":
        raise RemedyError(f"the node of {pod.name} does not answer, so the pod may still run there")
    if case.strategy == "OnDelete" and case.outdated:
        return _drift(case)
    summary = f"delete {pod.name}, of {case.label}"
    step = PlanStep(summary, Delete(ObjectRef.of(pod.pod)), pod.pod, unready=not pod.is_healthy)
    return Plan(ID, summary, (step,), _risks(case, pod))


def _risks(case: Case, pod: PodState) -> tuple[str, ...]:
    if case.update_hash and not case.updated(pod):
        return (f"the new pod runs {case.update_hash}: it fails too if that template is wrong",)
    return ("the new pod has the same template: if that is the cause, it fails too",)


def _drift(case: Case) -> Plan:
    """Replace pods that are not ready first, then by descending ordinal, as a rolling update does."""
    pods = sorted(case.outdated, key=lambda p: (p.is_healthy, -p.ordinal))
    steps: list[PlanStep] = []
    for pod in pods:
        ref = ObjectRef.of(pod.pod)
        if pod.is_healthy:
            steps.append(
                PlanStep(
                    f"evict {pod.name}, of the older revision {case.hash_of(pod)}",
                    Evict(ref),
                    pod.pod,
                    wait_for_budget=True,
                )
            )
        else:
            steps.append(
                PlanStep(
                    f"delete {pod.name}: it is not ready, and of the older revision {case.hash_of(pod)}",
                    Delete(ref),
                    pod.pod,
                    unready=True,
                )
            )
        if case.kind == "StatefulSet":
            uid = str(pod.pod["metadata"].get("uid") or "")
            steps.append(PlanStep(f"wait until {pod.name} is back and ready", Wait(ref, "replaced", uid)))
    summary = f"replace {names(pods)} of {case.label}, one after the other"
    return Plan(
        ID, summary, tuple(steps), ("check that the members are in sync: the fix only waits until they are ready",)
    )
