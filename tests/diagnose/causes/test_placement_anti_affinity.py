"""Two members whose volumes are on one node: no claim is given up, as it may hold data."""

from typing import Any

from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.targets import parse_target

from quorate.diagnose.engine import diagnose
from quorate.diagnose.target import resolve
from quorate.kube.clock import MINUTE
from quorate.model.kubectl import shell_lines

Obj = dict[str, Any]


def disk(name: str) -> Obj:
    here = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["node-0"]}
    return {
        "capacity": {"storage": "10Gi"},
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": "local",
        "local": {"path": f"/{name}"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [here]}]}},
    }


def test_no_claim_is_deleted() -> None:
    cluster = ScenarioCluster(1)
    cluster.client.create(
        "storageclasses.storage.k8s.io",
        {
            "metadata": {"name": "local"},
            "provisioner": "kubernetes.io/no-provisioner",
            "volumeBindingMode": "Immediate",
        },
    )
    for name in ("disk-0", "disk-1"):
        cluster.client.create("persistentvolumes", {"metadata": {"name": name}, "spec": disk(name)})
    apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "db"}}}
    claim = {
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": "local",
        "resources": {"requests": {"storage": "1Gi"}},
    }
    name = cluster.statefulset(
        replicas=2,
        wait=False,
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": claim}],
        pod={"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}},
    )
    cluster.run(2 * MINUTE)
    evidence = cluster.evidence()
    target = parse_target([f"statefulset/{name}"], NAMESPACE)
    assert target is not None
    first = diagnose(evidence, resolve(evidence, target)[0]).first
    assert first is not None and first.cause == "anti-affinity", first
    assert not any("delete" in line for line in shell_lines(first.advice.steps))
