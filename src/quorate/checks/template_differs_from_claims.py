"""template-differs-from-claims"""

from collections.abc import Iterator
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import CLAIMS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.change.view import record_ref
from quorate.checks._storage import ClaimSource, claim_sources, class_of, names_in, resize
from quorate.checks._storage_trial import NAMESPACE, new_class, plain_set, started, waiting_pod
from quorate.checks.check import check
from quorate.kube import Obj, quantity
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.model.finding import NOT_SIMULATED, Finding, Observed, Simulated, refuted
from quorate.model.fix import Fix
from quorate.model.wording import join_words
from quorate.simulator.controllers.statefulset.names import claim_name


@check(
    "template-differs-from-claims",
    "The claim template has another size than the claims",
    severity="warning",
    sources=("a15",),
    reads="the storage that the claim templates request, and that the claims of the members request",
    proof="a set whose claim was enlarged gets a further member",
    fix="quorate resize, which gives the template and the claims one size without restarting a pod",
    silent="volumes that are larger than their claim's request, as drivers round up; while quorate resize runs; claims of members that are "
    "scaled away. For a set of an operator, which may enlarge new claims itself, it is a note",
    needs=(SETS, CLAIMS),
    live=True,
)
def template_differs_from_claims(scope: Scope) -> Iterator[Finding]:
    """The claims of a set have another size than its claim template. A new member, or one whose claim is replaced, gets
    the template's.
    """
    for workload in scope.stateful_sets:
        sources = [s for s in claim_sources(workload) if s.is_template and _smaller(s)]
        if not sources or scope.get("configmaps", record_ref(scope.namespace, workload.ref.name).name) is not None:
            continue
        source = sources[0]
        size, largest = requested_storage(source.obj), _largest(source)
        sizes = join_words(dict.fromkeys(map(requested_storage, source.claims)))
        small = names_in(c for c in _smaller(source) if c is not source.obj)
        is_behind = quantity.compare(size, largest) < 0
        yield Finding(
            subject=workload.ref,
            field=source.field("resources.requests.storage"),
            message=f"claim template {source.name} says {size}, its claims {sizes}",
            evidence=tuple(
                f"{c['metadata']['name']} requests {requested_storage(c)}" for s in sources for c in s.claims[:5]
            ),
            simulation=partial(_play, plain_set(workload, source), largest) if is_behind else None,
            proof=NOT_SIMULATED
            if is_behind
            else Observed(f"a template enlarges no claim that exists, so {small[0]} has less room than it says"),
            fix=_fix(workload, sources),
            workload=workload.ref,
            severity="note" if workload.operator else "warning",
        )


def _largest(source: ClaimSource) -> str:
    return max(map(requested_storage, (source.obj, *source.claims)), key=quantity.parse)


def _smaller(source: ClaimSource) -> list[Obj]:
    """Return those of the template and its claims that request less than another one."""
    largest = _largest(source)
    return [c for c in (source.obj, *source.claims) if quantity.compare(requested_storage(c), largest) < 0]


def _fix(workload: AuditedWorkload, sources: list[ClaimSource]) -> Fix:
    sizes = [(s.name, _largest(s)) for s in sources]
    title = f"give the template and all claims {join_words(dict.fromkeys(size for _, size in sizes))}"
    if workload.operator:
        return Fix(title, risk=f"an operator writes this set: change the size in {workload.operator}")
    growing = [c for s in sources for c in _smaller(s) if c is not s.obj]
    classes = (c for claim in growing if (c := class_of(workload.scope, claim)) is not None)
    if fixed := next((c for c in classes if not c.get("allowVolumeExpansion")), None):
        return Fix(title, risk=f"class {fixed['metadata']['name']} does not allow the smaller claims to grow")
    grows = f"{join_words(names_in(growing))} would grow, and can never shrink again. " if growing else ""
    return Fix(
        title,
        (resize(workload.ref, sizes),),
        risk=f"{grows}Its manifest needs the same size afterwards",
        immutable="spec.volumeClaimTemplates",
    )


def _play(stateful_set: Obj, largest: str, trial: Trial) -> Simulated:
    name, template = stateful_set["metadata"]["name"], stateful_set["spec"]["volumeClaimTemplates"][0]
    storage_class = new_class(storage_class_name(template) or "default", as_default=True, allowVolumeExpansion=True)
    template = {**template, "spec": {**template["spec"], "storageClassName": storage_class["metadata"]["name"]}}
    world = started(
        trial, {**stateful_set, "spec": {**stateful_set["spec"], "volumeClaimTemplates": [template]}}, [storage_class]
    )
    client = world.client()
    client.patch(
        CLAIMS, NAMESPACE, claim_name("data", name, 0), {"spec": {"resources": {"requests": {"storage": largest}}}}
    )
    client.patch(SETS, NAMESPACE, name, {"spec": {"replicas": 2}})
    waiting_pod(world, 2)
    size = requested_storage(client.get(CLAIMS, NAMESPACE, claim_name("data", name, 1)))
    if quantity.compare(size, largest) >= 0:
        return refuted(f"a further member gets {size}, too", "scale-up", size, size)
    return Simulated(f"a further member gets {size} beside one with {largest}", "scale-up", size)
