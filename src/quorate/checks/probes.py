"""Checks of probes and of the termination grace period."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from quorate.checks.check import check
from quorate.checks.listeners import listener_doubt
from quorate.checks.misconfigurations import PUBLISH, is_headless
from quorate.checks.network.names import discovery_in_use, member_name_in_use
from quorate.checks.resources import PODS
from quorate.checks.rollouts import container_field, restart_caveat
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import Comparison, Simulation, Trial, drill_runner, last_member, restarts
from quorate.drills import steps
from quorate.drills.member_sets import main_container
from quorate.drills.members import BAD, revision_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.objects import annotations_of, field_at, name_of, uid_of, without
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.pod import (
    HANDLERS,
    condition,
    container_statuses,
    earliest_kill,
    grace_period,
    handler_of,
    is_ready,
    period_of,
)
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import duration_text, parse_duration
from quorate.model.application import Application, who_must_serve
from quorate.model.events import deleted_at, instant, transition_at
from quorate.model.finding import Finding, Observed, Severity, Simulated, Unknown, refuted
from quorate.model.fix import Edit, Fix, Patch, apply_actions, edit, edit_container, edit_pod_spec
from quorate.model.pod_state import exit_of
from quorate.model.wording import join_words, plural, short_duration
from quorate.model.workload import SETTINGS, Workload, is_rehearsed, title_of
from quorate.simulator.nodes.simulated import lifecycle
from quorate.software.configuration import configuration_of, has_pattern, image_name
from quorate.software.entry import Listener, ProbeScope, Readiness, catalogue
from quorate.software.servers import by_name, watcher_names

# A readiness probe for a server that has none.

WATCHER = lazy_regex(r"exporter|metrics|fluent|filebeat|promtail|reloader")
"""Matches the name or image of a sidecar that responds even when the server is down."""


def probed_containers(workload: Obj) -> list[Obj]:
    """Return the containers whose readiness probe may reflect the state of the server."""
    main = main_container(workload)
    containers = (c for c in workload["spec"]["template"]["spec"]["containers"] if c.get("readinessProbe"))
    return [c for c in containers if c is main or not _probes_only_itself(c, main)]


def _probes_only_itself(sidecar: Obj, main: Obj) -> bool:
    """An exec probe may query the server, and so does a request to a port that is not the sidecar's."""
    probe = sidecar["readinessProbe"]
    request = probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc")
    if not request or not WATCHER.search(f"{sidecar['name']} {image_name(sidecar)}"):
        return False
    own, of_server = (
        {p.get(key) for p in c.get("ports") or () for key in ("name", "containerPort")} for c in (sidecar, main)
    )
    return request.get("port") in own if own else request.get("port") not in of_server


def add_readiness_probe(workload: Workload, application: Application) -> Patch | None:
    """Return the edit that gives the server a readiness probe; None if only the user knows its health check."""
    main = main_container(workload.obj)
    known = _known_probe(workload, application)
    health_check = known.probe if known else _open_port(main) or _service_port(workload)
    if health_check is None:
        return None
    probe = {**health_check, "periodSeconds": health_check.get("periodSeconds", 5)}
    return edit_container(workload.obj, main["name"], {"readinessProbe": probe})


def services_to_publish(workload: Workload, application: Application) -> list[Obj]:
    """Return the headless Services that need publishNotReadyAddresses once the members have a readiness probe.

    A new member is not ready until the others have reached it. Their list of names may be in their data, so the manifests
    need not show it. Clients lose nothing: without a probe these Services have published every running pod.
    """
    if application.is_single or not application.is_known or application.software.leadership == "separate":
        return []
    return [service for service in workload.services if _hides_unready_pods(service)]


def probe_hazard(workload: Workload, application: Application) -> str | None:
    """Return how the probe of `add_readiness_probe` could keep members from starting; None if it can be written."""
    if doubt := connection_doubt(workload, application):
        return doubt
    if application.is_single:
        return None
    software = application.software
    known = _known_probe(workload, application)
    needs_peers = known is not None and known.after_join and workload.needs_peers_for("joined")
    needs_bootstrap = any(step.after == "full stop" for step in software.members.manual_steps)
    if workload.ordered and (needs_peers or needs_bootstrap):
        return f"after a full restart {software.name} may wait for its peers, but OrderedReady creates them only when the first pod is ready: test that first"
    service = workload.obj["spec"].get("serviceName")
    if service and workload.governing_service is None and (needs_peers or _needs_membership(workload, application)):
        return f"Service {service} was not read: without publishNotReadyAddresses on it, a new member gets no DNS name and never joins"
    return None


def connection_doubt(workload: Workload, application: Application, *, only_settings: bool = False) -> str | None:
    """Return why the usual probe, or a script that connects like it, may not reach the server; else None.

    `only_settings` is for scripts that do no harm at a wrong port, so that a mere hint at one does not withhold them.
    """
    known = _known_probe(workload, application)
    listener = known and _listener_of(known)
    if not known or not listener or _port_of(known) not in (None, listener.port):
        return None
    doubt = listener_doubt(workload, listener, only_settings=only_settings)
    return doubt and f"the usual probe ({_described(known)}) expects port {listener.port} without TLS, but {doubt}"


