"""The remedies of --fix. Each only plans, and raises RemedyError if it does not apply: the engine executes."""

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import reduce
from typing import Any

from quorate.checks.misconfigurations import PUBLISH
from quorate.checks.resources import AUTOSCALERS, CLASSES, VOLUMES
from quorate.diagnose.advice.following import come_back_unchanged, reached_too_late
from quorate.diagnose.case import Case, names
from quorate.diagnose.cluster.autoscaling import target_of
from quorate.diagnose.fixing.plan import SERVER_FIELDS, MissingValueError, Plan, PlanStep, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.members import replacement_order
from quorate.diagnose.rollouts import (
    KINDS_WITH_REVISIONS,
    blocking_pods,
    downgrade_of,
    failing_pods,
    last_healthy,
    template_of,
    undo_patch,
)
from quorate.diagnose.workload import REVISION_RESOURCES, Revision
from quorate.kube import Obj, go_yaml
from quorate.kube.claims import reclaim_policy, requested_storage, storage_class_name, volume_name
from quorate.kube.objects import (
    containers_in,
    controller_of,
    field_at,
    label_of,
    metadata_of,
    name_of,
    non_empty,
    owners_of,
    spec_of,
    status_of,
    without,
)
from quorate.kube.pod import claim_names, condition, is_terminating
from quorate.kube.quantity import add, compare, parse
from quorate.kube.quota import usage
from quorate.kube.stateful_sets import claim_templates, ordinals
from quorate.model.command import quorate
from quorate.model.discovery import application_of
from quorate.model.evidence import ListRequest
from quorate.model.external_owners import managed_fields_of
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch, Remedy, Wait, cordon, pod_template_path, scale
from quorate.model.gate import needs_answers
from quorate.model.pod_state import PodState
from quorate.model.status.unfinished import recorded_in
from quorate.model.storage.claim_deletion import reasons_to_keep
from quorate.model.storage.claim_usage import claims_of
from quorate.model.wording import plural, verb


@dataclass(frozen=True, slots=True)
class RemedyContext:
    """The case, the target ("Pod/web-0") and the parameters of a remedy. Its methods raise RemedyError."""

    case: Case
    target: str
    parameters: dict[str, Any]

    def chosen(self, kind: str, key: str) -> str:
        """Return the name of an object: from --param KEY=NAME, or from the target."""
        of_target, _, name = self.target.partition("/")
        if not (found := self.text(key) or (name if of_target == kind else "")):
            raise RemedyError(f"specify the {kind}: --param {key}=NAME")
        return found

    def object(self, kind: str, key: str, name: str = "") -> Obj:
        ref = ObjectRef(kind, "" if kind == "Node" else self.case.namespace, name or self.chosen(kind, key))
        if (found := self.case.evidence.get(ref.resource, ref.namespace, ref.name)) is None:
            problem = "does not exist" if self.case.evidence.was_read(ref.resource, ref.namespace) else "was not read"
            raise RemedyError(f"{ref.argument} {problem}{f' in {ref.namespace}' if ref.namespace else ''}")
        return found

    def text(self, key: str) -> str:
        """Return a parameter; "" if it was not given."""
        return str(self.parameters.get(key, ""))

    def pod(self) -> PodState:
        """Return the pod that the remedy is for, which a controller would create again."""
        name = self.chosen("Pod", "pod")
        if (pod := next((p for p in self.case.pods if p.name == name), None)) is None:
            known = ", ".join(p.name for p in self.case.pods) or "none"
            raise RemedyError(f"{self.case.resource} has no pod {name} (it has: {known})")
        if controller_of(pod.pod) is None:
            raise RemedyError(f"{name} has no controller that would re-create it")
        if pod.stage == "terminating":
            raise RemedyError(f"{name} is already terminating, and a deletion is never forced automatically")
        return pod

    def number(self, what: str, present: int) -> int:
        """Return the parameter `to`."""
        value = self.text("to")
        if not value:
            raise MissingValueError(f"specify the {what}: --param to=N (it is {present} now)")
        if not value.isdecimal():
            raise RemedyError(
                f"--param to={value}: {'must not be negative' if value[0] == '-' else 'not a whole number'}"
            )
        return int(value)

    def quantity(self, key: str) -> str | None:
        """Return a quantity such as "512Mi"; None if it was not given."""
        value = self.text(key)
        with suppress(ValueError):
            if not value or parse(value) > 0:
                return value or None
        raise RemedyError(f"--param {key}={value}: not a quantity (write it like 512Mi, 20Gi or 250m)")


Planner = Callable[[Case, RemedyContext], Plan]


