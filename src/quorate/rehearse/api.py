"""What other commands may use of `rehearse`: to choose drills, and to rehearse manifests with them."""

from collections.abc import Callable, Sequence
from functools import partial

from quorate.drills.cluster import DEFAULT_CLUSTER, ClusterOptions
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import prepare
from quorate.drills.trial import NO_RECORDING, Recording
from quorate.model.manifests import Manifest, latest
from quorate.model.retired_versions import read_as_successors
from quorate.model.workload import NO_JUDGEMENT, Judgement
from quorate.rehearse.chart_values.offering import offer_replication, offer_values
from quorate.rehearse.drill_sources import known_drills
from quorate.rehearse.engine import Report, rehearse_prepared
from quorate.system.parallel import WorkerError
from quorate.system.workers import workers

__all__ = ["Report", "given_objects", "known_drills", "rehearse_manifests"]


def given_objects(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Return the objects as they were given, each once and at a version that is served."""
    return latest(read_as_successors([m for m in manifests if not m.skipped])[0])[0]


def rehearse_manifests(
    manifests: Sequence[Manifest],
    drills: Sequence[Drill],
    *,
    seed: int,
    judgement: Judgement = NO_JUDGEMENT,
    cluster: ClusterOptions = DEFAULT_CLUSTER,
    recording: Recording = NO_RECORDING,
    prove: bool = True,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = lambda _: None,
) -> Report:
    """Rehearse on `jobs` cores (default: all), and offer the fixes as values of charts.

    Raises RehearsalError if the manifests cannot be deployed.
    """
    prepared = prepare(manifests, cluster)
    try:
        with workers(jobs) as mapper:
            play = partial(rehearse_prepared, drills=drills, seed=seed, judgement=judgement, mapper=mapper)
            report = play(prepared, recording=recording, prove=prove, on_progress=on_progress)
            if report.fix_evaluation is not None and any(m.chart is not None for m in manifests):
                on_progress("trying the fixes as values of the chart")
            again = partial(prepare, cluster=cluster), partial(play, prove=False)
            return offer_replication(offer_values(report, manifests, *again), manifests, *again)
    except WorkerError as error:
        raise RehearsalError(str(error)) from None
