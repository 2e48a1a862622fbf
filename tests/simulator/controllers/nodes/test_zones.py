"""The eviction rates of zones."""

import pytest

from quorate.kube.clock import SECOND
from quorate.simulator.controllers.nodes import (
    LARGE_CLUSTER_TAINT_INTERVAL,
    TAINT_INTERVAL,
    Zone,
    compute_zone_state,
    handle_disruption,
)


@pytest.mark.parametrize(
    ("ready", "unready", "state"),
    [
        (3, 0, "Normal"),
        (0, 1, "FullDisruption"),
        (0, 5, "FullDisruption"),
        (1, 2, "Normal"),
        (2, 3, "PartialDisruption"),
        (3, 3, "Normal"),
        (9, 11, "PartialDisruption"),
        (0, 0, "Normal"),
    ],
)
def test_the_state_of_a_zone(ready: int, unready: int, state: str) -> None:
    assert compute_zone_state(ready, unready) == state


def test_a_partially_disrupted_zone_has_a_lower_rate() -> None:
    zones, change = handle_disruption({}, {"a": (0, 3), "b": (2, 3), "c": (20, 40), "d": (3, 0)}, 0)
    assert change == ""
    assert {n: (z.state, z.taint_interval) for n, z in zones.items()} == {
        "a": ("FullDisruption", TAINT_INTERVAL),
        "b": ("PartialDisruption", None),
        "c": ("PartialDisruption", LARGE_CLUSTER_TAINT_INTERVAL),
        "d": ("Normal", TAINT_INTERVAL),
    }


def test_when_everything_is_lost_nothing_is_evicted_until_something_returns() -> None:
    zones, change = handle_disruption({}, {"a": (0, 1), "b": (1, 0)}, 0)
    zones, change = handle_disruption(zones, {"a": (0, 1), "b": (0, 1)}, 10)
    assert change == "stopped" and all(z.taint_interval is None for z in zones.values())
    zones, change = handle_disruption(zones, {"a": (0, 1), "b": (0, 1)}, 20)
    assert change == ""
    zones, change = handle_disruption(zones, {"a": (1, 0), "b": (0, 1)}, 30)
    assert change == "resumed" and {z.taint_interval for z in zones.values()} == {TAINT_INTERVAL}
    assert all(z.next_taint_at == 30 + TAINT_INTERVAL for z in zones.values()), "a new limiter starts empty"


def test_a_zone_has_one_taint_at_a_time() -> None:
    zone = Zone("Normal").after_taint(5 * SECOND)
    assert zone.next_taint_at == 5 * SECOND + TAINT_INTERVAL
    zones, _ = handle_disruption({"a": zone}, {"a": (0, 3), "b": (1, 0)}, 6 * SECOND)
    assert zones["a"].next_taint_at == 6 * SECOND + TAINT_INTERVAL
