"""Causes in the number of replicas."""

import json
import re
from collections import Counter
from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.autoscaling import AUTOSCALERS, scalings, target_of
from quorate.diagnose.graph import backend_names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.network.complaints import UNREACHABLE, complaining_callers, complaints_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods
from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES
from quorate.kube.clock import MINUTE
from quorate.kube.objects import (
    WORKLOADS,
    annotations_of,
    created_at,
    field_at,
    find_condition,
    has_condition,
    label_of,
    name_of,
)
from quorate.kube.pod import condition, is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import get, kubectl, without_placeholders
from quorate.model.components import component_down
from quorate.model.events import transition_at
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, Fix, Manual, ObjectRef, Patch, ProposedStep, Remedy, scale, set_resources
from quorate.model.logs.messages import ASIDE, messages_of
from quorate.model.replication import members_needed, quorum_word
from quorate.model.unknown_fields import AT_LEAST
from quorate.model.wording import some, verb

HPA = "HorizontalPodAutoscaler"
SETTLING = 3 * MINUTE
"""So long an autoscaler may lack metrics of new pods."""
EXHAUSTED = ("too-many-connections", "pool-empty", "too-many-requests", "full", "locked", "deadlock")
_REQUEST = lazy_regex(r"missing request for ([\w./-]+)(?: (?:in|on) container (\S+))?")


def _target(case: Case) -> Obj | None:
    kind, name = target_of(case.obj) if case.kind == HPA else ("", "")
    return case.find(WORKLOADS[kind], name) if kind in WORKLOADS else None


def _scaled(case: Case) -> str:
    return " ".join(target_of(case.obj)).strip().lower() or "its target"


def _failing(case: Case, kind: str) -> tuple[str, str, Assessment]:
    """Return the reason and the message of a condition that has been False for a while, and these as proof; else empty ones."""
    # autoscaling/v1 has the conditions in an annotation.
    old = annotations_of(case.obj).get("autoscaling.alpha.kubernetes.io/conditions") or "[]"
    conditions = case.status.get("conditions") or json.loads(without_placeholders(old)) if case.kind == HPA else []
    found = find_condition(conditions, kind) or {}
    since, message, proof = transition_at(found), str(found.get("message") or ""), Assessment()
    may_pass = since is not None and case.now - since < SETTLING and not _REQUEST.search(message)
    if found.get("status") != "False" or may_pass:
        return "", "", proof
    return str(found.get("reason")), message, proof.proves(message, f"{case.label} condition {kind}", since)


@cause("An autoscaler is at its maximum replicas", "upkeep", "mechanism", needs=("horizontalpodautoscalers",))
def autoscaler_at_maximum(case: Case) -> Hypothesis | None:
    """An autoscaler has reached its maximum, and the load is still above its target."""
    most = int(case.spec.get("maxReplicas") or 0) if case.kind == HPA else 0
    if not 0 < most <= int(case.status.get("currentReplicas") or 0):
        return None
    limited, target = condition(case.obj, "ScalingLimited") or {}, _target(case)
    # More pods would take still more of what a server lacks.
    if limited.get("reason") != "TooManyReplicas" or (target and logged(case.other(target), *EXHAUSTED)):
        return None
    advice = Fix(
        "Allow more pods if the nodes have room, or find out why each request costs so much",
        (case.describe("hpa", case.name), Patch(case.ref, {"spec": {"maxReplicas": 2 * most}})),
        "more pods open more connections to its database",
    )
    sentence = f"autoscaler {case.name} has {_scaled(case)} at its maximum of {most} pods, and the load calls for more"
    assessment = Assessment(case, target).suggests(
        str(limited.get("message")), f"{case.label} condition ScalingLimited"
    )
    return assessment.finding(sentence, advice)


