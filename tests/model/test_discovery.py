"""Applications in evidence, and which of their pods may go."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.model.discovery import application_of, namespace_in
from quorate.model.evidence import Evidence, collect
from quorate.model.gate import can_lose

Obj = dict[str, Any]


def pod(number: int, ready: bool = True, going: bool = False) -> Obj:
    meta: Obj = {
        "name": f"db-{number}",
        "namespace": "prod",
        "uid": f"pod-{number}",
        "labels": {"app": "db"},
        "ownerReferences": [
            {"kind": "StatefulSet", "name": "db", "uid": "set", "apiVersion": "apps/v1", "controller": True}
        ],
    }
    if going:
        meta["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
    return {"kind": "Pod", "apiVersion": "v1", "metadata": meta, "spec": {}, "status": status}


def owner(replicas: int | None, kind: str = "StatefulSet", image: str = "acme/db:1", **container: Any) -> Obj:
    labels = {"app": "db"}
    if image == "postgres":
        container["volumeMounts"] = [{"name": "data", "mountPath": "/var/lib/postgresql"}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "db", "image": image, **container}]}}
    spec: Obj = {"selector": {"matchLabels": labels}, "template": template}
    spec |= {} if replicas is None else {"replicas": replicas}
    spec |= (
        {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"accessModes": []}}]}
        if kind == "StatefulSet"
        else {}
    )
    meta = {"name": "db", "namespace": "prod", "uid": "set"}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": meta, "spec": spec}


def evidence(*objects: Obj, **known: Any) -> Evidence:
    return Evidence(collect(objects), 0, **known)


def budget(allowed: int, name: str = "db", healthy: int = 3, desired: int = 2, observed: int = 1, **spec: Any) -> Obj:
    status = {
        "disruptionsAllowed": allowed,
        "currentHealthy": healthy,
        "desiredHealthy": desired,
        "observedGeneration": observed,
    }
    selector = {"matchLabels": {"app": "db"}}
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name, "namespace": "prod", "generation": 1},
        "spec": {"selector": selector, **spec},
        "status": status,
    }


REPLICA_SET = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "db-1", "uid": "rs", "controller": True}
ILL = pod(2, ready=False)
OF_DEPLOYMENT = {**pod(0), "metadata": {**pod(0)["metadata"], "ownerReferences": [REPLICA_SET]}}
ALL = [pod(0), pod(1), pod(2)]
TABLE = [
    ("all three are ready", pod(0), ALL, [], owner(3), False, None),
    ("the majority would go", pod(0), [pod(0), pod(1), ILL], [], owner(3), False, "majority is 2"),
    ("another is on its way out", pod(0), [pod(0), pod(1), pod(2, going=True)], [], owner(3), False, "majority is 2"),
    ("two of two are a majority", pod(0), [pod(0), pod(1)], [], owner(2), False, "majority is 2"),
    ("a single one has no majority", pod(0), [pod(0)], [], owner(1), False, None),
    ("replicas left out is one", pod(0), [pod(0)], [], owner(None), False, None),
    ("an unready one takes nothing", ILL, [pod(0), pod(1, ready=False), ILL], [], owner(3), False, None),
    ("a Deployment has no majority", OF_DEPLOYMENT, [OF_DEPLOYMENT], [], owner(3, "Deployment"), False, None),
    ("its budget allows one", pod(0), ALL, [budget(1)], owner(3), False, None),
    ("its budget allows none", pod(0), ALL, [budget(0)], owner(3), False, "allows no disruption"),
    ("its budget is not counted yet", pod(0), ALL, [budget(1, observed=0)], owner(3), False, "not up to date yet"),
    ("two budgets and an eviction", pod(0), ALL, [budget(1), budget(1, "other")], owner(3), True, "both cover"),
    (
        "two budgets and a deletion",
        pod(0),
        ALL,
        [budget(1), budget(0, "other")],
        owner(3),
        False,
        "PodDisruptionBudget other",
    ),
    ("deleting an unready one asks no budget", ILL, [pod(0), pod(1)], [budget(0)], owner(3), False, None),
    (
        "evicting an unready one while enough are well",
        ILL,
        [pod(0), pod(1)],
        [budget(0, healthy=2)],
        owner(3),
        True,
        None,
    ),
    (
        "evicting an unready one while too few are",
        ILL,
        [pod(0)],
        [budget(0, healthy=1)],
        owner(3),
        True,
        "1 of 2 required",
    ),
    (
        "evicting an unready one that may always go",
        ILL,
        [pod(0)],
        [budget(0, healthy=1, unhealthyPodEvictionPolicy="AlwaysAllow")],
        owner(3),
        True,
        None,
    ),
]


@pytest.mark.parametrize(
    ("one", "pods", "budgets", "of", "evict", "message"), [t[1:] for t in TABLE], ids=[t[0] for t in TABLE]
)
def test_quorum_and_budgets(
    one: Obj, pods: list[Obj], budgets: list[Obj], of: Obj, evict: bool, message: str | None
) -> None:
    found = can_lose(evidence(of, one, *pods, *budgets), [one], evict=evict)
    assert found.allowed == (message is None), found
    assert message is None or message in found.reason


@given(st.lists(st.booleans(), min_size=2, max_size=9), st.data())
def test_a_disruption_never_loses_the_majority(ready: list[bool], data: st.DataObject) -> None:
    pods = [pod(i, r) for i, r in enumerate(ready)]
    number = data.draw(st.integers(0, len(ready) - 1))
    least = len(ready) // 2 + 1
    if can_lose(evidence(owner(len(ready)), *pods), [pods[number]]):
        after = sum(r for i, r in enumerate(ready) if i != number)
        assert after >= least or sum(ready) == after, "the majority went with this pod"


def members(states: str) -> list[Obj]:
    """Return pods for "++-": + is ready, - is not, and a blank is missing."""
    return [pod(i, state == "+") for i, state in enumerate(states) if state != " "]


@pytest.mark.parametrize(
    ("image", "states", "lost", "allowed", "reason"),
    [
        ("etcd", "+++", [0], True, ""),
        ("etcd", "+++", [0, 1], False, "its majority is 2"),
        ("etcd", "++ ", [0], False, "1 of 3 pods of db would be ready"),
        ("etcd", "+--", [1, 2], True, ""),
        ("etcd", "++++-", [0], True, ""),
        ("etcd", "++", [1], False, "its majority is 2"),
        ("etcd", "+", [0], True, "unavailable while it restarts"),
        ("acme/db", "+++++", [0], True, ""),
        ("acme/db", "++++-", [0], False, "it needs 4 (its software is not known)"),
        ("memcached", "++", [0], True, ""),
        ("memcached", "+-", [0], False, "it needs 1"),
        ("patroni", "++-", [0], True, ""),
        ("patroni", "+--", [0], False, "it needs 1"),
        ("patroni", "+--", [1], True, ""),
        ("cassandra", "+++++", [0], True, ""),
        ("cassandra", "++++-", [0], False, "no writes for a part of its data"),
        ("postgres", "+++", [0], True, "no writes for a part of its data"),
        ("postgres", "++-", [0], False, "no writes for a part of its data"),
    ],
)
def test_the_software_decides(image: str, states: str, lost: list[int], allowed: bool, reason: str) -> None:
    found = evidence(owner(len(states), image=image), *members(states))
    (application,) = namespace_in(found, "prod").applications
    decision = application.can_lose([f"db-{i}" for i in lost])
    assert decision.allowed == allowed and reason in decision.reason and bool(reason) == bool(decision.reason)
    gated = can_lose(found, [pod(i, states[i] == "+") for i in lost])
    assert gated.allowed == allowed
    assert gated.reason.partition("the members of db were not asked")[0].rstrip("; ") == decision.reason


def test_the_only_copy_of_data_stays() -> None:
    servers = owner(2, image="postgres")
    del servers["spec"]["volumeClaimTemplates"]
    decision = can_lose(evidence(servers, *members("++")), [pod(0)])
    assert not decision and "data is lost" in decision.reason


def test_what_was_not_read_allows_nothing() -> None:
    partly = evidence(owner(3, image="memcached"), pod(0), pod(1, ready=False), read=frozenset({"statefulsets.apps"}))
    (application,) = namespace_in(partly, "prod").applications
    assert not application.can_lose(["db-0"]) and not application.can_lose(["db-2"])
    assert application.can_lose(["db-1"]) and not application.can_lose(["other-0"])
    assert "is not known" in can_lose(evidence(*ALL), [pod(0)]).reason


def test_a_config_map_that_was_not_read_may_make_its_members_vote() -> None:
    vault = owner(3, image="vault", envFrom=[{"configMapRef": {"name": "vault"}}])
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "vault", "namespace": "prod"}}
    config["data"] = {"config.hcl": 'storage "consul" {\n}\n'}
    assert can_lose(evidence(vault, config, *members("++-")), [pod(0)])
    assert not can_lose(evidence(vault, *members("++-")), [pod(0)])


@pytest.mark.parametrize(("quorum", "allowed"), [("1", True), ("2", False), ("many", False)])
def test_the_annotation_has_precedence(quorum: str, allowed: bool) -> None:
    annotated = owner(3)
    annotated["metadata"]["annotations"] = {"quorate.dev/quorum": quorum}
    assert can_lose(evidence(annotated, *members("++-")), [pod(0)]).allowed == allowed


def test_a_pvc_without_a_pod_may_be_a_missing_member_of_an_operator() -> None:
    pods = members("+++")
    for one in pods:
        one["metadata"]["ownerReferences"] = [{**REPLICA_SET, "apiVersion": "example.org/v1", "kind": "Cluster"}]
        one["spec"] = {"containers": [{"name": "db", "image": "etcd"}]}
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data-db-3", "namespace": "prod"},
    }
    assert can_lose(evidence(*pods), pods[:1]) and not can_lose(evidence(*pods), pods[:2])
    assert "data-db-3" in can_lose(evidence(*pods, claim), pods[:1]).reason


def test_leader_and_budgets() -> None:
    pods = members("++-")
    pods[1]["metadata"]["labels"]["role"] = "primary"
    found = evidence(owner(3, image="patroni"), *pods, {**budget(0, maxUnavailable=1), "status": {}})
    application = application_of(found, pods[0])
    assert application is not None and (application.leader, application.needed) == ("db-1", 1)
    assert [(b.allowed_when_healthy, b.allowed) for b in application.budgets] == [(1, 0)]
