from pathlib import Path

import pytest

from quorate import api

EXAMPLES = Path(__file__).parent.parent / "examples"
TIGHT_BUDGET = EXAMPLES / "spoiled" / "etcd-budget-too-tight.yaml"


def test_an_audit_and_a_rehearsal_find_the_same_mistake_and_have_a_fix_for_it():
    audited = api.audit(TIGHT_BUDGET, checks=["budget-blocks"])
    rehearsed = api.rehearse(TIGHT_BUDGET, drills=["node-drain"])
    assert (audited.exit_code("warning"), audited.exit_code("error")) == (1, 0)
    for result, expected in ((audited, ("budget-blocks", "warning")), (rehearsed, ("node-drain", "error"))):
        finding = result.findings[0]
        assert isinstance(finding, api.Finding) and (finding.check, finding.severity) == expected
        assert isinstance(finding.proof, api.Simulated) and finding.proof.fix_helps
        assert [edit.ref.kind for edit in finding.fix.edits] == ["PodDisruptionBudget"]


def test_an_audit_follows_the_configuration_that_it_is_given(tmp_path):
    config = tmp_path / "quorate.yaml"
    config.write_text("audit: {severity: {budget-blocks: note}}")
    assert [f.severity for f in api.audit(TIGHT_BUDGET, checks=["budget-blocks"], config=config).findings] == ["note"]


def test_a_diagnosis_has_its_most_likely_cause_as_the_first_finding():
    result = api.diagnose(EXAMPLES / "broken-rollback.tar.xz")
    diagnosis = next(d for d in result.diagnoses if d.first)
    first = api.diagnose(EXAMPLES / "broken-rollback.tar.xz", target=f"{diagnosis.kind}/{diagnosis.name}").findings[0]
    assert (first.check, first.subject.name, first.severity) == (diagnosis.first.cause, diagnosis.name, "error")
    assert isinstance(first.proof, api.Observed) and first.fix.steps


@pytest.mark.parametrize("function", [api.audit, api.rehearse, api.diagnose])
def test_input_without_objects_is_an_error_and_no_pass(function, tmp_path):
    (tmp_path / "empty.yaml").write_text("")
    for path in ("empty.yaml", "missing.yaml"):
        with pytest.raises(api.QuorateError):
            function(tmp_path / path)


def test_unknown_names_are_errors():
    with pytest.raises(api.QuorateError, match="did you mean budget-blocks"):
        api.audit(TIGHT_BUDGET, checks=["budget-block"])
    with pytest.raises(api.QuorateError, match="no such drill"):
        api.rehearse(TIGHT_BUDGET, drills=["flood"])
