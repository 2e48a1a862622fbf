"""A manifest has an apiVersion that this version of Kubernetes, or the next one, no longer serves."""

from collections.abc import Iterator
from dataclasses import replace

from quorate.audit.changes import Change, ObjectRef
from quorate.audit.finding import AuditProof, Finding, Fix
from quorate.audit.scope import Scope
from quorate.checks._api_server import BareServer
from quorate.checks._documents import documents
from quorate.kube.api_resources import built_in_resources
from quorate.kube.errors import StatusError
from quorate.kube.versions import minor_version, own_minor_version
from quorate.model.manifests import Manifest
from quorate.model.retired_versions import read_as_successors, removed_in
from quorate.simulator.runtime.plan import Obj

ID = "api-removed"
TITLE = "A manifest has an API version that is no longer served"
SEVERITY = "error"
SOURCES = ()
EVIDENCE = "apiVersion and kind of the manifests; --kubernetes-version, else the version of the simulated API server"
PROOF = "the simulated API server refuses it, and accepts the converted manifest; a warning in the output of helm template, which may differ from what helm installs"
FIX = "the converted manifest"
SILENT = "a version that this and the next version of Kubernetes serve; objects of a cluster, which it converts itself"
NEEDS = ()
MANIFESTS = True

ON_DELETE_BY_DEFAULT = (("apps/v1beta1", "StatefulSet"), ("extensions/v1beta1", "DaemonSet"))


def detect(scope: Scope) -> Iterator[Finding]:
    target = minor_version(scope.evidence.version) or own_minor_version()
    for ref, obj in documents(scope):
        removed = removed_in(obj)
        if removed is not None and removed <= (target[0], target[1] + 1):
            finding = _finding(ref, obj, "{}.{}".format(*removed), is_next=removed > target)
            yield _as_rendered(finding) if scope.evidence.places.get(ref) in scope.evidence.helm_output else finding


def _as_rendered(finding: Finding) -> Finding:
    """Many charts ask .Capabilities.APIVersions for the kind. helm template knows no kinds, so they write the old version."""
    fact = "helm template has rendered it; a chart that asks .Capabilities may write another version with helm install"
    fix = Fix(
        "audit the chart itself, with quorate audit --chart CHART; if this output is what you apply, render it with "
        "helm template --api-versions GROUP/VERSION/KIND, or correct the template"
    )
    message = f"{finding.message} (helm install may choose a newer one)"
    return replace(finding, message=message, evidence=(*finding.evidence, fact), fix=fix, severity="warning")


def _finding(ref: ObjectRef, obj: Obj, removed: str, *, is_next: bool) -> Finding:
    server, new = BareServer(), _converted(obj)
    before, after = _answer(server, obj), _answer(server, new)
    if not after:
        fix = Fix(f"write apiVersion: {new['apiVersion']}{_other_changes(obj, new)}", (Change(obj, new),))
    elif obj["kind"] == "PodSecurityPolicy":
        fix = Fix("remove it, and label the namespace for Pod Security admission, which has replaced it")
    else:
        successor = next(r.api_version for r in built_in_resources() if r.kind == obj["kind"])
        caveat = f"the new apiVersion alone is refused: {after}" if new is not obj else ""
        fix = Fix(f"convert it to {successor}, as the deprecation guide of Kubernetes says", caveat=caveat)
    proof = AuditProof(
        "played" if before else "refuted",
        "the API server does not serve it (404)" if before else "it is accepted",
        "apply",
        "404",
        "" if after else "accepted",
        before,
        fix_helps=not after,
    )
    when = f"ends with the next version, {removed}" if is_next else f"was removed in Kubernetes {removed}"
    evidence = f"{obj['kind']} is served as {obj['apiVersion']} only before {removed}"
    return Finding(ID, ref, "apiVersion", f"{obj['apiVersion']} {when}", (evidence,), proof, fix)


def _converted(obj: Obj) -> Obj:
    """Return it at the version that is served. An update strategy that was the default is written, so that no pod restarts."""
    (manifest,), _ = read_as_successors([Manifest("", obj)])
    spec = manifest.obj.get("spec")
    if (
        (obj["apiVersion"], obj["kind"]) in ON_DELETE_BY_DEFAULT
        and isinstance(spec, dict)
        and not spec.get("updateStrategy")
    ):
        return {**manifest.obj, "spec": {**spec, "updateStrategy": {"type": "OnDelete"}}}
    return manifest.obj


def _other_changes(old: Obj, new: Obj) -> str:
    before, after = old.get("spec") or {}, new.get("spec") or {}
    changed = [f"spec.{key}" for key in {**before, **after} if before.get(key) != after.get(key)]
    return f", and what has changed with it: {', '.join(changed)}" if changed else ""


def _answer(server: BareServer, obj: Obj) -> str:
    """Return why the API server refuses the object; "" if it accepts it."""
    try:
        server.create(obj, dry_run=True)
    except StatusError as error:
        return error.message
    return ""
