"""The options of `quorate rehearse` that say how large the simulated cluster and the StatefulSets are."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.drills.cluster_options import ClusterOptions

Nodes = Annotated[int | None, Option(help="Nodes of the cluster; by default as many as needed.", metavar="N", min=1)]
Zones = Annotated[int, Option(help="Zones of the cluster.", metavar="N", min=1)]
Cpu = Annotated[
    str, Option(help="CPUs of each node; by default at least 4, and as many as needed.", metavar="QUANTITY")
]
Memory = Annotated[
    str, Option(help="Memory of each node; by default at least 16Gi, and as much as needed.", metavar="QUANTITY")
]
Replicas = Annotated[
    list[str] | None,
    Option(help="Replicas of the StatefulSet, in place of the manifest's (repeatable).", metavar="[NAME=]N"),
]


def cluster_options(
    nodes: int | None, zones: int, cpu: str, memory: str, replicas: Sequence[str] | None
) -> "ClusterOptions":
    """Raises UsageError."""
    from quorate.drills.cluster_options import ClusterOptions

    for option, amount in (("--cpu", cpu), ("--memory", memory)):
        if amount and not _is_quantity(amount):
            raise UsageError(
                f"{option} {amount}: expected a quantity, e.g. {option} {'4' if option == '--cpu' else '16Gi'}"
            )
    return ClusterOptions(nodes, zones, cpu, memory, dict(map(_replicas, replicas or ())))


def _is_quantity(text: str) -> bool:
    from quorate.kube import quantity

    try:
        return quantity.parse(text) > 0
    except ValueError:
        return False


def _replicas(text: str) -> tuple[str, int]:
    name, _, number = text.rpartition("=")
    if not number.isdecimal() or not int(number):
        raise UsageError(f"--replicas {text}: expected a number of members, e.g. --replicas 5 or --replicas kafka=5")
    return name, int(number)
