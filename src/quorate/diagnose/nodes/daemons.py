"""DaemonSets that lack a pod on a node where it is needed, and why: storage drivers and network plugins."""

import json
import re
from collections.abc import Collection
from dataclasses import dataclass

from quorate.diagnose.nodes.scheduling import selector_text
from quorate.diagnose.nodes.states import taint_text, untolerated_taints
from quorate.diagnose.workload import pods_on
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, name_of, owners_of, uid_of
from quorate.kube.selectors import fits_node
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.command import describe
from quorate.model.components import matches, pod_on
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, patch_pod_spec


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
    # Its registration names the driver; where that is left to a default, its own name begins alike.
    found, name = evidence.list(WORKLOADS["DaemonSet"]), re.compile(rf"(?<![\w.-]){re.escape(driver)}(?![\w.-])")
    registering = [d for d in found if name.search(json.dumps(d["spec"]["template"]["spec"]))]
    return _missing(evidence, node, registering or [d for d in found if driver.partition(".")[0] in name_of(d)])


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
    template, ref = meant[0]["spec"]["template"], ObjectRef.of(meant[0])
    spec = template["spec"]
    reason, advice = f"has no pod on {name}", Fix("See why", (describe(ref.argument, n=ref.namespace),))
    if not fits_node(template, node):
        reason = f"runs only on nodes with {selector_text(template) or 'other labels'}, and {name} is none"
        advice = Fix(f"Let the selector of {ref.label} allow {name}, or label that node", advice.steps)
    elif taints := [t for t in untolerated_taints(template, node) if not t["key"].startswith(NODE_STATE_TAINTS)]:
        reason = f"does not tolerate the taint {', '.join(map(taint_text, taints))} of {name}"
        more = [{"key": t["key"], "operator": "Exists", "effect": t["effect"]} for t in taints]
        patch = patch_pod_spec(ref, tolerations=[*(spec.get("tolerations") or ()), *more])
        advice = Fix(f"Let {ref.label} tolerate it", (patch,), "keep the taint: it reserves the node for certain pods")
    return MissingDaemon(ref.label, reason, f"{ref.label} spec.template.spec", advice)
