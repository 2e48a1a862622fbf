"""Causes in ResourceQuotas and LimitRanges."""

import re
from collections.abc import Iterator

from quorate.diagnose.advice.steps import as_settings
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.admission import (
    StatusError,
    claim_limit_violations,
    find_creation_failure,
    full_count,
    limit_violations,
    missing_pods,
    retried_soon,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.calls import calls_of, declared_ports
from quorate.diagnose.network.names import LIMITS, full_quota, is_unserved, unserved_workload
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.target import workloads
from quorate.kube import Obj
from quorate.kube.claims import default_class, has_class
from quorate.kube.objects import WORKLOADS, containers_in, field_at, name_of, resources_of, status_of
from quorate.kube.pod import claim_names, totals
from quorate.kube.quantity import add, compare, parse, subtract
from quorate.kube.quota import matches_scopes, scopes_of, unspecified_resources, usage
from quorate.kube.regexes import lazy_regex
from quorate.kube.stateful_sets import claim_templates
from quorate.model.fix import Fix, Patch, Remedy, set_resources
from quorate.model.unknown_fields import UNNAMED_CONTAINER
from quorate.model.wording import plural, verb

_MESSAGE = lazy_regex(
    r"(minimum|maximum) \S+ (?:usage|limit to request ratio|storage usage) per (?:Container|Pod|PersistentVolumeClaim)|max limit to request ratio"
)


_LIMIT = lazy_regex(r"spec\.containers\[(\d+)\]\.resources\.requests: .*must be less than or equal to (\S+) limit of")


@cause("A LimitRange rejects the pods", "creation", needs=("limitranges", "events", "pods"))
def limit_range_refused(case: Case) -> Hypothesis | None:
    """A LimitRange refuses the pods: they request more or less than it allows."""
    failure = find_creation_failure(case, _MESSAGE) or _lowered(case)
    if failure is None and (not case.missing_count or case.waits_for_earlier_pod or case.creation_failures):
        return None
    assessment = failure.assess(case) if failure is not None else Assessment()
    violations = []
    names = []
    for limit_range in case.listed("limitranges"):
        found = limit_violations(limit_range, {"spec": case.pod_spec})
        for template in case.spec.get("volumeClaimTemplates") or () if case.missing else ():
            found += claim_limit_violations(limit_range, template)
        if found:
            names.append(name_of(limit_range))
            violations += found
            assessment.supports(0.5 if failure else 0.8, found[0], f"LimitRange/{name_of(limit_range)} spec.limits")
    if failure is None:
        if not violations:
            return None
        assessment.missing("no event shows the refusal: events expire after an hour, and repeated ones are suppressed")
    elif not violations and case.listed("limitranges"):
        assessment.missing("the template does not show which limit is violated")
    message = failure.message if failure is not None else violations[0]
    sentence = f"LimitRange {', '.join(names) or 'of the namespace'} refuses {failure.subject if failure else 'its pods'}: {message}"
    changes = [*_within_bounds(case)]
    advice = Fix(
        "Request what the LimitRange allows, or change the LimitRange",
        (case.describe("limitrange"), *changes),
        "a change of the template restarts all pods. If the application needs more than the LimitRange allows, its owner decides",
        (Remedy("resources", case.label, to_set=as_settings(changes[0]) if len(changes) == 1 else None),),
    )
    return assessment.finding(sentence, advice, missing_pods(case))


def _within_bounds(case: Case) -> Iterator[Patch]:
    """Yield a patch for each container whose requests or limits are outside of what a LimitRange allows for containers."""
    bounds = [i for r in case.listed("limitranges") for i in r["spec"].get("limits") or ()]
    for container in containers_in(case.pod_spec):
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
    containers = containers_in(case.pod_spec)
    if failure is None or int(failure.match[1]) >= len(containers):
        return None
    limits = resources_of(containers[int(failure.match[1])], "limits")
    return None if failure.match[2] in limits else failure


TITLE_UNSET = "A resource quota demands requests or limits"

_EXCEEDED = lazy_regex(r"exceeded quota: (\S+), requested: (.+?), used: (.+?), limited: (.+)", re.S)
_MUST = lazy_regex(r"failed quota: (\S+): must specify (.+)", re.S)


@cause("Resource quota exceeded", "creation", needs=("resourcequotas", "events", "pods"))
def quota_exceeded(case: Case) -> Hypothesis | None:
    """A ResourceQuota refuses the pods or claims that the controller tries to create."""
    return _refused(case) or _full(case) or _without_claim(case)


def _refused(case: Case) -> Hypothesis | None:
    for failure in case.creation_failures:
        if failure.what == "replicaset":
            continue
        exceeded, unspecified = _EXCEEDED.search(failure.message), _MUST.search(failure.message)
        if exceeded is None and unspecified is None:
            continue
        assessment = Assessment().proves(failure.message.strip(), failure.where, failure.first)
        if unspecified is not None:
            sentence = f"quota {unspecified[1]} requires every pod to set {unspecified[2].strip()}, and the pods of {case.label} do not"
            return _unspecified(case, assessment, sentence, unspecified[1], unspecified[2])
        assert exceeded is not None
        quota = case.find("resourcequotas", exceeded[1])
        if quota is None:
            if case.was_read("resourcequotas"):
                assessment.contradicts(f"there is no quota {exceeded[1]} any more", f"ResourceQuota/{exceeded[1]}")
            else:
                assessment.missing("the quotas were not read, so their present use is not known")
        missing = _missing(exceeded[2], exceeded[3], exceeded[4])
        has_room = _has_room_now(quota, exceeded[2]) if quota is not None else None
        if has_room is False:
            assessment.suggests(
                f"quota {exceeded[1]} has no room for it now", f"ResourceQuota/{exceeded[1]} status.used"
            )
        elif has_room is True:
            gone = f"quota {exceeded[1]} has room by now"
            if (over := retried_soon(case, failure, gone, f"ResourceQuota/{exceeded[1]}")) is not None:
                return over
            assessment.contradicts(
                f"quota {exceeded[1]} has room by now: the next try should succeed", f"ResourceQuota/{exceeded[1]}"
            )
        subject = (
            f"{failure.what} {failure.name}".strip()
            if failure.name or failure.what == "job"
            else f"{plural(case.missing_count, 'pod') if case.missing_count else 'further pods'} of {case.label}"
        )
        sentence = (
            f"quota {exceeded[1]} refuses {subject}: used {exceeded[3]} of "
            f"{exceeded[4].strip()}{f'; {missing} more would be enough' if missing else ''}"
        )
        return _found(case, assessment, sentence, exceeded[1], missing)
    return None


def _full(case: Case) -> Hypothesis | None:
    """Detect it without an event: pods are missing, and a quota has no room for one more."""
    if not case.missing_count or case.waits_for_earlier_pod:
        return None
    for quota in case.listed("resourcequotas"):
        status, name = status_of(quota), name_of(quota)
        hard, used = status.get("hard") or quota["spec"].get("hard") or {}, status.get("used") or {}
        for resource, obj in (("pods", _pod(case)), *(("persistentvolumeclaims", c) for c in _claims(case))):
            if not matches_scopes(resource, obj, scopes_of(quota)):
                continue
            exceeded = [
                n for n, a in usage(resource, obj).items() if n in hard and _exceeds(used.get(n, "0"), a, hard[n])
            ]
            usage_text = ", ".join(f"{n} {used.get(n, '0')} of {hard[n]}" for n in exceeded)
            noun = "pod" if resource == "pods" else "claim"
            message = f"has no room for another of its {noun}s: used {usage_text}"
            if not exceeded:
                unset = (
                    unspecified_resources(obj, hard) if resource == "pods" and not case.listed("limitranges") else ""
                )
                if not unset:
                    continue
                named = ",".join(dict.fromkeys(re.findall(r"([\w./-]+) for: ", unset))) or unset
                sentence = f"{case.label} has no pods, and quota {name} requires every pod to set {named}"
                assessment = Assessment().proves(f"quota {name} limits {named}", f"ResourceQuota/{name} spec.hard")
                assessment.missing("the message of the refusal was not read")
                return _unspecified(case, assessment, sentence, name, named)
            assessment = Assessment().proves(f"quota {name} {message}", f"ResourceQuota/{name} status.used")
            assessment.missing(
                "no event shows the refusal: events expire after an hour, and repeated ones are suppressed"
            )
            sentence = (
                f"{plural(case.missing_count, 'pod')} of {case.label} {verb(case.missing_count, 'does')} not exist, "
                f"and quota {name} {message}"
            )
            return _found(case, assessment, sentence, name, "")
    return None


def _without_claim(case: Case) -> Hypothesis | None:
    """Find pods that wait for a claim which does not exist because a quota refused it. Only who applied it was told."""
    missing = [
        name
        for pod in case.in_stage("unscheduled", "creating")
        for name in claim_names(pod.pod)
        if case.claim_named(name) is None
    ]
    if not missing or not case.was_read("persistentvolumeclaims"):
        return None
    for quota in case.listed("resourcequotas"):
        status, name = status_of(quota), name_of(quota)
        hard, used = status.get("hard") or {}, status.get("used") or {}
        full = [
            r
            for r in ("persistentvolumeclaims", "requests.storage")
            if r in hard and parse(used.get(r, "0")) >= parse(hard[r])
        ]
        if full:
            usage_text = f"{full[0]} {used[full[0]]} of {hard[full[0]]}"
            assessment = Assessment().suggests(
                f"quota {name} is full: {usage_text}", f"ResourceQuota/{name} status.used"
            )
            assessment.suggests(f"there is no claim {missing[0]}", f"{case.label} spec.volumes")
            assessment.missing("a refusal at kubectl apply leaves no event")
            sentence = f"claim {missing[0]} does not exist, and quota {name} allows no further one ({usage_text})"
            return _found(case, assessment, sentence, name, "")
    return None


def _pod(case: Case) -> Obj:
    """Return the pod that the controller would create. One whose template was not read has at least a container."""
    spec = case.pod_spec
    if not spec.get("containers") and case.creation_failures:
        spec = {**spec, "containers": [{"name": UNNAMED_CONTAINER}]}
    return {"metadata": {"name": "", "namespace": case.namespace}, "spec": spec}


def _claims(case: Case) -> list[Obj]:
    """Return the claims of a StatefulSet's first missing pod that do not exist yet."""
    if not case.missing or not case.was_read("persistentvolumeclaims"):
        return []
    names = [(f"{name_of(t)}-{case.missing[0]}", t) for t in case.spec.get("volumeClaimTemplates") or ()]
    missing = [t for n, t in names if case.claim_named(n) is None]
    default = default_class(case.evidence.list("storageclasses.storage.k8s.io"))
    of_class = {"storageClassName": name_of(default)} if default is not None else {}
    return [t if has_class(t) else {**t, "spec": {**t["spec"], **of_class}} for t in missing]


def _found(case: Case, assessment: Assessment, sentence: str, quota: str, missing: str) -> Hypothesis | None:
    obj = case.find("resourcequotas", quota)
    limits = _raised(case, obj, missing) if obj is not None else {}
    resources = {n.rpartition(".")[2] for n in (*limits, *_amounts(missing))} & {"cpu", "memory"}
    need = totals(case.pod_spec, "requests")
    each = ", ".join(f"{k}={v}" for k, v in sorted(need.items()) if k in resources)
    listed = "pvc" if any("persistentvolumeclaims" in n or "storage" in n for n in limits) else "pods"
    columns = ",".join(f"{r.upper()}:.spec.containers[*].resources.requests.{r}" for r in sorted(resources))
    unused = _unused_claims(case) if listed == "pvc" else []
    if unused:
        assessment.notes(f"no pod uses {', '.join(unused[:4])}, which it counts, too", f"ResourceQuota/{quota}")
        sentence += f". It also counts claims that no pod uses: {', '.join(unused[:4])}"
    advice = Fix(
        f"Raise quota {quota}{f' by {missing}' if missing else ''}, or free some of what it counts"
        + (f". One pod requests {each}" if each else "")
        + (
            ". Claims that no pod uses may be deleted, once somebody has seen that nobody needs their data"
            if unused
            else ""
        ),
        (
            case.describe("resourcequota", quota),
            case.show(listed, o=columns and f"custom-columns=NAME:.metadata.name,{columns}"),
            *((Patch(case.ref_to("ResourceQuota", quota), {"spec": {"hard": limits}}),) if limits else ()),
        ),
        "the quota may be there to protect other tenants: ask its owner",
        (Remedy("quota", f"ResourceQuota/{quota}", (("namespace", case.namespace), ("missing", missing))),),
    )
    return assessment.finding(sentence, advice, [f"ResourceQuota/{quota}", *(f"Pod/{n}" for n in case.missing)])


def _raised(case: Case, quota: Obj, missing: str) -> dict[str, str]:
    """Return the limits that let everything in that is missing, and no others."""
    hard, used = quota["spec"].get("hard") or {}, status_of(quota).get("used") or {}
    needed: dict[str, str] = {n: add(hard[n], a) for n, a in _amounts(missing).items() if n in hard}
    spaces = [n for p in case.in_stage("unscheduled", "creating") for n in claim_names(p.pod)]
    lacking = [n for n in spaces if case.claim_named(n) is None]
    wanted = [("pods", _pod(case))] * case.missing_count
    wanted += [("persistentvolumeclaims", c) for c in _claims(case) for _ in case.missing]
    total = {"persistentvolumeclaims": str(len(lacking))} if lacking and not missing else {}
    for resource, obj in wanted:
        if matches_scopes(resource, obj, scopes_of(quota)):
            for name, amount in usage(resource, obj).items():
                total[name] = add(total.get(name, "0"), amount)
    for name, amount in total.items():
        if name in hard and _exceeds(used.get(name, "0"), amount, hard[name]):
            whole = add(used.get(name, "0"), amount)
            needed[name] = whole if name not in needed or compare(whole, needed[name]) > 0 else needed[name]
    return needed


def _unspecified(case: Case, assessment: Assessment, sentence: str, quota: str, text: str) -> Hypothesis | None:
    """The quota has room, but counts only pods that say how much they need."""
    amounts = {"cpu": "100m", "memory": "256Mi"}
    names = [n.strip() for part in text.split(";") for n in part.partition(" for:")[0].split(",")]
    kinds: dict[str, dict[str, str]] = {"requests": {}, "limits": {}}
    for name in names:
        kind, _, resource = name.rpartition(".")
        if resource in amounts:
            kinds[kind or "requests"][resource] = amounts[resource]
    advice = Fix(
        f"Let the containers of {case.label} say what they need: {', '.join(names)}. Begin with what they use on average",
        (
            case.describe("resourcequota", quota),
            *((set_resources(case.obj, "", **kinds),) if any(kinds.values()) else ()),
        ),
        "a container that uses more memory than its limit is killed",
    )
    return assessment.finding(
        sentence, advice, [f"ResourceQuota/{quota}", *(f"Pod/{n}" for n in case.missing)], title=TITLE_UNSET
    )


def _exceeds(used: str, more: str, hard: str) -> bool:
    return parse(used) + parse(more) > parse(hard)


def _has_room_now(quota: Obj, requested: str) -> bool:
    hard, used = field_at(quota, "status", "hard"), field_at(quota, "status", "used")
    return not any(n in hard and _exceeds(used.get(n, "0"), a, hard[n]) for n, a in _amounts(requested).items())


def _unused_claims(case: Case) -> list[str]:
    """Return the claims of the namespace that no pod uses and no StatefulSet may want back, with their sizes."""
    if not case.was_read("pods"):
        return []
    wanted = [
        f"{name_of(t)}-{name_of(s)}-"
        for s in case.listed("statefulsets.apps")
        for t in claim_templates(s)
        if s["spec"].get("replicas", 1)
    ]
    out = []
    for claim in case.listed("persistentvolumeclaims"):
        name = name_of(claim)
        used = case.pods_with_claim(name)
        if not used and not any(name.startswith(w) and name.removeprefix(w).isdecimal() for w in wanted):
            size = resources_of(claim["spec"], "requests").get("storage")
            out.append(f"{name} ({size})")
    return out


def _missing(requested: str, used: str, limited: str) -> str:
    """ "pods=1, requests.cpu=200m": what has to be added to the limits."""
    requests, usage_, limits = _amounts(requested), _amounts(used), _amounts(limited)
    out = []
    for name, amount in requests.items():
        if name in usage_ and name in limits:
            try:
                free = subtract(limits[name], usage_[name])
                if compare(amount, free) > 0:
                    out.append(f"{name}={subtract(amount, free)}")
            except ValueError:
                continue
    return ", ".join(out)


def _amounts(text: str) -> dict[str, str]:
    return {k.strip(): v.strip() for k, _, v in (part.partition("=") for part in text.split(",")) if v}


TYPES = {"services.loadbalancers": "LoadBalancer", "services.nodeports": "NodePort"}


@cause("A quota rejected a required Service", "requests", needs=("resourcequotas", "services", "deployments"))
def service_quota_full(case: Case) -> Hypothesis | None:
    """A quota has no room for a Service that workloads call: the API server refused it when it was applied, which leaves no event."""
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
                callers.setdefault(call.name, []).append(name_of(workload))
    if not callers:
        return _silent(case)
    name, callers_of_first = next(iter(callers.items()))
    assessment = _service_quota(case).suggests(
        f"{callers_of_first[0]} calls Service {name}, which does not exist", f"Service/{name}"
    )
    sentence = f"quota {case.name} has no room for Service {name}, which {callers_of_first[0]} calls: the API server refuses to create it"
    if (kind := TYPES.get(_limit(case)[0])) is not None:
        sentence = f"Service {name}, which {callers_of_first[0]} calls, does not exist, and quota {case.name} has no room for it with the type {kind}"
        assessment.missing(f"whether Service {name} was to have the type {kind}")
    return assessment.finding(sentence, _advice(case, list(callers)), [case, *(f"Service/{n}" for n in callers)])


def _silent(case: Case) -> Hypothesis | None:
    """Notice workloads with ports but without a Service: nothing shows that somebody misses one."""
    names = [
        name_of(w)
        for w in case.listed("deployments.apps")
        if declared_ports(pod_spec(w)) and is_unserved(case.evidence, w)
    ]
    if not names or _limit(case)[0] in TYPES:
        return None
    sentence = (
        f"quota {case.name} has no room for another Service, and {', '.join(names[:3])} {verb(len(names), 'has')} none"
    )
    return _service_quota(case).finding(
        sentence, _advice(case, names), [case, *(f"Deployment/{n}" for n in names)], severity="notice"
    )


def _service_quota(case: Case) -> Assessment:
    limit, hard, used = _limit(case)
    return Assessment().proves(
        f"quota {case.name} allows {hard} {limit}, and there are {used}", f"{case.label} status.used {limit}"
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
