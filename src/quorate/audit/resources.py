"""The names of the resources that checks read."""

SETS, DEPLOYMENTS, PODS, SERVICES, NODES = "statefulsets.apps", "deployments.apps", "pods", "services", "nodes"
BUDGETS = "poddisruptionbudgets.policy"
CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
CRON_JOBS = "cronjobs.batch"
POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"
POLICY_BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io"
