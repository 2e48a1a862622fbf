"""The on-call dashboard: what is wrong with one StatefulSet, pod by pod."""

from grafana_foundation_sdk.models import dashboard as model
from tools.dashboards.frame import framed
from tools.dashboards.panels import Column, Panel, counts, graph, markdown, number, rows, states
from tools.dashboards.queries import (
    BUDGET_STEPS,
    BURN,
    BURN_STEPS,
    CLAIMS,
    CLUSTER,
    KSM,
    MEMBERS,
    NAMESPACE,
    ONE_SET,
    QUORATE,
    RULES,
    by_ordinal,
    firing_for,
    limit,
    line_at,
    of_members,
    of_set,
)

from quorate.monitoring.dashboards import LAG, LEADER

CLAIM = "persistentvolumeclaim"
WANTED, READY = of_set("kube_statefulset_replicas"), of_set("kube_statefulset_status_replicas_ready")
MAJORITY = f"floor(({WANTED} > 0) / 2) + 1"
PARTITION = of_set("quorate_statefulset_partition")
VOLUME_STATS = "Needs the kubelets' metrics, and a driver that reports usage"
DISK_STEPS = ("red", 0.1, "orange", round(1 - limit("disk-usage"), 6), "green")
NEXT = """\
Find the cause and the fix:

```
quorate diagnose statefulset/$statefulset -n $namespace
```

Recent events, newest last:

```
kubectl events -n $namespace
```
"""


def build() -> model.Dashboard:
    sections = {"Now": _now(), "Pods": _members(), "Replication": _replication(), "Volumes": _volumes()}
    return framed("on-call", "What is wrong with one StatefulSet, pod by pod.", sections, since="3h", refresh="30s")


def _left(free: str, total: str) -> str:
    """The free fraction of each PVC's volume."""
    return (
        f"min by ({CLAIM}) (kubelet_volume_stats_{free}{{{NAMESPACE}}})"
        f" / (max by ({CLAIM}) (kubelet_volume_stats_{total}{{{NAMESPACE}}}) > 0)\nand on ({CLAIM}) {CLAIMS}"
    )


def _now() -> list[Panel]:
    alerts = f"METRIC{{{ONE_SET}}} or METRIC{{{MEMBERS}}} or METRIC{{{NAMESPACE}}} and on ({CLAIM}) {CLAIMS}"
    labels = {"alertname": "Alert", "severity": "Severity", "pod": "Pod", CLAIM: "PVC"}
    return [
        number("Ready replicas", "Pods that are ready.", READY, KSM),
        number(
            "Unready replicas",
            "Desired minus ready replicas.",
            f"clamp_min({WANTED} - {READY}, 0)",
            KSM,
            steps=("green", 1, "orange"),
        ),
        number(
            "Failure tolerance",
            "How many more members can fail before quorum is lost. At 0 restart nothing; below 0 it is lost.",
            f"{READY} - ({MAJORITY})",
            f"Scaled to 0. {KSM}",
            steps=("red", 0, "orange", 1, "green"),
        ),
        number(
            "Error budget remaining",
            "The lowest of the StatefulSet's SLOs.",
            f"min(quorate:slo_budget_left:ratio{{{ONE_SET}}})",
            RULES,
            unit="percentunit",
            steps=BUDGET_STEPS,
        ).decimals(0),
        number(
            "Burn rate, 1h", BURN, of_set("quorate:slo_burn:rate_1h"), RULES, unit="suffix:x", steps=BURN_STEPS
        ).decimals(1),
        number(
            "Lowest free disk space",
            "Of the fullest volume.",
            f"min({_left('available_bytes', 'capacity_bytes')})",
            "Needs the kubelets' metrics",
            unit="percentunit",
            steps=DISK_STEPS,
        ).decimals(0),
        rows(
            "Firing alerts",
            "For the StatefulSet, its pods and its PVCs. Critical alerts page; the others are tickets.",
            labels,
            [Column("For", firing_for(alerts, ", ".join(labels)), "s", 0)],
            "No firing alerts",
            sort="Severity",
        )
        .span(14)
        .height(7),
        markdown("Cause and events", "Commands for data that Prometheus does not have.", NEXT).span(10).height(7),
    ]


