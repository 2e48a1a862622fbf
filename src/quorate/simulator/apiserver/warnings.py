"""The warnings that a write gets for deprecated or doubtful fields."""

from base64 import b64decode
from collections.abc import Callable, Iterator
from functools import partial
from ipaddress import IPv6Address, ip_address, ip_interface

from quorate.kube import Obj, quantity
from quorate.kube.claims import BETA_CLASS
from quorate.kube.names import dns1123_label_errors, label_value_errors
from quorate.kube.objects import annotations_of, field_at, metadata_of, resources_of, spec_of
from quorate.kube.regexes import lazy_regex

# Warnings about IP addresses that are valid but not in the usual form (Kubernetes: GetWarningsForIP, GetWarningsForCIDR).


def _not_canonical(parse: Callable[[str], object], what: str, path: str, text: str) -> list[str]:
    try:
        parsed = parse(text)
    except ValueError:
        return []
    if not isinstance(parsed, IPv6Address) or str(parsed) == text:
        return []
    return [f'{path}: IPv6 {what} "{text}" should be in RFC 5952 canonical format ("{parsed}")']


ip_warnings = partial(_not_canonical, ip_address, "address")
cidr_warnings = partial(_not_canonical, ip_interface, "CIDR value")


# Warnings that Kubernetes sends with every response about a deprecated kind.

DEPRECATION_WARNINGS = {
    "endpoints": "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
    "componentstatuses": "v1 ComponentStatus is deprecated in v1.19+",
}
"""By resource."""


# Warnings about questionable settings of pods and pod templates (Kubernetes: pkg/api/pod/warnings).
#
# `path` is the path of the template, e.g. "spec.template"; "" for a Pod.

DEPRECATED_LABELS = {
    "beta.kubernetes.io/arch": 'deprecated since v1.14; use "kubernetes.io/arch" instead',
    "beta.kubernetes.io/os": 'deprecated since v1.14; use "kubernetes.io/os" instead',
    "failure-domain.beta.kubernetes.io/region": 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
    "failure-domain.beta.kubernetes.io/zone": 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
    "beta.kubernetes.io/instance-type": 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
}
_DEPRECATED_ANNOTATIONS = {
    "scheduler.alpha.kubernetes.io/critical-pod": 'non-functional in v1.16+; use the "priorityClassName" field instead',
    "security.alpha.kubernetes.io/sysctls": 'non-functional in v1.11+; use the "sysctls" field instead',
    "security.alpha.kubernetes.io/unsafe-sysctls": 'non-functional in v1.11+; use the "sysctls" field instead',
}
_DEPRECATED_VOLUMES = {
    "photonPersistentDisk": "deprecated in v1.11, non-functional in v1.16+",
    "gitRepo": "deprecated in v1.11, and disabled by default in v1.33+",
    "scaleIO": "deprecated in v1.16, non-functional in v1.22+",
    "flocker": "deprecated in v1.22, non-functional in v1.25+",
    "storageos": "deprecated in v1.22, non-functional in v1.25+",
    "quobyte": "deprecated in v1.22, non-functional in v1.25+",
    "glusterfs": "deprecated in v1.25, non-functional in v1.26+",
    "cephfs": "deprecated in v1.28, non-functional in v1.31+",
    "rbd": "deprecated in v1.28, non-functional in v1.31+",
}
_SECCOMP = "seccomp.security.alpha.kubernetes.io/pod"
_SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/"
_SECCOMP_FIELD = 'non-functional in v1.27+; use the "seccompProfile" field instead'
_APPARMOR = "container.apparmor.security.beta.kubernetes.io/"
REQUIRED, PREFERRED = (f"{how}DuringSchedulingIgnoredDuringExecution" for how in ("required", "preferred"))
_NO_POD = "a null labelSelector results in matching no pod"


def name_warnings(obj: Obj, use: str) -> list[str]:
    """Return the warning for a name that is no DNS label although it is also used for `use`, e.g. hostnames."""
    errors = dns1123_label_errors(obj["metadata"].get("name", ""))
    advice = "which can result in surprising behavior; a DNS label is recommended"
    return [f"metadata.name: this is used in {use}, {advice}: [{' '.join(errors)}]"] if errors else []


def pod_warnings(pod: Obj) -> list[str]:
    return template_warnings("", pod)


