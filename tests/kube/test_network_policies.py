"""Which of two pods reaches the other, one row a rule of the API's documentation."""

from typing import Any

import pytest

from quorate.kube.network_policies import NetworkPolicies

Obj = dict[str, Any]
NAMESPACES = {"shop": {"kubernetes.io/metadata.name": "shop", "team": "a"}, "tools": {"team": "b"}}


def pod(name: str, namespace: str = "shop", ip: str = "10.244.0.9", **spec: Any) -> Obj:
    ports = [{"name": "pg", "containerPort": 5432}]
    meta = {"name": name, "uid": f"{namespace}/{name}", "namespace": namespace, "labels": {"app": name}}
    return {"metadata": meta, "spec": {"containers": [{"ports": ports}], **spec}, "status": {"podIP": ip}}


def policy(app: str = "", namespace: str = "shop", **spec: Any) -> Obj:
    selector = {"matchLabels": {"app": app}} if app else {}
    return {"metadata": {"name": f"of-{app}", "namespace": namespace}, "spec": {"podSelector": selector, **spec}}


def ingress(*rules: Obj) -> Obj:
    return policy("db", ingress=list(rules))


def by(app: str) -> Obj:
    return {"podSelector": {"matchLabels": {"app": app}}}


def port(number: int | str, **fields: Any) -> Obj:
    return {"ports": [{"port": number, **fields}]}


DB = pod("db")
WEB, TOOL = pod("web", ip="10.244.1.5"), pod("tool", "tools", ip="10.244.2.5")
OTHER_TEAM = {"namespaceSelector": {"matchLabels": {"team": "b"}}}
NAMED = {"kubernetes.io/metadata.name": "tools"}
BLOCK = {"ipBlock": {"cidr": "10.244.0.0/16", "except": ["10.244.2.0/24"]}}


@pytest.mark.parametrize(
    ("policies", "source", "reaches"),
    [
        ([], WEB, True),
        ([policy("web", ingress=[])], WEB, True),
        ([policy("db", "tools", ingress=[])], WEB, True),
        ([ingress()], WEB, False),
        ([ingress({})], TOOL, True),
        ([ingress({"from": []})], TOOL, True),
        ([ingress({"from": [by("web")]})], WEB, True),
        ([ingress({"from": [by("tool")]})], TOOL, False),
        ([ingress({"from": [OTHER_TEAM]})], TOOL, True),
        ([ingress({"from": [OTHER_TEAM]})], WEB, False),
        ([ingress({"from": [{**OTHER_TEAM, **by("web")}]})], TOOL, False),
        ([ingress({"from": [OTHER_TEAM, by("web")]})], WEB, True),
        ([ingress({"from": [{"namespaceSelector": {}}]})], TOOL, True),
        ([ingress({"from": [OTHER_TEAM]})], pod("web", "not-read"), True),
        ([ingress({"from": [{"namespaceSelector": {"matchLabels": NAMED}}]})], pod("web", "not-read"), False),
        ([ingress({"from": [BLOCK]})], pod("web", ip=""), True),
        ([ingress(), ingress({"from": [by("web")]})], WEB, True),
        ([ingress({"from": [BLOCK]})], WEB, True),
        ([ingress({"from": [BLOCK]})], TOOL, False),
        ([ingress(port(5432))], WEB, True),
        ([ingress(port("pg"))], WEB, True),
        ([ingress(port("http"))], WEB, False),
        ([ingress(port(5000, endPort=6000))], WEB, True),
        ([ingress(port(5432, protocol="UDP"))], WEB, False),
        ([ingress({"ports": [{"protocol": "TCP"}]})], WEB, True),
        ([policy("web", egress=[{"to": [by("cache")]}])], WEB, False),
        ([policy("web", egress=[{"to": [by("db")]}])], WEB, True),
        ([policy("web", policyTypes=["Egress"])], WEB, False),
        ([policy("web", policyTypes=["Ingress"], egress=[{"to": [by("cache")]}])], WEB, True),
        ([policy("db", policyTypes=["Egress"])], WEB, True),
        ([ingress({"from": [by("web")]}), policy("web", policyTypes=["Egress"])], WEB, False),
        ([policy("", policyTypes=["Ingress", "Egress"])], pod("web", hostNetwork=True), False),
    ],
)
def test_who_reaches_the_database(policies: list[Obj], source: Obj, reaches: bool) -> None:
    denied = NetworkPolicies(policies, NAMESPACES.get).denying(source, DB, 5432)
    assert (not denied) == reaches, [p["metadata"]["name"] for p in denied]


def test_the_policies_that_isolate_the_pod_are_returned_the_one_with_rules_first() -> None:
    isolating = [ingress({"from": [by("tool")]}), ingress()]
    assert NetworkPolicies([*reversed(isolating), policy("web")], NAMESPACES.get).denying(WEB, DB) == tuple(isolating)


def test_a_pod_in_the_network_of_its_node_is_not_isolated() -> None:
    assert NetworkPolicies([ingress()], NAMESPACES.get).denying(WEB, pod("db", hostNetwork=True), 5432) == ()
