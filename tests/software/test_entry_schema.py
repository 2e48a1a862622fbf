"""The JSON Schema of catalogue entries is current, and accepts the catalogue."""

import json
from pathlib import Path

import fastjsonschema
import pytest
from tools.make_software_schema import schema

from quorate.kube import go_yaml
from quorate.software.entry import FILES

PAGE = Path(__file__).parents[2] / "docs" / "guides" / "unknown-software.md"
SCHEMA = FILES.folder.with_name("entry.schema.json")


def test_the_schema_is_current() -> None:
    assert SCHEMA.read_text() == schema(), "run tools/make_software_schema.py"


def test_the_schema_accepts_all_entries_and_the_example_but_no_mistakes() -> None:
    validate = fastjsonschema.compile(json.loads(SCHEMA.read_text()), use_default=False)
    example = PAGE.read_text().partition('exampledb.yaml"\n')[2].partition("```")[0]
    for text in (example, *map(FILES.content, FILES.names)):
        validate(go_yaml.load(text))
    for mistake in ({"failover": {"vote": "one"}}, {"failover": {"takes": {"hung": [1, "2"]}}}, {"leadership": "king"}):
        with pytest.raises(fastjsonschema.JsonSchemaValueException):
            validate(go_yaml.load(example) | mistake)
