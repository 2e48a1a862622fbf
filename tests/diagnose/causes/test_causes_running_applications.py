"""What only the logs of running applications tell: who holds a lock, what keeps them from the outside, and who has given up."""

from typing import Any

import pytest

from quorate.diagnose.case import Case
from quorate.diagnose.causes.authentication import login_refused
from quorate.diagnose.causes.connections import connection_stale, lock_held
from quorate.diagnose.causes.ingress import ingress_rewrite_wrong
from quorate.diagnose.causes.network import network_policy_blocks
from quorate.diagnose.causes.replication import read_only_endpoint
from quorate.diagnose.causes.resources import heap_exhausted
from quorate.diagnose.causes.unexplained import logged_error
from quorate.kube.clock import MINUTE
from quorate.kube.times import parse_time, time_text
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines

Obj = dict[str, Any]
NOW = parse_time("2026-03-01T12:00:00Z")
PLACE = "shop"


def ago(minutes: int) -> str:
    return time_text(NOW - minutes * MINUTE)


def pod(name: str, image: str = "registry.example.com/app:1", env: tuple[Obj, ...] = ()) -> Obj:
    state = {"name": "main", "ready": True, "restartCount": 0, "state": {"running": {"startedAt": ago(900)}}}
    ready = {"type": "Ready", "status": "True", "lastTransitionTime": ago(900)}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": PLACE, "labels": {"app": name}, "creationTimestamp": ago(901)},
        "spec": {"nodeName": "node-1", "containers": [{"name": "main", "image": image, "env": list(env)}]},
        "status": {"phase": "Running", "conditions": [ready], "containerStatuses": [state]},
    }


