"""The file format of drills: errors with their line, and the schema for editors."""

from pathlib import Path

import fastjsonschema
import pytest
import yaml

from quorate.drills.drill_file import drill_schema, drills, parse_drill
from quorate.drills.steps import MEMBERS, definitions
from quorate.errors import ConfigError


def test_a_step_may_be_a_name_or_have_one_value_or_several() -> None:
    drill = parse_drill(
        "planned: true\nsteps:\n- drain: {nodes: [leader, 2], within: 5m}\n- sleep: 1m\n- uncordon\n", "a.yaml", "a"
    )
    assert [(step.name, step.arguments) for step in drill.steps] == [
        ("drain", {"nodes": ["leader", 2], "within": "5m"}),
        ("sleep", {"duration": "1m"}),
        ("uncordon", {}),
    ]
    assert [step.text for step in drill.steps] == ["drain leader, 2", "sleep 1m", "uncordon"]
    assert (drill.name, drill.planned, drill.default) == ("a", True, True)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("steps:\n- sleep: 1m\n- drian: leader\n", "a.yaml:3: steps[1]: there is no step drian (did you mean drain?)"),
        (
            "steps:\n- drain:\n    nodes: leader\n    in: 5m\n",
            "a.yaml:4: steps[0].drain.in: unknown field (known: nodes, within, maintenance)",
        ),
        (
            "steps:\n- sleep: 1m\n- delete-pod:\n    of: boss\n",
            "a.yaml:4: steps[1].delete-pod.of: write members: leader, follower, random, broken,",
        ),
        (
            "steps:\n- sleep: ten\n",
            "a.yaml:2: steps[0].sleep.duration: write a duration such as 90s, 10m or 1h30m, not",
        ),
        ("about: x\nsteps:\n- scale\n", "a.yaml:3: steps[0].scale.by: is missing: write a number"),
        (
            "steps:\n- sleep: 1m\n  uncordon:\n",
            "a.yaml:2: steps[0]: a step has one name, not 2: sleep, uncordon. Begin each with -",
        ),
        ("steps:\n- uncordon: now\n", "a.yaml:2: steps[0].uncordon: takes no arguments"),
        (
            "steps:\n- random:\n    of:\n    - [sleep: 1m]\n    - [slep: 1m]\n",
            "a.yaml:5: steps[0].random.of[1][0]: there is no step slep (did you mean sleep?)",
        ),
        ("steps:\n- revert\n", "a.yaml:2: steps[0]: revert needs an update before it"),
        ("about: 5\nsteps: [uncordon]\n", "a.yaml:1: about: write a text (in quotes), not 5"),
        ("steps: [uncordon]\nplaned: true\n", "a.yaml:2: planed: unknown field (did you mean planned?)"),
        ("about: x\n", "a.yaml:1: steps: is missing: write steps, e.g. [delete-pod: leader,"),
        ("- a\n", "a.yaml:1: write a map with steps, about, planned, default, rank, not a list"),
        ("steps: [\n", "a.yaml:2: "),
        ("", "a.yaml: is missing: write a map with steps, about, planned, default, rank"),
    ],
)
def test_errors_say_where_and_what_is_allowed(text: str, error: str) -> None:
    with pytest.raises(ConfigError) as caught:
        parse_drill(text, "a.yaml", "a")
    assert str(caught.value).startswith(error)


def test_every_mistake_is_reported() -> None:
    text = (
        "planed: true\nabout: 5\nsteps:\n- drian: leader\n- drain: {nodes: boss, in: 5m}\n- uncordon\n- random:\n    of:\n"
        "    - [slep: 1m]\n    - [scale]\n"
    )
    with pytest.raises(ConfigError) as caught:
        parse_drill(text, "a.yaml", "a")
    assert [line.split(": ")[:2] for line in str(caught.value).splitlines()] == [
        ["a.yaml:1", "planed"],
        ["a.yaml:2", "about"],
        ["a.yaml:4", "steps[0]"],
        ["a.yaml:5", "steps[1].drain.in"],
        ["a.yaml:5", "steps[1].drain.nodes"],
        ["a.yaml:9", "steps[3].random.of[0][0]"],
        ["a.yaml:10", "steps[3].random.of[1][0].scale.by"],
    ]


def test_the_schema_accepts_our_drills_and_refuses_what_the_reader_refuses() -> None:
    check = fastjsonschema.compile(drill_schema())
    from importlib import resources

    for drill in drills():
        text = (resources.files("quorate.drills") / "drills" / f"{drill.name}.yaml").read_text()
        check(yaml.safe_load(text))
    for bad in ({}, {"steps": ["scale"]}, {"steps": [{"sleep": "ten"}]}, {"steps": [{"drain": {"nodes": "boss"}}]}):
        with pytest.raises(fastjsonschema.JsonSchemaException):
            check(bad)


def test_every_step_is_described() -> None:
    assert all(d.about.endswith(".") and len(d.about) < 140 for d in definitions().values())


@pytest.mark.parametrize(
    ("value", "valid"),
    [
        ("all", True),
        (3, True),
        ("50%", True),
        (["leader", "follower"], True),
        (0, False),
        (True, False),
        ([], False),
        ("0%", False),
    ],
)
def test_members(value: object, valid: bool) -> None:
    assert MEMBERS.is_valid(value) is valid


def test_the_example_of_the_documentation_is_valid() -> None:
    page = (Path(__file__).parents[2] / "docs" / "formats.md").read_text()
    example = page.partition('upgrade-night.yaml"\n')[2].partition("```")[0]
    assert len(parse_drill(example, "upgrade-night.yaml", "upgrade-night").steps) == 3
