"""Which software a StatefulSet runs, and its settings."""

from typing import Any

import pytest

from quorate.software.configuration import configuration_of
from quorate.software.recognition import SettingError, number_of, recognise


def stateful_set(image: str = "example.org/db:1", **container: Any) -> dict[str, Any]:
    pod_spec = {"containers": [{"name": "db", "image": image, **container}]}
    return {"kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"template": {"spec": pod_spec}}}


@pytest.mark.parametrize(
    ("obj", "id", "by"),
    [
        (stateful_set("registry.k8s.io/etcd:3.6.6-0"), "etcd", "image etcd"),
        (stateful_set("example.org/etcd-operator:1"), "unknown", ""),
        (stateful_set("example.org/kafka-consumer:1"), "unknown", ""),
        (stateful_set("example.org/opensearch-dashboards:2"), "user-interface", "image opensearch-dashboards"),
        (stateful_set("example.org/team/postgres17:1"), "postgresql", "image postgres17"),
        (stateful_set(command=["db", "--initial-cluster=a=http://a:2380"]), "etcd", "the command of container db"),
        (stateful_set(ports=[{"containerPort": 2379}, {"containerPort": 2380}]), "etcd", "ports 2379, 2380"),
        (stateful_set(ports=[{"containerPort": 2379}]), "unknown", ""),
        (
            stateful_set(
                ports=[{"containerPort": 2379}, {"containerPort": 2380}], env=[{"name": "PGDATA", "value": "/d"}]
            ),
            "postgresql",
            "PGDATA of container db",
        ),
    ],
)
def test_signs(obj: dict[str, Any], id: str, by: str) -> None:
    found = recognise(configuration_of(obj))
    assert (found.software.id, found.by) == (id, by)


def test_a_proxy_beside_the_server_does_not_say_what_the_server_is() -> None:
    obj = stateful_set(command=["patroni", "/etc/patroni.yml"])
    obj["spec"]["template"]["spec"]["containers"].append({"name": "proxy", "image": "example.org/db-proxy:1"})
    assert recognise(configuration_of(obj)).software.id == "patroni"


def test_a_web_server_before_the_server_is_its_proxy() -> None:
    obj = stateful_set("httpd:2.4")
    assert recognise(configuration_of(obj)).software.id == "web-server"
    obj["spec"]["template"]["spec"]["containers"].append({"name": "main", "image": "prom/alertmanager:v0.28.0"})
    assert recognise(configuration_of(obj)).software.id == "alertmanager"


def test_a_setting_is_read_where_it_stands() -> None:
    config = {
        "kind": "ConfigMap",
        "metadata": {"name": "patroni"},
        "data": {"patroni.yml": "# ttl: 7\nbootstrap:\n  dcs:\n    ttl: 45\n"},
    }
    other = {**config, "metadata": {"name": "patroni", "namespace": "elsewhere"}, "data": {"patroni.yml": "ttl: 99"}}
    found = recognise(configuration_of(stateful_set("example.org/patroni:4"), [other, config]))
    assert (found.settings["ttl"].number, found.settings["ttl"].where) == (45, "ConfigMap patroni")
    assert found.seconds(found.software.failover.takes["killed"]) == (36, 47)
    assert found.with_settings({"ttl": "25s"}).settings["ttl"].number == 25


def test_containers_that_accompany_the_server_do_not_count() -> None:
    server = {
        "name": "db",
        "image": "mongo:8",
        "readinessProbe": {"exec": {"command": ["mongosh", "--eval", "db.hello()"]}},
    }
    exporter = {
        "name": "exporter",
        "image": "percona/mongodb_exporter:0.43",
        "readinessProbe": {"tcpSocket": {"port": 9216}},
    }
    cache = {"name": "cache", "image": "redis:7"}
    obj = stateful_set()
    obj["spec"]["template"]["spec"]["containers"] = [exporter, server, cache]
    configuration = configuration_of(obj)
    assert recognise(configuration).software.id == "mongodb-single"
    assert configuration.probe is not None and "db.hello()" in configuration.probe
    obj["spec"]["template"]["spec"]["containers"] = [{"name": "shop", "image": "example.org/shop:1"}, cache]
    assert recognise(configuration_of(obj)).software.id == "unknown"


def test_settings_that_a_script_writes() -> None:
    script = """
        # echo "port 26379" >> redis.conf
        echo "# Cluster" >> redis.conf
        echo "cluster-enabled yes" >> redis.conf
        exec redis-server redis.conf"""
    found = recognise(configuration_of(stateful_set("redis:8", command=["sh", "-c", script])))
    assert found.software.id == "redis-cluster"
    assert (
        recognise(configuration_of(stateful_set("redis:8", args=[script.replace("echo", "# echo")]))).software.id
        == "redis"
    )
    backup = "rm -rf /data/*\npg_basebackup \\\n  -h db-0.db \\\n  -D /data \\\n  -R\n"
    assert (
        recognise(configuration_of(stateful_set("postgres:17", args=[backup]))).software.id == "postgresql-replication"
    )


def test_a_container_that_decides_who_leads() -> None:
    obj = stateful_set("percona:8.0")
    assert recognise(configuration_of(obj)).software.id == "mysql"
    obj["spec"]["template"]["spec"]["containers"].append({"name": "ha", "image": "example.org/xenon:1.1"})
    assert recognise(configuration_of(obj)).software.id == "xenon"


@pytest.mark.parametrize(
    ("text", "unit", "number"),
    [("30000", "ms", 30), ("30s", "ms", 30), ("PT5S", "s", 5), ("1500ms", "s", 1.5), ("2m", "s", 120), ("3", "", 3)],
)
def test_numbers(text: str, unit: str, number: float) -> None:
    assert number_of(text, unit) == number


@pytest.mark.parametrize(("text", "unit"), [("soon", "s"), ("3s", ""), ("", "s"), ("-1", "")])
def test_no_numbers(text: str, unit: str) -> None:
    with pytest.raises(SettingError):
        number_of(text, unit)
