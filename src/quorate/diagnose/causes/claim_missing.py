"""A pod needs a claim that does not exist."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.full_quotas import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import claim_names
from quorate.kube.suggestions import nearest
from quorate.model.command import describe, get, grep
from quorate.model.components import operator_down
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, Fix
from quorate.model.unseen import is_from_text

ID = "claim-missing"
TITLE = "A claim does not exist"
NEEDS = ("pods", "persistentvolumeclaims", "events")
EXPLAINS = (
    "claim-pending",
    "start-silent",
    "mount-failed",
    "progress-deadline",
    "unhealthy-surge",
    "controller-backlogged",
)

_NOT_FOUND = lazy_regex(r"persistentvolumeclaim \"([^\"]+)\" not found")
_ORDINAL = lazy_regex(r"-\d+$")
"""The end of names of a member's own claim."""


def detect(case: Case) -> Hypothesis | None:
    claims_read = case.evidence.was_read("persistentvolumeclaims", case.namespace)
    for pod in case.in_stage("unscheduled", "creating"):
        # Of a pod that only an event tells of, the message is all that names its claims.
        in_message = _NOT_FOUND.findall(pod.message) if is_from_text(pod.pod) else []
        mounted = claim_names(pod.pod) or in_message
        missing = [n for n in mounted if case.evidence.get("persistentvolumeclaims", case.namespace, n) is None]
        missing = [n for n in missing if claims_read or f'"{n}" not found' in pod.message]
        if not missing:
            continue
        name = missing[0]
        pods = [p for p in case.in_stage("unscheduled", "creating") if name in claim_names(p.pod)] or [pod]
        assessment = Assessment()
        if claims_read:
            assessment.supports(
                0.85, f"there is no claim {name} in {case.namespace}", f"{pod.label} spec.volumes", pod.since
            )
        else:
            assessment.missing("the claims were not read, so it may exist by now")
        if f'"{name}" not found' in pod.message:
            assessment.supports(
                0.7, f"the scheduler reports it too: {pod.message}", f"{pod.label} condition PodScheduled"
            )
        owner = owner_of_object(case.obj, case.evidence)
        # A claim that another pod uses, or that belongs to another member, is never a substitute.
        claims = [c["metadata"]["name"] for c in case.evidence.list("persistentvolumeclaims", case.namespace)]
        free = [c for c in claims if not case.evidence.objects.indexed("pods", "claim", f"{case.namespace}/{c}")]
        suggestions = [c for c in nearest(name, free, 1) if not _ORDINAL.search(c)] if owner is None else []
        templated = any(
            name == f"{t['metadata']['name']}-{pod.name}" for t in case.spec.get("volumeClaimTemplates") or ()
        )
        deletion = []
        if templated:
            instruction = (
                f"it was deleted. If the old volume was kept (Retain), bind that first. Else delete {pod.name}, which waits in vain: "
                "the StatefulSet creates it again, with a new, empty claim"
            )
            if claims_read and pod.stage == "unscheduled" and _has_no_volume(case, name):
                deletion = [Delete(case.ref_to("Pod", pod.name))]
        elif owner is not None and owner.label:
            instruction = (
                f"{owner.label} owns {pod.name}, and its operator has to make the claim: see its status and the log of the operator. A "
                "member with a new claim copies the data from its peers; if the volume was kept (Retain), it can be bound again first"
            )
        else:
            instruction = f"create it{f', or name {suggestions[0]}' if suggestions else ''}"
        sentence = f"{names(pods)} cannot start: claim {name} does not exist"
        advice = Fix(
            f"Claim {name}: {instruction}",
            (
                get("pvc", n=case.namespace),
                get("pv") | grep("Released"),
                *deletion,
                *((describe(owner.resource, n=case.namespace),) if owner is not None and owner.label else ()),
            ),
            "a new claim gets a new, empty volume. The claim of another member is no substitute: two would write to one volume",
        )
        objects = [*(p.label for p in pods), f"PersistentVolumeClaim/{name}"]
        full = full_count(case.evidence, case.namespace, "persistentvolumeclaims", "requests.storage")
        if full is not None and not suggestions:
            sentence += f", and {full.text}"
            assessment.supports(0.1, full.text, f"{full.label} status.used")
            advice, objects = full.before(advice), [full.label, *objects]
        return assessment.finding(
            ID, TITLE, sentence, objects=objects, advice=advice, suspect=operator_down(case.evidence, case.obj)
        )
    return None


def _has_no_volume(case: Case, claim: str) -> bool:
    """Whether it is known that no volume of a deleted claim is left."""
    owners = (v["spec"].get("claimRef") or {} for v in case.evidence.list("persistentvolumes"))
    is_left = any((ref.get("namespace"), ref.get("name")) == (case.namespace, claim) for ref in owners)
    return case.evidence.was_read("persistentvolumes") and not is_left
