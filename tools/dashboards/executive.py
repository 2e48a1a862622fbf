"""The executive dashboard: whether the StatefulSets meet their SLOs, and which do not."""

from grafana_foundation_sdk.models import dashboard as model
from tools.dashboards.frame import framed
from tools.dashboards.panels import Column, Panel, graph, number, rows, states, with_failure
from tools.dashboards.queries import (
    BUDGET_STEPS,
    BURN,
    BURN_STEPS,
    NAMESPACES,
    QUORATE,
    RULES,
    SET,
    SETS,
    firing_for,
    limit,
)

QUORUM = f"1 - max by ({SET}) (avg_over_time(quorate:without_quorum:bool{{{SETS}}}[30d]))"
QUORUM_STEPS = ("red", 0.99, "orange", limit("availability"), "green")
WATCHED = f"quorate:without_quorum:bool{{{SETS}}}"
ALERTS = f'METRIC{{{SETS}, statefulset!=""}} or METRIC{{{SETS}, slo!=""}}'
NO_DRILL = 'namespace!~"restore-drill-.*"'
SET_COLUMNS = {"cluster": "Cluster", "namespace": "Namespace", "statefulset": "StatefulSet"}
ON_CALL = (
    "/d/quorate-on-call?${datasource:queryparam}&var-cluster=${__data.fields.Cluster}"
    "&var-namespace=${__data.fields.Namespace}&var-statefulset=${__data.fields.StatefulSet}"
)


def build() -> model.Dashboard:
    sections = {
        "Now": _now(),
        "Affected workloads": _affected(),
        "Over time": _history(),
        "Backups and changes": _care(),
    }
    about = "Whether the StatefulSets meet their SLOs, and which do not."
    return framed("executive", about, sections, since="7d", refresh="5m")


def _objectives(record: str) -> str:
    return f"max by ({SET}, slo) (quorate:{record}{{{SETS}}})"


def _linked(table: Panel) -> Panel:
    link = {"title": "Open the on-call dashboard", "url": ON_CALL}
    return table.override_by_name("StatefulSet", [model.DynamicConfigValue("links", [link])])


def _now() -> list[Panel]:
    pages = ALERTS.replace("METRIC{", 'ALERTS{alertstate="firing", severity="critical", ')
    return [
        number(
            "Time with quorum, 30 days",
            "The fraction of the observed time in which a majority of the members was ready, "
            "averaged over the StatefulSets. A ready pod may still fail requests.",
            f"avg({QUORUM})",
            RULES,
            unit="percentunit",
            steps=QUORUM_STEPS,
        ).decimals(3),
        number(
            "Lowest error budget remaining",
            "The lowest of all SLOs. Below 0 the SLO is violated.",
            f"min(quorate:slo_budget_left:ratio{{{SETS}}})",
            RULES,
            unit="percentunit",
            steps=BUDGET_STEPS,
        ).decimals(0),
        *(
            number(
                f"Highest burn rate, {window}",
                BURN,
                f"max(quorate:slo_burn:rate_{window}{{{SETS}}})",
                RULES,
                unit="suffix:x",
                steps=BURN_STEPS,
            ).decimals(1)
            for window in ("1h", "6h")
        ),
        number(
            "StatefulSets without quorum",
            "StatefulSets in which no majority of the members is ready.",
            f"sum(max by ({SET}) ({WATCHED}))",
            RULES,
            steps=("green", 1, "red"),
        ),
        number(
            "Open incidents",
            "StatefulSets with a critical alert, silenced or not. SLOs without a StatefulSet count as one.",
            f"count(max by ({SET}) ({pages})) or 0 * count({WATCHED})",
            RULES,
            steps=("green", 1, "red"),
        ),
    ]