def template_warnings(path: str, template: Obj) -> list[str]:
    meta, spec = metadata_of(template), spec_of(template)
    at = f"{path}.spec" if path else "spec"
    annotations_path = f"{path}.metadata.annotations" if path else "metadata.annotations"
    out = _node_label_warnings(at, spec)
    annotations = meta.get("annotations") or {}
    out += [
        f"{annotations_path}[{key}]: {message}"
        for key, message in _DEPRECATED_ANNOTATIONS.items()
        if key in annotations
    ]
    if spec.get("volumes"):
        out += _volume_warnings(at, spec["volumes"])
    out += _duplicates(at, spec, "hostAliases", "ip")
    out += _duplicates(at, spec, "imagePullSecrets", "name")
    for i, secret in enumerate(spec.get("imagePullSecrets") or ()):
        if not secret.get("name"):
            out.append(f'{at}.imagePullSecrets[{i}].name: invalid empty name ""')
    out += fractions(f"{at}.overhead", spec.get("overhead") or {})
    security = spec.get("securityContext") or {}
    if _SECCOMP in annotations and "seccompProfile" not in security:
        out.append(f"{annotations_path}[{_SECCOMP}]: {_SECCOMP_FIELD}")
    for field_path, container in _containers(at, spec):
        if annotations:
            out += _profile_annotations(bool(path), annotations_path, annotations, container, security)
        for name in ("memory", "ephemeral-storage"):
            for part in ("limits", "requests"):
                amounts = resources_of(container, part)
                if name in amounts:
                    out += fractions(f"{field_path}.resources.{part}", {name: amounts[name]})
        out += _hidden_variables(field_path, container)
    out += _ports(at, spec)
    grace = spec.get("terminationGracePeriodSeconds")
    if grace is not None and grace < 0:
        message = "must be >= 0; negative values are invalid and will be treated as 1"
        out.append(f"{at}.terminationGracePeriodSeconds: {message}")
    out += _affinities(at, spec.get("affinity") or {})
    for i, server in enumerate((spec.get("dnsConfig") or {}).get("nameservers") or ()):
        out += ip_warnings(f"{at}.dnsConfig.nameservers[{i}]", server)
    for i, alias in enumerate(spec.get("hostAliases") or ()):
        out += ip_warnings(f"{at}.hostAliases[{i}].ip", alias.get("ip", ""))
    return out


def _containers(at: str, spec: Obj) -> Iterator[tuple[str, Obj]]:
    for field in ("initContainers", "containers", "ephemeralContainers"):
        for i, container in enumerate(spec.get(field) or ()):
            yield f"{at}.{field}[{i}]", container


def _node_label_warnings(at: str, spec: Obj) -> list[str]:
    """Warn about deprecated node labels."""
    out = [
        f"{at}.nodeSelector[{key}]: {DEPRECATED_LABELS[key]}"
        for key in spec.get("nodeSelector") or ()
        if key in DEPRECATED_LABELS
    ]
    nodes = (spec.get("affinity") or {}).get("nodeAffinity")
    if nodes:
        for i, term in enumerate(field_at(nodes, REQUIRED).get("nodeSelectorTerms") or ()):
            out += _term(f"{at}.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms[{i}]", term)

        for i, preferred in enumerate(nodes.get(PREFERRED) or ()):
            term, path = preferred.get("preference") or {}, f"{at}.affinity.nodeAffinity.{PREFERRED}[{i}].preference"
            out += _term(path, term, check_values=True)
    for i, constraint in enumerate(spec.get("topologySpreadConstraints") or ()):
        field_path, key = f"{at}.topologySpreadConstraints[{i}]", constraint.get("topologyKey", "")
        if key in DEPRECATED_LABELS:
            out.append(f"{field_path}.topologyKey: {key} is {DEPRECATED_LABELS[key]}")
        if constraint.get("labelSelector") is None:
            out.append(f"{field_path}.labelSelector: {_NO_POD}")
    return out


def _term(field_path: str, term: Obj, *, check_values: bool = False) -> list[str]:
    out: list[str] = []
    for i, expression in enumerate(term.get("matchExpressions") or ()):
        path, key = f"{field_path}.matchExpressions[{i}]", expression.get("key", "")
        if key in DEPRECATED_LABELS:
            out.append(f"{path}.key: {key} is {DEPRECATED_LABELS[key]}")
        if check_values:
            for j, value in enumerate(expression.get("values") or ()):
                out += [f"{path}.values[{j}]: {value} is invalid, {message}" for message in label_value_errors(value)]
    return out


