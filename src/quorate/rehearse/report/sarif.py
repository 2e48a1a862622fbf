"""The report as SARIF 2.1.0, which code scanning shows beside the lines of the manifests: a rule for each drill."""

import hashlib
import re
import shlex
from collections.abc import Iterator, Sequence
from pathlib import PurePath
from typing import Any
from urllib.parse import quote

from quorate import __version__
from quorate.drills.drill import Drill
from quorate.drills.verdict import Outcome
from quorate.rehearse.engine import Report
from quorate.rehearse.report.advice import fixes_of

Obj = dict[str, Any]
SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"
LEVELS = {"fail": "error", "degraded": "warning"}


def sarif(report: Report, drills: Sequence[Drill], folder: PurePath) -> Obj:
    """Return the log. Files in `folder`, the root of the repository, get addresses relative to it."""
    names = [d.name for d in drills]
    results = [_result(o, names.index(o.drill), report, folder) for o in report.outcomes if o.verdict in LEVELS]
    driver = {"name": "quorate", "semanticVersion": __version__, "rules": [_rule(d) for d in drills]}
    return {
        "$schema": SCHEMA,
        "version": "2.1.0",
        "runs": [
            {
                "tool": {"driver": driver},
                "automationDetails": {"id": "quorate/rehearse/"},
                "results": results,
                "columnKind": "unicodeCodePoints",
            }
        ],
    }


def _rule(drill: Drill) -> Obj:
    planned = "It is planned work." if drill.planned else "It is an accident."
    return {
        "id": drill.name,
        "name": drill.name,
        "shortDescription": {"text": f"Drill {drill.name}"},
        "fullDescription": {"text": drill.about},
        "help": {"text": f"{drill.about} {planned} `quorate rehearse --drill {shlex.quote(drill.name)}` repeats it."},
        "defaultConfiguration": {"level": "error"},
    }


def _result(outcome: Outcome, rule: int, report: Report, folder: PurePath) -> Obj:
    case = f"{outcome.workload}/{outcome.drill}"
    return {
        "ruleId": outcome.drill,
        "ruleIndex": rule,
        "level": LEVELS[outcome.verdict],
        "message": {"text": " ".join(_sentences(outcome, report))},
        "locations": [{"physicalLocation": location(report.place_of(outcome.workload), folder)}],
        # The result stays the same if lines above the manifest change.
        "partialFingerprints": {"primaryLocationLineHash": f"{hashlib.sha256(case.encode()).hexdigest()[:16]}:1"},
    }


def _sentences(outcome: Outcome, report: Report) -> Iterator[str]:
    yield f"{outcome.workload}, {outcome.drill}: {outcome.why}."
    for evaluated in fixes_of(outcome, report):
        yield f"Fix: {evaluated.fix.title}."


def location(source: str, folder: PurePath) -> Obj:
    """Return the place of a manifest, e.g. "k8s/etcd.yaml:29"."""
    match = re.fullmatch(r"(.+):(\d+)", source)
    file, line = match.groups() if match else (source, "1")
    path = PurePath(file)
    if path.is_absolute() and path.is_relative_to(folder):
        path = path.relative_to(folder)
    address = path.as_uri() if path.is_absolute() else quote(path.as_posix(), errors="surrogateescape")
    return {"artifactLocation": {"uri": address}, "region": {"startLine": max(1, int(line))}}
