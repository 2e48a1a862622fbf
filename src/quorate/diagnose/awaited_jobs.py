"""The Job for which pods wait before they start: a migration or setup of their application."""

import re

from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import controller_of
from quorate.kube.pod import condition
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.logs.messages import messages_of

WAITS = lazy_regex(r"wait|depend|migrat|schema|until|not (?:yet )?ready|pending|initiali[sz]", re.I)
"""How init containers are called, and what they log, that wait for the work of another pod."""
PREPARES = lazy_regex(
    r"migrat|schema|setup|set-up|init|upgrad|update|seed|bootstrap|provision|install|create-?(?:db|user)|config", re.I
)
"""How Jobs are called that prepare the database or the configuration of an application."""
RELEASE = ("app.kubernetes.io/instance", "release", "app.kubernetes.io/part-of")


def preparing_job(evidence: Evidence, obj: Obj, created: Instant | None) -> Obj | None:
    """Return the unfinished Job that prepares the application of an object for a change that was `created` then; None if there is none."""
    for job in evidence.list("jobs.batch", obj["metadata"].get("namespace", "")):
        if _is_unfinished(job) and PREPARES.search(job["metadata"]["name"]) and _is_of_one_application(obj, job):
            began = instant(job["metadata"].get("creationTimestamp"))
            # An older one, or one that came much later, belongs to another change.
            if began is None or created is None or abs(began - created) < HOUR:
                return job
    return None


def awaited_job(evidence: Evidence, pod: Obj, container: str) -> Obj | None:
    """Return the unfinished Job for which an init container waits; None if it is not known to wait for one."""
    meta = pod["metadata"]
    spec = next((c for c in pod["spec"].get("initContainers") or () if c.get("name") == container), None)
    if spec is None or spec.get("restartPolicy") == "Always":
        return None
    settings = " ".join(map(str, (container, spec.get("command"), spec.get("args"), spec.get("env"))))
    log = [line for p in (False, True) for line in evidence.log(pod, container, p)[-20:]]
    text = "\n".join((settings, *log))
    for job in evidence.list("jobs.batch", meta.get("namespace", "")):
        if _is_unfinished(job) and re.search(rf"(?<![\w-]){re.escape(job['metadata']['name'])}(?![\w-])", text):
            return job
    if not WAITS.search(text) or any(m.kind != "migration" for m in messages_of(evidence, pod, container)):
        return None  # What it lacks is something else, such as a server that does not answer.
    return preparing_job(evidence, pod, instant(meta.get("creationTimestamp")))


def is_at_work(evidence: Evidence, job: Obj) -> bool:
    """Whether the pods of a Job run, and none of them fails or says that something is wrong."""
    pods = pods_of(evidence, job)
    if any(messages_of(evidence, p, c["name"]) for p in pods for c in p["spec"].get("containers") or ()):
        return False
    statuses = [p.get("status") or {} for p in pods]
    containers = [c for s in statuses for c in s.get("containerStatuses") or ()]
    waits = (((c.get("state") or {}).get("waiting") or {}).get("reason") for c in containers)
    fails = any(w not in (None, "ContainerCreating", "PodInitializing") for w in waits) or any(
        c.get("restartCount") for c in containers
    )
    return any(s.get("phase") == "Running" for s in statuses) and not fails and not job["status"].get("failed")


def _is_unfinished(job: Obj) -> bool:
    status = job.get("status") or {}
    ended = status.get("completionTime") or (condition(job, "Complete") or {}).get("status") == "True"
    return not ended and not job["spec"].get("suspend") and controller_of(job) is None


def _is_of_one_application(obj: Obj, job: Obj) -> bool:
    """Whether a Job and a workload belong to one release, by their labels, or by the name of the release before that of the Job."""
    labels, of_job = (o["metadata"].get("labels") or {} for o in (obj, job))
    releases = [labels[key] for key in RELEASE if labels.get(key)]
    if any(of_job.get(key) in releases for key in RELEASE if of_job.get(key)):
        return True
    names = releases or [str(obj["metadata"]["name"]).partition("-")[0]]
    return any(str(job["metadata"]["name"]).startswith(f"{name}-") for name in names)
