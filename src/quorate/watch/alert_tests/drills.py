"""The drills in which alerts are tested: good changes, in which none should fire, and troubles that last until they can."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from quorate.drills import steps
from quorate.drills.deploy import Deployed
from quorate.drills.drill import Step
from quorate.drills.drill_file import drill_named
from quorate.drills.errors import NotApplicableError, StepError
from quorate.drills.runner import DrillRunner, not_ready_reason
from quorate.drills.sampling import FOLLOWS_CLOCK, INSTANCE, JOB, WORLD_TIME, Sampler, Scrape, Value
from quorate.drills.simulated_application import SimulatedApplication
from quorate.drills.verdict import MAX_UNPLANNED_OUTAGE
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, budgets_selecting
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.names import SERVER_FIELDS
from quorate.model.wording import short_duration
from quorate.model.workload import REHEARSED, claims_of
from quorate.simulator.checkpoint import Checkpoint
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World
from quorate.watch.alert_tests import built_in, made_up
from quorate.watch.alert_tests.series import SCRAPE, Piece, Pieces, Series, metric_of

# What the drills for alerts do beyond the steps of a rehearsal. A step that does not apply raises NotApplicableError.

SETS, DEPLOYMENTS, CLAIMS = "statefulsets.apps", "deployments.apps", "persistentvolumeclaims"
FAULT = "sim.quorate.dev/fault"


def inject(run: DrillRunner, fault: str, **arguments: Any) -> None:
    """Inject a fault of `quorate fault` for the rest of the drill."""
    run.world.inject(fault, **arguments)


# -- the set


def patch_spec(run: DrillRunner, **spec: Any) -> None:
    if run.workload.kind != "StatefulSet":
        raise NotApplicableError("it is no StatefulSet")
    run.patch_workload({"spec": spec})


def update_to(run: DrillRunner, fault: str | None) -> None:
    """Change the template, so that new pods have this fault; None: none."""
    run.patch_workload({"spec": {"template": {"metadata": {"annotations": {FAULT: fault}}}}})
    if fault and run.workload.on_delete:
        run.delete_pod(run.workload.pod_name(run.workload.ordinals[-1]))


def hold_back_update(run: DrillRunner) -> None:
    """Update only the highest ordinal."""
    partition = max(1, run.workload.size - 1)
    patch_spec(run, updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": partition}})
    run.patch_revision("good")


def resize(run: DrillRunner, times: int, plus: int = 0) -> None:
    """Scale to a multiple of the replicas that the manifests have."""
    patch_spec(run, replicas=run.workload.size * times + plus)


def wait_until_ready(run: DrillRunner, within: str) -> None:
    if not run.wait(run.is_rolled_out, within):
        raise StepError(f"{run.workload.name} is not ready after {within}: {not_ready_reason(run.application)}")


def delete_set(run: DrillRunner) -> None:
    """Delete it with its claims, and wait until they are gone. `create_set` creates it again."""
    patch_spec(run)
    workload, claims = run.workload, {name for pod in run.member_pods().values() for name in claims_of(pod)}
    run.old_template = run.workload_object()
    run.client.delete(SETS, workload.namespace, workload.name)
    for name in sorted(claims):
        if name.rpartition("-")[0].endswith(f"-{workload.name}"):
            run.client.delete(CLAIMS, workload.namespace, name)
    run.wait(lambda: not run.application.all_pods(workload), "10m")
    run.world.run_for(MINUTE)


def create_set(run: DrillRunner) -> None:
    old = run.old_template
    assert old is not None
    meta = {k: v for k, v in old["metadata"].items() if k not in SERVER_FIELDS}
    run.application.model.admits_empty = True
    run.client.create(SETS, {**{k: v for k, v in old.items() if k != "status"}, "metadata": meta})


def create_other_set(run: DrillRunner) -> None:
    """Create a set without members, so that the cluster still has one if the workload is deleted."""
    labels = {"quorate.dev/built-in": "other"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "other", "image": "other:1"}]}}
    spec = {"replicas": 0, "selector": {"matchLabels": labels}, "template": template}
    run.client.create(SETS, _object("apps/v1", "StatefulSet", "other", "default", spec))


def rewrite_spec(run: DrillRunner, times: int) -> None:
    """Change a field back and forth, as two clients do that both manage it."""
    for number in range(times):
        run.patch_workload({"spec": {"revisionHistoryLimit": 3 + number % 2}})
        run.world.run_for(30 * SECOND)


def delete_service(run: DrillRunner) -> None:
    name = run.workload_object()["spec"].get("serviceName")
    if not name or run.world.reader.get("services", run.workload.namespace, name) is None:
        raise NotApplicableError("it has no Service")
    run.client.delete("services", run.workload.namespace, name)


def forbid_evictions(run: DrillRunner) -> None:
    namespace = run.workload.namespace
    for old in budgets_selecting(run.world.reader.list(BUDGETS, namespace), _last_pod(run)["metadata"].get("labels")):
        run.client.delete(BUDGETS, namespace, old["metadata"]["name"])
    spec = {"maxUnavailable": 0, "selector": run.workload_object()["spec"]["selector"]}
    run.client.create(BUDGETS, _object("policy/v1", "PodDisruptionBudget", run.workload.name, namespace, spec))


def exhaust_quota(run: DrillRunner) -> None:
    """Allow the namespace as many pods as it has."""
    namespace = run.workload.namespace
    spec = {"hard": {"pods": str(len(list(run.world.reader.list("pods", namespace))))}}
    run.client.create("resourcequotas", _object("v1", "ResourceQuota", "drill", namespace, spec))
    run.world.run_for(SECOND)


# -- its members


def crash_loop(run: DrillRunner, of: Any) -> None:
    """The containers of these members run out of memory soon after each start."""
    pods = run.member_pods()
    for name in run.select(of):
        meta = pods[name]["metadata"]
        inject(run, "pod-crashing", pod=meta["name"], namespace=meta["namespace"], exit_code=137)


def brief_outages(run: DrillRunner, times: int, pause: str) -> None:
    """All members stall again and again, each time until they have been unready for one scrape."""
    for _ in range(times):
        start = run.world.now
        steps.hang(run, "all")
        run.wait(lambda: not run.workload_object()["status"].get("readyReplicas"), "2m")
        run.world.run_for(30 * SECOND - (run.world.now - start) % (30 * SECOND) + SECOND)
        steps.go_on(run)
        run.world.run_for(29 * SECOND)
        steps.sleep(run, pause)


def lose_claims_volume(run: DrillRunner) -> None:
    inject(run, "volume-lost", claim=_last_claim(run), namespace=run.workload.namespace)


def fail_attachment(run: DrillRunner) -> None:
    """The last member moves to another node, to which its volume cannot be attached."""
    pod = _last_pod(run)
    run.annotate(CLAIMS, _last_claim(run), FAULT, "AttachFailed", run.workload.namespace)
    run.client.patch("nodes", "", pod["spec"]["nodeName"], {"spec": {"unschedulable": True}})
    run.client.delete("pods", run.workload.namespace, pod["metadata"]["name"])


def fail_reclaim(run: DrillRunner) -> None:
    """Release a volume that was made by hand, which no provisioner can delete."""
    both = {"accessModes": ["ReadWriteOnce"], "storageClassName": "by-hand"}
    volume = {
        "capacity": {"storage": "1Gi"},
        "persistentVolumeReclaimPolicy": "Delete",
        "nfs": {"server": "nfs", "path": "/"},
    }
    claim = {"volumeName": "by-hand", "resources": {"requests": {"storage": "1Gi"}}}
    run.client.create("persistentvolumes", _object("v1", "PersistentVolume", "by-hand", "", both | volume))
    run.client.create(CLAIMS, _object("v1", "PersistentVolumeClaim", "by-hand", run.workload.namespace, both | claim))
    run.world.run_for(20 * SECOND)
    run.client.delete(CLAIMS, run.workload.namespace, "by-hand")


def _last_pod(run: DrillRunner) -> Obj:
    pods = run.application.pods(run.workload)
    return pods[max(pods)]


def _last_claim(run: DrillRunner) -> str:
    if (name := next(iter(claims_of(_last_pod(run))), None)) is None:
        raise NotApplicableError("it has no claims")
    return name


# -- the Deployment beside it


def deployment_of(run: DrillRunner) -> Obj | None:
    """Return a Deployment of the workload's namespace that has pods and keeps no data."""
    found = run.world.reader.list(DEPLOYMENTS, run.workload.namespace)
    plain = (d for d in found if REHEARSED not in (d["metadata"].get("annotations") or {}))
    return next((d for d in plain if (d.get("status") or {}).get("availableReplicas")), None)


