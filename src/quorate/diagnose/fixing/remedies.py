"""The remedies of --fix. Each only plans, and raises RemedyError if it does not apply: executor.py executes."""

from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from functools import partial
from typing import Any

from quorate.checks.misconfigurations import PUBLISH
from quorate.checks.resources import AUTOSCALERS, BUDGETS, CLAIMS, CLASSES, VOLUMES
from quorate.diagnose.case import Case, names
from quorate.diagnose.fixing.executor import MissingValueError, Plan, PlanStep, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.rollouts import (
    KINDS_WITH_REVISIONS,
    choose_revision,
    come_back_unchanged,
    delete_blocking_pods,
    reached_too_late,
    revert,
    suggest_rollback,
)
from quorate.diagnose.workload import REVISION_RESOURCES, desired_pods, pods_on
from quorate.kube import Obj, go_yaml
from quorate.kube.claims import reclaim_policy, requested_storage, storage_class_name, volume_name
from quorate.kube.indexer import key_of
from quorate.kube.objects import (
    annotations_of,
    containers_in,
    controller_of,
    field_at,
    metadata_of,
    name_of,
    owners_of,
    spec_of,
    status_of,
    without,
)
from quorate.kube.pod import claim_names, condition, is_active, is_terminating
from quorate.kube.quantity import add, compare, parse
from quorate.kube.quota import usage
from quorate.kube.selectors import selector
from quorate.kube.stateful_sets import claim_templates, ordinals
from quorate.model.evidence import ListRequest
from quorate.model.external_owners import managed_fields_of
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch, Remedy, Wait, cordon, scale
from quorate.model.pod_state import PodState
from quorate.model.wording import plural, verb


@dataclass(frozen=True, slots=True)
class RemedyContext:
    """The case, the target ("Pod/web-0") and the parameters of a remedy. Values of --param override those of the cause."""

    case: Case
    target: str
    parameters: dict[str, Any]

    def chosen(self, kind: str, key: str) -> str:
        """Return the name of the object of this kind: from --param KEY=NAME, or from the target. Raises RemedyError if neither has it."""
        given = self.text(key)
        kind_, _, name = self.target.partition("/")
        found = given or (name if kind_ == kind else "")
        if not found:
            raise RemedyError(f"specify the {kind}: --param {key}=NAME")
        return found

    def object(self, kind: str, resource: str, key: str, *, namespaced: bool = True) -> Obj:
        """Return the object as it was read. Raises RemedyError if it is missing."""
        name = self.chosen(kind, key)
        namespace = self.case.namespace if namespaced else ""
        found = self.case.evidence.get(resource, namespace, name)
        if found is None:
            problem = "does not exist" if self.case.evidence.was_read(resource, namespace) else "was not read"
            raise RemedyError(f"{kind.lower()}/{name} {problem}{f' in {namespace}' if namespace else ''}")
        return found

    def text(self, key: str) -> str:
        """Return a parameter; "" if it was not given."""
        return str(self.parameters.get(key) or "")

    def node(self) -> Obj:
        return self.object("Node", "nodes", "node", namespaced=False)

    def claim(self) -> Obj:
        return self.object("PersistentVolumeClaim", CLAIMS, "claim")

    def workload(self, *kinds: str) -> Obj:
        """Return the workload of the case. Raises RemedyError if it is of another kind."""
        if self.case.kind not in kinds:
            raise RemedyError(f"{self.case.resource} is a {self.case.kind}: this is for a {' or '.join(kinds)}")
        return self.case.obj

    def pod(self) -> PodState:
        """Return the pod that the remedy is for. Raises RemedyError if the case has no such pod."""
        name = self.chosen("Pod", "pod")
        for pod in self.case.pods:
            if pod.name == name:
                return pod
        known = ", ".join(p.name for p in self.case.pods) or "none"
        raise RemedyError(f"{self.case.resource} has no pod {name} (it has: {known})")

    def number(self, key: str) -> int | None:
        """Return a whole number; None if it was not given. Raises RemedyError."""
        value = self.parameters.get(key)
        if value is None or value == "":
            return None
        try:
            number = int(str(value))
        except ValueError:
            raise RemedyError(f"--param {key}={value}: not a whole number") from None
        if number < 0:
            raise RemedyError(f"--param {key}={value}: must not be negative")
        return number

    def quantity(self, key: str) -> str | None:
        """Return a quantity such as "512Mi"; None if it was not given. Raises RemedyError."""
        value = self.parameters.get(key)
        if value is None or value == "":
            return None
        try:
            if parse(str(value)) <= 0:
                raise ValueError
        except ValueError:
            raise RemedyError(f"--param {key}={value}: not a quantity (write it like 512Mi, 20Gi or 250m)") from None
        return str(value)


