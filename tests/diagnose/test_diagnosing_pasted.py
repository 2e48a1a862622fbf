"""Diagnoses of text as people paste it: real output of kubectl 1.27 to 1.33, in Markdown, quoted, escaped, between prompts.

The first line of each file says what to ask, and which causes may stand first; none for a healthy workload.
The namespace "*" stands for all. A second line can say what the first answer has to contain.
"""

import re
from pathlib import Path

import pytest
from scenarios.targets import parse_target

from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.request import DiagnosisRequest
from quorate.model.kubectl import shell_lines

TEXTS = sorted((Path(__file__).parent / "pasted").glob("*.md"))


@pytest.mark.parametrize("path", TEXTS, ids=lambda p: p.stem)
def test_finds_the_cause(path: Path) -> None:
    question = re.match(r"<!-- (\S*) ?-n (\S+): ?(\S*) -->", path.read_text())
    assert question is not None
    namespace = question[2] if question[2] != "*" else None
    target = parse_target([question[1]] if question[1] else [], namespace)
    result = diagnose_dump([path], DiagnosisRequest(((target, None),) if target else (), namespace))
    found = [f for d in result.diagnoses for f in d.findings if f.severity == "problem"]
    assert result.diagnoses
    assert not [line for d in result.diagnoses for line in d.unexamined]
    if not question[3]:
        assert result.exit_code == 0, [d.headline for d in result.diagnoses]
        return
    assert found, [d.headline for d in result.diagnoses]
    assert found[0].cause in question[3].split(","), found[0].sentence
    words = re.search(r"^<!-- says: (.+) -->$", path.read_text(), re.M)
    assert words is None or words[1] in found[0].sentence
    assert "(name not seen)" not in "".join(shell_lines(found[0].advice.steps))


def test_a_sentence_below_a_log_is_no_line_of_it(tmp_path: Path) -> None:
    """The fence ends the log; before a fence, the command holds for what follows."""
    pod = "$ kubectl get pods\nNAME READY STATUS RESTARTS AGE\nweb 0/1 CrashLoopBackOff 7 20m\n"
    for log in ("```\n$ kubectl logs web\nno route to Rome\n```", "$ kubectl logs web\n```\nno route to Rome\n```"):
        (tmp_path / "issue.md").write_text(f"```\n{pod}```\n{log}\nThanks for your help!\n")
        result = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest())
        texts = " ".join(i.message for d in result.diagnoses for f in d.findings for i in f.evidence_for)
        assert "no route to Rome" in texts and "Thanks" not in texts


def test_what_somebody_asks_is_no_line_of_the_log_below(tmp_path: Path) -> None:
    (tmp_path / "issue.md").write_text(
        "Is this an error? I see invalid settings that I never set, but it goes on:\n\n"
        "2026-01-31 09:21:24.963+0000 WARN  Unrecognized setting. No declared setting with name: BOLT.PORT.\n"
        "2026-01-31 09:21:32.843+0000 INFO  Bolt enabled on 0.0.0.0:7687.\n2026-01-31 09:21:33.120+0000 INFO  Started.\n"
    )
    result = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest())
    assert [f.sentence for d in result.diagnoses for f in d.findings] == []


SERVICE = """$ kubectl describe svc web
Name:              web
Namespace:         shop
Selector:          app=webb
Type:              ClusterIP
IP:                10.96.8.12
Port:              http  80/TCP
TargetPort:        8080/TCP
Endpoints:         <none>
Session Affinity:  None
"""
PODS = "$ kubectl get pods -n shop\nNAME READY STATUS RESTARTS AGE\nweb-6d4b75cb6d-8zq2x 1/1 Running 0 12m\n"


@pytest.mark.parametrize("text", [SERVICE, SERVICE + PODS])
def test_a_service_without_endpoints_is_not_called_healthy(text: str, tmp_path: Path) -> None:
    (tmp_path / "issue.md").write_text(text)
    result = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest())
    assert result.exit_code == 2
    assert "--show-labels" in result.diagnoses[0].headline


def test_a_service_that_answers_no_ping_is_not_blamed(tmp_path: Path) -> None:
    (tmp_path / "issue.md").write_text(
        "$ kubectl get svc -n shop\nNAME TYPE CLUSTER-IP EXTERNAL-IP PORT(S) AGE\ncart ClusterIP 10.96.14.20 <none> 80/TCP 10m\n"
        "```\n/ # ping 10.96.14.20\nPING 10.96.14.20 (10.96.14.20): 56 data bytes\n"
        "3 packets transmitted, 0 packets received, 100% packet loss\n```\n"
    )
    result = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest())
    assert result.exit_code == 2
    assert "does not answer ping" in result.diagnoses[0].headline


def test_ready_pods_in_a_table_come_with_what_would_tell_more(tmp_path: Path) -> None:
    (tmp_path / "issue.md").write_text(PODS)
    result = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest())
    assert result.exit_code == 0
    assert any("kubectl logs" in step for step in shell_lines(result.diagnoses[0].next_steps))


def test_what_has_no_pods_is_not_called_healthy(tmp_path: Path) -> None:
    head = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n"
    (tmp_path / "policy.yaml").write_text(
        f"{head}metadata: {{name: closed, namespace: shop}}\nspec: {{podSelector: {{}}}}\n"
    )
    assert diagnose_dump([tmp_path / "policy.yaml"], DiagnosisRequest()).exit_code == 2


@pytest.mark.parametrize(
    "line",
    [
        'kubelet: E1205 12:42:03.527763 1 summary.go:92] Failed to get system container stats for "/system.slice/kubelet.service"',
        "W0528 08:24:35.191059 1 reflector.go:289] watch of *v1.Secret ended with: too old resource version: 13632 (13633)",
        "2026/12/24 19:14:53 http: TLS handshake error from 10.4.2.1:57866: EOF",
    ],
)
def test_what_only_sounds_like_an_error_is_called_harmless(tmp_path: Path, line: str) -> None:
    (tmp_path / "issue.md").write_text(
        f"I get a new error, and don't know why. Is it a known issue?\n\n{line}\n{line}\n"
    )
    (diagnosis,) = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest()).diagnoses
    assert not diagnosis.findings and "is harmless" in diagnosis.headline


def test_the_taint_for_nodes_without_power_is_not_named_without_a_lost_node(tmp_path: Path) -> None:
    event = 'Multi-Attach error for volume "disk-a" Volume is already used by pod(s) orders-5f7d8c9b4d-x7k2p'
    (tmp_path / "issue.md").write_text(f"We have updated the image.\n\n```\n{event}\n```\n")
    (diagnosis,) = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest()).diagnoses
    assert diagnosis.findings[0].cause == "volume-multi-attach"
    assert not any("out-of-service" in c for c in shell_lines(diagnosis.findings[0].advice.steps))


def test_a_node_is_not_called_silent_if_its_events_were_cut_off(tmp_path: Path) -> None:
    event = "Warning FailedScheduling 5m default-scheduler pod has unbound immediate PersistentVolumeClaims"
    pod = "Name: ring-0\nNamespace: shop\nNode: loom-1/10.0.0.4\nStart Time: Thu, 24 Dec 2026 08:00:00 +0000\nStatus: Pending\n"
    (tmp_path / "issue.md").write_text(f"```\n$ kubectl describe pod ring-0\n{pod}Events:\n  {event}\n```\n")
    result = diagnose_dump([tmp_path / "issue.md"], DiagnosisRequest())
    assert "start-silent" not in [f.cause for d in result.diagnoses for f in d.findings]
