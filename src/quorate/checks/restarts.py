"""Checks of what the restart of one pod costs: its leadership, its data, or an image that the node already has."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from quorate.checks.check import check
from quorate.checks.network.dns_cache import cache_of, wait_for_dns
from quorate.checks.probes import connection_doubt, with_warning
from quorate.checks.rollouts import container_field, restart_caveat
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import Comparison, Trial, drill_runner, last_member, restarts
from quorate.drills import steps
from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.names import full_name
from quorate.kube.objects import name_of
from quorate.model.application import Application
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, edit_container, edit_pod_spec, one_for_each_object
from quorate.model.workload import Workload

Propose = Callable[[Workload, Application], Fix | None]
"""Returns the fix that a workload needs; None if it needs none."""


def _needing(scope: Scope, propose: Propose) -> Iterator[tuple[AuditedWorkload, Application, Fix]]:
    """Yield the workloads that need this fix. An operator decides how its pods start and stop."""
    for workload in (w for w in scope.selected if w.replicas and not w.operator):
        if workload.application is not None and (fix := propose(workload, workload.application)) is not None:
            risk = ". Also, ".join(filter(None, (fix.risk, restart_caveat(workload))))
            yield workload, workload.application, replace(fix, risk=risk)


# switchover-missing

HOOK_SECONDS = 20
"""The hook gives up after this time. A failover takes less than a second, longer if no replica is ready for it."""
GRACE_PERIOD = 30
"""Seconds for the hook and the stop of the server; also what Kubernetes grants by default."""


def add_switchover(workload: Workload, application: Application) -> Fix | None:
    """Return the fix that moves the leadership before a member stops; None unless the catalogue has a hook that fits."""
    container, hook = main_container(workload.obj), application.software.failover.switchover_hook
    has_hook = application.recognised.has_switchover or (container.get("lifecycle") or {}).get("preStop")
    if not application.has_failover or has_hook or not hook.script or application.recognised.found(hook.unless):
        return None
    if workload.kind != "StatefulSet" or all(m.arbiter for m in application.members if m.workload is workload):
        return None
    if connection_doubt(workload, application, only_settings=True):
        return None
    pre_stop = {"exec": {"command": ["timeout", str(HOOK_SECONDS), "sh", "-c", hook.script]}}
    edits = [edit_container(workload.obj, container["name"], {"lifecycle": {"preStop": pre_stop}})]
    if (workload.pod_spec.get("terminationGracePeriodSeconds") or GRACE_PERIOD) < GRACE_PERIOD:
        edits.append(edit_pod_spec(workload.obj, {"terminationGracePeriodSeconds": GRACE_PERIOD}))
    risk = with_warning("the hook delays each stop by some seconds", "hook", bool(hook.tried))
    return Fix(f"add a preStop switchover to {application.name}", one_for_each_object(edits), risk, written="if named")


def _add_switchover_and_wait(workload: Workload, application: Application) -> Fix | None:
    """The hook speeds an update up. Without the wait it switches over to a member that the others do not reach yet."""
    hook, wait = add_switchover(workload, application), wait_for_dns(workload, application, cache_of(application))
    if hook is None or wait is None:
        return hook
    return replace(hook, title=f"{hook.title}, and {wait.title}", steps=one_for_each_object((*hook.edits, *wait.edits)))


@check(
    "switchover-missing",
    "No switchover before the primary stops",
    severity="warning",
    reads="the software and the preStop hooks",
    proof="simulates the drills pod-delete and rolling-update, with and without the hook",
    fix="add a preStop hook that stops writes and switches over to a replica",
    not_reported="software that switches over by itself, or for which no hook is known; any existing preStop hook; operators",
    reference="concepts/containers/container-lifecycle-hooks/",
)
def switchover_missing(scope: Scope) -> Iterator[Finding]:
    """The replicas notice a planned stop of the primary no sooner than a crash. So every update and every drain stops
    writes until the failover, and can lose the newest ones.
    """
    drills = (("pod-delete", "deleting the primary's pod"), ("rolling-update", "a rolling update"))
    for workload, application, fix in _needing(scope, _add_switchover_and_wait):
        yield workload.finding(
            container_field(main_container(workload.obj), "lifecycle.preStop"),
            "there is no switchover to a replica before the primary stops",
            f"{application.software.name} detects a planned stop no sooner than a crash",
            simulation=Comparison(drills),
            fix=fix,
        )


# empty-primary

LIKE_THE_SERVER = ("image", "imagePullPolicy", "env", "envFrom", "resources", "securityContext", "volumeMounts")
"""An init container with these fields of the server has its tools and passwords, and passes the same admission rules."""


def add_guard(workload: Workload, application: Application) -> Fix | None:
    """Return the fix that keeps an empty primary from leading again; None unless the catalogue has a script that fits."""
    recognised, main, service = application.recognised, main_container(workload.obj), workload.governing_service
    guard, mounts = recognised.software.failover.guard, main.get("volumeMounts") or ()
    data = next((mount for mount in mounts if mount.get("name") in workload.claim_templates), None)
    if not guard.script or recognised.has_guard or recognised.found(guard.unless):
        return None
    if data is None or service is None or workload.replicas < 2 or not application.has_data_in(workload):
        return None
    if connection_doubt(workload, application, only_settings=True):
        return None
    hosts = [f"{workload.pod_name(ordinal)}.{name_of(service)}" for ordinal in workload.ordinals]
    waiting = {
        "name": "wait-for-failover",
        **{key: main[key] for key in LIKE_THE_SERVER if key in main},
        "command": ["sh", "-c", guard.script, "-", data["mountPath"], *hosts],
    }
    first = workload.pod_spec.get("initContainers") or ()
    change = edit_pod_spec(workload.obj, {"initContainers": [*first, waiting]})
    risk = with_warning("the script names the members: change it when you scale", "script", bool(guard.tried))
    return Fix(f"let an empty member of {workload.name} wait for the failover", (change,), risk, written="if named")


@check(
    "empty-primary",
    "An empty primary wipes its replicas",
    severity="warning",
    reads="the software, its start scripts and its init containers",
    proof="simulates the drill volume-loss, with and without an init container that waits for the failover",
    fix="add an init container that lets a member without data start only when another one is the primary",
    not_reported="software whose replicas refuse an empty primary; caches; members without a PVC; operators",
)
def empty_primary(scope: Scope) -> Iterator[Finding]:
    """A primary that has lost its volume can be back, empty, before the failover. It leads again, and its replicas
    replace their data with a copy of nothing.
    """
    for workload, application, fix in _needing(scope, add_guard):
        yield workload.finding(
            "spec.template.spec.initContainers",
            "a primary that returns with an empty volume leads again, and the replicas copy it",
            f"nothing makes an empty member of {application.software.name} wait for the failover",
            simulation=Comparison((("volume-loss", "losing the primary's volume"),)),
            fix=fix,
        )


# hostname-changes

MAX_HOST_NAME = 63


def fix_host_name(workload: Workload, application: Application) -> Fix | None:
    """Return the fix that gives the pod of a Deployment a hostname that stays; None if its data does not depend on that."""
    if not application.loses_host_name:
        return None
    change = edit_pod_spec(workload.obj, {"hostname": application.name[:MAX_HOST_NAME].replace(".", "-").rstrip("-")})
    risk = "the pod starts empty once more: export its data first"
    return Fix(f"set a fixed hostname for {application.name}", (change,), risk, written="if named")


@check(
    "hostname-changes",
    "The data directory is named after a hostname that changes",
    severity="error",
    reads="Deployments with a PVC: their software, hostname and node name",
    proof="simulates the drill pod-delete",
    fix="set hostname in the pod template, or use a StatefulSet",
    not_reported="StatefulSets; a fixed hostname or node name; software that does not name its data after the host",
    reference="concepts/services-networking/dns-pod-service/#pod-hostname-and-subdomain-field",
)
def hostname_changes(scope: Scope) -> Iterator[Finding]:
    """The software keeps its data in a directory with the name of the host. Each pod of a Deployment has another
    hostname, so it starts empty although the old data is still on the PVC.
    """
    for workload, application, fix in _needing(scope, fix_host_name):
        yield workload.finding(
            "spec.template.spec.hostname",
            "each new pod has another hostname, and starts empty",
            f"{application.software.name} names its data directory after the hostname",
            simulation=Comparison((("pod-delete", "deleting the pod"),)),
            fix=fix,
        )


# image-always-pulled


def use_present_images(workload: Workload, application: Application) -> Fix | None:
    """Return the fix that uses the images that nodes have. For "latest", which is not always the same image, Always is right."""
    edits = [
        edit_container(workload.obj, c["name"], {"imagePullPolicy": "IfNotPresent"})
        for c in workload.pod_spec["containers"]
        if c.get("imagePullPolicy") == "Always" and c.get("image") and not full_name(c["image"]).endswith(":latest")
    ]
    risk = "a tag that is pushed again no longer reaches the nodes that have it"
    return Fix("use imagePullPolicy IfNotPresent", one_for_each_object(edits), risk) if edits else None


@check(
    "image-always-pulled",
    "A restart needs the registry",
    severity="note",
    reads="imagePullPolicy and the tags of images",
    proof="simulates a killed container while the registry is down",
    fix="set imagePullPolicy: IfNotPresent, and pin the image by its version or digest",
    not_reported="the tag latest; pods without data; operators",
    reference="concepts/containers/images/#image-pull-policy",
)
def image_always_pulled(scope: Scope) -> Iterator[Finding]:
    """With imagePullPolicy: Always no container starts while the registry is unreachable, although its node has the image."""
    for workload, _, fix in _needing(scope, use_present_images):
        if workload.keeps_data:
            yield workload.finding(
                "spec.template.spec.containers",
                "no container restarts while the registry is unreachable",
                "imagePullPolicy is Always",
                simulation=_simulate_registry_outage,
                fix=fix,
            )


def _simulate_registry_outage(trial: Trial) -> Simulated:
    before, after = (_restarts_offline(trial, objects) for objects in (trial.objects, trial.fixed))
    if before:
        return refuted("a killed container restarts without the registry", "registry-down")
    text = "a killed container stays down while the registry is down"
    return Simulated(text, "registry-down", "stays down", "restarts" if after else "stays down", fix_helps=after)


def _restarts_offline(trial: Trial, objects: Sequence[Obj]) -> bool:
    run = drill_runner(trial, objects)
    steps.registry_down(run)
    steps.kill(run, "all")
    run.world.run_for(2 * MINUTE)
    return restarts(run, last_member(run)) > 0
