"""A world continues after a snapshot and a restore."""

from quorate.kube.clock import HOUR, MINUTE
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.server.snapshots import pack, restore_world, take_snapshot, unpack
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig

SHAPE = WorldConfig(nodes=2, watch_cache_size=1000, managed_fields=True)
TEMPLATE = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "nginx"}]}}


def web(client: LocalClient) -> None:
    client.create(
        "statefulsets.apps",
        {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": {"name": "web", "namespace": "default"},
            "spec": {
                "replicas": 2,
                "serviceName": "web",
                "selector": {"matchLabels": {"app": "web"}},
                "template": TEMPLATE,
                "volumeClaimTemplates": [
                    {
                        "metadata": {"name": "data"},
                        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
                    }
                ],
            },
        },
    )


def objects(made: World) -> dict:
    return {
        (r, o["metadata"].get("namespace"), o["metadata"]["name"]): o
        for r in made.reader.resources()
        for o in made.reader.list(r)
    }


def test_a_restored_world_continues() -> None:
    first = create_world(3, SHAPE)
    web(first.client())
    first.run_for(10 * MINUTE)
    kept = unpack(pack(take_snapshot(first)), "it")

    second = restore_world(kept, WorldConfig(nodes=7, watch_cache_size=1000, managed_fields=True))
    assert second.now - first.now < MINUTE
    before, after = objects(first), objects(second)
    assert before.keys() <= after.keys()
    assert {k for k in after if k[0] == "nodes"} == {("nodes", None, "node-0"), ("nodes", None, "node-1")}
    for key in before:
        if key[0] in ("pods", "persistentvolumes", "statefulsets.apps", "services", "secrets", "namespaces"):
            assert after[key] == before[key], key

    # The restored world runs on: all nodes stay ready, no pod is replaced, and the set can be scaled.
    second.run_for(HOUR)
    assert all(
        c["status"] == "True"
        for o in second.reader.list("nodes")
        for c in o["status"]["conditions"]
        if c["type"] == "Ready"
    )
    assert [p["metadata"]["uid"] for p in second.reader.list("pods")] == [
        p["metadata"]["uid"] for p in first.reader.list("pods")
    ]
    second.client().patch("statefulsets.apps", "default", "web", {"spec": {"replicas": 3}})
    second.run_for(MINUTE)
    made = second.get("pods", "default", "web-2")
    assert made is not None and made["status"]["phase"] == "Running"
    assert made["metadata"]["uid"] not in {o["metadata"]["uid"] for o in before.values()}
    assert second.store.revision > first.store.revision


def test_a_snapshot_always_continues_in_the_same_way() -> None:
    first = create_world(3, SHAPE)
    kept = take_snapshot(first)
    lives = []
    for _ in range(2):
        made = restore_world(kept, SHAPE)
        web(made.client())
        made.run_for(MINUTE)
        lives.append(objects(made))
    assert lives[0] == lives[1]
    again = restore_world(take_snapshot(restore_world(kept, SHAPE)), SHAPE)
    web(again.client())
    assert again.get("statefulsets.apps", "default", "web")["metadata"]["uid"] not in {
        o["metadata"]["uid"] for o in lives[0].values()
    }


def test_a_snapshot_does_not_change_the_world() -> None:
    first = create_world(3, SHAPE)
    one = take_snapshot(first)
    web(first.client())
    first.run_for(MINUTE)
    assert take_snapshot(first).revision > one.revision
    assert not any(resource == "statefulsets.apps" for resource, _ in one.objects)