@cause(
    "An autoscaler cannot scale its target", "upkeep", needs=("horizontalpodautoscalers", "deployments", "statefulsets")
)
def autoscaler_target_wrong(case: Case) -> Hypothesis | None:
    """An autoscaler cannot scale its target: it does not exist, has no replicas to scale, or stands at 0."""
    if case.kind != HPA:
        return None
    (kind, name), (reason, message, assessment) = target_of(case.obj), _failing(case, "AbleToScale")
    if is_absent := _target(case) is None and kind in WORKLOADS and case.was_read(WORKLOADS[kind]):
        assessment.proves(f"there is no {_scaled(case)} in {case.namespace}", f"{case.label} spec.scaleTargetRef")
    elif reason != "FailedGetScale":
        return _stands_at_zero(case)
    kinds = {name_of(o): k for k in ("Deployment", "StatefulSet") for o in case.listed(WORKLOADS[k])}
    advice = Fix(f"Create {_scaled(case)}, or delete the autoscaler", (case.show("deployments,statefulsets"),))
    for meant in [name] if name in kinds else nearest(name, kinds, 1):
        change = {"spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": kinds[meant], "name": meant}}}
        advice = Fix(f"Let it scale {kinds[meant].lower()} {meant}, if that is meant", (Patch(case.ref, change),))
    problem = "which does not exist" if is_absent or "not found" in message else "whose scale it cannot read"
    sentence = f"autoscaler {case.name} scales {_scaled(case)}, {problem}"
    return assessment.finding(sentence, advice, [case, f"{kind}/{name}"])


def _stands_at_zero(case: Case) -> Hypothesis | None:
    (reason, _, assessment), target = _failing(case, "ScalingActive"), _target(case)
    # KEDA scales the target to 0 itself while there is nothing to do.
    is_meant = any(mark in str(case.obj) for mark in ("keda.sh", "ScaledObject"))
    if reason != "ScalingDisabled" or is_meant or (target and target["spec"].get("replicas")):
        return None
    start = scale(case.ref_to(*target_of(case.obj)), int(case.spec.get("minReplicas") or 1))
    sentence = f"{_scaled(case)} was scaled to 0, and autoscaler {case.name} does not scale what stands at 0"
    return assessment.finding(sentence, Fix("Start it again, unless that was meant", (start,)), [case, target])


@cause("An autoscaler cannot get metrics", "upkeep", "mechanism", needs=("horizontalpodautoscalers", "apiservices"))
def autoscaler_without_metrics(case: Case) -> Hypothesis | None:
    """An autoscaler cannot measure the load: containers without requests, no metrics API, or an unknown metric."""
    reason, problem, assessment = _failing(case, "ScalingActive")
    if reason in ("", "ScalingDisabled", "AmbiguousSelector", "InvalidSelector"):
        return None
    if request := _REQUEST.search(problem):
        return _without_request(case, assessment, *request.groups(""))
    advice = Fix(
        "See that metrics-server, or the adapter for other metrics, is installed, runs, and has this metric",
        (case.describe("hpa", case.name), get("apiservices"), kubectl("top", "pods", n=case.namespace)),
    )
    down = (s for s in case.evidence.list(API_SERVICES) if has_condition(s, "Available", "False"))
    suspect = next((ObjectRef.of(s) for s in down if f".{s['spec'].get('group')})" in problem), None)
    if "unable to handle the request" in problem:
        suspect = suspect or component_down(case.evidence, "metrics-server")
    elif "pods might be unready" in problem or "no pods returned" in problem:
        suspect = case.ref_to(*target_of(case.obj))
    sentence = f"autoscaler {case.name} does not scale {_scaled(case)}: {problem}"
    return assessment.finding(sentence, advice, suspect=suspect)


def _without_request(case: Case, assessment: Assessment, resource: str, container: str) -> Hypothesis | None:
    target = _target(case)
    where = f"{f'container {container}' if container else 'a container'} of {_scaled(case)}"
    own = [c["name"] for c in field_at(target, "spec", "template", "spec").get("containers") or ()]
    amount = {resource: {"cpu": "100m", "memory": "128Mi"}.get(resource, "1")}
    change = [set_resources(target, container, requests=amount)] if target and container in ("", *own) else []
    advice = Fix(
        f"Give {where} a request for {resource}: the autoscaler measures the use in percent of it",
        (kubectl("top", "pods", n=case.namespace, containers=True), *change),
    )
    sentence = f"autoscaler {case.name} cannot measure the load: {where} requests no {resource}"
    return assessment.finding(sentence, advice, [case, target])


