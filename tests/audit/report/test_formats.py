"""Each format has the findings with their proofs, and never shows as a pass what could not be told."""

import json
from dataclasses import replace
from pathlib import PurePosixPath
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
from tests.audit.results import CHECK, OTHER, finding, result

from quorate.audit.engine import Ignored
from quorate.audit.report import Report, audit_formats, report_data
from quorate.checks.registry import load
from quorate.model.command import KubeconfigOptions, kubectl
from quorate.model.finding import Finding, Severity, undecided
from quorate.model.fix import Fix, ObjectRef
from quorate.model.not_judged import NotJudged

UNDECIDED = tuple(
    undecided(n, "nodes: forbidden", Fix("", (kubectl("auth", "can-i", "list", "nodes"),)), check=OTHER)
    for n in ("a", "b")
)
MIXED = result(
    finding(),
    finding("logs", severity="warning"),
    undecided=UNDECIDED,
    baselined=(finding("old"),),
    ignored=(Ignored(finding("cache"), "a cache", "c.yaml:3"),),
    gone=(finding("fixed").key,),
)
ROOT = PurePosixPath("/repository")


def terminal_text(report: Report, width: int | None) -> str:
    return audit_formats(report).render("text", width).removesuffix("\n")


def markdown(report: Report) -> str:
    return audit_formats(report).render("markdown")


def html(report: Report) -> str:
    return audit_formats(report).render("html")


def junit(report: Report) -> str:
    return audit_formats(report).render("junit")


def sarif(report: Report, folder: PurePosixPath, root: PurePosixPath) -> Any:
    return json.loads(audit_formats(report, folder, root).render("sarif"))


def test_the_text() -> None:
    assert terminal_text(
        Report(replace(MIXED, findings=(finding(),), judged=MIXED.judged[:1]), verbose=True), None
    ) == (
        """\
Audit of k8s/

1. error budget-missing: statefulset/db
   k8s/db.yaml:12
   Problem: no budget covers it
   Simulated: a drain stops writes for 32s
   - 2 of 3 must serve
   - node-drain: fail without the fix, pass with the fix
   Verified fix: add a budget
   Add to k8s/db.yaml:
       apiVersion: policy/v1
       kind: PodDisruptionBudget
       metadata: {name: db, namespace: prod}
       spec:
         maxUnavailable: 1
         selector:
           matchLabels: {app: db}

Unknown results
- nodes: forbidden
  Affects spread-missing, for namespace a and namespace b
    kubectl auth can-i list nodes

Not counted
- budget-missing, statefulset/cache in prod: no budget covers it; ignored: a cache (c.yaml:3)
- budget-missing, statefulset/old in prod: no budget covers it; in the baseline
- budget-missing, statefulset/fixed in prod: in the baseline, and no longer found

Next steps
- Learn about a check: quorate audit --explain budget-missing
- Ignore a finding with the annotation audit.quorate.dev/ignore.CHECK: REASON

1 error in 1 stateful workload; 1 check with an unknown result; 1 ignored; 1 in the baseline; 1 of the baseline no longer found."""
    )


def test_many_findings_have_a_line_each_and_one_fix_for_each_check() -> None:
    report = Report(result(*(finding(f"db-{i}", f"team-{i % 100}", check=(CHECK, OTHER)[i % 2]) for i in range(300))))
    wide, narrow = (terminal_text(report, width) for width in (None, 80))
    assert len(wide.splitlines()) < 420 and wide.count("147 more findings of this check") == 2
    assert max(map(len, narrow.splitlines())) <= 80 and "team-99    statefulset/db-299" in narrow
    few = replace(report.result, findings=report.result.findings[:20])
    assert terminal_text(Report(few, verbose=True), 80).count("maxUnavailable") == 20


def test_long_names_stay_whole_in_80_columns() -> None:
    names = ("kube-prometheus-stack-alertmanager-of-the-platform", "db")
    text = terminal_text(Report(result(*(finding(name, f"team-{name[:20]}") for name in names))), 80)
    overview = " ".join(text.partition("\n1. ")[0].split())
    assert f"error statefulset/{names[0]} in team-{names[0][:20]}: {CHECK}" in overview and "…" not in text
    assert not [line for line in text.splitlines() if len(line) > 80]


def test_a_page_opens_with_what_to_do() -> None:
    for page in (markdown(Report(MIXED)), html(Report(MIXED))):
        assert page.index("What to do") < page.index("statefulset/db: add a budget") < page.index("Workloads")


def test_fix_is_suggested_only_if_it_would_write_something() -> None:
    def suggests(found: Finding, can_fix: bool = True) -> bool:
        return "--fix --dry-run" in terminal_text(Report(result(found), can_fix=can_fix), None)

    assert suggests(finding()) and not suggests(finding(), can_fix=False)
    assert not suggests(finding(severity="note")) and not suggests(finding(fix=Fix("ask the owner")))


def test_reasons_that_differ_in_numbers_are_shown_once() -> None:
    reasons = ("1 volume of node-2", "3 volumes of node-7", "forbidden")
    text = terminal_text(Report(result(undecided=tuple(undecided("a", r, check=CHECK) for r in reasons))), None)
    assert [line for line in text.splitlines() if line[:1] == "-"] == [f"- {reasons[0]} (and 1 like it)", "- forbidden"]


