"""What an audit reads from a cluster or a dump, and what it says about what it could not read."""

import json
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any, cast

import pytest
from tests.audit.auditing import audited, dumped, example
from tests.audit.backup_objects import NOW, database, obj
from tests.checks.storage_examples import Example

from quorate.audit.report import advice_text
from quorate.checks.resources import BUDGETS, DUMP_COMMAND, POLICIES, POLICY_BINDINGS, RESOURCES, SERVICES, SETS
from quorate.inputs.cluster import NEEDS, read_cluster
from quorate.kube import go_yaml
from quorate.model.evidence import LISTED, Evidence, UnreadResource, collect
from quorate.model.measurements import VolumeStats
from quorate.sources.cluster.client import MAX_REQUESTS, ClusterClient
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.reader import with_volume_stats
from quorate.sources.prometheus import Prometheus, stats_queries, with_monitoring
from quorate.testing import Cluster

# An audit of a live cluster: what it reads, and what it says about what it may not read.

RBAC = "rbac.authorization.k8s.io"


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with Cluster(nodes=3, authorization="rbac") as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "prod"}})
        rule = {"apiGroups": ["", "apps"], "resources": ["*"], "verbs": ["list"]}
        reader = [
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "reader"}},
            {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": "reader"}, "rules": [rule]},
            {
                "apiVersion": f"{RBAC}/v1",
                "kind": "RoleBinding",
                "metadata": {"name": "reader"},
                "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "reader"},
                "subjects": [{"kind": "ServiceAccount", "name": "reader", "namespace": "prod"}],
            },
        ]
        made.apply([*example("budget-missing"), *reader], "prod")
        made.advance("2m")
        yield made


@pytest.mark.parametrize("namespace", ["prod", None])
def test_it_reads_everything_within_the_limit_and_plays_what_it_finds(cluster: Cluster, namespace: str | None) -> None:
    client = connect(cluster.kubeconfig)
    given = read_cluster(client, namespace)
    assert client.requests <= MAX_REQUESTS and not given.unread
    (finding,) = audited(given, "budget-missing").findings
    assert (finding.severity, finding.proof.kind, str(finding.subject)) == (
        "error",
        "simulated",
        "StatefulSet prod/etcd",
    )


def test_all_but_the_admission_policies_fit_the_limit_with_the_discovery() -> None:
    assert [listing.resource for listing in NEEDS[MAX_REQUESTS - 1 :]] == [POLICY_BINDINGS, POLICIES]


def test_a_namespace_without_workloads_takes_few_requests(cluster: Cluster) -> None:
    client = connect(cluster.kubeconfig)
    result = audited(read_cluster(client, "default"))
    assert client.requests <= 6 and not result.findings and not result.undecided


def test_roles_and_policies_are_read_only_for_a_script_and_show_that_its_fix_is_in_place() -> None:
    with Cluster(nodes=3) as made:
        made.apply(example("claims-unprotected"), "default")
        made.advance("1m")
        client = connect(made.kubeconfig)
        given = read_cluster(client, "default")
        assert not given.list("clusterroles.rbac.authorization.k8s.io")
        (finding,) = audited(given, "claims-unprotected").findings
        made.apply([change.new for change in finding.fix.edits])
        assert audited(read_cluster(client, "default"), "claims-unprotected").status(finding.check) == "passed"


@pytest.mark.parametrize(
    "check", ["backup-missing", "backup-not-quiesced", "restore-untested", "alert-missing", "runbook-missing"]
)
def test_forbidden_objects_of_velero_and_prometheus_are_no_pass(check: str) -> None:
    unread = [
        UnreadResource(listing.resource, "", "forbidden") for listing in NEEDS[-8:] if listing.scope == "everywhere"
    ]
    result = audited(Evidence(collect([database()]), NOW, unread=unread), check)
    assert not result.findings and result.undecided[0].proof.text.endswith(": forbidden")


def test_a_forbidden_list_is_no_pass(cluster: Cluster) -> None:
    result = audited(read_cluster(connect(cluster.kubeconfig_of("reader", "prod")), "prod"), "budget-missing")
    (undecided,) = result.undecided
    assert undecided.proof.text == "poddisruptionbudgets.policy: forbidden"
    assert advice_text(undecided.fix) == "kubectl auth can-i list poddisruptionbudgets.policy -n prod"
    assert not result.findings and result.exit_code("error") == 2


def test_all_namespaces_need_the_right_to_list_them(cluster: Cluster) -> None:
    with pytest.raises(ClusterError, match="in all namespaces: forbidden; choose one with -n"):
        read_cluster(connect(cluster.kubeconfig_of("reader", "prod")), None)


def test_a_misspelt_namespace_is_no_pass(cluster: Cluster) -> None:
    with pytest.raises(ClusterError, match="there is no namespace prdo"):
        read_cluster(connect(cluster.kubeconfig), "prdo")