def patch_deployment(run: DrillRunner, spec: Obj) -> None:
    if (deployment := deployment_of(run)) is None:
        raise NotApplicableError("no Deployment is ready in its namespace")
    run.client.patch(DEPLOYMENTS, run.workload.namespace, deployment["metadata"]["name"], {"spec": spec})


def update_deployment(run: DrillRunner, fault: str | None = None) -> None:
    patch_deployment(run, {"template": {"metadata": {"annotations": {"example.com/version": "2", FAULT: fault}}}})


def grow_deployment(run: DrillRunner) -> None:
    deployment = deployment_of(run)
    patch_deployment(run, {"replicas": deployment["spec"]["replicas"] + 1 if deployment else 0})


def _object(version: str, kind: str, name: str, namespace: str, spec: Obj) -> Obj:
    meta = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": version, "kind": kind, "metadata": meta, "spec": spec}


# The drills in which alerts are played: good changes, in which none should fire, and troubles that last until they can.

HEALTHY, ROLLOUT, ONE_UNREADY = "healthy", "rolling-update", "member-unready"


@dataclass(frozen=True, slots=True)
class AlertDrill:
    """One drill.

    is_good        whether it is a change that goes well, or nothing at all
    before         steps before the first scrape
    stops_serving  whether the workload is meant not to serve for a while
    renews_leases  whether the Leases are really renewed, at a write per second; else their series follow the clock
    make_up        changes the series of the world
    """

    name: str
    about: str
    steps: tuple[Step, ...]
    is_good: bool = False
    before: tuple[Step, ...] = ()
    stops_serving: bool = False
    renews_leases: bool = False
    make_up: Callable[[Series], Series] | None = None


