"""-o json: every diagnosis of a recorded dump matches the schema, without undocumented fields."""

import json
from typing import Any

import fastjsonschema
import pytest
import yaml
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE
from scenarios.record import FOLDER, recorded
from scenarios.scenario import Scenario

from quorate.cli.main import main
from quorate.diagnose.engine import diagnose
from quorate.diagnose.playbook import built_in, built_in_names
from quorate.diagnose.report.data import SCHEMA_VERSION, schema
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisResult
from quorate.diagnose.target import parse_target, resolve
from quorate.sources.dump.reader import Dump


def closed(part: Any) -> Any:
    """Return the schema without additional properties."""
    if isinstance(part, list):
        return [closed(p) for p in part]
    if not isinstance(part, dict):
        return part
    shut = {"additionalProperties": False} if "properties" in part and "required" in part else {}
    return {**{k: closed(v) for k, v in part.items()}, **shut}


check = fastjsonschema.compile(closed(json.loads(schema())))


@pytest.mark.parametrize("case", SCENARIOS, ids=lambda c: c.id)
def test_every_dump(case: Scenario) -> None:
    path, target = recorded(case)
    evidence = Dump([path]).evidence()
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    found = [diagnose(evidence, obj) for obj in resolve(evidence, parsed)]
    render = diagnosis_formats(DiagnosisResult(evidence, tuple(found))).render
    report = json.loads(render("json"))
    check(report)
    assert report["schemaVersion"] == SCHEMA_VERSION
    assert yaml.load(render("yaml"), yaml.CSafeLoader) == report


@pytest.mark.parametrize("name", built_in_names())
def test_every_playbook(name: str) -> None:
    evidence = Dump([FOLDER / "crash-application.application.tar.xz"]).evidence()
    target = parse_target(["sts/db"], NAMESPACE)
    assert target is not None
    (obj,) = resolve(evidence, target)
    check(
        json.loads(
            diagnosis_formats(DiagnosisResult(evidence, (diagnose(evidence, obj, built_in(name)),))).render("json")
        )
    )


def test_it_refuses_what_does_not_fit() -> None:
    for wrong in ({}, {"apiVersion": "quorate.dev/v1", "kind": "Report"}):
        with pytest.raises(fastjsonschema.JsonSchemaException):
            check(wrong)


def test_it_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["diagnose", "--schema"])
    assert ended.value.code == 0
    assert json.loads(capsys.readouterr().out) == json.loads(schema())
