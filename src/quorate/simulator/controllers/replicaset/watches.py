"""Watches of the ReplicaSet controller: ReplicaSets, their pods, and orphans that they may adopt."""

from collections.abc import Iterable
from functools import partial

from quorate.kube import Obj
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import concerned_keys, index_value, orphan_labels
from quorate.simulator.controllers.replicaset.kinds import WorkloadKind
from quorate.simulator.controllers.replicaset.snapshot import PODS
from quorate.simulator.runtime.controller import Index, Watch, own_key
from quorate.simulator.runtime.plan import Key

BY_LABEL = "by-selected-label"


def watches(workload: WorkloadKind) -> tuple[Watch, ...]:
    return Watch(workload.resource, own_key), Watch(PODS, partial(of_pod, workload))


def index(workload: WorkloadKind) -> Index:
    """Return the index that finds ReplicaSets by a label that they select."""
    return Index(workload.resource, BY_LABEL, partial(_index_values, workload))


def _index_values(workload: WorkloadKind, replica_set: Obj) -> Iterable[str]:
    return (index_value(replica_set["metadata"]["namespace"], workload.selector(replica_set)),)


def of_pod(workload: WorkloadKind, reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The ReplicaSets that own or owned the pod. For an orphan that is new or has new labels: those that select it."""
    return concerned_keys(reader, old, new, workload.resource, workload.kind, partial(_selecting, workload))


def _selecting(workload: WorkloadKind, reader: Reader, pod: Obj) -> Iterable[Key]:
    labels = pod["metadata"].get("labels")
    for value in orphan_labels(pod):
        for replica_set in reader.indexed(workload.resource, BY_LABEL, value):
            if workload.selector(replica_set).matches(labels):
                yield key_of(replica_set)
