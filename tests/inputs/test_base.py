"""The base of a review from a Git repository."""

import subprocess
from pathlib import Path

import pytest

from quorate.errors import QuorateError, UsageError
from quorate.inputs.base import Revisions, read_revisions
from quorate.inputs.given import Input


def git(*arguments: str) -> None:
    user = ("-c", "user.name=a", "-c", "user.email=a@example.com")
    subprocess.run(["git", *user, *arguments], check=True, capture_output=True)


def write(name: str, commit: bool = True) -> None:
    Path(f"k8s/{name}.yaml").write_text(f"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {name}}}}}")
    if commit:
        git("add", "-Af")
        git("commit", "-m", name)


@pytest.fixture(autouse=True)
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The branch `work` has left `main` at "first". Then each has got one more file."""
    (tmp_path / "repository/k8s").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "repository")
    for name in ("GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "none"))
    git("init", "-b", "main")
    write("first")
    write("later")
    git("checkout", "-b", "work", "HEAD~")
    write("own")


def read(*paths: str, base: str = "main") -> Revisions:
    return read_revisions(Input.of(paths, base=base), lambda _: None)


def names(revisions: Revisions) -> list[list[str]]:
    (pair,) = revisions.pairs()
    return [sorted(ref.name for ref in side.places) for side in pair]


def test_the_work_tree_is_compared_with_the_merge_base(monkeypatch: pytest.MonkeyPatch) -> None:
    write("untracked", commit=False)
    expected = [["first"], ["first", "own", "untracked"]]
    assert names(read(".")) == expected
    assert [*read("k8s").old[0].places.values()] == ["k8s/first.yaml:1"]
    for folder, path in (("k8s", "."), ("../..", "repository/k8s")):
        monkeypatch.chdir(folder)
        assert names(read(path)) == expected


def test_a_file_may_be_missing_on_one_side() -> None:
    Path("k8s/first.yaml").unlink()
    assert names(read("k8s/own.yaml")) == [[], ["own"]]
    assert names(read("k8s/first.yaml")) == [["first"], []]
    with pytest.raises(QuorateError, match="no such file"):
        read("k8s/typo.yaml")


def test_manifests_that_git_ignores_have_no_base() -> None:
    Path(".gitignore").write_text("rendered.yaml")
    write("rendered", commit=False)
    with pytest.raises(UsageError, match="Git ignores"):
        read("k8s/rendered.yaml")


def test_the_repository_runs_nothing_and_stays_as_it_is(tmp_path: Path) -> None:
    Path(".gitattributes").write_text("* filter=own export-ignore")
    Path(".gitignore").write_text("first.yaml")
    write("more")
    program = tmp_path / "program"
    program.write_text(f"#!/bin/sh\ntouch {tmp_path}/ran\n")
    program.chmod(0o755)
    for setting in ("filter.own.smudge", "filter.own.clean", "core.fsmonitor"):
        git("config", setting, str(program))
    before = {file: file.read_bytes() for file in Path().rglob("*") if file.is_file()}
    assert names(read(".", base="HEAD")) == [["first", "more", "own"]] * 2
    assert not (tmp_path / "ran").exists()
    assert before == {file: file.read_bytes() for file in Path().rglob("*") if file.is_file()}


def test_a_shallow_clone_is_compared_with_the_branch_of_its_remote(monkeypatch: pytest.MonkeyPatch) -> None:
    git("clone", "--depth=1", "--no-single-branch", Path.cwd().as_uri(), "../clone")
    monkeypatch.chdir("../clone")
    revisions = read(".")
    assert names(revisions) == [["first", "later"], ["first", "own"]] and "shallow" in revisions.new[0].remarks[-1]


@pytest.mark.parametrize(
    ("base", "error"), [("typo", "no such revision"), ("--all", "no such revision"), ("work", "a revision and a path")]
)
def test_a_base_must_mean_one_thing(base: str, error: str) -> None:
    Path("work").mkdir()
    with pytest.raises(UsageError, match=error):
        read("k8s", base=base)


def test_an_archive_as_the_base_needs_a_chart() -> None:
    Path("db-1.0.0.tgz").write_bytes(b"\x1f\x8b")
    with pytest.raises(UsageError, match="give the new one with --chart"):
        read("k8s", base="db-1.0.0.tgz")
