"""Reasons not to begin a change. Each says what to do instead."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from quorate.change.machine import RefusedError
from quorate.change.resize import IMMUTABLE
from quorate.change.view import SetView, open_rollout
from quorate.kube import Obj, go_yaml
from quorate.kube.claims import STORAGE_PROVISIONER, annotation, is_growing, requested_storage
from quorate.kube.names import repository
from quorate.kube.objects import metadata_of, name_of, spec_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.quantity import canonical, compare
from quorate.kube.stateful_sets import ordinals, pod_name, template_names
from quorate.model.application import Application
from quorate.model.command import describe, kubectl, quorate
from quorate.model.external_owners import helm_release, last_applied, owner_of_object, spec_writes
from quorate.model.workload import Workload

EBS = ("ebs.csi.aws.com", "ebs.csi.eks.amazonaws.com", "kubernetes.io/aws-ebs")


def check_set(view: SetView, *, needs_members: bool = True, otherwise: str = "") -> Obj:
    """Return the StatefulSet if any change may begin now. Raises RefusedError.

    needs_members   whether all members must be ready and alike; otherwise only claims change
    otherwise       what the user can do while a member is away
    """
    obj, label = view.obj, view.ref.label
    if obj is None:
        raise RefusedError(f"{label} does not exist in namespace {view.namespace} (kubectl get statefulsets -A)")
    reasons = list(_owner(obj, label))
    if is_terminating(obj):
        reasons.append(f"{label} is being deleted")
    if needs_members:
        if rollout := open_rollout(view):
            reasons.append(
                f"a rollout of {label} is not complete ({rollout}), and would be forgotten: finish or undo it first "
                f"({view.rollout_command('status')})"
            )
        if away := list(_members(view, obj)):
            reasons += [*away, otherwise] if otherwise else away
        reasons += view.dying_claims(ordinals(obj))
    if reasons:
        raise RefusedError(*reasons)
    return obj


def _owner(obj: Obj, label: str) -> Iterator[str]:
    owner = owner_of_object(obj)
    if owner is not None and not owner.gitops:
        yield f"{owner.name} makes {label} and would undo the change: make it there ({owner.edit or 'see its documentation'})"
    if obj["metadata"].get("finalizers"):
        yield f"{label} has finalizers ({', '.join(obj['metadata']['finalizers'])}), so that it could not be replaced at once"


def _members(view: SetView, obj: Obj) -> Iterator[str]:
    for ordinal in ordinals(obj):
        pod = view.pods.get(ordinal)
        name = pod_name(view.name, ordinal)
        if pod is None or is_terminating(pod) or not is_ready(pod):
            state = "does not exist" if pod is None else "is being deleted" if is_terminating(pod) else "is not ready"
            yield f"{name} {state}: {quorate('diagnose', 'pod/' + name, n=view.namespace)}"


def choose_sizes(view: SetView, obj: Obj, wanted: list[str]) -> dict[str, str]:
    """Return the size by claim template for "200Gi" or "data=200Gi". Raises RefusedError."""
    templates = template_names(obj)
    out = {}
    for text in wanted:
        name, _, size = text.rpartition("=")
        if not templates:
            raise RefusedError(f"{view.ref.label} has no claim templates: its pods keep no volumes of their own")
        if not name and len(templates) > 1:
            raise RefusedError(
                f"say which volumes: --storage {templates[0]}={size} ({view.ref.label} has {', '.join(templates)})"
            )
        if name and name not in templates:
            raise RefusedError(f"{view.ref.label} has no claim template {name}, but {', '.join(templates)}")
        out[name or templates[0]] = canonical(size)  # as the server writes it back
    for ordinal in ordinals(obj):
        for template, size in out.items():
            claim = view.claim(template, ordinal)
            if claim is not None and is_growing(claim) and compare(requested_storage(claim), size) != 0:
                name = name_of(claim)
                raise RefusedError(
                    f"claim {name} is still growing to {requested_storage(claim)}: wait for that, or see what its driver says "
                    f"({describe('pvc', name, n=view.namespace)})"
                )
            if claim is not None and compare(requested_storage(claim), size) > 0:
                raise RefusedError(
                    f"claim {name_of(claim)} has {requested_storage(claim)} already, and a volume never shrinks: "
                    "for smaller ones, let the software copy its data to new members"
                )
    return out


def notes_on_sizes(view: SetView, obj: Obj, sizes: dict[str, str]) -> Iterator[str]:
    """Yield the present sizes beside the new ones, so that a wrong unit is seen before it is too late."""
    for template, size in sizes.items():
        claims = (view.claim(template, ordinal) for ordinal in ordinals(obj))
        present = (requested_storage(claim) for claim in claims if claim is not None)
        if smaller := list(dict.fromkeys(old for old in present if compare(old, size) < 0)):
            yield f"the volumes in {template} grow from {' and '.join(smaller)} to {size}, and can never shrink again"


def choose_volumes(view: SetView, obj: Obj, wanted: Sequence[tuple[str, str, str]]) -> list[Obj]:
    """Return the further volumes, as `resize.with_changes` takes them, for (name, size, path). Raises RefusedError."""
    templates = template_names(obj)
    pod = obj["spec"]["template"]["spec"]
    containers = [
        c["name"]
        for c in pod["containers"]
        if len(pod["containers"]) == 1 or any(m["name"] in templates for m in c.get("volumeMounts") or ())
    ]
    if len(containers) != 1:
        raise RefusedError(
            f"it is not clear which container of {view.ref.label} needs the volume, as not just one has volumes now"
        )
    for name, _, _ in wanted:
        if name in [*templates, *(v["name"] for v in pod.get("volumes") or ())]:
            raise RefusedError(
                f"{view.ref.label} has a volume {name} already: --storage {name}=SIZE enlarges those of claim templates"
            )
    return [{"name": n, "size": canonical(s), "path": p, "container": containers[0]} for n, s, p in wanted]


def check_committed(view: SetView, obj: Obj, spec: Obj, how: str) -> None:
    """Raise RefusedError with what to commit, and `how`, if a GitOps tool applies the set and would undo this spec."""
    owner, new = owner_of_object(obj), changed_fields(obj["spec"], spec)
    if owner is None or not new:
        return
    meta = {"name": view.name, "namespace": view.namespace}
    text = go_yaml.dump({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": new})
    raise RefusedError(f"{owner.name} applies {view.ref.label} from a repository: {how}\n{text.rstrip()}")


def changed_fields(old: Any, new: Any) -> Any:
    """Return the fields of `new` that differ, and the names of the list items that they are in."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {k: changed_fields(old.get(k), v) for k, v in new.items() if old.get(k) != v}
    if isinstance(old, list) and isinstance(new, list) and all(map(_identity, (*old, *new))):
        before = {str(_identity(item)): item for item in old}
        pairs = [(before.get(str(_identity(item))), item) for item in new]
        return [{**_identity(item), **changed_fields(was, item)} for was, item in pairs if was != item]
    return new


