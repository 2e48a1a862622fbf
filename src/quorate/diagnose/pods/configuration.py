"""The ConfigMaps and Secrets of pods: what refers to them, who makes them, and when they were changed."""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.rollouts import MAX_CHANGES, latest_changes, newest
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Instant
from quorate.kube.objects import all_containers_in, field_at, label_of, name_of, spec_of
from quorate.kube.pod import condition
from quorate.model.events import created_at, transition_at
from quorate.model.evidence import Evidence
from quorate.model.external_owners import managed_fields_of
from quorate.model.operators.status import complaints

RESOURCES = {"ConfigMap": "configmaps", "Secret": "secrets"}


@dataclass(frozen=True, slots=True)
class ConfigReference:
    """A pod's reference to a ConfigMap or Secret; `key` is "" for all keys. `variable` takes the value."""

    holder: str
    name: str
    key: str = ""
    optional: bool = False
    where: str = "spec"
    variable: str = ""

    @property
    def label(self) -> str:
        return f"{self.holder}/{self.name}"

    def find(self, case: Case) -> Obj | None:
        return case.find(RESOURCES[self.holder], self.name)


def config_references(pod: Obj) -> Iterator[ConfigReference]:
    spec = spec_of(pod)
    for container in all_containers_in(spec):
        at = f"spec.containers[{container.get('name')}]"
        for source in container.get("envFrom") or ():
            yield from _references(source, "Ref", f"{at}.envFrom")
        for variable in container.get("env") or ():
            name = variable.get("name")
            yield from _references(variable.get("valueFrom") or {}, "KeyRef", f"{at}.env[{name}]", name)
    for volume in spec.get("volumes") or ():
        for source in (volume, *(field_at(volume, "projected").get("sources") or ())):
            yield from _references(source, "", f"spec.volumes[{volume.get('name')}]")


def _references(source: Obj, suffix: str, where: str, variable: str = "") -> Iterator[ConfigReference]:
    for field, holder in (("configMap", "ConfigMap"), ("secret", "Secret")):
        if ref := source.get(field + suffix):
            name = str(ref.get("secretName") or ref.get("name") or "")
            for item in ref.get("items") or [ref]:
                yield ConfigReference(holder, name, item.get("key") or "", bool(ref.get("optional")), where, variable)


def keys_of(config: Obj) -> list[str]:
    return sorted(key for field in ("data", "binaryData", "stringData") for key in config.get(field) or ())


# Changes


@dataclass(frozen=True, slots=True)
class Change:
    """A write to a ConfigMap or Secret of a workload, or a new revision of its template."""

    holder: str
    at: Instant
    text: str


def changes_before(case: Case, trouble: Instant | None) -> list[Change]:
    """Return the changes of the hour before some trouble began, the latest first."""
    return [c for c in changes_of(case) if trouble is not None and -MINUTE <= trouble - c.at <= HOUR]


@per_case
def changes_of(case: Case) -> list[Change]:
    """Return the last change of its template and of each of its ConfigMaps and Secrets, the latest first."""
    found = []
    for config in {r.label: r.find(case) for r in config_references(case.template)}.values():
        if config is not None and name_of(config) != "kube-root-ca.crt" and (at := _changed_at(case, config)):
            found.append(Change(label_of(config), at, f"{label_of(config)} was changed about {case.age(at)} ago"))
    revision, changes = newest(case), latest_changes(case)
    if revision is not None and 0 < len(changes) <= MAX_CHANGES and (at := created_at(revision.obj)):
        text = f"revision {revision.number} of {case.label} {', '.join(c.text for c in changes)} {case.age(at)} ago"
        found.append(Change(case.label, at, text))
    return sorted(found, key=lambda c: -c.at)


def _changed_at(case: Case, config: Obj) -> Instant | None:
    """Return when it was written after its creation. Without managedFields: no earlier than what has a lower resourceVersion."""
    times = [w.at for w in managed_fields_of(config)]
    if not times and (version := _version(config)):
        for obj in (*case.listed("pods"), *(r.obj for r in case.revisions)):
            if 0 < _version(obj) < version:
                times += [created_at(obj), transition_at(condition(obj, "Ready") or {})]
    at, created = max(filter(None, times), default=None), created_at(config)
    return at if at and created and at - created > 5 * SECOND else None


def _version(obj: Obj) -> int:
    text = str(obj["metadata"].get("resourceVersion"))
    return int(text) if text.isdecimal() else 0


# Custom resources from which an operator makes a Secret: certificates, external and sealed secrets.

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
    """Return the custom resource from which the Secret `name` is made, one that reports a failure first."""
    found = (obj for obj, made in _makers(evidence, namespace) if made == name)
    return min(found, key=lambda o: not complaints(o), default=None)


def _covers(certificate: Obj, host: str) -> bool:
    names = spec_of(certificate).get("dnsNames") or ()
    return host in names or f"*.{host.partition('.')[2]}" in names


def _makers(evidence: Evidence, namespace: str) -> Iterator[tuple[Obj, str]]:
    for obj in (o for resource in custom_resources(evidence) for o in evidence.list(resource, namespace)):
        parents = ((spec_of(obj).get(p[0]) if len(p) > 1 else spec_of(obj), p[-1]) for p in _PLACES)
        named = [of[field] for of, field in parents if isinstance(of, dict) and isinstance(of.get(field), str)]
        yield from ((obj, name) for name in named or [name_of(obj)] * (obj["kind"] in _OWN_NAME))
