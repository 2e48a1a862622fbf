"""The kubectl command for an action: the idiomatic one (scale, cordon, set image), or else `kubectl patch`."""

import json
import re
from collections.abc import Iterable
from functools import reduce
from operator import and_
from typing import Any, assert_never

from quorate.kube import Obj, go_yaml
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.command import NUMBER, Command, Document, Option, command, get, has_placeholder, kubectl, quorate
from quorate.model.fix import (
    ALL_CONTAINERS,
    Chain,
    Create,
    Delete,
    Evict,
    Manual,
    ObjectRef,
    Patch,
    Step,
    Wait,
    is_restart,
    nested,
    pod_template_path,
    value_at,
)

SHORT_NAMES = {
    "HorizontalPodAutoscaler": "hpa",
    "PersistentVolume": "pv",
    "PersistentVolumeClaim": "pvc",
    "PodDisruptionBudget": "pdb",
}
SCALABLE = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")
WORKLOADS = (*SCALABLE, "CronJob", "DaemonSet", "Job")
MAX_INLINE = 70
"""The longest patch, in characters, that stays on the line of its command in YAML mode."""
YAML_WIDTH = 72
JOB_IDENTITY = {
    "spec": {
        "selector": None,
        "template": {"metadata": {"labels": {"controller-uid": None, "batch.kubernetes.io/controller-uid": None}}},
    }
}
"""Removes the fields that the API server derived from a Job's uid: it rejects them in a new Job."""


def command_for(step: Step, *, as_yaml: bool = False) -> Command | None:
    """Return the command for a step; None if it has none. `as_yaml`: long patches and new objects take several lines."""
    match step:
        case Command():
            return step
        case Chain(actions):
            return reduce(and_, commands_for(actions, as_yaml=as_yaml))
        case Patch():
            return _patch(step, as_yaml)
        case Create(ref, obj):
            return _create(ref, obj, as_yaml)
        case Delete(ref, orphan, wait):
            return _on(ref, "delete", cascade=orphan and "orphan", wait=not wait and "false")
        case Evict(ref):
            # kubectl has no command for one eviction, and a drain with a selector would hit pods of all namespaces.
            eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": ref.name}}
            path = f"/api/v1/namespaces/{ref.namespace}/pods/{ref.name}/eviction"
            return command("echo", _json(eviction)) | kubectl("create").followed_by("--raw", path, "-f", "-")
        case Wait():
            return _wait(step)
        case Manual():
            return step.command
        case _:
            assert_never(step)


def commands_for(steps: Iterable[Step], *, as_yaml: bool = False) -> tuple[Command, ...]:
    """Return the commands of those steps that have one."""
    return tuple(found for step in steps if (found := command_for(step, as_yaml=as_yaml)) is not None)


def shell_lines(steps: Iterable[Step]) -> tuple[str, ...]:
    """Return the commands for these steps as text."""
    return tuple(map(str, commands_for(steps)))


def compact_yaml(value: Any) -> str:
    """Return YAML in which short mappings and lists take one line, unless that would not fit a terminal."""
    short = go_yaml.dump(value, short=True, width=YAML_WIDTH)
    fits = max(map(len, short.splitlines())) <= YAML_WIDTH + 1  # reports indent it by up to 7
    return (short if fits else go_yaml.dump(value, width=YAML_WIDTH - 12)).rstrip("\n")


def _on(ref: ObjectRef, *verb: str, **options: Option) -> Command:
    """Return a command for an object, with its usual spelling: statefulset/db, but pvc data-db-0."""
    kind, _, name = ref.argument.partition("/")
    has_slash = ref.kind in WORKLOADS or "." in kind or name.startswith("-") or verb[0] == "set"
    target = (ref.argument,) if has_slash else (SHORT_NAMES.get(ref.kind, kind), name)
    return kubectl(*verb, *target, n=ref.namespace, **options)


def _json(value: Any) -> str:
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).replace(f'"{NUMBER}"', NUMBER)


def _text(value: Any, as_yaml: bool) -> str:
    inline = _json(value)
    is_long = as_yaml and len(inline) > MAX_INLINE and not has_placeholder(inline)
    return Document(f"\n{compact_yaml(value)}\n") if is_long else inline


def _patch(patch: Patch, as_yaml: bool) -> Command:
    ref, read = patch.ref, get(patch.ref.argument, n=patch.ref.namespace, o="yaml")
    type_ = patch.type != "strategic" and patch.type
    if patch.type == "text":
        old, new = re.sub(r"([\\.*\[\]^$|])", r"\\\1", patch.body[0]), re.sub(r"([\\&|])", r"\\\1", patch.body[1])
        script = f"s|{old[:-1]}$|{new[:-1]}|" if old.endswith("\n") else f"s|{old}|{new}|"
        # A line break would end the command of sed, and begin another.
        read |= command("sed", script.replace("\n", r"\n"))
    elif not patch.recreate:
        return _idiom(patch) or _on(
            ref, "patch", subresource=patch.subresource, type=type_, p=_text(patch.body, as_yaml)
        )
    elif patch.body:
        verb, words = _setting(patch) or ("", ())
        local = kubectl("set", verb, local=True, f="-").followed_by(*words, "-o", "yaml")
        read |= local if verb else kubectl("patch", local=True, f="-", type=type_, p=_json(patch.body), o="yaml")
    if patch.recreate and ref.kind == "Job":
        read |= kubectl("patch", local=True, f="-", type="merge", p=_json(JOB_IDENTITY), o="yaml")
    # With --force kubectl would give a pod no time to stop.
    grace = patch.recreate and ref.kind == "Pod" and patch.grace_seconds
    cascade = patch.recreate == "orphan" and "orphan"
    return read | kubectl("replace", force=bool(patch.recreate), cascade=cascade, grace_period=grace, f="-")


