"""A real Kubernetes control plane on loopback, with pretended kubelets and a pretended CSI driver.

tools/kubernetes.sh fetches the programs; QUORATE_KUBERNETES names the folder of another version.
Pods "run" as soon as they are scheduled; those with an image named "bad" never get ready.
"""

import os
import shutil
import socket
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import cached_property
from pathlib import Path
from typing import Any

import orjson
import urllib3

Obj = dict[str, Any]
PROGRAMS = Path(os.environ.get("QUORATE_KUBERNETES") or Path(__file__).parents[2] / ".tools" / "kubernetes") / "bin"
TOKEN = "token-of-the-test"
MERGE = "application/merge-patch+json"
SNAPSHOTS = "/apis/snapshot.storage.k8s.io/v1"


def is_installed() -> bool:
    return all(
        (PROGRAMS / name).exists() for name in ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
    )


def free_port() -> int:
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return int(found.getsockname()[1])


class ApiServer:
    """Requests as an administrator. The server writes `certificate` when it starts."""

    def __init__(self, port: int, certificate: Path) -> None:
        self.url, self.certificate = f"https://127.0.0.1:{port}", certificate

    @cached_property
    def pool(self) -> urllib3.PoolManager:
        return urllib3.PoolManager(ca_certs=str(self.certificate), headers={"Authorization": f"Bearer {TOKEN}"})

    def send(self, method: str, path: str, body: Obj | None = None, type: str = "application/json") -> Obj | None:
        """Return the response; None if the server refuses the request, as the object may have changed or gone."""
        response = self.pool.request(
            method,
            self.url + path,
            body=orjson.dumps(body) if body is not None else None,
            headers={**self.pool.headers, "Content-Type": type},
        )
        return orjson.loads(response.data) if response.status < 300 else None

    def list(self, path: str) -> list[Obj]:
        return (self.send("GET", path) or {}).get("items") or []

    def is_ready(self) -> bool:
        try:
            return self.certificate.exists() and bool(
                self.pool.request("GET", f"{self.url}/readyz", retries=False).status == 200
            )
        except urllib3.exceptions.HTTPError:
            return False


@contextmanager
def control_plane(folder: Path) -> Iterator[ApiServer]:
    """Start everything, yield the API server, and stop it again. `folder` gets the logs and a kubeconfig."""
    client, peer, secure = free_port(), free_port(), free_port()
    server = ApiServer(secure, folder / "certificates" / "apiserver.crt")
    kubeconfig, key = folder / "kubeconfig", folder / "service-accounts.key"
    subprocess.run(["openssl", "genrsa", "-out", key, "2048"], check=True, capture_output=True)
    (folder / "tokens.csv").write_text(f"{TOKEN},admin,admin,system:masters\n")
    kubeconfig.write_text(
        f"""apiVersion: v1
kind: Config
clusters: [{{name: real, cluster: {{server: "{server.url}", certificate-authority: {server.certificate}}}}}]
users: [{{name: admin, user: {{token: {TOKEN}}}}}]
contexts: [{{name: real, context: {{cluster: real, user: admin}}}}]
current-context: real
"""
    )
    etcd = f"http://127.0.0.1:{client}"
    issuer = ["--service-account-issuer=https://kubernetes.test", f"--service-account-key-file={key}"]
    as_admin = [f"--kubeconfig={kubeconfig}", "--leader-elect=false", "--secure-port=0"]
    commands = [
        [
            "etcd",
            f"--data-dir={folder}/etcd",
            f"--listen-client-urls={etcd}",
            f"--advertise-client-urls={etcd}",
            f"--listen-peer-urls=http://127.0.0.1:{peer}",
        ],
        [
            "kube-apiserver",
            f"--etcd-servers={etcd}",
            f"--cert-dir={folder}/certificates",
            "--bind-address=127.0.0.1",
            f"--secure-port={secure}",
            f"--token-auth-file={folder}/tokens.csv",
            "--authorization-mode=RBAC",
            *issuer,
            f"--service-account-signing-key-file={key}",
            "--service-cluster-ip-range=10.96.0.0/16",
            "--disable-admission-plugins=ServiceAccount",
        ],
        [
            "kube-controller-manager",
            *as_admin,
            f"--service-account-private-key-file={key}",
            "--controllers=*,-nodeipam",
        ],
        ["kube-scheduler", *as_admin],
    ]
    processes, ending = [], threading.Event()
    nodes = threading.Thread(target=_run_nodes, args=(server, ending), daemon=True)
    try:
        for name, *options in commands:
            with open(folder / f"{name}.log", "wb") as log:
                processes.append(
                    subprocess.Popen(
                        [PROGRAMS / name, *options], stdout=log, stderr=log, env={**os.environ, "HOME": str(folder)}
                    )
                )
            while name == "kube-apiserver" and not server.is_ready():
                assert processes[-1].poll() is None, (folder / f"{name}.log").read_text()[-2000:]
                time.sleep(0.3)
        nodes.start()
        yield server
    finally:
        ending.set()
        for process in reversed(processes):
            process.kill()
            process.wait()
        if nodes.is_alive():
            nodes.join(10)
        shutil.rmtree(folder / "etcd", ignore_errors=True)


