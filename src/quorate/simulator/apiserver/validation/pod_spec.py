"""Validation of the spec of a pod or of a pod template (core/validation, ValidatePodSpec and ValidatePodTemplateSpec)."""

from quorate.kube import Obj
from quorate.kube.caches import skipping_valid
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation import containers, meta, placement, security
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.fields import OWN, Fields, errors_of
from quorate.simulator.apiserver.validation.formats import MAX_INT32, at_most, between, ip_errors, search_domain_errors
from quorate.simulator.apiserver.validation.internal_form import internal_struct
from quorate.simulator.apiserver.validation.resources import pod_resources, requirements
from quorate.simulator.apiserver.validation.volumes import pod_volumes

RESTART_POLICIES = ["Always", "OnFailure", "Never"]
DNS_POLICIES = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"]
_MAX_NAMESERVERS = 3
_MAX_OVERRIDE_LENGTH = 64
_MAX_SEARCH_PATHS = 32
_MAX_SEARCH_CHARACTERS = 2048


def pod_template(owner: Fields, value: Obj | None = OWN) -> None:
    """Validate the field `template`. In Kubernetes' messages the paths of labels and annotations lack `metadata`."""
    template = owner.child("template", value)
    metadata, spec = template.child("", template.get("metadata")), template.get("spec") or {}
    meta.labels(metadata)
    meta.annotations(metadata)
    security.pod_annotations(metadata, spec)
    template.errors += _template_spec_errors(spec, template.at("spec"))
    security.matching_profiles(template)
    if spec.get("ephemeralContainers"):
        template.forbidden("spec.ephemeralContainers", "ephemeral containers not allowed in pod template")


@skipping_valid
def _template_spec_errors(spec: Obj, path: str) -> list[FieldError]:
    return errors_of(pod_spec, spec, path)


def pod_spec(spec: Fields, pod_name: str = "", in_pod: bool = False) -> None:
    """Validate a pod spec. `pod_name` is "" in a template."""
    spec.require_set("terminationGracePeriodSeconds")
    context = containers.PodContext(
        volumes=pod_volumes(spec, pod_name, in_pod),
        claims=_claims(spec),
        grace=spec.get("terminationGracePeriodSeconds"),
        restart_policy=spec.text("restartPolicy"),
        host_users=spec.get("hostUsers") is not False,
    )
    containers.validate(spec, context)
    if spec.get("resources"):
        pod_resources(spec, context.claims)
    if spec.get("hostNetwork"):
        _host_network(spec, in_pod)
    spec.one_of_required("restartPolicy", RESTART_POLICIES)
    spec.one_of_required("dnsPolicy", DNS_POLICIES)
    meta.labels(spec, "nodeSelector")
    security.pod_context(spec)
    if spec.get("affinity"):
        placement.affinity(spec.child("affinity"))
    if "dnsConfig" in spec or spec.get("dnsPolicy") == "None":
        _dns_config(spec)
    for gate in spec.each("readinessGates"):
        gate.check("conditionType", qualified_name_errors)
    gates: set[str] = set()
    for gate in spec.each("schedulingGates"):
        gate.check("", qualified_name_errors, gate.text("name"))
        gate.unique("", gates, gate.text("name"))
    placement.spread_constraints(spec)
    security.host_users(spec)
    _names(spec)
    if spec.has("preemptionPolicy"):
        spec.one_of_required("preemptionPolicy", ("PreemptLowerPriority", "Never"))
    if spec.get("overhead"):
        requirements(spec.child("overhead", {"limits": spec["overhead"]}))
    if spec.has("os"):
        security.operating_system(spec)
    security.host_process(spec)


