"""A world's entries in a kubeconfig file that belongs to the user."""

import os
import shutil
import stat
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from quorate.simulator.server import kubeconfig as kubeconfig_module
from quorate.simulator.server.kubeconfig import (
    KubeconfigError,
    MergedKubeconfig,
    foreign_names,
    kubeconfig,
    read_endpoint,
    remove_world,
)

MINE = """\
# my clusters
apiVersion: v1
kind: Config
clusters:
- {name: prod, cluster: {server: https://prod.example.com, insecure-skip-tls-verify: true, x-owner: 0123}}
users:
- name: me   # and nobody else
  user: {token: "123", expires: 2027-01-01}
contexts:
- {name: PRODUCTION, context: {cluster: prod, user: me}}
current-context: PRODUCTION
x-unknown: {"on": off}
"""


@pytest.fixture
def file(tmp_path: Path) -> Path:
    path = tmp_path / "config"
    path.write_text(MINE)
    return path


def world(name: str = "quorate") -> dict[str, Any]:
    return kubeconfig("https://127.0.0.1:1", f"token of {name}", None, (b"certificate", b"key"), name)


def content(path: Path) -> Any:
    return yaml.safe_load(path.read_text())


def test_a_new_file_is_removed_again(tmp_path: Path) -> None:
    path = tmp_path / "config"
    merged = MergedKubeconfig(path, world())
    assert stat.S_IMODE(path.stat().st_mode) == 0o600 and not merged.others
    assert read_endpoint(path) == ("https://127.0.0.1:1", "token of quorate", None)
    merged.remove()
    assert not list(tmp_path.iterdir())


def test_other_entries_stay(file: Path) -> None:
    old = content(file)
    merged = MergedKubeconfig(file, world())
    new = content(file)
    assert merged.others and new["current-context"] == "quorate" and stat.S_IMODE(file.stat().st_mode) == 0o600
    for section in ("clusters", "users", "contexts"):
        assert new[section][:1] == old[section] and new[section][1]["name"] == "quorate"
    assert "x-owner: 0123" in file.read_text() and new["x-unknown"] == old["x-unknown"]
    merged.remove()
    assert file.read_text() == MINE


def test_changes_of_the_user_stay(file: Path) -> None:
    merged = MergedKubeconfig(file, world())
    file.write_text(file.read_text().replace("prod.example.com", "new.example.com"))
    merged.remove()
    assert content(file) == yaml.safe_load(MINE.replace("prod.example.com", "new.example.com"))


def test_a_context_that_the_user_chose_stays_current(file: Path) -> None:
    merged = MergedKubeconfig(file, world())
    file.write_text(file.read_text().replace("current-context: quorate", "current-context: PRODUCTION"))
    merged.remove()
    assert content(file) == yaml.safe_load(MINE)


@pytest.mark.parametrize("first", [0, 1])
def test_worlds_that_share_a_file_end_in_any_order(file: Path, first: int) -> None:
    worlds = [MergedKubeconfig(file, world(name)) for name in ("quorate", "quorate-2")]
    worlds[first].remove()
    assert content(file)["current-context"] == ("quorate-2", "quorate")[first]
    worlds[1 - first].remove()
    assert content(file) == yaml.safe_load(MINE)


def test_what_a_killed_world_left_is_replaced(file: Path) -> None:
    MergedKubeconfig(file, world())
    assert foreign_names(file) == {"prod", "me", "PRODUCTION"}
    MergedKubeconfig(file, world()).remove()
    assert content(file) == yaml.safe_load(MINE)
    MergedKubeconfig(file, world())
    remove_world(file, "quorate")
    assert content(file) == yaml.safe_load(MINE)


def test_the_token_of_another_cluster_is_not_read(tmp_path: Path) -> None:
    config = {
        "current-context": "prod",
        "clusters": [{"name": "prod", "cluster": {"server": "https://prod.example.com"}}],
        "users": [{"name": "me", "user": {"token": "secret"}}],
        "contexts": [{"name": "prod", "context": {"cluster": "prod", "user": "me"}}],
    }
    (path := tmp_path / "config").write_text(yaml.safe_dump(config))
    with pytest.raises(KubeconfigError, match="is not a context that quorate sim up wrote"):
        read_endpoint(path)


