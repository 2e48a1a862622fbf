"""The watcher on a served cluster: threads, history, the command."""

import json
import os
import time
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

import pytest
from tests.rehearse.live_cluster import stateful_set
from tests.watch.first_state import first_state

from quorate.cli.main import main
from quorate.cli.watch import tested_of as summary_of_test
from quorate.inputs.given import Input
from quorate.kube.clock import HOUR, MINUTE
from quorate.model.evidence import Evidence
from quorate.model.status.health import NOT_ASKED
from quorate.monitoring.slo.objective import Availability, Objective
from quorate.rehearse.what_if.effects import what_if
from quorate.rehearse.what_if.reading import read_cluster
from quorate.rehearse.what_if.scenario import Scenario
from quorate.report.output import LossyOutput
from quorate.sources.cluster.connect import connect
from quorate.testing.cluster import Cluster
from quorate.watch import diagnoser, watching
from quorate.watch.history import History, HistoryError
from quorate.watch.polling import PollOptions
from quorate.watch.state import Workload
from quorate.watch.watching import Watcher, WatchOptions

ETCD = Path(__file__).parents[2] / "examples" / "etcd.yaml"


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    with Cluster(tls=False) as served:
        served.apply(ETCD)
        served.wait_for("statefulset/etcd", "rollout", within="10m")
        yield served


def watcher(cluster: Cluster, folder: Path) -> closing[Watcher]:
    return closing(Watcher(connect(cluster.kubeconfig), WatchOptions(data_dir=folder), pytest.fail))


def until(found: Watcher, holds: Callable[[Workload], Any]) -> Workload:
    end = time.monotonic() + 300
    while found.step() and not holds(etcd := found.overview.workloads()[0]):
        assert time.monotonic() < end, etcd
        time.sleep(0.02)
    return etcd


