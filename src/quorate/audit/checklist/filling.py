"""Fill in a checklist: by an audit with the checks of its items, or by a diagnosis."""

from collections.abc import Callable
from dataclasses import replace

from quorate.audit.api import run_audit
from quorate.audit.checklist import pre_production, production
from quorate.audit.checklist.incident import incident_checklist
from quorate.audit.checklist.items import Checklist, checks_of, tick
from quorate.audit.configuration import Configuration
from quorate.audit.engine import ignore_progress
from quorate.audit.simulator import WorldSimulator
from quorate.diagnose.api import DiagnosisRequest, diagnose_cluster
from quorate.model.command import quorate
from quorate.model.evidence import Evidence
from quorate.sources.cluster.client import ClusterClient

RULES = {"pre-production": pre_production.ITEMS, "production": production.ITEMS}


def fill_in(
    name: str, given: Evidence, configuration: Configuration, *, on_progress: Callable[[str], None] = ignore_progress
) -> Checklist:
    """Return the checklist of this name. Raises WorkerError."""
    if name == "incident":
        return incident_checklist(given)
    result = run_audit(given, checks_of(RULES[name]), configuration, on_progress=on_progress)
    on_progress("ticking the items")
    return tick(name, RULES[name], given, result, WorldSimulator())


def input_of_incident(
    cluster: ClusterClient, namespace: str, on_progress: Callable[[str], None] = ignore_progress
) -> Evidence:
    """Read what a diagnosis of the namespace reads, with the logs that it asks for. Raises ClusterError, TargetError."""
    evidence = diagnose_cluster(cluster, DiagnosisRequest(namespace=namespace), on_progress).evidence
    again = quorate("diagnose", n=namespace, requests=True)
    remarks = tuple(remark.replace("add --requests", f"run {again}") for remark in evidence.remarks)
    return replace(evidence, remarks=remarks)
