"""An alert says that the members elect a new leader again and again. They may all be ready meanwhile."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.troubled import alert_about
from quorate.model.command import logs
from quorate.model.fix import Fix

ID = "leader-churn"
TITLE = "Its leader changes again and again"
NEEDS = ("pods",)
TELLS_WHY = False


def detect(case: Case) -> Hypothesis | None:
    sign = alert_about(case, ID)
    if sign is None or not case.template:
        return None
    advice = Fix(
        "Find out why the leader misses its heartbeats: its log names a slow disk or slow peers; else look at its CPU limit",
        (logs(case.resource, case.namespace, all_pods=True, since="30m", tail=None),),
    )
    assessment = Assessment().supports(0.85, sign.text, "metrics", sign.since)
    sentence = f"{case.label}: {sign.text}; writes stall at each election"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
