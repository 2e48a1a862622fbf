"""Simulating a finding: the objects of its application, with and without its fix, in simulated clusters."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Protocol, TypeVar

from quorate.checks.resources import CLAIMS, CLASSES, VOLUMES
from quorate.checks.scope import AuditedWorkload
from quorate.drills.deploy import DeployedWorld, create_manifest, in_creation_order
from quorate.drills.drill import Drill
from quorate.drills.drill_file import drill_named
from quorate.drills.errors import RehearsalError
from quorate.drills.live_objects import without_server_fields
from quorate.drills.preparation import attach_volumes
from quorate.drills.runner import DrillRunner
from quorate.drills.verdict import Outcome, severity, verdict_texts
from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.indexer import Indexer
from quorate.kube.names import SLICES
from quorate.kube.objects import annotations_of, field_at, labels_of, name_of, uid_of
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.pod import is_ready
from quorate.kube.times import duration_text
from quorate.kube.versions import Kubernetes
from quorate.model.application import Application
from quorate.model.finding import Proof, Severity, Simulated, mildest, refuted
from quorate.model.fix import Edit, ObjectRef, apply_actions, edit, edit_pod_spec
from quorate.model.manifests import Manifest
from quorate.model.replication import Member
from quorate.model.workload import (
    NO_GOALS,
    RESOURCES,
    RPO,
    RTO,
    SETTINGS,
    as_rehearsed,
    is_rehearsed,
    named_claims,
    namespace_of,
    title_of,
)
from quorate.simulator.dns.answer import BY_SERVICE, INDEXES, SERVICES, ZONE, answer, endpoints
from quorate.simulator.nodes.simulated.containers import name_error
from quorate.simulator.world import World

if TYPE_CHECKING:
    from quorate.drills.alerts.alert import Alert  # it loads all metrics, which few trials need

T = TypeVar("T")


class Simulator(Protocol):
    """Creates simulated clusters, and caches deployments and outcomes. `quorate.audit.simulations` implements it."""

    used_promtool: bool
    """Set by `alerts`, whose result depends on a program of this machine."""

    def at(self, kubernetes: Kubernetes) -> "Simulator":
        """Return one for another version of Kubernetes."""
        ...

    def deploy(self, objects: Sequence[Obj]) -> DeployedWorld:
        """Deploy as `quorate rehearse` does: what is missing is assumed, the placement is the worst. Raises RehearsalError."""
        ...

    def outcome(self, objects: Sequence[Obj], workload: str, drill: Drill) -> Outcome:
        """Simulate a drill against the application of the workload with this title. Raises RehearsalError."""
        ...

    def measure(self, experiment: Callable[["Trial"], T], kind: type[T], objects: Sequence[Obj], workload: str) -> T:
        """Return the result of an experiment, perhaps with the objects normalized. Raises RehearsalError.

        So it may look at how the pods behave, but not at their sizes or configuration. `kind` must fit into JSON.
        """
        ...

    def applications(self, objects: Sequence[Obj]) -> Sequence[Application]:
        """Return the applications of objects that can be deployed. Raises RehearsalError."""
        ...

    def alerts(self, objects: Sequence[Obj], workload: str, drill: Drill, groups: Sequence[Obj]) -> Sequence["Alert"]:
        """Simulate a drill, and return the alerts of these rule groups that fire. Raises RehearsalError, also without promtool."""
        ...

    def prepared(self, objects: Sequence[Obj], observed: bool = True) -> tuple[World, tuple[Obj, ...]]:
        """Return (a simulated cluster with the nodes that the objects need, the objects to create in it with what they refer to).

        `observed`: it has endpoints and all events. Raises RehearsalError.
        """
        ...

    def empty(self, nodes: int = 0, volume_snapshots: bool = False) -> World:
        """Return a new cluster with three zones. Its storage classes are standard (the default), topology-aware and retained."""
        ...

    def copy_of(self, objects: Mapping[str, Sequence[Obj]], namespace: str, now: Instant) -> World:
        """Return a simulated cluster with these objects of a cluster, by resource, as they are: nodes, pods, PVCs, PVs."""
        ...


@dataclass(frozen=True, slots=True)
class Trial:
    """What a Simulation gets.

    objects         the workloads of the application with their PDBs, Services, configuration, PVCs and classes, as manifests.
                    Empty if the finding has no workload
    workload        the title of the finding's workload
    changes         those of the finding's fix
    other_changes   those of the application's other findings
    """

    simulator: Simulator
    objects: tuple[Obj, ...]
    workload: str
    changes: tuple[Edit, ...]
    other_changes: tuple[Edit, ...] = ()

    @property
    def fixed(self) -> tuple[Obj, ...]:
        return apply_actions(self.objects, self.changes)

    def outcome(self, objects: Sequence[Obj], drill: Drill) -> Outcome:
        """Simulate a drill against the workload's application among these objects. Raises RehearsalError."""
        return self.simulator.outcome(objects, self.workload, drill)

    def measure(self, experiment: Callable[["Trial"], T], kind: type[T], objects: Sequence[Obj]) -> T:
        """Run an experiment once for all applications that are alike: see `Simulator.measure`."""
        return self.simulator.measure(experiment, kind, objects, self.workload)

    def application(self, objects: Sequence[Obj]) -> Application:
        """Return the workload's application as it is deployed. Raises RehearsalError."""
        specs = self.simulator.applications(objects)
        return next(s for s in specs if any(w.title == self.workload for w in s.workloads))


