from typing import Any

import pytest

from quorate.kube.clock import MINUTE
from quorate.kube.objects import new_condition, set_condition, updated_pod_condition

START, LATER = "1970-01-01T00:00:00Z", "1970-01-01T00:01:00Z"
READY = {"type": "Ready", "status": "True", "lastTransitionTime": START, "reason": "Up", "message": ""}
OTHER = {"type": "Other", "status": "False", "lastTransitionTime": START}


def test_the_transition_time_changes_only_with_the_status() -> None:
    assert new_condition("Ready", "True", MINUTE, READY, reason="Fine")["lastTransitionTime"] == START
    assert new_condition("Ready", "False", MINUTE, READY)["lastTransitionTime"] == LATER
    assert new_condition("Ready", "True", MINUTE)["lastTransitionTime"] == LATER
    without_time = {"type": "Ready", "status": "True", "lastTransitionTime": None}
    assert new_condition("Ready", "True", MINUTE, without_time)["lastTransitionTime"] == LATER


def test_a_condition_keeps_its_place_and_a_new_one_is_last() -> None:
    down = {"type": "Ready", "status": "False", "lastTransitionTime": LATER, "reason": "Down"}
    assert set_condition([READY, OTHER], "Ready", "False", MINUTE, reason="Down") == [down, OTHER]
    assert set_condition([OTHER], "Ready", "False", MINUTE, reason="Down") == [OTHER, down]
    assert READY["status"] == "True"


@pytest.mark.parametrize(
    ("generation", "reason", "changed"), [(None, "Up", False), (None, "Down", True), (2, "Up", True)]
)
def test_a_pod_condition_is_updated_if_it_changes(generation: int | None, reason: str, changed: bool) -> None:
    pod: dict[str, Any] = {"metadata": {"generation": generation}, "status": {"conditions": [OTHER, READY]}}
    new = updated_pod_condition(pod, "Ready", "True", reason, "", MINUTE)
    assert (new is not None) is changed
    if new is not None:
        assert (new["lastTransitionTime"], new.get("observedGeneration")) == (START, generation)
