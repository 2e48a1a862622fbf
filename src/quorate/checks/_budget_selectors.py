"""The selectors of budgets: those that select no pods, the workload for which each was meant, and the right one for it."""

import re
from collections.abc import Iterator, Mapping
from difflib import ndiff

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import DEPLOYMENTS, PODS, SETS
from quorate.audit.scope import Scope
from quorate.checks._budgets import Budget, budgets_of, is_covered, selects_any, selects_by_role, template_labels
from quorate.drills.member_sets import selector_of_members
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.selectors import Requirement, selector
from quorate.model.manifests import is_custom
from quorate.model.workload import as_rehearsed

WITH_TEMPLATES = (
    SETS,
    DEPLOYMENTS,
    "daemonsets.apps",
    "replicasets.apps",
    "replicationcontrollers",
    "jobs.batch",
    "cronjobs.batch",
)
MAX_WRONG_LETTERS = 2
_AFFIX = lazy_regex(r"^pdb-|-(?:pdb|(?:pod-?)?(?:disruption-?)?budget)$")


def misdirected_budgets(scope: Scope) -> Iterator[tuple[Budget, AuditedWorkload]]:
    """Yield each budget that selects nothing although it was meant for a stateful workload that has no other one.

    Any other budget without pods belongs to a part that is turned off, or to pods that come from elsewhere.
    """
    empty = [b for b in budgets_of(scope) if not b.groups and not b.is_of_operator]
    if not empty:
        return
    templates = [template_labels(o) for resource in WITH_TEMPLATES for o in scope.list(resource)]
    pods = [p["metadata"].get("labels") or {} for p in scope.list(PODS)]
    uncovered = [w for w in scope.workloads if w.replicas and not w.operator and not is_covered(w)]
    is_alone = len(templates) == 1 and not scope.is_live and not any(is_custom(m.obj) for m in scope.evidence.manifests)
    for budget in empty:
        if selects_any(budget.obj, (*templates, *pods)):
            continue
        candidates = [w for w in uncovered if not selects_by_role(budget.obj, w.pod_labels)]
        named = [w for w in candidates if w.ref.name == _AFFIX.sub("", budget.ref.name)]
        meant = named or [w for w in candidates if is_alone or _almost_selects(budget, w)]
        if len({w.peers[0].ref for w in meant}) == 1:
            uncovered = [w for w in uncovered if w not in meant]
            yield budget, meant[0]


def _almost_selects(budget: Budget, workload: AuditedWorkload) -> bool:
    labels = workload.pod_labels
    wrong = [r for r in selector(budget.obj["spec"].get("selector")).requirements if not r.matches(labels)]
    return bool(wrong) and all(_is_typo(r, labels) for r in wrong)


def _is_typo(requirement: Requirement, labels: Mapping[str, str]) -> bool:
    """Whether the pods have the label with a few other letters, or have its value under another key."""
    if requirement.operator not in ("=", "in"):
        return False
    if requirement.key in labels:
        return any(_is_misspelt(value, labels[requirement.key]) for value in requirement.values)
    return not set(requirement.values).isdisjoint(labels.values())


def _is_misspelt(written: str, right: str) -> bool:
    """Names that differ in a number or in a short last part are those of siblings: shard0 and shard1, zone-a and zone-b."""
    written, right = written.lower(), right.lower()
    if written != right and len({re.sub(r"\d+|[-_.]\w{1,2}$", "", name) for name in (written, right)}) == 1:
        return False
    wrong = sum(not line.startswith(" ") for line in ndiff(written, right))
    return wrong <= MAX_WRONG_LETTERS and min(len(written), len(right)) > wrong + 1


def selector_of(workload: AuditedWorkload, *, alone: bool = False) -> Obj:
    """Return a selector of the members that share a quorum with the workload's; of its own if `alone`, or if labels allow none."""
    own: Obj = workload.obj["spec"]["selector"]
    if workload.application is None:
        return own
    peers = [workload] if alone else [p for p in workload.peers if p.ref.kind == workload.ref.kind]
    members = {id(peer.obj) for peer in peers}
    others = (o for resource in WITH_TEMPLATES for o in workload.scope.list(resource) if id(o) not in members)
    # As ReplicaSets the others have their labels, but are no members. Those of Deployments have the same labels again.
    objects = [
        *(as_rehearsed(peer.obj) for peer in peers),
        *({**o, "kind": "ReplicaSet"} for o in others if o["kind"] != "ReplicaSet"),
    ]
    common = selector_of_members(objects, workload.application, workload.obj)
    return common or (own if alone else selector_of(workload, alone=True))


def with_selector(budget: Obj, new: Obj) -> Obj:
    return {**budget, "spec": {**budget["spec"], "selector": new}}
