"""When the rules of objectives page, and what they say is left. Every sample stands for 30 s."""

from dataclasses import replace

from pytest import approx
from tests.monitoring.slo.evaluation import evaluate, fired, members, needs_promtool

from quorate.monitoring.alerting import select_rules
from quorate.monitoring.slo.objective import BURN_ALERT, DAY, DEFAULT, Availability, Events, Objective, Ratio
from quorate.monitoring.slo.rules import all_groups, slo_groups

pytestmark = needs_promtool
PAGED, TICKETS = fired(BURN_ALERT), fired(BURN_ALERT, severity="warning")
FIRING = f'count by (statefulset, severity) (ALERTS{{alertname="{BURN_ALERT}"}})'
REQUESTS = Events(*(f"sum by (app) (rate({name}[{{{{.window}}}}]))" for name in ("errors_total", "requests_total")))


def outages(**values: str) -> dict[str, str]:
    return {f'quorate:without_quorum:bool{{statefulset="{name}"}}': samples for name, samples in values.items()}


def test_two_samples_page_and_one_does_not_however_young_the_series() -> None:
    series = outages(
        one="0x129 1 0x9",
        two="0x129 1 1 0x8",
        young="_x128 0 0 0 1 0x8",
        young_two="_x130 1 1 0x8",
        gap="_x20 0x3 _x102 0x3 1 0x9",
    )
    paged, tickets, ratio, burn, left = evaluate(
        slo_groups([]),
        series,
        65.5,
        PAGED,
        TICKETS,
        "quorate:slo_error:ratio_1h",
        "quorate:slo_burn:rate_1h",
        "quorate:slo_budget_left:ratio",
    )
    assert paged == {"two": 1, "young_two": 1} and not tickets
    assert (ratio["young"], ratio["gap"]) == approx((0.25, 0.1)), "of what was observed"
    assert burn["one"] == burn["young"] == burn["gap"] == approx(30 / 3600 / 0.001)
    assert left["young"] == approx(1 - 30 / (30 * 86400 * 0.001)) and left["two"] == approx(1 - 60 / 2592)


def test_each_window_alerts_and_ends() -> None:
    hourly = " ".join(["0x129 1"] * 5)  # never two samples within an hour
    series = outages(medium=hourly, over="0x549 1x19 0x90", deleted="0x549 1x19 stale", down="0x549 1x110")
    paged, firing = evaluate(slo_groups([]), series, 327, PAGED, FIRING)
    assert paged["medium"] == 1, "the fifth sample in six hours"
    assert firing == {"critical/medium": 1, "critical/down": 1}, "and no ticket for what has paged"


def test_a_slow_burn_is_a_ticket_unless_it_has_just_paged() -> None:
    def tickets(objective: Objective) -> dict[str, float]:
        alerts = [rule for rule in slo_groups([objective], default=None)[0]["rules"] if "alert" in rule]
        series = {
            f'quorate:slo_{name}{{slo="db", statefulset="{workload}"}}': values
            for workload, hour in (("slow", "8x730"), ("paged", "15 8x729"))
            for name, values in (
                ("burn:rate_1h", hour),
                ("burn:rate_3d", "2x730"),
                ("error:ratio_6h", "0.002x730"),
                ("error:ratio_5m", "0x730"),
            )
        }
        return evaluate([{"rules": alerts}], series, 365, TICKETS)[0]

    objective = Objective("db", availability=Availability("prod", "db"))
    assert tickets(objective) == {"slow": 731, "paged": approx(10, abs=1)}, "after six hours"
    assert tickets(replace(objective, pages=False)) == {"slow": 731, "paged": 731}


def test_a_week_has_its_own_factors() -> None:
    week = Objective("week", period=7 * DAY, availability=Availability("prod", "db"))
    series = {'quorate:without_quorum:bool{namespace="prod", statefulset="db"}': " ".join(["1 0x129"] * 3)}
    groups = slo_groups([week, replace(week, name="month", period=30 * DAY)], default=None)
    paged, left = evaluate(
        groups, series, 132, fired(BURN_ALERT, "slo"), "max by (slo) (quorate:slo_budget_left:ratio)"
    )
    assert set(paged) == {"week"}
    assert left == approx({"week": 1 - 90 / 604.8, "month": 1 - 90 / 2592})


def test_the_lowest_target_that_is_accepted_can_page() -> None:
    groups = slo_groups([replace(DEFAULT, name="lowest", target=93.1), replace(DEFAULT, name="refused", target=93)])
    (paged,) = evaluate(groups, outages(db="1x130"), 59.5, fired(BURN_ALERT, "slo"))
    assert paged == {"lowest": 1}


