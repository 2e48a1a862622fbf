"""Resizing a StatefulSet: whatever interrupts it, no pod restarts, no claim is lost, and it can be resumed or aborted."""

from collections.abc import Callable
from dataclasses import asdict
from functools import partial
from typing import Any

import pytest
from tests.change.cluster import (
    NAME,
    NAMESPACE,
    KilledError,
    Writer,
    go_on,
    identities,
    killed_after_each_write,
    send,
    start,
    view,
    world_with_set,
)
from tests.change.group import Group, fails

from quorate.change import resize
from quorate.change.guards import EBS, check_repository, check_set, choose_sizes, notes_on_driver, notes_on_nodes
from quorate.change.move import Move
from quorate.change.trial import Members
from quorate.engine.runner import Event, run
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.kube.claims import STORAGE_PROVISIONER
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.external_owners import LAST_APPLIED
from quorate.model.fix import Create, Delete
from quorate.simulator.world import World
from quorate.sources.cluster.connection import RequestError

STATEFULSETS, CLAIMS = "statefulsets.apps", "persistentvolumeclaims"
LARGER = partial(resize.begin, sizes={"data": "2Gi"}, fields={})
DELETING = {"whenDeleted": "Delete", "whenScaled": "Delete"}


@pytest.fixture(scope="module")
def settled() -> bytes:
    """A world whose claims belong to the set, the most dangerous case."""
    return world_with_set(persistentVolumeClaimRetentionPolicy=DELETING).to_bytes()


def world_of(raw: bytes) -> World:
    from quorate.simulator.world import world_from_bytes

    return world_from_bytes(raw)


def spec_of(world: World) -> dict[str, Any]:
    obj = world.get(STATEFULSETS, NAMESPACE, NAME)
    assert obj is not None
    return obj["spec"]  # type: ignore[no-any-return]


def template_size(world: World) -> str:
    return str(spec_of(world)["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"])


def check_untouched(world: World, pods: dict[str, str], claims: dict[str, str]) -> None:
    """The pods and claims are the same, and the set rules them as before."""
    world.run_for(2 * MINUTE)
    assert identities(world, "pods") == pods
    assert identities(world, CLAIMS) == claims
    assert spec_of(world)["persistentVolumeClaimRetentionPolicy"] == DELETING
    assert spec_of(world)["updateStrategy"] == {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}
    assert list(identities(world, "configmaps")) == ["kube-root-ca.crt"]
    status = world.get(STATEFULSETS, NAMESPACE, NAME)["status"]  # type: ignore[index]
    assert status["readyReplicas"] == 3
    assert status["currentRevision"] == status["updateRevision"]


def test_volumes_and_template_grow_without_a_restart(settled: bytes) -> None:
    world = world_of(settled)
    pods, claims = identities(world, "pods"), identities(world, CLAIMS)
    result = start(world, LARGER, resize.MACHINE)
    assert result.summary == "statefulset/db has 2Gi in data"
    assert result.notes[0].startswith("update the manifest of statefulset/db too (2Gi in data)")
    assert template_size(world) == "2Gi"
    assert {c["status"]["capacity"]["storage"] for c in world.reader.list(CLAIMS, NAMESPACE)} == {"2Gi"}
    check_untouched(world, pods, claims)
    managers = {m["manager"] for m in world.get(STATEFULSETS, NAMESPACE, NAME)["metadata"]["managedFields"]}  # type: ignore[index]
    assert managers == {"kubectl", "kube-controller-manager"}


def test_a_killed_process_can_be_followed_by_another_after_each_write(settled: bytes) -> None:
    before = world_of(settled)
    pods, claims = identities(before, "pods"), identities(before, CLAIMS)
    worlds = killed_after_each_write(settled, LARGER, resize.MACHINE)
    assert len(worlds) >= 9
    for number, raw in enumerate(worlds):
        for end, size in (("resume", "2Gi"), ("abort", "1Gi")):
            world = world_of(raw)
            world.run_for(MINUTE)
            if end == "abort":
                send(world, resize.abort)
            assert isinstance(go_on(world, resize.MACHINE), Done), (number, end)
            check_untouched(world, pods, claims)
            assert template_size(world) == size


