"""A workload is given an IP address for a server of the cluster, and nothing has that address any more."""

from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import addresses_in
from quorate.diagnose.connections.calls import service_at, service_of_host
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.host_network import pod_at
from quorate.diagnose.connections.ports import ports_of
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, logged_problems, state_of_pods
from quorate.kube.owners import WORKLOADS
from quorate.model.fix import Fix, Patch

ID = "address-outdated"
TITLE = "It calls an IP address that its server does not have"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)


def detect(case: Case) -> Hypothesis | None:
    refused = [p for p in logged_problems(case) if p.message.kind == "refused"]
    return next((f for p in refused for f in (*_aliases(case, p), *_written(case, p)) if f is not None), None)


def _aliases(case: Case, problem: LoggedProblem) -> Iterator[Hypothesis | None]:
    """/etc/hosts is read before the DNS is asked."""
    for i, alias in enumerate(problem.first.pod["spec"].get("hostAliases") or ()):
        address = str(alias.get("ip"))
        for j, host in enumerate(alias.get("hostnames") or ()):
            service = service_of_host(case.evidence, host, case.namespace)
            is_meant = problem.named("host") in (host, address)
            if service is None or not is_meant or service_at(case.evidence, address) is service:
                continue
            text = f"hostAliases gives {host} the address {address}, which is not that of Service {service['metadata']['name']}"
            path = f"/spec/template/spec/hostAliases/{i}" + (f"/hostnames/{j}" if len(alias["hostnames"]) > 1 else "")
            command = Patch(case.ref, [{"op": "remove", "path": path}], "json")
            advice = Fix(
                f"Take {host} out of hostAliases: the cluster's DNS knows it",
                (command,) if case.kind in WORKLOADS else (),
                "its pods are replaced",
            )
            assessment = assess(case, problem).supports(0.7, text, f"{problem.first.label} spec.hostAliases")
            yield assessment.finding(
                ID, TITLE, f"{state_of_pods(problem)}: {text}", objects=[case.label, *problem.labels], advice=advice
            )


def _written(case: Case, problem: LoggedProblem) -> Iterator[Hypothesis | None]:
    """A pod gets another address with each start, and a Service when it is created again."""
    evidence, host, port = case.evidence, problem.named("host"), problem.named("port")
    written = next((a for a in addresses_in(settings_of(evidence, case.obj)) if a.host == host), None)
    if written is None or not host.replace(".", "").isdecimal() or service_at(evidence, host) or pod_at(evidence, host):
        return
    services = evidence.list("services", case.namespace)
    fitting = [s for s in services if s not in case.services and any(str(p.number) == port for p in ports_of(s))]
    used = [s["spec"].get("clusterIP") for s in services] + [
        (p.pod.get("status") or {}).get("podIP") for p in case.pods
    ]
    if len(fitting) != 1 or _network(host) not in {_network(str(a)) for a in used}:
        return
    name, setting = fitting[0]["metadata"]["name"], written.setting
    text = f"{setting.place} of {setting.holder} says {host}, which no Service or pod that was read has; Service {name} has port {port}"
    assessment = assess(case, problem).supports(0.5, text, setting.holder)
    assessment.missing("whether something in another namespace, or outside of the cluster, has this address")
    objects = [setting.holder, case.label, *problem.labels]
    yield assessment.finding(
        ID,
        TITLE,
        f"{state_of_pods(problem)}: {text}",
        objects=objects,
        advice=correct_setting(case, setting, host, name),
    )


def _network(address: str) -> tuple[str, ...]:
    """Return the first 16 bits of an address: the ranges of Services and of pods are seldom smaller."""
    return tuple(address.split(".")[:2])
