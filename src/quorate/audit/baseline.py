"""The baseline: the findings that a team has accepted, so that only new ones fail.

It has their keys and severities and no places, so it stays valid when manifests are edited or moved.
"""

import json
from collections.abc import Collection, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Annotated

from msgspec import Meta

from quorate.audit.configuration import read_text
from quorate.audit.engine import AuditResult
from quorate.errors import ConfigError, UsageError
from quorate.kube.config import document
from quorate.model.command import Command
from quorate.model.finding import Finding, Severity, is_at_least
from quorate.model.fix import ObjectRef
from quorate.model.not_judged import merge_environments, split_environments
from quorate.system.repository import refuse_links_out

Baseline = Mapping[str, Severity]
"""The key of a finding -> its severity. In a repository the key ends in "@ENVIRONMENT"; without that it holds for all."""
API_VERSION, KIND = "quorate.dev/v1", "AuditBaseline"
_Key = Annotated[str, Meta(pattern="^([^/]*/){4}", description="CHECK/KIND/NAMESPACE/NAME/FIELD")]


def parse_baseline(text: str, source: str) -> Baseline:
    """Raises ConfigError."""
    file = document(text, source)
    if not isinstance(file.value, dict) or file["kind"].value != KIND:
        raise file.error("not a baseline file of quorate audit")
    file["apiVersion"].choice(API_VERSION)
    return file["findings"].read(dict[_Key, Severity])


def read_baseline(file: Path | None, to_write: Path | None = None) -> Baseline:
    """Return the baseline to compare with, or else the one to be replaced; empty if there is none. Raises UsageError."""
    refuse_links_out(file, to_write)
    if file is not None and not file.exists():
        raise UsageError(f"{file}: no such baseline; create it with {Command(('--write-baseline', str(file)))}")
    file = file or (to_write if to_write is not None and to_write.is_file() and to_write.stat().st_size else None)
    try:
        return {} if file is None else parse_baseline(read_text(file), str(file))
    except ConfigError as error:
        raise UsageError(str(error) + ("; it is not overwritten" if to_write is not None else "")) from None


def baseline_text(baseline: Baseline) -> str:
    """Return the file: JSON with a sorted line for each finding, so that a change of it can be reviewed."""
    data = {"apiVersion": API_VERSION, "kind": KIND, "findings": dict(sorted(baseline.items()))}
    return json.dumps(data, indent=2) + "\n"


def baseline_of(
    result: AuditResult, old: Baseline, namespaces: Collection[str] | None, is_partial: bool = False
) -> Baseline:
    """Return the findings as a baseline. What this audit could not have found again stays from the old one.

    `namespaces`: those that were audited; None: all. `is_partial`: only some applications were selected.
    """
    kept = {key: severity for key, severity in old.items() if not _was_looked_for(key, result, namespaces, is_partial)}
    return kept | {_key(f): f.severity for f in reversed(split_environments(result.findings))}


def with_baseline(
    result: AuditResult, baseline: Baseline, namespaces: Collection[str] | None, is_partial: bool = False
) -> AuditResult:
    """Take the known findings out of the result. One that has become worse, or is in another environment, is new."""
    known, new, worsened = list[Finding](), list[Finding](), {}
    for finding in split_environments(result.findings):
        before = baseline.get(_key(finding)) or baseline.get(finding.key)
        is_known = before is not None and is_at_least(before, finding.severity)
        (known if is_known else new).append(finding)
        if before is not None and not is_known:
            worsened[finding.key] = before
    present = split_environments((*result.findings, *(i.what for i in result.ignored)))
    found = {key for f in present if not f.is_undecided for key in (f.key, _key(f))}
    return replace(
        result,
        findings=merge_environments(new),
        baselined=merge_environments(known),
        worsened=worsened,
        gone=tuple(k for k in baseline if k not in found and _was_looked_for(k, result, namespaces, is_partial)),
    )


def _key(finding: Finding) -> str:
    return "@".join((finding.key, *finding.environments))


def _was_looked_for(key: str, result: AuditResult, namespaces: Collection[str] | None, is_partial: bool) -> bool:
    check, kind, namespace, name, field = key.split("/", 4)
    environment = field.partition("@")[2]
    is_undecided = any(
        u.check == check
        and namespace in ("", u.subject.namespace)
        and (u.subject.kind, u.subject.name) in (("", ""), (kind, name))
        for u in result.undecided
    )
    # It may be in what was left out, unless its workload was judged.
    is_seen = not (is_partial or any(n.stateful != "no" for n in result.not_judged)) or any(
        w.ref == ObjectRef(kind, namespace, name) and environment in ("", *w.environments) for w in result.judged
    )
    return check in result.checks and is_seen and not is_undecided and (namespaces is None or namespace in namespaces)
