"""Which messages a course of events causes. A story is {minute: (ready members, alerts and cause)}."""

from collections.abc import Mapping

import orjson
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.watch.notify.made_up import problem, workload

from quorate.kube import Obj
from quorate.kube.clock import EPOCH, HOUR, MINUTE, SECOND
from quorate.watch.notify.policy import Incident, Situation, decide, firing_of, load_incident
from quorate.watch.notify.tracker import Tracker

Story = Mapping[int, tuple[int, str]]
WELL = (3, "")


def simulate(story: Story, restarts: tuple[int, ...] = (), more: int = 60) -> list[tuple[int, Obj]]:
    """Return (minute, notification). Diagnoses find nothing that the workload does not have already."""
    tracker, stored, sent = Tracker({}, "east", "http://page"), {}, []
    ready, words, since = 3, "", EPOCH
    for minute in range(max(story) + more):
        now = EPOCH + minute * MINUTE
        if minute in restarts:
            tracker = Tracker(
                {subject: load_incident(body) for subject, body in stored.items() if body}, "east", "http://page"
            )
        if minute in story:
            since = now if (story[minute][0] < 2, story[minute][0] == 3) != (ready < 2, ready == 3) else since
            ready, words = story[minute]
        tracker.update([workload(ready, words, since)] if minute in (*story, *restarts) else [], [], now)
        outcomes = [tracker.step(now)]
        while job := tracker.next_job():
            tracker.set_finding(job, None, now)
            outcomes.append(tracker.step(now))
        for outcome in outcomes:
            stored |= {subject: incident and orjson.dumps(incident) for subject, incident in outcome.incidents.items()}
            sent += [(minute, notification) for notification in outcome.notifications]
    return sent


def brief(sent: list[tuple[int, Obj]]) -> str:
    return ", ".join(f"{m} {n['route']}" + ("" if n["status"] == "firing" else f" {n['status']}") for m, n in sent)


