"""The same seed and the same calls give the same world, byte for byte: in every process, in every fork."""

import os
import pickle
import subprocess
import sys
from pathlib import Path

from hypothesis import HealthCheck, given, settings
from trace_scenario import HALF, begin, end
from world_runner import Simulation
from world_scenarios import Scenario, scenarios

SCRIPT = Path(__file__).parent / "trace_scenario.py"


def python(hash_seed: int, *arguments: str) -> bytes:
    env = {**os.environ, "PYTHONHASHSEED": str(hash_seed)}
    return subprocess.run([sys.executable, str(SCRIPT), *arguments], env=env, check=True, stdout=subprocess.PIPE).stdout


def same(one: bytes, other: bytes) -> None:
    """Assert that two traces are equal, and show the first commit that differs."""
    if one != other:
        for number, (left, right) in enumerate(zip(one.splitlines(), other.splitlines(), strict=False)):
            assert left == right, f"commit {number}"
        raise AssertionError("one trace goes on where the other ends")


def test_two_processes_give_the_same_trace_and_can_exchange_a_world(tmp_path: Path) -> None:
    file = str(tmp_path / "world")
    whole = python(1, "whole")
    assert whole.count(b"\n") > 500 and b"managedFields" in whole
    same(whole, python(2, "whole"))
    python(3, "save", file)
    same(whole, python(4, "load", file))


def test_a_fork_behaves_like_its_original_and_does_not_affect_it() -> None:
    simulation = begin(HALF)
    frozen = pickle.dumps(simulation)
    assert b"itertools" not in frozen, "Python 3.14 cannot pickle its objects"
    straight = end(simulation, HALF)
    same(straight, end(pickle.loads(frozen), HALF))
    same(straight, end(pickle.loads(frozen), HALF))


@settings(max_examples=10, deadline=None, derandomize=True, suppress_health_check=list(HealthCheck))
@given(scenario=scenarios())
def test_the_same_calls_give_the_same_world(scenario: Scenario) -> None:
    simulations = [Simulation(scenario) for _ in range(2)]
    for simulation in simulations:
        simulation.run_moves(scenario.moves)
    one, other = (simulation.invariants.trace for simulation in simulations)
    assert one == other
