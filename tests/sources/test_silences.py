"""Silences of planned changes, in a real Alertmanager."""

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.e2e.alertmanager import RunningAlertmanager, alertmanager_with, minutes_left, needs_alertmanager
from tests.e2e.prometheus import free_port, until

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import parse_time
from quorate.sources import silences
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.silences import NEVER_SILENCED, RENEWAL, RETRY, Silencer, silenced

pytestmark = needs_alertmanager


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningAlertmanager]:
    with alertmanager_with(tmp_path_factory.mktemp("alertmanager")) as running:
        yield running


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """The time of the Silencer's machine, which is decades from Alertmanager's."""
    now = [MINUTE]
    monkeypatch.setattr(silences, "wall_microseconds", lambda: now[0])
    return now


def silencer(url: str, **options: Any) -> Silencer:
    return Silencer(Alertmanager(url), pytest.fail, **options)


def states(server: RunningAlertmanager, namespace: str) -> list[str]:
    return sorted(silence["status"]["state"] for silence in server.silences(namespace))


def test_a_silence_covers_its_own_set_but_not_what_no_plan_includes(server: RunningAlertmanager) -> None:
    silencer(server.url, cluster="eu").keep({("covers", "db"): "a rollout"})
    burn = {"alertname": "QuorateErrorBudgetBurn", "cluster": "eu", "namespace": "covers", "statefulset": "db"}
    others = [{**burn, label: "other"} for label in ("cluster", "namespace", "statefulset")]
    others += [{**burn, "alertname": name} for name in NEVER_SILENCED]
    others += [{"alertname": "KubePodCrashLooping", "cluster": "eu", "namespace": "covers"}]
    server.fire([burn, *others])
    assert server.status(burn)["silencedBy"]
    assert [labels for labels in others if server.status(labels)["state"] != "active"] == []


def test_a_set_is_not_silenced_while_it_pages(server: RunningAlertmanager, clock: list[int]) -> None:
    burn = {"alertname": "QuorateErrorBudgetBurn", "namespace": "paged"}
    server.fire(
        [{**burn, "statefulset": "db", "severity": "critical"}, {**burn, "statefulset": "mq", "severity": "warning"}]
    )
    lines: list[str] = []
    keeper = Silencer(Alertmanager(server.url), lines.append)
    for _ in range(2):
        keeper.keep({("paged", "db"): "of db", ("paged", "mq"): "of mq"})
        clock[0] += RENEWAL
    assert [silence["comment"] for silence in server.silences("paged")] == ["of mq"]
    assert len(lines) == 1 and lines[0].startswith("paged/db is not silenced because QuorateErrorBudgetBurn is firing")


def test_one_silence_is_renewed_when_it_is_due(server: RunningAlertmanager, clock: list[int]) -> None:
    keeper, wanted = silencer(server.url), {("renewed", "db"): "a rollout"}
    keeper.keep(wanted)
    [first] = server.silences("renewed")
    assert (minutes_left(first), first["comment"], first["createdBy"]) == (10, "a rollout", "quorate watch")
    clock[0] += RENEWAL - SECOND
    keeper.keep(wanted)
    assert server.silences("renewed") == [first]
    until(lambda: time.time() > parse_time(first["startsAt"][:19] + "Z") / SECOND + 1, "the next second")
    clock[0] += SECOND
    keeper.keep(wanted)
    [second] = server.silences("renewed")
    assert second["id"] == first["id"] and second["endsAt"] > first["endsAt"]


def test_silences_end_when_they_are_no_longer_wanted(server: RunningAlertmanager) -> None:
    keeper = silencer(server.url)
    keeper.keep({("ends", "a"): "a drain", ("ends", "b"): "a drain"})
    assert states(server, "ends") == ["active", "active"]
    keeper.keep({("ends", "b"): "a drain"})
    assert states(server, "ends") == ["active", "expired"]
    keeper.close()
    assert states(server, "ends") == ["expired", "expired"]


def test_a_tail_shortens_the_silence(server: RunningAlertmanager) -> None:
    keeper = silencer(server.url)
    keeper.keep({("tail", "db"): "a rollout"})
    keeper.close(6 * MINUTE)
    keeper.close()
    [silence] = server.silences("tail")
    assert (silence["status"]["state"], minutes_left(silence)) == ("active", 6)


def test_the_silence_of_a_killed_process_is_taken_over_but_not_that_of_another_author(
    server: RunningAlertmanager,
) -> None:
    wanted = {("killed", "db"): "a rollout"}
    silencer(server.url).keep(wanted)
    silencer(server.url, author="quorate rollout").keep(wanted)
    resumed = silencer(server.url, author="quorate rollout")
    resumed.keep(wanted)
    assert states(server, "killed") == ["active", "active"]
    resumed.close()
    assert [s["createdBy"] for s in server.silences("killed") if s["status"]["state"] == "active"] == ["quorate watch"]


def test_an_alertmanager_that_is_down_is_reported_once_and_tried_again(tmp_path: Path, clock: list[int]) -> None:
    port, wanted = free_port(), {("down", "db"): "a rollout"}
    lines: list[str] = []
    keeper = Silencer(Alertmanager(f"http://me:secret@127.0.0.1:{port}"), lines.append)
    for _ in range(3):
        keeper.keep(wanted)
        clock[0] += RETRY
    assert len(lines) == 1 and lines[0].endswith("; alerts are not silenced") and "secret" not in lines[0]
    with alertmanager_with(tmp_path, port=port) as server:
        keeper.keep(wanted)
        assert states(server, "down") == ["active"] and lines[1].endswith("is reachable again")
    keeper.close()
    assert lines[2].endswith("; its silences end within 10 minutes")


def test_another_server_is_reported(server: RunningAlertmanager) -> None:
    lines: list[str] = []
    Silencer(Alertmanager(f"{server.url}/wrong"), lines.append).keep({("wrong", "db"): "a rollout"})
    assert "is a path missing?" in lines[0]


def test_a_block_is_silenced_until_its_limit(
    server: RunningAlertmanager, clock: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(silences, "TICK", SECOND // 100)
    lines: list[str] = []
    with silenced(
        Silencer(Alertmanager(server.url), lines.append), {("limit", "db"): "a drain"}, 60 * MINUTE
    ) as ending:
        [first] = server.silences("limit")
        clock[0] += RENEWAL
        until(lambda: server.silences("limit") != [first], "a renewal")
        assert states(server, "limit") == ["active"]
        clock[0] += 60 * MINUTE
        until(lambda: states(server, "limit") == ["expired"], "the limit")
        ending.tail = MINUTE
    assert (states(server, "limit"), lines) == (["expired"], ["timed out after 60m: alerts are no longer silenced"])
