"""The Helm chart on a real Kubernetes control plane, see control_plane.py."""

from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import statefulset
from tests.charts.rendered import CHART, HELM, VARIANTS, helm
from tests.real.control_plane import TOKEN, control_plane, is_installed

from quorate.sources.cluster.connect import connect
from quorate.watch.watching import Watcher, WatchOptions

pytestmark = pytest.mark.skipif(not (is_installed() and HELM), reason="run tools/kubernetes.sh and tools/helm.sh")
NAMESPACE = "/api/v1/namespaces/quorate"
RESTRICTED = {f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "warn")}


def test_it_installs_and_upgrades_under_the_restricted_standard(tmp_path: Path) -> None:
    kubeconfig = tmp_path / "kubeconfig"

    def install(values: dict[str, Any]) -> str:
        words = ("upgrade", "--install", "quorate", CHART, "-n", "quorate", "--wait", "--timeout", "5m")
        done = helm(*words, "--kubeconfig", kubeconfig, values=values)
        assert done.returncode == 0 and "PodSecurity" not in done.stderr, done.stderr
        return done.stdout

    with control_plane(tmp_path) as server:
        assert server.send("POST", "/api/v1/namespaces", {"metadata": {"name": "quorate", "labels": RESTRICTED}})
        unrestricted = {"metadata": {"name": "root"}, "spec": {"containers": [{"name": "a", "image": "a"}]}}
        assert server.send("POST", f"{NAMESPACE}/pods", unrestricted) is None
        assert "kubectl port-forward -n quorate service/quorate 9747" in install({})
        token, (claim,) = (
            server.send("GET", f"{NAMESPACE}/secrets/quorate"),
            server.list(f"{NAMESPACE}/persistentvolumeclaims"),
        )

        server.send("POST", "/api/v1/namespaces", {"metadata": {"name": "shop"}})
        assert server.send("POST", "/apis/apps/v1/namespaces/shop/statefulsets", statefulset(replicas=1))
        issued = server.send("POST", f"{NAMESPACE}/serviceaccounts/quorate/token", {"spec": {}})["status"]["token"]
        (tmp_path / "account").write_text(kubeconfig.read_text().replace(TOKEN, issued))
        with closing(
            Watcher(connect(tmp_path / "account"), WatchOptions(data_dir=tmp_path / "watch"), print)
        ) as watcher:
            assert {workload.name for workload in watcher.first_step(30).changed} == {"db", "quorate"}
            assert not watcher.status().warnings

        # There is no CRD for the ServiceMonitor.
        everything = VARIANTS["everything"] | {"token": {}, "serviceMonitor": {}, "watchNamespace": "shop"}
        everything["exec"] = everything["exec"] | {"namespaces": ["shop"]}
        assert "https://quorate.example.com" in install(everything)
        (pod,) = server.list(f"{NAMESPACE}/pods")
        assert [container["name"] for container in pod["spec"]["containers"]] == ["watch", "oauth2-proxy"]
        assert server.send("GET", f"{NAMESPACE}/secrets/quorate")["data"] == token["data"]
        assert [c["metadata"]["uid"] for c in server.list(f"{NAMESPACE}/persistentvolumeclaims")] == [
            claim["metadata"]["uid"]
        ]
        assert helm("uninstall", "quorate", "-n", "quorate", "--kubeconfig", kubeconfig).returncode == 0
        roles = server.list("/apis/rbac.authorization.k8s.io/v1/clusterroles")
        assert not [role for role in roles if "quorate" in role["metadata"]["name"]]
