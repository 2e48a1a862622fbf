"""A ResourceQuota refuses the pods or claims that the controller tries to create."""

import re
from typing import Any

from quorate.diagnose.admission_failures import retried_soon
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.claims import default_class, has_class
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import claim_names, totals
from quorate.kube.quantity import add, compare, parse, subtract
from quorate.kube.quota import matches_scopes, scopes_of, unspecified_resources, usage
from quorate.model.command import describe, get
from quorate.model.fix import Fix, Patch, Remedy, set_resources
from quorate.model.unseen import UNNAMED_CONTAINER
from quorate.model.wording import plural, verb

Obj = dict[str, Any]

ID = "quota-exceeded"
TITLE = "A resource quota is used up"
TITLE_UNSET = "A resource quota demands requests or limits"
NEEDS = ("resourcequotas", "events", "pods")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "claim-missing", "cronjob-not-started")

_EXCEEDED = lazy_regex(r"exceeded quota: (\S+), requested: (.+?), used: (.+?), limited: (.+)", re.S)
_MUST = lazy_regex(r"failed quota: (\S+): must specify (.+)", re.S)


def detect(case: Case) -> Hypothesis | None:
    return _refused(case) or _full(case) or _without_claim(case)


def _refused(case: Case) -> Hypothesis | None:
    for failure in case.creation_failures:
        if failure.what in ("replicaset", "revision"):
            continue
        exceeded, unspecified = _EXCEEDED.search(failure.message), _MUST.search(failure.message)
        if exceeded is None and unspecified is None:
            continue
        assessment = Assessment().supports(0.93, failure.message.strip(), failure.where, failure.first)
        if unspecified is not None:
            sentence = f"quota {unspecified[1]} requires every pod to set {unspecified[2].strip()}, and the pods of {case.label} do not"
            return _unspecified(case, assessment, sentence, unspecified[1], unspecified[2])
        assert exceeded is not None
        quota = case.evidence.get("resourcequotas", case.namespace, exceeded[1])
        if quota is None:
            if case.evidence.was_read("resourcequotas", case.namespace):
                assessment.contradicts(0.4, f"there is no quota {exceeded[1]} any more", f"ResourceQuota/{exceeded[1]}")
            else:
                assessment.missing("the quotas were not read, so their present use is not known")
        missing = _missing(exceeded[2], exceeded[3], exceeded[4])
        has_room = _has_room_now(quota, exceeded[2]) if quota is not None else None
        if has_room is False:
            assessment.supports(
                0.5, f"quota {exceeded[1]} has no room for it now", f"ResourceQuota/{exceeded[1]} status.used"
            )
        elif has_room is True:
            gone = f"quota {exceeded[1]} has room by now"
            if (over := retried_soon(case, ID, failure, gone, f"ResourceQuota/{exceeded[1]}")) is not None:
                return over
            assessment.contradicts(
                0.25,
                f"quota {exceeded[1]} has room by now: the next try should succeed",
                f"ResourceQuota/{exceeded[1]}",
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
    for quota in case.evidence.list("resourcequotas", case.namespace):
        status, name = quota.get("status") or {}, quota["metadata"]["name"]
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
                    unspecified_resources(obj, hard)
                    if resource == "pods" and not case.evidence.list("limitranges", case.namespace)
                    else ""
                )
                if not unset:
                    continue
                named = ",".join(dict.fromkeys(re.findall(r"([\w./-]+) for: ", unset))) or unset
                sentence = f"{case.label} has no pods, and quota {name} requires every pod to set {named}"
                assessment = Assessment().supports(
                    0.85, f"quota {name} limits {named}", f"ResourceQuota/{name} spec.hard"
                )
                assessment.missing("the message of the refusal was not read")
                return _unspecified(case, assessment, sentence, name, named)
            assessment = Assessment().supports(0.85, f"quota {name} {message}", f"ResourceQuota/{name} status.used")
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
        if case.evidence.get("persistentvolumeclaims", case.namespace, name) is None
    ]
    if not missing or not case.evidence.was_read("persistentvolumeclaims", case.namespace):
        return None
    for quota in case.evidence.list("resourcequotas", case.namespace):
        status, name = quota.get("status") or {}, quota["metadata"]["name"]
        hard, used = status.get("hard") or {}, status.get("used") or {}
        full = [
            r
            for r in ("persistentvolumeclaims", "requests.storage")
            if r in hard and parse(used.get(r, "0")) >= parse(hard[r])
        ]
        if full:
            usage_text = f"{full[0]} {used[full[0]]} of {hard[full[0]]}"
            assessment = Assessment().supports(
                0.6, f"quota {name} is full: {usage_text}", f"ResourceQuota/{name} status.used"
            )
            assessment.supports(0.5, f"there is no claim {missing[0]}", f"{case.label} spec.volumes")
            assessment.missing("a refusal at kubectl apply leaves no event")
            sentence = f"claim {missing[0]} does not exist, and quota {name} allows no further one ({usage_text})"
            return _found(case, assessment, sentence, name, "")
    return None


