"""Which variants of a drill run, and which result is reported with which condition."""

import json
from collections.abc import Callable
from dataclasses import replace

import pytest
from tests.drills.test_verdict import judged, spec
from tests.rehearse.conftest import Etcd, Rehearse
from tools.measure_drills import manifest_of, objects_in

from quorate.drills.conditions import DNS_GAP, FAST_START, SLOW_START, UNKNOWN_CONDITIONS, ConditionName, Conditions
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Recording
from quorate.drills.variants import NAMES, worst_outcome
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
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
    assert (outcome, len(ran)) == (PASS, 5)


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


def measured(name: str) -> list[Obj]:
    return [manifest.obj for manifest in objects_in(manifest_of(name))]


def test_a_failover_that_may_or_may_not_be_noticed_is_judged_as_slow(rehearse: Rehearse) -> None:
    outcomes = [rehearse(measured("nats"), "leader-hangs", seed=seed).outcomes[0] for seed in (0, 6)]
    assert {outcome.verdict for outcome in outcomes} == {"degraded"}
    assert {outcome.condition for outcome in outcomes} == {"", "if the failover is slow"}


def test_a_zone_can_have_most_of_the_primaries(rehearse: Rehearse) -> None:
    (outcome,) = rehearse(measured("redis-cluster-fixed"), "zone-loss").outcomes
    assert outcome.best is not None
    assert (outcome.verdict, outcome.best.verdict) == ("fail", "degraded")
    assert outcome.condition == "if the members that fail together are all primaries"


@pytest.mark.parametrize(("name", "waits"), [("example-zookeeper", True), ("example-etcd", False)])
def test_a_failover_that_looks_up_names_waits_for_a_dns_server_that_fails_too(
    rehearse: Rehearse, name: str, waits: bool
) -> None:
    unknown, spared, failed = (
        rehearse(measured(name), "node-crash", conditions=Conditions(dns_fails=fails)).outcomes[0]
        for fails in (None, False, True)
    )
    assert (unknown.verdict, spared.verdict, failed.longest_outage > DNS_GAP) == ("pass", "pass", waits)
    assert ["CoreDNS" in outcome.why for outcome in (unknown, spared, failed)] == [waits, False, False]


def test_members_that_are_known_to_be_spread_do_not_share_a_node(rehearse: Rehearse) -> None:
    packed, spread = (
        rehearse(measured("second-patroni"), "node-drain", conditions=Conditions(spread=known)).outcomes[0]
        for known in (None, True)
    )
    assert (packed.verdict, spread.verdict) == ("fail", "pass")


@pytest.mark.parametrize(
    ("script", "verdict"), [("safe_to_bootstrap", "fail"), ("safe_to_bootstrap wsrep-recover", "pass")]
)
def test_of_galera_members_that_stop_at_once_none_is_safe_to_bootstrap(
    rehearse: Rehearse, script: str, verdict: str
) -> None:
    objects = json.loads(json.dumps(measured("galera")).replace("safe_to_bootstrap", script))
    (outcome,) = rehearse(objects, "restart-all").outcomes
    assert (outcome.verdict, "highest seqno" in outcome.why) == (verdict, verdict == "fail")


def test_a_port_that_is_open_lets_a_drain_go_on_before_the_others_can_call_the_member_back(rehearse: Rehearse) -> None:
    known = Conditions(dns_cache=30 * SECOND, spread=True)
    stock, tuned = (
        rehearse(measured(f"{name}-zookeeper"), "node-drain", conditions=known) for name in ("second", "example")
    )
    assert (stock.outcomes[0].verdict, tuned.outcomes[0].verdict) == ("fail", "pass")
