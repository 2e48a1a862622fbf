"""A quota has no room for a Service that workloads call: the API server refused it when it was applied, which leaves no event."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import calls_of
from quorate.diagnose.connections.listening import declared_ports
from quorate.diagnose.connections.missing import LIMITS, full_quota, is_unserved, unserved_workload
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.full_quotas import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.target import workloads
from quorate.kube.quantity import parse
from quorate.model.fix import Fix, Patch
from quorate.model.wording import verb

ID = "service-quota-full"
TITLE = "A quota refused a Service that others call"
NEEDS = ("resourcequotas", "services", "deployments.apps")

TYPES = {"services.loadbalancers": "LoadBalancer", "services.nodeports": "NodePort"}


def detect(case: Case) -> Hypothesis | None:
    evidence = case.evidence
    if (
        case.kind != "ResourceQuota"
        or full_quota(evidence, case.namespace) is not case.obj
        or not evidence.was_read("services", case.namespace)
    ):
        return None
    callers: dict[str, list[str]] = {}
    for workload in workloads(evidence, case.namespace):
        for call in calls_of(evidence, workload):
            if (
                call.name
                and call.service is None
                and call.namespace == case.namespace
                and unserved_workload(evidence, call) is not None
            ):
                callers.setdefault(call.name, []).append(workload["metadata"]["name"])
    if not callers:
        return _silent(case)
    name, callers_of_first = next(iter(callers.items()))
    assessment = _full(case).supports(
        0.5, f"{callers_of_first[0]} calls Service {name}, which does not exist", f"Service/{name}"
    )
    sentence = f"quota {case.name} has no room for Service {name}, which {callers_of_first[0]} calls: the API server refuses to create it"
    if (kind := TYPES.get(_limit(case)[0])) is not None:
        sentence = f"Service {name}, which {callers_of_first[0]} calls, does not exist, and quota {case.name} has no room for it with the type {kind}"
        assessment.missing(f"whether Service {name} was to have the type {kind}")
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, *(f"Service/{n}" for n in callers)],
        advice=_advice(case, list(callers)),
    )


def _silent(case: Case) -> Hypothesis | None:
    """Notice workloads with ports but without a Service: nothing shows that somebody misses one."""
    names = [
        w["metadata"]["name"]
        for w in case.evidence.list("deployments.apps", case.namespace)
        if declared_ports(pod_spec(w)) and is_unserved(case.evidence, w)
    ]
    if not names or _limit(case)[0] in TYPES:
        return None
    sentence = (
        f"quota {case.name} has no room for another Service, and {', '.join(names[:3])} {verb(len(names), 'has')} none"
    )
    objects = [case.label, *(f"Deployment/{n}" for n in names)]
    return _full(case).finding(ID, TITLE, sentence, objects=objects, advice=_advice(case, names), severity="notice")


def _full(case: Case) -> Assessment:
    limit, hard, used = _limit(case)
    return Assessment().supports(
        0.85, f"quota {case.name} allows {hard} {limit}, and there are {used}", f"{case.label} status.used {limit}"
    )


def _limit(case: Case) -> tuple[str, int, int]:
    hard = case.status.get("hard") or case.spec.get("hard") or {}
    full = full_count(case.evidence, case.namespace, "services", *LIMITS[2:])
    limit = full.limit if full is not None else LIMITS[0]
    return limit, int(parse(str(hard[limit]))), int(parse(str((case.status.get("used") or {}).get(limit) or 0)))


def _advice(case: Case, names: list[str]) -> Fix:
    limit, _, used = _limit(case)
    more = used + len(names)
    return Fix(
        f"Raise the quota to {more} {limit}, then apply Service {names[0]} again"
        + (
            ". If it is only called from within the cluster, give it the type ClusterIP instead"
            if limit in TYPES
            else ""
        ),
        (Patch(case.ref, {"spec": {"hard": {limit: str(more)}}}),),
        "the quota may be there on purpose: ask its owner",
    )
