"""Calls run in order of (due, sequence), and the clock shows the time of the running call."""

import pickle

from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.clock import EPOCH, SECOND, Clock
from quorate.simulator.loop import SimulationLoop


class Diary:
    def __init__(self, loop: SimulationLoop) -> None:
        self.loop = loop
        self.lines: list[tuple[int, str]] = []

    def note(self, what: str) -> None:
        self.lines.append((self.loop.now() - EPOCH, what))

    def note_and_schedule(self, what: str) -> None:
        self.note(what)
        self.loop.call_soon(self.note, f"after {what}")


def make() -> tuple[SimulationLoop, Diary]:
    loop = SimulationLoop(Clock())
    return loop, Diary(loop)


def test_calls_run_in_order_of_due_then_sequence() -> None:
    loop, diary = make()
    loop.call_later(2 * SECOND, diary.note, "c")
    loop.call_later(SECOND, diary.note, "a")
    loop.call_later(SECOND, diary.note, "b")
    loop.run(EPOCH + 3 * SECOND)
    assert diary.lines == [(SECOND, "a"), (SECOND, "b"), (2 * SECOND, "c")]
    assert loop.now() == EPOCH + 3 * SECOND


def test_a_call_scheduled_for_now_runs_after_those_already_due() -> None:
    loop, diary = make()
    loop.call_soon(diary.note_and_schedule, "a")
    loop.call_soon(diary.note, "b")
    loop.run(EPOCH)
    assert [what for _, what in diary.lines] == ["a", "b", "after a"]


def test_a_cancelled_call_is_skipped() -> None:
    loop, diary = make()
    entry = loop.call_later(SECOND, diary.note, "never")
    entry.cancel()
    assert loop.next_due() is None
    assert not loop.step()
    assert diary.lines == []


def test_a_call_due_in_the_past_runs_now() -> None:
    loop, diary = make()
    loop.run(EPOCH + 10 * SECOND)
    loop.call_at(EPOCH, diary.note, "late")
    loop.run(EPOCH + 10 * SECOND)
    assert diary.lines == [(10 * SECOND, "late")]


def test_run_in_slices_reaches_the_same_end() -> None:
    loop, diary = make()
    for i in range(10):
        loop.call_later(i * SECOND, diary.note, str(i))
    slices = 0
    while not loop.run(EPOCH + 20 * SECOND, max_calls=3):
        slices += 1
    assert slices == 3
    assert [what for _, what in diary.lines] == [str(i) for i in range(10)]


def test_run_until_stops_at_the_condition_or_the_deadline() -> None:
    loop, diary = make()
    loop.call_later(5 * SECOND, diary.note, "five")
    assert loop.run_until(lambda: bool(diary.lines), EPOCH + 60 * SECOND)
    assert loop.now() == EPOCH + 5 * SECOND
    assert not loop.run_until(lambda: len(diary.lines) > 1, EPOCH + 60 * SECOND)
    assert loop.now() == EPOCH + 60 * SECOND


def test_a_pickled_loop_continues_identically() -> None:
    loop, diary = make()
    loop.call_later(SECOND, diary.note, "a")
    loop.call_later(2 * SECOND, diary.note, "b")
    other_loop, other_diary = pickle.loads(pickle.dumps((loop, diary)))
    loop.run(EPOCH + 2 * SECOND)
    assert other_diary.lines == []
    other_loop.run(EPOCH + 2 * SECOND)
    assert other_diary.lines == diary.lines


@given(st.lists(st.integers(0, 50), max_size=30))
def test_time_never_goes_back(waits: list[int]) -> None:
    loop, diary = make()
    for wait in waits:
        loop.call_later(wait, diary.note, str(wait))
    loop.run(EPOCH + 100)
    times = [at for at, _ in diary.lines]
    assert times == sorted(waits)


@given(st.lists(st.tuples(st.integers(0, 9), st.booleans()), max_size=30))
def test_a_copy_without_the_cancelled_timers_keeps_the_order(timers: list[tuple[int, bool]]) -> None:
    loop, diary = make()
    for number, (wait, is_cancelled) in enumerate(timers):
        timer = loop.call_later(wait, diary.note, str(number))
        if is_cancelled:
            timer.cancel()
    other_loop, other_diary = pickle.loads(pickle.dumps((loop, diary)))
    loop.run(EPOCH + 10)
    other_loop.run(EPOCH + 10)
    assert other_diary.lines == diary.lines
