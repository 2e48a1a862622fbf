"""The simulated members answer from their models, in this process and over HTTP."""

import re
from functools import cache

import pytest
from tests.recorded_members import RECORDINGS, WORKLOADS, load, replay, summary

from quorate.drills.deploy import create_manifest, in_creation_order
from quorate.drills.preparation import prepare
from quorate.inputs.apply import apply
from quorate.inputs.given import Input
from quorate.inputs.simulation import simulated_members
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.discovery import namespace_in
from quorate.model.status.group import GroupStatus
from quorate.simulator.world import WorldConfig, create_world
from quorate.sources.cluster.connect import connect
from quorate.sources.members import Members
from quorate.sources.simulated import evidence_of_world
from quorate.testing import Cluster


def deployed():
    world = create_world(1, WorldConfig(heartbeats=False))
    apply(world, [WORKLOADS / "etcd.yaml"])
    world.run_for(MINUTE)
    return world


def status(world, members=None, name="etcd"):
    application = next(a for a in namespace_in(evidence_of_world(world), "default").applications if a.name == name)
    return GroupStatus(application, (members or simulated_members(world)).ask([application]))


def seen(world, *keys):
    found = summary(status(world))
    return tuple(found[key] for key in keys)


def test_it_begins_with_the_given_leader_and_changes_no_object():
    for leader in ("etcd-0", "etcd-1", "etcd-2"):
        world = deployed()
        revision = world.revision
        group = status(world, simulated_members(world, [("default", leader)]))
        world.run_for(SECOND)
        assert ([m.name for m in group.leaders], group.can_lose, group.problems) == ([leader], 1, ())
        assert (group.sources, world.revision) == (("simulation",), revision)


@pytest.mark.parametrize("was_asked", [True, False])
def test_a_fault_shows_whether_or_not_it_was_asked_before(was_asked):
    world = deployed()
    members = simulated_members(world, [("default", "etcd-1")])
    if was_asked:
        status(world, members)
    fault = world.inject("pod-crashing", pod="etcd-1")
    world.run_for(MINUTE)
    leaders, *rest = seen(world, "leaders", "writable", "can_lose", "problems")
    assert leaders in (["etcd-0"], ["etcd-2"])
    assert rest == [True, 0, {"member-down": ["etcd-1"]}]
    world.undo(fault)
    world.run_for(10 * MINUTE)
    assert seen(world, "leaders", "can_lose", "problems") == (leaders, 1, {})


def test_a_member_on_a_lost_node_cannot_be_asked():
    world = deployed()
    world.inject("node-down", node=world.get("pods", "default", "etcd-2")["spec"]["nodeName"])
    assert seen(world, "writable", "outcomes") == (True, {"etcd-2": "unreachable"})


def test_a_new_member_gets_a_model_and_the_leader_stays():
    world = deployed()
    status(world, simulated_members(world, [("default", "etcd-2")]))
    world.client().patch("statefulsets.apps", "default", "etcd", {"spec": {"replicas": 5}})
    world.run_for(MINUTE)
    assert seen(world, "leaders", "can_lose") == (["etcd-2"], 2)


def test_a_switchover_needs_a_target_that_has_caught_up():
    world = deployed()
    members = simulated_members(world, [("default", "etcd-0")])
    group = status(world, members)
    world.inject("pod-hanging", pod="etcd-1")
    world.run_for(SECOND)

    def switch_to(pod):
        return members.act(group.application.software, "act", group.leaders[0].pod, {"target": {"pod": pod}})

    assert (switch_to("etcd-1"), seen(world, "leaders")) == ("etcd-1 cannot become the leader now", (["etcd-0"],))
    assert (switch_to("etcd-2"), seen(world, "leaders", "writable")) == ("", (["etcd-2"], True))


def test_a_restarted_member_waits_for_its_manual_step():
    world = _running("vault.yaml").fork()
    assert status(world, name="vault").problems == ()
    world.inject("pod-killed", pod="vault-1")
    world.run_for(MINUTE)
    found = summary(status(world, name="vault"))
    assert (found["problems"], found["writable"], found["can_lose"]) == ({"sealed": ["vault-1"]}, True, 0)


