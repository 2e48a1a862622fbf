"""A diagnosis, shortened to what the page and a notification show."""

from dataclasses import replace

from quorate.audit.report.commands import for_cluster
from quorate.diagnose.diagnosis import Diagnosis
from quorate.kube.clock import Instant
from quorate.model.command import KubeconfigOptions
from quorate.model.kubectl import shell_lines
from quorate.watch.workload import Problem

MAX_EVIDENCE, MAX_OTHERS = 4, 3


def problem_of(diagnosis: Diagnosis, since: Instant | None = None) -> Problem | None:
    """Return None if nothing is wrong. `since` is when the trouble was first seen, for a diagnosis that does not know its onset."""
    if diagnosis.verdict in ("healthy", "progressing"):
        return None
    began = diagnosis.onset or since or diagnosis.at
    where = f" -n {diagnosis.namespace}" if diagnosis.namespace else ""
    command = f"quorate diagnose {diagnosis.kind.lower()}/{diagnosis.name}{where}"
    first = diagnosis.first
    if first is None:
        symptoms = tuple(symptom.message for symptom in diagnosis.symptoms[:MAX_EVIDENCE])
        return Problem(
            began, diagnosis.headline, evidence=symptoms, commands=shell_lines(diagnosis.next_steps), diagnose=command
        )
    others = (f.title for f in diagnosis.findings if f.severity == "problem" and f is not first and not f.explained_by)
    return Problem(
        began,
        first.sentence,
        first.cause,
        first.title,
        tuple(item.message for item in first.evidence_for[:MAX_EVIDENCE]),
        first.advice.title,
        shell_lines(first.advice.steps),
        first.advice.risk,
        tuple(others)[:MAX_OTHERS],
        command,
    )


def in_context(problem: Problem, context: str) -> Problem:
    """Let its commands name the context: whoever copies them may have another cluster as the current one."""
    options = KubeconfigOptions(context)
    commands = tuple(for_cluster(command, options) for command in problem.commands)
    return replace(problem, commands=commands, diagnose=for_cluster(problem.diagnose, options))
