"""Results of live rehearsals, made from a simulation of examples/etcd.yaml."""

from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from quorate.drills.conditions import Conditions
from quorate.drills.trial import Recording
from quorate.inputs.given import Input
from quorate.kube.clock import MINUTE, SECOND
from quorate.rehearse.api import RehearsalOptions, rehearse_input
from quorate.rehearse.live.result import LiveDrill, LiveRehearsal, Observation
from quorate.system.workers import workers

ETCD = Path(__file__).parents[3] / "examples" / "etcd.yaml"


@cache
def plan() -> LiveRehearsal:
    """Of the drills leader-hangs and volume-loss."""
    conditions = Conditions(leader=0, pod_start=5 * SECOND, dns_cache=0)
    options = RehearsalOptions(("leader-hangs", "volume-loss"), fixes=False, recording=Recording(timeline=True))
    with workers(1):
        simulated = rehearse_input(Input.of([ETCD], prefer_paths=True), replace(options, conditions=conditions))
    report = simulated.parts[0].report
    drills = tuple(
        LiveDrill(*one, conditions) for one in zip(simulated.drills, report.outcomes, report.timelines, strict=True)
    )
    return LiveRehearsal(
        report.workloads[0], "context test", drills, 2 * MINUTE, 10 * MINUTE, 4, 3, {"kubernetes": "1.34.3"}
    )


def result(**observed: Any) -> LiveRehearsal:
    """In which leader-hangs went as simulated, except for these fields, and volume-loss was skipped."""
    ran, skipped = plan().drills
    assert ran.predicted_timeline is not None
    outage, starts = ran.predicted.longest_outage, (SECOND, 2 * SECOND, 9 * SECOND)
    same = Observation(
        "pass", "", outage, outage, 3 * SECOND, MINUTE, 900, 0, 70 * SECOND, starts, ran.predicted_timeline
    )
    drills = replace(ran, observed=replace(same, **observed)), replace(skipped, skipped="it needs --allow-data-loss")
    return replace(plan(), drills=drills, restored=("pod/quorate-probe and its data",))