@dataclass(frozen=True, slots=True)
class RemedyKind:
    """A remedy that `Remedy.name` or --remedy names.

    parameters   the names that --param accepts, with descriptions; "*" accepts any name
    needs        lists to request in addition to those of the diagnosis
    kinds        the workloads that it is for; all if empty
    """

    id: str
    title: str
    parameters: dict[str, str]
    needs: tuple[ListRequest, ...]
    kinds: Collection[str]
    plan: Planner

    def plan_for(self, case: Case, target: str, parameters: dict[str, Any]) -> Plan:
        if self.kinds and case.kind not in self.kinds:
            raise RemedyError(f"{case.resource} is a {case.kind}: this is for a {' or '.join(self.kinds)}")
        return replace(self.plan(case, RemedyContext(case, target, parameters)), remedy=self.id)


REMEDIES: dict[str, RemedyKind] = {}
NODES = ListRequest("nodes", "cluster")
TO_REVISION = "the revision's number (kubectl rollout history) or name; default: the last healthy one"
DISRUPTIVE_FIELDS = ("replicas", "ordinals", "template", "updateStrategy")
"""The fields of a spec that decide which pods run. All are mutable."""
ONLY_THE_TEMPLATE = "a rollback restores only the template: replicas, strategy and data stay as they are"


def _remedy(
    *kinds: str, needs: tuple[ListRequest, ...] = (), fields: dict[str, str] | None = None, **parameters: str
) -> Callable[[Planner], Planner]:
    """Register a remedy under the name of its function, with hyphens. `fields`: parameters whose names are no keywords."""

    def register(plan: Planner) -> Planner:
        id = plan.__name__.lstrip("_").replace("_", "-")
        title = str(plan.__doc__).splitlines()[0].rstrip(".")
        REMEDIES[id] = RemedyKind(id, title, fields or parameters, needs, kinds, plan)
        return plan

    return register


def _revision(context: RemedyContext) -> Revision:
    """Return the revision that the user names, or else the last healthy one. Raises RemedyError."""
    case, to = context.case, context.text("to")
    if case.unobserved:
        raise RemedyError(f"the newest spec of {case.resource} has not been processed: the faulty revision is unknown")
    if not to and (old := [p for p in failing_pods(case) if not case.updated(p)]):
        raise RemedyError(f"{old[0].name} is unhealthy too, and not of the newest revision: a rollback would not help")
    found = next((r for r in case.revisions if to in (str(r.number), r.name)), None) if to else last_healthy(case)
    if found is None:
        unknown = (
            f"no earlier revision of {case.resource} is known to have been healthy: specify one with --param to=NUMBER"
        )
        known = ", ".join(str(r.number) for r in case.revisions) or "none"
        raise RemedyError(f"{f'{case.resource} has no revision {to}' if to else unknown} (known: {known})")
    if template_of(case.kind, found) == case.template:
        raise RemedyError(f"{case.resource} is already at revision {found.number}")
    if reason := downgrade_of(case, found):
        raise RemedyError(reason)
    return found


def _revert(case: Case, to: Revision) -> PlanStep:
    summary = f"roll back the template of {case.resource} to revision {to.number} ({to.name})"
    return PlanStep(summary, undo_patch(case, to), case.obj)


def _delete_blocking_pods(case: Case, keep: str = "") -> Iterator[PlanStep]:
    """Yield the steps that follow a corrected template. The pods of the revision `keep` are correct already."""
    if blocking := [p for p in blocking_pods(case) if case.hash_of(p) != keep]:
        yield PlanStep(
            f"wait until the controller has observed the template of {case.resource}", Wait(case.ref, "observed")
        )
    for pod in blocking:
        summary = f"delete {pod.name}: it never became ready, and blocks the rollout"
        yield PlanStep(summary, case.delete_pod(pod.name), pod.pod, unready=True)


@_remedy(*KINDS_WITH_REVISIONS, to=TO_REVISION)
def _undo(case: Case, context: RemedyContext) -> Plan:
    """Roll back to an earlier revision."""
    if case.kind == "Deployment" and case.spec.get("paused"):
        raise RemedyError(f"{case.resource} is paused: nothing would be rolled out; resume it first (--remedy resume)")
    if case.ordered and any(not p.is_healthy and p.stage not in ("terminating", "lost") for p in case.pods):
        raise RemedyError(
            f"{case.resource} is OrderedReady and a pod of it is not ready: a rollback alone would wait for it forever "
            "(--remedy fix-then-delete)"
        )
    to = _revision(context)
    first = max((p for p in case.pods if case.hash_of(p) != to.hash), key=lambda p: p.ordinal, default=None)
    if first is not None and first.stage == "ready" and (broken := reached_too_late(case)):
        raise RemedyError(
            f"a rollback of {case.resource} would not reach its broken pods first, but restart {first.name}, which still serves: "
            f"set updateStrategy OnDelete, roll back, delete {names(broken)}, and set it back when all are ready"
        )
    return Plan(
        f"roll back {case.resource} to revision {to.number}",
        (_revert(case, to),),
        (ONLY_THE_TEMPLATE, "all pods of the current revision are replaced"),
    )


