"""Validation of regular, init and ephemeral containers (core/validation, validateContainerCommon and its callers)."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.simulator.apiserver.validation import env, resources
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    header_name_errors,
    invalid,
    not_found,
    not_negative,
    not_supported,
    port_errors,
    port_name_errors,
    required,
)
from quorate.simulator.apiserver.validation.paths import descending_path
from quorate.simulator.apiserver.validation.security import container_context
from quorate.simulator.apiserver.validation.volumes import PULL_POLICIES, pull_policy

# Validation of volumeMounts and volumeDevices (core/validation, ValidateVolumeMounts and ValidateVolumeDevices).

_PROPAGATIONS = ["Bidirectional", "HostToContainer", "None"]
_RECURSIONS = ["Disabled", "Enabled", "IfPossible"]


def mounts(field: str, container: Obj, volumes: Mapping[str, Obj]) -> list[FieldError]:
    """Validate the volumeMounts of the container at `field`."""
    errors: list[FieldError] = []
    taken: set[str] = set()
    raw = {device.get("name", ""): device.get("devicePath", "") for device in container.get("volumeDevices") or ()}
    for i, mount in enumerate(container["volumeMounts"] or ()):
        name, path = mount.get("name", ""), mount.get("mountPath", "")
        if name not in volumes:
            at = f"{field}.volumeMounts[{i}].name"
            errors += [not_found(at, name)] if name else [required(at), not_found(at, name)]
        if not path:
            errors.append(required(f"{field}.volumeMounts[{i}].mountPath"))
        if path in taken:
            errors.append(invalid(f"{field}.volumeMounts[{i}].mountPath", path, "must be unique"))
        taken.add(path)
        if raw:
            errors += _overlap(f"{field}.volumeMounts[{i}]", name, path, raw)
        if len(mount) > 2:
            errors += _options(f"{field}.volumeMounts", i, mount, container, volumes.get(name) or {})
    return errors


def _overlap(field: str, name: str, path: str, raw: Mapping[str, str]) -> list[FieldError]:
    errors: list[FieldError] = []
    if name in raw:
        errors.append(invalid(f"{field}.name", name, "must not already exist in volumeDevices"))
    if path in raw.values():
        errors.append(invalid(f"{field}.mountPath", path, "must not already exist as a path in volumeDevices"))
    return errors


def _options(field: str, i: int, mount: Obj, container: Obj, volume: Obj) -> list[FieldError]:
    """Validate options of a mount. Some of Kubernetes' messages name the list instead of the mount."""
    errors: list[FieldError] = []
    sub, expression = mount.get("subPath"), mount.get("subPathExpr")
    if expression and "image" in volume:
        errors.append(invalid(f"{field}[{i}].subPathExpr", expression, "not allowed in image volume sources"))
    if sub:
        errors += descending_path(f"{field}.subPath", sub)
    if expression:
        if sub:
            detail = "subPathExpr and subPath are mutually exclusive"
            errors.append(invalid(f"{field}[{i}].subPathExpr", expression, detail))
        errors += descending_path(f"{field}.subPathExpr", expression)
    propagation = mount.get("mountPropagation")
    if propagation is not None:
        at = f"{field}.mountPropagation"
        if propagation not in _PROPAGATIONS:
            errors.append(not_supported(at, propagation, _PROPAGATIONS))
        if propagation == "Bidirectional" and not (container.get("securityContext") or {}).get("privileged"):
            detail = "Bidirectional mount propagation is available only to privileged containers"
            errors.append(forbidden(at, detail))
    return errors + _read_only(f"{field}.recursiveReadOnly", mount)


def _read_only(field: str, mount: Obj) -> list[FieldError]:
    recursion = mount.get("recursiveReadOnly")
    if recursion in (None, "Disabled"):
        return []
    if recursion not in _RECURSIONS:
        return [not_supported(field, recursion, _RECURSIONS)]
    errors: list[FieldError] = []
    if not mount.get("readOnly"):
        errors.append(forbidden(field, "may only be specified when readOnly is true"))
    if mount.get("mountPropagation") not in (None, "None"):
        errors.append(forbidden(field, "may only be specified when mountPropagation is None or not specified"))
    return errors


