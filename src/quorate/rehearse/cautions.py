"""What no drill shows, as the drills begin with members that run: rules without effect, and why a first start may fail.

Most of it is found by the checks of the audit, which a rehearsal runs without their simulations.
"""

import json
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from quorate.checks.budgets.coverage import budget_selects_nothing, budgets_overlap
from quorate.checks.budgets.selection import selects_any
from quorate.checks.check import MALFORMED_ERRORS
from quorate.checks.network.services import bootstrap_deadlock, headless_service_missing, service_not_headless
from quorate.checks.operators import misconfigurations_in
from quorate.checks.placement.spread import spread_selects_nothing
from quorate.checks.resources import BUDGETS, SERVICES, VOLUMES
from quorate.checks.scope import Scope, scopes_of
from quorate.checks.storage.sharing import shared_claim
from quorate.model.application import Application
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.model.manifests import Manifest
from quorate.model.operators.translation import Translation
from quorate.sources.manifests.reader import evidence_of

CHECKS = (
    budget_selects_nothing,
    budgets_overlap,
    shared_claim,
    spread_selects_nothing,
    bootstrap_deadlock,
    service_not_headless,
    headless_service_missing,
)


def cautions(manifests: Sequence[Manifest], applications: Sequence[Application]) -> tuple[Finding, ...]:
    """Return the findings about the manifests of these applications, each a warning with its place."""
    evidence = evidence_of(manifests)
    found = [*_folders_of_nodes(evidence), *_one_volume_for_all(applications)]
    for scope in scopes_of(evidence):
        checked: list[Finding] = []
        for check in CHECKS:
            with suppress(*MALFORMED_ERRORS):  # an audit names such objects
                checked += (f for f in check.run(scope) if _is_worth_a_warning(f, scope))
        found += [*checked, *_idle_budgets(scope, {f.subject for f in checked})]
    return tuple(replace(f, severity="warning", simulation=None, place=evidence.places[f.subject]) for f in found)


def operator_cautions(translations: Sequence[Translation]) -> list[Finding]:
    """Return the settings of operators' resources that do harm, each a warning with its place."""
    found: list[Finding] = []
    for translation in translations:
        with suppress(*MALFORMED_ERRORS):  # an audit names such objects
            found += (
                replace(f, severity="warning", simulation=None)
                for f in misconfigurations_in(translation)
                if f.severity != "note"
            )
    return found


def warning_text(finding: Finding) -> str:
    """Return a caution on one line, with the object that is missing. JSON is YAML, too."""
    added = "".join(f". Add: {json.dumps(change.new)}" for change in finding.fix.edits if change.old is None)
    return f"{finding.place}: {finding.subject.argument}: {finding.message}. Fix: {finding.fix.title}{added}"


def _folders_of_nodes(evidence: Evidence) -> Iterator[Finding]:
    """Find volumes whose data is not where the pod is after it was moved."""
    volumes = [v for v in evidence.list(VOLUMES) if v["spec"].get("hostPath") and not v["spec"].get("nodeAffinity")]
    if volumes:
        others = f"; likewise {len(volumes) - 1} more" if len(volumes) > 1 else ""
        yield Finding(
            check="volume-on-any-node",
            subject=ObjectRef.of(volumes[0]),
            message="it is a hostPath on any node: on another node the pod finds no data, which the "
            f"drills do not show{others}",
            fix=Fix("use local with nodeAffinity"),
        )


def _is_worth_a_warning(finding: Finding, scope: Scope) -> bool:
    """Manifests without any Service are a part of something: one is only missed if they use its names."""
    is_part = finding.check == headless_service_missing.id and finding.severity != "error" and not scope.list(SERVICES)
    return not (finding.is_undecided or finding.severity == "note" or is_part)


def _idle_budgets(scope: Scope, reported: Collection[ObjectRef]) -> Iterator[Finding]:
    """The check reports a PDB only if it is clear for which workload it was meant. The others affect no drill either."""
    for budget in scope.list(BUDGETS) if scope.namespace else ():
        if ObjectRef.of(budget) not in reported and not selects_any(scope, budget):
            yield Finding(
                check=budget_selects_nothing.id,
                subject=ObjectRef.of(budget),
                message="it selects none of the pods in these manifests",
                fix=Fix("correct its selector or its namespace"),
            )


def _one_volume_for_all(applications: Sequence[Application]) -> Iterator[Finding]:
    for workload in (w for application in applications for w in application.workloads if w.replicas > w.size):
        yield Finding(
            check="set-as-deployment",
            subject=ObjectRef(workload.kind, workload.namespace, workload.name),
            message=f"its {workload.replicas} pods share PVC {workload.shared_claim}, which only one server "
            "can use: it is judged as one member",
            fix=Fix("set replicas: 1"),
        )
