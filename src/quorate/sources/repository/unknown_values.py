"""Values that are unknown in the repository, such as encrypted ones. A placeholder is rendered in their place.

An unknown host name or password changes no verdict. An object with an unknown number of replicas is not judged.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any
from zlib import crc32

from quorate.kube import Obj
from quorate.kube.objects import field_at, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches
from quorate.model.custom_resources import looks_stateful
from quorate.model.fix import Fix
from quorate.model.manifests import Manifest, full_name, is_custom
from quorate.model.not_judged import NotJudged
from quorate.model.workload import claims_of, pod_labels
from quorate.sources.repository.units import Rendered

PREFIX = "unknown--"
UNKNOWN = lazy_regex(rf"(?:{PREFIX}|\$\{{)([\w-]+)[^/]*$|^ENC\[")
"""A placeholder, an unsubstituted variable, or a SOPS-encrypted value. A registry name does not determine what runs."""
DECISIVE = lazy_regex(
    r"(?i)(replicas?|count|instances|members|size|storage|storageClass(Name)?|accessModes?|available|topologyKey"
    r"|policy|seconds|schedule|enabled|mode|architecture|image(Name)?|repository)$"
)
"""Keys of objects, and of the values of charts, on which a verdict may depend."""
HARMLESS = lazy_regex(r"(?i)(annotations|labels|env|ingress|routes?|service|secrets?|auth|oidc|smtp|ldap)$")
"""Keys below which no verdict depends on a value."""
TYPED = (
    (r"([pP]ort|runAsUser|runAsGroup|fsGroup|supplementalGroups)$", 30_001),
    (r"(^ip|IPs?|nameservers)$", "192.0.2.1"),
    (r"(cidr|Ranges|except)$", "192.0.2.0/24"),
)
"""Keys for which the API server rejects the placeholder, with a value that it accepts."""
NEXT_STEP = Fix("Write the value into the repository without encryption, or audit the cluster")


def placeholder(name: str) -> str:
    """Return the placeholder for an unknown value. It is valid in names, labels and host names."""
    return PREFIX + (re.sub("[^a-z0-9]+", "-", name.lower())[:30].strip("-") or "value")


def leaves(value: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield the scalars at any depth, each with the keys and positions that lead to it."""
    if isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from leaves(item, (*path, str(key)))
    else:
        yield path, value


def typed(value: Any, key: str = "") -> Any:
    """Return it with numbers and addresses in place of typed placeholders, and without unknown requests and limits."""
    if isinstance(value, dict):
        known = (own for own in value if own not in ("cpu", "memory") or not UNKNOWN.search(str(value[own])))
        return {own: typed(value[own], own) for own in known}
    if isinstance(value, list):
        return [typed(item, key) for item in value]
    if isinstance(value, str) and PREFIX in value:
        valid = next((valid for keys, valid in TYPED if re.search(keys, key)), value)
        return valid + crc32(value.encode()) % 2000 if isinstance(valid, int) else valid
    return value


def _with_types(manifest: Manifest) -> Manifest:
    is_checked = not (is_custom(manifest.obj) or manifest.obj["kind"] in ("ConfigMap", "Secret"))
    return replace(manifest, obj=typed(manifest.obj)) if is_checked else manifest


def decisive_unknown(value: Any) -> str:
    """Return the first unknown field on which a verdict may depend: "replicas is unknown (db-replicas)"; else ""."""
    for path, text in leaves(value):
        if isinstance(text, str) and (found := UNKNOWN.search(text)):
            keys = [key for key in path if not key.isdigit()]
            if keys and DECISIVE.search(keys[-1]) and not any(map(HARMLESS.search, keys[:-1])):
                return f"{'.'.join(path)} is unknown: {found[1] or 'it'} is encrypted, or not in the repository"
    return ""


def is_stateful(obj: Obj) -> bool:
    return obj["kind"] == "StatefulSet" or bool(_claims(obj) or looks_stateful(obj))


def _claims(obj: Obj) -> list[str]:
    return claims_of(field_at(obj, "spec", "template"))


def without_unknown(rendered: Rendered, place: str, assumed: Sequence[str] = ()) -> Iterator[Manifest | NotJudged]:
    """Replace the stateful workloads that depend on an unknown value. The first other object carries the `assumed` warnings."""
    items = [_with_types(item) if isinstance(item, Manifest) else item for item in rendered]
    objects = [item.obj for item in items if isinstance(item, Manifest)]
    parts = [obj for obj in objects if obj["kind"] in ("PersistentVolumeClaim", "PodDisruptionBudget")]
    unknown = [(obj, reason) for obj in parts if (reason := decisive_unknown(spec_of(obj)))]
    for item in items:
        if isinstance(item, NotJudged):
            yield item
        elif is_stateful(item.obj):
            reasons = (f"{full_name(part)}: {reason}" for part, reason in unknown if _belongs_to(part, item.obj))
            if reason := decisive_unknown(spec_of(item.obj)) or next(reasons, ""):
                yield NotJudged(full_name(item.obj), place if item.chart else item.source, reason, NEXT_STEP, "yes")
            else:
                yield replace(item, warnings=(*item.warnings, *(f"{place}: {text}" for text in assumed)))
                assumed = ()
        elif re.search(r"(fluxcd|argoproj|cattle)\.io/", item.obj["apiVersion"]) or not (
            reason := decisive_unknown(spec_of(item.obj))
        ):
            yield item
        else:
            yield NotJudged(full_name(item.obj), item.source, reason, NEXT_STEP, "maybe" if item.obj in parts else "no")


def _belongs_to(part: Obj, workload: Obj) -> bool:
    if part["kind"] == "PodDisruptionBudget":
        return matches(spec_of(part).get("selector"), pod_labels(workload))
    return name_of(part) in _claims(workload)
