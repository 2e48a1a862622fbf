"""The targets that README.md shows."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]


def test_the_demo_installs_no_development_tools() -> None:
    done = subprocess.run(["make", "-nB", "demo"], cwd=ROOT, capture_output=True, text=True, check=True)
    assert "install.sh --no-default-groups\n" in done.stdout
    assert done.stdout.count("install.sh") == 1


def test_both_targets_together_run_each_tier_once() -> None:
    done = subprocess.run(["make", "-n", "test", "test-all"], cwd=ROOT, capture_output=True, text=True, check=True)
    assert re.findall(r"--tier (\w+) -n", done.stdout) == ["fast", "slow"]


def test_a_python_without_pip_is_told_what_to_install(tmp_path: Path) -> None:
    (tmp_path / "tools").mkdir()
    script = shutil.copy(ROOT / "tools" / "install.sh", tmp_path / "tools")
    for module in ("ensurepip", "pip"):
        (tmp_path / f"{module}.py").write_text("raise ImportError")
    done = subprocess.run([script], env={**os.environ, "PYTHON": sys.executable}, capture_output=True, text=True)
    assert done.returncode == 1
    assert "apt install python3-venv" in done.stderr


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
