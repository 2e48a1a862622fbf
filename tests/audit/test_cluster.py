"""An audit of a live cluster: what it reads, and what it says about what it may not read."""

from collections.abc import Iterator

import pytest
from tests.audit.auditing import audited, example
from tests.audit.backup_objects import NOW, database

from quorate.audit.reading import NEEDS, read_cluster
from quorate.audit.report.report import advice_text
from quorate.checks.resources import POLICIES, POLICY_BINDINGS
from quorate.model.evidence import Evidence, UnreadResource, collect
from quorate.sources.cluster.client import MAX_REQUESTS
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.connection import ClusterError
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
    assert (finding.severity, finding.proof.kind, str(finding.subject)) == ("error", "played", "StatefulSet prod/etcd")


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
