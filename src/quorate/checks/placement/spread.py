"""Checks of the rules that spread pods across nodes and zones."""

import re
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import cycle
from math import ceil

from quorate.checks.budgets.limits import min_losses_for_outage
from quorate.checks.check import check
from quorate.checks.placement.members import (
    DomainLoss,
    copy_of_node,
    crowded_domain,
    empty_node,
    left_pending,
    minimal_pods,
    node_crash,
)
from quorate.checks.placement.rules import (
    ANTI_AFFINITY,
    CONSTRAINTS,
    OLD_ZONE,
    MemberGroup,
    SpreadRule,
    allow_all_zones,
    allowed_values,
    are_apart_by_volumes,
    bound_domains,
    constraint_patch,
    domain_word,
    domains_of,
    has_nodes,
    idle_rules,
    is_zone,
    label_of,
    member_groups,
    required_terms,
    rolled_out,
    rules_of,
    schedulable_fix,
    selected_nodes,
    usable_nodes,
    with_replaced_term,
    zones_of_class,
)
from quorate.checks.resources import CLAIMS, CLASSES, DEPLOYMENTS, NODES, PODS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import THIRD_VOTER, Assuming, Trial, separate_servers, third_voter
from quorate.drills.cluster import host_ports
from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import field_at, name_of, without
from quorate.kube.selectors import REQUIRED
from quorate.model.application import who_must_serve
from quorate.model.command import get
from quorate.model.finding import Finding, Severity, Simulated, refuted
from quorate.model.fix import Edit, Fix, ObjectRef, apply_actions, edit_pod_spec
from quorate.model.wording import join_words, verb

# spread-missing

FIX_TITLE = "add required pod anti-affinity across nodes"
MANY = 8
"""From this many pods on, the cluster may not have a node for each."""
MIN_DOMAINS = 4
"""The minDomains for that many pods, so that a node gets about a quarter of them at most."""


@check(
    "spread-missing",
    "Pods can share a node",
    severity="error",
    reads="pod anti-affinity and topology spread constraints; in a cluster also the nodes and volumes",
    proof="simulates the drill node-crash with the worst placement that the rules allow",
    fix="add required pod anti-affinity across nodes; or a topology spread constraint if there are fewer nodes than "
    "pods, and in manifests with 8 or more replicas",
    not_reported="a single replica; one usable node; pods pinned to one node, or kept apart by a hostPort; a "
    "preferred rule if the pods hold no data or their volumes keep them apart",
    reference="concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity",
)
def spread_missing(scope: Scope) -> Iterator[Finding]:
    """No required rule keeps the pods on different nodes, so one node failure can take down several or all of them.

    A preferred rule gets a warning: the scheduler ignores it when the other nodes are full or cordoned, as during an
    upgrade, and nothing moves the pods apart afterwards.
    """
    for group in filter(may_share_a_node, member_groups(scope)):
        if _effective_rules(group) and are_apart_by_volumes(group, HOSTNAME):
            continue  # the rule has placed them, and the volumes hold them there
        if not any(r.key == HOSTNAME for w in group.workloads for r in idle_rules(w)):
            yield _shared_node(group)


def may_share_a_node(group: MemberGroup) -> bool:
    scope, rules = group.first.scope, _effective_rules(group)
    strict = [r for r in rules if r.is_required and (not r.is_constraint or (r.key, r.max_skew) == (HOSTNAME, 1))]
    if group.is_covered_by(strict) or any(map(_is_tied_to_a_node, group.workloads)) or _has_host_port(group):
        return False
    if rules and group.are_interchangeable:
        return False
    if not has_nodes(scope):
        return True
    nodes = len({name_of(n) for w in group.workloads for n in usable_nodes(scope, w.pod_spec)})
    limits = [
        r for r in rules if r.is_required and r.key == HOSTNAME and r.max_skew <= ceil(group.size / max(1, nodes))
    ]
    return nodes > 1 and not group.is_covered_by(limits)


