"""A fix is data: what to do to which objects.

    Fix(title, steps, risk)
    Action = Patch | Create | Delete | Evict | Wait | Manual

Everything else is derived from the actions: the objects afterwards (`apply_actions`), the commands (kubectl.py), the pods
that go down (disruption.py), and the requests that `--fix` sends.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, reduce
from typing import Any, ClassVar, Literal, assert_never

from quorate.kube import Obj, api_resources, go_yaml
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import MINUTE, Duration
from quorate.kube.patch import apply_patch, apply_plain_patch
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.patch.strategic import strategic_difference
from quorate.model.command import Command, placeholder
from quorate.model.manifests import ValuesPlace
from quorate.software.operations import Operation

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
ALL_CONTAINERS = placeholder("container")
"""The placeholder for a container name in a workload whose containers were not read."""


@cache
def _built_in(kind: str) -> api_resources.APIResource | None:
    return next((r for r in api_resources.built_in_resources() if r.kind == kind and r.stored), None)


@dataclass(frozen=True, slots=True)
class ObjectRef:
    """An object by its name. `namespace` is "" if its kind is cluster-scoped.

    `resource` is e.g. "statefulsets.apps". It follows from a built-in kind, and does not count in comparisons.
    """

    kind: str
    namespace: str
    name: str
    resource: str = field(default="", compare=False, repr=False)

    def __post_init__(self) -> None:
        if not self.resource and (known := _built_in(self.kind)) is not None:
            object.__setattr__(self, "resource", known.group_resource)

    @classmethod
    def of(cls, obj: Obj) -> "ObjectRef":
        """Return the reference to an object."""
        meta = obj["metadata"]
        name = meta.get("name") or meta.get("generateName") or ""
        return cls(obj["kind"], meta.get("namespace") or "", name, resource_of(obj) if obj.get("apiVersion") else "")

    @property
    def label(self) -> str:
        """A key: "StatefulSet/db". Users read `argument`."""
        return f"{self.kind}/{self.name}"

    @property
    def argument(self) -> str:
        """As kubectl takes it: "statefulset/db", "kafka.kafka.strimzi.io/prod"."""
        group = "" if api_resources.by_resource(self.resource) else self.resource.partition(".")[2]
        return f"{self.kind.lower()}{f'.{group}' if group else ''}/{self.name}"

    @property
    def full_name(self) -> str:
        """How every report names an object: "statefulset/db in prod". Beside a column of namespaces, use `argument`."""
        return f"{self.argument} in {self.namespace}" if self.namespace else self.argument

    @property
    def data(self) -> dict[str, str]:
        """The reference as it appears in JSON reports."""
        return {"kind": self.kind, "namespace": self.namespace, "name": self.name}

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"


@dataclass(frozen=True, slots=True)
class Patch:
    """A change of an object.

    type       "merge", "strategic" and "json" are those of the API. With "text" the body is (old, new): a replacement
               within the lines of its YAML, for a value that is too long or too secret to be repeated. Both texts
               end in a line break if `old` has to be the end of a line
    recreate   the field is immutable, so the object is deleted and created again; "orphan" keeps its pods. A pod
               gets `grace_seconds` to stop
    revision   the number of the revision whose pod template it restores
    old, new   the whole object before and after, if it was made by `between`
    place      where the object is written: "k8s/db.yaml:12"; "" in a cluster
    guarded    a restart that is printed as `quorate rollout restart`, which asks the members before each pod
    """

    ref: ObjectRef
    body: Any = field(hash=False)
    type: Literal["merge", "strategic", "json", "text"] = "merge"
    subresource: str = ""
    recreate: Literal["", "orphan", "cascade"] = ""
    revision: int | None = None
    grace_seconds: int = 30
    old: Obj | None = field(default=None, compare=False, repr=False)
    new: Obj = field(default_factory=dict, compare=False, repr=False)
    place: str = ""
    guarded: bool = field(default=False, compare=False)

    @classmethod
    def between(cls, old: Obj, new: Obj) -> "Patch":
        """Return the patch that turns `old` into `new`: a strategic merge patch, or a merge patch for a custom resource."""
        resource = api_resources.by_kind(new["apiVersion"], new["kind"])
        if resource is None:
            return cls(ObjectRef.of(new), merge_difference(old, new), old=old, new=new)
        return cls(ObjectRef.of(new), strategic_difference(resource.type, old, new), "strategic", old=old, new=new)


@dataclass(frozen=True, slots=True)
class Create:
    """The creation of an object. `place` is where it belongs in manifests: "k8s/db.yaml:12"."""

    ref: ObjectRef
    obj: Obj = field(hash=False)
    place: str = ""

    @classmethod
    def of(cls, obj: Obj) -> "Create":
        """Return the creation of this object."""
        return cls(ObjectRef.of(obj), obj)

    old: ClassVar[None] = None
    recreate: ClassVar[str] = ""

    @property
    def new(self) -> Obj:
        """The object after the creation, like `Patch.new`."""
        return self.obj

    body = new


@dataclass(frozen=True, slots=True)
class Delete:
    """A deletion. `orphan` keeps the object's dependents; `grace_seconds` replaces a pod's own grace period.

    `wait` is false if the object stays until a later step is done, as a PVC does until its pod is gone.
    """

    ref: ObjectRef
    orphan: bool = False
    wait: bool = True
    grace_seconds: int | None = None


@dataclass(frozen=True, slots=True)
class Evict:
    """The eviction of a pod, which respects its PodDisruptionBudgets. `grace_seconds` replaces its own grace period."""

    ref: ObjectRef
    grace_seconds: int | None = None


@dataclass(frozen=True, slots=True)
class Wait:
    """A wait of at most `within`, until an object is

    observed     its controller has processed its newest spec
    gone         no object with this `uid` is left
    replaced     a pod of its name, but not with this `uid`, is ready
    ready        the workload has so many ready `replicas`
    rolled-out   all pods of the workload are updated and available
    """

    ref: ObjectRef
    until: Literal["observed", "gone", "replaced", "ready", "rolled-out"]
    uid: str = ""
    within: Duration = 5 * MINUTE
    replicas: int = 0


@dataclass(frozen=True, slots=True)
class Manual:
    """A manual change: it needs a value, a file or a tool that we do not have.

    command    how to make it, if there is one; else the title of the fix says it
    ref        the object that it changes, if that is known
    restarts   it changes the pod template of `ref`
    wipes      it discards the data of the pod `ref`
    effects    the actions that it amounts to, by which the gate judges it
    """

    command: Command | None = None
    ref: ObjectRef | None = None
    restarts: bool = False
    wipes: bool = False
    effects: "tuple[Action, ...]" = ()


Action = Patch | Create | Delete | Evict | Wait | Manual
Edit = Patch | Create
"""An action that has the whole object before and after, so it can also be written into manifests."""


@dataclass(frozen=True, slots=True)
class Chain:
    """Actions that each run only if the previous one succeeded. They are printed as one command."""

    actions: tuple[Action, ...]


Step = Action | Chain | Command
"""A bare Command is read-only, or comes from a data file and affects objects that we cannot name."""


@dataclass(frozen=True, slots=True)
class ProposedStep:
    """A disruptive step with the sentence that advises it. The sentence is printed only if the gate allows the step.

    workload      None: the diagnosed one
    pods          their names; none: those that the finding is about
    has_command   False if the step would be in vain now
    """

    operation: Operation
    text: str
    workload: ObjectRef | None = None
    pods: tuple[str, ...] = ()
    has_command: bool = True


def proposals_of(
    steps: Mapping[Operation, str],
    workload: ObjectRef | None = None,
    pods: Iterable[str] = (),
    *,
    has_command: bool = True,
) -> tuple[ProposedStep, ...]:
    """Return the proposals for the `steps` of a data file."""
    names = tuple(pods)
    return tuple(ProposedStep(operation, text, workload, names, has_command) for operation, text in steps.items())


def with_effects(actions: Iterable[Action]) -> list[Action]:
    """Return the actions, each manual one followed by those that it amounts to."""
    found: list[Action] = []
    for action in actions:
        found.append(action)
        if isinstance(action, Manual):
            found += action.effects
    return found


@dataclass(frozen=True, slots=True)
class Remedy:
    """How `diagnose --fix` applies a fix: the name for --remedy, its target ("Pod/web-0") and its parameters.

    `to_set`: the proposed --param that the user must pass ("memory=1Gi"); None if it would be refused now.
    """

    name: str
    target: str
    parameters: tuple[tuple[str, Any], ...] = ()
    to_set: tuple[str, ...] | None = ()


@dataclass(frozen=True, slots=True)
class ChartValues:
    """What to add to the values of a chart instead of changing what it renders.

    chart      the chart's name, with its version if that is known
    release    how it is installed
    values     {} if the chart has none for this fix
    ids        the fixes for which these values stand, of several that are shown as one
    untested   what is to be known about them if the chart was not at hand; "": it was rendered with them
    at         where they are written; None if no file has the values of this release
    otherwise  what to do if the chart has none
    lacks      the fields for which it has none, if it has some for the others
    key        for a fix that only a person can write: the value that becomes its field, "prometheus.storageSpec"
    elsewhere  the keys of those values that a parameter or a patch overrides, each with the place where it does
    """

    chart: str
    release: str
    values: Obj = field(hash=False)
    ids: frozenset[str] = frozenset()
    untested: str = ""
    at: ValuesPlace | None = None
    otherwise: str = ""
    lacks: str = ""
    key: str = ""
    elsewhere: tuple[tuple[tuple[str, ...], ValuesPlace], ...] = ()

    @property
    def heading(self) -> str:
        """The heading that says where the values go, or that there are none."""
        where = f", in {self.at.file}" if self.at is not None else ""
        under = f" under {'.'.join(map(str, self.at.path))}" if self.at is not None and self.at.path else ""
        if self.key:
            return f"chart {self.chart} takes this field from its value {self.key}{where}{under}"
        if not self.values:
            part = f"{self.lacks}, which is a part of this" if self.lacks else "this"
            return f"chart {self.chart} has no known value for {part}" + f": {self.otherwise}" * bool(self.otherwise)
        notes = [self.untested, *(f"change {'.'.join(keys)} where {at.file} sets it" for keys, at in self.elsewhere)]
        return f"as values of chart {self.chart}{where}{under}" + "".join(f" ({note})" for note in notes if note)


@dataclass(frozen=True, slots=True)
class Fix:
    """What to do about a finding.

    title      in the imperative
    steps      in order; empty if only a person can decide
    risk       what it costs, or what to check first
    remedies   those that `diagnose --fix` tries, in order
    immutable  the field that a running object does not accept, e.g. "spec.serviceName"; else ""
    withheld   its actions would cost quorum or data now, so no command is given for them; `risk` says why
    written    when `audit --fix` writes it into manifests. Applying some does what manifests do not show
    values     its edits as values of the chart that renders their objects; None if no chart does, or none were looked for
    proposals  of a cause of `diagnose`, before the gate has decided on them
    step_sentences  those of the title that only describe its steps, and so are withheld with them
    """

    title: str
    steps: tuple[Step, ...] = ()
    risk: str = ""
    remedies: tuple[Remedy, ...] = ()
    immutable: str = ""
    withheld: bool = False
    written: Literal["always", "if named", "never"] = "always"
    values: ChartValues | None = None
    proposals: tuple[ProposedStep, ...] = ()
    step_sentences: tuple[str, ...] = ()

    @property
    def actions(self) -> tuple[Action, ...]:
        """Its steps without the read-only commands."""
        flat = (inner for step in self.steps for inner in (step.actions if isinstance(step, Chain) else (step,)))
        return tuple(step for step in flat if not isinstance(step, Command))

    @property
    def edits(self) -> tuple[Edit, ...]:
        """Its new objects, and the patches that were made by `Patch.between`."""
        return tuple(a for a in self.actions if isinstance(a, Create) or (isinstance(a, Patch) and a.new))


def pod_template_path(kind: str) -> tuple[str, ...]:
    """Return the path to a workload's pod template; empty for a pod."""
    return {"Pod": (), "CronJob": ("spec", "jobTemplate", "spec", "template")}.get(kind, ("spec", "template"))


