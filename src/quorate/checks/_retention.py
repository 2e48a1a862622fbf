"""What deletes the claims of a set, and what becomes of their volumes."""

from quorate.audit.audited_workload import AuditedWorkload
from quorate.checks._storage import claim_sources, class_of, volumes_of_claims

RETENTION = "persistentVolumeClaimRetentionPolicy"


def deleting_rules(workload: AuditedWorkload) -> list[str]:
    """Return those of whenScaled and whenDeleted that delete the claims of its templates."""
    spec = workload.obj["spec"]
    policy = (spec.get(RETENTION) or {}) if spec.get("volumeClaimTemplates") and not workload.is_equivalent else {}
    return [rule for rule in ("whenScaled", "whenDeleted") if policy.get(rule) == "Delete"]


def retains_volumes(workload: AuditedWorkload) -> bool:
    """Whether the volumes of all its claim templates are known to outlive their claims."""
    policies = []
    for source in (s for s in claim_sources(workload) if s.is_template):
        volumes = volumes_of_claims(workload.scope, source.claims)
        of_class = (class_of(workload.scope, source.obj) or {}).get("reclaimPolicy")
        policies += [v["spec"].get("persistentVolumeReclaimPolicy") for v in volumes] or [of_class]
    return set(policies) == {"Retain"}
