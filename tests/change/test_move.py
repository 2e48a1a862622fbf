"""Moving members to new volumes: whatever interrupts it, no member starts without its writes, and the way back is open."""

import pickle
from collections.abc import Callable
from dataclasses import asdict
from functools import cache, partial
from typing import Any

import pytest
from tests.change.cluster import (
    NAME,
    NAMESPACE,
    Writer,
    go_on,
    identities,
    send,
    start,
    statefulset,
    view,
    world_with_set,
)
from tests.change.disks import Disks
from tests.change.group import Group, fails, reports

from quorate.change import resize
from quorate.change.copy_jobs import PURPOSE
from quorate.change.move import Move
from quorate.change.rebind import HELD, RESYNC, manifest_of_claim, until_bound
from quorate.change.trial import begin_and_run, hold
from quorate.diagnose.api import DiagnosisRequest, Target, diagnose_world
from quorate.engine.steps import Begin, Do, Done, Stop, Wait
from quorate.kube.claims import affinity_expressions, storage_class_name
from quorate.kube.clock import MINUTE
from quorate.kube.objects import name_of, with_metadata
from quorate.model.fix import Create
from quorate.model.storage.claim_usage import KEPT
from quorate.simulator.nodes.csi.driver import FAULT

Obj = dict[str, Any]
CLAIMS, VOLUMES = "persistentvolumeclaims", "persistentvolumes"
FAST = "topology-aware"
DELETING = {"whenDeleted": "Delete", "whenScaled": "Delete"}


def moving(to: str = FAST, size: str = "", settings: Obj | None = None, **fields: Any) -> Begin:
    sizes = {"data": size} if size else {}
    move = asdict(Move({"data": to}, sizes, **fields))
    return partial(resize.begin, sizes=sizes, fields={"data.storageClassName": to}, move=move, **settings or {})


def aborting(**of_move: Any) -> Begin:
    return partial(resize.go_on, aborting=True, of_move=of_move)


@cache
def _settled(replicas: int) -> bytes:
    return pickle.dumps(Disks(world_with_set(replicas=replicas, persistentVolumeClaimRetentionPolicy=DELETING)))


def settled(replicas: int = 2) -> Disks:
    """Return a set whose PVCs belong to it, and whose volumes are deleted with them: the most dangerous case."""
    return pickle.loads(_settled(replicas))


def volumes_of(disks: Disks) -> dict[str, str]:
    return {name: disks.volume_of(name) for name in identities(disks.world, CLAIMS)}


def check_ended(disks: Disks, storage_class: str, size: str = "1Gi") -> None:
    """All members run with all their writes, on volumes that are as the template says, and nothing of the change is left."""
    world = disks.world
    world.run_for(MINUTE)
    seen = view(world)
    assert (disks.faults, seen.unready(seen.members), seen.record, seen.other_pods) == ([], [], None, ())
    assert not world.reader.list("jobs.batch", NAMESPACE)
    assert not any(pod["metadata"].get("finalizers") for pod in seen.pods.values())
    assert sorted(seen.claims) == [f"data-{pod}" for pod in seen.members.values()]
    for claim in (*seen.claims.values(), seen.obj["spec"]["volumeClaimTemplates"][0]):
        assert claim["spec"].get("storageClassName", "standard") == storage_class
        assert claim["spec"]["resources"]["requests"]["storage"] == size
    for claim in seen.claims.values():
        volume = world.get(VOLUMES, "", claim["spec"]["volumeName"])
        assert volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
        assert KEPT not in volume["metadata"]["annotations"]
        assert claim["metadata"]["labels"] == {"app": NAME}
        assert claim["metadata"]["ownerReferences"][0]["uid"] == seen.obj["metadata"]["uid"]


def check_kept(disks: Disks, volumes: dict[str, str]) -> None:
    for name in volumes.values():
        volume = disks.world.get(VOLUMES, "", name)
        assert (volume["status"]["phase"], volume["spec"]["persistentVolumeReclaimPolicy"]) == ("Released", "Retain")
        assert KEPT in volume["metadata"]["annotations"]
        assert disks.data[name] > 0


def killed_after_each_write(disks: Disks, begin: Begin) -> list[bytes]:
    left = []

    class Recorder(Writer):
        def after_write(self, do: Any) -> None:
            left.append(pickle.dumps(disks))

    assert isinstance(start(disks.world, begin, resize.MACHINE, Recorder(disks.world)), Done)
    return left[:-1]


