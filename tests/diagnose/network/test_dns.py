"""The DNS server to which the cluster's DNS forwards, and which does not answer, by the log of CoreDNS."""

from typing import Any

import pytest

from quorate.diagnose.network.dns import silent_upstream
from quorate.model.evidence import Evidence, collect

LINE = "[ERROR] plugin/errors: 2 api.partner.example. A: read udp 10.244.1.3:41735->192.168.10.2:53: {}"


def objects(forward: str) -> list[dict[str, Any]]:
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "coredns-7c9d8-x", "namespace": "kube-system"},
        "spec": {"containers": [{"name": "coredns"}]},
    }
    corefile = f".:53 {{\n  kubernetes cluster.local\n  forward . {forward}\n}}\n"
    config = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "coredns", "namespace": "kube-system"},
        "data": {"Corefile": corefile},
    }
    return [pod, config]


@pytest.mark.parametrize(
    ("forward", "errors", "holder"),
    [
        ("192.168.10.2", ["i/o timeout"] * 3, "ConfigMap/coredns"),
        ("/etc/resolv.conf", ["read: connection refused"] * 3, "Pod/coredns-7c9d8-x"),
        ("192.168.10.2", ["i/o timeout"], None),
        ("192.168.10.2", [], None),
    ],
)
def test_silent_upstream(forward: str, errors: list[str], holder: str | None) -> None:
    logs = {("kube-system", "coredns-7c9d8-x", "coredns", False): [LINE.format(e) for e in errors]}
    found = silent_upstream(Evidence(collect(objects(forward)), 0, logs=logs))
    assert (found.holder.label if found is not None else None) == holder
    assert found is None or "192.168.10.2" in found.text
