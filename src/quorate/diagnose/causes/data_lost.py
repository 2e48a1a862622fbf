"""A database lost its data with its pod, because no volume keeps it, and those who use it miss their tables."""

import re
from dataclasses import dataclass

from quorate.diagnose.called_server import label_of, server_of, troubled_clients
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess_complaint, logged
from quorate.diagnose.volatile_data import volatile_place
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import logs
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef, restart
from quorate.model.logs.messages import log_of
from quorate.model.pod_state import PodState

ID = "data-lost"
TITLE = "A database lost its data with its pod"
NEEDS = ("pods", "services")
EXPLAINS = (
    "migration-pending",
    "data-name-wrong",
    "logged-error",
    "requests-fail",
    "service-degraded",
    "crash-application",
    "not-ready",
)

MISSED = ("migration", "missing-data")
FIRST_START = lazy_regex(
    r"initiali[sz]ing (?:new )?database|database files? initiali[sz]ed|belonging to this database system will be owned by|init process (?:done|complete)|"
    r"initdb|creating (?:new )?(?:data directory|database)",
    re.I,
)
MIGRATES = lazy_regex(r"migrat|schema|creat\w+ tables?|seed(?:ing|ed)", re.I)


@dataclass(frozen=True, slots=True)
class Loss:
    """The pod of a database that began without data, while the workload is older, and since when."""

    pod: PodState
    since: Instant
    kept: str
    first_start: str


def detect(case: Case) -> Hypothesis | None:
    """Find it at the database, and at those who miss their tables since then."""
    problem = logged(case, *MISSED)
    server = server_of(case, problem.message) if problem is not None else None
    if problem is not None and server is not None:
        by = ObjectRef.of(server)
        return _finding(Case(case.evidence, server), case, problem, by)
    return next(
        (f for client, p in troubled_clients(case, *MISSED) if (f := _finding(case, client, p, None)) is not None), None
    )


def _finding(server: Case, client: Case, problem: LoggedProblem, by: ObjectRef | None) -> Hypothesis | None:
    loss = _loss(server)
    ran = [p for p in client.pods if loss is not None and _made_before(p, loss.since)]
    if loss is None or not ran:
        return None  # Who has started since then has found it empty, and has not run its migrations.
    label, ago = label_of(server.obj), human_duration(server.now - loss.since)
    assessment = assess_complaint(problem)
    assessment.supports(
        0.6,
        f"{loss.pod.name} is {ago} old, {label} is older, and its data is kept in {loss.kept}",
        loss.pod.label,
        loss.since,
    )
    if loss.first_start:
        assessment.supports(0.5, f"its log says: {loss.first_start[:200]}", f"log of {loss.pod.label}")
    migrates = next(
        (w.text for w in log_of(client.evidence, ran[0].pod, problem.container) if _makes_tables(w.text)), ""
    )
    if migrates:
        summary = f"If a backup exists, restore it first. Restart {client.name}: it makes its tables at its start ({migrates[:100]})"
    else:
        summary = f"Restore a backup, or run the migrations of {client.name}"
    command = (
        restart(client.ref)
        if migrates and client.kind in ("Deployment", "StatefulSet")
        else logs(loss.pod.name, server.namespace)
    )
    advice = Fix(
        f"{summary}. Then keep the data of {server.name} on a PersistentVolumeClaim",
        (command,),
        f"each new pod of {server.name} is empty again until then",
    )
    return assessment.finding(
        ID,
        TITLE,
        f"{label} keeps its data in {loss.kept}: its new pod began empty {ago} ago, and {client.label} misses what it had there",
        objects=[label, loss.pod.label, client.label],
        since=loss.since,
        advice=advice,
        caused_by=by,
    )


def _made_before(pod: PodState, at: Instant) -> bool:
    made = instant(pod.pod["metadata"].get("creationTimestamp"))
    return made is not None and made < at


def _makes_tables(text: str) -> bool:
    return bool(MIGRATES.search(text)) and not re.search(r"error|fail|doesn't exist|does not exist|pending", text, re.I)


def _loss(server: Case) -> Loss | None:
    made = instant(server.obj["metadata"].get("creationTimestamp"))
    for pod in server.in_stage("ready"):
        began, kept = instant(pod.pod["metadata"].get("creationTimestamp")), volatile_place(pod)
        if made is None or began is None or began - made < 10 * MINUTE or not kept:
            continue
        container = pod.container or pod.pod["spec"]["containers"][0]["name"]
        lines = log_of(server.evidence, pod.pod, container)
        first_start = next((w.text for w in lines if FIRST_START.search(w.text)), "")
        return Loss(pod, began, kept, first_start)
    return None