def run_until(disks: Disks, begin: Begin, text: str, act: Callable[[], Any]) -> Any:
    """Run the change, and act once after the step whose summary begins with this text."""
    waiting = [act]

    def show(event: Any) -> None:
        if waiting and event.text.startswith(text):
            waiting.pop()()

    result = begin_and_run(Writer(disks.world), view(disks.world), begin, resize.MACHINE, show)
    assert not waiting
    return result


@pytest.mark.parametrize("verb", ["resume", "abort"])
def test_killed_after_any_write_it_is_resumed_or_aborted(verb: str) -> None:
    before = volumes_of(settled())
    left = killed_after_each_write(settled(), moving(size="500Mi"))
    assert len(left) > 40
    for number, raw in enumerate(left):
        disks = pickle.loads(raw)
        disks.world.run_for(number % 2 * 2 * MINUTE)  # The controllers go on, or have had no time to.
        if verb == "abort":
            send(disks.world, resize.abort)
        assert isinstance(go_on(disks.world, resize.MACHINE), Done)
        assert disks.most_stopped <= 1
        if verb == "abort":
            check_ended(disks, "standard")
            assert volumes_of(disks) == before
        else:
            check_ended(disks, FAST, "500Mi")
            check_kept(disks, before)


def test_an_abort_that_is_killed_after_any_write_is_resumed() -> None:
    disks = settled(1)
    before = volumes_of(disks)
    disks = pickle.loads(killed_after_each_write(disks, moving())[-1])
    for raw in killed_after_each_write(disks, resize.abort):
        disks = pickle.loads(raw)
        assert isinstance(go_on(disks.world, resize.MACHINE), Done)
        check_ended(disks, "standard")
        assert volumes_of(disks) == before


def test_a_user_who_removes_the_finalizer_after_any_write_loses_no_data() -> None:
    before, stops = volumes_of(settled(1)), 0
    for raw in killed_after_each_write(settled(1), moving()):
        disks = pickle.loads(raw)
        if HELD not in view(disks.world).pods.get(0, {"metadata": {}})["metadata"].get("finalizers", ()):
            continue
        disks.world.client().patch("pods", NAMESPACE, "db-0", {"metadata": {"finalizers": None}})
        written = disks.written["data-db-0"]
        disks.world.run_for(MINUTE)
        if isinstance(result := go_on(disks.world, resize.MACHINE), Done):
            assert (disks.faults, view(disks.world).unready([0])) == ([], [])
            assert volumes_of(disks) != before
            continue
        stops += 1
        assert f"Its data is in pv/{before['data-db-0']}" in result.reason
        assert disks.data[before["data-db-0"]] == written
        send(disks.world, aborting(discards=["db-0"]))
        assert isinstance(go_on(disks.world, resize.MACHINE), Done)
        assert volumes_of(disks) == before
    assert 0 < stops <= 3


class FailingWriter(Writer):
    """The pod of one kind of copy ends with an error."""

    kind = "final"

    def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Obj:
        if isinstance(do, Create) and do.obj["metadata"].get("annotations", {}).get(PURPOSE, "").startswith(self.kind):
            do.obj["spec"]["template"]["metadata"]["annotations"][FAULT] = "Failed"
        return super().send(do, uid, version, dry_run)


@pytest.mark.parametrize("kind", ["first", "final"])
@pytest.mark.parametrize("verb", ["resume", "abort"])
def test_after_a_failed_copy_the_member_runs_on_its_old_volume(kind: str, verb: str) -> None:
    disks = settled()
    before, pods, writer = volumes_of(disks), identities(disks.world, "pods"), FailingWriter(disks.world)
    writer.kind = kind
    result = begin_and_run(writer, view(disks.world), moving(), resize.MACHINE, lambda _: None)
    assert result.reason.startswith("the copy of db-1 has failed")
    disks.world.run_for(MINUTE)
    assert not view(disks.world).unready([0, 1])
    assert before.items() <= volumes_of(disks).items()
    assert (identities(disks.world, "pods") == pods) == (kind == "first")
    if verb == "abort":
        send(disks.world, resize.abort)
    assert isinstance(go_on(disks.world, resize.MACHINE), Done)
    check_ended(disks, "standard" if verb == "abort" else FAST)
    assert len(disks.world.reader.list(VOLUMES, None)) == (2 if verb == "abort" else 4)


