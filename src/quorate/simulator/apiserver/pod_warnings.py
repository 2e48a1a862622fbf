"""Warnings about questionable settings of pods and pod templates (Kubernetes: pkg/api/pod/warnings).

`path` is the path of the template, e.g. "spec.template"; "" for a Pod.
"""

from collections.abc import Iterator

from quorate.kube import Obj, quantity
from quorate.kube.names import dns1123_label_errors, label_value_errors
from quorate.simulator.apiserver.address_warnings import ip_warnings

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
_NO_POD = "a null labelSelector results in matching no pod"


def name_warnings(obj: Obj, use: str) -> list[str]:
    """Return the warning for a name that is no DNS label although it is also used for `use`, e.g. hostnames."""
    errors = dns1123_label_errors(obj["metadata"].get("name", ""))
    advice = "which can result in surprising behavior; a DNS label is recommended"
    return [f"metadata.name: this is used in {use}, {advice}: [{' '.join(errors)}]"] if errors else []


def pod_warnings(pod: Obj) -> list[str]:
    return template_warnings("", pod)


def template_warnings(path: str, template: Obj) -> list[str]:
    meta, spec = template.get("metadata") or {}, template.get("spec") or {}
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
    out += _duplicates(f"{at}.hostAliases", spec, "hostAliases", "ip")
    out += _duplicates(f"{at}.imagePullSecrets", spec, "imagePullSecrets", "name")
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
        resources = container.get("resources") or {}
        for name in ("memory", "ephemeral-storage"):
            for part in ("limits", "requests"):
                amounts = resources.get(part) or {}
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
        field = "requiredDuringSchedulingIgnoredDuringExecution"
        for i, term in enumerate((nodes.get(field) or {}).get("nodeSelectorTerms") or ()):
            out += _term(f"{at}.affinity.nodeAffinity.{field}.nodeSelectorTerms[{i}]", term)
        field = "preferredDuringSchedulingIgnoredDuringExecution"
        for i, preferred in enumerate(nodes.get(field) or ()):
            term, path = preferred.get("preference") or {}, f"{at}.affinity.nodeAffinity.{field}[{i}].preference"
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


def _volume_warnings(at: str, volumes: list[Obj]) -> list[str]:
    out: list[str] = []
    for i, volume in enumerate(volumes):
        for kind in volume:
            if kind in _DEPRECATED_VOLUMES:
                field = "storageOS" if kind == "storageos" else kind
                out.append(f"{at}.volumes[{i}].{field}: {_DEPRECATED_VOLUMES[kind]}")
        claim = ((volume.get("ephemeral") or {}).get("volumeClaimTemplate") or {}).get("spec") or {}
        for part in ("requests", "limits"):
            amounts = (claim.get("resources") or {}).get(part) or {}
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


def _duplicates(field_path: str, spec: Obj, field: str, key: str) -> list[str]:
    out: list[str] = []
    seen: set[str] = set()
    for i, item in enumerate(spec.get(field) or ()):
        value = item.get(key, "")
        if value in seen:
            out.append(f'{field_path}[{i}].{key}: duplicate {key} "{value}"')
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
    out: list[str] = []
    seen: dict[tuple[int, str], list[tuple[str, Obj]]] = {}
    for field_path, container in _containers(at, spec):
        for i, port in enumerate(container.get("ports") or ()):
            place = f"{field_path}.ports[{i}]"
            if port.get("hostIP") and not port.get("hostPort"):
                out.append(f"{place}: hostIP set without hostPort: {_go_port(port)}")
            same_port = seen.setdefault((port.get("containerPort", 0), port.get("protocol", "")), [])
            for other, other_port in same_port:
                kind = _port_conflict(port, other_port)
                if kind:
                    out.append(f"{place}: {kind} port definition with {other}")
            same_port.append((place, port))
    names: dict[str, str] = {}
    for field_path, container in _containers(at, spec):
        for i, port in enumerate(container.get("ports") or ()):
            place, name = f"{field_path}.ports[{i}]", port.get("name")
            if name and names.setdefault(name, place) != place:
                first = names[name]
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
        for i, term in enumerate(terms.get("requiredDuringSchedulingIgnoredDuringExecution") or ()):
            if term.get("labelSelector") is None:
                field_path = f"{at}.affinity.{field}.requiredDuringSchedulingIgnoredDuringExecution[{i}]"
                out.append(f"{field_path}.labelSelector: {_NO_POD}")
        for i, weighted in enumerate(terms.get("preferredDuringSchedulingIgnoredDuringExecution") or ()):
            if (weighted.get("podAffinityTerm") or {}).get("labelSelector") is None:
                field_path = (
                    f"{at}.affinity.{field}.preferredDuringSchedulingIgnoredDuringExecution[{i}].podAffinityTerm"
                )
                out.append(f"{field_path}.labelSelector: {_NO_POD}")
    return out
