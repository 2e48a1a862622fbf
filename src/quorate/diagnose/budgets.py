"""PodDisruptionBudgets: how many healthy pods they require, and whether they can ever allow an eviction."""

from dataclasses import dataclass
from typing import Any

from quorate.diagnose.case import Case
from quorate.kube.int_or_percent import scaled_value

Obj = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Budget:
    """A budget over the pods of a workload. `never_allows`: it allows no eviction even if all pods are healthy."""

    obj: Obj
    required: int
    allowed: int | None
    never_allows: bool
    summary: str

    @property
    def name(self) -> str:
        return str(self.obj["metadata"]["name"])

    @property
    def label(self) -> str:
        return f"PodDisruptionBudget/{self.name}"


def budgets(case: Case) -> list[Budget]:
    return [_budget(case, b) for b in case.budgets]


def _budget(case: Case, obj: Obj) -> Budget:
    spec, status = obj["spec"], obj.get("status") or {}
    expected = int(status.get("expectedPods") or case.desired)
    if spec.get("minAvailable") is not None:
        required, summary = (
            scaled_value(spec["minAvailable"], expected, round_up=True),
            f"minAvailable {spec['minAvailable']}",
        )
    else:
        max_ = spec.get("maxUnavailable", 1)
        required, summary = expected - scaled_value(max_, expected, round_up=True), f"maxUnavailable {max_}"
    allowed = status.get("disruptionsAllowed")
    return Budget(
        obj,
        required,
        None if allowed is None else int(allowed),
        required >= expected > 0,
        f"{summary} of {expected} pods",
    )
