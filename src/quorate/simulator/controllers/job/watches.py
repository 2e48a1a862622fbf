"""Watches of the Job controller and of the controller for orphaned pods."""

from collections.abc import Iterable
from functools import partial

from quorate.kube import Obj, selectors
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector
from quorate.simulator.controllers.adoption import concerned_keys, owner_of
from quorate.simulator.controllers.job.names import JOBS, PODS, finished, is_tracked
from quorate.simulator.controllers.selecting import Selectors, selecting_keys
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import Key


class JobSelectors(Selectors):
    """The selectors of Jobs."""

    resources: tuple[str, ...] = (JOBS,)

    def selector_of(self, obj: Obj) -> Selector:
        return selectors.selector(obj["spec"].get("selector"))


_selecting_jobs = partial(selecting_keys, JobSelectors)


def of_pod(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return concerned_keys(reader, old, new, JOBS, "Job", _selecting_jobs)


def orphan_pod(reader: Reader, _: Obj | None, new: Obj | None) -> Iterable[Key]:
    """A tracked pod that no Job will count: an orphan, or a terminating pod of a deleted or finished Job."""
    if new is None or not is_tracked(new):
        return ()
    if controller_of(new) is not None:
        if not is_terminating(new):
            return ()
        job = owner_of(reader, new, JOBS, "Job")
        if job is not None and finished(job) is None:
            return ()
    return (key_of(new),)


def uncounted_pods(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The tracked pods of a deleted or finished Job."""
    job = new or old
    if job is None or (new is not None and finished(new) is None):
        return ()
    pods = reader.indexed(PODS, "owner", job["metadata"]["uid"])
    return [key_of(p) for p in pods if is_tracked(p)]


WATCHES = (Watch(JOBS, own_key), Watch(PODS, of_pod))
ORPHAN_WATCHES = (Watch(PODS, orphan_pod), Watch(JOBS, uncounted_pods))
