"""What each panel, annotation and variable shows: (dashboard, title) -> the name of each series -> its value or state."""

from typing import Any

from pytest import approx
from tests.monitoring.dashboards.incident import DRAINED, END, HEALTHY, HELD, ROLLING

from quorate.monitoring.dashboards import NAMES

Series = dict[str, Any]


def members(*values: Any, name: str = "etcd-{}") -> Series:
    return {name.format(ordinal): value for ordinal, value in enumerate(values)}


def minutes(count: float) -> Any:
    return approx(60 * count, abs=91)


# The quorum is known from minute 15 on, and lost for the last 8 minutes. Burn and budget are those of 99.9 % in 30 days.
SHARE, BURN, LEFT = approx(1 - 8 / 33, abs=0.02), approx(8 / 60 / 0.001, rel=0.1), approx(1 - 8 / 43.2, abs=0.02)
SLOW_BURN = approx(8 / 360 / 0.001, rel=0.1)
PAGES = ("QuorateErrorBudgetBurn", "QuorateMemberOnLostNode", "QuorateQuorumLost")
CLAIMS, NODES, ROLLOUT = "data-etcd-{}", "node-{}", {"Rollout of default/etcd": 1}

IN_THE_WORLD: dict[tuple[str, str], dict[int, Series]] = {
    **{(name, "$cluster"): {} for name in NAMES},
    **{(name, "$namespace"): {END: {"default": 1, "other": 1}} for name in NAMES},
    **{(name, "$statefulset"): {END: {"etcd": 1}} for name in NAMES},
    **{(name, "Rollouts"): {HEALTHY: {}, ROLLING: ROLLOUT, HELD: {}, DRAINED: {}, END: {}} for name in NAMES},
    **{(name, "Drains"): {HELD: {}, DRAINED: {"Node node-1 is cordoned": 1}, END: {}} for name in NAMES},
    **{(name, "Planned changes"): {ROLLING: {"Planned change of default/etcd": 1}, DRAINED: {}} for name in NAMES},
    ("executive", "Time with quorum, 30 days"): {DRAINED: {"": 1}, END: {"": approx(1 - 4 / 33, abs=0.01)}},
    ("executive", "Lowest error budget remaining"): {DRAINED: {"": 1}, END: {"": LEFT}},
    ("executive", "Highest burn rate, 1h"): {DRAINED: {"": 0}, END: {"": BURN}},
    ("executive", "Highest burn rate, 6h"): {END: {"": SLOW_BURN}},
    ("executive", "StatefulSets without quorum"): {DRAINED: {"": 0}, END: {"": 1}},
    ("executive", "Open incidents"): {
        DRAINED: {"": 0},
        END: {"": 2},
    },  # the other set has a member on the lost node, too
    ("executive", "Least available StatefulSets"): {END: {"default etcd": SHARE, "other etcd": 1}},
    ("executive", "Firing alerts"): {
        DRAINED: {},
        END: {
            **{f"{alert} critical default etcd": minutes(8) for alert in PAGES},
            "QuorateMemberOnLostNode critical other etcd": minutes(8),
        },
    },
    ("executive", "SLOs"): {
        END: {
            f"{namespace} etcd {column}": value
            for namespace, values in (
                ("default", (0.999, SHARE, LEFT, BURN, SLOW_BURN)),
                ("other", (0.999, 1, 1, 0, 0)),
            )
            for column, value in zip(
                ("Target", "Actual", "Budget remaining", "Burn rate, 1h", "Burn rate, 6h"), values, strict=True
            )
        }
    },
    ("executive", "Recent incidents"): {
        DRAINED: {},
        END: {**{f"default etcd {alert}": "firing" for alert in PAGES}, "other etcd QuorateMemberOnLostNode": "firing"},
    },
    ("executive", "Lowest error budget remaining over time"): {END: {"budget remaining": LEFT}},
    ("executive", "Highest burn rate over time"): {END: {"1h": BURN, "6h": SLOW_BURN}},
    ("on-call", "Ready replicas"): {HEALTHY: {"": 3}, END: {"": 1}},
    ("on-call", "Unready replicas"): {HEALTHY: {"": 0}, END: {"": 2}},
    ("on-call", "Failure tolerance"): {HEALTHY: {"": 1}, DRAINED: {"": 0}, END: {"": -1}},
    ("on-call", "Error budget remaining"): {END: {"": LEFT}},
    ("on-call", "Burn rate, 1h"): {END: {"": BURN}},
    ("on-call", "Firing alerts"): {
        DRAINED: {},
        END: {
            "QuorateErrorBudgetBurn critical": minutes(8),
            "QuorateMemberOnLostNode critical etcd-0": minutes(8),
            "QuorateQuorumLost critical": minutes(8),
        },
    },
    ("on-call", "Pods by ordinal"): {
        HEALTHY: members("ready", "ready", "ready"),
        DRAINED: members("ready", "pending", "ready"),
        END: members("terminating", "ready", "not ready"),
    },
    ("on-call", "Revision by ordinal"): {
        HEALTHY: members("newest", "newest", "newest"),
        HELD: members("old, below the partition", "newest", "newest"),
        END: members("newest", "newest", "newest"),
    },
    ("on-call", "Replicas and partition"): {
        HELD: {"desired": 3, "ready": 3, "majority": 2, "updated": 2, "partition": 1},
        DRAINED: {"desired": 3, "ready": 2, "majority": 2, "updated": 3},
    },
    ("on-call", "Pod placement"): {HEALTHY: members(*[minutes(18)] * 3, name="etcd-{0} node-{0} REVISION")},
    ("on-call", "Disruptions allowed"): {HEALTHY: {"etcd": 1}, DRAINED: {"etcd": 0}},
    ("on-call", "Volumes attached"): {
        HEALTHY: members(*["attached"] * 3, name=CLAIMS),
        DRAINED: members("attached", "bound, no attachment", "attached", name=CLAIMS),
    },
    ("debug", "$pod"): {END: members(1, 1, 1)},
    ("debug", "Restarts by exit code"): {DRAINED: {}, END: {"etcd-2 etcd: exit 1": approx(6, abs=2)}},
    ("debug", "Container waiting reasons"): {HEALTHY: {}, END: {"etcd-2 etcd: CrashLoopBackOff": "waiting"}},
    ("debug", "Pending time"): {
        DRAINED: {"etcd-0 waited": 0, "etcd-1 is pending": minutes(2), "etcd-2 waited": 0},
        END: members(0, minutes(3), 0, name="etcd-{} waited"),
    },
    ("debug", "Unobserved generations"): {END: {"generations": 0}},
    ("debug", "Node conditions"): {
        DRAINED: members("ready", "cordoned", "ready", name=NODES),
        END: members("unknown", "ready", "ready", name=NODES),
    },
    ("debug", "Exporters"): {
        END: {
            **dict.fromkeys(("kube-state-metrics", "quorate watch", "quorate alerts rules"), "present"),
            **dict.fromkeys(
                ("kubelet volume stats", "kube-controller-manager", "kube-scheduler", "CSI sidecars"), "missing"
            ),
            "node-exporter": "missing",
        }
    },
}
"""By minute of the incident."""

