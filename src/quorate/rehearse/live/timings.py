"""The timings that a live rehearsal has observed, for --calibrate."""

from datetime import date
from pathlib import Path
from statistics import median_high

from quorate.drills.drill import Step
from quorate.drills.models.history import length
from quorate.inputs.calibration import store_timings, timings_text
from quorate.kube.clock import Duration
from quorate.model.application import Application
from quorate.model.fix import ObjectRef
from quorate.model.workload import Timings
from quorate.rehearse.live.result import LiveDrill, LiveRehearsal
from quorate.rehearse.report.picture import WAITING_STEPS
from quorate.software.entry import Loss

LOSSES: dict[str, Loss] = {
    "delete-pod": "stopped",
    "kill": "killed",
    "hang": "hung",
    "crash": "hung",
    "cut-network": "hung",
}


def calibrate(rehearsal: LiveRehearsal, file: Path) -> str:
    """Store the observed timings for each StatefulSet of the application, and return a sentence on that. Raises QuorateError."""
    if (timings := observed_timings(rehearsal)) == Timings():
        return f"No timing was observed, so {file} is unchanged."
    measured = f"{date.today()} in the namespace {rehearsal.application.namespace}"
    for workload in rehearsal.application.workloads:
        store_timings(file, ObjectRef.of(workload.obj).argument, timings, measured)
    return f"Stored in {file}: {timings_text(timings)}."


def observed_timings(rehearsal: LiveRehearsal) -> Timings:
    """Return the median start of a pod, the DNS cache of the cluster, and the longest failover for each kind of loss."""
    application, ran = rehearsal.application, [one for one in rehearsal.drills if one.observed]
    starts = [start for one in ran if one.observed for start in one.observed.pod_starts]
    failover: dict[Loss, tuple[Duration, Duration]] = {}
    for one in ran:
        loss = _loss(one.drill.steps[0])
        if loss is not None and loss in application.rules.failover and (outage := _failover(one, application)):
            failover[loss] = max(failover.get(loss, (0, 0)), (outage, application.rules.failover[loss][1]))
    dns_cache = next((one.conditions.dns_cache for one in ran), None)
    return Timings(median_high(starts) if starts else None, dns_cache, failover)


def _loss(step: Step) -> Loss | None:
    """None unless it hits the leader alone."""
    hit = [value for name, value in step.arguments.items() if name != "zone_of"]
    return LOSSES.get(step.name) if hit in (["leader"], [["leader"]]) else None


def _failover(one: LiveDrill, application: Application) -> Duration:
    """Return the outage that another member ended before the drill did anything else; 0 if the leader was back first."""
    assert one.observed is not None
    timeline = one.observed.timeline
    until = next((at for at, text in timeline.steps[1:] if not text.startswith(WAITING_STEPS)), timeline.length)
    followers = (spans for spans in timeline.members.values() if not spans[0].situation.leader)
    has_successor = any(span.situation.leader and span.start < until for spans in followers for span in spans)
    may_have_resumed = application.rules.resumes and one.drill.steps[0].name in ("delete-pod", "kill")
    if application.rules.has_leader and may_have_resumed and not has_successor:
        return 0
    return max((length(outage) for outage in timeline.outages if outage[1] < until), default=0)
