"""What the audit says about its checks: their list, and the explanation of one."""

from collections.abc import Sequence
from textwrap import fill
from typing import Any

from quorate.checks.check import Check


def check_data(check: Check) -> dict[str, Any]:
    return {
        "id": check.id,
        "title": check.title,
        "description": description(check),
        "severity": check.severity,
        "evidence": check.reads,
        "proof": check.proof,
        "fix": check.fix,
        "silent": check.silent,
        "needs": list(check.needs),
        "needsCluster": check.live,
    }


def check_list(checks: Sequence[Check], width: int | None) -> str:
    """`width` None: no line is broken."""
    rows = [("CHECK", "AT WORST", "FINDS"), *((c.id + " *" * c.live, c.severity, c.title) for c in checks)]
    column = max(len(id) for id, _, _ in rows)
    heads = [f"{id:{column}}  {severity:8}  " for id, severity, _ in rows]
    lines = [
        fill(title, max(width, len(head) + 20), initial_indent=head, subsequent_indent=" " * len(head))
        if width
        else head + title
        for head, (_, _, title) in zip(heads, rows, strict=True)
    ]
    return "\n".join((*lines, "", "* needs a cluster or a dump. More about a check: quorate audit --explain CHECK"))


def description(check: Check) -> str:
    """Return what is wrong and why it matters, in one paragraph."""
    return " ".join(check.description.split())


def facts(check: Check) -> list[tuple[str, str]]:
    """Return what else there is to know about a check, each with its heading."""
    pairs = (("Reads", check.reads), ("Proof", check.proof), ("Fix", check.fix), ("Silent", check.silent))
    return [(heading, text) for heading, text in pairs if text.strip(" -")]


def explanation(check: Check, width: int) -> str:
    worst = check.severity + ("; needs a cluster or a dump" if check.live else "")
    rows = (("At worst", worst), *facts(check))
    lines = (fill(t, width, initial_indent=f"{h}:".ljust(10), subsequent_indent=" " * 10) for h, t in rows)
    return "\n".join((f"{check.id}: {check.title}", "", fill(description(check), width), "", *lines))
