from quorate.diagnose.logs.patterns import fold, is_among
from quorate.kube.clock import SECOND
from quorate.model.logs.lines import parse_lines


def folded(*lines: str) -> list[tuple[int, str, str]]:
    return [(p.count, p.level, " ".join(p.template)) for p in fold(parse_lines(lines))]


def test_lines_that_differ_in_values_are_one_pattern() -> None:
    lines = (
        "sent 12 rows to 10.0.0.7:5432",
        "login of user anna was ok",
        "sent 7 rows to db-2:5432",
        "login of user bo was ok",
    )
    assert folded(*lines) == [(2, "", "sent <*> rows to <*>"), (2, "", "login of user <*> was ok")]


def test_a_failure_never_joins_the_line_of_success() -> None:
    assert [count for count, _, _ in folded("the login of user anna worked", "the login of user anna failed")] == [1, 1]
    assert len(folded("GET /cart 200", "GET /cart 503")) == 2


def test_a_stated_level_counts_before_the_words() -> None:
    levels = [
        level for _, level, _ in folded("INFO retry after error", "cannot open it", "done errors=0", "done, 0 failed")
    ]
    assert levels == ["info", "error", "", ""]


def test_a_pattern_has_its_times_and_its_place() -> None:
    lines = [f"2026-03-01T11:00:{second:02}Z tick {second}" for second in (0, 10, 40)]
    tick, _ = fold(parse_lines([*lines, "\tat a.B.c(B.java:1)", "bye"]))
    assert tick.first_at is not None and tick.last_at == tick.first_at + 40 * SECOND
    assert (tick.gap, tick.after, tick.text) == (30 * SECOND, 1, "tick 40")
    assert is_among("tick 99", [tick]) and not is_among("tock 99", [tick])
