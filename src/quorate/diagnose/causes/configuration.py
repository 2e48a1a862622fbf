"""Causes in settings, ConfigMaps and Secrets."""

import json
import re
from posixpath import dirname
from typing import Any

from quorate.diagnose.advice.settings import correct_setting, patch_config_map
from quorate.diagnose.case import LONG_RUNNING_KINDS, Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import TOKEN, LoggedProblem, logged, read_without_value, without_token
from quorate.diagnose.network.servers import server_of, troubled_clients
from quorate.diagnose.network.settings import Setting, pod_spec, setting_in, settings_of
from quorate.diagnose.pods.configuration import find_missing_key, find_missing_object
from quorate.diagnose.pods.files import MisplacedFile, given_file, is_hidden, misplaced_file, source_of
from quorate.diagnose.pods.probes import find_flaw, probe_of
from quorate.diagnose.rollouts import (
    MAX_CHANGES,
    TemplateChange,
    advice_with_rollback,
    cite_update,
    configured_at,
    latest_changes,
    newest,
    template_of,
    undo_patch,
)
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.objects import WORKLOADS, containers_in, field_at, label_of, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import is_respelt, nearest
from quorate.kube.times import time_text
from quorate.model.events import created_at
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_container, set_env
from quorate.model.logs.messages import PEER_KINDS
from quorate.model.pod_state import PodState
from quorate.model.redaction import may_be_secret
from quorate.model.wording import verb
from quorate.software.log_phrases import ADVICE, GENERAL
from quorate.software.servers import usual_ports

_SUMMARIES = (
    (
        r"runAsNonRoot|non-numeric user|run as root",
        "Set securityContext.runAsUser to the number of a user that the image can run as, or build the image with a numeric USER",
    ),
    (
        r"subPath",
        "Check that the volume can be written, and that the subPath is a directory on it and no link that leads out of it",
    ),
    (
        r"no command specified",
        "The image names no program: set command in the template, or build the image with an ENTRYPOINT",
    ),
    (
        r"name .* is (already in use|reserved)",
        "A leftover container has the name: the kubelet removes it, or restart the container runtime of the node",
    ),
    (r"device|CDI|nvidia", "Check the device and its driver on the node"),
)
"""What to do, by the message of the kubelet or the container runtime."""


@cause("A container's configuration is rejected", "start", "mechanism")
def config_error(case: Case) -> Hypothesis | None:
    """A container cannot be created from its configuration, for a reason other than a missing object or key."""
    pods = case.in_stage("config")
    if not pods:
        return None
    pod = pods[0]
    assessment = Assessment().proves(
        f"{clause(pods, 'waits')} with {pod.reason}: {pod.message or 'no message'}",
        f"{pod.status_path}.state.waiting",
        pod.since,
    )
    if not pod.message:
        assessment.missing("the kubelet does not say what is wrong; usually a ConfigMap, Secret or key is missing")
    if (unknown := _unknown_container(case, pods, assessment)) is not None:
        return unknown
    sentence = f"{names(pods)} cannot start: container {pod.container} cannot be created ({pod.message or pod.reason})"
    meaning = case.meaning_of(pod.message) if pod.message else None
    advice = advice_with_rollback(
        case,
        meaning.advice
        if meaning is not None and meaning.is_exact and meaning.advice
        else next(
            (text for pattern, text in _SUMMARIES if re.search(pattern, pod.message, re.I)),
            f"Correct the configuration of container {pod.container}",
        ),
        case.describe("pod", pod.name),
    )
    title = "" if meaning is None else meaning.title()
    return assessment.finding(sentence, advice, pods, title=title)