@_remedy("StatefulSet", "DaemonSet", to=TO_REVISION)
def _fix_then_delete(case: Case, context: RemedyContext) -> Plan:
    """Roll back to an earlier revision, then delete the pods that block it.

    An ordered StatefulSet waits for such a pod before it replaces any, so a rollback alone has no effect. If the pod is
    deleted before the rollback, the new one fails too.
    """
    to = _revision(context)
    deletions = tuple(_delete_blocking_pods(case, to.hash))
    if not deletions:
        raise RemedyError(
            f"no pod of {case.resource} blocks a rollout: only the template needs a rollback (--remedy undo)"
        )
    return Plan(
        f"roll back {case.resource} to revision {to.number}, then delete the pods that block it",
        (_revert(case, to), *deletions),
        (ONLY_THE_TEMPLATE, "data that the bad revision wrote to its volumes stays there"),
    )


@_remedy("Deployment")
def _pause(case: Case, context: RemedyContext) -> Plan:
    """Pause the rollout."""
    if case.spec.get("paused"):
        raise RemedyError(f"{case.resource} is already paused")
    risk = "pods that fail are still replaced, but changes of the template are not rolled out until you resume it"
    return Plan.of(f"pause {case.resource}", Patch(case.ref, {"spec": {"paused": True}}), case.obj, risk)


@_remedy("Deployment")
def _resume(case: Case, context: RemedyContext) -> Plan:
    """Resume the rollout."""
    if not case.spec.get("paused"):
        raise RemedyError(f"{case.resource} is not paused")
    risk = "all changes made while it was paused are rolled out at once"
    return Plan.of(f"resume {case.resource}", Patch(case.ref, {"spec": {"paused": None}}), case.obj, risk)


@_remedy("StatefulSet", to="the lowest ordinal that is updated; 0 updates all")
def _partition(case: Case, context: RemedyContext) -> Plan:
    """Set the partition."""
    if case.strategy != "RollingUpdate":
        raise RemedyError(f"{case.resource} has the strategy {case.strategy}: a partition is for RollingUpdate")
    to = context.number("ordinal", case.partition)
    if to == case.partition:
        raise RemedyError(f"the partition of {case.resource} is already {to}")
    unhealthy = [p for p in case.pods if not case.held_back(p) and case.updated(p) and not p.is_healthy]
    if to < case.partition and unhealthy:
        raise RemedyError(
            f"{names(unhealthy)} of the newest revision {verb(unhealthy, 'is')} not ready: fix that "
            "before more pods get this revision"
        )
    body = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": to}}}}
    reached = [p for p in case.outdated if to <= p.ordinal - case.start < case.partition]
    if to < case.partition:
        risks = [f"{names(reached) or 'no pod'} will be replaced, highest ordinal first; PDBs do not limit a rollout"]
    else:
        risks = ["updated pods stay updated; once deleted, those below the partition come back on the old revision"]
    summary = f"set the partition of {case.resource} from {case.partition} to {to}"
    return Plan.of(summary, Patch(case.ref, body), case.obj, *risks)


@_remedy("StatefulSet", "Deployment", "ReplicaSet", to="how many replicas", needs=(ListRequest(AUTOSCALERS),))
def _scale(case: Case, context: RemedyContext) -> Plan:
    """Change the number of replicas."""
    to = context.number("replicas", case.desired)
    if to == case.desired:
        raise RemedyError(f"{case.resource} already has {to} replicas")
    if scaler := _autoscaler(case):
        raise RemedyError(f"{scaler} sets the replicas of {case.resource}: change its limits instead")
    risks = []
    if case.kind == "StatefulSet" and to < case.desired:
        risks.append("remove the members from the cluster first, or the others count them as failed")
        if case.spec.get("volumeClaimTemplates"):
            risks.append("the PVCs of the deleted pods remain, and still cost money")
    if to > case.desired:
        risks.append("the new pods need node capacity and quota")
    application = application_of(case.evidence, case.obj)
    if to > case.desired > 0 and application and needs_answers(application):
        resize = quorate("resize", case.resource, n=case.namespace, replicas=str(to))
        risks.append(f"a pod that has never been a member may not join by itself. To add members, use: {resize}")
    summary = f"scale {case.resource} from {case.desired} to {to}"
    return Plan.of(summary, scale(case.ref, to), case.obj, *risks)