OUTAGE = {
    0: (1, "because:oom"),
    1: (1, "burn because:oom"),
    3: (1, "burn quorum slow because:oom"),
    10: (3, "burn slow"),
}
PAGED = "1 page, 6 page update, 11 page update"
STORIES: dict[str, tuple[Story, str]] = {
    "a loss without an alert": ({0: (1, ""), 1: WELL}, ""),
    "an outage, and the burn that trails it": ({**OUTAGE, 40: (3, "slow"), 370: WELL}, f"{PAGED}, 45 page resolved"),
    "a burn that outlasts the trail": (
        {**OUTAGE, 40: (3, "slow"), 450: (3, "slow")},
        f"{PAGED}, 45 page resolved, 467 ticket",
    ),
    "a new loss while the burn lingers": (
        {**OUTAGE, 20: (1, "burn"), 22: (3, "burn"), 50: WELL},
        f"{PAGED}, 21 page resolved, 21 page, 24 page update, 60 page resolved",
    ),
    "a new loss just after the burn": (
        {**OUTAGE, 40: WELL, 42: (1, ""), 43: (1, "burn")},
        f"{PAGED}, 43 page resolved, 43 page",
    ),
    "a new loss while a node is still lost": (
        {0: (1, "node quorum"), 5: (2, "node"), 30: (1, "node")},
        "0 page, 6 page update, 31 page resolved, 31 page",
    ),
    "a lost node while the burn lingers": ({**OUTAGE, 20: (2, "burn node")}, f"{PAGED}, 20 page resolved, 20 page"),
    "a restart while the burn lingers": ({**OUTAGE, 20: (1, "burn"), 21: (3, "burn")}, PAGED),
    "a loss right after the recovery": ({**OUTAGE, 12: (1, "burn")}, f"{PAGED}, 13 page resolved, 13 page"),
    "the quorum goes after a node": ({0: (2, "node"), 1: (1, "node")}, "0 page, 1 page resolved, 1 page"),
    "a member comes back": ({0: (0, "quorum"), 1: (1, "quorum")}, "0 page, 5 page update"),
    "the cause is found late": ({0: (1, "quorum"), 1: (1, "quorum because:oom")}, "0 page, 1 page update"),
    "two causes take turns": (
        {m: (1, f"quorum because:{'ab'[m % 20 // 10]}") for m in range(0, 100, 10)},
        "0 page, 10 page update",
    ),
    "an alert that flaps": ({m: (2, "node" * (m % 4 == 0)) for m in range(0, 40, 2)}, "0 page, 43 page resolved"),
    "an alert that flaps slowly": (
        {m: (2, "node" * (m % 16 == 0)) for m in range(0, 96, 8)},
        "0 page, 13 page resolved, 16 page, 98 page resolved",
    ),
    "service that flaps": (
        {m: (1 if m % 4 == 0 else 3, "burn") for m in range(0, 60, 2)},
        "0 page, 3 page update, 5 page resolved, 5 page, 66 page update",
    ),
    "an outage every 12 minutes pages three times, then only updates": (
        {m: (1 if m % 12 == 0 else 3, "burn") for m in range(48) if m % 12 in (0, 2)},
        "0 page, 3 page update, 13 page resolved, 13 page, 16 page update, 25 page resolved, 25 page, 30 page update, "
        "36 page update, 46 page update",
    ),
    "an outage that lasts pages, however many came before it": (
        {m: (1 if m % 12 == 0 else 3, "burn") for m in range(37) if m % 12 in (0, 2)},
        "0 page, 3 page update, 13 page resolved, 13 page, 16 page update, 25 page resolved, 25 page, 30 page update, "
        "36 page update, 39 page resolved, 39 page",
    ),
    "down after its alerts have ended": ({0: (1, "quorum"), 5: (1, "")}, "0 page"),
    "a ticket": ({0: (2, "missing"), 30: WELL}, "2 ticket, 45 ticket resolved"),
    "a warning that passes": ({0: (2, "missing"), 1: WELL}, ""),
    "a second warning": ({0: (2, "missing because:a"), 5: (2, "missing disk because:a")}, "2 ticket, 32 ticket update"),
    "a rollout during a ticket": ({0: (3, "disk"), 40: (2, "disk"), 45: (3, "disk")}, "2 ticket"),
    "a slow burn just before the page": ({0: (1, "slow"), 1: (1, "slow burn")}, "1 page"),
    "a ticket escalates": (
        {0: (2, "missing"), 10: (1, "missing quorum"), 20: WELL},
        "2 ticket, 10 page, 21 page update, 25 page resolved, 35 ticket resolved",
    ),
    "a warning outlasts a page": ({0: (2, "node missing"), 10: (2, "missing")}, "0 page, 15 page resolved, 17 ticket"),
    "silenced": ({0: (1, "~burn ~slow ~missing"), 30: WELL}, ""),
    "a silence ends": ({0: (1, "~burn"), 30: (1, "burn")}, "30 page"),
    "a silence begins": (
        {0: (2, "node"), 1: (1, "~node because:a"), 30: (1, "node because:a")},
        "0 page, 30 page resolved, 30 page",
    ),
}


@pytest.mark.parametrize("name", STORIES)
def test_messages(name: str) -> None:
    story, expected = STORIES[name]
    assert brief(simulate(story)) == expected


def test_messages_say_what_has_changed_and_how_long_it_took() -> None:
    page, quorum, back, resolved = (n for _, n in simulate({**OUTAGE, 40: WELL}))
    assert (
        page["title"] == "PAGE [east] statefulset/db in prod is down (1 of 3 ready, needs 2) since 2026-01-01 00:00 UTC"
    )
    assert (page["diagnosis"]["finding"]["check"], page["url"]) == ("oom", "http://page/#workload=prod/db")
    assert quorum["changes"] == ["QuorateQuorumLost fired."]
    assert back["changes"] == ["Quorum restored.", "3 of 3 pods are ready (was 1)."]
    assert (resolved["durationSeconds"], resolved["lastCause"], resolved["incident"]) == (600, "Oom", page["incident"])


