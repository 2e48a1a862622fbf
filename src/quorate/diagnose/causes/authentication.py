"""Causes in credentials, certificates and permissions."""

import re
from dataclasses import replace

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.rbac import access_fault, grant_advice, refused_access
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logs.faults import Fault, fault_of, server_fault, setting_named, shown
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.network.settings import Setting, words_of
from quorate.diagnose.pods.configuration import ConfigReference, changes_of, config_references, maker_of
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import field_at, label_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import Command, kubectl, placeholder
from quorate.model.events import created_at, instant
from quorate.model.fix import Fix, ObjectRef, ProposedStep
from quorate.model.operators.status import complaints
from quorate.model.unknown_fields import LINE_BREAK
from quorate.software.servers import by_name

_USER = r"(?<![a-z])user(?:name)?$"


@cause("RBAC denies its ServiceAccount (Forbidden)", "run", needs=("pods", "rolebindings", "roles"))
def api_access_refused(case: Case) -> Hypothesis | None:
    """The Kubernetes API refuses what an application wants to do: no role allows it to the service account of its pods."""
    if (fault := fault_of(case, "forbidden") or server_fault(case, "forbidden")) is None:
        return None
    lines = (fault.problem.text, *(line.text for line in reversed(fault.problem.log)))
    refused = next(filter(None, map(refused_access, lines)), None)
    if refused is None:
        return fault.finding()
    place = refused.namespace or "the whole cluster"
    sentence = (
        f"{fault.problem.state}: service account {refused.account} may not {refused.verb} {refused.resource} in {place}"
    )
    assessment, objects = fault.assess(), [case.label, *fault.problem.labels, f"ServiceAccount/{refused.account}"]
    if logged(case, "forbidden") is None:
        assessment.missing("its log does not end with this, and some programs do without a right")
    found = access_fault(case.evidence, refused)
    if found is None:
        return assessment.finding(sentence, grant_advice(refused), objects)
    assessment.proves(found.text, found.label)
    objects = [found.label, *objects, *(pod.label for pod in case.pods)]
    return assessment.finding(f"{sentence}: {found.text}", found.fix, objects, depth="origin")


@cause("Permission denied: its user lacks a privilege on the server", "run", needs=CALLERS)
def privilege_missing(case: Case) -> Hypothesis | None:
    """A server lets the user of an application in, but has not granted it the right to do what it wants."""
    if (fault := fault_of(case, "no-privilege")) is None:
        return None
    entry, server = by_name().get(fault.problem.phrase.software.lower()), fault.server
    if entry is None or not entry.clients.show_grants or server is None or not server.pods:
        return fault.finding()
    setting = setting_named(fault.client, _USER)
    user = fault.problem.named("user") or (setting.value if setting else "")
    # The name comes from a log, and a shell in the pod reads it.
    user = user if re.fullmatch(r"\w[\w.@-]*", user) else ""
    script = entry.clients.show_grants.replace("{user}", user or placeholder("user"))
    grant = entry.clients.grant.replace("{user}", user or "<user>")
    fix = fault.fix(kubectl("exec", server.pods[0].name, n=server.namespace).running("sh", "-c", script))
    return fault.finding(fix=replace(fix, title=f"{fix.title}: {grant}"))


_REASONS = (
    (r"is before|not yet valid|NotBefore", "is not valid yet", "Compare the clocks of the nodes"),
    (r"expired|NotAfter", "has expired", "Renew it, and let the server read it again"),
    (
        r"valid for|not match|mismatch|altname|IP SANs|Common Name|subject alternative",
        "is for another name",
        "Call the server by a name that is in the certificate, or have one issued for the name that is called",
    ),
    (
        r"authority|issuer|unknown ca|self.signed|PKIX|certification path|leaf signature",
        "comes from an authority that it does not know",
        "Give it the certificate of the authority that signed it, as a mounted file",
    ),
)
_CERTIFICATE = lazy_regex(r"(?i)tls|cert|ssl")


