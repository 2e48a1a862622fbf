"""spread-impossible"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from math import ceil

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import domains_of, has_nodes, label_of, rolled_out, selected_nodes, usable_nodes
from quorate.audit.placement.spread_rules import (
    CONSTRAINTS,
    REQUIRED,
    SpreadRule,
    allowed_values,
    constraint_patch,
    domain_word,
    rules_of,
    with_replaced_term,
)
from quorate.audit.resources import DEPLOYMENTS, NODES, PODS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._scheduling import bare_node, bare_pods, copy_of_node, left_pending
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.node_labels import HOSTNAME
from quorate.model.command import get
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Edit, Fix, edit_pod_spec
from quorate.model.wording import join_words

AUTOSCALER_KEYS = ("karpenter.sh/", "cluster-autoscaler.kubernetes.io/")
"""Prefixes of the labels and annotations that autoscalers give to nodes."""


@check(
    "spread-impossible",
    "A required rule leaves members without a node",
    severity="error",
    sources=("a10",),
    reads="required pod anti-affinity and topology spread constraints; the labels and taints of the nodes",
    proof="the simulated scheduler, on empty copies of the nodes",
    fix="more nodes or zones, or a spread constraint with a maxSkew that they allow",
    silent="nodes that are only cordoned or not ready; if an autoscaler can add nodes, it is a warning",
    needs=(SETS, NODES),
)
def spread_impossible(scope: Scope) -> Iterator[Finding]:
    """A required rule needs more nodes or zones than the members may use, so some of them stay Pending for good.

    Manifests show it only if they name the nodes or zones themselves.
    """
    if scope.is_live and not has_nodes(scope):
        return
    reported: set[AuditedWorkload] = set()
    for workload in (w for w in scope.workloads if w.replicas):
        for rule in (r for r in rules_of(workload.pod_spec) if r.is_required and r.selects(workload)):
            members = [w for w in workload.peers if any(_is_same(r, rule, w) for r in rules_of(w.pod_spec))]
            if workload not in reported and (finding := _finding(workload, members, rule)) is not None:
                reported.update(members)
                yield finding


def _is_same(own: SpreadRule, rule: SpreadRule, workload: AuditedWorkload) -> bool:
    return own == rule and rule.selects(workload)


def _finding(workload: AuditedWorkload, members: Sequence[AuditedWorkload], rule: SpreadRule) -> Finding | None:
    scope, word, size = workload.scope, domain_word(rule.key), sum(w.replicas for w in members)
    if scope.is_live:
        nodes = [n for w in members for n in usable_nodes(scope, w.pod_spec)]
    else:
        limits = [allowed_values(w.pod_spec, rule.key) for w in members]
        values = sorted({v for limit in limits for v in limit or ()}) if all(limits) else []
        nodes = [bare_node(f"node-{i}", {rule.key: value}) for i, value in enumerate(values)]
    room = _room(workload, rule, nodes)
    if not nodes or room is None or room >= size:
        return None
    domains = len(domains_of(nodes, rule.key))
    message = f"its {rule.kind} has room for {room} of {size} members in the {_count(domains, word)} that they may use"
    if not domains:
        message = f"its {rule.kind} needs the label {rule.key}, which none of its nodes has"
    autoscaler = (
        _autoscaler(scope) if rule.key == HOSTNAME and allowed_values(workload.pod_spec, HOSTNAME) is None else ""
    )
    evidence = [
        f"it has a {rule.text}",
        f"its pods may use {join_words(sorted(domains_of(nodes, rule.key))) or 'none'}",
    ]
    fix = _fix(members, rule, domains, size)
    specs = [c.new["spec"]["template"]["spec"] for c in fix.edits]
    play = FirstPlacement(
        tuple(_copies(scope, members)) if scope.is_live else tuple(nodes),
        _pods(members, [w.pod_spec for w in members], rule.key),
        _pods(members, specs, rule.key) if specs else (),
    )
    return Finding(
        subject=workload.ref,
        field=rule.field,
        message=message,
        evidence=(*evidence, *([f"{autoscaler} may add nodes"] if autoscaler else ())),
        simulation=play,
        fix=fix,
        workload=workload.ref,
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
    """Return the autoscaler of nodes that the cluster shows signs of; "" if it shows none."""
    marks = (k for n in scope.list(NODES) for part in ("labels", "annotations") for k in n["metadata"].get(part) or ())
    names = [k for k in marks if k.startswith(AUTOSCALER_KEYS)]
    names += [o["metadata"]["name"] for r in (DEPLOYMENTS, "configmaps") for o in scope.evidence.objects.list(r)]
    names += [(e.get("source") or {}).get("component") or "" for e in scope.list("events")]
    return next((known for known in ("karpenter", "cluster-autoscaler") if any(known in n for n in names)), "")


def _fix(members: Sequence[AuditedWorkload], rule: SpreadRule, domains: int, size: int) -> Fix:
    word, is_live = domain_word(rule.key), members[0].scope.is_live
    if not domains:
        return Fix(f"give the nodes the label {rule.key}, or correct the topologyKey", (get("nodes", L=rule.key),))
    needed, most = ceil(size / rule.max_skew), ceil(size / domains)
    relaxed = tuple(_relaxed(w, rule, most) for w in members)
    if domains == 1:
        return Fix(
            f"let the members use {needed} {word}s", risk=f"without the rule they would all fail with their one {word}"
        )
    if is_live and (not members[0].scope.was_read(PODS) or isinstance(rolled_out(members, relaxed), str)):
        # Anti-affinity works both ways, so a change of the template does not free the nodes of pods that still run.
        return Fix(
            f"let the members use {needed} {word}s",
            risk="a looser rule does not help while the members run: their own rule, or their volumes, keep the next one away",
        )
    caveat = f"{most} members then fail with one {word}; {needed} {word}s would be safer"
    if is_live and members[0].ref.kind == "StatefulSet":
        caveat += ". Then delete the Pending pod: it keeps the old rule"
    elif not rule.is_constraint:
        caveat += ". Members that already run keep the next one away until they restart"
    return Fix(f"use a spread constraint with maxSkew {most}", relaxed, risk=caveat)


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
    nodes = {n["metadata"]["name"]: n for w in members for n in selected_nodes(scope, {} if sees_all else w.pod_spec)}
    return map(copy_of_node, nodes.values())


def _pods(members: Sequence[AuditedWorkload], specs: Sequence[Obj], key: str) -> tuple[Obj, ...]:
    """Return the members' pods. They need no other pods; for manifests, whose nodes are made up, they have only rules over the key."""
    pods: list[Obj] = []
    for workload, spec in zip(members, specs, strict=True):
        if workload.scope.is_live:
            own = {**spec, "affinity": {k: v for k, v in (spec.get("affinity") or {}).items() if k != "podAffinity"}}
        else:
            rules = [r for r in rules_of(spec) if r.is_required and r.key == key]
            terms = [{k: v for k, v in r.term.items() if k != "namespaces"} for r in rules if not r.is_constraint]
            own = {
                CONSTRAINTS: [r.term for r in rules if r.is_constraint],
                "affinity": {"podAntiAffinity": {REQUIRED: terms}},
            }
        pods += bare_pods(workload, own)
    return tuple(pods)


@dataclass(frozen=True, slots=True)
class FirstPlacement:
    """A Simulation: the scheduler places the pods on empty nodes. `after`: the pods with the fix; none if it changes no object."""

    nodes: tuple[Obj, ...]
    before: tuple[Obj, ...]
    after: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        pending = left_pending(trial.simulator, self.nodes, self.before)
        if not pending:
            return refuted("the scheduler finds a node for every member")
        still = left_pending(trial.simulator, self.nodes, self.after) if self.after else None
        who = (
            f"{join_words(list(pending))} {'stay' if len(pending) > 1 else 'stays'}"
            if len(pending) < 3
            else f"{len(pending)} stay"
        )
        return Simulated(
            f"{who} Pending, even on empty nodes",
            "scheduling",
            f"{len(pending)} Pending",
            "" if still is None else f"{len(still)} Pending",
            next(iter(pending.values())),
            fix_helps=still == {},
        )