def _deprecated_volume(kind: str) -> str:
    return f"{'storageOS' if kind == 'storageos' else kind}: {_DEPRECATED_VOLUMES[kind]}"


def _volume_warnings(at: str, volumes: list[Obj]) -> list[str]:
    out: list[str] = []
    for i, volume in enumerate(volumes):
        out += [f"{at}.volumes[{i}].{_deprecated_volume(kind)}" for kind in volume if kind in _DEPRECATED_VOLUMES]
        claim = field_at(volume, "ephemeral", "volumeClaimTemplate", "spec")
        for part in ("requests", "limits"):
            amounts = resources_of(claim, part)
            out += fractions(f"{at}.volumes[{i}].ephemeral.volumeClaimTemplate.spec.resources.{part}", amounts)
    for volume in volumes:
        name = volume.get("name", "")
        for field, kind, named in (("configMap", "ConfigMap", "name"), ("secret", "Secret", "secretName")):
            source = volume.get(field) or {}
            paths = [(item.get("path", ""), "") for item in source.get("items") or ()]
            out += _overlapping_paths(f'volume "{name}" ({kind} "{source.get(named, "")}")', paths)
        files = (volume.get("downwardAPI") or {}).get("items") or ()
        out += _overlapping_paths(f'volume "{name}" (DownwardAPI)', [(item.get("path", ""), "") for item in files])
        if volume.get("projected") is not None:
            sources = volume["projected"].get("sources") or ()
            out += [f'volume "{name}" (Projected) has no sources provided' for source in sources if not source]
            paths = [path for source in sources for path in _projected_paths(source)]
            out += _overlapping_paths(f'volume "{name}" (Projected)', paths)
    return out


def _projected_paths(source: Obj) -> list[tuple[str, str]]:
    """Return the (path, source) of each file of a projected volume's source."""
    for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
        if source.get(field) is not None:
            named = f'{kind} "{source[field].get("name", "")}"'
            return [(item.get("path", ""), named) for item in source[field].get("items") or ()]
    if source.get("downwardAPI") is not None:
        return [(item.get("path", ""), "DownwardAPI") for item in source["downwardAPI"].get("items") or ()]
    if source.get("serviceAccountToken") is not None:
        return [(source["serviceAccountToken"].get("path", ""), "ServiceAccountToken")]
    bundle, certificate = source.get("clusterTrustBundle"), source.get("podCertificate") or {}
    if bundle is not None:
        return [(bundle.get("path", ""), f'ClusterTrustBundle "{bundle.get("name") or bundle.get("signerName", "")}"')]
    fields = (("certificateChainPath", "chain"), ("keyPath", "key"), ("credentialBundlePath", "credential bundle"))
    return [(certificate[field], f"PodCertificate {what}") for field, what in fields if certificate.get(field)]


def _overlapping_paths(what: str, paths: list[tuple[str, str]]) -> list[str]:
    """Warn about equal or nested paths, where one file hides the other. `paths` are (path, source or "")."""
    out: list[str] = []
    seen: list[tuple[str, str]] = []
    for path, source in paths:
        path = path.rstrip("/")
        for other, other_source in seen:
            if path and other and (f"{other}/".startswith(f"{path}/") or f"{path}/".startswith(f"{other}/")):
                out.append(f"{what}: overlapping paths: {_file(path, source)} with {_file(other, other_source)}")
        seen.append((path, source))
    return out


def _file(path: str, source: str) -> str:
    return f'"{path}" ({source})' if source else f'"{path}"'


def _duplicates(at: str, spec: Obj, field: str, key: str) -> list[str]:
    out: list[str] = []
    seen: set[str] = set()
    for i, item in enumerate(spec.get(field) or ()):
        value = item.get(key, "")
        if value in seen:
            out.append(f'{at}.{field}[{i}].{key}: duplicate {key} "{value}"')
        seen.add(value)
    return out


def fractions(field_path: str, amounts: Obj) -> list[str]:
    """Warn about amounts with fractions of a byte."""
    return [
        f'{field_path}[{name}]: fractional byte value "{amounts[name]}" is invalid, must be an integer'
        for name in ("memory", "ephemeral-storage", "storage")
        if name in amounts and quantity.milli(amounts[name]) % 1000
    ]


