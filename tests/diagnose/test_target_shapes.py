"""Hand-written dumps in the formats of kubectl 1.27 to 1.36, with the messages of real controllers.

Each file of shapes/ begins with two comments: `# ask: KIND/NAME` and `# cause: ID` (or `# cause: none` for a healthy workload).
"""

import re
from pathlib import Path

import pytest
from scenarios.targets import parse_target

from quorate.diagnose.engine import diagnose
from quorate.diagnose.target import resolve
from quorate.kube.times import parse_time
from quorate.sources.dump.reader import Dump

SHAPES = sorted((Path(__file__).parent / "shapes").glob("*.yaml"))
NOW = parse_time("2026-03-01T12:00:00Z")


@pytest.mark.parametrize("path", SHAPES, ids=lambda p: p.stem)
def test_shape(path: Path) -> None:
    text = path.read_text()
    name, cause = re.findall(r"^# (?:ask|cause): (\S+)$", text, re.M)
    evidence = Dump([path], NOW).evidence()
    target = parse_target([name], "prod")
    assert target is not None
    diagnosis = diagnose(evidence, resolve(evidence, target)[0])
    assert not diagnosis.unexamined
    named = [(f.cause, f.grade) for f in diagnosis.findings]
    if cause == "none":
        assert diagnosis.exit_code == 0, diagnosis.headline
    else:
        assert diagnosis.first is not None and diagnosis.first.cause == cause, (named, diagnosis.headline)
