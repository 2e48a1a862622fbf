"""Validation of the spec of a pod or of a pod template (core/validation, ValidatePodSpec)."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.caches import skipping_valid
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation import containers, meta, resources, security
from quorate.simulator.apiserver.validation.errors import (
    MAX_INT32,
    FieldError,
    at_most,
    between,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    ip_errors,
    one_of,
    required,
    search_domain_errors,
)
from quorate.simulator.apiserver.validation.placement import affinity, spread_constraints, tolerations
from quorate.simulator.apiserver.validation.resources import pod_resources
from quorate.simulator.apiserver.validation.security import matching_profiles, pod_annotations
from quorate.simulator.apiserver.validation.volumes import volumes

RESTART_POLICIES = ["Always", "OnFailure", "Never"]
DNS_POLICIES = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"]
_NAMED = ("serviceAccountName", "nodeName")
_LABELS = ("hostname", "subdomain")
_CLASSES = ("priorityClassName", "runtimeClassName")
_MAX_NAMESERVERS = 3
_MAX_OVERRIDE_LENGTH = 64
_MAX_SEARCH_PATHS = 32
_MAX_SEARCH_CHARACTERS = 2048


def pod_spec(path: str, spec: Obj, pod_name: str = "", in_pod: bool = False) -> list[FieldError]:
    """Validate a pod spec at `path`. `pod_name` is "" in a template."""
    errors: list[FieldError] = []
    grace = spec.get("terminationGracePeriodSeconds")
    if grace is None:
        errors.append(required(f"{path}.terminationGracePeriodSeconds"))
    valid_volumes, volume_errors = volumes(f"{path}.volumes", spec.get("volumes"), pod_name, in_pod)
    errors += volume_errors
    claims = spec.get("resourceClaims") or ()
    if claims:
        errors += _claims(f"{path}.resourceClaims", claims)
    restart = spec.get("restartPolicy", "")
    context = containers.PodContext(
        volumes=valid_volumes,
        claims={claim["name"] for claim in claims if claim.get("name")},
        grace=grace,
        restart_policy=restart,
        host_users=spec.get("hostUsers") is not False,
        in_pod=in_pod,
    )
    regular, init = spec.get("containers") or (), spec.get("initContainers") or ()
    errors += containers.regular(f"{path}.containers", regular, context)
    if init:
        errors += containers.init(f"{path}.initContainers", init, regular, context)
    if spec.get("ephemeralContainers"):
        ephemeral = spec["ephemeralContainers"]
        errors += containers.ephemeral(f"{path}.ephemeralContainers", ephemeral, [*regular, *init], context)
    if spec.get("resources"):
        errors += pod_resources(path, spec, context.claims)
    if spec.get("hostNetwork"):
        errors += _host_network(f"{path}.containers", regular, in_pod)
    if restart not in RESTART_POLICIES:
        errors += one_of(f"{path}.restartPolicy", restart, RESTART_POLICIES)
    if spec.get("dnsPolicy") not in DNS_POLICIES:
        errors += one_of(f"{path}.dnsPolicy", spec.get("dnsPolicy", ""), DNS_POLICIES)
    errors += meta.labels(f"{path}.nodeSelector", spec.get("nodeSelector"))
    errors += security.pod_context(path, spec)
    errors += affinity(f"{path}.affinity", spec.get("affinity"))
    if "dnsConfig" in spec or spec.get("dnsPolicy") == "None":
        errors += _dns_config(f"{path}.dnsConfig", spec.get("dnsConfig"), spec.get("dnsPolicy", ""))
    for i, gate in enumerate(spec.get("readinessGates") or ()):
        kind = gate.get("conditionType", "")
        errors += each_invalid(f"{path}.readinessGates[{i}].conditionType", kind, qualified_name_errors(kind))
    if "schedulingGates" in spec:
        errors += _scheduling_gates(f"{path}.schedulingGates", spec["schedulingGates"] or ())
    errors += spread_constraints(f"{path}.topologySpreadConstraints", spec.get("topologySpreadConstraints"))
    errors += security.host_users(path, spec)
    errors += _names(path, spec)
    errors += _host_aliases(f"{path}.hostAliases", spec.get("hostAliases") or ())
    if spec.get("preemptionPolicy") not in (None, "PreemptLowerPriority", "Never"):
        choices = ["PreemptLowerPriority", "Never"]
        errors += one_of(f"{path}.preemptionPolicy", spec["preemptionPolicy"], choices)
    if spec.get("overhead"):
        errors += resources.requirements(f"{path}.overhead", {"limits": spec["overhead"]}, ())
    return errors + security.operating_system(path, spec) + security.host_process(path, spec)


def _names(path: str, spec: Obj) -> list[FieldError]:
    """Validate names of other objects and DNS names of the pod, in Kubernetes' order."""
    errors: list[FieldError] = []
    for field in _NAMED:
        if spec.get(field):
            errors += each_invalid(f"{path}.{field}", spec[field], dns1123_subdomain_errors(spec[field]))
    deadline = spec.get("activeDeadlineSeconds")
    if deadline is not None and not 1 <= deadline <= MAX_INT32:
        errors.append(invalid(f"{path}.activeDeadlineSeconds", deadline, between(1, MAX_INT32)))
    for field in _LABELS:
        if spec.get(field):
            errors += each_invalid(f"{path}.{field}", spec[field], dns1123_label_errors(spec[field]))
    if spec.get("hostnameOverride") is not None:
        errors += _override(path, spec, spec["hostnameOverride"])
    errors += tolerations(f"{path}.tolerations", spec.get("tolerations"))
    for field in _CLASSES:
        if spec.get(field):
            errors += each_invalid(f"{path}.{field}", spec[field], dns1123_subdomain_errors(spec[field]))
    return errors


