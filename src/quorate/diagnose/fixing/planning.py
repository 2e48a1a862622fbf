"""Plan the fix of a diagnosis: which workload, which remedy, and what must be read for it."""

from collections.abc import Iterable
from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.fixing.choose import Values, choose, choose_named, remedies_for, remedy_named
from quorate.diagnose.fixing.remedies import REMEDIES
from quorate.diagnose.fixing.steps import Plan, RemedyError
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.diagnose.target import identify
from quorate.diagnose.workload import ALONE, KINDS
from quorate.kube.owners import WORKLOADS
from quorate.model.evidence import Evidence, ListRequest
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

MIN_CONFIDENCE = 0.6
"""Below this confidence in the cause, the user has to name the remedy."""


def select(result: DiagnosisResult, request: DiagnosisRequest, remedy: str) -> tuple[Diagnosis, str]:
    """Return the diagnosis to act on, and the label of the remedy's target. Raises RemedyError."""
    # A healthy Service or budget stands for its workloads.
    with_pods = tuple(d for d in result.diagnoses if d.kind in (*WORKLOADS, *ALONE) or d.verdict == "problem")
    diagnoses = with_pods or result.diagnoses
    targets = [
        identify(result.evidence, replace(t, namespace=t.namespace or request.namespace)) for t, _ in request.targets
    ]
    if len(targets) == 1 and targets[0].kind == "Node" and remedy and diagnoses:
        return diagnoses[0], f"Node/{targets[0].name}"
    unhealthy = [d for d in diagnoses if d.verdict not in ("healthy", "progressing")]
    of_pods = [d for d in unhealthy if d.kind in (*WORKLOADS, *ALONE)]
    if len(targets) == 1 and len(of_pods) == 1 and targets[0].kind not in (*WORKLOADS, *ALONE):
        diagnoses = (of_pods[0],)  # What is wrong with a budget is a problem of its workload, too.
    if len(diagnoses) > 1 and len(unhealthy) == 1 and not remedy:
        return unhealthy[0], unhealthy[0].label
    if len(diagnoses) > 1:
        labels = ", ".join(d.label for d in (unhealthy or diagnoses)[:5])
        raise RemedyError(f"--fix handles one workload at a time: choose one ({labels})")
    if not diagnoses:
        raise RemedyError("there is no workload to fix")
    about = diagnoses[0].label
    if len(targets) == 1 and targets[0].kind in ("Pod", "PersistentVolumeClaim", "PodDisruptionBudget"):
        about = f"{targets[0].kind}/{targets[0].name}"
    return diagnoses[0], about


def plan_fix(
    evidence: Evidence, diagnosis: Diagnosis, writer: ClusterWriter, remedy: str, values: Values, target: str
) -> Plan:
    """Choose the remedy and its parameters. `remedy` "": the cause selects it. Raises RemedyError, RequestError."""
    subject = diagnosis.caused_by or diagnosis
    obj = evidence.get(KINDS.get(subject.kind, ""), subject.namespace, subject.name)
    if obj is None and subject.kind not in KINDS:
        raise RemedyError(f"there is no remedy for a {subject.kind}")
    if obj is None:
        raise RemedyError(f"{diagnosis.label} itself was not read")
    finding = diagnosis.first
    case = Case(evidence, obj)
    if remedy:
        read = _read_more(evidence, writer, remedy_named(remedy).needs, diagnosis.namespace)
        return choose_named(Case(read, obj), diagnosis.findings, remedy, values, target)
    if finding is None:
        raise RemedyError(f"{diagnosis.headline}: without a cause there is no remedy")
    if finding.confidence < MIN_CONFIDENCE:
        raise RemedyError(
            f"{finding.cause} is only {finding.likelihood} ({finding.confidence:.0%}): check it, then choose a remedy with --remedy"
        )
    needs = [w for act in remedies_for(case, finding) for w in REMEDIES[act.name].needs]
    return choose(Case(_read_more(evidence, writer, needs, diagnosis.namespace), obj), finding, values)


FOR_EVERY_FIX = tuple(
    ListRequest(resource)
    for resource in (
        "replicasets.apps",
        "daemonsets.apps",
        "controllerrevisions.apps",
        "persistentvolumeclaims",
        "resourcequotas",
    )
)
"""What a diagnosis may have spared, and remedies count on."""


def _read_more(
    evidence: Evidence, writer: ClusterWriter, list_requests: Iterable[ListRequest], namespace: str
) -> Evidence:
    """Return the evidence with what a remedy also needs. Resources that may not be read stay unknown. Raises RequestError."""
    if evidence.read is None:
        return evidence  # it is complete
    resources = set(evidence.read)
    for list_request in dict.fromkeys((*list_requests, *FOR_EVERY_FIX)):
        if evidence.was_read(list_request.resource, namespace) and list_request.scope != "everywhere":
            continue
        try:
            found = writer.list(list_request.resource, namespace if list_request.scope == "namespace" else "")
        except RequestError as error:
            if error.code not in (403, 404):
                raise
            resources.discard(list_request.resource)  # objects of one namespace say nothing about the others
            continue
        for obj in found:
            meta = obj["metadata"]
            obj.setdefault("spec", {})
            old = evidence.get(list_request.resource, meta.get("namespace", ""), meta["name"])
            evidence.objects.apply(list_request.resource, old, obj, 0)
        resources.add(list_request.resource)
    return replace(evidence, read=frozenset(resources), within={}, partly=frozenset())
