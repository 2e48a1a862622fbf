"""Whether the data of a pod allows the template that it is to get."""

from collections.abc import Collection, Iterable

from quorate.change.guards import check_versions
from quorate.engine.view import SetView, all_statuses
from quorate.kube import Obj
from quorate.kube.objects import field_at, with_spec
from quorate.kube.stateful_sets import REVISIONS
from quorate.model.upgrades.revisions import Revisions
from quorate.model.upgrades.versions import version_steps
from quorate.model.workload import Workload
from quorate.sources.cluster.writer import ClusterWriter


def read_revisions(writer: ClusterWriter, view: SetView) -> Revisions:
    """Read the pod templates of a StatefulSet. Raises RequestError."""
    assert view.obj is not None
    return Revisions.of(view.obj, view.pods.values(), writer.list_if_allowed(REVISIONS, view.namespace))


def check_steps(revisions: Revisions, pods: Iterable[Obj], template: Obj, ignored: Collection[str]) -> list[str]:
    """Return notes on the version steps of these pods to a template. Raises RefusedError for an unsupported one."""
    new = with_spec(revisions.obj, template=template)
    notes = []
    for pod in pods:
        old = with_spec(revisions.obj, template=revisions.of_pod(pod))
        if any(has_started(pod, step.container) for step in version_steps(Workload(old), Workload(new))):
            notes += check_versions(old, new, ignored)
    return list(dict.fromkeys(notes))


def has_started(pod: Obj, container: str) -> bool:
    """Whether a container of this pod has ever run, so that it may have changed the data."""
    return any(
        status.get("restartCount") or status.get("lastState") or field_at(status, "state").keys() - {"waiting"}
        for status in all_statuses(pod)
        if status["name"] == container
    )
