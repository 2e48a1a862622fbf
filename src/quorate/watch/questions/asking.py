"""Questions about a failure, for a program that has to stay responsive: each is simulated in a child process."""

import pickle
from collections.abc import Callable, Sequence
from pathlib import Path

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.model.evidence import Evidence, ListRequest
from quorate.model.replication import depends_on_config_maps
from quorate.software.entry import added
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.reader import ClusterReader
from quorate.sources.dump import reader as dump
from quorate.system.processes import ChildError, ChildProcess
from quorate.watch.questions.question import Answer, Question, QuestionError

RESOURCES = (
    *("pods", "statefulsets.apps", "deployments.apps", "persistentvolumeclaims", "poddisruptionbudgets.policy"),
    *("services", "nodes", "persistentvolumes", "csidrivers.storage.k8s.io"),
)
"""What a copy is made of. Only pods and nodes are necessary. Leave out the key of a resource that could not be read."""
TIME_LIMIT = 60.0
"""In seconds."""


class WhatIf:
    """Answers questions, one at a time. Every thread may call it.

    read        returns the live objects by resource, which must not change afterwards, and the cluster's time
    namespace   the only one that `read` knows; "" for all
    """

    def __init__(
        self, read: Callable[[], tuple[dict[str, list[Obj]], Instant]], namespace: str = "", seconds: float = TIME_LIMIT
    ) -> None:
        self._read, self._namespace, self._seconds = read, namespace, seconds
        self._child = ChildProcess("quorate.watch.questions.child")

    def __call__(self, question: Question) -> Answer:
        """Raises QuestionError."""
        objects, now = self._read()
        # Other threads get their turn between two objects.
        encoded = {r: [orjson.dumps(obj) for obj in objects[r]] for r in (*RESOURCES, "configmaps") if r in objects}
        try:
            output = self._child.run(pickle.dumps((question, encoded, now, self._namespace, added())), self._seconds)
        except ChildError as error:
            raise QuestionError(f"the question could not be simulated: {error}. Try quorate watch what-if") from None
        result: Answer | QuestionError = pickle.loads(output)
        if isinstance(result, QuestionError):
            raise result
        return result

    def close(self) -> None:
        """End the question that is being simulated."""
        self._child.close()


# Reads what a question needs from a cluster or a dump.


def read_cluster(cluster: ClusterClient, namespace: str = "") -> Evidence:
    """Read all namespaces, as all pods compete for the nodes; if that is forbidden, this one or the context's.

    Raises ClusterError, also if pods or nodes cannot be read.
    """
    cluster.begin()
    reader = ClusterReader(cluster)
    if reader.read([ListRequest("pods")]).unread:
        reader = ClusterReader(cluster, namespace or cluster.namespace)
    evidence = reader.read(ListRequest(r, required=r in ("pods", "nodes")) for r in RESOURCES)
    for name in sorted(
        {s["metadata"]["namespace"] for s in evidence.list("statefulsets.apps") if depends_on_config_maps(s)}
    ):
        cluster.begin()
        evidence = reader.read([ListRequest("configmaps", namespace=name)])
    return evidence


def read_dump(paths: Sequence[Path]) -> Evidence:
    """Raises QuestionError if the dump has no nodes or no pods, and DumpError."""
    evidence = dump.read(paths)
    for resource in ("nodes", "pods"):
        if not evidence.list(resource):
            raise QuestionError(
                f"the dump has no {resource}: make one with kubectl get nodes,pv,pvc,pods,sts,deploy,pdb -A -o json"
            )
    return evidence