def _members() -> list[Panel]:
    pending, ready = of_members("kube_pod_status_phase", 'phase="Pending"'), 'condition="true"'
    state = f"0 * {of_members('kube_pod_deletion_timestamp')} + 3\nor 2 * ({pending} == 1)\nor {of_members('kube_pod_status_ready', ready)}"
    ordinal = f"quorate_statefulset_pod_ordinal{{{ONE_SET}}}"
    # The partition counts pods from the first ordinal on.
    held = f"{PARTITION} + ({of_set('kube_statefulset_ordinals_start')} or vector(0))"
    revision = (
        f"0 * max by (pod) ({ordinal} and on (revision) kube_statefulset_status_update_revision{{{ONE_SET}}})\n"
        f"or 0 * (max by (pod) ({ordinal}) < scalar({held})) + 2\nor 0 * max by (pod) ({ordinal}) + 1"
    )
    lines = {
        "desired": WANTED,
        "ready": READY,
        "majority": MAJORITY,
        "updated": of_set("kube_statefulset_status_replicas_updated"),
        "partition": f"{PARTITION} > 0",
    }
    allowed = f"min by (poddisruptionbudget) (kube_poddisruptionbudget_status_pod_disruptions_allowed{{{NAMESPACE}}})"
    where = (
        f"(time() - {of_members('kube_pod_created')})\n"
        f"* on (pod) group_left (node) topk by (pod) (1, {of_members('kube_pod_info', by='pod, node')})\n"
        f"* on (pod) group_left (revision) (topk by (pod) (1, group by (pod, revision) ({ordinal}))"
        f" or on (pod) {of_members('kube_pod_info')})"
    )
    return [
        states(
            "Pods by ordinal",
            f"In a gap the pod did not exist. {KSM}.",
            "{{pod}}",
            by_ordinal(state),
            KSM,
            [("not ready", "red"), ("ready", "green"), ("pending", "orange"), ("terminating", "purple")],
        ),
        states(
            "Revision by ordinal",
            "Whether each pod has the revision that was the newest at that time. An update does not "
            f"reach the pods below the partition. {QUORATE}.",
            "{{pod}}",
            by_ordinal(revision),
            QUORATE,
            [("newest", "green"), ("old", "orange"), ("old, below the partition", "blue")],
        ),
        counts(
            "Replicas and partition",
            "A quorum-based application stops while less than a majority is ready. The "
            "partition is from quorate watch.",
            lines,
            KSM,
        ).span(8),
        rows(
            "Pod placement",
            "The revision is from quorate watch.",
            {"pod": "Pod", "node": "Node", "revision": "Revision"},
            [Column("Age", where, "s", 0)],
            KSM,
            sort="Pod",
        ).span(8),
        counts(
            "Disruptions allowed",
            "At 0 drains are blocked. Shows all PDBs of the namespace: no metric has a PDB's selector.",
            {"{{poddisruptionbudget}}": allowed},
            f"No PodDisruptionBudget in this namespace. {KSM}",
        ).span(8),
    ]


def _either(metric: str, otherwise: str) -> str:
    return f"({of_members(metric)} or {of_members(otherwise)})"


def _replication() -> list[Panel]:
    lag = "Needs quorate watch --exec, or the application's exporter: quorate alerts dashboards --lag-query EXPR"
    leader = (
        "Needs quorate watch --exec, etcd's metrics, or another exporter: quorate alerts dashboards --leader-query EXPR"
    )
    return [
        graph(
            LAG,
            f"How far each replica is behind, in seconds. {lag}, or a recording rule quorate:replication_lag:seconds.",
            {"{{pod}}": _either("quorate:replication_lag:seconds", "quorate_member_lag_seconds")},
            lag,
            unit="s",
            steps=line_at("replication-lag"),
        ),
        states(
            LEADER,
            f"The role that each member reports. {leader}.",
            "{{pod}}",
            by_ordinal(_either("etcd_server_is_leader", "quorate_member_leader")),
            leader,
            [("follower", "blue"), ("leader", "green")],
        ),
    ]


def _volumes() -> list[Panel]:
    attachments = f"""\
min by ({CLAIM}, node) (
  min by (volumeattachment) (kube_volumeattachment_status_attached{{{CLUSTER}}})
  * on (volumeattachment) group_right () max by (volumeattachment, node) (kube_volumeattachment_info{{{CLUSTER}}})
  * on (volumeattachment) group_left (volumename) topk by (volumeattachment) (1,
      max by (volumeattachment, volumename) (kube_volumeattachment_spec_source_persistentvolume{{{CLUSTER}}}))
  * on (volumename) group_left ({CLAIM}) topk by (volumename) (1,
      max by (volumename, {CLAIM}) (kube_persistentvolumeclaim_info{{{NAMESPACE}, volumename!=""}}))
)"""
    needed = (
        f"{of_members('kube_pod_spec_volumes_persistentvolumeclaims_info', by=f'pod, {CLAIM}')}"
        f" * on (pod) group_left (node) topk by (pod) (1, {of_members('kube_pod_info', by='pod, node')})"
    )
    bound = f'max by ({CLAIM}) (kube_persistentvolumeclaim_status_phase{{{NAMESPACE}, phase="Bound"}})'
    state = (
        f"(\n({bound} == 0) + 3\nor min by ({CLAIM}) ({attachments} and on ({CLAIM}, node) ({needed}))\n"
        f"or 2 * max by ({CLAIM}) ({attachments} == 1)\nor 4 * {bound}\n) and on ({CLAIM}) {CLAIMS}"
    )
    names = [
        ("not attached", "red"),
        ("attached", "green"),
        ("attached elsewhere", "orange"),
        ("not bound", "purple"),
        ("bound, no attachment", "blue"),
    ]
    lines = {
        f"{{{{{CLAIM}}}}}": _left("available_bytes", "capacity_bytes"),
        f"{{{{{CLAIM}}}}} inodes": _left("inodes_free", "inodes"),
    }
    return [
        states(
            "Volumes attached",
            "Whether each volume is attached to the node of its pod. Local and many network volumes never "
            f"have an attachment. {KSM}.",
            f"{{{{{CLAIM}}}}}",
            state,
            f"No PVCs. {KSM}",
            names,
        ),
        graph(
            "Free disk space",
            f"Free bytes and inodes of each mounted volume. {VOLUME_STATS}.",
            lines,
            VOLUME_STATS,
            unit="percentunit",
            steps=("transparent", DISK_STEPS[1], "red", DISK_STEPS[3], "orange"),
        )
        .max(1)
        .min(0),
    ]
