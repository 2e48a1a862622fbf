"""The report as SARIF 2.1.0, which code scanning shows beside the lines of the manifests: a rule for each check."""

import hashlib
from collections.abc import Iterator, Sequence
from os.path import normpath
from pathlib import PurePath
from typing import Any

from quorate import __version__
from quorate.audit.report.check_texts import description, facts
from quorate.audit.report.fix_steps import fix_title
from quorate.audit.report.places import shown_place
from quorate.audit.report.report import Report, gaps, object_name, statement
from quorate.checks import check_named
from quorate.model.finding import Finding
from quorate.rehearse.report.markdown import escaped
from quorate.rehearse.report.sarif import SCHEMA, location

Obj = dict[str, Any]
FINGERPRINT = "quorateFindingKey/v1"
MAX_DESCRIPTION = 1024
"""Characters of a rule's description that GitHub takes."""


def sarif(report: Report, folder: PurePath, root: PurePath) -> Obj:
    """Return the log. Places are relative to `folder`; their addresses become relative to `root`, that of the repository."""
    result = report.result
    rules = [_rule(id, report) for id in result.checks]
    notifications = [
        {"level": "warning", "message": {"text": _plain(f"Could not tell: {gap.reason}: {gap.concerns}. {gap.advice}")}}
        for gap in gaps(report)
    ]
    notifications += [{"level": "note", "message": {"text": _plain(warning)}} for warning in result.warnings]
    run = {
        "tool": {"driver": {"name": "quorate", "semanticVersion": __version__, "rules": rules}},
        "automationDetails": {"id": "quorate/audit/"},
        "invocations": [
            {"executionSuccessful": result.exit_code(report.fail_on) != 2, "toolExecutionNotifications": notifications}
        ],
        "results": [
            _result(finding, suppressions, report, folder, root) for finding, suppressions in _findings(report)
        ],
        "columnKind": "unicodeCodePoints",
    }
    return {"$schema": SCHEMA, "version": "2.1.0", "runs": [run]}


def _findings(report: Report) -> Iterator[tuple[Finding, list[Obj]]]:
    """Yield each finding with its suppressions."""
    yield from ((finding, []) for finding in report.result.findings)
    for ignored in report.result.ignored:
        if not ignored.what.is_undecided:
            kind = "external" if isinstance(ignored.by, str) else "inSource"
            yield ignored.what, [{"kind": kind, "status": "accepted", "justification": ignored.reason}]
    for finding in report.result.baselined:
        yield finding, [{"kind": "external", "status": "accepted", "justification": "in the baseline"}]


def _rule(id: str, report: Report) -> Obj:
    check = check_named(id)
    text, more = description(check), facts(check)
    return {
        "id": id,
        "name": id.title().replace("-", ""),
        "shortDescription": {"text": check.title},
        "fullDescription": {"text": text[:MAX_DESCRIPTION]},
        "help": {
            "text": "\n".join((text, *(f"{heading}: {fact}" for heading, fact in more))),
            "markdown": "\n".join(
                (escaped(text), "", *(f"- **{heading}:** {escaped(fact)}" for heading, fact in more))
            ),
        },
        "defaultConfiguration": {"level": report.result.severities.get(id, check.severity)},
        "properties": {"tags": ["kubernetes", "reliability"]},
    }


def _result(finding: Finding, suppressions: Sequence[Obj], report: Report, folder: PurePath, root: PurePath) -> Obj:
    ref, caveat = finding.subject, f" Mind: {finding.fix.risk}" if finding.fix.risk else ""
    text = f"{object_name(ref)}: {statement(finding, report.result)}. Fix: {fix_title(finding)}.{caveat}"
    # GitHub refuses a result without a file. An object of a cluster or a pipe has its name in that place.
    name = "/".join(filter(None, (ref.namespace, ref.kind, ref.name)))
    file = shown_place(finding.place)
    place = {
        "physicalLocation": location(normpath(folder / file) if file else name, root),
        "logicalLocations": [{"name": ref.name, "fullyQualifiedName": name, "kind": "resource"}],
    }
    return {
        "ruleId": finding.check,
        "ruleIndex": report.result.checks.index(finding.check),
        "level": finding.severity,
        "message": {"text": _plain(text)},
        "locations": [place],
        # GitHub reads only primaryLocationLineHash.
        "partialFingerprints": {
            FINGERPRINT: finding.key,
            "primaryLocationLineHash": f"{hashlib.sha256(finding.key.encode()).hexdigest()[:16]}:1",
        },
        "suppressions": list(suppressions),
    }


def _plain(text: str) -> str:
    """In a message, SARIF reads [text](target) as a link."""
    return text.strip().replace("](", "] (")
