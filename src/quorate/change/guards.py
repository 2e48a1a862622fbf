"""Preconditions of a change. Each refusal says what to do instead."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from quorate.change.resize import CLASS, IMMUTABLE
from quorate.engine.restarts import HIDDEN_FILES, UNSUPPORTED_VERSION
from quorate.engine.steps import RefusedError
from quorate.engine.view import SetView, open_rollout
from quorate.kube import Obj, go_yaml
from quorate.kube.claims import (
    STORAGE_CLASSES,
    STORAGE_PROVISIONER,
    actual_storage,
    annotation,
    has_failed_to_expand,
    is_expansion_infeasible,
    is_growing,
    requested_storage,
    storage_class_name,
)
from quorate.kube.objects import controller_of, labels_of, metadata_of, name_of, spec_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.quantity import canonical, compare
from quorate.kube.stateful_sets import is_on_delete, is_unobserved, ordinals, pod_name, template_names
from quorate.model.application import Application
from quorate.model.command import describe, kubectl, quorate
from quorate.model.external_owners import (
    has_operator_as_manager,
    helm_release,
    last_applied,
    owner_of_object,
    spec_writes,
)
from quorate.model.fix import ObjectRef
from quorate.model.manifests import group_and_kind
from quorate.model.storage.directories import is_within, mounts_of
from quorate.model.upgrades.versions import version_steps
from quorate.model.workload import Workload
from quorate.software.operator_entry import Operator, operator_of_pods, operators
from quorate.sources.cluster.writer import ClusterWriter

EBS = ("ebs.csi.aws.com", "ebs.csi.eks.amazonaws.com", "kubernetes.io/aws-ebs")
MIN_SIZE = "1Mi"
"""A smaller size lacks its unit, or has "m", which means thousandths of a byte."""


def check_set(
    view: SetView,
    *,
    needs_members: bool = True,
    repairs: bool = False,
    otherwise: str = "",
    of_volumes: bool = False,
    restarts: bool = True,
    recreates: bool = False,
) -> Obj:
    """Return the StatefulSet if any change may begin now. Raises RefusedError.

    needs_members   whether all pods must be ready and up to date; otherwise only PVCs change
    repairs         whether one pod may be down, as the change begins with that one
    otherwise       what the user can do while a pod is unavailable
    of_volumes      whether volumes get another size or class, for which an operator has a way of its own
    restarts        whether pods restart. If none does, pods with an older template do no harm under OnDelete
    recreates       whether the StatefulSet is deleted and created again
    """
    obj, label = view.obj, view.ref.argument
    assert obj is not None
    reasons = list(_owner(obj, label, of_volumes))
    if recreates and (finalizers := obj["metadata"].get("finalizers")):
        reasons.append(f"{label} has finalizers ({', '.join(finalizers)}), which would delay its replacement")
    if is_terminating(obj):
        reasons.append(f"{label} is being deleted")
    if needs_members:
        if (restarts or not is_on_delete(obj)) and (rollout := open_rollout(view)):
            reasons.append(_unfinished(view, rollout))
        if (away := list(_members(view, obj))) and not (repairs and len(away) == 1 and view.down):
            reasons += [*away, otherwise] if otherwise else away
        reasons += view.dying_claims(ordinals(obj))
    if reasons:
        raise RefusedError(*reasons)
    return obj


def check_pods_can_go(view: SetView, down: Collection[int]) -> None:
    """Raise RefusedError unless pods may be replaced under the template that the StatefulSet has.

    down   the ordinals of the broken pods among those that will be replaced. If that is one, it goes first
    """
    obj = check_set(view, needs_members=False)
    reasons = list(view.dying_claims(view.members))
    if is_unobserved(obj) or view.is_rolling:
        reasons.append(_unfinished(view, open_rollout(view) or "the controller is replacing pods"))
    away = list(_members(view, obj))
    if len(away) > 1 or not down:
        reasons += away
    if reasons:
        raise RefusedError(*reasons)


def _unfinished(view: SetView, rollout: str) -> str:
    assert view.obj is not None
    label = view.ref.argument
    is_held = is_on_delete(view.obj) or (view.outdated and not view.is_rolling)
    command = quorate("rollout", label, n=view.namespace) if is_held else view.rollout_command("status")
    return f"a rollout of {label} is not complete ({rollout}): finish or undo it first ({command})"


def _owner(obj: Obj, label: str, of_volumes: bool) -> Iterator[str]:
    owner, operator = owner_of_object(obj), _operator_of(obj) if of_volumes else None
    if owner is not None and not owner.gitops:
        yield f"{owner.name} manages {label} and would revert the change: make it there ({owner.edit or 'see its documentation'})"
    elif operator is not None:
        yield f"{operator.name} manages {label}: make the change in its {operator.kind} resource"
    if operator is not None and operator.behaviour.volumes:
        yield operator.behaviour.volumes


def _operator_of(obj: Obj) -> Operator | None:
    """Return the known operator that creates a StatefulSet or a pod: by its resource, or by the labels of the pods."""
    owner = controller_of(obj)
    if owner is None and not has_operator_as_manager(obj):
        return None
    by_kind = operators().get(group_and_kind(owner)) if owner is not None else None
    return by_kind or operator_of_pods(labels_of(obj["spec"].get("template") or obj))


def operators_way(pods: Iterable[Obj], name: str) -> str:
    """Return how to change the volumes of the pod, or of the operator's resource, of this name; "" if that is not known."""
    for pod in pods:
        operator = _operator_of(pod)
        if operator and operator.behaviour.volumes and name in (name_of(pod), labels_of(pod).get(operator.name_label)):
            return f"{operator.name} manages {name}. {operator.behaviour.volumes}"
    return ""


