from quorate.model.finding import Finding, Observed, by_severity, is_at_least, mildest, undecided
from quorate.model.fix import ObjectRef

DB = ObjectRef("StatefulSet", "shop", "db")


def test_what_could_not_be_told_is_a_finding_that_says_so():
    unknown = undecided(DB, "the budgets were not read", check="budget-missing")
    assert unknown.is_undecided and not unknown.fix.steps
    assert not Finding(check="budget-missing", subject=DB, message="no budget", proof=Observed("none")).is_undecided


def test_the_key_does_not_change_with_the_wording_or_the_severity():
    def key(field="spec.replicas", **others):
        return Finding(check="members-even", subject=DB, field=field, proof=Observed("4"), **others).key

    assert key(message="a", severity="note") == key(message="b", severity="error") != key("spec", message="a")


def test_severities_are_ordered():
    findings = [Finding(subject=DB, message="", proof=Observed(""), severity=s) for s in ("note", "error", "warning")]
    assert [f.severity for f in by_severity(findings)] == ["error", "warning", "note"]
    assert mildest("error", "warning") == "warning"
    assert is_at_least("error", "warning") and not is_at_least("note", "warning")
