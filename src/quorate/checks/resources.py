"""The resources that checks read, and the command that makes a dump of all of them."""

from quorate.kube import Obj
from quorate.kube.objects import spec_of
from quorate.model.command import Command, Syntax
from quorate.model.evidence import LISTED
from quorate.model.fix import Fix

SETS, DEPLOYMENTS, PODS, SERVICES, NODES = "statefulsets.apps", "deployments.apps", "pods", "services", "nodes"
BUDGETS = "poddisruptionbudgets.policy"
CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
CRON_JOBS = "cronjobs.batch"
POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"
POLICY_BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io"


# The command that dumps all that an audit reads. An empty list does not show what was requested, so the command records
# that beside the objects, if kubectl succeeded.

RESOURCES = (
    SETS,
    PODS,
    DEPLOYMENTS,
    CLAIMS,
    VOLUMES,
    SERVICES,
    "configmaps",
    BUDGETS,
    NODES,
    CLASSES,
    AUTOSCALERS,
    CRON_JOBS,
    "events",
    "csidrivers.storage.k8s.io",
    "csinodes.storage.k8s.io",
    "volumesnapshots.snapshot.storage.k8s.io",
    "volumesnapshotclasses.snapshot.storage.k8s.io",
    "backups.velero.io",
    "schedules.velero.io",
    "prometheusrules.monitoring.coreos.com",
    "rolebindings.rbac.authorization.k8s.io",
    "clusterrolebindings.rbac.authorization.k8s.io",
    "roles.rbac.authorization.k8s.io",
    "clusterroles.rbac.authorization.k8s.io",
    POLICY_BINDINGS,
    POLICIES,
)
NOT_IN_DUMP = "not in the dump"
DUMP_COMMAND = (
    f"mkdir dump && R='{'|'.join(RESOURCES)}' && "
    'kubectl get "$(kubectl api-resources -o name | grep -xE "$R" | paste -sd, -)" -A --show-managed-fields -o json '
    f'> dump/objects.json && echo "{LISTED}$R" > dump/listed.yaml'
)
"""It leaves out what the server does not serve."""
STATS_COMMAND = (
    "kubectl get nodes -o name | cut -d/ -f2 | "
    'while read -r n; do kubectl get --raw "/api/v1/nodes/$n/proxy/stats/summary" > "dump/stats-$n.json"; done'
)
"""Adds how full the volumes are."""


DUMP_AGAIN = Fix("", (Command((Syntax(DUMP_COMMAND),)),))
DUMP_STATS = Fix("", (Command((Syntax(STATS_COMMAND),)),))


def pod_template(cron_job: Obj) -> Obj:
    job = spec_of(cron_job).get("jobTemplate") or {}
    return spec_of(job).get("template") or {}
