"""Input that no cluster should have, but some do: huge lines and values, and fields of wrong types."""

import time
from pathlib import Path
from typing import Any

import orjson
import pytest

from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.request import DiagnosisRequest
from quorate.diagnose.selection import with_labels
from quorate.kube.selectors import selector
from quorate.kube.times import parse_time
from quorate.model.evidence import Evidence, collect
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import messages_of
from quorate.sources.dump.files import DumpError

META = {"namespace": "shop", "creationTimestamp": "2026-01-01T00:00:00Z"}
LABELS = {"app": "web"}
POD_SPEC = {
    "containers": [{"name": "c", "image": "x", "envFrom": [{"configMapRef": {"name": "conf"}}]}],
    "volumes": [{"name": "v", "configMap": {"name": "conf"}}],
}
WAITING = {
    "name": "c",
    "restartCount": 3,
    "state": {"waiting": {"reason": "ImagePullBackOff", "message": "no/such: not found"}},
}


def objects(text: str) -> list[dict[str, Any]]:
    status = {"phase": "Pending", "containerStatuses": [WAITING]}
    return [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "conf", **META}, "data": {"URL": text}},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web", **META}, "spec": {"selector": LABELS}},
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "web", "labels": LABELS, **META},
            "spec": POD_SPEC,
            "status": status,
        },
    ]


def diagnosed(path: Path, items: list[dict[str, Any]]) -> Any:
    path.write_bytes(orjson.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    return diagnose_dump([path], DiagnosisRequest(everywhere=True), parse_time("2026-01-01T01:00:00Z"))


@pytest.mark.parametrize("unit", ["a-", "a.", "host=a\n", "1", "("])
def test_a_huge_value_or_line_takes_no_longer(tmp_path: Path, unit: str) -> None:
    text = unit * (1_000_000 // len(unit))
    began = time.process_time()
    found = diagnosed(tmp_path / "dump.json", objects(text))
    pod = found.evidence.get("pods", "shop", "web")
    logs = {("shop", "web", "c", False): [text, "error: password=" + text, "msg=x " + text]}
    assert messages_of(Evidence(found.evidence.objects, found.evidence.now, logs=logs), pod, "c") is not None
    assert time.process_time() - began < 20  # it took minutes


@pytest.mark.parametrize("wrong", [{"conditions": [1.5]}, {"conditions": "Ready"}, 3])
def test_values_of_wrong_types_are_left_out(tmp_path: Path, wrong: Any) -> None:
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}, "status": wrong}
    found = diagnosed(tmp_path / "dump.json", [*objects("x"), node])
    assert [d.verdict for d in found.diagnoses if d.label == "Pod/web"] == ["problem"]
    assert any(r.startswith("left out, because") and "node/n status" in r for r in found.evidence.remarks)


def test_selectors_find_the_same_by_index() -> None:
    pods = [
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": f"p{i}", "namespace": "shop", "labels": {"app": f"a{i % 3}", "i": str(i)}},
        }
        for i in range(9)
    ]
    evidence = Evidence(collect(pods), 0)

    def named(**spec: Any) -> list[str]:
        return [p["metadata"]["name"] for p in with_labels(evidence, "pods", "shop", selector(spec or None))]

    assert named(matchLabels={"app": "a1"}) == ["p1", "p4", "p7"]
    assert named(matchLabels={"app": "a1", "i": "4"}) == ["p4"]
    assert named(matchLabels={"app": "absent"}) == named() == []
    assert named(matchExpressions=[{"key": "app", "operator": "NotIn", "values": ["a1", "a2"]}]) == ["p0", "p3", "p6"]
    assert len(named(matchLabels={})) == 9


def test_owners_without_uid_are_found() -> None:
    ref = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-1", "uid": "was removed", "controller": True}
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web-1", "namespace": "shop"}}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "web-1-x", "namespace": "shop", "ownerReferences": [ref]},
    }
    evidence = Evidence(collect([pod, owner]), 0)
    assert [p["metadata"]["name"] for p in evidence.owned("pods", owner)] == ["web-1-x"]


def test_deeply_nested_json_is_an_error_of_the_file(tmp_path: Path) -> None:
    (tmp_path / "dump.json").write_text("[" * 100_000)
    with pytest.raises(DumpError, match="nested too deeply"):
        diagnose_dump([tmp_path / "dump.json"], DiagnosisRequest())
    assert parse_lines(['{"msg":' * 10_000])
