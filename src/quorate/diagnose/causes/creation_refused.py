"""The API server refuses what the controller tries to create, for a reason that no other cause covers."""

from quorate.diagnose.admission_failures import missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.creation_failures import CreationFailure
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.security_context_constraints import advice_for, refused_fields
from quorate.model.command import describe, get
from quorate.model.fix import Fix

ID = "creation-refused"
TITLE = "The API server refuses the pods"
NEEDS = ("events",)
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge")

KNOWN_MESSAGES = (
    "quota",
    " per Container",
    " per Pod",
    "per PersistentVolumeClaim",
    "webhook",
    "PodSecurity",
    "service account",
    "PriorityClass",
    "ValidatingAdmissionPolicy",
    "max limit to request",
)


def detect(case: Case) -> Hypothesis | None:
    for refusal in case.creation_failures:
        if refusal.what in ("replicaset", "revision") or any(w in refusal.message for w in KNOWN_MESSAGES):
            continue
        if not refusal.message.strip():
            return _untold(case, refusal)
        assessment = Assessment().supports(0.85, refusal.message.strip(), refusal.where, refusal.first)
        if fields := refused_fields(refusal.message):
            account = str((case.template.get("spec") or {}).get("serviceAccountName") or "")
            sentence = f"OpenShift allows its pods no {' and no '.join(fields[:3])}: no SecurityContextConstraints that their service account may use does"
            title = "The security rules of OpenShift refuse the pods"
            advice = advice_for(fields, case.namespace, account)
            return assessment.finding(ID, title, sentence, objects=missing_pods(case), advice=advice)
        what = f"{refusal.what} {refusal.name}".strip() if refusal.name else "its pods"
        advice = Fix("Correct the template as the message says", (describe(case.resource, n=case.namespace),))
        sentence = f"{what} cannot be created: {refusal.message.strip()}"
        return assessment.finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)
    return None


def _untold(case: Case, refusal: CreationFailure) -> Hypothesis | None:
    """Say where the reason stands, if only the condition was read."""
    assessment = Assessment().supports(0.6, "its pods cannot be created (FailedCreate)", refusal.where, refusal.first)
    assessment.missing("the message of the refusal was not read")
    advice = Fix(
        "Read the reason in the events of its ReplicaSet. Often it is a quota, a LimitRange, a Pod Security level or a webhook",
        (describe("replicasets", n=case.namespace), get("resourcequotas,limitranges", n=case.namespace)),
    )
    sentence = f"the API server refuses the pods of {case.label}, and the reason was not read"
    return assessment.finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)