def _effective_rules(group: MemberGroup) -> list[SpreadRule]:
    """Anti-affinity over a label that no node has has no effect."""
    scope = group.first.scope
    if not has_nodes(scope):
        return [r for r in group.rules if r.is_constraint or not _is_misspelt(r.key)]
    return [r for r in group.rules if r.is_constraint or domains_of(scope.list(NODES), r.key)]


def _is_misspelt(key: str) -> bool:
    """Whether it is meant to be the hostname label. Labels in other domains may be the cluster's own."""
    return key != HOSTNAME and bool(
        re.fullmatch(r"((\w+\.)?(kubernetes|k8s)\.io[/.])?host-?name|kubernetes\.io/(host|node)", key.lower())
    )


def _is_tied_to_a_node(workload: AuditedWorkload) -> bool:
    """Whether its pods name their node, have pod affinity, or share a volume that only one node can attach."""
    spec = workload.pod_spec
    if workload.replicas < 2:
        return False
    beside = field_at(spec, "affinity", "podAffinity").get(REQUIRED) or ()
    if spec.get("nodeName") or len(allowed_values(spec, HOSTNAME) or ()) == 1:
        return True
    if workload.shared_claim:
        claim = workload.scope.get(CLAIMS, workload.shared_claim)
        return claim is None or "ReadWriteMany" not in (claim["spec"].get("accessModes") or ())
    return any(term.get("topologyKey") == HOSTNAME for term in beside)


def _has_host_port(group: MemberGroup) -> bool:
    """Whether all members use the same hostPort."""
    return bool(set.intersection(*(host_ports(w.obj) for w in group.workloads)))


def _shared_node(group: MemberGroup) -> Finding:
    application, rules = group.application, _effective_rules(group)
    is_required = any(r.is_required for r in rules)
    message = f"no anti-affinity keeps {group.text} on different nodes"
    severity: Severity = "warning" if group.are_interchangeable or application.has_replicas_to_promote else "error"
    if is_required:
        message = f"the placement rules let some of {group.text} share a node"
    elif rules:
        message, severity = f"the rule that keeps {group.text} on different nodes is only preferred", "warning"
    elif group.rules:
        message += f": no node has the label {group.rules[0].key}"
    if group.size >= MANY and min_losses_for_outage(application) >= MANY // 2:
        severity = "warning"  # the scheduler seldom puts so many on one node
    if are_apart_by_volumes(group, HOSTNAME):
        message, severity = f"only their current volumes keep {group.text} on different nodes", "note"
    evidence = [*dict.fromkeys(f"it has a {r.text}" for r in rules)] or ["no rule selects its own pods"]
    evidence += [f"no node has the label {r.key} of its {r.kind}" for r in group.rules if r not in rules]
    rule, fix = _node_fix(group)
    how_many = "several pods" if is_required else group.all_word
    harmless = "with replication factor 1, losing any pod stops writes to part of the data"
    if application.are_separate_servers:
        harmless = f"{separate_servers(application)}: losing any node stops writes to those on it"
    has_data = any(not m.arbiter for m in application.members if m.name in group.members)
    voter = third_voter(group.first.peers, application) if has_data else ()
    setup = (*voter, *_as_in_one_zone(group), *_without_idle_terms(group, rules))
    loss = DomainLoss(node_crash(), f"with {how_many} on one node, losing that node", rule, harmless, setup)
    is_worth_a_note = _needs_every_member(group) or (application.are_separate_servers and not rules)
    return group.first.finding(
        f"spec.template.spec.{ANTI_AFFINITY}",
        message,
        *evidence,
        who_must_serve(application),
        simulation=Assuming(THIRD_VOTER if voter else "", loss),
        fix=fix,
        severity=severity,
        if_refuted="note" if not is_required and is_worth_a_note else None,
    )


def _needs_every_member(group: MemberGroup) -> bool:
    """Whether software that can replicate has replication factor 1. Clients often set a higher one per topic or
    collection.
    """
    return group.application.has_failover and group.application.rules.replication_factor == 1


def _may_have_zones(scope: Scope) -> bool:
    return not has_nodes(scope) or len(domains_of(scope.list(NODES), ZONE)) > 1


