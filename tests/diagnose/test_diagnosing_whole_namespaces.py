"""The first answer for a namespace: amid chatter and leftovers, and with callers of which only their logs tell."""

from pathlib import Path
from typing import Any

import pytest
from tests.diagnose.causes.test_causes_running_applications import NOW, PLACE, ago, pod, service

from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines

Obj = dict[str, Any]
TRACES = 'traces export: Post "http://collector:4318/v1/traces": dial tcp: lookup collector: no such host'


def first(logs: dict[str, list[str]], *objects: Obj) -> Hypothesis | None:
    evidence = Evidence(collect(objects), NOW, logs={(PLACE, p, "main", False): w for p, w in logs.items()})
    diagnoses = diagnose_evidence(evidence, DiagnosisRequest(namespace=PLACE)).diagnoses
    assert not any(d.unexamined for d in diagnoses)
    return next((d.first for d in diagnoses if d.verdict == "problem"), None)


def cause(logs: dict[str, list[str]], *objects: Obj) -> str:
    found = first(logs, *objects)
    return found.cause if found is not None else ""


def often(line: str) -> list[str]:
    return [f"{ago(m)} ERROR {line}" for m in range(9, 0, -1)]


def unready(obj: Obj, **container: Any) -> Obj:
    obj["status"]["conditions"][0]["status"] = "False"
    obj["status"]["containerStatuses"][0]["ready"] = False
    obj["spec"]["containers"][0].update(container)
    return obj


def crashing(obj: Obj, code: int, reason: str = "Error", **container: Any) -> Obj:
    ended = {"exitCode": code, "reason": reason, "startedAt": ago(2), "finishedAt": ago(1)}
    state = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": ended}}
    unready(obj, **container)["status"]["containerStatuses"][0].update(state, restartCount=7)
    return obj


def deployment(name: str, replicas: int, labels: Obj, namespace: str = PLACE) -> Obj:
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": f"{name}:1"}]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    meta = {"name": name, "namespace": namespace, "uid": name}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec}


def event(name: str, reason: str, message: str) -> Obj:
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": f"{name}.{reason}", "namespace": PLACE},
        "involvedObject": {"kind": "Pod", "namespace": PLACE, "name": name},
        "type": "Warning",
        "reason": reason,
        "message": message,
        "firstTimestamp": ago(9),
        "lastTimestamp": ago(1),
        "count": 9,
    }


def test_traces_that_are_not_sent_make_no_pod_unready() -> None:
    assert cause({"web": often(TRACES)}, unready(pod("web"))) == "not-ready"


@pytest.mark.parametrize(("later", "expected"), [([], "name-unresolved"), (["panic: no prices"], "crash-application")])
def test_traces_end_a_program_only_with_its_last_words(later: list[str], expected: str) -> None:
    assert cause({"web": [*often(TRACES), *later]}, crashing(pod("web"), 1)) == expected


def test_a_probe_with_the_wrong_scheme_fails_whatever_the_log_says() -> None:
    web = unready(pod("web"), readinessProbe={"httpGet": {"port": 80, "scheme": "HTTPS"}})
    failed = event("web", "Unhealthy", "Readiness probe failed: http: server gave HTTP response to HTTPS client")
    assert cause({"web": often("dial tcp: lookup ads: no such host")}, web, failed) == "readiness-probe-wrong"


def test_the_name_of_an_exception_is_no_error_number() -> None:
    line = 'ResourceAccessException: I/O error on GET request for "http://cart/all": Connection refused'
    found = first({"web": often(line)}, pod("web"), service("cart", 80), deployment("cart", 0, {"app": "cart"}))
    assert found is not None and found.cause == "called-workload-at-zero" and "web calls it" in found.sentence


def test_a_claim_that_nobody_uses_comes_last() -> None:
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "status": {"phase": "Pending"},
        "metadata": {"name": "old", "namespace": PLACE, "creationTimestamp": ago(900)},
        "spec": {"storageClassName": "gone"},
    }
    assert cause({}, claim, pod("web")) == "storage-class-missing"
    assert cause({}, claim, unready(pod("web"))) == "not-ready"


@pytest.mark.parametrize(("line", "expected"), [("lookup cart: i/o timeout", "dns-not-ready"), ("no such item", "")])
def test_a_dns_without_pods_is_blamed_if_names_are_missed(line: str, expected: str) -> None:
    dns = deployment("coredns", 0, {"k8s-app": "kube-dns"}, "kube-system")
    assert cause({"web": often(line)}, pod("web"), pod("cart"), service("cart", 80), dns) == expected


@pytest.mark.parametrize(("container", "is_default"), [("main", True), ("proxy", False)])
def test_a_limit_may_come_from_a_limit_range(container: str, is_default: bool) -> None:
    web = crashing(pod("web"), 137, "OOMKilled", resources={"limits": {"memory": "12Mi"}})
    note = f"LimitRanger plugin set: cpu request for container main; cpu, memory limit for container {container}"
    web["metadata"]["annotations"] = {"kubernetes.io/limit-ranger": note}
    found = first({}, web)
    assert found is not None and ("default of a LimitRange" in found.sentence) is is_default


