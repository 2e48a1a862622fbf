"""Which pods a PodDisruptionBudget selects, and which workload it was meant for."""

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from difflib import ndiff
from itertools import chain

from quorate.checks.resources import AUTOSCALERS, BUDGETS, CRON_JOBS, DEPLOYMENTS, PODS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.kube import Obj
from quorate.kube.budgets import LIMITS, allowed_evictions
from quorate.kube.objects import controller_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import Requirement, Selector, matches, selector
from quorate.model.fix import Create, Edit, ObjectRef, edit
from quorate.model.manifests import is_custom
from quorate.model.workload import namespace_field, namespace_of, pod_labels

# What the checks of PodDisruptionBudgets share: which pods a PDB counts, and how many evictions it allows.

_ROLE = lazy_regex(r"role|active|leader|primary|master|sealed|initialized|pod-name|pod-index")
"""Keys of labels that pods get at run time."""


@dataclass(frozen=True, slots=True)
class PodGroup:
    """The pods of one workload, stateful or not. `autoscaler`: its name if `replicas` is the minimum of one; else ""."""

    ref: ObjectRef
    labels: Mapping[str, str]
    replicas: int
    autoscaler: str = ""


@dataclass(frozen=True, slots=True)
class Budget:
    """A valid PodDisruptionBudget, and the workloads whose templates it selects."""

    obj: Obj
    groups: tuple[PodGroup, ...]

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef.of(self.obj)

    @property
    def selector(self) -> Selector:
        return selector(self.obj["spec"].get("selector"))

    @property
    def pods(self) -> int:
        return sum(group.replicas for group in self.groups)

    @property
    def allowed(self) -> int:
        return allowed_evictions(self.obj, self.pods)

    @property
    def field(self) -> str:
        return next((f"spec.{key}" for key in LIMITS if key in self.obj["spec"]), "spec")

    @property
    def limit(self) -> str:
        """As it is written: "minAvailable: 2"."""
        spec = self.obj["spec"]
        return next((f"{key}: {spec[key]}" for key in LIMITS if key in spec), "a PDB without a limit")

    @property
    def is_of_operator(self) -> bool:
        """Operators adjust their PDBs during a switchover or a restart."""
        return controller_of(self.obj) is not None

    def workloads(self, scope: Scope) -> list[AuditedWorkload]:
        """Return the stateful workloads with members that it selects."""
        found = (scope.workload(group.ref) for group in self.groups)
        return [workload for workload in found if workload is not None and workload.replicas]


def budgets_of(scope: Scope, *, at_minimum: bool = False) -> list[Budget]:
    """Return the valid PDBs. `at_minimum`: with as few pods as autoscalers may leave."""
    if not (scope.workloads and scope.list(BUDGETS)):
        return []
    return [*scope.cached(f"PDBs in {scope.namespace}, {at_minimum=}", lambda: counted(scope, at_minimum=at_minimum))]


def counted(scope: Scope, *, at_minimum: bool = False) -> list[Budget]:
    """Like `budgets_of`, also in a namespace without stateful workloads."""
    selected: dict[int, list[PodGroup]] = {}
    for group in _pod_groups(scope, at_minimum):
        for budget in scope.model.budget_index.matching(group.labels):
            selected.setdefault(id(budget), []).append(group)
    return [Budget(b, tuple(selected.get(id(b), ()))) for b in scope.list(BUDGETS) if _is_valid(b)]


def _is_valid(budget: Obj) -> bool:
    """Whether its selector and its limit can be read. The check "schema" reports the others."""
    with suppress(KeyError, ValueError):
        selector(budget["spec"].get("selector"))
        allowed_evictions(budget, 1)
        return not all(key in budget["spec"] for key in LIMITS)
    return False


def _pod_groups(scope: Scope, at_minimum: bool) -> Iterator[PodGroup]:
    autoscalers = {}
    for found in scope.list(AUTOSCALERS):
        target = spec_of(found).get("scaleTargetRef") or {}
        autoscalers[target.get("kind"), target.get("name")] = found
    for obj in (*scope.list(SETS), *scope.list(DEPLOYMENTS), *(w.obj for w in scope.workloads if w.is_equivalent)):
        ref, spec = ObjectRef.of(obj), spec_of(obj)
        labels, replicas = template_labels(obj), spec.get("replicas")
        autoscaler = autoscalers.get((ref.kind, ref.name)) if replicas != 0 else None
        if autoscaler is not None and (at_minimum or replicas is None):
            yield PodGroup(ref, labels, autoscaler["spec"].get("minReplicas") or 1, ObjectRef.of(autoscaler).name)
        else:
            yield PodGroup(ref, labels, 1 if replicas is None else replicas)


