"""The kubelet's shortcuts change nothing: steps shared between replicas, and syncs of pods whose status is posted."""

from dataclasses import replace
from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.kube.clock import HOUR, SECOND
from quorate.simulator.nodes.simulated.decide import decide
from quorate.simulator.nodes.simulated.snapshot import take_snapshot
from quorate.simulator.nodes.simulated.sync import Idle

NAMES = ("web-0", "web-1", "web-2")
PROBE = {"httpGet": {"port": 80}, "periodSeconds": 2}
ANNOTATIONS = st.sampled_from(
    [
        {},
        {},
        {"ready-after": "3s"},
        {"ready": "false"},
        {"ready": "true"},
        {"live": "false"},
        {"start-after": "1s"},
        {"pull-after": "2s"},
        {"init-after": "2s"},
        {"crash-after": "4s"},
        {"crash-after.proxy": "1s"},
        {"calls": "db:5432"},
        {"needs-peers": "2"},
        {"fault": "CrashLoopBackOff"},
        {"fault": "ImagePullBackOff"},
        {"fault": "Succeeded"},
        {"architecture": "amd64"},
        {"killed-at": "2026-01-01T00:00:08Z"},
    ]
)
CONTAINERS = st.tuples(
    st.fixed_dictionaries(
        {"name": st.just("main"), "image": st.just("app:1")},
        optional={probe: st.just(PROBE) for probe in ("readinessProbe", "livenessProbe", "startupProbe")},
    ),
    st.sampled_from([[], [{"name": "proxy", "image": "proxy:1"}]]),
).map(lambda drawn: [drawn[0], *drawn[1]])
FIELDS = st.sampled_from(
    [
        {},
        {},
        {"restartPolicy": "Never"},
        {"activeDeadlineSeconds": 6},
        {"readinessGates": [{"conditionType": "Initialized"}]},
        {"initContainers": [{"name": "init", "image": "init:1"}]},
        {"initContainers": [{"name": "sidecar", "image": "init:1", "restartPolicy": "Always"}]},
    ]
)
CHANGES = ("annotate", "stop", "image", "status", "registry", "node", "nothing")
MOVES = st.lists(
    st.tuples(st.sampled_from(CHANGES), st.sampled_from(NAMES), ANNOTATIONS, st.sampled_from([0, 1, 7])), max_size=5
)


def change(cluster: Any, kind: str, name: str, annotations: dict[str, str]) -> None:
    if cluster.gone(name):
        return
    pod, node = cluster.pod(name), cluster.get("nodes", "", "node-0")
    match kind:
        case "annotate":
            cluster.annotate(name, **annotations)
        case "stop":
            cluster.ask_to_stop(name)
        case "image":
            containers = [{**c, "image": "app:2"} for c in pod["spec"]["containers"]]
            cluster.put("pods", {**pod, "spec": {**pod["spec"], "containers": containers}})
        case "status":
            cluster.put("pods", {**pod, "status": {**pod["status"], "conditions": []}})
        case "registry":
            cluster.annotate_node({"sim.quorate.dev/registry-down": "*"})
        case "node":
            meta = {**node["metadata"], "labels": {"kubernetes.io/arch": "arm64"}}
            status = {**node["status"], "addresses": [{"type": "InternalIP", "address": "172.18.9.9"}]}
            cluster.put("nodes", {**node, "metadata": meta, "status": status})


@settings(max_examples=60, deadline=None)
@given(CONTAINERS, ANNOTATIONS, FIELDS, MOVES)
def test_a_sync_decides_the_same_without_knowing_what_was_posted(
    make: Any, containers: Any, first: Any, fields: Any, moves: Any
) -> None:
    cluster, key = make(), ("default", NAMES[0])
    kubelet = cluster.manager.runners["kubelet"]

    def compare() -> None:
        memory = kubelet.memory_of(key)
        if memory is None or cluster.gone():
            return
        short, full = (take_snapshot(cluster.objects, key, m) for m in (memory, replace(memory, posted=None)))
        assert short is not None and full is not None
        for later in (0, 5 * SECOND, HOUR):
            assert decide(short, cluster.loop.now() + later) == decide(full, cluster.loop.now() + later)

    cluster.run_pod(annotations=first, containers=containers, **fields)
    compare()
    for kind, _, annotations, seconds in moves:
        kubelet.pause()
        change(cluster, kind, NAMES[0], annotations)
        compare()
        kubelet.resume()
        cluster.run(seconds)
        compare()


def test_replicas_share_the_equal_parts_of_their_statuses_and_settle(cluster: Any) -> None:
    containers = [{"name": "main", "image": "app:1"}]
    for name in NAMES:
        cluster.run_pod(name, containers=containers)
    one, other = cluster.status("web-1"), cluster.status("web-2")
    assert one["conditions"] is other["conditions"] and one["hostIPs"] is other["hostIPs"]
    assert one["containerStatuses"][0]["state"] is other["containerStatuses"][0]["state"]
    key = ("default", "web-2")
    snapshot = take_snapshot(cluster.objects, key, cluster.manager.runners["kubelet"].memory_of(key))
    assert isinstance(snapshot, Idle)
