"""Write examples/expected/: the report of `quorate rehearse` for each example, as a table (120 columns) and as JSON.
Also write the audit of examples/gitops, which needs helm and flux, and
examples/broken-rollback.tar.xz, the dump of that scenario as `python -m scenarios.record` has recorded it.

python tools/regenerate_examples.py [NAME...]      all, or only those whose path contains a name
"""

import os
import shutil
import sys
from pathlib import Path

from quorate.audit.api import audit_input
from quorate.inputs.given import Input
from quorate.rehearse.api import rehearsal_formats, rehearse_input
from quorate.system.workers import workers

ROOT = Path(__file__).parent.parent
EXPECTED = ROOT / "examples" / "expected"
RECORDED_DUMP = ROOT / "tests/diagnose/dumps/broken-rollback.broken_rollback.tar.xz"
DUMP = ROOT / "examples" / "broken-rollback.tar.xz"
COLUMNS = 120
GITOPS = "examples/gitops"


def examples() -> list[str]:
    """Paths relative to the root of the repository, as in the commands of the README."""
    found = (path for folder in ("examples", "examples/spoiled") for path in (ROOT / folder).glob("*.yaml"))
    return sorted(str(path.relative_to(ROOT)) for path in found)


def rehearsed(example: str, jobs: int | None = None) -> dict[str, str]:
    """The expected files of an example: {file name: content}. The working directory must be the root."""
    with workers(jobs):
        result = rehearse_input(Input.of([example]))
    formats = rehearsal_formats(result)
    warnings = "".join(f"warning: {warning}\n" for warning in result.warnings)
    name = example.removeprefix("examples/").removesuffix(".yaml").replace("/", "-")
    return {f"{name}.txt": warnings + formats.render("text", COLUMNS), f"{name}.json": formats.render("json")}


def audited() -> dict[str, str]:
    """The expected file of the example repository. The working directory must be its folder."""
    return {"gitops-audit.txt": audit_input(Input.of(["."])).formats().render("text", COLUMNS)}


def main() -> None:
    os.chdir(ROOT)
    EXPECTED.mkdir(exist_ok=True)
    shutil.copyfile(RECORDED_DUMP, DUMP)
    for example in examples():
        if len(sys.argv) > 1 and not any(name in example for name in sys.argv[1:]):
            continue
        for name, content in rehearsed(example).items():
            (EXPECTED / name).write_text(content)
        print(example)
    if any(name in GITOPS for name in sys.argv[1:] or [""]):
        os.chdir(GITOPS)
        for name, content in audited().items():
            (EXPECTED / name).write_text(content)


if __name__ == "__main__":
    main()
