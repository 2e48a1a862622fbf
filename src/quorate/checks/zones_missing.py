"""zones-missing"""

from collections.abc import Iterator
from itertools import cycle

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import bound_domains, domains_of, schedulable_fix, usable_nodes
from quorate.audit.placement.spread_rules import (
    CONSTRAINTS,
    MemberGroup,
    allowed_values,
    is_zone,
    member_groups,
    rules_of,
)
from quorate.audit.resources import CLASSES, NODES, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial_objects import proposed_changes
from quorate.checks._domain_loss import DomainLoss, crowded_domain
from quorate.checks._idle_rules import idle_rules
from quorate.checks.check import check
from quorate.checks.spread_missing import may_share_a_node
from quorate.kube.claims import storage_class_name
from quorate.kube.node_labels import HOSTNAME, ZONE
from quorate.model.application import who_must_serve
from quorate.model.finding import Finding, Severity
from quorate.model.fix import Edit, Fix, ObjectRef, apply_actions
from quorate.rehearse.fixes import zones

ADD_CONSTRAINT = "add a spread constraint over zones"


@check(
    "zones-missing",
    "Members may share a zone",
    severity="warning",
    sources=("r3",),
    reads="pod anti-affinity, topology spread constraints, node affinity, storage classes; the zones of nodes and volumes",
    proof="the drill zone-loss, with the worst placement that the rules allow",
    fix="a spread constraint over zones",
    silent="clusters of one zone, or of too few for a majority to survive; a set for each zone; members without data; while "
    "spread-missing is reported; manifests that name no zone, unless the software needs a majority",
    needs=(SETS, NODES),
)
def zones_missing(scope: Scope) -> Iterator[Finding]:
    """No required rule spreads the members over zones, or a rule ties them all to one, so the loss of that zone takes
    too many.

    Manifests do not show whether the cluster has zones. If they name none, only groups that need a majority get a note.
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
    own = allowed_values(workload.pod_spec, ZONE) or allowed_values(workload.pod_spec, zones.OLD_ZONE)
    templates = workload.obj["spec"].get("volumeClaimTemplates") or ()
    classes = (workload.scope.get(CLASSES, storage_class_name(t)) or {} for t in templates)
    expressions = (e for c in classes for t in c.get("allowedTopologies") or () for e in t["matchLabelExpressions"])
    return own or {zone for e in expressions if is_zone(e["key"]) for zone in e["values"]} or None


def _tied(group: MemberGroup, zone: str) -> Finding | None:
    scope, software = group.first.scope, group.application.software
    alike = (w for w in scope.workloads if w.application is not None and w.application.software.id == software.id)
    if any(len(limit := _allowed_zones(w) or ()) == 1 and zone not in limit for w in alike):
        return None
    untied = tuple(c for w in group.workloads for c in proposed_changes(zones.propose, w))
    if not untied or not _can_survive(group, untied):
        return None
    rule = untied if _is_spread(group) else (*untied, *group.with_constraint(ZONE))
    if name := next((c.new["metadata"]["name"] for c in untied if c.new["kind"] == "StorageClass"), ""):
        field, cause = "spec.volumeClaimTemplates", f"StorageClass {name}"
        fix = Fix(
            "use a storage class for all zones, and spread the members over them",
            risk=f"volumes that exist stay in {zone}: rebuild one member at a time from its peers",
            immutable=field,
        )
    else:
        by_selector = any(map(is_zone, group.first.pod_spec.get("nodeSelector") or ()))
        field, cause = (
            ("nodeSelector", "its nodeSelector") if by_selector else ("affinity.nodeAffinity", "node affinity")
        )
        field, fix = (
            f"spec.template.spec.{field}",
            _fix(group, "allow all zones, and spread the members over them", rule),
        )
    return Finding(
        subject=group.first.ref,
        field=field,
        message=f"{cause} ties {group.text} to zone {zone}",
        evidence=(f"{cause} allows only {zone}", who_must_serve(group.application)),
        simulation=DomainLoss("zone-loss", "the loss of that zone", rule),
        fix=fix,
        workload=group.first.ref,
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
    message = f"nothing spreads {group.text} over zones"
    severity: Severity = "warning"
    if is_required:
        message = f"its rules let most of {group.text} share a zone"
    elif rules:
        message, severity = f"spreading {group.text} over zones is only preferred", "note"
    elif not scope.is_live and not _names_zones(scope):
        if application.rules.votes < 2:
            return None
        message, severity = f"if the cluster has zones, nothing spreads {group.text} over them", "note"
    if not _can_survive(group, ()):
        return None
    if (bound := bound_domains(group, ZONE)) is not None:
        if crowded_domain(application, bound) is not None:
            return None  # no rule moves a volume: members-together-now says what does
        message, severity = f"only their present volumes keep {group.text} spread over zones", "note"
    rule = group.with_constraint(ZONE)
    evidence = [*dict.fromkeys(f"it has a {r.text}" for r in rules)] or ["no rule over zones selects its own pods"]
    return Finding(
        subject=group.first.ref,
        field=f"spec.template.spec.{CONSTRAINTS}",
        message=message,
        evidence=(*evidence, who_must_serve(application)),
        simulation=DomainLoss(
            "zone-loss", f"with {'most' if is_required else group.all_word} in one zone, its loss", rule
        ),
        fix=_fix(group, ADD_CONSTRAINT, rule),
        workload=group.first.ref,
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


def _fix(group: MemberGroup, title: str, rule: tuple[Edit, ...]) -> Fix:
    if not group.first.scope.is_live:
        volumes = ", or if its volume is already in another member's zone" if group.application.has_volumes else ""
        return Fix(
            title, rule, risk=f"a member stays Pending if nodes lack the label {ZONE}, if its zone is full{volumes}"
        )
    caveat = "the members restart one by one; from then on one stays Pending while its zone is full or away"
    return schedulable_fix(group, ZONE, Fix(title, rule, risk=caveat))
