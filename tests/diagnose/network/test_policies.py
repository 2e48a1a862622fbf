"""Which NetworkPolicy is named for a connection that is kept out. What policies mean is tested in tests/kube."""

from typing import Any

from quorate.diagnose.network.policies import peer_of, refusing
from quorate.model.evidence import Evidence, collect

Obj = dict[str, Any]


def workload(name: str, **spec: Any) -> Obj:
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": name}], **spec}}
    meta = {"name": name, "namespace": "shop"}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": {"template": template}}


def policy(name: str, app: str = "", *callers: str) -> Obj:
    selector = {"matchLabels": {"app": app}} if app else {}
    rules = [{"from": [{"podSelector": {"matchLabels": {"app": c}}}]} for c in callers]
    meta = {"name": name, "namespace": "shop"}
    spec = {"podSelector": selector, "ingress": rules}
    return {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": meta, "spec": spec}


def test_the_policy_with_rules_is_named() -> None:
    web, db = workload("web"), workload("db")
    evidence = Evidence(collect([web, db, policy("closed"), policy("of-db", "db", "api")]), 0)
    found = refusing(evidence, peer_of(evidence, web), peer_of(evidence, db), 5432)
    assert found is not None and found["metadata"]["name"] == "of-db"


def test_pods_in_the_network_of_their_node_are_left_out() -> None:
    web, db = workload("web", hostNetwork=True), workload("db")
    evidence = Evidence(collect([web, db, policy("closed")]), 0)
    assert refusing(evidence, peer_of(evidence, web), peer_of(evidence, db), 5432) is None