def template_labels(workload: Obj) -> Mapping[str, str]:
    """Return the labels of the pods that a workload creates; those of a CronJob's Jobs."""
    return pod_labels(spec_of(workload).get("jobTemplate") or workload)


def new_budget(workload: Obj, name: str, selector: Obj, existing: Iterable[Obj]) -> Create:
    """Return a PDB for the workload with maxUnavailable: 1. An existing PDB of that name selects other pods."""
    is_taken = any((namespace_of(b), b["metadata"].get("name")) == (namespace_of(workload), name) for b in existing)
    meta = {**namespace_field(workload), "name": f"{name}-members" if is_taken else name}
    spec = {"maxUnavailable": 1, "selector": selector}
    return Create.of({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": meta, "spec": spec})


def one_at_a_time(budget: Obj) -> Edit:
    return edit(budget, {"spec": {"minAvailable": None, "maxUnavailable": 1}})


def is_covered(workload: AuditedWorkload) -> bool:
    """Whether a PDB selects its members, or some of them by a label that they get while they run."""
    scope = workload.scope
    if workload.budgets_with_roles:
        return True
    if scope.is_live and scope.was_read(PODS):
        return False
    return any(selects_by_role(budget, workload.pod_labels) for budget in scope.list(BUDGETS) if _is_valid(budget))


def selects_by_role(budget: Obj, labels: Mapping[str, str]) -> bool:
    """Whether pods with these labels lack only runtime labels such as role=primary, which their software or a controller may add."""
    lacking = [r.key for r in selector(budget["spec"].get("selector")).requirements if not r.matches(labels)]
    return bool(lacking) and all(key not in labels and _ROLE.search(key.lower()) for key in lacking)


def selects_any(scope: Scope, budget: Obj) -> bool:
    """Whether it selects a pod or a pod template of the namespace, stateful or not."""
    templates = (template_labels(o) for resource in WITH_TEMPLATES for o in scope.list(resource))
    pods = (pod["metadata"].get("labels") for pod in scope.list(PODS))
    wanted = spec_of(budget).get("selector")
    return any(matches(wanted, labels) for labels in chain(templates, pods))


# PDBs that select no pods, and the workload that each was meant for.

WITH_TEMPLATES = (
    SETS,
    DEPLOYMENTS,
    "daemonsets.apps",
    "replicasets.apps",
    "replicationcontrollers",
    "jobs.batch",
    CRON_JOBS,
)
MAX_WRONG_LETTERS = 2
_AFFIX = lazy_regex(r"^pdb-|-(?:pdb|(?:pod-?)?(?:disruption-?)?budget)$")


def misdirected_budgets(scope: Scope) -> Iterator[tuple[Budget, AuditedWorkload]]:
    """Yield each PDB that selects nothing although it was meant for a stateful workload that has no other one.

    Any other PDB without pods belongs to a part that is turned off, or to pods that come from elsewhere.
    """
    empty = [b for b in budgets_of(scope) if not b.groups and not b.is_of_operator]
    if not empty:
        return
    uncovered = [w for w in scope.workloads if w.replicas and not w.operator and not is_covered(w)]
    is_alone = (
        sum(len(scope.list(r)) for r in WITH_TEMPLATES) == 1
        and not scope.is_live
        and not any(is_custom(m.obj) for m in scope.evidence.manifests)
    )
    for budget in empty:
        if selects_any(scope, budget.obj):
            continue
        candidates = [w for w in uncovered if not selects_by_role(budget.obj, w.pod_labels)]
        named = [w for w in candidates if w.name == _AFFIX.sub("", budget.ref.name)]
        meant = named or [w for w in candidates if is_alone or _almost_selects(budget, w)]
        if len({w.peers[0].ref for w in meant}) == 1:
            uncovered = [w for w in uncovered if w not in meant]
            yield budget, meant[0]


def _almost_selects(budget: Budget, workload: AuditedWorkload) -> bool:
    labels = workload.pod_labels
    wrong = [r for r in budget.selector.requirements if not r.matches(labels)]
    return bool(wrong) and all(_is_typo(r, labels) for r in wrong)


def _is_typo(requirement: Requirement, labels: Mapping[str, str]) -> bool:
    """Whether the pods have the label with a slightly different spelling, or have its value under another key."""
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


def with_selector(budget: Obj, new: Obj) -> Obj:
    return {**budget, "spec": {**budget["spec"], "selector": new}}