def test_the_version_of_the_server(cluster: Cluster) -> None:
    assert connect(cluster.kubeconfig).version().startswith("1.36.")


# The forms of a dump, and what counts as read in them.

OBJECTS = [database(), obj("v1", "Service", "db", spec={"clusterIP": "None"})]


def output_of_kubectl(item: object, padding: int = 0) -> str:
    return f"apiVersion: v1\nitems:\n- {json.dumps(item)}{' ' * padding}\nkind: List\n"


@pytest.mark.parametrize(
    "text",
    [
        "---\n".join(map(go_yaml.dump, OBJECTS)),
        "".join(map(output_of_kubectl, OBJECTS)),
        "".join(output_of_kubectl(o, 1 << 15) for o in OBJECTS),
    ],
    ids=["documents", "outputs", "long outputs"],
)
def test_documents_and_appended_outputs_are_read_as_a_list_is(tmp_path: Path, text: str) -> None:
    (tmp_path / "dump.yaml").write_text(text)
    evidence = dumped(tmp_path / "dump.yaml")
    assert evidence.read == {SETS, SERVICES} and evidence.list(SETS) and evidence.list(SERVICES)


def test_what_the_command_has_listed_is_read_although_it_is_empty(tmp_path: Path) -> None:
    (tmp_path / "objects.json").write_text(json.dumps({"kind": "List", "items": OBJECTS}))
    assert advice_text(audited(dumped(tmp_path), "budget-missing").undecided[0].fix) == DUMP_COMMAND
    (tmp_path / "listed.yaml").write_text(f"{LISTED}{'|'.join(RESOURCES)}\n")
    assert dumped(tmp_path).was_read(BUDGETS)


def test_the_command_lists_what_a_live_audit_reads() -> None:
    assert list(RESOURCES) == [listing.resource for listing in NEEDS]


# How full the volumes are: which kubelets an audit asks, and what Prometheus adds.

CLAIM = ("prod", "data-db-0")


class Kubelets:
    """Responds like a ClusterClient."""

    def __init__(self, requests_left: int, refusal: str = "") -> None:
        self.requests_left, self.refusal = requests_left, refusal
        self.nodes: list[str] = []

    def kubelet_summary(self, node: str) -> Any:
        self.requests_left -= 1
        self.nodes.append(node)
        if self.refusal:
            raise RequestError(self.refusal)
        numbers = {"usedBytes": 6, "availableBytes": 2, "capacityBytes": 8, "inodes": 10, "inodesUsed": 1}
        return {"pods": [{"volume": [{"pvcRef": {"namespace": "prod", "name": "data-db-0"}, **numbers}]}]}


def on_two_nodes() -> Example:
    objects = Example("volume-full")
    pod = objects.copied("Pod", "other")
    del pod["metadata"]["ownerReferences"]
    pod["spec"]["nodeName"] = "node-0"
    return objects


def test_the_last_request_goes_to_the_node_of_a_member() -> None:
    kubelets = Kubelets(1)
    given = with_volume_stats(on_two_nodes().input, cast(ClusterClient, kubelets))
    assert kubelets.nodes == ["node-a"] and given.volume_stats == {CLAIM: VolumeStats(6, 2, 8, 0.1)}
    assert given.unread_stats["node-0"].startswith("request limit reached")


def test_after_a_refusal_no_further_kubelet_is_tried() -> None:
    kubelets = Kubelets(5, "forbidden")
    given = with_volume_stats(on_two_nodes().input, cast(ClusterClient, kubelets))
    assert len(kubelets.nodes) == 1 and set(given.unread_stats.values()) == {"nodes/proxy: forbidden"}


def test_prometheus_adds_the_growth_and_the_volumes_of_other_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    values = {"used": "5", "available": "3", "capacity": "8", "inode_share": "0", "growth": "1"}
    by_query = {query: values[field] for field, query in stats_queries(None).items()}

    def vector(self: Prometheus, query: str) -> list[Any]:
        labels = ({"namespace": "prod", "persistentvolumeclaim": name} for name in ("data-db-0", "other"))
        return [{"metric": own, "value": [0, by_query[query]]} for own in labels]

    monkeypatch.setattr(Prometheus, "vector", vector)
    monkeypatch.setattr(Prometheus, "rule_groups", lambda self: ())
    given = replace(on_two_nodes().input, volume_stats={CLAIM: VolumeStats(6, 2, 8)})
    assert with_monitoring(replace(given, kind="cluster"), "http://prometheus", None).volume_stats == {
        CLAIM: VolumeStats(6, 2, 8, growth=1),
        ("prod", "other"): VolumeStats(5, 3, 8, growth=1),
    }