@pytest.mark.parametrize("text", ["precious", "[1]", "clusters: [a]", "a: {", "a: 1\n---\nb: 2\n"])
def test_a_file_that_is_no_kubeconfig_stays_as_it_is(file: Path, text: str) -> None:
    file.write_text(text)
    with pytest.raises(KubeconfigError, match="not a kubeconfig"):
        MergedKubeconfig(file, world())
    assert file.read_text() == text and len(list(file.parent.iterdir())) == 1


@pytest.mark.parametrize(
    "text", ["", "apiVersion: v1\nkind: Config\nclusters: null\ncontexts: []\ncurrent-context: ''\n"]
)
def test_a_file_without_entries(file: Path, text: str) -> None:
    file.write_text(text)
    merged = MergedKubeconfig(file, world())
    assert read_endpoint(file)[1] == "token of quorate"
    merged.remove()
    assert file.read_text() == text


def test_a_read_only_file_stays_as_it_is(file: Path) -> None:
    file.chmod(0o400)
    with pytest.raises(KubeconfigError, match="read-only"):
        MergedKubeconfig(file, world())
    assert file.read_text() == MINE and stat.S_IMODE(file.stat().st_mode) == 0o400


@pytest.mark.parametrize("mode", [0, 0o644], ids=["as-kubectl", "as-touch"])
def test_the_lock_of_another_program_is_respected(file: Path, monkeypatch: pytest.MonkeyPatch, mode: int) -> None:
    monkeypatch.setattr(kubeconfig_module, "LOCK_TIMEOUT", 0.1)
    lock = file.with_name("config.lock")
    lock.touch(mode)
    with pytest.raises(KubeconfigError, match=r"delete .*config\.lock"):
        MergedKubeconfig(file, world())
    assert file.read_text() == MINE and lock.exists()


HOLD_THE_LOCK = """
import pathlib, sys
from quorate.simulator.server.kubeconfig import _locked
with _locked(pathlib.Path(sys.argv[1])):
    print("locked", flush=True)
    sys.stdin.read()
"""


def test_the_lock_of_another_quorate_holds_until_it_is_killed(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kubeconfig_module, "LOCK_TIMEOUT", 0.1)
    lock = file.with_name("config.lock")
    command = [sys.executable, "-c", HOLD_THE_LOCK, str(file)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
        assert holder.stdout is not None and holder.stdout.readline() == "locked\n"
        with pytest.raises(KubeconfigError, match="another program has locked it"):
            MergedKubeconfig(file, world())
        holder.kill()
    assert file.read_text() == MINE and lock.exists()
    MergedKubeconfig(file, world())
    assert content(file)["current-context"] == "quorate" and not lock.exists()


def test_a_symbolic_link_stays_one(file: Path) -> None:
    link = file.with_name("link")
    link.symlink_to(file)
    MergedKubeconfig(link, world())
    assert link.is_symlink() and content(file)["current-context"] == "quorate"


@pytest.mark.kubectl
def test_kubectl_keeps_what_is_needed_to_remove_it(file: Path) -> None:
    kubectl = shutil.which("kubectl")
    if kubectl is None:
        pytest.skip("no kubectl here")
    merged = MergedKubeconfig(file, world())
    command = [kubectl, "config", "set-cluster", "stage", "--server", "https://stage.example.com"]
    subprocess.run(command, env={**os.environ, "KUBECONFIG": str(file)}, check=True, capture_output=True)
    merged.remove()
    left = content(file)
    assert left["current-context"] == "PRODUCTION" and [c["name"] for c in left["clusters"]] == ["prod", "stage"]
    assert [u["name"] for u in left["users"]] == ["me"] and [c["name"] for c in left["contexts"]] == ["PRODUCTION"]
