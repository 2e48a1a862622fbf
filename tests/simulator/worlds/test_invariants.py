"""In random scenarios the invariants of a cluster hold after every commit, and the cluster converges afterwards."""

import os

import pytest
from hypothesis import HealthCheck, given, settings
from regressions import REGRESSIONS
from world_convergence import check_convergence, repair
from world_runner import Simulation
from world_scenarios import Scenario, scenarios

LONG = int(os.environ.get("QUORATE_EXAMPLES", "0"))
"""Number of examples, different in each run: QUORATE_EXAMPLES=1000 pytest tests/simulator/worlds. 0: the default ones."""


def run(scenario: Scenario) -> None:
    simulation = Simulation(scenario)
    simulation.run_moves(scenario.moves)
    repair(simulation)
    check_convergence(simulation)
    simulation.invariants.check_objects_unchanged()


@settings(
    max_examples=LONG or 40,
    deadline=None,
    derandomize=not LONG,
    print_blob=False,
    suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.large_base_example],
)
@given(scenario=scenarios())
def test_invariants_hold_after_every_commit_and_the_world_converges(scenario: Scenario) -> None:
    run(scenario)


@pytest.mark.parametrize("what", REGRESSIONS)
def test_earlier_failures_do_not_recur(what: str) -> None:
    run(REGRESSIONS[what])
