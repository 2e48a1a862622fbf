"""The edges of an object, and what can be reached from it."""

from tests.diagnose.small_cluster import Cluster, runs

from quorate.diagnose.graph import MAX_EDGES, edges_from, reachable
from quorate.model.evidence import Evidence, collect


def test_a_workload_reaches_its_servers_their_claims_and_nodes() -> None:
    cluster = Cluster()
    cluster.members("db", runs(claim="data"))
    cluster.claim("data")
    env = [{"name": "DB", "value": "db:5432"}, {"name": "CACHE", "value": "cache:6379"}]
    cluster.rollout(runs(env=env, envFrom=[{"configMapRef": {"name": "web"}}]))
    evidence = Evidence(collect(cluster.objects), 0)
    (web,) = evidence.list("deployments.apps")
    assert {e.target.label for e in edges_from(evidence, web) if e.found is None} == {"Service/cache", "ConfigMap/web"}
    assert {(e.source.label, e.kind, e.target.label) for e in reachable(evidence, web)} >= {
        ("Deployment/web", "calls", "Service/db"),
        ("Service/db", "selects", "StatefulSet/db"),
        ("StatefulSet/db", "owns", "Pod/db-0"),
        ("Pod/db-0", "runs on", "Node/n0"),
        ("Pod/db-0", "mounts", "PersistentVolumeClaim/data"),
        ("PersistentVolumeClaim/data", "refers to", "PersistentVolume/pv-data"),
    }


def test_what_is_reachable_is_bounded() -> None:
    cluster = Cluster()
    cluster.members("db", runs(), MAX_EDGES + 1)
    evidence = Evidence(collect(cluster.objects), 0)
    assert len(reachable(evidence, evidence.list("statefulsets.apps")[0])) == MAX_EDGES
