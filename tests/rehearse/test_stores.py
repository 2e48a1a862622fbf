"""Applications that depend on another one of the same manifests."""

from typing import Any

import pytest


def application(name: str, image: str, replicas: int, **env: str) -> dict[str, Any]:
    container = {"name": "db", "image": image, "env": [{"name": k, "value": v} for k, v in env.items()]}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "serviceName": name, "template": template}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name}, "spec": spec}


@pytest.mark.parametrize(
    ("needs_store", "effect"),
    [
        (
            application("ledger", "patroni", 2, PATRONI_ETCD3_HOSTS="store-0.store:2379"),
            "ledger, which depends on it, accepted none for 9m",
        ),
        (application("events", "clickhouse", 2, KEEPER_HOST="other"), ""),
    ],
)
def test_the_loss_of_a_store_stops_those_that_depend_on_it(rehearse, needs_store, effect) -> None:
    report = rehearse([application("store", "etcd", 1), needs_store], "bad-update")
    why = next(o.why for o in report.outcomes if o.workload == "store")
    assert effect in why and ("depends on it" in why) == bool(effect)
    judged = next(w.judged_as for w in report.workloads if w.title != "store")
    assert ("depends on store" in judged) == bool(effect)
