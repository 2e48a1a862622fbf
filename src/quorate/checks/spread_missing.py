"""spread-missing"""

import re
from collections.abc import Iterator
from math import ceil

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import (
    are_apart_by_volumes,
    domains_of,
    has_nodes,
    rolled_out,
    schedulable_fix,
    usable_nodes,
)
from quorate.audit.placement.spread_rules import (
    ANTI_AFFINITY,
    CONSTRAINTS,
    REQUIRED,
    MemberGroup,
    SpreadRule,
    allowed_values,
    is_zone,
    member_groups,
    required_terms,
)
from quorate.audit.resources import CLAIMS, NODES, PODS
from quorate.audit.scope import Scope
from quorate.checks._assumptions import THIRD_VOTER, Assuming, separate_servers, third_voter
from quorate.checks._domain_loss import DomainLoss, crowded_domain, node_crash
from quorate.checks._evictions import fewest_that_stop
from quorate.checks._idle_rules import idle_rules
from quorate.checks.check import check
from quorate.kube.node_labels import HOSTNAME, ZONE
from quorate.model.application import who_must_serve
from quorate.model.finding import Finding, Severity
from quorate.model.fix import Edit, Fix, edit_pod_spec

TITLE_OF_FIX = "require anti-affinity per node"
MANY = 8
"""From so many members on, a node for each cannot be taken for granted."""
FEWEST_NODES = 4
"""Over which so many are spread at least, so that a node has about a quarter of them."""


@check(
    "spread-missing",
    "Members may share a node",
    severity="error",
    sources=("r3", "b2"),
    reads="pod anti-affinity and topology spread constraints; in a cluster also the nodes and the volumes",
    proof="the drill node-crash, with the worst placement that the rules allow",
    fix="required anti-affinity per node; a spread constraint if a cluster has fewer nodes than members, and in manifests from 8 members on",
    silent="one member; one usable node; members that are tied to one node, or kept apart by a host port; a preferred rule for "
    "interchangeable members without data, or for members whose volumes keep them apart",
)
def spread_missing(scope: Scope) -> Iterator[Finding]:
    """No required rule keeps the members on different nodes, so the loss of one node can take several of them, or all.

    A preferred rule is not enough: the scheduler passes over it when the other nodes are full or cordoned, as during an
    upgrade, and nothing moves the members apart afterwards. As it mostly works, it makes a warning, not an error.
    """
    for group in filter(may_share_a_node, member_groups(scope)):
        if _effective_rules(group) and are_apart_by_volumes(group, HOSTNAME):
            continue  # the rule has placed them, and the volumes hold them there
        if not any(r.key == HOSTNAME for w in group.workloads for r in idle_rules(w)):
            yield _finding(group)


def may_share_a_node(group: MemberGroup) -> bool:
    scope, rules = group.first.scope, _effective_rules(group)
    strict = [r for r in rules if r.is_required and (not r.is_constraint or (r.key, r.max_skew) == (HOSTNAME, 1))]
    if group.is_covered_by(strict) or any(map(_is_tied_to_a_node, group.workloads)) or _has_host_port(group):
        return False
    if rules and group.are_interchangeable:
        return False
    if not has_nodes(scope):
        return True
    nodes = len({n["metadata"]["name"] for w in group.workloads for n in usable_nodes(scope, w.pod_spec)})
    limits = [
        r for r in rules if r.is_required and r.key == HOSTNAME and r.max_skew <= ceil(group.size / max(1, nodes))
    ]
    return nodes > 1 and not group.is_covered_by(limits)


def _effective_rules(group: MemberGroup) -> list[SpreadRule]:
    """Anti-affinity over a label that no node has keeps no pod from any node."""
    scope = group.first.scope
    if not has_nodes(scope):
        return [r for r in group.rules if r.is_constraint or not _is_misspelt(r.key)]
    return [r for r in group.rules if r.is_constraint or domains_of(scope.list(NODES), r.key)]


def _is_misspelt(key: str) -> bool:
    """Whether it is meant to be the label of the host. Labels in other domains may be the cluster's own."""
    return key != HOSTNAME and bool(
        re.fullmatch(r"((\w+\.)?(kubernetes|k8s)\.io[/.])?host-?name|kubernetes\.io/(host|node)", key.lower())
    )


def _is_tied_to_a_node(workload: AuditedWorkload) -> bool:
    """Whether its pods name their node, must be beside other pods, or share a volume that only one node can have."""
    spec, rehearsed = workload.pod_spec, workload.rehearsed
    if workload.replicas < 2:
        return False
    beside = ((spec.get("affinity") or {}).get("podAffinity") or {}).get(REQUIRED) or ()
    if spec.get("nodeName") or len(allowed_values(spec, HOSTNAME) or ()) == 1:
        return True
    if rehearsed is not None and rehearsed.shared_claim:
        claim = workload.scope.get(CLAIMS, rehearsed.shared_claim)
        return claim is None or "ReadWriteMany" not in (claim["spec"].get("accessModes") or ())
    return any(term.get("topologyKey") == HOSTNAME for term in beside)


def _has_host_port(group: MemberGroup) -> bool:
    """Whether all members take the same port of their node."""
    taken = (
        {
            port.get("hostPort") or (port.get("containerPort") if w.pod_spec.get("hostNetwork") else None)
            for container in w.pod_spec["containers"]
            for port in container.get("ports") or ()
        }
        for w in group.workloads
    )
    return bool(set.intersection(*taken) - {None})


