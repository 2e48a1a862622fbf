"""The command that makes a dump of all that an audit reads.

A list without objects does not say what was asked for. So the command notes that beside the objects, if kubectl has succeeded.
"""

from quorate.model.command import Command, Syntax
from quorate.model.fix import Fix
from quorate.sources.dump.reader import LISTED

RESOURCES = (
    "statefulsets.apps",
    "pods",
    "deployments.apps",
    "persistentvolumeclaims",
    "persistentvolumes",
    "services",
    "configmaps",
    "poddisruptionbudgets.policy",
    "nodes",
    "storageclasses.storage.k8s.io",
    "horizontalpodautoscalers.autoscaling",
    "cronjobs.batch",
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
    "validatingadmissionpolicybindings.admissionregistration.k8s.io",
    "validatingadmissionpolicies.admissionregistration.k8s.io",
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


DUMP_AGAIN, DUMP_STATS = (Fix("", (Command((Syntax(script),)),)) for script in (DUMP_COMMAND, STATS_COMMAND))
