"""The printed commands cost no majority and no data, whatever state the workload is in."""

import copy
import json
from pathlib import Path

import pytest
from click.testing import CliRunner
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster

from quorate.cli.main import app
from quorate.diagnose.advice.following import safe
from quorate.diagnose.engine import diagnose
from quorate.kube.clock import HOUR, MINUTE
from quorate.model.command import get
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import Delete, Fix, ObjectRef
from quorate.model.kubectl import shell_lines

CASES = Path(__file__).parents[1] / "cases"
STS = "statefulsets.apps"
OTHER_ZONES = {
    "podAntiAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": [
            {"topologyKey": "topology.kubernetes.io/zone", "labelSelector": {"matchLabels": {"app": "db"}}}
        ]
    }
}


@pytest.fixture
def cluster() -> ScenarioCluster:
    return ScenarioCluster(3)


def commands(cluster: ScenarioCluster, cause: str) -> list[str]:
    """Return the commands that change something, of the finding with this cause."""
    diagnosis = diagnose(cluster.evidence(), cluster.get(STS, "db"))
    (finding,) = [f for f in diagnosis.findings if f.cause == cause]
    found = [c for c in shell_lines(finding.advice.steps) if not c.startswith("kubectl get ")]
    assert found or not finding.advice.remedies, "--fix must not offer what no command should do"
    return found


def test_scaling_down_to_the_zones_is_advised_only_if_it_removes_the_waiting_pod(cluster: ScenarioCluster) -> None:
    cluster.statefulset(claims=False, podManagementPolicy="Parallel", pod={"affinity": OTHER_ZONES})
    cluster.run(MINUTE)
    assert commands(cluster, "anti-affinity") == [f"kubectl scale statefulset/db -n {NAMESPACE} --replicas=2"]
    (waiting,) = [p for p in cluster.evidence().list("pods", NAMESPACE) if not p["spec"].get("nodeName")]
    assert waiting["metadata"]["name"] == "db-2"
    cluster.client.delete("pods", NAMESPACE, "db-0")  # db-2 takes its zone, and the new db-0 waits
    cluster.run(5 * MINUTE)
    assert commands(cluster, "anti-affinity") == []


def test_a_new_template_reaches_the_broken_member_before_one_that_the_majority_needs(cluster: ScenarioCluster) -> None:
    cluster.statefulset(podManagementPolicy="Parallel", container={"resources": {"limits": {"memory": "1Gi"}}})
    fault = cluster.world.inject("pod-crashing", pod="db-2", namespace=NAMESPACE, exit_code=137)
    cluster.run(2 * MINUTE)
    assert "OnDelete" not in commands(cluster, "crash-out-of-memory")[-1], "the update begins with db-2 anyway"
    cluster.world.undo(fault)
    cluster.inject("pod-crashing", pod="db-0", namespace=NAMESPACE, exit_code=137)
    cluster.run(6 * MINUTE)
    hold, change, deletion, wait, resume = commands(cluster, "crash-out-of-memory")[-1].split(" && ")
    assert "OnDelete" in hold and "memory=2Gi" in change and deletion == f"kubectl delete pod db-0 -n {NAMESPACE}"
    assert "readyReplicas}=3" in wait
    assert (
        json.loads(resume.split("'")[1])["spec"]["updateStrategy"] == cluster.get(STS, "db")["spec"]["updateStrategy"]
    )


def test_a_deleted_member_comes_back_with_the_new_template(cluster: ScenarioCluster) -> None:
    cluster.statefulset(
        updateStrategy={"type": "RollingUpdate"}, container={"resources": {"limits": {"memory": "1Gi"}}}
    )
    cluster.inject("pod-crashing", pod="db-0", namespace=NAMESPACE, exit_code=137)
    cluster.run(2 * MINUTE)
    _, partition, change, deletion = commands(cluster, "crash-out-of-memory")
    assert "set resources" in change and "delete pod db-0" in deletion
    cluster.client.patch(STS, NAMESPACE, "db", json.loads(partition.split("'")[1]))
    cluster.set_image(STS, "db", "registry.example.com/app:2")
    cluster.client.delete("pods", NAMESPACE, "db-0")
    cluster.run(MINUTE)
    assert cluster.get("pods", "db-0")["spec"]["containers"][0]["image"].endswith(":2")


