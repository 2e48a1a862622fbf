"""Certificates of kubelets wait for approval: without them a node does not join, or the API server gets no logs from it."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import CERTIFICATE_REQUESTS
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.model.command import kubectl
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual

ID = "kubelet-certificate-pending"
TITLE = "Certificates of kubelets wait for approval"
NEEDS = ()

EFFECTS = {
    "kubernetes.io/kubelet-serving": "kubectl logs and exec fail there (tls: internal error), and metrics-server gets no values",
    "kubernetes.io/kube-apiserver-client-kubelet": "the node does not join the cluster, or loses it when its old certificate expires",
}
"""What lacks without a certificate of this signer. kube-controller-manager approves only the second kind, and only for known nodes."""
NODE = "system:node:"


def detect(case: Case) -> Hypothesis | None:
    """Tell it the same way at each request: a kubelet makes a new one every quarter of an hour."""
    signer = str(case.spec.get("signerName") or "")
    if case.kind != "CertificateSigningRequest" or case.obj not in (pending := _pending(case.evidence, signer)):
        return None
    names = sorted({str(r["spec"].get("username") or "").removeprefix(NODE) for r in pending})
    whose = f"{', '.join(names[:3])}{f' and {len(names) - 3} more' if len(names) > 3 else ''}"
    since = min(filter(None, (instant(r["metadata"].get("creationTimestamp")) for r in pending)), default=None)
    text = f"no controller has approved or denied {case.name}"
    assessment = Assessment().supports(0.9, text, f"{case.label} status.conditions", since)
    advice = Fix(
        f"Approve them, if these are machines of yours: {whose}. For new nodes an approver such as kubelet-csr-approver does it by itself",
        (Manual(kubectl("certificate", "approve", *sorted(r["metadata"]["name"] for r in pending))),),
        "with the certificate, a machine can pose as the node of that name",
    )
    sentence = f"the kubelet of {whose} waits for its certificate: {EFFECTS[signer]}"
    nodes = [f"Node/{n}" for n in names if ":" not in n]
    return assessment.finding(ID, TITLE, sentence, objects=[*nodes, case.label], since=since, advice=advice)


def _pending(evidence: Evidence, signer: str) -> list[Obj]:
    """Return the requests of kubelets to a signer that are neither approved nor denied, except those of the last minute."""
    return [
        request
        for request in evidence.list(CERTIFICATE_REQUESTS)
        if signer in EFFECTS and request["spec"].get("signerName") == signer
        if not (request.get("status") or {}).get("conditions")
        if evidence.now - (instant(request["metadata"].get("creationTimestamp")) or 0) > MINUTE
    ]
