"""The links from a Service to its pods: the selector, the endpoints, and the target port with its protocol."""

from collections.abc import Mapping
from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.network.calls import SLICES, may_listen
from quorate.diagnose.network.listening import logged_ports
from quorate.diagnose.network.names import is_unserved
from quorate.diagnose.network.ports import SIDE_PORTS, declared_ports, is_headless, port_names, ports_of
from quorate.diagnose.network.routes import Break, Route
from quorate.diagnose.network.servers import runs
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.selection import labels_of_pods, selected_workloads
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, desired_pods
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, field_at, label_of, labels_of, name_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.kube.suggestions import nearest
from quorate.model.command import NUMBER
from quorate.model.fix import Fix, ObjectRef, Patch, replace_field
from quorate.model.unknown_fields import NO_ENDPOINTS, is_from_text
from quorate.software.configuration import image_name
from quorate.software.servers import at_port

MISMATCH = "service-selector-mismatch"
ROLE = lazy_regex(r"(?:role|Role|active|leader|primary|master)$")
"""Labels that members of a group get while they run."""
_VERSION = lazy_regex(r"-v\d+$")
UDP_PORTS = frozenset({53, 69, 123, 161, 162, 514, 1194, 1812, 1813, 3478, 5060, 5353, 6831, 6832, 8125, 51820})


def _text(labels: Mapping[str, str]) -> str:
    return ", ".join(f"{k}={v}" for k, v in sorted(labels.items()))


def _own_labels(workload: Obj) -> dict[str, str]:
    return dict(field_at(workload["spec"], "selector", "matchLabels") or labels_of_pods(workload))


def meant_for(case: Case) -> list[Obj]:
    """Return the Service that is there for a workload whether or not it selects it: the governing one, or that of its name."""
    name = case.spec.get("serviceName") or (case.name if case.kind in ROLLED_OUT and not case.services else "")
    return [*filter(None, [case.service_named(str(name))])]


def _intended(route: Route) -> Obj | None:
    """Return the workload that a Service is there for: it governs it, has its name, or alone has its port and nearly its labels."""
    case = route.service
    found = [s for s in case.listed(WORKLOADS["StatefulSet"]) if s["spec"].get("serviceName") == case.name]
    found += [
        w
        for kind in ROLLED_OUT
        if (w := case.find(WORKLOADS[kind], case.name)) and (not route.servers or is_unserved(case.evidence, w))
    ]
    if found or route.servers:
        return next(iter(found), None)
    wanted, targets = [*map(str, field_at(case.spec, "selector").values())], {p.target for p in ports_of(case.obj)}
    is_described = case.status.get("endpoints") == NO_ENDPOINTS  # A description may lack the ports of pods.
    alike = [
        w
        for w in (case.listed("pods") if is_described else workloads(case.evidence, case.namespace))
        if is_described or any(targets & {p.number, p.name} for p in declared_ports(pod_spec(w)))
        if (values := [*labels_of_pods(w).values()]) and is_unserved(case.evidence, w)
        if any(v in values or nearest(v, values, 1) for v in wanted)
    ]
    return alike[0] if len(alike) == 1 or (alike and is_described) else None


def no_selector(route: Route) -> Break | None:
    """It has no selector, and nobody has written endpoints instead."""
    case = route.service
    if case.spec.get("selector") or (is_from_text(case.obj) and case.status.get("endpoints") != NO_ENDPOINTS):
        return None
    slices = (s for s in case.listed(SLICES) if labels_of(s).get("kubernetes.io/service-name") == case.name)
    if any(s.get("endpoints") for s in slices) or (case.find("endpoints", case.name) or {}).get("subsets"):
        return None
    advice = Fix(
        "Write an EndpointSlice with the addresses of its server, or give it a selector",
        (case.describe(case.resource),),
    )
    if (workload := _intended(route)) is not None and is_unserved(case.evidence, workload):
        summary = f"Let it select the pods of {label_of(workload)}, unless an operator writes its endpoints"
        advice = Fix(summary, (Patch(case.ref, {"spec": {"selector": _own_labels(workload)}}),))
    elif not case.was_read(SLICES) or route.servers:
        return None  # The trouble of members that write its endpoints is their own.
    fact = "it has no selector, and no endpoints"
    return Break(MISMATCH, f"Service {case.name} leads nowhere: {fact}", fact, f"{case.label} spec.selector", advice)


