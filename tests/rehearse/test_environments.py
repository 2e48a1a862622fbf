"""A repository is rehearsed application by application, equal ones once, and none ends the run."""

import json
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
from tests.audit.results import budget
from tests.audit.results import stateful_set as without_probe

from quorate.cli.main import main
from quorate.drills.cluster import ClusterOptions
from quorate.drills.drill_file import drill_named
from quorate.drills.errors import RehearsalError
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.manifests import Chart, Manifest
from quorate.model.target import TargetError
from quorate.rehearse.api import Rehearser, rehearse_manifests
from quorate.rehearse.report.overview import rehearsal_formats
from quorate.sources.manifests.reader import evidence_of

EVERYTHING = Input((".",))
DRILLS = [drill_named("node-drain")]
REHEARSE = partial(rehearse_manifests, drills=DRILLS, seed=0, prove=False, jobs=1)
REFUSED = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replica": "x"}}
UNKNOWN = {"apiVersion": "db.example.com/v1", "kind": "MongoDB", "metadata": {"name": "m"}, "spec": {"replicas": 3}}


def environment(name: str, *objects: Obj, chart: Chart | None = None) -> Evidence:
    manifests = [Manifest(f"{obj['metadata']['name']}.yaml:1", obj, chart=chart) for obj in objects]
    return replace(evidence_of(manifests, "."), environment=name)