def _listener_of(readiness: Readiness) -> Listener | None:
    """The probe of a watcher is in no entry: its image is the watcher's name."""
    entry = next((entry for entry in catalogue().values() if readiness in entry.health.readiness), None)
    return (entry or by_name()[readiness.image]).health.listener


def _described(readiness: Readiness) -> str:
    if command := field_at(readiness.probe, "exec").get("command"):
        return " ".join(command).removeprefix("sh -c ")
    path = field_at(readiness.probe, "httpGet").get("path")
    return f"httpGet {path}" if path else "tcpSocket"


def first_start_note(workload: Workload, application: Application) -> str | None:
    """Return what the probe of `add_readiness_probe` changes for a new installation; None if nothing."""
    if application.is_single or not workload.ordered or not _needs_membership(workload, application):
        return None
    return "Under OrderedReady, initialize a new group with its first pod alone, and add each further pod as it starts"


def _needs_membership(workload: Workload, application: Application) -> bool:
    """Whether the probe of `add_readiness_probe` passes only with the help of other members."""
    change = add_readiness_probe(workload, application)
    return change is not None and workload.needs_peers_for(Workload(change.new).probe_scope)


def _hides_unready_pods(service: Obj) -> bool:
    return is_headless(service) and not service["spec"].get("publishNotReadyAddresses")


def is_probe_tried(workload: Workload, application: Application) -> bool:
    """Whether the probe of `add_readiness_probe` has run in drills on a real cluster."""
    known = _known_probe(workload, application)
    return known is not None and bool(known.tried)


def with_warning(text: str, what: str, is_tried: bool = False) -> str:
    """Return the text of a fix, which must say so if its probe, hook or script is not proven with the real software."""
    return (
        text if is_tried else f"{text}. This {what} has not been tried in all drills on a real cluster: test it first"
    )


def _service_port(workload: Workload) -> Obj | None:
    """A TCP probe of the target port of one of its Services."""
    port = next((port for service in workload.services for port in _tcp_ports(service["spec"])), None)
    return port and {"tcpSocket": {"port": port.get("targetPort") or port["port"]}}


def _tcp_ports(spec: Obj) -> list[Obj]:
    """Return the ports of a container or a Service to which a probe can connect."""
    return [port for port in spec.get("ports") or () if port.get("protocol") in (None, "TCP")]


def _known_probe(workload: Workload, application: Application) -> Readiness | None:
    """The health check of the server, if the catalogue has one that fits."""
    container = main_container(workload.obj)
    image, ports = container.get("image", "").lower(), container.get("ports") or ()
    # A watcher may run on the image of the server that it watches.
    names = " ".join((image, container.get("name", ""), *workload.own.software.server.names))
    for watcher in (name for name in watcher_names() if name in names):
        port = ports[0]["containerPort"] if ports else by_name()[watcher].server.port
        return Readiness(image=watcher, probe={"tcpSocket": {"port": port}})
    declared = [port.get(key) for port in ports for key in ("name", "containerPort")]
    fitting = [
        (named.start(), one)
        for one in _known_probes()
        if (named := re.search(one.image, image, re.IGNORECASE))
        and (_port_of(one) in declared or not (isinstance(_port_of(one), str) or (one.if_declared and ports)))
        and not ((one.needs_group and workload.ordered) or application.recognised.found(one.unless))
    ]
    # In kafka/zookeeper the last name is the server's.
    return max(fitting, key=lambda found: found[0])[1] if fitting else None


def _known_probes() -> list[Readiness]:
    return [one for entry in catalogue().values() for one in entry.health.readiness]


def _open_port(container: Obj) -> Obj | None:
    """A TCP probe of its client port, or of its first one."""
    if not (ports := _tcp_ports(container)):
        return None
    for_clients = [_port_of(one) for one in _known_probes() if one.if_declared]
    port = next((p for p in ports if p["containerPort"] in for_clients), ports[0])
    return {"tcpSocket": {"port": port.get("name") or port["containerPort"]}}


def _port_of(readiness: Readiness) -> object:
    """Return the number or name of the port that its probe checks; None for a command."""
    return next((request.get("port") for request in readiness.probe.values() if isinstance(request, dict)), None)


# How long a container takes to start, as declared or observed, and whether its probes allow for that.

READY_AFTER = "sim.quorate.dev/ready-after"
"""Not start-after: that time passes before the container starts, when no probe runs yet."""
KILLING_PROBES = ("startupProbe", "livenessProbe")
ONLY_THE_PROCESS = r"\b(?:pgrep|pidof|kill -0|ps )|^(?:/bin/)?true$"
"""Commands that succeed as soon as the process starts."""


