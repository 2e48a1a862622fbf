"""Packs a recorded situation into tests/diagnose/cases: python tools/pack_case.py FOLDER [CAUSE-ID,...]

FOLDER holds `dump/` and `expected.json`. The ids of the causes that may stand first are added as `accepted`; none for a
healthy cluster.
"""

import json
import sys
import tarfile
from pathlib import Path

CASES = Path(__file__).parents[1] / "tests" / "diagnose" / "cases"


def main() -> None:
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    folder = Path(sys.argv[1]).resolve()
    expected = json.loads((folder / "expected.json").read_text())
    expected["accepted"] = [i for i in (sys.argv[2] if len(sys.argv) == 3 else "").split(",") if i]
    CASES.mkdir(exist_ok=True)
    (CASES / f"{folder.name}.json").write_text(json.dumps(expected, indent=1, ensure_ascii=False) + "\n")
    with tarfile.open(CASES / f"{folder.name}.tar.xz", "w:xz", preset=9) as archive:
        for path in sorted((folder / "dump").rglob("*")):
            if path.is_file():
                member = tarfile.TarInfo(path.relative_to(folder).as_posix())
                member.size = path.stat().st_size
                with path.open("rb") as file:
                    archive.addfile(member, file)
    print(f"{CASES / folder.name}.json: accepted first: {', '.join(expected['accepted']) or 'nothing, it is healthy'}")


if __name__ == "__main__":
    main()
