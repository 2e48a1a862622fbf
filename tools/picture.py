"""Write the pictures of the README: a rehearsal of an etcd manifest without a budget, an audit, and a diagnosis of a dump."""

import re
from collections.abc import Callable
from contextlib import chdir
from pathlib import Path

from rich.console import Console

from quorate.audit.api import run_audit
from quorate.audit.report import Report, audit_document
from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest
from quorate.drills.drill_file import default_drills
from quorate.model.target import Target
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.report.formats import rehearsal_document
from quorate.report import terminal
from quorate.report.document import Document
from quorate.report.output import rich_text
from quorate.sources.manifests.reader import evidence_of, read_manifests

ROOT = Path(__file__).parent.parent
MANIFEST = "examples/spoiled/etcd-no-budget.yaml"
DUMP = "examples/broken-rollback.tar.xz"


def show(console: Console, document: Document) -> None:
    console.print(rich_text(terminal.lines(document, console.width)), soft_wrap=True)


def rehearsal(console: Console) -> None:
    report = rehearse_manifests(read_manifests([str(ROOT / MANIFEST)]), default_drills(), seed=0)
    console.print(f"$ quorate rehearse {MANIFEST}")
    show(console, rehearsal_document(report))


def audit(console: Console) -> None:
    with chdir(ROOT):
        result = run_audit(evidence_of(read_manifests([MANIFEST]), MANIFEST))
    console.print(f"$ quorate audit {MANIFEST}")
    show(console, audit_document(Report(result)))


def diagnosis(console: Console) -> None:
    target = Target("StatefulSet", "db", "prod")
    answered = diagnose_dump([ROOT / DUMP], DiagnosisRequest(((target, None),)))
    console.print(f"$ quorate diagnose statefulset/db -n prod --dump {DUMP}")
    show(console, diagnosis_formats(answered, one=True).document("text"))


def picture(name: str, title: str, width: int, draw: Callable[[Console], None]) -> None:
    with (ROOT / "docs/.picture").open("w") as output:
        console = Console(record=True, width=width, force_terminal=True, highlight=False, file=output)
        draw(console)
    svg = console.export_svg(title=title, unique_id=name)
    # Without web fonts, the picture loads nothing from other sites.
    svg = re.sub(r",\s*url\(\"https:[^)]*\) format\(\"\w+\"\)", "", svg)
    (ROOT / f"docs/{name}.svg").write_text(svg)
    (ROOT / "docs/.picture").unlink()


def main() -> None:
    picture("rehearse", "quorate rehearse", 110, rehearsal)
    picture("audit", "quorate audit", 116, audit)
    picture("diagnose", "quorate diagnose", 116, diagnosis)


if __name__ == "__main__":
    main()