Planner = Callable[[RemedyContext], Plan]
Suggest = Callable[[Case, Hypothesis], Remedy | None]


@dataclass(frozen=True, slots=True)
class RemedyKind:
    """A remedy that `Remedy.name` or --remedy names.

    parameters   the names that --param accepts, with descriptions; "*" accepts any name
    needs        lists to request in addition to those of the diagnosis
    suggest      proposes it for findings whose cause does not name it
    """

    id: str
    title: str
    parameters: dict[str, str]
    needs: tuple[ListRequest, ...]
    plan: Planner
    suggest: Suggest | None


REMEDIES: dict[str, RemedyKind] = {}
TO_REVISION = {"to": "the revision's number (kubectl rollout history) or name; default: the last healthy one"}
ONLY_THE_TEMPLATE = "a rollback restores only the template: replicas, strategy and data stay as they are"


def _remedy(
    id: str,
    title: str,
    parameters: dict[str, str] | None = None,
    needs: tuple[ListRequest, ...] = (),
    suggest: Suggest | None = None,
) -> Callable[[Planner], Planner]:
    def register(plan: Planner) -> Planner:
        REMEDIES[id] = RemedyKind(id, title, parameters or {}, needs, plan, suggest)
        return plan

    return register


@_remedy("undo", "Roll back to an earlier revision", TO_REVISION, suggest=partial(suggest_rollback, "undo"))
def _plan_undo(context: RemedyContext) -> Plan:
    """Restores the template of an earlier revision, like `kubectl rollout undo`. Only the template changes."""
    case = context.case
    context.workload(*KINDS_WITH_REVISIONS)
    if case.kind == "Deployment" and case.spec.get("paused"):
        raise RemedyError(f"{case.resource} is paused: nothing would be rolled out; resume it first (--remedy resume)")
    if case.ordered and any(not p.is_healthy and p.stage not in ("terminating", "lost") for p in case.pods):
        raise RemedyError(
            f"{case.resource} is OrderedReady and a pod of it is not ready: a rollback alone would wait for it forever "
            "(--remedy fix-then-delete)"
        )
    to = choose_revision(case, context.text("to"))
    first = max((p for p in case.pods if case.hash_of(p) != to.hash), key=lambda p: p.ordinal, default=None)
    if first is not None and first.stage == "ready" and (broken := reached_too_late(case)):
        raise RemedyError(
            f"a rollback of {case.resource} would not reach its broken pods first, but restart {first.name}, which still serves: "
            f"set updateStrategy OnDelete, roll back, delete {names(broken)}, and set it back when all are ready"
        )
    return Plan(
        f"roll back {case.resource} to revision {to.number}",
        (revert(case, to),),
        (ONLY_THE_TEMPLATE, "all pods of the current revision are replaced"),
    )


@_remedy(
    "fix-then-delete",
    "Roll back to an earlier revision, then delete the pods that block it",
    TO_REVISION,
    suggest=partial(suggest_rollback, "fix-then-delete"),
)
def _plan_fix_then_delete(context: RemedyContext) -> Plan:
    """Rolls back to a healthy revision, then deletes the pods of the bad one that never became ready.

    An ordered StatefulSet waits for such a pod before it replaces any, so a rollback alone has no effect. If the pod is
    deleted before the rollback, the new one fails too.
    """
    case = context.case
    context.workload("StatefulSet", "DaemonSet")
    to = choose_revision(case, context.text("to"))
    deletions = delete_blocking_pods(case, to.hash)
    if not deletions:
        raise RemedyError(
            f"no pod of {case.resource} blocks a rollout: only the template needs a rollback (--remedy undo)"
        )
    return Plan(
        f"roll back {case.resource} to revision {to.number}, then delete the pods that block it",
        (revert(case, to), *deletions),
        (ONLY_THE_TEMPLATE, "data that the bad revision wrote to its volumes stays there"),
    )


