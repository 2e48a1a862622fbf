"""Missing ConfigMaps, Secrets and keys, and the custom resources from which operators make them."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Literal

from quorate.diagnose.case import Case, names
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import all_containers_in, label_of, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE, kubectl, placeholder
from quorate.model.components import operator_down
from quorate.model.evidence import Evidence
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix, Manual, ObjectRef, Patch
from quorate.model.operator_status import complaints
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text

# Custom resources from which an operator makes a Secret or ConfigMap: certificates, external and sealed secrets.

_PLACES = (
    ("secretName",),
    ("target", "name"),
    ("destination", "name"),
    ("secretTemplate", "name"),
    ("managedSecretReference", "secretName"),
    ("writeConnectionSecretToRef", "name"),
    ("output", "secretName"),
)
"""Where their specs name what is made. Kinds that name nothing make an object of their own name."""
_OWN_NAME = ("SealedSecret", "ExternalSecret", "SopsSecret", "OnePasswordItem", "VaultSecret", "AzureKeyVaultSecret")


def maker_of(evidence: Evidence, namespace: str, name: str) -> Obj | None:
    """Return the custom resource from which the Secret `name` is made, one that reports a failure first; None if none was read."""
    found = [
        obj
        for resource in custom_resources(evidence)
        for obj in evidence.list(resource, namespace)
        if name in _made(obj)
    ]
    return min(found, key=lambda o: not complaints(o), default=None)


def maker_of_another(
    evidence: Evidence, namespace: str, name: str, hosts: Sequence[str] = ()
) -> tuple[Obj, str] | None:
    """Return the custom resource that was meant to make the Secret `name`, and the Secret that it makes instead; None if there is none.

    It is a certificate for all the `hosts` or, if none are given, has that name itself.
    """
    makers = [(o, m) for r in custom_resources(evidence) for o in evidence.list(r, namespace) for m in _made(o)]
    makers = [(o, m) for o, m in makers if o["kind"] in ("Certificate", *_OWN_NAME)]
    if any(made == name for _, made in makers):
        return None
    if hosts:
        found = [(o, m) for o, m in makers if all(_covers(o, host) for host in hosts)]
    else:
        found = [(o, m) for o, m in makers if name_of(o) == name]
    return found[0] if len(found) == 1 else None


def _covers(certificate: Obj, host: str) -> bool:
    names = certificate["spec"].get("dnsNames") or ()
    return host in names or f"*.{host.partition('.')[2]}" in names


def _made(obj: Obj) -> list[str]:
    named = []
    for place in _PLACES:
        value: Any = obj["spec"]
        for field in place:
            value = value.get(field) if isinstance(value, dict) else None
        if isinstance(value, str):
            named.append(value)
    return named or ([name_of(obj)] if obj["kind"] in _OWN_NAME else [])


# Missing ConfigMaps and Secrets of pods, and missing keys in them.

Holder = Literal["ConfigMap", "Secret"]

RESOURCES: dict[str, str] = {"ConfigMap": "configmaps", "Secret": "secrets"}
_MISSING = lazy_regex(r'\b(configmap|secret)s? "([^"]+)" not found', re.I)
_KEY = lazy_regex(r"couldn't find key (\S+) in (ConfigMap|Secret) \S+?/(\S+)")
_ITEM = lazy_regex(r"references non-existent (config|secret) key: (\S+)")


@dataclass(frozen=True, slots=True)
class ConfigReference:
    """A pod's reference to a ConfigMap or Secret; `key` is "" for all keys."""

    holder: Holder
    name: str
    key: str
    optional: bool
    where: str


def config_references(pod: Obj) -> Iterator[ConfigReference]:
    spec = spec_of(pod)
    for container in all_containers_in(spec):
        at = f"spec.containers[{container.get('name')}]"
        for source in container.get("envFrom") or ():
            for field, holder in (("configMapRef", "ConfigMap"), ("secretRef", "Secret")):
                if source.get(field):
                    yield _reference(holder, source[field], "", f"{at}.envFrom")
        for variable in container.get("env") or ():
            for field, holder in (("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")):
                ref = (variable.get("valueFrom") or {}).get(field)
                if ref:
                    yield _reference(holder, ref, ref.get("key") or "", f"{at}.env[{variable.get('name')}]")
    for volume in spec.get("volumes") or ():
        yield from _references_of_volume(volume, f"spec.volumes[{volume.get('name')}]")


