"""The release workflow."""

import os
import subprocess
from pathlib import Path

import pytest
import yaml
from tests.programs import program

import quorate

ROOT = Path(__file__).parents[2]
FILE = ROOT / ".github/workflows/release.yml"
WORKFLOW = yaml.safe_load(FILE.read_text())


@pytest.mark.skipif(program("actionlint") is None, reason="needs actionlint")
def test_actionlint_accepts_every_workflow() -> None:
    done = subprocess.run([str(program("actionlint")), *FILE.parent.iterdir()], capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(("tag", "code"), [(f"v{quorate.__version__}", 0), ("v0.0.1", 1), (quorate.__version__, 1)])
def test_only_the_tag_of_the_version_is_released(tag: str, code: int) -> None:
    (script,) = (step["run"] for step in WORKFLOW["jobs"]["build"]["steps"] if "tag" in step.get("name", ""))
    done = subprocess.run(["bash", "-ec", script], cwd=ROOT, env={**os.environ, "GITHUB_REF_NAME": tag})
    assert done.returncode == code


def test_the_job_that_may_publish_to_pypi_runs_no_code_of_the_repository() -> None:
    assert WORKFLOW["permissions"] == {}
    (job,) = (job for job in WORKFLOW["jobs"].values() if "id-token" in job["permissions"])
    assert job["needs"] == "build"
    used = [step.get("uses", "run").partition("@")[0] for step in job["steps"]]
    assert used == ["actions/download-artifact", "pypa/gh-action-pypi-publish"]
