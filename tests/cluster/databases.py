"""The databases that test_move.py moves: each with ballast data that can be compared, and what a person would do in place of Quorate."""

import hashlib
import json
import secrets
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from typing import Any

from tests.cluster.cluster import WORKLOADS, Cluster
from tests.cluster.systems import System
from tests.cluster.writes import Writes, writing

from quorate.change.copy_jobs import IMAGE
from quorate.kube.objects import name_of
from quorate.model.status.group import GroupStatus

SLOW_RSYNC = "lab.local/rsync:slow"
PSQL = ("psql", "-h", "/tmp", "-U", "postgres", "-At", "-v", "ON_ERROR_STOP=1")
MANIFESTS = {
    "etcd": ("etcd", "etcd"),
    "redis-sentinel": ("redis", "redis"),
    "patroni": ("pg", "patroni"),
    "postgresql-single": ("pg", "patroni"),
}
"""The name of each one's StatefulSet, and that of its client in writer.py."""


@dataclass
class Database(System):
    ballast: str = ""
    """The digest of what `fill` has written."""

    def get(self, *what: str) -> Any:
        return json.loads(self.kubectl("get", *what, "-o", "json"))

    def create(self, *objects: dict) -> None:
        self.kubectl("create", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def claims(self) -> dict[str, dict]:
        return {name_of(claim): claim["spec"] for claim in self.get("pvc")["items"]}

    def volumes(self) -> dict[str, dict]:
        """Return the PVs that belong to this namespace, or did."""
        volumes = self.get("pv")["items"]
        return {name_of(v): v for v in volumes if v["spec"].get("claimRef", {}).get("namespace") == self.namespace}

    def writing(self) -> AbstractContextManager[Writes]:
        return writing(self.cluster, self.namespace, MANIFESTS[self.manifest][1])

    def healthy(self) -> GroupStatus:
        self.cluster.wait_for_rollout(self.namespace)
        replicas = self.get("statefulset", self.name)["spec"]["replicas"]
        return self.wait(writable=True, problems={}, in_sync=lambda names: len(names) == replicas)

    def fill(self, megabytes: int) -> None:
        leader = self.healthy().leaders[0].name
        for _ in range(megabytes // 10):
            values = {f"ballast{secrets.token_hex(8)}": secrets.token_hex(500_000) for _ in range(10)}
            for command, stdin in self._inserts(values):
                self.kubectl("exec", "-i", leader, "--", *command, stdin=stdin)
        self.ballast = self.digest(leader)

    def _inserts(self, values: dict[str, str]) -> list[tuple[tuple[str, ...], str]]:
        if self.name == "etcd":
            return [(("etcdctl", "--command-timeout=1m", "put", key), value) for key, value in values.items()]
        if self.name == "redis":
            return [
                (
                    ("redis-cli", "--pipe"),
                    "".join(f"*3\r\n$5\r\nRPUSH\r\n$7\r\nballast\r\n${len(v)}\r\n{v}\r\n" for v in values.values()),
                )
            ]
        rows = "\n".join(values.values())
        return [(PSQL, f"create table if not exists ballast (value text);\ncopy ballast from stdin;\n{rows}\n\\.\n")]

    def digest(self, pod: str) -> str:
        """Return a digest of the ballast that this member has itself."""
        command = {
            "etcd": ("etcdctl", "--command-timeout=1m", "get", "--prefix", "ballast", "--consistency=s"),
            "redis": ("redis-cli", "lrange", "ballast", "0", "-1"),
            "pg": (*PSQL, "-c", "select value from ballast order by md5(value)"),
        }
        data = self.exec(pod, *command[self.name])
        assert len(data) >= 10_000_000, f"{pod} has no ballast"
        return hashlib.sha256(data.encode()).hexdigest()

    def stop_and_copy(self, storage_class: str) -> None:
        """Move as a script would: stop all members, copy all volumes side by side, give the new ones the old names, and start."""
        stateful_set, old = self.get("statefulset", self.name), self.claims()
        spec = stateful_set["spec"]["volumeClaimTemplates"][0]["spec"]
        spec["storageClassName"] = storage_class
        self.create(*(_claim(f"new-{name}", spec) for name in old))
        self.kubectl("scale", "statefulset", self.name, "--replicas=0")
        self.kubectl("wait", "--for=delete", "pods", "-l", f"app={self.name}", "--timeout=5m")
        self.create(*map(_copy_job, old))
        self.kubectl("wait", "--for=condition=Complete", "jobs", "--all", "--timeout=5m")
        claims = self.claims()
        new = {name: claims[f"new-{name}"]["volumeName"] for name in old}
        self.kubectl("patch", "pv", *(claim["volumeName"] for claim in claims.values()), "-p", _policy("Retain"))
        self.kubectl("delete", "jobs,pvc,statefulsets", "--all")
        self.kubectl("patch", "pv", *new.values(), "-p", '{"spec": {"claimRef": null}}')
        self.create(*(_claim(name, {**spec, "volumeName": volume}) for name, volume in new.items()))
        self.create({**stateful_set, "metadata": {"name": self.name}})


def _policy(reclaim: str) -> str:
    return json.dumps({"spec": {"persistentVolumeReclaimPolicy": reclaim}})


def _claim(name: str, spec: dict) -> dict:
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": spec}


def _copy_job(claim: str) -> dict:
    claims = {"old": claim, "new": f"new-{claim}"}
    mounts = [{"name": name, "mountPath": f"/{name}"} for name in claims]
    pod = {
        "restartPolicy": "Never",
        "containers": [
            {"name": "rsync", "image": IMAGE, "command": ["rsync", "-aH", "/old/", "/new/"], "volumeMounts": mounts}
        ],
        "volumes": [{"name": name, "persistentVolumeClaim": {"claimName": claims[name]}} for name in claims],
    }
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": claim}, "spec": {"template": {"spec": pod}}}


@contextmanager
def filled(cluster: Cluster, manifest: str, edits: dict[str, str] | None = None) -> Iterator[Database]:
    """Run a workload, with these texts replaced, and write 30 MB to it. Afterwards delete it, also its retained volumes."""
    text = (WORKLOADS / f"{manifest}.yaml").read_text()
    for old, new in (edits or {}).items():
        assert old in text
        text = text.replace(old, new)
    cluster.need_images(json.dumps({"containers": [{"image": IMAGE}, {"image": SLOW_RSYNC}]}))
    with cluster.namespace("move") as namespace:
        database = Database(cluster, namespace, manifest, MANIFESTS[manifest][0])
        try:
            cluster.apply(namespace, text)
            database.fill(30)
            yield database
        finally:
            for volume in database.volumes():
                database.kubectl("patch", "pv", volume, "-p", _policy("Delete"))
            for pod in database.get("pods")["items"]:
                if pod["metadata"].get("finalizers"):
                    database.kubectl("patch", "pod", name_of(pod), "-p", '{"metadata": {"finalizers": null}}')
