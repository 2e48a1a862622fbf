"""Causes for which the API server refuses an object. cluster/admission.py decides which of them it is."""

import re
from collections.abc import Callable, Iterator
from functools import reduce, wraps

from quorate.diagnose.advice.steps import as_settings
from quorate.diagnose.case import Case, CreationFailure
from quorate.diagnose.causes import Cause, cause
from quorate.diagnose.cluster.admission import (
    MESSAGES,
    WEBHOOKS,
    Refusal,
    full_count,
    needed_limits,
    refusal_of,
    webhooks_named,
)
from quorate.diagnose.hypothesis import Assessment, Depth, Hypothesis
from quorate.diagnose.logs.messages import advice_of
from quorate.diagnose.network.calls import calls_of
from quorate.diagnose.network.names import unserved_workload
from quorate.diagnose.nodes.scheduling import Explanation
from quorate.diagnose.target import workloads
from quorate.kube.clock import MINUTE
from quorate.kube.objects import WORKLOADS, containers_in, name_of, resources_of
from quorate.kube.quantity import add, parse, subtract
from quorate.kube.suggestions import nearest
from quorate.model.command import VALUE, get, grep
from quorate.model.events import CHANGED, REFUSED, WEBHOOK_FAILED
from quorate.model.fix import Create, Delete, Fix, ObjectRef, Patch, Remedy, new_object, set_resources

Explain = Callable[[Case, Refusal], Explanation | str]
"""Returns what a refusal means, or in words that its reason is gone."""
LONGEST_RETRY = 17 * MINUTE
"""The longest pause of a controller between two tries that fail."""


def refusal(title: str, *needs: str, depth: Depth = "reason") -> Callable[[Explain], Cause]:
    """Declare the cause for the message that MESSAGES has under the name of the function."""

    def declare(explain: Explain) -> Cause:
        @wraps(explain)
        def detect(case: Case) -> Hypothesis | None:
            found = refusal_of(case) or _of_client(case)
            if found is None or found.cause != explain.__name__:
                return None
            failure, meaning = found.failure, explain(case, found)
            assessment = Assessment().proves(found.message or "FailedCreate", failure.where, failure.first)
            if isinstance(meaning, str):
                if failure.last is None or case.now - failure.last > LONGEST_RETRY:
                    return None
                fix = Fix("Wait: the pauses between its tries double, up to 17 minutes")
                sentence = f"{case.label} waits for the next try of its controller: {meaning}"
                return assessment.finding(sentence, fix, title="The refusal is over", severity="progress")
            if not found.message or failure.where.startswith("ResourceQuota/"):
                assessment.missing("the message of the API server was not seen: events expire after an hour")
            objects = [*(meaning.objects or [case]), *(f"Pod/{n}" for n in case.missing)]
            return assessment.finding(meaning.text, meaning.fix, objects, title=meaning.title, suspect=meaning.suspect)

        return cause(title, "creation", depth, needs=("events", "pods", *needs))(detect)

    return declare


def _of_client(case: Case) -> Refusal | None:
    """Return that a client printed that a webhook could not be called. Helm leaves out the beginning of the message."""
    event = case.last_event(WEBHOOK_FAILED)
    if event is None:
        return None
    match = re.search(MESSAGES["webhook_unreachable"], event.message, re.S) or re.match("()(.*)", event.message, re.S)
    failure = CreationFailure("pod", "", event.message, "the output of the command", event.last)
    return match and Refusal("webhook_unreachable", match, failure)


@refusal("The API server rejects the pods", depth="mechanism")
def creation_refused(case: Case, refused: Refusal) -> Explanation:
    """The API server refuses what the controller tries to create, for a reason that no other cause covers."""
    fix = Fix("Correct the template as the message says", (case.show("events", field_selector="reason=FailedCreate"),))
    return Explanation(refused.text, fix)


@refusal("Pod Security rejects the pods", "namespaces")
def pod_security_refused(case: Case, refused: Refusal) -> Explanation:
    """Pod Security refuses the pods: their namespace enforces a level that they do not meet."""
    level, violations = refused.match.groups()
    fix = Fix(
        f"Give the pods the security context that {level} requires, or label the namespace with a level that allows them",
        (case.show_yaml(), get("namespace", case.namespace, show_labels=True)),
        "a weaker level applies to every pod of the namespace: its owner decides",
    )
    return Explanation(f"Pod Security ({level}) refuses {refused.subject}: {violations.strip()}", fix)