@cause("TLS certificate verification failed", "run", needs=("pods", "services"))
def certificate_refused(case: Case) -> Hypothesis | None:
    """A TLS connection fails because of a certificate: it has expired, is for another name, or comes from an unknown authority."""
    if (fault := fault_of(case, "certificate")) is None:
        return None
    if fault.problem.phrase.advice:
        return fault.finding()
    message, server = f"{fault.problem.text} {fault.echo.text if fault.echo else ''}", fault.server
    known = (
        (f"the certificate of {{server}} {r}", s) for pattern, r, s in _REASONS if re.search(pattern, message, re.I)
    )
    what, summary = map(fault.fill, next(known, (fault.kind.summary, fault.kind.fix)))
    secret = next((r for r in _secrets(server) if not r.variable and _CERTIFICATE.search(r.name + r.where)), None)
    if server is None or secret is None:
        return fault.finding(what, Fix(summary, (_handshake(fault),), fault.kind.risk))
    show = server.show("secret", secret.name, o="jsonpath={.data.tls\\.crt}") | Command(("base64", "-d"))
    fix = Fix(summary, (show | Command(("openssl", "x509", "-noout", "-subject", "-dates")),), fault.kind.risk)
    return fault.finding(
        f"{what} (Secret {secret.name})", fix, [secret.label, server], suspect=_failing_maker(server, secret)
    )


def _handshake(fault: Fault) -> Command:
    """Return the command that shows the certificate which the client gets."""
    problem, entry = fault.problem, by_name().get(fault.problem.phrase.software.lower())
    starttls = ("-starttls", entry.server.starttls) if entry is not None and entry.server.starttls else ()
    address = f"{problem.named('host') or placeholder('server')}:{problem.named('port') or 443}"
    debug = kubectl("debug", problem.first.name, n=fault.client.namespace, it=True, image="alpine/openssl")
    return debug.running("openssl", "s_client", *starttls, "-connect", address)


def _secrets(case: Case | None) -> list[ConfigReference]:
    return [r for r in config_references(case.template) if r.holder == "Secret"] if case is not None else []


def _failing_maker(case: Case, secret: ConfigReference) -> ObjectRef | None:
    maker = maker_of(case.evidence, case.namespace, secret.name)
    return ObjectRef.of(maker) if maker is not None and complaints(maker) else None


_PASSWORD = lazy_regex(r"(?i)pass|pwd|\bpw\b|token|secret|cred|auth|dsn|ur[il]|api_?key")
_IN_URL = lazy_regex(r"://[^:/@\s]*:([^@\s/]+)@")


@cause("Authentication failed", "run", needs=CALLERS)
def login_refused(case: Case) -> Hypothesis | None:
    """A server refuses the login of an application: its password, user or token is wrong, or it may not connect from there."""
    if (fault := fault_of(case, "login-denied", "key-refused")) is None:
        return None
    secret = _credential(fault)
    if (found := _line_break(fault, secret)) is not None:
        return found
    if fault.setting is not None and fault.server is not None:  # The server's own rules keep it out.
        kind, _, name = fault.setting.holder.partition("/")
        return fault.finding(fix=fault.fix(fault.server.show(kind.lower(), name, o="yaml")))
    if fault.problem.phrase.advice and fault.problem.kind == "login-denied":
        return fault.finding()
    if fault.server is not None and (found := _unlike_its_server(fault, fault.server, secret)) is not None:
        return found
    if secret is None:
        return fault.finding()
    # Nothing that was read tells which of two passwords is right, so none is overwritten.
    writes = case.show(
        "secret", secret.name, o=r'jsonpath={range .metadata.managedFields[*]}{.time} {.manager}{"\n"}{end}'
    )
    what = f"{fault.what}, with {f'key {secret.key} of ' if secret.key else ''}Secret {secret.name}"
    what += "".join(
        f", which was changed about {case.age(c.at)} ago" for c in changes_of(case) if c.holder == secret.label
    )
    fix = fault.fix(writes)  # A restart helps only after the correction, and ends the pods that still serve.
    return fault.finding(what, fix, [secret.label], suspect=_failing_maker(case, secret))


def _passwords(case: Case | None) -> list[ConfigReference]:
    return [r for r in _secrets(case) if _PASSWORD.search(f"{r.variable} {r.key}") or r.where.endswith("envFrom")]


def _credential(fault: Fault) -> ConfigReference | None:
    """Return the Secret of the refused login: of several, the one with most words of the message and of the server."""
    keys = [
        c.address.setting.key for c in fault.client.service_calls if fault.server and c.service in fault.server.services
    ]
    words = {*words_of(" ".join((fault.problem.text, fault.fill("{server}"), *keys)))}
    found = _passwords(fault.client)
    return max(found, key=lambda r: (len(words & {*words_of(f"{r.variable} {r.name}")}), bool(r.key)), default=None)


