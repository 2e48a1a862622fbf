"""The server that a logged problem is about, and the clients whose problems are about a server."""

from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.logs.problems import LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import all_callers_of, pod_at
from quorate.diagnose.network.complaints import calls_meant, host_of, protocol_of
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.selection import unique
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.objects import containers_in
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.messages import LogMessage
from quorate.software.servers import by_name, has_data, runs_one_of


def runs(workload: Obj, servers: tuple[str, ...]) -> bool:
    """Whether a workload runs one of these servers, by their images and ports."""
    return any(runs_one_of(c, servers) for c in containers_in(pod_spec(workload)))


def server_of(case: Case, message: LogMessage) -> Obj | None:
    """Return the workload that a message is about; None if several may be meant, or none."""
    found = possible_servers(case, message)
    return found[0] if len(found) == 1 else None


def possible_servers(case: Case, message: LogMessage) -> list[Obj]:
    """Return the workloads that a message can be about, by its address or else by the protocol of its driver."""
    host = host_of(message)
    if (pod := pod_at(case.evidence, host)) is not None:
        return [workload_of(case.evidence, pod)]
    if (service := case.service_of_host(host)) is not None:
        return case.servers_of(service)[:1]
    if calls := calls_meant(case.evidence, case.obj, message):
        return unique(w for c in calls if c.service is not None for w in case.servers_of(c.service)[:1])
    if host and host not in by_name():
        return []
    # Its address is in the image, or in a Secret that was not read.
    software = (host,) if host else protocol_of(case.evidence, case.obj, message)
    if not software or runs(case.obj, software):
        return []
    return [w for w in workloads(case.evidence, case.namespace) if w["kind"] != "Job" and runs(w, software)]


def troubled_clients(case: Case, *kinds: str) -> Iterator[tuple[Case, LoggedProblem]]:
    """Yield the workloads whose logs say such a thing about the server of this case."""
    clients = [w for s in case.services for w, _ in all_callers_of(case.evidence, s)]
    if case.services and any(map(has_data, containers_in(pod_spec(case.obj)))):
        clients += _with_problems(case.evidence, case.namespace)
    for client in (case.other(w) for w in unique(clients) if w is not case.obj):
        problem = logged(client, *kinds)
        if problem is not None and server_of(client, problem.message) is case.obj:
            yield client, problem


@remembered
def _with_problems(evidence: Evidence, namespace: str) -> list[Obj]:
    return [w for w in workloads(evidence, namespace) if logged_problems(Case(evidence, w))]


def passes_on(case: Case, message: LogMessage) -> Obj | None:
    """Return the workload that is called and says the same itself: its errors are passed on."""
    for server in case.called_servers():
        problems = logged_problems(case.other(server)) if server is not case.obj else []
        if any(p.kind == message.kind and p.phrase is message.phrase for p in problems):
            return server
    return None
