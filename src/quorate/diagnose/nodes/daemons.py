"""DaemonSets that lack a pod on a node where it is needed, and why: storage drivers and network plugins."""

import json
import re
from collections.abc import Collection
from dataclasses import dataclass

from quorate.diagnose.nodes.states import taint_text
from quorate.diagnose.workload import pods_on
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, labels_of, name_of, owners_of, uid_of
from quorate.kube.selectors import fits_node
from quorate.kube.taints import untolerated
from quorate.model.command import describe
from quorate.model.components import matches, pod_on, words_of
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, patch_pod_spec, set_labels

_MAKERS = frozenset(
    {"csi", "aws", "azure", "google", "gke", "alibabacloud", "cloud", "ibm", "vmware", "oracle", "node"}
)
"""Words in the names of drivers that other components of the same cloud have, too."""


@dataclass(frozen=True, slots=True)
class MissingDaemon:
    """`reason` continues its label: "DaemonSet/csi-nfs-node does not tolerate the taint gpu of node-7"."""

    label: str
    reason: str
    where: str
    advice: Fix

    @property
    def text(self) -> str:
        return f"{self.label} {self.reason}"


def missing_driver(evidence: Evidence, node: str, driver: str) -> MissingDaemon | None:
    """Return the DaemonSet of a CSI driver that has no pod on this node; None if it has one, or was not read."""
    own = words_of(driver) - _MAKERS
    found = evidence.list(WORKLOADS["DaemonSet"])
    named = [d for d in found if any(w in name_of(d) for w in own)]
    # Its registration names the driver; where that is left to a default, its own name does.
    name = re.compile(rf"(?<![\w.-]){re.escape(driver)}(?![\w.-])")
    registering = [d for d in found if name.search(json.dumps(d["spec"]["template"]["spec"]))]
    return _missing(evidence, node, registering or [d for d in named if "csi" in name_of(d)] or named)


def missing_plugin(evidence: Evidence, node: str, words: Collection[str]) -> MissingDaemon | None:
    """Return the DaemonSet with one of these words in its name if no such component has a pod on this node."""
    if pod_on(evidence, node, words) is not None:
        return None
    return _missing(evidence, node, [d for d in evidence.list(WORKLOADS["DaemonSet"]) if matches(d, words)])


def _missing(evidence: Evidence, name: str, daemon_sets: list[Obj]) -> MissingDaemon | None:
    node = evidence.get("nodes", "", name)
    owners = {r["uid"] for p in pods_on(evidence, name) for r in owners_of(p)}
    if node is None or not evidence.was_read("pods") or any(uid_of(d) in owners for d in daemon_sets):
        return None
    # Others are for other systems or processors.
    meant = [d for d in daemon_sets if fits_node(d["spec"]["template"], node)] or daemon_sets
    if len(meant) != 1:
        return None
    explain = _by_taints if fits_node(meant[0]["spec"]["template"], node) else _by_labels
    ref = ObjectRef.of(meant[0])
    reason, advice = explain(ref, meant[0]["spec"]["template"]["spec"], node)
    return MissingDaemon(ref.label, reason, f"{ref.label} spec.template.spec", advice)


def _by_labels(ref: ObjectRef, spec: Obj, node: Obj) -> tuple[str, Fix]:
    labels, name = labels_of(node), name_of(node)
    lacking = {k: v for k, v in (spec.get("nodeSelector") or {}).items() if labels.get(k) != v}
    wanted = ", ".join(f"{k}={v}" for k, v in lacking.items())
    if not lacking or any("kubernetes.io/" in key for key in lacking):
        advice = Fix(f"Let {ref.label} run on {name}, too, if it has a version for such nodes")
    elif labels.keys().isdisjoint(lacking):
        advice = Fix(f"Give {name} the label {wanted}", (set_labels(ObjectRef.of(node), lacking),))
    else:  # Another value of the label says what else the node is for.
        patch = patch_pod_spec(ref, nodeSelector=dict.fromkeys(lacking))
        advice = Fix(f"Let {ref.label} run on all nodes, whatever their {', '.join(lacking)}", (patch,))
    return f"runs only on nodes with {wanted or 'other labels'}, and {name} is none", advice


def _by_taints(ref: ObjectRef, spec: Obj, node: Obj) -> tuple[str, Fix]:
    from quorate.simulator.controllers.daemonset.snapshot import tolerations  # Only a missing pod needs it.

    name, taints = name_of(node), untolerated(node["spec"].get("taints") or (), tolerations(spec))
    if not taints:
        advice = Fix(f"See why {ref.label} has no pod there", (describe(ref.argument, n=ref.namespace),))
        return f"has no pod on {name}, though it should", advice
    names = ", ".join(map(taint_text, taints))
    more = [{"key": t["key"], "operator": "Exists", "effect": t["effect"]} for t in taints]
    return f"does not tolerate the taint {names} of {name}", Fix(
        f"Let {ref.label} tolerate {names}: it then starts on {name}, and the waiting pods continue by themselves",
        (patch_pod_spec(ref, tolerations=[*(spec.get("tolerations") or ()), *more]),),
        "keep the taint: it reserves the node for the pods that are meant for it",
    )
