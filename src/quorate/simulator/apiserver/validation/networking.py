"""Validation of the kinds of networking.k8s.io (Kubernetes: pkg/apis/networking/validation)."""

import ipaddress
import re
from typing import Any

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.string_formats import is_cidr
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import (
    Errors,
    at_most,
    cidr_errors,
    domain_prefixed_errors,
    ip_errors,
    ip_version,
    path_segment_errors,
    port_errors,
    port_name_errors,
)
from quorate.simulator.apiserver.validation.internal_form import internal_struct

CLASS = "kubernetes.io/ingress.class"
_SEQUENCES, _ENDS = ("//", "/./", "/../", "%2f", "%2F"), ("/..", "/.")
_WILDCARD = r"\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*"
MAX_CONTROLLER_LENGTH = 250
_PATH = r"[A-Za-z0-9/\-._~%!$&'()*+,;=:]+"

# Ingress and IngressClass.


def _ingress(obj: Fields) -> None:
    _ingress_update(obj)
    annotated, name = (obj["metadata"].get("annotations") or {}).get(CLASS), obj.child("spec").get("ingressClassName")
    if annotated is not None and name is not None and annotated != name:
        obj.invalid(f"annotations.{CLASS}", "must match `ingressClassName` when both are specified", annotated)


def _ingress_update(new: Fields, old: Obj | None = None) -> None:
    spec = new.child("spec")
    if spec.has("defaultBackend"):
        _backend(spec.child("defaultBackend"))
    elif not spec.get("rules"):
        spec.invalid("", "either `defaultBackend` or `rules` must be specified", None)
    for rule in spec.each("rules"):
        rule.check("host", _not_an_ip_errors)
        rule.check_unless_empty("host", _host_errors)
        if rule.has("http") and (http := rule.child("http")).require("paths"):
            for path in http.each("paths"):
                _path(path)
    for tls in spec.each("tls"):
        tls.check_each("hosts", _host_errors)
        tls.check_unless_empty("secretName", dns1123_subdomain_errors)
    spec.check_if_set("ingressClassName", dns1123_subdomain_errors)


def _ingress_status(new: Fields, old: Obj) -> None:
    for point in new.child("status").child("loadBalancer").each("ingress"):
        point.check_unless_empty("ip", ip_errors)
        point.check_unless_empty("hostname", dns1123_subdomain_errors)
        point.check("hostname", _not_an_ip_errors)


def _not_an_ip_errors(host: str) -> Errors:
    return ("must be a DNS name, not an IP address",) if ip_version(host) else ()


def _host_errors(host: str) -> tuple[str, ...]:
    if "*" not in host:
        return dns1123_subdomain_errors(host)
    errors = [] if len(host) <= 253 else [at_most(253)]
    if not re.fullmatch(_WILDCARD, host):
        errors.append(
            "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of "
            "lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', "
            f"regex used for validation is '{_WILDCARD}')"
        )
    return tuple(errors)


def _path(path: Fields) -> None:
    if not path.require_set("pathType", "pathType must be specified"):
        return
    text, is_strict = path.text("path"), path["pathType"] != "ImplementationSpecific"
    if path.one_of("pathType", ("Exact", "ImplementationSpecific", "Prefix")):
        if (text or is_strict) and not text.startswith("/"):
            path.invalid("path", "must be an absolute path")
        if is_strict:
            path.check("path", _path_errors)
    _backend(path.child("backend"))


def _path_errors(path: str) -> list[str]:
    errors = [f"must not contain '{part}'" for part in _SEQUENCES if part in path]
    return errors + [f"cannot end with '{end}'" for end in _ENDS if path.endswith(end)]


def _backend(backend: Fields) -> None:
    if backend.has("resource") and backend.has("service"):
        backend.invalid("", "cannot set both resource and service backends")
    elif backend.has("resource"):
        _typed_reference(backend.child("resource"))
    elif not backend.has("service"):
        backend.invalid("", "resource or service backend is required")
    else:
        backend.child("service").check_required("name", dns1123_label_errors)
        port = backend.child("service").child("port")
        if port.get("name") and port.get("number"):
            backend.invalid("", "cannot set both port name & port number")
        elif port.get("name"):
            port.check("name", port_name_errors)
        elif port.get("number"):
            port.check("number", port_errors)
        else:
            backend.required("", "port name or number is required")


def _typed_reference(ref: Fields) -> None:
    ref.check_if_set("apiGroup", dns1123_subdomain_errors)
    ref.check_required("kind", path_segment_errors)
    ref.check_required("name", path_segment_errors)


def _ingress_class(obj: Fields) -> None:
    spec = obj.child("spec")
    spec.max_length("controller", MAX_CONTROLLER_LENGTH)
    if spec.check_required("controller", domain_prefixed_errors):
        host, _, path = spec["controller"].partition("/")
        spec.check("controller", dns1123_subdomain_errors, host)
        if not re.fullmatch(_PATH, path):
            spec.invalid("controller", f"Invalid path (regex used for validation is '{_PATH}')", path)
    if not spec.has("parameters"):
        return
    parameters = spec.child("parameters")
    _typed_reference(parameters)
    if parameters.require_set("scope") and parameters.one_of("scope", ("Cluster", "Namespace")):
        detail = f"`parameters.scope` is set to '{parameters['scope']}'"
        if parameters["scope"] == "Cluster":
            parameters.forbid("namespace", detail=detail)
        elif parameters.require_set("namespace", detail):
            parameters.check("namespace", dns1123_label_errors)


