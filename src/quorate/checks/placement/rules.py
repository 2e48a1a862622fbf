"""The scheduling rules that keep pods apart, and the members that one such rule must concern."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from itertools import combinations_with_replacement
from typing import Literal

from quorate.checks.resources import DEPLOYMENTS, PODS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.drills.member_sets import selector_of_members, sets_of_members
from quorate.kube import Obj
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import field_at, labels_of, name_of
from quorate.kube.selectors import matches
from quorate.model.application import Application
from quorate.model.fix import Edit, edit, edit_pod_spec
from quorate.model.workload import Workload, as_rehearsed, pod_labels

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
CONSTRAINTS = "topologySpreadConstraints"
ANTI_AFFINITY = "affinity.podAntiAffinity"


@dataclass(frozen=True, slots=True)
class SpreadRule:
    """A term of pod anti-affinity, or a topology spread constraint. `term` is the mapping with the topology key."""

    kind: Literal["anti-affinity", "spread constraint"]
    is_required: bool
    term: Obj

    @property
    def key(self) -> str:
        return str(self.term.get("topologyKey") or "")

    @property
    def is_constraint(self) -> bool:
        return self.kind == "spread constraint"

    @property
    def max_skew(self) -> int:
        return int(self.term.get("maxSkew") or 1)

    @property
    def field(self) -> str:
        place = CONSTRAINTS if self.is_constraint else f"{ANTI_AFFINITY}.{REQUIRED if self.is_required else PREFERRED}"
        return f"spec.template.spec.{place}[{self.key}]"

    @property
    def text(self) -> str:
        """Such as "preferred anti-affinity over nodes"."""
        return f"{'required' if self.is_required else 'preferred'} {self.kind} over {domain_word(self.key)}s"

    def looks_at(self, workload: AuditedWorkload) -> bool:
        """Whether it counts pods in the namespace of the workload. A manifest without a namespace may be applied to any."""
        names, is_open = self.term.get("namespaces"), self.term.get("namespaceSelector") is not None
        return not names or is_open or workload.namespace in names or workload.ref in workload.scope.evidence.implicit

    def selects(self, workload: AuditedWorkload) -> bool:
        return self.looks_at(workload) and matches(self.term.get("labelSelector"), labels_of_pods(workload))


def labels_of_pods(workload: AuditedWorkload) -> dict[str, str]:
    """Return the labels of the template, with those that the StatefulSet controller adds to the first pod."""
    added = {"statefulset.kubernetes.io/pod-name": f"{workload.name}-0", "apps.kubernetes.io/pod-index": "0"}
    return {**added, **workload.pod_labels} if workload.kind == "StatefulSet" else workload.pod_labels


def is_zone(key: str) -> bool:
    return key.endswith("zone")


def domain_word(key: str) -> str:
    return "node" if key == HOSTNAME else "zone" if is_zone(key) else f"{key} domain"


def elsewhere(key: str) -> str:
    return f"{'on' if key == HOSTNAME else 'in'} another {domain_word(key)}"


def rules_of(pod_spec: Obj) -> list[SpreadRule]:
    terms = field_at(pod_spec, "affinity", "podAntiAffinity")
    constraints = pod_spec.get(CONSTRAINTS) or ()
    return [
        *(SpreadRule("anti-affinity", True, t) for t in terms.get(REQUIRED) or ()),
        *(SpreadRule("anti-affinity", False, t.get("podAffinityTerm") or {}) for t in terms.get(PREFERRED) or ()),
        *(SpreadRule("spread constraint", c.get("whenUnsatisfiable") != "ScheduleAnyway", c) for c in constraints),
    ]


def required_terms(pod_spec: Obj) -> list[Obj]:
    """Return the terms of its required anti-affinity."""
    return [r.term for r in rules_of(pod_spec) if r.is_required and not r.is_constraint]


def allowed_values(pod_spec: Obj, key: str) -> set[str] | None:
    """Return the values of a node label to which nodeSelector and node affinity limit the pods; None if they do not."""
    if key in (pod_spec.get("nodeSelector") or {}):
        return {pod_spec["nodeSelector"][key]}
    required = field_at(pod_spec, "affinity", "nodeAffinity", REQUIRED)
    values = [
        {v for e in t.get("matchExpressions") or () if (e["key"], e["operator"]) == (key, "In") for v in e["values"]}
        for t in required.get("nodeSelectorTerms") or ()
    ]
    return set().union(*values) if values and all(values) else None


@dataclass(frozen=True, slots=True)
class MemberGroup:
    """The workloads of an application whose members stand in for each other, such as a primary and its copies."""

    application: Application
    workloads: tuple[AuditedWorkload, ...]

    @property
    def first(self) -> AuditedWorkload:
        return self.workloads[0]

    @property
    def size(self) -> int:
        return sum(w.replicas for w in self.workloads)

    @property
    def text(self) -> str:
        """Such as "its 3 members"."""
        others = ", ".join(w.name for w in self.workloads[1:])
        return f"its {self.size} members{f' (with {others})' if others else ''}"

    @property
    def all_word(self) -> str:
        return "both" if self.size == 2 else "all"

    @property
    def members(self) -> list[str]:
        titles = {w.title for w in self.workloads}
        return [m.name for m in self.application.members if m.workload.title in titles]

    @property
    def are_interchangeable(self) -> bool:
        """Whether the members hold no data and do not know each other."""
        return self.application.rules.leadership == "separate" and not self.application.holds_data

    @property
    def rules(self) -> list[SpreadRule]:
        """The rules that select members."""
        return [r for w in self.workloads for r in rules_of(w.pod_spec) if any(map(r.selects, self.workloads))]

    def is_covered_by(self, rules: Sequence[SpreadRule]) -> bool:
        """Whether for any two members one has one of these rules that selects the other."""
        own = {w.ref: [r for r in rules_of(w.pod_spec) if r in rules] for w in self.workloads}
        pairs = ((a, b) for a, b in combinations_with_replacement(self.workloads, 2) if a is not b or a.replicas > 1)
        return all(any(r.selects(b) for r in own[a.ref]) or any(r.selects(a) for r in own[b.ref]) for a, b in pairs)

    def common_selector(self) -> Obj | None:
        """Return a selector of the members and of no other pods; None if their labels allow none."""
        scope, own = self.first.scope, {id(w.obj) for w in self.workloads}
        others = [o for resource in (SETS, DEPLOYMENTS) for o in scope.list(resource) if id(o) not in own]
        # As ReplicaSets the others have their labels, but are not taken for members.
        objects = [*(as_rehearsed(w.obj) for w in self.workloads), *({**o, "kind": "ReplicaSet"} for o in others)]
        return selector_of_members(objects, self.application, self.first.obj)

    def with_anti_affinity(self, key: str) -> tuple[Edit, ...]:
        common = self.common_selector()
        selectors = [common] if common is not None else [w.spec["selector"] for w in self.workloads]
        terms = [{"topologyKey": key, "labelSelector": s} for s in selectors]
        return tuple(with_terms(w, terms) for w in self.workloads)

    def with_constraint(self, key: str, max_skew: int = 1, **fields: str | int) -> tuple[Edit, ...]:
        common = self.common_selector()
        return tuple(
            edit_pod_spec(w.obj, constraint_patch(w.pod_spec, key, common or w.spec["selector"], max_skew, **fields))
            for w in self.workloads
        )


def with_terms(workload: Workload, terms: Iterable[Obj]) -> Edit:
    """Return the edit that adds these terms to its required anti-affinity."""
    present = required_terms(workload.pod_spec)
    required = [*present, *(t for t in terms if t not in present)]
    return edit_pod_spec(workload.obj, {"affinity": {"podAntiAffinity": {REQUIRED: required}}})


def with_replaced_term(workload: AuditedWorkload, rule: SpreadRule, term: Obj) -> Edit:
    if rule.is_constraint:
        constraints = [term if c == rule.term else c for c in workload.pod_spec[CONSTRAINTS]]
        return edit_pod_spec(workload.obj, {CONSTRAINTS: constraints})
    terms = workload.pod_spec["affinity"]["podAntiAffinity"]
    if rule.is_required:
        new = {REQUIRED: [term if t == rule.term else t for t in terms[REQUIRED]]}
    else:
        new = {
            PREFERRED: [
                {**t, "podAffinityTerm": term} if t.get("podAffinityTerm") == rule.term else t for t in terms[PREFERRED]
            ]
        }
    return edit_pod_spec(workload.obj, {"affinity": {"podAntiAffinity": new}})


def constraint_patch(pod_spec: Obj, key: str, selector: Obj, max_skew: int, **fields: str | int) -> Obj:
    """Return a merge patch with a required constraint. It replaces those over the same key, by which patches merge the list."""
    others = [c for c in pod_spec.get(CONSTRAINTS) or () if c.get("topologyKey") != key]
    new = {"maxSkew": max_skew, "topologyKey": key, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector}
    return {CONSTRAINTS: [*others, {**new, **fields}]}


def member_groups(scope: Scope) -> Iterator[MemberGroup]:
    """Yield the groups of several members. Deployments beside StatefulSets are gateways and the like, not members."""
    for first in scope.applications:
        application = first.application
        assert application is not None
        peers = [w for w in first.peers if w.kind == "StatefulSet"] or list(first.peers)
        objects = [as_rehearsed(w.obj) for w in peers]
        by_id = dict(zip(map(id, objects), peers, strict=True))
        groups = (tuple(by_id[id(s)] for s in sets_of_members(objects, application, o)) for o in objects)
        yield from (g for own in dict.fromkeys(groups) if (g := MemberGroup(application, own)).size > 1)


# Rules that are meant to keep members apart, but select no pod.

SIMILAR = 0.75
"""From this ratio of difflib on, one word is taken for a misspelling of the other."""


def idle_rules(workload: AuditedWorkload) -> list[SpreadRule]:
    """Return the rules that select no pod, unless another one does their work, or they name another application."""
    rules = [r for r in rules_of(workload.pod_spec) if r.looks_at(workload)]
    working = [r for r in rules if r.selects(workload)]
    suspects = (
        r
        for r in rules
        if not any(w.key == r.key and w.is_required >= r.is_required for w in working)
        and (r.is_constraint or _resembles(r.term.get("labelSelector"), workload.pod_labels))
    )
    return [r for r in suspects if not _is_for_others(r, workload.scope)]


def _is_for_others(rule: SpreadRule, scope: Scope) -> bool:
    if rule.term.get("namespaceSelector") is not None or len(rule.term.get("namespaces") or ()) > 1:
        return True
    return any(matches(rule.term.get("labelSelector"), labels) for labels in _labels_in(scope))


def _labels_in(scope: Scope) -> Iterator[dict[str, str]]:
    for resource in (SETS, DEPLOYMENTS, "daemonsets.apps", "replicasets.apps", "jobs.batch"):
        yield from map(pod_labels, scope.list(resource))
    yield from (labels_of(p) for p in scope.list(PODS))


def _resembles(selector: Obj | None, labels: dict[str, str]) -> bool:
    """Whether the selector is absent, or each value that it asks for is nearly that of one of the labels."""
    if selector is None:
        return True
    wanted = [[v] for v in (selector.get("matchLabels") or {}).values()]
    wanted += [e["values"] for e in selector.get("matchExpressions") or () if e["operator"] == "In"]
    return bool(wanted) and all(
        any(_is_similar(value, own) for value in values for own in labels.values()) for values in wanted
    )


def _is_similar(one: str, other: str) -> bool:
    short, long = sorted((one.lower(), other.lower()), key=len)
    return f"-{short}-" in f"-{long}-" or SequenceMatcher(None, short, long).ratio() >= SIMILAR


# The restriction to one zone.

OLD_ZONE = "failure-domain.beta.kubernetes.io/zone"


def allow_all_zones(workload: Workload, classes: Iterable[Obj]) -> tuple[Edit, ...]:
    """Return the edits that free its pods, and those of these StorageClasses that it uses, from a single zone."""
    fields: Obj = {}
    selector = workload.pod_spec.get("nodeSelector") or {}
    if zones := selector.keys() & {ZONE, OLD_ZONE}:
        fields["nodeSelector"] = dict.fromkeys(zones) if len(zones) < len(selector) else None
    affinity = workload.pod_spec.get("affinity") or {}
    if (nodes := _without_zone(affinity.get("nodeAffinity") or {})) is not None:
        fields["affinity"] = {"nodeAffinity": nodes or None} if nodes or len(affinity) > 1 else None
    used = {t["spec"].get("storageClassName") for t in workload.obj["spec"].get("volumeClaimTemplates") or ()}
    tied = (c for c in classes if name_of(c) in used and len(zones_of_class(c)) == 1)
    untied = (edit(c, {"allowedTopologies": None, "volumeBindingMode": "WaitForFirstConsumer"}) for c in tied)
    return (*([edit_pod_spec(workload.obj, fields)] if fields else []), *untied)


def zones_of_class(storage_class: Obj) -> set[str]:
    """Return the zones to which allowedTopologies limits a StorageClass; none if it does not."""
    rules = (e for t in storage_class.get("allowedTopologies") or () for e in t.get("matchLabelExpressions") or ())
    return {zone for rule in rules if is_zone(rule["key"]) for zone in rule.get("values") or ()}


def _without_zone(node_affinity: Obj) -> Obj | None:
    """Return the merge patch that takes out its zone, {} if nothing remains; None unless all required terms name one zone."""
    terms = (node_affinity.get(REQUIRED) or {}).get("nodeSelectorTerms") or ()
    zones = {tuple(e["values"]) for t in terms for e in t.get("matchExpressions") or () if _names_one_zone(e)}
    if len(zones) != 1 or not all(any(map(_names_one_zone, t.get("matchExpressions") or ())) for t in terms):
        return None
    new_terms = [{**t, "matchExpressions": [e for e in t["matchExpressions"] if not _names_one_zone(e)]} for t in terms]
    # An empty term matches no node. Terms are alternatives, so if one is empty now, no rule remains.
    if all(t["matchExpressions"] or t.get("matchFields") for t in new_terms):
        return {REQUIRED: {"nodeSelectorTerms": new_terms}}
    return {REQUIRED: None} if len(node_affinity) > 1 else {}


def _names_one_zone(expression: Obj) -> bool:
    return (
        expression["key"] in (ZONE, OLD_ZONE)
        and expression["operator"] == "In"
        and len(expression.get("values") or ()) == 1
    )
