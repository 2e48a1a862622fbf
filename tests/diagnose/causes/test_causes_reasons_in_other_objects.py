"""The reason often stands in another object or field than the message. Each test has a look-alike without that reason."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import LONG_AGO, Cluster, runs, waits

from quorate.diagnose.hypothesis import Hypothesis
from quorate.model.kubectl import shell_lines

both = pytest.mark.parametrize("is_so", [True, False])


def found(cluster: Cluster, folder: Path, ask: str = "sts/db") -> Hypothesis:
    finding = cluster.first(folder, ask)
    assert finding is not None
    return finding


@pytest.mark.parametrize(("path", "is_so"), [("/minio/health/cluster", True), ("/minio/health/ready", False)])
def test_a_probe_of_the_whole_group(tmp_path: Path, path: str, is_so: bool) -> None:
    cluster = Cluster()
    for pod in cluster.members("db", runs(readinessProbe={"httpGet": {"path": path, "port": 9000}}), 3):
        cluster.fail(pod, {"running": {"startedAt": LONG_AGO}})
    assert ("whole group" in found(cluster, tmp_path).sentence) is is_so


def test_a_smaller_request_leaves_room_on_an_empty_node(tmp_path: Path) -> None:
    cluster = Cluster()
    cluster.unscheduled(cluster.members("db", runs(resources={"requests": {"cpu": "6"}}))[0], "3 Insufficient cpu")
    assert "--requests=cpu=3600m" in " ".join(shell_lines(found(cluster, tmp_path).advice.steps))


@pytest.mark.parametrize(("image", "cause"), [("till:1", "image-not-found"), ("acme/till:1", "registry-refused")])
def test_a_repository_that_may_not_exist(tmp_path: Path, image: str, cause: str) -> None:
    cluster = Cluster()
    answer = "pull access denied, repository does not exist or may require authorization"
    cluster.fail(cluster.members("db", runs(image))[0], waits("ErrImagePull", answer))
    finding = found(cluster, tmp_path)
    assert finding.cause == cause and "push it" in finding.advice.title
    assert cause == "image-not-found" or finding.grade != "confirmed"


@pytest.mark.parametrize(("unready_at", "is_problem"), [("11:59:14", False), ("11:59:30", True)])
def test_a_pod_that_is_no_later_than_its_peers(tmp_path: Path, unready_at: str, is_problem: bool) -> None:
    cluster = Cluster()
    peer, new = cluster.members("db", runs(), 2)
    peer["metadata"]["creationTimestamp"] = "2026-03-01T11:18:30Z"
    new["metadata"]["creationTimestamp"] = "2026-03-01T11:59:08Z"
    cluster.fail(new, {"running": {"startedAt": "2026-03-01T11:59:10Z"}})
    new["status"]["conditions"][0]["lastTransitionTime"] = f"2026-03-01T{unready_at}Z"
    assert (cluster.first(tmp_path, "sts/db") is not None) is is_problem


@both
def test_the_pod_of_a_deleted_claim_goes_only_if_no_volume_is_left(tmp_path: Path, is_so: bool) -> None:
    cluster = Cluster()
    cluster.claim("other")
    if not is_so:
        cluster.objects.remove(cluster.claim("data-db-0"))
    (pod,) = cluster.members("db", runs(claim="data-db-0"), volumeClaimTemplates=[{"metadata": {"name": "data"}}])
    cluster.unscheduled(pod, 'persistentvolumeclaim "data-db-0" not found')
    assert ("kubectl delete pod db-0 -n shop" in shell_lines(found(cluster, tmp_path).advice.steps)) is is_so


@pytest.mark.parametrize(
    ("line", "shown"), [('secrets "till" already exists', "secret: secrets"), ("secrets4me", "secret: ***")]
)
def test_the_word_secrets_is_no_password(tmp_path: Path, line: str, shown: str) -> None:
    cluster = Cluster()
    cluster.crash(cluster.members("db", runs())[0], f"error: cannot store the secret: {line}")
    assert shown in found(cluster, tmp_path).sentence


@pytest.mark.parametrize(("policy", "is_so"), [("OrderedReady", True), ("Parallel", False)])
def test_a_correction_by_hand_names_the_pod_that_blocks_it(tmp_path: Path, policy: str, is_so: bool) -> None:
    cluster = Cluster()
    (pod,) = cluster.members("db", runs(), podManagementPolicy=policy)
    cluster.fail(pod, waits("CreateContainerConfigError", "container has runAsNonRoot and image will run as root"))
    assert ("delete db-0" in found(cluster, tmp_path).advice.title) is is_so
