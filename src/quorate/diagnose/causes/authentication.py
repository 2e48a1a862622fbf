"""Causes in credentials, certificates and permissions."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import list_variables
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.rbac import FORBIDDEN, GRANT, AccessFault, RefusedAccess, access_fault, grant_advice
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.logs.refusals import HANDSHAKES, LOGINS, refusing_server
from quorate.diagnose.network.complaints import logs_were_read
from quorate.diagnose.network.servers import called_server, server_behind, server_of, troubled_clients
from quorate.diagnose.network.settings import pod_spec, words_of
from quorate.diagnose.pods.configuration import maker_of
from quorate.diagnose.pods.containers import volatile_place
from quorate.diagnose.pods.credentials import (
    GivenPassword,
    credentials_of,
    foreign_password,
    given_to,
    misspelt_user,
    password_with_line_break,
    set_at,
    take_the_right_one,
    write_password,
    write_without_line_break,
)
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.selection import labels_of_pods, services_selecting
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, pods_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import (
    WORKLOADS,
    annotations_of,
    containers_in,
    field_at,
    key_of,
    label_of,
    name_of,
    namespace_of,
    status_of,
)
from quorate.kube.pod import container_statuses
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import time_text
from quorate.model.command import VALUE, Command, get, grep, kubectl, placeholder
from quorate.model.events import instant
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix, ObjectRef, Patch, Step, restart, set_annotations
from quorate.model.operator_status import complaints
from quorate.software.log_phrases import GENERAL
from quorate.software.servers import at_port, by_name, has_data

FORBIDDEN_BEFORE = lazy_regex(
    r'cannot (\w+) ([\w/-]+)\.?([\w.-]*) (?:at the cluster scope|in the namespace "([\w-]+)")'
)
"""The words up to Kubernetes 1.11."""

_NO_ROLE = lazy_regex(r'RBAC: \[?(cluster)?role\.rbac\.authorization\.k8s\.io "([^"]+)" not found')
"""The API server found a binding for the account, and not the role that it gives."""


@cause("RBAC denies its ServiceAccount (Forbidden)", "run", needs=("pods", "rolebindings", "roles"))
def api_access_refused(case: Case) -> Hypothesis | None:
    """The Kubernetes API refuses what an application wants to do: no role allows it to the service account of its pods."""
    problem = logged(case, "forbidden")
    if problem is None:
        return None
    account = problem.named("user").split(":")
    refused = FORBIDDEN.search(problem.text) or FORBIDDEN_BEFORE.search(problem.text)
    if absent := _NO_ROLE.search(problem.text):
        return _without_role(case, problem, "ClusterRole" if absent[1] else "Role", absent[2])
    advice = Fix(GRANT)
    what = problem.text
    if refused is not None and len(account) == 4:
        verb, resource, group, namespace = refused.groups()
        what = f"service account {account[3]} may not {verb} {resource}{f' in {namespace}' if namespace else ' in the whole cluster'}"
        wanted = RefusedAccess(account[3], account[2], verb, resource, group, namespace or "")
        advice = grant_advice(wanted)
        fault = access_fault(case.evidence, wanted)
        if fault is not None:
            return _correct(case, problem, fault, what)
    sentence = problem.sentence(f"{problem.state}: {what}")
    if problem.phrase.advice:
        advice = problem.advice("", problem.log_command)
    return problem.assess().finding(
        sentence,
        advice,
        [*problem.pods, case, *([f"ServiceAccount/{account[3]}"] if len(account) == 4 else [])],
        title=problem.title(),
    )


def _without_role(case: Case, problem: LoggedProblem, kind: str, role: str) -> Hypothesis | None:
    """Blame the role that is missing: further roles for single kinds of objects would only hide that."""
    assessment = problem.assess().suggests(f"a binding gives it {kind} {role}, which does not exist", f"{kind}/{role}")
    summary = (
        f"Create {kind} {role} again, with the rules that the chart or the manifests of the application have for it "
        "(in charts mostly rbac.create: true). Its binding is there, and holds at once"
    )
    command = get("clusterrolebindings,rolebindings", A=True, o="wide") | grep(role)
    sentence = f"{problem.state}: its service account is bound to {kind} {role}, which does not exist, so it may do nothing: {problem.text}"
    return assessment.finding(
        sentence,
        Fix(summary, (command,), "grant no more than it needs: not cluster-admin"),
        [f"{kind}/{role}", *problem.pods, case],
        title=f"{kind} {role} does not exist",
    )


def _correct(case: Case, problem: LoggedProblem, fault: AccessFault, what: str) -> Hypothesis | None:
    """Blame the binding or role that was meant to allow it: a second one beside it would hide the mistake."""
    meta, kind = fault.obj["metadata"], fault.obj["kind"]
    path, value = fault.patch
    body = [{"op": "add" if path.endswith("/-") else "replace", "path": path, "value": value}]
    label = f"{kind}/{meta['name']}"
    assessment = problem.assess().proves(fault.text, label)
    command = Patch(ObjectRef.of(fault.obj), body, "json")
    advice = Fix(fault.summary, (command,), "others may use the same role: grant no more than is needed")
    sentence = f"{problem.state}: {what}: {fault.text}"
    return assessment.finding(sentence, advice, [label, *problem.pods, case])


REASONS = (
    (
        lazy_regex(r"current time \S+ is before"),
        "is not valid yet",
        "Compare the clocks of the nodes, and see when it was issued",
    ),
    (lazy_regex(r"expired|NotAfter", re.I), "has expired", "Renew it, and let the server read it again"),
    (
        lazy_regex(r"not yet valid|NotBefore", re.I),
        "is not valid yet",
        "Compare the clocks of the nodes, and see when it was issued",
    ),
    (
        lazy_regex(r"valid for|not match|altname|IP SANs|Common Name|subject alternative", re.I),
        "is for another name",
        "Call the server by a name that is in the certificate, or have one issued for the name that is called",
    ),
    (
        lazy_regex(""),
        "comes from an authority that it does not know",
        "Give it the certificate of the authority that signed the server's, as a mounted file",
    ),
)

RISK = "do not turn the verification off: then anybody can answer in the server's place"


@cause("TLS certificate verification failed", "run", needs=("pods", "services"))
def certificate_refused(case: Case) -> Hypothesis | None:
    """A TLS connection fails because of a certificate: it has expired, is for another name, or comes from an unknown authority."""
    problem = logged(case, "certificate")
    if problem is None:
        return refusing_server(case, HANDSHAKES)
    if (finding := problem.explained(RISK)) is not None:
        return finding
    reason, summary = next((r, s) for pattern, r, s in REASONS if pattern.search(problem.text))
    call = called_server(case, problem.message)
    host = problem.named("host") or (call.text if call is not None else "")
    sentence = f"{problem.state}: the certificate{f' of {host}' if host else ' of a server that it calls'} {reason}"
    port = problem.named("port") or (str(call.port) if call is not None and call.port else "443")
    address = host if ":" in host else f"{host or placeholder('server')}:{port}"
    names = (problem.phrase.software.lower(), *at_port(int(port)))
    protocol = next((by_name()[name].server.starttls for name in names if name in by_name()), "")
    starttls = ("-starttls", protocol) if protocol else ()
    debug = kubectl("debug", problem.first.name, n=case.namespace, it=True, image="alpine/openssl")
    command: Step = debug.running("openssl", "s_client", *starttls, "-connect", address)
    server = server_behind(case, call)
    secret = _certificate(server) if server is not None else ""
    objects = [*problem.labels, case.label]
    if server is not None:
        objects.insert(0, label_of(server))
        sentence += f"; it belongs to {label_of(server)}{f', which reads it from Secret {secret}' if secret else ''}"
    if server is not None and secret:
        objects.insert(0, f"Secret/{secret}")
        namespace = namespace_of(server)
        command = (
            get("secret", secret, n=namespace, o="jsonpath={.data.tls\\.crt}")
            | Command(("base64", "-d"))
            | Command(("openssl", "x509", "-noout", "-subject", "-dates"))
        )
    source = maker_of(case.evidence, namespace_of(server), secret) if server is not None and secret else None
    suspect = None
    if source is not None and source["kind"] == "Certificate":
        label, until = (f"Certificate/{name_of(source)}", instant(status_of(source).get("notAfter")))
        if complaints(source):
            suspect = ObjectRef("Certificate", namespace_of(source), name_of(source))
            sentence += f"; {label}, from which it is made, is not ready"
        elif reason == "has expired" and until is not None and until > case.now and server is not None:
            sentence += (
                f". {label} has been renewed and is valid until {time_text(until)}: the server still serves the old one"
            )
            summary = "Let the server read the new certificate: restart it, or let it watch the files. A further renewal does not help"
            command = restart(ObjectRef.of(server))
    advice = Fix(summary, (command,), RISK)
    return problem.assess().finding(sentence, advice, objects, suspect=suspect)


def _certificate(server: Obj) -> str:
    """Return the Secret from which a server reads its certificate, as far as its name tells."""
    secrets = [(v.get("secret") or {}).get("secretName") or "" for v in pod_spec(server).get("volumes") or ()]
    found = [s for s in secrets if re.search(r"tls|cert|ssl", s, re.I)]
    return found[0] if len(found) == 1 else ""


IDENTITIES = {
    "eks.amazonaws.com/role-arn": (placeholder("ARN of the role"), "AWS_ROLE_ARN"),
    "iam.gke.io/gcp-service-account": (placeholder("account@project.iam.gserviceaccount.com"), ""),
    "azure.workload.identity/client-id": (placeholder("client id"), "AZURE_CLIENT_ID"),
}
"""Annotations of ServiceAccounts that name an identity: the form of their value, and the variable that pods are given with it."""
SOFTWARE = {
    "AWS": "eks.amazonaws.com/role-arn",
    "Google Cloud": "iam.gke.io/gcp-service-account",
    "Azure": "azure.workload.identity/client-id",
}
KEYS = lazy_regex(
    r"AWS_ACCESS_KEY|AWS_SHARED_CREDENTIALS|AWS_CONTAINER_CREDENTIALS|GOOGLE_APPLICATION_CREDENTIALS|AZURE_(CLIENT_SECRET|STORAGE_(KEY|ACCOUNT_KEY|SAS|CONNECTION))",
    re.I,
)
"""Variables with credentials, which need no identity."""
NODE_ROLE = lazy_regex(r":assumed-role/([^/\s]+)/i-[0-9a-f]+")
"""The role of a machine of AWS, which pods have that get none of their own."""
NO_IDENTITY = lazy_regex(
    r"NoCredentialProviders|no valid providers in chain|unable to locate credentials|could not find default credentials|no EC2 IMDS role found"
    r"|DefaultAzureCredential failed|EnvironmentCredential authentication unavailable",
    re.I,
)
"""What the libraries of clouds say if they find no credentials, rather than such that are refused."""
REFUSED = lazy_regex(r"access ?denied|not authorized|unauthorized|forbidden|\b40[13]\b|credentials", re.I)


@cause("Cloud IAM denies its ServiceAccount", "run", needs=("pods", "serviceaccounts"))
def cloud_access_refused(case: Case) -> Hypothesis | None:
    """A cloud does not let a workload in: its ServiceAccount has no identity there, or its pods were made before it had one."""
    problem, archive = logged(case, "no-identity"), logged(case, "archive")
    refused = archive if archive is not None and REFUSED.search(archive.text) else None
    problem = problem or refused
    if problem is None:
        return None
    is_plain = problem.first.stage == "unseen" and not NODE_ROLE.search(problem.text)
    if is_plain and (finding := problem.explained()) is not None:
        return finding
    name = str(problem.first.spec.get("serviceAccountName") or "default")
    is_unknown = problem.first.stage == "unseen"  # then nothing tells its name
    account = case.find("serviceaccounts", name)
    notes = (account or {}).get("metadata", {}).get("annotations") or {}
    others = [a for o in case.evidence.list("serviceaccounts") for a in IDENTITIES if a in annotations_of(o)]
    identity = next((a for a in IDENTITIES if a in notes), "")
    usual = identity or SOFTWARE.get(problem.phrase.software) or next(iter(others), "")
    variables = {str(v.get("name")) for v in problem.spec.get("env") or ()}
    lacks = account is not None and not identity and not any(map(KEYS.search, variables))
    if problem is refused and not (lacks and others):
        return None  # Nothing shows that it should have an identity.
    commands: list[Step]
    assessment, commands = problem.assess(), [problem.log_command]
    if lacks and usual:
        why = f"ServiceAccount {name} has no annotation {usual}, so its pods have no identity of their own"
        assessment.suggests(why, f"ServiceAccount/{name} metadata.annotations")
        summary = f"Give ServiceAccount {name} its identity again, then replace the pods: they are given it when they are created"
        commands = [set_annotations(case.ref_to("ServiceAccount", name), {usual: IDENTITIES[usual][0]})]
        commands += [restart(case.ref)] if case.kind in WORKLOADS and case.kind != "Job" else []
    elif identity and (variable := IDENTITIES[identity][1]) and variable not in variables:
        why = f"{problem.first.name} was created before ServiceAccount {name} had its identity {notes[identity]}, or the cluster does not hand it out"
        assessment.suggests(
            f"{problem.first.name} has no variable {variable}", f"{problem.first.label} spec.containers"
        )
        summary = "Replace its pods: they are given the identity when they are created"
        commands = [restart(case.ref)] if case.kind in WORKLOADS and case.kind != "Job" else commands
    elif (node_role := NODE_ROLE.search(problem.text)) is not None:
        why = f"it comes with the role of its node ({node_role[1]}), as it gets none of its own, and that role may not do this"
        summary = (
            "Give its ServiceAccount a role that may do what the message names (eks.amazonaws.com/role-arn, or a pod identity association), "
            "and replace the pods. To allow it to the role of the nodes gives it to all their pods"
        )
    elif not identity and NO_IDENTITY.search(problem.text):
        why = "its pods get no identity of the cloud at all"
        summary = (
            f"Give its ServiceAccount one ({usual or ' or '.join(IDENTITIES)}), see that the pods use this ServiceAccount (serviceAccountName), and replace "
            "them: they are given it when they are created"
        )
        commands = [case.show("serviceaccounts", o="yaml") | grep("annotations", B=3, A=6), *commands]
    else:
        who = (
            f"the identity {notes[identity]} of ServiceAccount {name}"
            if identity
            else f"what {'its service account' if is_unknown else f'ServiceAccount {name}'} has there"
        )
        why = f"{who} is not trusted or not allowed to do this"
        summary = "In the cloud, let the identity trust this ServiceAccount (namespace and name), and allow it what the message names"
    return assessment.finding(
        f"{problem.state}: {why}: {problem.text}",
        Fix(summary, tuple(commands), "allow it no more than it needs"),
        [*problem.pods, case, *([] if is_unknown else [f"ServiceAccount/{name}"])],
    )


@cause("Stale credentials: a key or password changed after the pod started", "run", needs=CALLERS)
def credentials_outdated(case: Case) -> Hypothesis | None:
    """A workload still has a key or password that was changed since it has started, and the other side has the new one.

    Variables are read when a container starts, and most programs read files with keys only then, too.
    """
    problem = logged(case, "signature", "login-denied")
    if problem is None:
        return None
    is_token = problem.kind == "signature"
    server = None if is_token else server_of(case, problem.message)
    if not is_token and (server is None or server["kind"] not in ROLLED_OUT or server is case.obj):
        return None
    # A database takes the password of its settings only if it begins without data.
    newer = None if server is None else case.other(server)
    if newer is not None and not all(volatile_place(p) for p in newer.in_stage("ready")):
        return None
    others = [newer] if newer is not None else _neighbours(case)
    for source in credentials_of(case.evidence, case.obj, keys=is_token):
        users = [o for o in others if source in credentials_of(case.evidence, o.obj, keys=is_token)]
        latest = max(users, key=lambda u: _started(u) or 0, default=None)
        first, since = problem.message.first_at, _started(latest) if latest is not None else None
        began_then = first is None or since is None or first >= since - MINUTE
        if latest is not None and began_then and _is_older(case, latest):
            return _finding(case, problem, source, latest)
    if not is_token:
        return None
    advice = Fix(
        "Compare the key with which the tokens are signed with the one that checks them, and restart whoever has read it before it was changed",
        (problem.log_command,),
    )
    return problem.assess().finding(
        f"{_refusal(problem)}: {problem.text[:300]}", advice, title="Token signature verification failed"
    )


def _refusal(problem: LoggedProblem) -> str:
    what = (
        "it refuses tokens, as they were signed with another key"
        if problem.kind == "signature"
        else "its login is refused"
    )
    return f"{problem.state}: {what}"


def _finding(case: Case, problem: LoggedProblem, source: str, newer: Case) -> Hypothesis | None:
    since, is_token = _started(newer), problem.kind == "signature"
    users = [u for u in (case, *_neighbours(case)) if source in credentials_of(case.evidence, u.obj, keys=is_token)]
    older = [u for u in users if u.obj is not newer.obj and _is_older(u, newer) and not _is_database(u)]
    if not older:
        return None
    started = f"{newer.label} has started later{f', {case.age(since)} ago' if since else ''}"
    assessment = problem.assess()
    assessment.suggests(
        f"{', '.join(u.label for u in older)} and {newer.label} take it from {source}; {started}", newer.label, since
    )
    advice = Fix(
        f"If {source} was changed, restart all that still have what it said before",
        tuple(restart(u.ref) for u in older),
        "tokens that were signed with the old key are no longer valid" if is_token else "",
    )
    return assessment.finding(
        f"{_refusal(problem)}: {problem.text[:300]}. {started}, and has read {source} again",
        advice,
        [source, *problem.pods, case, newer],
    )


def _is_database(case: Case) -> bool:
    """Whether it runs a server with data: a new start does not give that another password, and may cost what no volume keeps."""
    containers = containers_in(case.pod_spec)
    return any(has_data(c) for c in containers)


def _neighbours(case: Case) -> list[Case]:
    found = (case.other(w) for w in workloads(case.evidence, case.namespace) if w is not case.obj)
    return [c for c in found if c.kind in ROLLED_OUT]


def _is_older(case: Case, newer: Case) -> bool:
    """Whether a workload has started well before another one: those that start together have read the same."""
    ours, theirs = _started(case), _started(newer)
    return ours is not None and theirs is not None and theirs - ours > 10 * MINUTE


def _started(case: Case) -> Instant | None:
    """Return when the last of its containers has started."""
    return max((t for p in case.pods for t in _starts(p.pod)), default=None)


def _starts(pod: Obj) -> Iterable[Instant]:
    for status in container_statuses(pod):
        at = instant(field_at(status, "state", "running").get("startedAt"))
        if at is not None:
            yield at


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


@cause("Authentication failed", "run", needs=("pods", "services"))
def login_refused(case: Case) -> Hypothesis | None:
    """A server refuses the login of an application: its password, user or token is wrong, or it may not connect from there."""
    problem = logged(case, "login-denied", "key-refused")
    if problem is None:
        return refusing_server(case, LOGINS)
    if problem.kind == "key-refused":
        is_alone = problem.first.stage == "unseen"  # Else its containers may name the Secret.
        return (problem.explained() if is_alone else None) or _key_refused(case, problem)
    if (broken := password_with_line_break(case, _credentials([problem.spec]))) is not None:
        secret, key_ = broken
        sentence = f"{problem.state}: {key_} of Secret {secret} ends with a line break, which became a part of the password, and the log says: {problem.text}"
        assessment = problem.assess().suggests(f"the value of {key_} ends with a line break", f"Secret/{secret}")
        advice = write_without_line_break(case, secret, key_)
        objects = [f"Secret/{secret}", *problem.labels, case.label]
        return assessment.finding(sentence, advice, objects, title="A password ends with a line break")
    server, user = server_of(case, problem.message), problem.named("user")
    if (finding := problem.explained(server=label_of(server) if server else "")) is not None:
        return finding
    if server is not None and (slip := misspelt_user(case, server, user)) is not None:
        setting, right = slip
        text = f"{setting.where} says {user}, and the user of {label_of(server)} is {right}"
        sentence = f"{problem.state}: {label_of(server)} refuses the login: {text}"
        assessment = problem.assess().suggests(text, setting.holder)
        advice = correct_setting(case, setting, user, right)
        return assessment.finding(sentence, advice, [setting.holder, *problem.pods, case])
    call = called_server(case, problem.message)
    phrase = problem.phrase
    # Software without servers of its own, such as a language or Argo CD, is the one that is refused.
    software = phrase.software if phrase.servers or phrase.software in PROVIDERS else "a server"
    who = label_of(server) if server is not None else problem.named("host") or software
    assessment = problem.assess()
    key = _credential(problem, words_of(call.address.setting.key)[:1] if call is not None else ())
    secret = f"Secret {key[0]}" if key else ""
    given, at_server = _readable(case, server, user) if server is not None and not key else (None, None)
    differ = given is not None and at_server is not None and given.password != at_server.password
    login = f"the login of user {user}" if user else "its login"
    sentence = f"{problem.state}: {who} refuses {login}{f', with the password in {secret}' if secret else ''}"
    objects = [*problem.labels, case.label, *([f"Secret/{key[0]}"] if key else [])]
    if given is not None:
        objects.insert(0, given.setting.holder)
        assessment.notes(f"it logs in with {given.place}", f"{problem.first.label} spec.containers")
    if given is not None and at_server is not None and server is not None and differ:
        sentence += f": {given.place} has another password than {at_server.place}, which {who} is given"
        assessment.suggests(f"{given.setting.place} and {at_server.setting.place} differ", given.setting.holder)
        advice = write_password(case, server, given, at_server)
        return assessment.finding(sentence, advice, objects)
    if key:
        assessment.notes(
            f"{case.label} takes the password from {secret}, key {key[1]}", f"{problem.first.label} spec.containers"
        )
    elif given is None:
        return _unread_password(
            case, problem, assessment, sentence, [*objects, *([label_of(server)] if server else [])]
        )
    own = _credentials(containers_in(pod_spec(server))) if server is not None else {}
    if (
        key
        and server is not None
        and (foreign := foreign_password(case, server, key, _credentials([problem.spec]), own, phrase.servers))
    ):
        text = f"Secret {key[0]} is that of {foreign.owner}, and {who} has its password from Secret {foreign.right}"
        assessment.suggests(text, f"{label_of(server)} spec.template")
        advice = take_the_right_one(case, problem.container, foreign)
        return assessment.finding(f"{sentence}. {text}", advice, [case, *objects])
    maker = maker_of(case.evidence, case.namespace, key[0]) if key else None
    users = _served_with(case, key, server) if key else []
    if users:
        assessment.notes(
            f"{users[0]} takes the same password, and its log tells of no refused login", f"{users[0]} spec.template"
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
    return assessment.finding(sentence, advice, objects, suspect=suspect)


def _key_refused(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """The key of an account at a provider, such as for payments or mail. Its Secret is known by the provider's name, or is the only one."""
    keys = _credentials([problem.spec])
    message = problem.text.lower()
    named = [
        k
        for k, variable in keys.items()
        if any(w in message for w in words_of(f"{variable} {k[0]}") if w not in NO_NAMES)
    ]
    holder = (named or [k for k, variable in keys.items() if KEY.search(f"{variable} {k[1]}")])[:1]
    secret = f"Secret {holder[0][0]}" if holder else ""
    place = f"{secret}, key {holder[0][1]}" if holder and holder[0][1] else secret
    assessment = problem.assess()
    if holder:
        assessment.notes(f"{case.label} takes the key from {place}", f"{problem.first.label} spec.containers")
    else:
        assessment.missing("no Secret with the key is named in its containers")
    sentence = f"{problem.state}: a provider refuses the key{f' in {place}' if place else ''}: {problem.text}"
    advice = Fix(
        f"Make a new key at the provider, put it into {place or 'the setting that holds it'}, then restart all that use it. "
        "What has failed meanwhile may have to be repeated: delete no queue",
        (_write(case, *holder[0]), *_restarts(case, holder[0][0])) if holder else (problem.log_command,),
        "if an operator, Helm or GitOps writes the Secret, change it there" if holder else "",
    )
    return assessment.finding(
        sentence,
        advice,
        [*([f"Secret/{holder[0][0]}"] if holder else []), *problem.pods, case],
        title="A provider rejects its API key",
    )