def _members(view: SetView, obj: Obj) -> Iterator[str]:
    for ordinal in ordinals(obj):
        pod = view.pods.get(ordinal)
        name = pod_name(view.name, ordinal)
        if pod is None or is_terminating(pod) or not is_ready(pod):
            state = "does not exist" if pod is None else "is being deleted" if is_terminating(pod) else "is not ready"
            target = view.ref.argument if pod is None else f"pod/{name}"
            yield f"{name} {state}: {quorate('diagnose', target, n=view.namespace)}"


def by_template(view: SetView, obj: Obj, option: str, wanted: Sequence[str]) -> dict[str, str]:
    """Return the values of an option by claim template, for "200Gi" or "data=200Gi". Raises RefusedError."""
    templates = template_names(obj)
    out = {}
    for text in wanted:
        name, _, value = text.rpartition("=")
        if not templates:
            raise RefusedError(f"{view.ref.argument} has no volumeClaimTemplates")
        if not name and len(templates) > 1:
            raise RefusedError(
                f"{view.ref.argument} has several volumeClaimTemplates ({', '.join(templates)}); name one: "
                f"{option} {templates[0]}={value}"
            )
        if name and name not in templates:
            raise RefusedError(f"{view.ref.argument} has no volumeClaimTemplate {name}; it has {', '.join(templates)}")
        out[name or templates[0]] = value
    return out


def choose_sizes(view: SetView, obj: Obj, wanted: Sequence[str], *, claims_only: bool = False) -> dict[str, str]:
    """Return the size by claim template, as the server writes it back. Raises RefusedError."""
    out = {name: canonical(size) for name, size in by_template(view, obj, "--storage", wanted).items()}
    if tiny := next((size for size in out.values() if compare(size, MIN_SIZE) < 0), None):
        raise RefusedError(f"--storage {tiny} is less than {MIN_SIZE}: check its unit, e.g. Gi")
    for ordinal in ordinals(obj):
        for template, size in out.items():
            if (claim := view.claim(template, ordinal)) is not None:
                _check_size(claim, size, claims_only=claims_only)
    return out


def _check_size(claim: Obj, size: str, *, claims_only: bool) -> None:
    name = name_of(claim)
    request = requested_storage(claim)
    if has_failed_to_expand(claim):
        if claims_only and compare(size, actual_storage(claim)) <= 0:
            raise RefusedError(
                f"the request of PVC {name} can be lowered from {request} only to above its capacity, "
                f"{actual_storage(claim)}: without --claims-only the data is copied to a new volume"
            )
    elif is_growing(claim) and compare(request, size) != 0:
        raise RefusedError(
            f"PVC {name} is still expanding to {request}: wait for it, or see its events "
            f"({describe('pvc', name, n=claim['metadata']['namespace'])})"
        )
    elif claims_only and compare(request, size) > 0:
        raise RefusedError(
            f"PVC {name} already has {request}, and volumes cannot shrink: "
            "without --claims-only the data is copied to smaller ones"
        )


def check_feasible(view: SetView, sizes: Mapping[str, str]) -> None:
    """Raise RefusedError if the driver has already refused such a size for good, which the simulated one would not."""
    for template, size in sizes.items():
        for claim in filter(None, (view.claim(template, ordinal) for ordinal in view.members)):
            if is_expansion_infeasible(claim) and compare(size, requested_storage(claim)) >= 0:
                raise RefusedError(
                    f"the driver refuses to expand PVC {name_of(claim)} to {requested_storage(claim)} "
                    f"({describe('pvc', name_of(claim), n=view.namespace)}): lower --storage to a size above "
                    f"{actual_storage(claim)}, or move the data with --storage-class"
                )


