"""The same seed gives the same trace in every process, and a world recovers when faults stop."""

import hashlib
import subprocess
import sys
from pathlib import Path

import orjson
import yaml
from hypothesis import example, given, settings
from hypothesis import strategies as st

from quorate.drills.deploy import DeployedWorld, deploy
from quorate.drills.drill_file import default_drills, drill_named
from quorate.drills.preparation import WorldFactory
from quorate.drills.requirements import cluster_requirements
from quorate.drills.runner import DrillRunner
from quorate.drills.sampling import Scrape
from quorate.drills.steps import delete_blocking_pods
from quorate.drills.trial import NO_RECORDING, Recording
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.objects import condition_of
from quorate.model.manifests import Manifest
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.report.formats import report_data
from quorate.sources.manifests.reader import read_manifests

ROOT = Path(__file__).parents[2]
ETCD = str(ROOT / "examples" / "etcd.yaml")


def traced(path: Path, seed: int, *more: str) -> str:
    command = [sys.executable, "-m", "quorate.cli.main", "rehearse", ETCD, "--seed", str(seed), "--trace", str(path)]
    drills = ("--drill", "node-drain", "--drill", "node-crash", "--drill", "rolling-update")
    subprocess.run([*command, "--no-fixes", *drills, *more], check=True, capture_output=True)
    return hashlib.sha256(path.read_bytes()).hexdigest()


def test_the_same_seed_gives_the_same_trace_in_another_process(tmp_path: Path) -> None:
    first = traced(tmp_path / "a", 7)
    assert traced(tmp_path / "b", 7) == first
    assert traced(tmp_path / "c", 8) != first


def test_a_trace_tells_every_commit_and_event_in_order(etcd, rehearse) -> None:
    report = rehearse(etcd, "pod-delete", "node-drain", recording=Recording(trace=True))
    lines = [orjson.loads(orjson.dumps(line)) for line in report.trace]
    assert [line["drill"] for line in lines] == sorted((line["drill"] for line in lines), reverse=True)
    for name in ("pod-delete", "node-drain"):
        own = [line for line in lines if line["drill"] == name]
        assert [line["revision"] for line in own] == sorted(line["revision"] for line in own)
        assert [line["time"] for line in own] == sorted(line["time"] for line in own)
    events = [line["event"] for line in lines if "event" in line]
    assert {
        "on": "StatefulSet/etcd",
        "type": "Normal",
        "reason": "SuccessfulCreate",
        "message": "Create Pod etcd-0 in StatefulSet etcd successful",
        "count": 2,
    } in events
    assert all("object" in line or "event" in line for line in lines)


def test_how_many_processes_play_makes_no_difference(etcd, tmp_path: Path) -> None:
    file = tmp_path / "etcd.yaml"
    file.write_text(yaml.safe_dump_all(etcd.without_spread().without_budget().docs()))
    manifests = read_manifests([str(file)])
    reports = [
        report_data(rehearse_manifests(manifests, default_drills()[:5], seed=1, jobs=jobs)) for jobs in (1, 2, 3)
    ]
    assert reports[0] == reports[1] == reports[2]


def test_a_recording_does_not_change_the_result() -> None:
    """Without one, a world leaves out what only people and monitoring read."""
    manifests = read_manifests([ETCD])
    drills = [drill for name in ("chaos", "registry-down", "zone-loss") if (drill := drill_named(name)) is not None]
    plain, recorded = (
        rehearse_manifests(manifests, drills, seed=5, prove=False, recording=recording)
        for recording in (NO_RECORDING, Recording(trace=True, scrape=Scrape(frozenset({"kube_pod_info"}))))
    )
    assert recorded.trace and plain.outcomes == recorded.outcomes


# -- worlds come to rest

_DEPLOYED: dict[bool, DeployedWorld] = {}


def deployed(ordered: bool) -> DeployedWorld:
    if ordered not in _DEPLOYED:
        objects = [m.obj for m in read_manifests([ETCD])]
        if ordered:
            objects[2]["spec"]["podManagementPolicy"] = "OrderedReady"
        assumed = cluster_requirements(tuple(Manifest(f"{i}", o) for i, o in enumerate(objects)))
        _DEPLOYED[ordered] = deploy(WorldFactory(3, None, 3, assumed)(assumed.manifests), assumed.manifests)
    return _DEPLOYED[ordered]