@_remedy("pause", "Pause the rollout")
def _plan_pause(context: RemedyContext) -> Plan:
    """Pauses a Deployment to stop a bad rollout. Running pods keep running."""
    obj = context.workload("Deployment")
    if obj["spec"].get("paused"):
        raise RemedyError(f"{context.case.resource} is already paused")
    summary = f"pause {context.case.resource}"
    return Plan.of(
        summary,
        Patch(context.case.ref, {"spec": {"paused": True}}),
        obj,
        "pods that fail are still replaced, but changes of the template are not rolled out until you resume it",
    )


@_remedy("resume", "Resume the rollout")
def _plan_resume(context: RemedyContext) -> Plan:
    """Resumes a paused Deployment, which rolls out its pending changes."""
    obj = context.workload("Deployment")
    if not obj["spec"].get("paused"):
        raise RemedyError(f"{context.case.resource} is not paused")
    summary = f"resume {context.case.resource}"
    return Plan.of(
        summary,
        Patch(context.case.ref, {"spec": {"paused": None}}),
        obj,
        "all changes made while it was paused are rolled out at once",
    )


@_remedy("partition", "Set the partition", {"to": "the lowest ordinal that is updated; 0 updates all"})
def _plan_partition(context: RemedyContext) -> Plan:
    """Lowers or raises the partition of a StatefulSet, which decides how many pods get the newest revision."""
    case = context.case
    obj = context.workload("StatefulSet")
    if case.strategy != "RollingUpdate":
        raise RemedyError(f"{case.resource} has the strategy {case.strategy}: a partition is for RollingUpdate")
    to = context.number("to")
    if to is None:
        raise MissingValueError(f"specify the ordinal: --param to=N (it is {case.partition} now)")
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
    return Plan.of(summary, Patch(case.ref, body), obj, *risks)


@_remedy("scale", "Change the number of replicas", {"to": "how many replicas"}, needs=(ListRequest(AUTOSCALERS),))
def _plan_scale(context: RemedyContext) -> Plan:
    """Changes the number of replicas, unless that would lose the majority or data."""
    case = context.case
    obj = context.workload("StatefulSet", "Deployment", "ReplicaSet")
    to = context.number("to")
    if to is None:
        raise MissingValueError(f"specify the replicas: --param to=N (it has {case.desired} now)")
    if to == case.desired:
        raise RemedyError(f"{case.resource} already has {to} replicas")
    if reason := _autoscaled(case):
        raise RemedyError(reason)
    risks = []
    if case.kind == "StatefulSet" and to < case.desired:
        risks.append("remove the members from the cluster first, or the others count them as failed")
        if case.spec.get("volumeClaimTemplates"):
            risks.append("the PVCs of the deleted pods remain, and still cost money")
    if to > case.desired:
        risks.append("the new pods need node capacity and quota")
    summary = f"scale {case.resource} from {case.desired} to {to}"
    return Plan.of(summary, scale(case.ref, to), obj, *risks)


def _autoscaled(case: Case) -> str | None:
    """Find an autoscaler by its object, or by its writes through the scale subresource."""
    for scaler in case.evidence.list(AUTOSCALERS, case.namespace):
        target = scaler["spec"].get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == (case.kind, case.name):
            return f"autoscaler {name_of(scaler)} sets the replicas of {case.resource}: change its limits instead"
    for write in managed_fields_of(case.obj):
        if write.subresource == "scale" and write.manager in ("kube-controller-manager", "keda", "keda-operator"):
            return f"an autoscaler sets the replicas of {case.resource}: change its limits instead"
    return None


@_remedy(
    "resources",
    "Set a container's resources",
    {
        "container": "which one, if there are several",
        "memory": "its memory limit",
        "cpu": "its CPU limit",
        "requests.memory": "its memory request",
        "requests.cpu": "its CPU request",
    },
)
def _plan_resources(context: RemedyContext) -> Plan:
    """Sets the limits and requests of a container. The user has to give the amounts."""
    case = context.case
    obj = context.workload("StatefulSet", "Deployment", "DaemonSet")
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
    new = {**present, **({"limits": limits} if limits else {}), **({"requests": requests} if requests else {})}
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
    step = PlanStep(summary, Patch(case.ref, body, "json"), obj)
    return Plan(summary, (step, *delete_blocking_pods(case)), ("all its pods are replaced, one at a time",))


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