@refusal("An admission policy rejects the pods")
def policy_refused(case: Case, refused: Refusal) -> Explanation:
    """A ValidatingAdmissionPolicy refuses what the controller tries to create."""
    name, reason = refused.match.groups()
    shown = get("validatingadmissionpolicy", name, o="yaml")
    fix = Fix("Change the template as the policy requires, or change the policy's binding", (shown,))
    return Explanation(f"policy {name} refuses {refused.subject}: {reason.strip()}", fix)


@refusal("The priority class does not exist", "priorityclasses")
def priority_class_missing(case: Case, refused: Refusal) -> Explanation:
    """The pods name a PriorityClass that does not exist."""
    name = refused.match[1]
    create = Create.of(new_object("scheduling.k8s.io/v1", "PriorityClass", name, value=VALUE))
    fix = Fix(f"Create the priority class {name}, or name one that exists", (get("priorityclass"), create))
    return Explanation(f"{refused.subject} cannot be created: priority class {name} does not exist", fix)


@refusal("The service account does not exist", "serviceaccounts")
def service_account_missing(case: Case, refused: Refusal) -> Explanation | str:
    """The pods run as a ServiceAccount that does not exist."""
    name = refused.match[1]
    if case.find("serviceaccounts", name) is not None:
        return f"service account {name} exists by now"
    other = next(iter(nearest(name, map(name_of, case.listed("serviceaccounts")), 1)), "one that exists")
    create = Create.of(new_object("v1", "ServiceAccount", name, case.namespace))
    sentence = f"{refused.subject} cannot be created: service account {name} does not exist"
    fix = Fix(f"Create the service account {name}, or name {other}", (create,))
    return Explanation(sentence, fix, [case, f"ServiceAccount/{name}"])


@refusal("The workload's name is too long, or not valid")
def name_too_long(case: Case, refused: Refusal) -> Explanation:
    """The name of the workload is too long or has a dot: the API server refuses the labels or names that are made from it."""
    value, limit = refused.match.groups()
    if not value.startswith(case.name[:40]):
        return Explanation(refused.text, Fix(f"Correct {value} in the template"), title="A value is not valid")
    # The StatefulSet controller appends a hash of 11 characters for the label controller-revision-hash.
    added = max(len(value) - len(case.name), 11 if case.kind == "StatefulSet" else 0)
    fix = Fix(
        f"Create the {case.kind} again with a name {f'of at most {int(limit) - added} characters' if limit else 'without dots'}: a name cannot be changed",
        (case.show_yaml(),),
        "claims are named after their StatefulSet: keep those that have data until it is moved",
    )
    flaw = f"{len(case.name)} characters" if limit else "a dot"
    return Explanation(f"the name of {case.label} has {flaw}, and {refused.text}", fix)


# ResourceQuotas and LimitRanges.


@refusal("A LimitRange rejects the pods", "limitranges")
def limit_range_refused(case: Case, refused: Refusal) -> Explanation:
    """A LimitRange refuses the pods: they request more or less than it allows, or more than its default limit."""
    ranges, changes = case.listed("limitranges"), [*_within_bounds(case)]
    fix = Fix(
        "Give the containers requests and limits that the LimitRange allows, or change the LimitRange",
        (case.describe("limitrange"), *changes),
        "a change of the template restarts all pods. If the application needs more than the LimitRange allows, its owner decides",
        (Remedy("resources", case.label, to_set=as_settings(changes[0]) if len(changes) == 1 else None),),
    )
    which = " or ".join(map(name_of, ranges)) or "of the namespace"
    return Explanation(f"LimitRange {which} refuses {refused.subject}: {refused.message}", fix, [case, *ranges])