def _identity(item: Any) -> Obj:
    """Return the part of a list item that names it; empty if it has no name."""
    if not isinstance(item, dict):
        return {}
    if "name" in item:
        return {"name": item["name"]}
    return {"metadata": {"name": name_of(item)}} if "name" in metadata_of(item) else {}


def check_repository(view: SetView, obj: Obj) -> None:
    """Raise RefusedError if a GitOps tool that creates the set again, faster than we do, would give it fewer members."""
    owner, fields = owner_of_object(obj), applied_fields(obj)
    if len(ordinals(obj)) > 1 and owner is not None and fields and "replicas" not in fields:
        raise RefusedError(
            f"what {owner.name} applies does not say replicas: if it creates {view.ref.label} again before this command "
            f"does, that has one member, and the others are deleted. Commit `replicas: {len(ordinals(obj))}` until this is done"
        )
    applied = last_applied(obj).get("replicas")
    if owner is not None and isinstance(applied, int) and applied < len(ordinals(obj)):
        raise RefusedError(
            f"what {owner.name} applies says `replicas: {applied}`: if it creates {view.ref.label} again before this command "
            f"does, the other members are deleted. Commit `replicas: {len(ordinals(obj))}` until this is done"
        )


def check_strategy(view: SetView, obj: Obj) -> None:
    """Raise RefusedError if a GitOps tool that applies a new template releases all members with it."""
    owner = owner_of_object(obj)
    if owner is not None and "updateStrategy" in applied_fields(obj):
        raise RefusedError(
            f"what {owner.name} applies says updateStrategy, so that it would update all members of {view.ref.label} at once: "
            "remove that field from the repository first"
        )