def _references_of_volume(volume: Obj, at: str) -> Iterator[ConfigReference]:
    sources = [volume, *((volume.get("projected") or {}).get("sources") or ())]
    for source in sources:
        for field, holder, name in (("configMap", "ConfigMap", "name"), ("secret", "Secret", "secretName")):
            ref = source.get(field)
            if not ref:
                continue
            ref = {**ref, "name": ref.get(name) or ref.get("name")}
            items = ref.get("items") or ()
            if not items:
                yield _reference(holder, ref, "", at)
            for item in items:
                yield _reference(holder, ref, item.get("key") or "", at)


def _reference(holder: str, ref: Obj, key: str, where: str) -> ConfigReference:
    return ConfigReference(holder, str(ref.get("name") or ""), key, bool(ref.get("optional")), where)  # type: ignore[arg-type]


def pods_waiting_for_config(case: Case) -> list[tuple[PodState, str]]:
    """Return the pods that wait for configuration, with the kubelet's messages about it."""
    out = []
    for pod in case.in_stage("config", "creating", "init"):
        message = pod.message
        if not message or pod.stage == "creating":
            events = [t.message for t in case.events_of(pod.pod, "FailedMount", "Failed")]
            message = "\n".join([message, *events[-3:]])
        out.append((pod, message))
    return out


def find_missing_object(case: Case, holder: Holder) -> Hypothesis | None:
    """Find pods whose ConfigMap or Secret does not exist."""
    resource = RESOURCES[holder]
    pods: list[PodState] = []
    assessment, name, where = Assessment(), "", ""
    for pod, message in pods_waiting_for_config(case):
        reported = [m[2] for m in _MISSING.finditer(message) if m[1].lower() == holder.lower()]
        objects_read = case.was_read(resource)
        # A text may lack the part of the specification that refers to it.
        untold = [ConfigReference(holder, n, "", False, "spec") for n in reported if is_from_text(pod.pod)]
        for reference in (*config_references(pod.pod), *untold):
            if (
                reference.holder != holder
                or reference.optional
                or not reference.name
                or (name and reference.name != name)
            ):
                continue
            is_missing = objects_read and case.find(resource, reference.name) is None
            if reference.name == "kube-root-ca.crt" and reference.name not in reported:
                continue
            if reference.name not in reported and not (
                is_missing and (pod.stage == "config" or pod.in_stage_for(case.now, 20 * SECOND))
            ):
                continue
            if not name:
                name, where = reference.name, reference.where
                if reference.name in reported:
                    assessment.proves(
                        _line(message, reference.name), f"{pod.label} ({pod.reason or 'FailedMount'})", pod.since
                    )
                if is_missing:
                    assessment.proves(
                        f"there is no {holder} {reference.name} in {case.namespace}",
                        f"{pod.label} {reference.where}",
                        pod.since,
                    )
                elif objects_read:
                    assessment.contradicts(
                        f"{holder} {reference.name} exists by now: the kubelet's next try should find it"
                    )
                else:
                    assessment.missing(f"{resource} were not read, so it may exist by now")
            pods.append(pod)
            break
    if not pods:
        return None
    sentence = f"{names(pods)} cannot start: {holder} {name} does not exist"

    remedy = advice_with_rollback(
        case,
        f"Create {holder} {name} (or correct its name in {where}): the kubelet retries by itself",
        case.show(resource),
        _creation(pods[0].pod, case.ref_to(holder, name)),
    )
    objects = [*(p.label for p in pods), f"{holder}/{name}"]
    owner = owner_of_object(case.obj, case.evidence)
    if owner is not None and owner.label and name.startswith(owner.label.partition("/")[2]):
        # Operators name what they make after their custom resource.
        objects.append(owner.label)
        remedy = Fix(
            f"{owner.label} owns {case.label}, and its operator probably has to make {holder} {name}: see its status and the log of the operator",
            (case.describe(owner.resource),),
            f"create it yourself only if {owner.label} names it as one that it expects",
        )
    if (full := full_count(case.evidence, case.namespace, resource)) is not None:
        sentence += f", and {full.text}"
        assessment.notes(full.text, f"{full.label} status.used")
        remedy, objects = full.before(remedy), [full.label, *objects]
    maker, by = maker_of(case.evidence, case.namespace, name) if holder == "Secret" else None, None
    if maker is not None:
        by = ObjectRef(maker["kind"], case.namespace, name_of(maker))
        group = str(maker["apiVersion"]).rpartition("/")[0]
        reason = next((f" ({c.message or c.name})" for c in complaints(maker)), "")
        sentence += f": {by.label} has not made it{reason}"
        remedy = Fix(
            f"See why the operator has not made it from {by.label}, and correct that: it then creates {holder} {name}, and the kubelet retries "
            "by itself",
            (case.describe(f"{maker['kind'].lower()}.{group}/{by.name}"),),
            f"a {holder} that is made by hand would stand in its way",
        )
    elif holder == "Secret" and (other := maker_of_another(case.evidence, case.namespace, name)) is not None:
        source = label_of(other[0])
        sentence += f": {source} writes Secret {other[1]}"
        assessment.notes(f"{source} writes Secret {other[1]}", f"{source} spec")
        remedy = Fix(
            f"Name Secret {other[1]} in {where}: {name} is the name of the {other[0]['kind']}, not of what it writes",
            (case.show("secret", other[1]),),
            "a Secret that is made by hand would never be renewed",
        )
        objects = [*objects, source]
    return assessment.finding(sentence, remedy, objects, suspect=by or operator_down(case.evidence, case.obj))


