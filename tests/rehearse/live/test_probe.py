"""The probe pod, and the code that is sent to it."""

import subprocess
import sys

import pytest
from tests.rehearse.live.staged import Stage

from quorate.kube.selectors import matches
from quorate.rehearse.live.probe import code_of, probe_pod
from quorate.rehearse.live.probe_program import MODULE
from quorate.rehearse.live.result import LiveError
from quorate.software.entry import ProbeClient, built_in

CLIENTS = sorted({one.clients.probe for one in built_in().values() if one.clients.probe.script}, key=repr)


@pytest.mark.parametrize("client", CLIENTS, ids=lambda client: client.script)
def test_a_client_needs_nothing_but_what_is_sent_with_it(client, tmp_path):
    (archive := tmp_path / "code.zip").write_bytes(code_of(client))
    code = f"import sys; sys.path.insert(0, sys.argv[1]); from {MODULE} import Client as C; C.prepare, C.write, C.read, C.remove"
    subprocess.run([sys.executable, "-I", "-S", "-c", code, archive], check=True)


def test_a_missing_package_names_the_extra():
    with pytest.raises(LiveError, match=r"the package no-such-package: .*quorate\[live\]"):
        code_of(ProbeClient(script=CLIENTS[0].script, packages=("no-such-package",)))


def test_the_pod_is_no_member_has_no_data_volume_and_no_token():
    application = Stage().game_day().group.application
    pod = probe_pod(application, "python", ["node-2"])
    assert not matches(application.workloads[0].obj["spec"]["selector"], pod["metadata"]["labels"])
    assert pod["spec"]["volumes"] == [{"name": "quorate-probe", "emptyDir": {}}]
    assert pod["spec"]["automountServiceAccountToken"] is False
    assert "'node-2'" in str(pod["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"])
