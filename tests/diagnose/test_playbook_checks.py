"""The checks of playbooks report something as absent only if the evidence would contain it."""

import pytest
from scenarios.cluster import ScenarioCluster

from quorate.diagnose.case import Case
from quorate.diagnose.playbook_checks import CHECKS
from quorate.kube.clock import MINUTE
from quorate.model.evidence import Evidence, collect

STS = "statefulsets.apps"


@pytest.fixture
def cluster() -> ScenarioCluster:
    return ScenarioCluster(3)


def test_volumes_that_were_not_read_may_exist(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    objects = collect(o for o in cluster.objects() if o["kind"] != "PersistentVolume")
    evidence = Evidence(objects, cluster.world.now, read=frozenset(objects.resources()))
    observation = CHECKS["volumes"](Case(evidence, cluster.get(STS, name)))
    assert tuple(observation.lines) == (
        "the volumes were not read, and there are no events about attaching or mounting",
    )


def test_a_failed_probe_that_the_spec_does_not_have(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    cluster.annotate_template(STS, name, fault="NeverReady")
    cluster.run(5 * MINUTE)
    observation = CHECKS["probes"](Case(cluster.evidence(), cluster.get(STS, name)))
    assert len(observation.lines) == 1 and observation.lines[0].startswith(f"{name}-2: Readiness probe failed")
    assert observation.signals