def _within_bounds(case: Case) -> Iterator[Patch]:
    """Yield a patch for each container whose requests or limits are outside of what a LimitRange allows for containers."""
    items = [i for r in case.listed("limitranges") for i in r["spec"].get("limits") or () if i["type"] == "Container"]
    for container in containers_in(case.pod_spec) if case.kind in WORKLOADS else ():
        new: dict[str, dict[str, str]] = {}
        for kind in ("limits", "requests"):
            for name, amount in resources_of(container, kind).items():
                lows, highs = ([i[side][name] for i in items if name in i.get(side, ())] for side in ("min", "max"))
                if (allowed := min([max([amount, *lows], key=parse), *highs], key=parse)) != amount:
                    new.setdefault(kind, {})[name] = allowed
        if new:
            yield set_resources(case.obj, container["name"], **new)


@refusal("Resource quota exceeded", "resourcequotas")
def quota_exceeded(case: Case, refused: Refusal) -> Explanation | str:
    """A ResourceQuota refuses the pods or claims that the controller tries to create."""
    name, unset, *texts = refused.match.groups()
    if unset:
        return _unspecified(case, name, unset)
    requested, used, hard = (dict(re.findall(r"([\w./-]+)=([\w.]+)", text)) for text in texts)
    quota, ref = case.find("resourcequotas", name), case.ref_to("ResourceQuota", name)
    if case.was_read("resourcequotas") and quota is None:
        return f"there is no quota {name} any more"
    if quota is not None and not needed_limits(quota, requested):
        return f"quota {name} has room by now"
    over = needed_limits({"spec": {"hard": hard}, "status": {"used": used}}, requested)
    missing = ", ".join(f"{n}={subtract(total, hard[n])}" for n, total in over.items())
    # The new limits let everything in that is missing, not only the next pod.
    total = {n: reduce(add, [amount] * max(case.missing_count, 1)) for n, amount in requested.items()}
    patches = [Patch(ref, {"spec": {"hard": needed_limits(quota, total)}})] if quota is not None else []
    fix = Fix(
        f"Raise quota {name} by {missing}, or free some of what it counts",
        (case.describe("resourcequota", name), *patches),
        "the quota may be there to protect other tenants: ask its owner",
        (Remedy("quota", ref.label, (("namespace", case.namespace), ("missing", missing))),),
    )
    subject = refused.subject.replace("its pods", f"further pods of {case.label}")
    sentence = f"quota {name} refuses {subject} ({texts[0]}): used {texts[1]} of {texts[2].strip()}; {missing} more would be enough"
    return Explanation(sentence, fix, [ref.label])


def _unspecified(case: Case, quota: str, text: str) -> Explanation:
    """The quota has room, but counts only pods that say how much they need."""
    unset = re.findall(r"\b(?:(limits|requests)\.)?(cpu|memory)\b(?!-)", text)
    kinds = {kind or "requests": {r: VALUE for k, r in unset if k == kind} for kind, _ in unset}
    fix = Fix(
        f"Let the containers of {case.label} say what they need",
        (case.describe("resourcequota", quota), set_resources(case.obj, "", **kinds)),
        "a container that uses more memory than its limit is killed",
    )
    sentence = f"quota {quota} requires every pod to set {text.strip()}, and the pods of {case.label} do not"
    return Explanation(sentence, fix, [f"ResourceQuota/{quota}"], "A resource quota demands requests or limits")


@cause("A quota rejected a required Service", "requests", needs=("resourcequotas", "services", "deployments"))
def service_quota_full(case: Case) -> Hypothesis | None:
    """A quota has no room for a Service that workloads call: the API server refused it when it was applied, which leaves no event."""
    if case.kind != "ResourceQuota" or not case.was_read("services"):
        return None
    evidence = case.evidence
    full = full_count(evidence, case.namespace, "services", "services.loadbalancers", "services.nodeports")
    if full is None or full.quota is not case.obj:
        return None
    for caller, call in ((w, c) for w in workloads(evidence, case.namespace) for c in calls_of(evidence, w)):
        if call.service is None and call.namespace == case.namespace and unserved_workload(evidence, call):
            sentence = f"Service {call.name}, which {name_of(caller)} calls, does not exist, and {full.text}"
            assessment = Assessment(case, f"Service/{call.name}").suggests(sentence, f"{case.label} status.used")
            return assessment.finding(sentence, full.before(Fix(f"Then apply Service {call.name} again")))
    return None


# Webhooks, and changes.


