"""quorate drain against a served cluster, and on a dump. tests/change has the drain itself."""

import json
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE
from tests.change.test_drain import HOST, budget, workload
from tests.stepped import stepped_cluster

from quorate.cli.main import main
from quorate.engine.report import ChangePrinter
from quorate.inputs.given import Input
from quorate.sources.cluster.writer import live_writer

DUMP = str(Path(__file__).parents[2] / "examples" / "broken-rollback.tar.xz")


def report(capsys: pytest.CaptureFixture[str], *words: str) -> tuple[int, dict[str, Any]]:
    with pytest.raises(SystemExit) as ended:
        main(["drain", *words, "-o", "json"])
    return int(ended.value.code or 0), json.loads(capsys.readouterr().out)


def test_a_drain_that_leaves_a_pod_is_resumed_or_aborted(capsys: pytest.CaptureFixture[str]) -> None:
    def run(*words: str) -> tuple[int, str]:
        code, last["report"] = report(capsys, *words, "--kubeconfig", str(cluster.kubeconfig))
        return code, last["report"]["state"]

    last: dict[str, Any] = {}
    briefly = ("--ignore-simulation", "--timeout=1us", "--dry-run=none", "--yes")
    with stepped_cluster(nodes=3, speed=60) as cluster:
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        cluster.apply(workload("StatefulSet", "db", nodeSelector={HOST: "node-0"}))
        cluster.apply(budget("db", minAvailable=1))
        cluster.wait_for("statefulset/db", "rollout", within="5m", namespace=NAMESPACE)
        assert run("node-0", "--dry-run") == (1, "blocked")
        assert run("node-0", "--yes") == (1, "refused")
        assert run("status") == (0, "unneeded")
        assert run("node-0", "--ignore-simulation", "--dry-run=server") == (0, "planned")
        assert any("would wait to evict db-0" in note for note in last["report"]["notes"])
        assert run("node-0", "node/node-1", *briefly) == (1, "stopped")
        assert [(pod["name"], pod["node"]) for pod in last["report"]["left"]] == [("db-0", "node-0")]
        assert last["report"]["commands"]["resume"].startswith("quorate drain resume node-0 node-1")
        assert run("node-1", "--yes") == (1, "refused")
        assert run("status") == (0, "in progress")
        assert run("abort", "node-1", "--yes") == (0, "done")
        assert last["report"]["steps"] == ["uncordon node-0", "uncordon node-1"]
        assert run("-l", f"{HOST}=node-0", *briefly) == (1, "stopped")
        assert run("resume", "--disable-eviction", "--allow-pending", "--yes") == (0, "done")
        assert any("is down until you uncordon node-0" in note for note in last["report"]["notes"])
        assert run("abort", "node-0", "--yes") == (0, "unneeded")


def test_a_dump_shows_that_a_group_is_not_healthy(capsys: pytest.CaptureFixture[str]) -> None:
    code, document = report(capsys, "node-1", "--dump", DUMP)
    assert (code, document["state"]) == (1, "blocked")
    assert "can do without" in document["left"][0]["reason"]


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((), "name the nodes"),
        (("node-9",), "found: node/node-"),
        (("node-1", "-n", "prod"), "leave out -n"),
        (("node-1", "--pod-selector=a in b"), "--pod-selector"),
    ],
)
def test_wrong_arguments(capsys: pytest.CaptureFixture[str], words: tuple[str, ...], message: str) -> None:
    code, document = report(capsys, *words, "--dump", DUMP)
    assert code == 2
    assert message in str(document)


def test_it_takes_the_options_of_kubectl(capsys: pytest.CaptureFixture[str]) -> None:
    words = (
        "--ignore-daemonsets=true --force=false --grace-period -1 node-1 --delete-emptydir-data --timeout=0s "
        "--pod-selector=app=none --disable-eviction --skip-wait-for-delete-timeout=0 --chunk-size=0 --dry-run=client node-2"
    )
    code, document = report(capsys, *words.split(), "--dump", DUMP)
    assert (code, document["steps"]) == (0, ["cordon node-1 and node-2"])


def test_a_drain_locks_its_groups_and_leaves_only_events(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    def run(*words: str) -> tuple[int, str]:
        with pytest.raises(SystemExit) as ended:
            main([*words, "--yes", "--kubeconfig", str(cluster.kubeconfig)])
        return int(ended.value.code or 0), " ".join(capsys.readouterr().out.split())

    def on_step(_: ChangePrinter, event: Any) -> None:
        if event.text == "cordon node-0":
            during.append(run("rollout", "sts/db", "-n", NAMESPACE, "--image", "web:2"))
            during.append((0, str(writer.list("nodes", ""))))

    during: list[tuple[int, str]] = []
    monkeypatch.setattr(ChangePrinter, "step", on_step)
    with stepped_cluster(nodes=2, speed=60) as cluster:
        writer = live_writer(Input(kubeconfig=cluster.kubeconfig).cluster)
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        cluster.apply(workload("DaemonSet", "agent"))
        cluster.apply(workload("StatefulSet", "db", nodeSelector={HOST: "node-0"}))
        cluster.wait_for("statefulset/db", "rollout", within="5m", namespace=NAMESPACE)
        before = writer.list("configmaps", NAMESPACE)
        drain = ("drain", "node-0", "--allow-pending")
        assert "its DaemonSet would replace it" in run(*drain, "--ignore-daemonsets=false")[1]
        assert "Nothing was changed" in run(*drain, "--check-command=false", "--timeout=1us")[1]
        assert during == []
        assert run(*drain, f"--check-command=echo $NAMESPACE/$POD >{tmp_path}/checked")[0] == 0
        assert writer.list("configmaps", NAMESPACE) == before
        messages = {event["message"] for event in writer.list("events", "default")}
    assert (tmp_path / "checked").read_text() == "shop/db-0\n"
    (code, refusal), (_, nodes) = during
    assert code == 1
    assert "locked by another change (drain node/node-0)" in refusal
    assert "echo" not in nodes
    assert {"drain: cordon node-0", "drain: evict db-0 in shop"} <= messages