def _names(spec: Fields) -> None:
    """Validate names of other objects and DNS names of the pod, in Kubernetes' order."""
    spec.check_unless_empty("serviceAccountName", dns1123_subdomain_errors)
    spec.check_unless_empty("nodeName", dns1123_subdomain_errors)
    if spec.has("activeDeadlineSeconds"):
        spec.within("activeDeadlineSeconds", 1, MAX_INT32, between(1, MAX_INT32))
    spec.check_unless_empty("hostname", dns1123_label_errors)
    spec.check_unless_empty("subdomain", dns1123_label_errors)
    if spec.has("hostnameOverride"):
        _hostname_override(spec)
    placement.tolerations(spec)
    spec.check_unless_empty("priorityClassName", dns1123_subdomain_errors)
    spec.check_unless_empty("runtimeClassName", dns1123_subdomain_errors)
    for alias in spec.each("hostAliases"):
        alias.check("ip", ip_errors)
        alias.check_each("hostnames", dns1123_subdomain_errors)


def _hostname_override(spec: Fields) -> None:
    """Validate hostnameOverride (feature HostnameOverride, on in 1.36)."""
    spec.check("hostnameOverride", dns1123_subdomain_errors)
    if len(spec["hostnameOverride"]) > _MAX_OVERRIDE_LENGTH:
        spec.invalid("hostnameOverride", at_most(_MAX_OVERRIDE_LENGTH))
    if spec.get("setHostnameAsFQDN"):
        spec.forbidden("setHostnameAsFQDN", "may not be set when hostnameOverride is specified")
    if spec.get("hostNetwork"):
        spec.forbidden("hostnameOverride", "may not be specified when hostNetwork is true")


def _claims(spec: Fields) -> set[str]:
    """Validate resourceClaims; return their names."""
    names: set[str] = set()
    for claim in spec.each("resourceClaims"):
        if claim.get("name") in names:
            claim.duplicate("name")
        elif claim.require("name"):
            claim.check("name", dns1123_label_errors)
            names.add(claim["name"])
        sources = [name for name in ("resourceClaimName", "resourceClaimTemplateName") if claim.has(name)]
        shown = internal_struct(claim, name="", resourceClaimName=None, resourceClaimTemplateName=None)
        if len(sources) > 1:
            claim.invalid(
                "", "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified", shown
            )
        elif not sources:
            claim.invalid("", "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`", shown)
        for name in sources:
            claim.check(name, dns1123_subdomain_errors)
    return names


def _host_network(spec: Fields, in_pod: bool) -> None:
    """Validate host ports with hostNetwork: they equal the container ports. In a template they may be unset."""
    for container in spec.each("containers"):
        for port in container.each("ports"):
            host = port.number("hostPort")
            if host != port.number("containerPort") and (in_pod or host):
                port.invalid("hostPort", "must match `containerPort` when `hostNetwork` is true", host)


def _dns_config(spec: Fields) -> None:
    config, reason = spec.child("dnsConfig"), "when `dnsPolicy` is None"
    if spec.get("dnsPolicy") == "None" and not (
        spec.require_set("dnsConfig", f"must provide `dnsConfig` {reason}")
        and config.require("nameservers", detail=f"must provide at least one DNS nameserver {reason}")
    ):
        return
    if len(config.get("nameservers") or ()) > _MAX_NAMESERVERS:
        config.invalid("nameservers", f"must not have more than {_MAX_NAMESERVERS} nameservers")
    config.check_each("nameservers", ip_errors)
    searches = config.get("searches") or []
    if len(searches) > _MAX_SEARCH_PATHS:
        config.invalid("searches", f"must not have more than {_MAX_SEARCH_PATHS} search paths")
    if len(" ".join(searches)) > _MAX_SEARCH_CHARACTERS:
        detail = f"must not have more than {_MAX_SEARCH_CHARACTERS} characters (including spaces) in the search list"
        config.invalid("searches", detail)
    for at, search in config.entries("searches"):
        if search != ".":
            config.check(at, search_domain_errors, search.removesuffix("."))
    for option in config.each("options"):
        if not option.get("name"):
            option.required("", "must not be empty")
