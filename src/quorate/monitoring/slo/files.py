"""Read SLO files in Sloth's or OpenSLO's format."""

from collections.abc import Iterable, Iterator

from quorate.errors import ConfigError
from quorate.kube.clock import Duration
from quorate.kube.config import Field, documents
from quorate.monitoring.slo.limits import period_problem
from quorate.monitoring.slo.objective import DEFAULT_PERIOD, Objective
from quorate.monitoring.slo.openslo import read_openslo
from quorate.monitoring.slo.sloth import read_sloth


def objectives_in(files: Iterable[tuple[str, str]], period: Duration | None = None) -> tuple[Objective, ...]:
    """Return the SLOs in these (name, text). `period` is for those that specify none. Raises ConfigError."""
    period = DEFAULT_PERIOD if period is None else period
    if problem := period_problem(period):
        raise ConfigError(problem)
    every = [document for name, text in files for document in _documents(name, text)]
    places: dict[str, Field] = {}
    out = []
    for document in every:
        for place, objective in _read(document, every, period):
            if first := places.get(objective.name):
                raise place.error(f"{first.place} also has an SLO {objective.name}: rename one of them")
            _check_labels(place, objective)
            places[objective.name] = place
            out.append(objective)
    if every and not out:
        raise ConfigError(f"{every[0].file}: no document of kind SLO: also pass the file that has it")
    return tuple(out)


def _documents(name: str, text: str) -> Iterator[Field]:
    read = documents(text, name)
    if not read:
        raise ConfigError(f"{name}: the file is empty; generate one with `quorate alerts slos`")
    for field in read:
        if isinstance(field.value, dict) and field.value.get("kind") == "List":
            yield from field["items"].items()
        else:
            yield from field.items() if isinstance(field.value, list) else [field]


def _read(document: Field, every: list[Field], period: Duration) -> Iterator[tuple[Field, Objective]]:
    keys = document.value if isinstance(document.value, dict) else {}
    api_version = str(keys.get("apiVersion", ""))
    if api_version.startswith("sloth.") or (not api_version and ("slos" in keys or "service" in keys)):
        return read_sloth(document, period)
    if api_version.startswith("openslo"):
        return read_openslo(document, every, period)
    raise document.error("is neither Sloth's prometheus/v1 nor OpenSLO; generate a file with `quorate alerts slos`")


def _check_labels(place: Field, objective: Objective) -> None:
    """Reject labels that would make the series of this SLO look like those of another."""
    own = {"slo": objective.name}
    if availability := objective.availability:
        own |= {"namespace": availability.namespace, "statefulset": availability.statefulset}
    for key, value in (*objective.labels, *objective.page.labels, *objective.ticket.labels):
        if own.get(key, value) != value:
            raise place.error(f"its rules set the label {key} to {own[key]}, not {value}: rename your label")
