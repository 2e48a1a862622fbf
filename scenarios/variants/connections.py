"""Workloads that cannot connect to each other: Services, ports, NetworkPolicies. What their clients log is in the evidence."""

from typing import Any

from quorate.kube.clock import MINUTE
from scenarios.cluster import Obj, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import DEPLOY, scale

POLICIES = "networkpolicies.networking.k8s.io"


def _database(cluster: ScenarioCluster, **port: Any) -> str:
    """Create a database with the Service port 5432. `port`: other fields of that port."""
    name = cluster.deployment("db", replicas=1, container={"ports": [{"name": "sql", "containerPort": 5432}]})
    ports = [{"name": "sql", "port": 5432, "protocol": "TCP", "targetPort": "sql", **port}]
    cluster.edit("services", name, lambda o: o["spec"].update(ports=ports))
    return name


def _client(cluster: ScenarioCluster, address: str, on_failed_call: str = "crash") -> str:
    """Create a web server that needs the database at this address."""
    url = f"postgresql://{address}/shop"
    env = [{"name": "DATABASE_URL", "value": url}]
    annotations = {"calls.app": url, "on-failed-call.app": on_failed_call}
    name = cluster.deployment("web", replicas=2, container={"env": env}, annotations=annotations)
    cluster.run(4 * MINUTE)
    return f"deployment/{name}"


def client_and_database(cluster: ScenarioCluster) -> str:
    return _client(cluster, _database(cluster))


def target_port_of_nobody(cluster: ScenarioCluster) -> str:
    return _client(cluster, _database(cluster, targetPort=5433))


def target_port_with_another_name(cluster: ScenarioCluster) -> str:
    return _client(cluster, _database(cluster, targetPort="postgres"))


def port_of_another_database(cluster: ScenarioCluster) -> str:
    return _client(cluster, f"{_database(cluster)}:3306", "unready")


def service_with_another_name(cluster: ScenarioCluster) -> str:
    return _client(cluster, f"{_database(cluster)}-primary")


def database_scaled_to_zero(cluster: ScenarioCluster) -> str:
    name = _database(cluster)
    target = _client(cluster, name, "unready")
    scale(cluster, DEPLOY, name, 0)
    cluster.run(2 * MINUTE)
    return target


def _policy(cluster: ScenarioCluster, name: str, **spec: Any) -> None:
    labels = {"matchLabels": {"app": name}}
    cluster.create(
        POLICIES, "networking.k8s.io/v1", "NetworkPolicy", f"{name}-clients", {"podSelector": labels, **spec}
    )


def _from(labels: Obj) -> list[Obj]:
    return [{"from": [{"podSelector": {"matchLabels": labels}}]}]


def policy_without_the_client(cluster: ScenarioCluster) -> str:
    name = _database(cluster)
    _policy(cluster, name, policyTypes=["Ingress"], ingress=_from({"role": "client"}))
    return _client(cluster, name)


def policy_for_all_in_the_namespace(cluster: ScenarioCluster) -> str:
    name = _database(cluster)
    _policy(cluster, name, policyTypes=["Ingress"], ingress=[{"from": [{"podSelector": {}}]}])
    return _client(cluster, name)


def _members(cluster: ScenarioCluster, labels: Obj | None) -> str:
    """Create members that need each other. `labels`: whom a policy admits; None: the members themselves."""
    name = cluster.statefulset(
        "queue", podManagementPolicy="Parallel", annotations={"needs_peers": "2"}, wait=False, service=False
    )
    cluster.service(name, headless=True, publishNotReadyAddresses=True)
    _policy(cluster, name, policyTypes=["Ingress"], ingress=_from(labels or {"app": name}))
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def policy_between_members(cluster: ScenarioCluster) -> str:
    return _members(cluster, {"role": "client"})


def policy_that_admits_members(cluster: ScenarioCluster) -> str:
    return _members(cluster, None)


SCENARIOS = (
    Scenario("target-port-unserved", target_port_of_nobody, client_and_database, busy=True),
    Scenario("target-port-name-missing", target_port_with_another_name, client_and_database, busy=True),
    Scenario("call-port-wrong", port_of_another_database, client_and_database, busy=True),
    Scenario("called-service-missing", service_with_another_name, client_and_database, busy=True),
    Scenario("called-workload-at-zero", database_scaled_to_zero, client_and_database, busy=True),
    Scenario("network-policy-blocks", policy_without_the_client, policy_for_all_in_the_namespace, busy=True),
    Scenario("network-policy-blocks", policy_between_members, policy_that_admits_members, busy=True),
)
