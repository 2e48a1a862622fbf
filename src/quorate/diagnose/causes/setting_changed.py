"""The newest revision changed a setting, and since then the application complains about just that: a pool, a limit, a key."""

import json
import re
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.revisions import newest, undo_patch
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.log_advice import ADVICE
from quorate.diagnose.logged_problems import LoggedProblem, assess, logged, state_of_pods
from quorate.diagnose.target import workloads
from quorate.diagnose.template_changes import MAX_CHANGES, TemplateChange, latest_changes
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.fix import Fix, set_env
from quorate.model.logs.messages import PEER_KINDS

ID = "setting-changed"
TITLE = "A setting was changed, and the application suffers from it"
NEEDS = ("pods", "replicasets.apps", "controllerrevisions.apps")
EXPLAINS = ("logged-error", "requests-fail", "crash-application", "not-ready")

WORDS = lazy_regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
SHORTEST = 4
SAYS_NOTHING = lazy_regex(
    r"spring|config|server|service|name|host|port|path|user|data|database|datasource|default|enabled?|value|size|maximum|minimum|https?|type|mode|level|"
    r"file|client|error|time|number|count|request"
)
"""Words of settings that stand in any message."""
KINDS = tuple(k for k in ADVICE if k not in PEER_KINDS)
"""What others do is not the fault of a setting here."""


LIMITS = ("pool-empty", "too-large", "too-many-requests", "too-many-files", "too-slow", "no-slots")
"""Kinds that say that a limit was reached: one that was raised is not the reason."""


def detect(case: Case) -> Hypothesis | None:
    """Find the setting that a message is about among those that the newest revision changed."""
    problem = logged(case, *KINDS) if case.kind in ROLLED_OUT and len(case.revisions) > 1 else None
    revision = newest(case)
    if problem is None or revision is None or not all(case.updated(p) for p in problem.pods):
        return None
    since, first = instant(revision.obj["metadata"].get("creationTimestamp")), problem.message.first_at
    changes = latest_changes(case)
    change = (
        next((c for c in changes if _is_about(problem, c) and not is_raised_limit(problem.message.kind, c)), None)
        if len(changes) <= MAX_CHANGES
        else None
    )
    if change is None or since is None or (first is not None and first < since - MINUTE):
        return None
    name, old, new = change.what.split()[1], _given(change.old), _given(change.new)
    shown = not change.is_secret or bool(_reference(change.old) and _reference(change.new))
    what = f"changed variable {name} from {old} to {new}" if shown else f"changed variable {name}"
    assessment = assess(case, problem).supports(
        0.6, f"revision {revision.number} {what}", f"revisions of {case.label}", since
    )
    others = _others_with(case, name, change.old) if _reference(change.old) else []
    if others:
        assessment.supports(
            0.4, f"{', '.join(others[:3])} still {'has' if len(others) == 1 else 'have'} {old}", others[0]
        )
    ago = human_duration(case.now - since)
    sentence = f"{state_of_pods(problem)}: revision {revision.number} {what} {ago} ago, and its log says that {problem.message.meaning}: {problem.message.text}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, *problem.labels],
        since=since,
        advice=_advice(case, problem, change, old if shown else ""),
    )


def _is_about(problem: LoggedProblem, change: TemplateChange) -> bool:
    """Whether a changed variable and the message have a telling word in common, such as "pool" or "encryption"."""
    if not change.what.startswith("variable ") or not change.old or not change.new:
        return False
    words = {w.lower() for w in WORDS.findall(change.what.split()[1].replace("_", " "))}
    text = f"{problem.message.text} {problem.message.meaning}".lower()
    return any(len(w) >= SHORTEST and w in text and not SAYS_NOTHING.fullmatch(w) for w in words)


def is_raised_limit(kind: str, change: TemplateChange) -> bool:
    """Whether a message says that a limit was reached, and the change only raised a number."""
    old, new = (re.fullmatch(r"(\d+)([a-zA-Z]*)", value) for value in (change.old, change.new))
    return kind in LIMITS and old is not None and new is not None and old[2] == new[2] and int(new[1]) >= int(old[1])


def _reference(value: str) -> dict[str, Any]:
    """Return the reference to a Secret or ConfigMap in the text of a variable's value; empty for a plain value."""
    found = json.loads(value) if re.match(r'\{"(?:secret|configMap)KeyRef":', value) else {}
    return dict(found)


def _given(value: str) -> str:
    for field, ref in _reference(value).items():
        return f"{ref.get('key')} of {'Secret' if field == 'secretKeyRef' else 'ConfigMap'} {ref.get('name')}"
    return value


def _others_with(case: Case, name: str, value: str) -> list[str]:
    """Return the workloads beside this one that still take the variable from where it came before."""
    return [
        f"{w['kind']}/{w['metadata']['name']}"
        for w in workloads(case.evidence, case.namespace)
        if w is not case.obj
        for c in ((w["spec"].get("template") or {}).get("spec") or {}).get("containers") or ()
        if any(v["name"] == name and v.get("valueFrom") == _reference(value) for v in c.get("env") or ())
    ]


def _advice(case: Case, problem: LoggedProblem, change: TemplateChange, old: str) -> Fix:
    name, risk = change.what.split()[1], "its pods are replaced"
    if old and not _reference(change.old) and "@" not in old:
        command = set_env(case.obj, problem.container, {name: old})
        return Fix(f"Set {name} back to {old}", (command,), risk)
    summary = f"Take {name} from {old} again" if old else f"Give {name} the value that it had"
    return Fix(summary, (undo_patch(case, case.revisions[-2]),), risk)
