"""A claim has not grown to its requested size: the driver cannot expand it, or the file system waits for a restart of the pod."""

import re

from quorate.checks.mistakes import EXPANDABLE
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import compare
from quorate.model.command import describe, get, grep
from quorate.model.components import find_component, words_of
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef, Patch

ID = "volume-resize-pending"
TITLE = "A claim has not grown to its requested size"
NEEDS = ("persistentvolumeclaims", "storageclasses.storage.k8s.io", "events")

_TOO_SOON = lazy_regex(r"ModificationRateExceeded|modification rate per volume|wait at least \d+ hours", re.I)


def detect(case: Case) -> Hypothesis | None:
    for claim in case.claims:
        status = claim.get("status") or {}
        capacity = (status.get("capacity") or {}).get("storage")
        name, assessment = claim["metadata"]["name"], Assessment()
        conditions = {c.get("type"): c for c in status.get("conditions") or ()}
        # kubectl describe does not print the requested size, but the condition.
        wanted = requested_storage(claim)
        if capacity is None or (compare(wanted, capacity) <= 0 and "Resizing" not in conditions):
            continue
        size = f"to {wanted}" if compare(wanted, capacity) > 0 else f"beyond {capacity}"
        failed = [t for t in case.events_of(claim) if t.reason in ("VolumeResizeFailed", "FileSystemResizeFailed")]
        since = next((instant(c.get("lastTransitionTime")) for c in conditions.values()), None)
        assessment.supports(
            0.5,
            f"claim {name} asks for {wanted} and has {capacity}"
            if size.startswith("to")
            else f"claim {name} is being resized",
            f"PersistentVolumeClaim/{name} status.capacity",
            since,
        )
        severity: Severity = "problem"
        class_name = storage_class_name(claim)
        storage_class = case.evidence.get("storageclasses.storage.k8s.io", "", class_name)
        driver = str((storage_class or {}).get("provisioner") or "")
        infeasible = str((status.get("allocatedResourceStatuses") or {}).get("storage") or "")
        shown, component = describe("pvc", name, n=case.namespace), None
        if failed or infeasible.endswith("Infeasible"):
            message = failed[-1].message if failed else infeasible
            assessment.supports(0.85, message, f"PersistentVolumeClaim/{name}", failed[-1].first if failed else None)
            problem = f"the driver fails: {message}"
            advice = Fix(
                "See what the message says, such as a limit of the storage. A size that the storage cannot give can be lowered again, to any "
                f"that is larger than {capacity}",
                (shown,),
            )
            if _TOO_SOON.search(message):
                advice = Fix(
                    "Wait: the cloud changes a volume only once in some hours, and the resizer tries again by itself. If the disk is full before "
                    "that, free space on it",
                    (shown,),
                )
        elif "FileSystemResizePending" in conditions:
            assessment.supports(
                0.6,
                "FileSystemResizePending: the volume has grown, its file system waits for the node",
                f"PersistentVolumeClaim/{name} status.conditions",
            )
            problem = "its file system grows when the node mounts it next"
            advice = Fix(
                "Restart its pod if this lasts: some drivers grow a file system only when they mount it", (shown,)
            )
            if case.pods_read and not case.pods_using(claim):
                problem += ", and no pod uses it"
                summary = "A pod has to mount it. If an operator creates that pod only after the resize, each waits for the other: mount the claim once in any pod"
                advice = Fix(summary, (shown,), "do not delete the claim: it has the data")
        elif storage_class is not None and not storage_class.get("allowVolumeExpansion"):
            assessment.supports(
                0.7, f"class {class_name} does not allow expansion", f"StorageClass/{class_name} allowVolumeExpansion"
            )
            problem = f"its class {class_name} does not allow expansion"
            advice = Fix(
                f"If driver {driver} can expand volumes, allow it in the class. Otherwise the data has to move to a larger volume",
                (Patch(ObjectRef("StorageClass", "", class_name), EXPANDABLE, "strategic"), shown),
            )
        else:
            if since is not None and case.now - since < 5 * MINUTE:
                severity = "notice"
            waiting = case.events_of(claim, "ExternalExpanding")
            component = find_component(case.evidence, words_of(driver)) if driver else None
            text = waiting[-1].message if waiting else "no event shows a failure"
            assessment.supports(
                0.4 if waiting else 0.2, text, f"event on PersistentVolumeClaim/{name}" if waiting else ""
            )
            problem = f"driver {driver or 'of its class'} has not done it yet"
            advice = Fix(
                f"See whether driver {driver or 'of its class'} runs with a resizer (csi-resizer), and what that logs",
                (shown, get("pods", A=True, o="wide") | grep("csi", i=True)),
            )
        return assessment.finding(
            ID,
            TITLE,
            f"claim {name} has not grown {size}: {problem}",
            objects=[f"PersistentVolumeClaim/{name}"],
            severity=severity,
            advice=advice,
            suspect=component.subject if component is not None and component.is_down else None,
        )
    return None
