"""A namespace that is being deleted does not go: a finalizer, an API group that is not served, or what is left in it keeps it."""

from typing import Any

from quorate.checks.finalizers import advice_for, keeper_of, remaining_resources
from quorate.diagnose.api_services import API_SERVICES, api_service
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition, grace_period
from quorate.kube.times import human_duration
from quorate.model.command import describe, get, grep
from quorate.model.events import Event, instant
from quorate.model.fix import Fix, ObjectRef
from quorate.model.wording import plural

Obj = dict[str, Any]

ID = "namespace-stuck"
TITLE = "A namespace is not deleted"
NEEDS = ("namespaces", "apiservices.apiregistration.k8s.io", "pods")
EXPLAINS = ("finalizer-stuck",)

_GROUP_VERSION = lazy_regex(r"(?<![a-z0-9.-])([a-z0-9-]+(?:\.[a-z0-9-]+)+)/(v[0-9a-z]+)")
_IN_INSTANCES = lazy_regex(r"([^\s,:]+) in \d+ resource instances")
RISK = "emptying a list of finalizers by hand skips the clean-up: what it guards is left behind, and nothing shows it any more"


def detect(case: Case) -> Hypothesis | None:
    since = instant(case.obj["metadata"].get("deletionTimestamp"))
    if case.kind == "Namespace" and since is None and case.status.get("phase") == "Terminating":
        return _discovery(case, None) or _content(case) or _listed(case)
    if case.kind != "Namespace" or since is None:
        return None
    return _ending(case) or (
        _discovery(case, since) or _content(case) or _own(case, since)
        if case.now - since >= MINUTE or case.evidence.text
        else None
    )


def _listed(case: Case) -> Hypothesis | None:
    """Judge a namespace of which only a table tells that it is being deleted: who pastes it has waited."""
    assessment = Assessment().supports(0.6, "its status is Terminating", f"{case.label} status.phase")
    assessment.missing("its conditions were not read: they say what keeps it")
    advice = Fix(
        "Its conditions name what is left in it, or an API group that does not answer. Correct that, and the namespace goes by itself",
        (get("namespace", case.name, o="jsonpath={.status.conditions}"), get("apiservices") | grep("False")),
        RISK,
    )
    return assessment.finding(
        ID, TITLE, f"{case.label} is being deleted, and still there", objects=[case.label], advice=advice
    )


def _true(case: Case, kind: str) -> str:
    """Return the message of a condition that is True; "" if it is not."""
    found = condition(case.obj, kind)
    return str(found.get("message") or "") if found is not None and found.get("status") == "True" else ""


def _ending(case: Case) -> Hypothesis | None:
    """Find pods that are still within their grace period: the namespace goes when they have ended."""
    pods = [p for p in case.evidence.list("pods", case.name) if p["metadata"].get("deletionTimestamp")]
    ends = {p["metadata"]["name"]: instant(p["metadata"]["deletionTimestamp"]) or 0 for p in pods}
    latest = max(ends, key=lambda n: ends[n], default="")
    if not latest or ends[latest] < case.now:
        return None
    (pod,) = [p for p in pods if p["metadata"]["name"] == latest]
    left, period = human_duration(ends[latest] - case.now), human_duration(grace_period(pod))
    assessment = Assessment().supports(
        0.85, f"{latest} has {left} left of its grace period of {period}", f"Pod/{latest} metadata.deletionTimestamp"
    )
    advice = Fix("Wait", (get("pods", n=case.name),), "a forced deletion may damage data that the pod still writes")
    sentence = f"{case.label} is on its way: {latest} ends within its grace period, at most {left} from now"
    return assessment.finding(
        ID, "A namespace is being deleted", sentence, objects=[case.label], severity="progress", advice=advice
    )


def _discovery(case: Case, since: int | None) -> Hypothesis | None:
    """Find API groups whose objects cannot be listed: the namespace controller cannot know what is left to delete."""
    message = _true(case, "NamespaceDeletionDiscoveryFailure") or _true(
        case, "NamespaceDeletionGroupVersionParsingFailure"
    )
    if not message:
        return None
    groups = dict.fromkeys(f"{version}.{group}" for group, version in _GROUP_VERSION.findall(message))
    down = [s.name for s in map(api_service, case.evidence.list(API_SERVICES)) if not s.is_available]
    names = [n for n in groups if n in down] or down or [*groups]
    assessment = Assessment().supports(
        0.93, message, f"{case.label} condition NamespaceDeletionDiscoveryFailure", since
    )
    what = f"APIService {names[0]} is not available" if names else "an API group cannot be discovered"
    advice = Fix(
        "Bring the server of this API group back, or delete its APIService if it is gone for good: the namespace then goes by itself",
        (describe("apiservice", names[0]) if names else get("apiservices"),),
        RISK,
    )
    sentence = f"{case.label} is not deleted: {what}, so what is left in the namespace cannot be listed"
    by = ObjectRef("APIService", "", names[0]) if names else None
    return assessment.finding(
        ID, TITLE, sentence, objects=[case.label, *(f"APIService/{n}" for n in names)], advice=advice, suspect=by
    )


