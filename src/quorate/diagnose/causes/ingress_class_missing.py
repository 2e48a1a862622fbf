"""An Ingress names a class that does not exist, or none where there is no default, so no controller serves it."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import get
from quorate.model.fix import Fix, Patch

ID = "ingress-class-missing"
TITLE = "No controller serves the Ingress"
NEEDS = ("ingressclasses.networking.k8s.io",)

DEFAULT = "ingressclass.kubernetes.io/is-default-class"
LEGACY = "kubernetes.io/ingress.class"
"""With this annotation the controller compares names itself: no IngressClass is needed."""


NOT_FOUND = lazy_regex(r"\b404\b|\bnot found\b|default backend", 2)
SERVE_ALL = lazy_regex(r"traefik|\bk3s\b|\bGKE\b|\bgce\b|\balb\b|kong|haproxy|minikube|openshift", 2)
"""Controllers and clusters that serve an Ingress without a class."""


def detect(case: Case) -> Hypothesis | None:
    classes = case.evidence.list("ingressclasses.networking.k8s.io") if case.kind == "Ingress" else ()
    name, annotations = case.spec.get("ingressClassName"), case.obj["metadata"].get("annotations") or {}
    known = {c["metadata"]["name"]: c["metadata"].get("annotations") or {} for c in classes}
    is_served = bool((case.status.get("loadBalancer") or {}).get("ingress"))
    if not known and case.kind == "Ingress" and not name and LEGACY not in annotations and "status" not in case.obj:
        return _classless(case)
    if not known or name in known or is_served or (not name and LEGACY in annotations):
        return None
    if not name and any(a.get(DEFAULT) == "true" for a in known.values()):
        return None  # It was made before there was a default, and some controllers serve it all the same.
    text = f"there is no IngressClass {name}" if name else "it names no class, and no IngressClass is the default"
    right = next(iter(nearest(str(name or ""), known, 1)), "") or (next(iter(known)) if len(known) == 1 else "")
    assessment = Assessment().supports(0.85 if name else 0.6, text, f"{case.label} spec.ingressClassName")
    assessment.supports(0.4, "no controller has given it an address", f"{case.label} status.loadBalancer")
    command = Patch(case.ref, {"spec": {"ingressClassName": right}}) if right else get("ingressclasses")
    advice = Fix(f"Set its class to {right}" if right else "Set its class to one that exists", (command,))
    return assessment.finding(ID, TITLE, f"{case.label} is not served: {text}", objects=[case.label], advice=advice)


def _classless(case: Case) -> Hypothesis | None:
    """Judge the manifest of an Ingress without a class, if the text tells that its pages are not found."""
    text = case.evidence.text
    message = NOT_FOUND.search(text)
    if message is None or SERVE_ALL.search(text) or "nginx" not in text.lower():
        return None
    assessment = Assessment().supports(0.7, "it names no class", f"{case.label} spec.ingressClassName")
    assessment.missing("the classes of the cluster were not read: one may be the default")
    sentence = f"{case.label} names no class: unless one is the default, the NGINX controllers leave it alone, and answer {message[0]} for it"
    advice = Fix(
        "Name the class of the controller in spec.ingressClassName. The controller of NGINX Inc. (nginx-ingress) also needs a host in each rule",
        (get("ingressclasses"), Patch(case.ref, {"spec": {"ingressClassName": "nginx"}})),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
