"""Changes while others work on the same set: deleted pods, drains, autoscalers, old manifests, new releases, GitOps and crashes."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache
from typing import Any

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from tests.change.cluster import (
    NAME,
    NAMESPACE,
    KilledError,
    Writer,
    go_on,
    identities,
    send,
    start,
    statefulset,
    view,
    world_with_set,
)
from tests.change.test_resize import CLAIMS, LARGER, STATEFULSETS
from tests.change.test_rollout import images, update

from quorate.change import resize, rollout
from quorate.change.rollout import Plan, change_of
from quorate.change.trial import Members
from quorate.engine.record import load
from quorate.engine.steps import Done, Machine
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.stateful_sets import FROZEN, partition_of
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World, world_from_bytes

RETENTION = {"whenDeleted": "Delete", "whenScaled": "Retain"}
Obj = dict[str, Any]


def _patch(world: World, manager: str, spec: Obj) -> None:
    if world.get(STATEFULSETS, NAMESPACE, NAME) is not None:
        world.client(manager=manager).patch(STATEFULSETS, NAMESPACE, NAME, {"spec": spec})


def _delete_pod(world: World) -> None:
    world.client(manager="kubectl").delete("pods", NAMESPACE, "db-1")


def _drain(world: World) -> None:
    pod = world.get("pods", NAMESPACE, "db-0")
    if pod is not None and pod["spec"].get("nodeName"):
        world.client(manager="kubectl").patch("nodes", "", pod["spec"]["nodeName"], {"spec": {"unschedulable": True}})
        world.client(manager="kubectl").delete("pods", NAMESPACE, "db-0")


def _lose_node(world: World) -> None:
    """The node of db-2 is away for so long that its pods are evicted."""
    pod = world.get("pods", NAMESPACE, "db-2")
    if pod is not None and pod["spec"].get("nodeName"):
        with suppress(FaultError):  # it is down already
            world.inject("node-down", duration=7 * MINUTE, node=pod["spec"]["nodeName"])


def _release(world: World) -> None:
    container = {"name": "db", "image": "db:1", "env": [{"name": "RELEASE", "value": "2"}]}
    if (obj := world.get(STATEFULSETS, NAMESPACE, NAME)) is not None:
        old = obj["spec"]["template"]["spec"]["containers"][0]
        _patch(world, "helm", {"template": {"spec": {"containers": [{**old, **container}]}}})


def _lead(world: World, leader: str) -> None:
    for name in identities(world, "pods"):
        labels = {"role": "primary" if name == leader else "replica"}
        world.client().patch("pods", NAMESPACE, name, {"metadata": {"labels": labels}})


def _upgrade(world: World) -> None:
    """Helm writes what the chart says, the old template and the type of the strategy, and creates a set that is missing."""
    chart = statefulset(updateStrategy={"type": "RollingUpdate"})
    if (obj := world.get(STATEFULSETS, NAMESPACE, NAME)) is None:
        noted = world.get("configmaps", NAMESPACE, f"quorate-change-{NAME}")
        before = load(noted or {})["manifest"]["spec"]
        world.client(manager="helm").create(STATEFULSETS, {**chart, "spec": before})
        return
    container = {**obj["spec"]["template"]["spec"]["containers"][0], "image": "db:1"}
    _patch(
        world, "helm", {"template": {"spec": {"containers": [container]}}, "updateStrategy": {"type": "RollingUpdate"}}
    )


DISTURBANCES: dict[str, Callable[[World], None]] = {
    "a pod is deleted": _delete_pod,
    "a node is drained": _drain,
    "a node is down": _lose_node,
    "it is scaled up": lambda world: _patch(world, "autoscaler", {"replicas": 4}),
    "it is scaled down": lambda world: _patch(world, "autoscaler", {"replicas": 2}),
    "the old partition is applied": lambda world: _patch(
        world, "argocd-controller", {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}}
    ),
    "a new release comes": _release,
    "Helm applies the old chart": _upgrade,
    "the leadership moves": lambda world: _lead(world, "db-1"),
}


class Disturbed(Writer):
    """Others act after these writes, by number. "killed" ends the process. `git`: what GitOps creates when the set is deleted."""

    def __init__(self, world: World, machine: Machine, acts: dict[int, str], git: Obj | None) -> None:
        super().__init__(world)
        self.machine, self.acts, self.git, self.number = machine, acts, git, 0

    def after_write(self, do: Any) -> None:
        self.number += 1
        if self.git is not None and type(do).__name__ == "Delete" and do.ref.kind == "StatefulSet":
            while self.world.get(STATEFULSETS, NAMESPACE, NAME) is not None:
                self.wait(SECOND // 10)
            self.world.client(manager="argocd-controller").create(STATEFULSETS, self.git)
        act = self.acts.get(self.number)
        if act == "killed":
            raise KilledError
        if act == "another process goes on":
            go_on(self.world, self.machine)
            return
        if act is not None:
            DISTURBANCES[act](self.world)


@cache
def settled(policy: str) -> bytes:
    return world_with_set(persistentVolumeClaimRetentionPolicy=RETENTION, podManagementPolicy=policy).to_bytes()


@settings(max_examples=12, derandomize=True, phases=[Phase.explicit, Phase.generate])
@given(
    is_rollout=st.booleans(),
    acts=st.dictionaries(
        st.integers(1, 14),
        st.sampled_from(["killed", "another process goes on", *DISTURBANCES]),
        min_size=1,
        max_size=2,
    ),
    heals=st.booleans(),
    aborts=st.booleans(),
    policy=st.sampled_from(["OrderedReady", "Parallel"]),
    leader=st.sampled_from(["db-2", "db-1", ""]),
)
def test_nothing_is_lost_and_nothing_left_behind(
    is_rollout: bool, acts: dict[int, str], heals: bool, aborts: bool, policy: str, leader: str
) -> None:
    world = world_from_bytes(settled(policy))
    _lead(world, leader)
    machine, begin = (rollout.MACHINE, update("db:2")) if is_rollout else (resize.MACHINE, LARGER)
    pods, claims, members = identities(world, "pods"), identities(world, CLAIMS), Members(world, view(world))
    obj = view(world).obj
    assert obj is not None
    git = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": NAME, "namespace": NAMESPACE},
        "spec": obj["spec"],
    }
    try:
        result = start(world, begin, machine, Disturbed(world, machine, acts, git if heals else None))
    except KilledError:
        result = None
    world.run_for(MINUTE)
    for _ in range(3):
        if view(world).record is None:
            break
        if aborts or result is not None:
            send(world, machine.abort)
        result = go_on(world, machine)
    assert isinstance(result, Done) or view(world).record is None, result
    world.run_for(10 * MINUTE)

    obj = view(world).obj
    assert obj is not None
    spec, status = obj["spec"], obj["status"]
    assert claims.items() <= identities(world, CLAIMS).items()
    assert spec["updateStrategy"] == {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}
    assert spec["persistentVolumeClaimRetentionPolicy"] == RETENTION
    assert status["readyReplicas"] == spec["replicas"]
    assert status["currentRevision"] == status["updateRevision"]
    assert len(set(images(world))) == 1
    assert list(identities(world, "configmaps")) == ["kube-root-ca.crt"]
    others = {"a pod is deleted", "a node is drained", "a node is down", "it is scaled down"} & set(acts.values())
    releases = {"a new release comes", "Helm applies the old chart", "the old partition is applied"} & set(
        acts.values()
    )
    # With the policy Parallel, the controller does not wait for a lower member when somebody releases a higher one.
    hurried = "a new release comes" in releases or (is_rollout and bool(releases) and policy == "Parallel")
    assert members.away <= is_rollout + len(others) + hurried
    if not is_rollout and not others and "a new release comes" not in acts.values():
        assert pods.items() <= identities(world, "pods").items()


class SelfHealing(Writer):
    """Argo CD applies `git` whenever the change waits. The user commits `wanted` as soon as the set is held back."""

    def __init__(self, world: World, git: Obj, wanted: Obj) -> None:
        super().__init__(world)
        self.git, self.wanted = git, wanted

    def wait(self, by: int) -> None:
        obj = self.world.get(STATEFULSETS, NAMESPACE, NAME) or {}
        if partition_of(obj) == FROZEN:
            self.git = self.wanted
        _patch(self.world, "argocd-controller", {"template": self.git, "replicas": 3})
        super().wait(by)


@pytest.mark.parametrize("aborts", [False, True])
def test_a_rollout_whose_template_is_healed_from_git_keeps_its_order(aborts: bool) -> None:
    world = world_from_bytes(settled("Parallel"))
    _lead(world, "db-2")
    members = Members(world, view(world))
    send(world, update("db:2", plan=Plan(dwell=2, committed=True, stop_at=2)))
    change = change_of(view(world))
    assert go_on(world, rollout.MACHINE, SelfHealing(world, change.old, change.new)).wanted
    assert images(world) == ["db:2", "db:2", "db:1"]
    send(world, rollout.abort if aborts else rollout.promote)
    writer = SelfHealing(world, change.new, change.old if aborts else change.new)
    assert isinstance(go_on(world, rollout.MACHINE, writer), Done)
    assert (images(world), members.away) == (["db:1" if aborts else "db:2"] * 3, 1)
