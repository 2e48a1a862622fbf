"""What is read from logs: prefixes, structured logs, stack traces, passwords, and what was overcome."""

from typing import Any

import pytest

from quorate.diagnose.case import Case
from quorate.diagnose.causes.requests import ANSWERED
from quorate.diagnose.logs.problems import logged_problems
from quorate.kube.clock import SECOND
from quorate.kube.times import parse_time, time_text
from quorate.model.evidence import Evidence, collect
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import LogMessage, messages_of

REFUSED = "dial tcp 10.96.0.9:5432: connect: connection refused"


def say(
    *lines: str, ready: bool = False, crashed: bool = True, previous: tuple[str, ...] = (), message: str = ""
) -> tuple[LogMessage, ...]:
    """Return the messages of a container with this log."""
    ended = {"terminated": {"exitCode": 1, "message": message}}
    status = {"name": "app", "ready": ready, "lastState": ended if crashed else {}, "state": {"waiting": {}}}
    pod: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "a", "namespace": "shop"},
        "spec": {},
        "status": {"containerStatuses": [status], "conditions": [{"type": "Ready", "status": str(ready)}]},
    }
    logs = {("shop", "a", "app", False): lines, ("shop", "a", "app", True): previous}
    return messages_of(Evidence(collect([pod]), 0, logs=logs), pod, "app")


@pytest.mark.parametrize(
    "line",
    [
        f"2026-12-18T02:40:11.101234567Z stderr F {REFUSED}",
        f"2026-12-18T02:40:11.101234567Z {REFUSED}",
        f"[pod/a/app] {REFUSED}",
        '{"log":"' + REFUSED + '\\n","stream":"stderr","time":"2026-12-18T02:40:11.1Z"}',
        '{"level":"error","ts":1734489611.1,"msg":"no store","error":"' + REFUSED + '"}',
        '{"level":50,"msg":"no store","err":{"type":"Error","message":"'
        + REFUSED
        + '","stack":"Error\\n    at a.js:1"}}',
        f'time="2026-12-18T02:40:11Z" level=fatal msg="no store" error="{REFUSED}"',
        f"F1218 02:40:11.101234       1 main.go:77] no store: {REFUSED}",
        f"\x1b[31mERROR\x1b[0m {REFUSED}",
        f"2026-12-18 02:40:11,101 ERROR [main] {REFUSED}",
    ],
)
def test_the_prefixes_of_runtimes_and_loggers_do_not_matter(line: str) -> None:
    (message,) = say(line)
    assert (message.kind, message.named("host"), message.named("port")) == ("refused", "10.96.0.9", "5432")
    assert "stderr" not in message.text and "\x1b" not in message.text and not message.text.startswith("{")


def test_parts_of_a_long_line_are_joined() -> None:
    stamp = "2026-12-18T02:40:11.101234567Z stderr"
    assert say(f"{stamp} P dial tcp 10.96.0.9:5432: conn", f"{stamp} F ect: connection refused")[0].kind == "refused"


def test_the_cause_below_the_stack_frames_decides() -> None:
    first, *_ = say(
        "java.lang.IllegalStateException: could not start: Connection refused",
        "\tat org.example.Main.main(Main.java:19)",
        "Caused by: java.sql.SQLException: Access denied for user 'app'@'10.244.0.31' (using password: YES)",
        "\tat org.example.Pool.open(Pool.java:211)",
        "\t... 23 more",
    )
    assert (first.kind, first.named("user"), first.lines_after) == ("login-denied", "app", 0)


def test_a_message_that_is_repeated_is_counted() -> None:
    (message,) = say(REFUSED, "again in 5 s", REFUSED, "again in 10 s", REFUSED)
    assert message.count == 3


@pytest.mark.parametrize(
    "gone",
    [
        "unable to retrieve container logs for containerd://e9baf1",
        'Error from server (BadRequest): previous terminated container "app" not found',
    ],
)
def test_the_present_log_counts_where_the_previous_one_is_gone(gone: str) -> None:
    (message,) = say("fatal: required setting API_KEY is not set", previous=(gone,))
    assert (message.kind, message.named("variable")) == ("missing-setting", "API_KEY")


def test_the_termination_message_counts() -> None:
    assert say(message="panic: open /etc/app.yaml: no such file or directory")[0].named("file") == "/etc/app.yaml"


def test_what_was_overcome_is_left_out() -> None:
    assert not say("ERROR db:3306: connection refused, again in 2s", "connected to db:3306", crashed=False)
    assert say("ERROR db:3306: connection refused", "listening on :8080", crashed=False)
    assert not say("ERROR db:3306: connection refused", "listening on :8080", crashed=False, ready=True)


def test_no_password_is_kept() -> None:
    lines = ["connect postgres://app:hunter2@db:5432/shop: refused", "password=hunter2 token: 'hunter2'"]
    lines.append('{"msg":"x","error":"api_key=hunter2"}')
    assert not [line.text for line in parse_lines(lines) if "hunter2" in line.text]
    assert parse_lines(lines)[0].text == "connect postgres://app:***@db:5432/shop: refused"


@pytest.mark.parametrize(("running_for", "kinds"), [(3, ["refused"]), (600, [])])
def test_a_container_has_recovered_once_it_outlives_the_run_that_crashed(running_for: int, kinds: list[str]) -> None:
    """Without a readiness probe it is ready as soon as it runs."""
    now = parse_time("2026-12-18T03:00:00Z")
    ended = {"exitCode": 1, "startedAt": "2026-12-18T02:30:00Z", "finishedAt": "2026-12-18T02:30:10Z"}
    running = {"running": {"startedAt": time_text(now - running_for * SECOND)}}
    status = {"name": "app", "ready": True, "state": running, "lastState": {"terminated": ended}}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "a", "namespace": "shop"},
        "spec": {},
        "status": {"containerStatuses": [status], "conditions": [{"type": "Ready", "status": "True"}]},
    }
    logs = {("shop", "a", "app", False): ["starting"], ("shop", "a", "app", True): ["starting", REFUSED]}
    assert [m.kind for m in messages_of(Evidence(collect([pod]), now, logs=logs), pod, "app")] == kinds


