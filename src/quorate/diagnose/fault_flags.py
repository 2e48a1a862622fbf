"""Feature flags that make a service fail on purpose, and that somebody has turned on: experiments without a chaos tool.

Reads the flags of flagd (https://flagd.dev/reference/flag-definitions) in ConfigMaps.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.correction import patch_config_map
from quorate.diagnose.experiment import Experiment
from quorate.diagnose.steps import edit_by_hand
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import command, get, kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Manual, ObjectRef, Step

FAULT = lazy_regex(
    r"^(?:fail|fails|failure|failures|leak|unreachable|unavailable|flood|floods|overload|overloads|crash|crashes|chaos|fault|faults|slow|delay|latency|"
    r"problem|problems|broken|inaccurate)$"
)
"""Words by which the name of a flag says that it does harm,"""
CARE = {
    "report",
    "reporting",
    "handling",
    "handler",
    "retry",
    "recovery",
    "detection",
    "logging",
    "tracking",
    "alert",
    "page",
    "over",
    "no",
    "fix",
}
"""and those by which it says that it deals with that."""
INJECTS = lazy_regex(
    r"^(?:fails?|break|crash|delay|slow\w*|overloads?|flood|triggers?|injects?|simulates?|causes?|introduces?)\b"
)
OFF = ("off", "false", "none", "disabled", "0", "control", "default")
ENDINGS = ("service", "svc", "server", "api", "app")


def flags_of_faults(evidence: Evidence) -> Iterator[Experiment]:
    """Yield the flags that are on and make a service fail, with the pods of the workload that they name."""
    for config_map in evidence.list("configmaps"):
        for text in (config_map.get("data") or {}).values():
            if isinstance(text, str) and '"defaultVariant"' in text:
                yield from _faults(evidence, config_map, text)


def _flags(text: str) -> dict[str, Any]:
    try:
        flags = json.loads(text).get("flags")
    except (ValueError, AttributeError):
        return {}
    return flags if isinstance(flags, dict) else {}


def _faults(evidence: Evidence, config_map: Obj, text: str) -> Iterator[Experiment]:
    for name, flag in _flags(text).items():
        if not isinstance(flag, dict) or flag.get("state", "ENABLED") != "ENABLED":
            continue
        variant, words = str(flag.get("defaultVariant") or ""), words_of(name)
        value = (flag.get("variants") or {}).get(variant, variant)
        summary = str(flag.get("description") or "")
        harms = (any(map(FAULT.search, words)) and not CARE & {*words}) or INJECTS.search(summary.lower())
        if not harms or variant.lower() in OFF or not value:
            continue
        victim = _victim(evidence, config_map["metadata"].get("namespace", ""), words)
        pods = pods_of(evidence, victim) if victim is not None else []
        effect = f"feature flag {name} is set to {variant}{f': {summary}' if summary else ''}"
        ids = frozenset(f"{p['metadata'].get('namespace', '')}/{p['metadata']['name']}" for p in pods)
        if ids:
            off = next(
                (v for v, setting in (flag.get("variants") or {}).items() if v.lower() in OFF or not setting), "off"
            )
            yield Experiment(
                ObjectRef.of(config_map), effect, None, ids, command=_turn_off(config_map, text, name, off)
            )


def _turn_off(config_map: Obj, text: str, name: str, off: str) -> Step:
    """Return the command that gives a flag another variant: it changes the first defaultVariant below the name."""
    namespace, holder = config_map["metadata"].get("namespace", ""), config_map["metadata"]["name"]
    if not re.search(rf'"{re.escape(name)}".*"defaultVariant"', text):  # on lines of their own
        ref = ObjectRef.of(config_map)
        if not re.fullmatch(r"[\w.-]+", name + off):  # sed would read more than a name
            return edit_by_hand(ref)
        script = rf"""/"{name}"/,/"defaultVariant"/s/\("defaultVariant": *\)"[^"]*"/\1"{off}"/"""
        return Manual(
            get(ref.argument, n=namespace, o="yaml") | command("sed", script) | kubectl("replace", f="-"), ref
        )
    key = next(k for k, v in config_map["data"].items() if v == text)
    flags = json.loads(text)
    flags["flags"][name]["defaultVariant"] = off
    return patch_config_map(namespace, holder, key, json.dumps(flags))


def _victim(evidence: Evidence, namespace: str, flag: tuple[str, ...]) -> Obj | None:
    """Return the workload that a flag names: productCatalogFailure is about product-catalog, imageSlowLoad about image-provider."""
    best: tuple[int, Obj] | None = None
    for workload in workloads(evidence, namespace):
        words = words_of(workload["metadata"]["name"])
        words = words[:-1] if len(words) > 1 and words[-1] in ENDINGS else words
        name = "".join(words)
        for ending in ENDINGS:
            name = name.removesuffix(ending) or name
        fit = 2 * len(name) if "".join(flag).startswith(name) else len(words[0]) if words[0] == flag[0] else 0
        if fit and (best is None or fit > best[0]):
            best = fit, workload
    return best[1] if best is not None else None
