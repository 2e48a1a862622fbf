"""What /api/workloads of a new watcher returns."""

from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from quorate.inputs.given import Input
from quorate.watch.report import state_formats
from quorate.watch.watching import Watcher, WatchOptions


def first_state(given: Input, folder: Path) -> dict[str, Any]:
    with closing(Watcher(given.cluster, WatchOptions(data_dir=folder).for_input(given), pytest.fail)) as watcher:
        workloads = watcher.first_step(300).changed
        return state_formats(watcher.status(), workloads).envelope()