NEED_AN_EXPORTER: dict[tuple[str, str], Series] = {
    **{(name, "Restore tests"): {"Restore test of default/etcd": 1} for name in NAMES},
    ("executive", "Oldest backup"): {"": 40 * 60},
    ("executive", "Slowest restore"): {"": 300},
    ("executive", "Rollouts completed"): {"": 0.75},
    ("executive", "PVCs deleted"): {"": 2},
    ("on-call", "Lowest free disk space"): {"": 0.15},
    ("on-call", "Free disk space"): {"data-etcd-0": 0.15, "data-etcd-0 inodes": 0.9},
    ("on-call", "Replication lag"): {"etcd-0": 3, "etcd-2": 30},
    ("on-call", "--lag-query"): {"etcd-0": 4},
    ("on-call", "Leader"): {"etcd-0": "leader", "etcd-1": "follower", "etcd-2": "follower", "etcd-10": "follower"},
    ("debug", "Attach and detach, p95 by driver"): {"ebs volume_attach": 19},
    ("debug", "Mount and unmount, p95 by driver"): {"ebs volume_mount": 1.9},
    ("debug", "Failed volume operations"): {"ebs volume_attach": 1},
    ("debug", "Attach time by PVC"): {"data-etcd-0": 12},
    ("debug", "CSI calls by method and code"): {"ebs Publish OK": 1, "ebs Publish Internal": 1},
    ("debug", "CSI errors"): {"ebs Publish Internal": 1},
    ("debug", "CSI calls, p95 by method"): {"ebs Publish": 9.5},
    ("debug", "Disk IOPS"): {"node-1 sdb reads": 100, "node-2 sdb writes": 200},
    ("debug", "WAL fsync, p99"): {"etcd-0": 0.099},
    ("debug", "Leader changes"): {"changes": 2},
    ("debug", "Scheduling latency, all pods"): {"5": 1, "+Inf": 1},
    ("debug", "StatefulSet controller retries"): {"retries": 2},
    ("debug", "Controller API errors"): {"<error>": 3},
    ("debug", "Node pressure"): {"node-2 cpu": 0.5, "node-2 memory": 0.5, "node-2 io": 0.5},
}
"""At the end, from `incident.MADE_UP`."""
