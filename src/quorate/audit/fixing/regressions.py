"""What fixes make worse together: findings that appear, and drills that end worse."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from quorate.audit.result import AuditResult
from quorate.checks.scope import scopes_of
from quorate.checks.trial import Simulator, built_in_drill, trial_objects
from quorate.drills.drill_file import default_drills
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Mapper
from quorate.drills.verdict import severity, verdict_texts
from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding, is_at_least
from quorate.model.fix import ObjectRef

BAD_UPDATE = "bad-update"


def new_findings(before: AuditResult, after: AuditResult) -> list[Finding]:
    """Return the errors and warnings that were not there before, or were milder."""
    known = {f.key: f.severity for f in before.findings}
    return [f for f in after.findings if not is_at_least(known.get(f.key, "note"), f.severity)]


@dataclass(frozen=True, slots=True)
class ChangedApplication:
    """The objects of an application without and with fixes. Plain data, as another process may play them."""

    new_simulator: Callable[[], Simulator]
    workload: str
    before: tuple[Obj, ...]
    after: tuple[Obj, ...]


def worse_drill(before: Evidence, after: Evidence, new_simulator: Callable[[], Simulator], mapper: Mapper) -> str:
    """Play the default drills of each application that has changed. Return what ends worse; "" if nothing does."""
    old, new = _applications(before), _applications(after)
    changed = [
        ChangedApplication(new_simulator, title, old[ref][1] if ref in old else (), objects)
        for ref, (title, objects) in new.items()
        if old.get(ref) != (title, objects)
    ]
    return next(filter(None, list(mapper(compare_drills, changed))), "")


def _applications(given: Evidence) -> dict[ObjectRef, tuple[str, tuple[Obj, ...]]]:
    return {w.ref: (w.title, trial_objects(w)) for scope in scopes_of(given) for w in scope.applications}


def compare_drills(changed: ChangedApplication) -> str:
    """What passes with the fixes is not played without them. What did not start without them cannot become worse."""
    simulator, workload = changed.new_simulator(), changed.workload
    for drill in default_drills():
        try:
            after = simulator.outcome(changed.after, workload, drill)
        except (RehearsalError, StatusError) as error:
            return f"{workload} would not start: {error}" if _starts(simulator, changed.before) else ""
        if severity(after) and _starts(simulator, changed.before):
            before = simulator.outcome(changed.before, workload, drill)
            if severity(after) > severity(before) and not (
                drill.name == BAD_UPDATE and _frees_updates(simulator, changed)
            ):
                without, with_fix = verdict_texts(before, after)
                return f"the drill {drill.name} of {workload} would go from {without} to {with_fix}: {after.why}"
    return ""


def _frees_updates(simulator: Simulator, changed: ChangedApplication) -> bool:
    """Whether an ordinary update fails only without the fixes. A bad one was then harmless merely as it never took effect."""
    drill = built_in_drill("rolling-update")
    before, after = (simulator.outcome(objects, changed.workload, drill) for objects in (changed.before, changed.after))
    return before.verdict == "fail" != after.verdict and not before.longest_outage


def _starts(simulator: Simulator, objects: Sequence[Obj]) -> bool:
    try:
        return bool(objects and simulator.deploy(objects))
    except (RehearsalError, StatusError):
        return False
