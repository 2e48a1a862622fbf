"""An admission webhook cannot be called, and nothing is created without its answer."""

import re
from dataclasses import replace

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.connections.listening import declared_ports, ready_behind, servers_of
from quorate.diagnose.connections.policies import closed_from_outside
from quorate.diagnose.connections.ports import ports_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import command, get, grep, placeholder
from quorate.model.events import WEBHOOK_FAILED
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, Step

ID = "webhook-unreachable"
TITLE = "An admission webhook cannot be called"
NEEDS = ("events", "validatingwebhookconfigurations.admissionregistration.k8s.io", "services", "pods")
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

_MESSAGE = lazy_regex(r'failed calling webhook "([^"]+)": (.*)', re.S)
_CALL = lazy_regex(r'()(Post "?https://.*)', re.S)
"""The same without its beginning, which Helm and some logs leave out."""
_SERVICE = lazy_regex(r"https://([a-z0-9-]+)\.([a-z0-9-]+)\.svc")


_PROBLEMS = (
    (
        r"current time \S+ is before",
        "has a certificate that is not valid yet",
        "Compare the clocks of the control plane and of whoever issued it",
    ),
    (
        "certificate has expired",
        "has a certificate that has expired",
        "Renew its certificate, and see why that did not happen by itself",
    ),
    (
        "unknown authority",
        "has a certificate that the API server does not trust",
        "Put the authority that signed its certificate into caBundle of its configuration; cert-manager's cainjector or its operator does that",
    ),
    (
        "certificate is (not )?valid for|doesn't contain any IP SANs|not valid for any names|relies on legacy Common Name",
        "has a certificate for another name",
        "Issue its certificate for SERVICE.NAMESPACE.svc",
    ),
    ("no endpoints available|connection refused", "has no ready pod", "Bring {where} back"),
    (
        'service "[^"]+" not found',
        "names a Service that does not exist",
        "Install {where} again, or remove its configuration if it is not used any more",
    ),
    (
        "could not find the requested resource|status code 404|404 page not found",
        "answers on another path",
        "Correct the path in clientConfig of its configuration",
    ),
    (
        "deadline exceeded|timeout|timed out",
        "does not answer in time: most often the control plane cannot reach the port of its pod",
        "Let the control plane reach the port on which the pods of {where} listen (its targetPort): on private GKE by a firewall rule, as only 443 and "
        "10250 are open; on EKS in the security group of the nodes; with a network of its own for pods by hostNetwork. See as well that they run, and "
        "that no NetworkPolicy is in the way",
    ),
)
"""What the API server says, what it means, and what to do."""
GKE = lazy_regex(r"\bGKE\b|Google Kubernetes Engine")
ALLOW = Manual(
    command(
        "gcloud",
        "compute",
        "firewall-rules",
        "create",
        "allow-webhooks",
        allow=f"tcp:{placeholder('port-of-the-pod')}",
        source_ranges=placeholder("range-of-the-control-plane"),
        target_tags=placeholder("tag-of-the-nodes"),
        network=placeholder("network"),
    )
)
CONFIGURATIONS = ("validatingwebhookconfigurations", "mutatingwebhookconfigurations")


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE)
    if failure is not None:
        assessment, match, subject = assess(failure), failure.match, f"{failure.subject} cannot be created"
    else:
        event = next(reversed(case.events_of(case.obj, WEBHOOK_FAILED)), None)
        found_message = _MESSAGE.search(event.message) or _CALL.search(event.message) if event is not None else None
        if event is None or found_message is None:
            return None
        match = found_message
        assessment = Assessment().supports(0.93, event.message, "the output of the command", event.last)
        subject = "what it checks can be neither created nor changed"
    message = match[2].strip()
    service = _SERVICE.search(message)
    name = match[1] or (f"of Service {service[1]}" if service else "")
    where = f"service {service[2]}/{service[1]}" if service else "its server"
    problem, summary = next(
        ((text, help_) for pattern, text, help_ in _PROBLEMS if re.search(pattern, message, re.I)),
        ("does not answer", "Bring {where} back"),
    )
    called = case.evidence.get("services", service[2], service[1]) if service else None
    if problem == "has no ready pod" and called is not None and ready_behind(case.evidence, called):
        problem, summary = (
            "refuses the connection, although its pods are ready",
            "Let {where} forward to the port on which they listen",
        )
    found = [
        c
        for resource in CONFIGURATIONS
        for c in case.evidence.list(f"{resource}.admissionregistration.k8s.io")
        if any(w.get("name") == name for w in c.get("webhooks") or ())
    ]
    commands: list[Step] = [get(c["kind"].lower(), c["metadata"]["name"], o="yaml") for c in found] or [
        get(",".join(CONFIGURATIONS), o="yaml") | grep(match[1] or (service[1] if service else ""), B=20)
    ]
    if problem.startswith("does not answer in time") and GKE.search(case.evidence.text):
        commands = [ALLOW, get("nodes", o="wide")]
    if service:
        commands.insert(0, get("endpoints,pods", n=service[2]) | grep(service[1]))
    sentence = f"webhook {name} {problem}, so {subject}: {message}"
    objects = [
        *(missing_pods(case) if failure is not None else [case.label]),
        *(f"{c['kind']}/{c['metadata']['name']}" for c in found),
    ]
    suspect = _server(case, service[2], service[1]) if service else None
    if (
        failure is not None
        and suspect is not None
        and (suspect.kind, suspect.namespace, suspect.name) == (case.kind, case.namespace, case.name)
    ):
        return _of_itself(case, name, found, assessment)
    advice = Fix(
        summary.format(where=where),
        tuple(commands),
        "whether pods may be created without its check meanwhile (failurePolicy: Ignore) is for its owner to decide",
    )
    title = f"Webhook {name} {problem}"
    if (
        called is not None
        and problem.startswith("does not answer")
        and (closed := _closed_by(case, called)) is not None
    ):
        label, port = f"NetworkPolicy/{closed[0]['metadata']['name']}", closed[1]
        title, namespace = "A NetworkPolicy keeps the API server from a webhook", called["metadata"]["namespace"]
        sentence = f"{label} in {namespace} does not let the API server reach webhook {name} on port {port}, so {subject}: {message}"
        advice = replace(
            advice,
            title=f"Admit port {port} of its pods from the addresses of the control plane (ipBlock), which no selector of pods means",
            steps=(get(label.lower(), n=namespace, o="yaml"), get("endpointslice", "kubernetes", n="default")),
        )
        objects = [label, *objects]
    return assessment.finding(ID, title, sentence, objects=objects, advice=advice, suspect=suspect)