def nested(path: Iterable[str], value: Any) -> Any:
    """Return a value under these fields: {"spec": {"paused": True}} for ("spec", "paused") and True."""
    return reduce(lambda inner, key: {key: inner}, reversed(tuple(path)), value)


def value_at(tree: Any, path: Iterable[str | int]) -> Any:
    """Return the value at this path of fields and list indexes; None if it is missing."""
    for key in path:
        parts = {str(number): item for number, item in enumerate(tree)} if isinstance(tree, list) else tree
        tree = parts.get(str(key)) if isinstance(parts, dict) else None
    return tree


def merged(*trees: Any, join: bool = False) -> Any:
    """Merge mappings at any depth, as helm does with files. Other values, also None, replace those before them.

    join   lists are joined, and None replaces nothing
    """

    def merge(old: Any, new: Any) -> Any:
        if isinstance(old, dict) and isinstance(new, dict):
            return old | {key: merge(old.get(key), value) for key, value in new.items()}
        if join and isinstance(old, list) and isinstance(new, list):
            return old + new
        return old if join and new is None else new

    return reduce(merge, trees, {})


def add_field(ref: ObjectRef, path: str, value: Any) -> Patch:
    """Return the JSON patch that adds a value at a JSON pointer; at the end of a list if that ends in "/-"."""
    return Patch(ref, [{"op": "add", "path": path, "value": value}], "json")