def _unknown_container(case: Case, pods: list[PodState], assessment: Assessment) -> Hypothesis | None:
    """Find variables that take the resources of a container which the pod does not have: the API server does not check the name."""
    pod, found = pods[0], re.search(r"container (\S+) not found", pods[0].message)
    wrong = {
        variable["name"]: source
        for variable in pod.container_spec().get("env") or ()
        if found
        and (source := (variable.get("valueFrom") or {}).get("resourceFieldRef"))
        and source.get("containerName") == found[1]
    }
    if found is None or not wrong:
        return None
    there = [c["name"] for c in pod.spec["containers"]]
    text = f"the resourceFieldRef of {' and '.join(wrong)} names container {found[1]}, and the pod has only {' and '.join(there)}"
    assessment.suggests(text, f"{pod.label} env of container {pod.container}")
    patch = [
        {
            "op": "replace",
            "path": f"/spec/template/spec/{field}/{i}/env/{j}/valueFrom/resourceFieldRef/containerName",
            "value": there[0],
        }
        for field in ("initContainers", "containers")
        for i, container in enumerate(case.pod_spec.get(field) or ())
        for j, variable in enumerate(container.get("env") or ())
        if field_at(variable, "valueFrom", "resourceFieldRef").get("containerName") == found[1]
    ]
    is_clear = patch and len(there) == 1 and case.kind in ROLLED_OUT
    advice = advice_with_rollback(
        case,
        f"Correct containerName in the resourceFieldRef of {' and '.join(wrong)}: {' or '.join(there)}",
        Patch(case.ref, patch, "json") if is_clear else case.show_yaml(),
    )
    title = "A variable refers to a container that does not exist"
    return assessment.finding(f"{names(pods)} cannot start: {text}", advice, pods, title=title)


@cause("A key is missing in a ConfigMap or Secret", "start", needs=("pods", "events", "configmaps", "secrets"))
def config_key_missing(case: Case) -> Hypothesis | None:
    """A key that the pod needs is not in its ConfigMap or Secret."""
    return find_missing_key(case)


@cause("A ConfigMap is missing", "start", needs=("pods", "events", "configmaps"))
def config_map_missing(case: Case) -> Hypothesis | None:
    """A ConfigMap that the pod needs does not exist."""
    return find_missing_object(case, "ConfigMap")


@cause("A Secret is missing", "start", needs=("pods", "events", "secrets"))
def secret_missing(case: Case) -> Hypothesis | None:
    """A Secret that the pod needs does not exist."""
    return find_missing_object(case, "Secret")


WORDS = lazy_regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
SHORTEST = 4
SAYS_NOTHING = lazy_regex(
    r"spring|config|server|service|name|host|port|path|user|data|database|datasource|default|enabled?|value|size|maximum|minimum|https?|type|mode|level|"
    r"file|client|error|time|number|count|request"
)
"""Words of settings that stand in any message."""
KINDS = tuple(k for k in ADVICE if k not in PEER_KINDS)
"""What others do is not the fault of a setting here."""


LIMITS = ("pool-empty", "too-large", "too-many-requests", "too-many-files", "too-slow", "no-slots")
"""Kinds that say that a limit was reached: one that was raised is not the reason."""


@cause(
    "A configuration change broke the application",
    "run",
    "mechanism",
    needs=("pods", "replicasets", "controllerrevisions"),
)
def setting_changed(case: Case) -> Hypothesis | None:
    """The newest revision changed a setting, and since then the application complains about just that: a pool, a limit, a key."""
    # Find the setting that a message is about among those that the newest revision changed.
    problem = logged(case, *KINDS) if case.kind in ROLLED_OUT and len(case.revisions) > 1 else None
    revision = newest(case)
    if problem is None or revision is None or not all(case.updated(p) for p in problem.pods):
        return None
    since, first = created_at(revision.obj), problem.message.first_at
    changes = latest_changes(case)
    change = (
        next((c for c in changes if _is_about(problem, c) and not is_raised_limit(problem.kind, c)), None)
        if len(changes) <= MAX_CHANGES
        else None
    )
    if change is None or since is None or (first is not None and first < since - MINUTE):
        return None
    name, old, new = change.what.split()[1], _given(change.old), _given(change.new)
    shown = not change.is_secret or bool(_reference(change.old) and _reference(change.new))
    what = f"changed variable {name} from {old} to {new}" if shown else f"changed variable {name}"
    assessment = problem.assess().suggests(f"revision {revision.number} {what}", f"revisions of {case.label}", since)
    others = _others_with(case, name, change.old) if _reference(change.old) else []
    if others:
        assessment.notes(f"{', '.join(others[:3])} still {verb(others, 'has')} {old}", others[0])
    ago = case.age(since)
    sentence = f"{problem.state}: revision {revision.number} {what} {ago} ago, and its log says that {problem.message.meaning}: {problem.text}"
    return assessment.finding(
        sentence, _advice(case, problem, change, old if shown else ""), [case, *problem.pods], since=since
    )


