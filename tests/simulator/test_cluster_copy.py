"""A world made of a live cluster's objects."""

from functools import partial
from typing import Any

from tests.change.cluster import NAME, NAMESPACE, copied_lists, world_with_set

from quorate.change import resize
from quorate.change.trial import rehearse_change
from quorate.engine.steps import Done
from quorate.model.evidence import Evidence
from quorate.simulator.cluster_copy import copy_cluster


def as_before_1_34(obj: dict[str, Any]) -> dict[str, Any]:
    """Return a set or a revision as older API servers write its template."""
    inside = obj["spec"] if "spec" in obj else obj["data"]["spec"]
    template = {**inside["template"], "metadata": {"creationTimestamp": None, **inside["template"]["metadata"]}}
    if "spec" in obj:
        return {**obj, "spec": {**inside, "template": template}}
    return {**obj, "data": {"spec": {"template": template}}}


def test_templates_of_older_servers_are_those_of_their_pods() -> None:
    live = world_with_set()
    objects = copied_lists(live)
    for resource in ("statefulsets.apps", "controllerrevisions.apps"):
        objects[resource] = [as_before_1_34(obj) for obj in objects[resource]]
    world = copy_cluster(Evidence.of_lists(objects, live.now))
    begin = partial(resize.begin, sizes={"data": "2Gi"}, fields={})
    rehearsal = rehearse_change(world, NAMESPACE, NAME, begin, resize.MACHINE)
    assert isinstance(rehearsal.result, Done), rehearsal.result
    assert rehearsal.restarted == ()
