"""An Ingress names a Secret with a certificate that does not exist, so its clients get the default one of the controller."""

import json

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.secret_makers import maker_of, maker_of_another
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import get, kubectl, placeholder
from quorate.model.events import instant
from quorate.model.fix import Fix, Manual, ObjectRef, Patch
from quorate.model.operator_status import complaints

ID = "ingress-certificate-missing"
TITLE = "The certificate of an Ingress does not exist"
ON_ITS_WAY = "The certificate of an Ingress is on its way"
NEEDS = ("secrets",)

ISSUED = lazy_regex(r"^(?:cert-manager\.io/(?:cluster-)?issuer|kubernetes\.io/tls-acme)$")
"""Annotations for which cert-manager makes a Certificate, and from that the Secret."""
USUAL = 10 * MINUTE
"""So long an authority may take to issue a certificate."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Ingress" or not case.evidence.was_read("secrets", case.namespace):
        return None
    for i, entry in enumerate(case.spec.get("tls") or ()):
        name = str(entry.get("secretName") or "")
        if name and case.evidence.get("secrets", case.namespace, name) is None:
            return _finding(case, i, name, ", ".join(entry.get("hosts") or ()) or "its hosts")
    return None


def _finding(case: Case, entry: int, name: str, hosts: str) -> Hypothesis | None:
    maker = maker_of(case.evidence, case.namespace, name)
    notes = case.obj["metadata"].get("annotations") or {}
    is_issued = maker is not None or any(map(ISSUED.match, notes))
    made = instant((maker or case.obj)["metadata"].get("creationTimestamp"))
    is_busy = is_issued and made is not None and case.now - made < USUAL and not (maker and complaints(maker))
    assessment = Assessment().supports(
        0.85, f"there is no Secret {name} in {case.namespace}", f"{case.label} spec.tls[{entry}]", made
    )
    sentence = (
        f"{hosts} has no certificate yet"
        if is_busy
        else f"{hosts} is served with the default certificate of the ingress controller"
    )
    sentence += f": Secret {name} does not exist"
    if is_issued:
        source = f"{maker['kind']}/{maker['metadata']['name']}" if maker is not None else "cert-manager"
        assessment.supports(0.3, f"{source} is to make it", f"{case.label} metadata.annotations")
        advice = Fix(
            f"Wait: {source} is about to make it" if is_busy else f"See why {source} has not made it",
            (get("certificates,certificaterequests,orders,challenges", n=case.namespace),),
        )
    elif other := maker_of_another(case.evidence, case.namespace, name, case.spec["tls"][entry].get("hosts") or ()):
        source = f"{other[0]['kind']}/{other[0]['metadata']['name']}"
        sentence += f", and {source} writes Secret {other[1]}"
        assessment.supports(0.5, f"{source} writes Secret {other[1]}", f"{source} spec")
        advice = Fix(f"Name the Secret that {source} writes: {other[1]}", (_rename(case, entry, other[1]),))
    else:
        advice = _advice(case, entry, name)
    return assessment.finding(
        ID,
        ON_ITS_WAY if is_busy else TITLE,
        sentence,
        objects=[case.label, f"Secret/{name}"],
        since=made,
        advice=advice,
        severity="progress" if is_busy else "problem",
        caused_by=ObjectRef.of(maker) if maker is not None and complaints(maker) else None,
    )


def _advice(case: Case, entry: int, name: str) -> Fix:
    """Advise to name the Secret that was meant, to copy it from another namespace, or to create it."""
    certificates: list[Obj] = [s for s in case.evidence.list("secrets") if s.get("type") == "kubernetes.io/tls"]
    here = [s["metadata"]["name"] for s in certificates if s["metadata"].get("namespace") == case.namespace]
    if right := nearest(name, here, 1):
        return Fix(f"Name the Secret that exists: {right[0]}", (_rename(case, entry, right[0]),))
    other = next((s["metadata"]["namespace"] for s in certificates if s["metadata"]["name"] == name), "")
    if other:
        moved = {
            "metadata": {"namespace": case.namespace, **dict.fromkeys(("uid", "resourceVersion", "creationTimestamp"))}
        }
        change = kubectl("patch", local=True, f="-", type="merge", p=json.dumps(moved), o="yaml")
        copy = Manual(get("secret", name, n=other, o="yaml") | change | kubectl("create", f="-"))
        return Fix(f"Copy it from namespace {other}: an Ingress takes only Secrets of its own", (copy,))
    create = Manual(
        kubectl("create", "secret", "tls", name, n=case.namespace, cert=placeholder("path"), key=placeholder("path"))
    )
    return Fix(f"Create Secret {name} from the certificate and its key", (create,))


def _rename(case: Case, entry: int, name: str) -> Patch:
    patch = [{"op": "replace", "path": f"/spec/tls/{entry}/secretName", "value": name}]
    return Patch(case.ref, patch, "json")
