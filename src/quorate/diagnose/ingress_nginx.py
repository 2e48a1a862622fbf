"""Whether ingress-nginx serves an Ingress."""

from quorate.diagnose.case import Case

ANNOTATIONS = "nginx.ingress.kubernetes.io/"
"""How the names of its annotations begin."""


def is_served_by_nginx(case: Case) -> bool:
    """Whether its class says so, or else its annotations."""
    notes = case.obj["metadata"].get("annotations") or {}
    name = str(case.spec.get("ingressClassName") or notes.get("kubernetes.io/ingress.class") or "")
    found = case.evidence.get("ingressclasses.networking.k8s.io", "", name)
    if found is not None:
        return bool(found["spec"].get("controller") == "k8s.io/ingress-nginx")
    return name == "nginx" or (not name and any(key.startswith(ANNOTATIONS) for key in notes))
