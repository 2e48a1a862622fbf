"""DaemonSets that lack a pod on a node where it is needed, and why: storage drivers and network plugins."""

import json
import re
from collections.abc import Collection
from dataclasses import dataclass

from quorate.diagnose.nodes.scheduling import taint_text
from quorate.diagnose.workload import pods_on
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, labels_of, name_of, owners_of, uid_of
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
    pods = pods_on(evidence, name)
    owners = {r["uid"] for p in pods for r in owners_of(p)}
    if node is None or not evidence.was_read("pods") or any(uid_of(d) in owners for d in daemon_sets):
        return None
    # Others are for other systems or processors.
    meant = [d for d in daemon_sets if _is_placeable(d, node)] or daemon_sets
    return _reason(meant[0], node) if len(meant) == 1 else None


def _is_placeable(daemon_set: Obj, node: Obj) -> bool:
    """Whether the node has the labels that the DaemonSet wants, whatever its taints are."""
    from quorate.simulator.controllers.daemonset.snapshot import should_run_on  # Only a missing pod needs it.

    return should_run_on(daemon_set["spec"]["template"]["spec"], (), {**node, "spec": {}}).runs


def _reason(daemon_set: Obj, node: Obj) -> MissingDaemon:
    from quorate.simulator.controllers.daemonset.snapshot import tolerations  # Only a missing pod needs it.

    spec, meta, name = daemon_set["spec"]["template"]["spec"], daemon_set["metadata"], name_of(node)
    label, taints = f"DaemonSet/{meta['name']}", untolerated(node["spec"].get("taints") or (), tolerations(spec))
    if not _is_placeable(daemon_set, node):
        labels = labels_of(node)
        lacking = {k: v for k, v in (spec.get("nodeSelector") or {}).items() if labels.get(k) != v}
        wanted = ", ".join(f"{k}={v}" for k, v in lacking.items())
        keys = {k for k in lacking if "kubernetes.io/" not in k}
        summary, command = f"Let {label} run on {name}, too, if it has a version for such nodes", None
        if lacking and keys == {*lacking} - {*labels}:
            summary = f"Give {name} the label {wanted}"
            command = set_labels(ObjectRef.of(node), lacking)
        elif lacking and keys == {*lacking}:
            # Another value of the label says what else the node is for.
            summary = f"Let {label} run on all nodes, whatever their {', '.join(lacking)}"
            command = patch_pod_spec(ObjectRef.of(daemon_set), nodeSelector=dict.fromkeys(lacking))
        return MissingDaemon(
            label,
            f"runs only on nodes with {wanted or 'other labels'}, and {name} is none",
            f"{label} spec.template.spec.{'nodeSelector' if lacking else 'affinity'}",
            Fix(f"{summary}; else keep the pods that need it away", (command,) if command else ()),
        )
    if not taints:
        return MissingDaemon(
            label,
            f"has no pod on {name}, though it should",
            label,
            Fix(f"See why {label} has no pod there", (describe("daemonset", meta["name"], n=meta["namespace"]),)),
        )
    names = ", ".join(map(taint_text, taints))
    more = [{"key": t["key"], "operator": "Exists", "effect": t["effect"]} for t in taints]
    return MissingDaemon(
        label,
        f"does not tolerate the taint {names} of {name}",
        f"{label} spec.template.spec.tolerations",
        Fix(
            f"Let {label} tolerate {names}: it then starts on {name}, and the waiting pods continue by themselves",
            (patch_pod_spec(ObjectRef.of(daemon_set), tolerations=[*(spec.get("tolerations") or ()), *more]),),
            "keep the taint: it reserves the node for the pods that are meant for it",
        ),
    )