def _do(function: Callable[..., None], **arguments: Any) -> Step:
    return Step(function.__name__, function, arguments)


def _sleep(duration: str) -> Step:
    return _do(steps.sleep, duration=duration)


def _of_rehearsal(name: str, *, is_good: bool = False) -> AlertDrill:
    drill = drill_named(name)
    assert drill is not None
    return AlertDrill(name, drill.about, (*drill.steps, _sleep("15m" if is_good else "5m")), is_good)


def _good(name: str, about: str, *own: Step, **options: Any) -> AlertDrill:
    return AlertDrill(name, about, (*own, _sleep("15m")), is_good=True, **options)


def _trouble(name: str, about: str, *own: Step, lasts: str, **options: Any) -> AlertDrill:
    return AlertDrill(name, f"{about}, for {lasts}.", (*own, _sleep(lasts)), **options)


@lru_cache(maxsize=1)
def alert_drills() -> tuple[AlertDrill, ...]:
    """Return all drills, the good changes first."""
    ready = _do(wait_until_ready, within="30m")
    return (
        _good(HEALTHY, "Nothing happens."),
        _of_rehearsal(ROLLOUT, is_good=True),
        _good(
            "slow-first-start",
            "The set is created, and each member takes three minutes to start.",
            _do(steps.slow_start, takes="3m"),
            _do(create_set),
            ready,
            before=(_do(delete_set),),
            stops_serving=True,
        ),
        _good(
            "growth",
            "The set grows to more than twice its size, and each new member takes a minute more to start.",
            _do(steps.slow_start, takes="1m"),
            _do(resize, times=2, plus=1),
            ready,
        ),
        _good(
            "scale-to-zero",
            "The set is scaled to 0, and back after half an hour.",
            _do(resize, times=0),
            _sleep("30m"),
            _do(resize, times=1),
            ready,
            stops_serving=True,
        ),
        _good(
            "drain",
            "The leader's node is drained, and is back after five minutes.",
            _do(steps.drain, nodes="leader"),
            _sleep("5m"),
            _do(steps.uncordon),
            _do(steps.wait_until_healthy),
        ),
        _good("deployment-update", "The Deployment is updated.", _do(update_deployment)),
        _of_rehearsal("node-crash"),
        _of_rehearsal("zone-loss"),
        _trouble("quorum-loss", "The nodes of two members are without power", _do(steps.crash, nodes=2), lasts="30m"),
        _trouble("full-outage", "All members crash at every start", _do(crash_loop, of="all"), lasts="1h"),
        _trouble(
            "slow-burn",
            "All members stall for a minute, ten times and 105 minutes apart; then all is well",
            _do(brief_outages, times=9, pause="104m"),
            _do(brief_outages, times=1, pause="0s"),
            lasts="10m",
        ),
        _trouble(
            "crash-loop", "One member runs out of memory at every start", _do(crash_loop, of="follower"), lasts="40m"
        ),
        _trouble(ONE_UNREADY, "One member runs, but is not ready", _do(steps.break_), lasts="40m"),
        _trouble(
            "bad-image",
            "An update has an image that cannot be pulled",
            _do(update_to, fault="ImagePullBackOff"),
            lasts="70m",
        ),
        _trouble(
            "blocked-revert",
            "An update never becomes ready, and its pod blocks the revert",
            _do(update_to, fault="NeverReady"),
            _sleep("5m"),
            _do(update_to, fault=None),
            lasts="30m",
        ),
        _trouble("partition-forgotten", "A partition holds back an update", _do(hold_back_update), lasts="26h"),
        _trouble(
            "on-delete-forgotten",
            "An update with the strategy OnDelete reaches no pod",
            _do(patch_spec, updateStrategy={"type": "OnDelete", "rollingUpdate": None}),
            _do(steps.update),
            lasts="26h",
        ),
        _trouble(
            "quota-refusal",
            "The set and the Deployment grow, and a quota refuses their pods",
            _do(exhaust_quota),
            _do(resize, times=1, plus=1),
            _do(grow_deployment),
            lasts="35m",
        ),
        _trouble(
            "spec-rewritten",
            "Two clients change the spec back and forth for half an hour; then it rests",
            _do(rewrite_spec, times=60),
            lasts="5m",
        ),
        _trouble(
            "no-controller",
            "The controller manager has no leader, while the set and the Deployment are updated",
            _do(inject, fault="lease-lost"),
            _sleep("20s"),
            _do(steps.update),
            _do(update_deployment),
            lasts="20m",
            renews_leases=True,
        ),
        _trouble("service-deleted", "The headless Service is missing", _do(delete_service), lasts="20m"),
        _trouble(
            "set-deleted", "The set is missing", _do(create_other_set), _do(delete_set), lasts="45m", stops_serving=True
        ),
        _trouble("tight-budget", "A disruption budget allows no eviction", _do(forbid_evictions), lasts="70m"),
        _trouble("claim-lost", "The PersistentVolume of a claim is missing", _do(lose_claims_volume), lasts="20m"),
        _trouble(
            "claim-pending",
            "The provisioner fails, while a member needs a new volume",
            _do(inject, fault="provisioner-failing"),
            _do(steps.lose_volume, of="follower"),
            lasts="70m",
        ),
        _trouble(
            "volume-not-attached",
            "A member has moved, and its volume cannot be attached",
            _do(fail_attachment),
            lasts="30m",
        ),
        _trouble("volume-failed", "A released volume cannot be deleted", _do(fail_reclaim), lasts="20m"),
        _trouble(
            "deployment-stuck",
            "An update of the Deployment has an image that cannot be pulled",
            _do(update_deployment, fault="ImagePullBackOff"),
            lasts="40m",
        ),
        _trouble(
            "deployment-paused",
            "A paused Deployment holds back an update",
            _do(patch_deployment, spec={"paused": True}),
            _do(update_deployment),
            lasts="26h",
        ),
        _trouble("leader-churn", "etcd elects a leader every two minutes", lasts="30m", make_up=made_up.elect_often),
        _trouble(
            "backup-stops",
            "Velero's daily backups fail, and no VolumeSnapshot is taken",
            lasts="50h",
            make_up=made_up.stop_backups,
        ),
        _trouble(
            "volume-fills", "A volume that is 40 % full gets 6 GiB a day", lasts="26h", make_up=made_up.fill_volume
        ),
        _trouble("exporter-down", "kube-state-metrics does not answer", lasts="30m", make_up=made_up.stop_exporter),
        _trouble(
            "exporter-mislabeled",
            "kube-state-metrics is scraped without honor_labels",
            lasts="30m",
            make_up=made_up.drop_honor_labels,
        ),
    )


