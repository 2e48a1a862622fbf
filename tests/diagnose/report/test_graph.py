from pathlib import Path

from tests.diagnose.small_cluster import Cluster, runs

from quorate.inputs.given import Input
from quorate.mcp.tools import Evidence


def test_an_assistant_gets_the_edges_and_the_folded_logs_along_them(tmp_path: Path) -> None:
    cluster = Cluster()
    cluster.members("web", runs(env=[{"name": "DB_URL", "value": "postgres://app:hunter2@db:5432/shop"}]))
    cluster.members("db", runs(claim="data"))
    cluster.logs["db-0", "main"] = "".join(f"ERROR page {n} is torn, password=hunter2\n" for n in range(50))
    cluster.first(tmp_path, "")
    call = Evidence(target="sts/web", namespace="shop", show="graph")
    _, text = call.run(call.input(Input(dump=(tmp_path,))), lambda _: None)
    assert "StatefulSet/web calls Service/db" in text and "Pod/db-0 runs on Node/n0" in text
    assert "Pod/db-0 mounts PersistentVolumeClaim/data, which was not read" in text
    assert "50x [error] ERROR page 49 is torn" in text and "hunter2" not in text
