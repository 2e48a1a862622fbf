"""A mistake that is a check and a cause exists once: both name the same object, and propose the same actions."""

from collections.abc import Callable
from typing import Any

import pytest
from tests.audit.auditing import cluster, detected
from tests.diagnose.small_cluster import LONG_AGO, NOW, Cluster, runs

from quorate.checks import misconfigurations, registry
from quorate.diagnose import causes
from quorate.diagnose.case import Case
from quorate.kube import Obj
from quorate.kube.times import parse_time
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding

CAUSES = {cause.id: cause for cause in causes.load()}
OTHER_QUESTION = {
    "liveness-probe-wrong": "the check asks whether a probe would kill a healthy member, the cause why one has killed",
    "volume-full": "the check reads the usage and plans a resize, the cause reads a log and expands the PVCs at once",
    "volume-limit": "the check plans for the loss of a node, the cause reads what the scheduler says now",
    "volume-zone": "the check is about the class of future volumes, the cause about a volume that exists",
}
"""Ids whose check and cause decide different things (docs/decisions/035-one-finding.md). Add none."""
BROKEN: dict[str, Callable[["Shop"], None]] = {}


class Shop(Cluster):
    """Three healthy members of etcd with their headless Service."""

    def __init__(self) -> None:
        super().__init__()
        probe = {"httpGet": {"path": "/readyz", "port": 2379}}
        peers = [f"--initial-cluster={','.join(f'db-{i}=http://db-{i}.db:2380' for i in range(3))}"]
        self.pods = self.members("db", runs("registry.k8s.io/etcd:3.6.6-0", args=peers, readinessProbe=probe), 3)
        self.set, self.service = (next(o for o in self.objects if o["kind"] == k) for k in ("StatefulSet", "Service"))

    def keep_only_the_first(self) -> Obj:
        self.objects = [o for o in self.objects if o not in self.pods[1:]]
        return self.pods[0]

    def update(self, **strategy: Any) -> None:
        self.set["spec"]["updateStrategy"], self.set["status"]["updateRevision"] = strategy, "r2"
        self.pods[2]["metadata"]["labels"]["controller-revision-hash"] = "r2"

    def wait_for_a_volume(self, **spec: Any) -> None:
        spec |= {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        self.set["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": spec}]
        self.add("PersistentVolumeClaim", "data-db-0", spec, {"phase": "Pending"})
        pod = self.keep_only_the_first()
        pod["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}]
        self.unscheduled(pod, "pod has unbound immediate PersistentVolumeClaims")
        fast = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "ebs.csi.aws.com"}
        self.objects.append({**fast, "metadata": {"name": "fast", "uid": "u-fast"}})

    def budget(self, name: str, labels: Obj, **limit: int) -> None:
        self.add("PodDisruptionBudget", name, {"selector": {"matchLabels": labels}, **limit})

    def evidence(self) -> Evidence:
        return cluster(self.objects, parse_time(NOW))


def broken(change: Callable[[Shop], None]) -> None:
    BROKEN[change.__name__.replace("_", "-")] = change


@broken
def bootstrap_deadlock(shop: Shop) -> None:
    shop.service["spec"]["publishNotReadyAddresses"] = False
    shop.fail(shop.keep_only_the_first())


@broken
def budget_blocks(shop: Shop) -> None:
    shop.budget("db", {"app": "db"}, minAvailable=3)


@broken
def budgets_overlap(shop: Shop) -> None:
    shop.rollout(runs())
    shop.budget("db", {"app": "db"}, maxUnavailable=1)
    shop.budget("everything", {}, maxUnavailable=1)


@broken
def finalizer_stuck(shop: Shop) -> None:
    shop.pods[2]["metadata"] |= {"deletionTimestamp": LONG_AGO, "finalizers": ["ledger.example/keep"]}


@broken
def headless_service_missing(shop: Shop) -> None:
    shop.objects.remove(shop.service)


@broken
def on_delete_drift(shop: Shop) -> None:
    shop.update(type="OnDelete")


@broken
def partition_forgotten(shop: Shop) -> None:
    shop.update(type="RollingUpdate", rollingUpdate={"partition": 2})


@broken
def service_not_headless(shop: Shop) -> None:
    shop.service["spec"]["clusterIP"] = "10.96.0.7"
    shop.set["spec"]["template"]["spec"]["containers"][0]["args"] = []  # A Service with callers is not deleted.


@broken
def service_selector_mismatch(shop: Shop) -> None:
    shop.service["spec"]["selector"] = {"app": "etcd"}


@broken
def storage_class_missing(shop: Shop) -> None:
    shop.wait_for_a_volume(storageClassName="fats")


@broken
def storage_class_unset(shop: Shop) -> None:
    shop.wait_for_a_volume()


def answers(id: str) -> tuple[list[Finding], Any]:
    """Return the findings of the check, and the hypothesis of the cause."""
    BROKEN[id](shop := Shop())
    found = [finding for finding in detected(id, shop.evidence()) if not finding.is_undecided]
    return found, CAUSES[id].detect(Case(shop.evidence(), shop.set))


def test_each_id_of_both_has_one_function_and_a_broken_cluster() -> None:
    shared = {check.id for check in registry.load()} & CAUSES.keys()
    assert shared == BROKEN.keys() | OTHER_QUESTION.keys()


@pytest.mark.parametrize("id", BROKEN)
def test_both_name_the_same_object_and_propose_the_same_actions(id: str) -> None:
    (finding,), hypothesis = answers(id)
    # The audit names the template where the diagnosis names the PVC that was made of it.
    is_template = finding.field.startswith("spec.volumeClaimTemplates[data]")
    assert (
        f"PersistentVolumeClaim/data-{finding.subject.name}-0" if is_template else finding.subject.label
    ) in hypothesis.objects
    if id == "storage-class-missing":  # Only the diagnosis replaces PVCs, and the audit sends people there.
        assert hypothesis.advice.title.lower().startswith(finding.fix.title.lower())
        assert not finding.fix.actions and "quorate diagnose" in str(finding.fix.steps[-1])
    else:
        assert finding.fix.actions == hypothesis.advice.actions
        assert finding.fix.actions or id == "finalizer-stuck"


@pytest.mark.parametrize("id", BROKEN)
def test_neither_finds_it_without_the_shared_function(id: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(misconfigurations, id.replace("-", "_"), lambda *_, **__: None)
    found, hypothesis = answers(id)
    # Of a partition that holds no pod back the audit notes that it will.
    assert hypothesis is None and not [
        f for f in found if (id, f.severity) != ("partition-forgotten", "note") or not f.simulation
    ]


def test_a_service_is_never_created_again_with_addresses_that_were_not_seen() -> None:
    (patch,) = answers("service-not-headless")[1].advice.actions
    assert patch.body == {"spec": {"clusterIP": "None", "clusterIPs": None}}


def test_nobody_is_told_to_install_a_driver_while_there_is_a_class() -> None:
    (finding,), _ = answers("storage-class-unset")
    assert finding.fix.title == "mark a StorageClass as the default, or set storageClassName"
