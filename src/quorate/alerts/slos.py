"""Find the StatefulSets that `quorate alerts slos` writes objectives for."""

from collections.abc import Iterable

from quorate.checks.resources import SETS
from quorate.errors import ConfigError
from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.parts import part_alone
from quorate.monitoring.slo.objective import Availability
from quorate.monitoring.slo.starter import Candidate
from quorate.software.recognition import UNKNOWN
from quorate.watch.groups import needs_of


def candidates_in(given: Evidence, *, is_namespace_given: bool) -> tuple[list[Candidate], list[str]]:
    """Return the sets, and warnings. Raises ConfigError if there is none."""
    sets = [obj for namespace in given.namespaces or (None,) for obj in given.list(SETS, namespace)]
    unread = [resource.text() for resource in given.unread if resource.resource == SETS]
    if not sets:
        where = f"namespace {', '.join(given.namespaces)}" if given.namespaces else given.source
        hint = ": name another with -n, or all with -A" if given.kind == "cluster" and given.namespaces else ""
        raise ConfigError(unread[0] if unread else f"there is no StatefulSet in {where}{hint}")
    warnings = [*given.remarks, *unread]
    guessed = sorted({ref.namespace for ref in given.implicit if ref.kind == "StatefulSet"})
    if guessed and not is_namespace_given:
        warnings.append(f"a StatefulSet names no namespace, so {guessed[0]} is assumed: give the real one with -n")
    return [_candidate(obj, given.list("configmaps", obj["metadata"]["namespace"])) for obj in sets], warnings


def _candidate(stateful_set: Obj, config_maps: Iterable[Obj]) -> Candidate:
    application = part_alone(stateful_set, config_maps).application
    availability = Availability(application.namespace, application.name, needs_of(application))
    name = "" if application.software.id == UNKNOWN else application.software.name
    return Candidate(availability, application.replicas, availability.needed(application.replicas), name)
