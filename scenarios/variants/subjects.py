"""Trouble of other objects than workloads: APIServices, namespaces, CronJobs, claims."""

from quorate.kube.api_resources import API_SERVICES
from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import template


def _api_service(cluster: ScenarioCluster, served: bool) -> str:
    """Register an aggregated API. Return the name of its APIService."""
    server = cluster.deployment("stats", replicas=1) if served else "stats"
    name = f"v1beta1.{server}.example.com"
    spec = {
        "group": f"{server}.example.com",
        "version": "v1beta1",
        "groupPriorityMinimum": 100,
        "versionPriority": 100,
        "insecureSkipTLSVerify": True,
        "service": {"name": server, "namespace": NAMESPACE, "port": 80},
    }
    cluster.create(API_SERVICES, "apiregistration.k8s.io/v1", "APIService", name, spec)
    cluster.run(3 * MINUTE)
    return name


def api_without_server(cluster: ScenarioCluster) -> str:
    return f"apiservice/{_api_service(cluster, served=False)}"


def api_with_server(cluster: ScenarioCluster) -> str:
    return f"apiservice/{_api_service(cluster, served=True)}"


def _namespace(cluster: ScenarioCluster) -> str:
    """Create a namespace in a cluster with an aggregated API that is down."""
    _api_service(cluster, served=False)
    name = cluster.name("old")
    cluster.create("namespaces", "v1", "Namespace", name, {})
    cluster.run(SECOND)
    return name


def namespace_waits_for_an_api(cluster: ScenarioCluster) -> str:
    name = _namespace(cluster)
    cluster.client.delete("namespaces", "", name)
    cluster.run(10 * MINUTE)
    return f"namespace/{name}"


def namespace_in_use(cluster: ScenarioCluster) -> str:
    return f"namespace/{_namespace(cluster)}"


def _cron_job(cluster: ScenarioCluster, **annotations: str) -> str:
    name = cluster.name("backup")
    run = template(name, annotations=annotations, restartPolicy="Never")
    spec = {"schedule": "*/5 * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"template": run}}}
    cluster.create("cronjobs.batch", "batch/v1", "CronJob", name, spec)
    cluster.run(42 * MINUTE)
    return f"cronjob/{name}"


def run_that_hangs(cluster: ScenarioCluster) -> str:
    """Simulated containers run until they are stopped, as a hanging program does."""
    return _cron_job(cluster)


def run_that_ends(cluster: ScenarioCluster) -> str:
    return _cron_job(cluster, crash_after="1m", exit_code="0")


def _grown(cluster: ScenarioCluster, fault: str) -> str:
    """Enlarge the claims of a StatefulSet."""
    name = cluster.statefulset(replicas=1, claim_annotations={"sim.quorate.dev/fault": fault} if fault else {})
    size = {"resources": {"requests": {"storage": "2Gi"}}}
    cluster.edit("persistentvolumeclaims", f"data-{name}-0", lambda o: o["spec"].update(size))
    cluster.run(10 * MINUTE)
    return f"statefulset/{name}"


def driver_cannot_expand(cluster: ScenarioCluster) -> str:
    return _grown(cluster, "ExpansionFailed")


def driver_expands(cluster: ScenarioCluster) -> str:
    return _grown(cluster, "")


SCENARIOS = (
    Scenario("api-service-down", api_without_server, api_with_server),
    Scenario("namespace-stuck", namespace_waits_for_an_api, namespace_in_use, also_correct=("api-service-down",)),
    Scenario("cronjob-run-unfinished", run_that_hangs, run_that_ends, busy=True),
    Scenario("volume-resize-pending", driver_cannot_expand, driver_expands),
)