def _write(case: Case, secret: str, key: str) -> Step:
    """Return the command that writes a key of a Secret, or lists its keys if it is not known which one it is."""
    if not key:
        return case.describe("secret", secret)
    return Patch(case.ref_to("Secret", secret), {"stringData": {key: VALUE}})


def _restarts(case: Case, secret: str) -> Iterator[Patch]:
    """Yield the commands that restart the workloads that take variables from a Secret, as these stay as they are until then."""
    for workload in workloads(case.evidence, case.namespace):
        restarts = workload["kind"] in ROLLED_OUT
        if restarts and any(name == secret for name, _ in _credentials(containers_in(pod_spec(workload)))):
            yield restart(ObjectRef.of(workload))


def _unread_password(
    case: Case, problem: LoggedProblem, assessment: Assessment, sentence: str, objects: list[str]
) -> Hypothesis | None:
    """Say where passwords differ most often, as nothing that was read tells where this one comes from."""
    software, user = problem.phrase.software, problem.named("user")
    assessment.missing("no Secret with the password is named in its containers")
    summary = f"Correct the user and password that {case.label} is given"
    command, risk = problem.log_command, ""
    entry = by_name().get(software.lower())
    if entry is not None and "passwords" in entry.server.keeps and not problem.phrase.advice:
        sentence += f". Most often the volume of {software} still has the password of an earlier installation"
        summary = (
            f"{software} takes passwords from its settings only when it starts with an empty volume. If the Secret is newer than its claim, as "
            f"after an upgrade or a new installation of a chart that makes passwords: put the old password back, or give {user or 'the user'} the "
            f"new one in {software} itself"
        )
        command = case.show("secrets,pvc", sort_by=".metadata.creationTimestamp")
        risk = "a new volume would lose the data: do not delete the claim for this"
    return assessment.finding(
        problem.sentence(sentence), problem.advice(summary, command, risk=risk), objects, title=problem.title()
    )


