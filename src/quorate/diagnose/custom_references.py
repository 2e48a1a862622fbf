"""A custom resource asks for something that is not there as it is written: an issuer or store of the other scope, or a server in another pod."""

import re
from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import find_custom, kinds_of_custom_resources
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, Patch
from quorate.model.operator_status import complaints, is_custom

TITLE = "An object asks for something that is not there as it is written"

REFERENCES = {"issuerRef": "Issuer", "secretStoreRef": "SecretStore"}
"""Fields that mean an object of the own namespace unless they say kind: Cluster..."""
ANNOTATION = "cert-manager.io/issuer"
LOCAL = lazy_regex(r"(?:^|//|@)(?:localhost|127\.0\.0\.1)(?::\d+)?(?:[/,]|$)")


def wrong_reference(case: Case) -> Hypothesis | None:
    """Return what is wrong with what an object refers to, as a finding of the cause."""
    return _other_scope(case) or _own_pod(case)


def _references(obj: Obj) -> Iterator[tuple[str, str, str, str]]:
    """Yield the field, the kind and the name of what an object refers to, and how the other scope is written."""
    spec = obj.get("spec") if isinstance(obj.get("spec"), dict) else {}
    for field, default in REFERENCES.items():
        found = (spec or {}).get(field)
        if isinstance(found, dict) and found.get("name"):
            kind = str(found.get("kind") or default)
            yield f"spec.{field}", kind, str(found["name"]), f"kind: Cluster{default} in {field}"
    name = (obj["metadata"].get("annotations") or {}).get(ANNOTATION)
    if name and obj["kind"] == "Ingress":
        right = "the annotation cert-manager.io/cluster-issuer"
        yield f"annotation {ANNOTATION}", "Issuer", str(name), right


def _other_scope(case: Case) -> Hypothesis | None:
    """Find a reference to an object of the namespace where only one for the whole cluster has this name."""
    for field, kind, name, right in _references(case.obj):
        if kind.startswith("Cluster") or find_custom(case.evidence, kind, case.namespace, name) is not None:
            continue
        # Pasted text does not say that these have no namespace.
        others = kinds_of_custom_resources(case.evidence).get(f"cluster{kind}".lower(), ())
        if not any(o["metadata"]["name"] == name for resource in others for o in case.evidence.list(resource)):
            if (finding := _other_name(case, field, kind, name)) is not None:
                return finding
            continue
        label = f"Cluster{kind}/{name}"
        assessment = Assessment().supports(0.85, f"{field} means {kind} {name}", f"{case.label} {field}")
        assessment.supports(0.4, f"{label} exists, and no {kind} of this name", label)
        sentence = f"{case.label} asks for {kind} {name} of its namespace, and there is only {label}"
        commands = []
        if field.startswith("spec."):
            commands.append(Patch(case.ref, {"spec": {field[5:]: {"kind": f"Cluster{kind}"}}}))
        advice = Fix(f"Write {right}", tuple(commands))
        return assessment.finding(sentence, title=TITLE, objects=[case.label, label], advice=advice)
    return None


def _other_name(case: Case, field: str, kind: str, name: str) -> Hypothesis | None:
    """Find a reference of a failing object to one that does not exist, while others of that kind were read."""
    resources = list(kinds_of_custom_resources(case.evidence).get(kind.lower(), ()))
    present = [str(o["metadata"]["name"]) for r in resources for o in case.evidence.list(r, case.namespace)]
    if not present or case.evidence.text or not complaints(case.obj):
        return None
    assessment = Assessment().supports(0.85, f"{field} means {kind} {name}", f"{case.label} {field}")
    sentence = f"{case.label} asks for {kind} {name}, which does not exist; there is {', '.join(present[:3])}"
    advice = Fix(f"Correct the name in {field}, or create {kind} {name}", (get(resources[0], n=case.namespace),))
    return assessment.finding(
        sentence, title="A custom resource refers to one that does not exist", objects=[case.label], advice=advice
    )


def _own_pod(case: Case) -> Hypothesis | None:
    """Find a trigger of KEDA that asks localhost, which is the pod of KEDA's operator."""
    if not is_custom(case.obj) or "keda.sh" not in str(case.obj["apiVersion"]):
        return None
    for trigger in (case.obj.get("spec") or {}).get("triggers") or ():
        settings = trigger.get("metadata") if isinstance(trigger, dict) else None
        for key, value in (settings or {}).items():
            if isinstance(value, str) and LOCAL.search(value):
                port = re.search(r":(\d+)", value.rpartition("//")[2])
                right = f"<service>.<namespace>.svc{f':{port[1]}' if port else ''}"
                place = f"{key} of its trigger {trigger.get('type')}"
                assessment = Assessment().supports(0.88, f"{place} is {value}", f"{case.label} spec.triggers")
                sentence = f"{case.label} cannot measure the load: {place} is {value}, which is the pod of KEDA itself"
                advice = Fix(f"Give it the address of the server in the cluster: {right}", (get("svc", A=True),))
                return assessment.finding(sentence, title=TITLE, objects=[case.label], advice=advice)
    return None
