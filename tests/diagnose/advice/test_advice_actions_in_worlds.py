"""In a world with the fault, the printed commands end it."""

from scenarios.cluster import ScenarioCluster

from quorate.diagnose.engine import diagnose
from quorate.kube.clock import MINUTE
from quorate.kube.times import parse_time
from quorate.model.fix import Action, Delete, Patch

CRON_JOBS = "cronjobs.batch"


def follow(cluster: ScenarioCluster, action: Action) -> None:
    assert isinstance(action, Patch | Delete)
    ref = action.ref
    if isinstance(action, Patch):
        cluster.client.patch(ref.resource, ref.namespace, ref.name, action.body)
    else:
        cluster.client.delete(ref.resource, ref.namespace, ref.name)


def test_a_hanging_run_holds_the_next_ones_back_no_longer() -> None:
    cluster = ScenarioCluster(1)
    containers = [{"name": "main", "image": "registry.example.com/app:1"}]
    template = {"metadata": {"labels": {"app": "toll"}}, "spec": {"restartPolicy": "Never", "containers": containers}}
    spec = {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"template": template}}}
    cluster.create(CRON_JOBS, "batch/v1", "CronJob", "toll", spec)
    cluster.run(8 * MINUTE)
    first = diagnose(cluster.evidence(), cluster.get(CRON_JOBS, "toll")).first
    assert first is not None and first.cause == "cronjob-run-unfinished"
    for action in first.advice.actions:
        follow(cluster, action)
    # The new runs hang as well, but each ends at its deadline.
    cluster.run(25 * MINUTE)
    last = parse_time(cluster.get(CRON_JOBS, "toll")["status"]["lastScheduleTime"])
    assert cluster.evidence().now - last < 12 * MINUTE
