"""The names of a StatefulSet's pods and PVCs, which only this module builds or parses, and what its spec says about them."""

import re
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.claims import CLAIMS as CLAIMS
from quorate.kube.objects import field_at, name_of, status_of

# What the spec of a StatefulSet says about its pods.

FROZEN = 2**31 - 1
"""A partition above every number of members: no pod gets a new revision."""


def ordinals(obj: Obj) -> range:
    """Return the ordinals of a StatefulSet's members."""
    spec = obj["spec"]
    start, replicas = int((spec.get("ordinals") or {}).get("start") or 0), spec.get("replicas")
    return range(start, start + (1 if replicas is None else int(replicas)))


def is_on_delete(obj: Obj) -> bool:
    return bool((obj["spec"].get("updateStrategy") or {}).get("type") == "OnDelete")


def partition_of(obj: Obj) -> int:
    return int(field_at(obj["spec"], "updateStrategy", "rollingUpdate").get("partition") or 0)


def claim_templates(obj: Obj) -> list[Obj]:
    return obj["spec"].get("volumeClaimTemplates") or []


def template_names(obj: Obj) -> list[str]:
    return [name_of(template) for template in claim_templates(obj)]


def min_ready_seconds(obj: Obj) -> int:
    return int(obj["spec"].get("minReadySeconds") or 0)


def is_unobserved(obj: Obj) -> bool:
    """Whether the controller has yet to see the newest spec."""
    return int(status_of(obj).get("observedGeneration") or 0) < int(obj["metadata"].get("generation") or 0)


# The names of a StatefulSet's pods and PVCs. Only this module builds or parses them.

STATEFULSETS, PODS = "statefulsets.apps", "pods"
REVISIONS = "controllerrevisions.apps"
LOCK_LABEL = "quorate.dev/lock"
"""On a ConfigMap that has the name of a record, but only locks the workload while a command runs."""
RECORD_PREFIX, RECORD_LABEL = "quorate-change-", "quorate.dev/change"
"""The ConfigMap that records a running change: the prefix before the StatefulSet's name, and the label with the kind."""
HELD = "quorate.dev/volume-change"
"""The finalizer by which a change keeps a pod stopped."""

_POD = re.compile(r"(.*)-([0-9]+)\Z")
_MAX_ORDINAL = 2**31 - 1


def pod_name(set_name: str, ordinal: int) -> str:
    """Return the name of an ordinal's pod: "web-0"."""
    return f"{set_name}-{ordinal}"


def claim_name(template: str, set_name: str, ordinal: int) -> str:
    """Return the name of an ordinal's PVC for a volumeClaimTemplate: "data-web-0"."""
    return f"{template}-{set_name}-{ordinal}"


def claim_prefix(template: str, set_name: str) -> str:
    """Return the name of a volumeClaimTemplate's PVCs without the ordinal: "data-web"."""
    return f"{template}-{set_name}"


def split_claim_name(name: str) -> tuple[str, str]:
    """Return the prefix and the rest of a PVC's name: ("data-web", "0")."""
    prefix, _, ordinal = name.rpartition("-")
    return prefix, ordinal


@lru_cache(maxsize=65536)
def parse_pod_name(name: str) -> tuple[str, int]:
    """Return (StatefulSet, ordinal) of a pod's name; ("", -1) without a number at its end, ordinal -1 if that overflows.

    As in Kubernetes, "web-01" is ordinal 1 of "web".
    """
    match = _POD.match(name)
    if match is None:
        return "", -1
    ordinal = int(match[2]) if len(match[2]) <= 32 else _MAX_ORDINAL + 1
    return match[1], ordinal if ordinal <= _MAX_ORDINAL else -1