STRATEGIES = {
    "plain": {"type": "RollingUpdate"},
    "on-delete": {"type": "OnDelete"},
    "partition": {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}},
}
REPLACEMENTS = {
    "expand": LARGER,
    "add-claim": partial(LARGER, sizes={}, added=[{"name": "wal", "size": "1Gi", "path": "/wal", "container": "db"}]),
    "move": partial(LARGER, sizes={"data": "512Mi"}, move=asdict(Move(sizes={"data": "512Mi"}))),
}


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize("change", REPLACEMENTS)
@pytest.mark.parametrize("end", ["resume", "abort"])
def test_the_update_strategy_is_afterwards_exactly_as_before(strategy: str, change: str, end: str) -> None:
    class KilledAfterRecreation(Writer):
        def after_write(self, do: Any) -> None:
            if isinstance(do, Create) and do.ref.kind == "StatefulSet":
                raise KilledError

    world = world_with_set(replicas=2, updateStrategy=STRATEGIES[strategy])
    before = spec_of(world)["updateStrategy"]
    check_set(view(world))
    with pytest.raises(KilledError):
        start(world, REPLACEMENTS[change], resize.MACHINE, KilledAfterRecreation(world))
    if end == "abort":
        send(world, resize.abort)
    result = go_on(world, resize.MACHINE)
    assert isinstance(result, Done), result
    assert spec_of(world)["updateStrategy"] == before


def test_pods_with_an_older_template_under_on_delete_do_not_prevent_an_expansion() -> None:
    world = world_with_set(updateStrategy={"type": "OnDelete"})
    world.client().patch(STATEFULSETS, NAMESPACE, NAME, {"spec": {"template": {"metadata": {"labels": {"v": "2"}}}}})
    world.run_for(MINUTE)
    pods = identities(world, "pods")
    with pytest.raises(RefusedError, match="older template"):
        check_set(view(world))
    check_set(view(world), restarts=False)
    assert isinstance(start(world, LARGER, resize.MACHINE), Done)
    assert identities(world, "pods") == pods


def test_a_set_that_somebody_creates_again_with_its_old_size_is_replaced_again_but_not_forever(settled: bytes) -> None:
    world = world_of(settled)
    pods, claims = identities(world, "pods"), identities(world, CLAIMS)
    old = {k: v for k, v in world.get(STATEFULSETS, NAMESPACE, NAME).items() if k != "status"}  # type: ignore[union-attr]
    old["metadata"] = {"name": NAME, "namespace": NAMESPACE}
    old["spec"] = {
        **old["spec"],
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"},
    }

    class GitOps(Writer):
        def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Any:
            answer = super().send(do, uid, version, dry_run)
            if type(do).__name__ == "Delete" and do.ref.kind == "StatefulSet":
                self.wait(MINUTE)
                world.client(manager="argocd-controller").create(STATEFULSETS, old)
            return answer

    result = start(world, LARGER, resize.MACHINE, GitOps(world))
    assert isinstance(result, Stop)
    assert "change them at the source first" in result.reason
    world.run_for(MINUTE)
    assert identities(world, "pods") == pods
    assert identities(world, CLAIMS) == claims


def test_the_set_of_an_operator_is_refused_with_the_command_that_changes_its_custom_resource(settled: bytes) -> None:
    world = world_of(settled)
    owner = {"apiVersion": "example.com/v1", "kind": "Database", "name": "main", "uid": "1", "controller": True}
    world.client(manager="operator").patch(STATEFULSETS, NAMESPACE, NAME, {"metadata": {"ownerReferences": [owner]}})
    with pytest.raises(RefusedError, match=r"kubectl edit database\.example\.com/main -n shop"):
        check_set(view(world))


