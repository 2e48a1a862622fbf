"""Custom resources with members and data are named; those that only mention a database or storage are not."""

from typing import Any

import pytest
import yaml

from quorate.model.custom_resources import looks_stateful, unknown_stateful
from quorate.model.evidence import Evidence
from quorate.model.manifests import Manifest


def resource(title: str, spec: str) -> dict[str, Any]:
    kind, _, group = title.partition(".")
    meta = {"name": "a", "namespace": "db"}
    return {"apiVersion": f"{group}/v1", "kind": kind, "metadata": meta, "spec": yaml.safe_load(spec)}


@pytest.mark.parametrize(
    ("title", "spec", "sign"),
    [
        ("CephCluster.ceph.rook.io", "{mon: {count: 3}, storage: {useAllNodes: true}}", "has replicas and storage"),
        (
            "StarRocksCluster.starrocks.com",
            "{fe: {replicas: 3, storageVolumes: [{name: m}]}}",
            "has replicas and storage",
        ),
        ("TidbCluster.pingcap.com", "{pd: {replicas: 3, requests: {storage: 1Gi}}}", "has replicas and storage"),
        ("Tenant.min.io", "{pools: [{servers: 4, volumeClaimTemplate: {spec: {}}}]}", "has a template for PVCs"),
        ("Single.example.org", "{storage: {accessModes: [ReadWriteOnce]}}", "has a template for PVCs"),
        ("CassandraDatacenter.cassandra.datastax.com", "{size: 3}", "runs cassandra"),
        ("ArangoDeployment.database.arangodb.com", "{mode: Cluster}", "runs arangodb"),
        ("EtcdCluster.etcd.example.org", "null", "runs etcd"),
        ("Vault.vault.banzaicloud.com", "{size: 3}", "runs vault"),
        ("Cluster.redpanda.vectorized.io", "{replicas: 3}", "runs redpanda"),
        ("Cluster.example.org", "{replicas: 3, image: 'postgres:17'}", "runs postgres"),
        ("InnoDBCluster.mysql.oracle.com", "{instances: 3}", "runs mysql"),
        ("K8ssandraCluster.k8ssandra.io", "{cassandra: {datacenters: [{size: 3}]}}", "runs cassandra"),
        ("RedisEnterpriseCluster.app.redislabs.com", "{nodes: 3}", "runs redis"),
        ("Ledger.example.org", "{replicas: 2, persistentVolume: {size: 1Gi}}", "has replicas and storage"),
        ("AuthServer.example.org", "{replicas: 2, postgres: {host: db}}", ""),
        ("KafkaTopic.kafka.strimzi.io", "{replicas: 3, partitions: 6}", ""),
        ("KafkaConnect.kafka.strimzi.io", "{replicas: 3, image: strimzi/kafka}", ""),
        ("Database.k8s.mariadb.com", "{mariaDbRef: {name: a}}", ""),
        ("Postgres.db.movetokube.com", "{database: shop}", ""),
        ("Pooler.postgresql.cnpg.io", "{instances: 3}", ""),
        ("Backup.k8s.mariadb.com", "{storage: {persistentVolumeClaim: {accessModes: [ReadWriteOnce]}}}", ""),
        ("ReplicationSource.volsync.backube", "{restic: {accessModes: [ReadWriteOnce]}}", ""),
        ("HelmRelease.helm.toolkit.fluxcd.io", "{values: {replicas: 3, storageClass: fast}}", ""),
        ("Instance.sql.example.org", "{forProvider: {nodes: 3, diskSize: 20}}", ""),
        ("DBCluster.rds.services.k8s.aws", "{instances: 3, storageSize: 20}", ""),
        ("CephBlockPool.ceph.rook.io", "{replicated: {size: 3}, storageClass: a}", ""),
        ("Web.example.org", "{replicas: 3, persistence: {enabled: false, storageClass: a}}", ""),
        ("Web.example.org", "{replicas: true, storage: a}", ""),
        ("StatefulSet.apps.kruise.io", "{volumeClaimTemplates: [{spec: {}}]}", ""),
        ("CustomResourceDefinition.apiextensions.k8s.io", "{volumeClaimTemplates: {type: array}}", ""),
    ],
)
def test_what_looks_stateful(title: str, spec: str, sign: str) -> None:
    assert looks_stateful(resource(title, spec)) == sign


def test_aliases_that_never_end_do_not_hang() -> None:
    assert looks_stateful(resource("Web.example.org", "&a {a: *a, b: [*a]}")) == ""


QUEUE = resource("Queue.example.org", "{replicas: 3, storage: 1Gi}")


def evidence_of(*sets: dict[str, Any], kind: str = "manifests") -> Evidence:
    return Evidence.of_lists({"statefulsets.apps": sets}, 0, kind=kind, manifests=(Manifest("q.yaml:1", QUEUE),))


def test_it_is_named_with_the_next_step() -> None:
    (found,) = unknown_stateful(evidence_of())
    assert (found.name, found.place, found.stateful) == ("Queue/db/a", "q.yaml:1", "yes")
    assert [str(step) for step in found.next_step.steps] == [
        "quorate audit -n db",
        "kubectl get sts,deploy,pod,pvc,pdb,svc,cm -n db -o yaml | quorate audit -",
    ]


def test_it_is_not_named_if_its_workloads_are_judged() -> None:
    def made(namespace: str) -> dict[str, Any]:
        owner = {"kind": "Queue", "name": "a", "uid": "1"}
        return {"kind": "StatefulSet", "metadata": {"name": "a", "namespace": namespace, "ownerReferences": [owner]}}

    assert not unknown_stateful(evidence_of(made("db")))
    assert unknown_stateful(evidence_of(made("other")))
    assert not unknown_stateful(evidence_of(), {("example.org", "Queue")})
    assert not unknown_stateful(evidence_of(kind="cluster"))