def _profile_annotations(
    in_template: bool, annotations_path: str, annotations: Obj, container: Obj, security: Obj
) -> list[str]:
    """Warn about a container's security profiles in annotations without the corresponding field."""
    out: list[str] = []
    context, name = container.get("securityContext") or {}, container.get("name", "")
    if _SECCOMP_CONTAINER + name in annotations and "seccompProfile" not in context:
        out.append(f"{annotations_path}[{_SECCOMP_CONTAINER}{name}]: {_SECCOMP_FIELD}")
    has_profile = "appArmorProfile" in context or "appArmorProfile" in security
    if in_template and not has_profile and _APPARMOR + name in annotations:
        message = 'deprecated since v1.30; use the "appArmorProfile" field instead'
        out.append(f"{annotations_path}[{_APPARMOR}{name}]: {message}")
    return out


def _hidden_variables(field_path: str, container: Obj) -> list[str]:
    """Warn about variables that are set twice, unless the second value refers to the first."""
    out: list[str] = []
    seen: set[str] = set()
    for i, variable in enumerate(container.get("env") or ()):
        name, value = variable.get("name", ""), variable.get("value", "")
        reference = f"$({name})"
        if name in seen and ("valueFrom" in variable or value == reference or reference not in value):
            out.append(
                f'{field_path}.env[{i}]: hides previous definition of "{name}", which may be dropped when using apply'
            )
        seen.add(name)
    return out


def _ports(at: str, spec: Obj) -> list[str]:
    ports = [
        (f"{path}.ports[{i}]", port)
        for path, container in _containers(at, spec)
        for i, port in enumerate(container.get("ports") or ())
    ]
    out: list[str] = []
    seen: dict[tuple[int, str], list[tuple[str, Obj]]] = {}
    for place, port in ports:
        if port.get("hostIP") and not port.get("hostPort"):
            out.append(f"{place}: hostIP set without hostPort: {_go_port(port)}")
        same_port = seen.setdefault((port.get("containerPort", 0), port.get("protocol", "")), [])
        for other, other_port in same_port:
            if kind := _port_conflict(port, other_port):
                out.append(f"{place}: {kind} port definition with {other}")
        same_port.append((place, port))
    names: dict[str, str] = {}
    for place, port in ports:
        name = port.get("name")
        if name and (first := names.setdefault(name, place)) != place:
            effect = f"services and probes that select ports by name will use {first}"
            out.append(f'{place}: duplicate port name "{name}" with {first}, {effect}')
    return out


def _go_port(port: Obj) -> str:
    """Return a port as Go prints the struct."""
    fields = ("name", "hostPort", "containerPort", "protocol", "hostIP")
    shown = (f"{f[0].upper()}{f[1:]}:{port.get(f, 0 if f.endswith('Port') else '')}" for f in fields)
    return "{" + " ".join(shown) + "}"


def _port_conflict(port: Obj, other_port: Obj) -> str:
    ip, other_ip = port.get("hostIP", ""), other_port.get("hostIP", "")
    number, other_number = port.get("hostPort", 0), other_port.get("hostPort", 0)
    if ip == other_ip and number == other_number:
        return "duplicate"
    if not number or not other_number:
        return "overlapping"
    return "dangerously ambiguous" if number == other_number and bool(ip) != bool(other_ip) else ""


def _affinities(at: str, affinity: Obj) -> list[str]:
    out: list[str] = []
    for field in ("podAffinity", "podAntiAffinity"):
        terms = affinity.get(field) or {}
        for i, term in enumerate(terms.get(REQUIRED) or ()):
            if term.get("labelSelector") is None:
                field_path = f"{at}.affinity.{field}.{REQUIRED}[{i}]"
                out.append(f"{field_path}.labelSelector: {_NO_POD}")
        for i, weighted in enumerate(terms.get(PREFERRED) or ()):
            if (weighted.get("podAffinityTerm") or {}).get("labelSelector") is None:
                field_path = f"{at}.affinity.{field}.{PREFERRED}[{i}].podAffinityTerm"
                out.append(f"{field_path}.labelSelector: {_NO_POD}")
    return out


# Warnings about questionable settings of kinds other than pods (Kubernetes: WarningsOnCreate and WarningsOnUpdate).
#
# Each function takes the new and the old object (None for a create) and returns the texts of the Warning headers.

