"""A cause that several workloads share, in the terminal: once, with a line for each workload."""

from collections.abc import Callable

from quorate.diagnose.finding import Finding
from quorate.diagnose.report.terminal_text import Page, ago
from quorate.diagnose.shared_causes import Dependent, SharedCause
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.report.styled_text import StyledText

MAX_NAMES = 5


def shared_cause(page: Page, cause: SharedCause, show_advice: Callable[[Finding, Instant], None]) -> None:
    """Print the cause, what depends on it, and its evidence and advice with `show_advice`."""
    now, since = cause.dependents[0].diagnosis.at, cause.finding.since
    head = StyledText(cause.heading, style="bold red")
    if since is not None:
        head.append(f"  since {time_text(since)} ({ago(now, since)})", style="not bold")
    page.line(head)
    has_namespaces = len({d.diagnosis.namespace for d in cause.dependents}) > 1
    labels = [_label(d, has_namespaces) for d in cause.dependents]
    width, is_node = max(map(len, labels)), cause.finding.sentence == cause.finding.title
    for label, dependent in zip(labels, cause.dependents, strict=True):
        line = StyledText(f"{label:<{width}}  ", style="bold")
        line.append("; ".join(_effects(dependent, is_node)), style="not bold")
        page.line(line, indent=2, hang=4)
        for problem in dependent.other_problems:
            page.line(f"also: {problem.sentence}", indent=6, style="yellow")
    if not is_node:
        page.line(cause.finding.sentence, indent=2, hang=2)
    show_advice(cause.finding, now)


def _label(dependent: Dependent, has_namespaces: bool) -> str:
    found = dependent.diagnosis
    return f"{found.namespace}  {found.label}" if has_namespaces else found.label


def _effects(dependent: Dependent, is_node: bool) -> list[str]:
    """Return how far a workload serves, and what it has on a node at fault."""
    out = [dependent.diagnosis.blast_radius.text()]
    if dependent.pods and is_node:
        out.append(f"there: {_names(dependent.pods)}")
    if dependent.claims and is_node:
        out.append(f"claims: {_names(dependent.claims)}")
    return out


def _names(names: tuple[str, ...]) -> str:
    more = len(names) - MAX_NAMES
    return ", ".join(names[:MAX_NAMES]) + (f" and {more} more" if more > 0 else "")