def _affected() -> list[Panel]:
    alert_labels = {"alertname": "Alert", "severity": "Severity", **SET_COLUMNS, "slo": "SLO"}
    return [
        _linked(
            rows(
                "Least available StatefulSets",
                "By their time with a ready majority in the last 30 days. Names link to the on-call dashboard.",
                SET_COLUMNS,
                [Column("With quorum", f"bottomk(5, {QUORUM})", "percentunit", 3, QUORUM_STEPS)],
                RULES,
                sort="With quorum",
            )
        ).span(10),
        _linked(
            rows(
                "Firing alerts",
                "Critical alerts page; the others are tickets. Silenced alerts are included.",
                alert_labels,
                [Column("For", firing_for(ALERTS, ", ".join(alert_labels)), "s", 0)],
                "No firing alerts",
                sort="Severity",
            )
        ).span(14),
        _linked(
            rows(
                "SLOs",
                f"Lowest error budget first. {BURN}",
                {"slo": "SLO", **SET_COLUMNS},
                [
                    Column("Target", _objectives("slo_objective:ratio"), "percentunit", 3),
                    Column("Actual", f"1 - {_objectives('slo_error:ratio_period')}", "percentunit", 3),
                    Column("Budget remaining", _objectives("slo_budget_left:ratio"), "percentunit", 0, BUDGET_STEPS),
                    Column("Burn rate, 1h", _objectives("slo_burn:rate_1h"), "suffix:x", 1, BURN_STEPS),
                    Column("Burn rate, 6h", _objectives("slo_burn:rate_6h"), "suffix:x", 1, BURN_STEPS),
                ],
                RULES,
                sort="Budget remaining",
            )
        ).span(24),
    ]


def _history() -> list[Panel]:
    burn = {w: f"max(max_over_time(quorate:slo_burn:rate_{w}{{{SETS}}}[$__rate_interval]))" for w in ("1h", "6h")}
    pages = " or ".join(
        f'max_over_time(ALERTS{{alertstate="firing", severity="critical", {SETS}, {label}!=""}}[$__rate_interval])'
        for label in ("statefulset", "slo")
    )
    return [
        states(
            "Recent incidents",
            "When a critical alert fired. Empty: none did.",
            "{{cluster}} {{namespace}} {{statefulset}} {{alertname}}",
            f"0 * max by ({SET}, alertname) ({pages})",
            "No critical alert has fired",
            [("firing", "red")],
        ).span(24),
        graph(
            "Lowest error budget remaining over time",
            "The lowest of all SLOs at each time.",
            {"budget remaining": f"min(quorate:slo_budget_left:ratio{{{SETS}}})"},
            RULES,
            unit="percentunit",
            steps=("transparent", 0, "red"),
        ).axis_soft_max(1),
        graph("Highest burn rate over time", BURN, burn, RULES, unit="suffix:x", steps=BURN_STEPS).axis_soft_max(2),
    ]


def _care() -> list[Panel]:
    claims = "cluster, namespace, persistentvolumeclaim"
    owned = (
        f"kube_pod_spec_volumes_persistentvolumeclaims_info{{{NAMESPACES}}}"
        f" and on (cluster, namespace, pod) quorate:pod_owner:info{{{SETS}}}"
    )
    newest = f"max by ({claims}) (quorate_claim_last_volumesnapshot_time_seconds{{{NAMESPACES}}})"
    completed, ended = (
        f"sum(max by ({SET}, result) (increase(quorate_rollout_total{{{SETS}{more}}}[$__range])))"
        for more in (', result="completed"', ', result=~"completed|reverted"')
    )
    failed = f'quorate_restore_drill_verdict{{{SETS}, verdict="failed"}}'
    deleted = (
        f"max by (cluster, namespace) (increase(quorate_claims_deleted_total{{{NAMESPACES}, {NO_DRILL}}}[$__range]))"
    )
    return [
        number(
            "Oldest backup",
            "The highest age of a PVC's latest VolumeSnapshot. PVCs without one, and other kinds of backup, "
            "are not counted: quorate audit checks those.",
            f"time() - min({newest} and on ({claims}) ({owned}))",
            f"No VolumeSnapshot. {QUORATE}",
            unit="s",
            steps=("green", limit("backup-age"), "orange"),
        ).span(6),
        with_failure(
            number(
                "Slowest restore",
                "The longest duration of a StatefulSet's latest restore test.",
                f"-1 * max({failed} == 1) or max(quorate_restore_drill_seconds{{{SETS}}})",
                f"No restore test. {QUORATE}",
                unit="s",
                steps=("green", limit("restore-time"), "orange"),
            ),
            -1,
            "Restore test failed",
        ).span(6),
        number(
            "Rollouts completed",
            "The fraction of finished rollouts in the time range that were not rolled back.",
            f"{completed} / ({ended} > 0)",
            f"No rollout. {QUORATE}",
            unit="percentunit",
            steps=("orange", 1, "green"),
        )
        .decimals(0)
        .span(6),
        number(
            "PVCs deleted",
            "In the time range, in the selected namespaces, of any workload.",
            f"round(sum({deleted}))",
            QUORATE,
            steps=("green", 1, "orange"),
        ).span(6),
    ]
