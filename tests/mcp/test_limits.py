from pathlib import Path

import pytest

from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.mcp.limits import confined, narrowed


@pytest.fixture(autouse=True)
def folders(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("k8s/db", "k8s-private"):
        (tmp_path / name).mkdir(parents=True)
    (tmp_path / "k8s/link").symlink_to("../k8s-private")
    (tmp_path / "k8s/dump.zip").touch()


@pytest.mark.parametrize(
    "path", ["/etc", ".", "k8s-private", "k8s/../k8s-private", "k8s/link", "-", "k8s/\0", "/nowhere"]
)
@pytest.mark.parametrize("served", [Input(paths=("k8s",)), Input(dump=(Path("k8s"),)), Input(context="prod")])
def test_no_path_outside_is_read_or_shown_to_exist(served: Input, path: str) -> None:
    with pytest.raises(UsageError, match="not allowed"):
        narrowed(served, path=path)


def test_a_path_takes_the_place_of_the_served_one() -> None:
    served = confined(Input(paths=("k8s",), offline=True))
    assert narrowed(served, path="k8s/db") == Input(paths=("k8s/db",), offline=True, root=str(Path("k8s").resolve()))
    assert narrowed(served, path="k8s/dump.zip").dump == (Path("k8s/dump.zip"),)
    assert narrowed(Input(dump=(Path("k8s"),)), path="k8s/db") == Input(dump=(Path("k8s/db"),))


def test_a_target_is_never_a_path() -> None:
    assert narrowed(Input(), target="k8s/db").is_live
    for target in ("bank", "../k8s", "/etc/passwd", "pod/a/../../secrets/b", "pod/a?watch=1"):
        with pytest.raises(UsageError, match="write KIND/NAME"):
            narrowed(Input(), target=target)


@pytest.mark.parametrize("requested", [{"namespace": "*"}, {"namespace": "bank"}, {"target": "ns/bank"}, {"only": "*"}])
def test_a_namespace_and_an_environment_are_limits(requested: dict[str, str]) -> None:
    with pytest.raises(UsageError, match="this server reads only"):
        narrowed(Input(paths=("k8s",), namespace="shop", patterns=("staging",)), **requested)


def test_otherwise_the_call_chooses_the_namespace() -> None:
    assert narrowed(Input(everywhere=True), namespace="shop") == Input(namespace="shop")
    assert narrowed(Input(), namespace="*") == Input(everywhere=True)
    with pytest.raises(UsageError, match="not a valid namespace"):
        narrowed(Input(), namespace="shop/secrets?")


@pytest.mark.parametrize(
    ("given", "reason"),
    [
        (Input(paths=("k8s",), allow_exec=True), "run the repository's code"),
        (Input(paths=("-",)), "no such file"),
        (Input(dump=(Path("missing"),)), "no such file"),
        (Input(selector="app=db"), "leave out KIND/NAME and -l"),
    ],
)
def test_the_server_does_not_start(given: Input, reason: str) -> None:
    with pytest.raises(UsageError, match=reason):
        confined(given)
