"""Pasted logs of kubelets, kubeadm, k3s and kubectl: no pod wrote them, so no command asks for one."""

from pathlib import Path

import pytest

from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.request import DiagnosisRequest
from quorate.model.kubectl import shell_lines


@pytest.mark.parametrize(
    ("text", "label", "title", "command"),
    [
        (
            "kubelet[812]: failed to run Kubelet: misconfiguration: "
            'kubelet cgroup driver: "cgroupfs" is different from docker cgroup driver: "systemd"',
            "the kubelet",
            "different cgroup drivers",
            "journalctl -u kubelet",
        ),
        (
            "Dec  4 08:09:02 amber kubelet: E1204 08:09:02.7 3542 reflector.go:205] "
            "k8s.io/kubernetes/pkg/kubelet/kubelet.go:461: Failed to list *v1.Node: Unauthorized",
            "the kubelet",
            "does not accept the credentials of this node",
            "journalctl -u kubelet",
        ),
        (
            'Jul 26 06:34:05 amber k3s[943]: time="2026-07-26T06:34:05+01:00" level=fatal '
            'msg="failed to find memory cgroup, you may need to add it"\n'
            "Jul 26 06:34:05 amber systemd[1]: k3s.service: Main process exited, code=exited, status=1/FAILURE\n"
            "Jul 26 06:34:05 amber systemd[1]: k3s.service: Failed with result 'exit-code'.",
            "k3s",
            "memory cgroup",
            "journalctl -u k3s",
        ),
        (
            "The connection to the server 10.0.0.5:6443 was refused - did you specify the right host or port?",
            "kubectl",
            "The API server does not run",
            "systemctl status kubelet",
        ),
        (
            "We founded the cluster a year ago. Now all kubectl commands return this error:\n"
            "x509: certificate has expired or is not yet valid",
            "kubectl",
            "The certificate of the API server has expired",
            "kubeadm certs check-expiration",
        ),
    ],
)
def test_names_the_program_and_no_pod(tmp_path: Path, text: str, label: str, title: str, command: str) -> None:
    (tmp_path / "issue.md").write_text(text)
    (diagnosis,) = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest()).diagnoses
    first = diagnosis.findings[0]
    assert (diagnosis.label, diagnosis.namespace) == (label, "")
    assert title in first.title and shell_lines(first.advice.steps)[0].startswith(command)
    assert "outside of pods" not in first.sentence + first.advice.title + diagnosis.headline
