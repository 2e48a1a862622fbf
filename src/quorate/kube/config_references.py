"""The ConfigMaps and Secrets that the pods of a template read."""

from collections.abc import Iterator
from typing import Any

from quorate.kube import Obj


def config_references(spec: Obj) -> Iterator[tuple[str, str, list[str], bool]]:
    """Yield (kind, name, keys, whether it is required), once for each place. No keys: all of them."""
    for kind, source, keys in (*_from_volumes(spec), *_from_environment(spec)):
        name = source.get("name") or source.get("secretName")
        if name:
            yield kind, name, [k for k in keys if k], not source.get("optional")


def _from_volumes(spec: Obj) -> Iterator[tuple[str, Any, list[str]]]:
    volumes = list(spec.get("volumes") or ())
    for source in (s for v in volumes for s in [v, *((v.get("projected") or {}).get("sources") or ())]):
        for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
            if source.get(field):
                yield kind, source[field], [i["key"] for i in source[field].get("items") or ()]


def _from_environment(spec: Obj) -> Iterator[tuple[str, Any, list[str]]]:
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        for env in container.get("env") or ():
            for field, kind in (("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")):
                ref = (env.get("valueFrom") or {}).get(field)
                if ref:
                    yield kind, ref, [ref.get("key", "")]
        for env in container.get("envFrom") or ():
            for field, kind in (("configMapRef", "ConfigMap"), ("secretRef", "Secret")):
                if env.get(field):
                    yield kind, env[field], []
