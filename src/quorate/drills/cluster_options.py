"""What the user says about the cluster of a rehearsal and the number of members, in place of what the manifests say."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.model.workload import is_rehearsed, title_of

ZONES = 3


@dataclass(frozen=True, slots=True)
class ClusterOptions:
    """The cluster, and the size of the StatefulSets.

    nodes         None: as many as needed
    cpu, memory   capacity of each node; "": as much as needed
    replicas      title of a StatefulSet -> its replicas; "" stands for the only one
    """

    nodes: int | None = None
    zones: int = ZONES
    cpu: str = ""
    memory: str = ""
    replicas: Mapping[str, int] = field(default_factory=dict)


DEFAULT_CLUSTER = ClusterOptions()


def with_replicas(manifests: Sequence[Manifest], replicas: Mapping[str, int]) -> list[Manifest]:
    """Return the manifests with these numbers of replicas. Raises RehearsalError if it is not clear of which StatefulSet."""
    titles = [title_of(m.obj) for m in manifests if is_rehearsed(m.obj)]
    if "" in replicas and len(titles) > 1:
        raise RehearsalError(f"--replicas: say of which StatefulSet, e.g. {titles[0]}={replicas['']}")
    unknown = next((name for name in replicas if name and name not in titles), None)
    if unknown is not None and titles:
        raise RehearsalError(f"--replicas: no StatefulSet {unknown} (there are {', '.join(titles)})")
    return [
        replace(m, obj=_scaled(m.obj, replicas.get(title_of(m.obj), replicas.get("")))) if is_rehearsed(m.obj) else m
        for m in manifests
    ]


def _scaled(stateful_set: Obj, replicas: int | None) -> Obj:
    spec = stateful_set.get("spec")
    if replicas is None or not isinstance(spec, dict):  # the API server reports what is wrong
        return stateful_set
    return {**stateful_set, "spec": {**spec, "replicas": replicas}}
