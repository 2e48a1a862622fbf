"""-o json: every diagnosis of a recorded dump matches the schema, without undocumented fields."""

import json

import pytest
import yaml
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE
from scenarios.record import FOLDER, recorded
from scenarios.scenario import Scenario
from scenarios.targets import parse_target
from tests.envelopes import validated

from quorate.diagnose.engine import diagnose
from quorate.diagnose.playbook import built_in, built_in_names
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisResult
from quorate.diagnose.target import resolve
from quorate.sources.dump.reader import Dump


@pytest.mark.parametrize("case", SCENARIOS, ids=lambda c: c.id)
def test_every_dump(case: Scenario) -> None:
    path, target = recorded(case)
    evidence = Dump([path]).evidence()
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    found = [diagnose(evidence, obj) for obj in resolve(evidence, parsed)]
    render = diagnosis_formats(DiagnosisResult(evidence, tuple(found))).render
    report = validated(json.loads(render("json")))
    assert yaml.load(render("yaml"), yaml.CSafeLoader) == report


@pytest.mark.parametrize("name", built_in_names())
def test_every_playbook(name: str) -> None:
    evidence = Dump([FOLDER / "crash-application.application.tar.xz"]).evidence()
    target = parse_target(["sts/db"], NAMESPACE)
    assert target is not None
    (obj,) = resolve(evidence, target)
    validated(
        json.loads(
            diagnosis_formats(DiagnosisResult(evidence, (diagnose(evidence, obj, built_in(name)),))).render("json")
        )
    )