def devices(field: str, container: Obj, volumes: Mapping[str, Obj], host_users: bool) -> list[FieldError]:
    """Validate volumeDevices: raw block devices need a PersistentVolumeClaim."""
    errors: list[FieldError] = []
    mounted = {mount.get("name", ""): mount.get("mountPath", "") for mount in container.get("volumeMounts") or ()}
    names: set[str] = set()
    paths: set[str] = set()
    volume_devices = container["volumeDevices"] or ()
    if volume_devices and not host_users:
        errors.append(forbidden(f"{field}.volumeDevices", "when `pod.Spec.HostUsers` is false"))
    for i, device in enumerate(volume_devices):
        at, name, path = f"{field}.volumeDevices[{i}]", device.get("name", ""), device.get("devicePath", "")
        volume = volumes.get(name)
        if not name:
            errors.append(required(f"{at}.name"))
        if name in names:
            errors.append(invalid(f"{at}.name", name, "must be unique"))
        if volume is None:
            errors.append(not_found(f"{at}.name", name))
        elif "persistentVolumeClaim" not in volume and "ephemeral" not in volume:
            detail = "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
            errors.append(invalid(f"{at}.name", name, detail))
        if not path:
            errors.append(required(f"{at}.devicePath"))
        if path in paths:
            errors.append(invalid(f"{at}.devicePath", path, "must be unique"))
        if ".." in path.split("/"):
            errors.append(invalid(f"{at}.devicePath", path, "can not contain backsteps ('..')"))
        else:
            paths.add(path)
        if name in mounted:
            errors.append(invalid(f"{at}.name", name, "must not already exist in volumeMounts"))
        if path in mounted.values():
            errors.append(invalid(f"{at}.devicePath", path, "must not already exist as a path in volumeMounts"))
        if name:
            names.add(name)
    return errors


# Validation of probes and lifecycle handlers (core/validation, validateProbe and validateHandler).

PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
_NUMBERS = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")
_PROBE_HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc")
_LIFECYCLE_HANDLERS = ("exec", "httpGet", "tcpSocket", "sleep")
_MORE_THAN_ONE = "may not specify more than 1 handler type"


def probe(field: str, kind: str, probe: Obj) -> list[FieldError]:
    """Validate a probe that has its defaults. `kind`: one of PROBES."""
    errors = _handler(field, probe, _PROBE_HANDLERS, None)
    for name in _NUMBERS:
        if probe.get(name, 0) < 0:
            errors += not_negative(f"{field}.{name}", probe[name])
    grace = probe.get("terminationGracePeriodSeconds")
    if grace is not None and grace <= 0:
        errors.append(invalid(f"{field}.terminationGracePeriodSeconds", grace, "must be greater than 0"))
    if kind == "readinessProbe":
        if grace is not None:
            detail = "must not be set for readinessProbes"
            errors.append(invalid(f"{field}.terminationGracePeriodSeconds", grace, detail))
    elif probe.get("successThreshold", 0) != 1:
        errors.append(invalid(f"{field}.successThreshold", probe.get("successThreshold", 0), "must be 1"))
    return errors


def lifecycle(field: str, hooks: Obj, grace: int | None) -> list[FieldError]:
    """Validate lifecycle hooks. `grace`: the pod's grace period in seconds, the maximum for a sleep."""
    errors: list[FieldError] = []
    for name in ("postStart", "preStop"):
        if name in hooks:
            errors += _handler(f"{field}.{name}", hooks[name], _LIFECYCLE_HANDLERS, grace)
    return errors


def _handler(field: str, handler: Obj, kinds: tuple[str, ...], grace: int | None) -> list[FieldError]:
    handler_kinds = [kind for kind in kinds if kind in handler]
    if not handler_kinds:
        return [required(field, "must specify a handler type")]
    first = handler_kinds[0]
    errors = _action(f"{field}.{first}", first, handler[first], grace)
    return errors + [forbidden(f"{field}.{kind}", _MORE_THAN_ONE) for kind in handler_kinds[1:]]


def _action(field: str, kind: str, action: Obj, grace: int | None) -> list[FieldError]:
    match kind:
        case "exec":
            return [] if action.get("command") else [required(f"{field}.command")]
        case "httpGet":
            return _http_get(field, action)
        case "sleep":
            seconds = action.get("seconds", 0)
            if grace is not None and not 0 <= seconds <= grace:
                detail = f"must be non-negative and less than terminationGracePeriodSeconds ({grace})"
                return [invalid(field, seconds, detail)]
            return []
        case _:
            return port(f"{field}.port", action.get("port", 0))


