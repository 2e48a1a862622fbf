"""When members are asked, and how gently."""

import threading
import time
from dataclasses import replace
from typing import Any
from unittest.mock import Mock

import pytest
from msgspec import structs
from tests.model.status.test_fallbacks import scraped
from tests.recorded_members import load, replay

from quorate.model.status.answers import Reply
from quorate.model.status.calls import status_section
from quorate.model.status.group import GroupStatus
from quorate.sources.alerts import InputError
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError
from quorate.watch import polling
from quorate.watch.monitor import Step
from quorate.watch.polling import GAP, GRACE, GentleMembers, Poller, PollOptions, Schedule


def application(uid: str = "", recording: str = "etcd/healthy") -> Any:
    found = replay(load(recording))[1]
    for pod in found.pods.values():
        pod["metadata"]["uid"] += uid
        pod["status"]["containerStatuses"] = [
            {"name": c["name"], "state": {"running": {}}} for c in pod["spec"]["containers"]
        ]
    return found


ETCD, REPLACED = application(), application("new")
ID = f"{ETCD.namespace}/etcd"


@pytest.mark.parametrize("outcome", ["forbidden", "denied"])
def test_a_refused_query_is_sent_ever_more_rarely(outcome: Any) -> None:
    now, sent = 0, set()

    def send(_namespace: str, pod: str, *_: Any) -> Reply:
        sent.add((pod, now))
        return Reply(outcome, stderr="no")

    members = GentleMembers(send, clock=lambda: now)
    for now in range(0, 4 * 3600, 300):  # noqa: B007
        assert {answers[-1].failure[-4:] for answers in members.poll(ETCD).answers.values()} == {": no"}
    assert sorted(at // 60 for pod, at in sent if pod == "etcd-0") == [0, 5, 15, 35, 75, 135, 195]
    members.poll(REPLACED)
    assert ("etcd-0", now) in sent


def test_a_pod_gets_one_request_at_a_time() -> None:
    (pod, *_), entered, release = ETCD.pods.values(), threading.Semaphore(0), threading.Event()
    query = next(iter(status_section(ETCD.software).queries.values()))

    def send(*_: Any) -> Reply:
        entered.release()
        release.wait()
        return Reply("cut")

    members = GentleMembers(lambda *_: Reply("cut"))
    members.poll(ETCD)
    members = replace(members, send=send)
    other = tuple(structs.replace(call, until="another") for call in query)
    threads = [threading.Thread(target=members.run, args=(ETCD.software, one, pod)) for one in (query, other)]
    for thread in threads:
        thread.start()
    entered.acquire()
    is_second = entered.acquire(timeout=0.1)
    release.set()
    for thread in threads:
        thread.join()
    assert not is_second and entered.acquire(blocking=False)


def scheduled(interval: float) -> tuple[Schedule, polling.Place]:
    schedule = Schedule(interval)
    schedule.set(ETCD.namespace, {(ID,): ETCD}, 0)
    (place,) = schedule.start(0)
    return schedule, place


def test_an_application_is_polled_after_the_interval_and_never_twice_at_once() -> None:
    schedule, place = scheduled(300)
    assert schedule.start(1000) == []
    schedule.finish(place, 1000, is_suspect=False)
    schedule.set(ETCD.namespace, {(ID,): application()}, 1001)
    assert (schedule.start(1299), schedule.start(1300)) == ([], [place])
    schedule.finish(place, 1300, is_suspect=True)
    assert schedule.start(1330) == [place]


def test_a_pod_that_is_replaced_during_a_poll_is_asked_soon_after_it() -> None:
    schedule, place = scheduled(300)
    schedule.set(ETCD.namespace, {(ID,): REPLACED}, 1)
    assert schedule.start(2) == []
    schedule.finish(place, 3, is_suspect=False)
    assert (schedule.start(2 + GAP), schedule.start(3 + GAP), place.application) == ([], [place], REPLACED)


def test_answers_expire_once_if_the_next_poll_hangs() -> None:
    schedule, place = scheduled(30)
    schedule.finish(place, 0, is_suspect=False)
    schedule.start(30)
    assert [schedule.expire(now + GRACE) for now in (30, 31, 32)] == [[], [place], []]
    assert schedule.set(ETCD.namespace, {}, 100) == [place]


def test_an_application_that_needs_no_requests_is_polled_only_when_it_changes() -> None:
    schedule, place = scheduled(30)
    place.is_remote = False
    schedule.finish(place, 0, is_suspect=False)
    assert schedule.start(9000) == schedule.expire(9000) == []
    schedule.set(ETCD.namespace, {(ID,): REPLACED}, 9000)
    assert schedule.start(9000) == [place]


def test_polls_that_hang_do_not_hold_up_the_others() -> None:
    schedule = Schedule(30)
    schedule.set("ns", {(f"ns/{n}",): ETCD for n in range(100)}, 0)
    assert [len(schedule.start(tick / 10)) for tick in range(51)] == [2] * 50 + [0]


@pytest.mark.parametrize("error", [None, NoResponseError("no response"), InputError("wrong credentials")])
def test_prometheus_stands_in_and_its_failure_is_a_warning(error: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    recording, evidence, etcd = scraped("etcd.healthy")
    monkeypatch.setattr(Prometheus, "matrix", Mock(return_value=recording["series"], side_effect=error))
    poller = Poller(PollOptions(prometheus="http://prometheus"), Mock(), lambda _: evidence, pytest.fail)
    poller.update(Step([Mock(id=f"{etcd.namespace}/etcd")]))
    poller.start()
    while poller.is_behind():
        time.sleep(0.01)
    poller.stop()
    ((_, poll),) = poller.results()
    sources = GroupStatus(poll.application, poll.answers).sources
    assert (sources, poller.warning) == (((), str(error)) if error else (("prometheus",), ""))
