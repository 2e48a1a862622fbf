"""Turn a change to an operator's object into a change to its custom resource. The operator would revert any other."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import product as combinations
from typing import Any

from quorate.kube import Obj
from quorate.kube.budgets import allowed_evictions
from quorate.kube.selectors import matches
from quorate.model.finding import Finding, mildest
from quorate.model.fix import Create, Edit, Fix, ObjectRef, Patch, one_for_each_object, value_at
from quorate.model.manifests import Manifest, name_of
from quorate.model.operators.translation import UNTRANSLATABLE, Product, Translation, translated
from quorate.model.workload import budgets_for, namespace_of, pod_labels
from quorate.software.operator_entry import FieldFix
from quorate.software.templates import TemplateError, Variables, render

BUDGET = "PodDisruptionBudget"
Choice = tuple[FieldFix, Variables]


def origin_of(ref: ObjectRef | None, translations: Sequence[Translation]) -> tuple[Translation, Product] | None:
    """Return the translation that creates an object, and its product; None for hand-written objects."""
    found = ((t, p) for t in translations if not t.is_running for p in t.products)
    return next((pair for pair in found if ref is not None and _is(pair[1].obj, ref)), None)


def as_resource_fix(fix: Fix, translations: Sequence[Translation]) -> Fix:
    """Return a fix with edits of generated objects as patches of their custom resources; text only if no field maps to one.

    Each patch is confirmed by translating again, and has the `place` of the document that it changes.
    """
    for action in (a for a in fix.actions if a not in fix.edits):
        if made := origin_of(action.ref, translations):
            return Fix(
                fix.title, risk=f"the operator of {made[0].ref.argument} makes {made[1].key}, and reverts changes to it"
            )
    edits: list[Edit] = []
    notes: dict[str, None] = {}
    for change in fix.edits:
        origin = next(_changed_products(change, translations), None)
        patches, own = _patches(change, *origin) if origin is not None else ([], [])
        if origin is not None and not patches and (own or isinstance(change, Patch)):
            operator = origin[0].operator
            unknown = f"no field of {origin[0].ref.argument} is known to do that ({operator.name} {operator.version})"
            return Fix(fix.title, risk=". ".join(own) or unknown)
        edits += patches or [change]
        notes |= dict.fromkeys(own)
    if edits == list(fix.edits):
        return fix
    return replace(
        fix, steps=one_for_each_object(edits), risk=". ".join(filter(None, (fix.risk, *notes))), immutable=""
    )


def for_resource(finding: Finding, translations: Sequence[Translation]) -> Finding:
    """Restate a finding about generated objects for their custom resource: with its name, field and fix."""
    finding = replace(finding, fix=as_resource_fix(finding.fix, translations))
    if workload := origin_of(finding.workload, translations):
        assumed = [f"assumed: {text}" for text, checks in workload[0].assumed.items() if finding.check in checks]
        finding = replace(
            finding,
            workload=workload[0].ref,
            severity=mildest(finding.severity, "warning") if assumed else finding.severity,
            evidence=(*finding.evidence, *assumed),
        )
    if (origin := origin_of(finding.subject, translations)) is None:
        return finding
    translation, product = origin
    written = translation.written_in(product.entry.written_in, product.variables)
    name, field, message = name_of(product.obj), _written_field(finding.field, product), finding.message
    if sum(p.obj["kind"] == product.obj["kind"] for p in translation.products) > 1:
        field, message = field or f"spec[{name}]", message and f"{name}: {message}"
    return replace(finding, subject=ObjectRef.of(written.obj), field=field or "spec", message=message)


def _written_field(field: str, product: Product) -> str:
    """Return the custom resource's field that controls a generated object's field, both dotted; "" if unknown."""
    for entry in (e for e in product.entry.fixes if e.set):
        own = f"{entry.of.removeprefix('/').replace('/', '.')}."
        if own.startswith(f"{field}.") or f"{field}.".startswith(own):
            with suppress(TemplateError):
                for variables in entry.instances(product.variables):
                    return dotted(render(next(iter(entry.set)), variables))
    return ""


def dotted(pointer: str) -> str:
    """Return "spec.nodeSets[0].count" for "/spec/nodeSets/0/count"."""
    return "".join(f"[{key}]" if key.isdecimal() else f".{key}" for key in pointer_keys(pointer)).removeprefix(".")


def with_fields(manifest: Manifest, fields: Mapping[str, Any], variables: Variables) -> Manifest:
    """Return the manifest with the values of templates at JSON pointers; None removes a field. Raises TemplateError."""
    obj = manifest.obj
    for pointer, template in fields.items():
        obj = _with_value(obj, pointer_keys(render(pointer, variables)), render(template, variables))
    return replace(manifest, obj=obj)


def pointer_keys(pointer: str) -> list[str]:
    return [key.replace("~1", "/").replace("~0", "~") for key in pointer.split("/")[1:]]


def _with_value(tree: Any, keys: Sequence[str], value: Any) -> Any:
    if not keys:
        return value
    if isinstance(tree, list):
        return [_with_value(item, keys[1:], value) if str(i) == keys[0] else item for i, item in enumerate(tree)]
    fields = dict(tree) if isinstance(tree, dict) else {}
    fields[keys[0]] = _with_value(fields.get(keys[0]), keys[1:], value)
    if fields[keys[0]] is None:
        del fields[keys[0]]
    return fields or None


def _is(obj: Obj, ref: ObjectRef) -> bool:
    return (obj["kind"], name_of(obj), namespace_of(obj)) == (ref.kind, ref.name, ref.namespace or "default")


def _sets(translation: Translation) -> list[Product]:
    return [p for p in translation.products if p.obj["kind"] == "StatefulSet"]


def _changed_products(change: Edit, translations: Sequence[Translation]) -> Iterator[tuple[Translation, Product]]:
    """Yield the products that an edit changes or that represent its object, and the StatefulSets that a new PDB selects."""
    for translation in translations:
        if isinstance(change, Create):
            yield from ((translation, p) for p in _sets(translation) if budgets_for([change.obj], p.obj))
        else:
            yield from ((translation, p) for p in translation.products if _is(p.obj, change.ref))


def _patches(change: Edit, translation: Translation, product: Product) -> tuple[list[Edit], list[str]]:
    """Try the entries for the changed fields in their order.

    Return (the patches, the notes), or ([], manual instructions).
    """
    old = {ObjectRef.of(m.obj): m for m in (translation.resource, *translation.related)}
    candidates = _choices(change, product).values()
    for choices in combinations(*candidates):
        with suppress(*UNTRANSLATABLE):
            new = dict(old)
            for entry, variables in choices:
                ref = ObjectRef.of(translation.written_in(entry.written_in or product.entry.written_in, variables).obj)
                new[ref] = with_fields(new[ref], entry.set, variables)
            if new != old and _makes(
                translated(translation.operator, new[translation.ref], [*new.values()]), change, product
            ):
                changed = [(m, new[ref]) for ref, m in old.items() if m != new[ref]]
                patches: list[Edit] = [replace(Patch.between(m.obj, after.obj), place=m.source) for m, after in changed]
                return patches, [entry.note for entry, _ in choices if entry.note]
    return [], [entry.note for own in candidates for entry, _ in own if entry.note and not entry.set]


def _choices(change: Edit, product: Product) -> dict[str, list[Choice]]:
    """Return the ways to change each field that differs."""
    found: dict[str, list[Choice]] = {}
    for entry in product.entry.fixes:
        old, new = (value_at(obj, pointer_keys(entry.of)) for obj in (change.old, change.new))
        if old != new and (entry.of == BUDGET) == isinstance(change, Create):
            with suppress(TemplateError):
                for variables in entry.instances({**product.variables, "value": new}):
                    found.setdefault(entry.of, []).append((entry, variables))
    return found


def _makes(translation: Translation, change: Edit, product: Product) -> bool:
    if change.old is None:
        return bool(budgets_for([p.obj for p in translation.products], product.obj))
    pods = [pod_labels(p.obj) for p in _sets(translation)]
    own = [p.obj for p in translation.products if p.key == product.key]
    if change.ref.kind == BUDGET:  # operators have only one of its two limits
        count = sum(p.obj["spec"].get("replicas", 1) for p in _sets(translation) if budgets_for([change.new], p.obj))
        return allowed_evictions(change.new, count) == (allowed_evictions(own[0], count) if own else count)
    return any(_has_change(obj["spec"], change.old["spec"], change.new["spec"], pods) for obj in own)


def _has_change(got: Any, old: Any, new: Any, pods: Sequence[Mapping[str, str]]) -> bool:
    """Whether `got` has the changes from `old` to `new`. Operators may use other selectors for the same pods."""
    if old == new:
        return True
    if isinstance(new, dict) and isinstance(got, dict):
        return all(_fields_have_change(got, old if isinstance(old, dict) else {}, new, pods))
    if isinstance(new, list) and isinstance(got, list):
        added, removed = [i for i in new if i not in (old or ())], [i for i in old or () if i not in new]
        has_added = all(any(_has_change(own, None, item, pods) for own in got) for item in added)
        return has_added and not any(item in got for item in removed)
    return bool(got == new or not (got or new))


def _fields_have_change(got: Obj, old: Obj, new: Obj, pods: Sequence[Mapping[str, str]]) -> Iterator[bool]:
    for key in {*old, *new}:
        if key == "labelSelector":
            yield all(matches(got.get(key), labels) for labels in pods if matches(new.get(key), labels))
        else:
            yield _has_change(got.get(key), old.get(key), new.get(key), pods)
