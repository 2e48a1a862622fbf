"""Rollouts of a Deployment: its limits hold after every commit, and at the end it has the last requested state."""

import math
import os
from collections.abc import Callable
from typing import Any

from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from quorate.kube.clock import MILLISECOND, MINUTE
from quorate.kube.objects import is_controlled_by
from quorate.kube.pod import is_ready, is_terminating
from quorate.simulator.apiserver.store import Change
from quorate.simulator.world import World, WorldConfig, create_world

DEPLOYMENTS = "deployments.apps"
SIM, REVISION = "sim.quorate.dev/", "deployment.kubernetes.io/revision"
MOVES = st.tuples(
    st.sampled_from((0, 3, 40, 700, 1_500, 6_000, 40_000)),
    st.one_of(
        st.tuples(st.just("image"), st.integers(1, 3)),
        st.tuples(st.just("break_template"), st.sampled_from(("ImagePullBackOff", "NeverReady", "CrashLoopBackOff"))),
        st.tuples(st.just("touch"), st.integers(0, 9)),
        st.tuples(st.just("pause"), st.booleans()),
        st.tuples(
            st.sampled_from(("stop", "start")), st.sampled_from(("deployment-controller", "replicaset-controller"))
        ),
    ),
)
SIZES = st.one_of(st.integers(0, 3), st.sampled_from(("0%", "25%", "34%", "100%")))


def pods(size: int | str, replicas: int, rounded: Callable[[float], int]) -> int:
    """Resolve a number or a percentage of the replicas, e.g. "34%"; Kubernetes rounds maxSurge up and maxUnavailable down."""
    return rounded(int(size[:-1]) * replicas / 100) if isinstance(size, str) else size


class Rollout:
    """A settled Deployment, whose limits are then checked after every commit."""

    def __init__(self, seed: int, lag: int, replicas: int, surge: Any, unavailable: Any) -> None:
        self.world: World = create_world(seed, WorldConfig(nodes=3, lag=lag * MILLISECOND))
        self.client = self.world.client()
        self.misled = False
        """Whether the new ReplicaSet's status counted pods that are gone: then Kubernetes' controller scales the old ones down too
        far (rolling.go reads status.availableReplicas without comparing observedGeneration).
        """
        if not any(int(str(size).rstrip("%")) for size in (surge, unavailable)):
            unavailable = 1
        strategy = {"maxSurge": surge, "maxUnavailable": unavailable}
        annotations = {SIM + "ready-after": "900ms", SIM + "stop-after": "1200ms"}
        template = {
            "metadata": {"labels": {"app": "web"}, "annotations": annotations},
            "spec": {"containers": [{"name": "c", "image": "app:0"}]},
        }
        self.client.create(
            DEPLOYMENTS,
            {
                "apiVersion": "apps/v1",
                "kind": "Deployment",
                "metadata": {"name": "web", "namespace": "default"},
                "spec": {
                    "replicas": replicas,
                    "selector": {"matchLabels": {"app": "web"}},
                    "template": template,
                    "strategy": {"type": "RollingUpdate", "rollingUpdate": strategy},
                },
            },
        )
        self.world.run_for(MINUTE)
        allowed_surge, allowed_unavailable = pods(surge, replicas, math.ceil), pods(unavailable, replicas, math.floor)
        self.most = replicas + allowed_surge
        if not allowed_surge and not allowed_unavailable:
            allowed_unavailable = 1  # Kubernetes' way out when both are rounded to 0
        self.least = replicas - allowed_unavailable
        self.world.subscribe(self.on_commit)

    @property
    def deployment(self) -> dict[str, Any]:
        found = self.world.get(DEPLOYMENTS, "default", "web")
        assert found is not None
        return found

    def on_commit(self, change: Change) -> None:
        """maxSurge limits spec.replicas of the ReplicaSets, not their pods, since their controllers run concurrently."""
        if change.resource == "replicasets.apps":
            sets = self.world.reader.list(change.resource, "default")
            requested = sum(found["spec"]["replicas"] for found in sets)
            assert requested <= self.most, f"{requested} pods are asked for, but a surge to {self.most} is allowed"
            if change.old is not None and change.new["spec"]["replicas"] < change.old["spec"]["replicas"]:
                newest = max(sets, key=lambda found: int(found["metadata"]["annotations"][REVISION]))
                available = sum(is_ready(pod) for pod in self.staying() if is_controlled_by(pod, newest))
                self.misled = newest["status"].get("availableReplicas", 0) > min(available, newest["spec"]["replicas"])
        elif change.resource == "pods" and not self.misled:
            ready = sum(map(is_ready, self.staying()))
            assert ready >= self.least, f"{ready} are available, but {self.least} must stay"

    def staying(self) -> list[dict[str, Any]]:
        return [pod for pod in self.world.reader.list("pods", "default") if not is_terminating(pod)]

    def run_for(self, milliseconds: int) -> None:
        self.world.run_for(milliseconds * MILLISECOND)
        runner = self.world.manager.runners["replicaset-controller"]
        if not runner.is_paused and runner.is_idle:
            assert len(self.staying()) <= self.most

    def do(self, verb: str, value: Any) -> None:
        match verb:
            case "image":
                self.template({"spec": {"containers": [{"name": "c", "image": f"app:{value}"}]}})
            case "break_template":
                self.template({"metadata": {"annotations": {SIM + "fault": value}}})
            case "touch":
                self.client.patch(DEPLOYMENTS, "default", "web", {"metadata": {"annotations": {"touched": str(value)}}})
            case "pause":
                self.client.patch(DEPLOYMENTS, "default", "web", {"spec": {"paused": value}})
            case "stop":
                self.world.manager.runners[value].pause()
            case "start":
                self.world.manager.runners[value].resume()

    def template(self, change: dict[str, Any]) -> None:
        self.client.patch(DEPLOYMENTS, "default", "web", {"spec": {"template": change}}, "strategic")


