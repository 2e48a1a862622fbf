"""A name has no address for a pod: its DNS settings lead elsewhere than to the cluster's DNS, or there is no such name."""

from dataclasses import dataclass, field, replace
from itertools import chain

from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import ADDRESS_WORDS, words_of
from quorate.diagnose.connections.calls import calls_of, service_named, workloads_that_call
from quorate.diagnose.connections.cluster_dns import DOMAIN, fault_of_dns, silent_upstream
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.dns_settings import (
    fault_of_searches,
    fault_of_settings,
    has_fault,
    mounted_resolver,
    names_needed,
    names_not_reached,
    passed_on_by_callers,
)
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.connections.missing import fitting_service
from quorate.diagnose.connections.name_clues import NO_ANSWER, Clue, clue_of, full_name_known
from quorate.diagnose.connections.settings import Setting, pod_spec, secret_settings, settings_of
from quorate.diagnose.connections.wrong_names import WrongName, only_wrong_name, wrong_name
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    assess_complaint,
    logged,
    logged_problems,
    state_of_pods,
    title_of,
)
from quorate.diagnose.pod_network import one_node_only
from quorate.diagnose.service_addresses import dead_address
from quorate.diagnose.steps import expose
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, workload_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.model.command import VALUE, get, kubectl, placeholder
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_pod_spec, restart
from quorate.model.logs.messages import log_of
from quorate.model.unseen import is_from_text

ID = "name-unresolved"
TITLE = "A name that it asks for has no address"
NEEDS = ("pods", "services", "namespaces")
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

SILENT = "A server to which the cluster's DNS forwards does not answer"
MEMBER = lazy_regex(r"([a-z0-9][a-z0-9-]*-\d{1,3})\.([a-z][a-z0-9-]*)(?:\.[a-z0-9-]+\.svc(?:\..+)?)?")
"""A pod of a StatefulSet behind its headless Service."""


@dataclass(frozen=True, slots=True)
class Reason:
    """Why a name is not resolved, and what corrects it: fields of the pod template, or another object (kind, namespace, name)."""

    text: str
    weight: float
    where: str
    summary: str
    change: Obj = field(default_factory=dict)
    blamed: ObjectRef | None = None
    commands: tuple[Step, ...] = ()
    title: str = TITLE


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "unresolved")
    if problem is None:
        return dead_address(case, ID) or one_node_only(case, ID) or _of_callers(case)
    if not problem.named("host"):
        # A later line may only say what followed from it.
        named = (p for p in logged_problems(case) if p.message.kind == "unresolved" and p.named("host"))
        problem = next(named, problem)
    host, pod = problem.named("host") or only_wrong_name(case), problem.first
    neighbour = None if host else _neighbour(case)
    if neighbour is not None:
        host = neighbour[1]
    reason = _reason(case, host, problem)
    caller = _caller(case, host)
    assessment = assess(case, problem)
    if reason.weight:
        assessment.supports(
            reason.weight if neighbour is None else reason.weight / 2, reason.text, f"{pod.label} {reason.where}"
        )
    if reason.change and case.kind in WORKLOADS:
        command: Step = patch_pod_spec(case.ref, **reason.change)
    elif reason.where == "services":
        command = get("services", n=case.namespace)
    else:
        command = kubectl("debug", pod.name, n=case.namespace, it=True, image="busybox").running(
            "nslookup", host or placeholder("name")
        )
    what = f"{host} is not resolved" if host else "a name is not resolved"
    if neighbour is not None:
        what = f"a name is not resolved, probably {host}, as for {neighbour[0]}"
    sentence = f"{state_of_pods(problem)}: {what}: {reason.text}"
    advice, title = Fix(reason.summary, reason.commands or (command,)), reason.title
    if not reason.weight and problem.message.phrase.advice:
        advice, title = advice_of(problem, "", *advice.steps), title_of(problem, title)
    objects = [*([reason.blamed.label] if reason.blamed is not None else []), *problem.labels, case.label]
    place = service_named(case.evidence, host, case.namespace) if host else None
    if place is not None and reason.where == "services" and reason.blamed is None:
        objects.append(f"Service/{place[1]}")
    return assessment.finding(ID, title, sentence, objects=objects, advice=advice, caused_by=caller)


def _of_callers(case: Case) -> Hypothesis | None:
    """Find DNS settings that are wrong where the log does not say so: callers get its errors, or it only names whom it does not reach."""
    fault = fault_of_settings(case.evidence, pod_spec(case.obj), case.label) if case.kind in WORKLOADS else None
    problem, host = (
        next(chain(passed_on_by_callers(case), names_not_reached(case)), (None, ""))
        if fault is not None
        else (None, "")
    )
    host = host or (next(iter(names_needed(case)), "") if fault is not None else "")
    if fault is None or not host:
        return None
    assessment = (
        assess_complaint(problem)
        if problem is not None
        else Assessment().missing("no log says that a name is not resolved")
    )
    assessment.supports(0.8, fault.text, f"{case.label} {fault.where}")
    pods = problem.labels if problem is not None else [p.label for p in case.unhealthy_pods]
    advice = Fix(fault.summary, (patch_pod_spec(case.ref, **fault.change),))
    sentence = f"{case.label} does not resolve {host}: {fault.text}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, *pods], advice=advice)


