"""A lost node is one finding, which lists all affected workloads, the worst first."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from quorate.diagnose.diagnosing import diagnose_dump, diagnose_world
from quorate.diagnose.playbook import built_in
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, diagnose_evidence
from quorate.diagnose.target import AmbiguousTargetError
from quorate.kube.clock import MINUTE
from quorate.kube.times import parse_time
from quorate.model.evidence import Evidence, collect
from quorate.model.target import Target, TargetError
from quorate.simulator.world import World, create_world

CASES = Path(__file__).parent / "cases"


def workload(kind: str, name: str, replicas: int, **pod: Any) -> dict[str, Any]:
    labels = {"app": name}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "i:1"}], **pod}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    if kind == "StatefulSet":
        spec["serviceName"] = name
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}


@pytest.fixture(scope="module")
def world() -> World:
    """All members of `votes` are on the lost node, and one member of `spread`."""
    world = create_world(seed=1)
    client = world.client()
    for name in ("votes", "spread"):
        metadata = {"name": name, "namespace": "default"}
        service = {"clusterIP": "None", "selector": {"app": name}, "ports": [{"port": 80}]}
        client.create("services", {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": service})
    client.create("statefulsets.apps", workload("StatefulSet", "spread", 3))
    client.create("statefulsets.apps", workload("StatefulSet", "votes", 3, nodeName="node-0"))
    client.create("deployments.apps", workload("Deployment", "calm", 1, nodeName="node-1"))
    world.run_for(5 * MINUTE)
    world.inject("node-down", node="node-0")
    world.run_for(10 * MINUTE)
    return world


def diagnose(world: World, *targets: Target) -> DiagnosisResult:
    return diagnose_world(world, DiagnosisRequest(tuple((t, None) for t in targets)))


def printed(result: DiagnosisResult) -> list[str]:
    return diagnosis_formats(result).render("text").splitlines()


def test_a_lost_node_is_told_once(world: World) -> None:
    result = diagnose(world)
    (shared,) = result.shared
    assert shared.objects == ("Node/node-0",) and shared.finding.cause == "node-lost"
    assert [d.diagnosis.name for d in shared.dependents] == ["votes", "spread"]
    assert shared.dependents[0].pods == ("votes-0", "votes-1", "votes-2")
    lines = printed(result)
    assert sum("Bring the node back" in line for line in lines) == 1
    assert sum(line.startswith("A node is unreachable: node-0  since ") for line in lines) == 1
    assert "1 other workload healthy" in lines
    (data,) = diagnosis_formats(result).envelope()["sharedCauses"]
    assert data["objects"] == ["Node/node-0"] and data["dependents"][1]["pods"] == list(shared.dependents[1].pods)


def test_a_lost_majority_is_named_with_its_time(world: World) -> None:
    votes, spread = (d.diagnosis.blast_radius for d in diagnose(world).shared[0].dependents)
    lost_at = diagnose(world).shared[0].finding.since
    assert votes.quorum_lost_at == lost_at is not None and spread.quorum_lost_at is None
    assert votes.text().startswith("no majority since ") and "0 of 3 members serve, 2 are needed" in votes.text()
    assert "majority of 2 holds" in spread.text()


def test_a_node_is_diagnosed_with_all_its_workloads(world: World) -> None:
    lost, well = diagnose(world, Target("Node", "node-0")), diagnose(world, Target("", "node-1"))
    assert printed(lost)[0].startswith("Node/node-0 does not answer (for ") and lost.exit_code == 1
    assert "calm" in {d.name for d in well.diagnoses}
    assert printed(well)[0].startswith("Node/node-1 is ready; pods of ")
    assert any(line.startswith("deployment/calm ") and line.endswith("1/1 ready  healthy") for line in printed(well))


def test_correlated_rules_do_not_contradict_the_diagnosis(world: World) -> None:
    """The creation of a set is no update, and pods that the node took along were not deleted by accident."""
    request = DiagnosisRequest(((Target("StatefulSet", "votes"), built_in("stateful-failure-modes")),))
    run = diagnose_world(world, request).diagnoses[0].playbook
    assert run is not None
    assert [r.id for r in run.rules if r.result == "correlated"] == ["quorum-loss", "partition"]


def test_a_name_without_a_kind(world: World) -> None:
    assert [d.label for d in diagnose(world, Target("", "votes")).diagnoses] == ["StatefulSet/votes"]
    assert [d.label for d in diagnose(world, Target("", "votes-1")).diagnoses] == ["StatefulSet/votes"]
    with pytest.raises(TargetError, match="there is statefulset/votes -n default"):
        diagnose(world, Target("", "votes", "elsewhere"))
    fork = world.fork()
    fork.client().create("deployments.apps", workload("Deployment", "votes", 1))
    with pytest.raises(AmbiguousTargetError) as error:
        diagnose(fork, Target("", "votes"))
    assert [c.kind for c in error.value.choices] == ["StatefulSet", "Deployment"]


def test_nothing_is_wrong_in_an_empty_cluster() -> None:
    empty = create_world(seed=1)
    assert diagnose(empty).exit_code == 0 and not diagnose(empty).diagnoses
    with pytest.raises(TargetError, match="there is no namespace absent"):
        diagnose_world(empty, DiagnosisRequest(namespace="absent"))


def test_a_namespace_that_cannot_be_deleted_says_why() -> None:
    message = "Some content has finalizers remaining: example.com/hold in 1 resource instances"
    condition = {"type": "NamespaceFinalizersRemaining", "status": "True", "message": message}
    ending = {
        "apiVersion": "v1",
        "kind": "Namespace",
        "metadata": {"name": "shop", "deletionTimestamp": "2026-03-01T12:00:00Z"},
        "status": {"phase": "Terminating", "conditions": [condition]},
    }
    evidence = Evidence(collect([ending]), parse_time("2026-03-01T12:30:00Z"))
    for request in (DiagnosisRequest(namespace="shop"), DiagnosisRequest(((Target("Namespace", "shop"), None),))):
        (diagnosis,) = diagnose_evidence(evidence, request).diagnoses
        assert (
            diagnosis.label == "Namespace/shop" and f"it is being deleted: {message}" in diagnosis.symptoms[0].message
        )


@pytest.mark.parametrize(
    ("name", "objects", "dependents"),
    [
        ("app-alias-of-nothing", ("Service/redis",), ["members", "trolley"]),
        ("app-database-name", ("ConfigMap/ledger-db-config",), ["balances", "history", "ledgerwriter"]),
        ("media-nfs-down", (), ["thumbnails", "transcoder"]),
        ("corefile-unknown-directive", ("Deployment/coredns",), ["catalog", "checkout", "gateway", "mailer", "search"]),
    ],
)
def test_what_is_the_same_for_several_workloads_is_told_once(
    name: str, objects: tuple[str, ...], dependents: list[str]
) -> None:
    namespace = json.loads((CASES / f"{name}.json").read_text())["target"].rpartition(" ")[2]
    result = diagnose_dump([CASES / f"{name}.tar.xz"], DiagnosisRequest(namespace=namespace))
    (shared,) = result.shared
    assert shared.objects == objects and [d.diagnosis.name for d in shared.dependents] == dependents
    lines = printed(result)
    assert sum(line.strip().startswith("Do: ") for line in lines) == 1, lines


def test_alike_troubles_of_their_own_are_not_shared() -> None:
    """Both run out of memory, and each needs a limit of its own."""
    world = create_world(seed=1)
    for name in ("cart", "orders"):
        pod = workload("Deployment", name, 1)
        faults = {"sim.quorate.dev/fault": "CrashLoopBackOff", "sim.quorate.dev/exit-code": "137"}
        pod["spec"]["template"]["metadata"]["annotations"] = faults
        world.client().create("deployments.apps", pod)
    world.run_for(10 * MINUTE)
    result = diagnose(world)
    assert [d.first.cause for d in result.diagnoses if d.first] == ["crash-out-of-memory"] * 2
    assert result.shared == ()


def test_all_text_names_objects_as_kubectl_does(world: World) -> None:
    text = diagnosis_formats(diagnose(world)).render("markdown")
    assert "node/node-0" in text and "pod/votes-0" in text
    assert not re.findall(r"\b(?:Node|Pod|StatefulSet|ControllerRevision)/\S+", text)
