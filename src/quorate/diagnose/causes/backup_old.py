"""An alert says that no backup has succeeded for more than a day: of a claim of the workload, or of a schedule of this Velero."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.troubled import alert_about
from quorate.model.command import describe
from quorate.model.fix import Fix

ID = "backup-old"
TITLE = "No backup has succeeded for more than a day"
NEEDS = ("persistentvolumeclaims",)
TELLS_WHY = False


def detect(case: Case) -> Hypothesis | None:
    schedules = (s for s in case.evidence.signs if s.kind == ID and s.labels.get("schedule"))
    if case.kind == "Deployment" and "velero" in case.name:
        sign = next((s for s in schedules if s.labels.get("namespace", case.namespace) == case.namespace), None)
    else:
        sign = alert_about(case, ID)
    if sign is None or not case.template:
        return None
    if schedule := sign.labels.get("schedule"):
        what, command = (
            f"the schedule {schedule}",
            describe("backups.velero.io", n=case.namespace, l=f"velero.io/schedule-name={schedule}"),
        )
    else:
        what, command = (
            f"the claim {sign.labels.get('persistentvolumeclaim', '')}",
            describe("volumesnapshots", n=case.namespace),
        )
    advice = Fix(
        "Read why the newest backups have failed; if there are none, repair or resume their schedule", (command,)
    )
    assessment = Assessment().supports(0.85, sign.text, "metrics", sign.since)
    return assessment.finding(ID, TITLE, f"{case.label}: {sign.text} for {what}", objects=[case.label], advice=advice)
