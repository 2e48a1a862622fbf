"""Which nodes satisfy the nodeSelector, affinity and volumes of a pod."""

from collections.abc import Iterable

from quorate.diagnose.case import Case
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import claim_names
from quorate.kube.selectors import (
    matches_affinity,
    matches_selector,
    node_selector_matches,
    required_affinity,
    selector,
)

_NAMES_NODE = lazy_regex(r"(node|host|^metadata\.)(name)?$")
"""Keys whose value is the name of a node. Drivers of local volumes have their own: topology.topolvm.io/node."""


def selector_text(pod: Obj) -> str:
    return ",".join(f"{k}={v}" for k, v in sorted((pod["spec"].get("nodeSelector") or {}).items()))


def affinity_text(pod: Obj) -> str:
    terms = (required_affinity(pod) or {}).get("nodeSelectorTerms") or ()
    texts = []
    for term in terms:
        parts = (*(term.get("matchExpressions") or ()), *(term.get("matchFields") or ()))
        texts.append(
            " and ".join(f"{e.get('key')} {e.get('operator')} {','.join(e.get('values') or ())}".strip() for e in parts)
        )
    return " or ".join(texts)


def anti_terms(pod: Obj) -> list[Obj]:
    found = (pod["spec"].get("affinity") or {}).get("podAntiAffinity") or {}
    return list(found.get("requiredDuringSchedulingIgnoredDuringExecution") or ())


def affinity_terms(pod: Obj) -> list[Obj]:
    found = (pod["spec"].get("affinity") or {}).get("podAffinity") or {}
    return list(found.get("requiredDuringSchedulingIgnoredDuringExecution") or ())


def term_for_own_pods(case: Case, terms: Iterable[Obj]) -> Obj | None:
    """Return the term that selects the workload's own pods; None if there is none."""
    return next((t for t in terms if selector(t.get("labelSelector")).matches(case.pod_labels)), None)


def domains(case: Case, key: str, usable: bool = True) -> set[str]:
    """Return the values of a topology label on the nodes; if `usable`, only on nodes that the template's selector and affinity allow."""
    pod = {"spec": case.template.get("spec") or {}}
    out = set()
    for node in case.evidence.list("nodes"):
        value = (node["metadata"].get("labels") or {}).get(key)
        if value is not None and (not usable or (matches_selector(pod, node) and matches_affinity(pod, node))):
            out.add(value)
    return out


def volume_nodes(case: Case, volume: Obj) -> list[Obj]:
    """Return the nodes on which a volume can be used."""
    required = ((volume["spec"].get("nodeAffinity") or {}).get("required")) or None
    return [n for n in case.evidence.list("nodes") if required is None or node_selector_matches(required, n)]


def volumes_of(case: Case, pod: Obj) -> list[Obj]:
    """Return the volumes that the pod's claims are bound to."""
    out = []
    for name in claim_names(pod):
        claim = case.evidence.get("persistentvolumeclaims", case.namespace, name) or {"spec": {}}
        volume = case.evidence.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
        if volume is not None:
            out.append(volume)
    return out


def lost_node(case: Case, volume: Obj) -> str:
    """Return the name of the node to which the volume is local, if that does not exist any more; else ""."""
    if volume_nodes(case, volume) or not case.evidence.list("nodes"):
        return ""
    terms = ((volume["spec"].get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ()
    expressions = [e for t in terms for field in ("matchExpressions", "matchFields") for e in t.get(field) or ()]
    names_ = [n for e in expressions if _NAMES_NODE.search(str(e.get("key"))) for n in e.get("values") or ()]
    return str(names_[0]) if len(names_) == 1 else ""


def volume_affinity_text(volume: Obj) -> str:
    """Return the node affinity of a volume as text: "topology.kubernetes.io/zone in zone-a"; "" if it has none."""
    terms = ((volume["spec"].get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ()
    parts = [e for t in terms for e in t.get("matchExpressions") or ()]
    return " and ".join(
        f"{e.get('key')} {str(e.get('operator')).lower()} {', '.join(e.get('values') or ())}" for e in parts
    )
