"""Validation of regular, init and ephemeral containers (core/validation, validateContainerCommon and its callers)."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.simulator.apiserver.validation import env
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.apiserver.validation.formats import (
    PROTOCOLS,
    Errors,
    backstep_errors,
    descending_path_errors,
    header_name_errors,
    port_errors,
    port_name_errors,
    port_or_name_errors,
)
from quorate.simulator.apiserver.validation.resources import requirements
from quorate.simulator.apiserver.validation.security import container_context
from quorate.simulator.apiserver.validation.volumes import PULL_POLICIES

PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
_NUMBERS = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")
_PROBE_HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc")
_LIFECYCLE_HANDLERS = ("exec", "httpGet", "tcpSocket", "sleep")
_NOT_FOR_EPHEMERAL = (
    "ports",
    "resources",
    "resizePolicy",
    "restartPolicy",
    "restartPolicyRules",
    "livenessProbe",
    "readinessProbe",
    "startupProbe",
    "lifecycle",
)
"""Fields that an ephemeral container may not set, in the order of Kubernetes' struct."""
_NOT_EPHEMERAL = "cannot be set for an Ephemeral Container"
_NOT_INIT = "may not be set for init containers without restartPolicy=Always"


class PodContext(NamedTuple):
    """What the validation of a container needs to know about its pod. `grace`: the grace period in seconds."""

    volumes: Mapping[str, Obj]
    claims: Collection[str]
    grace: int | None
    restart_policy: str
    host_users: bool


def validate(spec: Fields, context: PodContext) -> None:
    """Validate the containers of a pod spec. Their names are unique across the three lists."""
    names: set[str] = set()
    spec.require("containers")
    regular = spec.each("containers")
    for container in regular:
        _common(container, context)
        container.unique("name", names)
        _hooks_and_probes(container, context.grace)
        _restarts(container)
    _host_ports(regular)
    init = spec.each("initContainers")
    for container in init:
        _common(container, context)
        _restarts(container)
        if container.get("name") or "" in names:
            container.unique("name", names)
        # Init containers run one by one. Kubernetes names the first in the errors of each.
        _host_ports([spec.child("initContainers[0]", container)])
        if container.get("restartPolicy") == "Always":
            _hooks_and_probes(container, context.grace)
        else:
            container.forbid("lifecycle", *PROBES, detail=_NOT_INIT)
    if spec.get("ephemeralContainers"):
        _ephemeral(spec, {container.text("name") for container in regular + init}, context)


def _ephemeral(spec: Fields, targets: set[str], context: PodContext) -> None:
    """Validate ephemeral containers. `targets`: the names of the regular and init containers."""
    names = set(targets)
    for container in spec.each("ephemeralContainers"):
        _common(container, context)
        container.check("image", image_whitespace_errors)
        container.unique("name", names)
        if container.get("targetContainerName") and container["targetContainerName"] not in targets:
            container.not_found("targetContainerName")
        for name in _NOT_FOR_EPHEMERAL:
            # Empty resources count as unset, an empty probe as set.
            if name != "resources" or container.get(name):
                container.forbid(name, detail=_NOT_EPHEMERAL)
        for mount in container.each("volumeMounts"):
            for name in ("subPath", "subPathExpr"):
                if mount.get(name):
                    mount.forbidden(name, _NOT_EPHEMERAL)


def image_whitespace_errors(image: str) -> Errors:
    """Forbid spaces around the image name. For pods only: existing templates with such images must stay valid."""
    return () if image == image.strip() else ("must not have leading or trailing whitespace",)


def _common(container: Fields, context: PodContext) -> None:
    container.check_required("name", dns1123_label_errors)
    container.require("image")
    container.one_of_required("terminationMessagePolicy", ("File", "FallbackToLogsOnError"))
    if "ports" in container:
        _ports(container)
    if "env" in container:
        env.variables(container)
    if "envFrom" in container:
        env.sources(container)
    if "volumeMounts" in container:
        _mounts(container, context.volumes)
    if container.get("volumeDevices"):
        _devices(container, context)
    container.one_of_required("imagePullPolicy", PULL_POLICIES)
    if container.get("resources"):
        requirements(container.child("resources"), context.claims)
    if "resizePolicy" in container:
        _resize(container, context.restart_policy)
    if container.get("securityContext"):
        container_context(container.child("securityContext"), context.host_users)


