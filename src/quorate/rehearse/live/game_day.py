"""Plans a live rehearsal from its simulation, and runs it: one drill after the other, each from a healthy group."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from random import Random

from quorate.checks.resources import PODS, SERVICES
from quorate.drills.conditions import Conditions
from quorate.drills.drill import Drill
from quorate.drills.errors import StepError
from quorate.drills.member_sets import main_container
from quorate.drills.timeline import Timeline
from quorate.drills.verdict import WORST_FIRST, Outcome
from quorate.errors import QuorateError
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.objects import controller_of, labels_of, namespace_of, spec_of
from quorate.kube.pod import claim_names, is_ready, node_of
from quorate.kube.times import parse_duration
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
        raise LiveError(f"--live causes real outages. If those of the namespace {namespace} do no harm, run: {command}")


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

    def run(self) -> LiveRehearsal:
        """Run the planned drills, and restore what they change, also after an error or KeyboardInterrupt."""
        done, stopped, is_interrupted = list(self.rehearsal.drills), "", False
        with self.journal.held(self.on_progress):
            for number, planned in enumerate(done):
                if planned.skipped or stopped:
                    done[number] = replace(planned, skipped=planned.skipped or "the rehearsal has stopped")
                    continue
                try:
                    done[number], stopped = self._run_drill(planned)
                except (QuorateError, KeyboardInterrupt) as error:
                    is_interrupted, reason = isinstance(error, KeyboardInterrupt), str(error) or "interrupted"
                    done[number], stopped = replace(planned, skipped=reason), f"{planned.drill.name}: {reason}"
                finally:
                    self.on_progress(f"{planned.drill.name}: restoring")
                    self.journal.restore()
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
        probe = self._start_probe(drill, nodes)
        self._until(self._why_unhealthy, f"{drill.name}: waiting for a healthy group", "the group is not healthy")
        names = [member.name for member in self.group.spec.members]
        leader = self.group.leader
        conditions = replace(self.conditions, leader=names.index(leader) if leader in names else None)
        [(predicted, timeline)] = self.predict([drill], conditions)
        if reason := self._why_not(drill, predicted):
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

    def _observe(self, drill: Drill, observer: Observer) -> tuple[Observation, str]:
        runner, worse = LiveRunner(observer, self.journal, self.faults, self.rng, self._check_nodes), ""
        observer.look()
        try:
            runner.run(drill.steps)
        except StepError as error:
            runner.log.timeouts.append(str(error))
        except WorseThanPredictedError as error:
            worse = str(error)
            runner.log.timeouts.append("the drill was ended early")
        observer.step, observer.max_outage = "restoring", None
        for kind in ("fault", "taint", "cordon", "replicas", "command"):
            self.journal.undo(kind)
        if worse or not drill.steps[-1].name.startswith("wait-until"):
            with suppress(StepError):  # `recovery` says it
                runner.step_wait_until_healthy(f"{self.options.timeout // SECOND}s")
        observer.step = "reading back"
        runner.step_sleep(SETTLING)
        if observer.current_outage() < SECOND:  # a client may still have old addresses
            runner.wait(lambda: observer.current_outage(CLIENT) < SECOND, "1m")
        return observer.conclude(drill, runner.log), worse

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
        pods = writer.list_or_code(PODS, "") if nodes else []
        if isinstance(pods, int):
            return f"it is unknown what else runs on {join_words(nodes)}: the pods of all namespaces cannot be listed"
        for namespace in sorted({namespace_of(pod) for pod in pods if node_of(pod) in nodes and claim_names(pod)}):
            try:
                check_namespace(writer, namespace)
            except QuorateError:
                return f"{join_words(nodes)} also runs pods with volumes of the namespace {namespace}, which has no label {LABEL}"
        return ""

    def _check_nodes(self, nodes: Sequence[str]) -> None:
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
