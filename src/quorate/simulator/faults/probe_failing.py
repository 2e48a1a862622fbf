"""A probe of a pod fails: readiness removes it from its Services, liveness restarts its containers.

The fault applies to the name: the probe of a new pod with the same name fails too.
"""

from quorate.simulator.faults.injection.fault import FaultError, Parameter, subject, unknown
from quorate.simulator.faults.injection.pod_annotations import AnnotatedPods, annotate_pods, restore_pods
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("pod", "name of the pod, or a pattern: 'db-*'"),
    subject("namespace", "namespace of the pod", "default"),
    Parameter("probe", "readiness or liveness; liveness requires a pod with a liveness probe", "readiness"),
)
EXAMPLES = (
    "quorate fault inject probe-failing db-0 --for 2m",
    "quorate fault inject probe-failing 'db-*' --probe liveness",
)
ANNOTATIONS = {"readiness": "sim.quorate.dev/ready", "liveness": "sim.quorate.dev/live"}


def inject(world: World, rng: RandomStreams, *, pod: str, namespace: str, probe: str) -> AnnotatedPods:
    if probe not in ANNOTATIONS:
        raise FaultError(unknown("probe", probe, ANNOTATIONS))
    return annotate_pods(world, namespace, pod, {ANNOTATIONS[probe]: "false"})


def undo(world: World, undo_data: AnnotatedPods) -> None:
    restore_pods(world, undo_data)
