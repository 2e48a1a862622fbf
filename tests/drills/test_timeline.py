"""The timeline of a drill: spans without gaps, the outages, and the steps."""

from collections.abc import Callable
from itertools import pairwise
from typing import Any

from quorate.drills.timeline import MemberSituation, Span, TimelineRecorder
from quorate.drills.trial import Recording
from quorate.kube.clock import MINUTE, SECOND

SERVING, DOWN = MemberSituation("serving"), MemberSituation("down", reason="evicted")


def test_equal_situations_become_one_span() -> None:
    recorder = TimelineRecorder(100)
    for at, situation in ((100, SERVING), (105, SERVING), (110, DOWN), (110, SERVING), (120, DOWN)):
        recorder.record(at, {"db-0": situation})
    recorder.add_step(110, "delete-pod leader")
    timeline = recorder.timeline(150, ((120, 140),))
    assert timeline.members == {"db-0": (Span(0, 20, SERVING), Span(20, 50, DOWN))}
    assert timeline.outages == ((20, 40),)
    assert timeline.steps == ((10, "delete-pod leader"),)


def test_a_drill_has_a_timeline_of_every_member(etcd: Any, rehearse: Callable[..., Any]) -> None:
    report = rehearse(etcd, "node-crash", recording=Recording(timeline=True))
    (timeline,) = report.timelines
    assert set(timeline.members) == {"etcd-0", "etcd-1", "etcd-2"}
    for spans in timeline.members.values():
        assert (spans[0].start, spans[-1].end) == (0, timeline.length)
        assert all(a.end == b.start for a, b in pairwise(spans))
    (crashed,) = (name for name, spans in timeline.members.items() if spans[0].situation.status == "down")
    (new_leader,) = (name for name, spans in timeline.members.items() if spans[-1].situation.leader)
    assert new_leader != crashed
    without_power = [s for s in timeline.members[crashed] if s.situation.reason == "power"]
    assert without_power[-1].end >= 15 * MINUTE
    assert [s.situation.ready for s in without_power][:2] == [True, False]  # until the node controller notices it
    assert [b - a for a, b in timeline.outages] == [report.outcomes[0].longest_outage]
    assert timeline.steps[0] == (0, "crash leader")
    assert timeline.steps[2][0] - timeline.steps[1][0] == 15 * MINUTE
    assert timeline.length > 15 * MINUTE + SECOND
