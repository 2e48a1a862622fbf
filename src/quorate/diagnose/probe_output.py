"""What the command of a probe has printed: a message of the software itself, not of the kubelet."""

from quorate.diagnose.case import Case
from quorate.diagnose.log_advice import Meaning, meaning_of
from quorate.diagnose.probing import TOO_SLOW, Probe


def meaning_of_output(case: Case, probe: Probe) -> Meaning | None:
    """Return what the output of a probe that runs a command means; None if that is not known, or it only took too long."""
    output = probe.message.partition("probe failed:")[2] if "exec" in probe.spec else ""
    return meaning_of(case.evidence, output) if output and not TOO_SLOW.search(output) else None


def refused_login(case: Case, probe: Probe) -> Meaning | None:
    meaning = meaning_of_output(case, probe)
    return meaning if meaning is not None and meaning.kind == "login-denied" else None