@pytest.mark.parametrize(
    ("error", "is_blamed"),
    [("dial tcp 10.96.0.7:80: i/o timeout", False), ('Get "http://cart:80/": context deadline exceeded', True)],
)
def test_a_throttled_server_still_accepts_connections(error: str, is_blamed: bool) -> None:
    cart, web = pod("cart"), pod("web", env=({"name": "CART_URL", "value": "http://cart:80"},))
    cart["spec"]["containers"][0]["resources"] = {"limits": {"cpu": "100m"}}
    assert (cause({"web": often(error)}, web, cart, service("cart", 80)) == "cpu-limit-low") is is_blamed


def test_a_pod_that_asks_for_the_control_plane_gets_no_taint_removed() -> None:
    taint = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
    nodes = [
        {
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": {"name": n, "uid": n, "labels": {"host": n}},
            "spec": {"taints": t},
        }
        for n, t in (("head", [taint]), ("hand", []))
    ]
    web = pod("web")
    web["spec"].update(nodeName="", nodeSelector={"host": "head"})
    message = "0/2 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) didn't match Pod's node affinity/selector."
    web["status"] = {
        "phase": "Pending",
        "conditions": [{"type": "PodScheduled", "status": "False", "message": message}],
    }
    found = first({}, web, *nodes)
    assert found is not None and "its nodeSelector allows only head" in found.sentence
    assert not any("taint" in command for command in shell_lines(found.advice.steps))


@pytest.mark.parametrize(
    ("env", "line"),
    [
        ({"CART_TIMEOUT": "2s"}, "context deadline exceeded"),
        ({"CART_TIMEOUT": "2"}, "context deadline exceeded"),
        ({"POLL_TIMEOUT_MS": "2"}, "context deadline exceeded"),
        ({"HTTP_PROXY": "http://gate:3128", "NO_PROXY": "localhost, cart"}, "GET http://cart:80/ returned 503"),
        ({"HTTPS_PROXY": "http://gate:3128"}, "GET http://cart:80/ returned 503"),
        ({"CART_URL": "http://cart:80"}, "GET /sock returned 404"),
        ({"TAX_URL": "http://cart:80"}, "no such item"),
    ],
)
def test_settings_that_may_be_right_are_not_blamed(env: dict[str, str], line: str) -> None:
    web = pod("web", env=tuple({"name": k, "value": v} for k, v in env.items()))
    others = pod("cart"), service("cart", 80), pod("tax"), service("tax", 80)
    assert cause({"web": often(line)}, web, *others) in ("", "logged-error")


CONFIG = {"configMap": {"name": "site"}}


@pytest.mark.parametrize(
    ("volume", "mount", "line", "message"),
    [
        (CONFIG, {"subPath": "site.yml"}, "read /etc/site: is a directory", "subPath site.yml of its mount"),
        (CONFIG, {}, "/etc/site/site.yaml: yaml: line 3: did not find expected key", "site.yaml of configmap/site"),
    ],
)
def test_an_error_leads_to_its_place_in_the_spec(volume: Obj, mount: Obj, line: str, message: str) -> None:
    web = pod("web", env=({"name": "CART", "value": "${CART_HOST}:80"},))
    crashing(web, 1, volumeMounts=[{"name": "it", "mountPath": "/etc/site", **mount}])
    web["spec"]["volumes"] = [{"name": "it", **volume}]
    meta = {"name": "site", "namespace": PLACE}
    found = first(
        {"web": [line]}, web, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"site.yaml": ""}}
    )
    assert found is not None and message in found.sentence


def test_a_service_finds_the_workload_of_another_name() -> None:
    cart = deployment("basket", 0, {"app": "carts"})
    cart["spec"]["template"]["spec"]["containers"][0]["ports"] = [{"containerPort": 80}]
    logs = {"web": often("dial tcp 10.96.0.7:80: connect: connection refused")}
    found = first(logs, pod("web"), service("cart", 80), cart)
    assert found is not None and "none of the pods of deployment/basket" in found.sentence


@pytest.mark.parametrize(("ports", "is_stranger"), [([], True), ([{"containerPort": 80}], False)])
def test_a_pod_without_the_port_has_no_place_behind_a_service(ports: list[Obj], is_stranger: bool) -> None:
    cart, shell = pod("cart"), pod("shell", "busybox:1")
    cart["spec"]["containers"][0]["ports"], shell["spec"]["containers"][0]["ports"] = [{"containerPort": 80}], ports
    shell["metadata"]["labels"] = {"app": "cart"}
    assert (cause({}, cart, shell, service("cart", 80)) == "service-selector-too-wide") is is_stranger


