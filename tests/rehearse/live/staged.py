"""A simulated cluster in place of the real one, with a probe that reports what the model of the group does."""

import json
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from random import Random

from quorate.checks.scope import scopes_of
from quorate.drills.cluster import ClusterOptions
from quorate.drills.conditions import Conditions
from quorate.drills.deploy import DeployedWorld
from quorate.drills.drill_file import drills
from quorate.drills.preparation import prepare
from quorate.drills.trial import Recording, Trial, drill_tasks, run_drill
from quorate.inputs.simulation import simulated_members
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import name_of
from quorate.model.status.answers import Reply
from quorate.model.workload import NO_JUDGEMENT
from quorate.rehearse.live.game_day import GameDay, LiveOptions
from quorate.rehearse.live.group import LiveGroup
from quorate.rehearse.live.journal import Journal, is_bad
from quorate.rehearse.live.probe_program import CLIENT, UNTIMED
from quorate.rehearse.live.result import LiveRehearsal
from quorate.simulator.nodes.simulated.annotations import DOWN, HUNG, NETWORK
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.simulated import WorldTransport, evidence_of_world

KNOWN = Conditions(None, 5 * SECOND, 0, "together")
SHORT = LiveOptions(max_sleep=10 * SECOND, timeout=5 * MINUTE)


class Killed(BaseException):
    """SIGKILL: from then on the process sends nothing."""


@cache
def _deployed() -> DeployedWorld:
    from quorate.inputs.given import Input

    [evidence] = Input.of([Path(__file__).parents[3] / "examples" / "etcd.yaml"]).read_manifests()
    prepared = prepare(evidence.documents, ClusterOptions(nodes=6))
    return Trial(prepared.factory, NO_JUDGEMENT)(prepared.manifests)


class Stage(WorldTransport):
    """It is also the source of faults.

    writes       the requests that changed something
    before       called before each of them; it may raise
    is_silent    whether the probe gets no acknowledgements, whatever the model says
    lost         what the probe misses when it reads back, as indexes of its writes; None: it cannot read
    has_data     whether the probe's key exists
    """

    name, supported = "the stage", ("power-off", "cut", "freeze")

    def __init__(self) -> None:
        world, [self.application] = _deployed().checkpoint.load()
        super().__init__(world)
        self.client, self.writer = world.client(), ClusterWriter(self)
        self.client.patch("namespaces", "", "default", {"metadata": {"labels": {"quorate.dev/rehearse": "allowed"}}})
        self.writes: list[str] = []
        self.before = lambda request: None
        self.is_silent = self.has_data = self.is_dead = False
        self.lost: list[int] | None = []
        self._acknowledged: list[tuple[float, str, str]] = []

    def game_day(self, *names: str, options: LiveOptions = SHORT, faults: bool = True) -> GameDay:
        [spec] = [w.application for scope in scopes_of(evidence_of_world(self.world)) for w in scope.workloads]
        members = replace(simulated_members(self.world, deployed=[self.application]), send=self.send)
        begun = LiveRehearsal(spec, "stage", (), options.max_sleep, options.timeout, 6, 3)
        journal = self.journal(faults)
        day = GameDay(
            begun, LiveGroup(self.writer, members, spec), journal, journal.faults, predict, options, KNOWN, Random(0)
        )
        day.plan([drill for name in names for drill in drills() if drill.name == name])
        return day

    def journal(self, faults: bool = True) -> Journal:
        journal = Journal(self.writer, self.send, "default", [self] if faults else [])
        journal._renew = lambda done: None  # a simulated cluster has one thread
        return journal

    def state(self) -> object:
        """All that a rehearsal has to restore."""
        [spec] = [one["spec"] for one in self.client.list("statefulsets.apps")]
        nodes = [
            (n["spec"].get("unschedulable"), n["spec"].get("taints"), _faults(n)) for n in self.client.list("nodes")
        ]
        pods = [(name_of(pod), is_bad(pod), _faults(pod)) for pod in self.client.list("pods", "default")]
        maps = [name_of(one) for one in self.client.list("configmaps", "default")]
        return spec["replicas"], spec["template"]["spec"], nodes, pods, maps, self.has_data

    # -- the API server

    def request(self, method, path, query, content_type, body):
        self._check(method != "GET" and f"{method} {path}")
        return super().request(method, path, query, content_type, body)

    def _check(self, change: str | bool) -> None:
        if self.is_dead:
            raise Killed
        if change:
            self.before(change)
            self.writes.append(change)

    def wait(self, by: int) -> None:
        for _ in range(max(1, 4 * by // SECOND)):
            self.world.run_for(SECOND // 4)
            if self.has_data and self.application.model.available and not self.is_silent:
                writers = (CLIENT, UNTIMED, self.application.leader)
                self._acknowledged += [(self.world.now / SECOND, writer, "") for writer in writers]
        for pod in self.application.member_pods().values():
            if is_bad(pod) and not _faults(pod):
                self._annotate("pods", name_of(pod), HUNG, "true")

    # -- the probe

    def send(self, namespace, pod, request, limit) -> Reply:
        self._check(False)
        call, response = json.loads(request.send), {}
        if call["do"] == "poll":
            response = {"writes": self._acknowledged[call["since"] :], "errors": {}, "now": self.world.now / SECOND}
        elif call["do"] == "read":
            response = (
                {"error": "no leader"} if self.lost is None else {"lost": [self._acknowledged[i][0] for i in self.lost]}
            )
        else:
            self.has_data, self._acknowledged = call["do"] == "start", []
        return Reply(text=json.dumps(response) + "\n")

    # -- faults

    def arguments(self, fault: str, node: str, pods: Sequence[Obj]) -> list[str]:
        return [name_of(pods[0]) if fault == "freeze" else node]

    def begin(self, fault: str, arguments: Sequence[str], value: str | None = "true") -> None:
        self._check(f"{fault} {value}")
        annotation = {"power-off": DOWN, "cut": NETWORK, "freeze": HUNG}[fault]
        self._annotate("pods" if fault == "freeze" else "nodes", arguments[0], annotation, value)

    def end(self, fault: str, arguments: Sequence[str]) -> None:
        self.begin(fault, arguments, None)

    def _annotate(self, resource: str, name: str, annotation: str, value: str | None) -> None:
        self.client.patch(
            resource, "default" * (resource == "pods"), name, {"metadata": {"annotations": {annotation: value}}}
        )


def _faults(obj: Obj) -> set[str]:
    return {DOWN, NETWORK, HUNG} & set(obj["metadata"].get("annotations") or ())


_predictions: dict[object, object] = {}


def predict(chosen, conditions):
    for drill in chosen:
        if (key := (repr(drill), conditions)) not in _predictions:
            result = run_drill(drill_tasks(_deployed(), [drill], Recording(timeline=True), conditions)[0])
            _predictions[key] = result.outcome, result.timeline
    return [_predictions[repr(drill), conditions] for drill in chosen]
