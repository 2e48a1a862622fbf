"""Which emptyDir volumes may hold data."""

import pytest

from quorate.kube import Obj
from quorate.model.storage.local_data import holds_data, volumes_with_data
from quorate.model.workload import Workload

POSTGRES = "/var/lib/postgresql/data"


def pod_with(image: str, claim_path: str | None, name: str, path: str) -> Obj:
    volumes: list[Obj] = [{"name": name, "emptyDir": {}}]
    mounts = [{"name": name, "mountPath": path}]
    if claim_path:
        volumes.append({"name": "kept", "persistentVolumeClaim": {"claimName": "kept"}})
        mounts.append({"name": "kept", "mountPath": claim_path})
    return {"spec": {"containers": [{"name": "main", "image": image, "volumeMounts": mounts}], "volumes": volumes}}


def with_data(pod: Obj) -> list[str]:
    workload = Workload({"kind": "StatefulSet", "metadata": {"name": "x"}, "spec": {"template": pod}})
    return [
        volume.name for volume in volumes_with_data(pod, workload.data_directories, holds_data=holds_data(workload))
    ]


@pytest.mark.parametrize(
    ("image", "claim_path", "name", "path"),
    [
        ("postgres:17", POSTGRES, "scratch-data", "/controller"),
        ("postgres:17", POSTGRES, "dshm", "/dev/shm"),
        ("postgres:17", POSTGRES, "v", "/var/run/postgresql"),
        ("postgres:17", POSTGRES, "home", "/var/lib/postgresql"),
        ("bitnami/mongodb:8", "/bitnami/mongodb", "empty-dir", "/.mongodb"),
        ("bitnami/kafka:4", "/bitnami/kafka", "logs", "/opt/bitnami/kafka/logs"),
        ("redis:8", "/data", "sentinel-data", "/opt/redis-sentinel/etc"),
        ("redis:8", "/data", "v", "/data/conf"),
        ("rabbitmq:4", "/var/lib/rabbitmq/mnesia", "rabbitmq-erlang-cookie", "/var/lib/rabbitmq/"),
        ("nats:2", None, "pid", "/var/run/nats"),
        ("web:1", None, "v", "/tmp"),
        ("web:1", None, "v", "/app/logs"),
        ("web:1", None, "v", "/app/app.yml"),
        ("web:1", None, "scratch", "/work"),
        ("web:1", None, "istio-data", "/var/lib/istio/data"),
        ("nginx:1", None, "v", "/var/cache/nginx"),
    ],
)
def test_no_data(image: str, claim_path: str | None, name: str, path: str) -> None:
    assert with_data(pod_with(image, claim_path, name, path)) == []


@pytest.mark.parametrize(
    ("image", "claim_path", "name", "path"),
    [
        ("postgres:17", None, "tmp", POSTGRES),
        ("postgres:17", "/backup", "config", POSTGRES),
        ("postgres:17", POSTGRES, "v", "/pg_wal"),
        ("redis:8", None, "cache", "/data"),
        ("apache/kafka:4.0.0", None, "v", "/tmp/kafka-logs"),
        ("apache/kafka:4.0.0", None, "v", "/tmp"),
        ("cassandra:5", "/var/lib/cassandra/data", "v", "/var/lib/cassandra/commitlog"),
        ("cassandra:5", "/var/lib/cassandra/data", "v", "/var/lib/cassandra"),
        ("etcd:v3.6.5", None, "data", "/var/run/etcd"),
        ("web:1", None, "v", "/srv/site"),
        ("web:1", None, "data", "/var/run/app"),
        ("web:1", None, "database", "/config"),
        ("web:1", None, "v", "/tmp/uploads"),
        ("web:1", "/data", "v", "/var/lib/orders"),
    ],
)
def test_data(image: str, claim_path: str | None, name: str, path: str) -> None:
    assert with_data(pod_with(image, claim_path, name, path)) == [name]


def test_a_setting_puts_the_data_into_a_temporary_folder() -> None:
    pod = pod_with("postgres:17", "/backup", "tmp", "/tmp")
    pod["spec"]["containers"][0]["env"] = [{"name": "PGDATA", "value": "/tmp/pg"}]
    assert with_data(pod) == ["tmp"]


@pytest.mark.parametrize(
    ("command", "path", "expected"), [("cp", "/srv/site", []), ("chown", "/srv/site", ["v"]), ("cp", "/data", ["v"])]
)
def test_what_an_init_container_copies(command: str, path: str, expected: list[str]) -> None:
    pod = pod_with("web:1", None, "v", path)
    mounts = [{"name": "v", "mountPath": "/to"}]
    pod["spec"]["initContainers"] = [{"name": "init", "command": [command], "volumeMounts": mounts}]
    assert with_data(pod) == expected


@pytest.mark.parametrize(
    ("flag", "expected"), [("--data-dir=/tmp/db", ["tmp"]), ("--cache-dir=/tmp/db", []), ("--db=/db", [])]
)
def test_a_flag_of_unknown_software_names_its_data(flag: str, expected: list[str]) -> None:
    pod = pod_with("web:1", None, "tmp", "/tmp")
    pod["spec"]["containers"][0]["args"] = [flag]
    assert with_data(pod) == expected


@pytest.mark.parametrize(
    ("image", "path", "variable", "role", "expected"),
    [
        ("bitnami/mongodb:8", "/bitnami/mongodb", "MONGODB_REPLICA_SET_MODE", "arbiter", []),
        ("bitnami/kafka:4", "/bitnami/kafka", "KAFKA_CFG_PROCESS_ROLES", "controller", ["v"]),
    ],
)
def test_an_arbiter_has_no_data_but_a_controller_has(
    image: str, path: str, variable: str, role: str, expected: list[str]
) -> None:
    pod = pod_with(image, None, "v", path)
    pod["spec"]["containers"][0]["env"] = [{"name": variable, "value": role}]
    assert with_data(pod) == expected
