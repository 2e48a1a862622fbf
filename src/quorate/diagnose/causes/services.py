"""Causes in the selector and the endpoints of a Service."""

from collections.abc import Mapping

from quorate.checks import misconfigurations
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.graph import backend_names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.calls import (
    callers_of,
    calls_of,
    declared_ports,
    is_awaited,
    is_headless,
    pods_behind,
    servers_of,
)
from quorate.diagnose.network.complaints import complaining_callers, complaint_about
from quorate.diagnose.network.names import is_unserved
from quorate.diagnose.network.ports import add_complaints, ports_of, slices_of
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.selection import labels_of_pods, selected_workloads
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, field_at, label_of, name_of, spec_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.kube.suggestions import nearest
from quorate.model.fix import Fix, ObjectRef, Patch, Step, Wait, add_field, patch_template
from quorate.model.unknown_fields import NO_ENDPOINTS, is_from_text
from quorate.software.configuration import image_name
from quorate.software.servers import has_data


@cause("Port names of a Service and its endpoints differ", "requests", needs=("services", "endpoints"))
def endpoints_unfit(case: Case) -> Hypothesis | None:
    """The endpoints that somebody wrote for a Service without a selector have ports of other names than the Service, so it leads nowhere."""
    endpoints = case.find("endpoints", case.name) if case.kind == "Service" else None
    if endpoints is None or case.spec.get("selector"):
        return None
    wanted = [str(p.get("name") or "") for p in case.spec.get("ports") or ()]
    for number, subset in enumerate(endpoints.get("subsets") or ()):
        names = [str(p.get("name") or "") for p in subset.get("ports") or ()]
        if not names or not wanted or set(names) & set(wanted):
            continue
        has, needs = (f"named {n}" if n else "without a name" for n in (names[0], wanted[0]))
        text = f"the port of its endpoints is {has}, and that of the Service {needs}"
        assessment = Assessment().proves(text, f"Endpoints/{case.name} subsets[{number}].ports")
        sentence = f"Service {case.name} leads nowhere: {text}. They belong together only if they have the same name"
        advice = Fix(
            f"Give the port of the endpoints the name {wanted[0]}"
            if wanted[0]
            else "Leave out the name of the port in the endpoints",
            (add_field(case.ref, f"/subsets/{number}/ports/0/name", wanted[0]),),
        )
        return assessment.finding(sentence, advice, [case, f"Endpoints/{case.name}"])
    return None


KINDS = ("StatefulSet", "Deployment", "DaemonSet")
ROLE = lazy_regex(r"(?:role|Role|active|leader|primary|master)$")
"""Labels that members of a group get while they run."""


@cause("A Service does not select the pods", "run", needs=("services", "pods", "endpointslices"))
def service_selector_mismatch(case: Case) -> Hypothesis | None:
    """A Service selects none of the pods that it is for: its selector does not match their labels, or matches those of other pods."""
    if case.kind == "Service" and not case.spec.get("selector") and (found := _without_selector(case)) is not None:
        return found
    service, workload, governing = _pair(case)
    fix = service and workload and misconfigurations.service_selector_mismatch(case.scope, service, workload)
    if not (service and workload and fix):
        return _nothing_behind(case) if case.kind == "Service" else None
    selected, labels = service["spec"]["selector"], labels_of_pods(workload)
    name, label = name_of(service), label_of(workload)
    assessment = Assessment().supports(
        0.85 if governing else 0.6,
        f"Service {name} selects {_text(selected)}; the pods have {_text(labels)}",
        f"Service/{name} spec.selector",
    )
    others = pods_behind(case.evidence, service)
    if not others:
        assessment.notes(f"no pod of {case.namespace} matches: it has no endpoints", f"Service/{name}")
    else:
        other, pod = _with_own_service(case, service), name_of(others[0])
        if other:
            assessment.suggests(f"it selects the pods of {other}, which has a Service of its own", f"Service/{name}")
        else:
            assessment.contradicts(f"it selects other pods, e.g. {pod}")
    for _, complaint in complaining_callers(case.evidence, service)[:1]:
        assessment.suggests(complaint)
    key = next(k for k, v in selected.items() if labels.get(k) != v)
    selects = "selects none of the pods of" if workload["kind"] != "Pod" else "does not select"
    sentence = (
        f"Service {name} {selects} {label}: it requires {key}={selected[key]}, they "
        f"have {key}={labels.get(key, '(nothing)')}"
    )
    advice = as_advice(fix, risk="clients of the Service then reach these pods")
    subject = None if case.kind == "Service" else ObjectRef("Service", case.namespace, name)
    return assessment.finding(sentence, advice, [f"Service/{name}", label], caused_by=subject)