def _finding(group: MemberGroup) -> Finding:
    application, rules = group.application, _effective_rules(group)
    is_required = any(r.is_required for r in rules)
    message = f"nothing keeps {group.text} on different nodes"
    severity: Severity = "warning" if group.are_interchangeable or application.has_copies_to_promote else "error"
    if is_required:
        message = f"its rules let some of {group.text} share a node"
    elif rules:
        message, severity = f"keeping {group.text} apart is only preferred", "warning"
    elif group.rules:
        message += f": no node has the label {group.rules[0].key}"
    if group.size >= MANY and fewest_that_stop(application) >= MANY // 2:
        severity = "warning"  # the scheduler seldom puts so many on one node
    if are_apart_by_volumes(group, HOSTNAME):
        message, severity = f"only their present volumes keep {group.text} on different nodes", "note"
    evidence = [*dict.fromkeys(f"it has a {r.text}" for r in rules)] or ["no rule selects its own pods"]
    evidence += [f"no node has the label {r.key} of its {r.kind}" for r in group.rules if r not in rules]
    rule, fix = _fix(group)
    how_many = "several" if is_required else group.all_word
    harmless = "with one copy of the data, the loss of any member stops writes to part of it"
    if application.are_separate_servers:
        harmless = f"{separate_servers(application)}: the loss of any node stops writes to those on it"
    has_data = any(not m.arbiter for m in application.members if m.name in group.members)
    voter = third_voter(group.first.peers, application) if has_data else ()
    setup = (*voter, *_as_in_one_zone(group), *_without_idle_terms(group, rules))
    loss = DomainLoss(node_crash(), f"with {how_many} on one node, its loss", rule, harmless, setup)
    is_worth_a_note = _needs_every_member(group) or (application.are_separate_servers and not rules)
    return Finding(
        subject=group.first.ref,
        field=f"spec.template.spec.{ANTI_AFFINITY}",
        message=message,
        evidence=(*evidence, who_must_serve(application)),
        simulation=Assuming(THIRD_VOTER if voter else "", loss),
        fix=fix,
        workload=group.first.ref,
        severity=severity,
        if_refuted="note" if not is_required and is_worth_a_note else None,
    )


def _needs_every_member(group: MemberGroup) -> bool:
    """Whether software that can keep copies is set to keep one. Users often ask for more, per topic or collection."""
    return group.application.can_take_over and group.application.rules.copies == 1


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


def _fix(group: MemberGroup) -> tuple[tuple[Edit, ...], Fix]:
    """Return (the rule to play, the fix). For a cluster the fix has the rule only if each member finds a node with it."""
    scope, rule = group.first.scope, group.with_anti_affinity(HOSTNAME)
    needed = group.size + (group.first.ref.kind == "Deployment")  # its rollout starts a further pod
    is_open = not group.are_interchangeable and not any(r.is_required and r.key != HOSTNAME for r in group.rules)
    zones = ". With several zones, spread over them too" if is_open and _may_have_zones(scope) else ""
    if not scope.is_live and group.size >= MANY:
        # Without Honor a tainted node counts as an empty one, so that no other gets a second member. With it, cordoned
        # nodes do not count either, and only minDomains keeps the members from gathering on the last one.
        even = group.with_constraint(HOSTNAME, nodeTaintsPolicy="Honor", minDomains=FEWEST_NODES)
        caveat = f"members share the nodes evenly; some stay Pending with fewer than {FEWEST_NODES} nodes, or if the emptiest is full or lacks their volume"
        return even, Fix("add a spread constraint per node", even, risk=caveat + zones)
    if not scope.is_live:
        volumes = (
            ", or if its volume is already bound to another's node or zone" if group.application.has_volumes else ""
        )
        caveat = f"a member stays Pending with fewer than {needed} nodes{volumes}{zones}"
        if group.application.holds_data and not group.application.has_volumes:
            caveat += ". The change restarts the members, and without volumes each begins empty"
        return rule, Fix(TITLE_OF_FIX, rule, risk=caveat)
    nodes = len(usable_nodes(scope, group.first.pod_spec))
    if not has_nodes(scope) or nodes >= needed:
        caveat = f"the members restart one by one; from then on one stays Pending while fewer than {needed} nodes can take them"
        return rule, schedulable_fix(group, HOSTNAME, Fix(TITLE_OF_FIX, rule, risk=caveat + zones))
    if scope.was_read(PODS) and (constraint := _even_spread(group, nodes)) is not None:
        caveat = f"{nodes} nodes are too few for anti-affinity. The members restart one by one; one may wait while a node is away"
        return constraint, Fix("add a spread constraint per node", constraint, risk=caveat)
    caveat = f"only {nodes} nodes can take its pods: with the rule a member would stay Pending"
    return rule, Fix(f"provide {needed} nodes, then {TITLE_OF_FIX}", risk=caveat)


def _even_spread(group: MemberGroup, nodes: int) -> tuple[Edit, ...] | None:
    """Return a constraint with which all members find a node, and none of the nodes has too many."""
    for max_skew in range(1, ceil(group.size / max(1, nodes)) + 1):
        changes = group.with_constraint(HOSTNAME, max_skew)
        placement = rolled_out(group.workloads, changes)
        if not isinstance(placement, str):
            names = {member: node["metadata"]["name"] for member, node in placement.items()}
            return changes if crowded_domain(group.application, names) is None else None
    return None
