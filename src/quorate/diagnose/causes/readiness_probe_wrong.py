"""The readiness probe has the wrong port, path, scheme or command. The application may be healthy."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.probing import find_flaw, probe_of, repair_command, repair_summary
from quorate.diagnose.rollback import advice_with_rollback, caused_by_update
from quorate.kube.clock import SECOND
from quorate.model.command import describe
from quorate.model.wording import verb

ID = "readiness-probe-wrong"
TITLE = "The readiness probe is misconfigured"
NEEDS = ("pods", "events")
EXPLAINS = ("not-ready", "slow-start", "progress-deadline", "unhealthy-surge", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("unready"):
        probe = probe_of(case, pod, "readiness")
        if probe is None or not pod.in_stage_for(case.now, 20 * SECOND):
            continue
        flaw = find_flaw(case, pod, probe)
        if flaw is None:
            continue
        pods = [p for p in case.in_stage("unready") if p.container == pod.container]
        assessment = Assessment()
        if probe.event is not None:
            assessment.supports(
                0.85 if flaw.part != "port" else 0.4,
                probe.message.strip()[:240],
                f"event on {pod.label}",
                probe.event.first,
            )
        else:
            assessment.missing("no event shows the result of the probe")
        where = f"{pod.label} spec.containers[{pod.container}].readinessProbe"
        assessment.supports(0.75 if flaw.part == "port" else 0.5, f"the probe {flaw.text}", where, pod.since)
        if caused_by_update(case, [p.name for p in pods]):
            assessment.supports(
                0.2, "only pods of the newest revision are affected", f"{case.label} status.updateRevision"
            )
        sentence = f"{names(pods)} {verb(pods, 'runs')}, but the readiness probe ({probe.target}) {flaw.text}"
        commands = repair_command(case, pod, "readiness", flaw)
        advice = advice_with_rollback(
            case, repair_summary("readiness", flaw), *(commands or (describe("pod", pod.name, n=case.namespace),))
        )
        return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)
    return None
