"""The file in which each change of a fix is made, and why some have none."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from quorate.audit.fixing.manifest_text import ObjectEdit, edited_text
from quorate.audit.fixing.yaml_nodes import EditError
from quorate.audit.report.places import BUILT, STDIN, is_written
from quorate.model.command import quorate
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Edit, ObjectRef, merge_three
from quorate.model.manifests import Manifest


def file_and_line(place: str) -> tuple[str, int] | None:
    """Return ("k8s/db.yaml", 12) for "k8s/db.yaml:12"; None for what was rendered, piped or read from a cluster."""
    file, _, line = place.rpartition(":")
    return (file, int(line)) if is_written(place) else None


def why_without_file(finding: Finding, given: Evidence) -> str:
    """Return why the fix cannot be written and what to use instead; "" if all its objects were read from files."""
    change = next((c for c in finding.fix.edits if given.is_live or file_and_line(c.place) is None), None)
    if change is None:
        return ""
    ref = ObjectRef.of(change.old) if change.old is not None else finding.workload or finding.subject
    source = change.place.rpartition(":")[0]
    if given.is_live:
        origin = "a dump" if given.kind == "dump" else "the cluster, which an audit only reads"
        return f"{ref.argument} comes from {origin}: run --fix on its manifest, or use the commands of the report"
    if source == STDIN:
        return f"{ref.argument} comes from standard input: name its file, or use quorate rehearse - --write-fixes DIR"
    if source.endswith(BUILT):
        command = quorate("rehearse", k=source.removesuffix(BUILT)).followed_by("--write-fixes", "DIR")
        return f"{ref.argument} is built by kustomize: run --fix on its own file, or get an overlay from {command}"
    command = quorate("rehearse").followed_by(
        "--chart", change.place.partition("/charts/")[0].partition("/templates/")[0]
    )
    return f"{ref.argument} is rendered from {change.place}: {command} --write-fixes DIR offers values of the chart"


def with_fixes(texts: Mapping[str, str], given: Evidence, findings: Sequence[Finding]) -> dict[str, str]:
    """Return the texts, by file, with the changes of these findings. `given` was read from them. Raises EditError."""
    edits: dict[tuple[str, ObjectRef], ObjectEdit] = {}
    added: set[ObjectRef] = set()
    for finding in findings:
        for change in finding.fix.edits:
            manifest = _manifest_of(change, finding, given)
            _, line = file_and_line(manifest.source) or ("", 0)
            key = manifest.source, ObjectRef.of(manifest.obj)
            edit = edits.get(key) or ObjectEdit(line, manifest.obj, manifest.obj)
            if change.old is not None:
                edits[key] = replace(edit, new=merge_three(edit.new, change.old, change.new))
            elif (ref := ObjectRef.of(change.new)) not in added:
                if any(ObjectRef.of(m.obj) == ref for m in given.manifests):
                    raise EditError(f"{ref.argument} would be added, but exists already")
                added.add(ref)
                edits[key] = replace(edit, added=(*edit.added, change.new))
    out = dict(texts)
    for file, text in texts.items():
        if own := [edit for (place, _), edit in edits.items() if place.rpartition(":")[0] == file]:
            try:
                out[file] = edited_text(text, own)
            except EditError as error:
                raise EditError(f"{file}: {error}") from None
    return out


def _manifest_of(change: Edit, finding: Finding, given: Evidence) -> Manifest:
    """Return the object to change as it is written; for a new object, the one beside which it goes."""
    refs = [ObjectRef.of(change.old)] if change.old is not None else [finding.subject, finding.workload]
    for ref in filter(None, refs):
        written = replace(ref, namespace="") if ref in given.implicit else ref
        candidates = [m for m in given.manifests if m.source == change.place and m.obj["kind"] == ref.kind]
        for namespaces in ((written.namespace,), None):  # a cluster-scoped object may name a namespace
            for manifest in candidates:
                own = ObjectRef.of(manifest.obj)
                if own.name == ref.name and (namespaces is None or own.namespace in namespaces):
                    return manifest
    raise EditError(f"{ObjectRef.of(change.new).argument} has no place in {change.place}")
