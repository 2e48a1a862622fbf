"""What the audit says about its checks: their list, and the explanation of one."""

from collections.abc import Sequence
from typing import Any

from quorate.checks.check import Check
from quorate.report.document import Document, Gap, Item, Paragraph, status, table
from quorate.report.formats import Formats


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


def list_formats(checks: Sequence[Check]) -> Formats:
    rows = ((check.id + " *" * check.live, status(check.severity), check.title) for check in checks)
    note = Paragraph("* needs a cluster or a dump. More about a check: quorate audit --explain CHECK")
    document = Document("", [table(("Check", "At worst", "Finds"), rows, prose=20), Gap(), note])
    return Formats(lambda: list(map(check_data, checks)), lambda _: document)


def description(check: Check) -> str:
    """Return what is wrong and why it matters, in one paragraph."""
    return " ".join(check.description.split())


def facts(check: Check) -> list[tuple[str, str]]:
    """Return what else there is to know about a check, each with its heading."""
    pairs = (("Reads", check.reads), ("Proof", check.proof), ("Fix", check.fix), ("Silent", check.silent))
    return [(heading, text) for heading, text in pairs if text.strip(" -")]


def check_formats(check: Check) -> Formats:
    worst = check.severity + ("; needs a cluster or a dump" if check.live else "")
    items = (Item(text, mark=f"{heading}:".ljust(10)) for heading, text in (("At worst", worst), *facts(check)))
    document = Document(f"{check.id}: {check.title}", [Gap(), Paragraph(description(check)), Gap(), *items])
    return Formats(lambda: check_data(check), lambda _: document)
