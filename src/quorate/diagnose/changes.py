"""When the configuration of a workload last changed: its template, or a ConfigMap that it uses."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.kube.clock import Instant
from quorate.model.events import instant
from quorate.model.managed_fields import managed_fields_of
from quorate.software.configuration import referenced_configs


def configured_at(case: Case) -> Instant | None:
    """Return the time of the last change that its pods have read; None if nothing tells.

    The API server writes no time of a change into a ConfigMap but in managedFields, which many dumps leave out. Then the start
    of a server that reads one counts, as it has read it then.
    """
    newest = [r.obj for r in case.revisions if r.hash == case.update_hash] or [case.obj]
    times = [instant(newest[0]["metadata"].get("creationTimestamp"))]
    for kind, name in referenced_configs(pod_spec(case.obj)):
        config = case.evidence.get("configmaps", case.namespace, name) if kind == "ConfigMap" else None
        writes = [w.at for w in managed_fields_of(config)] if config is not None else []
        times += writes
        if config is not None and not writes:
            times += [instant(p.pod["metadata"].get("creationTimestamp")) for p in case.in_stage("ready")]
    return max((t for t in times if t is not None), default=None)