def test_a_partition_ends_with_its_fault():
    world = deployed()
    status(world)
    world.inject("node-partitioned", node=world.get("pods", "default", "etcd-0")["spec"]["nodeName"], duration=MINUTE)
    world.run_for(50 * SECOND)
    assert seen(world, "writable", "problems") == (True, {"no-quorum": ["etcd-0"]})
    world.run_for(MINUTE)
    assert seen(world, "can_lose", "problems") == (1, {})
    assert len(status(world).application.up) == 3


def test_a_fork_goes_on_in_the_same_way():
    world = deployed()
    leader = status(world).leaders[0].name
    results = []
    for one in (world.fork(), world):
        one.inject("pod-hanging", pod=leader)
        one.run_for(10 * SECOND)
        results.append(summary(status(one)))
    assert results[0] == results[1]
    assert results[0]["problems"] == {"member-unresponsive": [leader]}


def test_a_served_cluster_answers_through_the_same_interface():
    with Cluster() as cluster:
        cluster.apply(WORKLOADS / "etcd.yaml")
        cluster.advance("1m")
        client = connect(kubeconfig=cluster.kubeconfig)
        members = Members.of(client)
        client.list("pods", "default")
        application = namespace_in(evidence_of_world(cluster._world), "default").applications[0]
        group = GroupStatus(application, members.ask([application]))
    assert (group.sources, group.can_lose, group.problems) == (("simulation",), 1, ())


# -- the same as real programs

STATES = r"healthy|(?:leader|primary)-gone|no-quorum"
RECORDED = sorted(f"{f.parent.name}/{f.stem}" for f in RECORDINGS.glob("*/*.yaml") if re.fullmatch(STATES, f.stem))


@cache
def _running(manifest):
    """With the nodes and Secrets that the manifest needs."""
    prepared = prepare(Input.of([WORKLOADS / manifest]).read().documents)
    world = prepared.factory(prepared.manifests)
    for one in in_creation_order(prepared.manifests):
        create_manifest(world, one)
    world.run_for(10 * MINUTE)
    return world


def verdict(group):
    """Return what does not depend on which member wins an election, or on what else a product reports in such a state."""
    found = summary(group)
    leaders = None if group.application.software.leadership == "shared" else len(found["leaders"])
    problems = [id for id in found["problems"] if id not in ("under-replicated", "replication-stopped")]
    is_sound = not found["problems"]
    return leaders, found["writable"], found["can_lose"], problems[:1], is_sound


@pytest.mark.parametrize("name", RECORDED)
def test_the_status_is_that_of_the_real_program(name):
    recording = load(name)
    evidence, application = replay(recording)
    real = GroupStatus(application, evidence.answers)
    faults = {"member-down": "pod-crashing", "member-unresponsive": "pod-hanging"}
    faults["writes-refused"] = "pod-crashing"  # a server that was stopped within its running container
    away = {pod: faults[problem.id] for problem in real.problems if problem.id in faults for pod in problem.pods}
    leaders = [*away, *(member.name for member in real.leaders if not name.endswith("-gone"))]
    world = _running(recording["manifest"]).fork()
    status(world, simulated_members(world, [("default", pod) for pod in leaders]), application.name)
    for pod, fault in away.items():
        world.inject(fault, pod=pod)
    is_cut = name.endswith("no-quorum") and not away
    for node in {pod["spec"]["nodeName"] for pod in world.reader.list("pods", "default")} if is_cut else ():
        world.inject("node-partitioned", node=node)
    world.run_for(2 * MINUTE * bool(away or is_cut))
    simulated = verdict(status(world, name=application.name))
    assert simulated == verdict(real), f"simulated {simulated}, real {verdict(real)}"


@pytest.mark.parametrize("leader", ["nats-0", "nats-1"])
def test_the_given_leader_also_leads_where_all_members_take_writes(leader):
    world = create_world(1, WorldConfig(heartbeats=False))
    apply(world, [WORKLOADS / "nats.yaml"])
    world.run_for(MINUTE)
    group = status(world, simulated_members(world, [("default", leader)]), "nats")
    assert ([m.name for m in group.leaders], group.can_lose, group.problems) == ([leader], 1, ())
