"""Translate custom resources into the objects that their operators would create, by the files in software/operators."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.objects import annotations_of, labels_of, with_spec
from quorate.kube.patch import apply_patch
from quorate.kube.patch.json_patch import PatchError, apply_merge_patch
from quorate.kube.well_formed import well_formed
from quorate.model.command import get, quorate
from quorate.model.fix import Fix, ObjectRef, new_object
from quorate.model.manifests import Manifest, full_name, group_and_kind, is_custom, name_of
from quorate.model.not_judged import NotJudged
from quorate.model.operators.equivalent_sets import with_equivalent_sets
from quorate.model.workload import (
    JUDGED_AS,
    MADE_FROM,
    NOT_APPLICABLE,
    QUORUM,
    SETTINGS,
    namespace_field,
    namespace_of,
    pod_labels,
)
from quorate.software.operator_entry import Made, MadeSet, Operator, Related, Remark, operators
from quorate.software.templates import Variables, render

TYPES = {dict: "a map", list: "a list", bool: "true or false", int: "a whole number", str: "a text"}
UNTRANSLATABLE = (ValueError, AttributeError, KeyError, TypeError)
"""TranslationError, TemplateError, and the errors that a malformed override or user file causes."""


class TranslationError(ValueError):
    """It is unknown what the operator would create from a resource."""


@dataclass(frozen=True, slots=True)
class Product:
    """An object that the operator would create, with the entry of its file and the variables from which it comes.

    `key` is its kind and name as the file has them; `obj` has another name if that one is taken.
    """

    obj: Obj
    entry: Made
    variables: Variables
    key: str = ""


@dataclass(frozen=True, slots=True)
class Translation:
    """The objects that an operator creates from one resource.

    related      the other objects that it reads, such as node pools
    assumed      each assumption, as a sentence -> the checks that depend on it
    backups      those that are configured; None if the operator's file does not describe them
    is_running   whether the input also has the workloads that it has really made. These are judged then
    """

    operator: Operator
    resource: Manifest
    related: tuple[Manifest, ...]
    variables: Variables
    products: tuple[Product, ...]
    assumed: Mapping[str, tuple[str, ...]]
    backups: tuple[str, ...] | None
    is_running: bool = False

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef.of(self.resource.obj)

    @property
    def made(self) -> list[Manifest]:
        """The objects to judge, each with the place of the document that has its fields."""
        products = () if self.is_running else self.products
        return [Manifest(self.written_in(p.entry.written_in, p.variables).source, p.obj) for p in products]

    def written_in(self, template: Any, variables: Variables) -> Manifest:
        """Return the related object that a template names; by default the resource."""
        obj = render(template, variables)
        ref = ObjectRef.of(obj) if obj else None
        return next((m for m in self.related if ObjectRef.of(m.obj) == ref), self.resource)

    @property
    def remarks(self) -> list[str]:
        """What is assumed about it."""
        assumed = () if self.is_running else self.assumed
        return [f"{self.resource.source}: {self.ref.argument}: assumed: {text}" for text in assumed]


def translate(manifests: Sequence[Manifest]) -> tuple[list[Translation], list[NotJudged]]:
    """Return (the translations of the resources of known operators, those that have none). `manifests`: each object once."""
    custom = [m for m in manifests if is_custom(m.obj)]
    known = [(m, operator) for m in custom if (operator := operators().get(group_and_kind(m.obj)))]
    running = [m.obj for m in with_equivalent_sets(manifests)[0] if m.obj["kind"] == "StatefulSet"] if known else []
    taken = {_identity(m.obj) for m in manifests if known and not m.obj["metadata"].get("uid")}
    translations, not_judged = [], []
    for manifest, operator in known:
        is_running = any(is_made_by(operator, manifest.obj, obj) for obj in running)
        try:
            translation = translated(operator, manifest, manifests)
            translations.append(replace(translation, is_running=True) if is_running else _renamed(translation, taken))
            taken |= {_identity(m.obj) for m in translations[-1].made}
        except UNTRANSLATABLE as error:
            if not is_running:
                problem = (
                    error if isinstance(error, ValueError) else f"an object that it creates is malformed: {error!r}"
                )
                reason = f"{problem} (by the rules of {operator.name} {operator.version})"
                not_judged.append(not_translated(manifest, reason))
    return translations, [*not_judged, *_orphans(custom, [m for m, _ in known])]


def in_place_of_resources(manifests: Sequence[Manifest], translations: Sequence[Translation]) -> list[Manifest]:
    """Return the manifests with custom resources replaced by generated objects.

    Existing objects are not generated again.
    """
    given = {_identity(m.obj) for m in manifests}
    resources = {id(m) for t in translations for m in (t.resource, *t.related) if is_custom(m.obj)}
    made = (m for t in translations for m in t.made if _identity(m.obj) not in given)
    return [*(m for m in manifests if id(m) not in resources), *made]


def is_made_by(operator: Operator, resource: Obj, workload: Obj) -> bool:
    """Whether a workload is translated from this resource, or its pods have the labels that the operator gives to its own."""
    labels = pod_labels(workload)
    is_named = labels.get(operator.name_label) == name_of(resource) and operator.labels.items() <= labels.items()
    if mark := annotations_of(workload).get(MADE_FROM):
        is_named = mark == f"{resource['kind']}/{name_of(resource)}"
    return is_named and namespace_of(workload) == namespace_of(resource)


def translated(operator: Operator, resource: Manifest, manifests: Sequence[Manifest]) -> Translation:
    """Translate one resource, whose related objects are among the manifests. Raises one of UNTRANSLATABLE."""
    if (version := resource.obj["apiVersion"].rpartition("/")[2]) not in operator.versions:
        raise TranslationError(f"the API version {version} is not known, only {', '.join(operator.versions)}")
    obj = _with_defaults(resource.obj, {"spec": {}, **operator.defaults})
    variables: dict[str, Any] = {"resource": obj, "name": name_of(obj), "spec": obj["spec"]}
    related: list[Manifest] = []
    for name, entry in operator.related.items():
        found = list(_related(operator, entry, variables, manifests))
        variables[name] = [item for _, item in found]
        related += [manifest for manifest, _ in found]
    for name, template in operator.variables.items():
        variables[name] = render(template, variables)
    for reason in _texts(operator.not_judged, variables):
        raise TranslationError(reason)
    products = [Product(_stateful_set(operator, e, v), e, v) for e in operator.sets for v in e.instances(variables)]
    products += [Product(render(e.object, v), e, v) for e in operator.objects for v in e.instances(variables)]
    products += _governing_services(products)
    finished = tuple(replace(p, obj=_finished(p.obj, resource.obj), key=ObjectRef.of(p.obj).label) for p in products)
    backups = None if operator.backups is None else _texts(operator.backups, variables)
    assumed = {text: entry.checks for entry in operator.assumed for text in _texts([entry], variables)}
    return Translation(operator, resource, tuple(related), variables, finished, assumed, backups)


def _texts(remarks: Iterable[Remark], variables: Variables) -> tuple[str, ...]:
    """Return the sentences that apply. Raises TemplateError."""
    return tuple(str(render(remark.text, own)) for remark in remarks for own in remark.instances(variables))


def _identity(obj: Obj) -> tuple[str, str, str]:
    """Reports name workloads without their kind."""
    return obj["kind"].replace("Deployment", "StatefulSet"), str(namespace_of(obj)), name_of(obj)


def _renamed(translation: Translation, taken: Container[tuple[str, str, str]]) -> Translation:
    """An application, its database and its cache often have one name. Their equivalents must not hide each other."""
    suffix = f"-{translation.operator.kind.lower()}"
    products = []
    for product in translation.products:
        obj = product.obj
        if _identity(obj) in taken:
            obj = apply_merge_patch(obj, {"metadata": {"name": name_of(obj) + suffix}})
        if obj["kind"] == "StatefulSet" and ("Service", _identity(obj)[1], obj["spec"].get("serviceName")) in taken:
            obj = with_spec(obj, serviceName=obj["spec"]["serviceName"] + suffix)
        products.append(replace(product, obj=obj))
    return replace(translation, products=tuple(products))


def _with_defaults(value: Any, default: Any, path: str = "") -> Any:
    """Fill in what is missing, and check that the rest has the types of the defaults. The item of a list stands for each."""
    if default is None:
        return value
    if value is None:
        return _with_defaults({}, default) if isinstance(default, dict) else [] if _is_of_maps(default) else default
    if type(value) is not type(default) and not (isinstance(default, str) and type(value) in (int, float)):
        raise TranslationError(f"{path.removeprefix('.')} is not {TYPES.get(type(default), 'a number')}")
    if isinstance(default, dict):
        given = {key: item for key, item in value.items() if item is not None}
        return given | {key: _with_defaults(given.get(key), d, f"{path}.{key}") for key, d in default.items()}
    if _is_of_maps(default):
        return [_with_defaults(item, default[0], f"{path}[{i}]") for i, item in enumerate(value)]
    return value


def _is_of_maps(default: Any) -> bool:
    return isinstance(default, list) and len(default) == 1 and isinstance(default[0], dict)


def _related(
    operator: Operator, entry: Related, variables: Variables, manifests: Sequence[Manifest]
) -> Iterator[tuple[Manifest, Obj]]:
    """Yield each related manifest, and its object with the defaults."""
    kind = operator.group if entry.group is None else entry.group, entry.kind
    for manifest in (m for m in manifests if m.obj["kind"] == entry.kind and group_and_kind(m.obj) == kind):
        if entry.any_namespace or namespace_of(manifest.obj) == namespace_of(variables["resource"]):
            obj = {**manifest.obj, "metadata": {**manifest.obj["metadata"], "labels": labels_of(manifest.obj)}}
            item = _with_defaults(obj, entry.defaults, f"{entry.kind}/{name_of(obj)}")
            if render(entry.where, {**variables, "item": item}):
                yield manifest, item


def _stateful_set(operator: Operator, entry: MadeSet, variables: Variables) -> Obj:
    name = render(entry.name, variables)
    named = {operator.name_label: variables["name"]} if operator.name_label else {}
    labels = {**operator.labels, **named, **(render(entry.labels, variables) or {})}
    spec = {
        "replicas": render(entry.replicas, variables),
        "serviceName": name,
        "selector": {"matchLabels": labels},
        "podManagementPolicy": "Parallel",
        "template": {"metadata": {"labels": labels}, "spec": render(entry.pod, variables)},
        "volumeClaimTemplates": render(entry.claims, variables),
    }
    settings = ",".join(f"{key}={value}" for key, value in (render(entry.settings, variables) or {}).items())
    notes = {JUDGED_AS: render(entry.software, variables), SETTINGS: settings or None}
    notes[QUORUM] = str(render(entry.quorum, variables) or "") or None
    notes |= {NOT_APPLICABLE + id: why for id, why in operator.behaviour.not_applicable.items()}
    notes |= {k: v for k, v in annotations_of(variables["resource"]).items() if k.startswith("quorate.dev/")}
    obj = new_object("apps/v1", "StatefulSet", name)
    obj = apply_merge_patch(obj, {"metadata": {"annotations": notes}, "spec": spec})
    # The user's labels do not replace those by which the operator selects its pods.
    for fields in (render(entry.spec, variables) or {}, {"template": {"metadata": {"labels": labels}}}):
        obj = apply_merge_patch(obj, {"spec": fields})
    resource = by_kind("apps/v1", "StatefulSet")
    assert resource is not None
    try:
        for override in render(entry.overrides, variables) or ():
            obj = apply_patch(resource, obj, override, "strategic")
    except PatchError as error:
        raise TranslationError(f"its override of the pods of {name} does not fit: {error}") from None
    return obj


def _governing_services(products: Sequence[Product]) -> list[Product]:
    """Operators give their pods DNS names, even if the file does not say so."""
    named: dict[str, list[Product]] = {}
    for product in (p for p in products if p.obj["kind"] == "StatefulSet"):
        named.setdefault(str(product.obj["spec"].get("serviceName")), []).append(product)
    services = []
    for name in named.keys() - {name_of(p.obj) for p in products if p.obj["kind"] == "Service"}:
        first, *others = (p.obj["spec"]["selector"].get("matchLabels") or {} for p in named[name])
        common = {key: value for key, value in first.items() if all(other.get(key) == value for other in others)}
        spec = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": common}
        services.append(replace(named[name][0], obj=new_object("v1", "Service", name, spec=spec)))
    return sorted(services, key=lambda service: name_of(service.obj))


def _finished(obj: Obj, resource: Obj) -> Obj:
    """Put an object beside its resource and mark it. Raises TranslationError if the resource has given it a wrong value."""
    mark = {"annotations": {MADE_FROM: f"{resource['kind']}/{name_of(resource)}"}}
    obj, wrong = apply_merge_patch(obj, {"metadata": {**mark, **namespace_field(resource)}}), list[str]()
    well_formed(obj, wrong.append)
    if obj["kind"] == "StatefulSet" and not wrong and obj["spec"].get("replicas", 1) < 0:
        raise TranslationError("its replica count is negative")
    if wrong:
        raise TranslationError(f"{wrong[0]} of the {obj['kind']} {name_of(obj)} that it makes has a wrong type")
    return obj


def _orphans(custom: Sequence[Manifest], resources: Sequence[Manifest]) -> Iterator[NotJudged]:
    """Yield the parts, such as node pools, whose resource is not in the input."""
    for operator in operators().values() if custom else ():
        own = [m.obj for m in resources if group_and_kind(m.obj) == (operator.group, operator.kind)]
        for entry in (e for e in operator.related.values() if e.needs_resource):
            for manifest in (m for m in custom if m.obj["kind"] == entry.kind):
                if not any(_belongs_to(resource, operator, entry, manifest) for resource in own):
                    reason = f"the {operator.kind} to which it belongs is not among these manifests"
                    yield not_translated(manifest, reason)


def _belongs_to(resource: Obj, operator: Operator, entry: Related, part: Manifest) -> bool:
    try:
        return any(_related(operator, entry, {"resource": resource, "name": name_of(resource)}, [part]))
    except UNTRANSLATABLE:  # that is reported for the resource
        return True


def not_translated(manifest: Manifest, reason: str) -> NotJudged:
    """Return a custom resource as not judged, with the commands that judge what its operator created."""
    namespace = str(manifest.obj["metadata"].get("namespace") or "")
    export = get("sts,deploy,pod,pvc,pdb,svc,cm", n=namespace, o="yaml")
    steps = (quorate("audit", n=namespace), export | quorate("audit").followed_by("-"))
    title = "Audit the operator's StatefulSets in the cluster or a dump, or describe the operator in --software-dir"
    return NotJudged(full_name(manifest.obj), manifest.source, reason, Fix(title, steps), "yes")
