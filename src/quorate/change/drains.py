"""Members that a drain could take while their set does not exist, so that nothing would bring them back.

A budget with `maxUnavailable` or a percentage allows no eviction of pods without a controller, as it cannot tell how many there
should be. One with a whole number as `minAvailable` goes on allowing them.
"""

from collections.abc import Iterator, Sequence

from quorate.change.decision import Do, RefusedError, Wait
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.kube.budgets import holds_orphans
from quorate.kube.clock import MINUTE

DRAINING = ("ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted")
"""The taints of node autoscalers, which drain a node without a cordon."""
WAYS_OUT = "wait for the end of the drain; if there is none, add --ignore-cordons"


def check_drains(view: SetView, nodes: Sequence[Obj]) -> None:
    """Raise RefusedError if a drain could take a member."""
    if exposed := ", ".join(_exposed(view, nodes)):
        raise RefusedError(
            f"a drain may evict {exposed} while {view.ref.label} is replaced and cannot bring it back, and no budget with "
            f"maxUnavailable would prevent that: {WAYS_OUT}"
        )


def unless_drained(view: SetView, delete: Do, nodes: Sequence[Obj]) -> Do | Wait:
    """Return the deletion of the set, or the wait before it: a drain may have begun while the claims grew."""
    exposed = ", ".join(_exposed(view, nodes))
    return Wait(f"until no drain can evict {exposed}", 10 * MINUTE, WAYS_OUT) if exposed else delete


def _exposed(view: SetView, nodes: Sequence[Obj]) -> Iterator[str]:
    drained = {n["metadata"]["name"]: state for n in nodes if (state := _drain_of(n.get("spec") or {}))}
    for _, pod in sorted(view.pods.items()):
        node = pod["spec"].get("nodeName")
        if node in drained and not any(holds_orphans(b["spec"]) for b in view.budgets_of(pod)):
            yield f"{pod['metadata']['name']} ({node} {drained[node]})"


def _drain_of(spec: Obj) -> str:
    taint = next((t["key"] for t in spec.get("taints") or () if t["key"] in DRAINING), "")
    return "is cordoned" if spec.get("unschedulable") else f"has the taint {taint}" if taint else ""
