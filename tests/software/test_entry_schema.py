"""docs/software.md and the JSON schema say what the catalogue says."""

import json
import runpy
from pathlib import Path

import fastjsonschema
import pytest

from quorate.kube import go_yaml
from quorate.software.configuration import Configuration
from quorate.software.entry import FILES, Software, catalogue
from quorate.software.recognition import as_software

PAGE = Path(__file__).parents[2] / "docs" / "software.md"
SCHEMA = FILES.folder.with_name("entry.schema.json")
HEADER = "| id | software | who leads | members for writes | seconds without writes: stopped; killed; hung | source |"
LOSSES = ("stopped", "killed", "hung")


def table() -> str:
    """Return the table of all entries that can be recognised."""
    entries = [entry for _, entry in sorted(catalogue().items()) if entry.recognise]
    return "\n".join([HEADER, "| --- | --- | --- | --- | --- | --- |", *map(row, entries)])


def row(entry: Software) -> str:
    if not entry.known:
        return f"| `{entry.id}` | {entry.name} | | | | {entry.source} |"
    found = as_software(entry, Configuration((), frozenset(), ()), "")
    needed = {"majority": "a majority", "one": "one", "all": "all"}[entry.replication.needed]
    if entry.replication.needed_setting:
        needed = entry.replication.needed_setting
    if entry.replication.factor_setting:
        copies = found.settings[entry.replication.factor_setting].number
        needed += f" of {copies:g} {'copy' if copies == 1 else 'copies'}"
    waits = (
        "{:g} to {:g}".format(*found.seconds(entry.failover.takes[loss]))
        for loss in LOSSES
        if loss in entry.failover.takes
    )
    return f"| `{entry.id}` | {entry.name} | {entry.leadership} | {needed} | {'; '.join(waits)} | {entry.source} |"


def test_the_page_has_the_table_of_the_catalogue() -> None:
    page = PAGE.read_text()
    start = page.index(HEADER)
    assert page[start : page.index("\n\n", start)] == table()


def test_the_schema_and_the_table_of_fields_are_current() -> None:
    tool = runpy.run_path(str(PAGE.parents[1] / "tools" / "make_software_schema.py"))
    assert (SCHEMA.read_text(), PAGE.read_text()) == (tool["schema"](), tool["page"]()), (
        "run tools/make_software_schema.py"
    )


def test_the_schema_accepts_all_entries_and_the_example_but_no_mistakes() -> None:
    validate = fastjsonschema.compile(json.loads(SCHEMA.read_text()), use_default=False)
    example = PAGE.read_text().partition("```yaml\n")[2].partition("```")[0]
    for text in (example, *map(FILES.content, FILES.names)):
        validate(go_yaml.load(text))
    for mistake in ({"failover": {"vote": "one"}}, {"failover": {"takes": {"hung": [1, "2"]}}}, {"leadership": "king"}):
        with pytest.raises(fastjsonschema.JsonSchemaValueException):
            validate(go_yaml.load(example) | mistake)
