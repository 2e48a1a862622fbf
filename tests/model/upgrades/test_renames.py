"""A new StatefulSet on empty PVCs is connected with the unused ones of its predecessor, and with no others."""

import pytest

from quorate.checks.registry import check_named
from quorate.checks.scope import scopes_of
from quorate.kube import Obj
from quorate.kube.claims import BIND_COMPLETED, BOUND_BY_CONTROLLER
from quorate.kube.times import parse_time
from quorate.model.evidence import Evidence
from quorate.model.storage.claim_deletion import reasons_to_keep
from quorate.model.storage.claim_usage import DELETE_AFTER, claims_of
from quorate.model.upgrades.renames import renames_among

LONG_AGO, TODAY = "2026-01-01T00:00:00Z", "2026-03-01T00:00:00Z"
BY_CONTROLLER = [{"manager": "kube-controller-manager", "fieldsV1": {"f:spec": {"f:resources": {}}}}]


def claim(
    name: str, labels: Obj, created: str = LONG_AGO, unused: str = "", spec: Obj | None = None, **meta: object
) -> Obj:
    metadata = {"name": name, "namespace": "shop", "uid": name, "labels": labels, "creationTimestamp": created}
    conditions = [{"type": "Unused", "status": "True", "lastTransitionTime": unused}] * bool(unused)
    metadata = {key: value for key, value in {**metadata, "managedFields": BY_CONTROLLER, **meta}.items() if value}
    own = {"volumeName": f"pv-{name}", "resources": {"requests": {"storage": "1Gi"}}, **(spec or {})}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": metadata,
        "spec": own,
        "status": {"conditions": conditions},
    }


def cluster(old: Obj, name: str, labels: Obj, template: str = "data", **new: object) -> Evidence:
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "db", "image": "store:1"}]}}
    spec = {"replicas": 1, "template": pod, "volumeClaimTemplates": [{"metadata": {"name": template}, "spec": {}}]}
    metadata = {"name": name, "namespace": "shop", "uid": name}
    running = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata, "spec": spec}
    claims = [old, claim(f"{template}-{name}-0", labels, **{"created": TODAY, **new})]
    lists = {"statefulsets.apps": [running], "persistentvolumeclaims": claims, "pods": []}
    return Evidence.of_lists(lists, parse_time("2026-03-09T00:00:00Z"))


def release(instance: str, name: str = "postgresql") -> Obj:
    return {"app.kubernetes.io/instance": instance, "app.kubernetes.io/name": name}


DB = {"app": "db"}
OLD = claim("data-db-0", DB)


@pytest.mark.parametrize(
    ("seen", "likeness"),
    [
        (cluster(OLD, "store", DB), "same labels and volumeClaimTemplate"),
        (cluster(claim("data-db-0", DB, managedFields=None), "store", DB), "same labels"),
        (cluster(OLD, "db", DB, "storage"), "no longer has"),
        (cluster(OLD, "shop-db", {"app": "shop-db"}), "part of the other"),
        (cluster(claim("data-a-postgresql-0", release("a")), "b-postgresql", release("b")), "name of the release"),
        (cluster(claim("data-db-0", DB, unused=TODAY), "store", {"app": "store"}), "left when it was created"),
        (cluster(OLD, "store", DB, annotations={BIND_COMPLETED: "yes", BOUND_BY_CONTROLLER: "yes"}), "same labels"),
        (cluster(OLD, "store", DB, annotations={BIND_COMPLETED: "yes"}), ""),  # as after a move
        (cluster(OLD, "queue", {"app": "queue"}), ""),
        (cluster(claim("data-a-redis-0", release("a", "redis")), "a-postgresql", release("a")), ""),
        (cluster(OLD, "db", DB, "storage", created=LONG_AGO), ""),
        (cluster(OLD, "store", DB, spec={"dataSource": {"name": "snapshot"}}), ""),
        (cluster(claim("data-db-0", DB, unused="2026-03-05T00:00:00Z"), "store", DB), ""),
        (cluster(claim("data-db-0", DB, annotations={DELETE_AFTER: "2026-04-01"}), "store", DB), ""),
        (cluster(claim("data-db-1", DB), "db", DB), ""),
    ],
)
def test_what_connects_them(seen: Evidence, likeness: str) -> None:
    assert [likeness in rename.likeness for rename in renames_among(claims_of(seen))] == [True] * bool(likeness)


def test_nothing_advises_or_allows_deleting_the_old_claims() -> None:
    seen = cluster(OLD, "store", DB)
    (finding,) = (f for scope in scopes_of(seen) for f in check_named("claim-unused").detect(scope))
    assert finding.severity == "warning" and "data-db-0" in finding.message
    assert finding.fix is not None and finding.fix.title.startswith("Keep the old PVCs")
    (reason,) = reasons_to_keep(next(c for c in claims_of(seen) if not c.users), seen)
    assert "statefulset/store began on empty volumes" in reason
