"""The newest restore test of each StatefulSet. It is stored in annotations, because only the metadata of ConfigMaps is read."""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from functools import partial

import orjson

from quorate.kube import Obj
from quorate.monitoring.family import Family, Sample, seconds

HISTORY = "quorate-restore-drills"
"""The ConfigMap with the results of a namespace."""
NEWEST = "restore-drill.quorate.dev/"
"""Prefix of its annotations, by StatefulSet: the newest result as JSON, with `restoredAt` of the newest that did not fail."""
RESTORE_PREFIX = "restore-drill-"
VERDICTS = ("restorable", "starts", "failed")
Values = Callable[[Obj], Iterable[Sample]]


def restore_namespace(namespace: str, set_name: str) -> str:
    """Return the namespace for restore tests of a StatefulSet. It is always the same, so that leftovers are found."""
    digest = hashlib.sha256(f"{namespace}/{set_name}".encode()).hexdigest()[:8]
    return f"{RESTORE_PREFIX}{set_name.replace('.', '-')[:40].rstrip('-')}-{digest}"


def newest_results(config_map: Obj) -> Iterator[tuple[str, Obj]]:
    """Yield (StatefulSet, result). Invalid entries are skipped: users can edit the ConfigMap."""
    meta = config_map["metadata"]
    for key, text in sorted((meta.get("annotations") or {}).items()) if meta["name"] == HISTORY else ():
        try:
            result = orjson.loads(text) if key.startswith(NEWEST) else None
        except ValueError:
            continue
        if isinstance(result, dict):
            yield key.removeprefix(NEWEST), result


def _family(name: str, about: str, values: Values) -> Family:
    return Family(f"quorate_restore_drill_{name}", about, partial(_samples, values))


def _samples(values: Values, config_map: Obj) -> Iterator[Sample]:
    for name, result in newest_results(config_map):
        yield from (((("statefulset", name), *labels), value) for labels, value in values(result))


def _number(field: str, result: Obj) -> Iterable[Sample]:
    return [((), result[field])] if type(result.get(field)) is int else []


def _time(field: str, result: Obj) -> Iterable[Sample]:
    try:
        return [((), seconds(str(result.get(field))))]
    except ValueError:
        return []


def _durations(result: Obj) -> Iterable[Sample]:
    return [((("until", until),), n) for until in ("ready", "verified") for _, n in _number(f"{until}Seconds", result)]


def _verdicts(result: Obj) -> Iterable[Sample]:
    return [((("verdict", verdict),), int(verdict == result.get("verdict"))) for verdict in VERDICTS]


FAMILIES = (
    _family("seconds", "How long the newest restore test took until its pod was ready, and verified.", _durations),
    _family("verdict", "The result of the newest restore test.", _verdicts),
    _family("time_seconds", "Unix time of the newest restore test.", partial(_time, "at")),
    _family(
        "success_time_seconds", "Unix time of the newest restore test that did not fail.", partial(_time, "restoredAt")
    ),
    _family(
        "data_age_seconds", "The age of the backup at the newest restore test.", partial(_number, "dataAgeSeconds")
    ),
    _family(
        "size_bytes", "The size of the PVCs that the newest restore test requested.", partial(_number, "sizeBytes")
    ),
)
