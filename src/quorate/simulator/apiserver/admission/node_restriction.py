"""Restricts kubelets to their own node and its pods (Kubernetes: NodeRestriction).

A kubelet is a user "system:node:NAME" in the group system:nodes.
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.certificate_request import request_of
from quorate.kube.errors import StatusError
from quorate.kube.objects import labels_of, spec_of, status_of, uid_of
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden_early
from quorate.simulator.apiserver.admission.pods import MIRROR_POD
from quorate.simulator.apiserver.validation.errors import diff_text

NODES, USER_PREFIX, LEASE_NAMESPACE = "system:nodes", "system:node:", "kube-node-lease"
CSRS, SLICES = "certificatesigningrequests.certificates.k8s.io", "resourceslices.resource.k8s.io"
RESOURCES = frozenset(
    {
        "pods",
        "nodes",
        "persistentvolumeclaims",
        "serviceaccounts",
        "leases.coordination.k8s.io",
        "csinodes.storage.k8s.io",
        CSRS,
        SLICES,
    }
)
NODE_SIGNERS = ("kubernetes.io/kubelet-serving", "kubernetes.io/kube-apiserver-client-kubelet")
KUBELET_LABELS = frozenset(
    {
        "kubernetes.io/hostname",
        "kubernetes.io/os",
        "kubernetes.io/arch",
        "node.kubernetes.io/instance-type",
        "topology.kubernetes.io/zone",
        "topology.kubernetes.io/region",
        "failure-domain.beta.kubernetes.io/zone",
        "failure-domain.beta.kubernetes.io/region",
        "beta.kubernetes.io/instance-type",
        "beta.kubernetes.io/os",
        "beta.kubernetes.io/arch",
    }
)
"""Labels in Kubernetes' own domains that a kubelet may set on its node, besides those of _KUBELET_DOMAINS."""
_KUBELET_DOMAINS = ("kubelet.kubernetes.io", "node.kubernetes.io")
_SECRET_FIELDS = frozenset({"secret", "secretRef", "secretName", "secretKeyRef", "nodePublishSecretRef"})
_CONFIG_MAP_FIELDS = frozenset({"configMap", "configMapRef", "configMapKeyRef"})
_FREE_MAPS = frozenset({"options", "volumeAttributes"})
_NODE_STATUS_FIELDS = ("capacity", "conditions", "allocatedResources", "allocatedResourceStatuses")


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Raise StatusError (403) for a kubelet's write to an object that does not belong to its node."""
    user = attributes.user
    if user.name.startswith(USER_PREFIX) and NODES in user.groups:
        node = user.name.removeprefix(USER_PREFIX)
        message = _rejection(attributes, reader, node) if node else f'could not determine node from user "{user.name}"'
        if message:
            raise new_forbidden_early(attributes, message)
    return attributes.obj


def _rejection(attributes: AdmissionAttributes, reader: Reader, node: str) -> str:
    """Return why the kubelet of this node cannot make the request; "" if it can."""
    operation, obj = attributes.operation, attributes.obj or attributes.old or {}
    match attributes.group_resource, attributes.subresource:
        case "pods", _:
            return _pod(attributes, reader, node)
        case "nodes", _:
            return _node(attributes, node)
        case "persistentvolumeclaims", "status":
            old, new = (_without_node_fields(claim or {}) for claim in (attributes.old, attributes.obj))
            changed = (
                f'node "{node}" is not allowed to update fields other than status.quantity and status.conditions: '
            )
            return "" if old == new else changed + diff_text(old, new)
        case "persistentvolumeclaims", _:
            return "may only update PVC status"
        case "serviceaccounts", "token":
            return _token(attributes, reader, node)
        case "leases.coordination.k8s.io", _:
            if attributes.namespace != LEASE_NAMESPACE:
                return f'can only access leases in the "{LEASE_NAMESPACE}" system namespace'
            return (
                ""
                if attributes.name == node
                else "can only access node lease with the same name as the requesting node"
            )
        case "csinodes.storage.k8s.io", _:
            return (
                "" if attributes.name == node else "can only access CSINode with the same name as the requesting node"
            )
        case resource, _ if resource == SLICES and operation != "UPDATE":
            is_own = spec_of(obj).get("nodeName") == node
            return (
                ""
                if is_own
                else f"can only {operation.lower()} ResourceSlice with the same NodeName as the requesting node"
            )
        case resource, "" if (
            resource == CSRS and operation == "CREATE" and obj["spec"].get("signerName") in NODE_SIGNERS
        ):
            try:
                is_own = request_of(obj).common_name == USER_PREFIX + node
            except ValueError as error:
                return f"unable to parse csr: {error}"
            return "" if is_own else f"can only create a node CSR with CN={USER_PREFIX}{node}"
    return ""


