"""The confinement of programs. The shell stands in for them."""

import os
import signal
import threading
import time
from pathlib import Path

import pytest

from quorate.sources.manifests.programs import RenderError, TimeLimitError, kustomize_command, run, side_by_side


def has_ended(pid_file: Path) -> bool:
    """Wait for the end of a grandchild, which nobody may reap in a container."""
    status = Path(f"/proc/{int(pid_file.read_text())}/stat")
    for _ in range(500):
        try:
            if status.read_text().split()[2] == "Z":
                return True
        except OSError:
            return True
        time.sleep(0.01)
    return False


def test_only_a_pull_gets_the_users_variables_and_none_gets_the_cluster(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in (("TOKEN", "secret"), ("HTTPS_PROXY", "http://proxy.test"), ("KUBECONFIG", "/prod")):
        monkeypatch.setenv(name, value)
    command = ["sh", "-c", 'echo "$TOKEN,$HTTPS_PROXY,$KUBECONFIG,$(cat)"']
    assert run(command) == ",http://127.0.0.1:0,/dev/null,\n"
    assert run(command, network=True, stdin=b"given") == "secret,http://proxy.test,/dev/null,given\n"


def test_a_missing_program_is_named_and_none_is_taken_from_the_working_directory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("flux", "kubectl"):
        (tmp_path / name).touch(0o755)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", ".")
    with pytest.raises(RenderError) as raised:
        run(["flux", "build"])
    entry = raised.value.not_judged("Kustomization/apps", "apps.yaml:1")
    assert (entry.reason, entry.next_step.title) == (
        "flux is not in PATH",
        "Install flux (https://fluxcd.io/flux/installation)",
    )
    monkeypatch.setenv("PATH", str(tmp_path))
    assert kustomize_command() == ["kubectl", "kustomize"]


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ('echo "level=WARN old\nError: no such\n  value" >&2; exit 1', "sh: no such value"),
        ("exit 3", "sh: exit code 3"),
    ],
)
def test_an_error_is_one_line(script: str, message: str) -> None:
    with pytest.raises(RenderError, match=f"^{message}$"):
        run(["sh", "-c", script])


def test_endless_output_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.sources.manifests.programs.MAX_OUTPUT", 1 << 20)
    with pytest.raises(RenderError, match="yes printed more than 1 MB"):
        run(["yes"])


def test_the_time_limit_also_ends_children(tmp_path: Path) -> None:
    with pytest.raises(TimeLimitError, match="took more than 1s"):
        run(["sh", "-c", "sleep 600 & echo $! > pid; wait"], cwd=tmp_path, seconds=1)
    assert has_ended(tmp_path / "pid")


def test_ctrl_c_ends_the_programs_of_all_threads(tmp_path: Path) -> None:
    def press() -> None:
        while len(list(tmp_path.glob("*.pid"))) < 2:
            time.sleep(0.01)
        os.kill(os.getpid(), signal.SIGINT)

    def sleep(name: str) -> str:
        return run(["sh", "-c", f"sleep 600 & echo $! > {name}; mv {name} {name}.pid; wait"], cwd=tmp_path, seconds=600)

    old = signal.signal(signal.SIGINT, signal.default_int_handler)
    threading.Thread(target=press, daemon=True).start()
    with pytest.raises(KeyboardInterrupt):
        side_by_side(sleep, "abcd", threads=2)
    signal.signal(signal.SIGINT, old)
    assert [has_ended(file) for file in tmp_path.iterdir()] == [True, True]
    assert run(["echo", "again"]) == "again\n"
