"""The startup probe asks the wrong port, path or protocol, or gives a wrong password, so the container or sidecar is killed over and over."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import Crash, assess, largest_crash, log_command
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.probe_output import refused_login
from quorate.diagnose.probing import Probe, find_flaw, probe_of, repair_command, repair_summary
from quorate.diagnose.rollback import advice_with_rollback
from quorate.model.fix import Fix
from quorate.model.wording import verb

ID = "startup-probe-wrong"
TITLE = "The startup probe kills the container"
NEEDS = ("pods", "events")
EXPLAINS = (
    "crash-application",
    "crash-signal",
    "crash-out-of-memory",
    "init-stuck",
    "not-ready",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: c.killed_by == "startup")
    probe = probe_of(case, crash.first, "startup") if crash is not None else None
    if crash is None or probe is None:
        return None
    flaw = find_flaw(case, crash.first, probe)
    if flaw is None:
        return _not_let_in(case, crash, probe)
    pod = crash.first
    kind = "sidecar" if pod.init else "container"
    assessment = assess(case, crash, 0.5)
    assessment.supports(0.8, f"the probe {flaw.text}", f"{pod.label} startupProbe of {kind} {pod.container}")
    if probe.event is not None:
        assessment.supports(0.5, probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    sentence = f"{names(crash.pods)} {verb(crash.pods, 'does')} not start: the startup probe of {kind} {pod.container} {flaw.text}"
    advice = advice_with_rollback(
        case,
        repair_summary("startup", flaw) + (f" of {pod.container}" if flaw.advice is None else ""),
        *(repair_command(case, pod, "startup", flaw) or (log_command(case, pod),)),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in crash.pods], advice=advice)


def _not_let_in(case: Case, crash: Crash, probe: Probe) -> Hypothesis | None:
    meaning = refused_login(case, probe)
    if meaning is None:
        return None
    sentence = (
        f"{names(crash.pods)} {verb(crash.pods, 'is')} killed by the startup probe: {meaning.text}: {meaning.line}"
    )
    assessment = assess(case, crash, 0.5).supports(0.7, meaning.line, f"event on {crash.first.label}")
    advice = Fix(meaning.advice, (log_command(case, crash.first),), "its data is whole: do not delete the claim")
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in crash.pods], advice=advice)