@pytest.mark.parametrize("step", ["start copying", "stop db-1", "start the final copy"])
def test_a_node_that_is_lost_leaves_the_way_back_open(step: str) -> None:
    disks = settled()
    world, before, faults = disks.world, volumes_of(disks), []
    node = view(world).pods[1]["spec"]["nodeName"]
    result = run_until(disks, moving(), step, lambda: faults.append(world.inject("node-down", node=node)))
    assert isinstance(result, Stop)
    send(world, resize.abort)
    assert isinstance(go_on(world, resize.MACHINE), Done)
    world.undo(faults[0])
    world.run_for(2 * MINUTE)
    check_ended(disks, "standard")
    assert volumes_of(disks) == before


def test_a_stopped_member_returns_when_another_is_lost() -> None:
    disks = settled()
    lose = partial(disks.world.client().delete, "pods", NAMESPACE, "db-0")
    assert run_until(disks, moving(), "stop db-1", lose) == Stop("db-0 became unavailable while db-1 was stopped")
    assert isinstance(go_on(disks.world, resize.MACHINE), Done)
    check_ended(disks, FAST)


@pytest.mark.parametrize(("step", "is_moved"), [("start the final copy", False), ("delete PVC data-db-0", True)])
def test_an_interrupt_leaves_no_member_stopped(step: str, is_moved: bool) -> None:
    disks = settled(1)
    before = disks.volume_of("data-db-0")
    with pytest.raises(KeyboardInterrupt):
        run_until(disks, moving(), step, interrupt)
    disks.world.run_for(MINUTE)
    assert (view(disks.world).unready([0]), disks.faults) == ([], [])
    assert (disks.volume_of("data-db-0") != before) == is_moved


def test_writes_are_only_discarded_on_request() -> None:
    disks = settled(1)
    world, before = disks.world, volumes_of(disks)

    def fail() -> None:
        world.run_for(MINUTE)
        world.client().patch("pods", NAMESPACE, "db-0", {"metadata": {"annotations": {FAULT: "CrashLoopBackOff"}}})
        world.run_for(MINUTE)

    assert "crash-looping" in run_until(disks, moving(), "start db-0 on its new", fail).reason
    new = volumes_of(disks)
    send(world, resize.abort)
    assert "--discard-writes db-0" in go_on(world, resize.MACHINE).reason
    assert volumes_of(disks) == new
    send(world, aborting(discards=["db-0"]))
    assert isinstance(go_on(world, resize.MACHINE), Done)
    assert (volumes_of(disks), len(disks.faults)) == (before, 1)
    check_kept(disks, new)


def test_an_abort_can_leave_the_moved_members() -> None:
    disks = settled()
    result = run_until(
        disks, moving(), "start copying the data of db-0", lambda: send(disks.world, aborting(keeps=True))
    )
    assert "aborting" in result.reason
    assert "on their new volumes: db-1" in go_on(disks.world, resize.MACHINE).notes
    disks.world.run_for(MINUTE)
    classes = [claim["spec"]["storageClassName"] for _, claim in sorted(view(disks.world).claims.items())]
    assert (classes, disks.faults) == (["standard", FAST], [])


def test_a_member_changes_its_zone_and_returns() -> None:
    disks = settled(1)
    assert isinstance(start(disks.world, moving(), resize.MACHINE), Done)

    def zone(of: Disks) -> str:
        return affinity_expressions(of.world.get(VOLUMES, "", of.volume_of("data-db-0")))[0]["values"][0]

    old = zone(disks)
    new = next(other for other in ("zone-a", "zone-b") if other != old)
    last = pickle.loads(killed_after_each_write(disks, moving(zones={"db-0": new}))[-1])
    check_ended(disks, FAST)
    assert zone(disks) == new
    assert not identities(disks.world, "secrets")
    send(last.world, resize.abort)
    assert isinstance(go_on(last.world, resize.MACHINE), Done)
    check_ended(last, FAST)
    assert zone(last) == old


@pytest.mark.parametrize(("method", "kind"), [("clone", "PersistentVolumeClaim"), ("snapshot", "VolumeSnapshot")])
def test_a_clone_is_also_compared_after_the_stop(method: str, kind: str) -> None:
    disks = settled(1)
    sources = []

    def look() -> None:
        sources.append(view(disks.world).claims["quorate-move-data-db-0"]["spec"]["dataSource"]["kind"])

    assert isinstance(run_until(disks, moving(method=method, snapshot_class="any"), "stop db-0", look), Done)
    assert sources == [kind]
    check_ended(disks, FAST)


