"""Keep the data of a member when its pod is deleted or the workload is scaled down."""

import re
from collections.abc import Sequence

from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import full_name
from quorate.kube.patch.strategic import strategic_difference
from quorate.model.manifests import Manifest
from quorate.model.workload import Workload, title_of
from quorate.rehearse.fixes import (
    Fix,
    ManifestChange,
    application_at,
    change_spec,
    how_to_replace,
    recreate_strategy,
    snippet_of,
)

RANK = 7
KINDS = ("StatefulSet", "Deployment")
DATA = lazy_regex(r"data|/var/lib/|/bitnami/|/db\b")
TEMPORARY = lazy_regex(r"/(?:tmp|run|etc|dev|var/run|var/log|config|scripts)\b")
ROOT = 0
DIRECTORIES = (
    (r"docker.io/(?:library/)?postgres:(?:9|1[0-7])\b", "/var/lib/postgresql/data", ROOT),
    (r"docker.io/(?:library/)?postgres:", "/var/lib/postgresql", ROOT),
    (r"docker.io/(?:library/)?(?:mysql|mariadb):", "/var/lib/mysql", ROOT),
    (r"docker.io/(?:(?:library/)?(?:redis|neo4j|zookeeper)|valkey/valkey|dgraph/dgraph):", "/data", ROOT),
    (r"docker.io/(?:library/)?mongo:", "/data/db", ROOT),
    (r"docker.io/(?:library/)?(cassandra|rabbitmq):", r"/var/lib/\1", ROOT),
    (r"docker.io/(?:library/)?influxdb:2", "/var/lib/influxdb2", ROOT),
    (r"docker.io/(?:library/)?couchdb:", "/opt/couchdb/data", ROOT),
    (r"docker.io/clickhouse/clickhouse-server:", "/var/lib/clickhouse", ROOT),
    (r"docker.io/nacos/nacos-server:", "/home/nacos/data", ROOT),
    (r"docker.io/qdrant/qdrant:(?!.*unprivileged)", "/qdrant/storage", ROOT),
    (r"docker.io/apache/iotdb:", "/iotdb/data", ROOT),
    (r"docker.(?:io|elastic.co)/(?:library/|elasticsearch/)?elasticsearch:", "/usr/share/elasticsearch/data", 1000),
    (r"docker.io/opensearchproject/opensearch:", "/usr/share/opensearch/data", 1000),
    (r"docker.io/confluentinc/cp-(?:kafka|server):", "/var/lib/kafka/data", 1000),
    (r"docker.io/prom/(prometheus|alertmanager):", r"/\1", 65534),
    (r"docker.io/bitnami(?:legacy)?/([a-z]+)(?:-repmgr|-galera|-cluster|-sentinel)?:", r"/bitnami/\1", 1001),
)
"""(pattern of the image, its directory for data, the group that must be able to write there)."""
LASTING = {"persistentVolumeClaim", "ephemeral", "hostPath", "nfs", "csi", "iscsi", "fc"}
"""Volumes that somebody has chosen for the data."""


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    workload = Workload(stateful_set)
    if not workload.claim_templates:
        if not _needs_claims(manifests, position):
            return None
        if workload.kind == "Deployment":
            return _add_claim(position, stateful_set, workload.title) if workload.replicas == 1 else None
        return _add_claims(position, stateful_set, workload.title)
    policy = stateful_set["spec"].get("persistentVolumeClaimRetentionPolicy") or {}
    if policy.get("whenScaled") != "Delete":
        return None
    fields = {"persistentVolumeClaimRetentionPolicy": {**policy, "whenScaled": "Retain"}}
    return Fix(
        "storage",
        RANK,
        workload.title,
        f"Keep the claims of {workload.name} on scale-down",
        "scaling down deletes the member's data",
        (change_spec(position, stateful_set, fields),),
    )


def _needs_claims(manifests: tuple[Manifest, ...], position: int) -> bool:
    """Whether the members hold data, as arbiters, caches and gateways do not, and have no other lasting volumes."""
    spec = application_at(manifests, position)
    if spec is None or not spec.is_known or not spec.recognised.holds_data:
        return False
    title = title_of(manifests[position].obj)
    volumes = manifests[position].obj["spec"]["template"]["spec"].get("volumes") or ()
    return any(m.workload.title == title and not m.arbiter for m in spec.members) and not any(
        v.keys() & LASTING for v in volumes
    )