def service(name: str, port: int) -> Obj:
    spec = {"selector": {"app": name}, "clusterIP": "10.96.0.7", "ports": [{"port": port}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": PLACE}, "spec": spec}


def case_of(name: str, logs: dict[str, list[str]], *objects: Obj) -> Case:
    evidence = Evidence(collect(objects), NOW, logs={(PLACE, p, "main", False): w for p, w in logs.items()})
    found = evidence.get("pods", PLACE, name)
    assert found is not None
    return Case(evidence, found)


def test_the_holder_of_a_lock_is_found_by_its_process() -> None:
    logs = {
        "web": [f"{ago(m)} ERROR canceling statement due to lock timeout" for m in range(9, 0, -1)],
        "db": [f"{ago(5)} DETAIL:  Process holding the lock: 3977. Wait queue: 4821."],
        "report": [f"{ago(30)} connected, backend 3977"],
    }
    env = ({"name": "DATABASE_URL", "value": "postgresql://db:5432/shop"},)
    case = case_of("web", logs, pod("web", env=env), pod("db", "postgres:16"), pod("report"), service("db", 5432))
    found = lock_held.detect(case)
    assert found is not None and "report (process 3977) holds" in found.sentence
    assert "kubectl logs report " in shell_lines(found.advice.steps)[0]


@pytest.mark.parametrize(
    ("peers", "is_closed"), [([{"namespaceSelector": {}}], True), ([{"ipBlock": {"cidr": "0.0.0.0/0"}}], False)]
)
def test_a_policy_closes_the_way_out(peers: list[Obj], is_closed: bool) -> None:
    policy = {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "NetworkPolicy",
        "metadata": {"name": "lockdown", "namespace": PLACE, "creationTimestamp": ago(12)},
        "spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"to": peers}]},
    }
    line = 'ERROR Get "https://rates.example.com/v1": dial tcp 93.184.215.14:443: i/o timeout'
    case = case_of("web", {"web": [f"{ago(m)} {line}" for m in range(9, 0, -1)]}, pod("web"), policy)
    found = network_policy_blocks.detect(case)
    assert (found is not None) is is_closed
    assert found is None or "from reaching 93.184.215.14 on port 443" in found.sentence


@pytest.mark.parametrize(
    ("later", "has_given_up"),
    [([], True), (["reconnected to bus:4222"], False), ([f"INFO sent order {i}" for i in range(20)], False)],
)
def test_who_gives_up_does_not_connect_again(later: list[str], has_given_up: bool) -> None:
    lines = ["could not connect to bus:4222, giving up after 10 attempts", *later]
    case = case_of("web", {"web": lines}, pod("web"), pod("bus", "nats:2.10"), service("bus", 4222))
    assert (connection_stale.detect(case) is not None) is has_given_up


def test_threads_without_memory_get_no_larger_heap() -> None:
    line = "java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory"
    env = ({"name": "JAVA_TOOL_OPTIONS", "value": "-Xmx1600m"},)
    found = heap_exhausted.detect(case_of("web", {"web": [f"{ago(m)} {line}" for m in (3, 2, 1)]}, pod("web", env=env)))
    assert found is not None and "no further thread" in found.sentence
    assert not any("-Xmx" in c for c in shell_lines(found.advice.steps))


@pytest.mark.parametrize(
    ("selector", "is_wrong"), [({"app": "cache"}, True), ({"app": "cache", "role": "master"}, False)]
)
def test_a_service_for_writes_selects_no_copies(selector: dict[str, str], is_wrong: bool) -> None:
    line = "ERROR save: READONLY You can't write against a read only replica."
    servers = [pod("cache-0", "redis:7"), pod("cache-1", "redis:7")]
    for server, role in zip(servers, ("master", "slave"), strict=True):
        server["metadata"]["labels"] = {"app": "cache", "role": role}
    cache = service("cache", 6379)
    cache["spec"]["selector"] = selector
    env = ({"name": "REDIS_URL", "value": "redis://cache:6379"},)
    found = read_only_endpoint.detect(
        case_of("web", {"web": [f"{ago(m)} {line}" for m in range(9, 0, -1)]}, pod("web", env=env), *servers, cache)
    )
    assert (found is not None) is is_wrong
    if found is not None:
        assert (
            found.objects[0] == "Service/cache"
            and '{"selector":{"role":"master"}}' in shell_lines(found.advice.steps)[0]
        )


def test_the_secret_of_a_refused_key_is_that_of_its_provider() -> None:
    secrets = {"DATABASE_URL": "db", "MAIL_TOKEN": "mail", "OPENAI_API_KEY": "openai"}
    env = tuple({"name": n, "valueFrom": {"secretKeyRef": {"name": s, "key": "it"}}} for n, s in secrets.items())
    line = "WARN openai.AuthenticationError: Error code: 401 - Incorrect API key provided: sk-****abcd"
    case = case_of("chat", {"chat": [f"{ago(m)} {line}" for m in range(9, 0, -1)]}, pod("chat", env=env))
    found = login_refused.detect(case)
    assert found is not None and found.objects[0] == "Secret/openai"


@pytest.mark.parametrize(("step", "is_stuck"), [(0, True), (1, False)])
def test_only_a_record_that_is_tried_again_holds_up_a_consumer(step: int, is_stuck: bool) -> None:
    line = "ERROR failed to decode message topic=orders partition=3 offset="
    logs = [f"{ago(m)} {line}{700 + m * step}" for m in range(9, 0, -1)]
    found = logged_error.detect(case_of("billing", {"billing": logs}, pod("billing")))
    assert (found is not None) is is_stuck


@pytest.mark.parametrize(
    ("path", "kind", "notes", "message"),
    [
        ("/shop", "Prefix", {"rewrite-target": "/$1"}, "no groups"),
        ("/shop(/|$)(.*)", "ImplementationSpecific", {"rewrite-target": "/$2"}, ""),
        ("/shop/.*", "ImplementationSpecific", {"use-regex": "true"}, ""),
        ("/shop", "Prefix", {"rewrite-target": "/"}, ""),
    ],
)
def test_paths_fit_their_rewriting(path: str, kind: str, notes: dict[str, str], message: str) -> None:
    paths = {"path": path, "pathType": kind, "backend": {"service": {"name": "web", "port": {"number": 80}}}}
    ingress = {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": {
            "name": "shop",
            "namespace": PLACE,
            "uid": "1",
            "annotations": {f"nginx.ingress.kubernetes.io/{k}": v for k, v in notes.items()},
        },
        "spec": {"ingressClassName": "nginx", "rules": [{"http": {"paths": [paths]}}]},
    }
    controller = pod("ingress", "registry.k8s.io/ingress-nginx/controller:v1.12.1")
    evidence = Evidence(collect([ingress, controller, pod("web"), service("web", 80)]), NOW)
    (obj,) = evidence.list("ingresses.networking.k8s.io")
    found = ingress_rewrite_wrong.detect(Case(evidence, obj))
    assert (found is not None) is bool(message)
    assert found is None or message in found.sentence
