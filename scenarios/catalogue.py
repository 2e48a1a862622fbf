"""All scenarios and their variants, in the order in which reports list them."""

from scenarios import admission, containers, control_plane, jobs, rollouts, scheduling, storage, variants
from scenarios.scenario import Scenario

SCENARIOS: tuple[Scenario, ...] = (
    *admission.SCENARIOS,
    *control_plane.SCENARIOS,
    *containers.SCENARIOS,
    *jobs.SCENARIOS,
    *scheduling.SCENARIOS,
    *storage.SCENARIOS,
    *rollouts.SCENARIOS,
)
"""At least one for every cause. Each has a recorded dump."""

VARIANTS: tuple[Scenario, ...] = variants.SCENARIOS
"""The same causes in other kinds of workloads, with other resources, or soon after they began. They have no dumps."""