PROBE = '10.244.0.1 - - "GET /healthz HTTP/1.1" 200 2 "-" "kube-probe/1.31"'


@pytest.mark.parametrize(
    "between", [PROBE, '{"message":"request started"}', '10.0.0.7 - - "GET /about HTTP/1.1" 200 812']
)
def test_requests_that_succeed_do_not_hide_those_that_fail(between: str) -> None:
    lines = [line for _ in range(4) for line in (REFUSED, *[between] * 20)]
    (message,) = say(*lines, ready=True, crashed=False)
    assert (message.kind, message.count, message.lines_after) == ("refused", 4, 0)


def test_a_server_that_is_reached_at_last_is_no_problem() -> None:
    assert not say(REFUSED, REFUSED, REFUSED, "Started application in 7 s", ready=True, crashed=False)
    assert not say(
        "disk resource limit alarm set on node a",
        "disk resource limit alarm cleared on node a",
        ready=True,
        crashed=False,
    )


@pytest.mark.parametrize(
    ("text", "answered"),
    [
        ("GET /cart 500", True),
        ("status 503 from cart", True),
        ("redis: retrying in 500 ms", False),
        ("udp 66 false 512", False),
    ],
)
def test_only_statuses_of_servers_count_as_answers(text: str, answered: bool) -> None:
    assert bool(ANSWERED.search(text)) is answered


@pytest.mark.parametrize(("minute", "kinds"), [(40, []), (50, ["refused"])])
def test_what_a_pod_said_before_it_was_ready_is_over(minute: int, kinds: list[str]) -> None:
    ready = {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-18T02:45:00Z"}
    running = {"name": "app", "ready": True, "state": {"running": {}}}
    pod: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "a", "namespace": "shop"},
        "spec": {"nodeName": "n", "containers": [{"name": "app", "image": "app:1"}]},
        "status": {"phase": "Running", "conditions": [ready], "containerStatuses": [running]},
    }
    lines = [f"2026-12-18T02:{minute}:{i}0.101234567Z {REFUSED}" for i in range(3)]
    evidence = Evidence(collect([pod]), parse_time("2026-12-18T03:00:00Z"), logs={("shop", "a", "app", False): lines})
    assert [p.message.kind for p in logged_problems(Case(evidence, pod))] == kinds


WAL_GONE = (
    "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 00000004 has already been removed"
)


def test_a_state_of_a_server_holds_until_its_log_says_that_it_is_over() -> None:
    others = [f"LOG:  checkpoint complete: wrote {i} buffers" for i in range(60)]
    assert [m.kind for m in say(WAL_GONE, *others, ready=True)] == ["left-behind"]
    assert not say(WAL_GONE, "LOG:  started streaming WAL from primary at 3/AF000000 on timeline 4", ready=True)


def test_details_belong_to_the_line_before_them() -> None:
    (message,) = say(
        "pg_dump: error: aborting because of server version mismatch",
        "pg_dump: detail: server version: 17.2 (Debian 17.2-1.pgdg120+1); pg_dump version: 16.6 (Debian 16.6-1.pgdg120+1)",
    )
    assert (message.kind, message.named("expected"), message.named("version")) == ("other-release", "17.2", "16.6")
    assert "(17.2)" in message.phrase.with_names(message.phrase.advice, message.names)
    assert "(" not in message.phrase.with_names(message.phrase.advice, {})


@pytest.mark.parametrize(("minutes_ago", "fails"), [(5, True), (420, False)])
def test_archiving_that_failed_some_times_is_over_when_it_is_silent(minutes_ago: int, fails: bool) -> None:
    now = parse_time("2026-12-18T09:00:00Z")
    times = [time_text(now - (minutes_ago + i) * 60 * SECOND) for i in (2, 1, 0)]
    lines = [f"{at} LOG:  archive command failed with exit code 1" for at in times]
    since = "2026-12-01T09:00:00Z"
    pod: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "a", "namespace": "shop", "uid": "1"},
        "spec": {"nodeName": "n", "containers": [{"name": "db", "image": "postgres:17"}]},
        "status": {
            "phase": "Running",
            "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": since}],
            "containerStatuses": [
                {"name": "db", "ready": True, "restartCount": 0, "state": {"running": {"startedAt": since}}}
            ],
        },
    }
    evidence = Evidence(collect([pod]), now, logs={("shop", "a", "db", False): lines})
    assert bool(logged_problems(Case(evidence, evidence.list("pods")[0]))) is fails


@pytest.mark.parametrize(
    ("line", "level"),
    [
        ("2026-12-24  9:12:01 0 [Note] mariadbd (initiated by: unknown): Normal shutdown", "info"),
        ("2026-12-24  9:12:01 7 [Warning] Access denied for user 'app'@'10.0.0.9'", "warning"),
        ("1:S 24 Dec 2026 09:12:01.101 * Aborting rdb channel sync", "info"),
        ("1:S 24 Dec 2026 09:12:01.101 # Failed listening on port 6379 (tcp), aborting.", ""),
        ("2026-12-24 09:12:01.133483 E | rafthttp: failed to dial 8e9e05c52164694d", "error"),
    ],
)
def test_levels_as_databases_write_them(line: str, level: str) -> None:
    assert parse_lines([line])[0].level == level
