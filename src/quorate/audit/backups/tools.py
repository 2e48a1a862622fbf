"""The CronJobs that back up a workload, and the signs of backup tools whose results cannot be seen."""

import re
from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.cron_jobs import pod_template
from quorate.audit.resources import CLAIMS, CLASSES, CRON_JOBS, DEPLOYMENTS
from quorate.audit.scope import Scope
from quorate.change.view import ordinals
from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe, grep, kubectl
from quorate.model.finding import NO_FIX
from quorate.model.fix import Fix, ObjectRef
from quorate.simulator.controllers.statefulset.names import claim_name
from quorate.simulator.nodes.csi.snapshotter import names as snapshots
from quorate.software.configuration import configuration_of, image_name

TOOLS = r"wal-?[ge]\b|pgbackrest|barman|litestream|restic|kopia|borg|medusa|pbm-agent|duplicity"
BACKS_UP = lazy_regex(rf"(?i)back-?up|dump|snapshot|\b(?:{TOOLS})|--rdb\b|\bbgsave\b")
TIDIES_UP = lazy_regex(r"restore|clean|prune|purge|expire|verify|retention|rotate")
"""In the name of a CronJob that handles backups without taking one."""
SIDECAR = lazy_regex(rf"back-?up|dump|\b(?:{TOOLS})")
ARCHIVES = r"^(?:WAL[GE]_|PGBACKREST_|BACKUP_SCHEDULE=)\S+|^\s*archive_command\b|--objstore\.config|\bs3\.client\."
"""In the configuration of software that sends its data to an object store itself."""
MARK = lazy_regex(r"backup|snapshot-?sched|kasten\.io|k8up\.io|stash\.appscode|recurring-?job|volsync|trilio")
"""In the key of a label, an annotation or a parameter."""
CONTROLLER = lazy_regex(r"backup|kasten|\bk10\b|k8up|\b(?:kube)?stash\b|volsync|trilio|kanister|snapscheduler")


def member_claims(workload: AuditedWorkload) -> list[list[str]]:
    """Return the names of the claims of each member."""
    if workload.is_equivalent and workload.pods:
        return [_mounted_claims(pod["spec"]) for pod in workload.pods]
    templates = [t["metadata"]["name"] for t in workload.obj["spec"].get("volumeClaimTemplates") or ()]
    if not templates:
        return [_mounted_claims(workload.pod_spec)]
    return [[claim_name(t, workload.ref.name, i) for t in templates] for i in ordinals(workload.obj)]


def _mounted_claims(pod_spec: Obj) -> list[str]:
    sources = (volume.get("persistentVolumeClaim") for volume in pod_spec.get("volumes") or ())
    return [source["claimName"] for source in sources if source and source.get("claimName")]


def backup_jobs_of(workload: AuditedWorkload) -> Iterator[Obj]:
    """Yield the CronJobs that take backups and name a Service, a member or a claim of the workload's application."""
    jobs = _backup_jobs(workload.scope)
    names = {w.ref.name for w in workload.peers} | {s["metadata"]["name"] for w in workload.peers for s in w.services}
    names |= {claim for w in workload.peers for claims in member_claims(w) for claim in claims}
    name, namespace = rf"(?:{'|'.join(map(re.escape, names))})(?:-\d+)?", re.escape(workload.scope.namespace)
    near = rf"(?:(?<![\w-])|(?<=\s-h)){name}(?![\w-])"
    far = rf"(?<![\w-]){name}\.{namespace}(?![\w-])"
    for job, text in jobs:
        if re.search(near if job["metadata"]["namespace"] == workload.scope.namespace else far, text):
            yield job


def _backup_jobs(scope: Scope) -> list[tuple[Obj, str]]:
    """Return the CronJobs of all namespaces that take backups, each with its commands, environment, scripts and claims."""
    return scope.cached("backup jobs", lambda: list(_find_backup_jobs(scope)))


def _find_backup_jobs(scope: Scope) -> Iterator[tuple[Obj, str]]:
    for job in scope.evidence.list(CRON_JOBS):
        template = pod_template(job)
        meta, pod_spec = job["metadata"], template.get("spec") or {}
        files = [o for resource in ("configmaps", "secrets") for o in scope.evidence.list(resource, meta["namespace"])]
        configuration = configuration_of({"metadata": meta, "spec": {"template": template}}, files)
        text = "\n".join((*(t.text for t in configuration.texts[:-1] if t.own), *_mounted_claims(pod_spec)))
        speaks_of_backups = BACKS_UP.search(" ".join((meta["name"], *configuration.images, text)))
        if speaks_of_backups and not TIDIES_UP.search(meta["name"]):
            yield job, text


def other_tool(workload: AuditedWorkload) -> tuple[str, Fix] | None:
    """Return (why a backup may exist that no object shows, the command that would tell); None if nothing suggests one."""
    return next((sign for peer in workload.peers for sign in _signs(peer)), None)


def _signs(workload: AuditedWorkload) -> Iterator[tuple[str, Fix]]:
    scope = workload.scope
    if workload.operator:
        yield (
            f"the operator of {workload.operator} may take backups",
            Fix("", (kubectl("api-resources") | grep("backup", i=True),)),
        )
    for container in (*workload.pod_spec["containers"][1:], *(workload.pod_spec.get("initContainers") or ())):
        runs_beside = container in workload.pod_spec["containers"] or container.get("restartPolicy") == "Always"
        if runs_beside and SIDECAR.search(f"{container.get('name')} {image_name(container)}"):
            name = container.get("name")
            yield (
                f"its container {name} may take backups",
                Fix("", (kubectl("logs", workload.ref.argument, c=name, n=scope.namespace),)),
            )
    application = workload.application
    if application is not None and (found := application.recognised.configuration.find(ARCHIVES, own=True)):
        yield f"it may send its data elsewhere itself: see {found[1]}", NO_FIX
    claims = [c for names in member_claims(workload) for name in names if (c := scope.get(CLAIMS, name)) is not None]
    classes = [c for name in sorted(set(map(storage_class_name, claims))) if (c := scope.get(CLASSES, name))]
    for obj in (workload.obj, workload.obj["spec"]["template"], *claims, *classes, *scope.list(snapshots.CLASSES)):
        meta = obj.get("metadata") or {}
        keys = (*(meta.get("labels") or ()), *(meta.get("annotations") or ()), *(obj.get("parameters") or ()))
        for key in (k for k in keys if MARK.search(k.lower()) and "velero.io" not in k and "quorate.dev" not in k):
            yield f"{key} is the mark of a backup tool whose backups are not read", NO_FIX
    yield from scope.cached(f"backup tools of {scope.namespace}", lambda: list(_signs_beside(scope)))


def _signs_beside(scope: Scope) -> Iterator[tuple[str, Fix]]:
    """Yield the signs that are the same for all workloads of a namespace."""
    assigned = {id(job) for workload in scope.workloads for job in backup_jobs_of(workload)}
    jobs = [
        j for j, _ in _backup_jobs(scope) if id(j) not in assigned and j["metadata"]["namespace"] == scope.namespace
    ]
    deployments = (d for d in scope.evidence.list(DEPLOYMENTS) if d["metadata"]["namespace"] != "velero")
    tools = [d for d in deployments if CONTROLLER.search(f"{d['metadata']['namespace']} {d['metadata']['name']}")]
    for ref in map(ObjectRef.of, (*jobs, *tools)):
        yield f"{ref} may take backups, but does not say of what", Fix("", (describe(ref.argument, n=ref.namespace),))
