"""A renamed StatefulSet gets its old volumes: no volume is lost and no two groups mix, wherever the process is killed."""

import json
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import (
    NAME,
    NAMESPACE,
    Writer,
    copied_lists,
    go_on,
    killed_after_each_write,
    send,
    start,
    statefulset,
    view,
)

from quorate.change import adopt
from quorate.change.claims import read_inventory
from quorate.change.trial import hold
from quorate.cli.main import main
from quorate.engine.steps import Begin, Done, RefusedError, Stop
from quorate.engine.view import read_view
from quorate.kube import Obj
from quorate.kube.claims import VOLUMES, annotation, reclaim_policy, volume_name
from quorate.kube.clock import MINUTE
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import claim_names, phase
from quorate.kube.stateful_sets import CLAIMS, STATEFULSETS
from quorate.model.storage.claim_usage import KEPT, claims_of
from quorate.model.upgrades.renames import renames_among
from quorate.simulator.world import World, create_world, world_from_bytes
from quorate.simulator.world_config import WorldConfig


def named(name: str, *templates: str, **spec: Any) -> Obj:
    obj = statefulset(**{"replicas": 2, "selector": {"matchLabels": {"app": name}}, **spec})
    obj["metadata"]["name"] = obj["spec"]["template"]["metadata"]["labels"]["app"] = name
    (template,), (container,) = obj["spec"]["volumeClaimTemplates"], obj["spec"]["template"]["spec"]["containers"]
    obj["spec"]["volumeClaimTemplates"] = [{**template, "metadata": {"name": t}} for t in templates]
    container["volumeMounts"] = [{"name": t, "mountPath": f"/{t}"} for t in templates]
    return obj


OLD, NEW = named("old-db", "data"), named(NAME, "data")


def renamed(old: Obj = OLD, new: Obj = NEW, *, deleted: bool = True) -> World:
    world = create_world(1, WorldConfig(managed_fields=True))
    client = world.client(manager="kubectl")
    client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    client.create(STATEFULSETS, old)
    world.run_for(2 * MINUTE)
    if deleted:
        client.delete(STATEFULSETS, NAMESPACE, name_of(old))
    else:
        client.patch(STATEFULSETS, NAMESPACE, name_of(old), {"spec": {"replicas": 0}})
    world.run_for(MINUTE)
    client.create(STATEFULSETS, new)
    world.run_for(2 * MINUTE)
    return world


def begin(world: World, *options: str) -> Begin:
    return adopt.prepare(view(world), Writer(world), options or ["old-db"])[0]


def bindings(world: World) -> dict[str, str]:
    return {name: volume_name(claim) for name, claim in view(world).claims.items()}


def policies(world: World) -> dict[str, tuple[str | None, bool]]:
    return {name_of(v): (reclaim_policy(v), bool(annotation(v, KEPT))) for v in world.reader.list(VOLUMES)}


def renames(world: World) -> list[str]:
    return [str(rename.adopt) for rename in renames_among(claims_of(read_inventory(Writer(world), NAMESPACE)))]


def forbid_mixing(world: World, old: set[str]) -> None:
    """Fail as soon as one pod runs on an old volume while another runs on a new one."""

    def check(_: object) -> None:
        pods = (pod for pod in world.reader.list("pods", NAMESPACE) if phase(pod) == "Running")
        claims = [world.get(CLAIMS, NAMESPACE, name) for pod in pods for name in claim_names(pod)]
        assert all(claims) and len({volume_name(claim or {}) in old for claim in claims}) <= 1

    world.subscribe(check)


@pytest.fixture(scope="module")
def before() -> bytes:
    return renamed().to_bytes()


@pytest.fixture(scope="module")
def killed(before: bytes) -> list[bytes]:
    return killed_after_each_write(before, begin(world_from_bytes(before)), adopt.MACHINE)


@pytest.mark.parametrize("aborts", [False, True], ids=["resume", "abort"])
def test_killed_after_each_write(before: bytes, killed: list[bytes], aborts: bool) -> None:
    first = world_from_bytes(before)
    was = bindings(first)
    adopted = {f"data-db-{i}": was[f"data-old-db-{i}"] for i in range(2)}
    kept = {was[name]: ("Retain", True) for name in adopted}
    assert len(killed) > 20
    for raw in killed:
        world = world_from_bytes(raw)
        forbid_mixing(world, set(adopted.values()))
        world.run_for(MINUTE)
        if aborts:
            send(world, adopt.abort)
        assert isinstance(go_on(world, adopt.MACHINE), Done)
        world.run_for(MINUTE)
        assert bindings(world) == (was if aborts else adopted)
        assert policies(world) == policies(first) | ({} if aborts else kept)
        assert view(world).record is None and not view(world).unready(range(2))
        assert renames(world) == (renames(first) if aborts else [])