_HINTS = "service.kubernetes.io/topology-aware-hints"
_INGRESS_CLASS = "kubernetes.io/ingress.class"
_MOUNTABLE = "kubernetes.io/enforce-mountable-secrets"
_MAX_COMPLETIONS, _MAX_PARALLELISM = 100_000, 10_000
_REMOVED_VOLUMES = ("cephfs", "photonPersistentDisk", "scaleIO", "storageos", "glusterfs", "rbd")
"""Removed sources of PersistentVolumes."""
_PEM = lazy_regex(rb"-----BEGIN ([A-Z0-9 ]+)-----\s[A-Za-z0-9+/=\s]*-----END \1-----")


def service(obj: Obj, _: Obj | None) -> list[str]:
    spec = spec_of(obj)
    kind, external_ips = spec.get("type", ""), spec.get("externalIPs") or ()
    out: list[str] = []
    if _HINTS in annotations_of(obj):
        out.append(f"annotation {_HINTS} is deprecated, please use service.kubernetes.io/topology-mode instead")
    addresses = spec.get("clusterIPs") or ()
    if spec.get("clusterIP") not in (None, "", "None"):
        out += [text for i, ip in enumerate(addresses) for text in ip_warnings(f"spec.clusterIPs[{i}]", ip)]
    if kind == "ClusterIP" and spec.get("clusterIP") == "None":
        if spec.get("loadBalancerIP"):
            out.append("spec.loadBalancerIP is ignored for headless services")
        if external_ips:
            out.append("spec.externalIPs is ignored for headless services")
        if spec.get("sessionAffinity", "None") != "None":
            out.append("spec.SessionAffinity is ignored for headless services")
    out += [text for i, ip in enumerate(external_ips) for text in ip_warnings(f"spec.externalIPs[{i}]", ip)]
    if spec.get("loadBalancerIP"):
        out += ip_warnings("spec.loadBalancerIP", spec["loadBalancerIP"])
    for i, block in enumerate(spec.get("loadBalancerSourceRanges") or ()):
        out += cidr_warnings(f"spec.loadBalancerSourceRanges[{i}]", block)
    if kind == "ExternalName" and external_ips:
        out.append('spec.externalIPs is ignored when spec.type is "ExternalName"')
    if kind != "ExternalName" and spec.get("externalName"):
        out.append('spec.externalName is ignored when spec.type is not "ExternalName"')
    if spec.get("trafficDistribution") == "PreferClose":
        out.append('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"')
    return out


def network_policy(obj: Obj, _: Obj | None) -> list[str]:
    out: list[str] = []
    for way, peers in (("ingress", "from"), ("egress", "to")):
        for i, rule in enumerate(spec_of(obj).get(way) or ()):
            for j, peer in enumerate(rule.get(peers) or ()):
                block, path = peer.get("ipBlock") or {}, f"spec.{way}[{i}].{peers}[{j}].ipBlock"
                out += cidr_warnings(f"{path}.cidr", block.get("cidr") or "")
                for k, part in enumerate(block.get("except") or ()):
                    out += cidr_warnings(f"{path}.except[{k}]", part)
    return out


def _beta_class(obj: Obj) -> list[str]:
    if BETA_CLASS not in annotations_of(obj):
        return []
    return [f'metadata.annotations[{BETA_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead']


def claim(obj: Obj, _: Obj | None) -> list[str]:
    return _beta_class(obj) + _storage_warnings("spec", spec_of(obj))


def _storage_warnings(path: str, claim_spec: Obj) -> list[str]:
    out: list[str] = []
    for part in ("requests", "limits"):
        storage = resources_of(claim_spec, part).get("storage")
        if storage is not None:
            out += fractions(f"{path}.resources.{part}", {"storage": storage})
    return out


def volume(obj: Obj, _: Obj | None) -> list[str]:
    spec = spec_of(obj)
    out = _beta_class(obj)
    if spec.get("persistentVolumeReclaimPolicy") == "Recycle":
        message = "The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning."
        out.append(f"spec.persistentVolumeReclaimPolicy: {message}")
    terms = field_at(spec, "nodeAffinity", "required").get("nodeSelectorTerms") or ()
    for i, term in enumerate(terms):
        out += _term(f"spec.nodeAffinity.required.nodeSelectorTerms[{i}]", term)
    return out + [f"spec.{_deprecated_volume(kind)}" for kind in _REMOVED_VOLUMES if spec.get(kind) is not None]