GONE = ("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink", "deletionTimestamp")
IDENTITY = ("spec.selector", "spec.template.metadata.labels")


@_remedy(
    "recreate",
    "Re-create the workload without deleting its pods",
    {"*": "a field and its new value, e.g. spec.podManagementPolicy=Parallel; in a list spec.LIST.NAME.FIELD"},
)
def _plan_recreate(context: RemedyContext) -> Plan:
    """Changes immutable fields: deletes the workload without its pods and PVCs, and re-creates it."""
    case = context.case
    obj = context.workload("StatefulSet", "Deployment", "DaemonSet")
    meta = obj["metadata"]
    if not context.parameters:
        raise MissingValueError("specify the change: --param spec.FIELD=VALUE, e.g. spec.podManagementPolicy=Parallel")
    if meta.get("finalizers"):
        raise RemedyError(
            f"{case.resource} has finalizers ({', '.join(meta['finalizers'])}): their controllers have to remove them first"
        )
    retention = case.spec.get("persistentVolumeClaimRetentionPolicy") or {}
    if retention.get("whenDeleted") == "Delete":
        raise RemedyError(
            f"{case.resource} deletes its PVCs when it is deleted (persistentVolumeClaimRetentionPolicy.whenDeleted is Delete): "
            "set that to Retain first"
        )
    spec: Obj = obj["spec"]
    for path, value in context.parameters.items():
        if not path.startswith("spec.") or path.startswith(IDENTITY):
            raise RemedyError(
                f"--param {path}: {'its pods would be orphaned' if path.startswith(IDENTITY) else 'only fields under spec can be changed'}"
            )
        spec = _set(spec, path.split(".")[1:], _value(value), path)
    if spec == obj["spec"]:
        raise RemedyError(f"{case.resource} already has these values")
    new = {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "metadata": without(meta, *GONE), "spec": spec}
    ref = ObjectRef.of(obj)
    changes = ", ".join(f"{p} = {v}" for p, v in context.parameters.items())
    return Plan(
        f"re-create {case.resource} without deleting its pods, with {changes}",
        (
            PlanStep(
                f"delete {case.resource} alone: its pods and PVCs stay (--cascade=orphan)",
                Delete(ref, orphan=True),
                obj,
            ),
            PlanStep(f"wait until {case.resource} is gone", Wait(ref, "gone", meta["uid"])),
            PlanStep(f"re-create {case.resource} with {changes}", Create(ref, new)),
        ),
        (
            "until it is re-created, failed pods are not replaced",
            "revisions that the new object does not adopt are lost from its history",
        ),
    )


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


def _suggest_start_together(case: Case, finding: Hypothesis) -> Remedy | None:
    return Remedy("start-together", case.label) if finding.cause == "bootstrap-deadlock" else None


@_remedy(
    "start-together",
    "Start the pods of a StatefulSet in parallel and publish their addresses",
    suggest=_suggest_start_together,
)
def _plan_start_together(context: RemedyContext) -> Plan:
    """Lets the pods of an ordered StatefulSet start together and find each other before they are ready.

    Members that form a cluster wait for each other. Under OrderedReady the second pod is not created before the first is ready.
    Without publishNotReadyAddresses no pod has a DNS name before it is ready. So both have to change.
    """
    case = context.case
    context.workload("StatefulSet")
    name = str(case.spec.get("serviceName") or "")
    service = case.evidence.get("services", case.namespace, name)
    if service is None:
        problem = "does not exist" if case.evidence.was_read("services", case.namespace) else "was not read"
        raise RemedyError(f"service/{name} {problem}: without it the pods of {case.resource} have no DNS names")
    steps: list[PlanStep] = []
    summaries: list[str] = []
    risks: tuple[str, ...] = ()
    if not service["spec"].get("publishNotReadyAddresses"):
        summaries.append(f"publish the addresses of pods that are not ready in service/{name}")
        change = Patch(ObjectRef.of(service), PUBLISH)
        steps.append(PlanStep(summaries[0], change, service))
        risks = (f"clients that resolve {name} also get pods that are not ready",)
    if case.ordered:
        recreation = _plan_recreate(RemedyContext(case, context.target, {"spec.podManagementPolicy": "Parallel"}))
        summaries.append(recreation.summary)
        steps += recreation.steps
        risks += (*recreation.risks, "a Parallel StatefulSet starts and stops pods without waiting for each other")
    if not steps:
        raise RemedyError(f"{case.resource} already starts its pods in parallel, and service/{name} publishes them")
    return Plan("; ".join(summaries), tuple(steps), risks)