def _add_claims(position: int, stateful_set: Obj, title: str) -> Fix | None:
    """Mount claim templates where the data is."""
    found = _without_empty_dirs(stateful_set)
    if found is None:
        return None
    names, pod_fields, snippet = found
    templates = [{"metadata": {"name": n}, "spec": _claim_spec()} for n in names]
    template = stateful_set["spec"]["template"]
    new_template = {**template, "spec": {**template["spec"], **pod_fields}}
    new = change_spec(position, stateful_set, {"template": new_template, "volumeClaimTemplates": templates}).new
    fields = {"template": {"spec": snippet}, "volumeClaimTemplates": templates}
    why = (
        f"a member's data is deleted with its pod. Save the data first, as each member begins again with an empty volume. "
        f"{how_to_replace(stateful_set)}"
    )
    change = ManifestChange(position, new, snippet_of(stateful_set, {"spec": fields}))
    title_text = f"Give the members of {stateful_set['metadata']['name']} persistent volumes"
    return Fix("storage", RANK, title, title_text, why, (change,))


def _add_claim(position: int, deployment: Obj, title: str) -> Fix | None:
    """Keep the data of the only pod on a claim, which two pods of an update cannot share."""
    found = _without_empty_dirs(deployment)
    if found is None:
        return None
    volumes, pod_fields, _ = found
    meta, spec = deployment["metadata"], deployment["spec"]
    names = {name: meta["name"] if len(volumes) < 2 else f"{meta['name']}-{name}" for name in volumes}
    claims: list[Obj] = [
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {**({"namespace": meta["namespace"]} if "namespace" in meta else {}), "name": claim},
            "spec": _claim_spec(),
        }
        for claim in names.values()
    ]
    sources = [{"name": name, "persistentVolumeClaim": {"claimName": claim}} for name, claim in names.items()]
    with_claims = {"volumes": [*(pod_fields.get("volumes", ())), *sources]}
    strategy, _ = recreate_strategy(deployment)
    template = {**spec["template"], "spec": {**spec["template"]["spec"], **pod_fields, **with_claims}}
    new = {**deployment, "spec": {**spec, "strategy": strategy, "template": template}}
    kind = by_kind(deployment["apiVersion"], "Deployment")
    assert kind is not None
    changed = snippet_of(deployment, strategic_difference(kind.type, deployment, new))
    return Fix(
        "storage",
        RANK,
        title,
        f"Give {meta['name']} a persistent volume",
        "its data is deleted with its pod. Save the data first, as it begins again with an empty volume",
        (*(ManifestChange(None, c, c) for c in claims), ManifestChange(position, new, changed)),
    )


def _claim_spec() -> Obj:
    return {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}


def _without_empty_dirs(workload: Obj) -> tuple[list[str], Obj, Obj] | None:
    """Return (names of the volumes with data, changed fields of the pod's spec, the same for the user).

    None if no volume is mounted there yet and the image does not tell where the server keeps its data.
    """
    pod_spec = workload["spec"]["template"]["spec"]
    volumes = pod_spec.get("volumes") or []
    if empty_dirs := _with_data(pod_spec, [v["name"] for v in volumes if "emptyDir" in v]):
        others = [v for v in volumes if v["name"] not in empty_dirs]
        return empty_dirs, {"volumes": others}, {"volumes": others or None}
    main = main_container(workload)
    directory, group = _data_directory(main.get("image") or "")
    if not directory:
        return None
    # The root of a new volume may contain lost+found, and some servers start only in an empty directory.
    mount = {"name": "data", "mountPath": directory, "subPath": "data"}
    new_main = {**main, "volumeMounts": [*(main.get("volumeMounts") or ()), mount]}
    changed: Obj = {"containers": [new_main if c is main else c for c in pod_spec["containers"]]}
    if volumes:
        changed["volumes"] = volumes
    snippet: Obj = {"containers": [{"name": main["name"], "volumeMounts": [mount]}]}
    context = pod_spec.get("securityContext") or {}
    if group != ROOT and "fsGroup" not in context:
        changed["securityContext"] = {**context, "fsGroup": group}
        snippet["securityContext"] = {"fsGroup": group}
    return ["data"], changed, snippet


def _data_directory(image: str) -> tuple[str, int]:
    """Return where a known image keeps its data, and the group that must be able to write there; "" for other images."""
    name = full_name(image)
    found = (
        (match, directory, group) for pattern, directory, group in DIRECTORIES if (match := re.match(pattern, name))
    )
    return next(((match.expand(directory), group) for match, directory, group in found), ("", ROOT))


def _with_data(pod_spec: Obj, volumes: Sequence[str]) -> list[str]:
    """Return the volumes at paths that look like data; if there are none, those that are not clearly temporary."""
    mounts = [m for c in pod_spec.get("containers") or () for m in c.get("volumeMounts") or ()]
    paths = {v: [m["mountPath"] for m in mounts if m.get("name") == v] for v in volumes}
    lasting = [v for v in volumes if any(not TEMPORARY.search(path) for path in paths[v])]
    return [v for v in lasting if any(DATA.search(path) for path in paths[v])] or lasting
