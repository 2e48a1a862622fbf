"""Where a name, user or port is wrong, the advice writes the right one, and in the setting that is wrong."""

import json
import shlex
from typing import Any

import pytest

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case
from quorate.diagnose.engine import diagnose
from quorate.diagnose.network.settings import settings_of
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines

Obj = dict[str, Any]
UNRESOLVED = "dial tcp: lookup {} on 10.96.0.10:53: no such host"


def obj(kind: str, name: str, spec: Obj, api: str = "v1", **more: Obj) -> Obj:
    meta = {"name": name, "namespace": "shop", "uid": f"{kind}/{name}", "labels": {"app": name}}
    return {"apiVersion": api, "kind": kind, "metadata": meta, "spec": spec, **more}


def workload(kind: str, name: str, image: str, env: dict[str, str], replicas: int) -> Obj:
    container = {"name": "main", "image": image, "env": [{"name": k, "value": v} for k, v in env.items()]}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template, "serviceName": name}
    return obj(kind, name, spec, "apps/v1")


def advice(env: dict[str, str], line: str) -> tuple[str, ...]:
    """Return the commands for a client of db and cache that crashes with this line."""
    client = workload("StatefulSet", "api", "api:1", env, 1)
    ended = {"terminated": {"exitCode": 1, "message": line}}
    state = {
        "name": "main",
        "restartCount": 5,
        "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": ended,
    }
    pods = [
        obj(
            "Pod",
            "api-0",
            {**client["spec"]["template"]["spec"], "nodeName": "a"},
            status={"phase": "Running", "containerStatuses": [state]},
        )
    ]
    servers = [
        workload("StatefulSet", "db", "postgres:17", {"POSTGRES_USER": "shop"}, 1),
        workload("StatefulSet", "cache", "redis:8", {}, 1),
    ]
    ready = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    pods += [
        obj("Pod", f"{s['metadata']['name']}-0", {**s["spec"]["template"]["spec"], "nodeName": "a"}, status=ready)
        for s in servers
    ]
    for pod, owner in zip(pods, [client, *servers], strict=True):
        meta = owner["metadata"]
        reference = {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "name": meta["name"],
            "uid": meta["uid"],
            "controller": True,
        }
        pod["metadata"] |= {"labels": meta["labels"], "ownerReferences": [reference]}
    ports = {"db": 5432, "cache": 6379, "api": 80}
    services = [
        obj(
            "Service",
            n,
            {
                "selector": {"app": n},
                "ports": [{"port": p}],
                "clusterIP": "None" if n == "api" else f"10.96.0.{p % 100}",
            },
        )
        for n, p in ports.items()
    ]
    evidence = Evidence(
        collect([client, *servers, *pods, *services]), 0, read=frozenset({"pods", "services", "statefulsets.apps"})
    )
    found = evidence.get("statefulsets.apps", "shop", "api")
    assert found is not None
    first = diagnose(evidence, found).first
    assert first is not None
    return shell_lines(first.advice.steps)


@pytest.mark.parametrize(
    ("env", "line", "written"),
    [
        ({"DB_HOST": "db", "DB_PORT": "5433"}, "dial tcp db:5433: i/o timeout", "DB_PORT=5432"),
        ({"PGHOST": "db", "PGPORT": "5433"}, "timeout expired", "PGPORT=5432"),
        ({"DB_HOST": "cache", "DB_PORT": "5432"}, "dial tcp cache:5432: i/o timeout", "DB_HOST=db"),
        ({"DB_HOST": "db.shop.svc.cluster.lokal"}, UNRESOLVED.format("db.shop.svc.cluster.lokal"), "DB_HOST=db"),
        ({"DB_HOST": "db.shop.cluster.local"}, UNRESOLVED.format("db.shop.cluster.local"), "DB_HOST=db"),
        ({"CACHE_URL": "redis://redis:6379"}, UNRESOLVED.format("redis"), "CACHE_URL=redis://cache:6379"),
        ({"SEEDS": "db-0.db.old.svc,db-1.db.old.svc"}, "no such host", "SEEDS=db-0.db.shop.svc,db-1.db.shop.svc"),
        ({"DB_HOST": "db.staging"}, "Name or service not known", "DB_HOST=db"),
        ({"DB_HOST": "db-1.db"}, UNRESOLVED.format("db-1.db"), "DB_HOST=<value>"),
        ({"DB_HOST": "db", "DB_USER": "shpo"}, 'pq: password authentication failed for user "shpo"', "DB_USER=shop"),
    ],
)
def test_the_wrong_setting_is_corrected(env: dict[str, str], line: str, written: str) -> None:
    assert f"kubectl set env statefulset/api -n shop -c main {written}" in advice(env, line)


def test_a_host_beside_a_password_is_replaced_only_there() -> None:
    commands = advice({"CACHE_URL": "redis://:word@redis:6379"}, UNRESOLVED.format("redis"))
    assert any("sed 's|@redis:6379|@cache:6379|'" in command for command in commands)
    assert not any("word" in command for command in commands)


def test_a_password_behind_a_misspelt_user_is_not_printed() -> None:
    commands = advice({"DB_URL": "postgres://shpo:word@db/shop"}, 'password authentication failed for user "shpo"')
    assert any("sed 's|//shpo|//shop|'" in command for command in commands)
    assert not any("word" in command for command in commands)


def correction(file: str, key: str, old: str, new: str) -> str:
    """Return the command that corrects a file of a ConfigMap in its last line with this key."""
    proxy = workload("Deployment", "proxy", "proxy:1", {}, 1)
    proxy["spec"]["template"]["spec"]["volumes"] = [{"name": "routes", "configMap": {"name": "routes"}}]
    evidence = Evidence(collect([proxy, obj("ConfigMap", "routes", {}, data={"file": file})]), 0)
    case = Case(evidence, evidence.list("deployments.apps")[0])
    setting = [s for s in settings_of(evidence, case.obj) if s.key.endswith(key)][-1]
    return shell_lines(correct_setting(case, setting, old, new).steps)[0]


@pytest.mark.parametrize("first", ["8000", "80"])
def test_only_the_wrong_line_of_a_file_is_changed(first: str) -> None:
    file = f"- host: a\n  port: {first}\n- host: b\n  port: 80\n"
    patch = json.loads(shlex.split(correction(file, "port", "80", "9000"))[-1])
    assert patch == {"data": {"file": f"- host: a\n  port: {first}\n- host: b\n  port: 9000\n"}}


def test_a_path_with_the_name_of_the_host_stays() -> None:
    command = correction("location /auth/ { proxy_pass http://auth; }\n", "", "auth", "auth:8080")
    assert "|location /auth/ { proxy_pass http://auth:8080; }|" in command


@pytest.mark.parametrize(("new", "written"), [("rediss", "url=rediss://redis"), ("cache", "url=redis://cache")])
def test_scheme_and_host_of_the_same_name_are_told_apart(new: str, written: str) -> None:
    assert f"|{written}|" in correction("url=redis://redis\n", "url", "redis", new)
