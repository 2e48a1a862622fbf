"""Causes in settings, ConfigMaps and Secrets."""

import re
from collections.abc import Iterator
from dataclasses import replace
from posixpath import basename

from quorate.diagnose.advice.steps import edit_by_hand
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Strength
from quorate.diagnose.logs.faults import Fault, fault_of, named_setting, shown
from quorate.diagnose.logs.messages import advice_of
from quorate.diagnose.logs.problems import SOURCE_LINE, LoggedProblem, failing_without_reason, read_without_value
from quorate.diagnose.network.settings import Setting
from quorate.diagnose.pods.configuration import (
    RESOURCES,
    ConfigReference,
    changes_before,
    config_references,
    keys_of,
    maker_of,
)
from quorate.diagnose.pods.files import given_file, is_hidden, mounted_files, source_of
from quorate.diagnose.rollouts import (
    TemplateChange,
    advice_with_rollback,
    downgrade_of,
    latest_changes,
    undo_patch,
    with_rollback,
)
from quorate.kube.clock import SECOND
from quorate.kube.objects import WORKLOADS, label_of, name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import is_respelt, nearest
from quorate.model.command import VALUE, kubectl, placeholder
from quorate.model.components import operator_down
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, Step, set_env
from quorate.model.logs.messages import LogMessage
from quorate.model.operators.status import complaints
from quorate.model.pod_state import PodState
from quorate.model.redaction import may_be_secret
from quorate.model.unknown_fields import is_from_text


@cause("A container's configuration is rejected", "start", "mechanism")
def config_error(case: Case) -> Hypothesis | None:
    """A container cannot be created from its configuration, for a reason other than a missing object or key."""
    if not (pods := case.in_stage("config")):
        return None
    pod = pods[0]
    message = f"{clause(pods, 'waits')} with {pod.reason}: {pod.message or 'no message'}"
    assessment = Assessment(*pods).proves(message, f"{pod.status_path}.state.waiting", pod.since)
    if not pod.message:
        assessment.missing("the kubelet does not say what is wrong; usually a ConfigMap, Secret or key is missing")
    meaning = case.meaning_of(pod.message)
    advice = advice_of(
        meaning, f"Correct the configuration of container {pod.container}", case.describe("pod", pod.name)
    )
    return assessment.finding(
        f"{names(pods)} cannot start: container {pod.container} cannot be created ({pod.message or pod.reason})",
        with_rollback(case, advice),
        title=meaning.title() if meaning else "",
    )


# References to what does not exist


@cause("A key is missing in a ConfigMap or Secret", "start", needs=("pods", "events", "configmaps", "secrets"))
def config_key_missing(case: Case) -> Hypothesis | None:
    """A key that the pod needs is not in its ConfigMap or Secret."""
    return _broken_reference(case, "key")


@cause("A ConfigMap is missing", "start", needs=("pods", "events", "configmaps"))
def config_map_missing(case: Case) -> Hypothesis | None:
    """A ConfigMap that the pod needs does not exist."""
    return _broken_reference(case, "ConfigMap")


@cause("A Secret is missing", "start", needs=("pods", "events", "secrets"))
def secret_missing(case: Case) -> Hypothesis | None:
    """A Secret that the pod needs does not exist."""
    return _broken_reference(case, "Secret")


_NO_OBJECT = lazy_regex(r'(?i).*\b(configmap|secret)s? "([^"]+)" not found')
_NO_KEY = lazy_regex(r".*(?:couldn't find key (\S+) in (ConfigMap|Secret) \S+?/(\S+)|non-existent \w+ key: (\S+))")


