"""The diagnosis distinguishes pods that fail from pods that are deleted."""

from scenarios.cluster import ScenarioCluster

from quorate.diagnose.case import Case
from quorate.diagnose.engine import diagnose
from quorate.diagnose.pods.crashes import find_churn
from quorate.kube.clock import MINUTE

STS = "statefulsets.apps"


def test_pods_that_updates_and_rollbacks_replace_do_not_fail() -> None:
    """A rollback creates no revision that would explain the deletion."""
    cluster = ScenarioCluster(4)
    name = cluster.statefulset()
    for version in ("2.0", "1.0", "2.0", "1.0"):
        cluster.set_image(STS, name, f"registry.example.com/app:{version}")
        cluster.run(2 * MINUTE)
    case = Case(cluster.evidence(), cluster.get(STS, name))
    assert sum(e.count for e in case.events if f"Delete Pod {name}-2" in e.message) == 4
    assert find_churn(case) is None
    assert diagnose(cluster.evidence(), case.obj).is_ok