Simulation = Callable[[Trial], Proof]
"""Proves a finding. It runs in another process, so it must be picklable: a module's function, a partial of one, or a
dataclass. Raises RehearsalError if it cannot be simulated."""


@dataclass(frozen=True, slots=True)
class Comparison:
    """A Simulation: the finding matters if one of these drills has a worse verdict without the fix than with it.

    drills   (drill or its name, what happens in it: "draining two nodes at once"), the most relevant first
    setup    changes for both sides, such as a slow start
    """

    drills: tuple[tuple[Drill | str, str], ...]
    setup: tuple[Edit, ...] = ()

    def __call__(self, trial: Trial) -> Simulated:
        objects = apply_actions(trial.objects, self.setup)
        try:
            return again_with_others_fixed(self._compare, trial, objects)
        except RehearsalError:
            with suppress(RehearsalError):  # if only the other fixes keep it from starting, the first proof stands
                return self._compare(trial, objects)
            raise

    def _compare(self, trial: Trial, objects: Sequence[Obj]) -> Simulated:
        fixed, worst = apply_actions(objects, trial.changes), "pass"
        for given, situation in self.drills:
            drill = built_in_drill(given) if isinstance(given, str) else given
            before = trial.outcome(objects, drill)
            if not severity(before):
                continue
            worst = before.verdict
            after = trial.outcome(fixed, drill)
            if severity(after) < severity(before):
                application = trial.application(objects)
                return compared(
                    f"{situation} {consequence(before, application)}",
                    before,
                    after,
                    fix_helps=True,
                    at_most=supported_severity(before, application),
                )
        names = [d if isinstance(d, str) else d.name for d, _ in self.drills]
        drills = " and ".join(names)
        text = (
            f"no harm in the drill {drills}"
            if worst == "pass"
            else f"the fix alone does not improve the drill {drills}"
        )
        return refuted(text, names[0], worst, worst)


def again_with_others_fixed(
    compare: Callable[[Trial, Sequence[Obj]], Simulated], trial: Trial, objects: Sequence[Obj]
) -> Simulated:
    """Compare these objects; if they do not start, or the fix does not end the harm, again with the other findings fixed.

    One finding can mask another. A proof whose `before` is "pass" shows no harm to hide. Raises RehearsalError.
    """
    others_fixed = apply_actions(objects, trial.other_changes)
    if others_fixed == tuple(objects):
        return compare(trial, objects)
    with suppress(RehearsalError):
        proof = compare(trial, objects)
        if not proof.is_harmless or proof.before == "pass":
            return proof
    proof = compare(trial, others_fixed)
    return replace(proof, text=f"with the other findings fixed, {proof.text}") if not proof.is_harmless else proof


