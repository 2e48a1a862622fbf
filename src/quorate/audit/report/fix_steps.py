"""How to fix a finding, step by step: YAML for manifests, commands for a cluster, the source for what others write."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from shlex import quote

from quorate.audit.changes import Change, ObjectRef, merge_three
from quorate.audit.finding import Finding
from quorate.audit.report.commands import (
    changed_fields,
    compact_yaml,
    for_cluster,
    kubectl_command,
    namespace_option,
    writes,
)
from quorate.audit.report.owners import Writer
from quorate.audit.report.places import file_of, is_written
from quorate.audit.report.report import Report
from quorate.audit.restarts import restarts_pods
from quorate.simulator.runtime.plan import Obj

RESIZE = "quorate resize"
SETTABLE = ("podManagementPolicy", "serviceName")
"""The immutable fields of a StatefulSet that `quorate resize --set` changes."""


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
    owned = {
        ref: report.writers[ref]
        for ref in (finding.object, finding.workload)
        if ref is not None and ref in report.writers
    }
    for change in _one_for_each_object(fix.changes):
        if report.result.kind == "manifests":
            steps.append(_in_manifest(change))
        else:
            steps += _in_cluster(change, finding, report)
        if (writer := _writer_of(change, finding, report)) is not None:
            owned[ObjectRef.of(change.new)] = writer
    if fix.immutable:
        steps.append(_immutable(finding, report))
    futile = {command: ref for command in fix.commands for ref in owned if writes(command, ref)}
    for ref in dict.fromkeys(futile.values()) if not fix.changes else ():
        text = f"Change {ref.label} through {owned[ref].source}" + (":" if owned[ref].command else ".")
        steps.append(Step(text, _source_command(owned[ref], report)))
    if commands := [for_cluster(command, report.kubeconfig) for command in fix.commands if command not in futile]:
        steps.append(Step("", "\n".join(commands)))
    return steps


def as_text(finding: Finding, report: Report) -> str:
    """Return the fix as plain lines."""
    parts = (part for step in fix_steps(finding, report) for part in (step.text, step.code) if part)
    return "\n".join((f"Fix: {fix_title(finding)}", *parts))


def _one_for_each_object(changes: Sequence[Change]) -> list[Change]:
    """Two commands for one pod template would restart its pods twice."""
    merged: dict[ObjectRef, Change] = {}
    for change in changes:
        first = merged.setdefault(ObjectRef.of(change.new), change)
        if first is not change:
            new = merge_three(first.new, change.old, change.new)
            merged[ObjectRef.of(change.new)] = Change(first.old, new, first.place)
    return list(merged.values())


def _in_manifest(change: Change) -> Step:
    label, file, text = ObjectRef.of(change.new).label, file_of(change.place), compact_yaml(changed_fields(change))
    if change.old is None:
        where = file if is_written(change.place) else f"what is rendered{f', beside {file}' if file else ''}"
        return Step(f"Add to {where}:", text, "yaml")
    where = f", {change.place}" if is_written(change.place) else f", rendered from {file}" if file else ""
    hint = " (a strategic merge patch)" if "$patch" in text else " (null: remove the field)" if ": null" in text else ""
    return Step(f"In {label}{where}{hint}:", text, "yaml")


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
    elif any(writes(command, ObjectRef.of(change.new)) for command in finding.fix.commands):
        yield from [Step("This restarts its pods.")] if restarts_pods(change) else ()
    elif finding.fix.is_risky or (change.old is not None and _is_immutable(change, finding)):
        why = " (no command is given, as it is not safe now)" if finding.fix.is_risky else ""
        yield Step(f"In {label}{why}:", compact_yaml(fields), "yaml")
    else:
        command = kubectl_command(change, report.kubeconfig)
        restarted = {ObjectRef.of(c.new) for c in finding.fix.changes if restarts_pods(c)}
        if restarts_pods(change) and len(restarted) > 1:  # else each of the sets would stop a member at the same time
            wait = f"kubectl rollout status {quote(label)}{namespace_option(ObjectRef.of(change.new))}"
            command += f"\n{for_cluster(wait, report.kubeconfig)}"
        yield Step("This restarts its pods:" if restarts_pods(change) else "", command)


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
    if change is None or change.old is None or change.new["kind"] != "StatefulSet":
        return Step(f"{text}: it takes a new object.")
    ref, writer = ObjectRef.of(change.new), _writer_of(change, finding, report)
    options = list(_resize_options(change.old["spec"], change.new["spec"]))
    if writer is not None and writer.is_operator:
        return Step(f"{text}: only its operator can replace {ref.label}.")
    if not options:
        return Step(f"{text}, and {RESIZE} cannot change it: this is for a new StatefulSet.")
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