@dataclass(frozen=True, slots=True)
class SlowStart:
    """A start that takes longer than a probe waits.

    source       how that is known, as a line of evidence
    is_certain   whether the probe is known to fail meanwhile
    was_seen     whether the probe has killed a container; then `takes` is only the least
    is_recovery  whether it is the start after a crash, for which `takes` is assumed
    """

    takes: Duration
    source: str
    is_certain: bool = True
    was_seen: bool = False
    is_recovery: bool = False


USUAL_START = 10 * SECOND
"""What rehearsals assume for software whose start was not measured."""
LONG_RECOVERY = 5 * MINUTE
"""What the drill slow-start assumes for a crash recovery."""
STARTUP_PERIOD, MIN_STARTUP = 10, 10 * MINUTE
"""Of a proposed startup probe: its periodSeconds, and the shortest time that it allows."""


def add_startup_probe(workload: Obj, container: Obj, allowed: Duration = MIN_STARTUP) -> Patch:
    """Return the edit that keeps probes from killing the container for this long. The startup probe copies the liveness
    probe.
    """
    probe = container.get("startupProbe")
    if not probe:
        handler = {k: v for k, v in container["livenessProbe"].items() if k in (*HANDLERS, "timeoutSeconds")}
        probe = {**handler, "periodSeconds": STARTUP_PERIOD}
    return edit_container(
        workload, container["name"], {"startupProbe": {**probe, "failureThreshold": allowed // period_of(probe)}}
    )


def first_killing_probe(container: Obj) -> str:
    """Return the field of the probe that may kill a container that starts; "" if it has none."""
    return next((field for field in KILLING_PROBES if container.get(field)), "")


def allows_less_than(container: Obj, start: Duration) -> bool:
    """Whether its probes are set to wait less than this for a start."""
    field = first_killing_probe(container)
    return bool(field) and earliest_kill(container[field]) + period_of(container[field]) < start


def declared_duration(workload: AuditedWorkload, annotation: str) -> Duration:
    """Return the value of an annotation of the pod template; 0 if it is absent or invalid, as simulated kubelets take it."""
    annotations = annotations_of(workload.spec["template"])
    with suppress(ValueError):
        return parse_duration(str(annotations.get(annotation) or ""))
    return 0


def slow_start(workload: AuditedWorkload, container: Obj) -> SlowStart | None:
    """Return the best evidence that the container is killed before it has started; None if there is none."""
    field = first_killing_probe(container)
    if not field:
        return None
    seen = next(_kills(workload, container, field), None)
    takes, source = _declared_start(workload)
    if seen is not None or takes <= earliest_kill(container[field]):
        return seen
    if re.search(ONLY_THE_PROCESS, " ".join((container[field].get("exec") or {}).get("command") or ())):
        return None
    if any(_has_survived(pod, container, field) for pod in workload.pods):
        return SlowStart(takes, source, is_certain=False)
    return SlowStart(takes, source, field == "startupProbe" or _waits_for_readiness(container))


def kills_recovery(workload: Workload, application: Application, container: Obj) -> bool:
    """Whether a probe of the container is known to fail during a crash recovery, and does not wait for a long one."""
    if not application.holds_data or not allows_less_than(container, LONG_RECOVERY):
        return False
    probe = _as_readiness(workload, container, first_killing_probe(container))
    return has_pattern(probe or "", application.software.health.fails_in_recovery)


def _crash_recovery(workload: AuditedWorkload, container: Obj) -> SlowStart | None:
    """Return the start after a crash, if a probe kills it. With a startup probe the user has chosen a time."""
    application, field = workload.application, first_killing_probe(container)
    if application is None or not workload.keeps_data or not kills_recovery(workload, application, container):
        return None
    source = f"the {field} fails while {application.software.name} recovers from a crash, which can take many minutes"
    return SlowStart(LONG_RECOVERY, source, is_certain=field == "livenessProbe", is_recovery=True)


def _as_readiness(workload: Workload, container: Obj, field: str) -> str | None:
    """Return a probe as text, with the scripts that it calls."""
    template = {"spec": {**workload.pod_spec, "containers": [{**container, "readinessProbe": container[field]}]}}
    return configuration_of({**workload.obj, "spec": {"template": template}}, workload.configuration).probe


def _declared_start(workload: AuditedWorkload) -> tuple[Duration, str]:
    """The start that rehearsals assume for any software is no evidence."""
    annotated = declared_duration(workload, READY_AFTER)
    own = workload.application.start if workload.application is not None else 0
    if own > max(annotated, USUAL_START):
        return own, f"startup takes {short_duration(own)}, according to the setting start in {SETTINGS}"
    return annotated, f"startup takes {short_duration(annotated)}, according to {READY_AFTER}"


def _waits_for_readiness(container: Obj) -> bool:
    """Whether the liveness probe cannot pass before the readiness probe does."""
    liveness, readiness = handler_of(container["livenessProbe"]), handler_of(container.get("readinessProbe") or {})
    port = (liveness.get("httpGet") or liveness.get("grpc") or {}).get("port")
    return liveness == readiness or readiness == {"tcpSocket": {"port": port}}


def _has_survived(pod: Obj, container: Obj, field: str) -> bool:
    return is_ready(pod) and _has_same_probe(pod, container, field)


def _has_same_probe(pod: Obj, container: Obj, field: str) -> bool:
    return any(c["name"] == container["name"] and c.get(field) == container[field] for c in pod["spec"]["containers"])


def _kills(workload: AuditedWorkload, container: Obj, field: str) -> Iterator[SlowStart]:
    """Yield the last runs that the probe killed at its earliest chance. A probe that no pod passes is not a timing
    problem.
    """
    probe, kind = container[field], field.removesuffix("Probe")
    if not any(_has_survived(pod, container, field) for pod in workload.pods):
        return
    least, latest = earliest_kill(probe), earliest_kill(probe) + 2 * period_of(probe)
    for pod in (p for p in workload.pods if _has_same_probe(p, container, field)):
        statuses = container_statuses(pod)
        last = next(
            ((s.get("lastState") or {}).get("terminated") for s in statuses if s["name"] == container["name"]), None
        )
        ended = exit_of(last)
        if ended is None or ended.duration is None or ended.reason == "OOMKilled":
            continue
        events = workload.scope.evidence.events_of(pod, "Killing")
        is_stated = any(f"{container['name']} failed {kind} probe" in e.message for e in events)
        if (is_stated or ended.code in (137, 143)) and least <= ended.duration <= latest + grace_period(pod):
            source = f"{name_of(pod)} was killed {short_duration(ended.duration)} after it started, with exit code {ended.code}"
            yield SlowStart(latest, f"{source}{f', by its {kind} probe' if is_stated else ''}", was_seen=True)


# readiness-probe-missing

UPDATES = (("rolling-update", "a rolling update"), ("bad-update", "a rollout of a broken version"))
ANY_PROBE = {"tcpSocket": {"port": 1}, "periodSeconds": 5}
"""Simulated in place of a probe that only the user can write."""


@check(
    "readiness-probe-missing",
    "No readiness probe",
    severity="error",
    reads="the probes and readiness gates of the pod template; the probe of an exporter or log shipper does not count",
    proof="simulates the drills rolling-update and bad-update; if both fail anyway, counts the pods that a bad "
    "rollout breaks",
    fix="add a readiness probe that checks the pod itself, not the quorum; also publishNotReadyAddresses, if pod DNS "
    "names are in use",
    not_reported="a single replica; a startup probe or a readiness gate; pods without ports or data",
    reference="tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
)
def readiness_probe_missing(scope: Scope) -> Iterator[Finding]:
    """Without a readiness probe a pod counts as ready as soon as it runs. A rolling update then stops the next pod
    before this one is available, and does not stop at a broken version.
    """
    for first in scope.applications:
        application, lacking = first.application, [w for w in first.peers if _is_ready_at_once(w)]
        if application is None or application.is_single or not lacking:
            continue
        proposed = [add_readiness_probe(w, application) for w in lacking]
        if not any(proposed) and not application.holds_data:
            continue
        workload, container = lacking[0], main_container(lacking[0].obj)
        names = join_words(w.name for w in lacking)
        is_doubtful = any(connection_doubt(w, application) for w in lacking)
        changes = tuple(filter(None, proposed)) if all(proposed) and not is_doubtful else ()
        any_probes = tuple(
            edit_container(w.obj, main_container(w.obj)["name"], {"readinessProbe": ANY_PROBE}) for w in lacking
        )
        # Unknown software may well serve with the few members that an ordinary update leaves.
        drills = UPDATES if application.is_known else UPDATES[::-1]
        # The probe of a sidecar passes whatever the server does, but a rehearsal would mistake it for the server's.
        sidecars = [(w.obj, c["name"]) for w in lacking for c in w.pod_spec["containers"] if c.get("readinessProbe")]
        setup = tuple(edit_container(obj, name, {"readinessProbe": None}) for obj, name in sidecars)
        fact = f"no container of {names} has a readiness probe"
        message = "there is no readiness probe, so a rolling update does not wait for each pod"
        if sidecars:
            fact = f"container {container['name']} of {names} has no readiness probe"
            message = f"only the sidecar {sidecars[0][1]} has a readiness probe, so a rolling update does not wait for the server"
        yield workload.finding(
            container_field(container, "readinessProbe"),
            message,
            f"{fact}; {who_must_serve(application)}",
            simulation=partial(_simulate_updates, Comparison(drills), setup, () if changes else any_probes),
            fix=_readiness_fix(lacking, changes),
            severity="error" if application.holds_data else "warning",
        )


def _readiness_fix(lacking: Sequence[AuditedWorkload], probes: tuple[Edit, ...]) -> Fix:
    """With a probe, a starting pod has no DNS record, and under OrderedReady it blocks the next pod."""
    first, names = lacking[0], join_words(w.name for w in lacking)
    assert first.application is not None
    services = {name_of(s): s for w in lacking for s in services_to_publish(w, first.application)}
    services |= {name_of(s): s for w in lacking if (s := _service_that_would_hide(w)) is not None}
    published = tuple(edit(s, PUBLISH) for s in services.values())
    title = f"add a readiness probe to {names} that checks the pod itself, not its peers"
    title += f", and set publishNotReadyAddresses on Service {join_words(services)}" if services else ""
    is_tried = not probes or all(is_probe_tried(w, first.application) for w in lacking)
    fix = Fix(title, probes and probes + published, risk=with_warning(restart_caveat(first), "probe", is_tried))
    for workload in lacking:
        if doubt := connection_doubt(workload, first.application):
            return Fix(title, risk=f"{doubt}: adapt it, or no pod becomes ready. Also, {restart_caveat(first)}")
        if hazard := probe_hazard(workload, first.application):
            return replace(fix, risk=f"{hazard}. Also, {fix.risk}", written="never")
    if note := first_start_note(first, first.application):
        return replace(fix, risk=f"{fix.risk}. {note}")
    return fix


def _service_that_would_hide(workload: AuditedWorkload) -> Obj | None:
    """Return its headless Service if the names of members are in use, and it gives names only to those that are ready."""
    service = workload.governing_service
    if service is None or not _hides_unready_pods(service):
        return None
    name = name_of(service)
    return service if member_name_in_use(workload, name) or discovery_in_use(workload, name) else None


def _is_ready_at_once(workload: AuditedWorkload) -> bool:
    has_probe = probed_containers(workload.obj)
    return not (
        has_probe or main_container(workload.obj).get("startupProbe") or workload.pod_spec.get("readinessGates")
    )


def _simulate_updates(
    updates: Comparison, setup: tuple[Edit, ...], any_probes: tuple[Edit, ...], trial: Trial
) -> Simulated:
    """Where each member has data of its own, a bad update fails either way. Then it counts how many members it breaks."""
    trial = replace(trial, objects=apply_actions(trial.objects, setup), changes=trial.changes or any_probes)
    proof = updates(trial)
    if proof.is_harmless:
        before, after = (trial.measure(_broken_members, int, objects) for objects in (trial.objects, trial.fixed))
        if before > after:
            text = f"a rollout of a broken version replaces {before} pods instead of {after}"
            proof = Simulated(
                text, "bad-update", f"{before} broken", f"{after} broken", fix_helps=True, at_most="warning"
            )
    return replace(proof, fix_helps=False) if any_probes else proof


def _broken_members(trial: Trial) -> int:
    run = drill_runner(trial, trial.objects)
    run.patch_revision(BAD)
    run.world.run_for(10 * MINUTE)
    return sum(revision_of(pod) == BAD for pod in run.member_pods().values())


# liveness-probe-wrong

LIVE_ANNOTATION = "sim.quorate.dev/live"


@check(
    "liveness-probe-wrong",
    "Liveness probe kills pods that would recover",
    severity="warning",
    reads=f"the probes; a declared startup time ({READY_AFTER}, the setting start) or a start that was killed; the "
    "software's health checks, and which of them fail during crash recovery",
    proof="simulates a restart with that slow start or with a recovery of 5m, or a loss of quorum",
    fix="add a startup probe that covers the slowest start; remove a liveness probe that checks the quorum",
    not_reported="no liveness probe; no sign of a slow start, unless the probe fails during recovery and allows less than 5m; a probe that only checks for the process",
    reference="tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
)
def liveness_probe_wrong(scope: Scope) -> Iterator[Finding]:
    """A probe kills pods that would recover. Either it fails before a slow start has finished, or it checks the quorum,
    so the healthy members restart when quorum is lost.
    """
    for workload in (w for w in scope.selected if w.application is not None):
        container = main_container(workload.obj)
        if _liveness_checks(workload, container) in ("group", "leader"):
            yield _checks_quorum(workload, container)
        elif start := slow_start(workload, container) or _crash_recovery(workload, container):
            yield _fails_too_early(workload, container, start)
        elif first_killing_probe(container) and not scope.was_read(PODS):
            yield scope.unread(PODS)


# -- a slow start


def _fails_too_early(workload: AuditedWorkload, container: Obj, start: SlowStart) -> Finding:
    field = first_killing_probe(container)
    probe, kind = container[field], field.removesuffix("Probe")
    allowed_time = duration_text(earliest_kill(probe))
    allowed = max(MIN_STARTUP, 3 * start.takes)
    change = add_startup_probe(workload.obj, container, allowed)
    victim = "a crash recovery" if start.is_recovery else "a starting container"
    doubt = (
        () if start.is_certain or start.is_recovery else ("it is unknown whether the probe passes during such a start",)
    )
    return workload.finding(
        container_field(container, field),
        f"its {kind} probe {'killed' if start.was_seen else 'can kill'} {victim} after {allowed_time}",
        start.source,
        f"the {kind} probe of container {container['name']} can kill it {allowed_time} after it starts",
        *doubt,
        simulation=partial(_simulate_slow_start, container["name"], start.takes),
        fix=Fix(
            f"add a startup probe to container {container['name']} that allows {short_duration(allowed)}",
            (change,),
            risk=with_warning(restart_caveat(workload), "probe"),
        ),
        severity="warning" if start.is_certain else "note",
    )


def _simulate_slow_start(container: str, takes: Duration, trial: Trial) -> Simulated:
    objects, within = [_for_slow_start(o, trial.workload, container) for o in trial.objects], takes + 3 * MINUTE
    member, kills, serves = _restart_slowly(trial, objects, takes, within)
    if not kills or serves:
        return refuted(f"a pod that takes {short_duration(takes)} to start recovered", "slow-start")
    _, kills_after, _ = _restart_slowly(trial, apply_actions(objects, trial.changes), takes, within)
    before = f"killed {plural(kills, 'time')}"
    text = f"with a {short_duration(takes)} startup, {member} is {before} in {short_duration(within)} and never becomes available"
    return Simulated(text, "slow-start", before, f"killed {plural(kills_after, 'time')}", fix_helps=not kills_after)


def _for_slow_start(obj: Obj, workload: str, container: str) -> Obj:
    """Shorten the first start so that the members can be deployed, and remove sidecar probes, which a drill also slows down.

    With no time at all, a container would pass its startup probe before the drill has slowed it down.
    """
    if not is_rehearsed(obj):
        return obj
    containers = obj["spec"]["template"]["spec"]["containers"]
    if title_of(obj) == workload:
        containers = [c if c["name"] == container else without(c, *KILLING_PROBES) for c in containers]
    template = {"metadata": {"annotations": {READY_AFTER: "1s"}}, "spec": {"containers": containers}}
    return apply_merge_patch(obj, {"spec": {"template": template}})


def _restart_slowly(trial: Trial, objects: Sequence[Obj], takes: Duration, within: Duration) -> tuple[str, int, bool]:
    """Return (the member that was restarted, how often it was killed, whether it serves in the end)."""
    run = drill_runner(trial, objects)
    member = last_member(run)
    steps.slow_start(run, duration_text(takes))
    run.delete_pod(member)
    run.world.run_for(within)
    return member, restarts(run, member), run.application.serves(member)


# -- a liveness probe that checks the quorum


def _liveness_checks(workload: AuditedWorkload, container: Obj) -> ProbeScope | None:
    """Return what the liveness probe checks, according to the catalog's health checks of this software."""
    application = workload.application
    if (
        application is None
        or application.is_single
        or not application.software.health.probes
        or not container.get("livenessProbe")
    ):
        return None
    return scope_of_probe(workload, container, "livenessProbe")


def scope_of_probe(workload: Workload, container: Obj, field: str) -> ProbeScope | None:
    """Return what a probe of the container checks, such as its "startupProbe"; None if it has none."""
    probe, recognised = _as_readiness(workload, container, field) if container.get(field) else None, workload.recognised
    return replace(recognised, configuration=replace(recognised.configuration, probe=probe)).probe_scope()


def _checks_quorum(workload: AuditedWorkload, container: Obj) -> Finding:
    assert workload.application is not None
    probe, only_leader = container["livenessProbe"], _liveness_checks(workload, container) == "leader"
    with_others = (
        "only while the primary responds" if workload.application.has_replicas_to_promote else "only with quorum"
    )
    passes = "only on the leader" if only_leader else with_others
    asks = " ".join(" ".join((probe.get("exec") or {}).get("command") or ()).split()) or (
        probe.get("httpGet") or {}
    ).get("path")
    what = f"calls {asks}, which" if len(str(asks)) <= 80 else "runs a script that"
    return workload.finding(
        container_field(container, "livenessProbe"),
        f"its liveness probe passes {passes}",
        f"the liveness probe of container {container['name']} {what} {workload.application.software.name} passes {passes}",
        simulation=partial(_simulate_quorum_loss, only_leader, earliest_kill(probe) + period_of(probe) + MINUTE),
        fix=Fix(
            "remove the liveness probe, or make it check only the local process",
            (edit_container(workload.obj, container["name"], {"livenessProbe": None}),),
            risk=f"without one, nothing restarts a hung pod; {restart_caveat(workload)}",
        ),
    )


def _simulate_quorum_loss(only_leader: bool, lasting: Duration, trial: Trial) -> Simulated:
    killed = _killed_healthy_pod(trial, trial.objects, only_leader, lasting)
    if not killed:
        return refuted("no healthy pod was killed", "quorum-loss")
    after = _killed_healthy_pod(trial, trial.fixed, only_leader, lasting)
    text = (
        f"{killed} is killed because it is not the leader"
        if only_leader
        else f"while the others are down for {short_duration(lasting)}, the healthy {killed} is killed too"
    )
    return Simulated(text, "quorum-loss", "killed", "killed" if after else "runs on", fix_helps=not after)


def _killed_healthy_pod(trial: Trial, objects: Sequence[Obj], only_leader: bool, lasting: Duration) -> str:
    """Keep all members but one down, or none if the probe checks for the leader. Return that one if it is killed meanwhile."""
    run = drill_runner(trial, objects)
    application, own = run.application, [run.workload.pod_name(o) for o in run.workload.ordinals]
    member = next((name for name in own if name != application.leader), own[0])
    if not only_leader:
        for node in list(run.world.reader.list("nodes")):
            run.client.patch("nodes", "", name_of(node), {"spec": {"unschedulable": True}})
        for other in sorted(set(application.members) - {member}):
            run.delete_pod(other)
    if not run.wait(lambda: application.leader != member if only_leader else not application.model.available, "5m"):
        return ""
    run.annotate_pod(member, LIVE_ANNOTATION, "false")
    run.world.run_for(lasting)
    return member if restarts(run, member) else ""


# grace-too-short

STOP_AFTER = "sim.quorate.dev/stop-after"
GRACE_FIELD = "spec.template.spec.terminationGracePeriodSeconds"
FEW_SECONDS = 5 * SECOND
MIN_PROPOSED = 2 * MINUTE
REPLACED_WITHIN = 5 * SECOND
"""From the kill of a pod to the creation of its successor. After a longer time something else has delayed it."""
BEGINS_WITH_SLEEP = r"(?:\S*sh -\w*c\s+)?(?:\S*/)?sleep\s+\d+[smh]?"
"""A sleep later in a command may follow the signal to stop, or be in a branch."""


@check(
    "grace-too-short",
    "Termination grace period is too short",
    severity="warning",
    reads="terminationGracePeriodSeconds; sim.quorate.dev/stop-after; a sleep in the preStop hook; exit code 137 "
    "after a deletion; shutdowns that took the whole period",
    proof="times the shutdown of a deleted pod in a simulation, or observes one in the cluster. Without either, a "
    "note for a database with 5s or less, or other software with volumes and 0s",
    fix="raise terminationGracePeriodSeconds; it includes the preStop hook",
    not_reported="no declared or observed shutdown time; hooks of sidecars",
    reference="concepts/workloads/pods/pod-lifecycle/#pod-termination",
)
def grace_too_short(scope: Scope) -> Iterator[Finding]:
    """The grace period ends before the pod has shut down cleanly. The kubelet then sends SIGKILL, and the next start
    needs crash recovery.
    """
    for workload in scope.selected:
        application = workload.application
        if application is None:
            continue
        found = _declared(workload)
        if found is None and workload.keeps_data:
            found = _seen(workload) or (
                _few_seconds(workload) if application.is_known or not _grace_of(workload) else None
            )
        if found is not None:
            yield found
        elif workload.keeps_data:
            yield from (scope.unread(resource) for resource in (PODS, "events") if not scope.was_read(resource))


def _grace_of(workload: AuditedWorkload) -> Duration:
    return grace_period({"metadata": {}, "spec": workload.pod_spec})


def _short_grace(
    workload: AuditedWorkload,
    message: str,
    evidence: Sequence[str],
    proof: Observed | Unknown | Simulation,
    needed: Duration,
    severity: Severity = "warning",
    caveat: str = "",
) -> Finding:
    seconds = max(MIN_PROPOSED, 2 * needed) // SECOND
    change = edit_pod_spec(workload.obj, {"terminationGracePeriodSeconds": seconds})
    caveat = f"{caveat}{restart_caveat(workload)}. The current pods still shut down with the old period"
    fix = Fix(f"set terminationGracePeriodSeconds to {seconds}", (change,), risk=caveat)
    finding = partial(workload.finding, GRACE_FIELD, message, *evidence, fix=fix, severity=severity)
    return finding(simulation=proof) if callable(proof) else finding(proof=proof)


def _declared(workload: AuditedWorkload) -> Finding | None:
    container, grace = main_container(workload.obj), _grace_of(workload)
    sleep, stop = _first_sleep(container), declared_duration(workload, STOP_AFTER)
    if not (sleep + stop > grace if stop else workload.keeps_data and 0 < grace <= sleep):
        return None
    evidence = [f"the preStop hook of container {container['name']} sleeps for {duration_text(sleep)}"] if sleep else []
    evidence += [f"the server takes {duration_text(stop)} to shut down, according to {STOP_AFTER}"] if stop else []
    message = (
        f"its shutdown takes longer than the grace period of {duration_text(grace)}"
        if stop
        else f"its preStop hook sleeps through the grace period of {duration_text(grace)}"
    )
    return _short_grace(workload, message, evidence, partial(_simulate_stop, grace), sleep + stop)


def _first_sleep(container: Obj) -> Duration:
    """Return how long the preStop hook waits before anything asks the server to stop."""
    hook = field_at(container, "lifecycle", "preStop")
    if hook.get("exec"):
        found = re.match(BEGINS_WITH_SLEEP, " ".join(hook["exec"].get("command") or ()))
        hook = {"exec": {"command": [found[0]]}} if found else {}
    return lifecycle.hook_duration({"lifecycle": {"preStop": hook}}, "preStop")


def _simulate_stop(grace: Duration, trial: Trial) -> Simulated:
    member, before, _ = _time_stop(trial, trial.objects)
    _, after, is_clean = _time_stop(trial, trial.fixed)
    if after <= before:
        return refuted(f"{member} shut down after {duration_text(before)}", "pod-delete")
    took = f"takes {duration_text(after)}" if is_clean else f"takes more than {duration_text(after)}"
    text = f"{member} is killed {duration_text(grace)} after its deletion; a clean shutdown {took}"
    return Simulated(text, "pod-delete", "killed", "stops cleanly" if is_clean else "killed", fix_helps=is_clean)


def _time_stop(trial: Trial, objects: Sequence[Obj]) -> tuple[str, Duration, bool]:
    """Delete a member. Return (its name, the time until its pod is gone, whether that was before the end of the grace period)."""
    run = drill_runner(trial, objects)
    member, world, start = last_member(run), run.world, run.world.now
    pod = run.member_pods()[member]
    meta = pod["metadata"]

    def is_gone() -> bool:
        present = world.reader.get("pods", meta["namespace"], meta["name"])
        return present is None or uid_of(present) != meta["uid"]

    run.delete_pod(member)
    world.run_until(is_gone, grace_period(pod) + MINUTE)
    took = round((world.now - start) / SECOND) * SECOND
    return member, took, took < grace_period(pod)


def _seen(workload: AuditedWorkload) -> Finding | None:
    """How much longer such a stop would have taken is not known, so that no fix can be simulated."""
    grace, name = _grace_of(workload), main_container(workload.obj)["name"]
    pods = (p for p in workload.pods if grace and grace_period(p) == grace)
    kill = next((text for p in pods if (text := _killed(p, name) or _predecessor_killed(workload, p, name))), "")
    if not kill:
        return None
    message = f"a shutdown exceeded its grace period of {duration_text(grace)}"
    caveat = "first check in its log that the server begins to shut down: a longer period does not help if a shell or a sidecar ignores SIGTERM; "
    return _short_grace(workload, message, (kill,), Observed(kill), 2 * grace, caveat=caveat)


def _killed(pod: Obj, container: str) -> str:
    """The deletionTimestamp is the end of the grace period."""
    deadline = deleted_at(pod)
    for status in container_statuses(pod):
        state = field_at(status, "state", "terminated")
        ended, at = exit_of(state), instant(state.get("finishedAt"))
        is_killed = status["name"] == container and ended is not None and ended.code == 137 and ended.reason == "Error"
        if is_killed and deadline is not None and at is not None and at >= deadline - SECOND:
            return f"{name_of(pod)} exited with code 137 after its deletion"
    return ""


def _predecessor_killed(workload: AuditedWorkload, pod: Obj, container: str) -> str:
    """A StatefulSet creates a pod as soon as the one before is gone, whose events remain for an hour."""
    meta, grace = pod["metadata"], grace_period(pod)
    created = instant(meta.get("creationTimestamp")) or 0
    earlier = [
        e for e in workload.scope.evidence.events_named("Pod", meta["namespace"], meta["name"]) if e.uid != meta["uid"]
    ]
    stops = (e.first for e in earlier if e.uid == earlier[-1].uid and e.message == f"Stopping container {container}")
    stopped = next(stops, None)
    if stopped is None or not grace <= created - stopped <= grace + REPLACED_WITHIN:
        return ""
    # With OrderedReady the new pod may have waited for another one instead.
    changes = (transition_at(condition(p, "Ready")) or 0 for p in workload.pods if p is not pod)
    if any(stopped + grace - SECOND <= at <= created for at in changes):
        return ""
    return f"the last shutdown of {meta['name']} took the whole grace period"


def _few_seconds(workload: AuditedWorkload) -> Finding | None:
    grace = _grace_of(workload)
    if grace > FEW_SECONDS or declared_duration(workload, STOP_AFTER) or workload.application is None:
        return None
    message = f"{workload.application.software.name if workload.application.is_known else 'it'} has only {duration_text(grace)} to shut down cleanly"
    proof = Unknown(f"the shutdown time is unknown; annotate the pod template with {STOP_AFTER}")
    return _short_grace(
        workload,
        message,
        (f"terminationGracePeriodSeconds is {grace // SECOND}, and it keeps data in volumes",),
        proof,
        0,
        "note",
    )
