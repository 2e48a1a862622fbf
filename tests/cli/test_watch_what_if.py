"""quorate watch what-if."""

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import orjson
import pytest
from tests.rehearse.live_cluster import cluster, objects_of, stateful_set

from quorate.cli.main import main
from quorate.cli.parsing import candidates
from quorate.cli.watch import EVENTS, what_if_targets
from quorate.kube import Obj
from quorate.rehearse.what_if import cluster as targets
from quorate.rehearse.what_if.reading import read_cluster
from quorate.sources.cluster.connection import ClusterError, RequestError

DUMP = [Path(__file__).parents[2] / "examples" / "broken-rollback.tar.xz"]


@pytest.mark.parametrize(("pod", "code", "verdicts"), [("db-0", 1, ["down"]), ("db-2", 0, [])])
def test_the_exit_code_tells_whether_something_goes_down(
    pod: str, code: int, verdicts: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["watch", "what-if", "pod-delete", pod, "-n", "prod", "--dump", str(DUMP[0]), "-o", "json"])
    data = orjson.loads(capsys.readouterr().out)
    assert (ended.value.code, data["target"]) == (code, f"prod/{pod}")
    assert [effect["verdict"] for effect in data["effects"]] == verdicts


@pytest.mark.parametrize(
    ("event", "namespace", "message"),
    [("node-dead", "", "choose from node-fail, "), ("node-fail", "prd", "did you mean prod")],
)
def test_unusable_input_is_one_line(
    event: str, namespace: str, message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit, match="2"):
        main(["watch", "what-if", event, "node-1", "-n", namespace, "--dump", str(DUMP[0])])
    assert message in capsys.readouterr().err


@pytest.mark.parametrize(
    ("event", "begun", "found"),
    [("node-fail", "node-1", "node-1"), ("zone-fail", "zone-a", "zone-a"), ("pod-delete", "prod/db-1", "prod/db-1")],
)
def test_targets_are_completed_by_the_event(event: str, begun: str, found: str) -> None:
    assert candidates(what_if_targets, {"event": event, "dump": DUMP}, begun) == [found]
    assert EVENTS == targets.EVENTS


def test_a_user_of_one_namespace_reads_that_one() -> None:
    objects, allowed = objects_of(cluster(stateful_set(replicas=1))), {"nodes"}

    def list_allowed(resource: str, namespace: str = "") -> list[Obj]:
        if namespace != "default" and resource not in allowed:
            raise RequestError("forbidden")
        return objects[resource]

    client: Any = SimpleNamespace(list=list_allowed, begin=lambda: None, namespace="default", now=1, source="prod")
    read = read_cluster(client)
    assert read.namespaces == ("default",) and read.list("pods") and not read.was_read("persistentvolumes")
    allowed.clear()
    with pytest.raises(ClusterError, match=r"prod: cannot list nodes: forbidden \(kubectl auth can-i list nodes\)"):
        read_cluster(client)