def _is_about(problem: LoggedProblem, change: TemplateChange) -> bool:
    """Whether a changed variable and the message have a telling word in common, such as "pool" or "encryption"."""
    if not change.what.startswith("variable ") or not change.old or not change.new:
        return False
    words = {w.lower() for w in WORDS.findall(change.what.split()[1].replace("_", " "))}
    text = f"{problem.text} {problem.message.meaning}".lower()
    return any(len(w) >= SHORTEST and w in text and not SAYS_NOTHING.fullmatch(w) for w in words)


def is_raised_limit(kind: str, change: TemplateChange) -> bool:
    """Whether a message says that a limit was reached, and the change only raised a number."""
    old, new = (re.fullmatch(r"(\d+)([a-zA-Z]*)", value) for value in (change.old, change.new))
    return kind in LIMITS and old is not None and new is not None and old[2] == new[2] and int(new[1]) >= int(old[1])


def _reference(value: str) -> dict[str, Any]:
    """Return the reference to a Secret or ConfigMap in the text of a variable's value; empty for a plain value."""
    found = json.loads(value) if re.match(r'\{"(?:secret|configMap)KeyRef":', value) else {}
    return dict(found)


def _given(value: str) -> str:
    for field, ref in _reference(value).items():
        return f"{ref.get('key')} of {'Secret' if field == 'secretKeyRef' else 'ConfigMap'} {ref.get('name')}"
    return value


def _others_with(case: Case, name: str, value: str) -> list[str]:
    """Return the workloads beside this one that still take the variable from where it came before."""
    return [
        label_of(w)
        for w in workloads(case.evidence, case.namespace)
        if w is not case.obj
        for c in containers_in(spec_of(w["spec"].get("template") or {}))
        if any(v["name"] == name and v.get("valueFrom") == _reference(value) for v in c.get("env") or ())
    ]


def _advice(case: Case, problem: LoggedProblem, change: TemplateChange, old: str) -> Fix:
    name, risk = change.what.split()[1], "its pods are replaced"
    if old and not _reference(change.old) and "@" not in old:
        command = set_env(case.obj, problem.container, {name: old})
        return Fix(f"Set {name} back to {old}", (command,), risk)
    summary = f"Take {name} from {old} again" if old else f"Give {name} the value that it had"
    return Fix(summary, (undo_patch(case, case.revisions[-2]),), risk)


USAGE = lazy_regex(r"usage(?: of|:) ([\w./-]+)", re.I)


@cause("A setting is missing or invalid", "run", needs=("pods", "configmaps"))
def setting_wrong(case: Case) -> Hypothesis | None:
    """An application lacks a setting that it needs, or does not understand one: a variable, a flag, a line of its configuration."""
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
    assessment, variable = problem.assess(), problem.named("variable")
    cite_update(assessment, case, problem.pods, 0.3, "say so")
    objects = [*problem.labels, case.label]
    if problem.kind == "invalid-setting" or not variable:
        settings = case.settings
        place = next((s for s in settings if variable and variable in (s.key, s.key.lstrip("-"))), None)
        place = place or setting_in(settings, problem.text)
        if problem.named("value") and not variable and place is None and not problem.phrase.advice:
            return None  # What it does not understand may be data as well.
        return _invalid(case, problem, assessment, place, variable)
    if (renamed := _renamed(case, problem, variable)) is not None:
        holder, present, wanted = renamed
        has = f"which has {present} instead" if present else "which has no such key"
        sentence = f"{problem.state}: container {problem.container} needs {wanted} from {holder}, {has}"
        assessment.suggests(f"{holder} has {f'{present}, not' if present else 'no'} {wanted}", holder)
        advice = _name_again(case, holder, present, wanted)
        return assessment.finding(sentence, advice, [holder, *objects])
    if problem.phrase.advice:
        exact = problem.advice("")
        more = exact.steps or (problem.log_command,)
        advice = advice_with_rollback(case, exact.title, *more, risk=exact.risk)
        return assessment.finding(problem.sentence(""), advice, objects, title=problem.title())
    if (removed := _removed(case, problem)) is not None:
        name = removed.what.partition(" ")[2]
        assessment.suggests(f"its newest revision removed the variable {name}", f"revisions of {case.label}")
        sentence = f"{problem.state}: container {problem.container} lacks the variable {name}, which its newest revision removed: {problem.text}"
        return assessment.finding(sentence, _put_back(case, problem, name, removed), objects)
    given = [v["name"] for v in problem.spec.get("env") or ()]
    similar = next(iter(nearest(variable, [g for g in given if g != variable], 1)), "")
    if not in_message and not similar:
        return None  # It may do without, or the image has a value.
    hint = f"; it is given {similar}" if similar else ", which has no value" if variable in given else ""
    sentence = f"{problem.state}: container {problem.container} needs the setting {variable} and has none{hint}"
    return assessment.finding(sentence, _give(case, problem, variable, similar), objects)