TROUBLE = st.one_of(
    st.tuples(st.just("delete"), st.integers(0, 2), st.sampled_from([0, 30])),
    st.tuples(st.just("power"), st.integers(0, 14), st.booleans()),
    st.tuples(st.just("cordon"), st.integers(0, 14), st.booleans()),
    st.tuples(st.just("scale"), st.integers(1, 4), st.none()),
    st.tuples(st.just("update"), st.sampled_from(["1", "2", "bad"]), st.none()),
    st.tuples(st.just("wait"), st.integers(1, 400), st.none()),
)

DEADLOCK = [("scale", 4, None), ("wait", 100, None), ("delete", 0, 30), ("delete", 1, 30)]


def after_troubles(troubles, *, ordered: bool):
    """Return the world and its etcd, five minutes after the nodes and the StatefulSet were restored."""
    world, (application,) = deployed(ordered).checkpoint.load()
    client = world.client("trouble", "trouble")
    for verb, what, how in troubles:
        try:
            _trouble(world, client, verb, what, how)
        except StatusError as refused:
            assert refused.reason in ("NotFound", "Conflict"), refused
        world.run_for(SECOND)
    for i in range(15):
        meta = {"annotations": {"sim.quorate.dev/down": None}}
        client.patch("nodes", "", f"node-{i}", {"metadata": meta, "spec": {"unschedulable": None}})
    template = {"metadata": {"annotations": {"rehearsal.quorate.dev/revision": None}}}
    client.patch("statefulsets.apps", "default", "etcd", {"spec": {"replicas": 3, "template": template}})
    world.run_for(5 * MINUTE)
    return world, application


def is_deadlocked(application) -> bool:
    """Whether a surplus pod keeps a member out of the zone of its volume."""
    pods = application.member_pods()
    messages = [(condition_of(pod, "PodScheduled") or {}).get("message", "") for pod in pods.values()]
    return "etcd-3" in pods and any("topology spread constraints" in message for message in messages)


def test_ordered_pods_that_must_be_spread_can_deadlock() -> None:
    """etcd-3 is in the zone of etcd-0's volume, so maxSkew admits etcd-0 only if etcd-3 goes or etcd-1 returns.

    Under OrderedReady, Kubernetes does neither before etcd-0 is ready.
    """
    _, ordered = after_troubles(DEADLOCK, ordered=True)
    _, parallel = after_troubles(DEADLOCK, ordered=False)
    assert is_deadlocked(ordered)
    assert parallel.all_serving()


@settings(max_examples=25, deadline=None)
@given(st.booleans(), st.lists(TROUBLE, max_size=8))
@example(True, DEADLOCK)
@example(
    True,
    [
        ("scale", 4, None),
        ("update", "bad", None),
        ("wait", 100, None),
        ("delete", 0, 0),
        ("wait", 9, None),
        ("delete", 1, 0),
        ("delete", 2, 0),
    ],
)
def test_the_world_converges_when_faults_stop(ordered: bool, troubles) -> None:
    world, application = after_troubles(troubles, ordered=ordered)
    # The broken pods of a bad update may have to go by hand.
    delete_blocking_pods(DrillRunner(world, application), "1m")
    if ordered and is_deadlocked(application):
        world.client().delete("pods", "default", "etcd-3")
        delete_blocking_pods(DrillRunner(world, application), "5m")
    assert world.run_until(lambda: application.all_serving(), 20 * MINUTE)
    found = world.reader.get("statefulsets.apps", "default", "etcd")
    assert found["status"]["observedGeneration"] == found["metadata"]["generation"]
    report = application.model.report(world.now)
    assert report.lost_writes == 0, "no volume was taken away"


def _trouble(world, client, verb: str, what, how) -> None:
    match verb:
        case "delete":
            client.delete("pods", "default", f"etcd-{what}", grace_seconds=how)
        case "power":
            annotations = {"sim.quorate.dev/down": "true" if how else None}
            client.patch("nodes", "", f"node-{what}", {"metadata": {"annotations": annotations}})
        case "cordon":
            client.patch("nodes", "", f"node-{what}", {"spec": {"unschedulable": how}})
        case "scale":
            client.patch("statefulsets.apps", "default", "etcd", {"spec": {"replicas": what}})
        case "update":
            meta = {"annotations": {"rehearsal.quorate.dev/revision": what}}
            client.patch("statefulsets.apps", "default", "etcd", {"spec": {"template": {"metadata": meta}}})
        case "wait":
            world.run_for(what * SECOND)