def _autoscaler(case: Case) -> str | None:
    """Find an autoscaler by its object, or by its writes through the scale subresource."""
    for scaler in case.evidence.list(AUTOSCALERS, case.namespace):
        if target_of(scaler) == (case.kind, case.name):
            return f"autoscaler {name_of(scaler)}"
    for write in managed_fields_of(case.obj):
        if write.subresource == "scale" and write.manager in ("kube-controller-manager", "keda", "keda-operator"):
            return "an autoscaler"
    return None


@_remedy(
    "StatefulSet",
    "Deployment",
    "DaemonSet",
    fields={
        "container": "which one, if there are several",
        "memory": "its memory limit",
        "cpu": "its CPU limit",
        "requests.memory": "its memory request",
        "requests.cpu": "its CPU request",
    },
)
def _resources(case: Case, context: RemedyContext) -> Plan:
    """Set a container's resources."""
    index, container = _container(context)
    present: Obj = container.get("resources") or {}
    amounts = {
        k: v for k in ("memory", "cpu", "requests.memory", "requests.cpu") if (v := context.quantity(k)) is not None
    }
    if not amounts:
        raise MissingValueError(
            f"specify the resources of {container['name']}, e.g. --param {context.parameters.get('resource') or 'memory'}=AMOUNT "
            f"(limits now: {_amounts_text(present.get('limits'))}; requests: {_amounts_text(present.get('requests'))})"
        )
    limits, requests = dict(present.get("limits") or {}), dict(present.get("requests") or {})
    for key, amount in amounts.items():
        kind, _, name = key.rpartition(".")
        (requests if kind else limits)[name] = amount
    for name, amount in limits.items():
        if name in requests and compare(requests[name], amount) > 0:
            raise RemedyError(
                f"{container['name']} would request {requests[name]} of {name}, more than its limit of {amount}"
            )
    new = present | non_empty(limits=limits, requests=requests)
    if new == present:
        raise RemedyError(f"{container['name']} already has these values")
    if come_back_unchanged(case) or reached_too_late(case):
        raise RemedyError(
            f"an update of {case.resource} would not reach its broken pods first: use the commands of the diagnosis"
        )
    path = f"/spec/template/spec/containers/{index}/resources"
    body = [{"op": "replace" if "resources" in container else "add", "path": path, "value": new}]
    summary = f"give container {container['name']} of {case.resource} " + ", ".join(
        f"{k}={v}" for k, v in amounts.items()
    )
    step = PlanStep(summary, Patch(case.ref, body, "json"), case.obj)
    return Plan(summary, (step, *_delete_blocking_pods(case)), ("all its pods are replaced, one at a time",))


def _container(context: RemedyContext) -> tuple[int, Obj]:
    containers: list[Obj] = list(containers_in(spec_of(context.case.template)))
    name = context.text("container")
    for index, container in enumerate(containers):
        if container.get("name") == name or (not name and len(containers) == 1):
            return index, container
    known = ", ".join(str(c.get("name")) for c in containers)
    raise RemedyError(
        f"{context.case.resource} has no container {name} ({known})"
        if name
        else f"specify the container: --param container=NAME ({known})"
    )


def _amounts_text(amounts: Obj | None) -> str:
    return ", ".join(f"{k} {v}" for k, v in sorted((amounts or {}).items())) or "none"


