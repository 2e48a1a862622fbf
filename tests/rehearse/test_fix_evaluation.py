"""How many drills the evaluation of fixes runs, and which StatefulSets it evaluates together."""

import copy

import pytest
from tests.rehearse.conftest import KNOWN

from quorate.drills.runner import DrillRunner
from quorate.drills.steps import definitions
from quorate.drills.trial import Trial
from quorate.rehearse.fix_evaluation import related_sets
from quorate.rehearse.fixes import PROPOSERS


def renamed(docs, name: str):
    """Replicas of the manifests with another name and label."""
    docs = copy.deepcopy(docs)
    for doc in docs:
        doc["metadata"]["name"] = name
        if doc["kind"] == "StatefulSet":
            doc["spec"]["serviceName"] = name
            doc["spec"]["selector"] = {"matchLabels": {"app": name}}
            doc["spec"]["template"]["metadata"]["labels"] = {"app": name}
        else:
            doc["spec"]["selector"] = {"app": name} if doc["kind"] == "Service" else {"matchLabels": {"app": name}}
    return docs


def test_fixes_take_few_drills_and_the_progress_counts_them(etcd, rehearse, monkeypatch) -> None:
    run, drills, messages = DrillRunner.run, [], []

    def counted(self, drill):
        drills.append(drill.name)
        return run(self, drill)

    monkeypatch.setattr(DrillRunner, "run", counted)
    etcd.without_spread().without_budget().without_probe()
    etcd.set["metadata"]["annotations"] = {"quorate.dev/settings": "dns-cache=0s"}  # else min-ready is a fourth fix
    names = "node-drain", "rolling-update", "pod-delete", "node-crash"
    report = rehearse(etcd, *names, prove=True, on_progress=messages.append, conditions=KNOWN)
    assert report.fix_evaluation.remaining == ()
    assert len(drills) < 4 * len(names), "three fixes: less than four times the drills of the report"
    assert {"fixes for etcd: 0 of 3 evaluated", "fixes for etcd: 3 of 3 evaluated"} <= set(messages)


def test_the_drills_without_a_fix_are_not_repeated(etcd, rehearse, monkeypatch) -> None:
    run, drills = DrillRunner.run, []

    def counted(self, drill):
        drills.append(drill.name)
        return run(self, drill)

    monkeypatch.setattr(DrillRunner, "run", counted)
    rehearse(etcd.without_budget(), "node-drain", "pod-delete", prove=True, conditions=KNOWN)
    assert sorted(drills) == ["node-drain", "node-drain", "pod-delete"], "a budget changes nothing for a deleted pod"


def test_the_effort_grows_with_the_number_of_sets_not_with_its_square(etcd, rehearse, monkeypatch) -> None:
    run, drills = DrillRunner.run, []

    def counted(self, drill):
        drills.append(self.workload.title)
        return run(self, drill)

    monkeypatch.setattr(DrillRunner, "run", counted)
    docs = etcd.without_spread().without_budget().docs()
    rehearse(docs, "node-drain", prove=True, conditions=KNOWN)
    for_one = len(drills)
    drills.clear()
    report = rehearse([*renamed(docs, "a"), *renamed(docs, "b")], "node-drain", prove=True, conditions=KNOWN)
    assert {f.proposal.workload for f in report.fix_evaluation.fixes} == {"a", "b"}
    with_all_fixes = 1
    assert (drills.count("a"), drills.count("b")) == (for_one + with_all_fixes, for_one + with_all_fixes)


def test_unrelated_sets_are_deployed_together_only_once_the_fixes_are_known(etcd, rehearse, monkeypatch) -> None:
    deploy, deployed = Trial.__call__, []

    def counted(self, manifests):
        deployed.append("".join(m.obj["metadata"]["name"] for m in manifests if m.obj["kind"] == "StatefulSet"))
        return deploy(self, manifests)

    monkeypatch.setattr(Trial, "__call__", counted)
    docs = etcd.without_budget().docs()
    report = rehearse([*renamed(docs, "a"), *renamed(docs, "b")], "node-drain", prove=True)
    assert {f.proposal.workload for f in report.fix_evaluation.fixes} == {"a", "b"}
    assert set(deployed[:-1]) == {"a", "b"} and deployed[-1] == "ab"