def notes_on_sizes(view: SetView, obj: Obj, sizes: dict[str, str]) -> Iterator[str]:
    """Yield the present sizes beside the new ones, so that a wrong unit is seen before it is too late."""
    for template, size in sizes.items():
        claims = (view.claim(template, ordinal) for ordinal in ordinals(obj))
        present = (requested_storage(claim) for claim in claims if claim is not None)
        if smaller := list(dict.fromkeys(old for old in present if compare(old, size) < 0)):
            yield f"the {template} volumes grow from {' and '.join(smaller)} to {size}, and cannot be shrunk again without a copy"


def choose_volumes(view: SetView, obj: Obj, wanted: Sequence[tuple[str, str, str]]) -> list[Obj]:
    """Return the additional volumes, as `resize.with_changes` takes them, for (name, size, path). Raises RefusedError."""
    templates = template_names(obj)
    pod = obj["spec"]["template"]["spec"]
    containers = [
        c["name"]
        for c in pod["containers"]
        if len(pod["containers"]) == 1 or any(m["name"] in templates for m in c.get("volumeMounts") or ())
    ]
    if len(containers) != 1:
        raise RefusedError(
            f"cannot choose the container of {view.ref.argument} for the volume: exactly one must mount a PVC already"
        )
    for name, _, _ in wanted:
        if name in [*templates, *(v["name"] for v in pod.get("volumes") or ())]:
            raise RefusedError(
                f"{view.ref.argument} already has a volume {name}; to expand a volumeClaimTemplate, use --storage "
                f"{name}=SIZE"
            )
    return [{"name": n, "size": canonical(s), "path": p, "container": containers[0]} for n, s, p in wanted]


def check_hidden_files(obj: Obj, added: Sequence[Obj]) -> None:
    """Raise RefusedError if a new, empty volume would be mounted over a folder of a lasting one."""
    containers = {container["name"]: container for container in obj["spec"]["template"]["spec"]["containers"]}
    for volume in added:
        for mount in mounts_of(obj, containers[volume["container"]]):
            if mount.lasts and is_within(volume["path"], mount.path):
                raise RefusedError(
                    f"{volume['path']} is on the volume {mount.volume}. The new volume begins empty, and would hide "
                    "the files there: none are copied.",
                    f"Choose a path outside {mount.path}. "
                    f"If the folder has no files, add --ignore-problem {HIDDEN_FILES}",
                )


