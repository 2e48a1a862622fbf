"""How certain answers are, and in which order they come."""

from scenarios.cluster import ScenarioCluster

from quorate.diagnose.engine import diagnose
from quorate.kube.clock import MINUTE


def test_an_exit_code_is_no_certain_reason() -> None:
    """That the application exits is certain. Why it does, this answer does not say."""
    cluster = ScenarioCluster(3)
    name = cluster.deployment(annotations={"fault": "CrashLoopBackOff"}, wait=False)
    cluster.run(10 * MINUTE)
    diagnosis = diagnose(cluster.evidence(), cluster.get("deployments.apps", name))
    assert diagnosis.first is not None and diagnosis.first.cause == "crash-application"
    assert 0.6 <= diagnosis.first.confidence <= 0.7
    assert diagnosis.first.likelihood == "likely"
