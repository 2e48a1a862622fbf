"""A bus error of a container that may not use the huge pages of its node.

The kernel lets a program map them, and the limit of 0 that the kubelet sets strikes only at the first access, with SIGBUS.
"""

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import Crash, assess, log_command
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import parse
from quorate.model.command import describe
from quorate.model.fix import Fix
from quorate.model.logs.messages import log_of
from quorate.model.wording import verb

EXIT_OF_SIGBUS = 135
LAST_LINES = 8
_BUS_ERROR = lazy_regex(r"\bBus error\b|\bSIGBUS\b")
_OTHER_REASON = lazy_regex(r"(?i)/dev/shm|out of shared memory|no space left")
"""A mapped file on a full file system gives the same signal."""


def denied_huge_pages(case: Case, crash: Crash) -> Hypothesis | None:
    pod = crash.first
    ending = "\n".join(line.text for line in log_of(case.evidence, pod.pod, pod.container)[-LAST_LINES:])
    is_bus_error = _BUS_ERROR.search(ending) or (crash.exit is not None and crash.exit.code == EXIT_OF_SIGBUS)
    if not is_bus_error or _OTHER_REASON.search(ending):
        return None
    node = case.evidence.get("nodes", "", pod.node) or {}
    offered = (node.get("status") or {}).get("allocatable") or {}
    sizes = [name for name, amount in offered.items() if name.startswith("hugepages-") and parse(str(amount))]
    limits = [
        n for spec in (pod.container_spec(), pod.pod["spec"]) for n in (spec.get("resources") or {}).get("limits") or ()
    ]
    if not sizes or any(name.startswith("hugepages-") for name in limits):
        return None
    text = f"{pod.node} has {offered[sizes[0]]} of {sizes[0]}, and container {pod.container} requests none"
    assessment = assess(case, crash, 0.88).supports(0.6, text, f"Node/{pod.node} status.allocatable")
    sentence = f"{names(crash.pods)} {verb(crash.pods, 'crashes')} with a bus error, as a program does that takes huge pages without a limit for them: {text}"
    advice = Fix(
        "Let the program do without huge pages (PostgreSQL: huge_pages = off, for the first start in postgresql.conf.sample of the image). "
        f"Or give container {pod.container} a limit of {sizes[0]} that holds its shared memory, and a request of memory beside it",
        (log_command(case, pod), describe("node", pod.node)),
    )
    title = "It may not use the huge pages of its node"
    return assessment.finding(sentence, title=title, objects=[p.label for p in crash.pods], advice=advice)