def applied_fields(obj: Obj) -> set[str]:
    """Return the fields of the spec in the manifest that was applied last, as far as the object tells; empty if it does not."""
    fields = set(last_applied(obj))
    for write in spec_writes(obj):
        if write.operation == "Apply":
            fields |= {f.partition(".")[0].partition("[")[0] for f in write.fields}
    return fields


def check_fields(view: SetView, obj: Obj, fields: dict[str, str]) -> None:
    """Raise RefusedError for a field that cannot be changed in this way."""
    for name in fields:
        if name == "selector":
            raise RefusedError(
                f"with another selector {view.ref.label} would give up its pods, which keep their names occupied"
            )
        if name not in IMMUTABLE:
            hint = (
                f"{kubectl('patch', 'statefulset', view.name, n=view.namespace)} changes it"
                if name in obj["spec"]
                else "there is no such field"
            )
            raise RefusedError(f"--set {name}: only {' and '.join(IMMUTABLE)} need this command; {hint}")


def notes_on_fields(view: SetView, fields: dict[str, str]) -> Iterator[str]:
    """Yield what another serviceName means for the members, whose names in DNS depend on it."""
    if new := fields.get("serviceName"):
        assert view.obj is not None
        old, member = view.obj["spec"].get("serviceName"), pod_name(view.name, 0)
        yield (
            f"a member that restarts is then {member}.{new}, and no longer {member}.{old}: keep both Services, and let members "
            "and clients know both names, until each has restarted"
        )


def notes_on_nodes(view: SetView, nodes: Iterable[Obj]) -> Iterator[str]:
    """Yield a note for each member on a cordoned node. That is no refusal, as nodes may stay cordoned for months."""
    cordoned = {name_of(n) for n in nodes if spec_of(n).get("unschedulable")}
    for _, pod in sorted(view.pods.items()):
        if (node := pod["spec"].get("nodeName")) in cordoned:
            yield f"{name_of(pod)} runs on {node}, which is cordoned: if it is being drained, wait for the end of that"


def notes_on_driver(view: SetView, obj: Obj, sizes: dict[str, str]) -> Iterator[str]:
    """Yield how often the provider lets these volumes grow, if it limits that."""
    claims = (view.claim(template, i) for template in sizes for i in ordinals(obj))
    if any(c is not None and annotation(c, STORAGE_PROVISIONER) in EBS for c in claims):
        yield "EBS modifies a volume at most four times in 24 hours, one after the other: choose a size that lasts"


def notes_on_restarts(view: SetView, obj: Obj) -> Iterator[str]:
    """Yield a note if the group does not work with one member less."""
    application = Application([Workload(obj)])
    if application.is_single:
        yield f"{view.ref.label} has one member: nothing serves while it restarts"
    elif application.replicas == application.needed == 2:
        name = application.software.name
        yield f"{name} needs a majority, which one of two members is not: it takes no writes while a member restarts"


def notes_on_versions(obj: Obj, template: Obj) -> Iterator[str]:
    """Yield a note if a container with data gets another major version, or an older one: no simulation can try that."""
    claims = template_names(obj)
    images = {c["name"]: c.get("image") or "" for c in obj["spec"]["template"]["spec"]["containers"]}
    for container in template["spec"]["containers"]:
        old_image, new_image = images.get(container["name"], ""), container.get("image") or ""
        old, new = _version(old_image), _version(new_image)
        has_data = any(m["name"] in claims for m in container.get("volumeMounts") or ())
        if not (has_data and old and new) or repository(old_image) != repository(new_image):
            continue
        if new < old[: len(new)] or new[0] != old[0]:
            which = "an older version" if new < old else "another major version"
            yield (
                f"{new_image} is {which} than {old_image}. It may refuse the data, or change it so that there is no way back: "
                "read the software's notes on upgrades, and have a backup"
            )


def _version(image: str) -> tuple[int, ...]:
    """Return the first two numbers of a tag such as v3.6.5 or 17-alpine; none for a digest or a name."""
    found = re.search(r":v?(\d{1,4})(?:\.(\d+))?(?![0-9a-z])[^/]*$", image.partition("@")[0])
    return tuple(int(n) for n in found.groups() if n) if found else ()


def notes_on_owner(obj: Obj) -> Iterator[str]:
    """Yield what the user has to do elsewhere, so that the change lasts."""
    release = helm_release(obj)
    if release is not None:
        yield f"set the same in the values of Helm release {release[0]} before its next upgrade"
