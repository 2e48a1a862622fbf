"""A Service selects none of the pods that it is for: its selector does not match their labels, or matches those of other pods."""

from collections.abc import Mapping
from typing import Any

from quorate.diagnose.called_server import label_of
from quorate.diagnose.case import Case
from quorate.diagnose.concerned import backend_names, selected_workloads
from quorate.diagnose.connections.calls import callers_of, calls_of, is_awaited
from quorate.diagnose.connections.complaints import complaining_callers, complaint_about
from quorate.diagnose.connections.listening import declared_ports, pods_behind, servers_of
from quorate.diagnose.connections.missing import is_unserved
from quorate.diagnose.connections.ports import ports_of
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.full_quotas import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.pods_with_labels import labels_of_pods
from quorate.diagnose.target import workloads
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.pod import is_ready
from quorate.kube.selectors import of_labels
from quorate.kube.suggestions import nearest
from quorate.model.command import describe, get, logs
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.unseen import NO_ENDPOINTS, is_from_text

Obj = dict[str, Any]

ID = "service-selector-mismatch"
TITLE = "A Service does not select the pods"
NEEDS = ("services", "pods", "endpointslices.discovery.k8s.io")
EXPLAINS = (
    "dns-not-ready",
    "not-ready",
    "bootstrap-deadlock",
    "logged-error",
    "target-port-name-missing",
    "target-port-unserved",
)

