"""Which kinds Kubernetes can decode: those that it serves, and old versions that it still knows.

(Kubernetes: the AddKnownTypes of k8s.io/api 0.36. Each API server has a scheme of its own, named in its errors.)
"""

from quorate.kube.api_resources import RESTMapper

_NOT_SERVED = {
    "admissionregistration.k8s.io/v1alpha1": "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy "
    "MutatingAdmissionPolicyBinding",
    "admissionregistration.k8s.io/v1beta1": "ValidatingWebhookConfiguration MutatingWebhookConfiguration ValidatingAdmissionPolicy "
    "ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy MutatingAdmissionPolicyBinding",
    "apiextensions.k8s.io/v1beta1": "CustomResourceDefinition",
    "apps/v1beta1": "Deployment Scale StatefulSet ControllerRevision",
    "apps/v1beta2": "Deployment Scale StatefulSet DaemonSet ReplicaSet ControllerRevision",
    "authentication.k8s.io/v1beta1": "SelfSubjectReview TokenReview",
    "authorization.k8s.io/v1beta1": "SelfSubjectRulesReview SelfSubjectAccessReview SubjectAccessReview LocalSubjectAccessReview",
    "autoscaling/v1": "Scale",
    "batch/v1beta1": "CronJob",
    "certificates.k8s.io/v1beta1": "CertificateSigningRequest",
    "coordination.k8s.io/v1beta1": "Lease",
    "discovery.k8s.io/v1beta1": "EndpointSlice",
    "events.k8s.io/v1beta1": "Event",
    "extensions/v1beta1": "Deployment Scale DaemonSet Ingress ReplicaSet NetworkPolicy",
    "flowcontrol.apiserver.k8s.io/v1beta1": "FlowSchema PriorityLevelConfiguration",
    "flowcontrol.apiserver.k8s.io/v1beta2": "FlowSchema PriorityLevelConfiguration",
    "flowcontrol.apiserver.k8s.io/v1beta3": "FlowSchema PriorityLevelConfiguration",
    "networking.k8s.io/v1beta1": "Ingress IngressClass IPAddress ServiceCIDR",
    "node.k8s.io/v1alpha1": "RuntimeClass",
    "node.k8s.io/v1beta1": "RuntimeClass",
    "policy/v1": "Eviction",
    "policy/v1beta1": "PodDisruptionBudget Eviction",
    "rbac.authorization.k8s.io/v1alpha1": "Role RoleBinding ClusterRole ClusterRoleBinding",
    "rbac.authorization.k8s.io/v1beta1": "Role RoleBinding ClusterRole ClusterRoleBinding",
    "resource.k8s.io/v1beta1": "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice",
    "resource.k8s.io/v1beta2": "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice",
    "scheduling.k8s.io/v1beta1": "PriorityClass",
    "storage.k8s.io/v1alpha1": "VolumeAttachment CSIStorageCapacity VolumeAttributesClass",
    "storage.k8s.io/v1beta1": "StorageClass VolumeAttachment CSIDriver CSINode CSIStorageCapacity VolumeAttributesClass",
}
_SCHEME = "pkg/api/legacyscheme/scheme.go:30"
_OWN_SCHEMES = {"apiextensions.k8s.io": "pkg/apiserver/apiserver.go:55"}
"""Groups with an API server of their own, which knows no other kinds."""


def scheme_of(group: str) -> str:
    """Return the name of the scheme that decodes bodies for this group."""
    return _OWN_SCHEMES.get(group, _SCHEME)


def is_registered(mapper: RESTMapper, group: str, api_version: str, kind: str) -> bool:
    """Whether the API server of `group` can decode this kind, or a list of it."""
    kind = kind.removesuffix("List") or kind
    given_group = api_version.rpartition("/")[0]
    if given_group != group and (given_group in _OWN_SCHEMES or group in _OWN_SCHEMES):
        return False
    served = mapper.by_kind(api_version, kind)
    return (served is not None and served.custom is None) or kind in _NOT_SERVED.get(api_version, "").split()