def _broken_reference(case: Case, lacks: str) -> Hypothesis | None:
    """Find pods that wait for a ConfigMap, a Secret or a "key"."""
    waiting = case.in_stage("config", "creating", "init")
    found = [(pod, ref, message) for pod in waiting for ref, message in _unresolved(case, pod, lacks)]
    if not found:
        return None
    pod, ref, message = found[0]
    pods = [*{p.name: p for p, r, _ in found if r.label == ref.label}.values()]
    assessment, config = Assessment(*pods, ref.label), ref.find(case)
    what = f"{ref.holder} {ref.name} " + (f"has no key {ref.key}" if lacks == "key" else "does not exist")
    if message:
        assessment.proves(message, f"{pod.label} ({pod.reason or 'FailedMount'})", pod.since)
    if config is not None and (lacks != "key" or ref.key in keys_of(config)):
        assessment.contradicts("it is there by now: the kubelet's next try should find it")
    elif config is not None:
        assessment.proves(f"{ref.label} has the keys {', '.join(keys_of(config)) or 'none'}", f"{ref.label} data")
    elif case.was_read(RESOURCES[ref.holder]):
        assessment.proves(
            f"there is no {ref.holder} {ref.name} in {case.namespace}", f"{pod.label} {ref.where}", pod.since
        )
    elif lacks != "key":
        assessment.missing(f"{RESOURCES[ref.holder]} were not read, so it may exist by now")
    sentence = f"{names(pods)} cannot start: {what}"
    if lacks != "key":
        return _who_makes_it(case, pod, ref, assessment, sentence)
    similar = "".join(f" (it has {key})" for key in nearest(ref.key, keys_of(config or {}), 1))
    data = {"stringData" if ref.holder == "Secret" else "data": {ref.key: VALUE}}
    summary = f"Add the key {ref.key} to {ref.holder} {ref.name}, or correct the reference{similar}"
    return assessment.finding(
        sentence, advice_with_rollback(case, summary, Patch(case.ref_to(ref.holder, ref.name), data, "strategic"))
    )


def _unresolved(case: Case, pod: PodState, lacks: str) -> Iterator[tuple[ConfigReference, str]]:
    """Yield the references for which a pod waits: first those that the kubelet reports, with its words."""
    events = case.events_of(pod.pod, "FailedMount", "Failed")[-3:] if pod.stage == "creating" or not pod.message else []
    message = "\n".join([pod.message, *(e.message for e in events)])
    needed = [r for r in config_references(pod.pod) if r.name and not r.optional]
    for m in _NO_KEY.finditer(message) if lacks == "key" else ():
        stated = [ConfigReference(m[2], m[3], m[1])] if m[1] else [r for r in needed if r.key == m[4]]
        yield from ((ref, m[0]) for ref in stated)
    for m in (m for m in _NO_OBJECT.finditer(message) if m[1].lower() == lacks.lower()):
        # A text may lack the part of the spec that refers to it.
        untold = [ConfigReference(lacks, m[2])] if is_from_text(pod.pod) else []
        yield from ((ref, m[0]) for ref in (*needed, *untold) if (ref.holder, ref.name) == (lacks, m[2]))
    if pod.stage == "config" or pod.in_stage_for(case.now, 20 * SECOND):
        yield from ((ref, "") for ref in needed if _lacks(case, ref) == lacks)


def _lacks(case: Case, ref: ConfigReference) -> str:
    if (config := ref.find(case)) is not None:
        return "key" if ref.key and ref.key not in keys_of(config) else ""
    return ref.holder if case.was_read(RESOURCES[ref.holder]) and ref.name != "kube-root-ca.crt" else ""