@_remedy("delete-pod", "Delete a pod", {"pod": "its name"})
def _plan_delete_pod(context: RemedyContext) -> Plan:
    """Deletes a pod so that its controller re-creates it, if PDBs and quorum allow it.

    With the strategy OnDelete it replaces all pods of an older revision, one at a time, and waits for each to be ready.
    """
    case, pod = context.case, context.pod()
    uid, revision = context.parameters.get("uid"), context.parameters.get("revision")
    if "pod" not in context.parameters and uid and pod.pod["metadata"].get("uid") != uid:
        raise RemedyError(f"{pod.name} was replaced after the diagnosis")
    if revision and case.hash_of(pod) != revision:
        raise RemedyError(f"{pod.name} is not of revision {revision} any more")
    if controller_of(pod.pod) is None:
        raise RemedyError(f"{pod.name} has no controller that would re-create it")
    if pod.stage == "terminating":
        raise RemedyError(f"{pod.name} is already terminating, and a deletion is never forced automatically")
    if pod.stage == "lost":
        raise RemedyError(f"the node of {pod.name} is unreachable, so the pod may still run there")
    if case.strategy == "OnDelete" and case.outdated:
        return _drift(case)
    summary = f"delete {pod.name}, of {case.resource}"
    step = PlanStep(summary, Delete(ObjectRef.of(pod.pod)), pod.pod, unready=not pod.is_healthy)
    return Plan(summary, (step,), _risks(case, pod))


def _risks(case: Case, pod: PodState) -> tuple[str, ...]:
    if case.update_hash and not case.updated(pod):
        return (f"the new pod runs {case.update_hash}: it fails too if that template is wrong",)
    return ("the new pod has the same template: if that is the cause, it fails too",)


def _drift(case: Case) -> Plan:
    """Replace pods that are not ready first, then by descending ordinal, as a rolling update does."""
    pods = sorted(case.outdated, key=lambda p: (p.is_healthy, -p.ordinal))
    steps: list[PlanStep] = []
    for pod in pods:
        ref, older = ObjectRef.of(pod.pod), f"of the older revision {case.hash_of(pod)}"
        if pod.is_healthy:
            steps.append(PlanStep(f"evict {pod.name}, {older}", Evict(ref), pod.pod, wait_for_budget=True))
        else:
            steps.append(
                PlanStep(f"delete {pod.name}: it is not ready, and {older}", Delete(ref), pod.pod, unready=True)
            )
        if case.kind == "StatefulSet":
            uid = str(pod.pod["metadata"].get("uid") or "")
            steps.append(PlanStep(f"wait until {pod.name} is replaced and ready", Wait(ref, "replaced", uid)))
    summary = f"replace {names(pods)} of {case.resource}, one at a time"
    return Plan(summary, tuple(steps), ("check that the members are in sync: the fix only waits until they are ready",))


@_remedy("evict-pod", "Evict a pod", {"pod": "its name"})
def _plan_evict_pod(context: RemedyContext) -> Plan:
    """Evicts a pod: its PDBs have to allow the deletion."""
    pod = context.pod()
    if controller_of(pod.pod) is None:
        raise RemedyError(f"{pod.name} has no controller that would re-create it")
    if pod.stage == "terminating":
        raise RemedyError(f"{pod.name} is already terminating")
    summary = f"evict {pod.name}, of {context.case.resource}"
    return Plan.of(summary, Evict(ObjectRef.of(pod.pod)), pod.pod, "the new pod has the same template")


