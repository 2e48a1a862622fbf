"""Causes for which the API server refuses an object."""

import re
from dataclasses import replace

from quorate.diagnose.case import Case, CreationFailure
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.admission import (
    advice_for,
    find_creation_failure,
    missing_pods,
    refused_fields,
    retried_soon,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.policies import closed_from_outside
from quorate.diagnose.network.ports import ports_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.objects import all_containers_in, label_of, labels_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import VALUE, command, get, grep, placeholder
from quorate.model.events import CHANGED, REFUSED, WEBHOOK_FAILED
from quorate.model.fix import Create, Delete, Fix, Manual, ObjectRef, Patch, Step

KNOWN_MESSAGES = (
    "quota",
    " per Container",
    " per Pod",
    "per PersistentVolumeClaim",
    "webhook",
    "PodSecurity",
    "service account",
    "PriorityClass",
    "ValidatingAdmissionPolicy",
    "max limit to request",
)


@cause("The API server rejects the pods", "creation", "mechanism", needs=("events",))
def creation_refused(case: Case) -> Hypothesis | None:
    """The API server refuses what the controller tries to create, for a reason that no other cause covers."""
    for refusal in case.creation_failures:
        if refusal.what == "replicaset" or any(w in refusal.message for w in KNOWN_MESSAGES):
            continue
        if not refusal.message.strip():
            return _without_details(case, refusal)
        assessment = Assessment().proves(refusal.message.strip(), refusal.where, refusal.first)
        if fields := refused_fields(refusal.message):
            account = str(case.pod_spec.get("serviceAccountName") or "")
            sentence = f"OpenShift allows its pods no {' and no '.join(fields[:3])}: no SecurityContextConstraints that their service account may use does"
            title = "OpenShift SecurityContextConstraints reject the pods"
            advice = advice_for(fields, case.namespace, account)
            return assessment.finding(sentence, advice, missing_pods(case), title=title)
        what = f"{refusal.what} {refusal.name}".strip() if refusal.name else "its pods"
        advice = Fix("Correct the template as the message says", (case.describe(case.resource),))
        sentence = f"{what} cannot be created: {refusal.message.strip()}"
        return assessment.finding(sentence, advice, missing_pods(case))
    return None


def _without_details(case: Case, refusal: CreationFailure) -> Hypothesis | None:
    """Say where the reason stands, if only the condition was read."""
    assessment = Assessment().suggests("its pods cannot be created (FailedCreate)", refusal.where, refusal.first)
    assessment.missing("the message of the refusal was not read")
    advice = Fix(
        "Read the reason in the events of its ReplicaSet. Often it is a quota, a LimitRange, a Pod Security level or a webhook",
        (case.describe("replicasets"), case.show("resourcequotas,limitranges")),
    )
    sentence = f"the API server refuses the pods of {case.label}, and the reason was not read"
    return assessment.finding(sentence, advice, missing_pods(case))


RETRIES = 30 * MINUTE
"""A controller that is still refused has tried again within this time."""
EVICTION = "disruption budget"
OTHER_FIELDS = "updates to statefulset spec for fields other than"


@cause("The API server rejects a change", "creation", "mechanism", needs=("events",))
def change_refused(case: Case) -> Hypothesis | None:
    """The API server refuses a change of an object, as the output of kubectl or Helm says, while the object itself runs on.

    Or it refuses that a controller deletes an old pod.
    """
    event = case.last_event(REFUSED)
    if event is None:
        return _of_controller(case)
    if EVICTION in event.message:
        return None  # The budget is a cause of its own.
    meaning = case.meaning_of(event.message)
    assessment = Assessment().proves(event.message, "the output of the command", event.last)
    why = f"{meaning.text}: " if meaning is not None else ""
    commands: tuple[Step, ...] = (case.show_yaml(),)
    if OTHER_FIELDS in event.message:
        commands = (Delete(case.ref, orphan=True),)
    advice = Fix(
        meaning.advice
        if meaning is not None and meaning.advice
        else "Correct what the message names, and apply it again",
        commands,
    )
    change = next(iter(case.events_of(case.obj, CHANGED)), None)
    if change is not None:
        assessment.notes(f"the diff changes {change.message}", "the diff")
    what = f" ({change.message})" if change is not None else ""
    sentence = f"a change of {case.label}{what} is refused, so it stays as it was: {why}{event.message}"
    return assessment.finding(sentence, advice)


def _of_controller(case: Case) -> Hypothesis | None:
    """Find a rollout or a scale-down that waits because the controller may not delete a pod."""
    if not case.outdated and len(case.pods) <= case.desired:
        return None
    events = [
        e for e in case.events if e.reason == "FailedDelete" and ("denied" in e.message or "webhook" in e.message)
    ]
    if not events or case.now - events[-1].last > RETRIES:
        return None
    event = events[-1]
    assessment = Assessment().proves(event)
    advice = Fix(
        "Find out from the owner of this webhook or policy what it protects, and meet its condition, or get it to answer. The controller tries again by itself",
        (get("validatingwebhookconfigurations"),),
        "operators refuse it while a member must not stop: do not remove the webhook",
    )
    sentence = f"{case.label} cannot remove an old pod: {event.message}"
    return assessment.finding(sentence, advice, title="The API server refuses to delete a pod")


ENFORCE = "pod-security.kubernetes.io/enforce"
_MESSAGE = lazy_regex(r'violates PodSecurity "([^"]+)": (.*)', re.S)


@cause("Pod Security rejects the pods", "creation", needs=("events", "namespaces", "pods"))
def pod_security_refused(case: Case) -> Hypothesis | None:
    """Pod Security refuses the pods: their namespace enforces a level that they do not meet."""
    failure = find_creation_failure(case, _MESSAGE)
    namespace = case.evidence.get("namespaces", "", case.namespace)
    level = labels_of(namespace or {"metadata": {}}).get(ENFORCE)
    if failure is not None:
        assessment, message = failure.assess(case), failure.match[2].strip()
        level = level or failure.match[1].partition(":")[0]
    else:
        violated = violations(case.pod_spec, str(level or "privileged"))
        if not violated or not case.missing_count or case.waits_for_earlier_pod or case.creation_failures:
            return None
        assessment = Assessment().proves(f"the template has {violated[0]}", f"{case.label} spec.template")
        message = ", ".join(violated)
        assessment.missing("no event shows the refusal: events expire after an hour, and repeated ones are suppressed")
    if namespace is not None and level:
        assessment.notes(f"namespace {case.namespace} enforces {level}", f"Namespace/{case.namespace} metadata.labels")
    sentence = f"Pod Security ({level}) refuses {failure.subject if failure else 'its pods'}: {message}"
    advice = Fix(
        f"Give the pods the security context that {level} requires, or label the namespace with a level that allows them",
        (case.show_yaml(), get("namespace", case.namespace, show_labels=True)),
        "a weaker level applies to every pod of the namespace: whoever answers for its security decides",
    )
    return assessment.finding(sentence, advice, missing_pods(case))


def violations(spec: Obj, level: str) -> list[str]:
    """Return what the pod spec has and the level forbids. Covers the common rules, not all."""
    if level not in ("baseline", "restricted"):
        return []
    out = [f"{field}: true" for field in ("hostNetwork", "hostPID", "hostIPC") if spec.get(field)]
    out += [f"a hostPath volume {v.get('name')}" for v in spec.get("volumes") or () if v.get("hostPath")]
    whole = spec.get("securityContext") or {}
    for container in all_containers_in(spec):
        own = container.get("securityContext") or {}
        name = container.get("name")
        if own.get("privileged"):
            out.append(f"a privileged container {name}")
        out += [f"a hostPort in container {name}" for p in container.get("ports") or () if p.get("hostPort")]
        if level != "restricted":
            continue
        if own.get("allowPrivilegeEscalation") is not False:
            out.append(f"allowPrivilegeEscalation in container {name}")
        if own.get("runAsNonRoot") is not True and whole.get("runAsNonRoot") is not True:
            out.append(f"no runAsNonRoot for container {name}")
        if "ALL" not in ((own.get("capabilities") or {}).get("drop") or ()):
            out.append(f"capabilities that container {name} does not drop")
        if not (own.get("seccompProfile") or whole.get("seccompProfile")):
            out.append(f"no seccompProfile for container {name}")
    return out


_POLICY_DENIAL = lazy_regex(r"ValidatingAdmissionPolicy '([^']+)' with binding '([^']+)' denied request: (.*)", re.S)


@cause("An admission policy rejects the pods", "creation", needs=("events",))
def policy_refused(case: Case) -> Hypothesis | None:
    """A ValidatingAdmissionPolicy refuses what the controller tries to create."""
    failure = find_creation_failure(case, _POLICY_DENIAL)
    if failure is None:
        return None
    sentence = f"policy {failure.match[1]} refuses {failure.subject}: {failure.match[3].strip()}"
    advice = Fix(
        "Change the template as the policy requires, or change the policy's binding",
        (get("validatingadmissionpolicy", failure.match[1], o="yaml"),),
    )
    return failure.assess(case).finding(sentence, advice)


CLASSES = "priorityclasses.scheduling.k8s.io"
_NO_PRIORITY_CLASS = lazy_regex(r"no PriorityClass with name (\S+) was found")


@cause("The priority class does not exist", "creation", needs=("events", "priorityclasses"))
def priority_class_missing(case: Case) -> Hypothesis | None:
    """The pods name a PriorityClass that does not exist."""
    failure = find_creation_failure(case, _NO_PRIORITY_CLASS)
    name = failure.match[1] if failure is not None else str(case.pod_spec.get("priorityClassName") or "")
    is_missing = bool(name) and case.evidence.was_read(CLASSES) and case.evidence.get(CLASSES, "", name) is None
    if failure is None and (not is_missing or not case.missing_count or case.waits_for_earlier_pod):
        return None
    assessment = failure.assess(case) if failure is not None else Assessment()
    if is_missing:
        assessment.proves(f"there is no priority class {name}", f"{case.label} spec.template.spec.priorityClassName")
    sentence = f"{failure.subject if failure else 'its pods'} cannot be created: priority class {name} does not exist"
    advice = Fix(
        f"Create the priority class {name}, or name one that exists",
        (
            get("priorityclass"),
            Create.of(
                {
                    "apiVersion": "scheduling.k8s.io/v1",
                    "kind": "PriorityClass",
                    "metadata": {"name": name},
                    "value": VALUE,
                }
            ),
        ),
    )
    return assessment.finding(sentence, advice, missing_pods(case))


_NO_ACCOUNT = lazy_regex(r'error looking up service account \S+?/(\S+): serviceaccount "?([^" ]+)"? not found')


@cause("The service account does not exist", "creation", needs=("events", "serviceaccounts"))
def service_account_missing(case: Case) -> Hypothesis | None:
    """The pods run as a ServiceAccount that does not exist."""
    failure = find_creation_failure(case, _NO_ACCOUNT)
    spec = case.pod_spec
    name = failure.match[2] if failure is not None else str(spec.get("serviceAccountName") or "default")
    accounts_read = case.was_read("serviceaccounts")
    is_missing = accounts_read and case.find("serviceaccounts", name) is None
    if failure is None and (not is_missing or not case.missing_count or case.waits_for_earlier_pod):
        return None
    assessment = failure.assess(case) if failure is not None else Assessment()
    if is_missing:
        assessment.proves(
            f"there is no service account {name} in {case.namespace}",
            f"{case.label} spec.template.spec.serviceAccountName",
        )
    elif accounts_read:
        gone, where = f"service account {name} exists by now", f"ServiceAccount/{name}"
        if failure is not None and (over := retried_soon(case, failure.failure, gone, where)) is not None:
            return over
        assessment.contradicts(
            f"service account {name} exists by now: the next try should succeed", f"ServiceAccount/{name}"
        )
    suggestions = nearest(name, (name_of(s) for s in case.listed("serviceaccounts")), 1)
    sentence = f"{failure.subject if failure else 'its pods'} cannot be created: service account {name} does not exist"
    advice = Fix(
        f"Create the service account {name}"
        + (f", or name {suggestions[0]}" if suggestions else ", or name one that exists"),
        (
            Create.of(
                {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": case.namespace}}
            ),
        ),
    )
    return assessment.finding(sentence, advice, [*missing_pods(case), f"ServiceAccount/{name}"])


_WEBHOOK_DENIAL = lazy_regex(r'admission webhook "([^"]+)" denied the request(?: without explanation)?:? ?(.*)', re.S)


@cause("An admission webhook denies the pods", "creation", needs=("events", "validatingwebhookconfigurations"))
def webhook_refused(case: Case) -> Hypothesis | None:
    """An admission webhook refuses what the controller tries to create."""
    failure = find_creation_failure(case, _WEBHOOK_DENIAL)
    if failure is None:
        return None
    webhook, message = failure.match[1], failure.match[2].strip()
    sentence = f"webhook {webhook} refuses {failure.subject}: {message or 'it gives no reason'}"
    advice = Fix(
        f"Change the template as {webhook} requires, or ask its owner to allow it",
        (get("validatingwebhookconfigurations,mutatingwebhookconfigurations", o="yaml") | grep(webhook, B=20),),
    )
    return failure.assess(case).finding(sentence, advice)


_FAILED_CALL = lazy_regex(r'failed calling webhook "([^"]+)": (.*)', re.S)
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


@cause(
    "An admission webhook is unreachable",
    "creation",
    needs=("events", "validatingwebhookconfigurations", "services", "pods"),
)
def webhook_unreachable(case: Case) -> Hypothesis | None:
    """An admission webhook cannot be called, and nothing is created without its answer."""
    failure = find_creation_failure(case, _FAILED_CALL)
    if failure is not None:
        assessment, match, subject = failure.assess(case), failure.match, f"{failure.subject} cannot be created"
    else:
        event = case.last_event(WEBHOOK_FAILED)
        found_message = _FAILED_CALL.search(event.message) or _CALL.search(event.message) if event is not None else None
        if event is None or found_message is None:
            return None
        match = found_message
        assessment = Assessment().proves(event.message, "the output of the command", event.last)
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
    if problem == "has no ready pod" and called is not None and case.ready_behind(called):
        problem = "refuses the connection, although its pods are ready"
        summary = "Let {where} forward to the port on which they listen"
    found = [
        c
        for resource in CONFIGURATIONS
        for c in case.evidence.list(f"{resource}.admissionregistration.k8s.io")
        if any(w.get("name") == name for w in c.get("webhooks") or ())
    ]
    commands: list[Step] = [get(c["kind"].lower(), name_of(c), o="yaml") for c in found] or [
        get(",".join(CONFIGURATIONS), o="yaml") | grep(match[1] or (service[1] if service else ""), B=20)
    ]
    if problem.startswith("does not answer in time") and GKE.search(case.evidence.text):
        commands = [ALLOW, get("nodes", o="wide")]
    if service:
        commands.insert(0, get("endpoints,pods", n=service[2]) | grep(service[1]))
    sentence = f"webhook {name} {problem}, so {subject}: {message}"
    objects = [*(missing_pods(case) if failure is not None else [case.label]), *(label_of(c) for c in found)]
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
        label, port = f"NetworkPolicy/{name_of(closed[0])}", closed[1]
        title, namespace = "A NetworkPolicy blocks the API server's calls to a webhook", namespace_of(called)
        sentence = f"{label} in {namespace} does not let the API server reach webhook {name} on port {port}, so {subject}: {message}"
        advice = replace(
            advice,
            title=f"Admit port {port} of its pods from the addresses of the control plane (ipBlock), which no selector of pods means",
            steps=(get(label.lower(), n=namespace, o="yaml"), get("endpointslice", "kubernetes", n="default")),
        )
        objects = [label, *objects]
    return assessment.finding(sentence, advice, objects, title=title, suspect=suspect)


def _closed_by(case: Case, service: Obj) -> tuple[Obj, int] | None:
    """Return the policy that admits no address outside of the pods to the port of a webhook, and that port."""
    for pod in case.ready_behind(service)[:1]:
        for port in ports_of(service)[:1]:
            number = port.number_at(pod)
            if number is not None and (policy := closed_from_outside(case.evidence, pod, number)) is not None:
                return policy, number
    return None


def _server(case: Case, namespace: str, name: str) -> ObjectRef | None:
    """Return the workload that answers the webhook, or its Service if that selects none; None if neither was read."""
    service = case.evidence.get("services", namespace, name)
    if service is None:
        return None
    # If its pods are ready, the Service may lead to the wrong port.
    server = service if case.ready_behind(service) else next(iter(case.servers_of(service)), service)
    return ObjectRef(server["kind"], namespace, name_of(server))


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
    return assessment.finding(sentence, advice, [case, *found])


_TOO_LONG = lazy_regex(r'Invalid value: "([^"]+)": must be no more than (\d+) (?:bytes|characters)')
_HOST_NAME = lazy_regex(r'spec\.hostname: Invalid value: "([^".]+\.[^"]+)"')
HASH = 11
"""Length of the hash, with its hyphen, that the StatefulSet controller appends for the label controller-revision-hash."""


@cause("The workload's name is too long", "creation", needs=("events",))
def name_too_long(case: Case) -> Hypothesis | None:
    """The name of the workload is too long: the API server refuses the labels or names that its controller makes from it."""
    failure = find_creation_failure(case, _TOO_LONG, pods_only=False)
    if failure is None or not failure.match[1].startswith(case.name[:40]):
        return _with_dot(case)
    value, max_ = failure.match[1], int(failure.match[2])
    longest = max_ - max(len(value) - len(case.name), HASH if case.kind == "StatefulSet" else 0)
    sentence = (
        f"the name of {case.label} has {len(case.name)} characters, and {failure.subject} cannot be created: {value}, which is made "
        f"from it, has {len(value)}, and {max_} are allowed"
    )
    advice = Fix(
        f"Create the {case.kind} again with a name of at most {longest} characters: a name cannot be changed",
        (case.show_yaml(),),
        "claims are named after their StatefulSet: keep those that have data until it is moved",
    )
    return failure.assess(case).finding(sentence, advice)


def _with_dot(case: Case) -> Hypothesis | None:
    """Find a name that is valid for the workload, but not as the host name of its pods."""
    failure = find_creation_failure(case, _HOST_NAME, pods_only=False)
    if failure is None or not failure.match[1].startswith(case.name):
        return None
    sentence = f"the name of {case.label} has a dot, and {failure.subject} cannot be created: its host name {failure.match[1]} must have none"
    advice = Fix(
        f"Create the {case.kind} again with a name without dots, such as {case.name.replace('.', '-')}: a name cannot be changed",
        (case.show_yaml(),),
    )
    title = "The workload's name is not a valid host name"
    return failure.assess(case).finding(sentence, advice, title=title)
