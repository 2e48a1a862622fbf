"""The strategies by resource. `STRATEGIES` has the kinds that differ from the base, `strategy.Strategy`."""

from dataclasses import replace

from quorate.kube.api_resources import APIResource
from quorate.simulator.apiserver import warnings
from quorate.simulator.apiserver.custom.crd_strategy import CustomResourceDefinitionStrategy
from quorate.simulator.apiserver.custom.strategy import CustomResourceStrategy
from quorate.simulator.apiserver.custom.value_validation import format_warnings
from quorate.simulator.apiserver.strategies.built_in import (
    DaemonSetStrategy,
    DeploymentStrategy,
    EndpointSliceStrategy,
    JobStrategy,
    NamespaceStrategy,
    PodStrategy,
    ServiceStrategy,
    SigningRequestStrategy,
    StatefulSetStrategy,
    WorkloadStrategy,
)
from quorate.simulator.apiserver.strategies.strategy import Strategy

ALL_METADATA = ("labels", "annotations", "finalizers", "ownerReferences")
_PENDING = {"phase": "Pending"}
_FROM_VERSION = Strategy(allow_unconditional_update=False)
_ADMISSION = Strategy(has_generation=True, allow_unconditional_update=False)
_FLOW_CONTROL = Strategy(has_generation=True, metadata_kept_by_status=ALL_METADATA)

STRATEGIES: dict[str, Strategy] = {
    "endpoints": Strategy(allow_create_on_update=True, etcd_prefix="services/endpoints"),
    "events": Strategy(allow_create_on_update=True, garbage_collection="Unsupported"),
    "limitranges": Strategy(allow_create_on_update=True),
    "namespaces": NamespaceStrategy(initial_status={"phase": "Active"}, garbage_collection="Unsupported"),
    "nodes": Strategy(metadata_kept_by_status=("ownerReferences",), etcd_prefix="minions"),
    "persistentvolumeclaims": Strategy(initial_status=_PENDING, return_deleted_object=True, warn=warnings.claim),
    "persistentvolumes": Strategy(initial_status=_PENDING, return_deleted_object=True, warn=warnings.volume),
    "pods": PodStrategy(
        initial_status=_PENDING,
        has_generation=True,
        metadata_kept_by_status=("ownerReferences",),
        return_deleted_object=True,
    ),
    "podtemplates": Strategy(return_deleted_object=True, pod_template=("template",)),
    "replicationcontrollers": WorkloadStrategy(
        initial_status={"replicas": 0}, garbage_collection="OrphanDependents", etcd_prefix="controllers"
    ),
    "resourcequotas": Strategy(initial_status={}, return_deleted_object=True),
    "secrets": Strategy(warn=warnings.secret),
    "serviceaccounts": Strategy(return_deleted_object=True, warn=warnings.service_account),
    "services": ServiceStrategy(
        initial_status={"loadBalancer": {}},
        allow_create_on_update=True,
        return_deleted_object=True,
        warn=warnings.service,
        etcd_prefix="services/specs",
    ),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": _ADMISSION,
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": _ADMISSION,
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": _ADMISSION,
    "validatingadmissionpolicies.admissionregistration.k8s.io": replace(
        _ADMISSION, metadata_kept_by_status=ALL_METADATA
    ),
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": _ADMISSION,
    "validatingwebhookconfigurations.admissionregistration.k8s.io": _ADMISSION,
    "customresourcedefinitions.apiextensions.k8s.io": CustomResourceDefinitionStrategy(
        has_generation=True,
        allow_unconditional_update=False,
        metadata_kept_by_status=ALL_METADATA,
        warn=format_warnings,
        etcd_prefix="apiextensions.k8s.io/customresourcedefinitions",
    ),
    "apiservices.apiregistration.k8s.io": replace(_FROM_VERSION, etcd_prefix="apiregistration.k8s.io/apiservices"),
    "daemonsets.apps": DaemonSetStrategy(
        initial_status=dict.fromkeys(
            ("currentNumberScheduled", "desiredNumberScheduled", "numberMisscheduled", "numberReady"), 0
        )
    ),
    "deployments.apps": DeploymentStrategy(initial_status={}, metadata_kept_by_status=("labels",)),
    "replicasets.apps": WorkloadStrategy(initial_status={"replicas": 0}),
    "statefulsets.apps": StatefulSetStrategy(
        initial_status={"replicas": 0, "availableReplicas": 0}, warn=warnings.stateful_set
    ),
    "horizontalpodautoscalers.autoscaling": Strategy(initial_status={"desiredReplicas": 0, "currentMetrics": None}),
    "cronjobs.batch": WorkloadStrategy(
        initial_status={}, pod_template=("spec", "jobTemplate", "spec", "template"), warn=warnings.cron_job
    ),
    "jobs.batch": JobStrategy(initial_status={}, garbage_collection="OrphanDependents", warn=warnings.job),
    "certificatesigningrequests.certificates.k8s.io": SigningRequestStrategy(completes_status=True),
    "leases.coordination.k8s.io": Strategy(allow_create_on_update=True, allow_unconditional_update=False),
    "endpointslices.discovery.k8s.io": EndpointSliceStrategy(has_generation=True, allow_unconditional_update=False),
    "flowschemas.flowcontrol.apiserver.k8s.io": _FLOW_CONTROL,
    "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": _FLOW_CONTROL,
    "ingresses.networking.k8s.io": Strategy(
        initial_status={"loadBalancer": {}}, has_generation=True, warn=warnings.ingress, etcd_prefix="ingress"
    ),
    "networkpolicies.networking.k8s.io": Strategy(has_generation=True, warn=warnings.network_policy),
    "runtimeclasses.node.k8s.io": replace(_FROM_VERSION, warn=warnings.runtime_class),
    "poddisruptionbudgets.policy": Strategy(
        initial_status={"disruptionsAllowed": 0, "currentHealthy": 0, "desiredHealthy": 0, "expectedPods": 0},
        has_generation=True,
        allow_unconditional_update=False,
    ),
    "resourceclaims.resource.k8s.io": Strategy(metadata_kept_by_status=ALL_METADATA),
    "priorityclasses.scheduling.k8s.io": Strategy(has_generation=True),
    "csidrivers.storage.k8s.io": _FROM_VERSION,
    "csinodes.storage.k8s.io": _FROM_VERSION,
    "csistoragecapacities.storage.k8s.io": _FROM_VERSION,
    "storageclasses.storage.k8s.io": Strategy(warn=warnings.storage_class),
    "volumeattachments.storage.k8s.io": replace(
        _FROM_VERSION, initial_status={"attached": False}, metadata_kept_by_status=ALL_METADATA
    ),
}
"""By resource, in the order of their API groups."""

_DEFAULT = Strategy()
_CUSTOM = CustomResourceStrategy(has_generation=True, allow_unconditional_update=False)


def strategy_of(resource: APIResource) -> Strategy:
    """Return the strategy for the objects that the store holds for this resource."""
    return STRATEGIES.get(resource.stored_resource, _DEFAULT) if resource.custom is None else _CUSTOM