@_remedy("cordon", "Cordon a node", {"node": "its name"}, needs=(ListRequest("nodes", "cluster"),))
def _plan_cordon(context: RemedyContext) -> Plan:
    """Cordons a node: no new pods are scheduled there, and running pods stay."""
    node = context.node()
    name = name_of(node)
    if node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is already cordoned")
    return Plan.of(f"cordon {name}", cordon(name), node, "pods whose volumes are there cannot start anywhere else")


@_remedy("uncordon", "Uncordon a node", {"node": "its name"}, needs=(ListRequest("nodes", "cluster"),))
def _plan_uncordon(context: RemedyContext) -> Plan:
    """Uncordons a node, so that pods can be scheduled there again."""
    node = context.node()
    name = name_of(node)
    if not node["spec"].get("unschedulable"):
        raise RemedyError(f"{name} is not cordoned")
    if (condition(node, "Ready") or {}).get("status") not in (None, "True"):
        raise RemedyError(f"{name} is not ready: pods would go to a node that cannot run them")
    return Plan.of(
        f"uncordon {name}", cordon(name, False), node, "it may be cordoned because it is broken or under maintenance"
    )


MIRROR = "kubernetes.io/config.mirror"


@_remedy(
    "drain",
    "Drain a node",
    {"node": "its name", "emptydir": "yes: the contents of emptyDir volumes may be lost"},
    needs=(ListRequest("nodes", "cluster"), ListRequest("pods", "everywhere"), ListRequest(BUDGETS, "everywhere")),
)
def _plan_drain(context: RemedyContext) -> Plan:
    """Cordons a node and evicts its pods like `kubectl drain`, but also respects the quorum of each StatefulSet."""
    case = context.case
    node = context.node()
    name = name_of(node)
    for resource in ("pods", BUDGETS):
        if not case.evidence.was_read(resource):
            raise RemedyError(
                f"{resource} of all namespaces could not be read, so it is not known which pods may leave {name}"
            )
    evicted = [p for p in pods_on(case.evidence, name) if _goes(p)]
    for pod in evicted:
        _refuse(case, pod, str(context.parameters.get("emptydir") or "no"))
    steps: list[PlanStep] = []
    if not node["spec"].get("unschedulable"):
        steps.append(PlanStep(f"cordon {name}", cordon(name), node))
    for pod in sorted(evicted, key=key_of):
        meta, ref = pod["metadata"], ObjectRef.of(pod)
        steps.append(PlanStep(f"evict {meta['namespace']}/{meta['name']}", Evict(ref), pod, wait_for_budget=True))
        steps.append(PlanStep(f"wait until {meta['name']} has left {name}", Wait(ref, "gone", meta["uid"])))
    if not steps:
        raise RemedyError(f"{name} is cordoned, and no pod is left on it that a drain would evict")
    return Plan(
        f"drain {name}: {plural(len(evicted), 'pod')}",
        tuple(steps),
        (
            "the node stays cordoned until you uncordon it",
            "pods whose volumes are on this node cannot start anywhere else",
        ),
    )


def _goes(pod: Obj) -> bool:
    ref = controller_of(pod)
    if ref is not None and ref.get("kind") == "DaemonSet":
        return False
    if MIRROR in annotations_of(pod):
        return False
    return is_active(pod)


def _refuse(case: Case, pod: Obj, emptydir: str) -> None:
    """Raise RemedyError if an eviction would lose data, or if a PDB never allows it."""
    meta = pod["metadata"]
    pod_name = f"{meta['namespace']}/{meta['name']}"
    if controller_of(pod) is None:
        raise RemedyError(f"pod {pod_name} has no controller: after an eviction it is not re-created")
    if emptydir != "yes" and any(v.get("emptyDir") is not None for v in pod["spec"].get("volumes") or ()):
        raise RemedyError(
            f"pod {pod_name} has an emptyDir volume, whose contents would be lost: allow it with --param emptydir=yes"
        )
    for budget in case.evidence.list(BUDGETS, meta["namespace"]):
        status = status_of(budget)
        expected, required = int(status.get("expectedPods") or 0), int(status.get("desiredHealthy") or 0)
        if 0 < expected <= required and selector(spec_of(budget).get("selector")).matches(meta.get("labels")):
            raise RemedyError(
                f"PDB {name_of(budget)} of {meta['namespace']} never allows an eviction of {meta['name']}: it requires "
                f"{required} of {expected} pods"
            )