def test_only_the_first_page_of_a_ticket_has_its_id() -> None:
    story = {0: (3, "disk"), **{m: (3, "disk node" if m % 100 == 10 else "disk") for m in (10, 20, 110, 120, 210, 220)}}
    ticket, *pages = (n["incident"] for _, n in simulate(story) if n["status"] == "firing")
    assert ticket == pages[0] and len(set(pages)) == 3


def test_a_restart_repeats_nothing_and_waits_for_alerts_to_fire_again() -> None:
    assert simulate({**OUTAGE, 40: (3, "slow")}, restarts=(8, 20, 50)) == simulate({**OUTAGE, 40: (3, "slow")})
    assert brief(simulate({0: (2, "node"), 10: (2, ""), 20: (2, "node")}, restarts=(10,))) == "0 page"
    back = simulate({0: (1, "node burn"), 10: (1, "burn"), 12: (2, "burn")}, restarts=(10,))
    assert brief(back) == "0 page, 13 page update"


def test_a_page_waits_five_seconds_for_its_diagnosis_and_the_finding_follows() -> None:
    down = workload(1, "quorum")
    waiting = Situation(down.id, tuple(map(firing_of, down.alerts)), down, is_diagnosing=True)
    incident, messages = decide(Incident(), waiting, EPOCH)
    assert not messages and not decide(incident, waiting, EPOCH + 4 * SECOND)[1]
    incident, (page,) = decide(incident, waiting, EPOCH + 5 * SECOND)
    _, (update,) = decide(incident, Situation(down.id, waiting.alerts, down, problem("oom")), EPOCH + 6 * SECOND)
    assert (page.kind, update.kind, update.changes) == ("firing", "update", ("Cause found: Oom.",))


def test_a_page_that_replaces_another_does_not_wait_for_its_diagnosis() -> None:
    degraded, down = workload(2, "node"), workload(1, "node", EPOCH + HOUR)
    incident, _ = decide(Incident(), Situation(down.id, tuple(map(firing_of, degraded.alerts)), degraded), EPOCH)
    waiting = Situation(down.id, tuple(map(firing_of, down.alerts)), down, is_diagnosing=True)
    assert [message.kind for message in decide(incident, waiting, EPOCH + HOUR)[1]] == ["resolved", "firing"]


def test_nothing_is_kept_of_a_deleted_workload() -> None:
    tracker = Tracker({}, "east", "")
    tracker.update([workload(1, "quorum because:oom")], [], EPOCH)
    tracker.step(EPOCH)
    tracker.update([], ["prod/db"], EPOCH + MINUTE)
    sent = [n for minute in (1, 6) for n in tracker.step(EPOCH + minute * MINUTE).notifications]
    assert [(n["status"], n["changes"]) for n in sent] == [("resolved", ["The workload was deleted."])]
    assert tracker.step(EPOCH + 500 * MINUTE).incidents == {"prod/db": None}
    assert not any(value for value in vars(tracker).values() if isinstance(value, dict | set))


WORDS = st.sampled_from(
    ["", "burn", "quorum burn", "node", "missing", "slow", "~burn", "node because:a", "disk because:b"]
)


@settings(max_examples=40, deadline=None)
@given(st.dictionaries(st.integers(0, 80), st.tuples(st.integers(0, 3), WORDS), max_size=12))
def test_each_thread_is_announced_once_and_resolved_once(story: Story) -> None:
    threads: dict[tuple[str, str], list[str]] = {}
    sent = simulate({**story, 81: WELL}, more=125)
    for _, n in sent:
        threads.setdefault((n["incident"], n["route"]), []).append(n["status"])
    assert all(kinds == ["firing", *["update"] * (len(kinds) - 2), "resolved"] for kinds in threads.values())
    assert len({n["id"] for _, n in sent}) == len(sent)
    first = min((m for m, (_, words) in story.items() if {"burn", "node"} & set(words.split())), default=None)
    assert next((m for m, n in sent if n["route"] == "page"), None) == first
