"""No node has enough of a resource other than CPU and memory: ephemeral storage, GPUs, or pods per node."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.scheduling import scheduling_failure
from quorate.diagnose.shortage import shortage
from quorate.kube.lazy_regex import lazy_regex

ID = "insufficient-other"
TITLE = "Not enough of a resource on the nodes"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge")

_SHORT = lazy_regex(r"Insufficient ([\w./-]*\w)")


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("unscheduled"):
        failure = scheduling_failure(case, pod)
        for _, reason in failure.reasons if failure is not None else ():
            match = _SHORT.match(reason)
            finding = None
            if reason == "Too many pods":
                finding = shortage(case, ID, "The nodes are full: too many pods", "pods", reason=reason)
            elif match and match[1] not in ("cpu", "memory"):
                finding = shortage(case, ID, f"Not enough {match[1]} on the nodes", match[1])
            if finding is not None:
                return finding
    return None
