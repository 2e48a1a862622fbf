"""Causes for which a DNS lookup fails."""

import re
from dataclasses import dataclass, field, replace
from itertools import chain

from quorate.checks import misconfigurations
from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import as_advice, expose
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity, most_certain
from quorate.diagnose.logs.problems import OBSERVERS, LoggedProblem, logged, logged_problems, misses_no_name
from quorate.diagnose.network.calls import (
    Call,
    calls_of,
    declared_ports,
    pods_behind,
    service_named,
    workloads_that_call,
)
from quorate.diagnose.network.complaints import complaint_about, hint_about, logs_were_read, passed_on
from quorate.diagnose.network.dns import (
    DOMAIN,
    fault_of_dns,
    fault_of_searches,
    fault_of_settings,
    has_fault,
    mounted_resolver,
    names_needed,
    names_not_reached,
    one_node_only,
    passed_on_by_callers,
    silent_upstream,
)
from quorate.diagnose.network.names import (
    NO_ANSWER,
    Clue,
    WrongName,
    clue_of,
    fitting_service,
    full_name_known,
    full_quota,
    is_slip,
    only_wrong_name,
    unserved_workload,
    wrong_name,
)
from quorate.diagnose.network.ports import dead_address
from quorate.diagnose.network.settings import ADDRESS_WORDS, Setting, pod_spec, secret_settings, settings_of, words_of
from quorate.diagnose.selection import labels_of_pods
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT, workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, labels_of, name_of, namespace_of, status_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import VALUE, describe, get, kubectl, placeholder
from quorate.model.external_owners import HELM_RELEASE, owner_of_object
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_pod_spec, restart, scale
from quorate.model.logs.messages import ASIDE, log_of, may_say
from quorate.model.pod_state import is_placeholder, state_of
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, verb
from quorate.software.configuration import image_name

REASON = "MissingClusterDNS"


@cause("The kubelet has no cluster DNS configured", "run", needs=("events", "pods"))
def cluster_dns_unset(case: Case) -> Hypothesis | None:
    """The kubelet of a node has no address of the cluster's DNS, so pods there ask the DNS of the node, which knows no Services."""
    events = [(pod, event) for pod in case.pods for event in case.events_of(pod.pod, REASON)]
    if not events:
        return None
    pod, event = events[-1]
    node = pod.node or "its node"
    assessment = Assessment().proves(event.message, f"event on {pod.label}: {REASON}", event.last)
    sentence = (
        f"the kubelet of {node} has no clusterDNS, so {pod.name} asks the DNS of the node: names of Services have no address there, "
        "others have"
    )
    advice = Fix(
        "Set clusterDNS in /var/lib/kubelet/config.yaml of the node to the address of the Service kube-dns, and clusterDomain to cluster.local "
        "(k3s, RKE2: leave --cluster-dns out). Restart the kubelet, then let the pods of that node be created again",
        (get("service", "kube-dns", n="kube-system"), get(raw=f"/api/v1/nodes/{node}/proxy/configz")),
    )
    return assessment.finding(sentence, advice, [f"Node/{node}", pod])


LABEL = ("k8s-app", "kube-dns")


@cause("Cluster DNS is not ready", "run", "mechanism", needs=("pods", "deployments", "services"))
def dns_not_ready(case: Case) -> Hypothesis | None:
    """The cluster's DNS does not run, so pods cannot resolve the names of their peers."""
    if case.namespace == "kube-system":
        return None
    servers = [p for p in case.evidence.list("pods", "kube-system") if labels_of(p).get(LABEL[0]) == LABEL[1]]
    states = [state_of(p, case.now, case.unreachable_nodes) for p in servers]
    if not states:
        return _without_pods(case)
    if any(s.stage == "ready" for s in states):
        return _unselected(case, servers)
    affected, problem = case.in_stage("unready", "crashing", "init"), logged(case, "unresolved")
    assessment = Assessment().supports(
        0.75 if affected else 0.5,
        f"0 of {len(states)} DNS pods are ready: {states[0].name} is {states[0].stage}",
        f"Pod/{states[0].name} (kube-system)",
        states[0].since,
    )
    if problem is not None:
        assessment.suggests(f"its log says: {problem.text}", problem.where)
    if not affected:
        assessment.contradicts("its own pods are ready")
    sentence = "names cannot be resolved: the DNS of the cluster is not ready" + (
        f"; this affects {names(affected)}" if affected else ""
    )
    advice = Fix(
        "Bring CoreDNS back. Old answers stay cached for up to 30 s",
        (
            get("pods", n="kube-system", l="k8s-app=kube-dns", o="wide"),
            kubectl("logs", n="kube-system", l="k8s-app=kube-dns", tail=50),
        ),
    )
    # Why a container is not ready says less than that the DNS is down.
    server = workload_of(case.evidence, servers[0]) if states[0].stage != "unready" else None
    return assessment.finding(
        sentence,
        advice,
        [p.label for p in affected] or [case.label],
        suspect=ObjectRef.of(server) if server is not None else None,
    )


