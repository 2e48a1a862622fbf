"""How to fix a finding, step by step: YAML for manifests, commands for a cluster, the source for what others write."""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.report.report import Report, Writer
from quorate.audit.result import file_of, is_written
from quorate.kube import Obj
from quorate.kube.objects import name_of
from quorate.model.command import Command, quorate
from quorate.model.disruption import restarts_pods
from quorate.model.finding import Finding
from quorate.model.fix import Edit, Manual, Patch, Wait, one_for_each_object, value_at
from quorate.model.kubectl import commands_for, compact_yaml

SETTABLE = ("podManagementPolicy", "serviceName")
"""The immutable fields of a StatefulSet that `quorate resize --set` changes."""


@dataclass(frozen=True, slots=True)
class Step:
    """A sentence, code, or both. `language` is "yaml" or "sh". `commands`: those in `code`, each by itself."""

    text: str
    code: str = ""
    language: str = "sh"
    commands: tuple[str, ...] = ()


def fix_title(finding: Finding) -> str:
    """Return what to do, and whether that was played."""
    return finding.fix.title + (" (played: it helps)" if finding.fix_helps else "")


def fix_steps(finding: Finding, report: Report) -> list[Step]:
    """Return the steps. The risk comes first: it is read before anything is pasted."""
    fix = finding.fix
    steps = [Step(f"Mind: {fix.risk}")] if fix.risk else []
    for change in one_for_each_object(fix.edits):
        steps += [_in_manifest(change)] if report.result.kind == "manifests" else _in_cluster(change, finding, report)
    if fix.immutable:
        steps.append(_immutable(finding, report))
    others = [step for step in fix.steps if step not in fix.edits]
    futile = [step for step in others if isinstance(step, Patch) and step.ref in report.writers]
    for ref in dict.fromkeys(patch.ref for patch in futile):
        writer = report.writers[ref]
        text = f"Change {ref.argument} through {writer.source}" + (":" if writer.command else ".")
        steps.append(_shell(text, report, writer.command))
    if commands := list(commands_for(step for step in others if step not in futile)):
        steps.append(_shell("", report, *commands))
    return steps


def _shell(text: str, report: Report, *commands: Command | None) -> Step:
    lines = tuple(str(command.for_cluster(report.kubeconfig)) for command in commands if command is not None)
    return Step(text, "\n".join(lines), commands=lines)


def as_text(finding: Finding, report: Report) -> str:
    """Return the fix as plain lines."""
    parts = (part for step in fix_steps(finding, report) for part in (step.text, step.code) if part)
    return "\n".join((f"Fix: {fix_title(finding)}", *parts))


def _in_manifest(change: Edit) -> Step:
    label, file, text = change.ref.argument, file_of(change.place), compact_yaml(change.body)
    if change.old is None:
        where = file if is_written(change.place) else f"what is rendered{f', beside {file}' if file else ''}"
        return Step(f"Add to {where}:", text, "yaml")
    where = f", {change.place}" if is_written(change.place) else f", rendered from {file}" if file else ""
    hint = " (a strategic merge patch)" if "$patch" in text else " (null: remove the field)" if ": null" in text else ""
    return Step(f"In {label}{where}{hint}:", text, "yaml")


def _writer_of(change: Edit, finding: Finding, report: Report) -> Writer | None:
    """A new object belongs where its workload is written, unless it is for the whole cluster."""
    ref = change.ref
    if change.old is None and not ref.namespace:
        return None
    return report.writers.get(ref if change.old is not None else finding.workload or finding.subject)


def _in_cluster(change: Edit, finding: Finding, report: Report) -> Iterator[Step]:
    label, writer, fields = change.ref.argument, _writer_of(change, finding, report), change.body
    if writer is not None:
        text = (
            f"Add this through {writer.source}:"
            if change.old is None
            else f"Change {label} through {writer.source}, to get:"
        )
        yield Step(text, compact_yaml(fields), "yaml")
        if writer.command:
            yield _shell("", report, writer.command)
    elif finding.fix.withheld or (_is_immutable(change, finding) and not _recreates(change)):
        why = " (no command is given, as it is not safe now)" if finding.fix.withheld else ""
        yield Step(f"In {label}{why}:", compact_yaml(fields), "yaml")
    else:
        restarted = {c.ref for c in finding.fix.edits if restarts_pods(c, c.new)}
        # Without the wait each of the sets would stop a member at the same time.
        wait = [Wait(change.ref, "rolled-out")] if change.ref in restarted and len(restarted) > 1 else []
        commands = commands_for((change, *wait), as_yaml=True)
        yield _shell("This restarts its pods:" if change.ref in restarted else "", report, *commands)


def _recreates(change: Edit) -> bool:
    return isinstance(change, Patch) and bool(change.recreate)


def _is_immutable(change: Edit, finding: Finding) -> bool:
    """Whether this change of a fix touches its immutable field."""
    path = finding.fix.immutable.partition("[")[0].split(".")[:2]
    return change.old is not None and value_at(change.body, path) is not None


def _immutable(finding: Finding, report: Report) -> Step:
    """Say that the field is immutable, and whether `quorate resize` can change it."""
    text = f"{finding.fix.immutable} is immutable in a cluster"
    if any(isinstance(step, Manual) for step in finding.fix.steps):
        return Step(f"{text}; quorate resize changes it without a restart.")
    change = next((c for c in finding.fix.edits if _is_immutable(c, finding)), None)
    if change is not None and _recreates(change) and report.result.kind != "manifests":
        return Step(f"{text}, so {change.ref.argument} is deleted and created again.")
    if change is None or change.old is None or change.new["kind"] != "StatefulSet":
        return Step(f"{text}: it takes a new object.")
    ref, writer = change.ref, _writer_of(change, finding, report)
    options = list(_resize_options(change.old["spec"], change.new["spec"]))
    if writer is not None and writer.is_operator:
        return Step(f"{text}: only its operator can replace {ref.argument}.")
    if not options:
        return Step(f"{text}, and quorate resize cannot change it: this is for a new StatefulSet.")
    options += ["--committed"] if writer is not None and writer.is_gitops else []
    command = quorate("resize", ref.argument, n=ref.namespace).followed_by(*options)
    return _shell(f"{text}; this changes it there without a restart:", report, command)


def _resize_options(old: Obj, new: Obj) -> Iterator[str]:
    for field in SETTABLE:
        if new.get(field) and old.get(field) != new[field]:
            yield from ("--set", f"{field}={new[field]}")
    before, after = _sizes(old), _sizes(new)
    for name, size in after.items():
        if size and before.get(name, size) != size:
            yield from ("--storage", f"{name}={size}")


def _sizes(spec: Obj) -> dict[str, object]:
    templates = spec.get("volumeClaimTemplates") or ()
    return {name_of(t): ((t["spec"].get("resources") or {}).get("requests") or {}).get("storage") for t in templates}
