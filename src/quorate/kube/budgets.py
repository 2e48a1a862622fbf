"""The arithmetic of PodDisruptionBudgets (Kubernetes: pkg/controller/disruption, pkg/registry/core/pod/storage/eviction.go)."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import name_of, spec_of, status_of
from quorate.kube.pod import condition, is_ready, is_terminating
from quorate.kube.quantity import scaled_value
from quorate.kube.selectors import matches

BUDGETS = "poddisruptionbudgets.policy"
LIMITS = ("minAvailable", "maxUnavailable")


def needs_scale(spec: Obj) -> bool:
    """Whether the limit refers to the replicas of the pods' controllers."""
    return spec.get("maxUnavailable") is not None or isinstance(spec.get("minAvailable"), str)


def holds_orphans(spec: Obj) -> bool:
    """Whether it blocks the eviction of pods without a controller, because their expected number is unknown."""
    return not expected_and_desired(spec, replicas=0, pods=1)[0]


def expected_and_desired(spec: Obj, replicas: int, pods: int) -> tuple[int, int]:
    """Return (expectedPods, desiredHealthy) for `pods` selected pods whose controllers want `replicas`.

    Percentages are rounded up. A PDB with neither limit expects no pods. Raises ValueError for an invalid limit.
    """
    max_unavailable, min_available = spec.get("maxUnavailable"), spec.get("minAvailable")
    if max_unavailable is not None:
        return replicas, max(0, replicas - scaled_value(max_unavailable, replicas, round_up=True))
    if isinstance(min_available, str):
        return replicas, scaled_value(min_available, replicas, round_up=True)
    return (0, 0) if min_available is None else (pods, int(min_available))


def disruptions_allowed(expected: int, desired: int, healthy: int) -> int:
    """While no pods are expected none may be evicted, so that new pods are not evicted before they are counted."""
    return max(0, healthy - desired) if expected > 0 else 0


@dataclass(frozen=True, slots=True)
class Budget:
    """A PodDisruptionBudget with the pods that it counts. Its numbers raise ValueError if the limit is invalid.

    replicas   how many pods their controllers want; a status that counts pods has precedence
    healthy    how many of them are ready; None: all, as for manifests
    """

    obj: Obj
    replicas: int
    healthy: int | None = None

    @property
    def name(self) -> str:
        return str(name_of(self.obj))

    @property
    def label(self) -> str:
        return f"PodDisruptionBudget/{self.name}"

    @property
    def limit(self) -> tuple[str, int | str] | None:
        """The field that limits it, with its value: ("minAvailable", 2). None if it has neither."""
        spec = self.obj["spec"]
        return next(((key, spec[key]) for key in LIMITS if spec.get(key) is not None), None)

    @property
    def summary(self) -> str:
        """E.g. "minAvailable 2 of 3 pods"."""
        return (
            f"{self.limit[0]} {self.limit[1]} of {self.pods} pods" if self.limit else f"no limit for {self.pods} pods"
        )

    @property
    def never_allows(self) -> bool:
        """Whether it has pods and allows no eviction even while all are ready, so that it blocks every drain."""
        return self.pods > 0 and not self.allowed_when_healthy

    @property
    def pods(self) -> int:
        """The number of pods that it covers."""
        return int(status_of(self.obj).get("expectedPods") or self.replicas)

    @property
    def allowed_when_healthy(self) -> int:
        """How many evictions it allows while all pods are ready."""
        return allowed_evictions(self.obj, self.pods)

    @property
    def required(self) -> int:
        """How many pods it keeps from being evicted: all of them if it has neither limit."""
        return expected_and_desired(self.obj["spec"], self.pods, self.pods)[1] if self.limit else self.pods

    @property
    def allowed(self) -> int:
        """How many evictions it allows now: from its status, which is authoritative; without one, as the status will be."""
        reported = status_of(self.obj).get("disruptionsAllowed")
        return allowed_evictions(self.obj, self.pods, self.healthy) if reported is None else int(reported)


def allowed_evictions(budget: Obj, replicas: int, healthy: int | None = None) -> int:
    """Return how many of these replicas the spec lets be evicted at once. `healthy` None: all. Raises ValueError."""
    expected, desired = expected_and_desired(budget["spec"], replicas, replicas)
    return disruptions_allowed(expected, desired, replicas if healthy is None else healthy)


def budgets_selecting(budgets: Iterable[Obj], labels: Mapping[str, str] | None) -> list[Obj]:
    """Return the PDBs of a namespace that select a pod with these labels."""
    return [budget for budget in budgets if matches(spec_of(budget).get("selector"), labels)]


def is_healthy(pod: Obj) -> bool:
    """Whether a PDB counts the pod as healthy."""
    return is_ready(pod) and not is_terminating(pod)


def is_observed(budget: Obj) -> bool:
    """Whether the status belongs to the current spec. Until then the API server evicts no pod."""
    return int(status_of(budget).get("observedGeneration") or 0) >= int(budget["metadata"].get("generation") or 0)


def has_failed_sync(budget: Obj) -> bool:
    """Whether the controller cannot count its pods, and so allows no eviction."""
    return (condition(budget, "DisruptionAllowed") or {}).get("reason") == "SyncFailed"


def lets_unready_go(budget: Obj) -> bool:
    """Whether a pod that is not ready may be evicted even while no disruption is allowed (unhealthyPodEvictionPolicy)."""
    if spec_of(budget).get("unhealthyPodEvictionPolicy") == "AlwaysAllow":
        return True
    status = status_of(budget)
    return 0 < int(status.get("desiredHealthy") or 0) <= int(status.get("currentHealthy") or 0)


def refusal(pods: Sequence[Obj], budgets: Sequence[Obj], *, evict: bool = False) -> str:
    """Return why the status of their namespace's PDBs forbids disrupting these pods at once; "" if it allows it.

    Kubernetes ignores PDBs for deletions; we respect them for ready pods. With `evict` the Eviction API's rules apply:
    an unready pod may need the PDB too, and a pod with two PDBs is never evicted.
    """
    disruptions: dict[str, int] = {}
    for pod in pods:
        selecting = budgets_selecting(budgets, pod["metadata"].get("labels"))
        if evict and len(selecting) > 1:
            both = " and ".join(name_of(budget) for budget in selecting)
            return f"PDBs {both} both cover {name_of(pod)}, and Kubernetes evicts no pod with two PDBs"
        for budget in selecting:
            if not is_ready(pod) and (not evict or lets_unready_go(budget)):
                continue
            name, status = name_of(budget), status_of(budget)
            disruptions[name] = disruptions.get(name, 0) + 1
            allowed = int(status.get("disruptionsAllowed") or 0)
            if not is_observed(budget):
                return f"PodDisruptionBudget {name} has just changed, and its status is not up to date yet"
            if disruptions[name] > allowed:
                return (
                    f"PodDisruptionBudget {name} allows {f'only {allowed} at a time' if allowed else 'no disruption'} now: "
                    f"{status.get('currentHealthy', 0)} of {status.get('desiredHealthy', 0)} required pods are healthy"
                )
    return ""
