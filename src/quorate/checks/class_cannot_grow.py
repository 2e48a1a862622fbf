"""The storage class does not allow volumes to be expanded, so there is no quick way out when one is full."""

from collections.abc import Iterator
from functools import partial

from quorate.audit.changes import ObjectRef, patched
from quorate.audit.finding import AuditProof, Finding, Fix
from quorate.audit.provisioners import EXPANDING, has_own_size
from quorate.audit.resources import CLAIMS, CLASSES, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._storage import audited_sources, claim_sources, class_of
from quorate.checks._storage_trial import NAMESPACE, bound_claim
from quorate.kube.errors import StatusError
from quorate.model.wording import join_words
from quorate.simulator.runtime.plan import Obj

ID = "class-cannot-grow"
TITLE = "Volumes of the class cannot be expanded"
SEVERITY = "warning"
SOURCES = ("a15", "p2")
EVIDENCE = "allowVolumeExpansion of the classes that hold data, and their provisioners"
PROOF = "a larger request for a bound claim, in the simulated API server"
FIX = "allowVolumeExpansion: true if the driver can expand volumes; else a new class, to which the data is moved"
SILENT = (
    "caches; folders, file shares and disks of nodes, whose size a claim does not decide; a class that is not among the manifests. "
    "That a class allows expansion does not prove that its driver can do it"
)
NEEDS = (SETS, CLASSES)


def detect(scope: Scope) -> Iterator[Finding]:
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
            ID,
            ObjectRef.of(storage_class),
            "allowVolumeExpansion",
            "it does not allow volumes to be expanded",
            (f"allowVolumeExpansion is not true; it has the volumes of {join_words(dict.fromkeys((title, *users)))}",),
            partial(_play, storage_class),
            _fix(scope, storage_class),
        )


def _fix(scope: Scope, storage_class: Obj) -> Fix:
    name, provisioner = storage_class["metadata"]["name"], storage_class.get("provisioner")
    others = (c for c in scope.list(CLASSES) if c.get("provisioner") == provisioner)
    if provisioner not in EXPANDING and not any(c.get("allowVolumeExpansion") for c in others):
        return Fix(
            f"set allowVolumeExpansion: true if {provisioner} can expand volumes; else move the data to a class whose driver can",
            caveat="with a driver that cannot, the larger request is accepted and never fulfilled",
        )
    command = f"kubectl patch storageclass {name} -p '{{\"allowVolumeExpansion\":true}}'"
    return Fix(
        "set allowVolumeExpansion: true",
        (patched(storage_class, {"allowVolumeExpansion": True}),),
        (command,) if scope.is_live else (),
        "it also applies to the volumes that exist; the driver has to run with its resizer",
    )


def _play(storage_class: Obj, trial: Trial) -> AuditProof:
    client = bound_claim(trial, storage_class)[0].client()
    larger = partial(client.patch, CLAIMS, NAMESPACE, "data", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})
    try:
        larger()
    except StatusError as refusal:
        for change in trial.changes:
            client.patch(CLASSES, "", storage_class["metadata"]["name"], change.patch)
            larger()
        return AuditProof(
            "played",
            f"the API server refuses a larger size for a claim ({refusal.code})",
            "expansion",
            "refused",
            "accepted" if trial.changes else "",
            refusal.message,
            fix_helps=bool(trial.changes),
        )
    return AuditProof(
        "refuted", "the API server accepts a larger size for a claim", "expansion", "accepted", "accepted"
    )