def _ingress_class_update(new: Fields, old: Obj) -> None:
    spec = new.child("spec")
    if spec.changed(old.get("spec"), "controller"):
        spec.immutable("controller", spec.text("controller"))
    _ingress_class(new)


# NetworkPolicy.


def _network_policy(obj: Fields) -> None:
    spec, types = obj.child("spec"), ("Ingress", "Egress")
    meta.label_selector(spec, "podSelector")
    for direction, peers in (("ingress", "from"), ("egress", "to")):
        for rule in spec.each(direction):
            for port in rule.each("ports"):
                _policy_port(port)
            for peer in rule.each(peers):
                _peer(peer)
    if len(spec.get("policyTypes") or ()) > len(types):
        spec.invalid("policyTypes", "may not specify more than two policyTypes")
    else:
        spec.each_one_of("policyTypes", types)


def _policy_port(port: Fields) -> None:
    port.one_of_if_set("protocol", ("TCP", "UDP", "SCTP"))
    if isinstance(port.get("port"), int):
        port.check_number("port", port_errors)
        if port.has("endPort") and port["endPort"] < port["port"]:
            port.invalid("endPort", "must be greater than or equal to `port`")
        port.check_if_set("endPort", port_errors)
        return
    if port.has("endPort"):
        port.invalid(
            "endPort", f"may not be specified when `port` is {'non-numeric' if port.has('port') else 'not specified'}"
        )
    port.check_if_set("port", port_name_errors)


def _peer(peer: Fields) -> None:
    selectors = list(filter(peer.has, ("podSelector", "namespaceSelector")))
    for name in selectors:
        meta.label_selector(peer, name)
    if peer.has("ipBlock"):
        _ip_block(peer.child("ipBlock"))
        if selectors:
            peer.forbidden("", "may not specify both ipBlock and another peer")
    elif not selectors:
        peer.required("", "must specify a peer")


def _ip_block(block: Fields) -> None:
    block.check_required("cidr", cidr_errors)
    parent = _network(block.text("cidr"))
    for at, part in block.entries("except") if parent is not None else ():
        block.check(at, cidr_errors, part)
        inner = _network(part)
        if inner is not None and (inner.version != parent.version or not inner.subnet_of(parent) or inner == parent):
            block.invalid(at, "must be a strict subset of `cidr`", part)


def _network(text: str) -> Any:
    """Return the _network of a CIDR; None if the text is invalid."""
    if "/" not in text:
        return None
    try:
        return ipaddress.ip_network(text, strict=False)
    except ValueError:
        return None


# IPAddress and ServiceCIDR.


def _ip_address(obj: Fields) -> None:
    """The name is the address; `meta` validates it."""
    spec = obj.child("spec")
    if spec.require_set("parentRef"):
        parent = spec.child("parentRef")
        parent.check_unless_empty("group", dns1123_subdomain_errors)
        parent.check_required("resource", path_segment_errors)
        parent.check_required("name", path_segment_errors)
        parent.check("namespace", path_segment_errors)


def _ip_address_update(new: Fields, old: Obj) -> None:
    parent = new.child("spec").get("parentRef")
    if parent != (old.get("spec") or {}).get("parentRef"):
        shown = None if parent is None else internal_struct(parent, group="", resource="", namespace="", name="")
        new.immutable("spec.parentRef", shown)


def _service_cidr(obj: Fields) -> None:
    spec = obj.child("spec")
    if not spec.require("cidrs", detail="at least one CIDR required"):
        return
    blocks = spec["cidrs"]
    if len(blocks) > 2:
        spec.invalid("cidrs", "may only hold up to 2 values", {"CIDRs": blocks})
    elif len(blocks) == 2 and {ipaddress.ip_interface(block).version for block in blocks if is_cidr(block)} != {4, 6}:
        detail = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        spec.invalid("cidrs", detail, {"CIDRs": blocks})
    else:
        spec.check_each("cidrs", lambda block: cidr_errors(block) or _form_errors(block))


def _form_errors(block: str) -> tuple[str, ...]:
    plain = str(ipaddress.ip_network(block))
    return () if plain == block else (f'must be in canonical form ("{plain}")',)


def _service_cidr_update(new: Fields, old: Obj) -> None:
    new.child("spec").unchanged(old.get("spec"), "cidrs")


RULES = {
    "ingresses.networking.k8s.io": Rules(_ingress, _ingress_update, _ingress_status),
    "ingressclasses.networking.k8s.io": Rules(_ingress_class, _ingress_class_update),
    "networkpolicies.networking.k8s.io": Rules(_network_policy),
    "ipaddresses.networking.k8s.io": Rules(_ip_address, _ip_address_update),
    "servicecidrs.networking.k8s.io": Rules(_service_cidr, _service_cidr_update),
}
