"""Defaults of each resource, in the order in which Kubernetes sets them (pkg/apis/GROUP/VERSION/defaults.go).

Most are data: a path and its default. Functions are for defaults that depend on other fields.
"""

from collections.abc import Callable
from functools import partial

from quorate.kube import Obj
from quorate.simulator.apiserver.defaults import core, pod
from quorate.simulator.apiserver.defaults import core as workloads
from quorate.simulator.apiserver.defaults.copy_on_write import POINTER, ZERO, defaulter
from quorate.simulator.apiserver.defaults.pod import default_claim_spec, default_template

_CPU = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 80}}}
_FOUR_PODS = {"type": "Pods", "value": 4, "periodSeconds": 15}
_DOUBLE = {"type": "Percent", "value": 100, "periodSeconds": 15}

_MATCH = {"matchPolicy": "Equivalent", "namespaceSelector": {}, "objectSelector": {}}
_default_match = defaulter({**_MATCH, "resourceRules[].scope": "*", "excludeResourceRules[].scope": "*"}, unset=POINTER)
_default_policy = defaulter(
    {"spec": {}, "spec.failurePolicy": "Fail"}, {"spec.matchConstraints": _default_match}, POINTER
)
_default_policy_binding = defaulter({}, {"spec.matchResources": _default_match})
_WEBHOOK = {
    "webhooks[].failurePolicy": "Fail",
    **{f"webhooks[].{field}": value for field, value in _MATCH.items()},
    "webhooks[].timeoutSeconds": 10,
    "webhooks[].rules[].scope": "*",
    "webhooks[].clientConfig.service.port": 443,
}
_default_binding = defaulter(
    {"roleRef": {}, "roleRef.apiGroup": core.RBAC_GROUP}, {"subjects[]": core.default_subject_group}
)
_default_claim = defaulter(
    {},
    {
        "devices.requests[].exactly": core.default_device_request,
        "devices.requests[].firstAvailable[]": core.default_device_request,
    },
)

_default_claim_template = defaulter(
    {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {},
        "spec": {},
        "status": {},
        "status.phase": "Pending",
    },
    {"spec": default_claim_spec},
)

