"""A wheel has all its extensions or none, and a checkout has none. `make test-compiled` tests the extensions themselves."""

import sysconfig
from pathlib import Path
from typing import Any

import pytest
from tools import extension_modules
from tools.build_hook import add_extensions

PURE = {"force_include": {}, "pure_python": True, "infer_tag": False}


@pytest.fixture
def build_data(monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    monkeypatch.setenv("QUORATE_COMPILE", "auto")
    monkeypatch.setenv("CC", "no-such-compiler")
    return {**PURE, "force_include": {}}


def test_every_listed_module_exists() -> None:
    modules = extension_modules.listed_modules()
    assert modules and len(set(modules)) == len(modules)
    assert [module for module in modules if not (extension_modules.SOURCE / module).is_file()] == []


def test_a_module_with_large_integers_stays_python(tmp_path: Path) -> None:
    (tmp_path / "bits.py").write_text("everyone = (1 << len(nodes)) - 1\n")
    (tmp_path / "plain.py").write_text("labels = {**labels, 'count': len(nodes)}\n")
    assert [extension_modules.is_suited(tmp_path / name) for name in ("bits.py", "plain.py")] == [False, True]


def test_no_extension_hides_a_source_of_the_checkout() -> None:
    assert list(extension_modules.SOURCE.rglob("*.so")) == []


def test_without_a_compiler_the_wheel_is_pure(build_data: dict[str, Any], tmp_path: Path) -> None:
    outcome = add_extensions("standard", build_data, tmp_path)
    assert outcome == "pure Python, since there is no C compiler (no-such-compiler)" and build_data == PURE


def test_without_headers_the_wheel_is_pure(
    build_data: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CC", "true")
    monkeypatch.setattr(sysconfig, "get_path", lambda name: str(tmp_path))
    assert "there is no Python.h" in add_extensions("standard", build_data, tmp_path) and build_data == PURE


def test_if_a_step_fails_the_wheel_is_pure(
    build_data: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "Python.h").touch()
    monkeypatch.setenv("CC", "true")
    monkeypatch.setattr(sysconfig, "get_path", lambda name: str(tmp_path))
    monkeypatch.setattr("sys.executable", "false")
    assert "has failed" in add_extensions("standard", build_data, tmp_path) and build_data == PURE


@pytest.mark.parametrize(("wanted", "message"), [("1", "there is no C compiler"), ("yes", "must be 0, 1 or auto")])
def test_who_asks_for_extensions_gets_no_pure_wheel(
    build_data: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, wanted: str, message: str
) -> None:
    monkeypatch.setenv("QUORATE_COMPILE", wanted)
    with pytest.raises(Exception, match=message):
        add_extensions("standard", build_data, tmp_path)


@pytest.mark.parametrize(
    ("version", "wanted", "reason"),
    [("editable", "1", "editable"), ("standard", "0", "does not ask"), ("standard", "", "does not ask")],
)
def test_it_is_not_even_tried(
    build_data: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, version: str, wanted: str, reason: str
) -> None:
    monkeypatch.setenv("QUORATE_COMPILE", wanted)
    assert reason in add_extensions(version, build_data, tmp_path) and build_data == PURE
