"""The names of a StatefulSet's pods and claims. Only this module builds or parses them."""

import re
from functools import lru_cache

STATEFULSETS, PODS, CLAIMS = "statefulsets.apps", "pods", "persistentvolumeclaims"
REVISIONS = "controllerrevisions.apps"

_POD = re.compile(r"(.*)-([0-9]+)\Z")
_MAX_ORDINAL = 2**31 - 1


def pod_name(set_name: str, ordinal: int) -> str:
    """Return the name of an ordinal's pod: "web-0"."""
    return f"{set_name}-{ordinal}"


def claim_name(template: str, set_name: str, ordinal: int) -> str:
    """Return the name of an ordinal's claim for a volumeClaimTemplate: "data-web-0"."""
    return f"{template}-{set_name}-{ordinal}"


def claim_prefix(template: str, set_name: str) -> str:
    """Return what the names of a volumeClaimTemplate's claims have before the ordinal: "data-web"."""
    return f"{template}-{set_name}"


def split_claim_name(name: str) -> tuple[str, str]:
    """Return the prefix and the rest of a claim's name: ("data-web", "0")."""
    prefix, _, ordinal = name.rpartition("-")
    return prefix, ordinal


@lru_cache(maxsize=65536)
def parse_pod_name(name: str) -> tuple[str, int]:
    """Return (set, ordinal) of a pod's name; ("", -1) without a number at its end, ordinal -1 if that is no int32.

    As in Kubernetes, "web-01" is ordinal 1 of "web".
    """
    match = _POD.match(name)
    if match is None:
        return "", -1
    ordinal = int(match[2]) if len(match[2]) <= 32 else _MAX_ORDINAL + 1
    return match[1], ordinal if ordinal <= _MAX_ORDINAL else -1