def test_each_set_is_paged_by_one_objective_and_for_what_it_needs() -> None:
    objectives = [
        Objective("etcd", availability=Availability("prod", "etcd.a")),
        Objective("muted", availability=Availability("prod", "muted"), pages=False),
        *(Objective(name, availability=Availability("prod", name, "one")) for name in ("pg", "pg-bare", "pg-down")),
        Objective(
            "caches", indicator=Ratio('avg_over_time(quorate:without_member:bool{namespace="cache"}[{{.window}}])')
        ),
    ]
    ready = {"etcd.a": 1, "etcd-a": 1, "muted": 1, "pg": 1, "pg-bare": 2, "pg-down": 0, "bare": 2}
    series = members("redis", "3x80", "3x39 1x40", namespace="cache") | members(
        "pg", "3x80", "3x39 1x40", namespace="test"
    )
    for name, number in ready.items():
        series |= members(name, "3x80", f"3x39 {number}x40")
    paged, lost, at_risk, targets = evaluate(
        all_groups(objectives, alerts=[rule for rule in select_rules() if rule.alert.startswith("QuorateQuorum")]),
        series,
        35,
        fired(BURN_ALERT, "namespace, slo, statefulset"),
        fired("QuorateQuorumLost", "namespace, statefulset"),
        fired("QuorateQuorumAtRisk", severity="warning"),
        "sum by (namespace, statefulset) (quorate:slo_objective:ratio)",
    )
    assert set(paged) == {"prod/etcd/etcd.a", "prod/etcd-a", "prod/pg-down/pg-down", "test/pg"}
    assert set(lost) == {"prod/etcd.a", "prod/etcd-a", "prod/muted", "prod/pg-down", "test/pg"}
    assert set(at_risk) == {"bare"}
    assert len(targets) == 9 and set(targets.values()) == {0.999}


def test_an_objective_without_series_opens_a_ticket() -> None:
    objectives = [Objective(name, availability=Availability("prod", name)) for name in ("db", "typo", "asleep")]
    objectives += [
        Objective("idle", indicator=REQUESTS),
        Objective("gone", indicator=Ratio("max_over_time(x[{{.window}}])")),
    ]
    series = members("db", "3x80", "3x80") | members("asleep", "0x80", "0x80") | {'requests_total{app="a"}': "0x80"}
    (missing,) = evaluate(
        all_groups(objectives, alerts=()), series, 36, fired("QuorateMetricsMissing", "slo", "warning")
    )
    assert set(missing) == {"typo", "gone"}


def test_ratios_of_events() -> None:
    counters = {  # requests, errors
        "clean": ("0+100x130", ""),
        "idle": ("0x130", "0x130"),
        "failing": ("0+100x130", "0+2x130"),
        # Every request fails in a quiet hour, after a busy one without errors.
        "uneven": ("0+100000x60 6000001+1x70", "0x60 1+1x70"),
        "young": ("_x126 0+100x4", "_x126 0 0 100 100 100"),
        "young-down": ("_x124 0+100x6", "_x124 0+100x6"),
    }
    series = {
        f'{metric}{{app="{app}"}}': values
        for app, pair in counters.items()
        for metric, values in zip(("requests_total", "errors_total"), pair, strict=True)
        if values
    }
    hour, period, burn, left, paged = evaluate(
        slo_groups([Objective("web", indicator=REQUESTS)], default=None),
        series,
        65,
        *(
            f"max by (app) (quorate:slo_{n})"
            for n in ("error:ratio_1h", "error:ratio_period", "burn:rate_1h", "budget_left:ratio")
        ),
        fired(BURN_ALERT, "app"),
    )
    assert hour["clean"] == 0 and "idle" not in hour and hour["young"] == approx(0.25)
    assert period["uneven"] == approx(70 / 6000070), "an average of ratios would be a half"
    assert burn["failing"] == approx(20) and burn["young"] < 14.4
    assert left["failing"] == approx(1 - 20 * 65 / (30 * 24 * 60), abs=0.015)
    assert set(paged) == {"failing", "young-down"}


def test_a_ratio_of_nothing_has_no_value() -> None:
    objective = Objective("raw", indicator=Ratio("rate(bad[{{.window}}]) / rate(all[{{.window}}]) # by app"))
    series = {
        'bad{app="idle"}': "0x20",
        'all{app="idle"}': "0x20",
        'bad{app="busy"}': "0+1x20",
        'all{app="busy"}': "0+4x20",
    }
    (ratio,) = evaluate(slo_groups([objective], default=None), series, 10, "quorate:slo_error:ratio_5m")
    assert ratio == {"busy/raw": approx(0.25)}
