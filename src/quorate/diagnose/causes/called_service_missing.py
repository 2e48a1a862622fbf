"""A workload is configured to call a Service that does not exist: it was never created, or has another name or namespace."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import Call, calls_of, workloads_that_call
from quorate.diagnose.connections.complaints import complaint_about, logs_were_read, passed_on
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.hints import hint_about
from quorate.diagnose.connections.listening import declared_ports
from quorate.diagnose.connections.missing import fitting_service, full_quota, is_slip, unserved_workload
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.full_quotas import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.side_issues import OBSERVERS
from quorate.diagnose.steps import expose
from quorate.kube import Obj
from quorate.model.command import get
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.messages import ASIDE
from quorate.model.wording import plural
from quorate.software.configuration import image_name

ID = "called-service-missing"
TITLE = "It calls a Service that does not exist"
NEEDS = ("services", "configmaps", "pods", "resourcequotas")
EXPLAINS = (
    "crash-application",
    "crash-command",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "progress-deadline",
    "dns-not-ready",
    "logged-error",
    "name-unresolved",
)


def detect(case: Case) -> Hypothesis | None:
    missing = [c for c in calls_of(case.evidence, case.obj) if c.name and c.service is None]
    found = (_assess(case, c) for c in missing if case.evidence.was_read("services", c.namespace))
    return max((f for f in found if f is not None), key=lambda f: f.confidence, default=None)


def _assess(case: Case, call: Call) -> Hypothesis | None:
    """Weigh it: applications do without many servers, and a word in a setting may be no host name."""
    evidence = case.evidence
    setting, where = call.address.setting, f" in namespace {call.namespace}" if call.namespace != case.namespace else ""
    if any(call.host in (a.get("hostnames") or ()) for a in (case.template.get("spec") or {}).get("hostAliases") or ()):
        return None
    assessment = Assessment().supports(
        0.45 if call.address.sure else 0.2,
        f"{call.where} says {call.text}, and there is no Service {call.name}{where}",
        setting.holder,
    )
    complaint = (
        complaint_about(evidence, case.obj, call)
        or passed_on(evidence, case.obj, case.services, call)
        or hint_about(evidence, case.obj, call)
    )
    workload = unserved_workload(evidence, call)
    fitting = fitting_service(evidence, call.namespace, call.name, call.port) if workload is None else None
    # A Service with this port that the workload calls nowhere is probably the one that is meant.
    is_unused = fitting is not None and not any(c.service is fitting for c in calls_of(evidence, case.obj))
    is_mistyped = fitting is not None and is_unused and is_slip(call.name, fitting["metadata"]["name"])
    if complaint is not None:
        assessment.supports(0.85, complaint.text, complaint.where, complaint.message.since)
    elif not case.unhealthy_pods:
        # A workload that should be behind the Service shows that it is not an optional one.
        silent = logs_were_read(evidence, case.obj)
        text = "its log does not complain about it" if silent else "it is ready without it"
        assessment.contradicts(0.2 if workload is not None or is_mistyped else 0.5 if silent else 0.3, text)
    elif workload is None and not is_mistyped and _is_silent(case):
        assessment.contradicts(0.3, "nothing shows that its pods fail because of it")
    if complaint is None and workload is None and (others := _content_without(case, call)):
        assessment.contradicts(
            0.5, f"{plural(others, 'other workload')} with the same address {'is' if others == 1 else 'are'} ready"
        )
    if complaint is not None and workload is None and fitting is None and _is_for_traces(case, call):
        assessment.contradicts(0.5, "it only sends traces or statistics there, and is ready without it")
    objects = [case.label, f"Service/{call.name}"]
    sentence = f"{case.label} calls {call.text}, as {call.where} says, but there is no Service {call.name}{where}"
    quota = full_quota(evidence, call.namespace)
    if workload is not None:
        name = workload["metadata"]["name"]
        assessment.supports(
            0.5, f"no Service selects the pods of {workload['kind']}/{name}", f"{workload['kind']}/{name}"
        )
    if workload is not None and quota is not None:
        subject = ObjectRef("ResourceQuota", call.namespace, quota["metadata"]["name"])
        return assessment.finding(ID, TITLE, sentence, objects=objects, caused_by=subject)
    if fitting is not None:
        name = fitting["metadata"]["name"]
        assessment.supports(
            0.7 if is_mistyped else 0.6 if is_unused and call.port is not None and not call.address.implied else 0.3,
            f"there is a Service {name} in {fitting['metadata']['namespace']}{f' with port {call.port}' if call.port else ''}",
            f"Service/{name}",
        )
        right = (
            name if fitting["metadata"]["namespace"] == case.namespace else f"{name}.{fitting['metadata']['namespace']}"
        )
        return assessment.finding(
            ID,
            TITLE,
            f"{sentence}; {right} exists",
            objects=[setting.holder, *objects],
            advice=correct_setting(case, setting, *_old_and_new(call, fitting, right)),
        )
    if workload is not None:
        port = call.port or _only_port(workload) or 80
        advice = Fix("Create the Service", (expose(workload, call.name, port, _only_port(workload)),))
    elif setting.logged:
        advice = correct_setting(case, setting, call.host, "")
    else:
        advice = Fix(
            f"Create Service {call.name}, or correct {setting.place} of {setting.holder}",
            (get("services", n=call.namespace),),
        )
        if (full := full_count(evidence, call.namespace, "services")) is not None:
            sentence += f", and {full.text}"
            advice, objects = full.before(advice), [full.label, *objects]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _is_for_traces(case: Case, call: Call) -> bool:
    """Whether a ready application does without this server, as many do whose manifests name one that was never installed."""
    is_observer = any(OBSERVERS.search(image_name(c)) for c in pod_spec(case.obj).get("containers") or ())
    return not case.unhealthy_pods and not is_observer and ASIDE.search(call.text) is not None


def _is_silent(case: Case) -> bool:
    """Whether it would be seen if its pods missed a server: they have a log, or end without an error."""
    ends_well = all(p.exit is not None and p.exit.code == 0 for p in case.unhealthy_pods)
    return ends_well or logs_were_read(case.evidence, case.obj)


def _old_and_new(call: Call, fitting: Obj, right: str) -> tuple[str, str]:
    """Return what to replace by what. The names of members keep their first word, and a list has several of them."""
    member, value = call.host.partition(".")[0], call.address.setting.value
    if member == call.name:
        return call.host, right
    old, new = f".{call.name}.{call.namespace}", f".{fitting['metadata']['name']}.{fitting['metadata']['namespace']}"
    is_list = old in call.host and re.fullmatch(r"[\w.:,-]+", value) is not None
    return (value, value.replace(old, new)) if is_list else (call.host, f"{member}.{right}")


def _content_without(case: Case, call: Call) -> int:
    """Return how many other workloads have the same address in their settings, and serve."""
    others = (
        Case(case.evidence, w)
        for w in workloads_that_call(case.evidence, call.namespace, call.name)
        if w is not case.obj
    )
    return sum(bool(o.pods) and not o.unhealthy_pods for o in others)


def _only_port(workload: dict[str, object]) -> int | None:
    numbers = {p.number for p in declared_ports(pod_spec(workload))}
    return numbers.pop() if len(numbers) == 1 else None
