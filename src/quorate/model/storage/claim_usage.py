"""Unused PVCs: since when, their former owner, and their last backup."""

from dataclasses import dataclass

from quorate.kube import Obj, quantity
from quorate.kube.claims import BOUND_BY_CONTROLLER, annotation, is_fully_bound, requested_storage
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import controller_of, field_at, label_of, labels_of, name_of, status_of, uid_of
from quorate.kube.pod import claim_names, condition, is_finished
from quorate.kube.stateful_sets import CLAIMS, PODS, STATEFULSETS, claim_name, ordinals, parse_pod_name, pod_name
from quorate.kube.volume_snapshots import SNAPSHOTS, is_restorable, source_claim
from quorate.model.backups import taken_at
from quorate.model.events import about_of, created_at, instant, transition_at
from quorate.model.evidence import Evidence
from quorate.model.external_owners import managed_fields_of, spec_writes

Key = tuple[str, str]
"""(namespace, name)"""

VOLUMES, EVENTS = "persistentvolumes", "events"
WORKLOADS = (STATEFULSETS, "deployments.apps", "daemonsets.apps", "jobs.batch", "cronjobs.batch")
VELERO = ("podvolumebackups.velero.io", "datauploads.velero.io")
"""Velero's backups of single volumes. Their label velero.io/pvc-uid names the PVC."""
DELETE_AFTER = "quorate.dev/delete-after"
"""Annotation on a PVC: the time until which it is kept."""
COPY_OF = "quorate.dev/copy-of"
"""Annotation of a PVC whose data was moved: the first volume that had it."""
STAGED = "quorate-move-"
"""Before the name of a PVC: that of its successor, while a move fills it."""
KEPT = "quorate.dev/kept"
"""Annotation on a PV that a change has replaced and set to Retain: why it is kept."""
EMPTY_AT = "quorate.dev/empty-at"
"""Annotation on a PVC that a change has created again for its data: when the first one began, on an empty volume."""
CREATORS = ("kube-controller-manager", "quorate-change")
"""The field managers that create the PVCs of a StatefulSet."""
DELETED, TEMPLATE_GONE = "set deleted", "template gone"
NEEDS = ("", "stopped", "scaled down", "finished")
"""Reasons why a workload does not use its PVC, the one most likely to need it first."""


@dataclass(frozen=True, slots=True)
class Claim:
    """A PersistentVolumeClaim and its use.

    users     the pods and unfinished clones that use it, or the workload whose next pod will: "CronJob/report"
    owner     the workload that it belongs to, or did: "StatefulSet/db"; "" if that is not known
    member    the StatefulSet pod that it belongs to: "db-2"; "" for other PVCs
    idle      why the owner does not use it: "scaled down", "stopped", "set deleted", ...; "" if it does
    since     unused since then; None if unknown
    exact     whether that is when its last pod ended. Else it is unused since at least then
    volume    its PersistentVolume; None if it has none, or volumes cannot be read
    backup    the time of its last backup; None if none was found
    """

    obj: Obj
    users: tuple[str, ...]
    owner: str
    member: str
    idle: str
    since: Instant | None
    exact: bool
    volume: Obj | None
    backup: Instant | None

    @property
    def size(self) -> str:
        """The capacity of its volume; before it has one, the storage that it requests."""
        return str(field_at(self.obj, "status", "capacity").get("storage") or requested_storage(self.obj))

    @property
    def delete_after(self) -> Instant | None:
        return marked_until(self.obj)


def marked_until(obj: Obj) -> Instant | None:
    """Return the time after which it may be deleted; None if it has no valid mark."""
    text = annotation(obj, DELETE_AFTER) or ""
    return instant(f"{text}T00:00:00Z" if len(text) == len("2026-01-01") else text)


def began_at(obj: Obj) -> Instant:
    """Return when a PVC was created; for one that a change has created again, when the first one was."""
    return instant(annotation(obj, EMPTY_AT)) or created_at(obj) or 0


def came_with_data(obj: Obj) -> bool:
    """Whether a PVC was restored or cloned, or has asked for its volume by name."""
    is_prebound = is_fully_bound(obj) and annotation(obj, BOUND_BY_CONTROLLER) is None
    has_source = obj["spec"].get("dataSource") or obj["spec"].get("dataSourceRef")
    return bool(is_prebound or has_source) and not annotation(obj, EMPTY_AT)


