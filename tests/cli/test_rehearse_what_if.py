"""quorate rehearse --what-if."""

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import orjson
import pytest
from tests.rehearse.live_cluster import cluster, objects_of, stateful_set

from quorate.cli.main import main
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.rehearse.what_if.reading import read_cluster
from quorate.sources.cluster.connection import ClusterError, RequestError

EXAMPLES = Path(__file__).parents[2] / "examples"
DUMP = ["--dump", str(EXAMPLES / "broken-rollback.tar.xz")]


def run(capsys: pytest.CaptureFixture[str], *words: str) -> tuple[object, str, str]:
    with pytest.raises(SystemExit) as ended:
        main(["rehearse", *words])
    return ended.value.code, *capsys.readouterr()


@pytest.mark.parametrize(("pod", "code", "verdicts"), [("db-0", 1, ["down"]), ("db-2", 0, [])])
def test_the_exit_code_tells_whether_something_goes_down(
    pod: str, code: int, verdicts: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    ended, out, _ = run(capsys, f"po/{pod}", "--what-if", "delete", "-n", "prod", *DUMP, "-o", "json")
    data = orjson.loads(out)
    assert (ended, data["target"]) == (code, {"kind": "Pod", "namespace": "prod", "name": pod})
    assert [effect["verdict"] for effect in data["effects"]] == verdicts


def test_manifests_are_deployed_first(capsys: pytest.CaptureFixture[str]) -> None:
    code, out, err = run(capsys, "zone/zone-a", str(EXAMPLES / "etcd.yaml"), "--what-if", "fail", "-v")
    assert code == 0 and "degraded statefulset/etcd in default" in out and "is marked not ready" in out
    assert "the manifests were applied to a simulated cluster" in err


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("node/node-1 --what-if delete", "node/node-1 takes --what-if fail or drain, not delete"),
        ("node/node-1", "node/node-1 needs --what-if fail|drain"),
        ("sts/db --what-if fail", "--what-if takes one of node/NAME, zone/NAME and pod/NAME"),
        ("node/node-1 --what-if fail --seeds 3", "--seeds cannot be used with --what-if"),
        ("node/node-1 --what-if fail -n prd", "did you mean prod"),
    ],
)
def test_unusable_input_is_one_line(words: str, message: str, capsys: pytest.CaptureFixture[str]) -> None:
    code, out, err = run(capsys, *words.split(), *DUMP)
    assert (code, out, err.count("\n")) == (2, "", 1) and message in err


def test_a_user_of_one_namespace_reads_that_one() -> None:
    objects, allowed = objects_of(cluster(stateful_set(replicas=1))), {"nodes"}

    def list_allowed(resource: str, namespace: str = "") -> list[Obj]:
        if namespace != "default" and resource not in allowed:
            raise RequestError("forbidden")
        return objects[resource]

    client: Any = SimpleNamespace(
        list=list_allowed, begin=lambda: None, namespace="default", now=1, source="prod", secret_values=None
    )
    read = read_cluster(client)
    assert read.namespaces == ("default",) and read.list("pods") and not read.was_read("persistentvolumes")
    allowed.clear()
    with pytest.raises(ClusterError, match=r"prod: cannot list nodes: forbidden \(kubectl auth can-i list nodes\)"):
        read_cluster(client)


@pytest.mark.parametrize(
    ("refused", "words", "not_judged"),
    [
        ((), "", []),
        ((("pods", ""),), "", ["other namespaces"]),
        ((("pods", ""),), "-n default", []),
        ((("poddisruptionbudgets.policy", ""),), "", ["PodDisruptionBudgets"]),
    ],
)
def test_a_drain_does_not_pass_if_what_may_block_it_is_forbidden(
    refused: Any, words: str, not_judged: list[str], capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    objects = objects_of(cluster(stateful_set(replicas=3)))

    def list_allowed(resource: str, namespace: str = "") -> list[Obj]:
        if (resource, namespace) in refused:
            raise RequestError("forbidden")
        return objects.get(resource, [])

    client = SimpleNamespace(
        list=list_allowed, begin=lambda: None, namespace="default", now=1, source="prod", context="", secret_values=None
    )
    monkeypatch.setattr(Input, "cluster", client)
    code, out, _ = run(capsys, "node/node-0", "--what-if", "drain", "-o", "json", *words.split())
    assert (code, [entry["name"] for entry in orjson.loads(out)["notJudged"]]) == (2 * bool(not_judged), not_judged)
    assert "accept-not-judged" not in run(capsys, "node/node-0", "--what-if", "drain")[1], "it reads no configuration"
