"""The same causes in other circumstances: other kinds of workloads, other resources, several problems at once."""

from scenarios.variants import (
    admission,
    connections,
    containers,
    control_plane,
    kubelets,
    rollouts,
    scheduling,
    storage,
    subjects,
)

SCENARIOS = (
    *admission.SCENARIOS,
    *scheduling.SCENARIOS,
    *storage.SCENARIOS,
    *containers.SCENARIOS,
    *rollouts.SCENARIOS,
    *control_plane.SCENARIOS,
    *connections.SCENARIOS,
    *kubelets.SCENARIOS,
    *subjects.SCENARIOS,
)