def _only(body: Any, *path: str) -> Any:
    """Return the value under these fields, if a patch changes nothing else; else `...`."""
    value = value_at(body, path)
    return value if body == nested(path, value) else ...


def _idiom(patch: Patch) -> Command | None:
    """Return the command that kubectl has for just this change; None if it has none."""
    ref, body = patch.ref, patch.body
    if patch.revision is not None:
        return _on(ref, "rollout", "undo", to_revision=patch.revision)
    if patch.subresource:
        return None
    if ref.kind in SCALABLE and isinstance(replicas := _only(body, "spec", "replicas"), int):
        return _on(ref, "scale", replicas=replicas)
    if ref.kind == "Node" and (unschedulable := _only(body, "spec", "unschedulable")) is not ...:
        return kubectl("cordon" if unschedulable else "uncordon", ref.name)
    if ref.kind == "Deployment" and (paused := _only(body, "spec", "paused")) is not ...:
        return _on(ref, "rollout", "pause" if paused else "resume")
    if is_restart(patch) and patch.guarded:
        return quorate("rollout", "restart", ref.argument, n=ref.namespace)
    if is_restart(patch):
        return _on(ref, "rollout", "restart")
    for verb, field in (("label", "labels"), ("annotate", "annotations")):
        if isinstance(values := _only(body, "metadata", field), dict) and (pairs := _pairs(values)):
            return _on(ref, verb, overwrite=any(v is not None for v in values.values())).followed_by(*pairs)
    verb, words = _setting(patch) or ("", ())
    return _on(ref, "set", verb).followed_by(*words) if verb else None


def _pairs(values: Obj) -> tuple[str, ...]:
    """Return KEY=VALUE, and KEY- for what is removed; nothing if kubectl would take a key for something else."""
    if any(key.startswith("-") or "=" in key for key in values):
        return ()
    return tuple(f"{key}-" if value is None else f"{key}={value}" for key, value in values.items())


def _setting(patch: Patch) -> tuple[str, tuple[str, ...]] | None:
    """Return the subcommand and the arguments of `kubectl set`, if the patch changes one thing of one container."""
    spec = _only(patch.body, *pod_template_path(patch.ref.kind), "spec")
    if patch.type != "strategic" or not isinstance(spec, dict) or len(spec) != 1:
        return None
    entries = spec.get("containers") or spec.get("initContainers") or []
    if len(entries) != 1 or len(entries[0]) != 2:
        return None
    name, image, env, kinds = (entries[0].get(key) for key in ("name", "image", "env", "resources"))
    container: tuple[str, ...] = () if name == ALL_CONTAINERS else ("-c", name)
    if image and (pairs := _pairs({name if container else "*": image})):
        return "image", pairs
    is_plain = env and all(("value" in e or e.get("$patch") == "delete") and not e.get("valueFrom") for e in env)
    if is_plain and (pairs := _pairs({e["name"]: e.get("value") for e in env})):
        return "env", (*container, *pairs)
    if kinds and all(kind in ("limits", "requests") and of and all(of.values()) for kind, of in kinds.items()):
        return "resources", (*container, *(f"--{kind}={','.join(_pairs(of))}" for kind, of in kinds.items()))
    return None


def _create(ref: ObjectRef, obj: Obj, as_yaml: bool) -> Command:
    fields = obj.keys() - {"apiVersion", "kind", "metadata"}
    if obj["metadata"].keys() <= {"name", "namespace"}:
        if ref.kind in ("Namespace", "ServiceAccount") and not fields:
            return _on(ref, "create")
        if ref.kind == "PriorityClass" and fields == {"value"}:
            return _on(ref, "create", value=obj["value"])
    return command("printf", "%s", _text(obj, as_yaml)) | kubectl("create", n=ref.namespace, f="-")


def _wait(wait: Wait) -> Command | None:
    timeout = f"{wait.within // MINUTE}m" if wait.within % MINUTE == 0 else f"{wait.within // SECOND}s"
    match wait.until:
        case "observed":
            return None  # A controller would react before the user runs the next command.
        case "gone":
            return _on(wait.ref, "wait", for_="delete", timeout=timeout)
        case "replaced":
            return _on(wait.ref, "wait", for_="condition=Ready", timeout=timeout)
        case "ready":
            return _on(wait.ref, "wait", for_=f"jsonpath={{.status.readyReplicas}}={wait.replicas}", timeout=timeout)
        case "rolled-out":
            return _on(wait.ref, "rollout", "status")
        case _:
            assert_never(wait.until)