def _without_pods(case: Case) -> Hypothesis | None:
    """Find the Deployment of the DNS without a pod: it is scaled to 0, or its pods are not created."""
    found = case.evidence.list(WORKLOADS["Deployment"], "kube-system")
    servers = [d for d in found if labels_of_pods(d).get(LABEL[0]) == LABEL[1]]
    if not servers or any(status_of(d).get("readyReplicas") for d in servers):
        return None
    name = name_of(servers[0])
    subject = ObjectRef("Deployment", "kube-system", name)
    if any(d["spec"].get("replicas", 1) for d in servers):
        advice = Fix("See why it has no pods", (describe(f"deployment/{name}", n="kube-system"),))
        return _of_log(case, subject, "has no ready pod", advice)
    advice = Fix("Scale it up again", (scale(subject, 2),))
    return _of_log(case, subject, "is scaled to 0", advice)


def _unselected(case: Case, servers: list[Obj]) -> Hypothesis | None:
    """Find the Service of the DNS that leads to none of its pods."""
    service = case.evidence.get("services", "kube-system", "kube-dns")
    if service is None or not service["spec"].get("selector") or pods_behind(case.evidence, service):
        return None
    change: list[Obj] = [{"op": "replace", "path": "/spec/selector", "value": dict([LABEL])}]
    advice = Fix("Let it select the pods of the DNS", (Patch(ObjectRef.of(service), change, "json"),))
    text = f"does not select {name_of(servers[0])}, nor any other pod"
    return _of_log(case, ObjectRef("Service", "kube-system", "kube-dns"), text, advice)


def _of_log(case: Case, at: ObjectRef, fault: str, advice: Fix) -> Hypothesis | None:
    """Return the fault if the log misses a name: a cluster may have another DNS in the place of this one."""
    problem = logged(case, "unresolved")
    if problem is None:
        return None
    assessment = problem.assess().proves(f"{at.label} {fault}", f"{at.label} (kube-system)")
    sentence = f"names cannot be resolved: {at.label} in kube-system, the DNS of the cluster, {fault}"
    return assessment.finding(sentence, advice, [at, *problem.pods])


SILENT = "An upstream DNS server does not respond"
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
    title: str = ""


@cause("DNS lookup failed", "run", "mechanism", needs=("pods", "services", "namespaces"))
def name_unresolved(case: Case) -> Hypothesis | None:
    """A name has no address for a pod: its DNS settings lead elsewhere than to the cluster's DNS, or there is no such name."""
    problem = logged(case, "unresolved")
    if problem is None:
        return dead_address(case) or one_node_only(case) or _of_callers(case)
    if not problem.named("host"):
        # A later line may only say what followed from it.
        named = (p for p in logged_problems(case) if p.kind == "unresolved" and p.named("host"))
        problem = next(named, problem)
    host, pod = problem.named("host") or only_wrong_name(case), problem.first
    neighbour = None if host else _neighbour(case)
    if neighbour is not None:
        host = neighbour[1]
    reason = _reason(case, host, problem)
    caller = _caller(case, host)
    assessment = problem.assess()
    if reason.weight:
        assessment.supports(
            reason.weight if neighbour is None else reason.weight / 2, reason.text, f"{pod.label} {reason.where}"
        )
    if reason.change and case.kind in WORKLOADS:
        command: Step = patch_pod_spec(case.ref, **reason.change)
    elif reason.where == "services":
        command = case.show("services")
    else:
        command = kubectl("debug", pod.name, n=case.namespace, it=True, image="busybox").running(
            "nslookup", host or placeholder("name")
        )
    what = f"{host} is not resolved" if host else "a name is not resolved"
    if neighbour is not None:
        what = f"a name is not resolved, probably {host}, as for {neighbour[0]}"
    sentence = f"{problem.state}: {what}: {reason.text}"
    advice, title = Fix(reason.summary, reason.commands or (command,)), reason.title
    if not reason.weight and problem.phrase.advice:
        advice, title = problem.advice("", *advice.steps), problem.title(title)
    objects = [*([reason.blamed.label] if reason.blamed is not None else []), *problem.labels, case.label]
    place = service_named(case.evidence, host, case.namespace) if host else None
    if place is not None and reason.where == "services" and reason.blamed is None:
        objects.append(f"Service/{place[1]}")
    return assessment.finding(sentence, advice, objects, title=title, caused_by=caller)


