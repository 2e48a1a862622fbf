"""The pods run as a ServiceAccount that does not exist."""

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods, retried_soon
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.fix import Create, Fix

ID = "service-account-missing"
TITLE = "The service account does not exist"
NEEDS = ("events", "serviceaccounts")
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

_MESSAGE = lazy_regex(r'error looking up service account \S+?/(\S+): serviceaccount "?([^" ]+)"? not found')


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE)
    spec = case.template.get("spec") or {}
    name = failure.match[2] if failure is not None else str(spec.get("serviceAccountName") or "default")
    accounts_read = case.evidence.was_read("serviceaccounts", case.namespace)
    is_missing = accounts_read and case.evidence.get("serviceaccounts", case.namespace, name) is None
    if failure is None and (not is_missing or not case.missing_count or case.waits_for_earlier_pod):
        return None
    assessment = assess(failure) if failure is not None else Assessment()
    if is_missing:
        assessment.supports(
            0.85,
            f"there is no service account {name} in {case.namespace}",
            f"{case.label} spec.template.spec.serviceAccountName",
        )
    elif accounts_read:
        gone, where = f"service account {name} exists by now", f"ServiceAccount/{name}"
        if failure is not None and (over := retried_soon(case, ID, failure.failure, gone, where)) is not None:
            return over
        assessment.contradicts(
            0.4, f"service account {name} exists by now: the next try should succeed", f"ServiceAccount/{name}"
        )
    suggestions = nearest(
        name, (s["metadata"]["name"] for s in case.evidence.list("serviceaccounts", case.namespace)), 1
    )
    sentence = f"{failure.subject if failure else 'its pods'} cannot be created: service account {name} does not exist"
    advice = Fix(
        f"Create the service account {name}"
        + (f", or name {suggestions[0]}" if suggestions else ", or name one that exists"),
        (
            Create.of(
                {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": case.namespace}}
            ),
        ),
    )
    return assessment.finding(
        ID, TITLE, sentence, objects=[*missing_pods(case), f"ServiceAccount/{name}"], advice=advice
    )
