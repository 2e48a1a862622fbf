"""An admission webhook refuses what the controller tries to create."""

import re

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get, grep
from quorate.model.fix import Fix

ID = "webhook-refused"
TITLE = "An admission webhook refuses the pods"
NEEDS = ("events", "validatingwebhookconfigurations.admissionregistration.k8s.io")
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

_MESSAGE = lazy_regex(r'admission webhook "([^"]+)" denied the request(?: without explanation)?:? ?(.*)', re.S)


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE)
    if failure is None:
        return None
    webhook, message = failure.match[1], failure.match[2].strip()
    sentence = f"webhook {webhook} refuses {failure.subject}: {message or 'it gives no reason'}"
    advice = Fix(
        f"Change the template as {webhook} requires, or ask its owner to allow it",
        (get("validatingwebhookconfigurations,mutatingwebhookconfigurations", o="yaml") | grep(webhook, B=20),),
    )
    return assess(failure).finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)