def story_of(group: Group) -> list[str]:
    steps = (event.text for event in group.events if event.state == "done")
    return [text.removeprefix("switch over from ") for text in steps if text.startswith(("stop", "switch"))]


def test_the_leader_moves_last_after_a_switchover() -> None:
    group = Group(leaders=["db-2"])
    assert isinstance(group.run(moving(settings={"queries": True}), resize.MACHINE), Done)
    assert story_of(group) == ["stop db-1", "stop db-0", "db-2 to db-0", "stop db-2"]


def test_the_next_member_waits_until_this_one_has_caught_up() -> None:
    group = Group()
    group.after["start db-2"] = lambda: group.false.update({"db-2": reports(joined=False)})
    result = group.run(moving(settings={"queries": True}), resize.MACHINE)
    assert "until db-2 has rejoined and caught up" in result.reason
    assert story_of(group) == ["stop db-2"]


def test_an_abort_that_discards_writes_does_not_stop_an_unready_member_whose_vote_is_needed() -> None:
    group = Group()
    group.after["start db-2"] = lambda: group.false.update({"db-0": fails("timeout")})
    assert isinstance(group.run(moving(settings={"queries": True}), resize.MACHINE), Stop)
    [voting] = [member.answer for member in group.read().status.members if member.name == "db-2"]
    group.false["db-2"] = lambda _: voting
    group.world.client().patch("pods", NAMESPACE, "db-2", {"metadata": {"annotations": {FAULT: "NeverReady"}}})
    group.world.run_for(MINUTE)
    group.events.clear()
    assert "can do without db-2" in group.run(aborting(discards=["db-2"]), resize.MACHINE).reason
    assert story_of(group) == []


def test_a_leader_is_never_rebuilt() -> None:
    group = Group(leaders=["db-2"])
    begin = moving(
        "standard", method="rebuild", zones={"db-2": "zone-a"}, settings={"queries": True, "switchover": False}
    )
    assert group.run(begin, resize.MACHINE).reason.startswith(
        "db-2 may be the leader, which must not start on an empty"
    )
    assert story_of(group) == []


@pytest.mark.parametrize("target", [Target("StatefulSet", NAME, NAMESPACE), Target("Pod", "db-0", NAMESPACE)])
def test_diagnose_says_who_keeps_a_pod_stopped(target: Target) -> None:
    stopped = [
        disks for disks in map(pickle.loads, killed_after_each_write(settled(1), moving())) if disks.most_stopped
    ]
    for disks in stopped[:12:3]:
        disks.world.run_for(10 * MINUTE)
        [diagnosis] = diagnose_world(disks.world, DiagnosisRequest(((target, None),), NAMESPACE)).diagnoses
        assert diagnosis.first.sentence.endswith("and keeps db-0 stopped")
        assert "quorate resize resume statefulset/db -n shop" in diagnosis.first.advice.title


def with_two_templates(storage_class: str = "standard") -> Disks:
    data = statefulset()["spec"]["volumeClaimTemplates"][0]
    spec = {**data["spec"], "storageClassName": storage_class}
    templates = [{"metadata": {"name": name}, "spec": spec} for name in ("data", "wal")]
    return Disks(world_with_set(replicas=1, volumeClaimTemplates=templates))


def interrupt() -> None:
    raise KeyboardInterrupt


def test_an_abort_of_a_swap_that_is_interrupted_after_any_write_loses_nothing() -> None:
    before = volumes_of(settled(1))
    states = map(pickle.loads, killed_after_each_write(settled(1), moving()))
    swapped = next(disks for disks in states if disks.volume_of("data-db-0") not in ("", *before.values()))
    swapped.world.run_for(MINUTE)
    for disks in map(pickle.loads, killed_after_each_write(swapped, resize.abort)):
        assert not hold(Writer(disks.world), view(disks.world), resize.MACHINE)
        disks.world.run_for(MINUTE)
        assert isinstance(go_on(disks.world, resize.MACHINE), Done)
        check_ended(disks, "standard")
        assert [*map(name_of, disks.world.reader.list(VOLUMES, None))] == [*before.values()]


@pytest.mark.parametrize("step", ["stop db-0", "record that db-0 has the volumes"])
def test_a_pvc_that_is_deleted_while_its_member_is_stopped_comes_back(step: str) -> None:
    disks = settled(1)
    run_until(disks, moving(), step, partial(disks.world.client().delete, CLAIMS, NAMESPACE, "data-db-0"))
    disks.world.run_for(MINUTE)
    assert (view(disks.world).unready([0]), disks.faults) == ([], [])
    assert isinstance(go_on(disks.world, resize.MACHINE), Done)
    check_ended(disks, FAST)