def _without_selector(case: Case) -> Hypothesis | None:
    """Find a Service that has no selector, and for which nobody has written endpoints instead."""
    evidence = case.evidence
    slices = slices_of(case)
    written = (evidence.get("endpoints", case.namespace, case.name) or {}).get("subsets") or any(
        s.get("endpoints") for s in slices
    )
    is_unknown = is_from_text(case.obj) and case.status.get("endpoints") != NO_ENDPOINTS
    if written or case.spec.get("type") == "ExternalName" or is_unknown:
        return None
    complaints = complaining_callers(evidence, case.obj)
    named = (evidence.get(WORKLOADS[kind], case.namespace, case.name) for kind in KINDS)
    workload = next((w for w in named if w is not None and is_unserved(evidence, w)), None)
    is_read = evidence.was_read("endpointslices.discovery.k8s.io", case.namespace)
    if not complaints or (workload is None and not is_read):
        return None
    assessment = Assessment().suggests(
        "it has no selector, and no endpoints were written for it", f"{case.label} spec.selector"
    )
    assessment.suggests(complaints[0][1])
    sentence = f"Service {case.name} leads nowhere: it has no selector, and no endpoints"
    if workload is None:
        advice = Fix(
            "Write an EndpointSlice with the addresses of its server, or give it a selector",
            (case.describe("service", case.name),),
        )
    else:
        labels = (workload["spec"].get("selector") or {}).get("matchLabels") or labels_of_pods(workload)
        command = Patch(case.ref, {"spec": {"selector": labels}})
        advice = Fix(
            f"Let it select the pods of {workload['kind']}/{case.name}, unless an operator writes its endpoints",
            (command,),
        )
    return assessment.finding(sentence, advice)


def _nothing_behind(case: Case) -> Hypothesis | None:
    """Find a Service that others need and for which nothing runs: its workload was deleted, or never installed."""
    selected, evidence = dict(case.spec.get("selector") or {}), case.evidence
    if (
        not selected
        or not evidence.was_read("pods", case.namespace)
        or servers_of(evidence, case.obj)
        or pods_behind(evidence, case.obj)
    ):
        return None
    complaints = (
        complaint_about(evidence, workload, call)
        for workload in workloads(evidence, case.namespace)
        for call in calls_of(evidence, workload)
        if call.service is case.obj
    )
    complaint = next((c for c in complaints if c is not None), None)
    ingress = _ingress_to(case)
    waiting = next((w for w, call in callers_of(evidence, case.obj) if is_awaited(evidence, w, call)), None)
    if (
        complaint is None
        and ingress is None
        and waiting is None
        and not (case.is_asked_for and not is_from_text(case.obj))
    ):
        return None
    text = _text(selected)
    assessment = Assessment().suggests(
        f"no pod and no workload of {case.namespace} has {text}", f"{case.label} spec.selector"
    )
    sentence = f"nothing runs behind Service {case.name}: it selects {text}, and no workload has that. It was deleted, or never installed"
    summary = f"Install what {case.name} is for again, from where it came (manifest, chart, GitOps)"
    if complaint is not None:
        assessment.suggests(complaint)
    else:
        sentence = f"no pod is behind Service {case.name}: it selects {text}, and no pod of {case.namespace} has that"
        summary = f"Correct its selector, or the labels of the pods that it is for. If there are none: {summary[0].lower()}{summary[1:]}"
    if waiting is not None:
        assessment.suggests(f"an init container of {label_of(waiting)} waits for it", label_of(waiting))
    if (group := _without_role(case)) is not None:
        workload, role = group
        sentence = f"no pod is behind Service {case.name}: it selects {role}, and no member of {label_of(workload)} has that role"
        advice = Fix(
            "Its members, or their operator, set this label when one of them has the role: read in their logs why none has",
            (case.show_logs(label_of(workload).lower(), all_containers=True),),
            "set neither the label nor another selector by hand: clients would write to a member that does not lead",
        )
        title = "No member has the role that a Service selects"
        return assessment.finding(sentence, advice, [workload, case], title=title, suspect=ObjectRef.of(workload))
    if ingress is not None:
        assessment.notes(f"Ingress {ingress} sends requests to it", f"Ingress/{ingress}")
        sentence += f". Ingress {ingress} sends requests to it"
    advice = Fix(summary, (case.show("deployments,statefulsets,pods", show_labels=True),))
    objects = [case.label]
    if (full := full_count(evidence, case.namespace, "deployments.apps", "count/statefulsets.apps")) is not None:
        sentence += f", and {full.text}"
        advice, objects = full.before(advice), [full.label, *objects]
    return assessment.finding(sentence, advice, objects, title="Nothing runs behind a Service that others need")