@cause("Two autoscalers scale the same pods", "upkeep", needs=("horizontalpodautoscalers",))
def autoscalers_conflict(case: Case) -> Hypothesis | None:
    """Two HorizontalPodAutoscalers have the same pods."""
    if case.kind != HPA:
        return None
    same = [a for a in case.listed(AUTOSCALERS) if target_of(a) == target_of(case.obj)]
    reason, message, assessment = _failing(case, "ScalingActive")
    is_ambiguous = reason == "AmbiguousSelector"
    if len(same) < 2 and is_ambiguous:
        advice = Fix("Keep one autoscaler for these pods, or give each workload labels of its own", (case.show("hpa"),))
        # The controller writes them as "{web shop}", or "shop/web".
        named = {a or b for a, b in re.findall(r"\{(\S+) \S+\}|/([\w.-]+)", message.partition("HPAs:")[2])}
        both = " and ".join(sorted({case.name, *named}))
        return assessment.finding(f"autoscalers {both} find the same pods, so neither scales", advice)
    if len(same) < 2:
        return None
    both, newest = " and ".join(map(name_of, same)), max(same, key=lambda a: (created_at(a), name_of(a)))
    assessment = assessment if is_ambiguous else Assessment()
    assessment.proves(f"{both} have the same target", f"{case.label} spec.scaleTargetRef")
    advice = Fix(
        f"Keep the one that is meant, with the metrics of both if needed, and delete the other. {name_of(newest)} is the newer one",
        (case.show("hpa", *map(name_of, same), o="yaml"), Delete(ObjectRef.of(newest))),
    )
    effect = "so neither does" if is_ambiguous else "and each undoes what the other does"
    return assessment.finding(f"autoscalers {both} both scale {_scaled(case)}, {effect}", advice, [newest, *same])


@cause(
    "Another writer overwrites the autoscaler's replica count",
    "upkeep",
    needs=("horizontalpodautoscalers", "deployments", "events"),
)
def replicas_overwritten(case: Case) -> Hypothesis | None:
    """A person or a GitOps tool sets the number of pods that an autoscaler decides, so that both change it again and again."""
    if (target := _target(case)) is None:
        return None
    own = {n for e in case.events_of(case.obj, "SuccessfulRescale") for n in re.findall(r"New size: (\d+)", e.message)}
    pattern = re.compile(r"replica set (\S+) (?:from \d+ )?to (\d+)")
    steps = [m for e in case.events_of(target) for m in pattern.findall(e.message) * min(e.count, 99)]
    size, times = next(iter(Counter(n for _, n in steps if n not in own).most_common()), ("", 0))
    # The steps of a rollout concern two ReplicaSets.
    if not own or times < 2 or len({name for name, _ in steps}) != 1:
        return None
    label, owner = label_of(target), owner_of_object(target)
    advice = Fix(
        f"Leave out `replicas` in the manifest of {label}, and let a GitOps tool ignore differences in this field",
        (case.show(ObjectRef.of(target).argument, o="yaml", show_managed_fields=True),),
        "apply a manifest without the field only when the autoscaler has written it, or the number falls to 1 for a moment",
    )
    sentence = (
        f"{owner.name if owner else 'somebody'} sets {label} to {size} pods again and again, "
        f"and autoscaler {case.name} to {', '.join(sorted(own, key=int))}"
    )
    assessment = Assessment(case, target).suggests(f"it was set to {size} pods {times} times", f"events on {label}")
    return assessment.finding(sentence, advice)