@refusal("An admission webhook denies the pods", WEBHOOKS[0])
def webhook_refused(case: Case, refused: Refusal) -> Explanation:
    """An admission webhook refuses what the controller tries to create."""
    name, reason = refused.match.groups()
    shown = get(",".join(WEBHOOKS), o="yaml") | grep(name, B=20)
    fix = Fix(f"Change the template as {name} requires, or ask its owner to allow it", (shown,))
    sentence = f"webhook {name} refuses {refused.subject}: {reason.strip() or 'it gives no reason'}"
    return Explanation(sentence, fix, [case, *webhooks_named(case, refused.message)])


_FAILED_CALLS = {
    "expired(?!.*is before)": ("has a certificate that has expired", "Renew its certificate"),
    "x509": (
        "has a certificate that the API server does not trust",
        "Issue it for SERVICE.NAMESPACE.svc, and put its authority into caBundle",
    ),
    "no endpoints": ("has no ready pod", "Bring its server back"),
    "connection refused": ("refuses the connection", "Bring its server back, or correct the targetPort of its Service"),
    'service "': (
        "names a Service that does not exist",
        "Install its server again, or delete the webhook configuration if it is a leftover",
    ),
    "deadline|time(d )?out": (
        "does not answer in time: most often the control plane cannot reach the port of its pod",
        "See that its pods run, and that no firewall or NetworkPolicy keeps the control plane from their port",
    ),
    "": ("does not answer", "Bring its server back, or correct clientConfig of its configuration"),
}
"""What the API server says, what it means, and what to do."""


@refusal("An admission webhook is unreachable", WEBHOOKS[0], "services")
def webhook_unreachable(case: Case, refused: Refusal) -> Explanation:
    """An admission webhook cannot be called, and nothing is created without its answer."""
    name, message = refused.match.groups()
    address = re.search(r"https://([a-z0-9-]+)\.([a-z0-9-]+)\.svc", message)
    service = case.evidence.get("services", address[2], address[1]) if address else None
    name, found = name or (address[1] if address else ""), webhooks_named(case, refused.message)
    reason = re.sub(r"https://\S+", "", message)
    problem, summary = next(row for pattern, row in _FAILED_CALLS.items() if re.search(pattern, reason, re.I))
    steps = [get(ObjectRef.of(c).argument, o="yaml") for c in found] or [get(",".join(WEBHOOKS))]
    steps += [get("endpoints,pods", n=address[2]) | grep(address[1])] if address else []
    risk = "whether pods may be created without its check meanwhile (failurePolicy: Ignore) is for its owner to decide"
    # If its pods are ready, the Service may lead to the wrong port.
    server = service and (service if case.ready_behind(service) else next(iter(case.servers_of(service)), service))
    if server and ObjectRef.of(server) == case.ref and case.creation_failures:
        problem, server = f"{problem}, and keeps its own pods from being created", None
        summary = f"Set failurePolicy to Ignore until it runs, and exclude {case.namespace} in the namespaceSelector"
    sentence = f"webhook {name} {problem}, so {refused.subject} cannot be created: {message.strip()}"
    suspect = ObjectRef.of(server) if server else None
    return Explanation(sentence, Fix(summary, tuple(steps), risk), [case, *found], f"Webhook {name} {problem}", suspect)


@cause("The API server rejects a change", "creation", "mechanism", needs=("events",))
def change_refused(case: Case) -> Hypothesis | None:
    """The API server refuses a change of an object, as the output of kubectl or Helm says, or that its controller deletes an old pod."""
    event = case.last_event(REFUSED)
    if case.outdated or case.pods[case.desired :]:
        denials = (e for e in reversed(case.events) if e.reason == "FailedDelete" and "denied" in e.message)
        event = event or next((e for e in denials if case.now - e.last <= LONGEST_RETRY), None)
    if event is None or "disruption budget" in event.message:  # The budget is a cause of its own.
        return None
    meaning, change = case.meaning_of(event.message), case.last_event(CHANGED)
    is_immutable = "updates to statefulset spec for fields other than" in event.message
    step = Delete(case.ref, orphan=True) if is_immutable else case.show_yaml()
    fix = advice_of(meaning, "Meet the condition that the message names", step)
    what, why = f" ({change.message})" if change else "", f"{meaning.text}: " if meaning else ""
    sentence = f"a change of {case.label}{what} is refused, so it stays as it was: {why}{event.message}"
    return Assessment().proves(event).finding(sentence, fix)
