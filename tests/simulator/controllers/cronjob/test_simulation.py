"""CronJobs in whole worlds, which start at midnight of 1 January 2026."""

from typing import Any

import pytest

from quorate.kube.clock import DAY, HOUR, MINUTE, SECOND, Duration
from quorate.kube.times import parse_time, time_text
from quorate.simulator.world import World, WorldConfig, create_world

Obj = dict[str, Any]
CRON_JOBS, JOBS = "cronjobs.batch", "jobs.batch"
RUNS = {"sim.quorate.dev/fault": "Succeeded", "sim.quorate.dev/start-after": "5s"}


class Simulation:
    def __init__(self, made: World) -> None:
        self.world, self.client = made, made.client()

    def apply(
        self, schedule: str = "* * * * *", sim: dict[str, str] | None = RUNS, job: Obj | None = None, **spec: Any
    ) -> None:
        pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "app:1"}]}
        template = {"metadata": {"annotations": sim or {}}, "spec": pod}
        made = {"metadata": {"labels": {"a": "b"}}, "spec": {"template": template, **(job or {})}}
        self.client.create(
            CRON_JOBS,
            {
                "apiVersion": "batch/v1",
                "kind": "CronJob",
                "metadata": {"name": "tick", "namespace": "default"},
                "spec": {"schedule": schedule, "jobTemplate": made, **spec},
            },
        )
        self.world.settle()

    def go(self, duration: Duration = MINUTE) -> None:
        self.world.run_for(duration)

    def go_to(self, text: str) -> None:
        self.world.run_for(parse_time(f"2026-01-01T{text}Z") - self.world.now)

    @property
    def cron_job(self) -> Obj:
        found = self.world.get(CRON_JOBS, "default", "tick")
        assert found is not None
        return found

    @property
    def status(self) -> Obj:
        return self.cron_job.get("status") or {}

    def active(self) -> list[str]:
        return [ref["name"] for ref in self.status.get("active", [])]

    def edit(self, **spec: Any) -> None:
        self.client.patch(CRON_JOBS, "default", "tick", {"spec": spec})

    def jobs(self) -> list[str]:
        """Return the scheduled times of the existing Jobs."""
        found = self.world.reader.list(JOBS, "default")
        return [time_text(int(j["metadata"]["name"].rpartition("-")[2]) * MINUTE)[11:16] for j in found]

    def events(self, reason: str = "") -> list[str]:
        found = [e for e in self.world.reader.list("events", "default") if e["involvedObject"]["kind"] == "CronJob"]
        found.sort(key=lambda e: (e["firstTimestamp"], e["metadata"]["name"]))
        return [e["message"] for e in found if reason in ("", e["reason"])]


@pytest.fixture
def on() -> Simulation:
    return Simulation(create_world(seed=3, config=WorldConfig(nodes=2)))


def test_a_job_is_created_every_minute(on: Simulation) -> None:
    on.apply()
    on.go_to("00:01:01")
    assert on.jobs() == ["00:01"]
    job = on.world.reader.list(JOBS, "default")[0]
    assert job["metadata"]["name"] == "tick-29453761"
    assert job["metadata"]["annotations"] == {"batch.kubernetes.io/cronjob-scheduled-timestamp": "2026-01-01T00:01:00Z"}
    assert job["metadata"]["labels"] == {"a": "b"}
    assert job["metadata"]["ownerReferences"][0]["kind"] == "CronJob"
    assert on.active() == ["tick-29453761"]
    assert on.status["active"][0].keys() == {"kind", "namespace", "name", "uid", "apiVersion", "resourceVersion"}
    assert on.status["lastScheduleTime"] == "2026-01-01T00:01:00Z"
    on.go_to("00:01:30")
    assert on.active() == []
    assert on.status["lastSuccessfulTime"] == "2026-01-01T00:01:06Z"
    assert on.events() == ["Created job tick-29453761", "Saw completed job: tick-29453761, condition: Complete"]


def test_successful_jobs_history_limit(on: Simulation) -> None:
    on.apply(successfulJobsHistoryLimit=2)
    on.go_to("00:05:30")
    assert on.jobs() == ["00:04", "00:05"]
    assert on.events("SuccessfulDelete") == [f"Deleted job tick-2945376{n}" for n in (1, 2, 3)]


def test_failed_jobs_history_limit(on: Simulation) -> None:
    on.apply(sim={"sim.quorate.dev/fault": "Failed"}, job={"backoffLimit": 0}, failedJobsHistoryLimit=1)
    on.go_to("00:03:30")
    assert on.jobs() == ["00:03"]
    assert "lastSuccessfulTime" not in on.status
    assert on.events("SawCompletedJob")[-1].endswith("condition: Failed")


@pytest.mark.parametrize(
    ("policy", "jobs", "active"),
    [("Allow", ["00:01", "00:02", "00:03"], 3), ("Forbid", ["00:01"], 1), ("Replace", ["00:03"], 1)],
)
def test_concurrency_policy(on: Simulation, policy: str, jobs: list[str], active: int) -> None:
    on.apply(sim=None, concurrencyPolicy=policy)
    on.go_to("00:03:30")
    assert on.jobs() == jobs
    assert len(on.active()) == active
    events = on.events("JobAlreadyActive")
    text = "Not starting job because prior execution is running and concurrency policy is Forbid"
    assert events == ([text] if policy == "Forbid" else [])
    assert len(on.events("SuccessfulDelete")) == (2 if policy == "Replace" else 0)