def _as_in_one_zone(group: MemberGroup) -> tuple[Edit, ...]:
    """The simulated cluster has three zones. In a live one with a single zone, a constraint over zones does nothing."""
    if _may_have_zones(group.first.scope):
        return ()
    return tuple(
        edit_pod_spec(w.obj, {CONSTRAINTS: [c for c in constraints if not is_zone(c["topologyKey"])]})
        for w in group.workloads
        if (constraints := w.pod_spec.get(CONSTRAINTS))
    )


def _without_idle_terms(group: MemberGroup, effective: list[SpreadRule]) -> Iterator[Edit]:
    """Simulated nodes get each label that a rule names, also one that real nodes lack."""
    idle = [r.term for r in group.rules if r not in effective and r.is_required]
    for workload in group.workloads:
        terms = required_terms(workload.pod_spec)
        if (kept := [t for t in terms if t not in idle]) != terms:
            yield edit_pod_spec(workload.obj, {"affinity": {"podAntiAffinity": {REQUIRED: kept}}})


def _node_fix(group: MemberGroup) -> tuple[tuple[Edit, ...], Fix]:
    """Return (the rule to simulate, the fix). For a cluster the fix has the rule only if each member finds a node with it."""
    scope, rule = group.first.scope, group.with_anti_affinity(HOSTNAME)
    needed = group.size + (group.first.kind == "Deployment")  # its rollout starts a further pod
    is_open = not group.are_interchangeable and not any(r.is_required and r.key != HOSTNAME for r in group.rules)
    zones = ". If the cluster has several zones, spread across them too" if is_open and _may_have_zones(scope) else ""
    if not scope.is_live and group.size >= MANY:
        # Without Honor a tainted node counts as an empty one, so that no other gets a second member. With it, cordoned
        # nodes do not count either, and only minDomains keeps the members from gathering on the last one.
        even = group.with_constraint(HOSTNAME, nodeTaintsPolicy="Honor", minDomains=MIN_DOMAINS)
        caveat = f"the pods are spread evenly; some stay Pending with fewer than {MIN_DOMAINS} nodes, or if the emptiest node is full or cannot attach their volume"
        return even, Fix("add a topology spread constraint across nodes", even, risk=caveat + zones)
    if not scope.is_live:
        volumes = (
            ", or if its volume is already bound to the node or zone of another pod"
            if group.application.has_volumes
            else ""
        )
        caveat = f"a pod stays Pending with fewer than {needed} nodes{volumes}{zones}"
        if group.application.holds_data and not group.application.has_volumes:
            caveat += ". The change restarts the pods, and without volumes each starts empty"
        return rule, Fix(FIX_TITLE, rule, risk=caveat)
    nodes = len(usable_nodes(scope, group.first.pod_spec))
    if not has_nodes(scope) or nodes >= needed:
        caveat = f"the pods restart one at a time; after that, one stays Pending while fewer than {needed} nodes can run them"
        return rule, schedulable_fix(group, HOSTNAME, Fix(FIX_TITLE, rule, risk=caveat + zones))
    if scope.was_read(PODS) and (constraint := _even_spread(group, nodes)) is not None:
        caveat = f"{nodes} nodes are too few for anti-affinity. The pods restart one at a time; one may stay Pending while a node is down"
        return constraint, Fix("add a topology spread constraint across nodes", constraint, risk=caveat)
    caveat = f"only {nodes} nodes can run its pods: with the rule, one would stay Pending"
    return rule, Fix(f"provide {needed} nodes, then {FIX_TITLE}", risk=caveat)


def _even_spread(group: MemberGroup, nodes: int) -> tuple[Edit, ...] | None:
    """Return a constraint with which all members find a node, and none of the nodes has too many."""
    for max_skew in range(1, ceil(group.size / max(1, nodes)) + 1):
        changes = group.with_constraint(HOSTNAME, max_skew)
        placement = rolled_out(group.workloads, changes)
        if not isinstance(placement, str):
            names = {member: name_of(node) for member, node in placement.items()}
            return changes if crowded_domain(group.application, names) is None else None
    return None


# zones-missing

ADD_CONSTRAINT = "add a topology spread constraint across zones"


