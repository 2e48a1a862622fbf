"""A fix that restarts pods passes the gate with the answers of their members."""

from dataclasses import replace

import pytest
from tests.recorded_members import load, replay

from quorate.audit.engine import audit
from quorate.audit.simulations import WorldSimulator
from quorate.checks.registry import check_named
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.finding import Observed
from quorate.model.fix import Fix, Patch
from quorate.model.status.answers import Answer

LABELS = {"metadata": {"labels": {"team": "a"}}}
RESTART = {"spec": {"minReadySeconds": 10, "template": LABELS}}


def audited(patch, failures):
    """Return the fix that is given for a patch of etcd, and the applications that were asked."""
    recording = load("etcd/healthy")
    recording["pods"] = {pod: {**seen, "ready": True} for pod, seen in recording["pods"].items()}
    evidence, application = replay(recording)
    answers = {**evidence.answers, **{(application.namespace, pod): [Answer(why)] for pod, why in failures.items()}}
    queried = []

    def ask(applications):
        queried.extend(one.name for one in applications)
        return answers

    def detect(scope):
        for workload in scope.workloads:
            new = apply_merge_patch(workload.obj, patch)
            fix = Fix("Patch it", (Patch.between(workload.obj, new),))
            yield workload.finding("spec", "wrong", fix=fix, proof=Observed("seen"))

    check = replace(check_named("budget-missing"), function=detect, needs=())
    [finding] = audit(replace(evidence, answers={}), [check], WorldSimulator, ask=ask).findings
    return finding.fix, queried


@pytest.mark.parametrize(
    ("failures", "is_withheld", "risk"),
    [
        ({}, False, ""),
        ({"etcd-0": "timeout"}, True, "member unresponsive (etcd-0)"),
        (dict.fromkeys(("etcd-0", "etcd-1", "etcd-2"), "forbidden"), False, "the members of etcd were not asked"),
    ],
)
def test_the_members_decide_about_a_restart(failures, is_withheld, risk):
    fix, queried = audited(RESTART, failures)
    assert (fix.withheld, queried) == (is_withheld, ["etcd"])
    assert fix.risk.startswith(risk) and bool(fix.risk) == bool(risk)


def test_nobody_is_asked_for_a_fix_that_restarts_nothing():
    fix, queried = audited(LABELS, {"etcd-0": "timeout"})
    assert (fix.withheld, queried) == (False, [])
