"""The user's command for faults."""

import shlex
import sys

import pytest

from quorate.rehearse.live.faults import FaultCommand
from quorate.rehearse.live.result import LiveError
from quorate.system.signals import interrupted_by_signals


def command(code: str) -> FaultCommand:
    return FaultCommand(shlex.join([sys.executable, "-S", "-c", f"import sys; {code}"]))


def test_a_fault_that_it_cannot_end_is_not_used():
    assert command("print('power-off cut heal kill thaw')").supported == {"cut", "kill"}


def test_it_gets_the_node_and_the_running_containers_and_its_failure_is_reported():
    faults = command("sys.exit(' '.join(sys.argv[1:]))")
    statuses = [{"state": {"running": {}}, "containerID": "containerd://ab"}, {"state": {"waiting": {}}}]
    arguments = faults.arguments("freeze", "node-1", [{"status": {"containerStatuses": statuses}}])
    with pytest.raises(LiveError, match=r"--fault-command thaw exited with 1: thaw node-1 ab$"):
        faults.end("freeze", arguments)


def test_a_missing_program_is_an_error():
    with pytest.raises(LiveError, match=r"--fault-command list: .*No such file"):
        _ = FaultCommand("/no/such/program").supported


def test_ctrl_c_waits_until_the_fault_has_begun(tmp_path):
    code = f"import os, time; os.kill(os.getppid(), 2); time.sleep(0.5); open({str(tmp_path / 'begun')!r}, 'w')"
    with interrupted_by_signals(), pytest.raises(KeyboardInterrupt):
        command(code).begin("cut", ["node-1"])
    assert (tmp_path / "begun").exists()
