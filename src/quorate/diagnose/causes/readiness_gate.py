"""The containers are ready, but a readiness gate is not met: its controller has not set the condition."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.pod import condition
from quorate.model.command import get
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "readiness-gate"
TITLE = "A readiness gate is not met"
NEEDS = ("pods",)
EXPLAINS = ("not-ready", "progress-deadline", "unhealthy-surge", "bootstrap-deadlock", "readiness-probe-wrong")


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("unready") if _open(p.pod) and p.in_stage_for(case.now, case.startup_limit(p))]
    if not pods:
        return None
    pod = pods[0]
    gates = _open(pod.pod)
    assessment = Assessment().supports(
        0.88,
        f"{names(pods)}: the containers are ready, the gate(s) {', '.join(gates)} are not",
        f"{pod.label} spec.readinessGates",
        pod.since,
    )
    sentence = f"{names(pods)} {verb(pods, 'is')} not ready: the containers are, but readiness gate {', '.join(gates)} is not met"
    advice = Fix(
        f"Check that the controller that sets {gates[0]} (of a load balancer or service mesh) runs and knows the pod",
        (get("pod", pod.name, n=case.namespace, o="jsonpath={.status.conditions}"),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)


def _open(pod: dict[str, object]) -> list[str]:
    """Return the readiness gates that are not True although the containers are ready."""
    if (condition(pod, "ContainersReady") or {}).get("status") != "True":
        return []
    spec = pod["spec"]
    gates = [g["conditionType"] for g in spec.get("readinessGates") or ()] if isinstance(spec, dict) else []
    return [g for g in gates if (condition(pod, g) or {}).get("status") != "True"]
