"""Conditions that drills set as annotations."""

from quorate.drills.members import DISK_FULL, has_power, is_disk_full, is_hung, network_of
from quorate.simulator.nodes.simulated.annotations import DOWN, HUNG, NETWORK


def test_conditions_are_read_from_annotations() -> None:
    healthy = {"metadata": {}}
    assert has_power(healthy) and network_of(healthy) == "" and not is_hung(healthy) and not is_disk_full(healthy)
    annotations = {DOWN: "true", NETWORK: "a", HUNG: "true", DISK_FULL: "true"}
    hit = {"metadata": {"annotations": annotations}}
    assert not has_power(hit) and network_of(hit) == "a" and is_hung(hit) and is_disk_full(hit)
