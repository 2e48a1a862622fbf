"""A diagnosis, shortened to what the page and a notification show."""

from quorate.diagnose.api import Diagnosis
from quorate.kube.clock import Instant
from quorate.model.command import KubeconfigOptions, quorate
from quorate.model.kubectl import commands_for
from quorate.watch.workload import Problem

MAX_EVIDENCE, MAX_OTHERS = 4, 3


def problem_of(diagnosis: Diagnosis, context: str, since: Instant | None = None) -> Problem | None:
    """Return None if nothing is wrong. `since` is when the trouble was first seen, for a diagnosis that does not know its onset.

    Its commands name the context: whoever copies them may have another cluster as the current one.
    """
    if diagnosis.verdict in ("healthy", "progressing"):
        return None
    began = diagnosis.onset or since or diagnosis.at
    first, options = diagnosis.first, KubeconfigOptions(context)
    again = quorate("diagnose", f"{diagnosis.kind.lower()}/{diagnosis.name}", n=diagnosis.namespace)
    steps = (again, *(diagnosis.next_steps if first is None else first.advice.steps))
    command, *commands = (str(each.for_cluster(options)) for each in commands_for(steps))
    if first is None:
        symptoms = tuple(symptom.message for symptom in diagnosis.symptoms[:MAX_EVIDENCE])
        return Problem(began, diagnosis.headline, evidence=symptoms, commands=tuple(commands), diagnose=command)
    others = (f.title for f in diagnosis.findings if f.severity == "problem" and f is not first and not f.explained_by)
    return Problem(
        began,
        first.sentence,
        first.cause,
        first.title,
        tuple(item.message for item in first.evidence_for[:MAX_EVIDENCE]),
        first.advice.title,
        tuple(commands),
        first.advice.risk,
        tuple(others)[:MAX_OTHERS],
        command,
    )