def selects_none(route: Route) -> Break | None:
    """The selector misses the pods that the Service is there for, or these do not exist."""
    case, selected = route.service, field_at(route.service.spec, "selector")
    workload = _intended(route) if selected else None
    fix = workload and misconfigurations.service_selector_mismatch(case.scope, case.obj, workload)
    if not workload or not fix:
        return _nothing_behind(route, workload) if selected and not route.servers and case.was_read("pods") else None
    labels, label = labels_of_pods(workload), label_of(workload)
    key = next(k for k, v in selected.items() if labels.get(k) != v)
    selects = "does not select" if workload["kind"] == "Pod" else "selects none of the pods of"
    # It may be meant for the pods that it does select, as after a switch from blue to green, unless these have their own.
    others = [w for w in route.servers if name_of(w) == case.name or case.service_named(name_of(w)) is None]
    return Break(
        MISMATCH,
        f"Service {case.name} {selects} {label}: it requires {key}={selected[key]}, they have {key}={labels.get(key, '(nothing)')}",
        f"Service {case.name} selects {_text(selected)}; the pods have {_text(labels)}",
        f"{case.label} spec.selector",
        as_advice(fix, risk="clients of the Service then reach these pods"),
        (case, label),
        certain=not route.servers,
        alone=not others,
    )


def _nothing_behind(route: Route, intended: Obj | None) -> Break:
    case, selected = route.service, field_at(route.service.spec, "selector")
    fact = f"it selects {_text(selected)}, and no pod or workload of {case.namespace} has that"
    ingress = "" if any(map(is_from_text, case.listed("pods"))) else route.ingress  # A table hides the labels of pods.
    summary = f"Correct its selector. If what {case.name} is for was deleted, or never installed, install it again from where it came"
    broken = Break(
        MISMATCH,
        f"no pod is behind Service {case.name}: {fact}{ingress and f'. Ingress {ingress} sends requests to it'}",
        fact,
        f"{case.label} spec.selector",
        Fix(summary, (case.show("deployments,statefulsets,pods", show_labels=True),)),
        alone=bool(ingress) or (case.is_asked_for and not is_from_text(case.obj)),
        title="Nothing runs behind a Service that others need",
    )
    roles = {k: v for k, v in selected.items() if ROLE.search(k)}
    rest = of_labels({k: v for k, v in selected.items() if k not in roles})
    for group in selected_workloads(case.evidence, case.namespace, rest) if roles else ():
        if group["kind"] == "Pod" or roles.keys().isdisjoint(labels_of_pods(group)):  # A template's label is no role.
            advice = Fix(
                "Its members, or their operator, set this label when one of them has the role: read in their logs why none has",
                (case.show_logs(label_of(group).lower(), all_containers=True),),
                "set neither the label nor another selector by hand: clients would write to a member that does not lead",
            )
            sentence = f"no pod is behind Service {case.name}: it selects {_text(roles)}, and no member of {label_of(group)} has that role"
            title, ref = "No member has the role that a Service selects", ObjectRef.of(group)
            return replace(broken, sentence=sentence, advice=advice, objects=(group,), title=title, suspect=ref)
    if intended is not None:
        # Its selector has what looks like a role. A single member needs none.
        lacking = {k: v for k, v in selected.items() if labels_of_pods(intended).get(k) != v}
        patch = replace_field(case.ref, "/spec/selector", _own_labels(intended))
        summary = f"Give the label to the pod that has this role, or let the Service select {label_of(intended)}"
        advice = Fix(summary, (patch,) if desired_pods(intended) == 1 else broken.advice.steps)
        sentence = f"Service {case.name} selects none of the pods of {label_of(intended)}: it requires {_text(lacking)}, which they lack"
        return replace(broken, sentence=sentence, advice=advice, title="", certain=True)
    if (full := full_count(case.evidence, case.namespace, "deployments.apps", "count/statefulsets.apps")) is not None:
        sentence = f"{broken.sentence}, and {full.text}"
        return replace(broken, sentence=sentence, advice=full.before(broken.advice), objects=(full,))
    return broken


