"""A pasted text tells of a well-known trouble of networks, and shows the setting that it comes from."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.model.command import Command
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix
from quorate.model.unseen import UNNAMED
from quorate.sources.kubectl_text.told_troubles import told_trouble

ID = "trouble-told"
TITLE = "A setting does not do what is expected of it"
NEEDS = ()
EXPLAINS = (
    "logged-error",
    "outside-service-fails",
    "localhost-refused",
    "name-unresolved",
    "certificate-refused",
    "load-balancer-failed",
)

RESOURCES = ("ingresses.networking.k8s.io", "services", "networkpolicies.networking.k8s.io")


def detect(case: Case) -> Hypothesis | None:
    found = told_trouble(case.evidence.text)
    if found is None or _subject(case.evidence) is not case.obj:
        return None
    trouble, parts = found
    assessment = Assessment()
    # A single expression is that of an exact message.
    weight = 0.9 if len(parts) == 1 else 0.75
    for part in parts:
        assessment.supports(weight if part is parts[0] else 0.2, f"the text says: {part[:200]}", "the text")
    advice = Fix(trouble.advice, (Command.from_template(trouble.command),) if trouble.command else (), trouble.risk)
    return assessment.finding(ID, trouble.title or TITLE, trouble.text, objects=[case.label], advice=advice)


def _subject(evidence: Evidence) -> Obj | None:
    """Return the object at which it is reported: what leads visitors to pods, or else the pod of which nothing is known."""
    found = (o for r in RESOURCES for o in evidence.list(r) if o["metadata"]["name"] != "kubernetes")
    pods = evidence.list("pods")
    unnamed = next((p for p in pods if p["metadata"]["name"] == UNNAMED), None)
    return unnamed or next(found, None) or next((workload_of(evidence, p) for p in pods), None)
