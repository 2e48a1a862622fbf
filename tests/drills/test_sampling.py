"""Sampling: what changed when, times, kubelets, and that it changes nothing."""

from dataclasses import replace
from typing import Any

import pytest

from quorate.drills.conditions import UNKNOWN_CONDITIONS
from quorate.drills.deploy import deploy
from quorate.drills.drill_file import drill_named
from quorate.drills.preparation import prepare
from quorate.drills.sampling import INTERVAL, Sampler, Scrape, is_time, known_metrics
from quorate.drills.trial import UNRECOVERED_AFTERMATH, DrillResult, Recording, run_drill
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.manifests import Manifest
from quorate.model.workload import Judgement
from quorate.monitoring.metrics import render
from quorate.simulator.world import create_world

READY = "kube_statefulset_status_replicas_ready"


def test_metrics_whose_values_are_times(etcd: Any) -> None:
    world = create_world()
    client = world.client()
    for plural, obj in zip(("services", "poddisruptionbudgets.policy", "statefulsets.apps"), etcd.docs(), strict=True):
        client.create(plural, {**obj, "metadata": {**obj["metadata"], "namespace": "default"}})
    world.run_for(MINUTE)
    client.delete("pods", "default", "etcd-0")
    found = {}
    for line in render(world.reader, world.now).decode().splitlines():
        if line[0] != "#":
            series, _, value = line.rpartition(" ")
            found.setdefault(series.partition("{")[0], abs(float(value) - world.now / SECOND) < 1e7)
    assert {name for name, value in found.items() if value} == {name for name in found if is_time(name)}
    assert found["kube_pod_deletion_timestamp"] and found["kube_lease_renew_time"]
    assert found.keys() <= known_metrics()


def test_a_sample_for_each_change() -> None:
    world = create_world()
    sampler = Sampler(world, Scrape(frozenset({"kube_configmap_info", "kube_configmap_created"}), "ksm"))
    world.run_for(45 * SECOND)
    client = world.client()
    client.create(
        "configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "default"}}
    )
    world.run_for(MINUTE)
    client.delete("configmaps", "default", "a")
    world.run_for(MINUTE)
    samples = sampler.samples()
    assert samples.scrapes == 6
    labels = '{namespace="default",configmap="a",job="ksm",instance="kube-state-metrics:8080"}'
    assert samples.series[f"kube_configmap_info{labels}"] == ((2, 1), (4, None))
    assert samples.series[f"kube_configmap_created{labels}"] == ((2, 45), (4, None))


def test_a_node_without_power_does_not_answer() -> None:
    world = create_world()
    sampler = Sampler(world, Scrape(frozenset({"up", "kubelet_node_name"})))
    world.inject("node-down", node="node-1")
    world.run_for(40 * SECOND)
    series = {name.partition(",metrics_path")[0]: changes for name, changes in sampler.samples().series.items()}
    assert series['up{instance="node-1:10250",job="kubelet"'] == ((0, 1), (1, 0))
    assert series['kubelet_node_name{instance="node-1:10250",job="kubelet"'] == ((0, 1), (1, None))
    assert series['up{instance="node-0:10250",job="kubelet"'] == ((0, 1),)


def result_of(etcd: Any, name: str, recording: Recording) -> DrillResult:
    prepared, drill = prepare([Manifest("etcd.yaml", obj) for obj in etcd.docs()]), drill_named(name)
    factory = replace(prepared.factory, observed=recording.scrape is not None)
    assert drill is not None
    return run_drill(
        (
            deploy(factory(prepared.manifests), prepared.manifests, Judgement()).checkpoint,
            0,
            drill,
            recording,
            UNKNOWN_CONDITIONS,
        )
    )


def test_sampling_changes_no_outcome(etcd: Any) -> None:
    plain, sampled = (result_of(etcd, "node-crash", Recording(scrape=s)) for s in (None, Scrape(frozenset({READY}))))
    assert sampled.outcome == plain.outcome and plain.samples is None and sampled.samples is not None
    (changes,) = sampled.samples.series.values()
    assert [value for _, value in changes] == [3, 2, 3]


def test_sampling_continues_if_the_workload_does_not_recover(etcd: Any) -> None:
    """An alert may still wait for its "for" when the drill gives up."""
    etcd.without_spread().service["spec"]["publishNotReadyAddresses"] = False
    result = result_of(etcd, "node-crash", Recording(timeline=True, scrape=Scrape(frozenset({READY}))))
    assert result.outcome.recovery is None and result.samples is not None and result.timeline is not None
    sampled = (result.samples.scrapes - 1) * INTERVAL
    assert sampled == pytest.approx(result.timeline.length + UNRECOVERED_AFTERMATH, abs=INTERVAL)
