"""What controllers declare to save work is true: `Watch.only_with`, `Watch.but` and `Index.reads`."""

import pytest
from trace_scenario import BUSY
from world_play import NAMESPACE, Play

from quorate.kube.clock import SECOND
from quorate.kube.indexer import COMMON_INDEXES, POD_INDEXES, Indexer
from quorate.simulator.apiserver.store.store import Change
from quorate.simulator.runtime.controller import Controller
from quorate.simulator.runtime.plan import Obj

History = tuple[list[Controller], list[Change]]

LABELS = {"app": "stray"}
OWNER = {"apiVersion": "v1", "kind": "Pod", "name": "gone", "uid": "gone"}
SPEC = {"containers": [{"name": "main", "image": "app:1"}]}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": SPEC}
JOB = {"template": {"spec": {**SPEC, "restartPolicy": "Never"}}}
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
MORE: list[tuple[str, Obj]] = [
    ("pods", SPEC),
    ("replicationcontrollers", {"template": TEMPLATE}),
    ("daemonsets.apps", {"selector": {"matchLabels": LABELS}, "template": TEMPLATE}),
    ("jobs.batch", JOB),
    ("cronjobs.batch", {"schedule": "* * * * *", "jobTemplate": {"spec": JOB}}),
    ("resourcequotas", {"hard": {"pods": "100"}}),
    ("persistentvolumeclaims", {**CLAIM, "volumeAttributesClassName": "fast"}),
]
"""The specs of objects that the scenario lacks."""


@pytest.fixture(scope="module")
def history() -> History:
    """The controllers of a busy world, and all its commits."""
    play = Play(BUSY._replace(lag=0), watched=False)
    world = play.world
    changes = [
        Change(0, resource, "ADDED", None, obj)
        for resource in world.store.objects.resources()
        for obj in world.reader.list(resource)
    ]
    world.subscribe(changes.append)
    for resource, spec in MORE:
        play.user.create(
            resource, {"metadata": {"name": "stray", "namespace": NAMESPACE, "labels": LABELS}, "spec": spec}
        )
    world.run_for(10 * SECOND)
    for resource, _ in MORE:
        play.user.delete(resource, NAMESPACE, "stray", propagation="Background")
    play.play(BUSY.moves)
    return [runner.controller for runner in world.manager.runners.values()], changes


def test_a_watch_has_no_keys_without_the_objects_that_it_needs(history: History) -> None:
    controllers, changes = history
    wrong = set()
    for controller in controllers:
        for watch in (watch for watch in controller.watches if watch.only_with):
            cache = Indexer()
            for index in (index for other in controllers for index in other.indexes):
                cache.add_index(index.resource, index.name, index.values)
            for view in controller.views:
                cache.add_view(view)
            for change in changes:
                if change.resource not in (watch.only_with, "events", "leases.coordination.k8s.io"):
                    new = None if change.type == "DELETED" else change.new
                    cache.apply(change.resource, change.old, new, change.revision)
                    if watch.resource in (change.resource, "*") and list(watch.keys(cache, change.old, new)):
                        wrong.add((controller.name, watch.resource))
    assert not wrong


def test_a_watch_has_no_keys_for_the_resource_that_it_leaves_out(history: History) -> None:
    controllers, changes = history
    for watch in (watch for controller in controllers for watch in controller.watches if watch.but):
        left_out = [change for change in changes if change.resource == watch.but]
        assert watch.resource == "*" and left_out
        for change in left_out:
            owned = {**change.new, "metadata": {**change.new["metadata"], "ownerReferences": [OWNER]}}
            assert not list(watch.keys(Indexer(), change.old, owned)) and not list(watch.keys(Indexer(), owned, None))


def only(obj: Obj, path: tuple[str, ...]) -> Obj:
    """Return the object without anything but its name, its namespace and the part at this path."""
    left: Obj = {"metadata": {key: obj["metadata"][key] for key in ("name", "namespace") if key in obj["metadata"]}}
    part = obj.get(path[0]) or {}
    left[path[0]] = left.get(path[0], {}) | {key: part[key] for key in path[1:] or part if key in part}
    return left


def test_an_index_reads_only_the_part_that_it_names(history: History) -> None:
    controllers, changes = history
    definitions = [("pods", *definition) for definition in (*COMMON_INDEXES.values(), *POD_INDEXES.values())]
    definitions += [
        (i.resource, i.values, i.reads) for controller in controllers for i in controller.indexes if i.reads
    ]
    for resource, values, reads in definitions:
        assert len(reads) <= 2
        for obj in (change.new for change in changes if change.resource == resource):
            assert list(values(only(obj, reads))) == list(values(obj)), (resource, reads)
