"""What a change knows of the group of a StatefulSet: the answers of its members, else who leads by labels and locks."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.objects import name_of, spec_of
from quorate.kube.stateful_sets import PODS
from quorate.model.application import Application
from quorate.model.discovery import application_of
from quorate.model.evidence import Evidence
from quorate.model.leaders import NO_LEADERS, Leaders, has_leading_label, leaders_of, lock_holders
from quorate.model.status.group import GroupStatus
from quorate.model.workload import RESOURCES, Workload
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Members

SETS = RESOURCES["StatefulSet"]
READ = (SETS, RESOURCES["Deployment"], PODS, "services", "configmaps")
"""Members may be in other workloads, such as Sentinels, and ConfigMaps tell which software they run."""


@dataclass(frozen=True, slots=True)
class GroupView:
    """The group as it is now.

    leaders      those among the pods of the StatefulSet
    status       None if the members were not queried
    routes       Service -> the IP addresses to which it sends clients, for those that follow the leader
    had_leader   whether an earlier answer in this run named a leader
    application  with its pods in all workloads; None if it was not read
    """

    leaders: Leaders = NO_LEADERS
    status: GroupStatus | None = None
    routes: Mapping[str, set[str]] = field(default_factory=dict)
    had_leader: bool = False
    application: Application | None = None


@dataclass(frozen=True)
class GroupReader:
    """Reads the group of a StatefulSet.

    members   None if they cannot be queried from here
    leaders   used in place of labels and locks: nothing moves those in a simulation
    application   that of the view, if it has just been read. Its members need not be those of a StatefulSet
    """

    writer: ClusterWriter
    members: Members | None = None
    leaders: Leaders | None = None
    application: Application | None = None

    def read(self, view: SetView, *, queries: bool, template: Obj | None = None) -> GroupView:
        """Raises RequestError.

        template   the pod template by which the software is recognised, if not the present one: a bad one may name any image
        """
        listed = partial(self.writer.list_if_allowed, namespace=view.namespace)
        lists = {resource: listed(resource) for resource in (("services",) if self.application else READ)}
        application = self.application or _application(view, lists, template)
        if not queries:
            labelled = self.leaders or leaders_of(view.members, view.pods.values(), lock_holders(listed, view.now))
            return GroupView(labelled, application=application)
        status = GroupStatus(application, self.members.ask([application]) if self.members else {})
        names = {member.name for member in status.leaders if status.is_replicated}
        # No software runs in a simulation that would move labels and Endpoints to a new leader.
        is_simulated = "simulation" in status.sources
        by = "in the simulation" if is_simulated else "according to the members"
        leaders = Leaders(tuple(i for i, name in view.members.items() if name in names), by)
        routes = _routes(lists["services"], listed("endpoints")) if not is_simulated else ()
        return GroupView(leaders, status, dict(routes), application=application)

    def recognise(self, view: SetView) -> Application:
        """Return the application of the StatefulSet, without a query. Raises RequestError."""
        return _application(view, {r: self.writer.list_if_allowed(r, view.namespace) for r in READ}, None)


def _application(view: SetView, lists: Mapping[str, list[Obj]], template: Obj | None) -> Application:
    assert view.obj is not None
    obj = {**view.obj, "spec": {**view.obj["spec"], "template": template or view.obj["spec"]["template"]}}
    sets = [obj, *(other for other in lists[SETS] if name_of(other) != view.name)]
    return application_of(Evidence.of_lists({**lists, SETS: sets}, view.now), obj) or Application([Workload(obj)])


def _routes(services: Sequence[Obj], endpoints: Sequence[Obj]) -> Iterator[tuple[str, set[str]]]:
    """A Service follows the leader if it selects a role label, or has no selector, so that the software writes its Endpoints."""
    selectors = {name_of(service): spec_of(service).get("selector") for service in services}
    following = {name for name, own in selectors.items() if not own or has_leading_label({"metadata": {"labels": own}})}
    for obj in endpoints:
        if name_of(obj) in following:
            yield name_of(obj), {one["ip"] for part in obj.get("subsets") or () for one in part.get("addresses") or ()}
