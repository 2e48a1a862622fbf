"""The endpoints that somebody wrote for a Service without a selector have ports of other names than the Service, so it leads nowhere."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.fix import Fix, Patch

ID = "endpoints-unfit"
TITLE = "The ports of a Service and of its endpoints have different names"
NEEDS = ("services", "endpoints")
EXPLAINS = ("logged-error",)


def detect(case: Case) -> Hypothesis | None:
    endpoints = case.evidence.get("endpoints", case.namespace, case.name) if case.kind == "Service" else None
    if endpoints is None or case.spec.get("selector"):
        return None
    wanted = [str(p.get("name") or "") for p in case.spec.get("ports") or ()]
    for number, subset in enumerate(endpoints.get("subsets") or ()):
        names = [str(p.get("name") or "") for p in subset.get("ports") or ()]
        if not names or not wanted or set(names) & set(wanted):
            continue
        has, needs = (f"named {n}" if n else "without a name" for n in (names[0], wanted[0]))
        text = f"the port of its endpoints is {has}, and that of the Service {needs}"
        assessment = Assessment().supports(0.93, text, f"Endpoints/{case.name} subsets[{number}].ports")
        sentence = f"Service {case.name} leads nowhere: {text}. They belong together only if they have the same name"
        patch = [{"op": "add", "path": f"/subsets/{number}/ports/0/name", "value": wanted[0]}]
        advice = Fix(
            f"Give the port of the endpoints the name {wanted[0]}"
            if wanted[0]
            else "Leave out the name of the port in the endpoints",
            (Patch(case.ref, patch, "json"),),
        )
        return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"Endpoints/{case.name}"], advice=advice)
    return None
