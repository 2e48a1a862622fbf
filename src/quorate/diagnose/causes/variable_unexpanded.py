"""A variable, command or argument refers to a variable that is not set before it: Kubernetes then leaves the text $(NAME) as it is."""

import re

from quorate.diagnose.called_server import server_of, troubled_clients
from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    assess,
    assess_complaint,
    log_command,
    logged,
    logged_problems,
    state_of_pods,
)
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.unexpanded import Unexpanded, correction, may_refer, unexpanded
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.messages import log_of

ID = "variable-unexpanded"
TITLE = "It refers to a variable that is not set before it"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = (
    "login-refused",
    "name-unresolved",
    "setting-wrong",
    "crash-application",
    "crash-command",
    "logged-error",
    "not-ready",
    "slow-start",
    "init-stuck",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "server-unavailable",
    "server-changed",
    "credentials-outdated",
    "connection-settings-differ",
)

_OF_SHELL = lazy_regex(r"\$(?:\{([A-Za-z_]\w*)\}|([A-Z][A-Z0-9]*_[A-Z0-9_]+))")
_LOGIN = lazy_regex(r"pass|pwd|token|secret|cred|user|login|key", re.I)


def detect(case: Case) -> Hypothesis | None:
    for problem in logged_problems(case):
        for found in unexpanded(case.evidence, case.namespace, problem.spec):
            if _explains(case, problem, found):
                return _own(case, problem, found)
        if (finding := _of_a_shell(case, problem)) is not None:
            return finding
    refused = logged(case, "login-denied")
    if refused is not None:
        server = server_of(case, refused.message)
        return _at_server(Case(case.evidence, server), case, refused, at_client=True) if server is not None else None
    if any(may_refer(c) for c in pod_spec(case.obj).get("containers") or ()):
        for client, problem in troubled_clients(case, "login-denied"):
            return _at_server(case, client, problem, at_client=False)
    return None


def _of_a_shell(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Find $NAME or ${NAME} in the value of a variable, and as it is in the error: Kubernetes knows only $(NAME)."""
    for variable in problem.spec.get("env") or ():
        found = _OF_SHELL.search(str(variable.get("value") or ""))
        if found is None or found[0] not in problem.message.text:
            continue
        name, text = found[1] or found[2], f"env {variable['name']} has {found[0]}, which only a shell would replace"
        assessment = assess(case, problem).supports(
            0.85, text, f"{problem.first.label} spec.containers[{problem.container}].env"
        )
        advice = advice_with_rollback(
            case, f"Write $({name}) in {variable['name']}, and set {name} above it", log_command(case, problem)
        )
        sentence = f"{state_of_pods(problem)}: {text}: {problem.message.text}"
        title = "It refers to a variable as a shell does"
        return assessment.finding(ID, title, sentence, objects=[case.label, *problem.labels], advice=advice)
    return None


def _explains(case: Case, problem: LoggedProblem, found: Unexpanded) -> bool:
    """Whether the log shows the text, or a server refuses a login that is made of it."""
    if problem.message.kind == "login-denied" and _LOGIN.search(found.name):
        return True
    text = f"$({found.name})".lower()
    return any(text in line.text.lower() for line in log_of(case.evidence, problem.first.pod, problem.container))


def _own(case: Case, problem: LoggedProblem, found: Unexpanded) -> Hypothesis | None:
    where = f"{problem.first.label} spec.containers[{problem.container}].{found.field}"
    assessment = assess(case, problem).supports(0.9, found.sentence, where)
    sentence = f"{state_of_pods(problem)}: {found.sentence}: {problem.message.text}"
    objects = [case.label, *problem.labels]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_advice(case, found))


def _at_server(server: Case, client: Case, problem: LoggedProblem, *, at_client: bool) -> Hypothesis | None:
    """Say that the text has become the password of a server, which refuses clients that know the real one."""
    containers = pod_spec(server.obj).get("containers") or ()
    texts = (u for c in containers for u in unexpanded(server.evidence, server.namespace, c))
    found = next((u for u in texts if _LOGIN.search(u.name)), None)
    if found is None:
        return None
    where = f"{server.label} spec.template.spec.containers[{found.container}].{found.field}"
    assessment = assess_complaint(problem).supports(0.9, found.sentence, where)
    sentence = f"{server.label} refuses the login of {client.label}: {found.sentence}: {problem.message.text[:300]}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[server.label, *(p.label for p in server.pods), client.label, *problem.labels],
        advice=_advice(server, found),
        caused_by=ObjectRef.of(server.obj) if at_client else None,
    )


def _advice(case: Case, found: Unexpanded) -> Fix:
    holder = found.variable or f"the {found.field} of container {found.container}"
    if found.later:
        summary = f"Set {found.name} above {found.variable} in env of container {found.container}"
    elif found.meant:
        summary = f"Write $({found.meant}) in {holder}"
    else:
        summary = f"Set {found.name} in env of container {found.container}, above what refers to it, or correct its name in {holder}"
    show = get(case.resource, n=case.namespace, o="jsonpath={.spec.template.spec.containers}")
    return advice_with_rollback(case, summary, correction(case, found) or show)
