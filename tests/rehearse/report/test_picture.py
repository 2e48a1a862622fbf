"""Quiet stretches are short, and whatever happens has room."""

from quorate.drills.timeline import MemberSituation, Span, Timeline
from quorate.kube.clock import MINUTE, SECOND
from quorate.rehearse.report.picture import time_axis

SERVING = MemberSituation("serving")


def test_a_short_outage_shows_beside_a_quarter_of_an_hour() -> None:
    length = 15 * MINUTE
    axis = time_axis(Timeline(length, {"db-0": (Span(0, length, SERVING),)}, ((SECOND, 3 * SECOND),)))
    assert axis.place(3 * SECOND) - axis.place(SECOND) > 0.15
    assert axis.shortened == ((3 * SECOND, length),)
    places = [axis.place(at) for at in range(0, length + 1, SECOND)]
    assert places == sorted(places) and (places[0], places[-1]) == (0, 1)


def test_a_short_drill_is_to_scale() -> None:
    axis = time_axis(Timeline(20 * SECOND, {"db-0": (Span(0, 20 * SECOND, SERVING),)}, steps=((5 * SECOND, "drain"),)))
    assert axis.shortened == () and axis.place(10 * SECOND) == 0.5


def test_a_drill_without_length() -> None:
    assert time_axis(Timeline(0, {"db-0": (Span(0, 0, SERVING),)})).place(0) == 0
