"""Alerts or metrics show that a workload has reached a limit: CPU, memory, its volume, or its connections."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.troubled import DEGRADED, signs_about, troubled_callers
from quorate.model.command import describe, kubectl, logs
from quorate.model.fix import Fix, set_resources
from quorate.model.measurements import Sign

ID = "limit-reached"
TITLE = "It has reached a limit"
NEEDS = ("services", "pods", "persistentvolumeclaims")
EXPLAINS = ("service-degraded", "not-ready", "crash-application", "logged-error")

RESOURCES = {"cpu-throttled": "cpu", "memory-nearly-full": "memory"}
"""Limits that many workloads touch without harm: they count if requests suffer at the same time."""


def detect(case: Case) -> Hypothesis | None:
    signs = signs_about(case)
    reached = [s for s in signs if s.kind not in DEGRADED]
    if not reached or not case.template:
        return None
    sign = min(reached, key=lambda s: s.kind in RESOURCES)
    assessment = Assessment().supports(0.6 if sign.kind in RESOURCES else 0.85, sign.text, "metrics", sign.since)
    degraded = [s for s in signs if s.kind in DEGRADED]
    callers = troubled_callers(case)
    if degraded:
        assessment.supports(0.6, degraded[0].text, "metrics", degraded[0].since)
    if callers:
        assessment.supports(0.5, f"others are slow or fail at the same time: {', '.join(callers[:3])}")
    harmless = sign.kind in RESOURCES and not degraded and not callers and not case.unhealthy_pods
    container, limit = _limit(case, sign)
    sentence = (
        f"{case.label}: {sign.text}{f'; the {RESOURCES[sign.kind]} limit of {container} is {limit}' if limit else ''}"
    )
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label],
        advice=_advice(case, sign),
        severity="notice" if harmless else "problem",
    )


def _advice(case: Case, sign: Sign) -> Fix:

    if sign.kind == "volume-nearly-full":
        claim = sign.labels.get("persistentvolumeclaim", "")
        return Fix(
            "Free space on its volume, or expand the claim",
            (describe("pvc", *filter(None, [claim]), n=case.namespace),),
        )
    if sign.kind not in RESOURCES:
        return Fix(
            "Find out which client holds the connections, and limit its pool; a higher maximum needs more memory",
            (logs(case.resource, case.namespace),),
        )
    resource, (container, limit) = RESOURCES[sign.kind], _limit(case, sign)
    number = re.fullmatch(r"(\d+(?:\.\d+)?)([A-Za-z]*)", limit)
    if number is None or case.kind == "Pod":
        return Fix(
            f"Raise its {resource} limit, or run more replicas",
            (kubectl("top", "pod", n=case.namespace, containers=True),),
        )
    doubled = f"{float(number[1]) * 2:g}{number[2]}"
    command = set_resources(case.obj, container, limits={resource: doubled})
    return Fix(
        f"Raise its {resource} limit, here to twice as much, or run more replicas",
        (command,),
        "the change restarts all pods, one after the other",
    )


def _limit(case: Case, sign: Sign) -> tuple[str, str]:
    """Return the container that a sign is about and its limit; "" if it has none, or the sign is about something else."""
    for container in (case.template.get("spec") or {}).get("containers") or () if sign.kind in RESOURCES else ():
        if sign.labels.get("container", container["name"]) == container["name"]:
            limits = (container.get("resources") or {}).get("limits") or {}
            return str(container["name"]), str(limits.get(RESOURCES[sign.kind]) or "")
    return "", ""
