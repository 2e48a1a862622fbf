"""The list names each change once, in order."""

from quorate.drills.timeline import MemberSituation, Span, Timeline
from quorate.kube.clock import SECOND
from quorate.rehearse.report.events import events


def test_events() -> None:
    leads = MemberSituation("serving", leader=True, ready=True, node="node-1", revision="a")
    down = MemberSituation("down", node="node-1", revision="a", reason="power")
    back = MemberSituation("serving", ready=True, node="node-2", revision="b")
    spans = (Span(0, 3, leads), Span(3, 5 * SECOND, down), Span(5 * SECOND, 9 * SECOND, back))
    timeline = Timeline(
        9 * SECOND, {"db-0": spans}, ((3, 4 * SECOND), (8 * SECOND, 9 * SECOND)), ((3, "crash leader"),)
    )
    assert events(timeline) == [
        (3, "crash leader"),
        (3, "writes are unavailable"),
        (3, "db-0 is down: node failure, not ready"),
        (4 * SECOND, "writes are available again after 4s"),
        (5 * SECOND, "db-0 is serving, on node-2, revision b, ready"),
        (8 * SECOND, "writes are unavailable"),
    ]