LONG = int(os.environ.get("QUORATE_EXAMPLES", "0"))
STOPPED = [(0, ("stop", "replicaset-controller")), (0, ("image", 1)), (0, ("image", 2))]
"""An old ReplicaSet's status counts pods that it is about to delete. The controller once relied on that."""


ROLLED_BACK = [(0, ("image", 2)), (700, ("stop", "replicaset-controller")), (6_000, ("image", 3)), (0, ("image", 2))]
"""The new ReplicaSet was scaled to 0 and back while its controller was stopped: its status counts a pod that is then replaced."""


@settings(max_examples=LONG or 40, deadline=None, derandomize=not LONG, suppress_health_check=[HealthCheck.too_slow])
@example(seed=0, lag=0, replicas=2, surge=0, unavailable=1, moves=STOPPED)
@example(seed=500, lag=0, replicas=1, surge=3, unavailable="25%", moves=ROLLED_BACK)
@example(seed=2, lag=20, replicas=5, surge=0, unavailable=2, moves=[(0, ("image", 1))])
@given(
    seed=st.integers(0, 999),
    lag=st.sampled_from((0, 0, 20, 300)),
    replicas=st.integers(1, 6),
    surge=SIZES,
    unavailable=SIZES,
    moves=st.lists(MOVES, max_size=10),
)
def test_a_rollout_respects_its_limits_and_completes(
    seed: int, lag: int, replicas: int, surge: Any, unavailable: Any, moves: list[Any]
) -> None:
    on = Rollout(seed, lag, replicas, surge, unavailable)
    for wait, (verb, value) in moves:
        on.run_for(wait)
        on.do(verb, value)
    for name in ("deployment-controller", "replicaset-controller"):
        on.do("start", name)
    on.do("pause", False)
    on.template({"metadata": {"annotations": {SIM + "fault": None}}})
    on.world.run_for(15 * MINUTE)
    wanted = on.deployment["spec"]["template"]["spec"]["containers"][0]["image"]
    pods = on.world.reader.list("pods", "default")
    assert [pod["spec"]["containers"][0]["image"] for pod in pods] == [wanted] * replicas
    assert on.deployment["status"]["availableReplicas"] == on.deployment["status"]["updatedReplicas"] == replicas
