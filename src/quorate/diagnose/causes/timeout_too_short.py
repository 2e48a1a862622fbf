"""A setting lets an application wait only a moment for its servers, and its log is full of timeouts."""

import re
from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.template_changes import latest_changes
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.lines import lasting_lines
from quorate.model.logs.messages import log_of

ID = "timeout-too-short"
TITLE = "It does not wait long enough for an answer"
NEEDS = ("pods", "configmaps")
EXPLAINS = ("logged-error", "requests-fail", "crash-application", "not-ready", "setting-changed")

SHORT = 20
"""Milliseconds. Few servers answer each request so soon."""
TIMED_OUT = lazy_regex(
    r"deadline ?_?exceeded|timed out|timeout (?:of \S+ )?exceeded|(?:read|socket)_? ?timeout(?:error|exception)", re.I
)
_DURATION = lazy_regex(r"(\d{1,6}(?:\.\d{1,6})?)(ms|s)?")
_OF_OTHER = frozenset({"poll", "idle", "flush", "batch", "shutdown", "linger", "lock"})
"""Timeouts that are short on purpose."""


def detect(case: Case) -> Hypothesis | None:
    for setting in _short_settings(case):
        for pod in case.in_stage("ready", "unready", "crashing")[:2]:
            for container in pod.pod["spec"].get("containers") or ():
                lines = lasting_lines(log_of(case.evidence, pod.pod, container["name"]), TIMED_OUT)
                if lines:
                    return _finding(case, setting, f"log of {pod.label}", lines[-1].text)
    return None


def _short_settings(case: Case) -> Iterator[Setting]:
    """Yield the timeouts whose unit is known. 0 mostly means that there is none."""
    for setting in settings_of(case.evidence, case.obj) if case.pods else ():
        found = _DURATION.fullmatch(setting.value)
        words = {*words_of(setting.key)} if found is not None else set()
        if found is None or not words & {"timeout", "deadline"} or words & _OF_OTHER:
            continue
        unit = found[2] or ("ms" if words & {"ms", "millis", "milliseconds"} else "s" if "." in found[1] else "")
        if unit and 0 < float(found[1]) * (1000 if unit == "s" else 1) <= SHORT:
            yield setting


def _finding(case: Case, setting: Setting, where: str, line: str) -> Hypothesis | None:
    text = f"{setting.place} of {setting.holder} is {setting.value}"
    assessment = Assessment().supports(0.65, text, setting.holder).supports(0.6, f"its log says: {line[:300]}", where)
    old = next((c.old for c in latest_changes(case) if c.what == f"variable {setting.key}"), "")
    advice = correct_setting(case, setting, setting.value, old if _DURATION.fullmatch(old) else "")
    sentence = f"{case.label} gives up before its servers can answer, as {text}: {line[:300]}"
    return assessment.finding(ID, TITLE, sentence, objects=[setting.holder, case.label], advice=advice)
