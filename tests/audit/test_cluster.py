"""An audit of a live cluster: what it reads, and what it says about what it may not read."""

from collections.abc import Iterator

import pytest
from tests.audit.auditing import audited, example

from quorate.assemble.audit_cluster import input_of_cluster
from quorate.audit.reading import LISTINGS
from quorate.edge.api_connection import ClusterError
from quorate.edge.cluster_client import MAX_REQUESTS
from quorate.edge.connect import connect
from quorate.testing import Cluster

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
                "apiVersion": f"{RBAC}/v1", "kind": "RoleBinding", "metadata": {"name": "reader"},
                "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "reader"},
                "subjects": [{"kind": "ServiceAccount", "name": "reader", "namespace": "prod"}],
            },
        ]  # fmt: skip
        made.apply([*example("budget-missing"), *reader], "prod")
        made.advance("2m")
        yield made


@pytest.mark.parametrize("namespace", ["prod", None])
def test_it_reads_everything_within_the_limit_and_plays_what_it_finds(cluster: Cluster, namespace: str | None) -> None:
    client = connect(cluster.kubeconfig)
    given = input_of_cluster(client, namespace)
    assert client.requests <= MAX_REQUESTS and not given.evidence.unread
    (finding,) = audited(given, "budget-missing").findings
    assert (finding.severity, finding.proven.kind, str(finding.object)) == ("error", "played", "StatefulSet prod/etcd")


def test_all_lists_and_the_discovery_fit_the_limit() -> None:
    assert len(LISTINGS) + 1 <= MAX_REQUESTS


def test_a_forbidden_list_is_no_pass(cluster: Cluster) -> None:
    result = audited(input_of_cluster(connect(cluster.kubeconfig_of("reader", "prod")), "prod"), "budget-missing")
    (undecided,) = result.undecided
    assert undecided.reason == "poddisruptionbudgets.policy: forbidden"
    assert undecided.advice == "kubectl auth can-i list poddisruptionbudgets.policy -n prod"
    assert not result.findings and result.exit_code("error") == 2


def test_all_namespaces_need_the_right_to_list_them(cluster: Cluster) -> None:
    with pytest.raises(ClusterError, match="in all namespaces: forbidden; audit one with -n"):
        input_of_cluster(connect(cluster.kubeconfig_of("reader", "prod")), None)


def test_a_misspelt_namespace_is_no_pass(cluster: Cluster) -> None:
    with pytest.raises(ClusterError, match="there is no namespace prdo"):
        input_of_cluster(connect(cluster.kubeconfig), "prdo")


def test_the_version_of_the_server(cluster: Cluster) -> None:
    assert connect(cluster.kubeconfig).version().startswith("1.36.")