@cause("Scaled below the cluster's member count", "run", needs=("pods", "configmaps", "events"))
def scaled_below_members(case: Case) -> Hypothesis | None:
    """A group runs fewer members than it knows: it was scaled down, but its configuration or its data still counts the others."""
    if case.kind != "StatefulSet" or not case.desired or (case.status.get(AT_LEAST) and not case.was_read("pods")):
        return None
    assessment, end, known = Assessment(case, *case.unhealthy_pods), case.start + case.desired, 0
    for setting in case.settings:
        named = _ordinals(case, setting.value)
        # A row from the first member on: "db-15" alone is a version.
        if named == set(range(case.start, case.start + len(named))) and len(named) > max(case.desired, known):
            known = len(named)
            assessment.suggests(f"{setting.where} names {known} members, and replicas is {case.desired}", case.label)
    logs = (m for p in case.pods[:3] for m in messages_of(case.evidence, p.pod, p.container or p.containers[0]["name"]))
    missed = [m for m in logs if m.kind in (*UNREACHABLE, "no-leader", "full", "not-a-member")]
    members = max([known, *(n + 1 - case.start for m in missed for n in _ordinals(case, m.named("host")))])
    # A group that misses nothing may be meant so.
    if members <= case.desired or not (case.unhealthy_pods or missed):
        return None
    for message in missed[:1]:
        assessment.suggests(f"its log says: {message.text[:250]}", f"log of {case.label}", message.since)
    needed = members_needed(case.application.workloads[0], members) if case.application else 0
    lacks = f", and a {quorum_word(needed, members)} of {needed} is needed" if case.desired < needed else ""
    sentence = f"{case.label} was scaled to {case.desired}, but its group has {members} members{lacks}"
    return assessment.finding(sentence, _scale_back(case, range(end, case.start + members)))


def _ordinals(case: Case, text: str) -> set[int]:
    """Return the members that a text names: db-2, or a row such as db-{0...3}."""
    found = re.findall(rf"(?<![\w.-]){re.escape(case.name)}-\{{?(\d+)(?:\.\.\.(\d\d?)\}})?(?![\w-])", text)
    return {n for first, last in found for n in range(int(first), int(last or first) + 1)}


def _scale_back(case: Case, missing: range) -> Fix:
    """Empty members can be a majority, and would agree on having no data."""
    templates, members = case.spec.get("volumeClaimTemplates") or (), case.desired + len(missing)
    gone = [c for t in templates for n in missing[:64] if not case.claim_named(c := f"{name_of(t)}-{case.name}-{n}")]
    do = f"Scale it back to {members}. To make the group smaller, remove members with the tool of the software first"
    if gone:
        do = (
            f"Scale it back to {members} only if {some(gone, 3)} still exist: empty members could found a group without the "
            "data. Else save the data of the members that are left, and restore the group from it as its software describes"
        )
    back = scale(case.ref, members)
    steps = (case.show("pvc"), Manual(effects=(back,))) if gone else (back,)
    return Fix(do, steps, "delete no claim of a member")


_OFF = lazy_regex(r"(?i)(\w{5})\w* (?:is|are) (?:currently )?(?:disabled|switched off|turned off|not enabled)")


@cause("A required feature is disabled by a setting", "run", needs=("pods", "configmaps"))
def switched_off(case: Case) -> Hypothesis | None:
    """A server keeps logging that something is disabled, and exactly one of its settings that are off has that name."""
    off = [s for s in case.settings if s.value.lower() in ("false", "off", "no")] if case.in_stage("ready") else []
    for pod in case.in_stage("ready")[:2] if off else ():
        # Less than three times it is what programs say of themselves when they start.
        matches = [
            m for c in pod.containers for line in case.log_of(pod, c["name"])[-24:] if (m := _OFF.search(line.text))
        ]
        found = [s for s in off if sum(m[1].lower() in s.key.lower() for m in matches) >= 3]
        if len(found) == 1:
            setting, line = found[0], matches[-1].string[:300]
            assessment = Assessment(setting.holder, case, pod).suggests(line, f"log of {pod.label}")
            sentence = (
                f"{pod.name} refuses what {setting.key} switches off ({setting.where} is {setting.value}): {line}"
            )
            return assessment.finding(
                sentence,
                Fix(
                    f"If that is wanted, switch {setting.key} on",
                    proposals=(ProposedStep("restart", "Then restart its pods"),),
                ),
            )
    return None


