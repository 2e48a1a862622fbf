"""Warnings about questionable settings of kinds other than pods (Kubernetes: WarningsOnCreate and WarningsOnUpdate).

Each function takes the new and the old object (None for a create) and returns the texts of the Warning headers.
"""

from base64 import b64decode
from collections.abc import Iterator

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.simulator.apiserver.address_warnings import cidr_warnings, ip_warnings
from quorate.simulator.apiserver.pod_warnings import DEPRECATED_LABELS, fractions

_BETA_CLASS = "volume.beta.kubernetes.io/storage-class"
_HINTS = "service.kubernetes.io/topology-aware-hints"
_INGRESS_CLASS = "kubernetes.io/ingress.class"
_MOUNTABLE = "kubernetes.io/enforce-mountable-secrets"
_MAX_COMPLETIONS, _MAX_PARALLELISM = 100_000, 10_000
_REMOVED_VOLUMES = {
    "cephfs": ("cephfs", "deprecated in v1.28, non-functional in v1.31+"),
    "photonPersistentDisk": ("photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+"),
    "scaleIO": ("scaleIO", "deprecated in v1.16, non-functional in v1.22+"),
    "storageos": ("storageOS", "deprecated in v1.22, non-functional in v1.25+"),
    "glusterfs": ("glusterfs", "deprecated in v1.25, non-functional in v1.26+"),
    "rbd": ("rbd", "deprecated in v1.28, non-functional in v1.31+"),
}
"""Removed volume sources: the field name and reason in the warning."""
_PEM = lazy_regex(rb"-----BEGIN ([A-Z0-9 ]+)-----\s[A-Za-z0-9+/=\s]*-----END \1-----")


def _annotations(obj: Obj) -> Obj:
    return obj["metadata"].get("annotations") or {}


def service(obj: Obj, _: Obj | None) -> list[str]:
    spec = obj.get("spec") or {}
    kind, external_ips = spec.get("type", ""), spec.get("externalIPs") or ()
    out: list[str] = []
    if _HINTS in _annotations(obj):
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
        for i, rule in enumerate((obj.get("spec") or {}).get(way) or ()):
            for j, peer in enumerate(rule.get(peers) or ()):
                block, path = peer.get("ipBlock") or {}, f"spec.{way}[{i}].{peers}[{j}].ipBlock"
                out += cidr_warnings(f"{path}.cidr", block.get("cidr") or "")
                for k, part in enumerate(block.get("except") or ()):
                    out += cidr_warnings(f"{path}.except[{k}]", part)
    return out


def _beta_class(obj: Obj) -> list[str]:
    if _BETA_CLASS not in _annotations(obj):
        return []
    return [f'metadata.annotations[{_BETA_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead']


def claim(obj: Obj, _: Obj | None) -> list[str]:
    return _beta_class(obj) + _storage_warnings("spec", obj.get("spec") or {})


def _storage_warnings(path: str, claim_spec: Obj) -> list[str]:
    out: list[str] = []
    for part in ("requests", "limits"):
        storage = ((claim_spec.get("resources") or {}).get(part) or {}).get("storage")
        if storage is not None:
            out += fractions(f"{path}.resources.{part}", {"storage": storage})
    return out


def volume(obj: Obj, _: Obj | None) -> list[str]:
    spec = obj.get("spec") or {}
    out = _beta_class(obj)
    if spec.get("persistentVolumeReclaimPolicy") == "Recycle":
        message = "The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning."
        out.append(f"spec.persistentVolumeReclaimPolicy: {message}")
    terms = ((spec.get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ()
    for i, term in enumerate(terms):
        path = f"spec.nodeAffinity.required.nodeSelectorTerms[{i}].matchExpressions"
        out += [
            f"{path}[{j}].key: {key} is {message}"
            for j, key, message in _old_labels(term.get("matchExpressions") or ())
        ]
    return out + [
        f"spec.{name}: {message}" for field, (name, message) in _REMOVED_VOLUMES.items() if spec.get(field) is not None
    ]


def _old_labels(expressions: list[Obj] | tuple[()]) -> Iterator[tuple[int, str, str]]:
    for j, expression in enumerate(expressions):
        key = expression.get("key", "")
        if key in DEPRECATED_LABELS:
            yield j, key, DEPRECATED_LABELS[key]


def storage_class(obj: Obj, _: Obj | None) -> list[str]:
    return [
        f"allowedTopologies[{i}].matchLabelExpressions[{j}].key: {message}"
        for i, term in enumerate(obj.get("allowedTopologies") or ())
        for j, _, message in _old_labels(term.get("matchLabelExpressions") or ())
    ]


def runtime_class(obj: Obj, _: Obj | None) -> list[str]:
    selector = (obj.get("scheduling") or {}).get("nodeSelector") or {}
    return [
        f"scheduling.nodeSelector: {DEPRECATED_LABELS[key]}" for key in sorted(selector) if key in DEPRECATED_LABELS
    ]


def ingress(obj: Obj, old: Obj | None) -> list[str]:
    if old is not None or _INGRESS_CLASS not in _annotations(obj):
        return []
    if (obj.get("spec") or {}).get("ingressClassName") is not None:
        return []
    return [f"annotation \"{_INGRESS_CLASS}\" is deprecated, please use 'spec.ingressClassName' instead"]


def service_account(obj: Obj, old: Obj | None) -> list[str]:
    if _MOUNTABLE not in _annotations(obj) or (old is not None and _MOUNTABLE in _annotations(old)):
        return []
    message = "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets"
    return [f"metadata.annotations[{_MOUNTABLE}]: {message}"]


def stateful_set(obj: Obj, old: Obj | None) -> list[str]:
    spec = obj.get("spec") or {}
    child = "" if old is None else ".Spec"  # as Kubernetes spells it on updates
    out = [
        text
        for i, claim in enumerate(spec.get("volumeClaimTemplates") or ())
        for text in _storage_warnings(f"spec.volumeClaimTemplates[{i}]{child}", claim.get("spec") or {})
    ]
    if (spec.get("revisionHistoryLimit") or 0) < 0:
        message = "a negative value retains all historical revisions; a value >= 0 is recommended"
        out.append(f"spec.revisionHistoryLimit: {message}")
    return out


def job(obj: Obj, _: Obj | None) -> list[str]:
    return _indexes("spec", obj.get("spec") or {})


def cron_job(obj: Obj, _: Obj | None) -> list[str]:
    return _indexes("spec.jobTemplate.spec", ((obj.get("spec") or {}).get("jobTemplate") or {}).get("spec") or {})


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