def stateful_set(name: str = "db", namespace: str = "prod") -> Obj:
    obj = without_probe(name, namespace)
    obj["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"httpGet": {"path": "/readyz", "port": 2379}}
    obj["spec"]["podManagementPolicy"] = "Parallel"
    return obj


def changed(obj: Obj, **spec: Any) -> Obj:
    return {**obj, "spec": {**obj["spec"], **spec}}


def test_equal_applications_are_rehearsed_once_and_in_every_format() -> None:
    same = [stateful_set("logs"), budget("logs"), stateful_set("db"), REFUSED]
    result = Rehearser(REHEARSE).apart(
        [environment("prod", *same, budget("db")), environment("test", *same)], EVERYTHING
    )
    assert [(part.judged[0].ref.name, part.environments) for part in result.parts] == [
        ("db", ("prod",)),
        ("logs", ("prod", "test")),
        ("db", ("test",)),
    ]
    formats = rehearsal_formats(replace(result, drills=tuple(DRILLS)))
    assert "fail    statefulset/db    prod, test   db.yaml:1    node-drain in test\n" in formats.render("text")
    data = json.loads(formats.render("json"))
    assert [(d["verdict"], d["environments"]) for d in data["drills"]][1:] == [
        ("pass", ["prod", "test"]),
        ("fail", ["test"]),
    ]
    assert [s.get("name") for s in fromstring(formats.render("junit")) if s.get("failures") == "1"] == [
        "prod/db in test"
    ]
    (found,) = json.loads(formats.render("sarif"))["runs"][0]["results"]
    assert found["properties"]["environments"] == ["test"] and data["exitCode"] == 1


@pytest.mark.parametrize("chart", [None, Chart("umbrella")])
def test_an_application_that_cannot_be_deployed_is_named_and_the_others_are_judged(chart: Chart | None) -> None:
    broken, off = changed(stateful_set("bad"), selector=None), changed(stateful_set("off"), replicas=0)
    result = Rehearser(REHEARSE).apart(
        [environment("", stateful_set(), budget(), broken, off, REFUSED, chart=chart)], EVERYTHING
    )
    assert [w.ref.name for w in result.judged] == ["db"] and result.exit_code() == 2
    assert {n.name: n.stateful for n in result.not_judged} == {
        "StatefulSet/prod/bad": "yes",
        "StatefulSet/prod/off": "no",
    }
    assert "selector" in result.not_judged[-1].reason


def test_another_namespace_is_the_same_application_only_in_another_environment() -> None:
    given = [
        environment("prod", stateful_set("db", "a"), stateful_set("db", "b")),
        environment("test", stateful_set("db", "c")),
    ]
    parts = Rehearser(REHEARSE).apart(given, EVERYTHING).parts
    assert [[w.ref.namespace for w in part.judged] for part in parts] == [["a", "c"], ["b"]]


def test_an_unexpected_error_is_no_pass() -> None:
    def rehearse(manifests: Sequence[Manifest], **_: Any) -> Any:
        raise ZeroDivisionError("oh")

    (entry,) = Rehearser(rehearse).apart([environment("", stateful_set())], EVERYTHING).not_judged
    assert entry.is_blocking and "ZeroDivisionError" in entry.reason


def test_workloads_that_share_a_budget_share_a_cluster() -> None:
    both = changed(budget(), selector={})
    (part,) = Rehearser(REHEARSE).apart([environment("", stateful_set("a"), stateful_set("b"), both)], EVERYTHING).parts
    assert [w.ref.name for w in part.judged] == ["a", "b"]


def test_a_selection_rehearses_only_its_workloads_and_hides_no_unknown_one() -> None:
    given = [environment("", stateful_set("a"), stateful_set("b"), UNKNOWN)]
    result = Rehearser(REHEARSE)(given, Input.of([Path("."), "sts/b"]))
    assert [w.ref.name for w in result.judged] == ["b"] and not result.not_judged
    for unknown in (Input.of([Path("."), "mongodb/m"]), Input.of([Path(".")], selector="app=none")):
        result = Rehearser(REHEARSE)(given, unknown)
        assert not result.parts and result.exit_code() == 2
    with pytest.raises(TargetError, match="no stateful workload statefulset/c"):
        Rehearser(REHEARSE)(given, Input.of([Path("."), "sts/c"]))


def test_replicas_concern_the_application_that_they_name() -> None:
    given = [environment("", stateful_set("a"), stateful_set("b"))]
    result = Rehearser(REHEARSE, cluster=ClusterOptions(replicas={"prod/b": 1})).apart(given, EVERYTHING)
    assert [part.report.workloads[0].replicas for part in result.parts] == [3, 1]
    for name in ("", "c"):
        with pytest.raises(RehearsalError, match="--replicas"):
            Rehearser(REHEARSE, cluster=ClusterOptions(replicas={name: 1})).apart(given, EVERYTHING)


@pytest.mark.parametrize("command", [["audit", "--check=budget-missing"], ["rehearse", "--drill=pod-delete"]])
def test_an_unknown_database_fails_both_commands_until_it_is_accepted(
    command: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def run(*more: str) -> tuple[object, str]:
        with pytest.raises(SystemExit) as end:
            main([*command, "all.json", *more])
        return end.value.code, capsys.readouterr().out

    monkeypatch.chdir(tmp_path)
    Path("all.json").write_text(
        json.dumps({"apiVersion": "v1", "kind": "List", "items": [stateful_set(), budget(), UNKNOWN]})
    )
    for format in ("text", "json", "yaml", "markdown", "junit", "sarif"):
        code, out = run("-o", format)
        assert code == 2 and ("MongoDB/" if format in ("json", "yaml") else "mongodb/m") in out
    assert run("--fail-on", "never")[0] == 0
    Path(".quorate.yaml").write_text("accept-not-judged: [{name: MongoDB/*, reason: a demo}]")
    code, out = run()
    assert code == 0 and "a demo (.quorate.yaml:1)" in out


def test_a_volume_that_a_populator_fills_is_bound() -> None:
    obj = stateful_set()
    source = {"apiGroup": "volsync.backube", "kind": "ReplicationDestination", "name": "db"}
    obj["spec"]["volumeClaimTemplates"][0]["spec"]["dataSourceRef"] = source
    result = Rehearser(REHEARSE).apart([environment("", obj, budget())], EVERYTHING)
    assert result.exit_code() == 0 and any("data source" in warning for warning in result.warnings)