def test_a_forbidden_job_starts_when_the_active_one_finishes(on: Simulation) -> None:
    on.apply(sim=None, concurrencyPolicy="Forbid")
    on.go_to("00:04:30")
    pod = on.world.reader.list("pods", "default")[0]
    on.client.patch(
        "pods", "default", pod["metadata"]["name"], {"status": {"phase": "Succeeded"}}, subresource="status"
    )
    on.go_to("00:04:40")
    # Only the last missed time starts a Job.
    assert on.jobs() == ["00:01", "00:04"]
    assert on.status["lastScheduleTime"] == "2026-01-01T00:04:00Z"


def test_after_a_suspension_only_the_last_missed_job_starts(on: Simulation) -> None:
    on.apply(suspend=True)
    on.go_to("00:07:30")
    assert on.jobs() == []
    on.edit(suspend=False)
    on.go(SECOND)
    assert on.jobs() == ["00:07"]


def test_a_job_beyond_its_starting_deadline_is_skipped(on: Simulation) -> None:
    on.apply("*/10 * * * *", suspend=True, startingDeadlineSeconds=30)
    on.go_to("00:12:00")
    on.edit(suspend=False)
    on.go(SECOND)
    assert on.jobs() == []
    on.go_to("00:20:10")
    assert on.jobs() == ["00:20"]


def test_a_deadline_passes_while_the_controller_is_down(on: Simulation) -> None:
    on.apply("*/10 * * * *", startingDeadlineSeconds=30)
    runner = on.world.manager.runners["cronjob-controller"]
    runner.pause()
    on.go_to("00:10:20")
    runner.resume()
    on.go(SECOND)
    assert on.jobs() == ["00:10"]
    runner.pause()
    on.go_to("00:31:00")
    runner.resume()
    on.go(SECOND)
    assert on.jobs() == ["00:10"]
    on.go_to("00:41:00")
    assert on.jobs() == ["00:10", "00:40"]


def test_too_many_missed_start_times_cause_an_event(on: Simulation) -> None:
    on.apply(suspend=True)
    on.go(2 * HOUR)
    on.edit(suspend=False)
    on.go(SECOND)
    text = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"
    assert on.events("TooManyMissedTimes") == [text]
    assert len(on.jobs()) == 1


def test_a_changed_schedule_starts_no_job_at_once(on: Simulation) -> None:
    on.apply("0 * * * *")
    on.go_to("00:30:30")
    on.edit(schedule="*/10 * * * *")
    on.go(SECOND)
    assert on.jobs() == []
    on.go_to("00:41:00")
    assert on.jobs() == ["00:40"]


def test_the_schedule_uses_the_time_zone(on: Simulation) -> None:
    on.apply("0 9 * * *", timeZone="Asia/Tokyo")
    on.go(DAY - MINUTE)
    assert on.jobs() == []
    on.go(2 * MINUTE)
    job = on.world.reader.list(JOBS, "default")[0]
    stamp = job["metadata"]["annotations"]["batch.kubernetes.io/cronjob-scheduled-timestamp"]
    assert stamp == "2026-01-02T09:00:00+09:00"


def test_a_manually_created_job_does_not_affect_the_schedule(on: Simulation) -> None:
    on.apply("0 * * * *", sim=None, concurrencyPolicy="Forbid")
    owner = {
        "apiVersion": "batch/v1",
        "kind": "CronJob",
        "name": "tick",
        "uid": on.cron_job["metadata"]["uid"],
        "controller": True,
    }
    meta = {"name": "by-hand", "namespace": "default", "ownerReferences": [owner]}
    job = {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": meta,
        "spec": on.cron_job["spec"]["jobTemplate"]["spec"],
    }
    on.client.create(JOBS, job)
    on.go_to("01:00:30")
    assert on.events("UnexpectedJob") == ["Saw a job that the controller did not create or forgot: by-hand"]
    assert on.active() == ["tick-29453820"]


def test_a_missing_active_job_is_reported(on: Simulation) -> None:
    on.apply(sim=None)
    on.go_to("00:01:30")
    on.client.delete(JOBS, "default", "tick-29453761", propagation="Background")
    on.go(SECOND)
    assert on.active() == []
    assert on.events("MissingJob") == ["Active job went missing: tick-29453761"]


def test_a_foreign_job_of_the_same_name_is_left_alone(on: Simulation) -> None:
    on.apply(sim=None)
    on.go_to("00:00:30")
    job = {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": "tick-29453761", "namespace": "default"},
        "spec": on.cron_job["spec"]["jobTemplate"]["spec"],
    }
    on.client.create(JOBS, job)
    on.go_to("00:01:30")
    assert on.active() == [] and on.events() == []


def test_a_schedule_that_is_never_due_is_reported(on: Simulation) -> None:
    on.apply("0 0 31 2 *")
    on.go(SECOND)
    text = "invalid schedule: 0 0 31 2 * : time difference between two schedules is less than 1 second"
    assert on.events("InvalidSchedule") == [text]


def test_jobs_are_deleted_with_the_cron_job(on: Simulation) -> None:
    on.apply(sim=None)
    on.go_to("00:02:30")
    on.client.delete(CRON_JOBS, "default", "tick", propagation="Background")
    on.go()
    assert on.jobs() == [] and list(on.world.reader.list("pods", "default")) == []
