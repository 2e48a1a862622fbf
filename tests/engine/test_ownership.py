"""A change leaves nothing behind: objects differ only in what was asked for, and have the field managers from before."""

from contextlib import suppress
from copy import deepcopy
from dataclasses import asdict, dataclass, replace
from functools import partial

import pytest
from hypothesis import Phase, example, given, settings
from hypothesis import strategies as st
from tests.change.cluster import NAME, NAMESPACE, KilledError, MortalWriter, Writer, start, statefulset, view
from tests.change.group import NEW, OLD

from quorate.change import adopt, resize, rollout
from quorate.change.move import Move
from quorate.change.rollout import Plan
from quorate.change.scale import steps as scale
from quorate.change.trial import begin_and_run
from quorate.engine import runner
from quorate.engine.group_view import GroupReader
from quorate.engine.steps import Begin, Do, Done, Machine
from quorate.inputs.simulation import simulated_members
from quorate.kube import Obj, api_resources
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.objects import without
from quorate.kube.stateful_sets import STATEFULSETS
from quorate.model.storage.claim_usage import COPY_OF, EMPTY_AT
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig

STRATEGIES = [
    {},
    {"type": "RollingUpdate"},
    {"type": "OnDelete"},
    *({"type": "RollingUpdate", "rollingUpdate": {"partition": partition}} for partition in (0, 1, 5)),
]
DELETING = {"whenDeleted": "Delete", "whenScaled": "Delete"}
SPECS = st.fixed_dictionaries(
    {"replicas": st.integers(1, 3), "updateStrategy": st.sampled_from(STRATEGIES)},
    optional={
        "podManagementPolicy": st.just("Parallel"),
        "ordinals": st.just({"start": 3}),
        "persistentVolumeClaimRetentionPolicy": st.sampled_from([DELETING, {"whenDeleted": "Delete"}]),
    },
)
HARDEST = {"replicas": 2, "updateStrategy": STRATEGIES[3], "persistentVolumeClaimRetentionPolicy": DELETING}
WRITES = {"rollout": 12, "restart": 6, "applied": 10, "resize": 14, "move": 70, "scale": 8, "adopt": 40}
"""The changes, and about how many writes each takes."""


def apply(world: World, manifest: Obj, manager: str = "helm") -> Obj:
    """Apply on the server without force, as Helm 4 does."""
    options = replace(world.client(manager=manager).options, internal=False)
    kind = api_resources.by_resource(STATEFULSETS)
    return world.server.patch(kind, NAMESPACE, NAME, Body(deepcopy(manifest)), "apply", options).obj


def server_of(spec: Obj) -> Obj:
    return spec["template"]["spec"]["containers"][0]


def manifest_with(spec: Obj, image: str = OLD) -> Obj:
    manifest = statefulset(**deepcopy(spec))
    manifest["spec"]["template"]["spec"] |= {"hostNetwork": False, "terminationGracePeriodSeconds": 1}
    server_of(manifest["spec"]).update(image=image, command=["server"], env=[{"name": "MODE", "value": "old"}])
    return manifest


def installed(spec: Obj, installer: str = "apply", *, was_renamed: bool = False) -> World:
    world = create_world(1, WorldConfig(managed_fields=True, heartbeats=False))
    client = world.client(manager="helm")
    client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    if was_renamed:
        former = manifest_with(without(spec, "persistentVolumeClaimRetentionPolicy"))
        former["metadata"]["name"] = "former"
        client.create(STATEFULSETS, former)
        world.run_for(2 * MINUTE)
        client.delete(STATEFULSETS, NAMESPACE, "former")
    if installer == "create":  # Helm 3, and client-side apply
        client.create(STATEFULSETS, manifest_with(spec))
    else:
        apply(world, manifest_with(spec))
    if installer == "shared":
        apply(world, {**statefulset(), "spec": {"replicas": spec["replicas"]}}, "scaler")
        annotated = {"spec": {"template": {"metadata": {"annotations": {"restartedAt": "today"}}}}}
        world.client(manager="kubectl-rollout").patch(STATEFULSETS, NAMESPACE, NAME, annotated)
    world.run_for(3 * MINUTE)
    return world


@dataclass
class Requested:
    """A change, and the spec that it should leave."""

    machine: Machine
    begin: Begin
    spec: Obj


def ask_for(kind: str, world: World) -> Requested:
    spec = deepcopy(view(world).obj["spec"])
    claim = spec["volumeClaimTemplates"][0]["spec"]
    plan = Plan(dwell=0, leader=max(view(world).members.values()))
    if kind == "rollout":
        server_of(spec).update(image=NEW, env=[{"name": "MODE", "value": "new"}])
        return Requested(rollout.MACHINE, partial(rollout.begin, template=spec["template"], plan=plan), spec)
    if kind in ("restart", "applied"):
        begin = partial(rollout.begin_applied, old=spec["template"], plan=plan, restart=kind == "restart")
        return Requested(rollout.MACHINE, begin, spec)
    if kind == "resize":
        claim["resources"]["requests"]["storage"] = "2Gi"
        return Requested(resize.MACHINE, partial(resize.begin, sizes={"data": "2Gi"}, fields={}), spec)
    if kind == "move":
        claim["storageClassName"] = "topology-aware"
        move = asdict(Move({"data": "topology-aware"}, {}))
        fields = {"data.storageClassName": "topology-aware"}
        return Requested(resize.MACHINE, partial(resize.begin, sizes={}, fields=fields, move=move), spec)
    if kind == "scale":
        size = spec["replicas"]
        spec["replicas"] = 2 if size == 3 else 3
        return Requested(scale.MACHINE, partial(scale.begin, change=scale.Change(size, spec["replicas"], size)), spec)
    return Requested(adopt.MACHINE, adopt.prepare(view(world), Writer(world), ["former"])[0], spec)