# Plays one drill in a copy of the deployed world, and keeps its series and its outages.


@dataclass(frozen=True, slots=True)
class PlayTask:
    """Plain data, as another process may play it.

    deployed, index  the world with its applications, and the one against which the drill runs
    metrics          what to sample
    jobs             exporter -> its job label
    """

    deployed: Deployed
    index: int
    drill: AlertDrill
    metrics: frozenset[str]
    jobs: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class PlayedDrill:
    """A drill against one workload. Times are seconds since its start.

    outage     (start, end) of the longest time in which the workload took no writes, though it should have
    skipped    why the drill does not apply to the workload, or is no good change for it
    """

    drill: AlertDrill
    workload: str
    length: int = 0
    series: Series = field(default_factory=dict)
    outage: tuple[int, int] = (0, 0)
    skipped: str = ""


def with_deployments(deployed: Deployed) -> Deployed:
    """Return the deployed world with a Deployment beside each workload, for the rules about Deployments."""
    world, applications = deployed.load()
    _renew_leases(world, False)
    world.run_for(MINUTE)
    deployment = built_in.objects()[-1]
    for application in applications:
        if deployment_of(DrillRunner(world, application)) is None:
            meta = {**deployment["metadata"], "namespace": application.workload.namespace}
            try:
                world.client().create(DEPLOYMENTS, {**deployment, "metadata": meta})
            except StatusError:
                continue  # the name is taken, or a policy refuses it: the drills that need it say so
            world.run_for(MINUTE)
    return Checkpoint((world, applications))


