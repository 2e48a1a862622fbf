"""A LimitRange refuses the pods: they request more or less than it allows."""

from collections.abc import Iterator

from quorate.diagnose.admission_failures import StatusError, assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.limit_range import claim_limit_violations, limit_violations
from quorate.diagnose.steps import as_settings
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.quantity import compare
from quorate.model.command import describe
from quorate.model.fix import Fix, Patch, Remedy, set_resources

ID = "limit-range-refused"
TITLE = "A LimitRange refuses the pods"
NEEDS = ("limitranges", "events", "pods")
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

_MESSAGE = lazy_regex(
    r"(minimum|maximum) \S+ (?:usage|limit to request ratio|storage usage) per (?:Container|Pod|PersistentVolumeClaim)|max limit to request ratio"
)


_LIMIT = lazy_regex(r"spec\.containers\[(\d+)\]\.resources\.requests: .*must be less than or equal to (\S+) limit of")


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE) or _lowered(case)
    if failure is None and (not case.missing_count or case.waits_for_earlier_pod or case.creation_failures):
        return None
    assessment = assess(failure) if failure is not None else Assessment()
    violations = []
    names = []
    for limit_range in case.evidence.list("limitranges", case.namespace):
        found = limit_violations(limit_range, {"spec": case.template.get("spec") or {}})
        for template in case.spec.get("volumeClaimTemplates") or () if case.missing else ():
            found += claim_limit_violations(limit_range, template)
        if found:
            names.append(limit_range["metadata"]["name"])
            violations += found
            assessment.supports(
                0.5 if failure else 0.8, found[0], f"LimitRange/{limit_range['metadata']['name']} spec.limits"
            )
    if failure is None:
        if not violations:
            return None
        assessment.missing("no event shows the refusal: events expire after an hour, and repeated ones are suppressed")
    elif not violations and case.evidence.list("limitranges", case.namespace):
        assessment.missing("the template does not show which limit is violated")
    message = failure.message if failure is not None else violations[0]
    sentence = f"LimitRange {', '.join(names) or 'of the namespace'} refuses {failure.subject if failure else 'its pods'}: {message}"
    changes = [*_within_bounds(case)]
    advice = Fix(
        "Request what the LimitRange allows, or change the LimitRange",
        (describe("limitrange", n=case.namespace), *changes),
        "a change of the template restarts all pods. If the application needs more than the LimitRange allows, its owner decides",
        (Remedy("resources", case.label, to_set=as_settings(changes[0]) if len(changes) == 1 else None),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)


def _within_bounds(case: Case) -> Iterator[Patch]:
    """Yield a patch for each container whose requests or limits are outside of what a LimitRange allows for containers."""
    bounds = [i for r in case.evidence.list("limitranges", case.namespace) for i in r["spec"].get("limits") or ()]
    for container in (case.template.get("spec") or {}).get("containers") or ():
        resources = container.get("resources") or {}
        new: dict[str, dict[str, str]] = {}
        for item in bounds if case.kind in WORKLOADS else ():
            for kind in ("limits", "requests") if item.get("type") == "Container" else ():
                for name, amount in (resources.get(kind) or {}).items():
                    low, high = (item.get("min") or {}).get(name), (item.get("max") or {}).get(name)
                    if high is not None and compare(amount, high) > 0:
                        new.setdefault(kind, {})[name] = high
                    elif low is not None and compare(amount, low) < 0:
                        new.setdefault(kind, {})[name] = low
        if new:
            yield set_resources(case.obj, container["name"], **new)


def _lowered(case: Case) -> StatusError | None:
    """Find a request above a limit that the template does not set: a LimitRange has added that limit."""
    failure = find_creation_failure(case, _LIMIT)
    containers = (case.template.get("spec") or {}).get("containers") or ()
    if failure is None or int(failure.match[1]) >= len(containers):
        return None
    limits = (containers[int(failure.match[1])].get("resources") or {}).get("limits") or {}
    return None if failure.match[2] in limits else failure