class RefusingWriter(Writer):
    """A server that refuses to create StatefulSets, for a while or for good."""

    times = 0

    def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Any:
        if type(do).__name__ == "Create" and do.ref.kind == "StatefulSet" and self.times:
            self.times -= 1
            raise RequestError("admission webhook denied the request", 403)
        return super().send(do, uid, version, dry_run)


def test_a_set_that_the_server_would_not_accept_is_not_deleted(settled: bytes) -> None:
    world = world_of(settled)
    writer = RefusingWriter(world)
    writer.times = 10**6
    before = identities(world, STATEFULSETS)
    assert start(world, LARGER, resize.MACHINE, writer) == Stop("admission webhook denied the request")
    assert identities(world, STATEFULSETS) == before


def test_a_refusal_after_the_deletion_is_overcome(settled: bytes) -> None:
    world = world_of(settled)
    pods, claims = identities(world, "pods"), identities(world, CLAIMS)

    class Late(RefusingWriter):
        def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Any:
            answer = super().send(do, uid, version, dry_run)
            if type(do).__name__ == "Delete" and do.ref.kind == "StatefulSet":
                self.times = 20
            return answer

    assert isinstance(start(world, LARGER, resize.MACHINE, Late(world)), Done)
    check_untouched(world, pods, claims)


def test_an_interrupt_waits_until_the_set_exists_again(settled: bytes) -> None:
    world = world_of(settled)

    class Interrupted(Writer):
        def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Any:
            answer = super().send(do, uid, version, dry_run)
            if type(do).__name__ == "Delete" and do.ref.kind == "StatefulSet":
                raise KeyboardInterrupt
            return answer

    with pytest.raises(KeyboardInterrupt):
        start(world, LARGER, resize.MACHINE, Interrupted(world))
    assert template_size(world) == "2Gi"
    assert isinstance(go_on(world, resize.MACHINE), Done)


class Meanwhile(Writer):
    """Somebody else acts as soon as the set has been deleted."""

    def __init__(self, world: World, act: Callable[[], Any]) -> None:
        super().__init__(world)
        self.act = act

    def after_write(self, do: Any) -> None:
        if isinstance(do, Delete) and do.ref.kind == "StatefulSet":
            while self.world.get(STATEFULSETS, NAMESPACE, NAME) is not None:
                self.wait(SECOND // 10)
            self.act()


def test_the_set_is_created_again_although_the_record_has_gone(settled: bytes) -> None:
    world = world_of(settled)
    pods, claims = identities(world, "pods"), identities(world, CLAIMS)
    client = world.client()
    writer = Meanwhile(world, lambda: client.delete("configmaps", NAMESPACE, f"quorate-change-{NAME}"))
    assert isinstance(start(world, LARGER, resize.MACHINE, writer), Done)
    check_untouched(world, pods, claims)


def test_a_set_that_git_creates_without_replicas_keeps_its_members(settled: bytes) -> None:
    world = world_of(settled)
    pods, claims = identities(world, "pods"), identities(world, CLAIMS)
    spec = {k: v for k, v in spec_of(world).items() if k != "replicas"}
    manifest = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": NAME, "namespace": NAMESPACE},
        "spec": spec,
    }
    writer = Meanwhile(world, lambda: world.client().create(STATEFULSETS, manifest))
    assert isinstance(start(world, LARGER, resize.MACHINE, writer), Stop)
    world.run_for(MINUTE)
    assert (identities(world, "pods"), identities(world, CLAIMS)) == (pods, claims)


def test_a_closed_terminal_does_not_leave_the_pods_without_their_set(settled: bytes) -> None:
    world = world_of(settled)
    send(world, LARGER)

    def show(event: Event) -> None:
        if event.text.startswith("delete"):
            raise BrokenPipeError

    with pytest.raises(KeyboardInterrupt):
        run(resize.decide, Writer(world), NAMESPACE, NAME, show)
    assert template_size(world) == "2Gi"