def play(task: PlayTask) -> PlayedDrill:
    world, applications = task.deployed.load()
    application: SimulatedApplication = applications[task.index]
    drill, title = task.drill, application.spec.title
    run = DrillRunner(world, application)
    pods = list(run.member_pods().values())
    invented = made_up.steady(
        run.workload.namespace,
        [pod["metadata"]["name"] for pod in pods],
        list(dict.fromkeys(claim for pod in pods for claim in claims_of(pod))),
        task.jobs,
    )
    if drill.renews_leases:
        _renew_leases(world, True)
    try:
        run.play(drill.before)
        start = world.now
        sampler = Sampler(world, Scrape(task.metrics - {WORLD_TIME}, task.jobs[JOB]))
        application.measure_from(start)
        _play_steps(run, drill)
    except (NotApplicableError, StepError, FaultError, StatusError) as error:
        return PlayedDrill(drill, title, skipped=str(error))
    outages = () if drill.stops_serving else application.model.report(world.now).outages
    begin, end = max(outages, key=lambda outage: outage[1] - outage[0], default=(start, start))
    if drill.is_good and end - begin > MAX_UNPLANNED_OUTAGE:
        return PlayedDrill(drill, title, skipped=f"it takes no writes for {short_duration(end - begin)}")
    samples = sampler.samples()
    series = {name: _pieces(name, changes, drill) for name, changes in samples.series.items()} | invented
    series[f'{WORLD_TIME}{{job="{task.jobs[JOB]}",instance="{INSTANCE}"}}'] = (Piece(0, 0, 1),)
    series = {name: pieces for name, pieces in series.items() if metric_of(name) in task.metrics}
    return PlayedDrill(
        drill,
        title,
        (samples.scrapes - 1) * SCRAPE,
        drill.make_up(series) if drill.make_up else series,
        ((begin - start) // SECOND, (end - start) // SECOND),
    )


def _play_steps(run: DrillRunner, drill: AlertDrill) -> None:
    """A trouble from which the workload does not recover is still a trouble; a good change must complete."""
    try:
        run.play(drill.steps)
    except StepError:
        if drill.is_good:
            raise
        run.world.run_for(30 * MINUTE)


def _renew_leases(world: World, renews: bool) -> None:
    for name, runner in world.manager.runners.items():
        if name.startswith("lease-of-"):
            (runner.resume if renews else runner.pause)("the Leases follow the clock")
    world.run_for(5 * SECOND)


def _pieces(name: str, changes: tuple[tuple[int, Value], ...], drill: AlertDrill) -> Pieces:
    pieces = tuple(Piece(scrape * SCRAPE, value) for scrape, value in changes)
    if metric_of(name) in FOLLOWS_CLOCK:
        # A Lease that is no longer renewed keeps its time.
        return (Piece(0, 0, 1), *((pieces[1:] or (Piece(1, 0),)) if drill.renews_leases else ()))
    return pieces if pieces[0].start == 0 else (Piece(0, None), *pieces)