@check(
    "zones-missing",
    "Pods can share a zone",
    severity="warning",
    reads="pod anti-affinity, topology spread constraints, node affinity, StorageClasses; the zones of nodes and volumes",
    proof="simulates the drill zone-loss with the worst placement that the rules allow",
    fix="add a topology spread constraint across zones",
    not_reported="too few zones to keep quorum; one StatefulSet per zone; pods without data; workloads with a "
    "spread-missing finding",
    reference="concepts/scheduling-eviction/topology-spread-constraints/",
    needs=(SETS, NODES),
)
def zones_missing(scope: Scope) -> Iterator[Finding]:
    """No required rule spreads the pods across zones, or a rule pins them all to one, so a zone outage takes down too
    many.

    Manifests do not show whether the cluster has zones. If they name none, it is a note.
    """
    if scope.is_live and len(domains_of(scope.list(NODES), ZONE)) < 2:
        return
    for group in (g for g in member_groups(scope) if not g.are_interchangeable):
        limits = [_allowed_zones(w) for w in group.workloads]
        if all(limit is not None and len(limit) == 1 for limit in limits):
            names = {zone for limit in limits for zone in limit or ()}
            finding = _tied(group, *names) if len(names) == 1 else None
        else:
            finding = _not_spread(group)
        if finding is not None:
            yield finding


def _allowed_zones(workload: AuditedWorkload) -> set[str] | None:
    """Return the zones to which its pods, or else the classes of its volumes, are limited; None if they are not."""
    own = allowed_values(workload.pod_spec, ZONE) or allowed_values(workload.pod_spec, OLD_ZONE)
    templates = workload.templates
    classes = (workload.scope.get(CLASSES, storage_class_name(t)) or {} for t in templates)
    return own or {zone for storage_class in classes for zone in zones_of_class(storage_class)} or None


def _tied(group: MemberGroup, zone: str) -> Finding | None:
    scope, software = group.first.scope, group.application.software
    alike = (w for w in scope.workloads if w.application is not None and w.application.software.id == software.id)
    if any(len(limit := _allowed_zones(w) or ()) == 1 and zone not in limit for w in alike):
        return None
    untied = tuple(c for w in group.workloads for c in allow_all_zones(w, scope.list(CLASSES)))
    if not untied or not _can_survive(group, untied):
        return None
    rule = untied if _is_spread(group) else (*untied, *group.with_constraint(ZONE))
    if name := next((name_of(c.new) for c in untied if c.new["kind"] == "StorageClass"), ""):
        field, cause = "spec.volumeClaimTemplates", f"StorageClass {name}"
        fix = Fix(
            "use a StorageClass for all zones, and spread the pods across them",
            risk=f"existing volumes stay in {zone}: quorate resize --zone moves them, one member at a time",
            immutable=field,
        )
    else:
        by_selector = any(map(is_zone, group.first.pod_spec.get("nodeSelector") or ()))
        field = f"spec.template.spec.{'nodeSelector' if by_selector else 'affinity.nodeAffinity'}"
        cause = "its nodeSelector" if by_selector else "node affinity"
        fix = _zone_fix(group, "allow all zones, and spread the pods across them", rule)
    return group.first.finding(
        field,
        f"{cause} pins {group.text} to zone {zone}",
        f"{cause} allows only {zone}",
        who_must_serve(group.application),
        simulation=DomainLoss("zone-loss", "losing that zone", rule),
        fix=fix,
    )