def _who_makes_it(
    case: Case, pod: PodState, ref: ConfigReference, assessment: Assessment, sentence: str
) -> Hypothesis | None:
    """Advise to create what is missing, unless that is the work of an operator."""
    evidence, resource, suspect = case.evidence, RESOURCES[ref.holder], operator_down(case.evidence, case.obj)
    owner, objects = owner_of_object(case.obj, evidence), [*assessment.objects]
    by_hand = f"a {ref.holder} that is made by hand would stand in its way"
    if ref.holder == "Secret" and (maker := maker_of(evidence, case.namespace, ref.name)):
        reason = next((f" ({c.message or c.name})" for c in complaints(maker)), "")
        sentence, suspect = f"{sentence}: {label_of(maker)} has not made it{reason}", ObjectRef.of(maker)
        show = case.describe(f"{maker['kind'].lower()}.{maker['apiVersion'].rpartition('/')[0]}/{name_of(maker)}")
        fix = Fix(f"See why the operator has not made it from {label_of(maker)}, and correct that", (show,), by_hand)
    elif owner is not None and owner.label and ref.name.startswith(owner.label.partition("/")[2]):
        fix = Fix(f"See why the operator of {owner.label} has not made it", (case.describe(owner.resource),), by_hand)
    else:
        similar = "".join(f" to {n}" for n in nearest(ref.name, [name_of(o) for o in case.listed(resource)], 1))
        summary = f"Create {ref.holder} {ref.name} (or correct its name in {ref.where}{similar}): the kubelet retries by itself"
        fix = advice_with_rollback(case, summary, case.show(resource), _creation(case, pod, ref))
    if (full := full_count(evidence, case.namespace, resource)) is not None:
        sentence, fix, objects = f"{sentence}, and {full.text}", full.before(fix), [full.label, *objects]
    return assessment.finding(sentence, fix, objects, suspect=suspect)


def _creation(case: Case, pod: PodState, ref: ConfigReference) -> Manual:
    """Create it with the keys that the pod needs; from a file if it names none."""
    keys = dict.fromkeys(r.key for r in config_references(pod.pod) if r.label == ref.label and r.key)
    file = f"--from-{'env-file' if ref.where.endswith('envFrom') else 'file'}={placeholder('path')}"
    kind = ("configmap",) if ref.holder == "ConfigMap" else ("secret", "generic")
    create = kubectl("create", *kind, ref.name, n=case.namespace)
    return Manual(create.followed_by(*[f"--from-literal={key}={VALUE}" for key in keys] or [file]))


# Changes


@cause(
    "A configuration change broke the application",
    "run",
    "mechanism",
    needs=("pods", "configmaps", "replicasets", "controllerrevisions"),
)
def setting_changed(case: Case) -> Hypothesis | None:
    """A ConfigMap or Secret was changed just before the crashes began, and the log gives no reason."""
    pods = [p for p in failing_without_reason(case) if p.stage == "crashing"]
    for write in changes_before(case, pods[0].since) if pods else ():
        if write.holder == case.label:
            break  # The template has changed since.
        assessment = Assessment(write.holder, *pods).suggests(f"{write.text}, before the crashes began", write.holder)
        kind, _, name = write.holder.partition("/")
        steps = case.show_logs(pods[0].name, pods[0].container, previous=True), edit_by_hand(case.ref_to(kind, name))
        fix = Fix(f"Take the last change of {write.holder} back", steps, _SAME_FILE)
        return assessment.finding(f"{clause(pods, 'crashes')} since {write.text}", fix)
    return None


_SAME_FILE = "a rollback does not help, and a pod that still runs would fail after a restart: both read the same file"


def _take_back(fault: Fault, change: TemplateChange) -> Fix:
    case, name, old = fault.client, change.what.split()[1], change.old
    if old and not change.is_secret and "@" not in old and not old.startswith("{"):
        return Fix(f"Set {name} back to {old}", (set_env(case.obj, fault.problem.container, {name: old}),))
    why = downgrade_of(case, to := case.revisions[-2])
    return Fix(f"Give {name} the value that it had", () if why else (undo_patch(case, to),), why)


# Settings and files that a log complains about

_TOKEN = "/var/run/secrets/kubernetes.io"