def _of_callers(case: Case) -> Hypothesis | None:
    """Find DNS settings that are wrong where the log does not say so: callers get its errors, or it only names whom it does not reach."""
    fault = fault_of_settings(case.evidence, pod_spec(case.obj), case.label) if case.kind in WORKLOADS else None
    if fault is None:
        return None
    problem, host = next(chain(passed_on_by_callers(case), names_not_reached(case)), (None, ""))
    host = host or next(iter(names_needed(case)), "")
    if not host:
        return None
    assessment = (
        problem.assess_complaint()
        if problem is not None
        else Assessment().missing("no log says that a name is not resolved")
    )
    assessment.proves(fault.text, f"{case.label} {fault.where}")
    pods = problem.labels if problem is not None else [p.label for p in case.unhealthy_pods]
    advice = Fix(fault.summary, (patch_pod_spec(case.ref, **fault.change),))
    sentence = f"{case.label} does not resolve {host}: {fault.text}"
    return assessment.finding(sentence, advice, [case, *pods])


def _neighbour(case: Case) -> tuple[str, str] | None:
    """Return the workload of the namespace whose log names the only host that is not resolved there, and that host."""
    found: dict[str, str] = {}
    for workload in workloads(case.evidence, case.namespace) if case.namespace else ():
        problem = logged(case.other(workload), "unresolved") if workload is not case.obj else None
        if problem is not None and (host := problem.named("host")):
            found.setdefault(host, ObjectRef.of(workload).label)
    return next(((label, host) for host, label in found.items()), None) if len(found) == 1 else None


def _caller(case: Case, host: str) -> ObjectRef | None:
    """Return the workload that passes the error on: the name is in its configuration, and not in that of this one."""
    place = service_named(case.evidence, host, case.namespace) if host else None
    callers = workloads_that_call(case.evidence, *place) if place is not None else []
    called = case.called_servers()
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


def _reason(case: Case, host: str, problem: LoggedProblem) -> Reason:  # noqa: C901 (a list of tries, in order)
    evidence, place = case.evidence, service_named(case.evidence, host, case.namespace) if host else None
    fault = fault_of_settings(evidence, problem.first.spec, case.label)
    if fault is None and place is not None and evidence.get("services", *place) is not None:
        fault = fault_of_searches(problem.first.spec, case.namespace, host)
    needs_services = case.kind == "StatefulSet" or any(c.name for c in calls_of(evidence, case.obj))
    if fault is not None and (place is not None or (not host and needs_services)):
        return Reason(fault.text, 0.8, fault.where, fault.summary, fault.change)
    mounted = (
        mounted_resolver(evidence, problem.first.spec)
        if place is not None and evidence.get("services", *place)
        else None
    )
    if mounted is not None and not (mounted[1] and mounted[1] in problem.text):
        text = f"volume {mounted[0]} is mounted over /etc/resolv.conf, in which the kubelet names the cluster's DNS"
        summary = "Take this mount out, and put what it is to add into dnsConfig"
        return Reason(text, 0.7, "spec.containers", summary, blamed=case.ref)
    if (slip := wrong_name(case, host)) is not None and (written := _written(case, host, slip)) is not None:
        return written
    if (complete := full_name_known(evidence, host)) is not None:
        return _as_reason(complete)
    if place is None and NO_ANSWER.search(problem.text):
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
        return Reason(text, 0, "", summary, commands=(case.show("pods,services", o="wide"),))
    if place is None:
        setting = next((s for s in settings_of(evidence, case.obj) if host and host in s.value), None)
        at = f" ({setting.where})" if setting is not None else ""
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
        return Reason(text, 0.5, "services", summary, commands=(case.show("services"),))
    if not evidence.was_read("services", namespace) or service is not None:
        log = "\n".join(line.text for line in log_of(evidence, problem.first.pod, problem.container))
        clue = clue_of(evidence, host, place, problem.text, log, problem.first.name)
        if clue is not None:
            return _as_reason(clue)
        if service is None and not NO_ANSWER.search(problem.text):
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
                commands=(case.show("pod", problem.first.name, o=f"jsonpath={fields}"),),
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
    setting = case.setting_with(host)
    if setting is None:
        return None
    advice, (kind, _, name) = correct_setting(case, setting, host, slip.right), setting.holder.partition("/")
    blamed = case.ref_to(kind, name)
    return Reason(slip.text, 0.7, setting.place, advice.title, blamed=blamed, commands=advice.steps)


