"""A ValidatingAdmissionPolicy refuses what the controller tries to create."""

import re

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix

ID = "policy-refused"
TITLE = "An admission policy refuses the pods"
NEEDS = ("events",)
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

_MESSAGE = lazy_regex(r"ValidatingAdmissionPolicy '([^']+)' with binding '([^']+)' denied request: (.*)", re.S)


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE)
    if failure is None:
        return None
    sentence = f"policy {failure.match[1]} refuses {failure.subject}: {failure.match[3].strip()}"
    advice = Fix(
        "Change the template as the policy requires, or change the policy's binding",
        (get("validatingadmissionpolicy", failure.match[1], o="yaml"),),
    )
    return assess(failure).finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)
