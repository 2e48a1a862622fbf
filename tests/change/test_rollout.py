"""A rollout of a StatefulSet: one member at a time, held back by a bad one, and back again from every point."""

from collections.abc import Callable
from typing import Any

import pytest
from tests.change.cluster import (
    NAME,
    NAMESPACE,
    KilledError,
    Writer,
    copied_lists,
    go_on,
    identities,
    killed_after_each_write,
    send,
    start,
    view,
    world_with_set,
)

from quorate.change import rollout
from quorate.change.rollout import Plan
from quorate.change.trial import Members, begin_and_run, rehearse_change
from quorate.engine.record import load
from quorate.engine.steps import Do, Done, Stop
from quorate.engine.view import SetView
from quorate.kube.clock import MINUTE
from quorate.model.evidence import Evidence
from quorate.model.fix import Patch
from quorate.simulator.cluster_copy import copy_cluster
from quorate.simulator.world import World, create_world, world_from_bytes

Obj = dict[str, Any]
PLAN = {"batch": 1, "dwell": 30, "deadline": 600, "stop_at": -1, "committed": False, "leader": "", "budgets": True}
PLAN |= {"queries": False, "switchover": True, "ignored": [], "has_checks": False, "needs_checks": False}
STATEFULSETS, CLAIMS = "statefulsets.apps", "persistentvolumeclaims"


@pytest.fixture(scope="module")
def settled() -> bytes:
    return world_with_set().to_bytes()


def update(image: str, *, fault: str = "", plan: Plan = Plan()) -> Callable[[SetView], Do]:  # noqa: B008 - immutable
    """Begin a rollout of an image. `fault`: what its containers do, e.g. CrashLoopBackOff."""

    def begin(seen: SetView) -> Do:
        assert seen.obj is not None
        template = seen.obj["spec"]["template"]
        meta = (
            {**template["metadata"], "annotations": {"sim.quorate.dev/fault": fault}} if fault else template["metadata"]
        )
        container = {**template["spec"]["containers"][0], "image": image}
        return rollout.begin(seen, {"metadata": meta, "spec": {**template["spec"], "containers": [container]}}, plan)

    return begin


def images(world: World) -> list[str]:
    return [p["spec"]["containers"][0]["image"] for p in world.reader.list("pods", NAMESPACE)]


def check_as_before(world: World) -> None:
    """The set and all its pods are as they were, and nothing is left behind."""
    world.run_for(3 * MINUTE)
    obj = world.get(STATEFULSETS, NAMESPACE, NAME)
    assert obj is not None
    assert images(world) == ["db:1"] * 3
    assert obj["spec"]["updateStrategy"] == {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}
    assert obj["status"]["readyReplicas"] == 3
    assert obj["status"]["currentRevision"] == obj["status"]["updateRevision"]
    assert list(identities(world, "configmaps")) == ["kube-root-ca.crt"]


def test_members_are_updated_one_by_one_the_highest_first(settled: bytes) -> None:
    world = world_from_bytes(settled)
    members, claims = Members(world, view(world)), identities(world, CLAIMS)
    assert start(world, update("db:2"), rollout.MACHINE) == Done("statefulset/db has db=db:2")
    assert images(world) == ["db:2"] * 3
    assert members.away == 1
    assert list(members.restarted) == ["db-2", "db-1", "db-0"]
    assert identities(world, CLAIMS) == claims
    assert world.get(STATEFULSETS, NAMESPACE, NAME)["spec"]["updateStrategy"]["rollingUpdate"] == {"partition": 0}  # type: ignore[index]


def test_a_canary_that_never_gets_ready_stops_the_rollout_and_an_abort_brings_it_back(settled: bytes) -> None:
    world = world_from_bytes(settled)
    pods = identities(world, "pods")
    result = start(world, update("db:2", fault="CrashLoopBackOff"), rollout.MACHINE)
    assert isinstance(result, Stop)
    assert "db-2" in result.reason
    assert {n: u for n, u in identities(world, "pods").items() if n != "db-2"} == {
        n: u for n, u in pods.items() if n != "db-2"
    }
    write = rollout.abort(view(world))
    Writer(world).send(write.action, write.uid, write.version, False)
    assert go_on(world, rollout.MACHINE) == Done("statefulset/db is rolled back")
    check_as_before(world)


def copy_of(world: World) -> World:
    return copy_cluster(Evidence.of_lists(copied_lists(world), world.now))


