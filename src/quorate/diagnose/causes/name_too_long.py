"""The name of the workload is too long: the API server refuses the labels or names that its controller makes from it."""

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix

ID = "name-too-long"
TITLE = "The workload's name is too long"
NEEDS = ("events",)
EXPLAINS = (
    "creation-refused",
    "headless-service-missing",
    "controller-backlogged",
    "controller-down",
    "progress-deadline",
    "unhealthy-surge",
)

_MESSAGE = lazy_regex(r'Invalid value: "([^"]+)": must be no more than (\d+) (?:bytes|characters)')
_HOST_NAME = lazy_regex(r'spec\.hostname: Invalid value: "([^".]+\.[^"]+)"')
HASH = 11
"""Length of the hash, with its hyphen, that the StatefulSet controller appends for the label controller-revision-hash."""


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE, pods_only=False)
    if failure is None or not failure.match[1].startswith(case.name[:40]):
        return _with_dot(case)
    value, max_ = failure.match[1], int(failure.match[2])
    longest = max_ - max(len(value) - len(case.name), HASH if case.kind == "StatefulSet" else 0)
    sentence = (
        f"the name of {case.label} has {len(case.name)} characters, and {failure.subject} cannot be created: {value}, which is made "
        f"from it, has {len(value)}, and {max_} are allowed"
    )
    advice = Fix(
        f"Create the {case.kind} again with a name of at most {longest} characters: a name cannot be changed",
        (get(case.resource, n=case.namespace, o="yaml"),),
        "claims are named after their StatefulSet: keep those that have data until it is moved",
    )
    return assess(failure).finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)


def _with_dot(case: Case) -> Hypothesis | None:
    """Find a name that is valid for the workload, but not as the host name of its pods."""
    failure = find_creation_failure(case, _HOST_NAME, pods_only=False)
    if failure is None or not failure.match[1].startswith(case.name):
        return None
    sentence = f"the name of {case.label} has a dot, and {failure.subject} cannot be created: its host name {failure.match[1]} must have none"
    advice = Fix(
        f"Create the {case.kind} again with a name without dots, such as {case.name.replace('.', '-')}: a name cannot be changed",
        (get(case.resource, n=case.namespace, o="yaml"),),
    )
    title = "The workload's name is no host name"
    return assess(failure).finding(ID, title, sentence, objects=missing_pods(case), advice=advice)