KEPT = (
    "{who} has the same in {what}, but reads that only when it starts with an empty volume: if it was changed, put the old password back, "
    "or give the user the new one in {who}"
)


def _readable(case: Case, server: Obj, user: str) -> tuple[GivenPassword | None, GivenPassword | None]:
    """Return the passwords that a client and its server take from settings that can be read."""
    labels = labels_of_pods(server)
    services = services_selecting(case.evidence, namespace_of(server), labels)
    hosts = {name_of(server), *(name_of(s) for s in services)}
    return given_to(case.evidence, case.obj, user, hosts), set_at(case.evidence, server, user)


def _served_with(case: Case, key: tuple[str, str], server: Obj | None) -> list[str]:
    """Return the other workloads that serve with the same password, and whose logs, which were read, tell of no refused login."""
    out = []
    for workload in workloads(case.evidence, case.namespace):
        taken = _credentials(containers_in(pod_spec(workload)))
        if workload is case.obj or workload is server or not any(n == key[0] and k in ("", key[1]) for n, k in taken):
            continue
        user = case.other(workload)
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
            (case.describe(f"{maker['kind'].lower()}.{group}/{name_of(maker)}"), *restarts),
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
    commands = (case.show("secret", key[0], o=f"jsonpath={changes}"), *restarts)
    secret = case.find("secrets", key[0])
    owner = owner_of_object(secret, case.evidence) if secret is not None else None
    risk = f"{owner.name} writes the Secret: change it there" if owner is not None else "others may use the same Secret"
    return Fix(summary, commands, risk)


