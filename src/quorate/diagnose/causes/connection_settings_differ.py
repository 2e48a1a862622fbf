"""A server and its client are set to different ways to connect: one speaks TLS and the other does not, or they know no common login method."""

import re

from quorate.diagnose.called_server import server_of, troubled_clients
from quorate.diagnose.case import Case
from quorate.diagnose.changes import configured_at
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.fixing.revisions import template_of, undo_patch
from quorate.diagnose.hypothesis import Hypothesis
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
from quorate.diagnose.probing import find_flaw, probe_of
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import time_text
from quorate.model.command import get
from quorate.model.fix import Fix, ObjectRef, Step
from quorate.software.log_phrases import GENERAL
from quorate.software.servers import usual_ports

ID = "connection-settings-differ"
TITLE = "Server and client are set to different TLS or login methods"
NEEDS = ("pods", "services", "configmaps", "replicasets.apps", "controllerrevisions.apps")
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
    "requests-fail",
    "login-refused",
)

KINDS = ("tls-mismatch", "auth-method")
DEMANDS = lazy_regex(
    r"no encryption|SSL off|insecure transport|secure_transport|only allow (?:SSL|TLS)|secure connection|HTTP request.{0,20} to (?:an )?HTTPS|"
    r"plaintext (?:http )?traffic|x15|STARTTLS|confidentiality|strong\w* auth|SSL listener|HTTP status 400|Authentication requires",
    re.I,
)
"""The server wants TLS. Otherwise the client does."""
WORDS = {
    "tls-mismatch": lazy_regex(r"ssl|tls|secure_transport|encrypt|security[._]protocol|hostssl|hostnossl", re.I),
    "auth-method": lazy_regex(r"auth\w*[._-]?(?:method|plugin|mech)|sasl|password_encryption|scram|mechanism", re.I),
}
"""What settings of TLS and of login methods are called."""
FILES = lazy_regex(r"(?:cert|key|ca|store|crt|pem|password|cipher|file|path|dir)s?(?:_file)?$", re.I)


def detect(case: Case) -> Hypothesis | None:
    """Blame the side that was changed last. The other one worked with it before."""
    for client, complaint in troubled_clients(case, *KINDS):
        if _server_changed_last(client, case):
            return _assess(client, complaint, case, None)
    problem = logged(case, *KINDS)
    if problem is None or _is_of_its_probe(case, problem):
        return None
    obj = server_of(case, problem.message)
    server = Case(case.evidence, obj) if obj is not None else None
    blamed = server if server is not None and _server_changed_last(case, server) else None
    return _assess(
        case, problem, server, None if blamed is None else ObjectRef(blamed.kind, blamed.namespace, blamed.name)
    )


def _is_of_its_probe(case: Case, problem: LoggedProblem) -> bool:
    """Whether the client that the log complains about is the kubelet, with a probe of the wrong scheme."""
    probes = (probe_of(case, problem.first, which) for which in ("readiness", "liveness", "startup"))
    flaws = (find_flaw(case, problem.first, probe) for probe in probes if probe is not None)
    return any(flaw is not None and flaw.part == "scheme" for flaw in flaws)


def _server_changed_last(client: Case, server: Case) -> bool:
    client_at, server_at = configured_at(client), configured_at(server)
    return client_at is not None and server_at is not None and server_at > client_at


def _assess(client: Case, problem: LoggedProblem, server: Case | None, suspect: ObjectRef | None) -> Hypothesis | None:
    kind, text = problem.message.kind, problem.message.text
    software = problem.message.phrase.software
    address = f"{problem.named('host')}:{problem.named('port')}".strip(":")
    who = server.label if server is not None else address or (software if software != GENERAL else "a server")
    assessment = assess(client, problem)
    at_server = server is not None and _server_changed_last(client, server)
    blamed = server if server is not None and at_server else client
    names = [x["metadata"]["name"] for x in server.services] if server is not None else []
    scheme = (
        _scheme(client, names, demanded=bool(DEMANDS.search(text))) if blamed is client and kind == KINDS[0] else None
    )
    setting = scheme[0] if scheme is not None else _setting(blamed, kind)
    if setting is not None:
        statement = f" says {setting.value[:80]}" if "@" not in setting.value else " says so"
        assessment.supports(0.4, f"{setting.place} of {setting.holder}{statement}", setting.holder)
    if at_server and (at := configured_at(blamed)) is not None:
        assessment.supports(0.3, f"{who} was changed after {client.label}, at {time_text(at)}", who, at)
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
    sentence, title = f"{state_of_pods(problem)}: {what}{place}: {text}", TITLE
    if server is None and setting is None:
        sentence, title = sentence_of(problem, sentence), title_of(problem, TITLE)
    objects = [blamed.label, *([setting.holder] if setting is not None else []), client.label, *problem.labels]
    if server is not None and not at_server:
        objects.append(server.label)
    advice = correct_setting(client, *scheme) if scheme is not None else _advice(blamed, setting, at_server, client)
    if setting is None and problem.message.phrase.advice:
        advice = advice_of(problem, advice.title, log_command(client, problem))
    return assessment.finding(ID, title, sentence, objects=objects, advice=advice, suspect=suspect)


def _scheme(client: Case, services: list[str], *, demanded: bool) -> tuple[Setting, str, str] | None:
    """Return the URL of the client with the wrong scheme, that scheme and the right one; None if there is none."""
    schemes = [(plain, f"{plain}s") for plain in usual_ports() if f"{plain}s" in usual_ports()]
    pairs = [(plain, tls) if demanded else (tls, plain) for plain, tls in schemes]
    for setting in settings_of(client.evidence, client.obj):
        for wrong, right in pairs:
            if setting.value.startswith(f"{wrong}://") and (not services or any(n in setting.value for n in services)):
                return setting, wrong, right
    return None


def _setting(case: Case, kind: str) -> Setting | None:
    """Return where the TLS or login method of a workload is set, rather what its last change brought."""
    found = [
        s
        for s in settings_of(case.evidence, case.obj)
        if WORDS[kind].search(s.key if s.key and "://" not in s.value else f"{s.key} {s.value}")
        and not FILES.search(s.key)
        and "/" not in s.value.partition("://")[0]
    ]
    old = _texts_before(case)
    return next((s for s in found if old and s.value not in old), next(iter(found), None))


def _texts_before(case: Case) -> str:
    earlier = [r for r in case.revisions if r.hash != case.update_hash]
    return str(template_of(case.kind, earlier[-1])) if earlier else ""


def _advice(blamed: Case, setting: Setting | None, at_server: bool, client: Case) -> Fix:
    kind, _, name = (setting.holder if setting is not None else blamed.label).partition("/")
    command: Step = get(f"{kind.lower()}/{name}", n=blamed.namespace, o="yaml")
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
