"""The folded logs of a workload: what a person or an assistant should read where the cause is not known."""

from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.compare import unusual_patterns
from quorate.diagnose.logs.patterns import Pattern
from quorate.model.logs.messages import is_probed
from quorate.model.unknown_fields import UNNAMED_CONTAINER

MAX_PODS = 2
_RANKS = {"fatal": 0, "error": 1, "warning": 2}


@dataclass(frozen=True, slots=True)
class FoldedLog:
    pod: str
    container: str
    patterns: tuple[Pattern, ...]


def folded_logs(case: Case, most: int) -> tuple[FoldedLog, ...]:
    """Return at most so many patterns of each log of its failing pods, or else of its ready ones, in their order.

    They are the last one, and the worst and latest. What healthy peers also log is left out.
    """
    found: list[FoldedLog] = []
    for pod in (case.unhealthy_pods or case.pods)[:MAX_PODS]:
        names = [pod.container] if pod.container else [c["name"] for c in pod.containers] or [UNNAMED_CONTAINER]
        for container in names:
            patterns = [p for p in unusual_patterns(case, pod, container) if not is_probed(p.text)]
            chosen = sorted(patterns, key=lambda p: (p is not patterns[-1], _RANKS.get(p.level, 3), p.after))[:most]
            if chosen and not any({p.template for p in chosen} == {p.template for p in f.patterns} for f in found):
                found.append(FoldedLog(pod.name, container, tuple(sorted(chosen, key=lambda p: p.last))))
    return tuple(found)