def compared(
    text: str, before: Outcome, after: Outcome, fix_helps: bool = False, at_most: Severity = "error"
) -> Simulated:
    """Return the proof by the outcomes of one drill, without and with a change. Assumed timings alone prove no error."""
    at_most = mildest(at_most, "warning" if before.is_doubtful else "error")
    at_most = "note" if before.goal == "met" else at_most
    misses_goal = before.goal == "missed" and severity(after) < severity(before) and not before.is_doubtful
    text += {"met": ", within its RTO and RPO", "missed": ", which misses its RTO or RPO", "": ""}[before.goal]
    verdicts = verdict_texts(before, after)
    return Simulated(
        text, before.drill, *verdicts, before.reason, fix_helps, at_most, basis=before.basis, misses_goal=misses_goal
    )


def built_in_drill(name: str) -> Drill:
    drill = drill_named(name)
    assert drill is not None, name
    return drill


def supported_severity(outcome: Outcome, application: Application) -> Severity:
    """For unknown software, only a failed drill proves an error, and only if data or a quorum is at stake."""
    if application.is_known:
        is_slight = outcome.lost_writes and application.recognised.keeps_only and outcome.longest_outage < MINUTE
        return "warning" if is_slight else "error"
    has_stake = any(
        w.obj["spec"].get("volumeClaimTemplates") or w.stays_on_nodes or w.quorum for w in application.workloads
    )
    return "error" if outcome.verdict == "fail" and (has_stake or outcome.lost_writes) else "warning"


def consequence(outcome: Outcome, application: Application) -> str:
    """Return the harm of a drill as a predicate: "stops writes for 16s", perhaps "... if db-2 leads"."""
    return f"{_harm(outcome, application)} {outcome.condition}".rstrip()


def _harm(outcome: Outcome, application: Application) -> str:
    duration = outcome.outage_text
    if outcome.lost_writes and (kept := application.recognised.keeps):
        return f"loses {kept}"
    if outcome.lost_writes:
        return "loses acknowledged writes" if application.is_known else "loses data"
    if outcome.longest_outage and outcome.recovery is not None:
        if not application.is_known:
            return f"leaves no pod running for {duration}"
        return f"stops {'writes' if application.holds_data else 'the service'} for {duration}"
    return f'ends in "{outcome.verdict}": {outcome.why}'


# The objects with which a finding is simulated: its application, and no more, so that the effort does not grow with the namespace.


def trial_objects(workload: AuditedWorkload, changes: Iterable[Edit] = ()) -> tuple[Obj, ...]:
    """Return the application of a workload as manifests, with all objects that these changes concern."""
    workloads = _sharing_a_budget(workload)
    objects = [
        *(o for w in workloads for o in _parts(w, _with_goals(w, _with_settings_of_others(w)))),
        *(c.old for c in changes if c.old is not None),
    ]
    by_ref: dict[ObjectRef, Obj] = {}
    for obj in objects:
        by_ref.setdefault(ObjectRef.of(obj), obj)
    return tuple(without_server_fields(o) if "uid" in o["metadata"] else o for o in by_ref.values())


def _sharing_a_budget(workload: AuditedWorkload) -> list[AuditedWorkload]:
    """Return the peers, and the workloads whose pods their PDBs count, too."""
    budgets = {id(b) for peer in workload.peers for b in peer.budgets}
    others = (w for w in workload.scope.workloads if budgets and w not in workload.peers)
    return [*workload.peers, *(w for w in others if not budgets.isdisjoint(map(id, w.budgets)))]


def _parts(workload: AuditedWorkload, obj: Obj) -> Iterator[Obj]:
    yield obj if workload.scope.is_live else _with_valid_images(obj)
    yield from objects_around(workload)


def objects_around(workload: AuditedWorkload) -> Iterator[Obj]:
    """Yield its PodDisruptionBudgets, Services, configuration and storage."""
    scope = workload.scope
    yield from (*workload.budgets, *workload.context)
    claims = [c for name in named_claims(workload.obj) if (c := scope.get(CLAIMS, name)) is not None]
    yield from claims
    names = {storage_class_name(c) for c in (*claims, *(workload.templates))}
    yield from (c for c in scope.list(CLASSES) if name_of(c) in names)
    if names and not scope.is_live:
        yield from (v for v in scope.list(VOLUMES) if storage_class_name(v) in names)