def _not_spread(group: MemberGroup) -> Finding | None:
    scope, application = group.first.scope, group.application
    if (
        _is_spread(group)
        or may_share_a_node(group)
        or any(is_zone(r.key) for w in group.workloads for r in idle_rules(w))
    ):
        return None
    rules = [r for r in group.rules if is_zone(r.key)]
    is_required = any(r.is_required for r in rules)
    message = f"no rule spreads {group.text} across zones"
    severity: Severity = "warning"
    if is_required:
        message = f"the placement rules let most of {group.text} share a zone"
    elif rules:
        message, severity = f"spreading {group.text} across zones is only preferred", "note"
    elif not scope.is_live and not scope.cached(f"{scope.namespace} names zones", lambda: _names_zones(scope)):
        message, severity = f"if the cluster has zones, no rule spreads {group.text} across them", "note"
    if not _can_survive(group, ()):
        return None
    if (bound := bound_domains(group, ZONE)) is not None:
        if crowded_domain(application, bound) is not None:
            return None  # no rule moves a volume: members-together-now reports how to move it
        message, severity = f"only their current volumes keep {group.text} spread across zones", "note"
    rule = group.with_constraint(ZONE)
    evidence = [*dict.fromkeys(f"it has a {r.text}" for r in rules)] or ["no rule across zones selects its own pods"]
    return group.first.finding(
        f"spec.template.spec.{CONSTRAINTS}",
        message,
        *evidence,
        who_must_serve(application),
        simulation=DomainLoss(
            "zone-loss", f"with {'most pods' if is_required else group.all_word} in one zone, losing that zone", rule
        ),
        fix=_zone_fix(group, ADD_CONSTRAINT, rule),
        severity=severity,
    )


def _is_spread(group: MemberGroup) -> bool:
    """A rule over racks or the like counts: its author knows the cluster's failure domains."""
    return group.is_covered_by([r for r in group.rules if r.is_required and r.key != HOSTNAME and r.max_skew == 1])


def _names_zones(scope: Scope) -> bool:
    """Whether the manifests show that they are meant for a cluster with zones."""
    return any(_allowed_zones(w) or any(is_zone(r.key) for r in rules_of(w.pod_spec)) for w in scope.workloads)


def _can_survive(group: MemberGroup, changes: tuple[Edit, ...]) -> bool:
    """Whether the members have so many zones that, evenly spread, they survive the loss of any."""
    scope = group.first.scope
    changed = {ObjectRef.of(o): o for o in apply_actions([group.first.obj], changes)}[group.first.ref]
    if scope.is_live:
        names: set[str] | None = domains_of(usable_nodes(scope, changed["spec"]["template"]["spec"]), ZONE)
    else:
        names = None if changes else _allowed_zones(group.first)
    if names is None:
        return True
    even = dict(zip(group.members, cycle(sorted(names)), strict=False))
    return len(names) > 1 and crowded_domain(group.application, even) is None


def _zone_fix(group: MemberGroup, title: str, rule: tuple[Edit, ...]) -> Fix:
    if not group.first.scope.is_live:
        volumes = ", or if its volume is already in the zone of another pod" if group.application.has_volumes else ""
        return Fix(
            title, rule, risk=f"a pod stays Pending if nodes lack the label {ZONE}, if its zone is full{volumes}"
        )
    caveat = "the pods restart one at a time; after that, one stays Pending while its zone is full or down"
    return schedulable_fix(group, ZONE, Fix(title, rule, risk=caveat))


# spread-selects-nothing


@check(
    "spread-selects-nothing",
    "Anti-affinity or spread constraint selects no pods",
    severity="warning",
    reads="the labelSelectors of pod anti-affinity and topology spread constraints; the labels of the pods in the "
    "namespace",
    proof="runs the simulated scheduler with only one schedulable node",
    fix="set the labelSelector to the workload's own pod labels",
    not_reported="a single replica; a rule that selects other pods or names another application; another rule has the "
    "same effect",
    reference="concepts/scheduling-eviction/topology-spread-constraints/",
)
def spread_selects_nothing(scope: Scope) -> Iterator[Finding]:
    """The labelSelector of a rule that should keep the pods apart matches no pods, usually because of a typo or a
    renamed label.

    The API server accepts the rule, and the scheduler finds it satisfied on every node.
    """
    for group in member_groups(scope):
        for workload in group.workloads:
            yield from (_idle_rule(group, workload, rule) for rule in idle_rules(workload))


def _idle_rule(group: MemberGroup, workload: AuditedWorkload, rule: SpreadRule) -> Finding:
    corrected = {**rule.term, "labelSelector": group.common_selector() or workload.spec["selector"]}
    before, after = (
        tuple(p for w in group.workloads for p in minimal_pods(w, _as_required(rule, term)))
        for term in (rule.term, corrected)
    )
    requested = _selector_text(rule.term.get("labelSelector"))
    labels = ",".join(f"{k}={v}" for k, v in workload.pod_labels.items())
    return workload.finding(
        f"{rule.field}.labelSelector",
        f"the labelSelector of its {rule.kind} across {domain_word(rule.key)}s matches no pods",
        f"the rule selects {requested}" if requested else "the rule has no labelSelector",
        f"its pods have {labels}",
        simulation=partial(_schedule_on_one_node, rule, before, after),
        fix=_selector_fix(group, rule, with_replaced_term(workload, rule, corrected)),
    )