def owners(obj: Obj) -> dict[tuple[str, str], Obj]:
    entries = obj["metadata"]["managedFields"]
    return {(e["manager"], e["operation"]): e["fieldsV1"] for e in entries if e.get("subresource") != "status"}


@pytest.mark.parametrize("kind", WRITES)
@settings(max_examples=max(1, settings().max_examples // 10), phases=[Phase.explicit, Phase.generate])
@given(
    spec=SPECS,
    installer=st.sampled_from(["apply", "create", "shared"]),
    killed_at_percent=st.sampled_from(range(120)),
    aborts=st.booleans(),
)
@example(spec=HARDEST, installer="apply", killed_at_percent=1000, aborts=False)
@example(spec=HARDEST, installer="apply", killed_at_percent=50, aborts=True)
@example(spec={"replicas": 1, "updateStrategy": {}}, installer="apply", killed_at_percent=3, aborts=True)
def test_a_change_leaves_nothing_behind(
    kind: str, spec: Obj, installer: str, killed_at_percent: int, aborts: bool
) -> None:
    if kind == "scale":
        spec = {**spec, "replicas": max(2, spec["replicas"])}
    world = installed(spec, installer, was_renamed=kind == "adopt")
    if kind == "applied":
        relabelled = {"spec": {"template": {"metadata": {"labels": {"chart": "2"}}}}}
        world.client(manager="helm").patch(STATEFULSETS, NAMESPACE, NAME, relabelled)
        world.run_for(3 * MINUTE)
    before = view(world)
    requested = ask_for(kind, world)
    members = simulated_members(world)

    def run(begin: Begin | None, writer: Writer) -> None:
        groups = GroupReader(writer, members) if kind == "scale" else None
        result = begin_and_run(writer, view(world), begin, requested.machine, lambda _: None, groups=groups)
        assert isinstance(result, Done), result

    with suppress(KilledError):
        run(requested.begin, MortalWriter(world, 1 + WRITES[kind] * killed_at_percent // 100))
    expected = [requested.spec]
    if view(world).record is not None:
        run(requested.machine.abort if aborts else None, Writer(world))
        if aborts:  # An abort of a scaling keeps the members that it has.
            expected = [before.obj["spec"], requested.spec] if kind == "scale" else [before.obj["spec"]]

    after = view(world)
    assert after.record is None
    assert after.obj["spec"] in expected
    assert owners(after.obj) == owners(before.obj)
    set_by_server = ("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields")
    assert without(after.obj["metadata"], *set_by_server) == without(before.obj["metadata"], *set_by_server)
    world.run_for(SECOND)  # A PVC that was just deleted stays until Kubernetes removes its finalizer.
    after = view(world)
    for obj in (*after.claims.values(), *after.pods.values()):
        assert not [manager for manager, _ in owners(obj) if manager.startswith("quorate")], obj["metadata"]["name"]
        marks = {key for key in obj["metadata"].get("annotations", {}) if key.startswith("quorate")}
        assert marks <= {COPY_OF, EMPTY_AT}  # These say where the data came from.
    if kind == "resize":
        assert all(
            owners(claim)["kube-controller-manager", "Update"]["f:spec"]["f:resources"]
            for claim in after.claims.values()
        )
    if installer == "apply":
        check_next_upgrade(world, spec)


def check_next_upgrade(world: World, spec: Obj) -> None:
    """The installer changes the image, the replicas and the strategy without force, and removes a field."""
    changed = {
        "replicas": 7,
        "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}},
        "volumeClaimTemplates": view(world).obj["spec"]["volumeClaimTemplates"],
    }
    manifest = manifest_with(spec | changed, "etcd:v3.6.7")
    del server_of(manifest["spec"])["env"]
    assert "env" not in server_of(apply(world, manifest)["spec"])


def paused_rollout() -> World:
    world = installed(HARDEST)
    begin = partial(ask_for("rollout", world).begin, plan=Plan(dwell=0, stop_at=1))
    assert start(world, begin, rollout.MACHINE).wanted
    return world


def test_an_upgrade_cannot_release_the_pods_of_a_paused_rollout() -> None:
    with pytest.raises(StatusError, match="partition"):
        apply(paused_rollout(), manifest_with(HARDEST, NEW))


def test_what_another_client_takes_during_a_change_stays_with_it() -> None:
    world = paused_rollout()
    world.client(manager="scaler").patch(STATEFULSETS, NAMESPACE, NAME, {"spec": {"replicas": 3}})
    assert isinstance(start(world, rollout.promote, rollout.MACHINE), Done)
    after = owners(view(world).obj)
    assert after["scaler", "Update"] == {"f:spec": {"f:replicas": {}}}
    assert "f:replicas" not in after["helm", "Apply"]["f:spec"]


def test_a_field_that_was_removed_and_restored_has_its_manager_back() -> None:
    world = installed(HARDEST)
    before = view(world).obj
    spec = deepcopy(before["spec"])
    del server_of(spec)["env"]
    assert start(world, partial(rollout.begin, template=spec["template"], plan=Plan(stop_at=1)), rollout.MACHINE).wanted
    assert isinstance(start(world, rollout.abort, rollout.MACHINE), Done)
    assert owners(view(world).obj) == owners(before)


def test_a_patch_without_a_record_is_handed_back_although_the_controller_writes_in_between() -> None:
    class Slow(Writer):
        def after_write(self, do: object) -> None:
            self.world.run_for(MINUTE)

    world = installed(HARDEST)
    before = view(world).obj
    runner.send(Do.patch("scale", before, {"spec": {"replicas": 3}}), Slow(world))
    assert view(world).obj["spec"]["replicas"] == 3
    assert owners(view(world).obj) == owners(before)