def selects_others(route: Route) -> Break | None:
    """It also selects another application. Versions, shards and roles of one may well share a Service: they have one image."""
    case, servers = route.service, [w for w in route.servers if desired_pods(w)]
    if len(servers) < 2 or not _forwards(route):
        return None
    targets = {p.target for p in ports_of(case.obj)}
    serving = [w for w in servers if any(p.number in targets for p in declared_ports(pod_spec(w)))]
    own = next((w for w in servers if name_of(w) == case.name), serving[0] if len(serving) == 1 else None)
    if own is None:
        return None
    for other in (w for w in servers if not _is_related(w, own)):
        has_its_own = any(own not in case.servers_of(s) for s in case.other(other).services)
        if not (has_its_own and name_of(own) == case.name) and not (own in serving and other not in serving):
            continue
        selected, right = _text(case.spec["selector"]), _own_labels(own)
        patch = replace_field(case.ref, "/spec/selector", right)
        advice = Fix(f"Let the Service select only the pods of {name_of(own)}", (patch,))
        if of_labels(right).matches(labels_of_pods(other)):
            summary = f"Give the pods of {name_of(other)} other labels than {selected}. If its selector has them, it has to be created again"
            advice = Fix(summary, (case.show(label_of(other).lower(), o="yaml"),))
        fact, where = f"{selected} also selects the pods of {name_of(other)}", f"{case.label} spec.selector"
        sentence = f"Service {case.name} sends a part of its requests to {name_of(other)}: it selects {selected}, which both have"
        return Break("service-selector-too-wide", sentence, fact, where, advice, certain=True, alone=True)
    return None


def _is_related(one: Obj, other: Obj) -> bool:
    """Whether two workloads have the same image, but for a version in its name, or one is named after the other."""
    images, others = ({_VERSION.sub("", image_name(c)) for c in containers_in(pod_spec(w))} for w in (one, other))
    return bool(images & others) or name_of(one).startswith(f"{_VERSION.sub('', name_of(other))}-")


def _forwards(route: Route) -> bool:
    """A headless Service forwards nothing: its clients connect to the pods, and its ports are mostly there for form's sake."""
    return bool(route.service.spec.get("selector") and route.servers) and not is_headless(route.service.obj)


def _at_port(route: Route, cause: str, what: str, fact: str, field: str, right: int | str | None) -> Break:
    """Return the break in a field of the Service's port, which is to be set to `right`; None if only a person knows it."""
    case, port = route.service, route.port
    advice = Fix(
        f"Set {field} of the Service's port {port.number} to {right or 'the port on which the containers listen'}",
        (replace_field(case.ref, f"{port.path}/{field}", right or NUMBER),),
        "its clients are connected again; nothing has to be restarted",
    )
    sentence = f"Service {case.name} forwards port {port.number} {what}"
    return Break(cause, sentence, fact, f"{case.label} spec.ports[{port.name or port.index}].{field}", advice)


def target_name_missing(route: Route) -> Break | None:
    """The target port is a name that no container has, so the endpoints have no port."""
    port, declared = route.port, route.declared
    if not isinstance(port.target, str) or not _forwards(route) or any(p.name == port.target for p in declared):
        return None
    if any(map(is_from_text, route.service.listed("pods"))):
        return None  # kubectl describe does not print the names of ports
    have = f"they have {port_names(declared)}" if declared else "they declare no ports"
    is_side = SIDE_PORTS.search(f"{port.name} {port.target}")
    similar = nearest(port.target, (p.name for p in declared if p.name), 1)
    same, only = (
        [p for p in declared if p.number == port.number],
        declared if len(declared) == 1 and not is_side else [],
    )
    fitting = same or [p for p in declared if p.name in similar] or only
    fact = f"the port named {port.target}, which no container of its pods has: {have}"
    right = next((p.name or p.number for p in fitting), None)
    broken = _at_port(route, "target-port-name-missing", f"to {fact}", f"it names {fact}", "targetPort", right)
    # Charts leave the port of an exporter in the Service that nobody switched on.
    is_spare = is_side and not same and len(ports_of(route.service.obj)) > 1 and route.failure is None
    return replace(broken, certain=True, alone=True, severity="notice" if is_spare else "problem")


