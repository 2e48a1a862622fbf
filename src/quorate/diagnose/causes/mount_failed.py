"""The node cannot mount the pod's volumes, for a reason other than a missing object or an attachment."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.missing_daemons import missing_driver
from quorate.diagnose.mounts import (
    DENIED,
    MISSING_OBJECT,
    TIMED_OUT,
    pods_waiting_for_volumes,
    start_driver,
    unregistered_driver,
)
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe, get, grep
from quorate.model.components import pod_down_on, words_of
from quorate.model.fix import Fix
from quorate.model.pod_state import PodState
from quorate.model.wording import plural

ID = "mount-failed"
TITLE = "The volume cannot be mounted"
NEEDS = ("pods", "events")
EXPLAINS = ("start-silent", "progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

_SERVER = lazy_regex(r"Mounting arguments:.*?\s(?://([\w.-]+)/|\[?([\w.:-]+?)\]?:/)\S*\s", re.S)
_SILENT = lazy_regex(
    r"mount\.(?:nfs4?|cifs).*(?:timed out|no route to host|refused|unreachable)|mount error\((?:110|111|112|113)\)|host is down",
    re.I,
)


def detect(case: Case) -> Hypothesis | None:
    for waiting_pod in pods_waiting_for_volumes(case):
        events = [t for t in reversed(waiting_pod.mount) if not MISSING_OBJECT.search(t.message)]
        telling = [t for t in events if not TIMED_OUT.search(t.message)]
        known = (t for t in telling if (m := meaning_of(case.evidence, t.message)) is not None and m.is_exact)
        event = next(known, next(iter(telling or events), None))
        if event is None or "is not bound" in event.message:
            continue
        assessment = Assessment().supports(0.82, event.message, f"event on {waiting_pod.pod.label}", event.first)
        if not telling and (twice := _claim_twice(case, waiting_pod.pod, assessment)) is not None:
            return twice
        if not telling:
            assessment.contradicts(0.25, "a timeout does not say why")
        if event.count > 1:
            assessment.supports(
                0.2, f"reported {plural(event.count, 'time')}", f"event on {waiting_pod.pod.label}", event.last
            )
        denied = bool(DENIED.search(event.message))
        silent = bool(_SILENT.search(event.message))
        server = _SERVER.search(event.message) if silent else None
        host = (server[1] or server[2]) if server is not None else "the file server"
        driver, node = unregistered_driver(event.message), waiting_pod.pod.node
        meaning = None if silent or driver else meaning_of(case.evidence, event.message)
        if meaning is not None and denied and not meaning.is_exact:
            meaning = None
        exact = meaning is not None and meaning.is_exact
        missing = missing_driver(case.evidence, node, driver) if driver and node else None
        if missing is not None:
            assessment.supports(0.6, missing.text, missing.where)
        reason = (
            f"its CSI driver {driver} does not run on {node or 'its node'}{f': {missing.text}' if missing is not None else ', or has not registered there'}"
            if driver
            else f"its node {'may not mount' if denied and not exact else 'cannot mount'} its volume: "
            + (f"{host} does not answer: " if silent else f"{meaning.text}: " if meaning is not None else "")
            + (meaning.line if meaning is not None else event.message)
        )
        advice = (
            missing.advice
            if missing is not None
            else start_driver(node, driver)
            if driver
            else Fix(
                meaning.advice
                if meaning is not None and meaning.is_exact and meaning.advice
                else "Check the permissions of the export or directory, and securityContext.fsGroup"
                if denied
                else f"Bring {host} back, or let the nodes reach it (NFS: port 2049, SMB: port 445): the kubelet then mounts the volume by itself"
                if silent
                else meaning.advice
                if meaning is not None and meaning.advice
                else "Fix what the message reports: the file system, the driver on the node, or the network to the storage",
                (
                    describe("pod", waiting_pod.pod.name, n=case.namespace),
                    get("pods", A=True, o="wide", field_selector=f"spec.nodeName={node}") | grep("csi", i=True),
                ),
                meaning.risk if meaning is not None and meaning.is_exact else "",
            )
        )
        by = pod_down_on(case.evidence, node, {"csi", *words_of(driver)}) if driver else None
        sentence = f"{waiting_pod.pod.name} cannot start: {reason}"
        objects = [*([missing.label] if missing is not None else []), waiting_pod.pod.label]
        return assessment.finding(
            ID,
            meaning.title(TITLE) if meaning is not None else TITLE,
            sentence,
            objects=objects,
            advice=advice,
            suspect=by,
        )
    return None


def _claim_twice(case: Case, pod: PodState, assessment: Assessment) -> Hypothesis | None:
    """Find two volumes with one claim: the kubelet mounts it once, and waits for the other name for ever."""
    claims = {
        v["name"]: v["persistentVolumeClaim"].get("claimName")
        for v in pod.pod["spec"].get("volumes") or ()
        if v.get("persistentVolumeClaim")
    }
    same = [name for name, claim in claims.items() if [*claims.values()].count(claim) > 1]
    if not same:
        return None
    claim = claims[same[0]]
    text = f"its volumes {' and '.join(n for n in same if claims[n] == claim)} name the same claim {claim}"
    assessment.supports(0.4, text, f"{pod.label} spec.volumes")
    advice = Fix(
        f"Let only {same[0]} name the claim, and use that volume in all its volumeMounts, each with its own subPath",
        (get(case.resource, n=case.namespace, o="yaml"),),
    )
    sentence = f"{pod.name} cannot start: {text}, and the kubelet mounts a claim only once for a pod"
    return assessment.finding(
        ID, "Two volumes name the same claim", sentence, objects=[pod.label, case.label], advice=advice
    )
