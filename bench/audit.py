"""Time of `quorate audit`: a chart of three sets, and live clusters of 1,000 pods. The process start is included.

CASES=chart,mixed python -m bench audit   only some
"""

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import orjson
import yaml

from bench.processor_time import ROOT
from quorate.kube import Obj
from quorate.sources.manifests.reader import read_manifests
from quorate.testing import Cluster

EXAMPLES = ("etcd", "zookeeper", "kafka", "cassandra", "postgresql")
PODS, NODES = 1000, 60
MISTAKES = ("budget", "affinity", "topologySpreadConstraints", "readinessProbe")


def application(example: str, name: str, mistakes: int = 15) -> list[Obj]:
    """Return an example under another name, without those of MISTAKES whose bit is set."""
    objects = [m.obj for m in read_manifests([str(ROOT / "examples" / f"{example}.yaml")])]
    own = next(o["metadata"]["name"] for o in objects if o["kind"] == "StatefulSet")
    text = (
        orjson.dumps(objects)
        .decode()
        .replace(f'name":"{own}', f'name":"{name}')
        .replace(f'Name":"{own}', f'Name":"{name}')
    )
    objects = orjson.loads(text.replace(f"{own}-", f"{name}-").replace(f".{own}", f".{name}"))
    missing = [mistake for bit, mistake in enumerate(MISTAKES) if mistakes >> bit & 1]
    for spec in (o["spec"]["template"]["spec"] for o in objects if o["kind"] == "StatefulSet"):
        spec["containers"][0]["resources"] = {}
        for part in (spec, spec["containers"][0]):
            for field in missing:
                part.pop(field, None)
    return [o for o in objects if o["kind"] != "PodDisruptionBudget" or "budget" not in missing]


def web_server(name: str) -> list[Obj]:
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}
    spec = {"replicas": 5, "selector": {"matchLabels": {"app": name}}, "template": template}
    return [{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}]


def mixed() -> Iterator[tuple[str, list[Obj]]]:
    """Yield (namespace, objects): 50 different applications with up to four mistakes; the other pods are web servers."""
    for number in range(PODS):
        objects = (
            application(EXAMPLES[number % 5], f"db{number}", number % 16) if number < 50 else web_server(f"web{number}")
        )
        yield f"team-{number % 25}", objects


def equal() -> Iterator[tuple[str, list[Obj]]]:
    """Only members, in one namespace, of applications that differ in their names and have four mistakes."""
    return (("tenants", application("etcd", f"db{number}")) for number in range(PODS))


def different() -> Iterator[tuple[str, list[Obj]]]:
    """Only members, of applications that all differ: each is simulated."""
    for number in range(PODS):
        objects = application(EXAMPLES[number % 5], f"db{number}", number % 16)
        for obj in (o for o in objects if o["kind"] == "StatefulSet"):
            obj["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 120 + number
        yield f"team-{number % 25}", objects


def timed_audit(*arguments: str) -> tuple[float, int]:
    """Return (seconds, number of findings)."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    start = time.perf_counter()
    command = [sys.executable, "-m", "quorate", "audit", *arguments, "-o", "json"]
    output = subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, check=False).stdout
    return time.perf_counter() - start, len(orjson.loads(output)["findings"])


def chart() -> None:
    with TemporaryDirectory() as folder:
        file = Path(folder, "three.yaml")
        file.write_text(yaml.safe_dump_all(o for e in EXAMPLES[:3] for o in application(e, f"my{e}")))
        runs = [timed_audit(str(file)) for _ in range(3)]
    print(f"three sets with four mistakes each: {median(s for s, _ in runs):.1f} s, {runs[0][1]} findings")


def live(name: str, applications: Iterator[tuple[str, list[Obj]]]) -> None:
    with Cluster(nodes=NODES) as cluster:
        pods = sets = 0
        while pods < PODS:
            namespace, objects = next(applications)
            cluster.apply(
                [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}, *objects], namespace
            )
            pods += sum(o["spec"].get("replicas", 0) for o in objects if "spec" in o)
            sets += sum(o["kind"] == "StatefulSet" for o in objects)
        cluster.advance("5m")
        seconds, findings = timed_audit("-A", "--kubeconfig", str(cluster.kubeconfig))
    print(f"{name}: {pods} pods, {sets} StatefulSets, {NODES} nodes: {seconds:.1f} s, {findings} findings", flush=True)


def main() -> None:
    cases = os.environ.get("CASES", "chart,mixed,equal,different").split(",")
    if "chart" in cases:
        chart()
    for applications in (mixed, equal, different):
        if applications.__name__ in cases:
            live(applications.__name__, applications())


if __name__ == "__main__":
    main()
