"""The days of the plan that follow the inventory, with commands for one of its workloads."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.audit.inventory.entries import InventoryEntry
from quorate.checks.backups.status import drill_command
from quorate.model.command import TO_FILE, KubeconfigOptions, placeholder, quorate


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
    namespace, is_set = workload.ref.namespace, workload.is_stateful_set
    target, container = workload.ref.argument, workload.pod_spec["containers"][0].get("name")
    only_sets = "" if is_set else "quorate does this for StatefulSets only"
    days = (
        (
            "Validate headless Services and the names of claims",
            (quorate("checklist", "pre-production", n=namespace), quorate("claims", all=True, n=namespace)),
            "",
        ),
        (
            "Instrument readiness and replication lag; create dashboards",
            (quorate("watch", "indicators", n=namespace), quorate("watch", "dashboards", "grafana/")),
            "replication lag comes from the software's exporter",
        ),
        (
            "Define SLOs and set alerts",
            (
                quorate("watch", "init", n=namespace).followed_by(TO_FILE, "slos.yaml"),
                quorate("watch", "test", from_cluster=True, n=namespace).followed_by("--slo", "slos.yaml"),
                quorate("watch", "rules").followed_by("--slo", "slos.yaml", TO_FILE, "quorate.rules.yaml"),
            ),
            "the outages in the drills tell which SLO can be kept",
        ),
        (
            "Write and test runbooks",
            (quorate("playbooks"), *(quorate("checklist", name, n=namespace) for name in ("production", "incident"))),
            "",
        ),
        ("Test a restore in a namespace of its own", (drill_command(workload),) if is_set else (), only_sets),
        (
            "Make a small update by partition",
            (
                quorate("rollout", target, n=namespace).followed_by(
                    "--image", f"{container}={placeholder('image')}", "--canary"
                ),
            )
            if is_set
            else (),
            only_sets or "fill in the new image",
        ),
    )
    return [
        PlanDay(number, title, tuple(str(command.for_cluster(kubeconfig)) for command in commands), note)
        for number, (title, commands, note) in enumerate(days, 2)
    ]


def _fitness(entry: InventoryEntry) -> tuple[bool, ...]:
    """Prefer a workload with which all days work."""
    workload = entry.workload
    has_backup = entry.backup is not None and entry.backup.backup is not None
    return workload.is_stateful_set, not workload.operator, has_backup, entry.backup is not None, workload.replicas > 1