def _as_reason(clue: Clue) -> Reason:
    return Reason(clue.text, clue.weight, "log", clue.summary, commands=clue.commands, title=clue.title)


def _correct(case: Case, host: str, place: tuple[str, str], fitting: Obj | None, right: str, reason: Reason) -> Reason:
    """Add how the name is corrected where it is written; if that is in the image, how the Service gets its name back."""
    setting = case.setting_with(host)
    if setting is not None and (right or case.evidence.was_read("services", place[0])):
        advice = correct_setting(case, setting, host, right)
        return replace(reason, summary=advice.title, commands=advice.steps)
    server = next(iter(case.servers_of(fitting)), None) if fitting is not None else None
    if setting is not None or fitting is None or server is None or namespace_of(fitting) != place[0]:
        return reason
    ports = fitting["spec"].get("ports") or [{}]
    return replace(
        reason,
        summary=f"Create a Service {place[1]} for {ObjectRef.of(server).label} beside {right}: no setting has the name, so it is probably in the image",
        commands=(expose(server, place[1], ports[0].get("port") or 80, ports[0].get("targetPort")),),
    )


def _under_another_name(case: Case, host: str, service: Obj) -> Reason | None:
    """Return why a pod of a StatefulSet has no name under a Service that selects it: serviceName is another one."""
    name, namespace = name_of(service), namespace_of(service)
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
        setting = case.setting_with(host)
        advice = correct_setting(case, setting, host, right) if setting is not None else None
        summary = advice.title if advice is not None else f"Correct {host} where it is configured: {right} is right"
        return Reason(text, 0.8, "spec.serviceName", summary, commands=advice.steps if advice is not None else ())
    server = case.other(owner)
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
    if any(host in s.value for s in case.settings):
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
        right = f"{name_of(meant)}.{namespace_of(meant)}.svc.{DOMAIN}"
        summary = f"Correct externalName: {right} exists"
        spec: Obj = {"externalName": right}
    elif service["spec"].get("ports") and (server := next(iter(case.servers_of(service)), None)) is not None:
        summary = f"Let the Service select the pods of {ObjectRef.of(server).label}, as its selector says, instead of being an alias"
        spec = {"type": "ClusterIP", "externalName": None}
    else:
        summary, spec = "Correct externalName, or let the Service select pods", {"externalName": VALUE}
    command = Patch(subject, {"spec": spec})
    return Reason(text, 0.7, "spec.externalName", summary, blamed=subject, commands=(command,))


@cause("The governing Service does not exist", "run", needs=("services",))
def headless_service_missing(case: Case) -> Hypothesis | None:
    """The governing Service of a StatefulSet does not exist, so its pods have no DNS names.

    The API server does not check it (kubernetes/kubernetes#69608): only the peers notice.
    """
    name, fix = case.spec.get("serviceName"), misconfigurations.headless_service_missing(case.scope, case.obj)
    if fix is None:
        return None
    if case.pods and all(is_placeholder(p.pod) for p in case.pods):
        return None  # Nobody calls them.
    assessment = Assessment().proves(
        f"there is no Service {name} in {case.namespace}", f"{case.label} spec.serviceName"
    )
    other_services = [name_of(s) for s in case.services]
    if other_services:
        assessment.notes(f"{', '.join(other_services)} selects its pods, but gives them no names under {name}")
    waiting = case.in_stage("unscheduled", "creating", "image", "config")
    if (waiting or case.missing_count) and not case.in_stage("crashing", "unready", "init"):
        assessment.contradicts("its pods wait for something else: they start without a name")
    elif case.desired == 1 and case.in_stage("crashing", "unready") and _misses_no_name(case):
        assessment.contradicts("it has no peers, and its log misses no name")
    alone = case.desired <= 1 and not case.unhealthy_pods and not case.missing_count
    suggestions = nearest(str(name), other_services, 1) or [n for n in other_services if n]
    sentence = (
        f"{case.label} names the Service {name}, which does not exist: "
        f"{case.name}-0.{name}.{case.namespace}.svc cannot be resolved"
    )
    meant = [
        f". If {n} was meant: serviceName is immutable, so re-create the StatefulSet without deleting its pods"
        for n in suggestions
    ]
    advice = as_advice(fix, also="".join(meant[:1]), risk="none for running pods")
    objects = [case.label, f"Service/{name}"]
    if (full := full_count(case.evidence, case.namespace, "services")) is not None:
        sentence += f", and {full.text}"
        advice, objects = full.before(advice), [full.label, *objects]
    return assessment.finding(sentence, advice, objects, severity="notice" if alone else "problem")