def _neighbour(case: Case) -> tuple[str, str] | None:
    """Return the workload of the namespace whose log names the only host that is not resolved there, and that host."""
    found: dict[str, str] = {}
    for workload in workloads(case.evidence, case.namespace) if case.namespace else ():
        problem = logged(Case(case.evidence, workload), "unresolved") if workload is not case.obj else None
        if problem is not None and (host := problem.named("host")):
            found.setdefault(host, ObjectRef.of(workload).label)
    return next(((label, host) for host, label in found.items()), None) if len(found) == 1 else None


def _caller(case: Case, host: str) -> ObjectRef | None:
    """Return the workload that passes the error on: the name is in its configuration, and not in that of this one."""
    place = service_named(case.evidence, host, case.namespace) if host else None
    callers = workloads_that_call(case.evidence, *place) if place is not None else []
    called = [s for c in calls_of(case.evidence, case.obj) if c.service for s in servers_of(case.evidence, c.service)]
    # Its own DNS settings are right, those of a workload that it calls are not.
    if not has_fault(case.evidence, case.obj):
        misled = next((c for c in callers if c in called and has_fault(case.evidence, c)), None)
        if misled is not None:
            return ObjectRef.of(misled)
    if not callers or case.obj in callers or case.evidence.get("services", *place) is not None:  # type: ignore[misc]
        return None
    # Of several the one that this workload calls.
    caller = next((c for c in callers if c in called), callers[0])
    return ObjectRef.of(caller)