def _selector_text(selector: Obj | None) -> str:
    pairs = [f"{k}={v}" for k, v in field_at(selector, "matchLabels").items()]
    expressions = (selector or {}).get("matchExpressions") or ()
    texts = (f"{e['key']} {e['operator']} {'|'.join(e.get('values') or ())}".rstrip() for e in expressions)
    return ",".join((*pairs, *texts))


def _as_required(rule: SpreadRule, term: Obj) -> Obj:
    """Return a pod spec with only this rule. The scheduler may ignore a preferred one, so that would show nothing."""
    term = without(term, "namespaces", "nodeTaintsPolicy")
    if rule.is_constraint:
        return {CONSTRAINTS: [{**term, "whenUnsatisfiable": "DoNotSchedule"}]}
    return {"affinity": {"podAntiAffinity": {REQUIRED: [term]}}}


def _selector_fix(group: MemberGroup, rule: SpreadRule, change: Edit) -> Fix:
    title, scope, word = "set the labelSelector to its own pod labels", group.first.scope, domain_word(rule.key)
    if not rule.is_required:
        return Fix(title, (change,), risk="the pods restart one at a time, and the rule is still only preferred")
    caveat = f"the rule then takes effect: a pod stays Pending with too few {word}s, or if its volume is bound to the {word} of another pod"
    fix = Fix(title, (change,), risk=caveat)
    return schedulable_fix(group, rule.key, fix) if scope.is_live else fix


def _schedule_on_one_node(
    rule: SpreadRule, pods: tuple[Obj, ...], fixed_pods: tuple[Obj, ...], trial: Trial
) -> Simulated:
    """Of two nodes in different domains one is cordoned. A working rule keeps some of the pods off the other."""
    nodes = [empty_node(name, {rule.key: name}, cordoned=name == "node-1") for name in ("node-0", "node-1")]
    before, after = (len(p) - len(left_pending(trial.simulator, nodes, p)) for p in (pods, fixed_pods))
    if after >= before:
        return refuted("the right selector does not change the placement")
    even = "" if rule.is_required else "even as a required rule, "
    return Simulated(
        f"{even}the scheduler puts all {before} pods on one node; with the right selector, only {after}",
        "scheduling",
        f"{before} on one node",
        f"{after} on one node",
        fix_helps=bool(trial.changes),
    )


# spread-impossible

AUTOSCALER_KEYS = ("karpenter.sh/", "cluster-autoscaler.kubernetes.io/")
"""Prefixes of the labels and annotations that autoscalers give to nodes."""


@check(
    "spread-impossible",
    "Required placement rule cannot be satisfied",
    severity="error",
    reads="required pod anti-affinity and topology spread constraints; the labels and taints of the nodes",
    proof="runs the simulated scheduler on empty copies of the nodes. A warning if an autoscaler can add nodes",
    fix="add nodes or zones, or use a topology spread constraint with a larger maxSkew",
    not_reported="nodes that are only cordoned or not ready",
    reference="concepts/scheduling-eviction/topology-spread-constraints/",
    needs=(SETS, NODES),
)
def spread_impossible(scope: Scope) -> Iterator[Finding]:
    """A required rule needs more nodes or zones than the pods can use, so some pods stay Pending.

    Manifests show this only if they list the nodes or zones.
    """
    if scope.is_live and not has_nodes(scope):
        return
    reported: set[AuditedWorkload] = set()
    for workload in (w for w in scope.workloads if w.replicas):
        for rule in (r for r in rules_of(workload.pod_spec) if r.is_required and r.selects(workload)):
            members = [w for w in workload.peers if rule in rules_of(w.pod_spec) and rule.selects(w)]
            if workload not in reported and (finding := _without_room(workload, members, rule)) is not None:
                reported.update(members)
                yield finding


