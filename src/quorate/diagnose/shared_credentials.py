"""The Secrets and ConfigMaps from which a workload takes its passwords or keys."""

import re
from collections.abc import Iterator

from quorate.diagnose.connections.settings import pod_spec
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import Evidence
from quorate.software.configuration import referenced_configs

KEYS = lazy_regex(r"jwt|jws|jwk|sign|token|session|key|auth|oidc")
PASSWORDS = lazy_regex(r"passw|pwd|secret|://[^/\s:]*:[^/\s@]+@", re.I)


def credentials_of(evidence: Evidence, workload: Obj, *, keys: bool) -> list[str]:
    """Return "Secret/db" and "ConfigMap/db", in their order. `keys`: only those whose names tell of keys or tokens."""
    found = dict.fromkeys(_sources(evidence, workload))
    return [s for s in found if not keys or KEYS.search(s.partition("/")[2].lower())]


def _sources(evidence: Evidence, workload: Obj) -> Iterator[str]:
    for kind, name in referenced_configs(pod_spec(workload)):
        if kind == "Secret":
            yield f"Secret/{name}"
            continue
        config_map = evidence.get("configmaps", workload["metadata"].get("namespace", ""), name) or {}
        if any(PASSWORDS.search(f"{k} {v}") for k, v in (config_map.get("data") or {}).items()):
            yield f"ConfigMap/{name}"
