"""In a world with the fault, the printed commands end it."""

import json
import shlex

from scenarios.cluster import NAMESPACE, ScenarioCluster

from quorate.diagnose.engine import diagnose
from quorate.kube.clock import MINUTE
from quorate.kube.times import parse_time
from quorate.model.kubectl import shell_lines

CRON_JOBS = "cronjobs.batch"


def follow(cluster: ScenarioCluster, command: str) -> None:
    """Do what kubectl would do. Commands that only show something do nothing."""
    words = shlex.split(command)
    match words[1]:
        case "patch":
            kind, _, name = words[2].partition("/")
            cluster.client.patch(
                {"cronjob": CRON_JOBS}[kind], NAMESPACE, name, json.loads(words[words.index("-p") + 1])
            )
        case "delete":
            cluster.client.delete({"job": "jobs.batch"}[words[2]], NAMESPACE, words[3])
        case verb:
            assert verb in ("logs", "get", "describe"), command


def test_a_hanging_run_holds_the_next_ones_back_no_longer() -> None:
    cluster = ScenarioCluster(1)
    containers = [{"name": "main", "image": "registry.example.com/app:1"}]
    template = {"metadata": {"labels": {"app": "toll"}}, "spec": {"restartPolicy": "Never", "containers": containers}}
    spec = {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"template": template}}}
    cluster.create(CRON_JOBS, "batch/v1", "CronJob", "toll", spec)
    cluster.run(8 * MINUTE)
    first = diagnose(cluster.evidence(), cluster.get(CRON_JOBS, "toll")).first
    assert first is not None and first.cause == "cronjob-run-unfinished"
    for command in shell_lines(first.advice.steps):
        follow(cluster, command)
    # The new runs hang as well, but each ends at its deadline.
    cluster.run(25 * MINUTE)
    last = parse_time(cluster.get(CRON_JOBS, "toll")["status"]["lastScheduleTime"])
    assert cluster.evidence().now - last < 12 * MINUTE