def _ports(container: Fields) -> None:
    names: set[str] = set()
    for port in container.each("ports"):
        if port.get("name") and port.check("name", port_name_errors):
            port.unique("name", names)
        port.check_required("containerPort", port_errors)
        port.check_unless_empty("hostPort", port_errors)
        port.one_of_required("protocol", PROTOCOLS)


def _host_ports(containers: list[Fields]) -> None:
    taken: set[str] = set()
    for container in containers:
        for i, port in enumerate(container.get("ports") or ()):
            if port.get("hostPort"):
                address = f"{port.get('protocol', '')}/{port.get('hostIP', '')}/{port['hostPort']}"
                container.unique(f"ports[{i}].hostPort", taken, address)


def _resize(container: Fields, restart_policy: str) -> None:
    seen: set[str] = set()
    for at, policy in container.entries("resizePolicy"):
        name, restart = policy.get("resourceName", ""), policy.get("restartPolicy", "")
        container.unique(at, seen, name)
        for value, choices in ((name, ("cpu", "memory")), (restart, ("NotRequired", "RestartContainer"))):
            if value:
                container.one_of("resizePolicy", choices, value)
            else:
                container.required("resizePolicy")
        if restart_policy == "Never" and restart != "NotRequired":
            container.invalid("resizePolicy", "must be 'NotRequired' when `restartPolicy` is 'Never'", restart)


def _restarts(container: Fields) -> None:
    """Validate the container's restartPolicy and restartPolicyRules (ContainerRestartRules)."""
    container.one_of_if_set("restartPolicy", ("Always", "Never", "OnFailure"))
    if not container.get("restartPolicyRules"):
        return
    container.require_set("restartPolicy", "must specify restartPolicy when restart rules are used")
    for rule in container.each("restartPolicyRules"):
        rule.one_of("action", ("Restart",))
        if rule.require_set("exitCodes", "must be specified"):
            rule.child("exitCodes").one_of("operator", ("In", "NotIn"))


# volumeMounts and volumeDevices (ValidateVolumeMounts and ValidateVolumeDevices).


def _mounts(container: Fields, volumes: Mapping[str, Obj]) -> None:
    taken: set[str] = set()
    raw = {device.text("name"): device.text("devicePath") for device in container.each("volumeDevices")}
    for mount in container.each("volumeMounts"):
        name, path = mount.get("name", ""), mount.get("mountPath", "")
        if name not in volumes:
            mount.require("name")
            mount.not_found("name")
        mount.require("mountPath")
        if path in taken:
            mount.invalid("mountPath", "must be unique")
        taken.add(path)
        if name in raw:
            mount.invalid("name", "must not already exist in volumeDevices")
        if path in raw.values():
            mount.invalid("mountPath", "must not already exist as a path in volumeDevices")
        if len(mount) > 2:
            _mount_options(mount, container, volumes.get(name) or {})


def _mount_options(mount: Fields, container: Fields, volume: Obj) -> None:
    """Validate options of a mount. Most of Kubernetes' messages name the list instead of the mount."""
    options = container.child("volumeMounts", mount)
    if mount.get("subPathExpr") and "image" in volume:
        mount.invalid("subPathExpr", "not allowed in image volume sources")
    options.check_unless_empty("subPath", descending_path_errors)
    if mount.get("subPathExpr") and mount.get("subPath"):
        mount.invalid("subPathExpr", "subPathExpr and subPath are mutually exclusive")
    options.check_unless_empty("subPathExpr", descending_path_errors)
    options.one_of_if_set("mountPropagation", ("Bidirectional", "HostToContainer", "None"))
    propagation, at = mount.get("mountPropagation"), "recursiveReadOnly"
    if propagation == "Bidirectional" and not container.child("securityContext").get("privileged"):
        options.forbidden(
            "mountPropagation", "Bidirectional mount propagation is available only to privileged containers"
        )
    if mount.get(at) not in (None, "Disabled") and options.one_of(at, ("Disabled", "Enabled", "IfPossible")):
        if not mount.get("readOnly"):
            options.forbidden(at, "may only be specified when readOnly is true")
        if propagation not in (None, "None"):
            options.forbidden(at, "may only be specified when mountPropagation is None or not specified")


