"""What a dump leaves out is not said to be missing, unready or silent."""

from pathlib import Path
from typing import Any

import orjson
import pytest

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.kube.times import parse_time
from quorate.model.command import Command, describe, get, grep, logs
from quorate.model.unknown_fields import UNNAMED, without_unknown_names
from quorate.sources.dump.reader import Dump

Obj = dict[str, Any]

NOW = parse_time("2026-03-01T12:00:00Z")
CRASHING = {
    "phase": "Running",
    "containerStatuses": [
        {
            "name": "db",
            "ready": False,
            "restartCount": 4,
            "state": {"waiting": {"reason": "CrashLoopBackOff"}},
            "lastState": {"terminated": {"exitCode": 1, "reason": "Error"}},
        }
    ],
}


def diagnosis(tmp_path: Path, status: Obj | None, ready: int) -> Diagnosis:
    """Diagnose a StatefulSet of three, of whose pods only db-0 was sent."""
    meta = {"namespace": "shop", "creationTimestamp": "2026-03-01T10:00:00Z"}
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "1", "controller": True}
    spec = {"containers": [{"name": "db", "image": "db:1"}]}
    stateful_set = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {**meta, "name": "db", "uid": "1", "generation": 1},
        "spec": {"replicas": 3, "template": {"spec": spec}},
        "status": {"observedGeneration": 1, "replicas": 3, "readyReplicas": ready},
    }
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {**meta, "name": "db-0", "ownerReferences": [owner]},
        "spec": {**spec, "nodeName": "n1"},
        **({"status": status} if status else {}),
    }
    (tmp_path / "dump.json").write_bytes(
        orjson.dumps({"kind": "List", "apiVersion": "v1", "items": [stateful_set, pod]})
    )
    evidence = Dump([tmp_path / "dump.json"], NOW).evidence()
    return diagnose(evidence, evidence.list("statefulsets.apps")[0])


def test_pods_that_were_not_sent_exist(tmp_path: Path) -> None:
    found = diagnosis(tmp_path, CRASHING, ready=2)
    assert found.findings[0].cause == "crash-application"
    assert found.blast_radius is not None and found.blast_radius.has_quorum and found.blast_radius.ready == 2
    assert not any(s.id == "missing" for s in found.symptoms)


def test_a_pod_without_its_status_blames_nobody(tmp_path: Path) -> None:
    found = diagnosis(tmp_path, None, ready=2)
    assert found.verdict == "unknown" and not found.findings
    assert found.headline.endswith("send the output of kubectl get pod db-0 -n shop -o yaml")


@pytest.mark.parametrize(
    ("command", "printed"),
    [
        (get("volumeattachments") | grep(""), "kubectl get volumeattachments | grep <name>"),
        (get("csinode", "", o="yaml"), "kubectl get csinode <name> -o yaml"),
        (get("pods", n="", field_selector="spec.nodeName="), "kubectl get pods --field-selector=spec.nodeName=<node>"),
        (logs("web-0", "shop", ""), "kubectl logs web-0 -n shop --tail=50"),
        (logs(UNNAMED, "shop", UNNAMED), "kubectl logs <pod> -n <namespace> --tail=50"),
        (describe(f"service/{UNNAMED}", n="default"), "kubectl describe service/<service> -n <namespace>"),
        (get("pods", n="shop") | grep("csi", i=True), "kubectl get pods -n shop | grep -i csi"),
    ],
)
def test_no_command_has_an_empty_part(command: Command, printed: str) -> None:
    assert str(without_unknown_names(command)) == printed
