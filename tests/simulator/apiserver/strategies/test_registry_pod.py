"""Parts of a pod that subresources write, and fields that its creation fills in."""

import yaml

from quorate.simulator.apiserver.prepare import dedup_owner_references
from quorate.simulator.apiserver.strategies.registry import apply_match_label_keys, prepare_subresource_update

OLD = {
    "metadata": {"name": "p", "resourceVersion": "1", "labels": {"a": "b"}},
    "spec": {"hostname": "h", "containers": [{"name": "c", "image": "i:1", "resources": {"requests": {"cpu": "1"}}}]},
    "status": {"phase": "Running"},
}


def test_the_ephemeralcontainers_subresource_writes_nothing_else() -> None:
    extra = [{"name": "e"}]
    new = {"metadata": {"name": "p", "labels": {}}, "spec": {"hostname": "x", "ephemeralContainers": extra}}
    assert prepare_subresource_update("ephemeralcontainers", new, OLD) == {
        **OLD,
        "spec": {**OLD["spec"], "ephemeralContainers": extra},
    }


def test_the_resize_subresource_writes_resources() -> None:
    wanted = {"name": "c", "image": "i:2", "resources": {"requests": {"cpu": "2"}}}
    new = {"metadata": {"name": "p"}, "spec": {"containers": [wanted]}}
    [container] = prepare_subresource_update("resize", new, OLD)["spec"]["containers"]
    assert container == {"name": "c", "image": "i:1", "resources": {"requests": {"cpu": "2"}}}
    other = {**new, "spec": {"containers": [{"name": "d"}]}}
    assert prepare_subresource_update("resize", other, OLD)["spec"]["containers"] == [{"name": "d"}]


SPREAD = """{topologySpreadConstraints: [{matchLabelKeys: [pod-template-hash, none], labelSelector: {matchLabels: {a: b}}},
  {matchLabelKeys: [pod-template-hash]}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
  [{mismatchLabelKeys: [a], labelSelector: {}}], preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1,
  podAffinityTerm: {matchLabelKeys: [a], labelSelector: {}}}]}}}"""


def test_match_label_keys_are_added_to_the_selector() -> None:
    pod = {"metadata": {"labels": {"a": "b", "pod-template-hash": "h"}}, "spec": yaml.safe_load(SPREAD)}
    spec = apply_match_label_keys(pod)["spec"]
    first, second = spec["topologySpreadConstraints"]
    assert first["labelSelector"]["matchExpressions"] == [
        {"key": "pod-template-hash", "operator": "In", "values": ["h"]}
    ]
    assert "labelSelector" not in second
    anti = spec["affinity"]["podAntiAffinity"]
    [term] = anti["requiredDuringSchedulingIgnoredDuringExecution"]
    assert term["labelSelector"]["matchExpressions"] == [{"key": "a", "operator": "NotIn", "values": ["b"]}]
    [weighted] = anti["preferredDuringSchedulingIgnoredDuringExecution"]
    assert weighted["podAffinityTerm"]["labelSelector"]["matchExpressions"][0]["operator"] == "In"


def test_without_label_keys_a_pod_stays_the_same_object() -> None:
    affinity = (
        "{podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {}}]}, nodeAffinity: {}}"
    )
    pod = {"metadata": {}, "spec": {"affinity": yaml.safe_load(affinity)}}
    assert apply_match_label_keys(pod) is pod


def test_an_owner_is_kept_once() -> None:
    x, y = ({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": "u"} for name in "xy")
    obj, warnings = dedup_owner_references({"metadata": {"ownerReferences": [x, x, y]}})
    assert obj["metadata"]["ownerReferences"] == [x, y]
    assert warnings == (
        ".metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject "
        "such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: u",
    )
    once = {"metadata": {"ownerReferences": [x, y]}}
    assert dedup_owner_references(once) == (once, ())
