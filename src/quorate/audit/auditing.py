"""Make the input of an audit from manifests or a dump, and run an audit on all cores of the machine."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path

from quorate.audit.audit_input import AuditInput, input_of_manifests
from quorate.audit.complete_dump import listed_resources
from quorate.audit.engine import audit, ignore_progress
from quorate.audit.result import AuditResult
from quorate.audit.simulator import WorldSimulator
from quorate.audit.volume_stats_input import with_stats_of_dump
from quorate.checks import Check, load
from quorate.diagnose.dump_evidence import read_repaired
from quorate.kube.api_resources import by_resource
from quorate.model.evidence_time import NOW_HINT
from quorate.model.manifests import Manifest
from quorate.sources.dump.reader import DumpFiles
from quorate.sources.manifests.reader import Manifest as ManifestDocument
from quorate.system.parallel import ParallelMap


def input_of_documents(
    documents: Sequence[ManifestDocument], source: str, *, namespace: str = "", version: str = ""
) -> AuditInput:
    """Return the input for what `quorate.sources.manifests.reader.read_manifests` has read."""
    manifests = [Manifest(d.source, d.obj) for d in documents if not d.skipped]
    warnings = [warning for d in documents for warning in d.warnings]
    warnings += [
        f"{d.source}: the objects in this OpenShift Template are not read: audit the output of oc process"
        for d in documents
        if d.obj.get("kind") == "Template" and d.obj["apiVersion"] in ("v1", "template.openshift.io/v1")
    ]
    given = input_of_manifests(manifests, source, namespace=namespace, version=version, warnings=warnings)
    return replace(given, helm_output=frozenset(d.source for d in documents if d.template and d.chart is None))


def input_of_dump(paths: Sequence[Path], *, namespace: str = "", version: str = "") -> AuditInput:
    """`namespace` "": all. Raises DumpError."""
    files = DumpFiles(paths)
    evidence = read_repaired(files, as_lists=True)
    # The reader of dumps knows only the built-in resources as complete.
    evidence.read = (evidence.read or frozenset()) | {r for r in evidence.objects.resources() if by_resource(r) is None}
    for note in (m for m in files.members if Path(m.path).name == "listed.yaml"):
        evidence.read |= listed_resources(note.read().decode(errors="replace"))
    namespaces = (namespace,) if namespace else None
    warnings = tuple(remark.removesuffix(NOW_HINT) for remark in evidence.remarks)  # an option of diagnose only
    given = AuditInput("dump", evidence.source, evidence, namespaces, version=version, warnings=warnings)
    return with_stats_of_dump(given, files)


def run_audit(
    given: AuditInput,
    checks: Sequence[Check] | None = None,
    *,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = ignore_progress,
) -> AuditResult:
    """Run these checks, by default all. Raises WorkerError."""
    with ParallelMap(jobs) as mapper:
        return audit(given, load() if checks is None else checks, WorldSimulator, mapper, on_progress)
