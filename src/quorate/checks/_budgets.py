"""What the checks of PodDisruptionBudgets share: which pods a budget counts, and how many evictions it allows."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import AUTOSCALERS, BUDGETS, DEPLOYMENTS, PODS, SETS
from quorate.audit.scope import Scope
from quorate.kube import Obj
from quorate.kube.budgets import LIMITS, allowed_evictions
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import controller_of
from quorate.kube.selectors import matches, selector
from quorate.model.fix import Edit, ObjectRef, edit
from quorate.model.workload import pod_labels

_ROLE = lazy_regex(r"role|active|leader|primary|master|sealed|initialized|pod-name|pod-index")
"""Keys of labels that pods get while they run."""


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
        return next((f"{key}: {spec[key]}" for key in LIMITS if key in spec), "a budget without any limit")

    @property
    def is_of_operator(self) -> bool:
        """Operators open and close their budgets as they move a primary or restart members."""
        return controller_of(self.obj) is not None

    def workloads(self, scope: Scope) -> list[AuditedWorkload]:
        """Return the stateful workloads with members that it selects."""
        found = (scope.workload(group.ref) for group in self.groups)
        return [workload for workload in found if workload is not None and workload.replicas]


def budgets_of(scope: Scope, *, at_minimum: bool = False) -> list[Budget]:
    """Return the valid budgets. `at_minimum`: with as few pods as autoscalers may leave."""
    if not scope.workloads or not scope.list(BUDGETS):
        return []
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
        target = (found.get("spec") or {}).get("scaleTargetRef") or {}
        autoscalers[target.get("kind"), target.get("name")] = found
    for obj in (*scope.list(SETS), *scope.list(DEPLOYMENTS), *(w.obj for w in scope.workloads if w.is_equivalent)):
        ref, spec = ObjectRef.of(obj), obj.get("spec") or {}
        labels, replicas = template_labels(obj), spec.get("replicas")
        autoscaler = autoscalers.get((ref.kind, ref.name)) if replicas != 0 else None
        if autoscaler is not None and (at_minimum or replicas is None):
            yield PodGroup(ref, labels, autoscaler["spec"].get("minReplicas") or 1, ObjectRef.of(autoscaler).name)
        else:
            yield PodGroup(ref, labels, 1 if replicas is None else replicas)


def template_labels(workload: Obj) -> Mapping[str, str]:
    """Return the labels of the pods that a workload makes; those of a CronJob's Jobs."""
    return pod_labels((workload.get("spec") or {}).get("jobTemplate") or workload)


def one_at_a_time(budget: Obj) -> Edit:
    return edit(budget, {"spec": {"minAvailable": None, "maxUnavailable": 1}})


def is_covered(workload: AuditedWorkload) -> bool:
    """Whether a budget selects its members, or some of them by a label that they get while they run."""
    scope = workload.scope
    if workload.budgets_with_roles:
        return True
    if scope.is_live and scope.was_read(PODS):
        return False
    return any(selects_by_role(budget, workload.pod_labels) for budget in scope.list(BUDGETS) if _is_valid(budget))


def selects_by_role(budget: Obj, labels: Mapping[str, str]) -> bool:
    """Whether pods with these labels lack only such as role=primary, which their software or a controller may add."""
    lacking = [r.key for r in selector(budget["spec"].get("selector")).requirements if not r.matches(labels)]
    return bool(lacking) and all(key not in labels and _ROLE.search(key.lower()) for key in lacking)


def selects_any(budget: Obj, label_sets: Sequence[Mapping[str, str]]) -> bool:
    return any(matches(budget["spec"].get("selector"), labels) for labels in label_sets)
