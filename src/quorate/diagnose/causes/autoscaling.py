"""Causes in the number of replicas."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace

from quorate.diagnose.advice.settings import set_value
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.api_servers import service_of_group
from quorate.diagnose.cluster.autoscaling import (
    AUTOSCALERS,
    failing,
    made_by_keda,
    target_object,
    target_of,
    target_subject,
)
from quorate.diagnose.graph import backend_names
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.logs.refusals import full_broker
from quorate.diagnose.network.complaints import complaining_callers
from quorate.diagnose.network.names import is_unserved
from quorate.diagnose.network.settings import Setting, pod_spec
from quorate.diagnose.nodes.scheduling import selector_text
from quorate.diagnose.selection import labels_of_pods
from quorate.diagnose.workload import ROLLED_OUT, desired_pods
from quorate.kube import Obj
from quorate.kube.objects import (
    WORKLOADS,
    annotations_of,
    containers_in,
    created_at,
    field_at,
    has_condition,
    label_of,
    name_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import condition, is_terminating
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import describe, get, grep, kubectl, placeholder
from quorate.model.components import component_down
from quorate.model.events import transition_at
from quorate.model.external_owners import LAST_APPLIED, owner_of_object, spec_writes
from quorate.model.fix import (
    ALL_CONTAINERS,
    Delete,
    Fix,
    ObjectRef,
    Patch,
    Remedy,
    patch_pod_spec,
    patch_template,
    restart,
    scale,
)
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import may_say, messages_of
from quorate.model.pod_state import PodState
from quorate.model.replication import members_needed, quorum_word
from quorate.model.unknown_fields import AT_LEAST
from quorate.model.wording import plural, verb

EXHAUSTED = ("too-many-connections", "pool-empty", "too-many-requests", "full", "locked", "deadlock")
"""What pods log whose load comes from a server that has nothing left for them."""
TOLERANCE = 1.1
"""An autoscaler acts only if the load differs from its target by more than a tenth (--horizontal-pod-autoscaler-tolerance)."""


@cause("An autoscaler is at its maximum replicas", "upkeep", "mechanism", needs=("horizontalpodautoscalers",))
def autoscaler_at_maximum(case: Case) -> Hypothesis | None:
    """An autoscaler has reached its maximum, and the load is still above its target."""
    max_ = int(case.spec.get("maxReplicas") or 0)
    if case.kind != "HorizontalPodAutoscaler" or not max_ or int(case.status.get("currentReplicas") or 0) < max_:
        return None
    loads = [
        load
        for m in case.spec.get("metrics") or ()
        if (load := _load(m, case.status.get("currentMetrics") or ())) is not None
    ]
    metric, share = max(loads, key=lambda load: load[1], default=("", 0.0))
    if share <= TOLERANCE:
        return None
    target = target_object(case)
    if target is not None and logged(case.other(target), *EXHAUSTED) is not None:
        return None  # More pods would take still more of what a server lacks.
    needed = -int(-max_ * share // 1)
    kind, name = target_of(case.obj)
    assessment = Assessment().suggests(
        f"{metric} is at {share:.0%} of its target, with {max_} of at most {max_} pods",
        f"{case.label} status.currentMetrics",
    )
    limited = condition(case.obj, "ScalingLimited")
    if limited is not None and limited.get("status") == "True":
        since = transition_at(limited)
        assessment.suggests(str(limited.get("message")), f"{case.label} condition ScalingLimited", since)
    advice = Fix(
        f"By its load {name} needs {needed} pods. Allow them if the nodes have room and what it calls can serve them; or find out why each request costs so much",
        (Patch(case.ref, {"spec": {"maxReplicas": needed}}),),
        "more pods open more connections to its database",
    )
    sentence = f"autoscaler {case.name} has {kind.lower()} {name} at its maximum of {max_} pods, and {metric} is still at {share:.0%} of the target"
    return assessment.finding(sentence, advice, [case, f"{kind}/{name}"])


def _load(metric: Obj, current: Iterable[Obj]) -> tuple[str, float] | None:
    """Return the name of a metric and its value as a share of its target; None if it is not known."""
    kind = str(metric.get("type"))
    field = kind[:1].lower() + kind[1:]
    spec = metric.get(field) or {}
    name = str(spec.get("name") or (spec.get("metric") or {}).get("name") or "")
    target = spec.get("target") or {}
    for found in current:
        status = found.get(field) or {}
        if name == (status.get("name") or (status.get("metric") or {}).get("name")):
            value = status.get("current") or {}
            for unit in ("averageUtilization", "averageValue", "value"):
                if target.get(unit) is not None and value.get(unit) is not None:
                    return name, float(parse(str(value[unit])) / parse(str(target[unit])))
    return None


@cause(
    "An autoscaler cannot scale its target", "upkeep", needs=("horizontalpodautoscalers", "deployments", "statefulsets")
)
def autoscaler_target_wrong(case: Case) -> Hypothesis | None:
    """An autoscaler cannot scale its target: it does not exist, has no replicas to scale, or stands at 0."""
    if case.kind != "HorizontalPodAutoscaler":
        return None
    kind, name = target_of(case.obj)
    target, unable = target_object(case), failing(case, "AbleToScale", "FailedGetScale")
    resource = WORKLOADS.get(kind, "")
    is_absent = target is None and bool(resource) and case.was_read(resource)
    if is_absent or unable is not None:
        return _unreachable(case, kind, name, is_absent, unable[1] if unable is not None else "")
    disabled = failing(case, "ScalingActive", "ScalingDisabled")
    if disabled is None or made_by_keda(case.obj) or (target is not None and target["spec"].get("replicas")):
        return None
    replicas = int(case.spec.get("minReplicas") or 1)
    assessment = Assessment().suggests(disabled[1], f"{case.label} condition ScalingActive", disabled[2])
    if target is not None:
        assessment.notes(f"{kind.lower()} {name} has replicas: 0", f"{kind}/{name} spec.replicas")
    advice = Fix(
        "If it was not meant to stand still, start it again: the autoscaler then takes over",
        (scale(case.ref_to(kind, name), replicas),),
    )
    sentence = f"{kind.lower()} {name} was scaled to 0, and autoscaler {case.name} does not scale what stands at 0"
    return assessment.finding(sentence, advice, [case, f"{kind}/{name}"])


def _unreachable(case: Case, kind: str, name: str, is_absent: bool, message: str) -> Hypothesis | None:
    assessment = Assessment()
    if message:
        assessment.proves(message, f"{case.label} condition AbleToScale")
    if is_absent:
        assessment.proves(f"there is no {kind.lower()} {name} in {case.namespace}", f"{case.label} spec.scaleTargetRef")
    here = [(k, name_of(o)) for k in ("Deployment", "StatefulSet") for o in case.listed(WORKLOADS[k])]
    of_name = [k for k, n in here if n == name]
    similar = nearest(name, (n for _, n in here), 1)
    found = (of_name[0], name) if of_name else next((h for h in here if similar and h[1] == similar[0]), None)
    if found is None:
        advice = Fix(
            f"Create {kind.lower()} {name}, or delete the autoscaler if its target is gone for good",
            (case.show("deployments,statefulsets"), case.describe("hpa", case.name)),
        )
    else:
        ref = {"apiVersion": "apps/v1", "kind": found[0], "name": found[1]}
        advice = Fix(
            f"Let it scale {found[0].lower()} {found[1]}, if that is meant",
            (Patch(case.ref, {"spec": {"scaleTargetRef": ref}}),),
        )
    problem = "which does not exist" if is_absent or "not found" in message else "whose scale it cannot read"
    sentence = f"autoscaler {case.name} scales {kind.lower()} {name}, {problem}"
    return assessment.finding(sentence, advice, [case, f"{kind}/{name}"])


_REQUEST = lazy_regex(r"missing request for ([\w./-]+)(?: (?:in|on) container (\S+) (?:of Pod|in pod) (\S+))?")
_GROUP = lazy_regex(r"\b((?:custom\.|external\.)?metrics\.k8s\.io)|from (resource|custom|external) metrics API")
_UNKNOWN = lazy_regex(r"could not find the metric (\S+)|unable to get (?:external |pods |object )?metric (\S+?):? ")
_GROUPS = {"resource": "metrics.k8s.io", "custom": "custom.metrics.k8s.io", "external": "external.metrics.k8s.io"}
SERVED_BY = {
    "metrics.k8s.io": "metrics-server",
    "custom.metrics.k8s.io": "an adapter, such as prometheus-adapter",
    "external.metrics.k8s.io": "an adapter, such as KEDA's metrics server",
}
_OF_PODS = lazy_regex(r"-[a-z0-9]{8,10}-[a-z0-9]{5}$|-\d+$")
"""What the names of the pods of a Deployment or StatefulSet have behind its own."""
PROXIES = {
    "linkerd-proxy": "config.linkerd.io/proxy-cpu-request",
    "istio-proxy": "sidecar.istio.io/proxyCPU",
    "daprd": "dapr.io/sidecar-cpu-request",
    "vault-agent": "vault.hashicorp.com/agent-requests-cpu",
}
"""Containers that a webhook injects, and the annotations of pods that set the CPU that they request."""
FIRST_REQUEST = {"cpu": "100m", "memory": "128Mi"}


@cause("An autoscaler cannot get metrics", "upkeep", "mechanism", needs=("horizontalpodautoscalers", "apiservices"))
def autoscaler_without_metrics(case: Case) -> Hypothesis | None:
    """An autoscaler cannot measure the load: containers without requests, no metrics API, or an unknown metric."""
    found = failing(case, "ScalingActive")
    if found is None or found[0] in ("ScalingDisabled", "AmbiguousSelector", "InvalidSelector"):
        return None
    reason, message, since = found
    assessment = Assessment().proves(message, f"{case.label} condition ScalingActive: {reason}", since)
    target = " ".join(target_of(case.obj)).strip().lower() or "its target"
    if request := _REQUEST.search(message):
        return _without_request(case, assessment, request)
    group_found = _GROUP.search(message)
    group = "" if group_found is None else group_found[1] or _GROUPS[group_found[2]]
    service = service_of_group(case.evidence, group) if group else None
    by: ObjectRef | None = None
    unknown = _UNKNOWN.search(message)
    metric = next((m for m in unknown.groups() if m), "").strip("\"'") if unknown else ""
    lacks_api = "could not find the requested resource" in message or f"no custom metrics API ({group})" in message
    if service is not None and not service.is_available:
        assessment.suggests(
            f"{service.name} is not available: {service.message}", f"APIService/{service.name}", service.since
        )
        problem, by = f"{group} does not answer", ObjectRef("APIService", "", service.name)
        advice = Fix(f"Bring the server of {group} back", (describe("apiservice", service.name),))
    elif service is None and "unable to handle the request" in message:
        problem, by = f"{group or 'the metrics API'} does not answer", component_down(case.evidence, "metrics-server")
        advice = Fix("Bring its server back", (get("apiservices"), get("pods", A=True) | grep("metrics")))
    elif service is None and group and (lacks_api or case.evidence.was_read("apiservices.apiregistration.k8s.io")):
        assessment.notes(f"no APIService serves {group}", "APIServices")
        problem = f"nothing in the cluster serves {group}"
        advice = Fix(f"Install {SERVED_BY[group]}", (get(raw=f"/apis/{group}"), get("apiservices")))
    elif "pods might be unready" in message or "no pods returned" in message:
        problem, by = f"no pod of {target} is ready", target_subject(case)
        advice = Fix(f"Get the pods of {target} ready: an autoscaler does not measure the others", (case.show("pods"),))
    elif metric:
        problem = f"there is no metric {metric}"
        advice = Fix(
            "Correct the name of the metric, or let its adapter provide it",
            (get(raw=f"/apis/{group or 'custom.metrics.k8s.io'}/v1beta1"), case.describe("hpa", case.name)),
        )
    else:
        problem = message
        advice = Fix(
            "See whether metrics-server answers (kubectl top), and whether each container of the pods has a request for what is measured",
            (case.describe("hpa", case.name), kubectl("top", "pods", n=case.namespace)),
        )
    sentence = f"autoscaler {case.name} does not scale {target}: {problem}"
    return assessment.finding(sentence, advice, suspect=by)


def _without_request(case: Case, assessment: Assessment, request: re.Match[str]) -> Hypothesis | None:
    kind, name = target_of(case.obj)
    resource, container, pod = request[1], request[2] or "", (request[3] or "").rpartition("/")[2]
    kind, name = kind or "Deployment", name or _OF_PODS.sub("", pod) or "<name>"
    amount, namespace = FIRST_REQUEST.get(resource, "1"), (request[3] or "").rpartition("/")[0] or case.namespace
    target = ObjectRef(kind, namespace, placeholder("name") if name == "<name>" else name)
    where = f"container {container} of {kind.lower()} {name}" if container else f"a container of {kind.lower()} {name}"
    summary = f"Give {where} a request for {resource}: the autoscaler measures the use in percent of it. Begin with what it uses on average. "
    change = patch_pod_spec(
        target, containers=[{"name": container or ALL_CONTAINERS, "resources": {"requests": {resource: amount}}}]
    )
    if resource == "cpu" and (annotation := PROXIES.get(container)) is not None:
        # The webhook that injects it would overwrite its resources.
        summary += f"It is injected, so its pods say it by the annotation {annotation}"
        change = patch_template(target, {"metadata": {"annotations": {annotation: amount}}})
    else:
        summary += "If the container is injected, set it where it is injected, or scale by a ContainerResource metric of the main container"
    commands = (kubectl("top", "pods", n=namespace, containers=True), change)
    advice = Fix(summary, commands, "this replaces its pods one after the other")
    sentence = f"autoscaler {case.name} cannot measure the load: {where} requests no {resource}"
    return assessment.finding(sentence, advice, [case, f"{kind}/{name}"])


VERTICAL = "verticalpodautoscalers.autoscaling.k8s.io"
_NAMED = lazy_regex(r"controlled by multiple HPAs: \[([^\]]+)\]")
_KEY = lazy_regex(r"\{(\S+) [^\s}]+\}|[^\s/{}]+/([^\s/{}]+)")
"""One of them in that message: "{web shop}", or "shop/web"."""


@cause(
    "Two autoscalers scale the same pods",
    "upkeep",
    needs=("horizontalpodautoscalers", "verticalpodautoscalers.autoscaling.k8s.io"),
)
def autoscalers_conflict(case: Case) -> Hypothesis | None:
    """Two autoscalers have the same pods: two HorizontalPodAutoscalers, or one and a VerticalPodAutoscaler on the same resource."""
    if case.kind != "HorizontalPodAutoscaler":
        return None
    kind, name = target_of(case.obj)
    same = [a for a in case.listed(AUTOSCALERS) if a is not case.obj and target_of(a) == (kind, name)]
    ambiguous = failing(case, "ScalingActive", "AmbiguousSelector")
    named = _NAMED.search(ambiguous[1]) if ambiguous is not None else None
    others = [name_of(a) for a in same]
    names = [go or path for go, path in _KEY.findall(named[1] if named else "")]
    others += [n for n in names if n not in (*others, case.name)]
    if not others:
        return _vertical(case, kind, name)
    assessment = Assessment()
    if same:
        assessment.proves(
            f"{others[0]} has the same target, {kind.lower()} {name}",
            f"HorizontalPodAutoscaler/{others[0]} spec.scaleTargetRef",
        )
    if ambiguous is not None:
        assessment.proves(ambiguous[1], f"{case.label} condition ScalingActive", ambiguous[2])
    pair = sorted((case.name, *others))
    if not same:
        advice = Fix(
            "Their targets are different, but the selector of one also matches the pods of the other: give each workload a label of its own "
            "in its selector and template. A selector cannot be changed: the workload has to be created again",
            (case.show("hpa", *pair), case.show("deployments", o="wide")),
        )
        sentence = f"autoscalers {' and '.join(pair)} find the same pods, so neither scales"
        return assessment.finding(sentence, advice, [f"HorizontalPodAutoscaler/{n}" for n in pair])
    newest = max((case.obj, *same), key=lambda a: (created_at(a), name_of(a)))
    extra = name_of(newest)
    advice = Fix(
        f"Keep the one that is meant, with the metrics and limits of both if they are needed, and delete the other. {extra} is the newer one",
        (case.show("hpa", *pair, o="yaml"), Delete(case.ref_to("HorizontalPodAutoscaler", extra))),
        "without any autoscaler the number of pods stays as it is",
    )
    effect = "so neither does" if ambiguous is not None else "and each undoes what the other does"
    sentence = f"autoscalers {' and '.join(pair)} both scale {kind.lower()} {name}, {effect}"
    return assessment.finding(sentence, advice, [f"HorizontalPodAutoscaler/{n}" for n in (extra, *pair)])


def _vertical(case: Case, kind: str, name: str) -> Hypothesis | None:
    """Find a VerticalPodAutoscaler that changes the requests by which this one measures the load."""
    by = {(m.get("resource") or {}).get("name") for m in case.spec.get("metrics") or () if m.get("type") == "Resource"}
    for vertical in case.listed(VERTICAL):
        spec: Obj = vertical["spec"]
        ref = spec.get("targetRef") or {}
        policies = (spec.get("resourcePolicy") or {}).get("containerPolicies") or [{}]
        controlled = {
            r for p in policies if p.get("mode") != "Off" for r in p.get("controlledResources") or ("cpu", "memory")
        }
        if (
            (ref.get("kind"), ref.get("name")) != (kind, name)
            or (spec.get("updatePolicy") or {}).get("updateMode") == "Off"
            or not by & controlled
        ):
            continue
        other, shared = name_of(vertical), " and ".join(sorted(map(str, by & controlled)))
        assessment = Assessment().proves(
            f"it changes the requests for {shared}, by which {case.name} measures the load",
            f"VerticalPodAutoscaler/{other} spec",
        )
        advice = Fix(
            f"Let {other} only recommend, or let {case.name} scale by another metric",
            (Patch(ObjectRef.of(vertical), {"spec": {"updatePolicy": {"updateMode": "Off"}}}),),
        )
        sentence = f"autoscalers {case.name} (number of pods) and {other} (their size) both react to {shared} of {kind.lower()} {name}"
        return assessment.finding(sentence, advice, [case, f"VerticalPodAutoscaler/{other}"])
    return None


_SCALED = lazy_regex(r"Scaled (up|down) replica set (\S+) (?:from \d+ )?to (\d+)")
_SIZE = lazy_regex(r"New size: (\d+)")
OFTEN = 2


@cause(
    "Another writer overwrites the autoscaler's replica count",
    "upkeep",
    needs=("horizontalpodautoscalers", "deployments", "events"),
)
def replicas_overwritten(case: Case) -> Hypothesis | None:
    """A person or a GitOps tool sets the number of pods that an autoscaler decides, so that both change it again and again."""
    target = target_object(case) if case.kind == "HorizontalPodAutoscaler" else None
    if target is None:
        return None
    own = {int(m[1]) for e in case.events_of(case.obj, "SuccessfulRescale") if (m := _SIZE.search(e.message))}
    sizes: Counter[int] = Counter()
    replica_sets, since = set(), None
    for event in case.events_of(target, "ScalingReplicaSet"):
        if match := _SCALED.search(event.message):
            replica_sets.add(match[2])
            if int(match[3]) not in own:
                sizes[int(match[3])] += event.count
                since = min(since or event.first, event.first)
    size, times = sizes.most_common(1)[0] if sizes else (0, 0)
    # The steps of a rollout concern two ReplicaSets.
    if not own or times < OFTEN or len(replica_sets) != 1:
        return None
    label = label_of(target)
    wanted = ", ".join(map(str, sorted(own)))
    assessment = Assessment().suggests(
        f"it was set to {size} pods {times} times, and the autoscaler wants {wanted}", f"events on {label}", since
    )
    owner = owner_of_object(target)
    writers = [w.manager for w in spec_writes(target) if "replicas" in w.fields and w.subresource != "scale"]
    applied = _applied_replicas(target)
    writer = (
        owner.name
        if owner is not None
        else writers[0]
        if writers
        else "whoever applies its manifest"
        if applied is not None
        else "somebody"
    )
    if owner is not None:
        assessment.notes(f"{owner.name} owns it", owner.where)
    if applied is not None:
        assessment.notes(f"its manifest has replicas: {applied}", f"{label} metadata.annotations")
    advice = Fix(
        f"Leave out `replicas` in the manifest of {label} that {writer} applies: then the autoscaler alone decides it. Of a GitOps tool also "
        "ignore differences in this field",
        (case.show(f"{target['kind'].lower()}/{name_of(target)}", o="yaml", show_managed_fields=True),),
        "apply a manifest without the field only when the autoscaler has written it, or the number falls to 1 for a moment",
    )
    sentence = f"{writer} sets {label} to {size} pods again and again, and autoscaler {case.name} to {wanted}"
    return assessment.finding(sentence, advice, [case, label])


def _applied_replicas(target: Obj) -> int | None:
    text = annotations_of(target).get(LAST_APPLIED)
    try:
        replicas = spec_of(json.loads(text)).get("replicas") if isinstance(text, str) else None
    except ValueError:
        return None
    return int(replicas) if replicas is not None else None


ORDINALS = r"(?<![\w.-]){name}-(?:(\d+)|\{{(\d+)\.\.\.(\d+)\}})(?![\w-])"
"""db-2, or db-{0...3} as MinIO writes a row of them."""
MISSED = ("no-leader", "unresolved", "refused", "full", "not-a-member")


@cause("Scaled below the cluster's member count", "run", needs=("pods", "configmaps", "events"))
def scaled_below_members(case: Case) -> Hypothesis | None:
    """A group runs fewer members than it knows: it was scaled down, but its configuration or its data still counts the others."""
    if case.kind != "StatefulSet" or not case.desired:
        return None
    if case.status.get(AT_LEAST) and not case.was_read("pods"):
        return None  # The others may only have been left out.
    name = re.compile(ORDINALS.format(name=re.escape(case.name)))
    known, place = _named(case, name)
    end = case.start + case.desired
    complaints = [
        (pod, m)
        for pod in case.pods[:3]
        for m in messages_of(case.evidence, pod.pod, pod.container or pod.containers[0]["name"])
        if m.kind in MISSED
    ]
    missed = next(((p, m) for p, m in complaints if max(_ordinals(name, m.named("host")), default=0) >= end), None)
    beyond = {o for o in known if o >= end}
    if missed is not None:
        beyond |= _ordinals(name, missed[1].named("host"))
    # A group that has its majority, or that nobody misses anything in, may be meant so.
    if not beyond or not (case.unhealthy_pods or missed is not None or complaints):
        return None
    members = max(beyond) + 1 - case.start
    assessment = Assessment()
    if known & beyond:
        assessment.suggests(
            f"{place} names {len(known)} members, and replicas is {case.desired}", f"{case.label} spec.replicas"
        )
    if missed is not None or complaints:
        pod, message = missed or complaints[0]
        assessment.suggests(f"{pod.name} says: {message.text[:250]}", f"log of {pod.label}", message.since)
    for event in case.events_of(case.obj, "SuccessfulDelete")[-1:]:
        assessment.notes(f"{event.reason}: {event.message}", f"event on {case.label}", event.last)
    needed = members_needed(case.application.workloads[0], members) if case.application else 0
    lacks = f", and a {quorum_word(needed, members)} of {needed} is needed" if case.desired < needed else ""
    sentence = f"{case.label} was scaled to {case.desired}, but its group has {members} members{lacks}"
    templates = [name_of(t) for t in case.spec.get("volumeClaimTemplates") or ()]
    claims = [f"{t}-{case.name}-{o}" for t in templates for o in sorted(beyond)]
    were_read = case.was_read("persistentvolumeclaims")
    gone = [c for c in claims if were_read and case.claim_named(c) is None]
    smaller = (
        "To make the group smaller, remove members from it first, one after the other, with the tool of the software, and correct its "
        "configuration"
    )
    if gone:
        # Empty members can be a majority: they would agree on having no data.
        advice = Fix(
            f"Do not scale it back: the claims of the missing members are gone ({', '.join(gone[:3])}), so they would start empty, and "
            "could found a group without the data. Save the data of the members that are left first. Then restore the group from "
            "these, or from a backup, as its software describes",
            (case.show("pvc"),),
            "delete no claim of a member",
        )
    else:
        data = "" if not claims else ", which still have their data" if were_read else ", if their claims still exist"
        advice = Fix(
            f"Scale it back to {members}, so that the missing members return{data}. {smaller}",
            (scale(case.ref, members),) if were_read or not claims else (case.show("pvc"),),
            "delete no claim of a member",
        )
    return assessment.finding(sentence, advice, [case, *case.unhealthy_pods])


def _named(case: Case, name: re.Pattern[str]) -> tuple[set[int], str]:
    """Return the ordinals in the setting that names the most members of the set, and where it is."""
    found = [(_ordinals(name, s.value), s.where) for s in case.settings]
    # A row from the first member on: "db-15" alone is a version.
    rows = [f for f in found if len(f[0]) > 1 and f[0] == set(range(case.start, case.start + len(f[0])))]
    return max(rows, key=lambda f: len(f[0]), default=(set(), ""))


def _ordinals(name: re.Pattern[str], text: str) -> set[int]:
    out: set[int] = set()
    for one, first, last in name.findall(text):
        out |= {int(one)} if one else set(range(int(first), min(int(last), int(first) + 64) + 1))
    return out


_OFF = lazy_regex(
    r"(?P<what>(?:\S+ ){1,6}?)(?:is|are|was|were|has been|have been) (?:currently )?(?:disabled|switched off|turned off|deactivated|not enabled)\b",
    re.I,
)
_WORDS = lazy_regex(r"[A-Z]?[a-z]{4,}|[A-Z]{4,}")
_SAYS_NOTHING = frozenset(
    (
        "enable",
        "enabled",
        "disable",
        "disabled",
        "feature",
        "features",
        "flag",
        "flags",
        "toggle",
        "allow",
        "value",
        "service",
    )
)
_NO = ("false", "off", "no", "0", "disabled", "none")
_YES = ("true", "on", "yes", "1", "enabled")
_DISABLES = lazy_regex(r"disable|deny|block|skip", re.I)
TIMES = 3
"""Less often it is what programs say of themselves when they start."""
STILL = 12
LONG = 5
"""Shorter words stand in others by chance."""


@cause("A required feature is disabled by a setting", "run", needs=("pods", "configmaps"))
def switched_off(case: Case) -> Hypothesis | None:
    """A setting switches off what users or other services ask for: the server says so in its log, and the setting can be named."""
    for pod in case.in_stage("ready")[:2]:
        for container in pod.containers:
            if not may_say(case.evidence, pod.pod, container["name"], ("abled", "ed off", "deactivated")):
                continue
            finding = _assess(case, pod, container["name"], case.log_of(pod, container["name"]))
            if finding is not None:
                return finding
    return None


def _assess(case: Case, pod: PodState, container: str, lines: Sequence[LogLine]) -> Hypothesis | None:
    found = [(i, w, m["what"]) for i, w in enumerate(lines) if (m := _OFF.search(w.text))]
    times = Counter(_stems(what) for _, _, what in found)
    for i, line, what in reversed(found):
        setting = _setting(case, _stems(what)) if times[_stems(what)] >= TIMES and len(lines) - i <= 2 * STILL else None
        if setting is None:
            continue
        assessment = Assessment().suggests(
            f"its log says {times[_stems(what)]} times: {line.text[:300]}", f"log of {pod.label} ({container})", line.at
        )
        within = "" if setting.container or setting.key == setting.place else f"{setting.key} in "
        place = f"{within}{setting.where}"
        assessment.suggests(f"{place} is {setting.value}", setting.holder)
        advice = _advice(case, setting, place)
        sentence = f"{pod.name} refuses what {place} switches off ({setting.value}): {line.text[:300]}"
        return assessment.finding(sentence, advice, [setting.holder, case, pod])
    return None


def _advice(case: Case, setting: Setting, place: str) -> Fix:
    """Advise to switch it on, if that is wanted. In a file only the value is replaced."""
    old = setting.value.lower()
    new = _YES[_NO.index(old)] if old in _NO else _NO[_YES.index(old)]
    summary = f"If that is wanted, set {place} to {new}; otherwise its clients should not ask for it"
    if setting.container or setting.key == setting.place:
        return replace(set_value(case, setting, new), title=summary)
    name = setting.holder.partition("/")[2]
    text = str(field_at(case.config_map_named(name), "data").get(setting.place) or "")
    written = re.findall(
        rf"\b{re.escape(setting.key.rpartition('.')[2])}\b[\"']? ?[:=] ?{re.escape(setting.value)}\b", text
    )
    if len(written) != 1:
        return Fix(summary, (case.show("configmap", name, o="yaml"),))
    right = written[0][: -len(setting.value)] + new
    restarts = (restart(case.ref),) if case.kind in ROLLED_OUT else ()
    edit = Patch(case.ref_to("ConfigMap", name), (written[0], right), "text")
    return Fix(summary, (edit, *restarts), "its pods are replaced, one after the other")


def _stems(text: str) -> frozenset[str]:
    """Return the first letters of the words that name something: registration and registrations are one."""
    return frozenset(w.lower()[:6] for w in _WORDS.findall(text) if w.lower() not in _SAYS_NOTHING)


def _setting(case: Case, about: frozenset[str]) -> Setting | None:
    """Return the setting that is off and named as what the line is about; None if several are."""
    found = [
        s
        for s in case.settings
        if s.value.lower() in (_YES if _DISABLES.search(s.key) else _NO) and _is_about(s.key.rpartition(".")[2], about)
    ]
    return found[0] if len({(s.holder, s.key) for s in found}) == 1 else None


def _is_about(key: str, about: frozenset[str]) -> bool:
    """Whether a key has one of these words, also where no mark parts its words: ENABLEPOSTSEARCH."""
    return bool(_stems(key) & about) or any(len(stem) >= LONG and stem in key.lower() for stem in about)


_TO_ZERO = lazy_regex(r"\bto 0 from (\d+)|\bfrom (\d+) to 0\b")
_DOWN = lazy_regex(r"\bfrom (\d+) to 0$")
TRACING = lazy_regex(r"jaeger|zipkin|otel|telemetry|statsd", re.I)
"""Images of servers for traces and statistics."""
RELEASE = lazy_regex(r"colou?r|version|slot|track|variant", re.I)
"""Labels that tell releases of one application apart."""
SCALABLE = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")


@cause("A required workload is scaled to 0", "requests", needs=("services", "pods", "endpointslices"))
def called_workload_at_zero(case: Case) -> Hypothesis | None:
    """The workload behind a Service is scaled to 0 while others still call it, so their connections are refused."""
    if case.kind == "DaemonSet" and case.status.get("desiredNumberScheduled") == 0:
        return _on_no_node(case)
    if case.kind not in SCALABLE or case.desired or is_terminating(case.obj):
        return None
    if (broker := full_broker(case)) is not None:
        return _missed(case, broker)
    services = [s for s in case.services if not case.ready_behind(s)]
    if not services:
        return _stopped(case) if not case.services else None
    service = name_of(services[0])
    callers = {uid_of(w): w for s in services for w, _ in case.callers_of(s) if w is not case.obj and _needs_servers(w)}
    complaints = [c for s in services for _, c in complaining_callers(case.evidence, s)]
    if not callers:
        by_log = [found for s in services for found in complaining_callers(case.evidence, s)]
        callers, complaints = {uid_of(w): w for w, _ in by_log}, [c for _, c in by_log]
    routes = _routes_to(case, services)
    assessment = Assessment().notes(
        f"Service {service} has no endpoint, as only pods of {case.label} could be its own",
        f"{case.label} spec.replicas",
    )
    if callers:
        named = ", ".join(name_of(w) for w in list(callers.values())[:3])
        assessment.suggests(
            f"{plural(len(callers), 'workload')} still {verb(len(callers), 'calls')} it: {named}", f"Service/{service}"
        )
    for route in routes[:1]:
        assessment.suggests(f"{route} sends requests to it", route)
    for complaint in complaints[:1]:
        assessment.suggests(complaint)
    containers = containers_in(pod_spec(case.obj))
    if not complaints and any(TRACING.search(str(c.get("image"))) for c in containers):
        return None  # Applications do without their traces and statistics.
    scaler = _scaler(case)
    if scaler:
        assessment.contradicts(f"{scaler} scales it, and starts it when it is needed")
    sentence = f"{case.label} is scaled to 0, so Service {service} has no endpoint" + (
        f", and {named} {verb(len(callers), 'calls')} it"
        if callers
        else f", and {routes[0]} sends requests to it"
        if routes
        else ""
    )
    replicas = _earlier_replicas(case)
    how_many = "" if replicas else ", to as many replicas as it had"
    advice = _scale_up(
        case, f"Scale it up again{how_many}; if it was stopped on purpose, its callers must do without it"
    )
    objects = [case.label, f"Service/{service}"]
    if (successor := _successor(case, services[0])) is not None:
        label, key, value = successor
        sentence += f"; {label} runs, but has {key}={value}, which the Service does not select"
        switch = Patch(case.ref_to("Service", service), {"spec": {"selector": {key: value}}})
        advice = Fix(
            f"If {label} has taken its place, let the Service select that. Else scale {case.label} up again", (switch,)
        )
        objects = objects[::-1]
    stopped = [e for e in case.events if _TO_ZERO.search(e.message)]
    if stopped:
        assessment.notes(stopped[-1].message, case.label, stopped[-1].last)
    severity: Severity = "problem" if callers or routes or stopped else "notice"
    title = "" if callers or routes else "A workload is scaled to 0"
    return assessment.finding(sentence, advice, objects, title=title, severity=severity)


def _needs_servers(caller: Obj) -> bool:
    """Whether it runs, will run, or has failed."""
    if caller["kind"] == "CronJob":
        return not caller["spec"].get("suspend")
    return bool(desired_pods(caller) or has_condition(caller, "Failed"))


def _on_no_node(case: Case) -> Hypothesis | None:
    """Assess a DaemonSet that is meant for no node. Many are, for other systems or devices: only a complaint makes it a problem."""
    services = [s for s in case.services if not case.ready_behind(s)]
    found = next(((s, *c) for s in services for c in complaining_callers(case.evidence, s)), None)
    if found is None:
        return None
    service, caller, complaint = found
    wanted = selector_text(case.template)
    why = f"no node fits its {f'nodeSelector {wanted}' if wanted else 'affinity'} and tolerations"
    assessment = Assessment().suggests(why, f"{case.label} status.desiredNumberScheduled")
    assessment.suggests(complaint)
    name = name_of(service)
    sentence = f"{case.label} has no pods, as {why}, so Service {name} has no endpoint, and {name_of(caller)} calls it"
    advice = Fix(
        "Label the nodes on which it is to run, or correct what it asks of them", (get("nodes", show_labels=True),)
    )
    title = "A required DaemonSet runs on no node"
    return assessment.finding(sentence, advice, [case, f"Service/{name}"], title=title)


def _routes_to(case: Case, services: list[Obj]) -> list[str]:
    """Return the Ingresses that send requests to one of these Services."""
    names, ingresses = {name_of(s) for s in services}, case.listed("ingresses.networking.k8s.io")
    return [f"Ingress/{name_of(i)}" for i in ingresses if names.intersection(backend_names(i["spec"]))]


def _successor(case: Case, service: Obj) -> tuple[str, str, str] | None:
    """Return the other colour or version of a Deployment that runs and has no Service, with the label in which it differs."""
    selector = service["spec"].get("selector") or {}
    for other in case.listed("deployments.apps") if len(selector) > 1 else ():
        labels = labels_of_pods(other)
        differing = [k for k, v in selector.items() if labels.get(k) != v]
        is_release = len(differing) == 1 and differing[0] in labels and RELEASE.search(differing[0])
        if is_release and status_of(other).get("readyReplicas") and is_unserved(case.evidence, other):
            return f"Deployment/{name_of(other)}", differing[0], labels[differing[0]]
    return None


def _missed(case: Case, broker: Case) -> Hypothesis | None:
    """Assess a consumer without pods whose broker has become full meanwhile."""
    problem = logged(broker, "full")
    assessment = Assessment().suggests(f"{case.label} is scaled to 0", f"{case.label} spec.replicas")
    if problem is not None:
        text = f"{broker.label} is full: {problem.text[:200]}"
        assessment.suggests(text, problem.where, problem.message.since)

    return assessment.finding(
        f"{case.label}, which takes messages out of {broker.label}, as its name says, is scaled to 0, and {broker.label} is full",
        _scale_up(
            case, "Scale it up again: it then works off what has piled up. Delete no queue, its messages would be lost"
        ),
        [case, broker],
        title="The consumer of a full queue is scaled to 0",
    )


def _stopped(case: Case) -> Hypothesis | None:
    """Assess a workload that nobody calls, such as a consumer of a queue: only the event of its scaling tells that it ran."""
    stopped = [e for e in case.events if _TO_ZERO.search(e.message) or _DOWN.search(e.message)]
    if not stopped or _scaler(case):
        return None
    assessment = Assessment().suggests(stopped[-1].message, case.label, stopped[-1].last)

    advice = _scale_up(case, "If it was not stopped on purpose, scale it up again")
    sentence = f"{case.label} was scaled to 0, so nobody does its work"
    return assessment.finding(sentence, advice)


def _scale_up(case: Case, summary: str) -> Fix:
    replicas = _earlier_replicas(case) or 1
    return Fix(summary, (scale(case.ref, replicas),), remedies=(Remedy("scale", case.label, (("to", replicas),)),))


def _earlier_replicas(case: Case) -> int:
    """Return how many replicas it had, as the event of its scaling says; 0 if it is gone."""
    # An update stops the pods of the old revision one by one, so the largest step is that of the scaling.
    return max((int(m[1] or m[2]) for e in case.events if (m := _TO_ZERO.search(e.message))), default=0)


def _scaler(case: Case) -> str:
    """Return the custom resource that scales it to 0 on purpose, such as KEDA's ScaledObject; "" if there is none."""
    for resource in custom_resources(case.evidence):
        for obj in case.listed(resource):
            if (obj["spec"].get("scaleTargetRef") or {}).get("name") == case.name:
                return label_of(obj)
    return ""