@_remedy(
    "StatefulSet",
    "Deployment",
    "DaemonSet",
    fields={"*": "a field and its new value, e.g. spec.podManagementPolicy=Parallel; in a list spec.LIST.NAME.FIELD"},
)
def _recreate(case: Case, context: RemedyContext) -> Plan:
    """Re-create the workload without deleting its pods."""
    meta = case.obj["metadata"]
    if not context.parameters:
        raise MissingValueError("specify the change: --param spec.FIELD=VALUE, e.g. spec.podManagementPolicy=Parallel")
    if meta.get("finalizers"):
        raise RemedyError(
            f"{case.resource} has finalizers ({', '.join(meta['finalizers'])}): their controllers have to remove them first"
        )
    if field_at(case.spec, "persistentVolumeClaimRetentionPolicy").get("whenDeleted") == "Delete":
        raise RemedyError(
            f"{case.resource} deletes its PVCs when it is deleted (persistentVolumeClaimRetentionPolicy.whenDeleted is Delete): "
            "set that to Retain first"
        )
    spec: Obj = case.spec
    for path, value in context.parameters.items():
        if path.startswith(("spec.selector", "spec.template.metadata.labels")):
            raise RemedyError(f"--param {path}: its pods would be orphaned")
        if not path.startswith("spec."):
            raise RemedyError(f"--param {path}: only fields under spec can be changed")
        if path.split(".")[1] in DISRUPTIVE_FIELDS:
            raise RemedyError(
                f"--param {path}: that may restart or remove pods, and needs no re-creation: "
                f"use {quorate('rollout')} or {quorate('resize')}"
            )
        spec = _set(spec, path.split(".")[1:], _value(value), path)
    if spec == case.spec:
        raise RemedyError(f"{case.resource} already has these values")
    serving = [pod for pod in case.outdated if pod.is_healthy]
    if serving and case.kind == "StatefulSet" and case.strategy != "OnDelete":
        raise RemedyError(
            f"a new {case.resource} would forget the older revision of {names(serving)}: finish the rollout first"
        )
    new = {
        "apiVersion": case.obj["apiVersion"],
        "kind": case.obj["kind"],
        "metadata": without(meta, "deletionTimestamp", *SERVER_FIELDS),
        "spec": spec,
    }
    ref, name = case.ref, case.resource
    changes = ", ".join(f"{p} = {v}" for p, v in context.parameters.items())
    steps = (
        PlanStep(f"delete {name} alone: its pods and PVCs stay (--cascade=orphan)", Delete(ref, orphan=True), case.obj),
        PlanStep(f"wait until {name} is gone", Wait(ref, "gone", meta["uid"])),
        PlanStep(f"re-create {name} with {changes}", Create(ref, new)),
    )
    risks = (
        "until it is re-created, failed pods are not replaced",
        "revisions that the new object does not adopt are lost from its history",
    )
    return Plan(f"re-create {name} without deleting its pods, with {changes}", steps, risks)


def _value(text: Any) -> Any:
    try:
        return go_yaml.load(text) if isinstance(text, str) else text
    except go_yaml.YamlError:
        raise RemedyError(f"not a value: {text}") from None


def _set(tree: Obj, path: list[str], value: Any, whole: str) -> Obj:
    """Return a copy of the tree with this field set. In a list, `path` contains the name of an element."""
    head, *rest = path
    if not rest:
        return {**tree, head: value}
    child = tree.get(head)
    if isinstance(child, list):
        element, *inside = rest
        names = [str(item.get("name") or metadata_of(item).get("name")) for item in child if isinstance(item, dict)]
        if element not in names or not inside:
            raise RemedyError(f"--param {whole}: {head} holds {', '.join(names) or 'nothing'}; write {head}.NAME.FIELD")
        return {
            **tree,
            head: [_set(item, inside, value, whole) if names[i] == element else item for i, item in enumerate(child)],
        }
    if child is not None and not isinstance(child, dict):
        raise RemedyError(f"--param {whole}: {head} holds no fields")
    return {**tree, head: _set(child or {}, rest, value, whole)}


@_remedy("StatefulSet")
def _start_together(case: Case, context: RemedyContext) -> Plan:
    """Start the pods of a StatefulSet in parallel and publish their addresses.

    Members that form a cluster wait for each other. Under OrderedReady the second pod is not created before the first is ready.
    Without publishNotReadyAddresses no pod has a DNS name before it is ready. So both have to change.
    """
    name = str(case.spec.get("serviceName") or "")
    service = context.object("Service", "service", name)
    steps: list[PlanStep] = []
    summaries: list[str] = []
    risks: tuple[str, ...] = ()
    if not service["spec"].get("publishNotReadyAddresses"):
        summaries.append(f"publish the addresses of pods that are not ready in service/{name}")
        change = Patch(ObjectRef.of(service), PUBLISH)
        steps.append(PlanStep(summaries[0], change, service))
        risks = (f"clients that resolve {name} also get pods that are not ready",)
    if case.ordered:
        recreation = REMEDIES["recreate"].plan_for(case, context.target, {"spec.podManagementPolicy": "Parallel"})
        summaries.append(recreation.summary)
        steps += recreation.steps
        risks += (*recreation.risks, "a Parallel StatefulSet starts and stops pods without waiting for each other")
    if not steps:
        raise RemedyError(f"{case.resource} already starts its pods in parallel, and service/{name} publishes them")
    return Plan("; ".join(summaries), tuple(steps), risks)


