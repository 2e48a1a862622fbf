"""How to fix a finding, step by step: YAML for manifests, commands for a cluster, the source for what others write."""

import re
from collections.abc import Iterator
from shlex import quote

from quorate.audit.changes import Change, ObjectRef
from quorate.audit.finding import Finding
from quorate.audit.report.commands import changed_fields, compact_yaml, for_cluster, kubectl_command, namespace_option
from quorate.audit.report.owners import Writer
from quorate.audit.report.places import file_of, is_written
from quorate.audit.report.report import Report
from quorate.contract.plan import Obj
from quorate.kernel.dataclass import dataclass

RESIZE = "quorate resize"
SETTABLE = ("podManagementPolicy", "serviceName")
"""The immutable fields of a StatefulSet that `quorate resize --set` changes."""
DIRECT_CHANGE = re.compile(r"kubectl (?:patch|scale|set|edit|label|annotate) (?:\w+)[/ ](\S+)")


@dataclass(frozen=True, slots=True)
class Step:
    """A sentence, code, or both. `language` is "yaml" or "sh"."""

    text: str
    code: str = ""
    language: str = "sh"


def fix_title(finding: Finding) -> str:
    """Return what to do, and whether that was played."""
    return finding.fix.title + (" (played: it helps)" if finding.proven.fix_helps else "")


def fix_steps(finding: Finding, report: Report) -> list[Step]:
    """Return the steps. The caveat comes first: it is read before anything is pasted."""
    fix = finding.fix
    steps = [Step(f"Mind: {fix.caveat}")] if fix.caveat else []
    for change in fix.changes:
        if report.result.kind == "manifests":
            steps.append(Step(_where(change), compact_yaml(changed_fields(change)), "yaml"))
        else:
            steps += _in_cluster(change, finding, report)
    if fix.immutable:
        steps.append(_immutable(finding, report))
    written = {ref.name for ref in _refs(finding) if ref in report.writers}
    commands = [c for c in fix.commands if (m := DIRECT_CHANGE.match(c)) is None or m[1] not in written]
    if commands:
        steps.append(Step("", "\n".join(for_cluster(c, report.kubeconfig) for c in commands)))
    writer = report.writers.get(finding.object)
    if writer is not None and not fix.changes and len(commands) < len(fix.commands):
        steps.append(Step(f"Change {finding.object.label} in {writer.source}", _source_command(writer, report)))
    return steps


def as_text(finding: Finding, report: Report) -> str:
    """Return the fix as plain lines."""
    parts = (part for step in fix_steps(finding, report) for part in (step.text, step.code) if part)
    return "\n".join((f"Fix: {fix_title(finding)}", *parts))


def _refs(finding: Finding) -> list[ObjectRef]:
    return [ref for ref in (finding.object, finding.workload) if ref is not None]


def _where(change: Change) -> str:
    label, file = ObjectRef.of(change.new).label, file_of(change.place)
    if is_written(change.place):
        return f"Add to {file}:" if change.old is None else f"In {label}, {change.place}:"
    if change.old is None:
        return f"Add to what is rendered{f' beside {file}' if file else ''}:"
    return f"In {label}{f', rendered from {file}' if file else ''}:"


def _writer_of(change: Change, finding: Finding, report: Report) -> Writer | None:
    """A new object belongs where its workload is written, unless it is for the whole cluster."""
    ref = ObjectRef.of(change.new)
    if change.old is None and not ref.namespace:
        return None
    return report.writers.get(ref if change.old is not None else finding.workload or finding.object)


def _source_command(writer: Writer, report: Report) -> str:
    return for_cluster(writer.command, report.kubeconfig)


def _in_cluster(change: Change, finding: Finding, report: Report) -> Iterator[Step]:
    label, writer, fields = ObjectRef.of(change.new).label, _writer_of(change, finding, report), changed_fields(change)
    if writer is not None:
        text = (
            f"Add this through {writer.source}:"
            if change.old is None
            else f"Change {label} through {writer.source}, to get:"
        )
        yield Step(text, compact_yaml(fields), "yaml")
        if writer.command:
            yield Step("", _source_command(writer, report))
    elif change.old is not None and _is_immutable(change, finding):
        yield Step(f"In {label}:", compact_yaml(fields), "yaml")
    else:
        yield Step("This restarts its pods:" if _restarts(change) else "", kubectl_command(change, report.kubeconfig))


def _restarts(change: Change) -> bool:
    old, new = (change.old or change.new).get("spec") or {}, change.new.get("spec") or {}
    return old.get("template") != new.get("template") and (new.get("updateStrategy") or {}).get("type") != "OnDelete"


def _is_immutable(change: Change, finding: Finding) -> bool:
    """Whether this change of a fix touches its immutable field."""
    found: object = changed_fields(change)
    for key in finding.fix.immutable.partition("[")[0].split(".")[:2]:
        if not isinstance(found, dict) or key not in found:
            return False
        found = found[key]
    return True


def _immutable(finding: Finding, report: Report) -> Step:
    """Say that the field is immutable, and whether `quorate resize` can change it."""
    text = f"{finding.fix.immutable} is immutable in a cluster"
    if any(command.startswith(RESIZE) for command in finding.fix.commands):
        return Step(f"{text}; {RESIZE} changes it without a restart.")
    change = next((c for c in finding.fix.changes if c.old is not None and _is_immutable(c, finding)), None)
    if change is None or change.old is None:
        return Step(f"{text}: kubectl cannot change it in place.")
    ref, writer = ObjectRef.of(change.new), _writer_of(change, finding, report)
    options = list(_resize_options(change.old["spec"], change.new["spec"])) if ref.kind == "StatefulSet" else []
    if writer is not None and writer.is_operator:
        return Step(f"{text}: only its operator can replace {ref.label}.")
    if not options:
        return Step(f"{text}, and {RESIZE} cannot change it: this is for a new {ref.kind}.")
    options += ["--committed"] if writer is not None and writer.is_gitops else []
    command = f"{RESIZE} {quote(ref.label)}{namespace_option(ref)} {' '.join(options)}"
    return Step(f"{text}; this changes it there without a restart:", for_cluster(command, report.kubeconfig))


def _resize_options(old: Obj, new: Obj) -> Iterator[str]:
    for field in SETTABLE:
        if new.get(field) and old.get(field) != new[field]:
            yield f"--set {quote(f'{field}={new[field]}')}"
    before, after = _sizes(old), _sizes(new)
    for name, size in after.items():
        if size and before.get(name, size) != size:
            yield f"--storage {quote(f'{name}={size}')}"


def _sizes(spec: Obj) -> dict[str, object]:
    templates = spec.get("volumeClaimTemplates") or ()
    return {
        t["metadata"]["name"]: ((t["spec"].get("resources") or {}).get("requests") or {}).get("storage")
        for t in templates
    }
