"""`make demo` runs the audit that README.md shows."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
pytestmark = pytest.mark.skipif(shutil.which("make") is None, reason="needs make")


def test_the_demo_installs_no_development_tools() -> None:
    done = subprocess.run(["make", "-nB", "demo"], cwd=ROOT, capture_output=True, text=True, check=True)
    assert "-r requirements.lock" not in done.stdout and "Installing" in done.stdout


def test_the_demo_needs_no_other_program_and_shows_the_finding_of_the_picture(tmp_path: Path) -> None:
    shutil.copy(ROOT / "Makefile", tmp_path)
    shutil.copytree(ROOT / "examples" / "shop", tmp_path / "examples" / "shop")
    (tmp_path / "bin").symlink_to(Path(sys.executable).parent)
    command = [str(shutil.which("make")), "--old-file=.venv/quorate", "BIN=bin", "demo"]
    (tmp_path / "echo").symlink_to(str(shutil.which("echo")))
    env = {"PATH": str(tmp_path), "QUORATE_CACHE_DIR": str(tmp_path / "cache")}
    done = subprocess.run(command, cwd=tmp_path, env=env, capture_output=True, text=True, check=True)
    summary = done.stdout.splitlines()[-2]
    assert summary.startswith("1 error")
    assert summary.replace(" ", "&#160;").partition(",")[2] in (ROOT / "docs" / "assets" / "audit.svg").read_text()
