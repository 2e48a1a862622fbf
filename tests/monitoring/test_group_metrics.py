"""The metrics of groups, from what real programs have answered."""

import subprocess

import pytest
from msgspec import structs
from tests.programs import program
from tests.recorded_members import load, replay

from quorate.model.status.group import GroupStatus
from quorate.monitoring.group_metrics import FAMILIES, GroupMeasurement, group_metrics, group_samples

EVIDENCE, APPLICATION = replay(load("etcd/leader-frozen"))
STATUS = GroupStatus(APPLICATION, EVIDENCE.answers)


def test_promtool_accepts_every_family() -> None:
    if (promtool := program("promtool")) is None:
        pytest.skip("no promtool here")
    by_pod = {member.name: 0.25 for member in STATUS.members}
    evidence, application = replay({**load("etcd/healthy"), "namespace": "other"})
    full = GroupMeasurement(STATUS, True, True, True, {"no-leader": False}, {False: 1}, by_pod, by_pod)
    text = group_metrics([full, GroupMeasurement(GroupStatus(application, evidence.answers))])
    done = subprocess.run([promtool, "check", "metrics"], input=text, capture_output=True)
    assert (done.returncode, done.stderr) == (0, b"")
    assert {line.split()[2] for line in text.decode().splitlines() if line[0] == "#"} == {
        *FAMILIES,
        "quorate_member_lag_entries",
    }


def test_a_member_that_does_not_answer_has_only_its_outcome() -> None:
    (frozen,) = (member.name for member in STATUS.members if member.state is None)
    samples = [(name, dict(labels)) for name, (labels, _) in group_samples(GroupMeasurement(STATUS))]
    own = [
        (name, labels.get("outcome") or labels["problem"]) for name, labels in samples if labels.get("pod") == frozen
    ]
    assert own == [("quorate_member_problem", "member-unresponsive"), ("quorate_member_query_outcome", "timeout")]


def test_a_members_text_makes_no_series() -> None:
    answers = {
        key: [structs.replace(a, state=a.state and structs.replace(a.state, role=f'x"\n{key[1]}')) for a in own]
        for key, own in EVIDENCE.answers.items()
    }
    samples = group_samples(GroupMeasurement(GroupStatus(APPLICATION, answers)))
    assert {dict(labels)["role"] for name, (labels, _) in samples if name == "quorate_member_role"} == {"other"}
