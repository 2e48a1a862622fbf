"""The application that a watched workload is. Each counts for itself, and Secrets are not looked at."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.model.application import Application
from quorate.model.replication import members_needed
from quorate.model.workload import Workload, namespace_of, with_template
from quorate.monitoring.slo.objective import Needs


def application_alone(obj: Obj, config_maps: Iterable[Obj] = (), pods: Iterable[Obj] = ()) -> Application:
    """Return the application of a StatefulSet or Deployment. One of the pods stands for a template that was not read."""
    obj = with_template(obj, pods)
    return Application([Workload(obj, config_maps_of(obj, config_maps))])


def stand_in(kind: str, namespace: str, name: str, replicas: int) -> Obj:
    """Return an object for an owner that was not read, such as an operator. Only a Deployment's pods have no stable names."""
    kind = "Deployment" if kind == "Deployment" else "StatefulSet"
    return {"kind": kind, "metadata": {"name": name, "namespace": namespace}, "spec": {"replicas": replicas}}


def config_maps_of(obj: Obj, config_maps: Iterable[Obj]) -> tuple[Obj, ...]:
    """Return those that the workload's pods use."""
    used = {(namespace_of(obj), name) for name in Workload(obj).config_map_names}
    return tuple(c for c in config_maps if (namespace_of(c), c["metadata"].get("name")) in used)


def needs_of(application: Application) -> Needs:
    """Return which of the two indicators of an objective fits it; with fewer than two members, which will when it grows."""
    members = application.replicas if application.replicas > 1 else 3
    return "one" if members_needed(application.workloads[0], members) == 1 else "majority"