@pytest.mark.parametrize(("delay", "expected"), [(0, "not-ready"), (100_000, "")])
def test_who_is_refused_by_a_server_that_may_still_start_has_no_problem(delay: int, expected: str) -> None:
    cart = unready(pod("cart"), readinessProbe={"tcpSocket": {"port": 80}, "initialDelaySeconds": delay})
    logs = {"web": often("dial tcp 10.96.0.7:80: connect: connection refused")}
    assert cause(logs, pod("web"), cart, service("cart", 80)) == expected


@pytest.mark.parametrize("other", [TRACES, "token not found", "connection reset"])
def test_chatter_hides_no_error_of_its_own(other: str) -> None:
    lines = [*often("KeyError: currency"), f"{ago(0)} ERROR {other}"]
    web = deployment("web", 1, {"app": "web"}) | {"kind": "ReplicaSet"}
    assert cause({"web": lines}, web, owned(pod("web"))) == "requests-fail"


def test_the_cause_of_an_exception_is_about_its_server() -> None:
    error = 'ResourceAccessException: I/O error on GET request for "http://cart/all": Connection refused'
    below = ["\tat shop.Cart.all(Cart.java:7)", "Caused by: java.net.ConnectException: Connection refused"]
    found = first(
        {"web": [w for line in often(error) for w in (line, *below)]}, pod("web"), pod("cart"), service("cart", 80)
    )
    assert found is not None and "Service/cart" in found.objects


@pytest.mark.parametrize(("line", "is_missed"), [("GET /items 200", False), ("lookup db-0.db: no such host", True)])
def test_a_single_member_needs_its_name_only_if_it_asks_for_it(line: str, is_missed: bool) -> None:
    db, member = deployment("db", 1, {"app": "db-0"}) | {"kind": "StatefulSet"}, unready(pod("db-0"))
    db["spec"]["serviceName"] = "db"
    member["metadata"]["ownerReferences"] = [{"kind": "StatefulSet", "name": "db", "uid": "db", "controller": True}]
    assert (cause({"db-0": often(line)}, db, member) == "headless-service-missing") is is_missed


def test_a_database_is_not_restarted_for_a_label() -> None:
    db, shell = pod("db", "postgres:16"), pod("shell", "busybox:1")
    db["spec"]["containers"][0]["ports"], shell["metadata"]["labels"] = [{"containerPort": 5432}], {"app": "db"}
    found = first({}, db, shell, service("db", 5432))
    assert found is not None and shell_lines(found.advice.steps) == (f"kubectl get pod/shell -n {PLACE} -o yaml",)


def test_a_scheme_is_corrected_only_in_its_address() -> None:
    web = pod("web", env=({"name": "CACHE_URL", "value": "rediss://app:word@cache:6379"},))
    found = first({"web": often("SSL routines::wrong version number")}, web)
    assert found is not None and "'s|rediss://|redis://|'" in shell_lines(found.advice.steps)[0]


@pytest.mark.parametrize(("host", "expected"), [("zipkin", ""), ("ledger", "called-service-missing")])
def test_a_ready_application_does_without_its_traces(host: str, expected: str) -> None:
    web = pod("web", env=({"name": "SINK_URL", "value": f"http://{host}:8080"},))
    assert cause({"web": often(f"dial tcp: lookup {host}: no such host")}, web) == expected


def owned(obj: Obj) -> Obj:
    obj["metadata"]["ownerReferences"] = [{"kind": "ReplicaSet", "name": "web", "uid": "web", "controller": True}]
    return obj


def read(text: str, folder: Path) -> Evidence:
    (folder / "text").write_text(text)
    return diagnose_dump([folder / "text"], DiagnosisRequest(namespace=PLACE)).evidence


PENDING = """Name:         web
Namespace:    shop
Node:         <none>
Status:       Pending
Containers:
  main:
    Image:  web:1
{conditions}QoS Class:       BestEffort
Node-Selectors:  kubernetes.io/os=linux
Events:
{events}
"""
UNFIT = (
    "0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 node(s) didn't match Pod's node affinity/selector."
)


@pytest.mark.parametrize(
    ("conditions", "events", "message"),
    [
        ("", "", "scheduler default-scheduler does not work"),
        (
            "Conditions:\n  Type  Status\n  PodScheduled  False\n",
            f"  Type  Reason  Age  From  Message\n  Warning  FailedScheduling  2m  default-scheduler  {UNFIT}",
            "the labels that its nodeSelector or node affinity asks for",
        ),
    ],
)
def test_a_description_omits_affinity_and_scheduler(conditions: str, events: str, message: str, tmp_path: Path) -> None:
    table = "NAME   READY   STATUS    RESTARTS   AGE\nweb    0/1     Pending   0          5m\n\n"
    evidence = read(table + PENDING.format(conditions=conditions, events=events), tmp_path)
    assert message in diagnose_evidence(evidence, DiagnosisRequest(namespace=PLACE)).diagnoses[0].headline
