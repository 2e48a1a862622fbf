"""SARIF as GitHub's code scanning needs it: rules with texts, places relative to the repository, lasting fingerprints."""

import json
from dataclasses import replace
from pathlib import PurePosixPath
from typing import Any

import pytest
from tests.rehearse.formats import rehearsal_formats

from quorate.drills.drill_file import drills
from quorate.rehearse.engine import Report

FOLDER = PurePosixPath(__file__).parents[3]


@pytest.fixture(autouse=True)
def in_checkout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(FOLDER)


def sarif(report: Report) -> Any:
    return json.loads(rehearsal_formats(report, drills()).render("sarif"))


def test_a_result_for_each_drill_that_does_not_pass(recorded: Report) -> None:
    log = sarif(recorded)
    (run,) = log["runs"]
    (result,) = run["results"]
    assert (log["version"], result["ruleId"], result["level"]) == ("2.1.0", "node-drain", "error")
    rules = run["tool"]["driver"]["rules"]
    assert rules[result["ruleIndex"]]["id"] == "node-drain" and len(rules) == len(drills())
    assert all(rule[key]["text"] for rule in rules for key in ("shortDescription", "fullDescription", "help"))
    (location,) = result["locations"]
    place = location["physicalLocation"]
    assert place["artifactLocation"] == {"uri": "examples/spoiled/etcd-no-budget.yaml"}
    lines = (FOLDER / "examples/spoiled/etcd-no-budget.yaml", place["region"]["startLine"])
    with open(lines[0]) as file:
        assert "kind: StatefulSet" in "".join(file.readlines()[lines[1] - 1 :][:3])


def test_a_degraded_drill_is_a_warning_with_the_same_fingerprint_wherever_it_is(recorded: Report) -> None:
    degraded = replace(recorded.outcomes[0], verdict="degraded")
    moved = replace(recorded, outcomes=(degraded,), places={"etcd": "k8s/a b#1.yaml:99"})
    (before,), (after,) = (sarif(r)["runs"][0]["results"] for r in (recorded, moved))
    assert after["level"] == "warning" and after["partialFingerprints"] == before["partialFingerprints"]
    assert after["locations"][0]["physicalLocation"]["artifactLocation"]["uri"] == "k8s/a%20b%231.yaml"


@pytest.mark.parametrize(
    ("source", "uri", "line"),
    [("/other/a.yaml:7", "file:///other/a.yaml", 7), ("<stdin>:3", "%3Cstdin%3E", 3), ("cluster", "cluster", 1)],
)
def test_other_places(recorded: Report, source: str, uri: str, line: int) -> None:
    (result,) = sarif(replace(recorded, places={"etcd": source}))["runs"][0]["results"]
    place = result["locations"][0]["physicalLocation"]
    assert (place["artifactLocation"]["uri"], place["region"]["startLine"]) == (uri, line)
