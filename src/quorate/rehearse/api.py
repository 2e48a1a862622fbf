"""What other commands may use of `rehearse`: to choose drills, and to rehearse manifests with them."""

from collections.abc import Callable, Sequence
from functools import partial

from quorate.drills.cluster import DEFAULT_CLUSTER, ClusterOptions
from quorate.drills.drill import Drill
from quorate.drills.preparation import PreparedManifests, prepare
from quorate.drills.trial import NO_RECORDING, Recording
from quorate.model.manifests import Manifest, latest
from quorate.model.retired_versions import read_as_successors
from quorate.model.workload import NO_JUDGEMENT, Judgement
from quorate.rehearse.chart_values.offering import offer_replication, offer_values
from quorate.rehearse.drill_sources import known_drills
from quorate.rehearse.engine import Rehearsal, Report, rehearse_prepared
from quorate.rehearse.environments import Rehearser
from quorate.rehearse.what_if.effects import what_if
from quorate.rehearse.what_if.process import WhatIfProcess
from quorate.rehearse.what_if.reading import WHAT_IF_RESOURCES
from quorate.rehearse.what_if.report import what_if_formats
from quorate.rehearse.what_if.scenario import Effect, Event, Scenario, WhatIfError, WhatIfResult
from quorate.system.workers import workers

__all__ = [
    "WHAT_IF_RESOURCES",
    "Effect",
    "Event",
    "Rehearsal",
    "Rehearser",
    "Report",
    "Scenario",
    "WhatIfError",
    "WhatIfProcess",
    "WhatIfResult",
    "given_objects",
    "known_drills",
    "rehearse_manifests",
    "what_if",
    "what_if_formats",
]


def given_objects(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Return the objects as they were given, each once and at a version that is served."""
    return latest(read_as_successors(manifests)[0])[0]


def rehearse_manifests(
    manifests: Sequence[Manifest],
    drills: Sequence[Drill],
    *,
    seed: int,
    judgement: Judgement = NO_JUDGEMENT,
    cluster: ClusterOptions = DEFAULT_CLUSTER,
    recording: Recording = NO_RECORDING,
    prove: bool = True,
    narrow: Callable[[Sequence[Manifest]], Sequence[Manifest]] = list,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = lambda _: None,
) -> Report:
    """Rehearse on `jobs` cores (default: all), and offer the fixes as values of charts.

    `narrow` chooses what is deployed, also of charts that are rendered again. Raises RehearsalError if that fails, and WorkerError.
    """

    def prepared(given: Sequence[Manifest]) -> PreparedManifests:
        return prepare(narrow(given), cluster)

    with workers(jobs) as mapper:
        play = partial(rehearse_prepared, drills=drills, seed=seed, judgement=judgement, mapper=mapper)
        report = play(prepared(manifests), recording=recording, prove=prove, on_progress=on_progress)
        if report.fix_evaluation is not None and any(m.chart is not None for m in manifests):
            on_progress("trying the fixes as values of the chart")
        again = prepared, partial(play, prove=False)
        return offer_replication(offer_values(report, manifests, *again), manifests, *again)