@cause("A setting is missing or invalid", "run", needs=("pods", "configmaps"))
def setting_wrong(case: Case) -> Hypothesis | None:
    """An application lacks a setting that it needs, or does not understand one: a variable, a flag, a line of its configuration."""
    fault = fault_of(case, "missing-setting", "invalid-setting")
    read = read_without_value(case) if fault is None or not fault.problem.named("variable") else None
    # That it read a variable last counts only beside a slip: it may do without, or the image has a value.
    if read is not None and (found := _misspelt(Fault(case, read))) is not None:
        return found
    if fault is None:
        return _named_at_its_end(case)
    return _missing(fault) if fault.problem.kind == "missing-setting" else _invalid(fault)


_VARIABLE = lazy_regex(r"\b(?!ERR|E_)[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+\b")
_IS_UNSET = lazy_regex(r"(?i)(?=.*\b(?:setting|config|env))(?=.*\b(?:undefined|missing|required|not set|unset)\b)")


def _named_at_its_end(case: Case) -> Hypothesis | None:
    """Find a variable that it is not given in its last words, also in fields of a structured line beside the message."""
    for pod in (p for p in failing_without_reason(case) if p.stage == "crashing"):
        lines = case.evidence.log(pod.pod, pod.container, True) or case.evidence.log(pod.pod, pod.container)
        given = {s.key for s in case.settings} | {r.variable for r in config_references(pod.pod)}
        for line in filter(_IS_UNSET.match, lines[-2:]):
            for name in (name for name in _VARIABLE.findall(line) if name not in given):
                message = LogMessage("missing-setting", case.log_of(pod)[-1].text, SOURCE_LINE, {"variable": name})
                found = _missing(Fault(case, LoggedProblem(case, [pod], pod.container, message, decides=True)))
                return found and replace(found, strength=Strength.INDICATION)
    return None


def _invalid(fault: Fault) -> Hypothesis | None:
    case, problem = fault.client, fault.problem
    setting = named_setting(case.settings, problem) or _only_file(fault)
    if setting is None:
        is_data = problem.named("value") and not problem.named("variable") and not problem.phrase.advice
        return None if is_data else fault.finding(fix=_or_roll_back(fault, fault.fix()))
    what, (kind, _, name) = f"{fault.what} ({shown(setting)})", setting.holder.partition("/")
    change = next((c for c in latest_changes(case) if c.what.split()[:2] == ["variable", setting.key]), None)
    exact = f". {problem.advice('').title}" if problem.phrase.advice else ""
    if change is not None and setting.container:
        fix = _take_back(fault, change)
    elif kind in RESOURCES:
        steps: list[Step] = [edit_by_hand(case.ref_to(kind, name))]
        steps += [case.delete_pod(p.name) for p in problem.pods if p.stage == "crashing" and case.kind != "Pod"]
        fix = Fix(f"Correct {setting.where}, then let the failing pods start again{exact}", tuple(steps), _SAME_FILE)
    else:
        fix = _or_roll_back(fault, replace(fault.fix(), title=f"Correct {setting.where}{exact}"))
    return fault.finding(what, fix, [setting.holder])


def _only_file(fault: Fault) -> Setting | None:
    """Return the mounted file that the message has the path of, or the only one if it speaks of its configuration."""
    problem = fault.problem
    if given := given_file(problem.first.spec, problem.spec, problem.text):
        return Setting("", "", given[1], given[0])
    mounts = {f"spec.volumes[{m.get('name')}]" for m in problem.spec.get("volumeMounts") or ()}
    mounted = {r.label for r in config_references(problem.first.pod) if r.where in mounts}
    files = {(s.holder, s.place) for s in fault.client.settings if s.holder in mounted}
    is_of_file = re.search(r"(?i)conf|yaml|\bline \d", problem.text)
    return Setting("", "", *files.pop()) if len(files) == 1 and is_of_file else None


