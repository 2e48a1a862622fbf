"""The choice of the running world that a command uses."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorate.simulator.server.kubeconfig import kubeconfig, write_kubeconfig
from quorate.simulator.server.running import RunningWorldError, choose_world, registered, running_worlds
from quorate.simulator.server.world_client import WorldError, find_world


@pytest.fixture
def theirs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """The kubeconfig of the only world that runs; it was started in another folder."""
    for folder in ("mine", "theirs"):
        (tmp_path / folder).mkdir()
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    monkeypatch.delenv("KUBECONFIG", raising=False)
    monkeypatch.chdir(tmp_path / "mine")
    path = tmp_path / "theirs" / "quorate.kubeconfig"
    with ExitStack() as running:
        running.enter_context(registered(path))
        write_kubeconfig(path, kubeconfig("https://127.0.0.1:1", "t", None))
        yield path


def test_the_only_world_is_meant_if_nothing_names_another(theirs: Path) -> None:
    assert choose_world(running_worlds(), None).kubeconfig == str(theirs)
    assert find_world(None) == (theirs, "quorate")


@pytest.mark.parametrize(
    ("own", "variable", "exists"),
    [
        ("quorate.kubeconfig", "quorate.kubeconfig", False),
        ("my.kubeconfig", "my.kubeconfig", True),
        ("quorate.kubeconfig", "", True),
    ],
)
def test_a_world_that_has_ended_is_not_replaced_by_another(
    own: str, variable: str, exists: bool, theirs: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("KUBECONFIG", variable)
    if exists:  # the world was killed, or started with --keep-context
        write_kubeconfig(Path(own), kubeconfig("https://127.0.0.1:2", "t", None))
    with pytest.raises(RunningWorldError, match=f"cluster of {own} is not running.*{theirs}"):
        choose_world(running_worlds(), None)
    if variable and exists:
        assert find_world(None) == (Path(own), None), "it may run on another machine"
    else:
        with pytest.raises(WorldError, match="the simulated cluster of"):
            find_world(None)


def test_a_kubeconfig_of_another_cluster_names_no_world(theirs: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    config = kubeconfig("https://prod.example.com", "secret", None)
    for context in config["contexts"]:
        del context["context"]["extensions"]
    write_kubeconfig(Path("config"), config)
    monkeypatch.setenv("KUBECONFIG", "config")
    assert find_world(None) == (theirs, "quorate"), "the token of production is sent to production"
    assert choose_world(running_worlds(), None).kubeconfig == str(theirs)


def test_the_context_with_a_client_certificate_names_the_world_too(
    theirs: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config = kubeconfig("https://127.0.0.1:1", "t", None, (b"certificate", b"key"))
    write_kubeconfig(theirs, {**config, "current-context": "quorate-certificate"})
    monkeypatch.setenv("KUBECONFIG", str(theirs))
    with registered(None):
        assert choose_world(running_worlds(), None).kubeconfig == str(theirs)
