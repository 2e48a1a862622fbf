"""A setting switches off what users or other services ask for: the server says so in its log, and the setting can be named."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.diagnose.connections.correction import set_value
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, Patch, restart
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, may_say
from quorate.model.pod_state import PodState

ID = "switched-off"
TITLE = "A setting switches off what is asked of it"
NEEDS = ("pods", "configmaps")
EXPLAINS = ("requests-fail", "logged-error", "service-degraded")

_OFF = lazy_regex(
    r"(?P<what>(?:\S+ ){1,6}?)(?:is|are|was|were|has been|have been) (?:currently )?(?:disabled|switched off|turned off|deactivated|not enabled)\b",
    re.I,
)
_WORDS = lazy_regex(r"[A-Z]?[a-z]{4,}|[A-Z]{4,}")
_SAYS_NOTHING = frozenset(
    (
        "enable",
        "enabled",
        "disable",
        "disabled",
        "feature",
        "features",
        "flag",
        "flags",
        "toggle",
        "allow",
        "value",
        "service",
    )
)
_NO = ("false", "off", "no", "0", "disabled", "none")
_YES = ("true", "on", "yes", "1", "enabled")
_DISABLES = lazy_regex(r"disable|deny|block|skip", re.I)
TIMES = 3
"""Less often it is what programs say of themselves when they start."""
STILL = 12
LONG = 5
"""Shorter words stand in others by chance."""


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("ready")[:2]:
        for container in pod.pod["spec"].get("containers") or ():
            if not may_say(case.evidence, pod.pod, container["name"], ("abled", "ed off", "deactivated")):
                continue
            finding = _assess(case, pod, container["name"], log_of(case.evidence, pod.pod, container["name"]))
            if finding is not None:
                return finding
    return None


def _assess(case: Case, pod: PodState, container: str, lines: Sequence[LogLine]) -> Hypothesis | None:
    found = [(i, w, m["what"]) for i, w in enumerate(lines) if (m := _OFF.search(w.text))]
    times = Counter(_stems(what) for _, _, what in found)
    for i, line, what in reversed(found):
        setting = _setting(case, _stems(what)) if times[_stems(what)] >= TIMES and len(lines) - i <= 2 * STILL else None
        if setting is None:
            continue
        assessment = Assessment().supports(
            0.5,
            f"its log says {times[_stems(what)]} times: {line.text[:300]}",
            f"log of {pod.label} ({container})",
            line.at,
        )
        within = "" if setting.container or setting.key == setting.place else f"{setting.key} in "
        place = f"{within}{setting.place} of {setting.holder}"
        assessment.supports(0.5, f"{place} is {setting.value}", setting.holder)
        advice = _advice(case, setting, place)
        sentence = f"{pod.name} refuses what {place} switches off ({setting.value}): {line.text[:300]}"
        return assessment.finding(ID, TITLE, sentence, objects=[setting.holder, case.label, pod.label], advice=advice)
    return None


def _advice(case: Case, setting: Setting, place: str) -> Fix:
    """Advise to switch it on, if that is wanted. In a file only the value is replaced."""
    old = setting.value.lower()
    new = _YES[_NO.index(old)] if old in _NO else _NO[_YES.index(old)]
    summary = f"If that is wanted, set {place} to {new}; otherwise its clients should not ask for it"
    if setting.container or setting.key == setting.place:
        return replace(set_value(case, setting, new), title=summary)
    name = setting.holder.partition("/")[2]
    text = str(
        ((case.evidence.get("configmaps", case.namespace, name) or {}).get("data") or {}).get(setting.place) or ""
    )
    written = re.findall(
        rf"\b{re.escape(setting.key.rpartition('.')[2])}\b[\"']? ?[:=] ?{re.escape(setting.value)}\b", text
    )
    if len(written) != 1:
        return Fix(summary, (get("configmap", name, n=case.namespace, o="yaml"),))
    right = written[0][: -len(setting.value)] + new
    restarts = (restart(case.ref),) if case.kind in ROLLED_OUT else ()
    edit = Patch(case.ref_to("ConfigMap", name), (written[0], right), "text")
    return Fix(summary, (edit, *restarts), "its pods are replaced, one after the other")


def _stems(text: str) -> frozenset[str]:
    """Return the first letters of the words that name something: registration and registrations are one."""
    return frozenset(w.lower()[:6] for w in _WORDS.findall(text) if w.lower() not in _SAYS_NOTHING)


def _setting(case: Case, about: frozenset[str]) -> Setting | None:
    """Return the setting that is off and named as what the line is about; None if several are."""
    found = [
        s
        for s in settings_of(case.evidence, case.obj)
        if s.value.lower() in (_YES if _DISABLES.search(s.key) else _NO) and _is_about(s.key.rpartition(".")[2], about)
    ]
    return found[0] if len({(s.holder, s.key) for s in found}) == 1 else None


def _is_about(key: str, about: frozenset[str]) -> bool:
    """Whether a key has one of these words, also where no mark parts its words: ENABLEPOSTSEARCH."""
    return bool(_stems(key) & about) or any(len(stem) >= LONG and stem in key.lower() for stem in about)