def test_a_set_that_somebody_deletes_stays_deleted(settled: bytes) -> None:
    world = world_of(settled)
    send(world, LARGER)
    world.client().delete(STATEFULSETS, NAMESPACE, NAME)
    result = go_on(world, resize.MACHINE)
    assert isinstance(result, Stop)
    assert "another client deleted it" in result.reason
    assert world.get(STATEFULSETS, NAMESPACE, NAME) is None


def test_a_write_that_was_not_planned_is_not_sent(settled: bytes) -> None:
    world = world_of(settled)
    send(world, LARGER)
    result = run(resize.decide, Writer(world), NAMESPACE, NAME, lambda _: None, planned={resize.decide(view(world)).id})
    assert isinstance(result, Stop)
    assert "not in the plan: expand PVC data-db-1 to 2Gi" in result.reason


def test_small_claims_grow_although_the_template_has_the_size_already() -> None:
    world = world_with_set(replicas=1)
    claim = {"metadata": {"name": "data"}, "spec": {**spec_of(world)["volumeClaimTemplates"][0]["spec"]}}
    claim["spec"]["resources"] = {"requests": {"storage": "2Gi"}}
    spec = {**spec_of(world), "volumeClaimTemplates": [claim]}
    world.client().delete(STATEFULSETS, NAMESPACE, NAME)
    world.run_for(MINUTE)
    manifest = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": NAME, "namespace": NAMESPACE},
        "spec": spec,
    }
    world.client().create(STATEFULSETS, manifest)
    world.run_for(MINUTE)
    assert start(world, LARGER, resize.MACHINE).summary == "statefulset/db has 2Gi in data"
    assert [c["status"]["capacity"]["storage"] for c in world.reader.list(CLAIMS, NAMESPACE)] == ["2Gi"]


def test_a_repository_that_would_take_members_away_is_refused(settled: bytes) -> None:
    world = world_of(settled)
    mark = {"argocd.argoproj.io/tracking-id": "x", LAST_APPLIED: '{"spec": {"template": {}}}'}
    world.client().patch(STATEFULSETS, NAMESPACE, NAME, {"metadata": {"annotations": mark}})
    seen = view(world)
    assert seen.obj is not None
    with pytest.raises(RefusedError, match="Commit `replicas: 3`"):
        check_repository(seen, seen.obj)
    fewer = {"metadata": {"annotations": {LAST_APPLIED: '{"spec": {"replicas": 2}}'}}}
    with pytest.raises(RefusedError, match="has `replicas: 2`"):
        check_repository(seen, world.client().patch(STATEFULSETS, NAMESPACE, NAME, fewer))


def test_a_claim_that_still_grows_gets_no_other_size_and_an_abort_names_it(settled: bytes) -> None:
    world = world_of(settled)
    send(world, LARGER)
    world.client().patch(CLAIMS, NAMESPACE, "data-db-2", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})
    seen = view(world)
    assert choose_sizes(seen, seen.obj or {}, ["2Gi"]) == {"data": "2Gi"}
    with pytest.raises(RefusedError, match="data-db-2 is still expanding to 2Gi"):
        choose_sizes(seen, seen.obj or {}, ["3Gi"])
    send(world, resize.abort)
    assert "data-db-2 is not expanded yet" in go_on(world, resize.MACHINE).notes[1]


