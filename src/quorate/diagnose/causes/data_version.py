"""The data on a volume was written by another version of the software, which this one does not read."""

import re
from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import advice_of, assess, logged, state_of_pods, title_of
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.owners import WORKLOADS
from quorate.kube.pod import claim_names
from quorate.model.command import placeholder
from quorate.model.fix import patch_container
from quorate.software.log_phrases import GENERAL

ID = "data-version"
TITLE = "The data is of another version of the software"
NEEDS = ("pods", "persistentvolumeclaims", "controllerrevisions.apps")
EXPLAINS = (
    "crash-application",
    "data-corrupt",
    "not-ready",
    "slow-start",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "logged-error",
    "setting-wrong",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "old-data")
    if problem is None:
        return None
    software, image = problem.message.phrase.software, str(problem.spec.get("image") or "")
    version, expected = _readable(problem.named("version")), _readable(problem.named("expected"))
    claims = claim_names(problem.first.pod)
    of = f"{'' if software == GENERAL else f'{software} '}{version}".strip() or "another version"
    place = f"the data in claim {claims[0]}" if claims else "its data"
    now = (image.rpartition("/")[2] or "its image") + ("" if expected in image else f" ({expected})")
    sentence = f"{state_of_pods(problem)}: {place} is of {of}, and {now} does not read it"
    repository, colon, _ = image.partition("@")[0].rpartition(":")
    # A bare number of an unknown program is that of its format, which no image has as its tag.
    is_release = software != GENERAL or "." in version
    older = (
        f"{repository}:{version}"
        if version and is_release and colon and "/" not in image.rpartition(":")[2]
        else placeholder("image of that version")
    )
    command = patch_container(case.obj, problem.container, image=older)
    advice = advice_with_rollback(
        case,
        "Go back to an image of the version that wrote the data. Then update as the software requires it, with its upgrade program, "
        "version by version, or with a dump that the new version reads",
        *((command,) if case.kind in WORKLOADS else ()),
        risk="the data is whole: do not delete the claim, and copy the volume before an upgrade",
    )
    if problem.message.phrase.advice:
        sentence = f"{state_of_pods(problem)}: {problem.message.meaning}: {problem.message.text}"
        exact = advice_of(problem, "", risk=advice.risk)
        advice = replace(advice, title=exact.title, risk=exact.risk)
    objects = [*problem.labels, case.label, *(f"PersistentVolumeClaim/{c}" for c in claims[:1])]
    return assess(case, problem).finding(ID, title_of(problem, TITLE), sentence, objects=objects, advice=advice)


def _readable(version: str) -> str:
    """Return 8.4.3 for 80403, as MySQL writes its versions in errors."""
    if not re.fullmatch(r"\d{5,6}", version):
        return version
    return f"{int(version) // 10000}.{int(version) // 100 % 100}.{int(version) % 100}"
