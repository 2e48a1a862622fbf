"""The volume cannot be attached to the node."""

import re

from quorate.diagnose.attachments import failed_detachment
from quorate.diagnose.case import Case
from quorate.diagnose.component_errors import last_error
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.missing_daemons import missing_driver
from quorate.diagnose.mounts import MULTI_ATTACH, pods_waiting_for_volumes, start_driver, unregistered_driver
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get, grep, logs
from quorate.model.components import find_component, pod_down_on, words_of
from quorate.model.fix import Fix

ID = "volume-attach-failed"
TITLE = "The volume cannot be attached"
NEEDS = ("pods", "volumeattachments.storage.k8s.io", "events")
EXPLAINS = ("start-silent", "mount-failed", "progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

_FULL = lazy_regex(
    r"limit ?exceeded|attachment limit|maximum (?:number|limit) of (?:\w+ )?(?:disks|volumes)|maximum number of data disks|"
    r"exceeds? .{0,30}limit|max(?:imum)? volume|too many (?:disks|volumes)",
    re.I,
)
_NODE = lazy_regex(r"(?:to|on) (?:node|instance) [\"']?([a-z0-9][\w.-]*\w)", re.I)
_SLOW = lazy_regex(r"timed out waiting for external-attacher of (\S+)")
_GONE = lazy_regex(
    r"InvalidVolume\.NotFound|volume \S+ (?:was )?not found|disk \S+ (?:was )?not found|could not find volume", re.I
)


def detect(case: Case) -> Hypothesis | None:
    for waiting_pod in pods_waiting_for_volumes(case):
        if (kept := failed_detachment(case, waiting_pod.pod, ID)) is not None:
            return kept
        event = next((t for t in reversed(waiting_pod.attach) if not MULTI_ATTACH.search(t.message)), None)
        errors = _errors(case, waiting_pod.pod.node)
        if event is None:
            continue
        assessment = Assessment().supports(0.88, event.message, f"event on {waiting_pod.pod.label}", event.first)
        if errors:
            assessment.supports(0.5, errors[0], "VolumeAttachment status.attachError")
        named = _NODE.search(event.message)
        node = waiting_pod.pod.node or (named[1] if named is not None else "")
        driver = unregistered_driver(event.message)
        reason = event.message
        missing = missing_driver(case.evidence, node, driver) if driver and node else None
        meaning = None if driver or _FULL.search(reason) or _GONE.search(reason) else meaning_of(case.evidence, reason)
        if missing is not None:
            reason = f"driver {driver} does not run there: {missing.text}"
            assessment.supports(0.6, missing.text, missing.where)
        elif driver:
            reason = f"driver {driver} is not registered there: {reason}"
        elif _FULL.search(reason):
            reason = f"{node or 'it'} has as many volumes as it can attach: {reason}"
        elif meaning is not None:
            reason = f"{meaning.text}: {reason}"
        sentence = (
            f"{waiting_pod.pod.name} cannot start: its volume cannot be attached to {node or 'its node'}: {reason}"
        )
        by = pod_down_on(case.evidence, node, {"csi", *words_of(driver)}) if driver else None
        objects = [waiting_pod.pod.label, *([f"Node/{node}"] if node else [])]
        objects += [missing.label] if missing is not None else []
        advice = missing.advice if missing is not None else _advice(node, event.message, driver)
        if meaning is not None and meaning.advice:
            advice = Fix(meaning.advice, advice.steps)
        attacher = _SLOW.search(event.message)
        controller = find_component(case.evidence, words_of(attacher[1])) if attacher is not None else None
        if attacher is not None and controller is None and _is_not_installed(case, attacher[1]):
            sentence = f"{waiting_pod.pod.name} cannot start: its volume needs the CSI driver {attacher[1]}, which seems not to be installed: {event.message}"
            advice = Fix(f"Install {attacher[1]}: it then attaches the volume", (get("csidrivers"),))
        if controller is not None:
            by = controller.subject if controller.is_down else None
            error = last_error(case.evidence, controller.subject)
            if error is not None:
                at = error.component
                sentence += f". {at.label} in {at.namespace}, which attaches it, says: {error.text}"
                assessment.supports(0.5, error.text, error.where)
                objects = [at.label, *objects]
                command = logs(f"{at.kind.lower()}/{at.name}", at.namespace, all_containers=True)
                advice = Fix(f"{error.remedy}: it then attaches the volume", (command,))
        return assessment.finding(
            ID,
            meaning.title(TITLE) if meaning is not None else TITLE,
            sentence,
            objects=objects,
            advice=advice,
            suspect=by,
        )
    return None


def _is_not_installed(case: Case, driver: str) -> bool:
    """Whether other drivers have a CSIDriver object, and this one has none."""
    drivers = [d["metadata"]["name"] for d in case.evidence.list("csidrivers.storage.k8s.io")]
    return bool(drivers) and driver not in drivers


def _advice(node: str, message: str, driver: str) -> Fix:
    if driver:
        return start_driver(node, driver)
    if _FULL.search(message):
        return Fix(
            f"Let the pod run on another node, or add one. If this comes back, the driver counts on more room than {node or 'the node'} has: "
            "tell it how many attachments are taken by disks and network interfaces of the machine",
            (get("volumeattachments") | grep(node), get("csinode", node, o="yaml")),
        )
    if _GONE.search(message):
        return Fix(
            "Look for the disk where it should be, in the account and region of the cluster. If it was deleted there, restore it from a snapshot",
            (get("pv", o="wide"), get("volumeattachments")),
            "a new claim starts empty",
        )
    return Fix(
        f"Check the CSI driver for {node or 'the node'}: its controller attaches volumes, its node plugin mounts them",
        (get("volumeattachments", o="yaml"), get("pods", A=True, o="wide") | grep("csi", i=True)),
    )


def _errors(case: Case, node: str) -> list[str]:
    out = []
    for attachment in case.evidence.list("volumeattachments.storage.k8s.io"):
        error = (attachment.get("status") or {}).get("attachError") or {}
        if attachment["spec"].get("nodeName") == node and error.get("message"):
            out.append(str(error["message"]))
    return out
