"""After `quorate resize`, Helm 4 goes on as before. It uses server-side apply, which fails on a field of another manager."""

import json
import re
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

import pytest
import yaml
from tests.cluster.cluster import WORKLOADS, Cluster, eventually

from quorate.change import copy_jobs
from quorate.kube.clock import SECOND
from quorate.model.upgrades.renames import TOGETHER

ROOT = Path(__file__).parents[2]
HELM, CHART = ROOT / ".tools" / "charts" / "bin" / "helm", WORKLOADS / "chart"


def output(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@dataclass
class Release:
    cluster: Cluster
    namespace: str
    values: dict[str, object] = field(default_factory=lambda: {"name": "store"})

    def kubectl(self, *words: str, stdin: str | None = None) -> str:
        return self.cluster.kubectl("-n", self.namespace, *words, stdin=stdin)

    def quorate(self, *words: str) -> str:
        printed = output(sys.executable, "-m", "quorate", *words, "-n", self.namespace)
        print(printed, flush=True)
        return printed

    def upgrade(self, **values: object) -> None:
        self.values |= values
        options = [f"--set={key}={value}" for key, value in self.values.items()]
        output(HELM, "upgrade", "--install", "store", CHART, "-n", self.namespace, *options)
        self.cluster.wait_for_rollout(self.namespace, f"statefulset/{self.values['name']}")

    def in_pods(self, script: str) -> list[str]:
        return [self.kubectl("exec", f"{self.values['name']}-{i}", "--", "sh", "-c", script).strip() for i in range(2)]

    def check_upgrades(self, **values: object) -> None:
        """Upgrade to the values that the StatefulSet now has, then change something else, then the pods."""
        query = ("get", "pods", "-l", f"app={self.values['name']}", "-o", "jsonpath={.items[*].metadata.uid}")
        pods = self.kubectl(*query)
        self.upgrade(**values)
        self.upgrade(minReadySeconds=1)
        assert self.kubectl(*query) == pods
        self.upgrade(message="changed")
        assert self.in_pods("echo $MESSAGE $(cat /data/owner)") == ["changed store-0", "changed store-1"]
        obj = json.loads(self.kubectl("get", f"statefulset/{self.values['name']}", "-o=json", "--show-managed-fields"))
        managers = [(m["manager"], m["operation"]) for m in obj["metadata"]["managedFields"] if "subresource" not in m]
        assert managers == [("helm", "Apply")]

    def released(self) -> dict[str, str]:
        """Return why each of its Released volumes is kept."""
        rows = json.loads(output(sys.executable, "-m", "quorate", "claims", "-n", self.namespace, "-o", "json"))
        return {row["volume"]: row["keptBecause"] for row in rows["releasedVolumes"]}


@pytest.fixture
def release(cluster: Cluster, namespace: str) -> Release:
    if not HELM.exists():
        pytest.skip("needs Helm: tools/helm.sh")
    assert output(HELM, "version", "--short").startswith("v4.")
    cluster.need_images(output(HELM, "template", CHART))
    return Release(cluster, namespace)


def install(release: Release) -> None:
    release.upgrade()
    release.in_pods("hostname >/data/owner")


def delete_kept_volumes(release: Release, *options: str) -> None:
    kept = release.released()
    assert len(kept) == 2 and all(kept.values())
    release.quorate("claims", "delete", *(f"pv/{name}" for name in kept), "--yes", *options)
    assert not release.released()


def as_role(release: Release, page: str, heading: str, folder: Path) -> tuple[str, str]:
    """Return the options for a ServiceAccount with only the permissions that a page lists. Its roles go with the namespace."""
    block = re.search(f"{heading}\n.*?```yaml\n(.*?)```", (ROOT / "docs" / page).read_text(), re.DOTALL)
    assert block is not None
    name, uid = (
        f"{release.namespace}-{Path(page).stem}",
        release.kubectl("get", "ns", release.namespace, "-o=jsonpath={.metadata.uid}"),
    )
    meta = {
        "name": name,
        "ownerReferences": [{"apiVersion": "v1", "kind": "Namespace", "name": release.namespace, "uid": uid}],
    }
    release.kubectl("create", "serviceaccount", name)
    subjects = [{"kind": "ServiceAccount", "name": name, "namespace": release.namespace}]
    for kind, rules in zip(("Role", "ClusterRole"), re.split("# ClusterRole.*", block[1]), strict=True):
        binding = {"kind": f"{kind}Binding", "subjects": subjects, "roleRef": {"kind": kind, "name": name}}
        for obj in ({"kind": kind, "rules": yaml.safe_load(rules)}, binding):
            manifest = {"apiVersion": "rbac.authorization.k8s.io/v1", "metadata": meta, **obj}
            release.kubectl("create", "-f", "-", stdin=json.dumps(manifest))
    config = json.loads(release.kubectl("config", "view", "--minify", "--flatten", "-o", "json"))
    config["users"][0]["user"] = {"token": release.kubectl("create", "token", name).strip()}
    (folder / name).write_text(json.dumps(config))
    return "--kubeconfig", str(folder / name)


@pytest.mark.lab
def test_after_a_template_has_followed_its_claims(release: Release) -> None:
    spec = {
        "storageClassName": "local",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "32Mi"}},
    }
    for i in range(2):
        claim = {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": f"data-store-{i}"},
            "spec": spec,
        }
        release.kubectl("create", "-f", "-", stdin=json.dumps(claim))
    install(release)
    printed = release.quorate("resize", "sts/store", "--storage-class", "data=local", "--storage", "data=32Mi", "--yes")
    assert "no pod restarted" in printed and "not in the plan" not in printed
    release.check_upgrades(storageClass="local", size="32Mi")


