"""A replay shows what the trace has recorded, and steps through it."""

from dataclasses import replace

import orjson
import pytest

from quorate.drills.timeline import timeline_from
from quorate.kube.clock import MINUTE, SECOND
from quorate.rehearse.engine import Report
from quorate.rehearse.replay import KEYS, RecordedDrill, Replay, TraceError, recorded_drills
from quorate.rehearse.report.replay_screen import screen, story_lines
from quorate.report.terminal import text_of


@pytest.fixture(scope="module")
def drills(recorded: Report) -> tuple[RecordedDrill, ...]:
    return tuple(recorded_drills(orjson.loads(orjson.dumps(line)) for line in recorded.trace))


def press(replay: Replay, *keys: str) -> Replay:
    for key in keys:
        replay = KEYS[key](replay)
    return replay


def test_a_trace_has_the_timeline_and_the_pods(recorded: Report, drills: tuple[RecordedDrill, ...]) -> None:
    assert [d.timeline for d in drills] == list(recorded.timelines)
    assert [(d.workload, d.drill, d.verdict) for d in drills] == [
        ("etcd", "node-drain", "fail"),
        ("etcd", "node-crash", "pass"),
    ]
    drain = drills[0]
    states = [state for _, state in drain.pods["etcd-0"]]
    assert states[0] == "Running 1/1" and "Terminating 1/1" in states and states[-1] == "Running 1/1"
    assert (
        drain.pod("etcd-0", 8 * SECOND) == "Running 0/1" and drain.situation("etcd-0", 8 * SECOND).reason == "evicted"
    )


def test_every_line_keeps_the_fields_that_programs_read(recorded: Report) -> None:
    fields = {"workload", "drill", "time", "after", "revision", "change", "resource", "namespace", "name"}
    assert all(fields < line.keys() and ("event" in line) != ("object" in line) for line in recorded.trace)


@pytest.mark.parametrize(
    "lines", [[], [{}], [1], [{"resource": "pods"}], [{"resource": "drillresults.quorate.dev", "object": {}}]]
)
def test_other_files_are_an_error(lines: list[object]) -> None:
    with pytest.raises(TraceError):
        recorded_drills(lines)


def test_keys(drills: tuple[RecordedDrill, ...]) -> None:
    start = Replay(drills)
    first = press(start, "right")
    assert first.at == 3 * SECOND == press(start, "o").at and press(first, "left").at == 0
    assert press(start, "down", "down").drill.drill == "node-crash" and press(start, "up") == start
    assert press(start, "+").speed > start.speed > press(start, "-").speed
    assert press(start, "space").playing and not press(start, "space", "space").playing


def test_playing_skips_quiet_stretches_and_ends(drills: tuple[RecordedDrill, ...]) -> None:
    replay = press(Replay(drills), "down", "space")
    assert replay.play(0.1).at == SECOND // 2
    seconds = 0.0
    while replay.playing:
        replay, seconds = replay.play(0.1), seconds + 0.1
    assert replay.at == replay.drill.timeline.length > 15 * MINUTE and seconds < 40
    assert press(replay, "space").at == 0, "it begins again"


@pytest.mark.parametrize(("width", "height"), [(200, 50), (120, 30), (80, 24), (40, 10), (10, 3)])
def test_the_screen_has_the_size_of_the_terminal(drills: tuple[RecordedDrill, ...], width: int, height: int) -> None:
    lines = text_of(screen(press(Replay(drills), "o"), width, height)).splitlines()
    assert len(lines) == height and max(map(len, lines)) <= width


def test_the_screen_shows_the_members_and_the_log(drills: tuple[RecordedDrill, ...]) -> None:
    text = text_of(screen(replace(Replay(drills), at=8 * SECOND), 150, 40))
    assert "is down: evicted · node-3 · Running 0/1" in text and "×" in text
    assert "0s  drain leader, follower" in text and "catching up" not in text.partition("█ leads")[0]
    crash = text_of(screen(press(Replay(drills), "down", "o"), 80, 40))
    (writes,) = (line for line in crash.splitlines() if line.startswith("writes"))
    assert "×" in writes or writes[7] == "│", "an outage of a second shows beside a quarter of an hour"


def test_the_story_as_text(drills: tuple[RecordedDrill, ...]) -> None:
    first, *rest = story_lines(drills[0])
    assert first.startswith("etcd node-drain: fail: no writes for 17.5s")
    assert "      3s  outage  the application accepts no writes" in rest


def test_a_drill_without_length(drills: tuple[RecordedDrill, ...]) -> None:
    empty = timeline_from(
        {"length": 0, "members": {"db-0": [{"start": 0, "status": "serving"}]}, "outages": [], "steps": []}
    )
    drill = replace(drills[0], timeline=empty, pods={"db-0": ()}, story=(), events=())
    assert "db-0" in text_of(screen(press(Replay((drill,)), "right", "left", "o"), 100, 20))
