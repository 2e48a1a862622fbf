"""A server lets the user of an application in, but has not granted it the right to do what it wants."""

import re

from quorate.diagnose.called_server import label_of, server_of, troubled_clients
from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, explained, logged
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import kubectl, logs, placeholder
from quorate.model.fix import Fix, ObjectRef
from quorate.software.log_phrases import GENERAL
from quorate.software.servers import by_name

ID = "privilege-missing"
TITLE = "A server has not granted its user a right"
NEEDS = ("pods", "services", "configmaps")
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
)

USER = lazy_regex(r"://([^:/@\s]+)(?::[^@\s]*)?@")


def detect(case: Case) -> Hypothesis | None:
    """Detect it at the server, where the remedy begins; at its client only if the server is not among what was read."""
    for client, complaint in troubled_clients(case, "no-privilege"):
        return _assess(client, complaint, case.obj, None)
    problem = logged(case, "no-privilege")
    if problem is None:
        return None
    if (finding := explained(case, problem, ID, TITLE)) is not None:
        return finding
    server = server_of(case, problem.message)
    return _assess(case, problem, server, None if server is None else ObjectRef.of(server))


def _assess(client: Case, problem: LoggedProblem, server: Obj | None, suspect: ObjectRef | None) -> Hypothesis | None:
    software, what = problem.message.phrase.software, problem.named("name")
    user = problem.named("user") or _user(client)
    who = label_of(server) if server is not None else "the server" if software == GENERAL else software
    assessment = assess(client, problem)
    if server is not None:
        assessment.supports(0.3, f"{client.label} calls {who}, which lets it in", who)
    right = f"the rights of user {user}" if user else "the rights of its user"
    sentence = f"{who} lets {client.label} in, but {right}{f' on {what}' if what else ''} do not suffice: {problem.message.text}"
    entry = by_name().get(software.lower())
    show, grant = (entry.clients.show_grants, entry.clients.grant) if entry is not None else ("", "")
    command = logs(problem.first.name, client.namespace, problem.container)
    pods = pods_of(client.evidence, server) if server is not None else []
    if pods and show and (user or "{user}" not in show):
        namespace, pod = pods[0]["metadata"]["namespace"], pods[0]["metadata"]["name"]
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
    objects = [*([who] if server is not None else []), client.label, *problem.labels]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=suspect)


def _user(client: Case) -> str:
    """Return the user with which the application logs in, as far as its settings tell."""
    for setting in settings_of(client.evidence, client.obj):
        if words_of(setting.key)[-1:] in (("user",), ("username",)) and re.fullmatch(r"[\w.-]+", setting.value):
            return setting.value
        if (match := USER.search(setting.value)) and "$" not in match[1]:
            return match[1]
    return ""