def _reason(case: Case, host: str, problem: LoggedProblem) -> Reason:
    evidence, place = case.evidence, service_named(case.evidence, host, case.namespace) if host else None
    fault = fault_of_settings(evidence, problem.first.pod["spec"], case.label)
    if fault is None and place is not None and evidence.get("services", *place) is not None:
        fault = fault_of_searches(problem.first.pod["spec"], case.namespace, host)
    needs_services = case.kind == "StatefulSet" or any(c.name for c in calls_of(evidence, case.obj))
    if fault is not None and (place is not None or (not host and needs_services)):
        return Reason(fault.text, 0.8, fault.where, fault.summary, fault.change)
    mounted = (
        mounted_resolver(evidence, problem.first.pod["spec"])
        if place is not None and evidence.get("services", *place)
        else None
    )
    if mounted is not None and not (mounted[1] and mounted[1] in problem.message.text):
        text = f"volume {mounted[0]} is mounted over /etc/resolv.conf, in which the kubelet names the cluster's DNS"
        summary = "Take this mount out, and put what it is to add into dnsConfig"
        return Reason(text, 0.7, "spec.containers", summary, blamed=ObjectRef.of(case.obj))
    if (slip := wrong_name(case, host)) is not None and (written := _written(case, host, slip)) is not None:
        return written
    if (complete := full_name_known(evidence, host)) is not None:
        return _as_reason(complete)
    if place is None and NO_ANSWER.search(problem.message.text):
        if (silent := silent_upstream(evidence)) is not None:
            return Reason(
                silent.text,
                0.85,
                "log of the cluster's DNS",
                silent.remedy,
                blamed=silent.holder,
                title=SILENT,
                commands=(silent.command,),
            )
        text = "the DNS did not answer, which says nothing about the name"
        return Reason(
            text, 0, "", "See in the log of the cluster's DNS whether the servers to which it forwards answer"
        )
    if place is None and (member := MEMBER.fullmatch(host)) is not None:
        text = f"pod {member[1]} has no name in the DNS yet: behind a headless Service it gets one when it runs, and mostly only when it is ready"
        summary = (
            f"See whether pod {member[1]} runs, and whether Service {member[2]} exists. If it had only not started yet, what failed succeeds when "
            "it is run again, as a Job does by itself"
        )
        return Reason(text, 0, "", summary, commands=(get("pods,services", n=case.namespace, o="wide"),))
    if place is None:
        setting = next((s for s in settings_of(evidence, case.obj) if host and host in s.value), None)
        at = f" ({setting.place} of {setting.holder})" if setting is not None else ""
        text = (
            f"no DNS server has an address for this name outside of the cluster{at}"
            if host
            else "the log does not say which"
        )
        return Reason(text, 0, "", f"Check the name where it is configured{at}, and ask the DNS for it from a pod")
    namespace, name = place
    service = evidence.get("services", namespace, name)
    if service is not None and service["spec"].get("type") == "ExternalName":
        return _alias(case, service)
    if service is not None and (wrong_dns := fault_of_dns(evidence, f"{name}.{namespace}.svc.{DOMAIN}")) is not None:
        text = f"{wrong_dns.text} ({wrong_dns.holder.label} in {wrong_dns.holder.namespace})"
        return Reason(text, 0.8, "Corefile", wrong_dns.remedy, blamed=wrong_dns.holder, commands=(wrong_dns.command,))
    if service is not None and (wrong := _under_another_name(case, host, service)) is not None:
        return wrong
    # A text without a namespace is not of "default" for sure.
    is_elsewhere = case.namespace not in ("", "default", namespace)
    if not evidence.was_read("services", namespace) and service is None and is_elsewhere:
        text = f"it is a name of namespace {namespace}, and its pods run in {case.namespace}"
        right = host.replace(f".{namespace}.svc", f".{case.namespace}.svc")
        summary = f"If that server is in {case.namespace} as well, correct the name where it is configured: {right}. Else see whether it exists in {namespace}"
        return Reason(text, 0.5, "services", summary, commands=(get("services", n=case.namespace),))
    if not evidence.was_read("services", namespace) or service is not None:
        log = "\n".join(line.text for line in log_of(evidence, problem.first.pod, problem.container))
        clue = clue_of(evidence, host, place, problem.message.text, log, problem.first.name)
        if clue is not None:
            return _as_reason(clue)
        if service is None and not NO_ANSWER.search(problem.message.text):
            return Reason(
                f"the DNS knows no such name, so there is probably no Service {name} in its namespace",
                0,
                "",
                f"See how the Service is called that is meant, and in which namespace it is: many charts put the name of the release before {name}. "
                "Then correct the address where it is configured, from another namespace as NAME.NAMESPACE",
                commands=(get("services", A=True),),
            )
        if service is not None and is_from_text(problem.first.pod):
            fields = "{.spec.dnsPolicy} {.spec.hostNetwork} {.spec.dnsConfig}"
            return Reason(
                "the Service exists, so the pod does not ask the cluster's DNS, or that fails",
                0,
                "",
                "Look at what kubectl describe omits: only dnsPolicy ClusterFirst, or ClusterFirstWithHostNet with hostNetwork, knows Services. "
                "If that is so, see the log of CoreDNS",
                commands=(get("pod", problem.first.name, n=case.namespace, o=f"jsonpath={fields}"),),
            )
        return Reason(
            "the cluster's DNS should know it", 0, "", "Ask the DNS for it from a pod, and see the log of CoreDNS"
        )
    where = f" in namespace {namespace}" if namespace != case.namespace else ""
    if evidence.was_read("namespaces") and evidence.get("namespaces", "", namespace) is None:
        where = f", as there is no namespace {namespace}"
    fitting = fitting_service(evidence, namespace, name, None)
    right = ""
    if fitting is not None:
        meta = fitting["metadata"]
        right = meta["name"] if meta["namespace"] == case.namespace else f"{meta['name']}.{meta['namespace']}"
    text = f"there is no Service {name}{where}{f'; {right} exists' if right else ''}"
    summary = "Correct the name where it is configured, or create the Service"
    secret = _secret_with(case, host)
    if secret is None:
        return _correct(case, host, place, fitting, right, Reason(text, 0.7, "services", summary))
    holder, key = secret.holder.replace("/", " "), f", key {secret.place}" if secret.place else ""
    given = f" ({secret.key})" if secret.key else ""
    blamed = ObjectRef("Secret", case.namespace, secret.holder.partition("/")[2])
    text += f". The name is probably written in {holder}{key}{given}, as nothing else that was read has it"
    summary = f"Correct {host} in {holder}{key}{f': {right} is right' if right else ''}, then restart {case.label}"
    commands: tuple[Step, ...] = ()
    if secret.place:
        commands = (Patch(blamed, {"stringData": {secret.place: VALUE}}, "strategic"),)
        if case.kind in ROLLED_OUT:
            commands += (restart(case.ref),)
    return Reason(text, 0.7, "services", summary, blamed=blamed, commands=commands)


def _written(case: Case, host: str, slip: WrongName) -> Reason | None:
    """Return the reason with the correction of the setting that has the name; None if none has it."""
    setting = next((s for s in settings_of(case.evidence, case.obj) if host in s.value), None)
    if setting is None:
        return None
    advice, (kind, _, name) = correct_setting(case, setting, host, slip.right), setting.holder.partition("/")
    blamed = ObjectRef(kind, case.namespace, name)
    return Reason(slip.text, 0.7, setting.place, advice.title, blamed=blamed, commands=advice.steps)