def claims_of(seen: Evidence, only: str | None = None) -> list[Claim]:
    """Return the PVCs of the namespace `only`, or of all, the largest first."""
    pods: dict[Key, list[str]] = {}
    for pod in seen.list(PODS, only):
        for name in () if is_finished(pod) else claim_names(pod):
            pods.setdefault((key_of(pod)[0], name), []).append(label_of(pod))
    for clone in (obj for obj in seen.list(CLAIMS, only) if not is_fully_bound(obj)):
        source = field_at(clone, "spec", "dataSource")
        if (
            source.get("kind") == "PersistentVolumeClaim"
        ):  # Until a pod needs the clone, no finalizer protects its source.
            pods.setdefault((key_of(clone)[0], source.get("name", "")), []).append(label_of(clone))
    workloads: dict[Key, list[Obj]] = {}
    for workload in (w for resource in WORKLOADS for w in seen.list(resource, only)):
        for name in claim_names(_pod_of(workload)):
            workloads.setdefault((key_of(workload)[0], name), []).append(workload)
    sets = {
        (key_of(s)[0], parse_pod_name(claim_name(name_of(t), key_of(s)[1], 0))[0]): s
        for s in seen.list(STATEFULSETS, only)
        for t in s["spec"].get("volumeClaimTemplates") or ()
    }
    set_keys = {key_of(s) for s in seen.list(STATEFULSETS, only)}
    killings = sorted(
        (e.get("lastTimestamp") or e.get("eventTime") or "", about_of(e).get("namespace"), about_of(e).get("name"))
        for e in seen.list(EVENTS, only)
        if e.get("reason") == "Killing"
    )
    stops = {(namespace, name): instant(at) for at, namespace, name in killings}
    backups = _backups(seen)

    def claim(obj: Obj) -> Claim:
        (namespace, name), created = key_of(obj), created_at(obj) or 0
        (prefix, ordinal), users = parse_pod_name(name), pods.get(key_of(obj), [])
        of_set, controller = sets.get((namespace, prefix)), controller_of(obj)
        needing = [(of_set, *_idleness(of_set, ordinal))] if of_set is not None else []
        needing += [(w, *_idleness(w, None)) for w in workloads.get((namespace, name), ())]
        owner, idle, set_name, since = "", "", "", None
        if needing:
            workload, idle, since = min(needing, key=lambda need: NEEDS.index(need[1]))
            owner, set_name = label_of(workload), name_of(workload) if workload is of_set else ""
            users = users or ([] if idle else [owner])
        elif name.startswith(STAGED):
            users = users or ["quorate resize"]
        elif controller is not None:
            owner = f"{controller['kind']}/{controller['name']}"
        elif (set_name := _set_name(obj, prefix)) and (namespace, set_name) in set_keys:
            owner, idle, set_name = f"StatefulSet/{set_name}", TEMPLATE_GONE, ""
        elif set_name:
            owner, idle, since = f"StatefulSet/{set_name}", DELETED, stops.get((namespace, pod_name(set_name, ordinal)))
        unused = condition(obj, "Unused") or {}
        exact = not users and unused.get("status") == "True"
        if exact:
            since = transition_at(unused)
        backup = max(backups.get(key_of(obj), 0), backups.get(uid_of(obj), 0))
        return Claim(
            obj,
            tuple(users),
            owner,
            pod_name(set_name, ordinal) if set_name else "",
            idle,
            None if users or since is None else max(since, created),
            exact,
            seen.get(VOLUMES, "", obj["spec"].get("volumeName") or ""),
            backup if backup >= created else None,
        )

    return sorted(map(claim, seen.list(CLAIMS, only)), key=lambda c: (-quantity.parse(c.size), key_of(c.obj)))


def released_volumes(seen: Evidence, namespace: str) -> list[Obj]:
    """Return the PVs whose PVC, in this namespace or any (""), was deleted."""
    return [
        v
        for v in seen.list(VOLUMES)
        if status_of(v).get("phase") == "Released"
        and namespace in ("", (v["spec"].get("claimRef") or {}).get("namespace"))
    ]


def _pod_of(workload: Obj) -> Obj:
    """Return a pod of the workload that has only a spec."""
    spec = workload["spec"]
    return {"metadata": {"name": ""}, "spec": (spec.get("jobTemplate") or workload)["spec"]["template"]["spec"]}


def _idleness(workload: Obj, ordinal: int | None) -> tuple[str, Instant | None]:
    """Return why a workload has no pod for a PVC, and since when at the latest; ("", None) if it has one.

    `ordinal` is the PVC's if it comes from a volumeClaimTemplate.
    """
    spec = workload["spec"]
    ended = next((c for t in ("Complete", "Failed") if (c := condition(workload, t)) and c["status"] == "True"), None)
    if workload["kind"] == "Job" and ended:
        return "finished", transition_at(ended)
    if workload["kind"] == "StatefulSet" and ordinal is not None and ordinals(workload):
        idle = "" if ordinal in ordinals(workload) else "scaled down"
    else:
        idle = "stopped" if spec.get("suspend") or spec.get("replicas") == 0 else ""
    if not idle:
        return "", None
    # A manager that changes a field takes ownership, so the field is unchanged since the first entry that has it.
    # Writes to the scale subresource have no time; for those, use the status change when the pod was removed.
    complete = (status_of(workload).get("replicas") or 0) == (spec.get("replicas") or 0)
    times = [
        w.at
        for w in managed_fields_of(workload)
        if w.at and ({"spec.replicas", "spec.suspend"} & set(w.fields) or (complete and w.subresource == "status"))
    ]
    return idle, min(times, default=None)


def _set_name(claim: Obj, prefix: str) -> str:
    """Return the name of the StatefulSet that created a PVC such as "data-my-db-0"; "" if none did.

    The PVC has the labels of the StatefulSet's selector. Usually one of them is a prefix of its name.
    """
    if not any(w.manager in CREATORS for w in spec_writes(claim)):
        return ""
    parts = prefix.split("-")
    names = ["-".join(parts[i:]) for i in range(1, len(parts))]
    values = tuple(f"{value}-" for value in labels_of(claim).values())
    return next((name for name in names if f"{name}-".startswith(values)), names[0] if names else "")


def _backups(seen: Evidence) -> dict[Key | str, Instant]:
    """Return the times of the last backups by PVC key (VolumeSnapshots) or uid (Velero)."""
    found: dict[Key | str, Instant] = {}
    for snapshot in filter(is_restorable, seen.list(SNAPSHOTS)):
        key = snapshot["metadata"]["namespace"], source_claim(snapshot)
        found[key] = max(found.get(key, 0), taken_at(snapshot))
    for backup in (b for resource in VELERO for b in seen.list(resource) if status_of(b).get("phase") == "Completed"):
        uid = labels_of(backup).get("velero.io/pvc-uid") or ""
        found[uid] = max(found.get(uid, 0), created_at(backup) or 0)
    return found