def _removed(case: Case, problem: LoggedProblem) -> TemplateChange | None:
    """Return the variable that the newest revision removed and that the log names: often it is one of several that would do."""
    log = " ".join(w.text for w in problem.log)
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
            source = case.find(resource, str(ref.get("name"))) if ref else None
            if ref and source is not None and ref["key"] not in (keys := _data(source)):
                label = label_of(source)
                return label, next((k for k in keys if is_respelt(k, ref["key"])), ""), ref["key"]
    for whole in problem.spec.get("envFrom") or ():
        for field, resource in (("configMapRef", "configmaps"), ("secretRef", "secrets")):
            source = case.find(resource, str((whole.get(field) or {}).get("name")))
            wanted = variable.removeprefix(whole.get("prefix") or "")
            present = next((k for k in _data(source or {}) if is_respelt(k, wanted)), "")
            if source is not None and present:
                return label_of(source), present, wanted
    return None


def _name_again(case: Case, holder: str, present: str, wanted: str) -> Fix:
    kind, _, name = holder.partition("/")
    value = str(_data(case.config_map_named(name) or {}).get(present, ""))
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
    value, text = problem.named("value"), problem.text
    if place is None:
        what = f"the setting {variable} is not valid" if variable else "a setting is not right"
    else:
        given = f" is {place.value}, which" if value and place.value == value else ""
        what = f"{place.where}{given} is not valid"
        if given:
            assessment.notes(f"{place.place} is {place.value}", place.holder)
    commands: list[Step] = []
    change = next((c for c in latest_changes(case) if place is not None and c.what == f"variable {place.key}"), None)
    summary = f"Correct {'the setting that the log names' if place is None else f'{place.where}'}"
    if change is not None and change.old and not change.is_secret and place is not None and place.container:
        # The value that ran before is known to be valid.
        summary = f"Set {place.key} back to {change.old}"
        commands.append(set_env(case.obj, place.container, {place.key: change.old}))
    elif place is not None and place.holder.startswith("ConfigMap/"):
        summary += ", and restart its pods"
    objects = [*([place.holder] if place is not None else []), *problem.labels, case.label]
    if place is None and (file := given_file(problem.first.spec, problem.spec, text)) is not None:
        what += f" in {file[0]}, which comes from {file[1]}"
        summary, objects = f"{summary} in {file[1]}, and restart its pods", [file[1], *objects]
    exact = problem.advice(summary)
    if exact.title != summary and not commands:
        summary = f"{exact.title}{f'. It is {place.where}' if place is not None else ''}"
        commands += exact.steps or (problem.log_command,)
    advice = advice_with_rollback(case, summary, *commands, risk=exact.risk)
    sentence = problem.sentence(f"{problem.state}: {what}: {text}")
    if program := _program_with_usage(problem):
        sentence += f". The program that says so is {program}"
    return assessment.finding(sentence, advice, objects, title=problem.title())


def _program_with_usage(problem: LoggedProblem) -> str:
    """Return the program that prints its usage below an option that it does not know; "" if none does. It may be another one than is meant."""
    lines = [w.text for w in problem.log]
    below = lines[lines.index(problem.text) + 1 :][:3] if problem.text in lines else []
    return next((m[1] for line in below if (m := USAGE.match(line.strip()))), "")


def _give(case: Case, problem: LoggedProblem, variable: str, similar: str) -> Fix:
    """Advise to set a variable, from the ConfigMap, Secret, similar variable or other workload that has it if there is one."""
    if case.kind not in WORKLOADS or not re.fullmatch(r"[A-Z_][A-Z0-9_]*", variable):
        return Fix(f"Give container {problem.container} the setting {variable}")
    for resource in ("configmaps", "secrets"):
        for source in case.listed(resource):
            if variable in _data(source):
                name, field = name_of(source), "secretKeyRef" if resource == "secrets" else "configMapKeyRef"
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