@_remedy(pod="its name")
def _delete_pod(case: Case, context: RemedyContext) -> Plan:
    """Delete a pod.

    With the strategy OnDelete it replaces all pods of an older revision, one at a time, and waits for each to be ready.
    """
    pod = context.pod()
    uid, revision = context.parameters.get("uid"), context.parameters.get("revision")
    if "pod" not in context.parameters and uid and pod.pod["metadata"].get("uid") != uid:
        raise RemedyError(f"{pod.name} was replaced after the diagnosis")
    if revision and case.hash_of(pod) != revision:
        raise RemedyError(f"{pod.name} is not of revision {revision} any more")
    if pod.stage == "lost":
        raise RemedyError(f"the node of {pod.name} is unreachable, so the pod may still run there")
    if case.strategy == "OnDelete" and case.outdated:
        return _drift(case)
    summary = f"delete {pod.name}, of {case.resource}"
    step = PlanStep(summary, Delete(ObjectRef.of(pod.pod)), pod.pod, unready=not pod.is_healthy)
    risk = "the new pod has the same template: if that is the cause, it fails too"
    if case.update_hash and not case.updated(pod):
        risk = f"the new pod runs {case.update_hash}: it fails too if that template is wrong"
    return Plan(summary, (step,), (risk,))


def _drift(case: Case) -> Plan:
    """Replace the pods of older revisions one at a time."""
    pods = replacement_order(case, case.outdated)
    steps: list[PlanStep] = []
    for pod in pods:
        ref, older = ObjectRef.of(pod.pod), f"of the older revision {case.hash_of(pod)}"
        if pod.is_healthy:
            steps.append(PlanStep(f"evict {pod.name}, {older}", Evict(ref), pod.pod, waits_for_gate=True))
        else:
            steps.append(
                PlanStep(f"delete {pod.name}: it is not ready, and {older}", Delete(ref), pod.pod, unready=True)
            )
        if case.kind == "StatefulSet":
            uid = str(pod.pod["metadata"].get("uid") or "")
            steps.append(PlanStep(f"wait until {pod.name} is replaced and ready", Wait(ref, "replaced", uid)))
    summary = f"replace {names(pods)} of {case.resource}, one at a time"
    return Plan(summary, tuple(steps), ("the new template is not verified beyond the health of each new pod",))


@_remedy(pod="its name")
def _evict_pod(case: Case, context: RemedyContext) -> Plan:
    """Evict a pod."""
    pod = context.pod()
    summary = f"evict {pod.name}, of {case.resource}"
    return Plan.of(summary, Evict(ObjectRef.of(pod.pod)), pod.pod, "the new pod has the same template")


@_remedy(node="its name", needs=(NODES,))
def _cordon(case: Case, context: RemedyContext) -> Plan:
    """Cordon a node."""
    node = context.object("Node", "node")
    name = name_of(node)
    if node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is already cordoned")
    return Plan.of(f"cordon {name}", cordon(name), node, "pods whose volumes are there cannot start anywhere else")


@_remedy(node="its name", needs=(NODES,))
def _uncordon(case: Case, context: RemedyContext) -> Plan:
    """Uncordon a node."""
    node = context.object("Node", "node")
    name = name_of(node)
    if not node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is not cordoned")
    if drain := recorded_in(node):
        raise RemedyError(f"{drain.text}: to end it, run {drain.abort}")
    if (condition(node, "Ready") or {}).get("status") not in (None, "True"):
        raise RemedyError(f"{name} is not ready: pods would go to a node that cannot run them")
    return Plan.of(
        f"uncordon {name}", cordon(name, False), node, "it may be cordoned because it is broken or under maintenance"
    )


@_remedy(budget="its name")
def _budget(case: Case, context: RemedyContext) -> Plan:
    """Let a PodDisruptionBudget allow one disruption."""
    name = context.chosen("PodDisruptionBudget", "budget")
    budget = next((b for b in case.budgets if b.name == name), None)
    if budget is None:
        raise RemedyError(f"no PDB {name} selects the pods of {case.resource}")
    if not budget.never_allows:
        raise RemedyError(
            f"PDB {name} allows a disruption while all pods are healthy ({budget.summary}): fix the pods instead"
        )
    spec: Obj = budget.obj["spec"]
    change: Obj = {"maxUnavailable": 1}
    if spec.get("minAvailable") is not None:
        change["minAvailable"] = None
    summary = f"let PDB {name} allow one of {case.desired} pods to be unavailable ({budget.summary} now)"
    risks = ["while one pod is down for maintenance, fewer further failures are tolerated"]
    if case.desired <= 2:
        risks = [
            f"of {case.desired} replicas a single disruption takes down {'all' if case.desired <= 1 else 'the majority'}: drains will interrupt the workload"
        ]
    return Plan.of(summary, Patch(ObjectRef.of(budget.obj), {"spec": change}), budget.obj, *risks)


