"""The containers of a pod crash at every start: CrashLoopBackOff.

The fault applies to the name: a new pod with the same name crashes too. Exit code 137 means that the container was killed because
it ran out of memory (OOMKilled).
"""

from quorate.kube.clock import Duration
from quorate.kube.times import duration_text
from quorate.simulator.faults.injection.fault import FaultError, Parameter, duration, subject
from quorate.simulator.faults.injection.pod_annotations import AnnotatedPods, annotate_pods, restore_pods
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("pod", "name of the pod, or a pattern: 'db-*'"),
    subject("namespace", "namespace of the pod", "default"),
    Parameter("exit_code", "exit code of the containers", 1, "number"),
    duration("after", "how long the containers run before each crash", "0s"),
)
EXAMPLES = (
    "quorate fault inject pod-crashing db-0",
    "quorate fault inject pod-crashing 'db-*' --namespace prod --exit-code 137 --after 20s --for 10m",
)


def inject(
    world: World, rng: RandomStreams, *, pod: str, namespace: str, exit_code: int, after: Duration
) -> AnnotatedPods:
    if exit_code > 255:
        raise FaultError(f"--exit-code must be between 0 and 255, not {exit_code}")
    annotations = {"sim.quorate.dev/exit-code": str(exit_code)}
    if after:
        annotations["sim.quorate.dev/crash-after"] = duration_text(after)
    else:
        annotations["sim.quorate.dev/fault"] = "CrashLoopBackOff"
    return annotate_pods(world, namespace, pod, annotations)


def undo(world: World, undo_data: AnnotatedPods) -> None:
    restore_pods(world, undo_data)