def _without_room(workload: AuditedWorkload, members: Sequence[AuditedWorkload], rule: SpreadRule) -> Finding | None:
    scope, word, size = workload.scope, domain_word(rule.key), sum(w.replicas for w in members)
    if scope.is_live:
        nodes = [n for w in members for n in usable_nodes(scope, w.pod_spec)]
    else:
        limits = [allowed_values(w.pod_spec, rule.key) for w in members]
        values = sorted({v for limit in limits for v in limit or ()}) if all(limits) else []
        nodes = [empty_node(f"node-{i}", {rule.key: value}) for i, value in enumerate(values)]
    room = _room(workload, rule, nodes)
    if not nodes or room is None or room >= size:
        return None
    domains = len(domains_of(nodes, rule.key))
    message = f"its {rule.kind} allows only {room} of {size} pods in the {_count(domains, word)} available"
    if not domains:
        message = f"its {rule.kind} needs the node label {rule.key}, which no eligible node has"
    autoscaler = (
        _autoscaler(scope) if rule.key == HOSTNAME and allowed_values(workload.pod_spec, HOSTNAME) is None else ""
    )
    evidence = [
        f"it has a {rule.text}",
        f"its pods can use {join_words(sorted(domains_of(nodes, rule.key))) or 'none'}",
    ]
    fix = _room_fix(members, rule, domains, size)
    specs = [c.new["spec"]["template"]["spec"] for c in fix.edits]
    simulate = partial(
        _schedule_on_empty_nodes,
        tuple(_copies(scope, members)) if scope.is_live else tuple(nodes),
        _pods(members, [w.pod_spec for w in members], rule.key),
        _pods(members, specs, rule.key) if specs else (),
    )
    return workload.finding(
        rule.field,
        message,
        *evidence,
        *([f"{autoscaler} may add nodes"] if autoscaler else ()),
        simulation=simulate,
        fix=fix,
        severity="warning" if autoscaler else "error",
    )


def _count(number: int, word: str) -> str:
    return f"one {word}" if number == 1 else f"{number} {word}s"


def _room(workload: AuditedWorkload, rule: SpreadRule, nodes: Sequence[Obj]) -> int | None:
    """Return how many pods the rule lets onto these nodes; None for any number."""
    domains = len(domains_of(nodes, rule.key))
    if not rule.is_constraint:
        return domains if all(label_of(n, rule.key) for n in nodes) else None
    counted = domains
    if workload.scope.is_live:
        # A domain that the pods cannot use still counts, with no pods, unless the constraint says otherwise.
        spec = {} if rule.term.get("nodeAffinityPolicy") == "Ignore" else workload.pod_spec
        if rule.term.get("nodeTaintsPolicy") == "Honor":
            seen = usable_nodes(workload.scope, {**spec, "tolerations": workload.pod_spec.get("tolerations")})
        else:
            seen = selected_nodes(workload.scope, spec)
        counted = len(domains_of(seen, rule.key))
    is_limited = not domains or counted > domains or counted < int(rule.term.get("minDomains") or 1)
    return domains * rule.max_skew if is_limited else None


def _autoscaler(scope: Scope) -> str:
    """Return the node autoscaler that the cluster shows signs of; "" if none."""
    marks = (k for n in scope.list(NODES) for part in ("labels", "annotations") for k in n["metadata"].get(part) or ())
    names = [k for k in marks if k.startswith(AUTOSCALER_KEYS)]
    names += [name_of(o) for r in (DEPLOYMENTS, "configmaps") for o in scope.evidence.objects.list(r)]
    names += [(e.get("source") or {}).get("component") or "" for e in scope.list("events")]
    return next((known for known in ("karpenter", "cluster-autoscaler") if any(known in n for n in names)), "")


