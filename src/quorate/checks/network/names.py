"""Which DNS names of a StatefulSet are in use, and the headless Service that provides them."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from quorate.checks.resources import CRON_JOBS, DEPLOYMENTS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.kube import Obj
from quorate.kube.names import strings_in
from quorate.kube.objects import field_at, labels_of, name_of, status_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.kube.stateful_sets import ordinals, pod_name
from quorate.model.finding import Finding, by_severity
from quorate.model.fix import ObjectRef, Patch, edit
from quorate.model.workload import pod_labels
from quorate.software.configuration import SET_NAME, Text, configuration_of

CLIENTS = (SETS, DEPLOYMENTS, "daemonsets.apps", "jobs.batch", CRON_JOBS, "configmaps")
POD_OWNERS = (SETS, DEPLOYMENTS, "daemonsets.apps", "jobs.batch", "replicationcontrollers", "rollouts.argoproj.io")
VARIABLE = lazy_regex(r"\$[({]?([A-Za-z_]\w*)[)}]?")
ASSIGNMENT = lazy_regex(r"(?m)(?<!\S)(\w+)=[\"']?([a-z][-.\w]*)[\"']?$")
OWN_NAME = lazy_regex(r"hostname\s+(?:-[fd]|--fqdn|--domain)\b")
DISCOVERY = lazy_regex(
    r"(?i)dns(?:srv\w*)?\+|dns[._-]?(?:query|ping)|seed_hosts|unicast\.hosts|discovery|nslookup|getent|\bdig\s|peer-finder"
)
"""Settings and commands that expect one DNS name to resolve to all members."""


@dataclass(frozen=True, slots=True)
class NameUse:
    """A name that a configuration contains, e.g. "db-0.db". `where`: "ConfigMap db: my.cnf"."""

    name: str
    where: str

    @property
    def evidence(self) -> str:
        return f"{self.where} {'uses DNS names such as' if '.' in self.name else 'discovers its peers through'} {self.name}"


def running_sets(scope: Scope) -> Iterator[AuditedWorkload]:
    """Yield the StatefulSets that have members, and whose Services no operator creates."""
    return (w for w in scope.stateful_sets if w.replicas and not w.operator)


def member(workload: AuditedWorkload, position: int = 0) -> str:
    return pod_name(workload.name, ordinals(workload.obj).start + position)


def own_texts(workload: AuditedWorkload) -> list[Text]:
    """Return its commands, environment and files, with the values of the variables that its template or its scripts set."""
    containers = (*(workload.pod_spec.get("initContainers") or ()), *workload.pod_spec["containers"])
    values = {e["name"]: str(e["value"]) for c in containers for e in c.get("env") or () if e.get("value")}
    texts = configuration_of(workload.obj, workload.configuration).texts
    values = {m[1]: m[2] for t in texts for m in ASSIGNMENT.finditer(t.text)} | values
    return [Text(t.where, VARIABLE.sub(lambda m: values.get(m[1], m[0]), t.text)) for t in texts if t.where != SET_NAME]


def member_name_in_use(workload: AuditedWorkload, service: str) -> NameUse | None:
    """Find the name of a member under this Service, in its own configuration or in that of another workload."""
    domain = rf"\.{re.escape(service)}(?![-\w])"
    literal = re.compile(rf"(?<![-\w]){re.escape(workload.name)}-\d+{domain}")
    computed = re.compile(rf"(?:[)}}]|\$\w+|%[ds]){domain}")
    texts, first = own_texts(workload), f"{member(workload)}.{service}"
    names = {f"{member(workload, i)}.{service}" for i in range(workload.replicas)}
    for text in texts:
        if found := literal.search(text.text):
            return NameUse(found[0] if found[0] in names else first, text.where)
    is_announced = workload.replicas > 1 and service == workload.service_name
    for text in texts:
        if computed.search(text.text) or (is_announced and OWN_NAME.search(text.text)):
            return NameUse(first, text.where)
    for obj in (o for resource in CLIENTS for o in workload.scope.list(resource) if o is not workload.obj):
        strings = (s for s in strings_in([obj.get("spec"), obj.get("data")]) if f".{service}" in s)
        if name := next((m[0] for s in strings for m in literal.finditer(s) if m[0] in names), ""):
            return NameUse(name, f"{obj['kind']} {name_of(obj)}")
    return None


def discovery_in_use(workload: AuditedWorkload, service: str) -> NameUse | None:
    """Find where the members resolve the Service's own name to discover their peers."""
    name = re.escape(service)
    host = re.compile(
        rf"(?:[=+/,\[]\s*|[:\s]\s|(?:lookup|hosts|dig|short)\s)[\"']?{name}(?:\.(?:{re.escape(workload.namespace)}\b|\$|\w+\.svc)|:\d|[\"',\]]|\s*$)"
    )
    for text in own_texts(workload) if workload.replicas > 1 else ():
        for line in text.text.splitlines():
            if (asks := DISCOVERY.search(line)) and host.search(line, asks.start()):
                return NameUse(service, text.where)
    return None


def knows_members_by_name(workload: AuditedWorkload) -> bool:
    """Whether its software does so. The names may then be in its data, or in a Secret."""
    application = workload.application
    if application is None or not application.is_known or application.replicas < 2:
        return False
    service = workload.governing_service
    if (
        workload.replicas == 1
        and service is not None
        and [w for w in workload.peers if service in w.services] == [workload]
    ):
        return False  # a Service for each member: its name is the member's
    return application.software.leadership in ("elected", "shared") and not application.software.members.any_name


def pod_labels_in(scope: Scope) -> Iterator[tuple[ObjectRef, dict[str, str]]]:
    """Yield the labels of each pod template and each pod in the namespace."""
    for resource in POD_OWNERS:
        yield from ((ObjectRef.of(obj), pod_labels(obj)) for obj in scope.list(resource))
    yield from ((ObjectRef.of(p), labels_of(p)) for p in scope.list("pods"))


def selector_for(scope: Scope, workload: Obj) -> dict[str, str]:
    """Return the labels by which a Service selects its pods: those of its own selector, unless other workloads have them."""
    own = labels_of(workload) if workload["kind"] == "Pod" else pod_labels(workload)
    labels = field_at(workload, "spec", "selector", "matchLabels") or own
    others = (found for ref, found in pod_labels_in(scope) if ref.kind != "Pod" and ref != ObjectRef.of(workload))
    return dict(own if any(map(of_labels(labels).matches, others)) else labels)


def one_for_each_fix(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the worst of the findings of StatefulSets that share a Service, and so the fix."""
    kept: dict[str, Finding] = {}
    for finding in by_severity(findings):
        kept.setdefault(finding.key if finding.fix.immutable == "spec.serviceName" else finding.fix.title, finding)
    yield from kept.values()


def is_running_well(stateful_set: Obj) -> bool:
    return bool(status_of(stateful_set).get("readyReplicas", 0) >= len(ordinals(stateful_set)))


def set_immutable(scope: Scope, stateful_set: Obj, field: str, value: str) -> Patch:
    """Return the edit of an immutable field. quorate resize applies it only while all members are ready."""
    change = edit(stateful_set, {"spec": {field: value}})
    return replace(change, recreate="orphan") if scope.is_live and not is_running_well(stateful_set) else change