def install_and_rename(release: Release) -> None:
    install(release)
    time.sleep(TOGETHER / SECOND + 1)  # PVCs that were created together are not taken for a rename
    release.upgrade(name="shop-store")
    release.kubectl("wait", "--for=delete", "pods", "-l", "app=store")


def test_after_an_adoption(release: Release, tmp_path: Path) -> None:
    install_and_rename(release)
    assert release.in_pods("ls /data | grep -c owner; true") == ["0", "0"]
    assert "--adopt store" in release.quorate("claims")
    role = as_role(release, "guides/adopt-pvcs.md", "## Permissions", tmp_path)
    release.quorate("resize", "sts/shop-store", "--adopt", "store", "--yes", *role)
    assert "--adopt" not in release.quorate("claims")
    release.check_upgrades()
    delete_kept_volumes(release, *as_role(release, "concepts/permissions.md", "### RBAC for claims", tmp_path))


def test_an_adoption_that_is_killed_is_aborted(release: Release) -> None:
    install_and_rename(release)
    release.in_pods("hostname >/data/owner")
    query = ("get", "pvc", "-o", "custom-columns=:metadata.name,:spec.volumeName")
    claims = release.kubectl(*query)
    words = ("resize", "sts/shop-store", "--adopt", "store", "--yes", "-n", release.namespace)
    with subprocess.Popen([sys.executable, "-um", "quorate", *words], stdout=subprocess.PIPE, text=True) as process:
        assert any(re.search("done +create PVC", line) for line in process.stdout or ())
        process.kill()
    assert "shop-store-1" in release.kubectl("get", "pods", "--field-selector=status.phase!=Running", "-o=name")
    release.quorate("resize", "status", "sts/shop-store")
    release.quorate("resize", "abort", "sts/shop-store", "--yes")
    eventually(lambda: release.in_pods("cat /data/owner") == ["shop-store-0", "shop-store-1"])
    assert release.kubectl(*query) == claims and not release.released()
    assert "--adopt store" in release.quorate("claims")


@pytest.mark.lab
def test_after_a_move(release: Release) -> None:
    install(release)
    release.cluster.need_images(json.dumps({"containers": [{"image": copy_jobs.IMAGE}]}))
    release.quorate("resize", "sts/store", "--storage-class", "local", "--yes")
    release.check_upgrades(storageClass="local")
    delete_kept_volumes(release)