def test_the_copy_of_a_simulated_cluster_gives_no_uid_again() -> None:
    def uids_of_new_objects(world: World, prefix: str) -> set[str]:
        metas = ({"name": f"{prefix}-{n}", "namespace": "default"} for n in range(100))
        made = (
            world.client().create("configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": m}) for m in metas
        )
        return {obj["metadata"]["uid"] for obj in made}

    world = create_world()
    assert not uids_of_new_objects(world, "live") & uids_of_new_objects(copy_of(world), "copied")


def test_a_failure_in_the_copy_is_explained_there(settled: bytes) -> None:
    world = copy_of(world_from_bytes(settled))
    begin = update("db:2", fault="ImagePullBackOff")
    result = rehearse_change(world, NAMESPACE, NAME, begin, rollout.MACHINE).result
    assert isinstance(result, Stop)
    assert "image db:2 does not exist in its registry" in result.reason
    assert "quorate diagnose" not in result.reason


def test_an_abort_works_in_the_copy_while_the_registry_is_down(settled: bytes) -> None:
    world = world_from_bytes(settled)
    for name in [n["metadata"]["name"] for n in world.reader.list("nodes", None)]:
        world.client().patch("nodes", "", name, {"metadata": {"annotations": {"sim.quorate.dev/registry-down": "*"}}})
    assert isinstance(start(world, update("db:2"), rollout.MACHINE), Stop)
    rehearsal = rehearse_change(copy_of(world), NAMESPACE, NAME, rollout.abort, rollout.MACHINE)
    assert rehearsal.result == Done("statefulset/db is rolled back")


def test_a_pause_holds_until_it_is_promoted(settled: bytes) -> None:
    world = world_from_bytes(settled)
    result = start(world, update("db:2", plan=Plan(stop_at=1)), rollout.MACHINE)
    assert isinstance(result, Stop)
    assert result.wanted
    assert images(world) == ["db:1", "db:1", "db:2"]
    assert rollout.describe(view(world)) == "db=db:2; 1 of 3 pods updated"
    send(world, lambda seen: rollout.promote(seen, deadline=900))
    assert load(view(world).record or {})["plan"] == {**PLAN, "deadline": 900}
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    assert images(world) == ["db:2"] * 3


def test_a_failed_check_of_the_user_stops_it(settled: bytes) -> None:
    from quorate.engine.runner import run

    world = world_from_bytes(settled)
    writer = Writer(world)
    first = update("db:2")(view(world))
    writer.send(first.action, "", "", False)
    result = run(rollout.decide, writer, NAMESPACE, NAME, lambda _: None, lambda pod: f"{pod} is slow")
    assert result == Stop("a check failed on the new revision: db-2: db-2 is slow")
    assert images(world) == ["db:1", "db:1", "db:2"]


def test_a_killed_process_can_be_followed_by_another_after_each_write(settled: bytes) -> None:
    claims = identities(world_from_bytes(settled), CLAIMS)
    worlds = killed_after_each_write(settled, update("db:2"), rollout.MACHINE)
    assert len(worlds) >= 8
    for number, raw in enumerate(worlds):
        for end in ("resume", "abort"):
            world = world_from_bytes(raw)
            members = Members(world, view(world))
            world.run_for(MINUTE)
            if end == "abort":
                send(world, rollout.abort)
            assert isinstance(go_on(world, rollout.MACHINE), Done), (number, end)
            if end == "resume":
                assert images(world) == ["db:2"] * 3, number
            else:
                check_as_before(world)
            assert members.away <= 1, (number, end)
            assert identities(world, CLAIMS) == claims


def test_members_that_were_updated_by_hand_are_not_set_back_to_their_first_revision() -> None:
    world = world_with_set(replicas=2, updateStrategy={"type": "OnDelete"})
    obj = world.get(STATEFULSETS, NAMESPACE, NAME)
    assert obj is not None
    container = {**obj["spec"]["template"]["spec"]["containers"][0], "image": "db:2"}
    world.client().patch(STATEFULSETS, NAMESPACE, NAME, {"spec": {"template": {"spec": {"containers": [container]}}}})
    for name in ("db-0", "db-1"):
        world.run_for(MINUTE)
        world.client().delete("pods", NAMESPACE, name)
    world.run_for(MINUTE)
    assert start(world, update("db:3", plan=Plan(stop_at=1)), rollout.MACHINE).wanted
    world.client().delete("pods", NAMESPACE, "db-0")
    world.run_for(MINUTE)
    assert images(world) == ["db:2", "db:3"]
    send(world, rollout.abort)
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    assert images(world) == ["db:2", "db:2"]


def test_a_member_whose_claim_is_being_deleted_is_not_restarted(settled: bytes) -> None:
    world = world_from_bytes(settled)
    world.client().delete(CLAIMS, NAMESPACE, "data-db-2")
    pods = identities(world, "pods")
    assert "PVC data-db-2 is Terminating" in start(world, update("db:2"), rollout.MACHINE).reason
    assert identities(world, "pods") == pods


