"""A server refuses the login of an application: its password, user or token is wrong, or it may not connect from there."""

import re
from collections.abc import Iterator
from dataclasses import replace

from quorate.diagnose.called_server import called_server, label_of, server_of
from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.complaints import logs_were_read
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.foreign_passwords import foreign_password, take_the_right_one
from quorate.diagnose.given_passwords import GivenPassword, given_to, misspelt_user, set_at, write_password
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.line_breaks import password_with_line_break, write_without_line_break
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    explained,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.diagnose.pods_with_labels import labels_of_pods, services_selecting
from quorate.diagnose.refusing_servers import LOGINS, refusing_server
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.secret_makers import maker_of
from quorate.diagnose.steps import list_variables
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import VALUE, describe, get
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix, ObjectRef, Patch, Step, restart
from quorate.model.operator_status import complaints
from quorate.software.servers import by_name

ID = "login-refused"
TITLE = "A server refuses its login"
NEEDS = ("pods", "services")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "server-unavailable",
    "logged-error",
)

NO_NAMES = frozenset(
    [
        "api",
        "key",
        "keys",
        "token",
        "secret",
        "secrets",
        "auth",
        "access",
        "id",
        "url",
        "app",
        "live",
        "test",
        "db",
        "env",
        "service",
        "http",
        "https",
        "error",
    ]
)
"""Words of variables and Secrets that do not name a provider."""
PROVIDERS = ("AWS",)
"""Who refuses logins without an image by which a server could be known."""
KEY = lazy_regex(r"api.?key|token", re.I)
CREDENTIAL = lazy_regex(r"pass|pwd|token|secret|cred|auth|dsn|ur[il]|api_?key", re.I)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "login-denied", "key-refused")
    if problem is None:
        return refusing_server(case, ID, LOGINS)
    if problem.message.kind == "key-refused":
        is_alone = problem.first.stage == "unseen"  # Else its containers may name the Secret.
        return (explained(case, problem, ID, TITLE) if is_alone else None) or _key_refused(case, problem)
    if (broken := password_with_line_break(case, _credentials([problem.spec]))) is not None:
        secret, key_ = broken
        sentence = f"{state_of_pods(problem)}: {key_} of Secret {secret} ends with a line break, which became a part of the password, and the log says: {problem.message.text}"
        assessment = assess(case, problem).supports(
            0.6, f"the value of {key_} ends with a line break", f"Secret/{secret}"
        )
        advice, objects = (
            write_without_line_break(case, secret, key_),
            [f"Secret/{secret}", *problem.labels, case.label],
        )
        return assessment.finding(ID, "A password ends with a line break", sentence, objects=objects, advice=advice)
    server, user = server_of(case, problem.message), problem.named("user")
    if (finding := explained(case, problem, ID, TITLE, server=label_of(server) if server else "")) is not None:
        return finding
    if server is not None and (slip := misspelt_user(case, server, user)) is not None:
        setting, right = slip
        text = f"{setting.place} of {setting.holder} says {user}, and the user of {label_of(server)} is {right}"
        sentence = f"{state_of_pods(problem)}: {label_of(server)} refuses the login: {text}"
        assessment, advice = (
            assess(case, problem).supports(0.6, text, setting.holder),
            correct_setting(case, setting, user, right),
        )
        return assessment.finding(
            ID, TITLE, sentence, objects=[setting.holder, *problem.labels, case.label], advice=advice
        )
    call = called_server(case, problem.message)
    phrase = problem.message.phrase
    # Software without servers of its own, such as a language or Argo CD, is the one that is refused.
    software = phrase.software if phrase.servers or phrase.software in PROVIDERS else "a server"
    who = label_of(server) if server is not None else problem.named("host") or software
    assessment = assess(case, problem)
    key = _credential(problem, words_of(call.address.setting.key)[:1] if call is not None else ())
    secret = f"Secret {key[0]}" if key else ""
    given, at_server = _readable(case, server, user) if server is not None and not key else (None, None)
    differ = given is not None and at_server is not None and given.password != at_server.password
    login = f"the login of user {user}" if user else "its login"
    sentence = f"{state_of_pods(problem)}: {who} refuses {login}{f', with the password in {secret}' if secret else ''}"
    objects = [*problem.labels, case.label, *([f"Secret/{key[0]}"] if key else [])]
    if given is not None:
        objects.insert(0, given.setting.holder)
        assessment.supports(0.3, f"it logs in with {given.place}", f"{problem.first.label} spec.containers")
    if given is not None and at_server is not None and server is not None and differ:
        sentence += f": {given.place} has another password than {at_server.place}, which {who} is given"
        assessment.supports(0.6, f"{given.setting.place} and {at_server.setting.place} differ", given.setting.holder)
        advice = write_password(case, server, given, at_server)
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
    if key:
        assessment.supports(
            0.3,
            f"{case.label} takes the password from {secret}, key {key[1]}",
            f"{problem.first.label} spec.containers",
        )
    elif given is None:
        return _unseen_password(
            case, problem, assessment, sentence, [*objects, *([label_of(server)] if server else [])]
        )
    own = _credentials(pod_spec(server).get("containers") or []) if server is not None else {}
    if (
        key
        and server is not None
        and (foreign := foreign_password(case, server, key, _credentials([problem.spec]), own, phrase.servers))
    ):
        text = f"Secret {key[0]} is that of {foreign.owner}, and {who} has its password from Secret {foreign.right}"
        assessment.supports(0.6, text, f"{label_of(server)} spec.template")
        advice = take_the_right_one(case, problem.container, foreign)
        return assessment.finding(ID, TITLE, f"{sentence}. {text}", objects=[case.label, *objects], advice=advice)
    maker = maker_of(case.evidence, case.namespace, key[0]) if key else None
    users = _served_with(case, key, server) if key else []
    if users:
        assessment.supports(
            0.1,
            f"{users[0]} takes the same password, and its log tells of no refused login",
            f"{users[0]} spec.template",
        )
        sentence += f", with which {users[0]} has no trouble"
    if maker is not None:
        reason = next((f" ({c.message or c.name})" for c in complaints(maker)), "")
        sentence += f", which is made from {label_of(maker)}{reason}"
        objects.append(label_of(maker))
    shares = key in own
    advice = _advice(case, key, user or "its user", who, shares, users, maker)
    if given is not None:
        advice = Fix(
            f"Put the password that {who} has for {user or 'its user'} into {given.place}, then restart {case.label}"
        )
        if at_server is not None:
            advice = replace(advice, title=f"{advice.title}. {KEPT.format(who=who, what=at_server.place)}")
    suspect = ObjectRef.of(maker) if maker is not None and complaints(maker) else None
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=suspect)


