"""The catalogue's parsers and the verdict on a group, held to what real programs have replied."""

import pytest
from tests.recorded_members import RECORDINGS, load, replay, summary

from quorate.model.status.group import GroupStatus

RECORDED = sorted(f"{file.parent.name}/{file.stem}" for file in RECORDINGS.glob("*/*.yaml"))


@pytest.mark.parametrize("name", RECORDED)
def test_recorded_replies_give_the_status_that_the_group_had(name):
    recording = load(name)
    evidence, application = replay(recording)
    found = summary(GroupStatus(application, evidence.answers))
    assert {key: found[key] for key in recording["status"]} == recording["status"]
