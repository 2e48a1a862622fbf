"""A group runs fewer members than it knows: it was scaled down, but its configuration or its data still counts the others."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.command import get
from quorate.model.fix import Fix, scale
from quorate.model.logs.messages import messages_of
from quorate.model.replication import members_needed, quorum_word
from quorate.model.unseen import AT_LEAST

ID = "scaled-below-members"
TITLE = "Fewer members run than the group has"
NEEDS = ("pods", "configmaps", "events")
EXPLAINS = (
    "not-ready",
    "slow-start",
    "crash-application",
    "name-unresolved",
    "liveness-probe-wrong",
    "readiness-probe-wrong",
    "progress-deadline",
    "bootstrap-deadlock",
    "logged-error",
    "server-unavailable",
    "called-service-missing",
    "startup-probe-wrong",
)

ORDINALS = r"(?<![\w.-]){name}-(?:(\d+)|\{{(\d+)\.\.\.(\d+)\}})(?![\w-])"
"""db-2, or db-{0...3} as MinIO writes a row of them."""
MISSED = ("no-leader", "unresolved", "refused", "full", "not-a-member")


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "StatefulSet" or not case.desired:
        return None
    if case.status.get(AT_LEAST) and not case.evidence.was_read("pods", case.namespace):
        return None  # The others may only have been left out.
    name = re.compile(ORDINALS.format(name=re.escape(case.name)))
    known, place = _named(case, name)
    end = case.start + case.desired
    complaints = [
        (pod, m)
        for pod in case.pods[:3]
        for m in messages_of(case.evidence, pod.pod, pod.container or _main(pod.pod))
        if m.kind in MISSED
    ]
    missed = next(((p, m) for p, m in complaints if max(_ordinals(name, m.named("host")), default=0) >= end), None)
    beyond = {o for o in known if o >= end}
    if missed is not None:
        beyond |= _ordinals(name, missed[1].named("host"))
    # A group that has its majority, or that nobody misses anything in, may be meant so.
    if not beyond or not (case.unhealthy_pods or missed is not None or complaints):
        return None
    members = max(beyond) + 1 - case.start
    assessment = Assessment()
    if known & beyond:
        assessment.supports(
            0.7, f"{place} names {len(known)} members, and replicas is {case.desired}", f"{case.label} spec.replicas"
        )
    if missed is not None or complaints:
        pod, message = missed or complaints[0]
        assessment.supports(0.65, f"{pod.name} says: {message.text[:250]}", f"log of {pod.label}", message.since)
    for event in case.events_of(case.obj, "SuccessfulDelete")[-1:]:
        assessment.supports(0.4, f"{event.reason}: {event.message}", f"event on {case.label}", event.last)
    needed = members_needed(case.application.workloads[0], members) if case.application else 0
    lacks = f", and a {quorum_word(needed, members)} of {needed} is needed" if case.desired < needed else ""
    sentence = f"{case.label} was scaled to {case.desired}, but its group has {members} members{lacks}"
    templates = [t["metadata"]["name"] for t in case.spec.get("volumeClaimTemplates") or ()]
    claims = [f"{t}-{case.name}-{o}" for t in templates for o in sorted(beyond)]
    were_read = case.evidence.was_read("persistentvolumeclaims", case.namespace)
    gone = [c for c in claims if were_read and case.evidence.get("persistentvolumeclaims", case.namespace, c) is None]
    smaller = (
        "To make the group smaller, remove members from it first, one after the other, with the tool of the software, and correct its "
        "configuration"
    )
    if gone:
        # Empty members can be a majority: they would agree on having no data.
        advice = Fix(
            f"Do not scale it back: the claims of the missing members are gone ({', '.join(gone[:3])}), so they would start empty, and "
            "could found a group without the data. Save the data of the members that are left first. Then restore the group from "
            "these, or from a backup, as its software describes",
            (get("pvc", n=case.namespace),),
            "delete no claim of a member",
        )
    else:
        data = "" if not claims else ", which still have their data" if were_read else ", if their claims still exist"
        advice = Fix(
            f"Scale it back to {members}, so that the missing members return{data}. {smaller}",
            (scale(case.ref, members),) if were_read or not claims else (get("pvc", n=case.namespace),),
            "delete no claim of a member",
        )
    return assessment.finding(
        ID, TITLE, sentence, objects=[case.label, *(p.label for p in case.unhealthy_pods)], advice=advice
    )


def _main(pod: dict[str, object]) -> str:
    spec = pod["spec"]
    assert isinstance(spec, dict)
    return str(spec["containers"][0]["name"])


def _named(case: Case, name: re.Pattern[str]) -> tuple[set[int], str]:
    """Return the ordinals in the setting that names the most members of the set, and where it is."""
    found = [(_ordinals(name, s.value), f"{s.place} of {s.holder}") for s in settings_of(case.evidence, case.obj)]
    # A row from the first member on: "db-15" alone is a version.
    rows = [f for f in found if len(f[0]) > 1 and f[0] == set(range(case.start, case.start + len(f[0])))]
    return max(rows, key=lambda f: len(f[0]), default=(set(), ""))


def _ordinals(name: re.Pattern[str], text: str) -> set[int]:
    out: set[int] = set()
    for one, first, last in name.findall(text):
        out |= {int(one)} if one else set(range(int(first), min(int(last), int(first) + 64) + 1))
    return out