def find_missing_key(case: Case) -> Hypothesis | None:
    """Find pods whose ConfigMap or Secret exists, but lacks a key."""
    for pod, message in pods_waiting_for_config(case):
        if match := _KEY.search(message):
            holder, name, key = match[2], match[3], match[1]
        elif match := _ITEM.search(message):
            holder, key = ("ConfigMap" if match[1] == "config" else "Secret"), match[2]
            name = next((n.name for n in config_references(pod.pod) if n.holder == holder and n.key == key), "")
        else:
            missing = _missing_key_by_state(case, pod)
            if missing is None:
                continue
            holder, name, key = missing
        pods = [p for p, s in pods_waiting_for_config(case) if key in s or p is pod]
        assessment = Assessment()
        if match:
            assessment.proves(_line(message, key), f"{pod.label} ({pod.reason or 'FailedMount'})", pod.since)
        config = case.find(RESOURCES[holder], name)
        if config is not None:
            keys = sorted([*(config.get("data") or {}), *(config.get("binaryData") or {})])
            if key in keys:
                assessment.contradicts(f"{holder} {name} has the key {key} by now")
            else:
                assessment.proves(f"{holder} {name} has the keys {', '.join(keys) or 'none'}", f"{holder}/{name} data")
        sentence = f"{names(pods)} cannot start: {holder} {name} has no key {key}"
        remedy = advice_with_rollback(
            case,
            f"Add the key {key} to {holder} {name}, or correct the reference",
            Patch(
                case.ref_to(holder, name), {"stringData" if holder == "Secret" else "data": {key: VALUE}}, "strategic"
            ),
        )
        return assessment.finding(sentence, remedy, [*pods, f"{holder}/{name}"])
    return None


def _creation(pod: Obj, holder: ObjectRef) -> Manual:
    """Create it with the keys that the pod needs; with all keys of a folder or file if it names none."""
    needed = [r for r in config_references(pod) if (r.holder, r.name) == (holder.kind, holder.name)]
    source = "env-file" if any(r.where.endswith(".envFrom") for r in needed) else "file"
    keys = [f"--from-literal={key}={VALUE}" for key in dict.fromkeys(r.key for r in needed if r.key)]
    kind = ("configmap",) if holder.kind == "ConfigMap" else ("secret", "generic")
    create = kubectl("create", *kind, holder.name, n=holder.namespace)
    return Manual(create.followed_by(*keys or [f"--from-{source}={placeholder('path')}"]))


def _missing_key_by_state(case: Case, pod: PodState) -> tuple[str, str, str] | None:
    if pod.stage == "creating" and not pod.in_stage_for(case.now, 20 * SECOND):
        return None
    for reference in config_references(pod.pod):
        config = case.find(RESOURCES[reference.holder], reference.name)
        if config is None or not reference.key or reference.optional:
            continue
        if reference.key not in (config.get("data") or {}) and reference.key not in (config.get("binaryData") or {}):
            return reference.holder, reference.name, reference.key
    return None


def _line(message: str, word: str) -> str:
    return next((line for line in message.splitlines() if word in line), message.splitlines()[0] if message else "")
