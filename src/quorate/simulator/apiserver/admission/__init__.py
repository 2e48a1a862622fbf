"""The built-in admission plugins, in Kubernetes' order (pkg/kubeapiserver/options/plugins.go).

Each entry is (name, resources or None for all, operations, function). Mutating functions return the changed object,
validating ones None or warnings; both raise `StatusError`. The
cluster's own policies and webhooks run after each list, but before ResourceQuota, which counts only admitted objects.
"""

from quorate.simulator.apiserver.admission import (
    certificates,
    claim_resize,
    default_ingress_class,
    default_storage_class,
    default_toleration_seconds,
    limits,
    namespace_lifecycle,
    node_restriction,
    pod_security,
    priority,
    resource_quota,
    runtime_class,
    service_account,
    storage_protection,
    taint_nodes_by_condition,
    topology_labels,
)
from quorate.simulator.apiserver.admission import limits as limit_defaults
from quorate.simulator.apiserver.admission.chain import Plugin

CREATE = frozenset({"CREATE"})
UPDATE = frozenset({"UPDATE"})
WRITE = CREATE | UPDATE
DELETE = frozenset({"DELETE"})

PODS = frozenset({"pods"})
CLAIMS = frozenset({"persistentvolumeclaims"})
CHARGED_ON_UPDATE = frozenset({"pods", "persistentvolumeclaims", "services"})
"""Resources whose updates can raise their quota usage."""

PLUGIN_NAMES = frozenset(
    {
        "AlwaysAdmit",
        "AlwaysDeny",
        "AlwaysPullImages",
        "CertificateApproval",
        "CertificateSigning",
        "CertificateSubjectRestriction",
        "ClusterTrustBundleAttest",
        "DefaultIngressClass",
        "DefaultStorageClass",
        "DefaultTolerationSeconds",
        "DenyServiceExternalIPs",
        "EventRateLimit",
        "ExtendedResourceToleration",
        "ImagePolicyWebhook",
        "LimitPodHardAntiAffinityTopology",
        "LimitRanger",
        "MutatingAdmissionPolicy",
        "MutatingAdmissionWebhook",
        "NamespaceAutoProvision",
        "NamespaceExists",
        "NamespaceLifecycle",
        "NodeDeclaredFeatureValidator",
        "NodeRestriction",
        "OwnerReferencesPermissionEnforcement",
        "PersistentVolumeClaimResize",
        "PodNodeSelector",
        "PodSecurity",
        "PodTolerationRestriction",
        "PodTopologyLabels",
        "Priority",
        "ResourceQuota",
        "RuntimeClass",
        "ServiceAccount",
        "StorageObjectInUseProtection",
        "TaintNodesByCondition",
        "ValidatingAdmissionPolicy",
        "ValidatingAdmissionWebhook",
    }
)
"""Names of kube-apiserver's plugins, as accepted for disabling them. Not all of them are implemented."""

RBAC_PLUGINS = frozenset(
    {"CertificateApproval", "CertificateSigning", "CertificateSubjectRestriction", "NodeRestriction"}
)
"""Plugins that restrict users. They are off in the authorization mode AlwaysAllow, in which all users can do everything."""


MUTATING: tuple[Plugin, ...] = (
    ("NamespaceLifecycle", None, WRITE, namespace_lifecycle.admit),
    ("LimitRanger", PODS, CREATE, limit_defaults.admit),
    ("ServiceAccount", PODS, CREATE, service_account.admit),
    ("NodeRestriction", node_restriction.RESOURCES, WRITE | DELETE, node_restriction.admit),
    ("TaintNodesByCondition", frozenset({"nodes"}), CREATE, taint_nodes_by_condition.admit),
    ("Priority", PODS, WRITE, priority.admit),
    ("DefaultTolerationSeconds", PODS, WRITE, default_toleration_seconds.admit),
    ("DefaultStorageClass", CLAIMS, CREATE, default_storage_class.admit),
    ("StorageObjectInUseProtection", frozenset(storage_protection.FINALIZERS), CREATE, storage_protection.admit),
    ("RuntimeClass", PODS, CREATE, runtime_class.admit),
    ("DefaultIngressClass", frozenset({"ingresses.networking.k8s.io"}), CREATE, default_ingress_class.admit),
    ("PodTopologyLabels", PODS, CREATE, topology_labels.admit),
)

VALIDATING: tuple[Plugin, ...] = (
    ("NamespaceLifecycle", frozenset({"namespaces"}), DELETE, namespace_lifecycle.check),
    ("LimitRanger", PODS, CREATE, limits.check),
    ("LimitRanger", CLAIMS, WRITE, limits.check),
    ("PodSecurity", pod_security.RESOURCES, WRITE, pod_security.check),
    ("Priority", frozenset({"priorityclasses.scheduling.k8s.io"}), WRITE | DELETE, priority.check),
    ("PersistentVolumeClaimResize", CLAIMS, UPDATE, claim_resize.check),
    ("RuntimeClass", PODS, CREATE, runtime_class.check),
    ("CertificateApproval", certificates.RESOURCES, UPDATE, certificates.check_approval),
    ("CertificateSigning", certificates.RESOURCES, UPDATE, certificates.check_signing),
    ("CertificateSubjectRestriction", certificates.RESOURCES, CREATE, certificates.check_subject),
    ("ResourceQuota", None, CREATE, resource_quota.check),
    ("ResourceQuota", CHARGED_ON_UPDATE, UPDATE, resource_quota.check),
)

POSTED: tuple[Plugin, ...] = (
    ("NodeRestriction", frozenset({"pods", "serviceaccounts"}), CREATE, node_restriction.admit),
)
"""Plugins for objects posted to a subresource: Evictions, Bindings, TokenRequests."""
