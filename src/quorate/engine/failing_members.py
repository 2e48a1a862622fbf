"""Ask the gate about members that are not ready. They give no answer, but their logs may show writes that only they have."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from quorate.engine.group_view import READ
from quorate.engine.restarts import UNREPLICATED_WRITES
from quorate.engine.steps import RefusedError
from quorate.kube import Obj
from quorate.kube.objects import namespace_of
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence, LogKey
from quorate.model.storage.data_loss import may_restart
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import ClusterWriter


class _Logs:
    """A LogSource that reads each log when it is needed. One that cannot be read is empty."""

    def __init__(self, cluster: ClusterClient) -> None:
        self._cluster = cluster

    def get(self, key: LogKey, default: Sequence[str] = ()) -> Sequence[str]:
        self._cluster.begin()
        try:
            return self._cluster.log(*key)
        except (ClusterError, RequestError):
            return default


def check_failing_members(
    cluster: ClusterClient, writer: ClusterWriter, pods: Iterable[Obj], ignored: Collection[str]
) -> None:
    """Raise RefusedError if the restart of one of these pods could lose such writes. Raises RequestError.

    `ignored` are the ids of the problems that the user accepts.
    """
    if UNREPLICATED_WRITES in ignored:
        return
    for pod in pods:
        if is_ready(pod):
            continue
        lists = {resource: writer.list_if_allowed(resource, namespace_of(pod)) for resource in READ}
        evidence = replace(Evidence.of_lists(lists, writer.server_time), logs=_Logs(cluster))
        decision = may_restart(evidence, pod)
        if not decision:
            anyway = f"To restart it anyway, add --ignore-problem {UNREPLICATED_WRITES}"
            raise RefusedError(decision.reason, f"{decision.remediation}. {anyway}")
