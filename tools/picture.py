"""Write the pictures of the README: a rehearsal of an etcd manifest without a budget, an audit, and a diagnosis of a dump."""

import re
from collections.abc import Callable
from contextlib import chdir
from pathlib import Path

from rich.console import Console

from quorate.audit.auditing import run_audit
from quorate.audit.report.report import Report
from quorate.audit.report.terminal import terminal_text
from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.report import terminal
from quorate.diagnose.request import DiagnosisRequest
from quorate.diagnose.target import Target
from quorate.drills.drill import default_drills
from quorate.rehearse.rehearsing import rehearse_manifests
from quorate.rehearse.report.terminal import print_report
from quorate.sources.manifests.reader import evidence_of, read_manifests

ROOT = Path(__file__).parent.parent
MANIFEST = "examples/spoiled/etcd-no-budget.yaml"
DUMP = "examples/broken-rollback.tar.xz"


def rehearsal(console: Console) -> None:
    report = rehearse_manifests(read_manifests([str(ROOT / MANIFEST)]), default_drills(), seed=0)
    console.print(f"$ quorate rehearse {MANIFEST}")
    print_report(report, console)


def audit(console: Console) -> None:
    with chdir(ROOT):
        result = run_audit(evidence_of(read_manifests([MANIFEST]), MANIFEST))
    console.print(f"$ quorate audit {MANIFEST}")
    console.print(terminal_text(Report(result), console.width))


def diagnosis(console: Console) -> None:
    target = Target("StatefulSet", "db", "prod")
    answered = diagnose_dump([ROOT / DUMP], DiagnosisRequest(((target, None),)))
    console.print(f"$ quorate diagnose statefulset/db -n prod --dump {DUMP}")
    terminal.show(console, answered.diagnoses, one=True, live=False)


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
