"""Causes in ResourceQuotas and LimitRanges."""

import re
from collections.abc import Iterator

from quorate.diagnose.advice.steps import as_settings
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.causes.admission import refusal
from quorate.diagnose.cluster.admission import Refusal, full_count, needed_limits, wanted_objects
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.calls import calls_of
from quorate.diagnose.network.names import unserved_workload
from quorate.diagnose.nodes.scheduling import Explanation
from quorate.diagnose.target import workloads
from quorate.kube.objects import WORKLOADS, containers_in, name_of, resources_of
from quorate.kube.quantity import add, parse, subtract
from quorate.kube.quota import matches_scopes, scopes_of, usage
from quorate.model.fix import Fix, Patch, Remedy, set_resources


@refusal("A LimitRange rejects the pods", "limitranges")
def limit_range_refused(case: Case, refused: Refusal) -> Explanation:
    """A LimitRange refuses the pods: they request more or less than it allows, or more than its default limit."""
    ranges, changes = case.listed("limitranges"), [*_within_bounds(case)]
    fix = Fix(
        "Give the containers requests and limits that the LimitRange allows, or change the LimitRange",
        (case.describe("limitrange"), *changes),
        "a change of the template restarts all pods. If the application needs more than the LimitRange allows, its owner decides",
        (Remedy("resources", case.label, to_set=as_settings(changes[0]) if len(changes) == 1 else None),),
    )
    which = " or ".join(map(name_of, ranges)) or "of the namespace"
    return Explanation(f"LimitRange {which} refuses {refused.subject}: {refused.message}", fix, [case, *ranges])


def _within_bounds(case: Case) -> Iterator[Patch]:
    """Yield a patch for each container whose requests or limits are outside of what a LimitRange allows for containers."""
    items = [i for r in case.listed("limitranges") for i in r["spec"].get("limits") or () if i["type"] == "Container"]
    for container in containers_in(case.pod_spec) if case.kind in WORKLOADS else ():
        new: dict[str, dict[str, str]] = {}
        for kind in ("limits", "requests"):
            for name, amount in resources_of(container, kind).items():
                lows, highs = ([i[side][name] for i in items if name in i.get(side, ())] for side in ("min", "max"))
                if (allowed := min([max([amount, *lows], key=parse), *highs], key=parse)) != amount:
                    new.setdefault(kind, {})[name] = allowed
        if new:
            yield set_resources(case.obj, container["name"], **new)


@refusal("Resource quota exceeded", "resourcequotas")
def quota_exceeded(case: Case, refused: Refusal) -> Explanation | str:
    """A ResourceQuota refuses the pods or claims that the controller tries to create."""
    name, unset, *texts = refused.match.groups()
    if unset:
        return _unspecified(case, name, unset)
    asked, used, hard = (dict(re.findall(r"([\w./-]+)=([\w.]+)", text)) for text in texts)
    quota, ref = case.find("resourcequotas", name), case.ref_to("ResourceQuota", name)
    if case.was_read("resourcequotas") and quota is None:
        return f"there is no quota {name} any more"
    if quota is not None and not needed_limits(quota, asked):
        return f"quota {name} has room by now"
    over = needed_limits({"spec": {"hard": hard}, "status": {"used": used}}, asked)
    missing = ", ".join(f"{n}={subtract(total, hard[n])}" for n, total in over.items())
    # The new limits let everything in that is missing, not only the next pod.
    total: dict[str, str] = {}
    for resource, obj in wanted_objects(case):
        if quota is not None and matches_scopes(resource, obj, scopes_of(quota)):
            total |= {n: add(total.get(n, "0"), amount) for n, amount in usage(resource, obj).items()}
    total |= {n: max(amount, total.get(n, "0"), key=parse) for n, amount in asked.items()}
    patches = [Patch(ref, {"spec": {"hard": needed_limits(quota, total)}})] if quota is not None else []
    fix = Fix(
        f"Raise quota {name} by {missing}, or free some of what it counts",
        (case.describe("resourcequota", name), *patches),
        "the quota may be there to protect other tenants: ask its owner",
        (Remedy("quota", ref.label, (("namespace", case.namespace), ("missing", missing))),),
    )
    subject = refused.subject.replace("its pods", f"further pods of {case.label}")
    told = f"quota {name} refuses {subject}: used {texts[1]} of {texts[2].strip()}; {missing} more would be enough"
    return Explanation(told, fix, [ref.label])


def _unspecified(case: Case, quota: str, text: str) -> Explanation:
    """The quota has room, but counts only pods that say how much they need."""
    unset = dict.fromkeys(re.findall(r"\b(?:(limits|requests)\.)?(cpu|memory)\b(?!-)", text))
    kinds: dict[str, dict[str, str]] = {}
    for kind, resource in unset:
        kinds.setdefault(kind or "requests", {})[resource] = {"cpu": "100m", "memory": "256Mi"}[resource]
    named = ",".join(f"{kind}.{resource}" for kind, amounts in kinds.items() for resource in amounts)
    fix = Fix(
        f"Let the containers of {case.label} say what they need: {named}. Begin with what they use on average",
        (case.describe("resourcequota", quota), set_resources(case.obj, "", **kinds)),
        "a container that uses more memory than its limit is killed",
    )
    told = f"quota {quota} requires every pod to set {named}, and the pods of {case.label} do not"
    return Explanation(told, fix, [f"ResourceQuota/{quota}"], "A resource quota demands requests or limits")


@cause("A quota rejected a required Service", "requests", needs=("resourcequotas", "services", "deployments"))
def service_quota_full(case: Case) -> Hypothesis | None:
    """A quota has no room for a Service that workloads call: the API server refused it when it was applied, which leaves no event."""
    if case.kind != "ResourceQuota" or not case.was_read("services"):
        return None
    evidence = case.evidence
    full = full_count(evidence, case.namespace, "services", "services.loadbalancers", "services.nodeports")
    if full is None or full.quota is not case.obj:
        return None
    for caller, call in ((w, c) for w in workloads(evidence, case.namespace) for c in calls_of(evidence, w)):
        if call.service is None and call.namespace == case.namespace and unserved_workload(evidence, call):
            told = f"Service {call.name}, which {name_of(caller)} calls, does not exist, and {full.text}"
            assessment = Assessment(case, f"Service/{call.name}").suggests(told, f"{case.label} status.used")
            return assessment.finding(told, full.before(Fix(f"Then apply Service {call.name} again")))
    return None