def test_input_without_stateful_workloads_is_no_pass() -> None:
    report = Report(result(workloads=()))
    assert "No stateful workload" in terminal_text(report, 80) and "✅" not in markdown(report)
    assert {case.find("skipped") is not None for case in fromstring(junit(report)).iter("testcase")} == {True}


@pytest.mark.parametrize(("fail_on", "failures", "errors"), [("error", 1, 2), ("warning", 2, 2), (None, 0, 0)])
def test_junit_fails_only_what_fails_the_command(fail_on: Severity | None, failures: int, errors: int) -> None:
    root = fromstring(junit(Report(MIXED, fail_on)))
    assert (root.get("tests"), root.get("failures"), root.get("errors")) == ("6", str(failures), str(errors))
    assert {case[0].tag for case in root.iterfind(f"*/testcase[@classname='{OTHER}']")} <= {"error", "skipped"}


def test_a_file_that_was_not_read_is_a_pass_nowhere() -> None:
    report = Report(result(workloads=(), not_judged=(NotJudged("k8s/db.yaml", "k8s/db.yaml:3", "not YAML", Fix("")),)))
    assert audit_formats(report).exit_code == 2 and "passed" not in report_data(report)["checks"].values()
    assert [case[0].tag for case in fromstring(junit(report)).iter("testcase")] == ["error"]
    assert not sarif(report, ROOT, ROOT)["runs"][0]["invocations"][0]["executionSuccessful"]
    assert all("not YAML" in text for text in (markdown(report), html(report), terminal_text(report, 80)))


def test_sarif_has_rules_fingerprints_and_suppressions() -> None:
    (run,) = sarif(Report(MIXED), ROOT, ROOT)["runs"]
    rules, results = run["tool"]["driver"]["rules"], run["results"]
    assert all(rule[key]["text"] for rule in rules for key in ("shortDescription", "fullDescription", "help"))
    assert [(rules[r["ruleIndex"]]["id"], r["level"]) for r in results[:2]] == [(CHECK, "error"), (CHECK, "warning")]
    assert finding().key in results[0]["partialFingerprints"].values()
    assert [[s["justification"] for s in r["suppressions"]] for r in results] == [
        [],
        [],
        ["a cache"],
        ["in the baseline"],
    ]
    assert "nodes: forbidden" in run["invocations"][0]["toolExecutionNotifications"][0]["message"]["text"]


@pytest.mark.parametrize(
    ("place", "uri", "line"),
    [
        ("../k8s/a b.yaml:12", "k8s/a%20b.yaml", 12),
        ("db/templates/set.yaml", "apps/db/templates/set.yaml", 1),
        ("<stdin>:7", "prod/StatefulSet/db", 1),
        ("", "prod/StatefulSet/db", 1),
    ],
)
def test_each_result_of_sarif_has_a_place_in_the_repository(place: str, uri: str, line: int) -> None:
    (found,) = sarif(Report(result(finding(place=place))), ROOT / "apps", ROOT)["runs"][0]["results"]
    assert found["locations"][0]["physicalLocation"] == {
        "artifactLocation": {"uri": uri},
        "region": {"startLine": line},
    }


def test_text_of_manifests_becomes_no_markup() -> None:
    text = "<img src=x>|\x1b[2J @team"
    report = Report(
        result(finding(text, message=text, fix=Fix(text, (kubectl("get", "```"),), risk=text)), source=text)
    )
    assert "<img" not in html(report) and "http" not in html(report).replace("http-equiv", "")
    assert "<img" not in markdown(report) and "@team" not in markdown(report) and "````sh" in markdown(report)
    assert "\x1b" not in terminal_text(report, 80) and fromstring(junit(report)).get("failures") == "1"


def test_objects_of_a_cluster_that_belong_to_no_workload_share_a_line() -> None:
    volumes = [ObjectRef("PersistentVolume", "", f"pv-{i}") for i in range(14)]
    alike = [finding(place="", subject=v, workload=None, severity="warning", message="released") for v in volumes]
    report = Report(result(finding(place="", check=OTHER), *alike, workloads=[finding().subject]))
    for text in (terminal_text(report, None), markdown(report)):
        assert text.count("released") == 1 and f"{CHECK} (14 objects)" in text
    assert terminal_text(replace(report, verbose=True), None).count("released") == 14


def test_what_is_missing_in_several_namespaces_is_said_once_and_for_all() -> None:
    missing = [
        undecided(n, "pods: not in the dump", Fix("", (kubectl("auth", "can-i", "list", "pods", n=n),)), check=check.id)
        for n in "ab"
        for check in load()[:9]
    ]
    missing += [
        undecided("a", f"the operator of {owner} may take backups", check=CHECK)
        for owner in ("Kafka/bus", "Cluster/pg")
    ]
    text = terminal_text(Report(result(undecided=tuple(missing))), None)
    assert "9 checks, for namespace a and namespace b\n    kubectl auth can-i list pods -A" in text
    assert text.count("may take backups") == 1


@pytest.mark.parametrize("format", ["text", "json", "junit", "sarif"])
def test_advice_for_an_unknown_result_names_the_context(format: str) -> None:
    text = audit_formats(Report(MIXED, kubeconfig=KubeconfigOptions("eu"))).render(format)
    assert "kubectl --context eu auth can-i" in text and "kubectl auth" not in text
