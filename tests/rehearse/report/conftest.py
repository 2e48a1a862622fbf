"""Fixture: a rehearsal with one drill that fails and one that passes, with its timelines and trace."""

from pathlib import Path

import pytest

from quorate.drills.drill_file import drills
from quorate.drills.trial import Recording
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.engine import Report
from quorate.sources.manifests.reader import read_manifests

NO_BUDGET = Path(__file__).parents[3] / "examples" / "spoiled" / "etcd-no-budget.yaml"


@pytest.fixture(scope="session")
def recorded() -> Report:
    """node-drain fails and has a fix; node-crash passes after a quiet quarter of an hour."""
    selected = [d for d in drills() if d.name in ("node-drain", "node-crash")]
    recording = Recording(trace=True, timeline=True)
    return rehearse_manifests(read_manifests([str(NO_BUDGET)]), selected, seed=0, recording=recording, jobs=1)
