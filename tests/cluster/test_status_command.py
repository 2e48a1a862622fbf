"""`quorate status` from end to end: as an administrator, as a user without pods/exec, and with a frozen member."""

import json
import os
import shlex
import subprocess
import sys

import pytest
import yaml
from tests.cluster.cluster import eventually
from tests.cluster.systems import running

FILLED = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: db
        image: busybox:1.35
        command: [sh, -c, dd if=/dev/zero of=/data/file bs=1M count=19; exec sleep 3600]
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: limited, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Mi}}}
"""


def status(*words):
    command = [sys.executable, "-m", "quorate", "status", "-o", "json", *words]
    report = json.loads(subprocess.run(command, capture_output=True, check=False).stdout)
    print(report)
    return report, report["workloads"][0]


@pytest.mark.lab
def test_status(cluster, tmp_path):
    with running(cluster, "patroni") as pg:
        own = ("-n", pg.namespace)
        eventually(lambda: status(*own)[0]["exitCode"] == 0)
        report, found = status(*own, "-v")
        (leader,) = found["leaders"]
        assert (found["verdict"], found["writable"], found["sources"]) == ("healthy", True, ["members"])
        assert all(m["node"] and m["zone"] and m["version"] and m["volumes"][0]["size"] for m in found["members"])
        query = next(one["command"] for one in report["queries"] if one["command"].startswith("kubectl exec"))
        assert '"standby"' in subprocess.run(query, shell=True, capture_output=True, text=True, check=True).stdout

        pg.kubectl("create", "rolebinding", "ann", "--clusterrole=view", "--user=ann")
        config = yaml.safe_load(cluster.kubectl("config", "view", "--raw", "--minify"))
        config["users"][0]["user"]["as"] = "ann"
        (file := tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
        as_ann = (*own, f"--kubeconfig={file}")
        report, found = status(*as_ann)
        assert (report["exitCode"], found["leaders"], found["sources"]) == (2, [leader], ["labels"])
        for command in report["unknown"][0]["commands"]:
            cluster.kubectl(*[word for word in shlex.split(command)[1:] if "kubeconfig" not in word])
        eventually(lambda: status(*as_ann)[0]["exitCode"] == 0, 30)

        replica = next(m["name"] for m in found["members"] if m["name"] != leader)
        with pg.frozen(replica):
            report, found = status(*own, "--timeout=10s")
        assert (report["exitCode"], found["verdict"], found["leaders"]) == (1, "degraded", [leader])
        assert (found["problems"][0]["id"], found["problems"][0]["pods"]) == ("member-unresponsive", [replica])


@pytest.mark.lab
@pytest.mark.skipif(os.environ.get("QUORATE_LAB_VOLUME_STATS") != "true", reason="needs QUORATE_LAB_VOLUME_STATS=true")
def test_the_use_of_a_volume_is_read_from_the_kubelet(cluster, namespace):
    cluster.apply(namespace, FILLED)
    cluster.wait_for_rollout(namespace)
    found = eventually(lambda: (own := status("-n", namespace)[1])["members"][0]["volumes"][0]["used"] and own, 240)
    assert 0.9 < found["members"][0]["volumes"][0]["used"] < 1
    assert [problem["id"] for problem in found["problems"]] == ["volume-full"]
