"""Whom a workload calls, in the usual forms of addresses and places of settings."""

from typing import Any

import pytest

from quorate.diagnose.network.calls import calls_of, service_named
from quorate.model.evidence import Evidence, collect

Obj = dict[str, Any]


def obj(kind: str, name: str, version: str = "v1", namespace: str = "shop", **fields: Any) -> Obj:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": namespace}, **fields}


def service(name: str, namespace: str = "shop", **spec: Any) -> Obj:
    return obj("Service", name, namespace=namespace, spec={"ports": [{"port": 80}], **spec})


SERVICES = [
    service("cache", clusterIP="10.96.0.7"),
    service("db", clusterIP="None"),
    service("orders"),
    service("db", "data"),
    obj("Namespace", "data", namespace=""),
    obj("Namespace", "gone", namespace=""),
]


def called(*more: Obj, **container: Any) -> list[tuple[str, str, int | None]]:
    """Return (namespace, Service, port) of the calls of a Deployment with this container."""
    pod: Obj = {"containers": [{"name": "app", **container}], "volumes": container.pop("volumes", [])}
    web = obj("Deployment", "web", "apps/v1", spec={"template": {"spec": pod}})
    return [(c.namespace, c.name, c.port) for c in calls_of(Evidence(collect([web, *SERVICES, *more]), 0), web)]


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("http://orders", [("shop", "orders", 80)]),
        ("redis://:secret@cache:6379/0", [("shop", "cache", 6379)]),
        ("http://10.96.0.7:6379", [("shop", "cache", 6379)]),
        ("postgresql://app:x@db.data.svc.cluster.local.:5433/app?sslmode=disable", [("data", "db", 5433)]),
        ("jdbc:mysql://db/app", [("shop", "db", 3306)]),
        ("jdbc:oracle:thin:@db:1521:orcl", [("shop", "db", 1521)]),
        ("jdbc:sqlserver://db:1433;databaseName=app", [("shop", "db", 1433)]),
        ("mongodb://a:b@db-0.db:27017,db-1.db:27017/app", [("shop", "db", 27017)] * 2),
        ("app:x@tcp(db.data:3306)/app", [("data", "db", 3306)]),
        ("host=db port=5433 user=app", [("shop", "db", 5433)]),
        ("Server=db,1433;Database=app", [("shop", "db", 1433)]),
        ("orders:9092,cache:9092", [("shop", "orders", 9092), ("shop", "cache", 9092)]),
        ("orders.gone:80", [("gone", "orders", 80)]),
        ("https://api.example.com/v1", []),
        ("db.example.com:5432", []),
        ("12:30", []),
    ],
)
def test_forms_of_addresses(value: str, expected: list[tuple[str, str, int | None]]) -> None:
    assert called(env=[{"name": "TARGET", "value": value}]) == expected


def test_pairs_of_host_and_port() -> None:
    def env(**values: str) -> list[tuple[str, str, int | None]]:
        return called(env=[{"name": k, "value": v} for k, v in values.items()])

    assert env(CACHE_HOST="cache", CACHE_PORT="6380", PORT="8080") == [("shop", "cache", 6380)]
    assert env(cacheHost="cache", cachePort="6380") == [("shop", "cache", 6380)]
    assert env(HOST="0.0.0.0", PORT="8080") == [("shop", "", None)], "it listens there itself"
    assert env(CACHE_TYPE="redis", IMAGE="orders:1234") == []
    assert env(NAME="cache", CACHE_URL="http://$(NAME):81") == [("shop", "cache", 81)]


def test_places_of_settings() -> None:
    config = obj(
        "ConfigMap", "conf", data={"CACHE_HOST": "cache", "CACHE_PORT": "81", "app.yml": YAML, "site.conf": NGINX}
    )
    volumes = [{"name": "v", "configMap": {"name": "conf", "items": [{"key": "app.yml", "path": "a"}]}}]
    assert called(config, envFrom=[{"configMapRef": {"name": "conf"}}])[0] == ("shop", "cache", 81)
    assert called(config, volumes=volumes) == [("data", "db", 5433), ("shop", "cache", 6380)]
    volumes[0]["configMap"]["items"] = [{"key": "site.conf", "path": "a"}]  # type: ignore[index]
    assert called(config, volumes=volumes) == [("shop", "orders", 8081)]
    assert called(args=["--db-host=db", "--db-port", "5433", "serve"]) == [("shop", "db", 5433)]


YAML = """
spring:
  datasource:
    url: jdbc:postgresql://db.data.svc:5433/app   # was db:5432
  redis:
    host: cache
    port: 6380
"""
NGINX = """
server {
  listen 8080;
  # location /old { proxy_pass http://cache:1; }
  location / { proxy_pass http://orders:8081; }
}
"""


def test_names_of_services() -> None:
    evidence = Evidence(collect(SERVICES), 0)
    named = {
        "cache": ("shop", "cache"),
        "db-0.db": ("shop", "db"),
        "db.data": ("data", "db"),
        "db-0.db.data": ("data", "db"),
        "db-0.db.data.svc.cluster.local": ("data", "db"),
        "x.y.svc": ("y", "x"),
        "example.com": None,
    }
    assert {host: service_named(evidence, host, "shop") for host in named} == named