def _room_fix(members: Sequence[AuditedWorkload], rule: SpreadRule, domains: int, size: int) -> Fix:
    word, is_live = domain_word(rule.key), members[0].scope.is_live
    if not domains:
        return Fix(f"label the nodes with {rule.key}, or correct the topologyKey", (get("nodes", L=rule.key),))
    needed, most = ceil(size / rule.max_skew), ceil(size / domains)
    relaxed = tuple(_relaxed(w, rule, most) for w in members)
    if domains == 1:
        return Fix(
            f"make {needed} {word}s available to the pods",
            risk=f"without the rule, losing their one {word} would take down all of them",
        )
    if is_live and (not members[0].scope.was_read(PODS) or isinstance(rolled_out(members, relaxed), str)):
        # Anti-affinity works both ways, so a change of the template does not free the nodes of pods that still run.
        return Fix(
            f"make {needed} {word}s available to the pods",
            risk="relaxing the rule does not help while the pods run: their own rule, or their volumes, still block the next pod",
        )
    caveat = f"losing one {word} then takes down {most} pods; {needed} {word}s would be safer"
    if is_live and members[0].kind == "StatefulSet":
        caveat += ". Then delete the Pending pod: it keeps the old rule"
    elif not rule.is_constraint:
        caveat += ". Running pods block the next one until they restart"
    return Fix(f"use a topology spread constraint with maxSkew: {most}", relaxed, risk=caveat)


def _relaxed(workload: AuditedWorkload, rule: SpreadRule, max_skew: int) -> Edit:
    if rule.is_constraint:
        return with_replaced_term(workload, rule, {**rule.term, "maxSkew": max_skew})
    selector = rule.term["labelSelector"]
    terms = [r.term for r in rules_of(workload.pod_spec) if r.is_required and not r.is_constraint and r != rule]
    if rule.key != HOSTNAME and not any(t["topologyKey"] == HOSTNAME for t in terms):
        terms.append({**rule.term, "topologyKey": HOSTNAME})  # different zones have implied different nodes
    patch = constraint_patch(workload.pod_spec, rule.key, selector, max_skew)
    return edit_pod_spec(workload.obj, {**patch, "affinity": {"podAntiAffinity": {REQUIRED: terms or None}}})


def _copies(scope: Scope, members: Sequence[AuditedWorkload]) -> Iterator[Obj]:
    """Yield the nodes that the members' rules count."""
    sees_all = any(r.term.get("nodeAffinityPolicy") == "Ignore" for w in members for r in rules_of(w.pod_spec))
    nodes = {name_of(n): n for w in members for n in selected_nodes(scope, {} if sees_all else w.pod_spec)}
    return map(copy_of_node, nodes.values())


def _pods(members: Sequence[AuditedWorkload], specs: Sequence[Obj], key: str) -> tuple[Obj, ...]:
    """Return the members' pods. They need no other pods; for manifests, whose nodes are made up, they have only rules over the key."""
    pods: list[Obj] = []
    for workload, spec in zip(members, specs, strict=True):
        if workload.scope.is_live:
            own = {**spec, "affinity": without(spec.get("affinity") or {}, "podAffinity")}
        else:
            rules = [r for r in rules_of(spec) if r.is_required and r.key == key]
            terms = [without(r.term, "namespaces") for r in rules if not r.is_constraint]
            own = {
                CONSTRAINTS: [r.term for r in rules if r.is_constraint],
                "affinity": {"podAntiAffinity": {REQUIRED: terms}},
            }
        pods += minimal_pods(workload, own)
    return tuple(pods)


def _schedule_on_empty_nodes(
    nodes: tuple[Obj, ...], pods: tuple[Obj, ...], fixed_pods: tuple[Obj, ...], trial: Trial
) -> Simulated:
    """The scheduler places the pods on empty nodes. `fixed_pods`: the pods with the fix; none if it changes no object."""
    pending = left_pending(trial.simulator, nodes, pods)
    if not pending:
        return refuted("the scheduler finds a node for every pod")
    still = left_pending(trial.simulator, nodes, fixed_pods) if fixed_pods else None
    who = f"{join_words(pending) if len(pending) < 3 else f'{len(pending)} pods'} {verb(pending, 'stays')}"
    return Simulated(
        f"{who} Pending, even on empty nodes",
        "scheduling",
        f"{len(pending)} Pending",
        "" if still is None else f"{len(still)} Pending",
        next(iter(pending.values())),
        fix_helps=still == {},
    )