def test_a_pause_before_the_first_member_updates_none(settled: bytes) -> None:
    world = world_from_bytes(settled)
    send(world, update("db:2"))
    send(world, rollout.pause)
    assert go_on(world, rollout.MACHINE).wanted
    assert images(world) == ["db:1"] * 3


def test_an_abort_after_the_last_update_begins_with_the_member_that_fails(settled: bytes) -> None:
    world = world_from_bytes(settled)

    class Killed(Writer):
        def after_write(self, do: Any) -> None:
            if isinstance(do, Patch) and "'partition': 0" in str(do.body):
                raise KilledError

    with pytest.raises(KilledError):
        start(world, update("db:2"), rollout.MACHINE, Killed(world))
    world.run_for(MINUTE)
    fault = {"metadata": {"annotations": {"sim.quorate.dev/fault": "CrashLoopBackOff"}}}
    world.client().patch("pods", NAMESPACE, "db-1", fault)
    world.run_for(MINUTE)
    members = Members(world, view(world))
    send(world, rollout.abort)
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    assert list(members.restarted) == ["db-1", "db-2", "db-0"]
    check_as_before(world)


def test_an_abort_warns_of_data_that_the_new_version_may_have_changed(settled: bytes) -> None:
    world = world_from_bytes(settled)
    start(world, update("db:2", plan=Plan(stop_at=1)), rollout.MACHINE)
    (note,) = rollout.check_abort(view(world))
    assert "db=db:2 may have migrated the data of db-2" in note


def test_an_abort_names_a_downgrade_that_the_software_does_not_support() -> None:
    container = {"name": "db", "image": "redis:7.2.4", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    world = world_with_set(template={"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [container]}})
    start(world, update("redis:7.4.1", plan=Plan(stop_at=1)), rollout.MACHINE)
    (note,) = rollout.check_abort(view(world), ["unsupported-version"])
    assert note.startswith("db-2: Redis 7.4.1 to 7.2.4: the downgrade is not supported")


def test_a_wait_ends_early_if_the_image_does_not_exist(settled: bytes) -> None:
    world = world_from_bytes(settled)
    began = world.now
    assert "not found" in start(world, update("db:2", fault="ImagePullBackOff"), rollout.MACHINE).reason
    assert world.now - began < 2 * MINUTE


def test_a_wait_ends_early_if_the_pod_is_refused(settled: bytes) -> None:
    world = world_from_bytes(settled)
    began = world.now
    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    world.client().patch("namespaces", "", NAMESPACE, {"metadata": {"labels": labels}})
    assert "violates PodSecurity" in start(world, update("db:2"), rollout.MACHINE).reason
    assert world.now - began < 2 * MINUTE


def test_a_wait_shows_why_a_pod_is_not_scheduled_and_goes_on(settled: bytes) -> None:
    world = world_from_bytes(settled)
    for node in list(world.reader.list("nodes", None)):
        world.client().patch("nodes", "", node["metadata"]["name"], {"spec": {"unschedulable": True}})
    reason = start(world, update("db:2", plan=Plan(deadline=90)), rollout.MACHINE).reason
    assert reason.startswith("timed out")
    assert "were unschedulable" in reason


def test_checks_that_stand_in_for_the_members_are_repeated_and_hold_an_abort_back(settled: bytes) -> None:
    world = world_from_bytes(settled)
    answers = iter(["behind", "behind"])

    def run(begin: Callable[[SetView], Do], judge: Callable[[str], str]) -> Any:
        return begin_and_run(Writer(world), view(world), begin, rollout.MACHINE, lambda _: None, judge)

    assert run(update("db:2", plan=Plan(needs_checks=True, stop_at=2, deadline=90)), lambda _: next(answers, "")).wanted
    assert "until your checks pass for db-2: db-2: behind" in run(rollout.abort, lambda _: "behind").reason
    assert images(world) == ["db:1", "db:2", "db:1"]


def test_checks_that_stand_in_for_the_members_must_pass_before_the_first_pod_goes(settled: bytes) -> None:
    world = world_from_bytes(settled)
    begin = update("db:2", plan=Plan(needs_checks=True, deadline=30))
    failures = {"db-0": "behind"}
    stop = begin_and_run(
        Writer(world), view(world), begin, rollout.MACHINE, lambda _: None, lambda pod: failures.get(pod, "")
    )
    assert "db-0: behind" in stop.reason
    assert images(world) == ["db:1"] * 3
