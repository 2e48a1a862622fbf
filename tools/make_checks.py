"""Write docs/checks.md: each check of the audit, from its declaration.

python tools/make_checks.py
"""

from collections.abc import Iterator
from pathlib import Path

from quorate.checks.check import Check
from quorate.checks.registry import load
from quorate.diagnose.causes import load as load_causes
from quorate.model.finding import SEVERITIES

ROOT = Path(__file__).parent.parent
PAGE = ROOT / "docs" / "checks.md"
INTRODUCTION = """\
# The checks of `quorate audit`

`python tools/make_checks.py` writes this page from the checks' declarations; `quorate audit --explain ID` prints the same.
How to run an audit: [audit.md](audit.md). Each check has an example that it finds and one that it must not.
Those that end in `.dump.yaml` are for `--dump`.

"From" names the [guides' mistakes and checklist items](audit.md#what-the-guides-say): a1 to a25, b1 to b6, p1 to p5, r1 to r5.
"""


def _input(check: Check) -> str:
    return "cluster, dump" if check.live else "manifests" if check.only_manifests else "any"


def _section(check: Check, causes: set[str]) -> Iterator[str]:
    examples = sorted((ROOT / "examples" / "audit" / check.id).iterdir())
    yield f"## {check.id}\n\n{check.description}\n"
    yield f"- **Reads:** {check.reads}.\n- **Proof:** {check.proof}.\n- **Fix:** {check.fix}."
    if check.not_reported:
        yield f"- **Not reported:** {check.not_reported}."
    yield f"- **Examples:** {', '.join(f'[{e.name}](../{e.relative_to(ROOT)})' for e in examples)}."
    if check.id in causes:
        yield "- When it has happened, `quorate diagnose` names it by the same id: [causes.md](causes.md)."
    yield ""


def page() -> str:
    checks = sorted(load(), key=lambda check: (SEVERITIES.index(check.severity), check.id))
    rows = (f"| [{c.id}](#{c.id}) | {c.title} | {c.severity} | {_input(c)} |" for c in checks)
    causes = {cause.id for cause in load_causes()}
    sections = (line for check in load() for line in _section(check, causes))
    head = "| check | what is wrong | at worst | input | from |\n| --- | --- | --- | --- | --- |"
    return "\n".join((INTRODUCTION, head, *rows, "", *sections))


if __name__ == "__main__":
    PAGE.write_text(page())
