"""Which experiments of chaos tools run, and whom they disturb."""

from typing import Any

import pytest

from quorate.diagnose.cluster.chaos import Experiment, experiments_of
from quorate.kube.times import parse_time
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import ObjectRef, Patch

Obj = dict[str, Any]

NOW = parse_time("2026-03-01T12:00:00Z")
POD: Obj = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "cart-1", "namespace": "shop", "labels": {"app": "cart"}},
}


def running(*objects: Obj) -> tuple[Experiment, ...]:
    return experiments_of(Evidence(collect([POD, *objects]), NOW))


def engine(status: str, state: str = "active") -> Obj:
    return {
        "apiVersion": "litmuschaos.io/v1alpha1",
        "kind": "ChaosEngine",
        "metadata": {"name": "hog", "namespace": "litmus"},
        "spec": {
            "engineState": state,
            "appinfo": {"appns": "shop", "applabel": "app=cart"},
            "experiments": [{"name": "pod-cpu-hog"}],
        },
        "status": {"engineStatus": status},
    }


def blade(phase: str) -> Obj:
    done = {"identifier": "shop/node-1/cart-1/cart/8b47d74b8d5e/containerd", "state": "Success"}
    return {
        "apiVersion": "chaosblade.io/v1alpha1",
        "kind": "ChaosBlade",
        "metadata": {"name": "hog"},
        "spec": {"experiments": [{"scope": "container", "target": "cpu", "action": "fullload"}]},
        "status": {"phase": phase, "expStatuses": [{"resStatuses": [done]}]},
    }


def disruption(status: str) -> Obj:
    return {
        "apiVersion": "chaos.datadoghq.com/v1beta1",
        "kind": "Disruption",
        "metadata": {"name": "loss", "namespace": "shop"},
        "spec": {"level": "pod", "selector": {"app": "cart"}, "count": "100%", "network": {"drop": 100}},
        "status": {"injectionStatus": status},
    }


def routes(**match: Obj) -> list[Obj]:
    fault = {"abort": {"httpStatus": 503, "percentage": {"value": 50}}}
    route: Obj = {"fault": fault, "route": [{"destination": {"host": "cart"}}]}
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "cart", "namespace": "shop"},
        "spec": {"selector": {"app": "cart"}},
    }
    return [
        service,
        {
            "apiVersion": "networking.istio.io/v1",
            "kind": "VirtualService",
            "metadata": {"name": "cart", "namespace": "shop"},
            "spec": {"hosts": ["cart"], "http": [{**route, "match": [match]} if match else route]},
        },
    ]


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([engine("initialized")], ["ChaosEngine/hog"]),
        ([engine("completed")], []),
        ([engine("initialized", "stop")], []),
        ([blade("Running")], ["ChaosBlade/hog"]),
        ([blade("Destroyed")], []),
        ([disruption("Injected")], ["Disruption/loss"]),
        ([disruption("PreviouslyInjected")], []),
        (routes(), ["VirtualService/cart"]),
        (routes(headers={"end-user": {"exact": "tester"}}), []),
    ],
)
def test_running(objects: list[Obj], expected: list[str]) -> None:
    found = running(*objects)
    assert [e.subject.label for e in found] == expected
    assert all(e.disturbs(POD) for e in found)


def test_the_fault_of_a_route_is_taken_out() -> None:
    (experiment,) = running(*routes())
    patch = [{"op": "remove", "path": "/spec/http/0/fault"}]
    assert experiment.end[1] == Patch(ObjectRef("VirtualService", "shop", "cart"), patch, "json")
