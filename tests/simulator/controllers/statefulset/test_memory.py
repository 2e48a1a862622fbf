"""What a sync remembers never changes a plan: the stage compares each plan with one that is made without memory."""

from typing import Any

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from quorate.kube.clock import SECOND

SETS, PODS, CLAIMS, REVISIONS = "statefulsets.apps", "pods", "persistentvolumeclaims", "controllerrevisions.apps"
SET = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "uid": "set-uid", "controller": True}
OTHER = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "other", "uid": "other-uid", "controller": True}
EARLIER_POD = {"apiVersion": "v1", "kind": "Pod", "name": "web-1", "uid": "earlier-uid", "controller": True}
TERMINATING = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
OWNERS = [{"ownerReferences": references} for references in ([], [SET], [OTHER], [EARLIER_POD])]
NOTE = {"annotations": {"a": "b"}}


def edits(resource: str, part: str, *changes: Any) -> Any:
    return st.tuples(st.just(resource), st.integers(0, 2), st.just(part), st.sampled_from(changes))


def pod_status(phase: str, ready: str, since: str = "2026-01-01T00:00:00Z") -> Any:
    return {"phase": phase, "conditions": [{"type": "Ready", "status": ready, "lastTransitionTime": since}]}


MOVES = st.one_of(
    edits(PODS, "status", pod_status("Running", "True"), pod_status("Running", "True", "2026-01-01T00:00:14Z")),
    edits(
        PODS, "status", pod_status("Pending", "False"), pod_status("Running", "False"), pod_status("Failed", "False")
    ),
    edits(PODS, "metadata", NOTE, TERMINATING, {"uid": "another-uid"}, *OWNERS),
    edits(PODS, "labels", {"app": "other"}, {"more": "labels"}, {"statefulset.kubernetes.io/pod-name": "wrong"}),
    edits(PODS, "spec", {"nodeName": "node-1"}, {"volumes": []}),
    edits(CLAIMS, "metadata", NOTE, TERMINATING, *OWNERS),
    edits(REVISIONS, "metadata", NOTE, OWNERS[0], {"labels": {}}),
    edits(SETS, "status", {"currentReplicas": 1}, {"currentRevision": "none"}, {"collisionCount": 1}, {"replicas": 9}),
    edits(SETS, "spec", {"replicas": 2}, {"replicas": 4}, {"updateStrategy": {"type": "RollingUpdate"}}),
    edits(SETS, "metadata", NOTE, TERMINATING),
    st.tuples(st.sampled_from([PODS, CLAIMS, REVISIONS]), st.integers(0, 2), st.just("drop"), st.none()),
    st.tuples(st.just(SETS), st.integers(1, 2), st.sampled_from(["image", "generation"]), st.none()),
)


def move(on: Any, resource: str, number: int, part: str, change: Any) -> None:
    objects = on.cache.list(resource)
    if not objects:
        return
    obj = objects[number % len(objects)]
    if part == "drop":
        on.drop(resource, obj["metadata"]["name"])
    elif part == "image":
        on.edit(image=f"app:{number}")
    elif part == "generation":
        move(on, resource, number, "metadata", {"generation": obj["metadata"]["generation"] + 1})
    elif part == "labels":
        on.put(resource, {**obj, "metadata": {**obj["metadata"], "labels": {**obj["metadata"]["labels"], **change}}})
    else:
        on.put(resource, {**obj, part: {**obj.get(part, {}), **change}})


@settings(max_examples=100, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    management=st.sampled_from(["OrderedReady", "Parallel"]),
    retention=st.tuples(*[st.sampled_from(["Retain", "Delete"])] * 2),
    seconds=st.sampled_from([0, 0, 2]),
    moves=st.lists(st.tuples(MOVES, st.integers(0, 3)), min_size=4, max_size=15),
)
def test_plans_do_not_depend_on_what_is_remembered(
    running: Any, management: str, retention: tuple[str, str], seconds: int, moves: list[Any]
) -> None:
    on = running(podManagementPolicy=management, templates=["data"], policy=retention, minReadySeconds=seconds)
    on.number = lambda _: 0  # the revision of a new pod may be gone
    for change, syncs in moves:
        move(on, *change)
        for _ in range(syncs):
            on.step()
            on.now += SECOND


def test_a_sync_after_a_change_that_does_not_matter_repeats_the_last_status(running: Any) -> None:
    on = running(templates=["data"])
    status = on.memory.idle_status
    move(on, PODS, 1, "labels", {"more": "labels"})
    move(on, CLAIMS, 1, "metadata", NOTE)
    on.step()
    assert status is not None
    assert on.memory.idle_status is status
