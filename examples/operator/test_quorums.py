"""Test the operator in a simulated cluster: pytest examples/operator."""

import subprocess
import sys
from pathlib import Path

import pytest

DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: quorums.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: quorums, singular: quorum, kind: Quorum}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [members, image]
            properties:
              members: {type: integer, minimum: 1, maximum: 9}
              image: {type: string}
"""
QUORUM = """
apiVersion: example.com/v1
kind: Quorum
metadata: {name: store}
spec: {members: 3, image: "store:1"}
"""


@pytest.fixture
def operator(cluster):
    cluster.apply(DEFINITION)
    command = [
        sys.executable,
        "-m",
        "kopf",
        "run",
        "--all-namespaces",
        "--standalone",
        Path(__file__).with_name("quorums.py"),
    ]
    running = subprocess.Popen(command, env=cluster.env)
    yield running
    running.terminate()
    running.wait()


def test_a_quorum_survives_a_node(cluster, operator):
    cluster.apply(QUORUM)
    cluster.wait_for("statefulset/store", timeout=60)
    cluster.wait_for("statefulset/store", "rollout")
    cluster.wait_for("poddisruptionbudget/store", lambda budget: budget["status"].get("disruptionsAllowed") == 1)

    node = cluster.get("pod/store-1")["spec"]["nodeName"]
    with cluster.faults.inject("node-down", node=node):
        cluster.advance("10m")  # long enough for its pods to be evicted
        budget = cluster.get("poddisruptionbudget/store")["status"]
        assert (budget["currentHealthy"], budget["disruptionsAllowed"]) == (2, 0)
    cluster.wait_for("pod/store-1", "condition=Ready", within="1h")
