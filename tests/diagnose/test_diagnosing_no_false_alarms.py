"""What is only partly known, or was just repaired, raises no further alarm."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import EARLIER, NOW, Cluster, runs

from quorate.diagnose.case import Case
from quorate.diagnose.causes.unexplained import crash_application
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.network.listening import logged_ports
from quorate.model.kubectl import shell_lines
from quorate.sources.dump.reader import Dump

MEMBER = """\
Name:           db-1
Namespace:      shop
Node:           n1/10.0.0.1
Status:         Running
Controlled By:  StatefulSet/db
Containers:
  db:
    Image:          mongo:7
    State:          Waiting
      Reason:       CrashLoopBackOff
    Last State:     Terminated
      Reason:       Error
      Exit Code:    1
    Ready:          False
    Restart Count:  8
    Mounts:
      /data/db from data (rw)
Volumes:
  data:
    Type:       PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)
    ClaimName:  {claim}
    ReadOnly:   false
"""
SET = """\
Name:               db
Namespace:          shop
Selector:           app=db
Replicas:           3 desired | 3 total
Update Strategy:    RollingUpdate
Pods Status:        3 Running / 0 Waiting / 0 Succeeded / 0 Failed
"""


def pasted(tmp_path: Path, text: str) -> Diagnosis:
    (tmp_path / "pasted.txt").write_text(text)
    evidence = Dump([tmp_path / "pasted.txt"]).evidence()
    return diagnose(evidence, evidence.list("statefulsets.apps")[0])


@pytest.mark.parametrize("text", [MEMBER.format(claim="data-db-1"), SET], ids=["member", "set"])
def test_members_that_were_not_seen_are_not_counted_as_lost(tmp_path: Path, text: str) -> None:
    found = pasted(tmp_path, text)
    assert found.blast_radius is not None and found.blast_radius.text() == ""
    assert not any("0 of" in s.message for s in found.symptoms)


@pytest.mark.parametrize(("claim", "is_shared"), [("data-db-1", False), ("data", True)])
def test_the_claim_of_one_member_is_not_that_of_all(tmp_path: Path, claim: str, is_shared: bool) -> None:
    found = pasted(tmp_path, MEMBER.format(claim=claim))
    assert any(f.cause == "lock-held" for f in found.findings) == is_shared


@pytest.mark.parametrize(
    ("line", "is_own"),
    [('connection to server at "db", port 5432 failed: timeout', False), ("server listens on port 5432", True)],
)
def test_the_port_of_a_called_server_is_not_the_own_one(tmp_path: Path, line: str, is_own: bool) -> None:
    cluster = Cluster()
    cluster.fail(cluster.members("api", runs())[0], log=line)
    cluster.first(tmp_path, "sts/api")
    evidence = Dump([tmp_path]).evidence()
    assert bool(logged_ports(evidence, evidence.list("pods")[0], "main")) == is_own


@pytest.mark.parametrize(
    ("capacity", "grown_at", "doubles"),
    [("5Gi", "", True), ("2Gi", "", False), ("5Gi", NOW, False), ("5Gi", EARLIER, True)],
)
def test_a_claim_is_doubled_once_for_a_complaint(tmp_path: Path, capacity: str, grown_at: str, doubles: bool) -> None:
    cluster = Cluster()
    claim = cluster.claim("data")
    claim["status"]["capacity"] = {"storage": capacity}
    pod = cluster.members("db", runs(claim="data"))[0]
    cluster.crash(pod, "2026-03-01T11:58:00Z write /data/wal: no space left on device")
    if grown_at:
        cluster.event(claim, "FileSystemResizeSuccessful", "MountVolume.NodeExpandVolume succeeded")
        cluster.objects[-1].update(type="Normal", count=1, firstTimestamp=grown_at, lastTimestamp=grown_at)
    found = cluster.first(tmp_path, "sts/db")
    assert found is not None and found.cause == "volume-full"
    assert any("10Gi" in command for command in shell_lines(found.advice.steps)) == doubles


@pytest.mark.parametrize(("line", "is_error"), [("No space left on device", True), ("loading the index", False)])
def test_a_known_complaint_is_an_error_without_the_word(tmp_path: Path, line: str, is_error: bool) -> None:
    cluster = Cluster()
    cluster.crash(cluster.members("db", runs())[0], line)
    cluster.first(tmp_path, "sts/db")
    evidence = Dump([tmp_path]).evidence()
    found = crash_application.detect(Case(evidence, evidence.list("statefulsets.apps")[0]))
    assert found is not None and ("does not say why" not in found.sentence) == is_error