def _without_role(case: Case) -> tuple[Obj, str] | None:
    """Return the workload that the Service selects but for a label of roles, and that label."""
    selected = dict(case.spec.get("selector") or {})
    roles = {k: v for k, v in selected.items() if ROLE.search(k)}
    rest = {k: v for k, v in selected.items() if k not in roles}
    found = selected_workloads(case.evidence, case.namespace, of_labels(rest)) if roles and rest else []
    # What a template sets is no role that changes.
    group = next((w for w in found if w["kind"] == "Pod" or roles.keys().isdisjoint(labels_of_pods(w))), None)
    return None if group is None else (group, _text(roles))


def _ingress_to(case: Case) -> str | None:
    """Return the name of an Ingress that sends requests to the Service; None if there is none, or a table hides the labels of pods."""
    if any(map(is_from_text, case.listed("pods"))):
        return None
    ingresses = case.listed("ingresses.networking.k8s.io")
    return next((name_of(i) for i in ingresses if case.name in backend_names(spec_of(i))), None)


def _pair(case: Case) -> tuple[Obj | None, Obj | None, bool]:
    """Return a Service and the workload that it is for, and whether it governs a StatefulSet.

    For other kinds it is the Service of the same name, if no Service selects the pods.
    """
    if case.kind == "Service":
        for stateful_set in case.listed(WORKLOADS["StatefulSet"]):
            if stateful_set["spec"].get("serviceName") == case.name:
                return case.obj, stateful_set, True
        found = (case.find(WORKLOADS[kind], case.name) for kind in KINDS)
        workload = next((w for w in found if w is not None and is_unserved(case.evidence, w)), None)
        return case.obj, workload or _workload_alike(case) or _pod_alike(case), False
    if case.kind == "StatefulSet":
        return case.service_named(str(case.spec.get("serviceName") or "")), case.obj, True
    if case.kind not in KINDS or case.services:
        return None, None, False
    return case.service_named(case.name), case.obj, False


def _workload_alike(case: Case) -> Obj | None:
    """Return the only workload without a Service that has a port and nearly the labels of a Service that is called in vain."""
    if (
        case.servers_of(case.obj)
        or pods_behind(case.evidence, case.obj)
        or not complaining_callers(case.evidence, case.obj)
    ):
        return None
    targets, wanted = (
        {p.target for p in ports_of(case.obj)},
        [str(v) for v in (case.spec.get("selector") or {}).values()],
    )
    found = [
        w
        for w in workloads(case.evidence, case.namespace)
        if w["kind"] in KINDS and is_unserved(case.evidence, w)
        if any(targets & {p.number, p.name} for p in declared_ports(pod_spec(w)))
        if name_of(w) in case.name or any(nearest(v, [*labels_of_pods(w).values()], 1) for v in wanted)
    ]
    return found[0] if len(found) == 1 else None


def _pod_alike(case: Case) -> Obj | None:
    """Return a pod that a Service without endpoints was probably meant to select, where only a text tells of both."""
    if case.status.get("endpoints") != NO_ENDPOINTS:
        return None
    wanted = [str(v) for v in (case.spec.get("selector") or {}).values()]
    for pod in case.listed("pods"):
        values = list(labels_of_pods(pod).values())
        if is_ready(pod) and any(value in values or nearest(value, values, 1) for value in wanted):
            return pod
    return None


def _with_own_service(case: Case, service: Obj) -> str:
    """Return the workload whose pods a Service selects, if another Service has its name; "" if it may be what was meant."""
    for server in case.servers_of(service):
        name = name_of(server)
        if name != name_of(service) and case.service_named(name) is not None:
            return f"{server['kind']}/{name}"
    return ""


