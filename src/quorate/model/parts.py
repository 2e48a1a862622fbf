"""A running workload as a part of its application. Secrets are not read."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.model.application import Application
from quorate.model.discovery import Namespace
from quorate.model.evidence import Evidence
from quorate.model.replication import members_needed
from quorate.model.workload import Workload, namespace_of, with_template

MAX_JOINED = 32
"""In a larger application each StatefulSet is judged alone: otherwise every pod change would affect all of them."""


@dataclass(frozen=True, slots=True)
class Part:
    """A workload in its application, by their specs alone. The caller knows which members are up."""

    application: Application
    workload: Workload

    @property
    def others(self) -> list[Workload]:
        """The StatefulSets whose members can stand in for its own. None can for a primary without failover."""
        application, is_first = self.application, self.workload is self.application.workloads[0]
        return [] if is_first and application.leader else [w for w in application.workloads if w is not self.workload]

    def needed(self, members: int, up: Collection[str] | None = None) -> int:
        """Return how many of `members` must be ready while the pods `up` of the others are. None: it is judged alone."""
        if up is None or not self.others:
            return members_needed(self.workload, members)
        return min(members, self.application.needed_in(self.workload, up))


def parts_in(namespace: str, lists: Mapping[str, Iterable[Obj]]) -> dict[str, Part]:
    """Return the StatefulSets that have members, by name. `lists` has them, their Services and their ConfigMaps by resource."""
    applications = Namespace(Evidence.of_lists(lists, 0, kind="manifests"), namespace).applications
    return {
        w.name: Part(one if len(one.workloads) <= MAX_JOINED else Application([w]), w)
        for one in applications
        for w in one.workloads
    }


def part_alone(obj: Obj, config_maps: Iterable[Obj] = (), pods: Iterable[Obj] = ()) -> Part:
    """Return a StatefulSet or Deployment as an application of its own. A pod replaces a template that was not read."""
    obj = with_template(obj, pods)
    workload = Workload(obj, config_maps_of(obj, config_maps))
    return Part(Application([workload]), workload)


def stand_in(kind: str, namespace: str, name: str, replicas: int) -> Obj:
    """Return an object for an owner that was not read, such as an operator. Only a Deployment's pods have no stable names."""
    kind = "Deployment" if kind == "Deployment" else "StatefulSet"
    return {"kind": kind, "metadata": {"name": name, "namespace": namespace}, "spec": {"replicas": replicas}}


def config_maps_of(obj: Obj, config_maps: Iterable[Obj]) -> tuple[Obj, ...]:
    """Return those that the workload's pods use."""
    used = {(namespace_of(obj), name) for name in Workload(obj).config_map_names}
    return tuple(c for c in config_maps if (namespace_of(c), c["metadata"].get("name")) in used)
