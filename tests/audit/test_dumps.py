"""The forms of a dump, and what counts as read in them."""

import json
from pathlib import Path

import pytest
from tests.audit.auditing import audited, dumped
from tests.audit.backup_objects import database, obj

from quorate.audit.reading import NEEDS
from quorate.audit.report.report import advice_text
from quorate.checks.resources import BUDGETS, DUMP_COMMAND, RESOURCES, SERVICES, SETS
from quorate.kube import go_yaml
from quorate.model.evidence import LISTED

OBJECTS = [database(), obj("v1", "Service", "db", spec={"clusterIP": "None"})]


def output_of_kubectl(item: object, padding: int = 0) -> str:
    return f"apiVersion: v1\nitems:\n- {json.dumps(item)}{' ' * padding}\nkind: List\n"


@pytest.mark.parametrize(
    "text",
    [
        "---\n".join(map(go_yaml.dump, OBJECTS)),
        "".join(map(output_of_kubectl, OBJECTS)),
        "".join(output_of_kubectl(o, 1 << 15) for o in OBJECTS),
    ],
    ids=["documents", "outputs", "long outputs"],
)
def test_documents_and_appended_outputs_are_read_as_a_list_is(tmp_path: Path, text: str) -> None:
    (tmp_path / "dump.yaml").write_text(text)
    evidence = dumped(tmp_path / "dump.yaml")
    assert evidence.read == {SETS, SERVICES} and evidence.list(SETS) and evidence.list(SERVICES)


def test_what_the_command_has_listed_is_read_although_it_is_empty(tmp_path: Path) -> None:
    (tmp_path / "objects.json").write_text(json.dumps({"kind": "List", "items": OBJECTS}))
    assert advice_text(audited(dumped(tmp_path), "budget-missing").undecided[0].fix) == DUMP_COMMAND
    (tmp_path / "listed.yaml").write_text(f"{LISTED}{'|'.join(RESOURCES)}\n")
    assert dumped(tmp_path).was_read(BUDGETS)


def test_the_command_lists_what_a_live_audit_reads() -> None:
    assert list(RESOURCES) == [listing.resource for listing in NEEDS]
