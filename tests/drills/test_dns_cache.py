"""The time for which a cluster's DNS keeps old addresses, by its Corefiles."""

from pathlib import Path

import pytest
import yaml

from quorate.drills.dns_cache import cache_time
from quorate.inputs.given import Input
from quorate.kube.clock import SECOND
from quorate.rehearse.api import RehearsalOptions, rehearse_input

KUBEADM = """.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
"""
"""The template of kubeadm 1.34.3, with the usual domain."""
CACHING = KUBEADM.replace("disable", "# disable")
ON_NODE = "cluster.local:53 {\n cache {\n success 9984 20\n denial 9984 5\n }\n forward . 10.96.0.10\n}\n"


@pytest.mark.parametrize(
    ("corefiles", "seconds"),
    [
        ([KUBEADM], 0),
        ([CACHING], 30),
        ([KUBEADM.replace("disable denial", "# ")], 30),
        ([KUBEADM.replace("kubernetes cluster.local", "kubernetes corp.example")], 30),
        ([CACHING.replace("ttl 30", "")], 5),
        ([CACHING.replace("cache 30", "cache 10")], 10),
        ([CACHING.replace("cache 30", "cache").replace("ttl 30", "ttl 60")], 60),
        ([CACHING.replace("cache 30", "cache 30 example.org")], 0),
        ([KUBEADM + "example.org {\n cache 300\n}"], 0),
        ([KUBEADM, ON_NODE], 20),
        ([ON_NODE], None),
        ([], None),
        ([CACHING.replace("# disable success cluster.local", "serve_stale")], None),
        ([CACHING.replace("ttl 30", "ttl {$TTL}")], None),
        ([CACHING + "}"], None),
        ([CACHING + "more {"], None),
    ],
)
def test_cache_time(corefiles: list[str], seconds: int | None) -> None:
    assert cache_time(corefiles) == (None if seconds is None else seconds * SECOND)


def test_a_rehearsal_of_a_dump_takes_the_cache_from_its_coredns(etcd, tmp_path: Path) -> None:
    meta = {"name": "coredns", "namespace": "kube-system"}
    coredns = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"Corefile": CACHING}}
    for obj in etcd.docs():
        obj["metadata"]["namespace"] = "shop"
    (dump := tmp_path / "dump.yaml").write_text(yaml.safe_dump_all([coredns, *etcd.docs()]))
    options = RehearsalOptions(drills=["pod-delete"], fixes=False)
    (outcome,) = rehearse_input(Input(dump=(dump,), namespace="shop"), options).outcomes
    assert outcome.conditions.dns_cache == 30 * SECOND