def _pod(attributes: AdmissionAttributes, reader: Reader, node: str) -> str:
    pod = attributes.obj or {}
    old = attributes.old or reader.get("pods", attributes.namespace, attributes.name) or {}
    is_own = spec_of(old).get("nodeName") == node
    match attributes.subresource, attributes.operation:
        case "", "CREATE":
            return _mirror_pod(pod, reader, node)
        case "", "DELETE":
            return "" if is_own else f'node "{node}" can only delete pods with spec.nodeName set to itself'
        case "", operation:
            return f'unexpected operation "{operation}", node "{node}" can only create and delete mirror pods'
        case "eviction", _:
            return "" if is_own else f"node {node} can only evict pods with spec.nodeName set to itself"
        case "status", _ if not is_own:
            return f'node "{node}" can only update pod status for pods with spec.nodeName set to itself'
        case "status", _ if labels_of(old) != labels_of(pod):
            return f'node "{node}" cannot update labels through pod status'
        case "status", _ if _claim_statuses(old) != _claim_statuses(pod):
            return f'node "{node}" cannot update resource claim statues'
        case "status", _:
            return ""
        case subresource, _:
            return f"unexpected pod subresource \"{subresource}\", only 'status' and 'eviction' are allowed"


def _claim_statuses(pod: Obj) -> list[Obj]:
    return status_of(pod).get("resourceClaimStatuses") or []


def _mirror_pod(pod: Obj, reader: Reader, node: str) -> str:
    """Check a new pod: the mirror of a static pod, owned by the node, without references to other objects."""
    meta, spec = pod["metadata"], pod["spec"]
    if MIRROR_POD not in (meta.get("annotations") or {}):
        return f'pod does not have "{MIRROR_POD}" annotation, node "{node}" can only create mirror pods'
    if spec.get("nodeName") != node:
        return f'node "{node}" can only create pods with spec.nodeName set to itself'
    owners = meta.get("ownerReferences") or ()
    if len(owners) > 1:
        return f'node "{node}" can only create pods with a single owner reference set to itself'
    owner = owners[0] if owners else {}
    if (owner.get("apiVersion"), owner.get("kind"), owner.get("name")) != ("v1", "Node", node):
        return f'node "{node}" can only create pods with an owner reference set to itself'
    if not owner.get("controller"):
        return f'node "{node}" can only create pods with a controller owner reference set to itself'
    if owner.get("blockOwnerDeletion"):
        return f'node "{node}" must not set blockOwnerDeletion on an owner reference'
    uid = (reader.get("nodes", "", node) or {"metadata": {"uid": ""}})["metadata"]["uid"]
    if owner.get("uid") != uid:
        return f"node {node} UID mismatch: expected {owner.get('uid', '')} got {uid}"
    containers = [c for name in ("initContainers", "containers", "ephemeralContainers") for c in spec.get(name) or ()]
    sources = [spec.get("volumes"), *(container.get(field) for container in containers for field in ("env", "envFrom"))]
    references = {
        "a service account": bool(spec.get("serviceAccountName")),
        "secrets": bool(spec.get("imagePullSecrets")) or _has_field(sources, _SECRET_FIELDS),
        "configmaps": _has_field(sources, _CONFIG_MAP_FIELDS),
        "clustertrustbundles": _has_field(sources, frozenset({"clusterTrustBundle"})),
        "persistentvolumeclaims": _has_field(sources, frozenset({"persistentVolumeClaim"})),
    }
    kind = next((kind for kind, is_referenced in references.items() if is_referenced), "")
    return f'node "{node}" can not create pods that reference {kind}' if kind else ""