def test_fixes_are_tried_with_those_of_the_applications_that_they_need(etcd, rehearse) -> None:
    """Brokers on three nodes are of no use while all of their ZooKeeper is on one."""
    docs = etcd.without_spread().docs()
    brokers, store = renamed(docs, "kafka"), renamed(docs, "zk")
    store[-1]["spec"]["template"]["spec"]["containers"][0] |= {"image": "zookeeper:3.9"}
    env = {"KAFKA_ZOOKEEPER_CONNECT": "zk:2181", "KAFKA_DEFAULT_REPLICATION_FACTOR": "3"}
    brokers[-1]["spec"]["template"]["spec"]["containers"][0] |= {
        "image": "cp-kafka:7.9.0",
        "env": [{"name": name, "value": value} for name, value in env.items()],
    }
    evaluation = rehearse([*brokers, *store], "node-crash", prove=True).fix_evaluation
    assert {(f.proposal.workload, f.proposal.id) for f in evaluation.fixes} == {("kafka", "spread"), ("zk", "spread")}
    assert {o.verdict for o in evaluation.remaining} == {"degraded"}


def test_servers_and_those_that_watch_them_are_each_spread_and_protected(etcd, rehearse) -> None:
    """Neither helps without the other."""
    docs = etcd.without_spread().without_budget().docs()
    servers, watchers = renamed(docs, "cache"), renamed(docs, "sentinel")
    for doc, command in ((servers[-1], "redis-server --replicaof cache-0"), (watchers[-1], "redis-sentinel")):
        container = doc["spec"]["template"]["spec"]["containers"][0]
        container |= {
            "image": "redis:8",
            "command": ["sh", "-c", f"{command} # sentinel monitor m cache-0.cache 6379 2"],
            "ports": [{"containerPort": 26379 if command == "redis-sentinel" else 6379}],
        }
        del container["readinessProbe"]
    evaluation = rehearse([*servers, *watchers], "node-drain", "node-crash", prove=True).fix_evaluation
    assert {(f.proposal.workload, id) for f in evaluation.fixes for id in f.proposal.ids} >= {
        ("cache", "spread"),
        ("sentinel", "spread"),
    }
    assert "fail" not in {o.verdict for o in evaluation.remaining}


def test_fixes_name_steps_that_exist() -> None:
    named = {step for proposer in PROPOSERS.values() for step in proposer.steps}
    assert named and named <= definitions().keys()


@pytest.mark.parametrize(
    ("shared", "groups"),
    [
        ({}, [{"a"}, {"b"}]),
        ({"kind": "Service", "metadata": {"name": "all"}, "spec": {"selector": {"team": "x"}}}, [{"a", "b"}]),
        (
            {"kind": "Service", "metadata": {"name": "all", "namespace": "other"}, "spec": {"selector": {"team": "x"}}},
            [{"a"}, {"b"}],
        ),
        ({"kind": "PodDisruptionBudget", "metadata": {"name": "all"}, "spec": {"selector": {}}}, [{"a", "b"}]),
    ],
)
def test_sets_are_related_by_what_selects_both(etcd, shared, groups) -> None:
    docs = [*renamed(etcd.docs(), "a"), *renamed(etcd.docs(), "b")]
    for doc in docs:
        if doc["kind"] == "StatefulSet":
            doc["spec"]["template"]["metadata"]["labels"]["team"] = "x"
    assert related_sets([*docs, *([shared] if shared else [])]) == groups


def test_sets_are_related_by_scheduling_rules_and_a_common_governing_service(etcd) -> None:
    def sets():
        return [*renamed(etcd.docs(), "a"), *renamed(etcd.docs(), "b"), *renamed(etcd.docs(), "c")]

    docs = sets()
    docs[2]["spec"]["template"]["spec"]["affinity"] = {
        "podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [
                {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "c"}}}
            ]
        }
    }
    assert related_sets(docs) == [{"a", "c"}, {"b"}]
    docs = sets()
    docs[5]["spec"]["serviceName"] = "a"
    assert related_sets(docs) == [{"a", "b"}, {"c"}]