KINDS = ("StatefulSet", "Deployment", "DaemonSet")
ROLE = lazy_regex(r"(?:role|Role|active|leader|primary|master)$")
"""Labels that members of a group get while they run."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "Service" and not case.spec.get("selector") and (found := _without_selector(case)) is not None:
        return found
    service, workload, governing = _pair(case)
    if service is None or workload is None:
        return _nothing_behind(case) if case.kind == "Service" else None
    selected, labels = dict(service["spec"].get("selector") or {}), labels_of_pods(workload)
    if not selected or not labels or of_labels(selected).matches(labels):
        return None
    if not governing and workload["kind"] == "StatefulSet" and _without_role(Case(case.evidence, service)) is not None:
        return _nothing_behind(case) if case.kind == "Service" else None
    name, label = service["metadata"]["name"], f"{workload['kind']}/{workload['metadata']['name']}"
    assessment = Assessment().supports(
        0.85 if governing else 0.6,
        f"Service {name} selects {_text(selected)}; the pods have {_text(labels)}",
        f"Service/{name} spec.selector",
    )
    others = pods_behind(case.evidence, service)
    if not others:
        assessment.supports(0.4, f"no pod of {case.namespace} matches: it has no endpoints", f"Service/{name}")
    else:
        other, pod = _with_own_service(case, service), others[0]["metadata"]["name"]
        if other:
            assessment.supports(
                0.5, f"it selects the pods of {other}, which has a Service of its own", f"Service/{name}"
            )
        else:
            assessment.contradicts(0.2 if governing else 0.7, f"it selects other pods, e.g. {pod}")
    for _, complaint in complaining_callers(case.evidence, service)[:1]:
        assessment.supports(0.5, complaint.text, complaint.where, complaint.message.since)
    key = next(k for k, v in selected.items() if labels.get(k) != v)
    selects = "selects none of the pods of" if workload["kind"] != "Pod" else "does not select"
    sentence = (
        f"Service {name} {selects} {label}: it requires {key}={selected[key]}, they "
        f"have {key}={labels.get(key, '(nothing)')}"
    )
    right = dict(sorted(((workload["spec"].get("selector") or {}).get("matchLabels") or labels).items()))
    advice = Fix(
        "Set the selector of the Service to the labels of the pods",
        (Patch(case.ref_to("Service", name), [{"op": "replace", "path": "/spec/selector", "value": right}], "json"),),
        "clients of the Service then reach these pods",
    )
    subject = None if case.kind == "Service" else ObjectRef("Service", case.namespace, name)
    return assessment.finding(ID, TITLE, sentence, objects=[f"Service/{name}", label], advice=advice, caused_by=subject)


def _without_selector(case: Case) -> Hypothesis | None:
    """Find a Service that has no selector, and for which nobody has written endpoints instead."""
    evidence = case.evidence
    slices = [
        s
        for s in evidence.list("endpointslices.discovery.k8s.io", case.namespace)
        if (s["metadata"].get("labels") or {}).get("kubernetes.io/service-name") == case.name
    ]
    written = (evidence.get("endpoints", case.namespace, case.name) or {}).get("subsets") or any(
        s.get("endpoints") for s in slices
    )
    is_unseen = is_from_text(case.obj) and case.status.get("endpoints") != NO_ENDPOINTS
    if written or case.spec.get("type") == "ExternalName" or is_unseen:
        return None
    complaints = complaining_callers(evidence, case.obj)
    named = (evidence.get(WORKLOADS[kind], case.namespace, case.name) for kind in KINDS)
    workload = next((w for w in named if w is not None and is_unserved(evidence, w)), None)
    is_read = evidence.was_read("endpointslices.discovery.k8s.io", case.namespace)
    if not complaints or (workload is None and not is_read):
        return None
    assessment = Assessment().supports(
        0.6, "it has no selector, and no endpoints were written for it", f"{case.label} spec.selector"
    )
    assessment.supports(0.6, complaints[0][1].text, complaints[0][1].where, complaints[0][1].message.since)
    sentence = f"Service {case.name} leads nowhere: it has no selector, and no endpoints"
    if workload is None:
        advice = Fix(
            "Write an EndpointSlice with the addresses of its server, or give it a selector",
            (describe("service", case.name, n=case.namespace),),
        )
    else:
        labels = (workload["spec"].get("selector") or {}).get("matchLabels") or labels_of_pods(workload)
        command = Patch(case.ref, {"spec": {"selector": labels}})
        advice = Fix(
            f"Let it select the pods of {workload['kind']}/{case.name}, unless an operator writes its endpoints",
            (command,),
        )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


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
    assessment = Assessment().supports(
        0.7, f"no pod and no workload of {case.namespace} has {text}", f"{case.label} spec.selector"
    )
    sentence = f"nothing runs behind Service {case.name}: it selects {text}, and no workload has that. It was deleted, or never installed"
    summary = f"Install what {case.name} is for again, from where it came (manifest, chart, GitOps)"
    if complaint is not None:
        assessment.supports(0.7, complaint.text, complaint.where, complaint.message.since)
    else:
        sentence = f"no pod is behind Service {case.name}: it selects {text}, and no pod of {case.namespace} has that"
        summary = f"Correct its selector, or the labels of the pods that it is for. If there are none: {summary[0].lower()}{summary[1:]}"
    if waiting is not None:
        assessment.supports(0.5, f"an init container of {label_of(waiting)} waits for it", label_of(waiting))
    if (group := _without_role(case)) is not None:
        workload, role = group
        sentence = f"no pod is behind Service {case.name}: it selects {role}, and no member of {label_of(workload)} has that role"
        advice = Fix(
            "Its members, or their operator, set this label when one of them has the role: read in their logs why none has",
            (logs(label_of(workload).lower(), case.namespace, all_containers=True),),
            "set neither the label nor another selector by hand: clients would write to a member that does not lead",
        )
        title = "No member has the role that a Service selects"
        return assessment.finding(
            ID, title, sentence, objects=[label_of(workload), case.label], advice=advice, suspect=ObjectRef.of(workload)
        )
    if ingress is not None:
        assessment.supports(0.3, f"Ingress {ingress} sends requests to it", f"Ingress/{ingress}")
        sentence += f". Ingress {ingress} sends requests to it"
    advice = Fix(summary, (get("deployments,statefulsets,pods", n=case.namespace, show_labels=True),))
    objects = [case.label]
    if (full := full_count(evidence, case.namespace, "deployments.apps", "count/statefulsets.apps")) is not None:
        sentence += f", and {full.text}"
        advice, objects = full.before(advice), [full.label, *objects]
    return assessment.finding(
        ID, "Nothing runs behind a Service that others need", sentence, objects=objects, advice=advice
    )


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
    if any(map(is_from_text, case.evidence.list("pods", case.namespace))):
        return None
    ingresses = case.evidence.list("ingresses.networking.k8s.io", case.namespace)
    return next((i["metadata"]["name"] for i in ingresses if case.name in backend_names(i.get("spec") or {})), None)


def _pair(case: Case) -> tuple[Obj | None, Obj | None, bool]:
    """Return a Service and the workload that it is for, and whether it governs a StatefulSet.

    For other kinds it is the Service of the same name, if no Service selects the pods.
    """
    if case.kind == "Service":
        for stateful_set in case.evidence.list(WORKLOADS["StatefulSet"], case.namespace):
            if stateful_set["spec"].get("serviceName") == case.name:
                return case.obj, stateful_set, True
        found = (case.evidence.get(WORKLOADS[kind], case.namespace, case.name) for kind in KINDS)
        workload = next((w for w in found if w is not None and is_unserved(case.evidence, w)), None)
        return case.obj, workload or _workload_alike(case) or _pod_alike(case), False
    if case.kind == "StatefulSet":
        return case.evidence.get("services", case.namespace, str(case.spec.get("serviceName") or "")), case.obj, True
    if case.kind not in KINDS or case.services:
        return None, None, False
    return case.evidence.get("services", case.namespace, case.name), case.obj, False


def _workload_alike(case: Case) -> Obj | None:
    """Return the only workload without a Service that has a port and nearly the labels of a Service that is called in vain."""
    if (
        servers_of(case.evidence, case.obj)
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
        if w["metadata"]["name"] in case.name or any(nearest(v, [*labels_of_pods(w).values()], 1) for v in wanted)
    ]
    return found[0] if len(found) == 1 else None


def _pod_alike(case: Case) -> Obj | None:
    """Return a pod that a Service without endpoints was probably meant to select, where only a text tells of both."""
    if case.status.get("endpoints") != NO_ENDPOINTS:
        return None
    wanted = [str(v) for v in (case.spec.get("selector") or {}).values()]
    for pod in case.evidence.list("pods", case.namespace):
        values = list(labels_of_pods(pod).values())
        if is_ready(pod) and any(value in values or nearest(value, values, 1) for value in wanted):
            return pod
    return None


def _with_own_service(case: Case, service: Obj) -> str:
    """Return the workload whose pods a Service selects, if another Service has its name; "" if it may be what was meant."""
    for server in servers_of(case.evidence, service):
        name = server["metadata"]["name"]
        if name != service["metadata"]["name"] and case.evidence.get("services", case.namespace, name) is not None:
            return f"{server['kind']}/{name}"
    return ""


def _text(labels: Mapping[str, str]) -> str:
    return ", ".join(f"{k}={v}" for k, v in sorted(labels.items()))
