"""The days of the plan that follow the inventory, with commands for one of its workloads."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.audit.inventory.entries import InventoryEntry
from quorate.audit.report.commands import KubeconfigOptions, for_cluster


@dataclass(frozen=True, slots=True)
class PlanDay:
    """`note`: what the commands leave to a person; "" if nothing."""

    number: int
    title: str
    commands: tuple[str, ...]
    note: str = ""


def further_days(entries: Sequence[InventoryEntry], kubeconfig: KubeconfigOptions) -> list[PlanDay]:
    """Return days 2 to 7; none without workloads. The commands read a cluster, and ask before they change it."""
    if not entries:
        return []
    workload = max(entries, key=_fitness).workload
    where, is_set = f"-n {workload.ref.namespace}", workload.is_stateful_set
    target, container = f"{workload.ref.label} {where}", workload.pod_spec["containers"][0].get("name")
    only_sets = "" if is_set else "quorate does this for StatefulSets only"
    days = (
        (
            "Validate headless Services and the names of claims",
            (f"quorate checklist pre-production {where}", f"quorate claims --all {where}"),
            "",
        ),
        (
            "Instrument readiness and replication lag; create dashboards",
            (f"quorate watch indicators {where}", "quorate watch dashboards grafana/"),
            "replication lag comes from the software's exporter",
        ),
        (
            "Define SLOs and set alerts",
            (
                f"quorate watch init {where} > slos.yaml",
                f"quorate watch test --from-cluster {where} --slo slos.yaml",
                "quorate watch rules --slo slos.yaml > quorate.rules.yaml",
            ),
            "the outages in the drills tell which SLO can be kept",
        ),
        (
            "Write and test runbooks",
            ("quorate playbooks", f"quorate checklist production {where}", f"quorate checklist incident {where}"),
            "",
        ),
        ("Test a restore in a namespace of its own", (f"quorate drill restore {target}",) if is_set else (), only_sets),
        (
            "Make a small update by partition",
            (f'quorate rollout {target} --image "{container}=$IMAGE" --canary',) if is_set else (),
            only_sets or "set $IMAGE to the new image",
        ),
    )
    return [
        PlanDay(number, title, tuple(for_cluster(command, kubeconfig) for command in commands), note)
        for number, (title, commands, note) in enumerate(days, 2)
    ]


def _fitness(entry: InventoryEntry) -> tuple[bool, ...]:
    """Prefer a workload with which all days work."""
    workload = entry.workload
    has_backup = entry.backup is not None and entry.backup.backup is not None
    return workload.is_stateful_set, not workload.operator, has_backup, entry.backup is not None, workload.replicas > 1
