"""A server was changed while others used it, and these, which were not changed, can no longer use it.

A new image lacks the database that the old one made at its start, a password is asked for or is another one, a port has moved.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from quorate.diagnose.called_server import possible_servers, runs
from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.fixing.revisions import newest, undo_patch
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import MANY, STILL, LoggedProblem, assess_complaint, logged
from quorate.diagnose.target import workloads
from quorate.diagnose.template_changes import TemplateChange, latest_changes
from quorate.diagnose.volatile_data import volatile_place
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import repository
from quorate.kube.times import human_duration
from quorate.model.command import get, grep
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_container
from quorate.model.logs.messages import log_of, messages_of
from quorate.software.servers import runs_one_of

ID = "server-changed"
TITLE = "A server was changed, and its clients no longer fit it"
NEEDS = ("pods", "services", "replicasets.apps", "controllerrevisions.apps")
EXPLAINS = (
    "login-refused",
    "data-lost",
    "migration-pending",
    "data-name-wrong",
    "client-version-wrong",
    "logged-error",
    "requests-fail",
    "server-unavailable",
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "init-stuck",
    "service-degraded",
)

_LOGIN = lazy_regex(r"auth|pass|pwd|user|acl|secur|cred|login|secret|token|\bimage\b", re.I)
_DATA = lazy_regex(r"\bimage\b|database|(?:^|[ _-])db(?:$|[ _-])|init|schema|data|volume|mount|auto.?create", re.I)
_VERSION = lazy_regex(r"\bimage\b", re.I)
_ADDRESS = lazy_regex(r"port|bind|listen|address|auth|pass|tls|ssl|protected|secur", re.I)
TOUCHES: Mapping[str, re.Pattern[str]] = {
    "login-denied": _LOGIN,
    "no-privilege": _LOGIN,
    "missing-data": _DATA,
    "migration": _DATA,
    "other-release": _VERSION,
    "refused": _ADDRESS,
    "read-only": lazy_regex(r"replicaof|slaveof|read.?only", re.I),
}
"""Which changes of a server can lead to such a complaint of its clients."""
WHAT: Mapping[str, str] = {
    "login-denied": "it refuses the login of {client}",
    "no-privilege": "it no longer allows {client} what that does",
    "missing-data": "it lacks the data that {client} asks for",
    "migration": "it lacks the tables that {client} asks for",
    "other-release": "it does not understand {client}",
    "refused": "{client} cannot connect to it",
    "read-only": "it takes no writes of {client}",
}
_ANEW = "If {server} is to stay as it is, let {client} log in and connect as it now wants"
_MAKE = "If {server} is to stay as it is, make there what {client} needs, such as its tables or topics"
FOLLOW: Mapping[str, str] = {
    "login-denied": _ANEW,
    "no-privilege": _ANEW,
    "refused": _ANEW,
    "read-only": "If {server} is to stay a copy, let {client} write to the server that it copies",
    "missing-data": _MAKE,
    "migration": _MAKE,
    "other-release": "If {server} is to stay as it is, give {client} a driver that fits it",
}
"""What lets the clients go on without taking the change back."""
PROBE = lazy_regex(r"(?:liveness|readiness|startup)Probe\b")
SLACK = MINUTE
"""An old connection may break before the new pod counts as made."""


FLOATING = lazy_regex(r"^[^:@]*(?::\d+/[^:@]*)?(?::latest)?$")
"""An image without a fixed tag."""


@dataclass(frozen=True, slots=True)
class Change:
    """What changed a server and when, where that is seen, and the command that takes it back, "" if there is none."""

    since: Instant
    what: str
    where: str
    undo: Patch | None
    is_image: bool


def detect(case: Case) -> Hypothesis | None:
    """Find it at the server, and at the clients that complain."""
    if case.kind not in ROLLED_OUT:
        return None
    problem = logged(case, *TOUCHES)
    server = _changed_server(case, problem) if problem is not None else None
    if problem is not None and server is not None:
        return _finding(server, case, problem, is_server=False)
    if not any(_change(case, kind) for kind in TOUCHES):
        return None
    complaints = (*_complaints(case), *_refusals(case))
    return next((f for client, p in complaints if (f := _finding(case, client, p, is_server=True)) is not None), None)


def _changed_server(client: Case, problem: LoggedProblem) -> Case | None:
    """Return the server that a client complains about since that was changed."""
    found = [
        server
        for obj in possible_servers(client, problem.message)
        if obj is not client.obj and obj["kind"] in ROLLED_OUT
        if _finding(server := Case(client.evidence, obj), client, problem, is_server=False) is not None
    ]
    return found[0] if len(found) == 1 else None


def _complaints(server: Case) -> list[tuple[Case, LoggedProblem]]:
    """Return the clients that complain since this server was changed. Their settings need not name it: an address may be built in."""
    found: dict[str, list[tuple[Case, LoggedProblem]]] | None = server.evidence.cache.get("clients of changed servers")
    if found is None:
        found = server.evidence.cache["clients of changed servers"] = {}
        for client in (Case(server.evidence, w) for w in workloads(server.evidence)):
            problem = logged(client, *TOUCHES)
            if problem is not None and (changed := _changed_server(client, problem)) is not None:
                found.setdefault(changed.obj["metadata"]["uid"], []).append((client, problem))
    return found.get(server.obj["metadata"]["uid"], [])


def _refusals(server: Case) -> Iterator[tuple[None, LoggedProblem]]:
    """Yield what its own log says of clients whose logs do not say why they fail, or were not read."""
    for pod in server.in_stage("ready"):
        for container in pod.pod["spec"]["containers"]:
            for message in messages_of(server.evidence, pod.pod, container["name"]):
                is_of_client = message.kind == "login-denied" and runs_one_of(container, message.phrase.servers)
                if is_of_client and message.count >= MANY and message.lines_after <= STILL:
                    yield None, LoggedProblem([pod], container["name"], message, True)


def _change(server: Case, kind: str) -> Change | None:
    """Return the last change of a server if it can lead to such complaints."""
    revision = newest(server)
    since = instant(revision.obj["metadata"].get("creationTimestamp")) if revision is not None else None
    if revision is None or since is None:
        return None
    if found := [c for c in latest_changes(server) if _touches(c, kind)]:
        what = f"revision {revision.number} {', '.join(c.text for c in found)}"
        undo = undo_patch(server, server.revisions[-2])
        return Change(since, what, f"revisions of {server.label}", undo, any(c.what.startswith("image") for c in found))
    for pod in server.in_stage("ready") if kind == "other-release" else ():
        made, image = instant(pod.pod["metadata"].get("creationTimestamp")), pod.pod["spec"]["containers"][0]["image"]
        if made is not None and made > since + 10 * MINUTE and FLOATING.search(image):
            what = f"its new pod {pod.name} took what image {image} is now, as the image has no fixed tag"
            return Change(made, what, pod.label, None, True)
    return None


def _touches(change: TemplateChange, kind: str) -> bool:
    # Probes ask a server; they do not change what it offers.
    if PROBE.match(change.what) or not TOUCHES[kind].search(f"{change.what} {change.new} {change.old}"):
        return False
    # A newer tag of the same image has the same login, and makes the same database.
    same_image = change.what.partition(" ")[0] == "image" and _repository(change.old) == _repository(change.new)
    return kind == "other-release" or not same_image


def _repository(image: str) -> str:
    return re.sub(r"(:[^/:]*)?(@.*)?$", "", image)


def _finding(server: Case, client: Case | None, problem: LoggedProblem, *, is_server: bool) -> Hypothesis | None:
    kind = problem.message.kind
    change = _change(server, kind)
    if change is None or not _began_then(client, problem, change.since):
        return None
    ago, name = human_duration(server.now - change.since), client.label if client is not None else "its clients"
    assessment = assess_complaint(problem)
    assessment.supports(0.6, change.what, change.where, change.since)
    if client is not None:
        assessment.supports(0.3, f"{name} is older than that, and has not been changed since", name)
    is_database = runs(server.obj, problem.message.phrase.servers)
    lost = next((k for p in server.pods if is_database and (k := volatile_place(p))), "")
    risk = f"{server.name} restarts"
    if lost:
        risk = (
            f"{server.name} keeps its data in {lost}: each new pod begins empty. Copy first what it has taken in since"
        )
    # A newer version may have changed the data on its volume, so that the older one cannot read it.
    may_go_back = not (is_database and change.is_image and not lost)
    back = "take it back" if change.undo else "give its image the tag that it had"
    command = change.undo or _earlier_image(server)
    follow = FOLLOW[kind].format(client=name, server=server.name)
    if may_go_back:
        advice = Fix(f"{follow}. Until then, {back}", (command,), risk)
    else:
        advice = Fix(
            f"{follow}. Go back to the image before only with a backup from before the change",
            risk=f"the newer version may have changed the data of {server.name} so that the older one cannot read it",
        )
    sentence = f"{server.label} was changed {ago} ago ({change.what}), and since then {WHAT[kind].format(client=name)}"
    labels = [server.label, *(p.label for p in server.pods), *problem.labels]
    return assessment.finding(
        ID,
        TITLE,
        f"{sentence}: {problem.message.text[:300]}",
        objects=[*labels, *([name] if client is not None else [])],
        since=change.since,
        advice=advice,
        caused_by=None if is_server else ObjectRef.of(server.obj),
    )


def _earlier_image(server: Case) -> Step:
    """Return the command that gives a server the image that its tag had before: the other one that its nodes still have."""
    container = pod_spec(server.obj)["containers"][0]
    name = repository(container["image"])
    present = {str(s.get("imageID")) for p in server.pods for s in p.pod["status"].get("containerStatuses") or ()}
    images = (i for n in server.evidence.list("nodes") for i in (n.get("status") or {}).get("images") or ())
    stored = {str(n) for i in images for n in i.get("names") or () if str(n).startswith(f"{name}@")}
    old = [image for image in stored if not any(p.endswith(image.partition("@")[2]) for p in present)]
    if len(old) == 1:
        return patch_container(server.obj, container["name"], image=old[0])
    return get("nodes", o='jsonpath={range .items[*].status.images[*]}{.names}{"\\n"}{end}') | grep(name)


def _began_then(client: Case | None, problem: LoggedProblem, since: Instant) -> bool:
    """Whether the trouble began with the change: not before, and the client had run before with the same template."""
    first = problem.message.first_at
    if first is not None and first < since - SLACK:
        return False
    if client is None:
        return first is not None and first <= since + HOUR
    if first is not None and first > since + 2 * HOUR:
        # A log that says that all went well meanwhile tells of another cause.
        lines = log_of(client.evidence, problem.first.pod, problem.container)
        if any(w.at is not None and since + HOUR < w.at < first - HOUR for w in lines):
            return False
    present = newest(client)
    changed = instant((present.obj if present is not None else client.obj)["metadata"].get("creationTimestamp"))
    return changed is not None and changed < since