MISMATCHES = ("tls-mismatch", "auth-method")
DEMANDS = lazy_regex(
    r"no encryption|SSL off|insecure transport|secure_transport|only allow (?:SSL|TLS)|secure connection|HTTP request.{0,20} to (?:an )?HTTPS|"
    r"plaintext (?:http )?traffic|x15|STARTTLS|confidentiality|strong\w* auth|SSL listener|HTTP status 400|Authentication requires",
    re.I,
)
"""The server wants TLS. Otherwise the client does."""
SETTING_NAMES = {
    "tls-mismatch": lazy_regex(r"ssl|tls|secure_transport|encrypt|security[._]protocol|hostssl|hostnossl", re.I),
    "auth-method": lazy_regex(r"auth\w*[._-]?(?:method|plugin|mech)|sasl|password_encryption|scram|mechanism", re.I),
}
"""What settings of TLS and of login methods are called."""
FILES = lazy_regex(r"(?:cert|key|ca|store|crt|pem|password|cipher|file|path|dir)s?(?:_file)?$", re.I)


@cause(
    "TLS or authentication method mismatch between client and server",
    "run",
    needs=("pods", "services", "configmaps", "replicasets", "controllerrevisions"),
)
def connection_settings_differ(case: Case) -> Hypothesis | None:
    """A server and its client are set to different ways to connect: one speaks TLS and the other does not, or they know no common login method."""
    # Blame the side that was changed last. The other one worked with it before.
    for client, complaint in troubled_clients(case, *MISMATCHES):
        if _server_changed_last(client, case):
            return _assess(client, complaint, case, None)
    problem = logged(case, *MISMATCHES)
    if problem is None or _is_of_its_probe(case, problem):
        return None
    obj = server_of(case, problem.message)
    server = case.other(obj) if obj is not None else None
    blamed = server if server is not None and _server_changed_last(case, server) else None
    return _assess(case, problem, server, None if blamed is None else blamed.ref)


def _is_of_its_probe(case: Case, problem: LoggedProblem) -> bool:
    """Whether the client that the log complains about is the kubelet, with a probe of the wrong scheme."""
    probes = (probe_of(case, problem.first, which) for which in ("readiness", "liveness", "startup"))
    flaws = (find_flaw(case, problem.first, probe) for probe in probes if probe is not None)
    return any(flaw is not None and flaw.part == "scheme" for flaw in flaws)


def _server_changed_last(client: Case, server: Case) -> bool:
    client_at, server_at = configured_at(client), configured_at(server)
    return client_at is not None and server_at is not None and server_at > client_at


def _assess(client: Case, problem: LoggedProblem, server: Case | None, suspect: ObjectRef | None) -> Hypothesis | None:
    kind, text = problem.kind, problem.text
    software = problem.phrase.software
    address = f"{problem.named('host')}:{problem.named('port')}".strip(":")
    who = server.label if server is not None else address or (software if software != GENERAL else "a server")
    assessment = problem.assess()
    at_server = server is not None and _server_changed_last(client, server)
    blamed = server if server is not None and at_server else client
    names = [name_of(x) for x in server.services] if server is not None else []
    scheme = (
        _scheme(client, names, demanded=bool(DEMANDS.search(text)))
        if blamed is client and kind == MISMATCHES[0]
        else None
    )
    setting = scheme[0] if scheme is not None else _setting(blamed, kind)
    if setting is not None:
        statement = f" says {setting.value[:80]}" if "@" not in setting.value else " says so"
        assessment.notes(f"{setting.where}{statement}", setting.holder)
    if at_server and (at := configured_at(blamed)) is not None:
        assessment.notes(f"{who} was changed after {client.label}, at {time_text(at)}", who, at)
    if kind == "auth-method":
        what = f"{who} and {client.label} have no login method in common"
    elif DEMANDS.search(text):
        what = f"{who} lets its clients in only with TLS, and {client.label} connects without"
    else:
        what = f"{client.label} wants TLS, and {who} does not speak it on this port"
    place = ""
    if setting is not None:
        value = (
            f"{setting.key}{' ' if setting.key else ''}{setting.value[:80]}"
            if "@" not in setting.value
            else setting.key
        )
        place = f" ({setting.place.replace('its ', 'the ')} of {setting.holder}: {value})"
    sentence, title = f"{problem.state}: {what}{place}: {text}", ""
    if server is None and setting is None:
        sentence, title = problem.sentence(sentence), problem.title()
    objects = [blamed.label, *([setting.holder] if setting is not None else []), client.label, *problem.labels]
    if server is not None and not at_server:
        objects.append(server.label)
    advice = (
        correct_setting(client, *scheme) if scheme is not None else _agree_again(blamed, setting, at_server, client)
    )
    if setting is None and problem.phrase.advice:
        advice = problem.advice(advice.title, problem.log_command)
    return assessment.finding(sentence, advice, objects, title=title, suspect=suspect)


