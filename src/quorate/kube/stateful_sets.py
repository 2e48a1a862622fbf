"""What the spec of a StatefulSet says about its pods."""

from quorate.kube import Obj

FROZEN = 2**31 - 1
"""A partition above every number of members: no pod gets a new revision."""


def ordinals(obj: Obj) -> range:
    """Return the ordinals of a set's members."""
    spec = obj["spec"]
    start, replicas = int((spec.get("ordinals") or {}).get("start") or 0), spec.get("replicas")
    return range(start, start + (1 if replicas is None else int(replicas)))


def is_on_delete(obj: Obj) -> bool:
    return bool((obj["spec"].get("updateStrategy") or {}).get("type") == "OnDelete")


def partition_of(obj: Obj) -> int:
    return int(((obj["spec"].get("updateStrategy") or {}).get("rollingUpdate") or {}).get("partition") or 0)


def is_unobserved(obj: Obj) -> bool:
    """Whether the controller has yet to see the newest spec."""
    return int((obj.get("status") or {}).get("observedGeneration") or 0) < int(obj["metadata"].get("generation") or 0)
