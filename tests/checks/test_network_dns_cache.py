"""The checks of members that reach each other by DNS name: minReadySeconds, and full names."""

from typing import Any

import pytest
from tests.audit.auditing import detected, example

from quorate.kube import Obj
from quorate.model.workload import SETTINGS

MIN_READY, SHORT = "min-ready-missing", "peer-name-short"
NAMESPACE = {"name": "POD_NAMESPACE", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}}


def server(objects: Any) -> Obj:
    return objects[1]["spec"]["template"]["spec"]["containers"][0]


def zookeeper(domain: str, *env: Obj) -> list[Obj]:
    objects = example(SHORT)
    servers = " ".join(f"server.{i + 1}=zk-{i}.zk{domain}:2888:3888" for i in range(3))
    server(objects)["env"] = [{"name": "ZOO_SERVERS", "value": servers}, *env]
    return objects


def fixed(check: str, objects: list[Obj]) -> tuple[Obj, ...]:
    (finding,) = detected(check, objects)
    (change,) = finding.fix.edits
    return objects[0], change.new


@pytest.mark.parametrize(
    "spec", [{"minReadySeconds": 30}, {"replicas": 1}, {"updateStrategy": {"type": "OnDelete"}}], ids=str
)
def test_updates_that_cannot_outrun_the_cache(spec: Obj) -> None:
    objects = example(MIN_READY)
    objects[1]["spec"] |= spec
    assert not detected(MIN_READY, objects)


def test_the_wait_follows_the_cache_that_is_stated_or_configured() -> None:
    objects = example(MIN_READY)
    assert fixed(MIN_READY, objects)[1]["spec"]["minReadySeconds"] == 35
    corefile = {"Corefile": ".:53 {\n kubernetes cluster.local {\n ttl 10\n }\n cache 30\n}"}
    meta = {"name": "coredns", "namespace": "kube-system"}
    objects.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": corefile})
    assert fixed(MIN_READY, objects)[1]["spec"]["minReadySeconds"] == 15
    objects[1]["metadata"]["annotations"] = {SETTINGS: "dns-cache=60s"}
    assert fixed(MIN_READY, objects)[1]["spec"]["minReadySeconds"] == 65
    objects[1]["metadata"]["annotations"] = {SETTINGS: "dns-cache=0s"}
    assert not detected(MIN_READY, objects)


@pytest.mark.parametrize("policy", ["Parallel", "OrderedReady"])
def test_the_fix_says_what_it_does_not_cover_and_what_it_costs(policy: str) -> None:
    objects = example(MIN_READY)
    objects[1]["spec"]["podManagementPolicy"] = policy
    (finding,) = detected(MIN_READY, objects)
    assert "PodDisruptionBudget ignores it" in finding.fix.risk
    assert ("when all start" in finding.fix.risk) == (policy == "OrderedReady")


@pytest.mark.parametrize(
    ("short", "full"),
    [("", ".$(POD_NAMESPACE)"), (".shop", ".shop"), (".shop.svc", ".shop"), (".${NAMESPACE}", ".${NAMESPACE}")],
)
def test_names_are_completed_and_keep_their_namespace(short: str, full: str) -> None:
    after = fixed(SHORT, zookeeper(short))
    assert f"server.3=zk-2.zk{full}.svc.cluster.local:2888:3888" in server(after)["env"][-1]["value"]
    assert server(after)["env"][:-1] == ([] if short else [NAMESPACE])
    assert not detected(SHORT, after)


@pytest.mark.parametrize("domain", [".shop.svc.cluster.local", ".shop.svc.example.org", ".${DOMAIN}"])
def test_names_that_are_or_may_be_full(domain: str) -> None:
    assert not detected(SHORT, zookeeper(domain))


def test_a_variable_with_the_namespace_is_used_if_it_comes_first() -> None:
    objects = zookeeper("")
    server(objects)["env"].insert(0, {**NAMESPACE, "name": "NS"})
    _, servers = server(fixed(SHORT, objects))["env"]
    assert "zk-0.zk.$(NS).svc" in servers["value"]


@pytest.mark.parametrize("later", [NAMESPACE, {"name": "POD_NAMESPACE", "value": "other"}])
def test_a_variable_that_comes_later_is_left_alone(later: Obj) -> None:
    first, servers, kept = server(fixed(SHORT, zookeeper("", later)))["env"]
    assert kept == later and first == {**NAMESPACE, "name": "OWN_NAMESPACE"} and "$(OWN_NAMESPACE)" in servers["value"]


def test_a_running_group_is_told_how_to_change_its_names() -> None:
    (finding,) = detected(SHORT, example(SHORT))
    assert "reconfig -add" in finding.fix.risk and finding.fix.written == "if named"


def test_members_that_start_faster_with_full_names_also_wait_for_the_cache() -> None:
    assert fixed(SHORT, example(SHORT))[1]["spec"]["minReadySeconds"] == 35


def test_names_in_a_file_are_reported_and_not_half_changed() -> None:
    objects = example(SHORT)
    objects[1]["spec"]["template"]["spec"]["volumes"] = [{"name": "conf", "configMap": {"name": "zk"}}]
    data = {"zoo.cfg": "tickTime=2000\nserver.1=zk-0.zk:2888:3888\n"}
    objects.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "zk"}, "data": data})
    (finding,) = detected(SHORT, objects)
    assert not finding.fix.edits and finding.proof.kind == "observed"


def test_software_that_does_not_look_itself_up_may_use_short_names() -> None:
    assert not detected(SHORT, example(MIN_READY))
    assert not detected(SHORT, zookeeper("", {"name": "ZOO_CFG_EXTRA", "value": "quorumListenOnAllIPs=true"}))
