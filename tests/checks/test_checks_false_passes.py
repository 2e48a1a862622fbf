"""Manifests whose mistakes are easily passed over: each gives a finding, or "unknown"."""

from pathlib import Path
from typing import Any

import pytest
from tests.audit.auditing import audited, example, manifests

from quorate.kube import Obj
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.finding import Finding
from quorate.sources.manifests.documents import complete, documents_in
from quorate.sources.manifests.reader import ManifestError
from quorate.sources.repository.reader import read_documents

HEAD = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\n"


def etcd(image: str = "", pod: Obj | None = None, **spec: Any) -> Obj:
    (obj,) = example("budget-missing")
    obj["spec"]["template"]["spec"]["containers"][0] |= {"image": image, "name": "main"} if image else {}
    changed: Obj = apply_merge_patch(obj, {"spec": {"template": {"spec": pod or {}}, **spec}})
    return changed


def only(check: str, *objects: Obj) -> Finding:
    (finding,) = audited(manifests(objects), check).findings
    return finding


UNJUDGED = {
    "an invalid annotation": {
        **etcd(),
        "metadata": {"name": "etcd", "annotations": {"quorate.dev/quorum": "majority"}},
    },
    "a placeholder for replicas": etcd(replicas="${COUNT}"),
    "a placeholder for the namespace": {**etcd(), "metadata": {"name": "etcd", "namespace": "${NAMESPACE}"}},
    "no selector": etcd(selector=None),
    "two billion members": etcd(replicas=2**31 - 1),
}


@pytest.mark.parametrize("case", UNJUDGED)
def test_what_cannot_be_judged_is_no_pass(case: str) -> None:
    assert audited(manifests([UNJUDGED[case]]), "budget-missing", "volume-zone").exit_code("error") == 2


def test_an_error_of_the_schema_says_enough() -> None:
    obj = etcd(pod={"volumes": [{"name": "a", "persistentVolumeClaim": {"readOnly": True}}]}, replicas="3")
    result = audited(manifests([obj]), "schema", "budget-missing")
    assert [f.check for f in result.findings] == ["schema"] and not result.undecided


def test_very_many_members_are_not_played() -> None:
    assert only("budget-missing", etcd(replicas=101)).proof.kind == "not simulated"


def test_an_autoscaler_and_a_placeholder_for_the_image_hide_nothing() -> None:
    spec = {"scaleTargetRef": {"kind": "StatefulSet", "name": "etcd"}, "minReplicas": 3, "maxReplicas": 5}
    scaler = {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "a"},
        "spec": spec,
    }
    obj = etcd("${REGISTRY}/etcd:${TAG}", {"affinity": None, "topologySpreadConstraints": None}, replicas=None)
    finding = only("spread-missing", obj, scaler)
    assert finding.severity == "error" and finding.fix.edits[0].old == obj


def test_a_misspelt_label_of_the_host_keeps_nothing_apart() -> None:
    term = {"topologyKey": "hostname", "labelSelector": etcd()["spec"]["selector"]}
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    finding = only("spread-missing", etcd(pod={"affinity": affinity, "topologySpreadConstraints": None}))
    assert finding.severity == "error" and finding.message.endswith("no node has the label hostname")


def test_separate_servers_get_a_note() -> None:
    finding = only("budget-missing", etcd("postgres:16", replicas=2))
    assert finding.severity == "note" and "separate servers" in finding.proof.text


def test_a_budget_that_lets_all_members_go() -> None:
    obj = etcd("example.com/own:1", replicas=2)
    obj["spec"]["template"]["spec"]["containers"] = [{"name": "main", "image": "example.com/own:1"}]
    spec = {"minAvailable": 0, "selector": obj["spec"]["selector"]}
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "a"}, "spec": spec}
    assert only("budget-too-loose", obj, budget).has_simulated_fix


@pytest.mark.parametrize("text", [HEAD + HEAD, "- " + HEAD.replace("\n", "\n  ")])
def test_objects_that_kubectl_would_not_read(text: str) -> None:
    with pytest.raises(ManifestError, match=r"4: --- is missing|found a list"):
        complete(*documents_in(text, "a.yaml"))


def test_a_link_to_nothing(tmp_path: Path) -> None:
    (tmp_path / "db.yaml").symlink_to("gone")
    with pytest.raises(ManifestError, match="No such file"):
        read_documents([str(tmp_path)])