def _misses_no_name(case: Case) -> bool:
    """Whether its log was read, and has neither a name that is not resolved nor that of its pod under the Service."""
    own = f"{case.name}-0.{case.spec.get('serviceName')}".lower()
    is_named = any(may_say(case.evidence, p.pod, p.container, (own,)) for p in case.unhealthy_pods)
    return logs_were_read(case.evidence, case.obj) and not is_named and logged(case, "unresolved") is None


def _needs_no_names(case: Case) -> bool:
    """Whether neither its settings nor its logs, which were read, have the name of a member: then its trouble is another one."""
    if not logs_were_read(case.evidence, case.obj) or logged(case, "unresolved", "refused", "no-leader") is not None:
        return False
    domain = f".{case.spec['serviceName']}"
    lines = (line for p in case.pods for c in p.spec["containers"] for line in case.evidence.log(p.pod, c["name"]))
    return not any(domain in text for text in (*(s.value for s in case.settings), *lines))


@cause("The governing Service is not headless", "run", needs=("services",))
def service_not_headless(case: Case) -> Hypothesis | None:
    """The governing Service of a StatefulSet has a cluster IP, so the pods have no DNS names."""
    name, fix = case.spec.get("serviceName"), misconfigurations.service_not_headless(case.scope, case.obj)
    if fix is None or (service := case.service_named(str(name))) is None or not service["spec"].get("clusterIP"):
        return None
    if case.desired == 1 and logged(case, "unresolved") is None:
        return None  # A single member has no peers, and clients call the Service.
    if (owner := owner_of_object(case.obj, case.evidence)) is not None and not owner.gitops:
        return None  # Patroni and other operators write its endpoints, and name the members in their own way.
    ip = service["spec"]["clusterIP"]
    assessment = Assessment().proves(f"Service {name} has the cluster IP {ip}", f"Service/{name} spec.clusterIP")
    sentence = (
        f"Service {name} is not headless (clusterIP {ip}): {case.name}-0.{name}.{case.namespace}.svc has no "
        "address of its own"
    )

    advice = as_advice(fix)
    if not fix.actions or case.callers_of(service):
        reason = "Clients use it" if fix.actions else f"A{fix.risk[1:]}, and clients use it"
        advice = Fix(
            f"{reason}: create another Service with clusterIP: None, and "
            f"create {case.label} again with its name as serviceName, without deleting the pods",
            (case.show("service", str(name), o="yaml"),),
            f"do not delete Service {name}: its address may not come back",
        )
    # Charts do so on purpose for members without data, such as proxies and caches, which nobody calls by name. Members that
    # are all ready and miss no name do without.
    meta = case.obj["metadata"]
    from_chart = HELM_RELEASE in (meta.get("annotations") or {}) or "Helm" in (meta.get("labels") or {}).values()
    is_alike = not case.spec.get("volumeClaimTemplates") and not case.unhealthy_pods and not case.missing_count
    severity: Severity = (
        "notice" if misses_no_name(case) or _needs_no_names(case) or (from_chart and is_alike) else "problem"
    )
    return assessment.finding(sentence, advice, [f"Service/{name}", case], severity=severity)


