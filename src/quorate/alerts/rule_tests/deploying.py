"""Deploy the workloads that rules are tested on: each application, with what it depends on, in its own simulated cluster."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from quorate.alerts.rule_tests import built_in
from quorate.alerts.rule_tests.drills import Subject, with_deployments
from quorate.checks.resources import SETS
from quorate.checks.scope import scopes_of
from quorate.drills.deploy import deploy
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import prepare
from quorate.inputs.deployed import in_namespace
from quorate.inputs.given import Input, Progress
from quorate.model.discovery import not_judged_in
from quorate.model.evidence import Evidence
from quorate.model.manifests import Manifest
from quorate.rehearse.api import groups_of
from quorate.report.coverage import sentence


@dataclass(frozen=True, slots=True)
class Workloads:
    """The deployed applications. `untested` has a sentence for each one that could not be read or simulated."""

    subjects: tuple[Subject, ...]
    untested: tuple[str, ...] = ()
    is_sample: bool = False


def deploy_sample() -> Workloads:
    manifests = [Manifest("sample", obj) for obj in built_in.objects()]
    return Workloads(tuple(_deploy(manifests, [built_in.SET])), is_sample=True)


def deploy_input(given: Input, evidence: Evidence, on_progress: Progress) -> Workloads:
    """Deploy the applications that the input selects. Raises QuorateError if there is none, or none can be simulated."""
    groups = [group for scope in scopes_of(evidence) for group in groups_of(scope)]
    given.select(workload.obj for group in groups for workload in group.workloads)
    untested = [sentence(e) for e in not_judged_in(evidence) if e.is_blocking and not given.has_selection]
    untested += [f"cannot list {unread.text()}" for unread in evidence.unread if unread.resource == SETS]
    subjects: list[Subject] = []
    for group in groups:
        names, ref = [workload.name for workload in group.workloads if given.selects(workload.obj)], group.refs[0]
        if given.has_selection and not names:
            continue
        on_progress(f"deploying {ref.argument}")
        try:
            for subject in _deploy([in_namespace(m, ref.namespace) for m in group.manifests], names):
                is_taken = any(other.title == subject.title for other in subjects)
                subjects.append(replace(subject, title=f"{ref.namespace}/{subject.title}") if is_taken else subject)
        except RehearsalError as error:
            untested.append(f"{ref.full_name} cannot be simulated: {error}")
    if not subjects:
        where = f"namespace {given.scope}" if given.is_live and given.scope else evidence.source
        raise RehearsalError(untested[0] if untested else f"no stateful workload in {where}: --sample provides one")
    return Workloads(tuple(subjects), tuple(untested))


def _deploy(manifests: Sequence[Manifest], names: Sequence[str]) -> Iterator[Subject]:
    """Yield the applications that have a workload of one of these names. Raises RehearsalError."""
    prepared = prepare(manifests)
    deployed = deploy(replace(prepared.factory, monitored=True)(prepared.manifests), prepared.manifests)
    checkpoint = with_deployments(deployed.checkpoint)
    for index, application in enumerate(deployed.workloads):
        if any(workload.name in names for workload in application.workloads):
            yield Subject(checkpoint, index, application.title)
