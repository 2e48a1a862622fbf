"""An application lacks a setting that it needs, or does not understand one: a variable, a flag, a line of its configuration."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.correction import patch_config_map
from quorate.diagnose.connections.settings import Setting, setting_in, settings_of
from quorate.diagnose.fixing.revisions import undo_patch
from quorate.diagnose.hidden_files import given_file
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.diagnose.logged_tokens import without_token
from quorate.diagnose.read_variables import read_without_value
from quorate.diagnose.rollback import advice_with_rollback, caused_by_update
from quorate.diagnose.target import workloads
from quorate.diagnose.template_changes import TemplateChange, latest_changes
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.suggestions import is_respelt, nearest
from quorate.model.fix import Fix, Step, patch_container, set_env
from quorate.model.logs.messages import log_of
from quorate.model.redaction import may_be_secret

ID = "setting-wrong"
TITLE = "A setting is missing or not valid"
NEEDS = ("pods", "configmaps")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "logged-error",
)

USAGE = lazy_regex(r"usage(?: of|:) ([\w./-]+)", re.I)


def detect(case: Case) -> Hypothesis | None:
    if without_token(case) is not None:
        return None
    problem = logged(case, "missing-setting", "invalid-setting")
    if problem is None or not problem.named("variable"):
        read = read_without_value(case)
        if read is not None and (found := _find(case, read, in_message=False)) is not None:
            return found
    return _find(case, problem, in_message=True) if problem is not None else None


def _find(case: Case, problem: LoggedProblem, *, in_message: bool) -> Hypothesis | None:
    """Say which setting is meant. `in_message`: the log says that it is missing or wrong; else the program only read it before it ended."""
    assessment, variable = assess(case, problem), problem.named("variable")
    if caused_by_update(case, [p.name for p in problem.pods]):
        assessment.supports(0.3, "only pods of the newest revision say so", f"{case.label} status.updateRevision")
    objects = [*problem.labels, case.label]
    if problem.message.kind == "invalid-setting" or not variable:
        settings = settings_of(case.evidence, case.obj)
        place = next((s for s in settings if variable and variable in (s.key, s.key.lstrip("-"))), None)
        place = place or setting_in(settings, problem.message.text)
        if problem.named("value") and not variable and place is None and not problem.message.phrase.advice:
            return None  # What it does not understand may be data as well.
        return _invalid(case, problem, assessment, place, variable)
    if (renamed := _renamed(case, problem, variable)) is not None:
        holder, present, wanted = renamed
        has = f"which has {present} instead" if present else "which has no such key"
        sentence = f"{state_of_pods(problem)}: container {problem.container} needs {wanted} from {holder}, {has}"
        assessment.supports(0.5, f"{holder} has {f'{present}, not' if present else 'no'} {wanted}", holder)
        advice = _name_again(case, holder, present, wanted)
        return assessment.finding(ID, TITLE, sentence, objects=[holder, *objects], advice=advice)
    if problem.message.phrase.advice:
        exact = advice_of(problem, "")
        more = exact.steps or (log_command(case, problem),)
        advice = advice_with_rollback(case, exact.title, *more, risk=exact.risk)
        return assessment.finding(
            ID, title_of(problem, TITLE), sentence_of(problem, ""), objects=objects, advice=advice
        )
    if (removed := _removed(case, problem)) is not None:
        name = removed.what.partition(" ")[2]
        assessment.supports(0.5, f"its newest revision removed the variable {name}", f"revisions of {case.label}")
        sentence = f"{state_of_pods(problem)}: container {problem.container} lacks the variable {name}, which its newest revision removed: {problem.message.text}"
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_put_back(case, problem, name, removed))
    given = [v["name"] for v in problem.spec.get("env") or ()]
    similar = next(iter(nearest(variable, [g for g in given if g != variable], 1)), "")
    if not in_message and not similar:
        return None  # It may do without, or the image has a value.
    hint = f"; it is given {similar}" if similar else ", which has no value" if variable in given else ""
    sentence = (
        f"{state_of_pods(problem)}: container {problem.container} needs the setting {variable} and has none{hint}"
    )
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_give(case, problem, variable, similar))


def _removed(case: Case, problem: LoggedProblem) -> TemplateChange | None:
    """Return the variable that the newest revision removed and that the log names: often it is one of several that would do."""
    log = " ".join(w.text for w in log_of(case.evidence, problem.first.pod, problem.container))
    gone = [c for c in latest_changes(case) if c.what.startswith("variable ") and c.old and not c.new]
    return next((c for c in gone if re.search(rf"(?<!\w){re.escape(c.what.partition(' ')[2])}(?!\w)", log)), None)


def _put_back(case: Case, problem: LoggedProblem, name: str, removed: TemplateChange) -> Fix:
    summary = f"Give container {problem.container} the variable {name} again"
    if removed.is_secret or "@" in removed.old or case.kind not in WORKLOADS or len(case.revisions) < 2:
        undo = (undo_patch(case, case.revisions[-2]),) if len(case.revisions) > 1 else ()
        return Fix(f"{summary}, or go back to the revision before", undo, "its pods are replaced")
    command = set_env(case.obj, problem.container, {name: removed.old})
    return Fix(summary, (command,), "its pods are replaced")


def _renamed(case: Case, problem: LoggedProblem, variable: str) -> tuple[str, str, str] | None:
    """Return the ConfigMap or Secret that should have a variable, the key that it has instead ("" for none), and the missing one."""
    for given in problem.spec.get("env") or ():
        for field, resource in (("configMapKeyRef", "configmaps"), ("secretKeyRef", "secrets")):
            ref = (given.get("valueFrom") or {}).get(field) if given["name"] == variable else None
            source = case.evidence.get(resource, case.namespace, str(ref.get("name"))) if ref else None
            if ref and source is not None and ref["key"] not in (keys := _data(source)):
                label = f"{source['kind']}/{source['metadata']['name']}"
                return label, next((k for k in keys if is_respelt(k, ref["key"])), ""), ref["key"]
    for whole in problem.spec.get("envFrom") or ():
        for field, resource in (("configMapRef", "configmaps"), ("secretRef", "secrets")):
            source = case.evidence.get(resource, case.namespace, str((whole.get(field) or {}).get("name")))
            wanted = variable.removeprefix(whole.get("prefix") or "")
            present = next((k for k in _data(source or {}) if is_respelt(k, wanted)), "")
            if source is not None and present:
                return f"{source['kind']}/{source['metadata']['name']}", present, wanted
    return None


def _name_again(case: Case, holder: str, present: str, wanted: str) -> Fix:
    kind, _, name = holder.partition("/")
    value = str(_data(case.evidence.get("configmaps", case.namespace, name) or {}).get(present, ""))
    summary = (
        f"Give {holder} the key {wanted}{f' with the value of {present}' if present else ''}: the next start reads it"
    )
    if kind != "ConfigMap" or not value or "@" in value or may_be_secret(wanted, value):
        return Fix(summary)
    risk = f"{present} may stay: others may have begun to use it"
    return Fix(summary, (patch_config_map(case.namespace, name, wanted, value),), risk)


def _invalid(
    case: Case, problem: LoggedProblem, assessment: Assessment, place: Setting | None, variable: str
) -> Hypothesis | None:
    """Name the setting that the application does not understand, where it is written, and what it was before."""
    value, text = problem.named("value"), problem.message.text
    if place is None:
        what = f"the setting {variable} is not valid" if variable else "a setting is not right"
    else:
        given = f" is {place.value}, which" if value and place.value == value else ""
        what = f"{place.place} of {place.holder}{given} is not valid"
        if given:
            assessment.supports(0.4, f"{place.place} is {place.value}", place.holder)
    commands: list[Step] = []
    change = next((c for c in latest_changes(case) if place is not None and c.what == f"variable {place.key}"), None)
    summary = f"Correct {'the setting that the log names' if place is None else f'{place.place} of {place.holder}'}"
    if change is not None and change.old and not change.is_secret and place is not None and place.container:
        # The value that ran before is known to be valid.
        summary = f"Set {place.key} back to {change.old}"
        commands.append(set_env(case.obj, place.container, {place.key: change.old}))
    elif place is not None and place.holder.startswith("ConfigMap/"):
        summary += ", and restart its pods"
    objects = [*([place.holder] if place is not None else []), *problem.labels, case.label]
    if place is None and (file := given_file(problem.first.pod["spec"], problem.spec, text)) is not None:
        what += f" in {file[0]}, which comes from {file[1]}"
        summary, objects = f"{summary} in {file[1]}, and restart its pods", [file[1], *objects]
    exact = advice_of(problem, summary)
    if exact.title != summary and not commands:
        summary = f"{exact.title}{f'. It is {place.place} of {place.holder}' if place is not None else ''}"
        commands += exact.steps or (log_command(case, problem),)
    advice = advice_with_rollback(case, summary, *commands, risk=exact.risk)
    sentence = sentence_of(problem, f"{state_of_pods(problem)}: {what}: {text}")
    if program := _program_with_usage(case, problem):
        sentence += f". The program that says so is {program}"
    return assessment.finding(ID, title_of(problem, TITLE), sentence, objects=objects, advice=advice)


def _program_with_usage(case: Case, problem: LoggedProblem) -> str:
    """Return the program that prints its usage below an option that it does not know; "" if none does. It may be another one than is meant."""
    lines = [w.text for w in log_of(case.evidence, problem.first.pod, problem.container)]
    below = lines[lines.index(problem.message.text) + 1 :][:3] if problem.message.text in lines else []
    return next((m[1] for line in below if (m := USAGE.match(line.strip()))), "")


def _give(case: Case, problem: LoggedProblem, variable: str, similar: str) -> Fix:
    """Advise to set a variable, from the ConfigMap, Secret, similar variable or other workload that has it if there is one."""
    if case.kind not in WORKLOADS or not re.fullmatch(r"[A-Z_][A-Z0-9_]*", variable):
        return Fix(f"Give container {problem.container} the setting {variable}")
    for resource in ("configmaps", "secrets"):
        for source in case.evidence.list(resource, case.namespace):
            if variable in _data(source):
                name, field = source["metadata"]["name"], "secretKeyRef" if resource == "secrets" else "configMapKeyRef"
                entry = {"name": variable, "value": None, "valueFrom": {field: {"name": name, "key": variable}}}
                return Fix(
                    f"{source['kind']} {name} has {variable}: give it to container {problem.container}",
                    (patch_container(case.obj, problem.container, env=[entry]),),
                )
    summary = f"Give container {problem.container} the variable {variable}"
    value, holder = _value_elsewhere(case, problem, variable, similar)
    if not value:
        return Fix(f"{summary}; if it is a password or key, from a Secret")
    command = set_env(case.obj, problem.container, {variable: value})
    return Fix(f"{summary}: {holder} has this value", (command,), "its pods are replaced")


def _value_elsewhere(case: Case, problem: LoggedProblem, variable: str, similar: str) -> tuple[str, str]:
    """Return the value of the variable that was misspelt, or of this one in another workload, and where it is; "" for secrets."""
    if may_be_secret(variable):
        return "", ""
    own = next((str(v.get("value") or "") for v in problem.spec.get("env") or () if v["name"] == similar), "")
    if own and "@" not in own:
        return own, similar
    for workload in workloads(case.evidence, case.namespace):
        for setting in settings_of(case.evidence, workload) if workload is not case.obj else ():
            if setting.key == variable and setting.container and setting.value and "@" not in setting.value:
                return setting.value, setting.holder
    return "", ""


def _data(source: Obj) -> Obj:
    return {**(source.get("data") or {}), **(source.get("stringData") or {})}
