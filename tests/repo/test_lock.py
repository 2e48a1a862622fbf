"""uv.lock fits pyproject.toml, and every package index."""

import tomllib
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from tools.strip_lock import without_addresses

ROOT = Path(__file__).parents[2]


def test_each_requirement_is_locked_at_a_version_that_it_allows() -> None:
    config = tomllib.loads((ROOT / "pyproject.toml").read_text())
    packages = tomllib.loads((ROOT / "uv.lock").read_text())["package"]
    (own,) = (package for package in packages if package["name"] == "quorate")
    project = config["project"]
    wanted = {"run": project["dependencies"], **project["optional-dependencies"], **config["dependency-groups"]}
    locked = {"run": own["dependencies"], **own["optional-dependencies"], **own["dev-dependencies"]}
    for group, entries in wanted.items():
        for requirement in (Requirement(entry) for entry in entries if isinstance(entry, str)):
            name = canonicalize_name(requirement.name)
            versions = [package["version"] for package in packages if package["name"] == name and package is not own]
            assert name in {entry["name"] for entry in locked[group]}, "run make lock"
            assert all(version in requirement.specifier for version in versions), f"{requirement}: run make lock"


def test_the_lock_has_no_addresses() -> None:
    lock = (ROOT / "uv.lock").read_text()
    is_stripped = "://" not in lock and lock == without_addresses(lock)
    assert is_stripped, "run make lock"
