"""The fallback to Prometheus, with real exporters and a real Prometheus. `QUORATE_RECORD=1` saves its responses for `make test-all`."""

import json
import os
import re
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.cluster.cluster import WORKLOADS, eventually
from tests.cluster.systems import System
from tests.programs import program
from tests.recorded_members import SCRAPES, summary

from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence
from quorate.model.status.fallbacks import metrics_query, with_fallbacks
from quorate.model.status.group import ROUNDS, GroupStatus
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError

pytestmark = [pytest.mark.lab, pytest.mark.skipif(program("prometheus") is None, reason="needs Prometheus")]
MYSQL = """
until [ -s /data/admin ]; do sleep 1; done
printf '[client]\\nuser=root\\nsocket=/tmp/mysqld.sock\\npassword="%s"\\n' "$(cat /data/admin)" >/tmp/exporter.cnf
exec prometheus-mysqld-exporter --config.my-cnf=/tmp/exporter.cnf
"""
PSQL = 'PGPASSWORD="$(cat /secret/postgres)" psql -h /tmp -U postgres -c'


@dataclass(frozen=True)
class Case:
    """`exporter` is the script of a sidecar. `harm` has scripts by pod, "replica" for any one, after which it has `problem`."""

    program: str
    port: int
    exporter: str = ""
    harm: tuple[tuple[str, str], ...] = ()
    problem: str = ""


CASES = {
    "etcd": Case("etcd 3.4.23", 2381, problem="no-quorum"),
    "patroni": Case(
        "Patroni 3.0.2", 8008, "", (("pg-0", "patronictl -c /etc/pg/patroni.yaml pause"),), problem="no-failover"
    ),
    "redis-sentinel": Case(
        "redis_exporter",
        9121,
        "exec prometheus-redis-exporter",
        (("replica", "redis-cli config set masteruser nobody masterauth x; redis-cli client kill type master"),),
        "replication-stopped",
    ),
    "postgresql-replication": Case(
        "postgres_exporter",
        9187,
        'PGPASSWORD="$(cat /secret/postgres)" DATA_SOURCE_NAME="host=localhost user=postgres sslmode=disable" '
        "exec prometheus-postgres-exporter",
        (("replica", f"{PSQL} 'SELECT pg_wal_replay_pause()'"), ("db-primary-0", f"{PSQL} 'CREATE TABLE t ()'")),
        "replica-stalled",
    ),
    "mariadb-replication": Case(
        "mysqld_exporter",
        9104,
        MYSQL,
        (("replica", 'MYSQL_PWD="$(cat /data/admin)" mariadb -S /tmp/mysqld.sock -u root -e "STOP REPLICA"'),),
        "replication-stopped",
    ),
    "galera": Case("mysqld_exporter", 9104, MYSQL),
}


def with_exporter(manifest: str, script: str) -> str:
    objects = [*filter(None, yaml.safe_load_all((WORKLOADS / f"{manifest}.yaml").read_text()))]
    for spec in (obj["spec"]["template"]["spec"] for obj in objects if script and obj["kind"] == "StatefulSet"):
        server = spec["containers"][0]
        spec["volumes"].append({"name": "sockets", "emptyDir": {}})
        server["volumeMounts"].append({"name": "sockets", "mountPath": "/tmp"})
        exporter = {"name": "exporter", "image": "lab.local/exporter:trixie", "command": ["sh", "-c", script]}
        spec["containers"].append({**exporter, "volumeMounts": server["volumeMounts"]})
    return yaml.safe_dump_all(objects)


@contextmanager
def scraping(group: GroupStatus, port: int, folder: Path) -> Iterator[Prometheus]:
    labels = {"namespace": group.application.namespace}
    targets = [
        {"targets": [f"{m.pod['status']['podIP']}:{port}"], "labels": {**labels, "pod": m.name}} for m in group.members
    ]
    job = {"job_name": "members", "scrape_interval": "3s", "static_configs": targets}
    (folder / "prometheus.yaml").write_text(json.dumps({"scrape_configs": [job]}))
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    command = [program("prometheus"), "--config.file=prometheus.yaml", f"--web.listen-address={address}"]
    with subprocess.Popen(command, cwd=folder, stderr=subprocess.DEVNULL) as server:
        try:
            yield Prometheus(f"http://{address}")
        finally:
            server.terminate()


@pytest.mark.parametrize("manifest", CASES)
def test_metrics_agree_with_the_members(cluster, namespace, manifest, tmp_path):
    case, system = CASES[manifest], System(cluster, namespace, manifest)
    cluster.apply(namespace, with_exporter(manifest, case.exporter))
    queried = system.wait(writable=True, problems={}, outcomes={})

    def expect(state: str, application: Any, problems: set[str]) -> dict[str, Any]:
        def probe() -> dict[str, Any] | None:
            try:
                series = prometheus.matrix(metrics_query([application]))
            except NoResponseError:
                return None
            evidence = Evidence.of_lists({}, 0)
            group = GroupStatus(application, with_fallbacks(evidence, [application], {}, series))
            print(found := summary(group))
            if problems == set([*found["problems"]][:1]) and all(
                m.is_down or len(m.answers) == ROUNDS for m in group.members
            ):
                record(system, case, state, group, series)
                return found
            return None

        return eventually(probe, 60)

    with scraping(queried, case.port, tmp_path) as prometheus:
        found = expect("healthy", queried.application, set())
        assert (found["leaders"], found["roles"]) == (summary(queried)["leaders"], summary(queried)["roles"])
        replica = next(member.name for member in queried.members if member not in queried.leaders)
        for pod, script in case.harm:
            system.exec(replica if pod == "replica" else pod, "sh", "-c", script)
        if case.problem == "no-quorum":
            system.kubectl("scale", "statefulset", "--all", "--replicas=1")
            eventually(lambda: len(system.kubectl("get", "pods", "-o", "name").split()) == 1)
        if case.problem:
            expect(case.problem, system.status().application, {case.problem})


def record(system: System, case: Case, state: str, group: GroupStatus, series: list[Any]) -> None:
    if not os.environ.get("QUORATE_RECORD"):
        return
    version = case.exporter and system.exec(
        group.members[0].name,
        "sh",
        "-c",
        f"prometheus-{case.program.replace('_', '-')} --version 2>&1",
        container="exporter",
    )
    recording = {
        "manifest": f"{system.manifest}.yaml",
        "program": f"{case.program} {re.search(r'[0-9]+[.][0-9]+[.][0-9]+', version)[0]}" if version else case.program,
        "namespace": system.namespace,
        "application": group.application.name,
        "replicas": {workload.name: workload.replicas for workload in group.application.workloads},
        "pods": {m.name: {"ip": m.pod["status"]["podIP"], "ready": is_ready(m.pod)} for m in group.members},
        "status": summary(group),
        "series": [{**one, "values": [*map(list, one["values"][-ROUNDS:])]} for one in series],
    }
    SCRAPES.mkdir(exist_ok=True)
    text = yaml.safe_dump(recording, sort_keys=False, width=1000, default_flow_style=None)
    (SCRAPES / f"{system.manifest}.{state}.yaml").write_text(text)
