"""SARIF 2.1.0, which code scanning shows beside the lines of the manifests."""

import hashlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from os.path import normpath
from pathlib import PurePath
from urllib.parse import quote

from quorate.kube import Obj
from quorate.model.finding import Finding, Severity
from quorate.model.fix import ObjectRef
from quorate.model.manifests import split_place
from quorate.model.redaction import redact
from quorate.report.markdown import escape
from quorate.version import __version__

SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"
MAX_DESCRIPTION = 1024
"""Characters of a rule's description that GitHub takes."""


@dataclass(frozen=True, slots=True)
class Rule:
    """A check or a drill. `facts`: what else there is to know about it, by heading."""

    id: str
    title: str
    description: str
    facts: Mapping[str, str]
    level: Severity = "error"


@dataclass(frozen=True, slots=True)
class Result:
    """A finding with its whole message.

    place         "k8s/db.yaml:12" or a file; "" for an object of a cluster or a pipe
    key           what identifies it from run to run, also if lines above the manifest change
    accepted      why it does not count; "" if it does
    is_annotated  whether that is written in the manifest
    """

    finding: Finding
    text: str
    place: str
    key: str
    accepted: str = ""
    is_annotated: bool = False
    environments: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Notification:
    """What the tool says about its own run. `place`: as of a Result."""

    level: Severity
    text: str
    place: str = ""


@dataclass(frozen=True, slots=True)
class Run:
    """One run of "quorate COMMAND". Places are relative to `folder`; their addresses become relative to the repository's `root`."""

    command: str
    rules: Sequence[Rule]
    results: Sequence[Result]
    folder: PurePath
    root: PurePath
    notifications: Sequence[Notification] = ()
    is_successful: bool = True
    properties: Obj = field(default_factory=dict)


def general(kind: str, exit_code: int, findings: Sequence[Finding], warnings: Sequence[str], text: str) -> Run:
    """Return a result for each finding. Without findings the text report is one: a result if it fails, else a note."""
    if exit_code and not findings:
        title = f"Exit code {exit_code}"
        findings = [Finding(check="failed", subject=ObjectRef("", "", kind), title=title, message=text or title)]
    named = [replace(finding, check=finding.check or "unknown") for finding in findings]
    rules = {f.check: Rule(f.check, f.title or f.check, f.title or f.check, {}, f.severity) for f in named}
    results = [
        Result(
            f, f.message + (f"\nFix: {f.fix.title}" if f.fix.title else ""), f.place, f.key, environments=f.environments
        )
        for f in named
    ]
    notifications = [Notification("warning", warning) for warning in warnings]
    notifications += [Notification("note", text)] if text and not findings else []
    return Run(kind, list(rules.values()), results, PurePath(), PurePath(), notifications, exit_code < 2)


def log(run: Run) -> Obj:
    """Return the log as plain data, for `data.json_text`."""
    notifications = [
        {"level": n.level, "message": _message(n.text)}
        | ({"locations": [{"physicalLocation": _location(n.place, run)}]} if n.place else {})
        for n in run.notifications
    ]
    keys = Counter(result.key for result in run.results)
    described = {
        "tool": {"driver": {"name": "quorate", "semanticVersion": __version__, "rules": list(map(_rule, run.rules))}},
        "automationDetails": {"id": f"quorate/{run.command}/"},
        "invocations": [{"executionSuccessful": run.is_successful, "toolExecutionNotifications": notifications}],
        "results": [_result(result, run, keys[result.key] > 1) for result in run.results],
        "properties": run.properties,
        "columnKind": "unicodeCodePoints",
    }
    return {"$schema": SCHEMA, "version": "2.1.0", "runs": [described]}


def _rule(rule: Rule) -> Obj:
    facts = rule.facts.items()
    return {
        "id": rule.id,
        "name": rule.id.title().replace("-", ""),
        "shortDescription": {"text": rule.title},
        "fullDescription": {"text": rule.description[:MAX_DESCRIPTION]},
        "help": {
            "text": "\n".join((rule.description, *(f"{heading}: {fact}" for heading, fact in facts))),
            "markdown": "\n".join((escape(rule.description), "", *(f"- **{h}:** {escape(fact)}" for h, fact in facts))),
        },
        "defaultConfiguration": {"level": rule.level},
        "properties": {"tags": ["kubernetes", "reliability"]},
    }


def _result(result: Result, run: Run, shares_key: bool) -> Obj:
    finding, subject = result.finding, result.finding.subject
    key = "@".join((result.key, *result.environments[:1])) if shares_key else result.key
    # GitHub refuses a result without a file. An object of a cluster or a pipe has its name in that place.
    name = "/".join(filter(None, (subject.namespace, subject.kind, subject.name)))
    location = {
        "physicalLocation": _location(result.place, run) if result.place else _address(redact(name), run.root),
        "logicalLocations": [{"name": subject.name, "fullyQualifiedName": name, "kind": "resource"}],
    }
    kind = "inSource" if result.is_annotated else "external"
    digest = hashlib.sha256(key.encode(errors="replace")).hexdigest()[:16]
    return {
        "ruleId": finding.check,
        "ruleIndex": [rule.id for rule in run.rules].index(finding.check),
        "level": finding.severity,
        "message": _message(result.text),
        "locations": [location],
        # GitHub reads only primaryLocationLineHash.
        "partialFingerprints": {"quorateFindingKey/v1": key, "primaryLocationLineHash": f"{digest}:1"},
        "properties": {"environments": list(result.environments)},
        "suppressions": [{"kind": kind, "status": "accepted", "justification": result.accepted}]
        * bool(result.accepted),
    }


def _location(place: str, run: Run) -> Obj:
    return _address(normpath(run.folder / redact(place)), run.root)  # in an address a secret would not be recognised


def _address(place: str, root: PurePath) -> Obj:
    file, line = split_place(place)
    path = PurePath(file)
    if path.is_absolute() and path.is_relative_to(root):
        path = path.relative_to(root)
    address = path.as_uri() if path.is_absolute() else quote(path.as_posix(), errors="surrogateescape")
    return {"artifactLocation": {"uri": address}, "region": {"startLine": max(1, line)}}


def _message(text: str) -> Obj:
    """In a message, SARIF reads [text](target) as a link."""
    return {"text": text.strip().replace("](", "] (")}
