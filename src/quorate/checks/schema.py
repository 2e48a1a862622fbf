"""schema"""

import re
from collections.abc import Iterator
from contextlib import suppress
from difflib import get_close_matches

from quorate.audit.scope import Scope
from quorate.checks._api_server import DEFINITION, BareServer
from quorate.checks._documents import corrected, documents, with_names
from quorate.checks.check import check
from quorate.drills.manifest_checks import PLACEHOLDER
from quorate.kube import Obj
from quorate.kube.api_resources import built_in_resources
from quorate.kube.errors import StatusError
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.strings import strings_in
from quorate.kube.versions import minor_version, own_minor_version
from quorate.kube.well_formed import well_formed
from quorate.model.finding import Finding, Observed, Severity, Simulated
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.retired_versions import removed_in

_OF_THE_CLUSTER = lazy_regex(r"not configured (?:for|on)|not in the valid range|failed to allocate")
_UNKNOWN_FIELD = lazy_regex(r'unknown field "([^"]*)"')
MAX_MESSAGE = 160


@check(
    "schema",
    "The API server refuses a manifest",
    severity="error",
    reads="the manifests as they are written, with their CustomResourceDefinitions; the annotations of quorate.dev",
    proof="the simulated API server refuses it, as it would refuse kubectl apply",
    fix="the corrected field, if it is misspelt or a number in quotes",
    silent="custom resources without a definition or a schema; what depends on the cluster: namespaces, service accounts, classes, addresses and ports",
    needs=(),
)
def schema(scope: Scope) -> Iterator[Finding]:
    """The API server refuses a manifest: it has an unknown field, a value of a wrong type or an invalid value.

    Custom resources are checked if their CustomResourceDefinition is among the manifests. Annotations of quorate.dev
    are checked, too.
    """
    for workload in (w for w in scope.workloads if w.problem):
        yield Finding(
            subject=workload.ref,
            field="metadata.annotations",
            message=_short(workload.problem.removeprefix(f"StatefulSet {workload.ref.name}: ")),
            evidence=(workload.problem,),
            proof=Observed("no drill can be played with it"),
            fix=Fix("correct the annotation of quorate.dev, or remove it"),
            workload=workload.ref,
        )
    given = [(ref, obj) for ref, obj in documents(scope) if removed_in(obj) is None]
    server, kinds = BareServer(), {obj["kind"] for _, obj in given}
    is_newer = (minor_version(scope.evidence.version) or own_minor_version()) > own_minor_version()
    for ref, obj in sorted(given, key=lambda document: document[0].kind != DEFINITION):
        if server.resource_of(obj) is None:
            yield from _unknown_kind(ref, obj)
        elif (
            refusal := _refusal(server, obj, keep=obj["kind"] == DEFINITION and _defined_kind(obj) in kinds)
        ) is not None:
            yield _finding(server, ref, obj, refusal, is_newer)


def _defined_kind(definition: Obj) -> str:
    with suppress(KeyError, TypeError):
        return str(definition["spec"]["names"]["kind"])
    return ""


def _refusal(server: BareServer, obj: Obj, *, keep: bool = False) -> StatusError | None:
    try:
        server.create(obj, dry_run=not keep)
    except StatusError as error:
        is_own = error.code in (400, 422) and not all(_OF_THE_CLUSTER.search(text) for _, text in _causes(error, obj))
        return error if is_own else None
    return None


def _causes(error: StatusError, obj: Obj) -> list[tuple[str, str]]:
    """Return (the path or "", what is wrong) for each reason of a refusal."""
    if causes := (error.details or {}).get("causes"):
        return [(cause["field"], f"{cause['field']}: {cause['message']}") for cause in causes]
    if unknown := _UNKNOWN_FIELD.findall(error.message):
        return [(path, f"{path}: unknown field") for path in unknown]
    reason = error.message.rpartition(f"cannot be handled as a {obj['kind']}: ")[2]
    wrong: list[str] = []
    well_formed(obj, wrong.append)
    if wrong and (types := re.search(r"cannot unmarshal (\w+) .* of type (\S+)", reason)):
        return [(wrong[0], f"{wrong[0]}: {types[1]}, where {types[2]} is expected")]
    return [("", reason)]


