"""Which variants of a drill run, and which result is reported with which condition."""

from collections.abc import Callable
from dataclasses import replace

import pytest
from tests.drills.test_verdict import judged, spec
from tests.rehearse.conftest import Etcd, Rehearse

from quorate.drills.conditions import FAST_START, SLOW_START, UNKNOWN_CONDITIONS, ConditionName, Conditions
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Recording
from quorate.drills.variants import NAMES, worst_outcome
from quorate.drills.verdict import Outcome
from quorate.kube.clock import SECOND
from quorate.model.workload import Judgement

PASS, FAIL, LOSS = judged(SECOND), judged(20 * SECOND), judged(SECOND, lost=1)


def varied(
    result: Callable[[Conditions], Outcome], *mattered: ConditionName, known: Conditions = UNKNOWN_CONDITIONS
) -> tuple[Outcome, set[Conditions]]:
    """Return the reported outcome, and the conditions that were run."""
    ran = set()

    def run(conditions: Conditions) -> Outcome:
        ran.add(conditions)
        return replace(result(conditions), conditions=conditions)

    return worst_outcome(run, known, mattered, spec()), ran


@pytest.mark.parametrize(
    ("fails", "condition"),
    [
        (lambda c: c.dns_cache, "if DNS caches old addresses for 30s"),
        (lambda c: c.leader == 2, "if db-2 leads"),
        (lambda c: c.leader != 2, "if db-2 does not lead"),
        (lambda c: c.leader == 2 and c.stop_order, "if db-2 leads and the leader stops last"),
        (lambda c: c.pod_start == SLOW_START, "if a new pod takes 45s to start"),
        (lambda c: c.pod_start != SLOW_START, "if a new pod starts within 5s"),
        (lambda c: c.pod_start == FAST_START and not c.dns_cache, "if a new pod starts within 1s"),
    ],
)
def test_the_condition_names_only_what_decides(fails: Callable[[Conditions], object], condition: str) -> None:
    outcome, _ = varied(lambda c: FAIL if fails(c) else PASS, *NAMES)
    assert (outcome.verdict, outcome.condition) == ("fail", condition)
    assert fails(outcome.conditions)
    assert outcome.reason.endswith(f" ({condition}; at best: pass, 1s outage)")


def test_lost_writes_are_worse_than_a_longer_outage() -> None:
    outcome, _ = varied(lambda c: LOSS if c.pod_start == FAST_START else FAIL, "pod_start")
    assert outcome.lost_writes
    assert outcome.reason.endswith("at best: fail, 20s outage, no loss)")


def test_variants_that_agree_have_no_condition() -> None:
    outcome, ran = varied(lambda c: judged(2 * SECOND) if c.leader else PASS, *NAMES)
    assert (outcome, len(ran)) == (PASS, 4)


def test_only_what_mattered_and_is_unknown_is_varied() -> None:
    known = Conditions(dns_cache=0)
    assert varied(lambda _: PASS, "dns_cache", known=known)[1] == {known}
    assert varied(lambda _: FAIL, "dns_cache", "leader", known=known)[1] == {known, replace(known, leader=2)}


def test_the_leader_is_not_varied_if_failovers_are_too_short_to_matter() -> None:
    assert varied(lambda _: PASS, "leader")[1] == {UNKNOWN_CONDITIONS}


def test_the_timeline_is_that_of_the_reported_variant(etcd: Etcd, rehearse: Rehearse) -> None:
    etcd.spec.pop("minReadySeconds")
    report = rehearse(etcd, "rolling-update", recording=Recording(timeline=True))
    (outcome,), (timeline,) = report.outcomes, report.timelines
    assert outcome.best is not None
    assert (outcome.verdict, outcome.best.verdict) == ("fail", "pass")
    assert "DNS caches old addresses for 30s" in outcome.condition
    assert outcome.untimed_client_outage >= 30 * SECOND > outcome.best.untimed_client_outage
    assert max(end - start for start, end in timeline.outages) == outcome.longest_outage


def test_what_the_user_states_is_not_varied(etcd: Etcd, rehearse: Rehearse) -> None:
    etcd.spec.pop("minReadySeconds")
    stated = Judgement(settings={"dns-cache": "0s", "leader": "1"})
    known = Conditions(leader=2, pod_start=7 * SECOND)
    (outcome,) = rehearse(etcd, "rolling-update", judgement=stated, conditions=known).outcomes
    assert (outcome.verdict, outcome.condition) == ("pass", "")
    assert outcome.conditions == Conditions(1, 7 * SECOND, 0)


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("leader", "3", "no pod has this ordinal"),
        ("leader", "x", "expected the ordinal"),
        ("dns-cache", "x", "a duration"),
    ],
)
def test_a_wrong_condition_is_refused(etcd: Etcd, rehearse: Rehearse, name: str, value: str, message: str) -> None:
    with pytest.raises(RehearsalError, match=message):
        rehearse(etcd, "pod-delete", judgement=Judgement(settings={name: value}))


def test_a_fast_start_does_not_hide_what_the_cache_adds_to_an_outage() -> None:
    def result(conditions: Conditions) -> Outcome:
        return PASS if conditions.pod_start else judged(20 * SECOND + (conditions.dns_cache or 0))

    outcome, _ = varied(result, "dns_cache")
    assert (outcome.longest_outage, outcome.condition) == (50 * SECOND, "if DNS caches old addresses for 30s")