@cause("Connection to a Service that does not exist", "run", needs=("services", "configmaps", "pods", "resourcequotas"))
def called_service_missing(case: Case) -> Hypothesis | None:
    """A workload is configured to call a Service that does not exist: it was never created, or has another name or namespace."""
    missing = [c for c in case.calls if c.name and c.service is None]
    return most_certain(*(_assess(case, c) for c in missing if case.evidence.was_read("services", c.namespace)))


def _assess(case: Case, call: Call) -> Hypothesis | None:
    """Weigh it: applications do without many servers, and a word in a setting may be no host name."""
    evidence = case.evidence
    setting, where = call.address.setting, f" in namespace {call.namespace}" if call.namespace != case.namespace else ""
    if any(call.host in (a.get("hostnames") or ()) for a in case.pod_spec.get("hostAliases") or ()):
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
    is_mistyped = fitting is not None and is_unused and is_slip(call.name, name_of(fitting))
    if complaint is not None:
        assessment.proves(complaint)
    elif not case.unhealthy_pods:
        # A workload that should be behind the Service shows that it is not an optional one.
        silent = logs_were_read(evidence, case.obj)
        text = "its log does not complain about it" if silent else "it is ready without it"
        assessment.contradicts(text)
    elif workload is None and not is_mistyped and _is_silent(case):
        assessment.contradicts("nothing shows that its pods fail because of it")
    if complaint is None and workload is None and (others := _content_without(case, call)):
        assessment.contradicts(f"{plural(others, 'other workload')} with the same address {verb(others, 'is')} ready")
    if complaint is not None and workload is None and fitting is None and _is_for_traces(case, call):
        assessment.contradicts("it only sends traces or statistics there, and is ready without it")
    objects = [case.label, f"Service/{call.name}"]
    sentence = f"{case.label} calls {call.text}, as {call.where} says, but there is no Service {call.name}{where}"
    quota = full_quota(evidence, call.namespace)
    if workload is not None:
        name = name_of(workload)
        assessment.suggests(f"no Service selects the pods of {workload['kind']}/{name}", f"{workload['kind']}/{name}")
    if workload is not None and quota is not None:
        subject = ObjectRef("ResourceQuota", call.namespace, name_of(quota))
        return assessment.finding(sentence, objects=objects, caused_by=subject)
    if fitting is not None:
        name = name_of(fitting)
        assessment.supports(
            0.7 if is_mistyped else 0.6 if is_unused and call.port is not None and not call.address.implied else 0.3,
            f"there is a Service {name} in {namespace_of(fitting)}{f' with port {call.port}' if call.port else ''}",
            f"Service/{name}",
        )
        right = name if namespace_of(fitting) == case.namespace else f"{name}.{namespace_of(fitting)}"
        return assessment.finding(
            f"{sentence}; {right} exists",
            correct_setting(case, setting, *_old_and_new(call, fitting, right)),
            [setting.holder, *objects],
        )
    if workload is not None:
        port = call.port or _only_port(workload) or 80
        advice = Fix("Create the Service", (expose(workload, call.name, port, _only_port(workload)),))
    elif setting.logged:
        advice = correct_setting(case, setting, call.host, "")
    else:
        advice = Fix(f"Create Service {call.name}, or correct {setting.where}", (get("services", n=call.namespace),))
        if (full := full_count(evidence, call.namespace, "services")) is not None:
            sentence += f", and {full.text}"
            advice, objects = full.before(advice), [full.label, *objects]
    return assessment.finding(sentence, advice, objects)


def _is_for_traces(case: Case, call: Call) -> bool:
    """Whether a ready application does without this server, as many do whose manifests name one that was never installed."""
    is_observer = any(OBSERVERS.search(image_name(c)) for c in containers_in(pod_spec(case.obj)))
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
    old, new = f".{call.name}.{call.namespace}", f".{name_of(fitting)}.{namespace_of(fitting)}"
    is_list = old in call.host and re.fullmatch(r"[\w.:,-]+", value) is not None
    return (value, value.replace(old, new)) if is_list else (call.host, f"{member}.{right}")


def _content_without(case: Case, call: Call) -> int:
    """Return how many other workloads have the same address in their settings, and serve."""
    others = (case.other(w) for w in workloads_that_call(case.evidence, call.namespace, call.name) if w is not case.obj)
    return sum(bool(o.pods) and not o.unhealthy_pods for o in others)


def _only_port(workload: Obj) -> int | None:
    numbers = {p.number for p in declared_ports(pod_spec(workload))}
    return numbers.pop() if len(numbers) == 1 else None
