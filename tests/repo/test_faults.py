"""Each fault has a test and a description."""

import ast
from pathlib import Path

import pytest

from quorate.kube.times import parse_duration
from quorate.simulator.faults.injector import fault_named, names

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize("name", names())
def test_each_has_a_test_named_after_it(name: str) -> None:
    file = ROOT / "tests" / "simulator" / "faults" / f"test_{name.replace('-', '_')}.py"
    assert file.is_file(), f"{name} has no case: write {file.relative_to(ROOT)}"
    tested = [n.name for n in ast.parse(file.read_text()).body if isinstance(n, ast.FunctionDef)]
    assert any(n.startswith("test_") for n in tested)
    assert f'"{name}"' in file.read_text()


@pytest.mark.parametrize("name", names())
def test_each_has_a_description(name: str) -> None:
    fault = fault_named(name)
    assert fault.about and fault.story and fault.parameters
    assert len(fault.about) < 120
    for example in fault.examples:
        assert example.startswith(f"quorate sim fault inject {name}")
    for parameter in fault.parameters:
        assert parameter.about
        if parameter.kind == "duration" and parameter.default is not None:
            parse_duration(str(parameter.default))
