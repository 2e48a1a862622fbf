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
    ("executive", "Least error budget left"): {DRAINED: {"": 1}, END: {"": LEFT}},
    ("executive", "Fastest burn, 1h"): {DRAINED: {"": 0}, END: {"": BURN}},
    ("executive", "Fastest burn, 6h"): {END: {"": SLOW_BURN}},
    ("executive", "Sets without quorum"): {DRAINED: {"": 0}, END: {"": 1}},
    ("executive", "Open incidents"): {
        DRAINED: {"": 0},
        END: {"": 2},
    },  # the other set has a member on the lost node, too
    ("executive", "Worst five sets"): {END: {"default etcd": SHARE, "other etcd": 1}},
    ("executive", "Alerts that fire"): {
        DRAINED: {},
        END: {
            **{f"{alert} critical default etcd": minutes(8) for alert in PAGES},
            "QuorateMemberOnLostNode critical other etcd": minutes(8),
        },
    },
    ("executive", "Objectives"): {
        END: {
            f"{namespace} etcd {column}": value
            for namespace, values in (
                ("default", (0.999, SHARE, LEFT, BURN, SLOW_BURN)),
                ("other", (0.999, 1, 1, 0, 0)),
            )
            for column, value in zip(("Target", "Reached", "Budget left", "Burn, 1h", "Burn, 6h"), values, strict=True)
        }
    },
    ("executive", "Recent incidents"): {
        DRAINED: {},
        END: {**{f"default etcd {alert}": "firing" for alert in PAGES}, "other etcd QuorateMemberOnLostNode": "firing"},
    },
    ("executive", "Least error budget left over time"): {END: {"budget left": LEFT}},
    ("executive", "Fastest burn over time"): {END: {"1h": BURN, "6h": SLOW_BURN}},
    ("on-call", "Members ready"): {HEALTHY: {"": 3}, END: {"": 1}},
    ("on-call", "Members not ready"): {HEALTHY: {"": 0}, END: {"": 2}},
    ("on-call", "Ready beyond a majority"): {HEALTHY: {"": 1}, DRAINED: {"": 0}, END: {"": -1}},
    ("on-call", "Error budget left"): {END: {"": LEFT}},
    ("on-call", "Burn, 1h"): {END: {"": BURN}},
    ("on-call", "Alerts that fire"): {
        DRAINED: {},
        END: {
            "QuorateErrorBudgetBurn critical": minutes(8),
            "QuorateMemberOnLostNode critical etcd-0": minutes(8),
            "QuorateQuorumLost critical": minutes(8),
        },
    },
    ("on-call", "Members by ordinal"): {
        HEALTHY: members("ready", "ready", "ready"),
        DRAINED: members("ready", "pending", "ready"),
        END: members("terminating", "ready", "not ready"),
    },
    ("on-call", "Revision by ordinal"): {
        HEALTHY: members("newest", "newest", "newest"),
        HELD: members("old, below the partition", "newest", "newest"),
        END: members("newest", "newest", "newest"),
    },
    ("on-call", "Members and partition"): {
        HELD: {"wanted": 3, "ready": 3, "majority": 2, "updated": 2, "partition": 1},
        DRAINED: {"wanted": 3, "ready": 2, "majority": 2, "updated": 3},
    },
    ("on-call", "Where the members are"): {HEALTHY: members(*[minutes(18)] * 3, name="etcd-{0} node-{0} REVISION")},
    ("on-call", "Disruptions allowed"): {HEALTHY: {"etcd": 1}, DRAINED: {"etcd": 0}},
    ("on-call", "Volumes attached"): {
        HEALTHY: members(*["attached"] * 3, name=CLAIMS),
        DRAINED: members("attached", "bound, no attachment", "attached", name=CLAIMS),
    },
    ("debug", "$pod"): {END: members(1, 1, 1)},
    ("debug", "Restarts by exit code"): {DRAINED: {}, END: {"etcd-2 etcd: exit 1": approx(6, abs=2)}},
    ("debug", "Why containers wait"): {HEALTHY: {}, END: {"etcd-2 etcd: CrashLoopBackOff": "waiting"}},
    ("debug", "Time pending"): {
        DRAINED: {"etcd-0 had waited": 0, "etcd-1 waits": minutes(2), "etcd-2 had waited": 0},
        END: members(0, minutes(3), 0, name="etcd-{} had waited"),
    },
    ("debug", "Generations not observed"): {END: {"generations": 0}},
    ("debug", "Node conditions"): {
        DRAINED: members("ready", "cordoned", "ready", name=NODES),
        END: members("no answer", "ready", "ready", name=NODES),
    },
    ("debug", "Exporters"): {
        END: {
            **dict.fromkeys(("kube-state-metrics", "quorate metrics", "quorate alerts rules"), "there"),
            **dict.fromkeys(
                ("kubelet volume stats", "kube-controller-manager", "kube-scheduler", "CSI sidecars"), "missing"
            ),
            "node-exporter": "missing",
        }
    },
}
"""By minute of the incident."""

NEED_AN_EXPORTER: dict[tuple[str, str], Series] = {
    **{(name, "Drills"): {"Restore drill of default/etcd": 1} for name in NAMES},
    ("executive", "Oldest backup"): {"": 40 * 60},
    ("executive", "Slowest restore"): {"": 300},
    ("executive", "Rollouts completed"): {"": 0.75},
    ("executive", "Claims deleted"): {"": 2},
    ("on-call", "Least disk left"): {"": 0.15},
    ("on-call", "Disk left"): {"data-etcd-0": 0.15, "data-etcd-0 inodes": 0.9},
    ("on-call", "Replication lag"): {"etcd-0": 3},
    ("on-call", "--lag-query"): {"etcd-0": 4},
    ("on-call", "Leader"): {"etcd-0": "leader", "etcd-2": "follower", "etcd-10": "follower"},
    ("debug", "Attach and detach, p95 by driver"): {"ebs volume_attach": 19},
    ("debug", "Mount and unmount, p95 by driver"): {"ebs volume_mount": 1.9},
    ("debug", "Failed volume operations"): {"ebs volume_attach": 1},
    ("debug", "Time to attach, by claim"): {"data-etcd-0": 12},
    ("debug", "CSI calls by method and code"): {"ebs Publish OK": 1, "ebs Publish Internal": 1},
    ("debug", "CSI errors"): {"ebs Publish Internal": 1},
    ("debug", "CSI calls, p95 by method"): {"ebs Publish": 9.5},
    ("debug", "Disk IOPS"): {"node-1 sdb reads": 100, "node-2 sdb writes": 200},
    ("debug", "Log fsync, p99"): {"etcd-0": 0.099},
    ("debug", "Leader changes"): {"changes": 2},
    ("debug", "Time to schedule, all pods"): {"5": 1, "+Inf": 1},
    ("debug", "Retries of the StatefulSet controller"): {"retries": 2},
    ("debug", "API errors of the controllers"): {"<error>": 3},
    ("debug", "Node pressure"): {"node-2 cpu": 0.5, "node-2 memory": 0.5, "node-2 io": 0.5},
}
"""At the end, from `incident.MADE_UP`."""
