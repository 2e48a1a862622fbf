"""The baseline: the findings that a team knows about, so that only new ones fail.

It has their keys and severities and no places, so it stays valid when manifests are edited or moved.
"""

import json
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Annotated

from msgspec import Meta

from quorate.audit.engine import AuditResult
from quorate.kube.config import document
from quorate.model.finding import Finding, Severity, is_at_least

Baseline = Mapping[str, Severity]
"""The key of a finding -> its severity."""
API_VERSION, KIND = "quorate.dev/v1", "AuditBaseline"
_Key = Annotated[str, Meta(pattern="^([^/]*/){4}", description="CHECK/KIND/NAMESPACE/NAME/FIELD")]


def parse_baseline(text: str, source: str) -> Baseline:
    """Raises ConfigError."""
    file = document(text, source)
    if not isinstance(file.value, dict) or file["kind"].value != KIND:
        raise file.error("not a baseline of quorate audit")
    file["apiVersion"].choice(API_VERSION)
    return file["findings"].read(dict[_Key, Severity])


def baseline_text(baseline: Baseline) -> str:
    """Return the file: JSON with a sorted line for each finding, so that a change of it can be reviewed."""
    data = {"apiVersion": API_VERSION, "kind": KIND, "findings": dict(sorted(baseline.items()))}
    return json.dumps(data, indent=2) + "\n"


def baseline_of(result: AuditResult, old: Baseline, namespaces: Collection[str] | None) -> Baseline:
    """Return the findings as a baseline. What this audit could not have found again stays from the old one.

    `namespaces`: those that were audited; None: all.
    """
    kept = {key: severity for key, severity in old.items() if not _was_looked_for(key, result, namespaces)}
    return kept | {f.key: f.severity for f in reversed(result.findings)}


def with_baseline(result: AuditResult, baseline: Baseline, namespaces: Collection[str] | None) -> AuditResult:
    """Take the known findings out of the result. One that has become worse is new."""

    def is_known(finding: Finding) -> bool:
        return finding.key in baseline and is_at_least(baseline[finding.key], finding.severity)

    new = tuple(f for f in result.findings if not is_known(f))
    found = {f.key for f in (*result.findings, *(i.what for i in result.ignored)) if not f.is_undecided}
    return replace(
        result,
        findings=new,
        baselined=tuple(filter(is_known, result.findings)),
        worsened={f.key: baseline[f.key] for f in new if f.key in baseline},
        gone=tuple(key for key in baseline if key not in found and _was_looked_for(key, result, namespaces)),
    )


def _was_looked_for(key: str, result: AuditResult, namespaces: Collection[str] | None) -> bool:
    check, kind, namespace, name, _ = key.split("/", 4)
    is_undecided = any(
        u.check == check
        and namespace in ("", u.subject.namespace)
        and (u.subject.kind, u.subject.name) in (("", ""), (kind, name))
        for u in result.undecided
    )
    return check in result.checks and not is_undecided and (namespaces is None or namespace in namespaces)