def test_on_delete_advises_to_delete_the_pod_that_serves_nobody_first(cluster: ScenarioCluster) -> None:
    cluster.statefulset(updateStrategy={"type": "OnDelete"})
    cluster.inject("pod-crashing", pod="db-1", namespace=NAMESPACE)
    cluster.run(5 * MINUTE)
    cluster.set_image(STS, "db", "registry.example.com/app:2")
    cluster.run(HOUR)
    assert commands(cluster, "on-delete-drift") == [f"kubectl delete pod db-1 -n {NAMESPACE}"]


def test_on_delete_advises_no_deletion_that_costs_the_majority(cluster: ScenarioCluster) -> None:
    cluster.statefulset(updateStrategy={"type": "OnDelete"})
    cluster.annotate_template(STS, "db", fault="NeverReady")
    cluster.client.delete("pods", NAMESPACE, "db-1")
    cluster.run(HOUR)
    assert commands(cluster, "on-delete-drift") == []


def budget(cluster: ScenarioCluster, name: str, **spec: object) -> None:
    selector: Obj = {"matchLabels": {"app": "db"}}
    cluster.create(
        "poddisruptionbudgets.policy", "policy/v1", "PodDisruptionBudget", name, {"selector": selector, **spec}
    )


def test_of_two_budgets_none_is_removed(cluster: ScenarioCluster) -> None:
    cluster.statefulset()
    budget(cluster, "all", maxUnavailable="100%")
    budget(cluster, "db", maxUnavailable=1)
    cluster.run(MINUTE)
    assert commands(cluster, "budgets-overlap") == []


@pytest.mark.parametrize(("unavailable", "is_narrowed"), [(1, True), ("100%", False)])
def test_pods_leave_a_wide_budget_only_if_their_own_protects_them(
    cluster: ScenarioCluster, unavailable: object, is_narrowed: bool
) -> None:
    cluster.statefulset()
    budget(cluster, "all", maxUnavailable=1, selector={})
    budget(cluster, "db", maxUnavailable=unavailable)
    cluster.run(MINUTE)
    assert [c.split()[:4] for c in commands(cluster, "budgets-overlap")] == [
        ["kubectl", "patch", "pdb", "all"]
    ] * is_narrowed


def test_a_budget_that_waits_for_a_failed_member_is_not_weakened(cluster: ScenarioCluster) -> None:
    cluster.statefulset()
    budget(cluster, "db", maxUnavailable=1)
    cluster.inject("pod-crashing", pod="db-1", namespace=NAMESPACE)
    node = cluster.get("pods", "db-2")["spec"]["nodeName"]
    cluster.client.patch("nodes", "", node, {"spec": {"unschedulable": True}})
    cluster.run(10 * MINUTE)
    assert commands(cluster, "budget-blocks") == []


def test_a_partition_stays_while_the_newest_revision_does_not_work(cluster: ScenarioCluster) -> None:
    cluster.statefulset(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 2}})
    cluster.annotate_template(STS, "db", fault="NeverReady")
    cluster.run(HOUR)
    findings = diagnose(cluster.evidence(), cluster.get(STS, "db")).findings
    assert findings and all(f.cause != "partition-forgotten" for f in findings)
    assert not any("partition" in c for f in findings for c in shell_lines(f.advice.steps))


def test_a_service_that_cannot_be_headless_is_not_deleted(cluster: ScenarioCluster) -> None:
    cluster.statefulset(serviceName="outside")
    cluster.service("outside", selector={"app": "db"}, type="LoadBalancer")
    cluster.run(10 * MINUTE)
    assert commands(cluster, "service-not-headless") == []