def _missing(fault: Fault) -> Hypothesis | None:
    case, problem, variable = fault.client, fault.problem, fault.problem.named("variable")
    log = {word for line in problem.log for word in re.findall(r"\w+", line.text)}
    for change in latest_changes(case):
        if change.what.startswith("variable ") and not change.new and change.what.split()[1] in log:
            return fault.finding("", _take_back(fault, change), because=f"its last revision {change.text}")
    if variable and (found := _misspelt(fault)) is not None:
        return found
    if not variable or problem.phrase.advice:
        return fault.finding(fix=_or_roll_back(fault, fault.fix()))
    holders = (o for resource in RESOURCES.values() for o in case.listed(resource) if variable in keys_of(o))
    source = next((f"{label_of(o)} has it" for o in holders), "if it is a password or key, from a Secret")
    fix = advice_with_rollback(case, f"Give container {problem.container} the setting {variable}; {source}")
    return fault.finding(f"container {problem.container} needs the setting {variable} and has none", fix)


def _misspelt(fault: Fault) -> Hypothesis | None:
    """Find the variable that it is given in place of the one that it needs."""
    case, problem, variable = fault.client, fault.problem, fault.problem.named("variable")
    what = f"container {problem.container} needs the setting {variable}"
    given = [s for s in case.settings if s.key]
    other = next((s for s in given if is_respelt(s.key, variable) or nearest(variable, [s.key], 1)), None)
    if other is None or any(s.key == variable for s in given):
        return None
    is_plain = "@" not in other.value and not may_be_secret(variable, other.value) and case.kind in WORKLOADS
    steps = (set_env(case.obj, problem.container, {variable: other.value}),) if is_plain and variable.isupper() else ()
    fix = Fix(f"Give it the value of {other.where} as {variable}", steps)
    return fault.finding(what, fix, [other.holder], because=f"{other.holder} has {other.key} instead")


def _or_roll_back(fault: Fault, fix: Fix) -> Fix:
    return with_rollback(fault.client, fix)


@cause("A required file is not found", "run", needs=("pods", "configmaps"))
def file_missing(case: Case) -> Hypothesis | None:
    """An application lacks a file, library or module: it is not in the image, or not where a volume is mounted."""
    if (fault := fault_of(case, "missing-file", "wrong-runtime")) is None:
        return None
    problem = fault.problem
    if problem.first.exit is not None and problem.first.exit.reason == "StartError":
        return None  # The container runtime says that, not the application: its command is wrong.
    given = given_file(problem.first.spec, problem.spec, problem.text) or ("", "")
    file = problem.named("file") or problem.named("name") or given[0]
    lacks = f"container {problem.container} lacks {file or 'a file'}"
    if file and (found := _in_volumes(fault, file)) is not None:
        source, why, do = found
        return fault.finding(lacks, advice_with_rollback(case, do), [source.replace(" ", "/") or case], because=why)
    is_exact = problem.phrase.meaning or problem.kind == "wrong-runtime"
    what = "" if is_exact else f"{lacks}: it is not in {problem.spec.get('image') or 'its image'}"
    return fault.finding(what, _or_roll_back(fault, problem.advice(fault.kind.fix)))


def _in_volumes(fault: Fault, file: str) -> tuple[str, str, str] | None:
    """Return the volume that should have a file, why it does not, and what to do; None if the image should have it."""
    case, pod, container = fault.client, fault.problem.first.spec, fault.problem.spec
    for path, source in mounted_files(case, pod, container):
        if basename(path) == basename(file) and path != file:
            return source, f"{source} has it, but is mounted at {path}", "Correct mountPath to where it is looked for"
    if (mount := fault.problem.volume_at(file)) is None:
        do = "Set automountServiceAccountToken to true in the pod template"
        return ("", "its pods get no token of their service account", do) if file.startswith(_TOKEN) else None
    source = source_of(mount[1])
    if file.rstrip("/") == mount[0].rstrip("/") or is_hidden(case, pod, container, file):
        do = f"Mount {source} at a folder of its own, or each of its files alone with its key as subPath"
        return source, f"{source} is mounted at {mount[0]} and hides what the image has there", do
    do = f"Put {file} into {source}, or mount the right one"
    return source, f"{source}, which is mounted at {mount[0]}, does not have it", do
