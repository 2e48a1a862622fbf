"""The metrics of each kind, as `kinds.yaml` describes them."""

from collections.abc import Iterable, Iterator
from functools import lru_cache, partial
from pathlib import Path
from typing import Any

import msgspec
from msgspec import Struct

from quorate.kube import Obj, go_yaml, quantity
from quorate.monitoring import restore_tests, samples
from quorate.monitoring.family import (
    Family,
    Labels,
    ResourceMetrics,
    Sample,
    decimal,
    in_states,
    seconds,
    text,
    value_at,
)


class _States(Struct, forbid_unknown_fields=True):
    """A sample for each of the `values`, with it as the `label`: 1 for the one at the `path`, else 0."""

    label: str
    path: str
    values: list[str]


class _Family(Struct, forbid_unknown_fields=True):
    """A metric family. A path is such as "spec.replicas".

    each       the path of a list: each item has its samples, and the other paths begin there
    where      path -> value: other items have no samples
    requires   a path without which there is no sample
    labels     label -> path
    function   one of `samples.py`, which takes `arguments` before the object, in place of all other fields

    The value is 1, unless one of the other fields has its path. If that is missing, `number` (like the zero value in Go), `count`
    and `exists` are 0, and the others have no sample. `time` is in Unix seconds.
    """

    help: str
    each: str = ""
    where: dict[str, str] = {}
    requires: str = ""
    labels: dict[str, str] = {}
    function: str = ""
    arguments: list[Any] = []
    number: str = ""
    count: str = ""
    exists: str = ""
    optional: str = ""
    time: str = ""
    quantity: str = ""
    cores: str = ""
    states: _States | None = None

    def samples(self, obj: Obj) -> Iterator[Sample]:
        for item in (value_at(obj, self.each) or ()) if self.each else (obj,):
            if self.requires and value_at(item, self.requires) in (None, ""):
                continue
            if self.where and any(item.get(path) != wanted for path, wanted in self.where.items()):
                continue
            labels = tuple([(label, text(item, path)) for label, path in self.labels.items()])
            if self.states is None:
                yield from ((labels, value) for value in self._value(item))
            elif found := text(item, self.states.path):
                yield from in_states(labels, self.states.label, found, self.states.values)

    def _value(self, item: Any) -> Iterable[int | float]:
        path = self.number or self.count or self.exists or self.optional or self.time or self.quantity or self.cores
        if not path:
            return (1,)
        found = value_at(item, path)
        if found in (None, ""):
            return (0,) if self.number or self.count or self.exists else ()
        if self.count or self.exists:
            return (len(found) if self.count else 1,)
        convert = seconds if self.time else quantity.value if self.quantity else decimal if self.cores else int
        return (convert(found),)


class _Kind(Struct, forbid_unknown_fields=True):
    """The metrics of a resource. Each sample begins with the labels namespace, `label` with the object's name, and uid.

    prefix     by default kube_ and the label
    families   by their names: without the prefix, unless they begin with kube_ or quorate_
    """

    resource: str
    label: str
    families: dict[str, _Family]
    prefix: str = ""
    namespaced: bool = True
    uid: bool = False

    def identity(self, obj: Obj) -> Labels:
        meta = obj["metadata"]
        namespace = (("namespace", meta.get("namespace", "")),) if self.namespaced else ()
        return *namespace, (self.label, meta["name"]), *((("uid", meta.get("uid", "")),) if self.uid else ())

    def metrics(self) -> ResourceMetrics:
        prefix = self.prefix or f"kube_{self.label}"
        families = [
            Family(
                name if name.startswith(("kube_", "quorate_")) else f"{prefix}_{name}",
                one.help,
                partial(getattr(samples, one.function), *one.arguments) if one.function else one.samples,
            )
            for name, one in self.families.items()
        ]
        more = restore_tests.FAMILIES if self.resource == "configmaps" else ()
        return ResourceMetrics(self.resource, self.identity, (*families, *more))


@lru_cache(maxsize=1)
def all_metrics() -> tuple[ResourceMetrics, ...]:
    """Return the metrics of all kinds."""
    described = go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes())
    return tuple(kind.metrics() for kind in msgspec.convert(described, list[_Kind]))