def _as_reason(clue: Clue) -> Reason:
    return Reason(clue.text, clue.weight, "log", clue.summary, commands=clue.commands, title=clue.title)


def _correct(case: Case, host: str, place: tuple[str, str], fitting: Obj | None, right: str, reason: Reason) -> Reason:
    """Add how the name is corrected where it is written; if that is in the image, how the Service gets its name back."""
    setting = next((s for s in settings_of(case.evidence, case.obj) if host in s.value), None)
    if setting is not None and (right or case.evidence.was_read("services", place[0])):
        advice = correct_setting(case, setting, host, right)
        return replace(reason, summary=advice.title, commands=advice.steps)
    server = next(iter(servers_of(case.evidence, fitting)), None) if fitting is not None else None
    if setting is not None or fitting is None or server is None or fitting["metadata"]["namespace"] != place[0]:
        return reason
    ports = fitting["spec"].get("ports") or [{}]
    return replace(
        reason,
        summary=f"Create a Service {place[1]} for {ObjectRef.of(server).label} beside {right}: no setting has the name, so it is probably in the image",
        commands=(expose(server, place[1], ports[0].get("port") or 80, ports[0].get("targetPort")),),
    )


def _under_another_name(case: Case, host: str, service: Obj) -> Reason | None:
    """Return why a pod of a StatefulSet has no name under a Service that selects it: serviceName is another one."""
    name, namespace = service["metadata"]["name"], service["metadata"]["namespace"]
    pod = case.evidence.get("pods", namespace, host.split(".")[0]) if "." in host else None
    owner = workload_of(case.evidence, pod) if pod is not None else None
    if (
        pod is None
        or owner is None
        or owner["kind"] != "StatefulSet"
        or owner["spec"].get("serviceName") in (None, "", name)
    ):
        return None
    governing, subject = str(owner["spec"].get("serviceName") or ""), ObjectRef.of(owner)
    text = f"{subject.label} has serviceName {governing}, so its pods have no names under {name}"
    if case.evidence.get("services", namespace, governing) is not None:
        right = ".".join([host.split(".")[0], governing, *host.split(".")[2:]])
        setting = next((s for s in settings_of(case.evidence, case.obj) if host in s.value), None)
        advice = correct_setting(case, setting, host, right) if setting is not None else None
        summary = advice.title if advice is not None else f"Correct {host} where it is configured: {right} is right"
        return Reason(text, 0.8, "spec.serviceName", summary, commands=advice.steps if advice is not None else ())
    server = Case(case.evidence, owner)
    return Reason(
        text,
        0.8,
        "spec.serviceName",
        f"Create {subject.label} again with serviceName {name}, which cannot be changed, without deleting its pods. Then restart them, one after the "
        "other: each gets its name when it starts",
        blamed=subject,
        commands=(Patch(server.ref, {"spec": {"serviceName": name}}, recreate="orphan"), restart(server.ref)),
    )


def _secret_with(case: Case, host: str) -> Setting | None:
    """Return the Secret from which the application has a name that no other setting contains; None if there is none."""
    if any(host in s.value for s in settings_of(case.evidence, case.obj)):
        return None
    found = [*secret_settings(case.obj)]
    with_address = [s for s in found if ADDRESS_WORDS & {*words_of(s.key), *words_of(s.place)}]
    return next(iter(with_address or [s for s in found if not s.key]), None)


def _alias(case: Case, service: Obj) -> Reason:
    """Return why an ExternalName Service, which is only an alias of another name, is not resolved."""
    target, meta = str(service["spec"].get("externalName")), service["metadata"]
    place = service_named(case.evidence, target, meta["namespace"])
    text = f"Service {meta['name']} is an alias of {target}"
    if place is not None and case.evidence.was_read("services", place[0]) and not case.evidence.get("services", *place):
        text += ", a Service that does not exist"
    subject = ObjectRef.of(service)
    meant = fitting_service(case.evidence, place[0], place[1], None) if place is not None else None
    if meant is not None and meant is not service:
        right = f"{meant['metadata']['name']}.{meant['metadata']['namespace']}.svc.{DOMAIN}"
        summary = f"Correct externalName: {right} exists"
        spec: Obj = {"externalName": right}
    elif service["spec"].get("ports") and (server := next(iter(servers_of(case.evidence, service)), None)) is not None:
        summary = f"Let the Service select the pods of {ObjectRef.of(server).label}, as its selector says, instead of being an alias"
        spec = {"type": "ClusterIP", "externalName": None}
    else:
        summary, spec = "Correct externalName, or let the Service select pods", {"externalName": VALUE}
    command = Patch(subject, {"spec": spec})
    return Reason(text, 0.7, "spec.externalName", summary, blamed=subject, commands=(command,))