def _pod(case: Case) -> Obj:
    """Return the pod that the controller would create. One whose template was not read has at least a container."""
    spec = case.template.get("spec") or {}
    if not spec.get("containers") and case.creation_failures:
        spec = {**spec, "containers": [{"name": UNNAMED_CONTAINER}]}
    return {"metadata": {"name": "", "namespace": case.namespace}, "spec": spec}


def _claims(case: Case) -> list[Obj]:
    """Return the claims of a StatefulSet's first missing pod that do not exist yet."""
    if not case.missing or not case.evidence.was_read("persistentvolumeclaims", case.namespace):
        return []
    names = [(f"{t['metadata']['name']}-{case.missing[0]}", t) for t in case.spec.get("volumeClaimTemplates") or ()]
    missing = [t for n, t in names if case.evidence.get("persistentvolumeclaims", case.namespace, n) is None]
    default = default_class(case.evidence.list("storageclasses.storage.k8s.io"))
    of_class = {"storageClassName": default["metadata"]["name"]} if default is not None else {}
    return [t if has_class(t) else {**t, "spec": {**t["spec"], **of_class}} for t in missing]


def _found(case: Case, assessment: Assessment, sentence: str, quota: str, missing: str) -> Hypothesis | None:
    objects = [f"ResourceQuota/{quota}", *(f"Pod/{n}" for n in case.missing)]
    obj = case.evidence.get("resourcequotas", case.namespace, quota)
    limits = _raised(case, obj, missing) if obj is not None else {}
    resources = {n.rpartition(".")[2] for n in (*limits, *_amounts(missing))} & {"cpu", "memory"}
    need = totals(case.template.get("spec") or {}, "requests")
    each = ", ".join(f"{k}={v}" for k, v in sorted(need.items()) if k in resources)
    listed = "pvc" if any("persistentvolumeclaims" in n or "storage" in n for n in limits) else "pods"
    columns = ",".join(f"{r.upper()}:.spec.containers[*].resources.requests.{r}" for r in sorted(resources))
    unused = _unused_claims(case) if listed == "pvc" else []
    if unused:
        assessment.supports(0.1, f"no pod uses {', '.join(unused[:4])}, which it counts, too", f"ResourceQuota/{quota}")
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
            describe("resourcequota", quota, n=case.namespace),
            get(listed, n=case.namespace, o=columns and f"custom-columns=NAME:.metadata.name,{columns}"),
            *((Patch(case.ref_to("ResourceQuota", quota), {"spec": {"hard": limits}}),) if limits else ()),
        ),
        "the quota may be there to protect other tenants: ask its owner",
        (Remedy("quota", f"ResourceQuota/{quota}", (("namespace", case.namespace), ("missing", missing))),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _raised(case: Case, quota: Obj, missing: str) -> dict[str, str]:
    """Return the limits that let everything in that is missing, and no others."""
    hard, used = quota["spec"].get("hard") or {}, (quota.get("status") or {}).get("used") or {}
    needed: dict[str, str] = {n: add(hard[n], a) for n, a in _amounts(missing).items() if n in hard}
    spaces = [n for p in case.in_stage("unscheduled", "creating") for n in claim_names(p.pod)]
    lacking = [n for n in spaces if case.evidence.get("persistentvolumeclaims", case.namespace, n) is None]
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
            describe("resourcequota", quota, n=case.namespace),
            *((set_resources(case.obj, "", **kinds),) if any(kinds.values()) else ()),
        ),
        "a container that uses more memory than its limit is killed",
    )
    objects = [f"ResourceQuota/{quota}", *(f"Pod/{n}" for n in case.missing)]
    return assessment.finding(ID, TITLE_UNSET, sentence, objects=objects, advice=advice)


def _exceeds(used: str, more: str, hard: str) -> bool:
    return parse(used) + parse(more) > parse(hard)


def _has_room_now(quota: Obj, requested: str) -> bool:
    status = quota.get("status") or {}
    hard, used = status.get("hard") or {}, status.get("used") or {}
    return not any(n in hard and _exceeds(used.get(n, "0"), a, hard[n]) for n, a in _amounts(requested).items())


def _unused_claims(case: Case) -> list[str]:
    """Return the claims of the namespace that no pod uses and no StatefulSet may want back, with their sizes."""
    if not case.evidence.was_read("pods", case.namespace):
        return []
    wanted = [
        f"{t['metadata']['name']}-{s['metadata']['name']}-"
        for s in case.evidence.list("statefulsets.apps", case.namespace)
        for t in s["spec"].get("volumeClaimTemplates") or ()
        if s["spec"].get("replicas", 1)
    ]
    out = []
    for claim in case.evidence.list("persistentvolumeclaims", case.namespace):
        name = str(claim["metadata"]["name"])
        used = case.evidence.objects.indexed("pods", "claim", f"{case.namespace}/{name}")
        if not used and not any(name.startswith(w) and name.removeprefix(w).isdecimal() for w in wanted):
            size = ((claim["spec"].get("resources") or {}).get("requests") or {}).get("storage")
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