def protocol_differs(route: Route) -> Break | None:
    """The Service forwards one protocol on a port, and its pods or its callers use another."""
    port, ports = route.port, ports_of(route.service.obj)
    if not _forwards(route):
        return None
    same = [
        p
        for p in route.declared
        if port.target in (p.number, p.name)
        or (not p.name and isinstance(port.target, str) and p.number == port.number)
    ]
    served = {p.protocol for p in ports if p.target == port.target or p.number == port.number}
    # TCP stands in a pod also for want of a word.
    is_chosen = port.protocol == "UDP" and (
        "udp" in port.name or port.target in UDP_PORTS or any(p.protocol == "TCP" for p in ports)
    )
    spoken = {p.protocol for p in same} or ({"TCP"} if not route.declared and not is_chosen else served)
    if not (lacking := min(spoken - served, default="")):
        return None
    if port.protocol in spoken:
        return None  # Pods declare both where their callers need one.
    is_known = bool(same) or any(runs(w, tuple(at_port(port.target, unless_speaks="udp"))) for w in route.servers)
    fact = f"its pods listen on {same[0].number} over {lacking}" if same else "its pods and their clients speak TCP"
    broken = _at_port(route, "service-protocol-wrong", f"over {port.protocol}; {fact}", fact, "protocol", lacking)
    return replace(broken, certain=is_known, alone=is_known and not is_chosen)


def target_unserved(route: Route) -> Break | None:
    """Containers need not declare their ports, so something has to show that they listen on another than the target port."""
    case, port = route.service, route.port
    if not isinstance(port.target, int) or not _forwards(route):
        return None
    targets = {p.target for p in ports_of(case.obj)}
    unused = [
        p
        for p in route.declared
        if not {p.number, p.name} & targets and p.protocol == port.protocol and not SIDE_PORTS.search(p.name)
    ]
    if (target := next((p for p in route.declared if p.number == port.target), None)) is not None:
        main = [p for p in route.declared if p.name and p.name == port.name and not SIDE_PORTS.search(p.name)]
        if not main or "metric" not in target.name or port.number == port.target:
            return None
        what = f"to {port_names([target])}, the port for metrics, not to {port_names(main)}"
        broken = _at_port(route, "target-port-unserved", what, f"it forwards {what}", "targetPort", main[0].number)
        return replace(broken, alone=True, title="A Service forwards to the wrong port of its pods")
    if may_listen(case.evidence, case.obj, port.target):
        return None
    logged = (logged_ports(case.evidence, p, c["name"]) for p in route.pods[:1] for c in containers_in(p["spec"]))
    numbers = {p.number for p in unused} or {n for found in logged for n in found} - targets
    right = port.number if port.number in numbers else min(numbers) if len(numbers) == 1 else None
    is_refused = route.failure is not None and route.failure.is_exact and route.failure.mentions("refused")
    if not numbers and not (is_refused and any(map(is_ready, route.pods)) and port.target != port.number):
        return None
    listed = " and ".join(map(str, [right] if right else sorted(numbers)))
    fact = f"they listen on {listed}" if listed else "they are ready, and refuse it"
    what = f"to port {port.target}, on which its pods do not listen: {fact}"
    broken = _at_port(route, "target-port-unserved", what, fact, "targetPort", right)
    if right is None:
        return broken
    is_slip = port.target != port.number or (len(targets) == 1 and bool(unused) and _is_forgotten(route, right))
    return replace(broken, certain=is_refused, alone=is_slip and not SIDE_PORTS.search(port.name))


def _is_forgotten(route: Route, right: int) -> bool:
    """A port without a target of its own is hardly a slip, unless the pods are seen to serve on another that no Service has."""
    names = {right, *(p.name for p in route.declared if p.number == right)}
    served = {p.target for w in route.servers for s in route.service.other(w).services for p in ports_of(s)}
    return (
        route.port.number in (80, 443) and not names & served and may_listen(route.evidence, route.service.obj, right)
    )
