"""The story names each change once, in order."""

from quorate.drills.timeline import MemberSituation, Span, Timeline
from quorate.kube.clock import SECOND
from quorate.rehearse.replay import TimelineEntry, story


def test_a_story() -> None:
    leads = MemberSituation("serving", leader=True, ready=True, node="node-1", revision="a")
    down = MemberSituation("down", node="node-1", revision="a", reason="power")
    back = MemberSituation("serving", ready=True, node="node-2", revision="b")
    spans = (Span(0, 3, leads), Span(3, 5 * SECOND, down), Span(5 * SECOND, 9 * SECOND, back))
    timeline = Timeline(
        9 * SECOND, {"db-0": spans}, ((3, 4 * SECOND), (8 * SECOND, 9 * SECOND)), ((3, "crash leader"),)
    )
    assert story(timeline, [(6 * SECOND, "KubePodNotReady")]) == [
        TimelineEntry(3, "step", "crash leader"),
        TimelineEntry(3, "outage", "the application accepts no writes"),
        TimelineEntry(3, "member", "db-0 is down: node without power, not ready"),
        TimelineEntry(4 * SECOND, "outage", "the application accepts writes again, after 4s"),
        TimelineEntry(5 * SECOND, "member", "db-0 serves, on node-2, revision b, ready"),
        TimelineEntry(6 * SECOND, "alert", "KubePodNotReady fires"),
        TimelineEntry(8 * SECOND, "outage", "the application accepts no writes"),
    ]