def _credential(problem: LoggedProblem, prefix: tuple[str, ...]) -> tuple[str, str] | None:
    """Return (Secret, key) of the password, rather one whose variable begins like that of the address: DB_HOST, DB_PASSWORD."""
    found = _credentials([problem.spec, *problem.first.containers])
    return next((ref for ref, name in found.items() if words_of(name)[:1] == prefix), next(iter(found), None))


def _credentials(containers: Sequence[Obj]) -> dict[tuple[str, str], str]:
    """Return (Secret, key) -> variable for passwords; key "" where a container takes all variables of a Secret."""
    out: dict[tuple[str, str], str] = {}
    for container in containers:
        for variable in container.get("env") or ():
            ref = field_at(variable, "valueFrom", "secretKeyRef")
            if ref and CREDENTIAL.search(f"{variable['name']} {ref.get('key')}"):
                out.setdefault((str(ref.get("name")), str(ref.get("key"))), variable["name"])
        for source in container.get("envFrom") or ():
            if name := (source.get("secretRef") or {}).get("name"):
                out.setdefault((str(name), ""), "")
    return out


USER = lazy_regex(r"://([^:/@\s]+)(?::[^@\s]*)?@")


@cause("Permission denied: its user lacks a privilege on the server", "run", needs=CALLERS)
def privilege_missing(case: Case) -> Hypothesis | None:
    """A server lets the user of an application in, but has not granted it the right to do what it wants."""
    # Detect it at the server, where the remedy begins; at its client only if the server is not among what was read.
    for client, complaint in troubled_clients(case, "no-privilege"):
        return _assess(client, complaint, case.obj, None)
    problem = logged(case, "no-privilege")
    if problem is None:
        return None
    if (finding := problem.explained()) is not None:
        return finding
    server = server_of(case, problem.message)
    return _assess(case, problem, server, None if server is None else ObjectRef.of(server))


