"""Test the oldest and the newest Python with the oldest and the newest dependencies that pyproject.toml allows.

    nox -s smoke                                 every main command, in all four combinations
    nox -s "smoke-3.14(newest)"                  what CI runs
    nox -s "tests-3.11(oldest)" -- tests/audit   these tests; by default all

micromamba or uv provides the interpreters, if one of them is installed.
"""

import nox

PYTHONS = ["3.11", "3.14"]
DEPENDENCIES = nox.parametrize("dependencies", ["oldest", "newest"], ids=["oldest", "newest"])
COMPILED = ("orjson", "PyYAML", "msgspec", "google-re2", "regex")
"""Their oldest allowed versions are older than the newest Python, and have no wheels for it."""

nox.options.default_venv_backend = "micromamba|uv|virtualenv"
nox.options.error_on_missing_interpreters = True


def install(session: nox.Session, dependencies: str, *packages: str) -> None:
    """Install this project. With "oldest" each of its dependencies has the version of its lower bound."""
    allowed = nox.project.load_toml("pyproject.toml")["project"]["dependencies"]
    if session.python != PYTHONS[0]:
        allowed = [requirement for requirement in allowed if not requirement.startswith(COMPILED)]
    chosen = [requirement.replace(">=", "==") for requirement in allowed] if dependencies == "oldest" else []
    session.install(*packages, *chosen)


@nox.session(python=PYTHONS)
@DEPENDENCIES
def smoke(session: nox.Session, dependencies: str) -> None:
    """Run every main command once, in less than a minute."""
    install(session, dependencies, ".", "pytest", "pytest-xdist", "hypothesis")
    session.run("pytest", "tests/cli/test_cli_smoke.py", *session.posargs)


@nox.session(python=PYTHONS, default=False)
@DEPENDENCIES
def tests(session: nox.Session, dependencies: str) -> None:
    """Run the tests."""
    tools = nox.project.dependency_groups(nox.project.load_toml("pyproject.toml"), "dev")
    others = [tool for tool in tools if not tool.startswith("quorate")]
    install(session, dependencies, "--editable", ".[dask,live,mcp]", *others)  # editable: it finds promtool in .tools
    session.run("pytest", *session.posargs)
