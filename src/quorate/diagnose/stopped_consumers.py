"""A broker is full because the workload that takes messages out of it is scaled to 0."""

from quorate.diagnose.called_server import runs
from quorate.diagnose.case import Case
from quorate.diagnose.logged_problems import logged
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.software.servers import images_where

CONSUMES = lazy_regex(r"consum|worker|queue|process|subscri|listen|dispatch|handler|relay")


def _brokers() -> tuple[str, ...]:
    return images_where(lambda entry: "messages" in entry.server.keeps)


def stopped_consumer(broker: Case) -> Obj | None:
    """Return the only workload beside a broker that takes messages by its name, and that is scaled to 0."""
    if not runs(broker.obj, _brokers()):
        return None
    found = [w for w in workloads(broker.evidence, broker.namespace) if not desired_pods(w) and _consumes(w)]
    return found[0] if len(found) == 1 else None


def full_broker(consumer: Case) -> Case | None:
    """Return the full broker whose messages this workload no longer takes."""
    if consumer.desired or not _consumes(consumer.obj):
        return None
    for workload in workloads(consumer.evidence, consumer.namespace):
        broker = Case(consumer.evidence, workload)
        if (
            runs(workload, _brokers())
            and logged(broker, "full") is not None
            and stopped_consumer(broker) is consumer.obj
        ):
            return broker
    return None


def _consumes(workload: Obj) -> bool:
    return workload["kind"] in ("Deployment", "StatefulSet") and bool(CONSUMES.search(workload["metadata"]["name"]))
