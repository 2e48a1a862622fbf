"""The claim waits for a provisioner that reports nothing: it does not run, or does not handle this class."""

from quorate.diagnose.case import Case
from quorate.diagnose.claims import (
    CLASSES,
    NO_PROVISIONER,
    PendingClaim,
    assess,
    concerned_objects,
    has_class_name,
    list_names,
    pending_claims,
    repeated_provisioning,
    waits_for_node,
)
from quorate.diagnose.component_errors import last_error
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.claims import default_class
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import get, grep, logs
from quorate.model.components import find_component, words_of
from quorate.model.fix import Fix
from quorate.model.wording import plural

ID = "provisioner-silent"
TITLE = "The storage provisioner does nothing"
NEEDS = ("persistentvolumeclaims", "storageclasses.storage.k8s.io", "events", "csidrivers.storage.k8s.io")
EXPLAINS = ("claim-pending", "start-silent", "progress-deadline", "bootstrap-deadlock")


_EXTERNAL = lazy_regex(r"external provisioner [\"']([^\"']+)[\"']")


def detect(case: Case) -> Hypothesis | None:
    claims = [p for p in pending_claims(case) if _silent(case, p)]
    if not claims:
        return None
    claim = claims[0]
    age = None if claim.since is None else case.now - claim.since
    assessment = assess(
        claim, 0.5, f"claim {claim.name} is Pending" + (f" for {human_duration(age)}" if age is not None else "")
    )
    waiting = claim.newest_event("ExternalProvisioning")
    provisioner = _provisioner(claim)
    started = claim.newest_event("Provisioning")
    if waiting is not None:
        assessment.supports(
            0.5,
            f"it waits for {provisioner} ({plural(waiting.count, 'time')})",
            f"event on {claim.label}",
            waiting.first,
        )
    elif provisioner:
        assessment.supports(
            0.3, f"its class names the provisioner {provisioner}", f"StorageClass/{claim.class_name} provisioner"
        )
    if started is not None:
        assessment.contradicts(
            0.15, f"{provisioner} has started: {started.message}", f"event on {claim.label}", started.last
        )
    elif claim.events:
        assessment.supports(
            0.4, f"{provisioner or 'the provisioner'} has reported nothing about it", f"events on {claim.label}"
        )
    elif case.evidence.was_read("events", case.namespace):
        # A provisioner that fails retries and emits an event each time.
        assessment.missing("no events about it are left, and only they would show a failure")
    else:
        assessment.contradicts(0.5, "the events were not read, and only they would show that the provisioner fails")
    drivers = case.evidence.list("csidrivers.storage.k8s.io")
    driver_names = {d["metadata"]["name"] for d in drivers}
    if (
        provisioner
        and "/" not in provisioner
        and case.evidence.was_read("csidrivers.storage.k8s.io")
        and provisioner not in driver_names
    ):
        assessment.supports(0.5, f"no CSI driver {provisioner} is registered", f"CSIDriver/{provisioner}")
    sentence = (
        f"claim {list_names(claims)} cannot be bound: {provisioner or 'the provisioner'} "
        f"{'has started but not finished' if started else 'does nothing: it is not installed, or does not run' if claim.events else 'has not created its volume'}"
    )
    advice = Fix(
        f"Check that {provisioner or 'the provisioner'} runs, and read its log",
        (
            get("storageclass", claim.class_name, o="jsonpath={.provisioner}"),
            get("csidrivers"),
            get("pods", A=True) | grep("csi|provisioner", i=True, E=True),
        ),
    )
    component, objects = find_component(case.evidence, words_of(provisioner)), concerned_objects(case, claims)
    error = (
        last_error(case.evidence, component.subject, (claim.name, claim.class_name)) if component is not None else None
    )
    if error is not None:
        at = error.component
        sentence += f": {at.label} in {at.namespace} says: {error.text}"
        assessment.supports(0.5, error.text, error.where)
        objects = [at.label, *objects]
        command = logs(f"{at.kind.lower()}/{at.name}", at.namespace, all_containers=True)
        advice = Fix(f"{error.remedy}: it then creates the volume", (command,))
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=objects,
        advice=advice,
        suspect=component.subject if component is not None and component.is_down else None,
    )


def _provisioner(claim: PendingClaim) -> str:
    annotation = (claim.obj["metadata"].get("annotations") or {}).get("volume.kubernetes.io/storage-provisioner")
    waiting = claim.newest_event("ExternalProvisioning")
    named = _EXTERNAL.search(waiting.message) if waiting is not None else None
    return str((claim.storage_class or {}).get("provisioner") or annotation or (named[1] if named is not None else ""))


def _silent(case: Case, claim: PendingClaim) -> bool:
    if claim.volume_name or waits_for_node(case, claim) or claim.obj["metadata"].get("deletionTimestamp"):
        return False
    failed = claim.newest_event("ProvisioningFailed")
    if failed is not None or repeated_provisioning(claim) is not None:
        return False
    classless = claim.storage_class is None and (
        has_class_name(claim.obj) or default_class(case.evidence.list(CLASSES)) is None
    )
    if classless and claim.newest_event("ExternalProvisioning") is None:
        return False
    if _provisioner(claim) == NO_PROVISIONER:
        return False
    started = claim.newest_event("Provisioning") is not None
    return claim.since is None or case.now - claim.since >= (3 * MINUTE if started else 45 * SECOND)
