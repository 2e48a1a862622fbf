"""An Event is deleted one hour after its last write."""

from quorate.kube.clock import MINUTE, SECOND
from quorate.simulator.world import WorldConfig, create_world


def test_events_of_one_instant_expire_each_after_its_own_last_write() -> None:
    world = create_world(config=WorldConfig(nodes=0))
    client = world.client()
    about = {"kind": "Pod", "namespace": "default", "name": "a"}
    for name in ("left", "counted"):
        meta = {"name": name, "namespace": "default"}
        client.create("events", {"apiVersion": "v1", "kind": "Event", "metadata": meta, "involvedObject": about})
    world.run_for(20 * MINUTE)
    client.patch("events", "default", "counted", {"count": 2})
    for wait, left in ((40 * MINUTE - SECOND, 2), (SECOND, 1), (20 * MINUTE - SECOND, 1), (SECOND, 0)):
        world.run_for(wait)
        assert [event["metadata"]["name"] for event in world.reader.list("events")] == ["counted", "left"][:left]