@_remedy("budget", "Let a PodDisruptionBudget allow one disruption", {"budget": "its name"})
def _plan_budget(context: RemedyContext) -> Plan:
    """Changes a PDB that never allows a disruption, so that it allows one."""
    case = context.case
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


KNOWN = ("namespace", "missing", "quota")


def _suggest_quota(case: Case, finding: Hypothesis) -> Remedy | None:
    """Suggest this remedy if a quota for revisions has no room for the newest one."""
    limit = f"count/{REVISION_RESOURCES.get(case.kind, '')}"
    if finding.cause != "writes-rejected":
        return None
    for quota in case.evidence.list("resourcequotas", case.namespace):
        hard = (quota["spec"].get("hard") or {}).get(limit)
        used = (status_of(quota).get("used") or {}).get(limit, "0")
        if hard is not None and compare(used, hard) >= 0:
            return Remedy("quota", f"ResourceQuota/{name_of(quota)}", ((limit, add(used, "1")),))
    return None


@_remedy(
    "quota",
    "Raise a quota",
    {"*": "a limit and its new amount, e.g. pods=12; default: what the missing pods need"},
    suggest=_suggest_quota,
)
def _plan_quota(context: RemedyContext) -> Plan:
    """Raises a quota by what the missing pods need. The sum is computed from the evidence."""
    case = context.case
    quota = context.object("ResourceQuota", "resourcequotas", "quota")
    name = name_of(quota)
    hard: dict[str, str] = quota["spec"].get("hard") or {}
    amounts = {k: str(v) for k, v in context.parameters.items() if k not in KNOWN}
    if amounts:
        limits = {k: context.quantity(k) or "" for k in amounts}
        for limit in limits:
            if limit not in hard:
                raise RemedyError(f"quota {name} does not limit {limit} (it limits {', '.join(sorted(hard))})")
    else:
        limits = _needed(case, quota, context.text("missing"))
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
    pod: Obj = {"metadata": {"name": "", "namespace": case.namespace}, "spec": spec_of(case.template)}
    limits: dict[str, str] = {}
    for name, amount in usage("pods", pod).items():
        if name in hard and parse(amount) > 0:
            need = used.get(name, "0")
            for _ in range(case.missing_count):
                need = add(need, amount)
            limits[name] = need
    for part in missing.split(","):
        name, _, amount = (t.strip() for t in part.partition("="))
        if name in hard and amount:
            min_ = add(hard[name], amount)
            if parse(limits.get(name, "0")) < Fraction(parse(min_)):
                limits[name] = min_
    return limits


@_remedy(
    "expand",
    "Expand a PVC",
    {"claim": "its name", "size": "its new size, e.g. 20Gi"},
    needs=(ListRequest(CLASSES, "cluster"),),
)
def _plan_expand(context: RemedyContext) -> Plan:
    """Increases the size of a PVC if its class allows it. The user has to give the size."""
    case = context.case
    claim = context.claim()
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
    risks = ["a PVC cannot shrink again, and a larger one costs more"]
    templates = [str(name_of(t)) for t in case.spec.get("volumeClaimTemplates") or ()]
    made_from = next((t for t in templates if name.startswith(f"{t}-{case.name}-")), None)
    if made_from is not None:
        field = f"spec.volumeClaimTemplates.{made_from}.spec.resources.requests.storage"
        risks.append(
            f"the template of {case.resource} keeps the old size for new replicas: change it afterwards with --remedy recreate "
            f"--param {field}={size}"
        )
    return Plan.of(summary, Patch(ObjectRef.of(claim), body), claim, *risks)