def _scheme(client: Case, services: list[str], *, demanded: bool) -> tuple[Setting, str, str] | None:
    """Return the URL of the client with the wrong scheme, that scheme and the right one; None if there is none."""
    schemes = [(plain, f"{plain}s") for plain in usual_ports() if f"{plain}s" in usual_ports()]
    pairs = [(plain, tls) if demanded else (tls, plain) for plain, tls in schemes]
    for setting in client.settings:
        for wrong, right in pairs:
            if setting.value.startswith(f"{wrong}://") and (not services or any(n in setting.value for n in services)):
                return setting, wrong, right
    return None


def _setting(case: Case, kind: str) -> Setting | None:
    """Return where the TLS or login method of a workload is set, rather what its last change brought."""
    found = [
        s
        for s in case.settings
        if SETTING_NAMES[kind].search(s.key if s.key and "://" not in s.value else f"{s.key} {s.value}")
        and not FILES.search(s.key)
        and "/" not in s.value.partition("://")[0]
    ]
    old = _texts_before(case)
    return next((s for s in found if old and s.value not in old), next(iter(found), None))


def _texts_before(case: Case) -> str:
    earlier = [r for r in case.revisions if r.hash != case.update_hash]
    return str(template_of(case.kind, earlier[-1])) if earlier else ""


def _agree_again(blamed: Case, setting: Setting | None, at_server: bool, client: Case) -> Fix:
    kind, _, name = (setting.holder if setting is not None else blamed.label).partition("/")
    command: Step = blamed.show(f"{kind.lower()}/{name}", o="yaml")
    if not at_server:
        return Fix(f"Let {client.label} connect in the way that the server wants", (command,))
    earlier = [r for r in blamed.revisions if r.hash != blamed.update_hash]
    if earlier and not (setting is not None and setting.holder.startswith("ConfigMap")):
        command = undo_patch(blamed, earlier[-1])
    return Fix(
        f"If {blamed.label} is to stay as it is, let its clients, first {client.label}, connect in the new way. Until they do, take its change back; "
        "whether it may do without is for its owner to decide",
        (command,),
        "the server restarts",
    )


GIVE_TOKEN = {"spec": {"template": {"spec": {"automountServiceAccountToken": True}}}}


