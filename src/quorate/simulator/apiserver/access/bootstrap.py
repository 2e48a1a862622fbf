"""The default ClusterRoles and ClusterRoleBindings, from data/roles.yaml."""

from functools import lru_cache
from pathlib import Path

from quorate.kube import Obj, go_yaml
from quorate.simulator.apiserver.access.rbac import CLUSTER_ROLE_BINDINGS, CLUSTER_ROLES, GROUP

API = f"{GROUP}/v1"
READ = ["get", "list", "watch"]
CHANGE = ["create", "delete", "deletecollection", "patch", "update"]
_VERBS = {"read": READ, "change": CHANGE, "all": sorted([*READ, *CHANGE])}


@lru_cache(maxsize=1)
def bootstrap() -> tuple[tuple[str, Obj], ...]:
    """Return (resource, object) pairs. The controller fills in the rules of aggregated roles."""
    data = go_yaml.load(Path(__file__).parent.joinpath("data/roles.yaml").read_bytes())
    roles = [(CLUSTER_ROLES, _role(row)) for row in data]
    return (*roles, *((CLUSTER_ROLE_BINDINGS, _binding(row)) for row in data if row.get("groups")))


def _role(row: Obj) -> Obj:
    meta = _meta(row["name"])
    if "into" in row:
        meta["labels"][f"rbac.authorization.k8s.io/aggregate-to-{row['into']}"] = "true"
    role: Obj = {
        "apiVersion": API,
        "kind": "ClusterRole",
        "metadata": meta,
        "rules": [_rule(r) for r in row.get("rules", ())],
    }
    if "from" in row:
        labels = {f"rbac.authorization.k8s.io/aggregate-to-{row['from']}": "true"}
        role["aggregationRule"] = {"clusterRoleSelectors": [{"matchLabels": labels}]}
    return role


def _rule(row: Obj) -> Obj:
    verbs = _VERBS.get(row["verbs"], [row["verbs"]])
    if "urls" in row:
        return {"verbs": verbs, "nonResourceURLs": row["urls"]}
    return {"verbs": verbs, "apiGroups": row["groups"], "resources": row["resources"]}


def _binding(row: Obj) -> Obj:
    subjects = [{"kind": "Group", "apiGroup": GROUP, "name": group} for group in row["groups"]]
    ref = {"apiGroup": GROUP, "kind": "ClusterRole", "name": row["name"]}
    meta = _meta(row["name"])
    return {"apiVersion": API, "kind": "ClusterRoleBinding", "metadata": meta, "roleRef": ref, "subjects": subjects}


def _meta(name: str) -> Obj:
    return {
        "name": name,
        "annotations": {"rbac.authorization.kubernetes.io/autoupdate": "true"},
        "labels": {"kubernetes.io/bootstrapping": "rbac-defaults"},
    }