def test_an_abort_does_not_need_the_swap_to_succeed() -> None:
    disks = with_two_templates()
    world, before, classes = disks.world, volumes_of(disks), {"data": FAST, "wal": FAST}
    begin = partial(resize.begin, sizes={}, fields={}, move=asdict(Move(classes)))
    mount = {"name": "wal", "persistentVolumeClaim": {"claimName": "wal-db-0"}}
    spec = {"containers": [{"name": "backup", "image": "backup:1"}], "volumes": [mount], "nodeSelector": {"no": "ne"}}
    backup = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "backup", "namespace": NAMESPACE}, "spec": spec}
    result = run_until(disks, begin, "delete PVC data-db-0", partial(world.client().create, "pods", backup))
    assert "may stay stopped" in result.reason
    send(world, resize.abort)
    assert isinstance(go_on(world, resize.MACHINE), Done)
    world.run_for(MINUTE)
    assert (volumes_of(disks), view(world).unready([0]), disks.faults) == (before, [], [])


def test_a_move_whose_record_is_deleted_is_not_done() -> None:
    disks = settled(1)
    begin = partial(resize.begin, sizes={}, fields={}, move=asdict(Move({"data": FAST})))
    remove = partial(disks.world.client().delete, "configmaps", NAMESPACE, "quorate-change-db")
    assert isinstance(run_until(disks, begin, "start copying", remove), Stop)


def test_a_member_is_not_stopped_for_a_volume_that_is_out_of_reach_of_its_others() -> None:
    disks = with_two_templates(FAST)
    world, pods = disks.world, identities(disks.world, "pods")
    zone = affinity_expressions(world.get(VOLUMES, "", disks.volume_of("wal-db-0")))[0]
    other = {"key": zone["key"], "values": ["zone-a" if zone["values"] != ["zone-a"] else "zone-b"]}
    fields = {"volumeBindingMode": "Immediate", "allowedTopologies": [{"matchLabelExpressions": [other]}]}
    classes = "storageclasses.storage.k8s.io"
    world.client().create(classes, {**world.get(classes, "", FAST), "metadata": {"name": "far"}, **fields})
    assert "PVC wal-db-0" in start(world, moving("far"), resize.MACHINE).reason
    assert pods.items() <= identities(world, "pods").items()


def test_a_class_in_the_beta_annotation_is_moved_and_restored() -> None:
    data = statefulset()["spec"]["volumeClaimTemplates"][0]
    meta = {"name": "data", "annotations": {"volume.beta.kubernetes.io/storage-class": FAST}}
    disks = Disks(world_with_set(replicas=1, volumeClaimTemplates=[{**data, "metadata": meta}]))
    last = pickle.loads(killed_after_each_write(disks, moving("standard"))[-1])
    send(last.world, resize.abort)
    assert isinstance(go_on(last.world, resize.MACHINE), Done)
    for seen, name in ((view(disks.world), "standard"), (view(last.world), FAST)):
        claims = (seen.claims["data-db-0"], *seen.obj["spec"]["volumeClaimTemplates"])
        assert list(map(storage_class_name, claims)) == [name, name]


def test_a_pvc_that_stays_pending_on_its_bound_volume_is_changed_once() -> None:
    """Seen with Kubernetes 1.34.3 in 7 of 8 moves: the member was down for up to 15 s longer."""
    meta = {"name": "data-db-0", "namespace": NAMESPACE, "uid": "1", "resourceVersion": "1"}
    claim = {
        "kind": "PersistentVolumeClaim",
        "metadata": meta,
        "spec": {"volumeName": "new"},
        "status": {"phase": "Pending"},
    }
    assert isinstance(until_bound(claim, {"status": {"phase": "Available"}}), Wait)
    assert isinstance(until_bound(claim, {"status": {"phase": "Bound"}}), Do)
    changed = with_metadata(claim, annotations={RESYNC: "true"})
    assert isinstance(until_bound(changed, {"status": {"phase": "Bound"}}), Wait)
    assert "annotations" not in manifest_of_claim(changed)["metadata"]
    bound = with_metadata(changed, annotations={RESYNC: "true", "pv.kubernetes.io/bind-completed": "yes"})
    removal = until_bound({**bound, "status": {"phase": "Bound"}}, None)
    assert removal.action.body == {"metadata": {"annotations": {RESYNC: None}}}