def remedies_for(case: Case, finding: Hypothesis) -> Iterator[Remedy]:
    """Yield the remedies for a finding, in the order in which they are tried."""
    yield from finding.advice.remedies
    if finding.cause == "bootstrap-deadlock":
        yield Remedy("start-together", case.label)
    limit = f"count/{REVISION_RESOURCES.get(case.kind, '')}"
    for quota in case.listed("resourcequotas") if finding.cause == "writes-rejected" else ():
        hard, used = field_at(quota, "spec", "hard").get(limit), field_at(quota, "status", "used").get(limit, "0")
        if hard is not None and compare(used, hard) >= 0:  # It has no room for the newest revision.
            yield Remedy("quota", label_of(quota), ((limit, add(used, "1")),))


@_remedy(fields={"*": "a limit and its new amount, e.g. pods=12; default: what the missing pods need"})
def _quota(case: Case, context: RemedyContext) -> Plan:
    """Raise a quota."""
    quota = context.object("ResourceQuota", "quota")
    name = name_of(quota)
    hard: dict[str, str] = quota["spec"].get("hard") or {}
    limits = {k: context.quantity(k) or "" for k in context.parameters if k not in ("namespace", "missing", "quota")}
    if unknown := [k for k in limits if k not in hard]:
        raise RemedyError(f"quota {name} does not limit {unknown[0]} (it limits {', '.join(sorted(hard))})")
    limits = limits or _needed(case, quota, context.text("missing"))
    raised = {k: v for k, v in limits.items() if compare(v, hard[k]) > 0}
    if not raised:
        raise RemedyError(f"quota {name} has room for the missing pods of {case.resource}: raising it would not help")
    used = status_of(quota).get("used") or {}
    summary = f"raise quota {name}: " + ", ".join(f"{k} from {hard[k]} to {v}" for k, v in sorted(raised.items()))
    step = PlanStep(summary, Patch(ObjectRef.of(quota), {"spec": {"hard": raised}}), quota)
    facts = tuple(
        f"{k}: {used.get(k, '?')} of {hard[k]} used, {plural(case.missing_count, 'pod')} of {case.resource} missing"
        for k in sorted(raised)
    )
    return Plan(summary, (step,), ("a quota may be there to protect other tenants: ask its owner",), facts)


def _needed(case: Case, quota: Obj, missing: str) -> dict[str, str]:
    """Return the limits that all missing pods need, and at least the amount in the message of the refusal."""
    hard: dict[str, str] = quota["spec"].get("hard") or {}
    used: dict[str, str] = status_of(quota).get("used") or {}
    pod: Obj = {"metadata": {"name": "", "namespace": case.namespace}, "spec": case.pod_spec}
    amounts = {name: amount for name, amount in usage("pods", pod).items() if name in hard and parse(amount) > 0}
    limits = {name: reduce(add, [amount] * case.missing_count, used.get(name, "0")) for name, amount in amounts.items()}
    for part in missing.split(","):
        name, _, amount = (t.strip() for t in part.partition("="))
        if name in hard and amount:
            limits[name] = max(limits.get(name, "0"), add(hard[name], amount), key=parse)
    return limits


@_remedy(claim="its name", size="its new size, e.g. 20Gi", needs=(ListRequest(CLASSES, "cluster"),))
def _expand(case: Case, context: RemedyContext) -> Plan:
    """Expand a PVC."""
    claim = context.object("PersistentVolumeClaim", "claim")
    name, present = name_of(claim), requested_storage(claim)
    if is_terminating(claim):
        raise RemedyError(f"PVC {name} is being deleted")
    if status_of(claim).get("phase") != "Bound":
        raise RemedyError(f"PVC {name} is not bound: only a bound PVC can be expanded")
    storage_class = case.evidence.get(CLASSES, "", storage_class_name(claim))
    if storage_class is None or not storage_class.get("allowVolumeExpansion"):
        problem = "was not found" if storage_class is None else "does not allow it (allowVolumeExpansion)"
        raise RemedyError(f"PVC {name} cannot be expanded: its class {storage_class_name(claim) or '(none)'} {problem}")
    size = context.quantity("size")
    if size is None:
        raise MissingValueError(f"specify the size: --param size=AMOUNT (PVC {name} requests {present} now)")
    if compare(size, present) <= 0:
        raise RemedyError(f"PVC {name} already requests {present}: a PVC cannot shrink")
    summary = f"expand PVC {name} from {present} to {size}"
    body = {"spec": {"resources": {"requests": {"storage": size}}}}
    risks = ["a larger volume costs more"]
    templates = map(name_of, case.spec.get("volumeClaimTemplates") or ())
    if made_from := next((t for t in templates if name.startswith(f"{t}-{case.name}-")), None):
        field = f"spec.volumeClaimTemplates.{made_from}.spec.resources.requests.storage"
        risks.append(
            f"the template of {case.resource} keeps the old size for new replicas: change it afterwards with --remedy recreate "
            f"--param {field}={size}"
        )
    return Plan.of(summary, Patch(ObjectRef.of(claim), body), claim, *risks, irreversible="a PVC cannot shrink")