@_remedy(
    "remove-claim",
    "Delete an unused PVC",
    {"claim": "its name"},
    needs=(
        ListRequest(VOLUMES, "cluster"),
        ListRequest("volumeattachments.storage.k8s.io", "cluster"),
        ListRequest("jobs.batch"),
        ListRequest("cronjobs.batch"),
    ),
)
def _plan_remove_claim(context: RemedyContext) -> Plan:
    """Deletes a PVC that no workload uses. It is never suggested: the user has to name it and to give --yes."""
    case = context.case
    claim = context.claim()
    name = name_of(claim)
    if is_terminating(claim):
        raise RemedyError(f"PVC {name} is already terminating")
    for resource in ("pods", VOLUMES, *MOUNTING):
        if not case.evidence.was_read(resource, case.namespace):
            raise RemedyError(f"{resource} could not be read, so PVC {name} may be in use")
    owners = owners_of(claim)
    if owners:
        raise RemedyError(f"PVC {name} is in use: {owners[0]['kind'].lower()}/{owners[0].get('name')} owns it")
    user = _user(case, name)
    if user:
        raise RemedyError(f"PVC {name} is in use: {user}")
    volume = case.evidence.get(VOLUMES, "", volume_name(claim))
    policy = reclaim_policy(volume or {"spec": {}})
    is_deleted = policy != "Retain"
    summary = f"delete PVC {name}"
    risk = (
        f"its volume {claim['spec'].get('volumeName') or '(none)'} is deleted with it: the data is permanently lost"
        if is_deleted
        else "its volume is kept (Retain), released and not bound to a PVC"
    )
    return Plan(
        summary,
        (PlanStep(summary, Delete(ObjectRef.of(claim)), claim),),
        (risk,),
        _holds(claim, volume),
        needs_yes=True,
    )


def _holds(claim: Obj, volume: Obj | None) -> tuple[str, ...]:
    meta, status = claim["metadata"], status_of(claim)
    size = (status.get("capacity") or {}).get("storage") or requested_storage(claim)
    state = f"it was created {meta.get('creationTimestamp') or 'at an unknown time'}, and is {status.get('phase') or 'of unknown phase'}"
    out = [f"PVC {meta['name']} holds {size} of class {storage_class_name(claim) or '(none)'}", state]
    if volume is not None:
        spec = volume["spec"]
        driver = (spec.get("csi") or {}).get("driver")
        source = (
            f"csi {driver}, handle {spec['csi'].get('volumeHandle')}"
            if driver
            else ", ".join(k for k in spec if k in SOURCES)
        )
        out.append(
            f"volume {name_of(volume)} ({source or 'of unknown source'}), reclaim policy {spec.get('persistentVolumeReclaimPolicy')}"
        )
    else:
        out.append("its volume was not found, so its reclaim policy is unknown")
    return tuple(out)


MOUNTING = (
    "statefulsets.apps",
    "deployments.apps",
    "daemonsets.apps",
    "replicasets.apps",
    "jobs.batch",
    "cronjobs.batch",
)
"""Workloads whose pod template may mount a PVC."""
SOURCES = (
    "hostPath",
    "local",
    "nfs",
    "iscsi",
    "fc",
    "awsElasticBlockStore",
    "gcePersistentDisk",
    "azureDisk",
    "cephfs",
    "rbd",
)


def _user(case: Case, name: str) -> str | None:
    """Describe the user of a PVC: a pod, a workload whose template mounts it, a replica of a StatefulSet, or a node; None if unused."""
    pods = case.evidence.objects.indexed("pods", "claim", f"{case.namespace}/{name}")
    if pods:
        return f"pod {name_of(pods[0])} mounts it"
    for resource in MOUNTING:
        for workload in case.evidence.list(resource, case.namespace):
            spec: Obj = workload["spec"]
            spec = (spec.get("jobTemplate") or {}).get("spec") or spec
            if name in claim_names({"spec": field_at(spec, "template", "spec")}):
                return f"{workload['kind']} {name_of(workload)} mounts it"
    for stateful_set in case.evidence.list("statefulsets.apps", case.namespace):
        start = ordinals(stateful_set).start
        for template in claim_templates(stateful_set):
            prefix = f"{name_of(template)}-{name_of(stateful_set)}-"
            ordinal = name.removeprefix(prefix)
            if ordinal != name and ordinal.isdecimal() and start <= int(ordinal) < start + desired_pods(stateful_set):
                return f"it belongs to replica {ordinal} of StatefulSet {name_of(stateful_set)}"
    claim = case.evidence.get(CLAIMS, case.namespace, name)
    volume = field_at(claim, "spec").get("volumeName")
    for attached in case.evidence.list("volumeattachments.storage.k8s.io"):
        if volume and (attached["spec"].get("source") or {}).get("persistentVolumeName") == volume:
            return f"its volume is attached to node {attached['spec'].get('nodeName')}"
    return None
