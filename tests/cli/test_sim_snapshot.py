"""quorate sim snapshot: against a served world and back."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from quorate.cli.main import main
from quorate.simulator.server.persistence import Persistence
from quorate.testing import Cluster


def run(*argv: str) -> int:
    with pytest.raises(SystemExit) as ended:
        main(list(argv))
    return int(ended.value.code or 0)


def test_save_up_from_and_restore(cluster: Cluster, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    cluster.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kept"}, "data": {"a": "b"}})
    file, data = tmp_path / "before.snap", tmp_path / "data"
    assert run("sim", "snapshot", "save", str(file), "--kubeconfig", str(cluster.kubeconfig)) == 0
    assert capsys.readouterr().out.startswith("Saved ")
    assert file.stat().st_mode & 0o777 == 0o600
    with Cluster(snapshot=file) as other:
        assert other.get("configmap/kept") == cluster.get("configmap/kept")

    assert run("sim", "snapshot", "restore", str(file), "--data-dir", str(data)) == 0
    assert f"quorate sim up --data-dir {data}" in capsys.readouterr().out
    persistence = Persistence(data)
    assert any(b'"kept"' in v.json for v in persistence.load().versions)
    persistence.close()
    assert run("sim", "snapshot", "restore", str(file), "--data-dir", str(data)) == 2
    assert "already holds a cluster" in capsys.readouterr().err


@pytest.mark.parametrize(
    "command", [("up", "--kubeconfig", "k", "--from"), ("sim", "snapshot", "restore", "--data-dir", "d")]
)
def test_an_invalid_snapshot_is_a_one_line_error(
    command: tuple[str, ...], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("it.snap").write_text("nothing")
    assert run(*command, "it.snap") == 2
    error = capsys.readouterr().err
    assert error == "quorate: it.snap is not a quorate snapshot\n"
    assert sorted(p.name for p in tmp_path.iterdir()) == ["it.snap"]


def test_a_running_world_cannot_be_restored(cluster: Cluster) -> None:
    import httpx

    with httpx.Client(verify=False, headers={"Authorization": f"Bearer {cluster.token}"}) as client:
        response = client.post(f"{cluster.url}/quorate/snapshot", content=b"x")
    assert response.status_code == 405
    assert "quorate sim up --from" in response.json()["message"]


def test_no_running_world(tmp_path: Path) -> None:
    env = {**os.environ, "KUBECONFIG": "", "XDG_STATE_HOME": str(tmp_path)}
    done = subprocess.run(
        [sys.executable, "-m", "quorate.cli.main", "sim", "snapshot", "save", "x.snap"],
        cwd=tmp_path,
        env=env,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 2 and done.stderr.count("\n") == 1
    assert "no simulated cluster is running" in done.stderr