@_remedy(
    claim="its name",
    needs=(
        ListRequest(VOLUMES, "cluster"),
        ListRequest("volumeattachments.storage.k8s.io", "cluster"),
        ListRequest("jobs.batch"),
        ListRequest("cronjobs.batch"),
    ),
)
def _remove_claim(case: Case, context: RemedyContext) -> Plan:
    """Delete an unused PVC."""
    claim = context.object("PersistentVolumeClaim", "claim")
    name = name_of(claim)
    if is_terminating(claim):
        raise RemedyError(f"PVC {name} is already terminating")
    for resource in ("pods", VOLUMES, *MOUNTING):
        if not case.evidence.was_read(resource, case.namespace):
            raise RemedyError(f"{resource} could not be read, so PVC {name} may be in use")
    if user := next(_users(case, claim), ""):
        raise RemedyError(f"PVC {name} is in use: {user}")
    use = next(one for one in claims_of(case.evidence, case.namespace) if name_of(one.obj) == name)
    if reason := next(reasons_to_keep(use, case.evidence), None):
        raise RemedyError(reason)
    volume = case.evidence.get(VOLUMES, "", volume_name(claim))
    risk = "its volume is kept (Retain), released and not bound to a PVC"
    if reclaim_policy(volume or {"spec": {}}) != "Retain":
        risk = f"its volume {volume_name(claim) or '(none)'} is deleted with it: the data is permanently lost"
        risk += f". To keep a snapshot, use: {quorate('claims', 'delete', name, n=case.namespace)}"
    plan = Plan.of(f"delete PVC {name}", Delete(ObjectRef.of(claim)), claim, risk, irreversible="the PVC is deleted")
    return replace(plan, facts=_holds(claim, volume), needs_yes=True)


def _holds(claim: Obj, volume: Obj | None) -> tuple[str, ...]:
    meta, status, spec = claim["metadata"], status_of(claim), spec_of(volume or {})
    size = field_at(status, "capacity").get("storage") or requested_storage(claim)
    source = field_at(spec, "csi").get("volumeHandle") or "no CSI volume"
    return (
        f"PVC {meta['name']} holds {size} of class {storage_class_name(claim) or '(none)'}",
        f"it was created {meta.get('creationTimestamp') or 'at an unknown time'}, and is {status.get('phase') or 'of unknown phase'}",
        f"volume {name_of(volume)} ({source}), reclaim policy {reclaim_policy(volume)}"
        if volume
        else "its volume was not found, so its reclaim policy is unknown",
    )


MOUNTING = (
    "statefulsets.apps",
    "deployments.apps",
    "daemonsets.apps",
    "replicasets.apps",
    "jobs.batch",
    "cronjobs.batch",
)
"""Workloads whose pod template may mount a PVC."""


def _users(case: Case, claim: Obj) -> Iterator[str]:
    """Describe who uses a PVC: its owner, a pod, a workload whose template mounts it, a replica of a StatefulSet, or a node."""
    name, volume = name_of(claim), volume_name(claim)
    yield from (f"{owner['kind'].lower()}/{owner.get('name')} owns it" for owner in owners_of(claim))
    yield from (f"pod {name_of(pod)} mounts it" for pod in case.pods_with_claim(name))
    for workload in (w for resource in MOUNTING for w in case.listed(resource)):
        if name in claim_names({"spec": field_at(workload, *pod_template_path(workload["kind"]), "spec")}):
            yield f"{workload['kind']} {name_of(workload)} mounts it"
    for members in case.listed("statefulsets.apps"):
        for template in claim_templates(members):
            ordinal = name.removeprefix(f"{name_of(template)}-{name_of(members)}-")
            if ordinal != name and ordinal.isdecimal() and int(ordinal) in ordinals(members):
                yield f"it belongs to replica {ordinal} of StatefulSet {name_of(members)}"
    for attached in case.evidence.list("volumeattachments.storage.k8s.io"):
        if volume and field_at(attached, "spec", "source").get("persistentVolumeName") == volume:
            yield f"its volume is attached to node {attached['spec'].get('nodeName')}"