def _assess(client: Case, problem: LoggedProblem, server: Obj | None, suspect: ObjectRef | None) -> Hypothesis | None:
    software, what = problem.phrase.software, problem.named("name")
    user = problem.named("user") or _user(client)
    who = label_of(server) if server is not None else "the server" if software == GENERAL else software
    assessment = problem.assess()
    if server is not None:
        assessment.notes(f"{client.label} calls {who}, which lets it in", who)
    right = f"the rights of user {user}" if user else "the rights of its user"
    sentence = (
        f"{who} lets {client.label} in, but {right}{f' on {what}' if what else ''} do not suffice: {problem.text}"
    )
    entry = by_name().get(software.lower())
    show, grant = (entry.clients.show_grants, entry.clients.grant) if entry is not None else ("", "")
    command = client.show_logs(problem.first.name, problem.container)
    pods = pods_of(client.evidence, server) if server is not None else []
    if pods and show and (user or "{user}" not in show):
        namespace, pod = key_of(pods[0])
        # The name comes from a log, and a shell in the pod reads it.
        script = show.replace("{user}", user if re.fullmatch(r"\w[\w.@-]*", user) else placeholder("user"))
        command = kubectl("exec", pod, n=namespace).running("sh", "-c", script)
    how = f" ({grant})".replace("{user}", user or "its user") if grant else ""
    advice = Fix(
        f"Grant {f'user {user}' if user else 'its user'} the right in {who}{how}. "
        "Which rights it may have is for the owner of the data to decide",
        (command,),
        "nothing has to be restarted",
    )
    return assessment.finding(
        sentence, advice, [*([who] if server is not None else []), client, *problem.pods], suspect=suspect
    )


def _user(client: Case) -> str:
    """Return the user with which the application logs in, as far as its settings tell."""
    for setting in client.settings:
        if words_of(setting.key)[-1:] in (("user",), ("username",)) and re.fullmatch(r"[\w.-]+", setting.value):
            return setting.value
        if (match := USER.search(setting.value)) and "$" not in match[1]:
            return match[1]
    return ""