def remove_field(ref: ObjectRef, path: str) -> Patch:
    """Return the JSON patch that removes the field at a JSON pointer, such as "/spec/claimRef/uid"."""
    return Patch(ref, [{"op": "remove", "path": path}], "json")


def replace_field(ref: ObjectRef, path: str, value: Any) -> Patch:
    """Return the JSON patch that replaces the value at a JSON pointer."""
    return Patch(ref, [{"op": "replace", "path": path, "value": value}], "json")


def patch_template(workload: ObjectRef, fields: Obj) -> Patch:
    """Return the strategic merge patch for a pod template: its "metadata" or its "spec"."""
    return Patch(workload, nested(pod_template_path(workload.kind), fields), "strategic")


def patch_pod_spec(workload: ObjectRef, **fields: Any) -> Patch:
    """Return the strategic merge patch for the spec of a pod template."""
    return patch_template(workload, {"spec": fields})


def patch_container(workload: Obj, name: str, **fields: Any) -> Patch:
    """Return the strategic merge patch for a container or init container; for "" of all containers."""
    spec = value_at(workload, (*pod_template_path(workload["kind"]), "spec")) or {}
    is_init = any(container.get("name") == name for container in spec.get("initContainers") or ())
    names = [name] if name else [c["name"] for c in spec.get("containers") or ()] or [ALL_CONTAINERS]
    entries = [{"name": each, **fields} for each in names]
    return patch_pod_spec(ObjectRef.of(workload), **{"initContainers" if is_init else "containers": entries})


