"""The schema of a database is not that which the application expects: its migrations have not run, or have failed."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    advice_of,
    assess,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import logs
from quorate.model.fix import ObjectRef

ID = "migration-pending"
TITLE = "The schema of its database is not up to date"
NEEDS = ("pods", "jobs.batch")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)

MIGRATES = lazy_regex(r"migrat|schema|upgrade|flyway|liquibase|alembic", re.I)
WAITS = lazy_regex(r"wait|check|dependenc", re.I)
"""Names of init containers that wait until somebody else has migrated."""


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "migration")
    if problem is None or (problem.first.init and not WAITS.search(problem.container)):
        return None  # An init container that says so is the migration itself.
    assessment, lacks = assess(case, problem), problem.named("name")
    jobs = [j for j in case.evidence.list("jobs.batch", case.namespace) if MIGRATES.search(j["metadata"]["name"])]
    job = next((j for j in jobs if not (j.get("status") or {}).get("succeeded")), None)
    what = f"{lacks} does not exist in its database" if lacks else problem.message.text
    sentence = sentence_of(problem, f"{state_of_pods(problem)}: the migrations of its database have not run: {what}")
    objects = [*problem.labels, case.label]
    suspect = None
    if job is not None:
        suspect = ObjectRef("Job", case.namespace, job["metadata"]["name"])  # It may be suspended, or crash.
        name = job["metadata"]["name"]
        assessment.supports(0.5, f"Job/{name} has not completed", f"Job/{name} status")
        sentence, objects = f"{sentence}; Job/{name} has not completed", [*objects, f"Job/{name}"]
        summary, command = (
            f"See why Job/{name} does not complete, and correct that",
            logs(f"job/{name}", case.namespace, all_containers=True),
        )
    else:
        summary = "Run the migrations of this version, as its documentation says, before its pods start"
        command = log_command(case, problem)
    exact = advice_of(problem, summary, risk="copy the database first")
    return assessment.finding(
        ID,
        title_of(problem, TITLE),
        sentence,
        objects=objects,
        advice=advice_with_rollback(case, exact.title if job is None else summary, command, risk=exact.risk),
        suspect=suspect,
    )
