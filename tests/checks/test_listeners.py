"""A probe or a hook is written only where the manifests give no reason to doubt that it reaches the server."""

import shlex
from collections.abc import Sequence

import pytest
from tests.audit.auditing import detected, example, manifests

from quorate.checks.probes import probe_hazard
from quorate.checks.scope import scopes_of
from quorate.kube import Obj
from quorate.model.fix import Fix

MONGO = "mongod --replSet rs0 --bind_ip_all"
ETCD = "etcd --initial-cluster=db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380"
REDIS = "redis-server --replicaof db-0.db 6379"
MYSQL = "mysqld --plugin-load-add=group_replication.so --group-replication-group-seeds=db-0.db:33061"
POSTGRES = "sh -c 'mkdir -p $PGDATA; pg_basebackup -R -h db-0.db; exec postgres {}'"


def server(image: str, command: str = "", ports: Sequence[int] = (), file: str = "", **env: str) -> list[Obj]:
    """Return three members without a probe, their Service, and their configuration file."""
    container = {
        "name": "db",
        "image": image,
        "command": shlex.split(command),
        "ports": [{"containerPort": port} for port in ports],
        "env": [{"name": name, "value": value} for name, value in env.items()],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "conf", "mountPath": "/conf"}],
    }
    labels = {"app": "db"}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    pod = {"containers": [container], "volumes": [{"name": "conf", "configMap": {"name": "db"}}]}
    spec = {
        "serviceName": "db",
        "replicas": 3,
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    meta = {"metadata": {"name": "db"}}
    return [
        {"apiVersion": "apps/v1", "kind": "StatefulSet", **meta, "spec": spec},
        {"apiVersion": "v1", "kind": "Service", **meta, "spec": {"clusterIP": "None", "selector": labels}},
        {"apiVersion": "v1", "kind": "ConfigMap", **meta, "data": {"server.conf": f"{file}\n"}},
    ]


def containers(objects: Sequence[Obj]) -> list[Obj]:
    return next(o for o in objects if o["kind"] == "StatefulSet")["spec"]["template"]["spec"]["containers"]


def fix_of(objects: Sequence[Obj]) -> Fix:
    (finding,) = detected("readiness-probe-missing", objects)
    return finding.fix


def written_probe(objects: Sequence[Obj]) -> Obj:
    return containers([fix_of(objects).edits[0].new])[0]["readinessProbe"]


DOUBTFUL = [
    (server("mongo:7", f"{MONGO} --port 27018"), "the port is set in the command"),
    (server("mongo:7", f"{MONGO} --port $(FROM_ELSEWHERE)"), "the port is set"),
    (server("mongo:7", MONGO, file="net:\n  port: 27018"), "the port is set in ConfigMap db"),
    (server("mongo:7", f"{MONGO} --shardsvr", [27017]), "changes the default port"),
    (server("mongo:7", f"{MONGO} --tlsMode requireTLS"), "TLS is set"),
    (server("mongo:7", "mongod --replSet rs0 --bind_ip $(POD_IP)"), "the address is set"),
    (server("mongo:7", MONGO, [27018]), "declare port 27018"),
    (server("postgres:17", POSTGRES.format("-p 5433")), "the port is set"),
    (server("postgres:17", POSTGRES.format("-c port=5433")), "the port is set"),
    (server("postgres:17", POSTGRES.format(""), POSTGRESQL_PORT_NUMBER="5433"), "POSTGRESQL_PORT_NUMBER"),
    (server("mysql:8.4", f"{MYSQL} --port=3307"), "the port is set"),
    (server("redis:7.2", f"{REDIS} --port 6380", file="port 6379"), "the port is set in the command"),
    (server("redis:7.2", f"{REDIS} --port 0 --tls-port 6379", [6379]), "the port is set"),
    (server("redis:7.2", REDIS, REDIS_TLS_ENABLED="yes"), "TLS is set"),
    (server("redis:7.2", "redis-sentinel /conf/server.conf", file="port 5000"), "the port is set"),
    (server("spilo-16:3.2", PATRONI_RESTAPI_LISTEN="0.0.0.0:8009"), "the port is set"),
    (server("spilo-16:3.2", file="restapi:\n  listen: 0.0.0.0:8008\n  certfile: /tls/crt"), "TLS is set"),
    (server("etcd:v3.5.16", f"{ETCD} --listen-client-urls=http://0.0.0.0:4001"), "the port is set"),
    (server("zookeeper:3.9", ZOO_SERVERS="server.1=db-0.db:2888:3888;2182"), "the port is set"),
    (server("cassandra:5.0", file="native_transport_port: 9043"), "the port is set"),
]
ORDINARY = [
    server("mongo:7", MONGO, [27017]),
    server("mongo:7", f"{MONGO} --shardsvr --port $(PORT) --tlsMode preferTLS", PORT="27017"),
    server("mongo:7", "mongod --replSet rs0 --bind_ip localhost,$(POD_IP)"),
    server("postgres:17", POSTGRES.format("-c ssl=on")),
    server("mysql:8.4", f"{MYSQL} --mysqlx-port=33070 --bind-address=0.0.0.0", [33061]),
    server("redis:7.2", f"{REDIS} --tls-port 6380", [6379, 6380], "bind 0.0.0.0"),
    server("spilo-16:3.2", ports=[5432], file="restapi:\n  listen: 0.0.0.0:8008\netcd:\n  certfile: /tls/crt"),
    server("etcd:v3.5.16", f"{ETCD} --listen-client-urls=http://0.0.0.0:4001,http://0.0.0.0:2379", [2380]),
    server("zookeeper:3.9", ZOO_SERVERS="server.1=db-0.db:2888:3888;2181"),
]


@pytest.mark.parametrize(("objects", "reason"), DOUBTFUL)
def test_a_probe_that_may_never_pass_is_only_advice(objects: list[Obj], reason: str) -> None:
    fix = fix_of(objects)
    assert not fix.edits and reason in fix.risk and "adapt it" in fix.risk


@pytest.mark.parametrize("objects", ORDINARY)
def test_the_probe_of_an_ordinary_server_is_written(objects: list[Obj]) -> None:
    fix = fix_of(objects)
    assert fix.edits and fix.written == "always"


def test_a_rehearsal_does_not_give_such_a_probe_to_a_single_server() -> None:
    objects = server("postgres:17", "postgres -p 5433")
    objects[0]["spec"]["replicas"] = 1
    (workload,) = (w for scope in scopes_of(manifests(objects)) for w in scope.selected)
    assert "the port is set" in probe_hazard(workload, workload.application)


def test_the_port_of_a_service_counts_unless_a_sidecar_has_it() -> None:
    objects = server("mongo:7", MONGO)
    objects[1]["spec"]["ports"] = [{"port": 9216}]
    assert not fix_of(objects).edits
    exporter = {"name": "metrics", "image": "exporter", "args": ["--port=9216"], "ports": [{"containerPort": 9216}]}
    containers(objects).append(exporter)
    assert fix_of(objects).edits


def test_sentinel_on_the_image_of_redis_is_probed_at_its_own_port() -> None:
    assert written_probe(server("redis:7.2", "redis-sentinel /conf/server.conf"))["tcpSocket"] == {"port": 26379}


def test_tls_in_the_file_of_etcd_leaves_a_check_of_the_port() -> None:
    objects = server("etcd:v3.5.16", ETCD, file="listen-client-urls: https://0.0.0.0:2379")
    assert written_probe(objects)["tcpSocket"] == {"port": 2379}


def test_a_udp_port_is_not_probed() -> None:
    objects = server("example/store:1", ports=[7946, 8080])
    containers(objects)[0]["ports"][0]["protocol"] = "UDP"
    assert written_probe(objects)["tcpSocket"] == {"port": 8080}


@pytest.mark.parametrize("check", ["switchover-missing", "empty-primary"])
def test_a_script_is_not_proposed_for_another_port(check: str) -> None:
    objects = example(check)
    assert detected(check, objects)
    containers(objects)[0].setdefault("env", []).append({"name": "REDIS_PORT_NUMBER", "value": "6380"})
    assert not detected(check, objects)