def edit(obj: Obj, patch: Obj) -> Patch:
    """Return the edit that a JSON merge patch makes: mappings merge, None removes a field, lists are replaced."""
    return Patch.between(obj, apply_merge_patch(obj, patch))


def edit_pod_spec(workload: Obj, patch: Obj) -> Patch:
    """Return the edit that a JSON merge patch makes in the spec of the pod template."""
    return edit(workload, {"spec": {"template": {"spec": patch}}})


def edit_container(workload: Obj, name: str, patch: Obj) -> Patch:
    """Return the edit that a JSON merge patch makes in a container of the pod template."""
    containers = workload["spec"]["template"]["spec"]["containers"]
    new = [apply_merge_patch(c, patch) if c.get("name") == name else c for c in containers]
    return edit_pod_spec(workload, {"containers": new})


def one_for_each_object(edits: Iterable[Edit]) -> tuple[Edit, ...]:
    """Merge the edits of the same object: two commands for one pod template would restart its pods twice."""
    merged: dict[ObjectRef, Edit] = {}
    for later in edits:
        if (first := merged.setdefault(later.ref, later)) is not later:
            new = merge_three(first.new, later.old, later.new)
            whole: Edit = Create.of(new) if first.old is None else Patch.between(first.old, new)
            merged[later.ref] = replace(whole, place=first.place)
    return tuple(merged.values())


def set_env(workload: Obj, container: str, values: Mapping[str, str | None]) -> Patch:
    """Return the patch that sets variables of a container. None removes one."""
    env = [
        {"name": name, "$patch": "delete"} if value is None else {"name": name, "value": value, "valueFrom": None}
        for name, value in values.items()
    ]
    return patch_container(workload, container, env=env)


def set_resources(workload: Obj, container: str, **amounts: Mapping[str, str]) -> Patch:
    """Return the patch that sets `limits` or `requests` of a container; for "" of all containers."""
    return patch_container(workload, container, resources={kind: dict(of) for kind, of in amounts.items() if of})


def scale(workload: ObjectRef, replicas: int) -> Patch:
    """Return the patch that sets the number of replicas."""
    return Patch(workload, {"spec": {"replicas": replicas}})


def restart(workload: ObjectRef) -> Patch:
    """Return the patch that replaces all pods by a rolling update. kubectl replaces "now" with the time."""
    return patch_template(workload, {"metadata": {"annotations": {RESTARTED_AT: "now"}}})


def cordon(node: str, unschedulable: bool = True) -> Patch:
    """Return the patch that cordons a node, or uncordons it."""
    return Patch(ObjectRef("Node", "", node), {"spec": {"unschedulable": unschedulable or None}})


def new_object(api_version: str, kind: str, name: str, namespace: str | None = None, **fields: Any) -> Obj:
    """Return the manifest of an object with these fields beside its metadata."""
    meta = {"name": name} if namespace is None else {"name": name, "namespace": namespace}
    return {"apiVersion": api_version, "kind": kind, "metadata": meta, **fields}


def create_service(namespace: str, name: str, **spec: Any) -> Create:
    """Return the creation of a Service."""
    return Create.of(new_object("v1", "Service", name, namespace, spec=spec))