def _devices(container: Fields, context: PodContext) -> None:
    """Validate volumeDevices: raw block devices need a PersistentVolumeClaim."""
    mounted = {mount.text("name"): mount.text("mountPath") for mount in container.each("volumeMounts")}
    names: set[str] = set()
    paths: set[str] = set()
    if not context.host_users:
        container.forbidden("volumeDevices", "when `pod.Spec.HostUsers` is false")
    for device in container.each("volumeDevices"):
        name, path = device.text("name"), device.text("devicePath")
        if device.require("name") and name in names:
            device.invalid("name", "must be unique")
        names.add(name)
        volume = context.volumes.get(name)
        if volume is None:
            device.not_found("name")
        elif "persistentVolumeClaim" not in volume and "ephemeral" not in volume:
            device.invalid(
                "name", "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
            )
        device.require("devicePath")
        if path in paths:
            device.invalid("devicePath", "must be unique")
        if backstep_errors(path):
            device.invalid("devicePath", "can not contain backsteps ('..')")
        else:
            paths.add(path)
        if name in mounted:
            device.invalid("name", "must not already exist in volumeMounts")
        if path in mounted.values():
            device.invalid("devicePath", "must not already exist as a path in volumeMounts")


# Probes and lifecycle handlers (validateProbe and validateHandler).


def _hooks_and_probes(container: Fields, grace: int | None) -> None:
    for name in ("postStart", "preStop"):
        if name in (container.get("lifecycle") or ()):
            _handler(container.child("lifecycle").child(name), _LIFECYCLE_HANDLERS, grace)
    for kind in PROBES:
        if kind in container:
            _probe(container.child(kind), kind)


def _probe(probe: Fields, kind: str) -> None:
    """Validate a probe that has its defaults. `kind`: one of PROBES."""
    _handler(probe, _PROBE_HANDLERS, None)
    probe.not_negative(*_NUMBERS)
    if probe.has("terminationGracePeriodSeconds"):
        probe.positive("terminationGracePeriodSeconds", "must be greater than 0")
        if kind == "readinessProbe":
            probe.invalid("terminationGracePeriodSeconds", "must not be set for readinessProbes")
    if kind != "readinessProbe":
        probe.within("successThreshold", 1, 1, "must be 1")


def _handler(handler: Fields, kinds: tuple[str, ...], grace: int | None) -> None:
    """Validate a handler. `grace`: the pod's grace period in seconds, the maximum for a sleep."""
    present = [kind for kind in kinds if kind in handler]
    if not present:
        handler.required("", "must specify a handler type")
        return
    action = handler.child(present[0])
    match present[0]:
        case "exec":
            action.require("command")
        case "httpGet":
            action.require("path")
            action.check_number("port", port_or_name_errors)
            action.one_of("scheme", ("HTTP", "HTTPS"))
            for header in action.each("httpHeaders"):
                action.check("httpHeaders", header_name_errors, header.text("name"))
        case "sleep":
            if grace is not None and not 0 <= (seconds := action.number("seconds")) <= grace:
                action.invalid(
                    "", f"must be non-negative and less than terminationGracePeriodSeconds ({grace})", seconds
                )
        case _:
            action.check_number("port", port_or_name_errors)
    for kind in present[1:]:
        handler.forbidden(kind, "may not specify more than 1 handler type")
