"""Plans a live rehearsal from its simulation, and runs it: one drill after the other, each from a healthy group."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from random import Random

from quorate.checks.resources import PODS, SERVICES
from quorate.drills.conditions import Conditions
from quorate.drills.dns_cache import fails_with
from quorate.drills.drill import Drill
from quorate.drills.errors import StepError
from quorate.drills.member_sets import main_container
from quorate.drills.timeline import Timeline
from quorate.drills.verdict import WORST_FIRST, Outcome
from quorate.errors import QuorateError
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import controller_of, created_at, labels_of, namespace_of, spec_of
from quorate.kube.pod import claim_names, is_ready, node_of
from quorate.kube.times import parse_duration, parse_time
from quorate.model.application import Application
from quorate.model.command import kubectl
from quorate.model.fix import Create, ObjectRef
from quorate.model.wording import join_words
from quorate.rehearse.live import probe as probes
from quorate.rehearse.live.chaos_mesh import KINDS
from quorate.rehearse.live.faults import Faults
from quorate.rehearse.live.group import LiveGroup
from quorate.rehearse.live.journal import Change, Journal
from quorate.rehearse.live.observer import Observer, WorseThanPredictedError, addresses
from quorate.rehearse.live.probe import Probe, ProbeUnreachableError
from quorate.rehearse.live.probe_program import CLIENT
from quorate.rehearse.live.result import LiveDrill, LiveError, LiveRehearsal, Observation
from quorate.rehearse.live.steps import FAULTS, LiveRunner, arguments_of, can_run, nodes_hit
from quorate.sources.cluster.writer import ClusterWriter

LABEL, ALLOWED = "quorate.dev/rehearse", "allowed"
MARGIN: Duration = 10 * SECOND
"""An outage is worse than predicted when it lasts twice as long, and this much more."""
WARM_UP: Duration = 3 * SECOND
"""The probe writes this long before a drill, so that there are old writes to lose."""
SETTLING = "5s"
"""And this long after it, so that a loss shows that follows the recovery."""

Predict = Callable[[Sequence[Drill], Conditions], Sequence[tuple[Outcome, Timeline | None]]]


@dataclass(frozen=True, slots=True)
class LiveOptions:
    """`max_sleep` and `timeout` shorten the sleeps and the time limits of drills, also in their simulation.

    keep_going   whether to go on when the group is worse off than predicted
    """

    max_sleep: Duration = 2 * MINUTE
    timeout: Duration = 10 * MINUTE
    allow_data_loss: bool = False
    keep_going: bool = False
    fault_command: str = ""
    probe_image: str = probes.IMAGE


def shortened(drill: Drill, max_sleep: Duration, timeout: Duration) -> Drill:
    """Return the drill with no sleep longer than `max_sleep`, and no time limit longer than `timeout`."""
    limits = {"duration": max_sleep, "maintenance": max_sleep, "after": max_sleep, "within": timeout}
    steps = []
    for step in drill.steps:
        given = {name: value for name, value in arguments_of(step).items() if name in limits and value}
        shorter = {name: f"{limits[name] // SECOND}s" for name in given if parse_duration(given[name]) > limits[name]}
        steps.append(replace(step, arguments={**step.arguments, **shorter}))
    return replace(drill, steps=tuple(steps))


def check_namespace(writer: ClusterWriter, namespace: str) -> None:
    """Raise LiveError unless the namespace is labelled for live drills."""
    if labels_of(writer.read(ObjectRef("Namespace", "", namespace)) or {}).get(LABEL) != ALLOWED:
        command = kubectl("label", "namespace", namespace, f"{LABEL}={ALLOWED}")
        raise LiveError(f"--live causes real outages. To allow them in the namespace {namespace}, run: {command}")


def check_application(application: Application) -> None:
    """Raise LiveError unless it can be rehearsed live."""
    if not all(workload.is_stateful_set for workload in application.workloads):
        raise LiveError(f"--live needs StatefulSets, and {application.title} has other workloads")
    if not application.software.clients.probe.script:
        raise LiveError(
            f"--live has no client that writes to {application.software.name}, the software of {application.title}"
        )
    probes.code_of(application.software.clients.probe)


def loses_data(outcome: Outcome) -> bool:
    return bool(outcome.lost_writes or outcome.lost_newest)


def deletes_volumes(drill: Drill, application: Application) -> bool:
    policy = spec_of(application.workloads[0].obj).get("persistentVolumeClaimRetentionPolicy") or {}
    deleting = {"lose-volume", *(["scale"] if policy.get("whenScaled") == "Delete" else [])}
    return any(step.name in deleting for step in drill.steps)


def worse_than(predicted: Outcome, observed: Observation) -> str:
    """Return in what the observation is worse than its prediction; "" if in nothing."""
    if observed.lost_writes != 0 and not loses_data(predicted):
        return "acknowledged writes were lost" if observed.lost_writes else "the writes could not be read back"
    if WORST_FIRST.index(observed.verdict) < WORST_FIRST.index(predicted.verdict):
        return f"its verdict is {observed.verdict}, not {predicted.verdict}"
    return "its outage was much longer" if observed.longest_outage > _max_outage(predicted) else ""


def _max_outage(predicted: Outcome) -> Duration:
    return 2 * predicted.longest_outage + MARGIN


@dataclass
class GameDay:
    """`rehearsal` has no drills until `plan`, and no observations until `run`. Methods raise QuorateError."""

    rehearsal: LiveRehearsal
    group: LiveGroup
    journal: Journal
    faults: Sequence[Faults]
    predict: Predict
    options: LiveOptions
    conditions: Conditions
    rng: Random
    on_progress: Callable[[str], None] = lambda _: None

    def plan(self, drills: Sequence[Drill]) -> LiveRehearsal:
        """Simulate the drills, and decide which can run. Those that delete volumes come last. Nothing is changed."""
        drills = [
            shortened(d, self.options.max_sleep, self.options.timeout)
            for d in sorted(drills, key=lambda drill: deletes_volumes(drill, self.group.spec))
        ]
        self.group.refresh()
        planned = (
            LiveDrill(drill, outcome, timeline, self.conditions, skipped=self._why_not(drill, outcome))
            for drill, (outcome, timeline) in zip(drills, self.predict(drills, self.conditions), strict=True)
        )
        self.rehearsal = replace(self.rehearsal, drills=tuple(planned))
        return self.rehearsal

    def _why_not(self, drill: Drill, predicted: Outcome) -> str:
        names = list(dict.fromkeys(step.name for step in drill.steps))
        owner = controller_of(self.group.spec.workloads[0].obj)
        if predicted.verdict == "skipped":
            return predicted.why
        if unknown := [step.name for step in drill.steps if not can_run(step)]:
            return f"the step {unknown[0]} exists only in a simulation"
        for fault in (FAULTS[name] for name in names if name in FAULTS):
            if not any(fault in source.supported for source in self.faults):
                return f"it needs {'Chaos Mesh, or ' * (fault in KINDS)}a --fault-command with the action {fault}"
        if owner and {"update", "scale"}.intersection(names):
            return f"the operator of {owner['kind']}/{owner['name']} would undo changes of its StatefulSet"
        harm = (
            "deletes volumes" if deletes_volumes(drill, self.group.spec) else "can lose writes" * loses_data(predicted)
        )
        if harm and not self.options.allow_data_loss:
            return f"it {harm}: it needs --allow-data-loss"
        return ""

    def run(self, on_drill: Callable[[Drill], None] = lambda _: None) -> LiveRehearsal:
        """Run the planned drills, and restore what they change, also after an error or KeyboardInterrupt.

        `on_drill` is called before each drill.
        """
        done, stopped, is_interrupted = list(self.rehearsal.drills), "", False
        check_namespace(self.group.writer, self.group.spec.namespace)
        with self.journal.held(self.on_progress):
            if self.journal.changes:
                raise LiveError("another rehearsal was killed meanwhile: repeat the command, which undoes its changes")
            for number, planned in enumerate(done):
                if planned.skipped or stopped:
                    done[number] = replace(planned, skipped=planned.skipped or "the rehearsal has stopped")
                    continue
                try:
                    try:
                        on_drill(planned.drill)
                        done[number], stopped = self._run_drill(planned)
                    finally:
                        self.on_progress(f"{planned.drill.name}: restoring")
                        self.journal.restore()
                except (QuorateError, KeyboardInterrupt) as error:
                    is_interrupted, reason = isinstance(error, KeyboardInterrupt), str(error) or "interrupted"
                    done[number] = done[number] if done[number].observed else replace(planned, skipped=reason)
                    stopped = f"{planned.drill.name}: {reason}"
                stopped = stopped or ("a change could not be undone" if self.journal.left else "")
        versions = {
            member.state.version for member in self.group.status.members if member.state and member.state.version
        }
        image = main_container(self.group.spec.workloads[0].obj)["image"]
        return replace(
            self.rehearsal,
            drills=tuple(done),
            versions={**self.rehearsal.versions, "software": ", ".join(sorted(versions)), "image": image},
            restored=tuple(dict.fromkeys(self.journal.restored)),
            left=tuple(self.journal.left),
            stopped=stopped,
            is_interrupted=is_interrupted,
            warnings=(*self.rehearsal.warnings, *dict.fromkeys(self.journal.warnings)),
        )

    def _run_drill(self, planned: LiveDrill) -> tuple[LiveDrill, str]:
        """Return it with its observation, and why no further drill may run."""
        drill, writer = planned.drill, self.group.writer
        self._until(self._why_unhealthy, f"{drill.name}: waiting for a healthy group", "the group is not healthy")
        nodes = [node for step in drill.steps for node in nodes_hit(self.group, step, Random(0))]
        if reason := self._why_protected(nodes):
            return replace(planned, skipped=reason), ""
        settled_at = writer.now + self._unsettled_for()
        probe = self._start_probe(drill, nodes)
        if settled_at > writer.now:
            self.on_progress(f"{drill.name}: waiting until DNS has the addresses of the newest pods")
            writer.wait(settled_at - writer.now)
        self._until(self._why_unhealthy, f"{drill.name}: waiting for a healthy group", "the group is not healthy")
        conditions = self._known_now(nodes)
        [(predicted, timeline)] = self.predict([drill], conditions)
        if reason := self._why_not(drill, predicted) or self._why_not_as_agreed(planned.predicted, predicted):
            return replace(planned, skipped=reason), ""
        writer.wait(WARM_UP)
        limit = None if self.options.keep_going else _max_outage(predicted)
        observer = Observer(self.group, probe, limit, lambda text: self.on_progress(f"{drill.name}: {text}"))
        observed, worse = self._observe(drill, observer)
        worse = "" if self.options.keep_going else worse or worse_than(predicted, observed)
        stopped = worse and f"{drill.name} was worse than predicted: {worse}"
        if not stopped and observed.recovery is None:
            stopped = f"the group has not recovered from {drill.name}"
        return LiveDrill(drill, predicted, timeline, conditions, observed), stopped

    def _why_not_as_agreed(self, planned: Outcome, now: Outcome) -> str:
        if self.options.keep_going or WORST_FIRST.index(now.verdict) >= WORST_FIRST.index(planned.verdict):
            return ""
        return f"it would now be worse than in the plan, which needs --keep-going: {now.verdict}, {now.reason}"

    def _known_now(self, failing: Sequence[str]) -> Conditions:
        """Return the conditions of a drill in which these nodes will fail."""
        group, names = self.group, [member.name for member in self.group.spec.members]
        return replace(
            self.conditions,
            leader=names.index(group.leader) if group.leader in names else None,
            spread=group.is_spread(),
            primaries_together=group.stops_shards(failing),
            dns_fails=fails_with(failing, group.writer.list_if_allowed(PODS, "")) if failing else None,
        )

    def _observe(self, drill: Drill, observer: Observer) -> tuple[Observation, str]:
        runner, worse = LiveRunner(observer, self.journal, self.faults, self.rng, self._check), ""
        observer.look()
        try:
            runner.run_drill(drill)
        except StepError as error:
            runner.log.timeouts.append(str(error))
        except WorseThanPredictedError as error:
            worse = str(error)
            runner.log.timeouts.append("the drill was ended early")
        observer.step, observer.max_outage = "restoring", None
        for kind in ("fault", "taint", "cordon", "replicas", "command"):
            self.journal.undo(kind)
        if worse or not drill.steps[-1].name.startswith("wait-until"):
            try:
                runner.step_wait_until_healthy(f"{self.options.timeout // SECOND}s")
            except StepError as error:
                runner.log.timeouts.append(str(error))
        observer.step = "reading back"
        runner.step_sleep(SETTLING)
        if observer.current_outage() < SECOND:  # a client may still have old addresses
            runner.wait(lambda: observer.current_outage(CLIENT) < SECOND, "1m")
        return observer.conclude(drill, runner.log), worse

    def _unsettled_for(self) -> Duration:
        """How long a DNS cache can still keep members from each other, although all are ready. The prediction assumes none."""
        cache = (self.conditions.dns_cache or 0) * self.group.spec.uses_names
        age = self.group.writer.server_time - max(parse_time(created_at(pod)) for pod in self.group.pods.values())
        return max(0, cache - max(0, age))

    def _why_unhealthy(self) -> str:
        self.group.refresh()
        is_settled = all(map(self.group.is_rolled_out, self.group.spec.workloads))
        return self.group.why_unhealthy() or ("" if is_settled else "its StatefulSet is being updated or scaled")

    def _until(self, why_not: Callable[[], str], doing: str, failure: str) -> None:
        writer = self.group.writer
        deadline = writer.now + min(self.options.timeout, 3 * MINUTE)
        while reason := why_not():
            if writer.now > deadline:
                raise LiveError(f"{failure}: {reason}")
            self.on_progress(f"{doing}: {reason}")
            writer.wait(SECOND)

    def _why_protected(self, nodes: Sequence[str]) -> str:
        """A fault of a node hits all its pods. Those with volumes must be in namespaces that are labelled, too."""
        writer = self.group.writer
        for node in nodes:
            if labels_of(writer.read(ObjectRef("Node", "", node)) or {}).keys() & CONTROL_PLANE:
                return f"{node} belongs to the control plane"
        pods = writer.list_or_code(PODS, "") if nodes else []
        if isinstance(pods, int):
            return f"it is unknown what else runs on {join_words(nodes)}: the pods of all namespaces cannot be listed"
        for namespace in sorted({namespace_of(pod) for pod in pods if node_of(pod) in nodes and claim_names(pod)}):
            try:
                check_namespace(writer, namespace)
            except QuorateError:
                return f"{join_words(nodes)} also runs pods with volumes of the namespace {namespace}, which has no label {LABEL}"
        return ""

    def _check(self, nodes: Sequence[str]) -> None:
        """Raise LiveError unless the drill may go on, with a fault of these nodes."""
        self.journal.check()
        check_namespace(self.group.writer, self.group.spec.namespace)
        pod = self.group.writer.read(ObjectRef("Pod", self.group.spec.namespace, probes.NAME))
        if reason := "the probe runs on that node" if node_of(pod or {}) in nodes else self._why_protected(nodes):
            raise LiveError(reason)

    def _start_probe(self, drill: Drill, avoid: Sequence[str]) -> Probe:
        """Return when it writes. The journal removes it with its data."""
        writer, application = self.group.writer, self.group.application
        pod = probes.probe_pod(application, self.options.probe_image, avoid)
        ref, probe = ObjectRef.of(pod), Probe(self.group.members.send, application.namespace, lambda: writer.now)
        if writer.read(ref):
            raise LiveError(f"{ref.label} exists, and is not of this rehearsal")
        self.journal.record(Change("probe", probes.NAME))
        writer.send(Create(ref, pod), "", "", False)
        target = probes.target_of(application, writer.list(SERVICES, application.namespace))

        def why_not_started() -> str:
            found = writer.read(ref) or {}
            if not is_ready(found):
                return probes.why_waiting(found)
            try:
                probe.start(application.software.clients.probe, target)
            except ProbeUnreachableError as error:
                return str(error)
            return ""

        def why_not_writing() -> str:
            probe.poll(addresses(self.group))
            writers = {writer for _, writer, _ in probe.writes}
            if CLIENT not in writers:
                return probe.errors.get(CLIENT, "no answer yet")
            return "" if writers & self.group.pods.keys() else f"to no member directly: {[*probe.errors.values()][-1:]}"

        self._until(why_not_started, f"{drill.name}: starting the probe", "the probe pod does not start")
        self._until(why_not_writing, f"{drill.name}: starting the probe", "the probe cannot write")
        return probe