def _http_get(field: str, action: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    if not action.get("path"):
        errors.append(required(f"{field}.path"))
    errors += port(f"{field}.port", action.get("port", 0))
    scheme = action.get("scheme", "")
    if scheme not in ("HTTP", "HTTPS"):
        errors.append(not_supported(f"{field}.scheme", scheme, ["HTTP", "HTTPS"]))
    for header in action.get("httpHeaders") or ():
        name = header.get("name", "")
        errors += each_invalid(f"{field}.httpHeaders", name, header_name_errors(name))
    return errors


def port(field: str, port: int | str) -> list[FieldError]:
    """Validate a port number or name."""
    messages = port_errors(port) if isinstance(port, int) else port_name_errors(port)
    return each_invalid(field, port, messages) if messages else []


PROTOCOLS = ["SCTP", "TCP", "UDP"]
RESTART_POLICIES = ["Always", "Never", "OnFailure"]
_MESSAGE_POLICIES = ["File", "FallbackToLogsOnError"]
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


@dataclass(frozen=True, slots=True)
class PodContext:
    """What the validation of a container needs to know about its pod."""

    volumes: Mapping[str, Obj]
    claims: Collection[str]
    grace: int | None
    restart_policy: str
    host_users: bool
    in_pod: bool


def regular(field: str, containers: Sequence[Obj], context: PodContext) -> list[FieldError]:
    if not containers:
        return [required(field)]
    errors: list[FieldError] = []
    names: set[str] = set()
    for i, container in enumerate(containers):
        at = f"{field}[{i}]"
        errors += _common(at, container, context)
        name = container.get("name", "")
        if name in names:
            errors.append(duplicate(f"{at}.name", name))
        names.add(name)
        errors += _running(at, container, context)
        if "restartPolicy" in container or "restartPolicyRules" in container:
            errors += _restarts(at, container)
    return errors + _host_ports(field, containers)


def init(
    field: str, init_containers: Sequence[Obj], containers: Sequence[Obj], context: PodContext
) -> list[FieldError]:
    """Validate init containers. Only sidecars (restartPolicy Always) may have probes and lifecycle hooks."""
    errors: list[FieldError] = []
    names = {container.get("name", "") for container in containers}
    for i, container in enumerate(init_containers):
        at = f"{field}[{i}]"
        errors += _common(at, container, context)
        if "restartPolicy" in container or "restartPolicyRules" in container:
            errors += _restarts(at, container)
        name = container.get("name", "")
        if name in names:
            errors.append(duplicate(f"{at}.name", name))
        elif name:
            names.add(name)
        errors += _host_ports(field, [container])
        if container.get("restartPolicy") == "Always":
            errors += _running(at, container, context)
        else:
            running = ("lifecycle", *PROBES)
            errors += [forbidden(f"{at}.{kind}", _NOT_INIT) for kind in running if kind in container]
    return errors


def ephemeral(
    field: str, ephemeral_containers: Sequence[Obj], others: Sequence[Obj], context: PodContext
) -> list[FieldError]:
    """Validate ephemeral containers. `others`: the pod's regular and init containers, whose names they may not reuse."""
    errors: list[FieldError] = []
    targets = {container.get("name", "") for container in others}
    names = set(targets)
    for i, container in enumerate(ephemeral_containers):
        at = f"{field}[{i}]"
        errors += _common(at, container, context) + image_whitespace(at, container)
        name, target = container.get("name", ""), container.get("targetContainerName")
        if name in names:
            errors.append(duplicate(f"{at}.name", name))
        names.add(name)
        if target and target not in targets:
            errors.append(not_found(f"{at}.targetContainerName", target))
        errors += [forbidden(f"{at}.{key}", _NOT_EPHEMERAL) for key in _NOT_FOR_EPHEMERAL if _is_set(container, key)]
        for j, mount in enumerate(container.get("volumeMounts") or ()):
            for key in ("subPath", "subPathExpr"):
                if mount.get(key):
                    errors.append(forbidden(f"{at}.volumeMounts[{j}].{key}", _NOT_EPHEMERAL))
    return errors


def _is_set(container: Obj, field: str) -> bool:
    """Whether a field is set. Empty resources count as unset, an empty probe as set."""
    value = container.get(field)
    return bool(value) if field == "resources" else value is not None


def image_whitespace(field: str, container: Obj) -> list[FieldError]:
    """Forbid spaces around the image name. For pods only: existing templates with such images must stay valid."""
    image = container.get("image", "")
    if image == image.strip():
        return []
    return [invalid(f"{field}.image", image, "must not have leading or trailing whitespace")]


def _common(field: str, container: Obj, context: PodContext) -> list[FieldError]:
    errors: list[FieldError] = []
    name = container.get("name")
    if not name:
        errors.append(required(f"{field}.name"))
    else:
        messages = dns1123_label_errors(name)
        if messages:
            errors += each_invalid(f"{field}.name", name, messages)
    if not container.get("image"):
        errors.append(required(f"{field}.image"))
    policy = container.get("terminationMessagePolicy", "")
    if policy not in _MESSAGE_POLICIES:
        at = f"{field}.terminationMessagePolicy"
        errors.append(not_supported(at, policy, _MESSAGE_POLICIES) if policy else required(at))
    if "ports" in container:
        errors += _ports(f"{field}.ports", container["ports"])
    if "env" in container:
        errors += env.variables(f"{field}.env", container["env"])
    if "envFrom" in container:
        errors += env.sources(f"{field}.envFrom", container["envFrom"])
    if "volumeMounts" in container:
        errors += mounts(field, container, context.volumes)
    if "volumeDevices" in container:
        errors += devices(field, container, context.volumes, context.host_users)
    if container.get("imagePullPolicy") not in PULL_POLICIES:
        errors += pull_policy(f"{field}.imagePullPolicy", container.get("imagePullPolicy", ""))
    if container.get("resources"):
        errors += resources.requirements(f"{field}.resources", container["resources"], context.claims)
    if "resizePolicy" in container:
        errors += _resize(f"{field}.resizePolicy", container["resizePolicy"], context.restart_policy)
    if "securityContext" in container:
        errors += container_context(f"{field}.securityContext", container["securityContext"], context.host_users)
    return errors


def _running(field: str, container: Obj, context: PodContext) -> list[FieldError]:
    """Validate lifecycle hooks and probes."""
    errors: list[FieldError] = []
    if "lifecycle" in container:
        errors += lifecycle(f"{field}.lifecycle", container["lifecycle"], context.grace)
    for kind in PROBES:
        if kind in container:
            errors += probe(f"{field}.{kind}", kind, container[kind])
    return errors


def _ports(field: str, ports: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    names: set[str] = set()
    for i, port in enumerate(ports or ()):
        name, number, host = port.get("name"), port.get("containerPort", 0), port.get("hostPort", 0)
        if name:
            messages = port_name_errors(name)
            if messages:
                errors += each_invalid(f"{field}[{i}].name", name, messages)
            elif name in names:
                errors.append(duplicate(f"{field}[{i}].name", name))
            names.add(name)
        if not number:
            errors.append(required(f"{field}[{i}].containerPort"))
        elif not 0 < number < 65536:
            errors += each_invalid(f"{field}[{i}].containerPort", number, port_errors(number))
        if host and not 0 < host < 65536:
            errors += each_invalid(f"{field}[{i}].hostPort", host, port_errors(host))
        protocol = port.get("protocol")
        if not protocol:
            errors.append(required(f"{field}[{i}].protocol"))
        elif protocol not in PROTOCOLS:
            errors.append(not_supported(f"{field}[{i}].protocol", protocol, PROTOCOLS))
    return errors


def _host_ports(field: str, containers: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    taken: set[str] = set()
    for i, container in enumerate(containers):
        for j, port in enumerate(container.get("ports") or ()):
            if port.get("hostPort"):
                text = f"{port.get('protocol', '')}/{port.get('hostIP', '')}/{port['hostPort']}"
                if text in taken:
                    errors.append(duplicate(f"{field}[{i}].ports[{j}].hostPort", text))
                taken.add(text)
    return errors


def _resize(field: str, policies: Sequence[Obj], restart_policy: str) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, policy in enumerate(policies or ()):
        name, restart = policy.get("resourceName", ""), policy.get("restartPolicy", "")
        if name in seen:
            errors.append(duplicate(f"{field}[{i}]", name))
        seen.add(name)
        choices = ["NotRequired", "RestartContainer"]
        for value, supported in ((name, ["cpu", "memory"]), (restart, choices)):
            if value not in supported:
                errors.append(not_supported(field, value, supported) if value else required(field))
        if restart_policy == "Never" and restart != "NotRequired":
            detail = "must be 'NotRequired' when `restartPolicy` is 'Never'"
            errors.append(invalid(field, restart, detail))
    return errors


def _restarts(field: str, container: Obj) -> list[FieldError]:
    """Validate the container's restartPolicy and restartPolicyRules (ContainerRestartRules)."""
    policy, rules = container.get("restartPolicy"), container.get("restartPolicyRules") or ()
    errors: list[FieldError] = []
    if policy is not None and policy not in RESTART_POLICIES:
        errors.append(not_supported(f"{field}.restartPolicy", policy, RESTART_POLICIES))
    if rules and policy is None:
        errors.append(required(f"{field}.restartPolicy", "must specify restartPolicy when restart rules are used"))
    for i, rule in enumerate(rules):
        at = f"{field}.restartPolicyRules[{i}]"
        if rule.get("action") != "Restart":
            errors.append(not_supported(f"{at}.action", rule.get("action", ""), ["Restart"]))
        codes = rule.get("exitCodes")
        if codes is None:
            errors.append(required(f"{at}.exitCodes", "must be specified"))
        elif codes.get("operator") not in ("In", "NotIn"):
            errors.append(not_supported(f"{at}.exitCodes.operator", codes.get("operator", ""), ["In", "NotIn"]))
    return errors
