"""What `quorate resize` says before members move, and a move from the command line."""

import json
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, Writer, statefulset, view, world_with_set
from tests.stepped import stepped_cluster

from quorate.change.guards import choose_sizes
from quorate.change.move import Move
from quorate.change.move_guards import check_move, choose_zones, notes_on_move, read_moved
from quorate.cli.main import main
from quorate.engine.group_view import GroupView
from quorate.engine.steps import RefusedError
from quorate.kube.objects import with_metadata, with_spec
from quorate.simulator.world import World
from quorate.testing import Cluster

GIB = 2**30
SMALLER, FASTER = Move(sizes={"data": "500Mi"}), Move({"data": "topology-aware"})


@pytest.fixture(scope="module")
def world() -> World:
    return world_with_set(replicas=1)


def applied(claim: Any) -> Any:
    return with_metadata(
        claim,
        managedFields=[{"manager": "kustomize-controller", "operation": "Apply"}],
        labels={"kustomize.toolkit.fluxcd.io/name": "db"},
    )


@pytest.mark.parametrize(
    ("move", "fields", "reason"),
    [
        (SMALLER, {"used": 460 * 2**20}, "holds 460 MiB, which does not fit into 500Mi with a tenth to spare"),
        (FASTER, {"claim": lambda claim: with_spec(claim, volumeMode="Block")}, "is a raw block device"),
        (FASTER, {"claim": applied}, "Flux applies PVC data-db-0 itself"),
        (SMALLER, {"new_class": None}, "has no StorageClass that could create its new volume"),
        (Move(zones={"db-0": "zone-b"}), {}, "StorageClass standard chooses the zone itself"),
        (replace(SMALLER, method="clone"), {}, "cannot give PVC data-db-0 another driver or a smaller size"),
        (replace(FASTER, method="snapshot"), {}, "no VolumeSnapshotClass of the driver"),
        (replace(FASTER, method="rebuild"), {}, "is not known to rebuild itself safely"),
    ],
)
def test_refusals(world: World, move: Move, fields: dict[str, Any], reason: str) -> None:
    [one] = read_moved(Writer(world), view(world), move)
    one = replace(one, **{name: new(one.claim) if callable(new) else new for name, new in fields.items()})
    with pytest.raises(RefusedError, match=reason):
        check_move(view(world), move, [one], GroupView())


def test_a_second_user_of_the_pvc_is_refused(world: World) -> None:
    seen = view(world)
    moved = read_moved(Writer(world), seen, SMALLER)
    check_move(seen, SMALLER, [replace(moved[0], used=440 * 2**20)], GroupView())
    with pytest.raises(RefusedError, match="is also used by backup"):
        check_move(replace(seen, other_pods=(with_metadata(seen.pods[0], name="backup"),)), SMALLER, moved, GroupView())


def test_zones_are_checked(world: World) -> None:
    seen, nodes = view(world), world.reader.list("nodes", None)
    assert sorted(len(choose_zones(seen, [f"zone-{z}"], nodes)) for z in "abc") == [0, 1, 1]
    with pytest.raises(RefusedError, match="The zones are zone-a, zone-b and zone-c"):
        choose_zones(seen, ["zone-x"], nodes)
    with pytest.raises(RefusedError, match="db-7 is not a pod"):
        choose_zones(seen, ["db-7=zone-a"], nodes)


@pytest.mark.parametrize(("used", "text"), [(None, "for up to about 40s"), (30 * GIB, "for about 5m37s")])
def test_the_plan_says_how_long_a_single_server_is_down(world: World, used: int | None, text: str) -> None:
    moved = [replace(one, used=used) for one in read_moved(Writer(world), view(world), FASTER)]
    assert next(notes_on_move(view(world), FASTER, moved, [])).startswith(f"statefulset/db is down {text}")


def test_the_plan_says_that_volumes_shrink(world: World) -> None:
    moved = read_moved(Writer(world), view(world), SMALLER)
    assert "shrink from 1Gi to 500Mi" in next(notes_on_move(view(world), SMALLER, moved, []))


@pytest.mark.parametrize("size", ["20", "500m"])
def test_a_size_without_its_unit_is_refused(world: World, size: str) -> None:
    with pytest.raises(RefusedError, match="check its unit"):
        choose_sizes(view(world), view(world).obj, [size])


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with stepped_cluster(nodes=3, speed=60) as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        made.apply(statefulset(replicas=1))
        made.wait_for("statefulset/db", "rollout", within="5m", namespace=NAMESPACE)
        yield made


def resize(cluster: Cluster, capsys: pytest.CaptureFixture[str], *words: str) -> tuple[int, dict[str, Any]]:
    with pytest.raises(SystemExit) as ended:
        main(["resize", "sts/db", *words, "-o", "json", "-n", NAMESPACE, "--kubeconfig", str(cluster.kubeconfig)])
    return int(ended.value.code or 0), json.loads(capsys.readouterr().out)


def test_a_failure_that_the_simulation_cannot_judge_can_be_overruled(
    cluster: Cluster, capsys: pytest.CaptureFixture[str]
) -> None:
    elsewhere = [{"matchLabelExpressions": [{"key": "example.com/pool", "values": ["made-on-demand"]}]}]
    fields = {
        "provisioner": "example.com/disks",
        "volumeBindingMode": "WaitForFirstConsumer",
        "allowedTopologies": elsewhere,
    }
    cluster.apply({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "far"}, **fields})
    code, report = resize(cluster, capsys, "--storage-class", "far", "--dry-run")
    assert (code, report["state"]) == (1, "refused")
    assert "does not model the provisioner example.com/disks" in report["notes"][0]
    code, report = resize(cluster, capsys, "--storage-class", "far", "--dry-run", "--ignore-simulation")
    assert (code, report["state"]) == (0, "planned")
    assert any(note.startswith("the simulation failed") for note in report["notes"])


def test_a_move_adds_no_claim(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> None:
    code, report = resize(cluster, capsys, "--storage-class", "retained", "--add-claim", "wal=1Gi:/wal", "--dry-run")
    assert (code, report["state"]) == (1, "refused")
    assert "make one change after the other" in report["result"]


def test_a_quota_needs_room_for_one_more_volume(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> None:
    meta = {"name": "disks", "namespace": NAMESPACE}
    cluster.apply(
        {
            "apiVersion": "v1",
            "kind": "ResourceQuota",
            "metadata": meta,
            "spec": {"hard": {"requests.storage": "1600Mi"}},
        }
    )
    cluster.advance("1m")
    code, report = resize(cluster, capsys, "--storage-class", "retained", "--dry-run")
    assert (code, [note.partition(":")[0] for note in report["notes"]]) == (
        1,
        ["raise the quota for the time of the change"],
    )
    assert "exceeded quota: disks" in report["result"]
    code, report = resize(cluster, capsys, "--storage-class", "retained", "--storage", "500Mi", "--dry-run")
    assert (code, report["plan"]["restarted"]) == (0, ["db-0"])


def test_a_new_volume_hides_no_files_unless_that_is_accepted(
    cluster: Cluster, capsys: pytest.CaptureFixture[str]
) -> None:
    words = ("--add-claim", "wal=1Gi:/data/wal", "--dry-run")
    assert "would hide the files there" in resize(cluster, capsys, *words)[1]["result"]
    assert "would hide" not in resize(cluster, capsys, *words, "--ignore-problem=hidden-files")[1]["result"]