def test_the_plan_names_a_cordoned_node_and_the_limit_of_the_provider(settled: bytes) -> None:
    world = world_of(settled)
    seen = view(world)
    assert not [
        *notes_on_nodes(seen, world.reader.list("nodes")),
        *notes_on_driver(seen, seen.obj or {}, {"data": "2Gi"}),
    ]
    world.client().patch("nodes", "", seen.pods[1]["spec"]["nodeName"], {"spec": {"unschedulable": True}})
    world.client().patch(CLAIMS, NAMESPACE, "data-db-0", {"metadata": {"annotations": {STORAGE_PROVISIONER: EBS[0]}}})
    seen = view(world)
    assert any(note.startswith("db-1 runs on") for note in notes_on_nodes(seen, world.reader.list("nodes")))
    assert "four modifications of a volume in 24 hours" in next(notes_on_driver(seen, seen.obj or {}, {"data": "2Gi"}))


WAL = {"name": "wal", "size": "1Gi", "path": "/wal", "container": "db"}


def mounts(world: World) -> list[int]:
    """Return how many volumes each member mounts."""
    return [len(p["spec"]["containers"][0]["volumeMounts"]) for p in world.reader.list("pods", NAMESPACE)]


def test_members_get_a_further_volume_one_by_one_the_lowest_first(settled: bytes) -> None:
    world = world_of(settled)
    members, claims = Members(world, view(world)), identities(world, CLAIMS)
    begin = partial(resize.begin, sizes={}, fields={}, added=[WAL])
    assert start(world, begin, resize.MACHINE).summary == "statefulset/db has 1Gi in wal, mounted in db at /wal"
    assert (list(members.restarted), members.away, mounts(world)) == (["db-0", "db-1", "db-2"], 1, [2, 2, 2])
    assert claims.items() <= identities(world, CLAIMS).items()


def test_a_member_that_is_lost_while_others_wait_for_a_volume_comes_back_with_an_abort(settled: bytes) -> None:
    world = world_of(settled)

    class Losing(Writer):
        def after_write(self, do: Any) -> None:
            if isinstance(do, Delete) and do.ref.name == "db-0":
                self.world.client().delete("pods", NAMESPACE, "db-2")

    result = start(world, partial(resize.begin, sizes={}, fields={}, added=[WAL]), resize.MACHINE, Losing(world))
    assert isinstance(result, Stop)
    assert "db-2 cannot be recreated until db-1 is restarted" in result.reason
    assert "kubectl delete" not in result.reason
    send(world, resize.abort)
    assert isinstance(go_on(world, resize.MACHINE), Done)
    assert mounts(world) == [1, 1, 1]
    assert list(identities(world, "configmaps")) == ["kube-root-ca.crt"]


def test_an_abort_restarts_members_only_when_the_group_can_do_without_them() -> None:
    group = Group(leaders=["db-2"])
    group.after["restart db-0"] = lambda: group.false.update({"db-2": fails("timeout")})
    begin = partial(resize.begin, sizes={}, fields={}, added=[WAL], queries=True)
    assert isinstance(group.run(begin, resize.MACHINE), Stop)
    pods = identities(group.world, "pods")
    assert "can do without db-0" in group.run(resize.abort, resize.MACHINE).reason
    assert identities(group.world, "pods") == pods
    group.false.clear()
    assert isinstance(group.run(None, resize.MACHINE), Done)
    assert mounts(group.world) == [1, 1, 1]


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize("replicas", [1, 2])
def test_an_abort_brings_back_a_pod_whose_added_volume_is_never_provisioned(strategy: str, replicas: int) -> None:
    world = world_with_set(replicas=replicas, updateStrategy=STRATEGIES[strategy])
    world.inject("provisioner-failing")
    assert "ProvisioningFailed" in start(world, REPLACEMENTS["add-claim"], resize.MACHINE).reason
    assert isinstance(start(world, resize.abort, resize.MACHINE), Done)
    assert mounts(world) == [1] * replicas


def test_sizes_are_compared_as_the_server_writes_them(settled: bytes) -> None:
    seen = view(world_of(settled))
    assert seen.obj is not None
    assert choose_sizes(seen, seen.obj, ["2048Mi"]) == {"data": "2Gi"}