@cause("A required workload is scaled to 0", "requests", "origin", needs=("services", "pods", "endpointslices"))
def called_workload_at_zero(case: Case) -> Hypothesis | None:
    """The workload behind a Service is scaled to 0 while others still call it, so their connections are refused."""
    if case.kind not in WORKLOADS or case.kind == "Job" or case.desired or is_terminating(case.obj):
        return None
    services = [s for s in case.services if not case.ready_behind(s)]
    if case.services and not services:
        return None
    running = [w for w in workloads(case.evidence, case.namespace) if desired_pods(w)]
    complaints = [c for s in services for c in complaining_callers(case.evidence, s)]
    assessment = Assessment(case, *services[:1])
    for _, complaint in complaints[:1]:
        assessment.suggests(complaint)
    # Many DaemonSets are meant for other systems, and an autoscaler starts a workload when it is needed.
    # Callers do without a server to which they send datagrams, such as traces.
    is_optional = any(port.get("protocol") == "UDP" for s in services for port in s["spec"].get("ports") or ())
    if not complaints and (case.kind == "DaemonSet" or is_optional or _is_scaled_on_demand(case)):
        return None
    callers = [*{name_of(w): None for w, _ in complaints}, *_callers(case, services)]
    stops = [(before, at) for before, after, at in scalings(case) if not after]
    for before, at in stops[-1:]:
        assessment.suggests(f"it was scaled from {before} to 0", f"events on {case.label}", at)
    state = "has no pods, as no node fits its nodeSelector and tolerations"
    sentence = f"{case.label} {state if case.kind == 'DaemonSet' else 'is scaled to 0'}, so "
    sentence += f"Service {name_of(services[0])} has no endpoint" if services else "nobody does its work"
    if callers := list(dict.fromkeys(callers)):
        sentence += f", and {some(callers, 3)} {verb(callers, 'calls')} it"
        assessment.suggests(f"{some(callers, 3)} still {verb(callers, 'calls')} it", label_of(services[0]))
    # Nobody can complain about a worker without a Service.
    logged = (c.message for w in running for c in complaints_of(case.evidence, w))
    misses = (m.kind in UNREACHABLE and not ASIDE.search(m.text) for m in logged)
    is_missed = callers or (stops and (not services or case.is_asked_for or any(misses)))
    advice = _start_again(case, max(stops, default=(1, 0))[0])
    title = "" if callers else "A workload is scaled to 0"
    return assessment.finding(sentence, advice, title=title, severity="problem" if is_missed else "notice")


def _callers(case: Case, services: list[Obj]) -> Iterator[str]:
    """Yield the workloads that run, will run or have failed, and the Ingresses, which name one of the Services."""
    for service in services:
        for caller, _ in case.callers_of(service):
            is_scheduled = caller["kind"] == "CronJob" and not caller["spec"].get("suspend")
            if (
                is_scheduled
                or (caller["kind"] != "CronJob" and desired_pods(caller))
                or has_condition(caller, "Failed")
            ):
                yield name_of(caller)
        ingresses = case.listed("ingresses.networking.k8s.io")
        yield from (label_of(i) for i in ingresses if name_of(service) in backend_names(i["spec"]))


def _is_scaled_on_demand(case: Case) -> bool:
    objects = (obj for resource in custom_resources(case.evidence) for obj in case.listed(resource))
    return any(field_at(obj, "spec", "scaleTargetRef").get("name") == case.name for obj in objects)


def _start_again(case: Case, replicas: int) -> Fix:
    if case.kind == "DaemonSet":
        return Fix("Label the nodes on which it is to run, or correct its selector", (get("nodes", show_labels=True),))
    remedy = Remedy("scale", case.label, (("to", replicas),))
    return Fix("Scale it up again, unless it was stopped on purpose", (scale(case.ref, replicas),), remedies=(remedy,))
