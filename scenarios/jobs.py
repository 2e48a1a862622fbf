"""Jobs that fail."""

from quorate.kube.clock import MINUTE
from scenarios.cluster import ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import job


def too_late(cluster: ScenarioCluster) -> str:
    name = job(cluster, {"activeDeadlineSeconds": 30})
    cluster.run(2 * MINUTE)
    return f"job/{name}"


def done(cluster: ScenarioCluster) -> str:
    name = job(cluster, {"completions": 3, "parallelism": 1}, annotations={"fault": "Succeeded"})
    cluster.run(2 * MINUTE)
    return f"job/{name}"


SCENARIOS = (Scenario("job-failed", too_late, done),)