DEFAULTS: dict[str, tuple[Callable[[Obj], Obj], ...]] = {
    "endpoints": (defaulter({"subsets[].ports[].protocol": "TCP"}),),
    "limitranges": (defaulter({}, {"spec.limits[]": core.default_limits}),),
    "namespaces": (core.default_namespace,),
    "nodes": (core.default_node,),
    "persistentvolumeclaims": (core.default_claim,),
    "persistentvolumes": (
        defaulter(
            {
                "spec": {},
                "spec.persistentVolumeReclaimPolicy": "Retain",
                "spec.volumeMode": "Filesystem",
                "spec.hostPath.type": "",
                "spec.iscsi.iscsiInterface": "default",
            }
        ),
        core.default_volume_phase,
    ),
    "pods": (pod.default,),
    "podtemplates": (defaulter({"template": {}}, {"template": default_template}),),
    "replicationcontrollers": (workloads.default_replication_controller,),
    "secrets": (core.default_secret,),
    "services": (core.default_service,),
    "validatingadmissionpolicies.admissionregistration.k8s.io": (_default_policy,),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": (_default_policy,),
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": (_default_policy_binding,),
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": (_default_policy_binding,),
    "validatingwebhookconfigurations.admissionregistration.k8s.io": (defaulter(_WEBHOOK, unset=POINTER),),
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": (
        defaulter({**_WEBHOOK, "webhooks[].reinvocationPolicy": "Never"}, unset=POINTER),
    ),
    "customresourcedefinitions.apiextensions.k8s.io": (core.default_crd,),
    "apiservices.apiregistration.k8s.io": (defaulter({"spec.service.port": 443}),),
    "daemonsets.apps": (
        defaulter(
            {"spec": {}, "spec.revisionHistoryLimit": 10, "spec.template": {}, "spec.updateStrategy": {}},
            {
                "spec.template": default_template,
                "spec.updateStrategy": partial(workloads.default_strategy, {"maxUnavailable": 1, "maxSurge": 0}),
            },
        ),
    ),
    "deployments.apps": (
        defaulter(
            {
                "spec": {},
                "spec.replicas": 1,
                "spec.revisionHistoryLimit": 10,
                "spec.progressDeadlineSeconds": 600,
                "spec.template": {},
                "spec.strategy": {},
            },
            {
                "spec.template": default_template,
                "spec.strategy": partial(workloads.default_strategy, {"maxUnavailable": "25%", "maxSurge": "25%"}),
            },
        ),
    ),
    "replicasets.apps": (
        defaulter({"spec": {}, "spec.replicas": 1, "spec.template": {}}, {"spec.template": default_template}),
    ),
    "statefulsets.apps": (
        defaulter(
            {
                "spec": {},
                "spec.replicas": 1,
                "spec.revisionHistoryLimit": 10,
                "spec.podManagementPolicy": "OrderedReady",
                "spec.serviceName": "",
                "spec.template": {},
                "spec.updateStrategy": {},
                "spec.persistentVolumeClaimRetentionPolicy": {},
                "spec.persistentVolumeClaimRetentionPolicy.whenDeleted": "Retain",
                "spec.persistentVolumeClaimRetentionPolicy.whenScaled": "Retain",
            },
            {
                "spec.template": default_template,
                "spec.updateStrategy": core.default_stateful_set_strategy,
                "spec.volumeClaimTemplates[]": _default_claim_template,
            },
        ),
    ),
    "horizontalpodautoscalers.autoscaling": (
        defaulter(
            {
                "spec": {},
                "spec.minReplicas": 1,
                "spec.behavior.scaleUp": {},
                "spec.behavior.scaleDown": {},
                "spec.behavior.scaleUp.stabilizationWindowSeconds": 0,
                "spec.behavior.scaleUp.selectPolicy": "Max",
                "spec.behavior.scaleUp.policies": [_FOUR_PODS, _DOUBLE],
                "spec.behavior.scaleDown.selectPolicy": "Max",
                "spec.behavior.scaleDown.policies": [_DOUBLE],
            }
        ),
        defaulter({"spec.metrics": [_CPU]}, unset=ZERO),
    ),
    "cronjobs.batch": (
        # The Job's own fields get their defaults when a Job is created from the template.
        defaulter(
            {
                "spec": {},
                "spec.concurrencyPolicy": "Allow",
                "spec.suspend": False,
                "spec.successfulJobsHistoryLimit": 3,
                "spec.failedJobsHistoryLimit": 1,
                "spec.jobTemplate": {},
                "spec.jobTemplate.metadata": {},
                "spec.jobTemplate.spec": {},
                "spec.jobTemplate.spec.template": {},
                "spec.jobTemplate.spec.podFailurePolicy.rules[].onPodConditions[].status": "True",
            },
            {"spec.jobTemplate.spec.template": default_template},
        ),
    ),
    "jobs.batch": (
        workloads.default_job,
        defaulter({"spec.podFailurePolicy.rules[].onPodConditions[].status": "True"}),
    ),
    "endpointslices.discovery.k8s.io": (core.default_endpoint_slice,),
    "flowschemas.flowcontrol.apiserver.k8s.io": (defaulter({"spec": {}, "spec.matchingPrecedence": 1000}, unset=ZERO),),
    "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": (defaulter({}, {"spec": core.default_priority_level}),),
    "ingressclasses.networking.k8s.io": (defaulter({"spec.parameters.scope": "Cluster"}, unset=POINTER),),
    "networkpolicies.networking.k8s.io": (
        defaulter({"spec": {}, "spec.ingress[].ports[].protocol": "TCP", "spec.egress[].ports[].protocol": "TCP"}),
        defaulter({}, {"spec": core.default_policy_types}),
    ),
    "clusterrolebindings.rbac.authorization.k8s.io": (_default_binding,),
    "rolebindings.rbac.authorization.k8s.io": (_default_binding,),
    "resourceclaims.resource.k8s.io": (defaulter({}, {"spec": _default_claim}),),
    "resourceclaimtemplates.resource.k8s.io": (defaulter({}, {"spec.spec": _default_claim}),),
    "priorityclasses.scheduling.k8s.io": (defaulter({"preemptionPolicy": "PreemptLowerPriority"}),),
    "csidrivers.storage.k8s.io": (
        defaulter(
            {
                "spec": {},
                "spec.attachRequired": True,
                "spec.podInfoOnMount": False,
                "spec.storageCapacity": False,
                "spec.requiresRepublish": False,
                "spec.seLinuxMount": False,
                "spec.fsGroupPolicy": "ReadWriteOnceWithFSType",
            }
        ),
        defaulter({"spec.volumeLifecycleModes": ["Persistent"]}, unset=ZERO),
    ),
    "storageclasses.storage.k8s.io": (defaulter({"reclaimPolicy": "Delete", "volumeBindingMode": "Immediate"}),),
}
"""The steps that set the defaults of a resource, by resource."""


def default(resource: str, obj: Obj) -> Obj:
    """Return a decoded object with its defaults, for creates and updates alike (Kubernetes: SetDefaults_*).

    It is the same object if it has all its defaults already.
    """
    for set_defaults in DEFAULTS.get(resource, ()):
        obj = set_defaults(obj)
    return obj


def default_status(resource: str, obj: Obj) -> Obj:
    """Return the object with the defaults of its status, for writes to the status subresource."""
    return pod.default_status(obj) if resource == "pods" else obj
