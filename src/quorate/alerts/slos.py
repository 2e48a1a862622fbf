"""`quorate alerts slos`: find the StatefulSets to generate SLOs for."""

from collections.abc import Iterable

from quorate.checks.resources import SETS
from quorate.errors import ConfigError
from quorate.inputs.given import Input, Progress
from quorate.kube import Obj
from quorate.model.discovery import not_judged_in
from quorate.model.parts import part_alone
from quorate.monitoring.slo.objective import Availability
from quorate.monitoring.slo.starter import Candidate
from quorate.report.coverage import sentence
from quorate.software.recognition import UNKNOWN
from quorate.watch.groups import needs_of


def candidates_in(given: Input, on_progress: Progress) -> tuple[list[Candidate], list[str]]:
    """Return the selected StatefulSets, and warnings. Raises QuorateError, also if there is none."""
    read = given.read(on_progress)
    sets = given.select((obj for scope in read.namespaces or (None,) for obj in read.list(SETS, scope)), "StatefulSet")
    unread = [resource.text() for resource in read.unread if resource.resource == SETS]
    if not sets:
        where = f"namespace {', '.join(read.namespaces)}" if read.namespaces else read.source
        hint = ": try -n NAMESPACE or -A" if given.is_live and read.namespaces else ""
        raise ConfigError(unread[0] if unread else f"no StatefulSet in {where}{hint}")
    warnings = [*read.remarks, *unread, *(sentence(entry) for entry in not_judged_in(read) if entry.is_blocking)]
    guessed = sorted({ref.namespace for ref in read.implicit if ref.kind == "StatefulSet"})
    if guessed and not given.namespace:
        warnings.append(f"a StatefulSet has no namespace, so {guessed[0]} is assumed: set it with -n")
    return [_candidate(obj, read.list("configmaps", obj["metadata"]["namespace"])) for obj in sets], warnings


def _candidate(stateful_set: Obj, config_maps: Iterable[Obj]) -> Candidate:
    application = part_alone(stateful_set, config_maps).application
    availability = Availability(application.namespace, application.name, needs_of(application))
    name = "" if application.software.id == UNKNOWN else application.software.name
    return Candidate(availability, application.replicas, availability.needed(application.replicas), name)
