"""The Kubernetes API refuses what an application wants to do: no role allows it to the service account of its pods."""

from quorate.diagnose.case import Case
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
from quorate.diagnose.rbac import FORBIDDEN, GRANT, AccessFault, RefusedAccess, access_fault, grant_advice
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get, grep
from quorate.model.fix import Fix, ObjectRef, Patch

ID = "api-access-refused"
TITLE = "Its service account may not do what it needs to"
NEEDS = ("pods", "rolebindings.rbac.authorization.k8s.io", "roles.rbac.authorization.k8s.io")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)

FORBIDDEN_BEFORE = lazy_regex(
    r'cannot (\w+) ([\w/-]+)\.?([\w.-]*) (?:at the cluster scope|in the namespace "([\w-]+)")'
)
"""The words up to Kubernetes 1.11."""

_NO_ROLE = lazy_regex(r'RBAC: \[?(cluster)?role\.rbac\.authorization\.k8s\.io "([^"]+)" not found')
"""The API server found a binding for the account, and not the role that it gives."""


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "forbidden")
    if problem is None:
        return None
    account = problem.named("user").split(":")
    refused = FORBIDDEN.search(problem.message.text) or FORBIDDEN_BEFORE.search(problem.message.text)
    if absent := _NO_ROLE.search(problem.message.text):
        return _without_role(case, problem, "ClusterRole" if absent[1] else "Role", absent[2])
    advice = Fix(GRANT)
    what = problem.message.text
    if refused is not None and len(account) == 4:
        verb, resource, group, namespace = refused.groups()
        what = f"service account {account[3]} may not {verb} {resource}{f' in {namespace}' if namespace else ' in the whole cluster'}"
        wanted = RefusedAccess(account[3], account[2], verb, resource, group, namespace or "")
        advice = grant_advice(wanted)
        fault = access_fault(case.evidence, wanted)
        if fault is not None:
            return _correct(case, problem, fault, what)
    objects = [*problem.labels, case.label, *([f"ServiceAccount/{account[3]}"] if len(account) == 4 else [])]
    sentence = sentence_of(problem, f"{state_of_pods(problem)}: {what}")
    if problem.message.phrase.advice:
        advice = advice_of(problem, "", log_command(case, problem))
    return assess(case, problem).finding(ID, title_of(problem, TITLE), sentence, objects=objects, advice=advice)


def _without_role(case: Case, problem: LoggedProblem, kind: str, role: str) -> Hypothesis | None:
    """Blame the role that is missing: further roles for single kinds of objects would only hide that."""
    assessment = assess(case, problem).supports(
        0.6, f"a binding gives it {kind} {role}, which does not exist", f"{kind}/{role}"
    )
    summary = (
        f"Create {kind} {role} again, with the rules that the chart or the manifests of the application have for it "
        "(in charts mostly rbac.create: true). Its binding is there, and holds at once"
    )
    command = get("clusterrolebindings,rolebindings", A=True, o="wide") | grep(role)
    sentence = f"{state_of_pods(problem)}: its service account is bound to {kind} {role}, which does not exist, so it may do nothing: {problem.message.text}"
    return assessment.finding(
        ID,
        f"{kind} {role} does not exist",
        sentence,
        objects=[f"{kind}/{role}", *problem.labels, case.label],
        advice=Fix(summary, (command,), "grant no more than it needs: not cluster-admin"),
    )


def _correct(case: Case, problem: LoggedProblem, fault: AccessFault, what: str) -> Hypothesis | None:
    """Blame the binding or role that was meant to allow it: a second one beside it would hide the mistake."""
    meta, kind = fault.obj["metadata"], fault.obj["kind"]
    path, value = fault.patch
    body = [{"op": "add" if path.endswith("/-") else "replace", "path": path, "value": value}]
    label = f"{kind}/{meta['name']}"
    assessment = assess(case, problem).supports(0.8, fault.text, label)
    command = Patch(ObjectRef.of(fault.obj), body, "json")
    advice = Fix(fault.summary, (command,), "others may use the same role: grant no more than is needed")
    objects = [label, *problem.labels, case.label]
    sentence = f"{state_of_pods(problem)}: {what}: {fault.text}"
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
