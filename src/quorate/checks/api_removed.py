"""api-removed"""

from collections.abc import Iterator
from dataclasses import replace

from quorate.audit.scope import Scope
from quorate.checks._api_server import BareServer
from quorate.checks._documents import documents
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.api_resources import built_in_resources
from quorate.kube.errors import StatusError
from quorate.kube.versions import minor_version, own_minor_version
from quorate.model.finding import Finding, Simulated
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.manifests import Manifest
from quorate.model.retired_versions import read_as_successors, removed_in

ON_DELETE_BY_DEFAULT = (("apps/v1beta1", "StatefulSet"), ("extensions/v1beta1", "DaemonSet"))


@check(
    "api-removed",
    "A manifest has an API version that is no longer served",
    severity="error",
    reads="apiVersion and kind of the manifests; --kubernetes-version, else the version of the simulated API server",
    proof="the simulated API server refuses it, and accepts the converted manifest; a warning in the output of helm template, which may differ from what helm installs",
    fix="the converted manifest",
    silent="a version that this and the next version of Kubernetes serve; objects of a cluster, which it converts itself",
    needs=(),
    only_manifests=True,
)
def api_removed(scope: Scope) -> Iterator[Finding]:
    """A manifest has an apiVersion that this version of Kubernetes, or the next one, no longer serves."""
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
        fix = Fix(f"write apiVersion: {new['apiVersion']}{_other_changes(obj, new)}", (Patch.between(obj, new),))
    elif obj["kind"] == "PodSecurityPolicy":
        fix = Fix("remove it, and label the namespace for Pod Security admission, which has replaced it")
    else:
        successor = next(r.api_version for r in built_in_resources() if r.kind == obj["kind"])
        caveat = f"the new apiVersion alone is refused: {after}" if new is not obj else ""
        fix = Fix(f"convert it to {successor}, as the deprecation guide of Kubernetes says", risk=caveat)
    text = "the API server does not serve it (404)" if before else "it is accepted"
    proof = Simulated(text, "apply", "404", "" if after else "accepted", before, not after, is_harmless=not before)
    when = f"ends with the next version, {removed}" if is_next else f"was removed in Kubernetes {removed}"
    evidence = f"{obj['kind']} is served as {obj['apiVersion']} only before {removed}"
    return Finding(
        subject=ref,
        field="apiVersion",
        message=f"{obj['apiVersion']} {when}",
        evidence=(evidence,),
        proof=proof,
        fix=fix,
    )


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