def _content(case: Case) -> Hypothesis | None:
    """Find objects that their own finalizers keep, or that cannot be deleted."""
    message, failure = _true(case, "NamespaceFinalizersRemaining"), _true(case, "NamespaceDeletionContentFailure")
    held = [o for o in _objects(case) if o["metadata"].get("finalizers") and o["metadata"].get("deletionTimestamp")]
    finalizers = dict.fromkeys(
        [*_IN_INSTANCES.findall(message), *(f for o in held for f in o["metadata"]["finalizers"])]
    )
    if not finalizers:
        if not failure:
            return None
        assessment = Assessment().supports(0.85, failure, f"{case.label} condition NamespaceDeletionContentFailure")
        advice = Fix(
            "Remove the reason for the failure, such as a webhook whose server is gone",
            (get("namespace", case.name, o="yaml"),),
            RISK,
        )
        hooks = [
            f"{c['kind']}/{c['metadata']['name']}"
            for kind in ("validating", "mutating")
            for c in case.evidence.list(f"{kind}webhookconfigurations.admissionregistration.k8s.io")
            if any(f'webhook "{w.get("name")}"' in failure for w in c.get("webhooks") or ())
        ]
        if hooks:
            summary = f"Bring the server of {hooks[0]} back. If it was removed for good, its owner deletes that configuration, too"
            advice = Fix(summary, (get(hooks[0].lower(), o="yaml"),), RISK)
        return assessment.finding(
            ID,
            TITLE,
            f"{case.label} is not deleted: its content cannot be: {failure}",
            objects=[*hooks, case.label],
            advice=advice,
        )
    finalizer = next(iter(finalizers))
    labels = [f"{o['kind']}/{o['metadata']['name']}" for o in held if finalizer in o["metadata"]["finalizers"]]
    keeper = keeper_of(case.evidence, finalizer)
    assessment = Assessment()
    if message:
        assessment.supports(0.85, message, f"{case.label} condition NamespaceFinalizersRemaining")
    for obj in held[:2]:
        label = f"{obj['kind']}/{obj['metadata']['name']}"
        assessment.supports(
            0.8,
            f"{label} has the finalizer(s) {', '.join(obj['metadata']['finalizers'])}",
            f"{label} metadata.finalizers",
        )
    summary, commands = advice_for(finalizer, keeper)
    state = keeper.text
    if keeper.down is None and (failed := _failed_clean_up(case, held)) is not None:
        assessment.supports(0.5, failed.message, "event", failed.last)
        state = f"its controller fails to clean up: {failed.message}"
        summary, commands = (
            "Remove the reason that its controller names: it then cleans up, and removes the finalizer",
            (),
        )
    else:
        assessment.supports(0.1, keeper.text)
    what = f"{labels[0]}{f' and {len(labels) - 1} more' if len(labels) > 1 else ''}" if labels else "something in it"
    left = _true(case, "NamespaceContentRemaining")
    show = (
        get(",".join(remaining_resources(case.obj)) or "all", n=case.name)
        if left
        else get("namespace", case.name, o="yaml")
    )
    sentence = f"{case.label} is not deleted: finalizer {finalizer} keeps {what}; {state}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, *labels],
        advice=Fix(summary, (show, *commands), RISK),
        suspect=keeper.down,
    )


def _failed_clean_up(case: Case, held: list[Obj]) -> Event | None:
    """Return the last warning about an object since its deletion: its controller is there, and says why it does not let go."""
    events = [
        e
        for o in held
        for e in case.events_of(o)
        if e.type == "Warning" and e.last >= (instant(o["metadata"]["deletionTimestamp"]) or 0)
    ]
    return max(events, key=lambda e: e.last, default=None)


def _own(case: Case, since: int) -> Hypothesis | None:
    """Find finalizers of the namespace itself. Kubernetes removes only its own."""
    meta, age = case.obj["metadata"], human_duration(case.now - since)
    own = [f for f in (*(case.spec.get("finalizers") or ()), *(meta.get("finalizers") or ())) if f != "kubernetes"]
    if not own:
        if case.status.get("conditions") or case.now - since < 5 * MINUTE:
            return None
        assessment = Assessment().supports(
            0.6,
            f"it has been Terminating for {age}, and its controller has reported nothing",
            f"{case.label} status",
            since,
        )
        advice = Fix(
            "See whether the controller manager works: it deletes what is in a namespace",
            (
                get("lease", "kube-controller-manager", n="kube-system"),
                get("pods", n="kube-system", l="component=kube-controller-manager"),
            ),
            RISK,
        )
        return assessment.finding(
            ID, TITLE, f"{case.label} is not processed by the controller manager", objects=[case.label], advice=advice
        )
    field = "spec.finalizers" if own[0] in (case.spec.get("finalizers") or ()) else "metadata.finalizers"
    keeper = keeper_of(case.evidence, own[0])
    assessment = Assessment().supports(
        0.9, f"{field} has {', '.join(own)}, {age} after the deletion", f"{case.label} {field}", since
    )
    if _removed(case):
        assessment.supports(0.4, "all that was in it is gone", f"{case.label} condition NamespaceContentRemaining")
    assessment.supports(0.1, keeper.text)
    summary, commands = advice_for(own[0], keeper)
    advice = Fix(summary, (get("namespace", case.name, o="yaml"), *commands), RISK)
    sentence = f"{case.label} is not deleted: it has the {plural(len(own), 'finalizer')[2:]} {', '.join(own)} in {field}; {keeper.text}"
    by = keeper.down
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice, suspect=by)


def _removed(case: Case) -> bool:
    found = condition(case.obj, "NamespaceContentRemaining")
    return found is not None and found.get("status") == "False"


def _objects(case: Case) -> list[Obj]:
    """Return all objects that were read of the namespace."""
    return [
        o
        for resource in [*case.evidence.objects.resources()]
        for o in case.evidence.list(resource, case.name)
        if resource != "events"
    ]