def _text(labels: Mapping[str, str]) -> str:
    return ", ".join(f"{k}={v}" for k, v in sorted(labels.items()))


_VERSION = lazy_regex(r"-(?:v?\d+|blue|green|stable|canary|primary)$")
COMPONENT = "app.kubernetes.io/component"


@cause("A Service also selects the pods of another application", "requests", needs=("services", "pods"))
def service_selector_too_wide(case: Case) -> Hypothesis | None:
    """A Service selects the pods of another application, too, so some of its requests go to the wrong one."""
    # Compare images: versions, shards and roles of one application may well share a Service.
    if case.kind != "Service" or not case.spec.get("selector") or is_headless(case.obj):
        return None
    servers = case.servers_of(case.obj)
    own = next((s for s in servers if name_of(s) == case.name), None)
    is_named = own is not None
    if own is None:
        serving = [s for s in servers if _served_ports(case, s)]
        own = serving[0] if len(serving) == 1 else None
    if own is None:
        return None
    name = name_of(own)
    others = [s for s in servers if not _is_related(s, own)]
    strangers = [s for s in others if is_named and _has_service(case, s, own)]
    why = "has a Service of its own"
    if not strangers:
        strangers, why = [s for s in others if _lacks_ports(case, s, own)], "declares none of its ports"
    if not strangers:
        return None
    other = name_of(strangers[0])
    selected = _text(case.spec["selector"])
    assessment = Assessment().proves(
        f"{selected} also selects the pods of {other}, which {why}", f"{case.label} spec.selector"
    )
    add_complaints(assessment, case, 0.4)
    right = dict(sorted(field_at(own["spec"], "selector", "matchLabels").items()))
    commands: list[Step] = []
    if not right or of_labels(right).matches(labels_of_pods(strangers[0])):
        # No label tells the two apart: the pods get one before the Service selects it.
        right[COMPONENT] = name
        ref = ObjectRef.of(own)
        commands = [patch_template(ref, {"metadata": {"labels": {COMPONENT: name}}}), Wait(ref, "rolled-out")]
    selector = [{"op": "replace", "path": "/spec/selector", "value": right}]
    advice = Fix(
        f"Let the Service select a label that only the pods of {name} have",
        (*commands, Patch(case.ref, selector, "json")),
    )
    if commands and (own["kind"] == "StatefulSet" or any(map(has_data, containers_in(pod_spec(own))))):
        # A new label would restart the database.
        resource = f"{strangers[0]['kind'].lower()}/{other}"
        advice = Fix(
            f"Give the pods of {other} other labels than {selected}. If its selector has them, it has to be created again",
            (case.show(resource, o="yaml"),),
        )
    sentence = f"Service {case.name} sends a part of its requests to {other}: it selects {selected}, which both have"
    return assessment.finding(sentence, advice)


def _is_related(workload: Obj, own: Obj) -> bool:
    """Whether both are parts or versions of one application, by their images or their names: web and web-canary."""
    name, other = (_VERSION.sub("", name_of(o)) for o in (own, workload))
    return (
        bool(_images(workload) & _images(own))
        or f"{other}-".startswith(f"{name}-")
        or f"{name}-".startswith(f"{other}-")
    )


def _lacks_ports(case: Case, workload: Obj, own: Obj) -> bool:
    """Whether its ready pods are among the endpoints, though only `own` declares a port to which the Service leads.

    A port with a name leads only to pods that have it.
    """
    is_lacking = bool(_served_ports(case, own)) and not _served_ports(case, workload)
    return is_lacking and any(map(is_ready, pods_of(case.evidence, workload)))


def _served_ports(case: Case, workload: Obj) -> set[int]:
    """Return the ports of a workload to which the Service leads by their numbers."""
    targets = [p.target for p in ports_of(case.obj)]
    return {p.number for p in declared_ports(pod_spec(workload)) if p.number in targets}


def _images(workload: Obj) -> set[str]:
    return {image_name(c) for c in containers_in(pod_spec(workload))}


def _has_service(case: Case, workload: Obj, own: Obj) -> bool:
    """Whether another Service is for this workload and not for `own`."""
    selectors = [of_labels(s["spec"].get("selector")) for s in case.listed("services") if s is not case.obj]
    return any(s.matches(labels_of_pods(workload)) and not s.matches(labels_of_pods(own)) for s in selectors)
