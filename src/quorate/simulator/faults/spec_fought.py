"""A client changes a workload's pod template again and again: its generation keeps increasing.

This happens if two clients manage the same object, such as a GitOps controller and an operator. Every change creates a new
revision, so the rollout never completes. When the fault ends, the template is restored.
"""

from quorate.kube.clock import SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.simulator.faults.injection.fault import FaultError, Parameter, duration, subject, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import resource_named
from quorate.simulator.loop import RandomStreams, TimerHandle

PARAMETERS = (
    subject("name", "name of the workload"),
    subject("resource", "statefulsets, deployments or daemonsets", "statefulsets"),
    subject("namespace", "namespace of the workload", "default"),
    duration("every", "time between two changes", "5s"),
    Parameter("manager", "field manager of the changes", "legacy-operator"),
)
EXAMPLES = (
    "quorate fault inject spec-fought db --every 2s --for 5m",
    "quorate fault inject spec-fought web --resource deployments --manager argocd-controller",
)
ANNOTATION = "example.com/reconciled"
ROLLED_OUT = ("statefulsets.apps", "deployments.apps", "daemonsets.apps")


class Rewriter:
    """Changes an annotation of the pod template at regular intervals."""

    def __init__(self, world: World, resource: str, namespace: str, name: str, every: Duration, manager: str) -> None:
        self.world, self.resource, self.namespace, self.name = world, resource, namespace, name
        self.every, self.manager = every, manager
        self.count = 0
        self.timer: TimerHandle | None = None

    def write(self) -> None:
        self.count += 1
        self._annotate(str(self.count))
        self.timer = self.world.loop.call_later(self.every, self.write)

    def end(self) -> None:
        if self.timer is not None:
            self.timer.cancel()
        self._annotate(None)

    def _annotate(self, value: str | None) -> None:
        body = {"spec": {"template": {"metadata": {"annotations": {ANNOTATION: value}}}}}
        try:
            self.world.client(manager=self.manager).patch(self.resource, self.namespace, self.name, body)
        except StatusError:
            return  # the workload was deleted, or an admission webhook refuses the change


def inject(
    world: World, rng: RandomStreams, *, name: str, resource: str, namespace: str, every: Duration, manager: str
) -> Rewriter:
    kind = resource_named(world, resource)
    if kind.group_resource not in ROLLED_OUT:
        raise FaultError(f"{resource} have no rollouts: spec-fought supports {', '.join(ROLLED_OUT)}")
    if world.reader.get(kind.group_resource, namespace, name) is None:
        known = [o["metadata"]["name"] for o in world.reader.list(kind.group_resource, namespace)]
        raise FaultError(f"{unknown(kind.singular, name, known)} in namespace {namespace}")
    rewriter = Rewriter(world, kind.group_resource, namespace, name, max(every, SECOND // 10), manager)
    rewriter.write()
    return rewriter


def undo(world: World, undo_data: Rewriter) -> None:
    undo_data.end()