def _with_settings_of_others(workload: AuditedWorkload) -> Obj:
    """Copy the settings that come from clients or from software it depends on, which are not simulated."""
    obj, application = as_rehearsed(workload.obj), workload.application
    own = workload.own
    if application is None or own.software.id != application.software.id:
        return obj
    settings = [
        f"{name}={value.number:g}{'s' if own.software.settings[name].unit else ''}"
        for name, value in application.recognised.settings.items()
        if value.number != own.settings[name].number
    ]
    if not settings:
        return obj
    given = annotations_of(obj).get(SETTINGS, "")
    return apply_merge_patch(obj, {"metadata": {"annotations": {SETTINGS: ",".join([*settings, given]).rstrip(",")}}})


def _with_goals(workload: AuditedWorkload, obj: Obj) -> Obj:
    """A simulation knows only the objects, so the goals of the configuration file become annotations."""
    if workload.configured_goals == NO_GOALS:
        return obj
    goals = {RTO: workload.goals.rto, RPO: workload.goals.rpo}
    annotations = {key: duration_text(goal) for key, goal in goals.items() if goal is not None}
    return apply_merge_patch(obj, {"metadata": {"annotations": annotations}})


def _with_valid_images(obj: Obj) -> Obj:
    """A pipeline fills in such images as ${REGISTRY}/postgres:${TAG}. Unchanged, they would keep every pod from starting."""
    spec = obj["spec"]["template"]["spec"]
    fields = [f for f in ("containers", "initContainers") if any(map(_has_invalid_image, spec.get(f) or ()))]
    if not fields:
        return obj
    return edit_pod_spec(obj, {f: list(map(_with_valid_image, spec[f])) for f in fields}).new


def _has_invalid_image(container: Obj) -> bool:
    return bool(container.get("image") and name_error(container["image"]))


def _with_valid_image(container: Obj) -> Obj:
    if not _has_invalid_image(container):
        return container
    return {**container, "image": re.sub(r"[^a-z0-9./:-]+", "x", container["image"].partition("@")[0].lower())}


# Assumptions of a simulation, which its proof states.

THIRD_VOTER = "if a third voting member is added"


@dataclass(frozen=True, slots=True)
class Assuming:
    """A Simulation whose harm shows only under a condition, such as "if all are on these two"; "" for none."""

    condition: str
    simulate: Simulation

    def __call__(self, trial: Trial) -> Proof:
        proof = self.simulate(trial)
        is_stated = self.condition and proof.kind == "simulated"
        return replace(proof, text=f"{proof.text} ({self.condition})") if is_stated else proof


def voters_of(application: Application) -> list[Member]:
    return [m for i, m in enumerate(application.members) if i not in application.rules.no_vote]


def third_voter(peers: Sequence[AuditedWorkload], application: Application) -> tuple[Edit, ...]:
    """Return a change for a StatefulSet of two members that only vote and must both serve.

    As it is, they fail every drill, which hides what happens to the members with data. The check members-even reports
    them.
    """
    voters = voters_of(application)
    titles = {m.workload.title for m in voters}
    if (len(voters), application.rules.votes, len(titles)) != (2, 2, 1) or not all(m.arbiter for m in voters):
        return ()
    return tuple(edit(w.obj, {"spec": {"replicas": 3}}) for w in peers if w.title in titles)


def separate_servers(application: Application) -> str:
    """Return the first half of a sentence. Several pods of a web application may well be a cluster."""
    if application.software.clients.web_application:
        return "if they are separate servers, not replicas (no clustering was detected)"
    return "they are separate servers, not replicas"


# Simulations that observe single pods, where the verdict of a drill is too coarse.


def drill_runner(trial: Trial, objects: Sequence[Obj]) -> DrillRunner:
    """Return a runner for the trial's workload, in a simulated cluster of its own in which the objects serve. Raises RehearsalError."""
    world, applications = trial.simulator.deploy(objects).checkpoint.load()
    for application in applications:
        for workload in (w for w in application.spec.workloads if w.title == trial.workload):
            run = DrillRunner(world, application)
            run.workload = workload
            return run
    raise RehearsalError(f"{trial.workload} has no pods")


def last_member(run: DrillRunner) -> str:
    """Return the member that an update replaces first."""
    return run.workload.pod_name(run.workload.ordinals[-1])