@cause("A required file is not found", "run", needs=("pods", "configmaps"))
def file_missing(case: Case) -> Hypothesis | None:
    """An application lacks a file, library or module: it is not in the image, or not where a volume is mounted."""
    problem = logged(case, "missing-file", "wrong-runtime") or without_token(case)
    if problem is None or (problem.first.exit is not None and problem.first.exit.reason == "StartError"):
        return None  # The container runtime says that, not the application: its command is wrong.
    file, image = problem.named("file") or problem.named("name"), problem.spec.get("image")
    if problem.kind == "missing-setting":
        file = f"{TOKEN}/serviceaccount/token"
    if not file and (given := given_file(problem.first.spec, problem.spec, problem.text)) is not None:
        file = given[0]
    assessment = problem.assess()
    cite_update(assessment, case, problem.pods, 0.3, "lack it")
    mount = problem.volume_at(file)
    objects = [*problem.labels, case.label]
    misplaced = misplaced_file(case, problem.first.spec, problem.spec, file) if file else None
    gets_no_token = file.startswith(TOKEN) and mount is None and case.kind in LONG_RUNNING_KINDS
    if file.startswith(TOKEN) and mount is None:
        where = "its pods get no token of their service account (automountServiceAccountToken)"
        summary = "Set automountServiceAccountToken to true in the pod template"
    elif mount is not None and (part := _absent_part(case, problem, *mount)):
        source = source_of(mount[1])
        assessment.suggests(f"the mount at {mount[0]} has subPath {part}", f"{problem.first.label} volumeMounts")
        where = f"its mount has subPath {part}, and for a key that {source} does not have the kubelet mounts an empty folder"
        summary = f"Correct subPath, or give {source} the key {part}; then restart its pods"
        objects.append(source.replace(" ", "/"))
    elif misplaced is not None:
        assessment.suggests(
            f"{misplaced.source} is mounted at {misplaced.path}",
            f"{problem.first.label} spec.containers[{problem.container}].volumeMounts",
        )
        where = f"{misplaced.source} has it, but is mounted at {misplaced.path}"
        summary = "Mount it where the program looks for it"
        if misplaced.wanted:
            where += f", not at {misplaced.wanted}{f' as in {misplaced.like}' if misplaced.like else ''}"
            summary = f"Mount it at {misplaced.wanted}: correct mountPath"
        objects.append(misplaced.source.replace(" ", "/"))
    elif mount is not None:
        path, source = mount[0], source_of(mount[1])
        assessment.notes(
            f"{path} is the mount of {source}",
            f"{problem.first.label} spec.containers[{problem.container}].volumeMounts",
        )
        hidden = file.rstrip("/") == path.rstrip("/") or is_hidden(case, problem.first.spec, problem.spec, file)
        where, summary = (
            (
                f"{source} is mounted at {path} and hides what the image has there",
                f"Mount {source} at a folder of its own, or each of its files alone with subPath, and tell the program where it is",
            )
            if hidden
            else (
                f"{source}, which is mounted at {path}, does not have it",
                f"Put {file} into {source}, or mount the right one",
            )
        )
        objects.append(source.replace(" ", "/"))
    elif problem.kind == "wrong-runtime":
        where = f"{image} has another version of its runtime or libraries: {problem.text}"
        summary = "Build the image on the runtime that the program was made for"
    else:
        where = f"it is not in {image or 'its image'}"
        summary = f"Correct the path, build an image that has {file or 'the file'}, or mount it"
    lacks = f"container {problem.container} lacks {file or 'a file'}: " if problem.kind != "wrong-runtime" else ""
    exact = problem.advice(summary)
    is_exact = mount is None and misplaced is None and bool(problem.phrase.advice)
    sentence = f"{problem.state}: {lacks}{where}"
    if is_exact:
        sentence, summary = problem.sentence(sentence), exact.title
    commands = [Patch(case.ref, GIVE_TOKEN, "strategic")] if gets_no_token else []
    if misplaced is not None and misplaced.wanted and case.kind in LONG_RUNNING_KINDS:
        commands = [_move(case, misplaced)]
    advice = advice_with_rollback(case, summary, *commands)
    title = problem.title() if is_exact else ""
    return assessment.finding(sentence, advice, objects, title=title)


def _absent_part(case: Case, problem: LoggedProblem, path: str, volume: Obj) -> str:
    """Return the subPath of a mount if its ConfigMap or Secret has no such key; else ""."""
    part = next((m.get("subPath") for m in problem.spec.get("volumeMounts") or () if m["mountPath"] == path), "")
    source = volume.get("configMap") or volume.get("secret")
    if not part or not source:
        return ""
    config = case.config_map_named(str(source.get("name") or "")) or {}
    keys = [i.get("path") for i in source.get("items") or ()] or [
        *(config.get("data") or ()),
        *(config.get("binaryData") or ()),
    ]
    is_absent = (
        not any(f"{k}/".startswith(f"{part}/") for k in keys)
        if keys
        else "is a directory" in problem.text.lower() or "EISDIR" in problem.text
    )
    return str(part) if is_absent else ""


def _move(case: Case, file: MisplacedFile) -> Patch:
    """Return the command that mounts a file, or the folder with it, where it is looked for."""
    old, new = file.path, file.wanted
    if not any(
        m.get("mountPath") == old for c in containers_in(pod_spec(case.obj)) for m in c.get("volumeMounts") or ()
    ):
        old, new = dirname(old), dirname(new)
    return Patch(case.ref, (f"mountPath: {old}\n", f"mountPath: {new}\n"), "text")