@pytest.mark.parametrize(
    ("old", "new", "option"),
    [
        (named("old-db", "data", "wal"), named(NAME, "data", "wal", podManagementPolicy="Parallel"), "old-db"),
        (named(NAME, "store"), NEW, "data=store-db"),
    ],
    ids=["StatefulSet", "volumeClaimTemplate"],
)
def test_the_warning_has_the_command_that_ends_it(old: Obj, new: Obj, option: str) -> None:
    world = renamed(old, new)
    old_volumes = {volume for name, volume in bindings(world).items() if "old" in name or "store" in name}
    assert set(renames(world)) == {f"quorate resize statefulset/db -n shop --adopt {option}"}
    assert isinstance(start(world, begin(world, option), adopt.MACHINE), Done)
    assert set(bindings(world).values()) == old_volumes and not renames(world)
    assert all(labels_of(claim) == {"app": NAME} for claim in view(world).claims.values())


def test_a_new_name_that_ends_in_the_old_one_and_has_its_labels() -> None:
    new = named(NAME, "data")
    new["metadata"]["name"] = "shop-db"
    world = renamed(NEW, new)
    assert renames(world) == ["quorate resize statefulset/shop-db -n shop --adopt db"]
    adopt.prepare(read_view(Writer(world), NAMESPACE, "shop-db"), Writer(world), ["db"])


def test_pods_that_never_start_leave_the_way_back_open() -> None:
    """The second pod and its PVC do not exist, and the first one has no volume."""
    new = named(NAME, "data")
    new["spec"]["template"]["spec"]["nodeSelector"] = {"no": "node"}
    world = renamed(new=new)
    was = bindings(world)
    result = start(world, begin(world), adopt.MACHINE)
    assert isinstance(result, Stop) and "until db-0, db-1 are ready" in result.reason
    assert bindings(world) == {f"data-db-{i}": was[f"data-old-db-{i}"] for i in range(2)}
    send(world, adopt.abort)
    assert isinstance(go_on(world, adopt.MACHINE), Done)
    world.run_for(MINUTE)
    assert bindings(world) == was


@pytest.mark.parametrize(
    ("given", "option", "reason"),
    [
        ({"deleted": False}, "old-db", "still in use by statefulset/old-db"),
        ({}, "db", "still in use by statefulset/db"),
        ({}, "other", "PVC other-0, other-1 not found"),
        ({}, "log=data-old-db", "has the volumeClaimTemplates data"),
        ({"new": named(NAME, "data", replicas=3)}, "old-db", "PVC data-old-db-2 not found"),
        ({"new": named(NAME, "data", replicas=1)}, "old-db", "no member for data-old-db-1"),
        ({"new": named(NAME, "data", "wal")}, "old-db", "PVC wal-old-db-0, wal-old-db-1 not found"),
        ({"old": named("old-db", "data", "wal")}, "old-db", "wal-old-db-0 belonged to old-db too"),
    ],
)
def test_refusals(given: Obj, option: str, reason: str) -> None:
    with pytest.raises(RefusedError, match=reason):
        begin(renamed(**given), option)


def planned(world: World, folder: Path, capsys: pytest.CaptureFixture[str], *words: str) -> Obj:
    """Return the report of `quorate resize` on a dump of the world."""
    items = [obj for objects in copied_lists(world).values() for obj in objects]
    (folder / "dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    with pytest.raises(SystemExit):
        main(["resize", *words, "sts/db", "-n", NAMESPACE, "--dump", str(folder / "dump.json"), "-o", "json"])
    report: Obj = json.loads(capsys.readouterr().out)
    return report


@pytest.mark.parametrize("point", [11, 16, 19, 24])
def test_the_command_plans_from_where_it_was_killed(
    killed: list[bytes], point: int, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    report = partial(planned, world_from_bytes(killed[point]), tmp_path, capsys)
    assert report("status")["commands"]["abort"] == "quorate resize abort statefulset/db -n shop"
    assert "a pvc-adoption of statefulset/db is in progress" in report("--storage", "2Gi")["result"]
    for verb in ("resume", "abort"):
        plan = report(verb)
        assert plan["plan"]["steps"][-1]["action"].startswith("start db-") and "failed" not in str(plan["notes"])


def test_an_interruption_names_the_pods_that_stay_stopped(killed: list[bytes]) -> None:
    assert hold(Writer(world := world_from_bytes(killed[16])), view(world), adopt.MACHINE).endswith("abort: db-0, db-1")


@pytest.mark.parametrize(("old", "option", "warns"), [(OLD, "old-db", True), (named(NAME, "store"), "store-db", False)])
def test_software_that_stores_the_names_of_its_members(old: Obj, option: str, warns: bool) -> None:
    new = named(NAME, "data")
    new["spec"]["template"]["spec"]["containers"][0]["image"] = "quay.io/coreos/etcd:v3.6.5"
    world = renamed(old, new)
    assert ("stores the names" in str(adopt.prepare(view(world), Writer(world), [option])[1])) is warns
