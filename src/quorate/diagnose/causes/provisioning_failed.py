"""The provisioner tries to create the volume and fails."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.claims import (
    NO_PROVISIONER,
    assess,
    concerned_objects,
    list_names,
    pending_claims,
    repeated_provisioning,
)
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe, get
from quorate.model.fix import Fix
from quorate.model.wording import plural

ID = "provisioning-failed"
TITLE = "The volume cannot be created"
NEEDS = ("persistentvolumeclaims", "storageclasses.storage.k8s.io", "events")
EXPLAINS = ("claim-pending", "start-silent", "provisioner-silent", "progress-deadline", "bootstrap-deadlock")

_MODES = lazy_regex(
    r"MULTI_NODE|multi[ -]?(?:writer|node)|access ?modes?.{0,60}(?:not supported|unsupported|invalid)|only supports? .{0,60}access|"
    r"(?:not support|unsupported|invalid).{0,40}(?:access ?mode|ReadWriteMany|volume capabilit)",
    re.I,
)


def detect(case: Case) -> Hypothesis | None:
    found = []
    for claim in pending_claims(case):
        event = claim.newest_event(
            "ProvisioningFailed", "ProvisioningCleanupFailed", "ExternalExpanding"
        ) or repeated_provisioning(claim)
        if (
            event is None
            or ("storageclass" in event.message and "not found" in event.message)
            or NO_PROVISIONER in event.message
        ):
            continue
        succeeded = claim.newest_event("ProvisioningSucceeded")
        if succeeded is None or succeeded.last < event.last:
            found.append((claim, event))
    if not found:
        return None
    claim, event = found[0]
    assessment, where = assess(claim, 0.3, f"claim {claim.name} is Pending"), f"event on {claim.label}"
    if event.reason == "Provisioning":
        # Each try emits two events, and the rate limit for events then suppresses the second one, which has the error.
        assessment.supports(
            0.75,
            f"provisioning started {plural(event.count, 'time')} and never finished: every try fails",
            where,
            event.first,
        )
        assessment.missing("the error is not known: repeated events are suppressed, and events expire after an hour")
    else:
        assessment.supports(0.9, event.message, where, event.first)
    if event.count > 1:
        assessment.supports(0.3, f"reported {plural(event.count, 'time')}", f"event on {claim.label}", event.last)
    provisioner = (
        (claim.storage_class or {}).get("provisioner")
        or (claim.obj["metadata"].get("annotations") or {}).get("volume.kubernetes.io/storage-provisioner")
        or "the provisioner"
    )
    waiting = [f for f, _ in found]
    sentence = f"claim {list_names(waiting)} cannot be bound: {provisioner} fails to create its volume"
    meaning = meaning_of(case.evidence, event.message) if event.reason != "Provisioning" else None
    if event.reason != "Provisioning":
        sentence += f": {f'{meaning.text}: ' if meaning is not None else ''}{event.message}"
    advice = Fix(
        f"{meaning.advice}. The provisioner retries by itself"
        if meaning is not None and meaning.advice
        else f"Fix the error that {provisioner} reports (storage quota, parameters of the class, credentials): it retries by itself",
        (describe("pvc", claim.name, n=case.namespace), get("storageclass", claim.class_name, o="yaml")),
    )
    modes = [m for m in claim.obj["spec"].get("accessModes") or () if m != "ReadWriteOnce"]
    if modes and event.reason != "Provisioning" and _MODES.search(event.message):
        sentence = f"claim {list_names(waiting)} cannot be bound: it asks for {'/'.join(modes)}, which {provisioner} cannot do: {event.message}"
        advice = Fix(
            "Create the claim again, where it comes from (a manifest, a chart), with ReadWriteOnce if one node is enough for its pods, or "
            "with a class of shared files (NFS, CephFS, EFS, Azure Files, Filestore): its access modes cannot be changed",
            (describe("pvc", claim.name, n=case.namespace), get("storageclass")),
        )
    return assessment.finding(
        ID,
        meaning.title(TITLE) if meaning is not None else TITLE,
        sentence,
        objects=[*concerned_objects(case, waiting), f"StorageClass/{claim.class_name}"],
        advice=advice,
    )
