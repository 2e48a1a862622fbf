"""Pods of a DaemonSet: creation, deletion, target node (Kubernetes: daemon/util/daemonset_util.go)."""

from functools import lru_cache

from quorate.kube import Obj
from quorate.simulator.controllers.daemonset.names import GENERATION_LABEL, HASH_LABEL, template_generation
from quorate.simulator.controllers.daemonset.placement import tolerations
from quorate.simulator.controllers.pod_control import create_pod, pod_metadata
from quorate.simulator.runtime.plan import Create

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_FIELD = "metadata.name"


def target_node(pod: Obj) -> str:
    """Return the pod's node, or else the node of its affinity; "" if that names none or several."""
    name: str = pod["spec"].get("nodeName") or ""
    if name:
        return name
    affinity = (pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}
    for term in (affinity.get(_REQUIRED) or {}).get("nodeSelectorTerms") or ():
        for field in term.get("matchFields") or ():
            if field.get("key") == _FIELD and field.get("operator") == "In":
                values: list[str] = field.get("values") or []
                return values[0] if len(values) == 1 else ""
    return ""


def age(pod: Obj) -> tuple[bool, str, str]:
    """Sort key for the pods of one node: scheduled ones first, then the oldest."""
    meta = pod["metadata"]
    return not pod["spec"].get("nodeName"), meta.get("creationTimestamp") or "", meta["name"]


class PodFactory:
    """Creates the pods of one sync, which differ only in their node."""

    def __init__(self, daemon_set: Obj, revision_hash: str) -> None:
        self.daemon_set = daemon_set
        template, generation = daemon_set["spec"]["template"], template_generation(daemon_set)
        labels = {HASH_LABEL: revision_hash, **({GENERATION_LABEL: generation} if generation else {})}
        self._meta = pod_metadata(daemon_set, template, labels)
        self._spec = {**template["spec"], "tolerations": tolerations(template["spec"])}

    def create(self, node: str) -> Create:
        """Create the pod of a node. The scheduler binds it, but its affinity allows only this node."""
        template_affinity = self._spec.get("affinity") or {}
        other_terms = {k: v for k, v in (template_affinity.get("nodeAffinity") or {}).items() if k != _REQUIRED}
        affinity = {**template_affinity, "nodeAffinity": {_REQUIRED: _node_name_selector(node), **other_terms}}
        return create_pod(self.daemon_set, self._meta, {**self._spec, "affinity": affinity})


@lru_cache(maxsize=8192)
def _node_name_selector(node: str) -> Obj:
    return {"nodeSelectorTerms": [{"matchFields": [{"key": _FIELD, "operator": "In", "values": [node]}]}]}
