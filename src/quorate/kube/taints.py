"""Taints of nodes, and which of them a pod tolerates (Kubernetes: component-helpers/scheduling/corev1)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.objects import spec_of

NODE_STATE_TAINTS = "node.kubernetes.io/"
"""Prefix of the taints that the node controller sets for the state of a node."""
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"
"""The operator sets this taint on a node that is off for certain. Its pods and volumes are then released."""
_KEEPS_PODS_AWAY = ("NoSchedule", "NoExecute")


def tolerates(toleration: Obj, taint: Obj) -> bool:
    """Whether the toleration matches the taint. `Exists` ignores the value; the default operator is `Equal`."""
    if not applies_to(toleration, taint["key"], taint.get("effect")):
        return False
    operator = toleration.get("operator") or "Equal"
    return operator == "Exists" or (
        operator == "Equal" and (toleration.get("value") or "") == (taint.get("value") or "")
    )


def applies_to(toleration: Obj, key: str, effect: str | None) -> bool:
    """Whether the toleration names this key and effect, whatever the value. An empty key or effect means every one."""
    return (toleration.get("key") or key) == key and (toleration.get("effect") or effect) == effect


def tolerated(taint: Obj, tolerations: Iterable[Obj]) -> bool:
    return any(tolerates(toleration, taint) for toleration in tolerations)


def untolerated(taints: Iterable[Obj], tolerations: Iterable[Obj] | None) -> list[Obj]:
    """Return the taints that keep a new pod off the node. PreferNoSchedule never does: it only counts in scores."""
    return [t for t in taints if t.get("effect") in _KEEPS_PODS_AWAY and not tolerated(t, tolerations or ())]


def is_out_of_service(node: Obj) -> bool:
    return any(taint["key"] == OUT_OF_SERVICE for taint in spec_of(node).get("taints") or ())
