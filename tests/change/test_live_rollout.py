"""The command `rollout`: restarts, templates that another client has applied, and aborts that are refused."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, statefulset
from tests.engine.test_failing_members import AHEAD

from quorate.change import live
from quorate.cli.main import main
from quorate.engine.steps import Stop
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.writer import ClusterTransport
from quorate.testing import Cluster

ON_DELETE = {"type": "OnDelete"}
OLD, NEW = "opensearchproject/opensearch:3.6.0", "opensearchproject/opensearch:3.8.0"
"""The old one does not open the data of the new one."""


def partition(number: int) -> Obj:
    return {"type": "RollingUpdate", "rollingUpdate": {"partition": number}}


@dataclass
class Release:
    """The StatefulSet db in a served cluster, whose clock advances when the command waits."""

    cluster: Cluster
    capsys: pytest.CaptureFixture[str]

    def apply(self, image: str, strategy: Obj | None = None, *, fault: str | None = None, **metadata: Any) -> None:
        obj = statefulset(updateStrategy=strategy or {"type": "RollingUpdate"})
        obj["metadata"] |= metadata
        mount = {"name": "data", "mountPath": "/usr/share/opensearch/data" if image in (OLD, NEW) else "/data"}
        obj["spec"]["template"]["spec"]["containers"][0].update(image=image, volumeMounts=[mount])
        if fault:
            obj["spec"]["template"]["metadata"]["annotations"] = {"sim.quorate.dev/fault": fault}
        self.cluster.apply(obj)
        self.cluster.advance("4m")

    def rollout(self, *words: str, queries: bool = False, name: str = "db") -> Obj:
        options = ["--min-ready=1s", "--exec" if queries else "--no-exec", "-o", "json", "-n", NAMESPACE]
        if "--dry-run" not in words:
            options.append("--yes")
        with pytest.raises(SystemExit):
            main(["rollout", *words, f"sts/{name}", *options, "--kubeconfig", str(self.cluster.kubeconfig)])
        return json.loads(self.capsys.readouterr().out)

    @property
    def obj(self) -> Obj:
        return self.cluster.get("statefulset/db", NAMESPACE)

    @property
    def pods(self) -> list[Obj]:
        return [self.cluster.get(f"pod/db-{i}", NAMESPACE) for i in range(3)]

    @property
    def uids(self) -> set[str]:
        return {pod["metadata"]["uid"] for pod in self.pods}

    @property
    def images(self) -> list[str]:
        return [pod["spec"]["containers"][0]["image"] for pod in self.pods]


@pytest.fixture
def release(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Iterator[Release]:
    with Cluster(nodes=3, speed=0.001) as cluster:
        monkeypatch.setattr(ClusterTransport, "wait", lambda *_: cluster.advance("20s"))
        monkeypatch.setattr(ClusterTransport, "now", lambda _: int(cluster.now.timestamp() * SECOND))
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        yield Release(cluster, capsys)


def test_a_restart_switches_over_and_never_writes_the_statefulset(release: Release) -> None:
    release.apply("etcd:v3.6.5", labels={"argocd.argoproj.io/instance": "shop"})
    before = release.uids
    result = release.rollout("restart", queries=True)
    assert result["state"] == "done"
    assert [step["action"].split()[0] for step in result["plan"]["steps"]] == [
        "restart",
        "restart",
        "switch",
        "restart",
    ]
    assert not before & release.uids
    assert release.obj["metadata"]["generation"] == 1


def test_a_paused_restart_does_not_roll_out_a_later_template_and_its_abort_restarts_nothing(release: Release) -> None:
    release.apply("db:1", ON_DELETE)
    before = release.uids
    assert release.rollout("restart", "--canary")["state"] == "paused"
    paused = release.uids
    assert len(paused - before) == 1
    release.apply("db:2", ON_DELETE)
    assert release.rollout("resume")["state"] == "refused"
    assert release.rollout("abort")["state"] == "done"
    assert release.uids == paused


def test_a_restart_says_which_pods_change_their_template(release: Release) -> None:
    release.apply("db:1")
    release.apply("db:2", partition(2))
    assert "db-1 keeps its older template" in str(release.rollout("restart"))
    assert release.images == ["db:1", "db:1", "db:2"]
    release.apply("db:2", ON_DELETE)
    assert "db-1 is not only restarted: it comes back with db=db:2" in str(release.rollout("restart", "--dry-run"))


def test_a_restart_does_not_downgrade_an_updated_pod_below_the_partition(release: Release) -> None:
    release.apply(OLD)
    release.apply(NEW, partition(2))
    release.apply(NEW, partition(3))
    result = release.rollout("restart")
    assert result["state"] == "refused"
    assert "3.8.0 to 3.6.0" in str(result)


def test_an_applied_template_is_checked_against_the_versions_of_the_pods(release: Release) -> None:
    release.apply(NEW, ON_DELETE)
    release.apply(OLD, ON_DELETE)
    for words in ([], ["restart"], [f"--image={OLD}"]):
        result = release.rollout(*words)
        assert result["state"] == "refused"
        assert "3.8.0 to 3.6.0" in str(result)


@pytest.mark.parametrize("strategy", [ON_DELETE, partition(2)], ids=["OnDelete", "partition"])
def test_pods_of_several_older_revisions_get_the_applied_template(release: Release, strategy: Obj) -> None:
    release.apply("db:1")
    release.apply("db:2", partition(1))
    release.apply("db:3", partition(2))
    release.apply("db:3", strategy)
    assert release.images == ["db:1", "db:2", "db:3"]
    assert release.rollout("--leader=db-1")["plan"]["restarted"] == ["db-0", "db-1"]
    assert release.images == ["db:3"] * 3
    assert release.obj["spec"]["updateStrategy"] == strategy
    assert release.rollout()["state"] == "unneeded"


def test_an_abort_goes_back_to_the_partition_of_the_user(release: Release) -> None:
    release.apply("db:1")
    release.apply("db:2", partition(2))
    spec = release.obj["spec"]
    assert release.rollout("--image=db:2")["state"] == "refused"
    assert release.rollout("--canary")["state"] == "paused"
    assert release.images == ["db:1", "db:2", "db:2"]
    assert release.rollout("abort")["state"] == "done"
    assert release.images == ["db:1", "db:1", "db:2"]
    assert release.obj["spec"] == spec


def test_a_version_that_never_started_is_undone_by_applying_the_old_template(release: Release) -> None:
    release.apply(OLD, ON_DELETE)
    release.apply(NEW, ON_DELETE, fault="ImagePullBackOff")
    assert release.rollout("--ignore-simulation", "--timeout=1m")["state"] == "stopped"
    assert release.rollout("abort")["state"] == "done"
    release.apply(OLD, ON_DELETE)
    assert release.rollout()["plan"]["restarted"] == ["db-2"]
    assert release.images == [OLD] * 3


def test_a_version_that_never_started_is_rolled_back(release: Release) -> None:
    release.apply(OLD)
    release.apply(NEW, partition(3), fault="ImagePullBackOff")
    assert release.rollout("--ignore-simulation", "--timeout=1m")["state"] == "stopped"
    assert release.rollout("abort")["state"] == "done"
    assert release.images == [OLD] * 3


def test_after_a_refused_abort_the_rollout_still_goes_forward(release: Release) -> None:
    release.apply(OLD)
    plan = release.rollout(f"--image={NEW}", "--canary", "--ignore-problem=unsupported-version")["plan"]
    assert [step["action"] for step in plan["steps"] if step.get("irreversible")] == ["update db-2"]
    assert release.rollout("abort")["state"] == "refused"
    assert release.rollout("abort", "--ignore-problem=unsupported-version", "--dry-run")["state"] == "planned"
    assert release.rollout("resume")["state"] == "done"
    assert release.images == [NEW] * 3


def test_an_abort_respects_a_budget(release: Release) -> None:
    release.apply("db:1")
    release.rollout("--image=db:2", "--canary")
    spec = {"minAvailable": 3, "selector": {"matchLabels": {"app": "db"}}}
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "db"}, "spec": spec}
    release.cluster.apply(budget, NAMESPACE)
    assert "pdb/db" in str(release.rollout("abort", "--timeout=1m"))
    assert release.images[2] == "db:2"
    assert release.rollout("abort", "--ignore-pdbs")["state"] == "done"


def test_an_upgrade_during_a_paused_rollout_is_taken_over(release: Release) -> None:
    release.apply("db:1")
    release.rollout("--image=db:2", "--canary")
    release.apply("db:3")
    refused = release.rollout("resume")
    assert (refused["state"], *refused["commands"]) == ("refused", "roll out the applied template")
    assert release.rollout()["state"] == "done"
    assert release.images == ["db:3"] * 3
    assert release.obj["spec"]["updateStrategy"] == {"type": "RollingUpdate"}


def test_an_abort_does_not_go_back_to_a_revision_from_before_updates_with_on_delete(release: Release) -> None:
    release.apply("db:1", ON_DELETE)
    release.apply("db:2", ON_DELETE)
    release.rollout()
    release.apply("db:3", partition(3))
    assert "an abort rolls no pod back" in str(release.rollout("--canary"))
    assert release.rollout("abort")["state"] == "done"
    assert release.images == ["db:2", "db:2", "db:3"]


def test_finished_rollouts_are_no_fight_between_clients_and_hide_none(release: Release) -> None:
    def diagnosis_after(*limits: int) -> str:
        for limit in limits:
            spec = {**release.obj["spec"], "revisionHistoryLimit": limit}
            release.cluster.apply({**statefulset(), "spec": spec})
        release.cluster.advance("5s")
        with pytest.raises(SystemExit):
            main(["diagnose", "sts/db", "-n", NAMESPACE, "-o", "json", "--kubeconfig", str(release.cluster.kubeconfig)])
        return str([one["findings"] for one in json.loads(release.capsys.readouterr().out)["diagnoses"]])

    release.apply("db:1")
    for image in ("db:2", "db:3"):
        release.rollout(f"--image={image}", "--leader=db-2")
    assert release.obj["metadata"]["generation"] > 12
    assert "spec-rewritten" not in diagnosis_after(5)
    assert "spec-rewritten" in diagnosis_after(*[6, 5] * 15)


def test_an_abort_does_not_leave_the_members_to_the_controller(release: Release) -> None:
    release.apply("etcd:v3.6.5")
    release.rollout("--image=etcd:v3.6.6", "--canary", queries=True)
    release.apply("etcd:v3.6.7")
    result = release.rollout("abort", queries=True)
    assert result["state"] == "refused"
    assert "quorate rollout statefulset/db" in str(result)
    assert release.rollout("abort")["state"] == "done"


def test_an_abort_keeps_a_crashed_member_that_is_ahead(release: Release, monkeypatch: pytest.MonkeyPatch) -> None:
    release.apply("bitnami/mariadb-galera:11.8")
    release.apply("bitnami/mariadb-galera:11.8", partition(3), fault="CrashLoopBackOff")
    assert release.rollout("--ignore-simulation", "--timeout=1m")["state"] == "stopped"
    monkeypatch.setattr(ClusterClient, "log", lambda _, namespace, pod, *rest: [AHEAD] if pod == "db-2" else [])
    assert "db-2 is ahead" in str(release.rollout("abort"))
    assert release.rollout("abort", "--ignore-problem=unreplicated-writes")["state"] == "done"


def test_a_plan_marks_the_restart_that_deletes_data(release: Release) -> None:
    obj = statefulset(replicas=1, volumeClaimTemplates=[])
    spec = obj["spec"]["template"]["spec"]
    spec["volumes"] = [{"name": "data", "emptyDir": {}}]
    spec["containers"][0].update(image="mongo:7.0", volumeMounts=[{"name": "data", "mountPath": "/data/db"}])
    release.cluster.apply(obj)
    release.cluster.advance("2m")
    (step,) = release.rollout("restart", "--dry-run")["plan"]["steps"]
    assert "emptyDir data" in step["irreversible"]


def test_finalizers_do_not_matter_to_a_rollout(release: Release) -> None:
    release.apply("db:1", finalizers=["example.com/backup"])
    assert release.rollout("restart", "--dry-run")["state"] == "planned"


def test_a_rollout_locks_the_other_statefulsets_of_its_database(release: Release) -> None:
    for name, image in {"db": "patroni:4", "standby": "patroni:4", "cache": "memcached:1"}.items():
        obj = statefulset(replicas=2, selector={"matchLabels": {"app": name}})
        obj["metadata"]["name"] = name
        obj["spec"]["template"]["metadata"]["labels"] = {"app": name}
        obj["spec"]["template"]["spec"]["containers"][0]["image"] = image
        release.cluster.apply(obj)
    release.cluster.advance("4m")
    assert release.rollout("restart", "--canary")["state"] == "paused"
    refused = release.rollout("restart", name="standby")
    assert refused["state"] == "refused"
    assert "a rollout of statefulset/db is in progress" in str(refused)
    assert release.rollout("restart", "--dry-run", name="cache")["state"] == "planned"
    assert release.rollout("abort")["state"] == "done"
    assert release.rollout("restart", name="standby")["state"] == "done"


def test_a_check_that_has_failed_is_not_dropped_by_a_resume(release: Release) -> None:
    release.apply("db:1")
    stopped = release.rollout("--image=db:2", "--check-command=test $POD = none")
    assert stopped["state"] == "stopped"
    assert "--check-command 'test $POD = none'" in stopped["commands"]["resume"]
    refused = release.rollout("resume")
    assert "have not passed on db-2" in refused["result"]
    assert "--check-command <your check>" in refused["commands"]["resume"]
    assert release.images == ["db:1", "db:1", "db:2"]
    assert release.rollout("abort", "--dry-run")["state"] == "planned"
    assert release.rollout("resume", "--check-command=true")["state"] == "done"


def test_a_resume_after_a_checked_canary_says_that_it_has_no_checks(release: Release) -> None:
    release.apply("db:1")
    release.rollout("--image=db:2", "--canary", "--check-command=true")
    assert "without the checks" in str(release.rollout("resume", "--dry-run")["notes"])


def test_a_resume_takes_the_rollout_from_a_process_that_still_runs_it(
    release: Release, monkeypatch: pytest.MonkeyPatch
) -> None:
    def resume_and_die(*_: Any) -> None:
        with monkeypatch.context() as second:
            second.setattr(live, "begin_and_run", lambda *_: Stop("killed"))
            release.capsys.readouterr()
            release.rollout("resume")
        monkeypatch.setattr(ClusterTransport, "wait", lambda *_: release.cluster.advance("20s"))

    release.apply("db:1")
    before = release.uids
    monkeypatch.setattr(ClusterTransport, "wait", resume_and_die)
    assert release.rollout("restart")["result"] == "another process has taken over this rollout"
    assert len(release.uids - before) <= 1
    assert release.rollout("resume")["state"] == "done"
    assert not release.uids & before


def test_an_abort_that_spares_the_leader_announces_no_switchover(release: Release) -> None:
    release.apply("etcd:v3.6.5")
    assert "move-leader" in str(release.rollout("--image=etcd:v3.6.6", "--canary", queries=True))
    assert "move-leader" not in str(release.rollout("abort", queries=True))


def test_an_abort_knows_that_the_new_version_ran_in_a_pod_that_is_gone(release: Release) -> None:
    release.apply(OLD)
    words = (f"--image={NEW}", "--ignore-problem=unsupported-version", "--check-command=false", "--timeout=1m")
    assert release.rollout(*words)["state"] == "stopped"
    client = release.cluster.world.client()
    for number in range(3):
        client.patch("nodes", "", f"node-{number}", {"spec": {"unschedulable": True}})
    client.delete("pods", NAMESPACE, "db-2")
    release.cluster.advance("2m")
    assert release.pods[2]["status"]["phase"] == "Pending"
    result = release.rollout("abort")
    assert result["state"] == "refused"
    assert "3.8.0 to 3.6.0" in result["result"]


def test_a_plan_marks_the_restart_that_deletes_data_on_no_volume(release: Release) -> None:
    obj = statefulset(replicas=1, volumeClaimTemplates=[])
    obj["spec"]["template"]["spec"]["containers"][0].update(image="mongo:7.0", volumeMounts=[])
    release.cluster.apply(obj)
    release.cluster.advance("2m")
    assert "/data/db is on no volume" in release.rollout("restart", "--dry-run")["plan"]["steps"][0]["irreversible"]
