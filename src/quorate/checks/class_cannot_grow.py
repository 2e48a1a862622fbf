"""class-cannot-grow"""

from collections.abc import Iterator
from functools import partial

from quorate.audit.provisioners import EXPANDING, has_own_size
from quorate.audit.resources import CLAIMS, CLASSES, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._storage import audited_sources, claim_sources, class_of
from quorate.checks._storage_trial import NAMESPACE, bound_claim
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef, edit
from quorate.model.wording import join_words


@check(
    "class-cannot-grow",
    "Volumes of the class cannot be expanded",
    severity="warning",
    sources=("a15", "p2"),
    reads="allowVolumeExpansion of the classes that hold data, and their provisioners",
    proof="a larger request for a bound claim, in the simulated API server",
    fix="allowVolumeExpansion: true if the driver can expand volumes; else a new class, to which the data is moved",
    silent="caches; folders, file shares and disks of nodes, whose size a claim does not decide; a class that is not among the manifests. "
    "That a class allows expansion does not prove that its driver can do it",
    needs=(SETS, CLASSES),
)
def class_cannot_grow(scope: Scope) -> Iterator[Finding]:
    """The storage class does not allow volumes to be expanded, so there is no quick way out when one is full."""
    found: dict[str, tuple[Obj, str]] = {}
    for workload in (w for w in scope.workloads if w.keeps_data):
        for claim in (c for source in claim_sources(workload) for c in source.claims or (source.obj,)):
            storage_class = class_of(scope, claim)
            if (
                storage_class is not None
                and not storage_class.get("allowVolumeExpansion")
                and has_own_size(storage_class)
            ):
                found.setdefault(storage_class["metadata"]["name"], (storage_class, workload.title))
    for storage_class, title in found.values():
        users = (t for t, s in audited_sources(scope) if class_of(scope, (*s.claims, s.obj)[0]) is storage_class)
        yield Finding(
            subject=ObjectRef.of(storage_class),
            field="allowVolumeExpansion",
            message="it does not allow volumes to be expanded",
            evidence=(
                f"allowVolumeExpansion is not true; it has the volumes of {join_words(dict.fromkeys((title, *users)))}",
            ),
            simulation=partial(_play, storage_class),
            fix=_fix(scope, storage_class),
        )


def _fix(scope: Scope, storage_class: Obj) -> Fix:
    provisioner = storage_class.get("provisioner")
    others = (c for c in scope.list(CLASSES) if c.get("provisioner") == provisioner)
    if provisioner not in EXPANDING and not any(c.get("allowVolumeExpansion") for c in others):
        return Fix(
            f"set allowVolumeExpansion: true if {provisioner} can expand volumes; else move the data to a class whose driver can",
            risk="with a driver that cannot, the larger request is accepted and never fulfilled",
        )
    return Fix(
        "set allowVolumeExpansion: true",
        (edit(storage_class, {"allowVolumeExpansion": True}),),
        risk="it also applies to the volumes that exist; the driver has to run with its resizer",
    )


def _play(storage_class: Obj, trial: Trial) -> Simulated:
    client = bound_claim(trial, storage_class)[0].client()
    larger = partial(client.patch, CLAIMS, NAMESPACE, "data", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})
    try:
        larger()
    except StatusError as refusal:
        for change in trial.changes:
            client.patch(CLASSES, "", storage_class["metadata"]["name"], change.body)
            larger()
        return Simulated(
            f"the API server refuses a larger size for a claim ({refusal.code})",
            "expansion",
            "refused",
            "accepted" if trial.changes else "",
            refusal.message,
            fix_helps=bool(trial.changes),
        )
    return refuted("the API server accepts a larger size for a claim", "expansion", "accepted", "accepted")
