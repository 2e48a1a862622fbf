"""Where the volumes of a workload come from: its claim templates, the claims that it names, and their classes."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import CLAIMS, CLASSES, DEPLOYMENTS, SETS
from quorate.audit.scope import Scope
from quorate.change.view import ordinals
from quorate.kube import Obj
from quorate.kube.claims import default_class, has_class, storage_class_name
from quorate.kube.pod import claim_names
from quorate.model.command import quorate
from quorate.model.fix import Manual, ObjectRef, Patch
from quorate.model.workload import named_claims, title_of
from quorate.simulator.controllers.statefulset.names import claim_name


@dataclass(frozen=True, slots=True)
class ClaimSource:
    """A claim template, or a claim that the pod template names.

    holder   the object in which it is written: the set, or the claim itself
    claims   the claims of the present members that exist; for manifests none of a template
    wanted   how many claims the present members need
    """

    obj: Obj
    holder: Obj
    claims: tuple[Obj, ...]
    wanted: int

    @property
    def name(self) -> str:
        return str(self.obj["metadata"]["name"])

    @property
    def is_template(self) -> bool:
        return self.obj is not self.holder

    @property
    def is_bound(self) -> bool:
        """Whether all present members have their volume."""
        return sum(bool(c["spec"].get("volumeName")) for c in self.claims) >= self.wanted

    def field(self, path: str) -> str:
        """Return the path of a field of its spec in the holder."""
        return f"spec.volumeClaimTemplates[{self.name}].spec.{path}" if self.is_template else f"spec.{path}"


def claim_sources(workload: AuditedWorkload) -> list[ClaimSource]:
    """Return its claim templates, then the claims that it names and that were read."""
    if workload.is_equivalent:
        # Its templates are made up from the claims, which the operator writes.
        return [ClaimSource(c, c, (c,), 1) for c in claims_of_members(workload)]
    return list(_sources(workload.scope, workload.obj))


def _sources(scope: Scope, obj: Obj) -> Iterator[ClaimSource]:
    namespace, name = obj["metadata"]["namespace"], obj["metadata"]["name"]
    for template in obj["spec"].get("volumeClaimTemplates") or ():
        names = [claim_name(template["metadata"]["name"], name, i) for i in ordinals(obj)]
        claims = (c for n in names if (c := scope.evidence.get(CLAIMS, namespace, n)) is not None)
        yield ClaimSource(template, obj, tuple(claims), len(names))
    for named in named_claims(obj):
        if (claim := scope.evidence.get(CLAIMS, namespace, named)) is not None and claim.get("spec"):
            yield ClaimSource(claim, claim, (claim,), 1)


def claims_of_members(workload: AuditedWorkload) -> list[Obj]:
    """Return the claims of its present members, as far as they exist."""
    if not workload.is_equivalent:
        return [c for source in claim_sources(workload) for c in source.claims]
    names = dict.fromkeys(name for pod in workload.pods for name in claim_names(pod))
    return [c for name in names if (c := workload.scope.get(CLAIMS, name)) is not None]


def volumes_of_claims(scope: Scope, claims: Iterable[Obj]) -> list[Obj]:
    """Return the PersistentVolumes to which these claims are bound, as far as they were read."""
    return [v for c in claims if (v := scope.volume_of(c)) is not None]


def class_of(scope: Scope, claim: Obj) -> Obj | None:
    """Return the StorageClass that a claim or a template gets; None if that is not among the objects."""
    return scope.get(CLASSES, storage_class_name(claim)) if has_class(claim) else default_class(scope.list(CLASSES))


def audited_sources(scope: Scope) -> list[tuple[str, ClaimSource]]:
    """Return (title of a StatefulSet or Deployment, a source of its claims) for all namespaces that are audited.

    With these, a finding about a class is the same whichever namespace yields it.
    """
    namespaces = scope.evidence.namespaces or (None,)
    objects = (o for r in (SETS, DEPLOYMENTS) for n in namespaces for o in scope.evidence.list(r, n) if _is_readable(o))
    return scope.cached("claim sources", lambda: [(title_of(o), s) for o in objects for s in _sources(scope, o)])


def _is_readable(obj: Obj) -> bool:
    spec = obj.get("spec") or {}
    templates = spec.get("volumeClaimTemplates") or ()
    is_named = all((t.get("metadata") or {}).get("name") and t.get("spec") for t in templates)
    return bool((spec.get("template") or {}).get("spec")) and is_named


def names_in(objects: Iterable[Obj]) -> list[str]:
    return [o["metadata"]["name"] for o in objects]


def resize(ref: ObjectRef, sizes: Sequence[tuple[str, str]]) -> Manual:
    """Return the step that gives these claim templates, and their claims, these sizes. It asks before it writes."""
    options = (word for template, size in sizes for word in ("--storage", f"{template}={size}"))
    return Manual(quorate("resize", ref.argument, n=ref.namespace).followed_by(*options), ref)


def retain_volume(volume: Obj) -> Patch:
    return Patch(ObjectRef.of(volume), {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, "strategic")


def size_text(size: Fraction | float) -> str:
    """Return bytes for people: "1.5Gi", "820Mi"."""
    power, unit = next(((p, u) for p, u in ((40, "Ti"), (30, "Gi")) if size >= 2**p), (20, "Mi"))
    return f"{round(float(size) / 2**power, 1 if size < 100 * 2**power else 0):g}{unit}"