def _closed_by(case: Case, service: Obj) -> tuple[Obj, int] | None:
    """Return the policy that admits no address outside of the pods to the port of a webhook, and that port."""
    for pod in ready_behind(case.evidence, service)[:1]:
        for port in ports_of(service)[:1]:
            named = (p.number for p in declared_ports(pod["spec"]) if p.name == port.target)
            number = port.target if isinstance(port.target, int) else next(named, None)
            if number is not None and (policy := closed_from_outside(case.evidence, pod, number)) is not None:
                return policy, number
    return None


def _server(case: Case, namespace: str, name: str) -> ObjectRef | None:
    """Return the workload that answers the webhook, or its Service if that selects none; None if neither was read."""
    service = case.evidence.get("services", namespace, name)
    if service is None:
        return None
    # If its pods are ready, the Service may lead to the wrong port.
    server = (
        service if ready_behind(case.evidence, service) else next(iter(servers_of(case.evidence, service)), service)
    )
    return ObjectRef(server["kind"], namespace, server["metadata"]["name"])


def _of_itself(case: Case, webhook: str, found: list[Obj], assessment: Assessment) -> Hypothesis | None:
    """Explain a webhook that keeps its own pods from being created: nobody is left who could admit them."""
    sentence = f"{case.label} answers webhook {webhook}, which also concerns its own pods: as none of them runs, none can be created"
    commands = [Patch(ObjectRef.of(c), ("failurePolicy: Fail", "failurePolicy: Ignore"), "text") for c in found]
    advice = Fix(
        f"Let the webhook pass what it cannot check (failurePolicy: Ignore) until {case.label} runs, then set it back. To prevent it, exclude "
        f"namespace {case.namespace} in its namespaceSelector",
        tuple(commands),
        "meanwhile everything is created without its check: that is for its owner to decide",
    )
    objects = [case.label, *(f"{c['kind']}/{c['metadata']['name']}" for c in found)]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