def _override(path: str, spec: Obj, name: str) -> list[FieldError]:
    """Validate hostnameOverride (feature HostnameOverride, on in 1.36)."""
    at = f"{path}.hostnameOverride"
    errors = each_invalid(at, name, dns1123_subdomain_errors(name))
    if len(name) > _MAX_OVERRIDE_LENGTH:
        errors.append(invalid(at, name, at_most(_MAX_OVERRIDE_LENGTH)))
    if spec.get("setHostnameAsFQDN"):
        errors.append(forbidden(f"{path}.setHostnameAsFQDN", "may not be set when hostnameOverride is specified"))
    if spec.get("hostNetwork"):
        errors.append(forbidden(at, "may not be specified when hostNetwork is true"))
    return errors


def _claims(field: str, claims: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    names: set[str] = set()
    for i, claim in enumerate(claims):
        at, name = f"{field}[{i}]", claim.get("name")
        if not name:
            errors.append(required(f"{at}.name"))
        elif name in names:
            errors.append(duplicate(f"{at}.name", name))
        else:
            errors += each_invalid(f"{at}.name", name, dns1123_label_errors(name))
            names.add(name)
        sources = [n for n in ("resourceClaimName", "resourceClaimTemplateName") if claim.get(n) is not None]
        shown = {
            "Name": name or "",
            "ResourceClaimName": claim.get("resourceClaimName"),
            "ResourceClaimTemplateName": claim.get("resourceClaimTemplateName"),
        }
        if len(sources) > 1:
            detail = "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
            errors.append(invalid(at, shown, detail))
        elif not sources:
            detail = "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"
            errors.append(invalid(at, shown, detail))
        for n in sources:
            errors += each_invalid(f"{at}.{n}", claim[n], dns1123_subdomain_errors(claim[n]))
    return errors


def _host_network(field: str, containers: Sequence[Obj], in_pod: bool) -> list[FieldError]:
    """Validate host ports with hostNetwork: they equal the container ports. In a template they may be unset."""
    errors: list[FieldError] = []
    for i, container in enumerate(containers):
        for j, port in enumerate(container.get("ports") or ()):
            host, number = port.get("hostPort", 0), port.get("containerPort", 0)
            if host != number and (in_pod or host):
                detail = "must match `containerPort` when `hostNetwork` is true"
                errors.append(invalid(f"{field}[{i}].ports[{j}].hostPort", host, detail))
    return errors


def _scheduling_gates(field: str, gates: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, gate in enumerate(gates):
        name = gate.get("name", "")
        errors += each_invalid(f"{field}[{i}]", name, qualified_name_errors(name))
        if name in seen:
            errors.append(duplicate(f"{field}[{i}]", name))
        seen.add(name)
    return errors


def _dns_config(field: str, config: Obj | None, policy: str) -> list[FieldError]:
    servers = (config or {}).get("nameservers") or []
    if policy == "None":
        if config is None:
            return [required(field, "must provide `dnsConfig` when `dnsPolicy` is None")]
        if not servers:
            detail = "must provide at least one DNS nameserver when `dnsPolicy` is None"
            return [required(f"{field}.nameservers", detail)]
    config = config or {}
    errors: list[FieldError] = []
    if len(servers) > _MAX_NAMESERVERS:
        detail = f"must not have more than {_MAX_NAMESERVERS} nameservers"
        errors.append(invalid(f"{field}.nameservers", servers, detail))
    for i, server in enumerate(servers):
        errors += each_invalid(f"{field}.nameservers[{i}]", server, ip_errors(server))
    searches = config.get("searches") or []
    if len(searches) > _MAX_SEARCH_PATHS:
        detail = f"must not have more than {_MAX_SEARCH_PATHS} search paths"
        errors.append(invalid(f"{field}.searches", searches, detail))
    if len(" ".join(searches)) > _MAX_SEARCH_CHARACTERS:
        detail = f"must not have more than {_MAX_SEARCH_CHARACTERS} characters (including spaces) in the search list"
        errors.append(invalid(f"{field}.searches", searches, detail))
    for i, search in enumerate(searches):
        if search != ".":
            name = search.removesuffix(".")
            errors += each_invalid(f"{field}.searches[{i}]", name, search_domain_errors(name))
    for i, option in enumerate(config.get("options") or ()):
        if not option.get("name"):
            errors.append(required(f"{field}.options[{i}]", "must not be empty"))
    return errors


def _host_aliases(field: str, aliases: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, alias in enumerate(aliases):
        ip = alias.get("ip", "")
        errors += each_invalid(f"{field}[{i}].ip", ip, ip_errors(ip))
        for j, name in enumerate(alias.get("hostnames") or ()):
            errors += each_invalid(f"{field}[{i}].hostnames[{j}]", name, dns1123_subdomain_errors(name))
    return errors


# Validation of a pod template (core/validation, ValidatePodTemplateSpec).

_template_spec = skipping_valid(pod_spec)


def pod_template(path: str, template: Obj) -> list[FieldError]:
    """Validate the template at `path`. In Kubernetes' messages the paths of labels and annotations lack `metadata`."""
    metadata, spec = template.get("metadata") or {}, template.get("spec") or {}
    annotations = metadata.get("annotations")
    errors = meta.labels(f"{path}.labels", metadata.get("labels"))
    errors += meta.annotations(f"{path}.annotations", annotations)
    errors += pod_annotations(f"{path}.annotations", annotations, spec)
    errors += _template_spec(f"{path}.spec", spec)
    errors += matching_profiles(f"{path}.spec", annotations, spec)
    if spec.get("ephemeralContainers"):
        errors.append(forbidden(f"{path}.spec.ephemeralContainers", "ephemeral containers not allowed in pod template"))
    return errors
