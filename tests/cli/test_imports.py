"""To import takes most of the time of a short command, so what it does not use stays unloaded."""

import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
NEVER = {
    "asyncio",
    "cryptography",
    "aiohttp",
    "jwt",
    "pydantic",
    "regex",
    "rich",
    "ssl",
    "subprocess",
    "urllib3",
    "zoneinfo",
}


def imported_by(*arguments: str) -> set[str]:
    code = "import sys; from quorate.cli.main import main\ntry: main()\nfinally: print(*sys.modules, file=sys.stderr)"
    done = subprocess.run([sys.executable, "-c", code, *arguments], capture_output=True, text=True, cwd=ROOT)
    assert done.returncode in (0, 1) and done.stdout, done.stderr
    return set(done.stderr.split())


def test_a_diagnosis_of_a_dump_loads_nothing_for_live_clusters_or_pasted_text() -> None:
    unused = {
        "quorate.simulator.apiserver",
        "quorate.sources.cluster.reader",
        "quorate.sources.kubectl_text",
        "statistics",
    }
    assert not (NEVER | unused) & imported_by("diagnose", "--dump", "examples/broken-rollback.tar.xz")


def test_a_rehearsal_loads_neither_http_nor_the_controllers_of_absent_kinds() -> None:
    unused = {
        "multiprocessing",
        "quorate.simulator.apiserver.handler",
        "quorate.simulator.apiserver.custom.object_validation",
        "quorate.diagnose",
        "quorate.simulator.controllers.cronjob",
        "quorate.simulator.controllers.job.decide",
        "quorate.monitoring.metrics",
    }
    imported = imported_by("rehearse", "examples/etcd.yaml", "--drill", "pod-delete", "--no-fixes")
    assert not (NEVER | unused) & imported