def _line_break(fault: Fault, used: ConfigReference | None) -> Hypothesis | None:
    """Find a password that ends with a line break: `echo` and editors add one."""
    for secret in fault.client.listed("secrets"):
        for key, value in field_at(secret, "data").items():
            is_used = used is None or (used.label == label_of(secret) and used.key in ("", key))
            if value == LINE_BREAK and is_used and _PASSWORD.search(key):
                fix = Fix(
                    "Encode the value again without a line break (printf %s instead of echo). A database that was set up "
                    "with the old value keeps it: give the user the new one there, too"
                )
                what = f"{key} of Secret {secret['metadata']['name']} ends with a line break, which became a part of the password"
                return fault.finding(what, fix, [secret])
    return None


def _unlike_its_server(fault: Fault, server: Case, secret: ConfigReference | None) -> Hypothesis | None:
    """Compare user and password with those that the server is given. No password is printed."""
    client, user, created = fault.client, fault.problem.named("user"), setting_named(server, _USER)
    if user and created is not None and all(s.value != user for s in server.settings):
        because = f"{shown(created)}, not {user}"
        given = [s for s in client.settings if s.value == user or f"//{user}:" in s.value]
        fix = correct_setting(client, given[0], user, created.value) if len(given) == 1 else None
        return fault.finding("", fix, because=because) if nearest(user, [created.value], 1) else None
    ours, theirs = _plain_passwords(client), _plain_passwords(server)
    if secret or not ours or not theirs or ours.keys() & theirs.keys():
        return None
    wrong, right = next(iter(ours.values())), next(iter(theirs.values()))
    then = ProposedStep("restart", f"Then restart {client.label}", client.ref)
    fix = Fix(f"Write the password in {right.where} into {wrong.where}, too", proposals=(then,))
    return fault.finding("", fix, [wrong.holder], because=f"{wrong.where} has another password than {right.where}")


def _plain_passwords(case: Case) -> dict[str, Setting]:
    """Return the passwords in readable settings, that of a superuser last."""
    found = {m[1]: s for s in case.settings if (m := _IN_URL.search(s.value))}
    plain = (s for s in case.settings if s.value and words_of(s.key)[-1:] in (("password",), ("pass",), ("pwd",)))
    return found | {s.value: s for s in sorted(plain, key=lambda s: "root" in words_of(s.key))}


@cause("Stale credentials: a key or password changed after the pod started", "run", "origin", needs=CALLERS)
def credentials_outdated(case: Case) -> Hypothesis | None:
    """A workload still has a key or password that was changed since it has started, and the other side has the new one."""
    if (fault := fault_of(case, "signature", "login-denied")) is None:
        return None
    started, first = _started(case), fault.problem.message.first_at
    is_token = fault.problem.kind == "signature"
    sources = {r.label for r in (_secrets(case) if is_token else [_credential(fault)]) if r is not None}
    for change in changes_of(case) if started and not fault.problem.phrase.advice else ():
        if change.holder in sources and change.at > started and (first is None or first >= change.at - MINUTE):
            fix = Fix(f"Restart all that still have what {change.holder} said before", fault.restart)
            return fault.finding("", fix, [change.holder], because=f"{change.text}, after {case.label} had started")
    return fault.finding(depth="mechanism") if is_token else _older_than_its_server(fault, started)


def _older_than_its_server(fault: Fault, started: Instant) -> Hypothesis | None:
    """Secrets are mostly not read. But if both sides take the same key and disagree, the one that started first has the old value."""
    server, secret, first = fault.server, _credential(fault), fault.problem.message.first_at
    if server is None or secret is None or not secret.key or not first or fault.problem.phrase.advice:
        return None
    is_shared = any((r.name, r.key) == (secret.name, secret.key) for r in _passwords(server))
    replaced = max((created_at(p.pod) or 0 for p in server.pods), default=0)
    if not is_shared or not (created_at(server.obj) or 0) < started < replaced <= first < replaced + 5 * MINUTE:
        return None
    because = (
        f"both take key {secret.key} of {secret.label}, and only {server.label} has read it again, "
        f"{server.age(replaced)} ago, when the refusals began"
    )
    fix = Fix(f"Restart {fault.client.label}, so that it reads {secret.label} again", fault.restart)
    return fault.finding("", fix, [secret.label], because=because)


def _started(case: Case) -> Instant:
    """Return when the last of its running pods has started; 0 if none runs."""
    statuses = (s for p in case.in_stage("ready", "unready") for s in p.pod["status"].get("containerStatuses") or ())
    return max((instant(field_at(s, "state", "running").get("startedAt")) or 0 for s in statuses), default=0)