def storage_class(obj: Obj, _: Obj | None) -> list[str]:
    return [
        f"allowedTopologies[{i}].matchLabelExpressions[{j}].key: {DEPRECATED_LABELS[expression['key']]}"
        for i, term in enumerate(obj.get("allowedTopologies") or ())
        for j, expression in enumerate(term.get("matchLabelExpressions") or ())
        if expression.get("key") in DEPRECATED_LABELS
    ]


def runtime_class(obj: Obj, _: Obj | None) -> list[str]:
    selector = (obj.get("scheduling") or {}).get("nodeSelector") or {}
    return [
        f"scheduling.nodeSelector: {DEPRECATED_LABELS[key]}" for key in sorted(selector) if key in DEPRECATED_LABELS
    ]


def ingress(obj: Obj, old: Obj | None) -> list[str]:
    if old is not None or _INGRESS_CLASS not in annotations_of(obj):
        return []
    if spec_of(obj).get("ingressClassName") is not None:
        return []
    return [f"annotation \"{_INGRESS_CLASS}\" is deprecated, please use 'spec.ingressClassName' instead"]


def service_account(obj: Obj, old: Obj | None) -> list[str]:
    if _MOUNTABLE not in annotations_of(obj) or (old is not None and _MOUNTABLE in annotations_of(old)):
        return []
    message = "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets"
    return [f"metadata.annotations[{_MOUNTABLE}]: {message}"]


def stateful_set(obj: Obj, old: Obj | None) -> list[str]:
    spec = spec_of(obj)
    child = "" if old is None else ".Spec"  # as Kubernetes spells it on updates
    out = [
        text
        for i, claim in enumerate(spec.get("volumeClaimTemplates") or ())
        for text in _storage_warnings(f"spec.volumeClaimTemplates[{i}]{child}", spec_of(claim))
    ]
    if (spec.get("revisionHistoryLimit") or 0) < 0:
        message = "a negative value retains all historical revisions; a value >= 0 is recommended"
        out.append(f"spec.revisionHistoryLimit: {message}")
    return out


def job(obj: Obj, _: Obj | None) -> list[str]:
    return _indexes("spec", spec_of(obj))


def cron_job(obj: Obj, _: Obj | None) -> list[str]:
    return _indexes("spec.jobTemplate.spec", field_at(obj, "spec", "jobTemplate", "spec"))


def _indexes(path: str, job: Obj) -> list[str]:
    if job.get("completionMode") != "Indexed":
        return []
    if (job.get("completions") or 0) <= _MAX_COMPLETIONS or (job.get("parallelism") or 0) <= _MAX_PARALLELISM:
        return []
    message = (
        "In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might "
        "not be able to track completedIndexes when a big number of indexes fail"
    )
    return [f"{path}: {message}"]


def secret(obj: Obj, _: Obj | None) -> list[str]:
    if obj.get("type") != "kubernetes.io/tls":
        return []
    data = obj.get("data") or {}
    error = _key_pair_error(*(b64decode(data.get(key) or "") for key in ("tls.crt", "tls.key")))
    return [f"tls: {error}"] if error else []


def _key_pair_error(certificate: bytes, key: bytes) -> str:
    """Return Go's error if the certificate or key is missing, else "". Whether they match is not checked."""
    parsed = [block.decode() for block in _PEM.findall(certificate)]
    if not parsed:
        return "failed to find any PEM data in certificate input"
    if "CERTIFICATE" not in parsed:
        if len(parsed) == 1 and parsed[0].endswith("PRIVATE KEY"):
            switched = "but did find a private key; PEM inputs may have been switched"
            return f"failed to find certificate PEM data in certificate input, {switched}"
        skipped = f"after skipping PEM blocks of the following types: [{' '.join(parsed)}]"
        return f'failed to find "CERTIFICATE" PEM block in certificate input {skipped}'
    parsed = [block.decode() for block in _PEM.findall(key)]
    if not parsed:
        return "failed to find any PEM data in key input"
    if any(block.endswith("PRIVATE KEY") for block in parsed):
        return ""
    if parsed == ["CERTIFICATE"]:
        return "found a certificate rather than a key in the PEM for the private key"
    skipped = f"after skipping PEM blocks of the following types: [{' '.join(parsed)}]"
    return f'failed to find PEM block with type ending in "PRIVATE KEY" in key input {skipped}'