def restarts(run: DrillRunner, member: str) -> int:
    status = field_at(run.member_pods(), member, "status")
    return max((int(c.get("restartCount") or 0) for c in status.get("containerStatuses") or ()), default=0)


# A workload that is created in a new cluster, where nothing is assumed about its first start.

START_TIMEOUT: Duration = 5 * MINUTE
"""How long a simulation waits for the next pod."""
HEADLESS = "service.kubernetes.io/headless"
"""The label of the EndpointSlices of a headless Service."""


class NewCluster:
    """A simulated cluster in which the objects were created and have run as far as they get. Raises RehearsalError.

    behaviour   annotations for the pods of the trial's workload, without "sim.quorate.dev/"
    attaches    whether a volume is on one node at a time, as cloud disks are
    """

    def __init__(
        self, trial: Trial, objects: Sequence[Obj], behaviour: dict[str, str] | None = None, attaches: bool = False
    ) -> None:
        self.world, prepared = trial.simulator.prepared(objects)
        self.workload = next(o for o in prepared if is_rehearsed(o) and title_of(o) == trial.workload)
        self.namespace = namespace_of(self.workload)
        self.replicas: int = self.workload["spec"].get("replicas", 1)
        if attaches:
            attach_volumes(self.world)
        annotations = {f"sim.quorate.dev/{name}": value for name, value in (behaviour or {}).items()}
        own = apply_merge_patch(self.workload, {"spec": {"template": {"metadata": {"annotations": annotations}}}})
        manifests = [Manifest(f"{o['kind']} {name_of(o)}", own if o is self.workload else o) for o in prepared]
        for manifest in in_creation_order(manifests):
            create_manifest(self.world, manifest)
        self._run()

    def _run(self) -> None:
        timeout = START_TIMEOUT + (self.workload["spec"].get("minReadySeconds") or 0) * SECOND
        ready, deadline = 0, self.world.now + timeout
        while ready < self.replicas and self.world.now < deadline:
            self.world.run_for(10 * SECOND)
            if self.ready > ready:
                ready, deadline = self.ready, self.world.now + timeout
        self.world.run_for(SECOND)  # for the endpoints

    @property
    def pods(self) -> list[Obj]:
        reader = self.world.reader
        owner = reader.get(RESOURCES[self.workload["kind"]], self.namespace, name_of(self.workload))
        assert owner is not None
        owners = (owner, *reader.indexed("replicasets.apps", "owner", uid_of(owner)))
        return [pod for o in owners for pod in reader.indexed("pods", "owner", uid_of(o))]

    @property
    def ready(self) -> int:
        return sum(map(is_ready, self.pods))

    def require_ready(self) -> "NewCluster":
        """Raise RehearsalError unless all pods are ready: otherwise the simulation shows nothing about their Services."""
        if self.ready < self.replicas:
            raise RehearsalError(f"only {self.ready} of {self.replicas} pods start in the simulated cluster")
        return self

    def resolve(self, name: str, *, as_specified: bool = False) -> set[str]:
        """Return the addresses that the cluster's DNS has for "db-0.db" or "db"; none for NXDOMAIN.

        `as_specified`: it knows the endpoints of headless Services only, as kube-dns does. CoreDNS knows those of all.
        """
        result = answer(self._services(as_specified), f"{name}.{self.namespace}.svc.{ZONE}", "A", 1)
        return {record.data for record in result.records}

    def endpoints(self, service: str) -> int:
        """Return how many of the members are ready endpoints of the Service."""
        slices = self._services().indexed(SLICES, BY_SERVICE.name, f"{self.namespace}/{service}")
        return len({e.address for e in endpoints(slices)} & self.addresses)

    @property
    def addresses(self) -> set[str]:
        return {address for p in self.pods if (address := p["status"].get("podIP"))}

    def _services(self, only_headless: bool = False) -> Indexer:
        """The Services and their endpoints, with the indexes that DNS needs."""
        objects = Indexer()
        for index in INDEXES:
            objects.add_index(index.resource, index.name, index.values)
        for resource in (SERVICES, SLICES):
            for obj in self.world.reader.list(resource, self.namespace):
                if resource == SERVICES or not only_headless or HEADLESS in labels_of(obj):
                    objects.apply(resource, None, obj, 0)
        return objects
