"""The quotas of the namespace, and which are used up."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.kube.quantity import compare

ID = "quota"


def observe(case: Case) -> Observation:
    read = (f"resourcequotas in {case.namespace}",)
    if not case.evidence.was_read("resourcequotas", case.namespace):
        return Observation(read, ("the quotas were not read",), known=False, message="the quotas were not read")
    lines = []
    for quota in case.evidence.list("resourcequotas", case.namespace):
        status = quota.get("status") or {}
        used = status.get("used") or {}
        for name, hard in (status.get("hard") or {}).items():
            is_full = compare(used.get(name, "0"), hard) >= 0
            lines.append(
                f"{quota['metadata']['name']}: {name} {used.get(name, '0')} of {hard}{': used up' if is_full else ''}"
            )
    refused = [r for r in case.creation_failures if "quota" in r.message]
    signals = [
        Signal(r.first, f"refused by quota: {r.message.strip()[:120]}", r.last) for r in refused if r.first is not None
    ]
    return Observation(read, tuple(lines[:8]) or ("there is none",), tuple(signals))