def _run_nodes(server: ApiServer, ending: threading.Event) -> None:
    """Do what kubelets and a CSI driver would do, until `ending` is set."""
    for number in range(3):
        labels = {"kubernetes.io/hostname": f"node-{number}", "topology.kubernetes.io/zone": f"zone-{number}"}
        server.send("POST", "/api/v1/nodes", {"metadata": {"name": f"node-{number}", "labels": labels}})
    meta = {"name": "standard", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
    server.send(
        "POST",
        "/apis/storage.k8s.io/v1/storageclasses",
        {"metadata": meta, "provisioner": "disk.test", "allowVolumeExpansion": True},
    )
    while not ending.wait(0.3):
        try:
            for node in server.list("/api/v1/nodes"):
                _heartbeat(server, node["metadata"]["name"])
            for pod in server.list("/api/v1/pods"):
                _run_pod(server, pod)
            for claim in server.list("/api/v1/persistentvolumeclaims"):
                _serve_claim(server, claim)
            for volume in server.list("/api/v1/persistentvolumes"):
                _delete_volume(server, volume)
            for content in server.list(f"{SNAPSHOTS}/volumesnapshotcontents"):
                _serve_content(server, content)
        except urllib3.exceptions.HTTPError:  # the server ends first
            continue


def _heartbeat(server: ApiServer, name: str) -> None:
    amounts = {"cpu": "8", "memory": "32Gi", "pods": "110"}
    conditions = [_condition("Ready", True) | {"lastHeartbeatTime": _now()}]
    server.send(
        "PATCH",
        f"/api/v1/nodes/{name}/status",
        {"status": {"capacity": amounts, "allocatable": amounts, "conditions": conditions}},
        MERGE,
    )
    server.send("PATCH", f"/api/v1/nodes/{name}", {"spec": {"taints": None}}, MERGE)


def _run_pod(server: ApiServer, pod: Obj) -> None:
    meta, spec = pod["metadata"], pod["spec"]
    path = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}"
    if meta.get("deletionTimestamp"):
        server.send("DELETE", path, {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}})
    elif spec.get("nodeName") and pod["status"].get("phase") == "Pending":
        if spec["restartPolicy"] == "Never":
            server.send("PATCH", f"{path}/status", {"status": {"phase": "Succeeded"}}, MERGE)
            return
        ready = not any(c["image"].startswith("bad") for c in spec["containers"])
        containers = [
            {
                "name": c["name"],
                "image": c["image"],
                "imageID": "",
                "ready": ready,
                "restartCount": 0,
                "state": {"running": {"startedAt": _now()}},
            }
            for c in spec["containers"]
        ]
        conditions = [
            _condition("PodScheduled", True),
            _condition("ContainersReady", ready),
            _condition("Ready", ready),
        ]
        server.send(
            "PATCH",
            f"{path}/status",
            {
                "status": {
                    "phase": "Running",
                    "podIP": "10.0.0.1",
                    "podIPs": [{"ip": "10.0.0.1"}],
                    "conditions": conditions,
                    "containerStatuses": containers,
                }
            },
            MERGE,
        )


def _serve_claim(server: ApiServer, claim: Obj) -> None:
    meta, spec = claim["metadata"], claim["spec"]
    size, name = spec["resources"]["requests"]["storage"], f"pvc-{meta['uid']}"
    if claim["status"].get("phase") == "Pending" and not spec.get("volumeName"):
        reference = {
            "kind": "PersistentVolumeClaim",
            "apiVersion": "v1",
            "namespace": meta["namespace"],
            "name": meta["name"],
            "uid": meta["uid"],
        }
        volume = {
            "capacity": {"storage": size},
            "accessModes": spec["accessModes"],
            "storageClassName": "standard",
            "claimRef": reference,
            "csi": {"driver": "disk.test", "volumeHandle": name},
        }
        # With its provisioner's name the controller leaves the deletion to that.
        made_by = {"pv.kubernetes.io/provisioned-by": "disk.test"}
        server.send(
            "POST", "/api/v1/persistentvolumes", {"metadata": {"name": name, "annotations": made_by}, "spec": volume}
        )
    elif claim["status"].get("phase") == "Bound" and claim["status"]["capacity"]["storage"] != size:
        capacity = {"capacity": {"storage": size}}
        server.send("PATCH", f"/api/v1/persistentvolumes/{spec['volumeName']}", {"spec": capacity}, MERGE)
        path = f"/api/v1/namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}/status"
        server.send("PATCH", path, {"status": capacity}, MERGE)


def _delete_volume(server: ApiServer, volume: Obj) -> None:
    policy = volume["spec"]["persistentVolumeReclaimPolicy"]
    if volume["status"].get("phase") == "Released" and policy == "Delete":
        server.send("DELETE", f"/api/v1/persistentvolumes/{volume['metadata']['name']}")


def _serve_content(server: ApiServer, content: Obj) -> None:
    """Do what the snapshot controller and the driver do for data that exists already."""
    meta, spec = content["metadata"], content["spec"]
    path, ref = f"{SNAPSHOTS}/volumesnapshotcontents/{meta['name']}", spec["volumeSnapshotRef"]
    snapshot = f"{SNAPSHOTS}/namespaces/{ref['namespace']}/volumesnapshots/{ref['name']}"
    status = {"readyToUse": True, "restoreSize": 2**30}
    if not content.get("status"):
        known = {**status, "snapshotHandle": spec["source"]["snapshotHandle"], "creationTime": time.time_ns()}
        server.send("PATCH", f"{path}/status", {"status": known}, MERGE)
    elif not ((server.send("GET", snapshot) or {}).get("status") or {}).get("readyToUse"):
        bound = {"boundVolumeSnapshotContentName": meta["name"], "creationTime": _now(), "restoreSize": "1Gi"}
        server.send("PATCH", f"{snapshot}/status", {"status": {**status, **bound}}, MERGE)


def _condition(type: str, holds: bool) -> Obj:
    return {"type": type, "status": str(holds), "lastTransitionTime": _now(), "reason": "Test", "message": ""}


def _now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