def check_committed(view: SetView, obj: Obj, spec: Obj, how: str) -> None:
    """Raise RefusedError with what to commit, and `how`, if a GitOps tool applies the StatefulSet and would revert this spec."""
    owner, new = owner_of_object(obj), changed_fields(obj["spec"], spec)
    if owner is None or not new:
        return
    meta = {"name": view.name, "namespace": view.namespace}
    text = go_yaml.dump({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": new})
    raise RefusedError(f"{owner.name} applies {view.ref.argument} from a repository: {how}\n{text.rstrip()}")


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
    """Raise RefusedError if a GitOps tool that recreates the StatefulSet first would give it fewer replicas."""
    owner, fields = owner_of_object(obj), applied_fields(obj)
    if len(ordinals(obj)) > 1 and owner is not None and fields and "replicas" not in fields:
        raise RefusedError(
            f"the manifest that {owner.name} applies does not set replicas: if it recreates {view.ref.argument} "
            f"before this command does, all pods but one are deleted. Commit `replicas: {len(ordinals(obj))}` "
            "until the change is done"
        )
    applied = last_applied(obj).get("replicas")
    if owner is not None and isinstance(applied, int) and applied < len(ordinals(obj)):
        raise RefusedError(
            f"the manifest that {owner.name} applies has `replicas: {applied}`: if it recreates "
            f"{view.ref.argument} before this command does, the other pods are deleted. Commit `replicas: "
            f"{len(ordinals(obj))}` until the change is done"
        )


def check_strategy(view: SetView, obj: Obj) -> None:
    """Raise RefusedError if a GitOps tool that applies a new template releases all pods with it."""
    owner = owner_of_object(obj)
    if owner is not None and "updateStrategy" in applied_fields(obj):
        raise RefusedError(
            f"the manifest that {owner.name} applies sets updateStrategy, so a sync would release all pods of "
            f"{view.ref.argument} for update: remove that field from the repository first. Or commit the change with "
            f"`type: OnDelete`, and after the sync run: {quorate('rollout', view.ref.argument, n=view.namespace)}"
        )


def applied_fields(obj: Obj) -> set[str]:
    """Return the fields of the spec in the manifest that was applied last, if the object records them; else empty."""
    fields = set(last_applied(obj))
    for write in spec_writes(obj):
        if write.operation == "Apply":
            fields |= {f.partition(".")[0].partition("[")[0] for f in write.fields}
    return fields


def choose_fields(view: SetView, obj: Obj, fields: dict[str, str]) -> dict[str, str]:
    """Return the fields with the name of the claim template before storageClassName. Raises RefusedError."""
    classes = [template + CLASS for template in template_names(obj)]
    chosen = {classes[0] if f".{f}" == CLASS and len(classes) == 1 else f: value for f, value in fields.items()}
    for name in chosen:
        if name == "selector":
            raise RefusedError(
                f"with a different selector {view.ref.argument} would orphan its pods, and could not create new ones with their "
                "names"
            )
        if name not in (*IMMUTABLE, *classes):
            patch = kubectl("patch", "statefulset", view.name, n=view.namespace)
            hint = f"; use {patch}" if name in obj["spec"] else ""
            raise RefusedError(f"--field {name}: expected one of {', '.join((*IMMUTABLE, *classes))}{hint}")
    return chosen


def check_classes(writer: ClusterWriter, fields: dict[str, str]) -> None:
    """Raise RefusedError if a new StorageClass does not exist: the API server would accept it, and new PVCs stay Pending."""
    for name, value in fields.items():
        if not name.endswith(CLASS) or writer.is_denied("get", STORAGE_CLASSES):
            continue
        if writer.read(ObjectRef("StorageClass", "", value)) is None:
            raise RefusedError(f"StorageClass {value} not found ({kubectl('get', 'storageclasses')})")


def notes_on_fields(view: SetView, fields: Mapping[str, str]) -> Iterator[str]:
    """Yield what another StorageClass means for the existing PVCs, and another serviceName for the pods' DNS names."""
    for name, value in fields.items():
        claims = (view.claim(name.removesuffix(CLASS), i) for i in view.members if name.endswith(CLASS))
        if others := [name_of(c) for c in claims if c is not None and storage_class_name(c) != value]:
            yield (
                f"only new PVCs get StorageClass {value}: no data is moved, and {', '.join(others)} keep their class. "
                "--storage-class moves them"
            )
    if new := fields.get("serviceName"):
        assert view.obj is not None
        old, member = view.obj["spec"].get("serviceName"), pod_name(view.name, 0)
        yield (
            f"a restarted pod's DNS name changes from {member}.{old} to {member}.{new}: keep both Services, and "
            "configure peers and clients with both names, until all pods have restarted"
        )


def notes_on_nodes(view: SetView, nodes: Iterable[Obj]) -> Iterator[str]:
    """Yield a note for each pod on a cordoned node. That is no refusal, as nodes may stay cordoned for months."""
    cordoned = {name_of(n) for n in nodes if spec_of(n).get("unschedulable")}
    for _, pod in sorted(view.pods.items()):
        if (node := pod["spec"].get("nodeName")) in cordoned:
            yield f"{name_of(pod)} runs on {node}, which is cordoned: if it is being drained, wait until the drain finishes"


def notes_on_driver(view: SetView, obj: Obj, sizes: dict[str, str]) -> Iterator[str]:
    """Yield how often the provider lets these volumes grow, if it limits that."""
    claims = (view.claim(template, i) for template in sizes for i in ordinals(obj))
    if any(c is not None and annotation(c, STORAGE_PROVISIONER) in EBS for c in claims):
        yield "EBS allows four modifications of a volume in 24 hours, one at a time: choose a size with headroom"


def notes_on_restarts(view: SetView, application: Application) -> Iterator[str]:
    """Yield a note if the application, with all its workloads, is unavailable while one pod restarts."""
    if application.is_single:
        yield f"{view.ref.argument} has one replica: it is down while the pod restarts"
    elif application.replicas == application.needed == 2:
        name = application.software.name
        yield f"{name} has two members and loses its quorum while one restarts: writes fail during that time"


def check_versions(obj: Obj, new: Obj, ignored: Collection[str]) -> list[str]:
    """Return notes on the steps to other versions, which no simulation can try. Raises RefusedError for an unsupported one."""
    notes = []
    for step in version_steps(Workload(obj), Workload(new)):
        text = f"{step.reason} ({step.source})" if step.source else step.reason
        if step.verdict == "unsupported" and UNSUPPORTED_VERSION not in ignored:
            raise RefusedError(
                text, f"If the data is ready for this version, add --ignore-problem {UNSUPPORTED_VERSION}"
            )
        if step.verdict != "supported":
            notes.append(f"{text}. Take a backup first")
    return notes


def notes_on_owner(obj: Obj, *, is_immutable: bool = False) -> Iterator[str]:
    """Yield what the user has to do elsewhere, so that the change lasts. `is_immutable`: no update could undo it."""
    release = helm_release(obj)
    if release is not None:
        rollback = "; a helm rollback to the old values is refused from now on" if is_immutable else ""
        yield f"make the same change in the values of Helm release {release[0]} before its next upgrade{rollback}"