def test_the_config_map_tells_that_the_members_vote(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    vault = stateful_set("vault", image="hashicorp/vault:1", volumes=[{"name": "c", "configMap": {"name": "config"}}])
    meta, data = {"name": "config", "namespace": "default"}, {"vault.hcl": 'storage "raft" {\n}\n'}
    objects = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data}, vault]
    (tmp_path / "vault.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
    with suppress(SystemExit):
        main(["alerts", "slos", str(tmp_path / "vault.yaml")])
    assert "it needs 2" in capsys.readouterr().out
    with Cluster(tls=False) as served:
        served.apply(objects)
        served.advance("2m")
        with watcher(served, tmp_path) as found:
            assert until(found, bool).needed == 2
            for read in (Evidence.of_lists(*found.objects()), read_cluster(connect(served.kubeconfig))):
                assert what_if(Scenario("pod-delete", "default/vault-0"), read).effects[0].needed == 2


def test_members_are_queried_only_with_exec_and_in_its_namespaces(cluster: Cluster, tmp_path: Path) -> None:
    for polls in (PollOptions(), PollOptions(True, namespaces=("other",)), PollOptions(True)):
        options = WatchOptions(data_dir=tmp_path, polls=polls)
        with closing(Watcher(connect(cluster.kubeconfig), options, pytest.fail)) as found:
            (etcd,) = found.first_step(300).changed
            roles = sorted(member.role.name for member in etcd.members if member.role)
            assert (len(roles), b"quorate_member_leader{" in found.metrics()) == (
                (3, True) if polls == PollOptions(True) else (0, False)
            )
    assert (etcd.state, etcd.replication.writable, sum(member.role.leads for member in etcd.members)) == (
        "healthy",
        True,
        1,
    )


def test_a_role_label_is_used_without_exec(tmp_path: Path) -> None:
    with Cluster(tls=False) as served:
        served.apply(stateful_set("pg", image="patroni:3"))
        served.wait_for("statefulset/pg", "rollout", within="10m")
        served.world.client().patch("pods", "default", "pg-1", {"metadata": {"labels": {"role": "primary"}}})
        with watcher(served, tmp_path) as found:
            pg = until(found, lambda w: w.replication)
    assert [member.role.leads for member in pg.members] == [False, True, False]
    assert (pg.state, pg.replication.origin, pg.replication.writable) == (NOT_ASKED, "role labels", None)


def test_an_outage_is_explained_and_remembered(cluster: Cluster, tmp_path: Path) -> None:
    with watcher(cluster, tmp_path) as first:
        until(first, lambda w: w.state == NOT_ASKED)
        before, version = first.now, first.overview.update(0, 0).version
        with pytest.raises(HistoryError, match="another quorate watch"):
            Watcher(connect(cluster.kubeconfig), WatchOptions(data_dir=tmp_path), print)
        with cluster.faults.inject("pod-crashing", pod="etcd-[01]", exit_code=137):
            cluster.advance("4m")
            etcd = until(first, lambda w: w.problem and w.problem.check and len(w.alerts) >= 2)
        assert etcd.state == "down" and "memory" in etcd.problem.message
        update = first.overview.update(version, 0)
        assert (update.complete, update.workloads, update.nodes) == (False, (etcd,), None)
        cluster.advance("6m")
        outage = until(first, lambda w: w.state == NOT_ASKED).error_budget.outage
    with watcher(cluster, tmp_path) as second:
        assert until(second, bool).error_budget.outage == outage > 3 * MINUTE
        overview = second.overview
        assert [w["state"] for w in overview.workloads_at(before)] == [NOT_ASKED]
        kinds = [entry.kind for entry in overview.timeline(None, "default/etcd", 100)]
        assert {"recovered", "down", "problem", "alert", "member"} <= set(kinds)
        points = overview.points("default/etcd")
        assert (points[0].left, min(p.ready for p in points), points[-1].ready) == (1, 1, 3) and points[-1].left < 1


def test_a_cluster_that_does_not_respond_is_not_shown_as_well(
    cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with watcher(cluster, tmp_path) as found:
        until(found, lambda w: w.state == NOT_ASKED)
        monkeypatch.setattr(watching, "MAX_DELAY", 0.5)
        cluster.stop()
        until(found, lambda _: any(entry.text != "watch started" for entry in found.overview.timeline(None, "", 1)))
        shown = found.overview.update(0, 0).cluster
        assert shown.stale_since is not None and shown.warnings


def test_a_clock_that_is_set_back_does_not_stop_the_alerts(
    cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    options = WatchOptions(
        objectives=[Objective("up", availability=Availability("default", "ectd"))], data_dir=tmp_path
    )
    with closing(Watcher(connect(cluster.kubeconfig), options, pytest.fail)) as found:
        with monkeypatch.context() as patch:
            patch.setattr(found.reflector, "now", lambda: found.now + 48 * HOUR)
            found.step()
        assert [entry.text for entry in found.step().entries] == ["the cluster's clock went back"]
        cluster.faults.inject("pod-crashing", pod="etcd-[01]", exit_code=137)
        cluster.advance("4m")
        assert until(found, lambda w: len(w.alerts) >= 2).error_budget.outage < HOUR
        (warning,) = found.overview.update(0, 0).cluster.warnings
        assert warning.endswith("do not exist: default/ectd")


def test_output_that_nobody_reads_holds_up_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(LossyOutput, "PATIENCE", 0)
    reading, writing = os.pipe()
    with open(writing, "w") as stream:
        monkeypatch.setattr("sys.stdout", stream)
        say = LossyOutput()
        for _ in range(2000):
            say("x" * 1000)
        os.read(reading, 1 << 21)
        say("again")
        assert os.read(reading, 1 << 21).endswith(b" lines could not be written)\nagain\n")
        os.close(reading)
        say("to nobody")
        with pytest.raises(BrokenPipeError):
            LossyOutput(outlives=False)("to nobody")


def test_in_a_crowded_namespace_a_neighbour_is_still_found_to_be_the_cause(
    cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(diagnoser, "CROWDED", 0)
    notes = {"sim.quorate.dev/calls": "etcd:2379", "sim.quorate.dev/on-failed-call": "crash"}
    container = {"name": "app", "image": "app:1", "env": [{"name": "ETCD", "value": "etcd:2379"}]}
    template = {"metadata": {"labels": {"app": "app"}, "annotations": notes}, "spec": {"containers": [container]}}
    spec = {"selector": {"matchLabels": {"app": "app"}}, "template": template}
    cluster.apply([{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "app"}, "spec": spec}])
    cluster.faults.inject("pod-crashing", pod="etcd-*", exit_code=137)
    cluster.advance("10m")
    with watcher(cluster, tmp_path) as found:
        problems = {workload.name: workload.problem for workload in found.first_step(300).changed}
    assert problems["app"].check == problems["etcd"].check == "crash-out-of-memory"


def test_the_api_has_the_state_and_the_diagnosis(cluster: Cluster, tmp_path: Path) -> None:
    given = Input(kubeconfig=cluster.kubeconfig)
    report = first_state(given, tmp_path)
    assert (report["exitCode"], report["summary"]) == (0, "statefulset/etcd in default is ready, members not asked.")
    cluster.faults.inject("pod-crashing", pod="etcd-1", exit_code=137)
    cluster.advance("3m")
    report = first_state(given, tmp_path / "later")
    (etcd,) = report["workloads"]
    assert (report["exitCode"], etcd["state"], etcd["errorBudget"]["allowedSeconds"]) == (1, "problem", 2592)
    assert etcd["diagnosis"]["finding"]["since"].endswith("Z") and etcd["diagnosis"]["finding"]["fix"]["commands"]


def test_manifests_are_simulated_and_a_name_selects(tmp_path: Path) -> None:
    files = str(ETCD), str(ETCD.with_name("zookeeper.yaml"))
    report = first_state(Input.of([*files, "sts/etcd"]), tmp_path)
    assert (report["exitCode"], report["origin"], [w["name"] for w in report["workloads"]]) == (
        0,
        "simulation",
        ["etcd"],
    )
    assert report["summary"].startswith("Simulated: ") and "assumed to work" in report["warnings"][0]


def test_a_failed_node_is_one_incident_in_the_report(cluster: Cluster, tmp_path: Path) -> None:
    cluster.apply([stateful_set("a"), stateful_set("b")])
    cluster.advance("5m")
    cluster.faults.inject("node-down", node="node-1")
    cluster.advance("2m")
    report = first_state(Input(kubeconfig=cluster.kubeconfig), tmp_path)
    (incident,) = report["incidents"]
    assert (report["exitCode"], incident["title"]) == (1, "node/node-1 failed: 3 workloads are affected")
    assert [w["name"] for w in incident["workloads"]] == ["a", "b", "etcd"]


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ([str(ETCD), "--notify", "-"], "need a live cluster"),
        ([str(ETCD), "--exec"], "need a live cluster"),
        (["--exec-namespace", "prod"], "needs --exec"),
        (["--exec", "--every", "1s"], "between 5s and 10m"),
        (["--retention", "5m"], "between 1h and 90d"),
        (["--notify", "ftp://x"], "--notify"),
        (["--token-file", "/dev/null"], "at least 16"),
        (["--tested", __file__], "quorate alerts test -o json"),
        (["--page-url", "http://[::1"], "--page-url"),
        (["--alertmanager", "http://[::1"], "no valid host"),
    ],
)
def test_bad_options_are_refused_before_anything_is_read(
    words: list[str], message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["watch", *words])
    assert ended.value.code == 2 and message in capsys.readouterr().err


@pytest.mark.parametrize("passed", [True, False])
def test_the_result_of_a_test_tells_whether_it_failed(passed: bool, tmp_path: Path) -> None:
    (tmp_path / "tested.json").write_text(json.dumps({"summary": "1 alert", "exitCode": int(not passed)}))
    assert summary_of_test(tmp_path / "tested.json") == ("1 alert", not passed)


def test_the_history_forgets_the_old_but_knows_how_things_stood(tmp_path: Path) -> None:
    with closing(History(tmp_path / "history.db")) as history:
        for hour in range(1, 6):
            entries = [(hour * HOUR, id, "member", "") for id in ("a", "b")]
            states = {"a": b"%d" % hour, **{1: {"quiet": b"q", "gone": b"g"}, 2: {"gone": None}}.get(hour, {})}
            history.write(
                hour * HOUR, entries, states, {"a": (hour * HOUR, [(hour * HOUR, hour * HOUR + MINUTE, False)])}
            )
        assert [at // HOUR for at, *_ in history.entries(5 * HOUR, "", 3)] == [4, 4, 3, 3]
        history.forget(3 * HOUR + MINUTE, 2 * HOUR)
        history.forget_after(4 * HOUR + 1)
        assert history.states_at(3 * HOUR + MINUTE) == {"a": b"3", "quiet": b"q"} and not history.states_of("gone")
        assert [at // HOUR for at, *_ in history.entries(None, "a", 9)] == [4]
        assert [end - start for start, end, _ in history.outages()["a"]] == [MINUTE, MINUTE, 1]
    (tmp_path / "other.db").write_text("no database, but long enough to be read as one" * 9)
    with pytest.raises(HistoryError, match="--data-dir"):
        History(tmp_path / "other.db")
