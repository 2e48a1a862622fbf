"""A database `db` in a small cluster, with a PVC for each member."""

import copy
from typing import Any

from tests.diagnose.small_cluster import NOW, Cluster, Obj, runs

from quorate.kube.times import parse_time
from quorate.model.evidence import Evidence, collect

ETCD = runs("quay.io/coreos/etcd:v3.5.17")
PATRONI = runs("ghcr.io/zalando/spilo-16:3.3")
GALERA = runs("bitnami/mariadb-galera:11.8")
STREAMING = runs("bitnami/postgresql:17", env=[{"name": "POSTGRESQL_REPLICATION_MODE", "value": "master"}])


class Database(Cluster):
    """Each of the `volumes` is mounted at /NAME. `primary` is the ordinal that gets this role as a label."""

    def __init__(
        self,
        spec: Obj,
        replicas: int = 3,
        volumes: tuple[str, ...] = ("data",),
        primary: int | None = None,
        **fields: Any,
    ) -> None:
        super().__init__()
        spec = copy.deepcopy(spec)
        mounts = spec["containers"][0].setdefault("volumeMounts", [])
        mounts += [{"name": name, "mountPath": f"/{name}"} for name in volumes]
        templates = [{"metadata": {"name": name}, "spec": {}} for name in volumes]
        self.pods = self.members("db", spec, replicas, volumeClaimTemplates=templates, **fields)
        self.claims: dict[str, Obj] = {}
        for ordinal, pod in enumerate(self.pods):
            pod["spec"]["volumes"] = list(spec.get("volumes", ()))
            for name in volumes:
                claim = f"{name}-db-{ordinal}"
                self.claims[claim] = self.claim(claim)
                pod["spec"]["volumes"].append({"name": name, "persistentVolumeClaim": {"claimName": claim}})
            if primary is not None:
                pod["metadata"]["labels"]["role"] = "primary" if ordinal == primary else "replica"

    def evidence(self, **fields: Any) -> Evidence:
        logs = {("shop", pod, container, False): text.splitlines() for (pod, container), text in self.logs.items()}
        return Evidence(collect(self.objects), parse_time(NOW), logs=logs, **fields)
