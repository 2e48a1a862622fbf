"""Virtual time from the wall clock: speed and advances."""

import pytest

from quorate.kube.clock import EPOCH, MINUTE, SECOND, Clock
from quorate.system.wall_clock import WallClock


class Hands:
    """A monotonic clock that the test moves."""

    def __init__(self) -> None:
        self.at = 1_000

    def __call__(self) -> int:
        return self.at


def test_clock_never_goes_back() -> None:
    clock = Clock()
    clock.move_to(EPOCH + SECOND)
    clock.move_to(EPOCH)
    assert clock.now() == EPOCH + SECOND


def test_speed_multiplies_the_time_that_has_passed() -> None:
    hands = Hands()
    wall = WallClock(EPOCH, speed=60, read=hands)
    hands.at += SECOND
    assert wall.target() == EPOCH + MINUTE
    assert wall.seconds_until(EPOCH + 2 * MINUTE) == pytest.approx(1.0)
    assert wall.seconds_until(EPOCH) == 0


def test_an_advance_is_added_at_once() -> None:
    hands = Hands()
    wall = WallClock(EPOCH, read=hands)
    wall.advance(10 * MINUTE)
    assert wall.target() == EPOCH + 10 * MINUTE


@pytest.mark.parametrize("speed", [0, -1])
def test_speed_must_be_positive(speed: float) -> None:
    with pytest.raises(ValueError, match="speed must be above 0"):
        WallClock(EPOCH, speed=speed)


def test_clock_cannot_go_back() -> None:
    with pytest.raises(ValueError, match="cannot go back"):
        WallClock(EPOCH).advance(-1)