def _key_refused(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """The key of an account at a provider, such as for payments or mail. Its Secret is known by the provider's name, or is the only one."""
    keys = _credentials([problem.spec])
    message = problem.message.text.lower()
    named = [
        k
        for k, variable in keys.items()
        if any(w in message for w in words_of(f"{variable} {k[0]}") if w not in NO_NAMES)
    ]
    holder = (named or [k for k, variable in keys.items() if KEY.search(f"{variable} {k[1]}")])[:1]
    secret = f"Secret {holder[0][0]}" if holder else ""
    place = f"{secret}, key {holder[0][1]}" if holder and holder[0][1] else secret
    assessment = assess(case, problem)
    if holder:
        assessment.supports(0.4, f"{case.label} takes the key from {place}", f"{problem.first.label} spec.containers")
    else:
        assessment.missing("no Secret with the key is named in its containers")
    sentence = (
        f"{state_of_pods(problem)}: a provider refuses the key{f' in {place}' if place else ''}: {problem.message.text}"
    )
    advice = Fix(
        f"Make a new key at the provider, put it into {place or 'the setting that holds it'}, then restart all that use it. "
        "What has failed meanwhile may have to be repeated: delete no queue",
        (_write(case, *holder[0]), *_restarts(case, holder[0][0])) if holder else (log_command(case, problem),),
        "if an operator, Helm or GitOps writes the Secret, change it there" if holder else "",
    )
    objects = [*([f"Secret/{holder[0][0]}"] if holder else []), *problem.labels, case.label]
    return assessment.finding(ID, "A provider refuses its key", sentence, objects=objects, advice=advice)


def _write(case: Case, secret: str, key: str) -> Step:
    """Return the command that writes a key of a Secret, or lists its keys if it is not known which one it is."""
    if not key:
        return describe("secret", secret, n=case.namespace)
    return Patch(case.ref_to("Secret", secret), {"stringData": {key: VALUE}})


def _restarts(case: Case, secret: str) -> Iterator[Patch]:
    """Yield the commands that restart the workloads that take variables from a Secret, as these stay as they are until then."""
    for workload in workloads(case.evidence, case.namespace):
        restarts = workload["kind"] in ROLLED_OUT
        if restarts and any(name == secret for name, _ in _credentials(pod_spec(workload).get("containers") or [])):
            yield restart(ObjectRef.of(workload))


def _unseen_password(
    case: Case, problem: LoggedProblem, assessment: Assessment, sentence: str, objects: list[str]
) -> Hypothesis | None:
    """Say where passwords differ most often, as nothing that was read tells where this one comes from."""
    software, user = problem.message.phrase.software, problem.named("user")
    assessment.missing("no Secret with the password is named in its containers")
    summary = f"Correct the user and password that {case.label} is given"
    command, risk = log_command(case, problem), ""
    entry = by_name().get(software.lower())
    if entry is not None and "passwords" in entry.server.keeps and not problem.message.phrase.advice:
        sentence += f". Most often the volume of {software} still has the password of an earlier installation"
        summary = (
            f"{software} takes passwords from its settings only when it starts with an empty volume. If the Secret is newer than its claim, as "
            f"after an upgrade or a new installation of a chart that makes passwords: put the old password back, or give {user or 'the user'} the "
            f"new one in {software} itself"
        )
        command = get("secrets,pvc", n=case.namespace, sort_by=".metadata.creationTimestamp")
        risk = "a new volume would lose the data: do not delete the claim for this"
    return assessment.finding(
        ID,
        title_of(problem, TITLE),
        sentence_of(problem, sentence),
        objects=objects,
        advice=advice_of(problem, summary, command, risk=risk),
    )


KEPT = (
    "{who} has the same in {what}, but reads that only when it starts with an empty volume: if it was changed, put the old password back, "
    "or give the user the new one in {who}"
)


def _readable(case: Case, server: Obj, user: str) -> tuple[GivenPassword | None, GivenPassword | None]:
    """Return the passwords that a client and its server take from settings that can be read."""
    labels = labels_of_pods(server)
    services = services_selecting(case.evidence, server["metadata"].get("namespace", ""), labels)
    hosts = {server["metadata"]["name"], *(s["metadata"]["name"] for s in services)}
    return given_to(case.evidence, case.obj, user, hosts), set_at(case.evidence, server, user)


def _served_with(case: Case, key: tuple[str, str], server: Obj | None) -> list[str]:
    """Return the other workloads that serve with the same password, and whose logs, which were read, tell of no refused login."""
    out = []
    for workload in workloads(case.evidence, case.namespace):
        taken = _credentials(pod_spec(workload).get("containers") or [])
        if workload is case.obj or workload is server or not any(n == key[0] and k in ("", key[1]) for n, k in taken):
            continue
        user = Case(case.evidence, workload)
        serves = user.ready and not user.unhealthy_pods and logs_were_read(case.evidence, workload)
        if serves and logged(user, "login-denied") is None:
            out.append(user.label)
    return out


def _advice(
    case: Case, key: tuple[str, str] | None, user: str, who: str, shares: bool, users: list[str], maker: Obj | None
) -> Fix:
    """Advise where to look. Nothing that was read tells which of two passwords is right, so none is overwritten."""
    if key is None:
        return Fix(f"Correct the user and password that {case.label} is given")
    restarts = (restart(case.ref),) if case.kind != "Pod" else ()
    if users:
        return advice_with_rollback(
            case,
            f"Leave Secret {key[0]} as it is: {users[0]} has no trouble with it. Compare how {case.label} is given its user, password and address",
            list_variables(case),
        )
    if maker is not None:
        group = str(maker["apiVersion"]).rpartition("/")[0]
        return Fix(
            f"See whether {label_of(maker)} has brought the present password of {user} into Secret {key[0]}, and correct it there. Then restart "
            f"{case.label}",
            (describe(f"{maker['kind'].lower()}.{group}/{maker['metadata']['name']}", n=case.namespace), *restarts),
            "its operator would overwrite a Secret that is changed by hand",
        )
    summary = (
        f"Find out whether the password of {user} was changed in {who} or in Secret {key[0]}{f', key {key[1]},' if key[1] else ''} and correct "
        f"the one that is wrong. Then restart {case.label}"
    )
    if shares:
        summary += (
            f". {who} has the same Secret, but reads it only when it starts with an empty volume: if the Secret was changed, put the "
            f"old password back, or give {user} the new one in {who}"
        )
    changes = r'{range .metadata.managedFields[*]}{.time} {.manager}{"\n"}{end}'
    commands = (get("secret", key[0], n=case.namespace, o=f"jsonpath={changes}"), *restarts)
    secret = case.evidence.get("secrets", case.namespace, key[0])
    owner = owner_of_object(secret, case.evidence) if secret is not None else None
    risk = f"{owner.name} writes the Secret: change it there" if owner is not None else "others may use the same Secret"
    return Fix(summary, commands, risk)


def _credential(problem: LoggedProblem, prefix: tuple[str, ...]) -> tuple[str, str] | None:
    """Return (Secret, key) of the password, rather one whose variable begins like that of the address: DB_HOST, DB_PASSWORD."""
    found = _credentials([problem.spec, *(problem.first.pod["spec"].get("containers") or ())])
    return next((ref for ref, name in found.items() if words_of(name)[:1] == prefix), next(iter(found), None))


def _credentials(containers: list[Obj]) -> dict[tuple[str, str], str]:
    """Return (Secret, key) -> variable for passwords; key "" where a container takes all variables of a Secret."""
    out: dict[tuple[str, str], str] = {}
    for container in containers:
        for variable in container.get("env") or ():
            ref = (variable.get("valueFrom") or {}).get("secretKeyRef") or {}
            if ref and CREDENTIAL.search(f"{variable['name']} {ref.get('key')}"):
                out.setdefault((str(ref.get("name")), str(ref.get("key"))), variable["name"])
        for source in container.get("envFrom") or ():
            if name := (source.get("secretRef") or {}).get("name"):
                out.setdefault((str(name), ""), "")
    return out