def test_the_service_whose_endpoints_an_operator_writes_stays(cluster: ScenarioCluster) -> None:
    """Patroni's Service of the primary has a cluster IP and no selector, and governs the members."""
    cluster.statefulset(serviceName="primary")
    cluster.create("services", "v1", "Service", "primary", {"ports": [{"port": 5432}]})
    cluster.run(10 * MINUTE)
    diagnosis = diagnose(cluster.evidence(), cluster.get(STS, "db"))
    assert diagnosis.is_ok and not diagnosis.findings


def test_no_node_is_uncordoned_that_has_failed_since(cluster: ScenarioCluster) -> None:
    cluster.statefulset(claims=False)
    nodes = [n["metadata"]["name"] for n in cluster.evidence().list("nodes")]
    for name in nodes:
        cluster.client.patch("nodes", "", name, {"spec": {"unschedulable": True}})
    cluster.client.delete("pods", NAMESPACE, "db-1")
    cluster.run(5 * MINUTE)
    assert commands(cluster, "nodes-cordoned") == [f"kubectl uncordon {n}" for n in nodes[:3]]
    # The kubelet of one has failed, and the taint that tells the scheduler is not there yet.
    objects = copy.deepcopy(cluster.objects())
    (failed,) = [o for o in objects if o["kind"] == "Node" and o["metadata"]["name"] == nodes[0]]
    failed["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    diagnosis = diagnose(Evidence(collect(objects), cluster.evidence().now), cluster.get(STS, "db"))
    (finding,) = [f for f in diagnosis.findings if f.cause == "nodes-cordoned"]
    assert shell_lines(finding.advice.steps) == tuple(f"kubectl uncordon {n}" for n in nodes[1:4])


def test_no_advice_lets_an_update_restart_a_second_member_of_etcd() -> None:
    """On a real cluster, a change of this template restarted etcd-2 while etcd-1 was down: no writes for 51 s."""
    dump = Path(__file__).parent / "etcd-lost-volume.tar.xz"
    words = ["diagnose", "-n", "locks", "--now", "2026-12-26T07:49:15Z", "--dump", str(dump), "-o", "json"]
    findings = json.loads(CliRunner().invoke(app, words).stdout)["diagnoses"][0]["findings"]
    assert findings
    for remedy in (finding["fix"] for finding in findings):
        assert "OnDelete before any change of the pod template, then delete etcd-1" in remedy["title"]
        assert all(command.startswith("kubectl logs ") for command in remedy["commands"])


def test_a_fix_that_costs_the_quorum_is_withheld_as_a_whole(cluster: ScenarioCluster) -> None:
    cluster.statefulset()
    cluster.run(MINUTE)
    look = get("pods", n=NAMESPACE)
    deletions = [Delete(ObjectRef("Pod", NAMESPACE, name)) for name in ("db-0", "db-1")]
    assert safe(cluster.evidence(), Fix("Delete it", (look, deletions[0]))).steps == (look, deletions[0])
    advice = safe(cluster.evidence(), Fix("Delete them", (look, *deletions)))
    assert advice.withheld and advice.steps == (look,) and "its majority is 2" in advice.title


@pytest.mark.parametrize(
    ("recording", "namespace", "advised", "harmful"),
    [
        ("redis-directive", "wallet", "ConfigMap", "rollout undo"),  # the old revision reads the same ConfigMap
        ("patroni-lost-rbac", "quotes", "create rolebinding pg --role=pg", "chown"),  # its "Permission denied" is a 403
        ("pg-dir-mode", "billing", "close-to-others", "kube-api-access"),  # the template has no such volume
    ],
)
def test_advice_that_fails_on_a_real_cluster(recording: str, namespace: str, advised: str, harmful: str) -> None:
    words = ["diagnose", "-n", namespace, "--dump", str(Path(__file__).parent / f"{recording}.tar.xz"), "-o", "json"]
    diagnoses = json.loads(CliRunner().invoke(app, words).stdout)["diagnoses"]
    advice = json.dumps([finding["fix"] for diagnosis in diagnoses for finding in diagnosis["findings"]])
    assert advised in advice and harmful not in advice
