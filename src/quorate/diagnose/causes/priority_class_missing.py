"""The pods name a PriorityClass that does not exist."""

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import VALUE, get
from quorate.model.fix import Create, Fix

ID = "priority-class-missing"
TITLE = "The priority class does not exist"
NEEDS = ("events", "priorityclasses.scheduling.k8s.io")
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

CLASSES = "priorityclasses.scheduling.k8s.io"
_MESSAGE = lazy_regex(r"no PriorityClass with name (\S+) was found")


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE)
    name = (
        failure.match[1]
        if failure is not None
        else str((case.template.get("spec") or {}).get("priorityClassName") or "")
    )
    is_missing = bool(name) and case.evidence.was_read(CLASSES) and case.evidence.get(CLASSES, "", name) is None
    if failure is None and (not is_missing or not case.missing_count or case.waits_for_earlier_pod):
        return None
    assessment = assess(failure) if failure is not None else Assessment()
    if is_missing:
        assessment.supports(
            0.85, f"there is no priority class {name}", f"{case.label} spec.template.spec.priorityClassName"
        )
    sentence = f"{failure.subject if failure else 'its pods'} cannot be created: priority class {name} does not exist"
    advice = Fix(
        f"Create the priority class {name}, or name one that exists",
        (
            get("priorityclass"),
            Create.of(
                {
                    "apiVersion": "scheduling.k8s.io/v1",
                    "kind": "PriorityClass",
                    "metadata": {"name": name},
                    "value": VALUE,
                }
            ),
        ),
    )
    return assessment.finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)