def set_labels(ref: ObjectRef, labels: Mapping[str, str | None]) -> Patch:
    """Return the patch that sets labels. None removes one."""
    return Patch(ref, {"metadata": {"labels": dict(labels)}})


def set_annotations(ref: ObjectRef, annotations: Mapping[str, str | None]) -> Patch:
    """Return the patch that sets annotations. None removes one."""
    return Patch(ref, {"metadata": {"annotations": dict(annotations)}})


def changes_template(step: Step) -> bool:
    """Whether a step changes the pod template of a workload, or the spec of a pod."""
    if not isinstance(step, Patch):
        return isinstance(step, Manual) and step.restarts
    path = pod_template_path(step.ref.kind) or ("spec",)
    if step.type == "json":
        return any(f"{operation['path']}/".startswith(f"/{'/'.join(path)}/") for operation in step.body)
    if step.type == "text":
        return step.recreate != "orphan" and (step.ref.resource.endswith((".apps", ".batch")) or step.ref.kind == "Pod")
    return not step.subresource and value_at(step.body, path) is not None


def is_restart(step: Step) -> bool:
    """Whether a step only restarts the pods of a workload."""
    return isinstance(step, Patch) and step == restart(step.ref)


def patched(obj: Obj, patch: Patch) -> Obj:
    """Return the object after a patch. Raises PatchError if the patch does not fit it."""
    if patch.old is not None:
        # A patch replaces most lists as a whole, and would undo what another fix has added to one.
        merged: Obj = merge_three(obj, patch.old, patch.new)
        return merged
    if patch.type == "text":
        old, new = patch.body
        lines = go_yaml.dump(obj, width=1_000_000).splitlines(keepends=True)
        replaced: Obj = go_yaml.load("".join(line.replace(old, new, 1) for line in lines))
        return replaced
    resource = api_resources.by_resource(patch.ref.resource)
    if resource is None:
        return apply_plain_patch(obj, patch.body, patch.type)
    return apply_patch(resource, obj, patch.body, patch.type)


def apply_actions(objects: Iterable[Obj], actions: Iterable[Action]) -> tuple[Obj, ...]:
    """Return the objects after the actions, in their order, and new ones last. No controller reacts.

    An action on an object that is not among them changes nothing. Raises PatchError if a patch does not fit.
    """
    by_ref = {ObjectRef.of(obj): obj for obj in objects}
    for action in actions:
        match action:
            case Patch(ref):
                if ref in by_ref:
                    by_ref[ref] = patched(by_ref[ref], action)
            case Create(ref, obj):
                by_ref[ref] = obj
            case Delete(ref) | Evict(ref):
                by_ref.pop(ref, None)
            case Wait() | Manual():
                pass
            case _:
                assert_never(action)
    return tuple(by_ref.values())


def merge_three(current: Any, old: Any, new: Any) -> Any:
    """Return `current` with the changes from `old` to `new` applied (a three-way merge).

    Items of lists are matched by their names; maps without names by position if no list has more; else by value.
    """
    if old == new:
        return current
    if current == old:
        return new
    if isinstance(current, dict) and isinstance(new, dict):
        old = old if isinstance(old, dict) else {}
        kept = {k: v for k, v in current.items() if k in new or k not in old}
        return kept | {k: merge_three(current.get(k), old.get(k), v) for k, v in new.items() if old.get(k) != v}
    if isinstance(current, list) and isinstance(new, list):
        old = old if isinstance(old, list) else []
        if all(_have_different_names(items) for items in (current, old, new)):
            return list(merge_three(*({item_name(i): i for i in items} for items in (current, old, new))).values())
        if len(current) == len(old) == len(new) and all(isinstance(item, dict) for item in (*current, *old, *new)):
            return list(map(merge_three, current, old, new))
        return [
            *(i for i in current if i in new or i not in old),
            *(i for i in new if i not in old and i not in current),
        ]
    return new


def item_name(item: Any) -> str:
    """Return the name of an item of a list, such as a container or a volumeClaimTemplate; "" if it has none."""
    named = item.get("metadata", item) if isinstance(item, dict) else None
    return str(named.get("name") or "") if isinstance(named, dict) else ""


def _have_different_names(items: Sequence[Any]) -> bool:
    return len(set(map(item_name, items)) - {""}) == len(items)


def merge_difference(old: Any, new: Any) -> Any:
    """Return the JSON merge patch that turns `old` into `new`."""
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return new
    removed = {key: None for key in old if key not in new}
    return removed | {key: merge_difference(old.get(key), value) for key, value in new.items() if old.get(key) != value}
