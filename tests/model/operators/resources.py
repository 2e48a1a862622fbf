"""Resources of operators for the tests of this folder."""

from typing import Any

from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.model.operators.translation import Translation, translate

CLAIM = {"type": "persistent-claim", "size": "5Gi"}


def resource(api_version: str, kind: str, name: str, labels: Obj | None = None, **spec: Any) -> Obj:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": labels or {}}, "spec": spec}


def cluster(**spec: Any) -> Obj:
    return resource("postgresql.cnpg.io/v1", "Cluster", "pg", **{"instances": 3, "storage": {"size": "2Gi"}, **spec})


def kafka(**fields: Any) -> Obj:
    config = {"default.replication.factor": 3, "min.insync.replicas": "2"}
    return resource("kafka.strimzi.io/v1", "Kafka", "events", kafka={"config": config, **fields})


def pool(name: str, *roles: str, of: str = "events", **spec: Any) -> Obj:
    fields = {"replicas": 3, "roles": list(roles), "storage": CLAIM, **spec}
    return resource("kafka.strimzi.io/v1", "KafkaNodePool", name, {"strimzi.io/cluster": of}, **fields)


def zalando(**spec: Any) -> Obj:
    fields = {"numberOfInstances": 2, "volume": {"size": "1Gi"}, **spec}
    return resource("acid.zalan.do/v1", "postgresql", "acid", **fields)


def crunchy(*instances: Obj, **spec: Any) -> Obj:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    sets = [{"dataVolumeClaimSpec": claim, **instance} for instance in instances]
    return resource("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", "hippo", instances=sets, **spec)


def manifests(*objects: Obj) -> list[Manifest]:
    return [Manifest(f"db.yaml:{line}", obj) for line, obj in enumerate(objects, 1)]


def translation_of(*objects: Obj) -> Translation:
    (translation,), not_judged = translate(manifests(*objects))
    assert not not_judged
    return translation


def made(kind: str, *objects: Obj) -> dict[str, Obj]:
    """Return the specs of what is made, by name."""
    return {m.obj["metadata"]["name"]: m.obj["spec"] for m in translation_of(*objects).made if m.obj["kind"] == kind}
