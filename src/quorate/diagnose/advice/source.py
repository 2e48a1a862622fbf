"""Advice for objects that others write: it goes to the custom resource, the chart or the repository that they come from."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import reduce
from typing import Any, cast

from quorate.diagnose.advice.steps import changed_container, edit_by_hand, is_complete
from quorate.diagnose.case import Case
from quorate.diagnose.cluster.autoscaling import vertical_autoscaler
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.kube.objects import controller_of, label_of, name_of, non_null
from quorate.kube.pod import node_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE, Command, command, get
from quorate.model.evidence import Evidence
from quorate.model.external_owners import helm_release, owner_of_object
from quorate.model.fix import (
    Delete,
    Manual,
    ObjectRef,
    Patch,
    Step,
    Wait,
    changes_template,
    is_restart,
    replace_field,
    value_at,
)
from quorate.model.unknown_fields import readable

# Which field of a custom resource gave a workload the setting that a cause is about: operators pass such fields on.

FIELDS = {
    "taints-untolerated": ("tolerations",),
    "node-selector-unmatched": ("nodeselector",),
    "node-affinity-unmatched": ("affinity", "nodeselector"),
    "anti-affinity": ("affinity",),
    "pod-affinity-unmatched": ("affinity",),
    "topology-spread": ("topologyspreadconstraints",),
    "scheduler-silent": ("schedulername",),
    "priority-class-missing": ("priorityclassname",),
    "storage-class-missing": ("storageclassname", "storageclass", "class"),
    "image-not-found": ("image", "version"),
    "config-error": ("securitycontext",),
    "volume-permission": ("securitycontext",),
    "service-account-missing": ("serviceaccount", "serviceaccountname"),
    "on-delete-drift": ("updatestrategy",),
    "insufficient-memory": ("resources", "requests"),
    "insufficient-cpu": ("resources", "requests"),
    "crash-out-of-memory": ("resources", "limits"),
}
"""The fields that a cause is about, by the end of their names in lower case: statefulSetUpdateStrategy, podSecurityContext."""
DEPTH = 4
"""So many custom resources may stand above each other."""


def custom_resource_above(evidence: Evidence, obj: Obj) -> Obj | None:
    """Return the custom resource that people write and from which operators make an object; None if it was not read."""
    found = None
    for _ in range(DEPTH):
        ref = controller_of(found or obj)
        above = evidence.objects.indexed("*", "uid", str(ref.get("uid"))) if ref is not None else ()
        if not above:
            break
        found = above[0]
    return found


def field_above(evidence: Evidence, obj: Obj, cause: str) -> str:
    """Return the field of the custom resource from which a workload has what the cause is about: "spec.tikv.tolerations"; "" if not known."""
    above, endings = custom_resource_above(evidence, obj), FIELDS.get(cause, ())
    if above is None or not endings:
        return ""
    passed_on = [value for _, value in _fields(obj.get("spec"), "spec", endings)]
    places = [
        p for p, value in _fields(above.get("spec"), "spec", endings) if any(_is_within(value, v) for v in passed_on)
    ]
    # Several parts may have the same setting: the one whose name the workload has.
    own = [p for p in places if any(part.lower() in name_of(obj).lower() for part in p.split(".")[1:-1])]
    places = own or places
    return places[0] if len(places) == 1 else ""


def change_above(evidence: Evidence, obj: Obj, cause: str, owner: ObjectRef, new: Any = None) -> Step:
    """Return the patch that gives the field of the custom resource a value; it shows the resource if the field is not known.

    Of `new` as a mapping the field takes the keys, and keeps its others. None: only a person knows the value.
    """
    above, field = custom_resource_above(evidence, obj), field_above(evidence, obj, cause)
    if above is None or not field:
        return get(owner.argument, n=owner.namespace, o="yaml")
    path = [int(p) if p.isdecimal() else p for p in re.split(r"[.\[\]]+", field) if p]
    present = reduce(lambda value, key: value[key], path, cast(Any, above))
    new = (
        _merged(present, new) if isinstance(present, dict) and isinstance(new, dict) else VALUE if new is None else new
    )
    return replace_field(owner, f"/{'/'.join(map(str, path))}", new)


def _merged(old: Obj, new: Obj) -> Obj:
    both = {
        k: _merged(old[k], v) if isinstance(old.get(k), dict) and isinstance(v, dict) else v for k, v in new.items()
    }
    return non_null({**old, **both})


def value_in(step: Step | None, cause: str) -> Any:
    """Return the value that a patch of the workload gives to what the cause is about; None if it has none."""
    if not isinstance(step, Patch) or not isinstance(step.body, dict) or not is_complete(step):
        return None
    return next((value for _, value in _fields(step.body, "", FIELDS.get(cause, ()))), None)


def _fields(value: Any, where: str, endings: tuple[str, ...]) -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        for key, inner in value.items():
            if inner and key.lower().endswith(endings):
                yield f"{where}.{key}", inner
            else:
                yield from _fields(inner, f"{where}.{key}", endings)
    elif isinstance(value, list):
        for i, inner in enumerate(value):
            yield from _fields(inner, f"{where}[{i}]", endings)


def _is_within(value: Any, other: Any) -> bool:
    """Whether a value stands in another one, which may have more, such as defaults."""
    if isinstance(value, dict) and isinstance(other, dict):
        return all(k in other and _is_within(v, other[k]) for k, v in value.items())
    if isinstance(value, list) and isinstance(other, list):
        return all(any(_is_within(v, o) for o in other) for v in value)
    return bool(value == other or (isinstance(other, dict) and value in other.values()))


_BY_HAND = lazy_regex(r"^(Set (an?|securityContext)|Correct|Give|Let|Put) |\bto the template\b")
"""Advice to change a field to a value that only a person knows, so without a command for it."""

LIVE = ("Pod", "Node")
"""Kinds that no chart or repository writes: a controller or the kubelet does."""


@dataclass(frozen=True, slots=True)
class Source:
    """Where an object comes from: a sentence, the commands that show or change it there, and the label of a custom resource."""

    sentence: str
    commands: tuple[Step, ...] = ()
    label: str = ""


def advise_at_source(case: Case, finding: Hypothesis) -> Hypothesis:
    """Return the finding with advice that lasts: commands that change an object which others write are replaced."""
    owner = owner_of_object(case.obj, case.evidence)
    if owner is not None and "static pod" in owner.name:
        node = node_of(case.obj)
        file = f"/etc/kubernetes/manifests/{case.name.removesuffix(f'-{node}')}.yaml"
        kept = [s for s in finding.advice.steps if not isinstance(s, Patch | Delete | Manual) or s.ref != case.ref]
        if len(kept) == len(finding.advice.steps) and not _BY_HAND.match(finding.advice.title):
            return finding
        source_ = Source(
            f"Its manifest is a file on {node}, mostly {file}: its kubelet follows that, and no change by kubectl"
        )
        return _advised(finding, [source_], kept)
    commands: list[Step] = []
    sources: list[Source] = []
    has_change = False
    for step in finding.advice.steps:
        obj = _changed_object(case, step)
        has_change = has_change or obj is not None
        # An operator that makes pods itself writes their specs, too.
        is_written = obj is not None and (obj["kind"] not in LIVE or changes_template(step))
        source = _source(case, obj, finding.cause, step) if obj is not None and is_written else None
        has_requests = value_at(changed_container(step), ("resources", "requests"))
        if obj is not None and has_requests and (scaler := vertical_autoscaler(case.evidence, obj)) is not None:
            sentence = "writes the requests of its pods: set minAllowed or maxAllowed in its resourcePolicy, not requests in the template"
            source = Source(f"{label_of(scaler)} {sentence}", (edit_by_hand(ObjectRef.of(scaler)),), label_of(scaler))
        if source is None:
            commands.append(step)
        elif source not in sources:
            sources.append(source)
            commands += source.commands
    by_hand = not has_change and _BY_HAND.match(finding.advice.title)
    if by_hand and (source := _source(case, case.obj, finding.cause)) is not None:
        sources, commands = [source], [*commands, *source.commands]
    return _advised(finding, sources, commands) if sources else finding


def _changed_object(case: Case, step: Step) -> Obj | None:
    """Return the built-in object that a step changes for good, as it was read; None if there is none."""
    if not isinstance(step, Patch | Delete | Manual) or step.ref is None or by_resource(step.ref.resource) is None:
        return None
    if is_restart(step) or (isinstance(step, Patch) and step.body == {"spec": {"paused": None}}):
        return None
    return case.evidence.get(step.ref.resource, step.ref.namespace, step.ref.name)


def _source(case: Case, obj: Obj, cause: str, step: Step | None = None) -> Source | None:
    """Return where the object has to be changed, and how, if `step` would change it directly; None if that is right."""
    is_own = obj["metadata"].get("uid") == case.obj["metadata"].get("uid")
    label = label_of(obj)
    it = "it" if is_own else label
    owner = owner_of_object(obj, case.evidence)
    if owner is not None and owner.gitops:
        return Source(f"Change {it} in the repository that {owner.name} applies: it would revert a direct change")
    if owner is not None and owner.ref is not None:
        it = field_above(case.evidence, obj, cause) or "it"
        sentence = f"Change {it} in {owner.ref.label}, which owns {label}: its operator would revert a direct change"
        change = change_above(case.evidence, obj, cause, owner.ref, value_in(step, cause))
        return Source(sentence, (change,), owner.ref.label)
    release = helm_release(obj)
    if release is None:
        return None
    name, namespace = release
    sentence = f"Change {it} in the values of Helm release {name}, and upgrade it: the next upgrade would revert a direct change"
    return Source(
        sentence,
        (command("helm", "get", "values", name, n=namespace, all=True), command("helm", "history", name, n=namespace)),
    )


def _advised(finding: Hypothesis, sources: list[Source], commands: list[Step]) -> Hypothesis:
    if all(isinstance(step, Command | Wait) for step in commands):  # No change is left to wait for.
        commands = [step for step in commands if isinstance(step, Command)]
    sentences = [finding.advice.title.rstrip("."), *(s.sentence for s in sources)]
    advice = replace(
        finding.advice, title=readable(". ".join(filter(None, sentences))), steps=tuple(dict.fromkeys(commands))
    )
    # They would take back the amounts that --fix writes into the template.
    remedies = (replace(r, to_set=None) if r.name == "resources" else r for r in advice.remedies)
    advice = replace(advice, remedies=tuple(remedies))
    labels = [s.label for s in sources if s.label]
    return replace(finding, advice=advice, objects=tuple(dict.fromkeys((*finding.objects, *labels))))