def _has_field(value: Any, names: frozenset[str]) -> bool:
    if isinstance(value, dict):
        return any(
            name in names or (name not in _FREE_MAPS and _has_field(part, names)) for name, part in value.items()
        )
    return isinstance(value, list | tuple) and any(_has_field(part, names) for part in value)


def _node(attributes: AdmissionAttributes, node: str) -> str:
    if attributes.name != node:
        return f'node "{node}" is not allowed to modify node "{attributes.name}"'
    if attributes.obj is None:
        return ""
    new, old = attributes.obj, attributes.old or {"metadata": {}}
    spec, old_spec = spec_of(new), spec_of(old)
    if attributes.old is None and spec.get("configSource"):
        return f'node "{node}" is not allowed to create pods with a non-nil configSource'
    if spec.get("configSource") and spec["configSource"] != old_spec.get("configSource"):
        return f'node "{node}" is not allowed to update configSource to a new non-nil configSource'
    if attributes.old is not None and (spec.get("taints") or []) != (old_spec.get("taints") or []):
        return f'node "{node}" is not allowed to modify taints'
    labels, old_labels = labels_of(new), labels_of(old)
    forbidden = sorted(
        label
        for label in labels.keys() | old_labels.keys()
        if labels.get(label) != old_labels.get(label) and not _may_change_label(label)
    )
    if not forbidden:
        return ""
    if attributes.old is None:
        return f'node "{node}" is not allowed to set the following labels: {", ".join(forbidden)}'
    return f"is not allowed to modify labels: {', '.join(forbidden)}"


def _may_change_label(label: str) -> bool:
    """Whether a kubelet may set the label. Those of node-restriction.kubernetes.io keep workloads off nodes that it controls."""
    domain = label.partition("/")[0] if "/" in label else ""
    if not _is_within(domain, ("kubernetes.io", "k8s.io")):
        return True
    return label in KUBELET_LABELS or _is_within(domain, _KUBELET_DOMAINS)


def _is_within(domain: str, parents: tuple[str, ...]) -> bool:
    return any(domain == parent or domain.endswith("." + parent) for parent in parents)


def _without_node_fields(claim: Obj) -> Obj:
    """Return a PVC without the fields that a kubelet may change."""
    metadata = {k: v for k, v in claim["metadata"].items() if k not in ("resourceVersion", "managedFields")}
    status = {k: v for k, v in status_of(claim).items() if k not in _NODE_STATUS_FIELDS}
    return {**claim, "metadata": metadata, "status": status}


def _token(attributes: AdmissionAttributes, reader: Reader, node: str) -> str:
    """Check a TokenRequest: a kubelet gets tokens only for the pods on its node."""
    ref = ((attributes.obj or {}).get("spec") or {}).get("boundObjectRef") or {}
    if (ref.get("apiVersion"), ref.get("kind")) != ("v1", "Pod") or not ref.get("name"):
        return "node requested token not bound to a pod"
    if not ref.get("uid"):
        return "node requested token with a pod binding without a uid"
    pod = reader.get("pods", attributes.namespace, ref["name"])
    if pod is None:
        raise StatusError("NotFound", f'pod "{ref["name"]}" not found', {"name": ref["name"], "kind": "pod"})
    if uid_of(pod) != ref["uid"]:
        return (
            f"the UID in the bound object reference ({ref['uid']}) does not match the UID in record. The object might have been "
            "deleted and then recreated"
        )
    return (
        ""
        if pod["spec"].get("nodeName") == node
        else "node requested token bound to a pod scheduled on a different node"
    )
