"""The first pod waits for its peers, and the StatefulSet creates them only when the first pod is ready."""

import re

from quorate.checks.mistakes import PARALLEL, PUBLISH
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.side_issues import OF_MEMBERS
from quorate.model.fix import Fix, Patch
from quorate.model.logs.messages import messages_of
from quorate.software.servers import runs_one_of

ID = "bootstrap-deadlock"
TITLE = "The first pod waits for peers that are created only after it is ready"
NEEDS = ("pods", "services", "controllerrevisions.apps")
EXPLAINS = ("not-ready", "name-unresolved")


def detect(case: Case) -> Hypothesis | None:
    if not case.ordered or case.desired < 2 or not case.pods:
        return None
    first = case.pods[0]
    later = [p for p in case.pods if p.ordinal > first.ordinal]
    if (
        first.ordinal != case.start
        or first.stage not in ("unready", "crashing")
        or later
        or len(case.missing) != case.desired - 1
    ):
        return None
    if first.stage == "unready" and not first.in_stage_for(case.now, case.startup_limit(first)):
        return None
    peers = _peers_named(case)
    messages = messages_of(case.evidence, first.pod, first.container)
    log_lines = [
        m.text
        for m in messages
        if (m.kind in OF_MEMBERS and any(n in m.text for n in case.missing))
        # After a stop of the whole group the first member knows the others from its data.
        or (m.kind == "no-leader" and not m.phrase.routine and runs_one_of(first.container_spec(), m.phrase.servers))
    ]
    if not peers and not log_lines:
        return None
    assessment = Assessment()
    assessment.supports(
        0.5,
        f"{first.name} is not ready, and OrderedReady creates no later pod before it is",
        f"{case.label} spec.podManagementPolicy",
        first.since,
    )
    if peers:
        assessment.supports(
            0.75, f"its configuration names its peers {', '.join(peers[:3])}", f"{case.label} spec.template"
        )
    if log_lines:
        assessment.supports(0.8, f"its log says: {log_lines[-1]}", f"log of {first.label}")
    service = case.evidence.get("services", case.namespace, str(case.spec.get("serviceName") or ""))
    if service is not None and not service["spec"].get("publishNotReadyAddresses"):
        assessment.supports(
            0.3,
            f"Service {service['metadata']['name']} publishes no DNS names for pods that are not ready",
            f"Service/{service['metadata']['name']} spec.publishNotReadyAddresses",
        )
    sentence = (
        f"{first.name} waits for {', '.join(case.missing[:2])}, which {case.label} creates only once "
        f"{first.name} is ready"
    )
    advice = Fix(
        "Start the pods together, and let them find each other before they are ready: set podManagementPolicy: Parallel "
        "(re-create the StatefulSet without deleting its pods) and publishNotReadyAddresses: true on the Service. "
        "Or configure the first pod so that it becomes ready alone",
        (
            Patch(case.ref_to("Service", str(case.spec.get("serviceName"))), PUBLISH, "strategic"),
            Patch(case.ref, PARALLEL, recreate="orphan"),
        ),
        "podManagementPolicy is immutable, so the StatefulSet is deleted and created again; its pods and claims stay",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[first.label, case.label], advice=advice)


def _peers_named(case: Case) -> list[str]:
    """Return the missing pods whose names occur in commands, arguments or variables of the template."""
    texts: list[str] = []
    for container in (case.template.get("spec") or {}).get("containers") or ():
        texts += [str(t) for t in (*(container.get("command") or ()), *(container.get("args") or ()))]
        texts += [str(v.get("value")) for v in container.get("env") or () if v.get("value")]
    whole = "\n".join(texts)
    return [n for n in case.missing if re.search(rf"\b{re.escape(n)}\b", whole)]
