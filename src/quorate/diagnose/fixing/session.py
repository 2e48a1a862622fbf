"""Fix a workload: diagnose it, choose a remedy, preview it, ask, execute it, and diagnose again until it is healthy."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial

from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_world
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.fixing.executor import StepResult, execute, preview
from quorate.diagnose.fixing.plan import Plan, RemedyError
from quorate.diagnose.fixing.planning import plan_fix, select
from quorate.diagnose.fixing.result import FixResult
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.diagnose.shared_causes import independent
from quorate.diagnose.target import Target, TargetError
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.simulator.world import World
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import ClusterWriter, live_writer
from quorate.sources.simulated import WorldTransport

Agree = Callable[[FixResult], bool]
"""Shows the cause, the plan and its preview to the user. Returns whether to execute the plan."""

DEFAULT_TIMEOUT: Duration = 5 * MINUTE
DIAGNOSE_INTERVAL: Duration = 3 * SECOND
CERTAIN = 0.95
SETTLING_TIME: Duration = 30 * SECOND
"""How long another cause has to stay certain: pods that are replaced look ill for a moment."""
REACTION_TIME: Duration = SECOND
"""How long the controllers get to react to the changes before the first diagnosis after them."""


@dataclass(frozen=True, slots=True)
class FixTarget:
    """The cluster to fix: `diagnose` reads its current state, `writer` changes it. Both raise RequestError if it does not answer."""

    diagnose: Callable[[DiagnosisRequest], DiagnosisResult]
    writer: ClusterWriter


@dataclass(frozen=True, slots=True)
class FixRequest:
    """What to fix and how. `remedy` "": the cause selects it. `values` are those of --set. `yes`: execute without asking."""

    diagnosis_request: DiagnosisRequest
    remedy: str = ""
    values: dict[str, str] = field(default_factory=dict)
    yes: bool = False
    dry_run: bool = False
    within: Duration = DEFAULT_TIMEOUT


def fix_each(
    target: FixTarget, request: FixRequest, agree: Agree, on_step: Callable[[StepResult], None] | None = None
) -> Iterator[FixResult]:
    """Fix the independent causes in a namespace one after the other, each with a plan and consent of its own.

    Raises TargetError or RequestError if a diagnosis fails.
    """
    whole = request.diagnosis_request
    before = target.diagnose(whole)
    causes = [] if whole.targets or request.remedy else independent(before.diagnoses)
    if len(causes) < 2 or len({d.namespace for d in causes}) > 1:
        yield fix(target, request, agree, on_step, before)
        return
    for diagnosis in causes:
        only = ((Target(diagnosis.kind, diagnosis.name, diagnosis.namespace), None),)
        result = fix(target, replace(request, diagnosis_request=replace(whole, targets=only)), agree, on_step)
        yield result
        if result.state == "partly":
            return  # the user has to finish that first


def fix(
    target: FixTarget,
    request: FixRequest,
    agree: Agree,
    on_step: Callable[[StepResult], None] | None = None,
    before: DiagnosisResult | None = None,
) -> FixResult:
    """Fix a workload and return the result. Raises TargetError or RequestError if the first diagnosis, `before`, fails."""
    before = before or target.diagnose(request.diagnosis_request)
    try:
        diagnosis, about = select(before, request.diagnosis_request, request.remedy)
    except RemedyError as error:
        return FixResult(before.evidence.source, "", "", "", "refused", "", message=str(error))
    result = FixResult(
        before.evidence.source,
        diagnosis.kind,
        diagnosis.namespace,
        diagnosis.name,
        "refused",
        diagnosis.verdict,
        headline=diagnosis.headline,
    )
    finding = diagnosis.first
    if not request.remedy and diagnosis.verdict in ("healthy", "progressing"):
        return replace(result, state="needless", after=diagnosis.verdict)
    if finding is not None:
        result = replace(result, cause=finding.cause)
    try:
        plan = plan_fix(before.evidence, diagnosis, target.writer, request.remedy, request.values, about)
    except (RemedyError, RequestError) as error:
        return replace(result, message=str(error))
    previewed = preview(plan, target.writer)
    result = replace(result, fix=plan, steps=tuple(previewed))
    failed = next((d for d in previewed if d.state == "failed"), None)
    if failed is not None:
        return replace(result, message=f"{failed.step.summary}: {failed.message}")
    agreed = agree(result)
    if request.dry_run:
        return replace(result, state="planned")
    if plan.needs_yes and not request.yes:
        return replace(result, message="this cannot be undone: read what it would delete, and confirm it with --yes")
    if not agreed:
        return replace(result, state="declined")
    # A drained node has no workloads any more, so diagnose those that were on it before.
    repeated = replace(
        request.diagnosis_request, targets=tuple((Target(d.kind, d.name, d.namespace), None) for d in before.diagnoses)
    )
    return _execute(target, replace(request, diagnosis_request=repeated), result, plan, on_step)


def _execute(
    target: FixTarget, request: FixRequest, result: FixResult, plan: Plan, on_step: Callable[[StepResult], None] | None
) -> FixResult:
    until = target.writer.now + request.within
    done = execute(plan, target.writer, request.within, on_step)
    result = replace(result, steps=tuple(done))
    failed = next((d for d in done if d.state == "failed"), None)
    if failed is not None:
        state = "partly" if done[0].state == "done" or failed.maybe_done else "failed"
        doubt = " (the server may have done it)" if failed.maybe_done else ""
        return replace(result, state=state, message=f"{failed.step.summary}: {failed.message}{doubt}")  # type: ignore[arg-type]
    after = _wait_until_healthy(target, request.diagnosis_request, until, result.cause)
    if after is None:
        return replace(result, state="done", message="it could not be diagnosed again")
    if after.verdict == "healthy":
        return replace(result, state="fixed", after=after.verdict, headline=after.headline)
    if after.first is not None and target.writer.now < until:
        message = f"another cause is certain now ({after.first.cause}): run the command again for it"
        return replace(result, state="done", after=after.verdict, headline=after.headline, message=message)
    waited = "it is still under way" if after.verdict == "progressing" else "it is not healthy"
    return replace(
        result, state="done", after=after.verdict, headline=after.headline, message=f"{waited} within the time given"
    )


def _wait_until_healthy(
    target: FixTarget, diagnosis_request: DiagnosisRequest, until: Instant, cause: str
) -> Diagnosis | None:
    """Diagnose until everything is healthy, another cause than `cause` stays certain, or the time is over.

    Return the last diagnosis that is not healthy, if any.
    """
    new_cause, since = "", target.writer.now
    target.writer.wait(REACTION_TIME)
    last: Diagnosis | None = None
    while True:
        try:
            diagnoses = target.diagnose(diagnosis_request).diagnoses
            last = next((d for d in diagnoses if d.verdict != "healthy"), diagnoses[0] if diagnoses else None)
        except (TargetError, RequestError):  # a server that does not answer may do so again
            last = None
        if (last is not None and last.verdict == "healthy") or target.writer.now >= until:
            return last
        first = last.first if last is not None else None
        found = first.cause if first is not None and first.confidence >= CERTAIN and first.cause != cause else ""
        if found != new_cause:
            new_cause, since = found, target.writer.now
        elif found and target.writer.now - since >= SETTLING_TIME:
            return last
        target.writer.wait(DIAGNOSE_INTERVAL)


# The clusters that a fix can work on: a live one, and a simulated world in this process.


def live_target(cluster: ClusterClient) -> FixTarget:
    """Diagnose and change this cluster, whatever happens to the kubeconfig meanwhile."""

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        try:
            return diagnose_cluster(cluster, request)
        except ClusterError as error:
            raise RequestError(str(error)) from None

    return FixTarget(diagnose, live_writer(cluster))


def world_target(world: World) -> FixTarget:
    return FixTarget(partial(diagnose_world, world), ClusterWriter(WorldTransport(world)))


__all__ = ["FixRequest", "FixTarget", "fix", "fix_each", "live_target", "world_target"]
