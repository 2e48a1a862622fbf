"""Records a dump of every scenario, as kubectl would write it: python -m scenarios.record [ID ...].

The dumps are in tests/diagnose/dumps, one archive for each scenario: a list for each kind, without managedFields (kubectl
hides them) unless the cause shows only there, and the logs of containers that crash.
"""

import io
import sys
import tarfile
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any

import orjson

from quorate.model.evidence import LogKey
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.scenario import Scenario

Obj = dict[str, Any]
FOLDER = Path(__file__).parents[1] / "tests" / "diagnose" / "dumps"
ABOUT = "about.txt"
SPACES = (NAMESPACE, "kube-system", "kube-node-lease", "")
ALWAYS = {
    "Event": "v1",
    "Pod": "v1",
    "Service": "v1",
    "PersistentVolumeClaim": "v1",
    "ConfigMap": "v1",
    "Secret": "v1",
    "PersistentVolume": "v1",
    "StatefulSet": "apps/v1",
    "Deployment": "apps/v1",
    "ReplicaSet": "apps/v1",
    "ControllerRevision": "apps/v1",
    "StorageClass": "storage.k8s.io/v1",
    "ResourceQuota": "v1",
    "LimitRange": "v1",
    "PodDisruptionBudget": "policy/v1",
    "ServiceAccount": "v1",
    "VolumeAttachment": "storage.k8s.io/v1",
}
"""Kinds that are listed even when there are none, and their versions."""
LEFT_OUT = frozenset({"PriorityLevelConfiguration", "FlowSchema", "APIService", "EndpointSlice", "Endpoints"})
SEED = 1


def main() -> None:
    ids = set(sys.argv[1:])
    FOLDER.mkdir(parents=True, exist_ok=True)
    if not ids:
        for old in FOLDER.glob("*.tar.xz"):
            old.unlink()
    for case in SCENARIOS:
        if not ids or case.id in ids:
            cluster = ScenarioCluster(SEED, leases=case.leases)
            target = case.faulty_variant(cluster)
            write(
                FOLDER / f"{case.id}.tar.xz", target, cluster.objects(), cluster.logs, managed=case.needs_managed_fields
            )
    print(f"{len(list(FOLDER.glob('*.tar.xz')))} dumps in {FOLDER}")


def write(path: Path, target: str, objects: Iterable[Obj], logs: dict[LogKey, list[str]], *, managed: bool) -> None:
    """Write the archive, compressed if its name says so. `target`, the faulty workload as KIND/NAME, is in a file of its own."""
    kinds: dict[str, list[Obj]] = {kind: [] for kind in ALWAYS}
    for obj in objects:
        if obj["kind"] not in LEFT_OUT and obj["metadata"].get("namespace", "") in SPACES:
            kinds.setdefault(obj["kind"], []).append(obj if managed else plain(obj))
    with tarfile.open(path, "w:xz", preset=9) if path.suffix == ".xz" else tarfile.open(path, "w") as archive:
        _put(archive, ABOUT, target.encode())
        for kind, items in sorted(kinds.items()):
            version = items[0]["apiVersion"] if items else ALWAYS[kind]
            listed = {"apiVersion": version, "kind": f"{kind}List", "items": items}
            _put(archive, f"{kind.lower()}s.json", orjson.dumps(listed))
        for (namespace, pod, container, previous), lines in sorted(logs.items()):
            name = f"{container}{'-previous' if previous else ''}.log"
            _put(archive, f"{namespace}/{pod}/{name}", "\n".join(lines).encode())


def _put(archive: tarfile.TarFile, name: str, data: bytes) -> None:
    """Add a file without a date: the same world gives the same bytes."""
    member = tarfile.TarInfo(name)
    member.size = len(data)
    archive.addfile(member, io.BytesIO(data))


def plain(obj: Obj) -> Obj:
    """Return the object without managedFields, as kubectl shows it."""
    return {**obj, "metadata": {k: v for k, v in obj["metadata"].items() if k != "managedFields"}}


def recorded(case: Scenario) -> tuple[Path, str]:
    """Return the path of a scenario's dump and its faulty workload, e.g. "statefulset/db"."""
    path = FOLDER / f"{case.id}.tar.xz"
    return path, _target_in(path)


@cache
def _target_in(path: Path) -> str:
    with tarfile.open(path, "r:xz") as archive:
        about = archive.extractfile(next(member for member in archive if member.name == ABOUT))
        return about.read().decode() if about is not None else ""


if __name__ == "__main__":
    main()
