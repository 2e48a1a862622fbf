"""What is known of a real group before a drill."""

from types import SimpleNamespace

import pytest

from quorate.rehearse.live.group import LiveGroup


@pytest.mark.parametrize(
    ("failing", "stops"), [("", None), ("0", False), ("04", False), ("345", False), ("03", True), ("01", True)]
)
def test_shards_stop_without_most_primaries_or_without_a_whole_shard(failing: str, stops: bool | None) -> None:
    members = [SimpleNamespace(name=str(number), shard=number % 3) for number in range(6)]
    group = SimpleNamespace(
        spec=SimpleNamespace(rules=SimpleNamespace(shards=3)),
        status=SimpleNamespace(members=members, leaders=members[:3]),
        pods={member.name: {"spec": {"nodeName": member.name}} for member in members},
    )
    assert LiveGroup.stops_shards(group, list(failing)) is stops
