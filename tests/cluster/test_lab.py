"""The lab itself: what the other tests take for granted."""

import subprocess

import pytest
import yaml
from tests.cluster.cluster import Cluster, CommandError, eventually

pytestmark = pytest.mark.lab


def start_pod(cluster: Cluster, namespace: str, image: str, **container: object) -> None:
    spec = {"containers": [{"name": "main", "image": image, **container}]}
    cluster.apply(
        namespace, yaml.safe_dump({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pod"}, "spec": spec})
    )
    cluster.kubectl("-n", namespace, "wait", "--for=condition=Ready", "pod/pod", "--timeout=4m")


def test_the_kubelet_honours_entrypoint_and_stop_signal(cluster: Cluster, namespace: str) -> None:
    start_pod(cluster, namespace, "lab.local/signals:1")
    with subprocess.Popen(["kubectl", "-n", namespace, "logs", "-f", "pod"], stdout=subprocess.PIPE, text=True) as log:
        first = log.stdout.readline()
        cluster.kubectl("-n", namespace, "delete", "pod", "pod")
        assert (first, log.stdout.read()) == ("from-entrypoint from-cmd from-env 1000 /tmp\n", "SIGUSR1\n")


def test_an_image_can_be_without_a_shell(cluster: Cluster, namespace: str) -> None:
    start_pod(cluster, namespace, "quay.io/coreos/etcd:v3.4.23", workingDir="/tmp")
    assert "3.4.23" in cluster.kubectl("-n", namespace, "exec", "pod", "--", "etcdctl", "version")
    with pytest.raises(CommandError, match="executable file not found"):
        cluster.kubectl("-n", namespace, "exec", "pod", "--", "sh", "-c", "true")


def test_an_image_without_a_definition_is_named(cluster: Cluster) -> None:
    with pytest.raises(CommandError, match="defines nowhere:1"):
        cluster.need_images("containers: [{image: 'nowhere:1'}]")


def test_names_resolve_through_the_coredns_pods_and_are_cached(cluster: Cluster, namespace: str) -> None:
    def resolve(server: str = "") -> str:
        lookup = f"nslookup -type=a db.{namespace}.svc.cluster.local {server} || true"
        return cluster.kubectl("-n", namespace, "exec", "pod", "--", "sh", "-c", lookup)

    def create_service() -> str:
        create = ("create", "service", "clusterip", "db", "--tcp=1", "-o", "jsonpath={.spec.clusterIP}")
        return f"Address: {cluster.kubectl('-n', namespace, *create)}\n"

    start_pod(cluster, namespace, "busybox:1.35")
    pods = ("-n", "kube-system", "get", "pods", "-l", "k8s-app=kube-dns", "-o", "jsonpath={.items[*].status.podIP}")
    cached, uncached = cluster.kubectl(*pods).split()

    old = create_service()
    eventually(lambda: old in resolve(cached))
    cluster.kubectl("-n", namespace, "delete", "service", "db")
    new = create_service()
    eventually(lambda: new in resolve(uncached))
    assert old in resolve(cached)

    eventually(lambda: new in resolve(cached))
    assert new in resolve()