def _finding(server: BareServer, ref: ObjectRef, obj: Obj, refusal: StatusError, is_newer: bool) -> Finding:
    causes = _causes(refusal, obj)
    path, text = causes[0]
    new, corrections = corrected(obj)
    helps = bool(corrections) and _refusal(server, new) is None
    fix = Fix(
        f"correct {path or 'the value'}; kubectl explain {obj['kind'].lower()} --recursive shows the fields and their types"
    )
    severity: Severity = "error"
    if helps:
        fix = Fix(f"write {'; '.join(corrections.values())}", (Patch.between(obj, new),))
    elif placeholder := _placeholder(obj, refusal):
        tool = "helm template" if "{{" in placeholder else "envsubst"
        fix, severity = Fix(f"{placeholder} is a placeholder: audit what {tool} makes of the file"), "warning"
    elif text.endswith("unknown field"):
        fix = Fix(f"move {path.rpartition('.')[2]} to where it belongs, or remove it: check the indentation")
        if is_newer:
            fix, severity = Fix(fix.title, risk="the field may be newer than the simulated API server"), "warning"
    elif "bool, where string" in text or "number, where string" in text:
        fix = Fix(f"put the value of {path} in quotes")
    proof = Simulated(
        f"the API server refuses it ({refusal.code})",
        "apply",
        str(refusal.code),
        "accepted" if helps else "",
        refusal.message,
        fix_helps=helps,
    )
    more = f" (and {len(causes) - 1} more)" if len(causes) > 1 else ""
    message = _short(text.replace(path, _last_fields(path), 1)) + more
    return Finding(
        subject=ref,
        field=with_names(obj, path),
        message=message,
        evidence=tuple(text for _, text in causes),
        proof=proof,
        fix=fix,
        severity=severity,
    )


def _placeholder(obj: Obj, refusal: StatusError) -> str:
    """Return the value that another tool replaces, if that is why the object is refused; else ""."""
    found = [text for text in strings_in(obj) if PLACEHOLDER.fullmatch(text)]
    is_unnamed = (
        refusal.code == 400 and "unknown field" not in refusal.message and "unmarshal number" not in refusal.message
    )
    return next((text for text in found if text in refusal.message or is_unnamed), "")


def _unknown_kind(ref: ObjectRef, obj: Obj) -> Iterator[Finding]:
    """Find a misspelt kind or apiVersion. Other kinds come from a definition, an alpha or beta API, or a distribution."""
    group, _, version = obj["apiVersion"].rpartition("/")
    resources = {r.kind: r for r in reversed(built_in_resources()) if r.stored}
    is_built_in = "." not in group or any(r.group == group for r in resources.values())
    similar = get_close_matches(obj["kind"], resources, n=1, cutoff=0.88)
    if not is_built_in or not similar or re.search("alpha|beta", version):
        return
    right = resources[similar[0]]
    new = {**obj, "apiVersion": right.api_version, "kind": right.kind}
    field = "kind" if right.kind != obj["kind"] else "apiVersion"
    helps = _refusal(BareServer(), new) is None
    proof = Simulated("the API server does not serve it (404)", "apply", "404", "accepted" * helps, fix_helps=helps)
    yield Finding(
        subject=ref,
        field=field,
        message=f"there is no kind {obj['kind']} in {obj['apiVersion']}",
        evidence=(f"{right.api_version} has {right.kind}",),
        proof=proof,
        fix=Fix(
            f"write apiVersion: {right.api_version} and kind: {right.kind}",
            (Patch.between(obj, new),) if field != "kind" else (),
        ),
    )


def _last_fields(path: str) -> str:
    return path.removeprefix("spec.jobTemplate.").removeprefix("spec.template.spec.")


def _short(text: str) -> str:
    text = re.sub(r" \((?:e\.g\.|there are) .*", "", text)
    return text if len(text) <= MAX_MESSAGE else f"{text[: MAX_MESSAGE - 3]}..."
