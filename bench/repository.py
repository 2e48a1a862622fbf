"""Processor time of `quorate audit` for a folder of StatefulSets that all differ: with an empty cache, and after one has changed.

SETS=300 SEED=0 python -m bench repository
"""

import os
import random
from pathlib import Path
from tempfile import TemporaryDirectory

import yaml

from bench.processor_time import processor_time
from quorate.kube import Obj

SERVERS = (
    ("quay.io/coreos/etcd:v3.6.5", 2379, "ETCD_INITIAL_CLUSTER"),
    ("zookeeper:3.9", 2181, "ZOO_SERVERS"),
    ("cassandra:5.0", 9042, "CASSANDRA_SEEDS"),
    ("nats:2.11", 4222, "ROUTES"),
    ("registry.example.com/ledger:7", 7000, "PEERS"),
)
"""(image, port, the variable with the members)."""


def application(number: int, rng: random.Random) -> list[Obj]:
    """Return a StatefulSet with its Service. It may lack a readiness probe, anti-affinity or a good PodDisruptionBudget."""
    (image, port, variable), name, replicas = rng.choice(SERVERS), f"shop-{number}", rng.choice((3, 3, 3, 5))
    meta, selector = {"name": name, "namespace": f"team-{number % 10}"}, {"matchLabels": {"app": name}}
    container = {
        "name": "server",
        "image": image,
        "ports": [{"containerPort": port}],
        "env": [
            {"name": variable, "value": ",".join(f"{name}-{ordinal}.{name}" for ordinal in range(replicas))},
            {"name": "PASSWORD", "value": rng.randbytes(8).hex()},
        ],
        "resources": {"requests": {"cpu": f"{rng.randint(50, 1000)}m", "memory": f"{rng.randint(128, 3000)}Mi"}},
    }
    pod: Obj = {"containers": [container], "terminationGracePeriodSeconds": rng.randint(20, 200)}
    if rng.random() < 0.7:
        container["readinessProbe"] = {"tcpSocket": {"port": port}, "periodSeconds": rng.choice((5, 10))}
    if rng.random() < 0.5:
        apart = [{"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}]
        pod["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": f"{rng.randint(1, 500)}Gi"}}}
    members = {
        "serviceName": name,
        "replicas": replicas,
        "podManagementPolicy": "Parallel",
        "selector": selector,
        "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    service = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": {"app": name}}
    specs = [("apps/v1", "StatefulSet", members), ("v1", "Service", service)]
    if rng.random() < 0.6:
        specs.append(("policy/v1", "PodDisruptionBudget", {"maxUnavailable": rng.randrange(3), "selector": selector}))
    return [{"apiVersion": version, "kind": kind, "metadata": meta, "spec": spec} for version, kind, spec in specs]


def main() -> None:
    rng = random.Random(int(os.environ.get("SEED", 0)))
    applications = [application(number, rng) for number in range(int(os.environ.get("SETS", 300)))]
    with TemporaryDirectory() as folder, TemporaryDirectory() as cache:
        for number, objects in enumerate(applications):
            Path(folder, f"{number}.yaml").write_text(yaml.safe_dump_all(objects))
        print(f"{len(applications)} sets, empty cache: {processor_time('audit', folder, cache=cache):.1f} s")
        applications[0][0]["spec"]["replicas"] = 7
        Path(folder, "0.yaml").write_text(yaml.safe_dump_all(applications[0]))
        print(f"after one has changed: {processor_time('audit', folder, cache=cache):.1f} s")
