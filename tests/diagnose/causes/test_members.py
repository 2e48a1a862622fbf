"""The answers of members as evidence: those recorded from real programs, and those of the simulator."""

from dataclasses import replace
from functools import cache
from typing import get_args

import pytest
from tests.recorded_members import RECORDINGS, WORKLOADS, load, replay

from quorate.diagnose import causes
from quorate.diagnose.causes.members import ENTRIES
from quorate.diagnose.engine import diagnose
from quorate.inputs.apply import apply
from quorate.inputs.simulation import simulated_members
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.discovery import namespace_in
from quorate.model.fix import Delete, Manual, ObjectRef
from quorate.model.status.answers import Answer
from quorate.model.status.group import TITLES, GroupStatus
from quorate.simulator.world import WorldConfig, create_world
from quorate.software.queries import MemberState, Symptom
from quorate.sources.simulated import evidence_of_world

NAMES = sorted(f"{file.parent.name}/{file.stem}" for file in RECORDINGS.glob("*/*.yaml"))


def test_every_problem_has_a_cause_and_advice():
    known = {cause.id: cause for cause in causes.load()}
    assert set(ENTRIES) == set(TITLES)
    for id, entry in ENTRIES.items():
        assert known[entry.cause or id].description and entry.do


@pytest.mark.parametrize("name", NAMES)
def test_a_recorded_problem_is_found_although_all_pods_are_ready(name):
    recording = load(name)
    recording["pods"] = {pod: {**seen, "ready": True} for pod, seen in recording["pods"].items()}
    evidence, application = replay(recording)
    problems = GroupStatus(application, evidence.answers).problems
    found = diagnose(evidence, application.workloads[0].obj)
    assert not found.unexamined
    if not problems:  # a manifest of the lab may have a mistake of its own
        assert found.findings == diagnose(replace(evidence, answers={}), application.workloads[0].obj).findings
    assert not problems or not found.is_ok
    given = {item.message for finding in found.findings for item in finding.evidence_for}
    has_all_pods = len(application.pods) == len(application.members)
    assert {p.text for p in problems if has_all_pods or p.id != "member-down"} <= given
    actions = [action for f in found.findings if f.cause in ENTRIES for action in f.advice.actions]
    hung = [pod for problem in problems if problem.id == "member-unresponsive" for pod in problem.pods]
    restarts = [Manual(effects=(Delete(ObjectRef("Pod", application.namespace, pod)),)) for pod in hung]
    assert set(actions) <= set(restarts), "only the restart of a hung member is advised, and without a command"
    if has_all_pods and any(p.id != "syncing" for p in problems):
        assert found.verdict == "problem"
        first = next(f for f in found.findings if f.evidence_for[0].message in {p.text for p in problems})
        assert first.severity == "problem" and not first.explained_by


@cache
def _running(manifest):
    world = create_world(1, WorldConfig(heartbeats=False))
    apply(world, [WORKLOADS / f"{manifest}.yaml"])
    world.run_for(10 * MINUTE)
    answers(world)
    return world


def running(manifest="etcd"):
    return _running(manifest).fork()


def answers(world):
    return simulated_members(world).ask(namespace_in(evidence_of_world(world), "default").applications)


def diagnosed(world, given=None, of=("statefulsets.apps", None)):
    given = answers(world) if given is None else given
    evidence = replace(evidence_of_world(world), answers=given)
    return diagnose(
        evidence, next(o for o in evidence.list(of[0], "default") if of[1] in (None, o["metadata"]["name"]))
    )


def test_healthy_says_whether_the_members_were_asked():
    world = running()
    forbidden = {key: [Answer("forbidden", detail="no role")] for key in answers(world)}
    found = [diagnosed(world, given) for given in (None, {}, forbidden)]
    assert [(one.verdict, one.members) for one in found] == [
        ("healthy", "3 of 3 simulated members answered"),
        ("ready, members not asked", "the members were not asked"),
        ("ready, members not asked", "0 of 3 members answered; etcd-0, etcd-1, etcd-2: may not be queried: no role"),
    ]


@pytest.mark.parametrize("symptom", get_args(Symptom))
def test_what_a_ready_member_reports_is_the_cause(symptom):
    world = running()
    state = MemberState(role="follower", joined=False, symptoms={symptom: "its own words"})
    given = answers(world)
    pod = next(key for key, own in given.items() if not own[-1].state.leads)
    found = diagnosed(world, {**given, pod: [Answer(state=state)]})
    assert found.verdict == ("progressing" if symptom == "syncing" else "problem")
    assert found.findings[0].cause == (ENTRIES[symptom].cause or symptom)
    assert found.findings[0].evidence_for[0].message.endswith("its own words")
    assert "holds" not in found.blast_radius.text()


def test_the_reason_why_members_are_down_comes_before_the_lost_quorum():
    world = running()
    world.inject("pod-crashing", pod="etcd-[12]", exit_code=137)
    world.run_for(3 * MINUTE)
    found = diagnosed(world)
    assert found.first.cause == diagnosed(world, {}).first.cause
    assert [f.explained_by for f in found.findings if f.cause == "no-quorum"] == [found.first.cause]
    assert all(f.explained_by for f in found.findings if f.cause in ENTRIES)


def test_a_split_brain_comes_before_the_advice_to_reconnect_the_node():
    world = running("redis-sentinel")
    world.inject("node-partitioned", node=world.get("pods", "default", "redis-0")["spec"]["nodeName"])
    world.run_for(2 * MINUTE)
    assert diagnosed(world, {}).first.cause == "node-lost"
    assert [f.cause for f in diagnosed(world).findings][:2] == ["split-brain", "node-lost"]


def test_a_rollout_is_no_problem_while_writes_go_on():
    world = running()
    slow = {"sim.quorate.dev/start-after": "10s", "sim.quorate.dev/ready-after": "10s"}
    world.client().patch(
        "statefulsets.apps", "default", "etcd", {"spec": {"template": {"metadata": {"annotations": slow}}}}
    )
    verdicts = set()
    for _ in range(10):
        world.run_for(7 * SECOND)
        verdicts.add(diagnosed(world).verdict)
    assert verdicts == {"progressing", "healthy"}


def test_a_pod_is_not_blamed_for_another_member():
    world = running()
    given = {**answers(world), ("default", "etcd-1"): [Answer("timeout")]}
    verdicts = {pod: diagnosed(world, given, ("pods", pod)).first for pod in ("etcd-0", "etcd-1")}
    assert verdicts["etcd-1"].cause == "member-unresponsive"
    assert verdicts["etcd-0"] is None or verdicts["etcd-0"].cause != "member-unresponsive"
