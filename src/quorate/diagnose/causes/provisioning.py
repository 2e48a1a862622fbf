"""Causes for which no volume is provisioned."""

import re
from collections import Counter

from quorate.checks import misconfigurations
from quorate.checks.misconfigurations import is_statically_provisioned
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logs.messages import last_error
from quorate.diagnose.nodes.scheduling import find_unschedulable
from quorate.diagnose.nodes.states import format_quantity
from quorate.diagnose.storage import (
    CLASSES,
    LIST_CLASSES,
    NO_PROVISIONER,
    PendingClaim,
    change_class,
    concerned_objects,
    has_class_name,
    list_names,
    pending_claims,
    repeated_provisioning,
    waits_for_node,
)
from quorate.kube import Obj
from quorate.kube.claims import default_class, has_class, storage_class_name
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import annotations_of, name_of, resources_of, status_of
from quorate.kube.pod import is_terminating
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import get, grep, logs
from quorate.model.components import find_component, words_of
from quorate.model.fix import Fix
from quorate.model.wording import plural, verb

_EXTERNAL = lazy_regex(r"external provisioner [\"']([^\"']+)[\"']")


@cause(
    "The storage provisioner does not respond",
    "scheduling",
    "mechanism",
    needs=("persistentvolumeclaims", "storageclasses", "events", "csidrivers"),
)
def provisioner_silent(case: Case) -> Hypothesis | None:
    """The claim waits for a provisioner that reports nothing: it does not run, or does not handle this class."""
    claims = [p for p in pending_claims(case) if _silent(case, p)]
    if not claims:
        return None
    claim = claims[0]
    age = None if claim.since is None else case.now - claim.since
    assessment = claim.assess(
        0.5, f"claim {claim.name} is Pending" + (f" for {human_duration(age)}" if age is not None else "")
    )
    waiting = claim.newest_event("ExternalProvisioning")
    provisioner = _provisioner(claim)
    started = claim.newest_event("Provisioning")
    if waiting is not None:
        assessment.suggests(
            f"it waits for {provisioner} ({plural(waiting.count, 'time')})", f"event on {claim.label}", waiting.first
        )
    elif provisioner:
        assessment.notes(
            f"its class names the provisioner {provisioner}", f"StorageClass/{claim.class_name} provisioner"
        )
    if started is not None:
        assessment.contradicts(f"{provisioner} has started: {started.message}", f"event on {claim.label}", started.last)
    elif claim.events:
        assessment.notes(
            f"{provisioner or 'the provisioner'} has reported nothing about it", f"events on {claim.label}"
        )
    elif case.was_read("events"):
        # A provisioner that fails retries and emits an event each time.
        assessment.missing("no events about it are left, and only they would show a failure")
    else:
        assessment.contradicts("the events were not read, and only they would show that the provisioner fails")
    drivers = case.evidence.list("csidrivers.storage.k8s.io")
    driver_names = {name_of(d) for d in drivers}
    if (
        provisioner
        and "/" not in provisioner
        and case.evidence.was_read("csidrivers.storage.k8s.io")
        and provisioner not in driver_names
    ):
        assessment.suggests(f"no CSI driver {provisioner} is registered", f"CSIDriver/{provisioner}")
    sentence = (
        f"claim {list_names(claims)} cannot be bound: {provisioner or 'the provisioner'} "
        f"{'has started but not finished' if started else 'does nothing: it is not installed, or does not run' if claim.events else 'has not created its volume'}"
    )
    advice = Fix(
        f"Check that {provisioner or 'the provisioner'} runs, and read its log",
        (
            get("storageclass", claim.class_name, o="jsonpath={.provisioner}"),
            get("csidrivers"),
            get("pods", A=True) | grep("csi|provisioner", i=True, E=True),
        ),
    )
    component, objects = find_component(case.evidence, words_of(provisioner)), concerned_objects(case, claims)
    error = (
        last_error(case.evidence, component.subject, (claim.name, claim.class_name)) if component is not None else None
    )
    if error is not None:
        at = error.component
        sentence += f": {at.label} in {at.namespace} says: {error.text}"
        assessment.suggests(error.text, error.where)
        objects = [at.label, *objects]
        advice = error.advice("creates the volume")
    return assessment.finding(
        sentence, advice, objects, suspect=component.subject if component is not None and component.is_down else None
    )


def _named_provisioner(claim: PendingClaim) -> str:
    annotation = annotations_of(claim.obj).get("volume.kubernetes.io/storage-provisioner")
    return str((claim.storage_class or {}).get("provisioner") or annotation or "")


def _provisioner(claim: PendingClaim) -> str:
    waiting = claim.newest_event("ExternalProvisioning")
    named = _EXTERNAL.search(waiting.message) if waiting is not None else None
    return _named_provisioner(claim) or (named[1] if named is not None else "")


def _silent(case: Case, claim: PendingClaim) -> bool:
    if claim.volume_name or waits_for_node(claim) or is_terminating(claim.obj):
        return False
    failed = claim.newest_event("ProvisioningFailed")
    if failed is not None or repeated_provisioning(claim) is not None:
        return False
    classless = claim.storage_class is None and (
        has_class_name(claim.obj) or default_class(case.evidence.list(CLASSES)) is None
    )
    if classless and claim.newest_event("ExternalProvisioning") is None:
        return False
    if _provisioner(claim) == NO_PROVISIONER:
        return False
    started = claim.newest_event("Provisioning") is not None
    return claim.since is None or case.now - claim.since >= (3 * MINUTE if started else 45 * SECOND)


_MODES = lazy_regex(
    r"MULTI_NODE|multi[ -]?(?:writer|node)|access ?modes?.{0,60}(?:not supported|unsupported|invalid)|only supports? .{0,60}access|"
    r"(?:not support|unsupported|invalid).{0,40}(?:access ?mode|ReadWriteMany|volume capabilit)",
    re.I,
)


@cause(
    "Volume provisioning failed",
    "scheduling",
    "mechanism",
    needs=("persistentvolumeclaims", "storageclasses", "events"),
)
def provisioning_failed(case: Case) -> Hypothesis | None:
    """The provisioner tries to create the volume and fails."""
    found = []
    for claim in pending_claims(case):
        event = claim.newest_event(
            "ProvisioningFailed", "ProvisioningCleanupFailed", "ExternalExpanding"
        ) or repeated_provisioning(claim)
        if (
            event is None
            or ("storageclass" in event.message and "not found" in event.message)
            or NO_PROVISIONER in event.message
        ):
            continue
        succeeded = claim.newest_event("ProvisioningSucceeded")
        if succeeded is None or succeeded.last < event.last:
            found.append((claim, event))
    if not found:
        return None
    claim, event = found[0]
    assessment, where = claim.assess(0.3, f"claim {claim.name} is Pending"), f"event on {claim.label}"
    if event.reason == "Provisioning":
        # Each try emits two events, and the rate limit for events then suppresses the second one, which has the error.
        assessment.suggests(
            f"provisioning started {plural(event.count, 'time')} and never finished: every try fails",
            where,
            event.first,
        )
        assessment.missing("the error is not known: repeated events are suppressed, and events expire after an hour")
    else:
        assessment.proves(event.message, where, event.first)
    if event.count > 1:
        assessment.notes(f"reported {plural(event.count, 'time')}", f"event on {claim.label}", event.last)
    provisioner = _named_provisioner(claim) or "the provisioner"
    waiting = [f for f, _ in found]
    sentence = f"claim {list_names(waiting)} cannot be bound: {provisioner} fails to create its volume"
    meaning = case.meaning_of(event.message) if event.reason != "Provisioning" else None
    if event.reason != "Provisioning":
        sentence += f": {f'{meaning.text}: ' if meaning is not None else ''}{event.message}"
    advice = Fix(
        f"{meaning.advice}. The provisioner retries by itself"
        if meaning is not None and meaning.advice
        else f"Fix the error that {provisioner} reports (storage quota, parameters of the class, credentials): it retries by itself",
        (case.describe("pvc", claim.name), get("storageclass", claim.class_name, o="yaml")),
    )
    modes = [m for m in claim.obj["spec"].get("accessModes") or () if m != "ReadWriteOnce"]
    if modes and event.reason != "Provisioning" and _MODES.search(event.message):
        sentence = f"claim {list_names(waiting)} cannot be bound: it asks for {'/'.join(modes)}, which {provisioner} cannot do: {event.message}"
        advice = Fix(
            "Create the claim again, where it comes from (a manifest, a chart), with ReadWriteOnce if one node is enough for its pods, or "
            "with a class of shared files (NFS, CephFS, EFS, Azure Files, Filestore): its access modes cannot be changed",
            (case.describe("pvc", claim.name), get("storageclass")),
        )
    return assessment.finding(
        sentence,
        advice,
        [*concerned_objects(case, waiting), f"StorageClass/{claim.class_name}"],
        title=meaning.title() if meaning is not None else "",
    )


CAPACITIES = "csistoragecapacities.storage.k8s.io"
_REASON = "did not have enough free storage"


@cause(
    "No node has enough free storage", "scheduling", needs=("pods", "events", "csistoragecapacities", "storageclasses")
)
def storage_capacity(case: Case) -> Hypothesis | None:
    """No node has enough free storage for the pod's claim, as far as the storage driver tells the scheduler."""
    waiting = find_unschedulable(case, _REASON)
    if waiting is None:
        return None
    assessment = waiting.assess(case)
    claim = next((c for c in pending_claims(case) if c.storage_class is not None), None)
    if claim is None:
        advice = Fix("Free storage on a node, or claim less", (get("csistoragecapacities", A=True),))
        return assessment.finding(
            f"{names(waiting.pods)} cannot be scheduled: no node has enough free storage", advice=advice
        )
    driver, need = str((claim.storage_class or {}).get("provisioner")), _size(claim)
    known = [c for c in case.evidence.list(CAPACITIES) if c.get("storageClassName") == claim.class_name]
    sentence = (
        f"{names(waiting.pods)} cannot be scheduled: no node is known to have {need} free for class {claim.class_name}"
    )
    component = find_component(case.evidence, words_of(driver))
    error = (
        last_error(case.evidence, component.subject, (claim.class_name, "CSIStorageCapacity")) if component else None
    )
    objects = [p.label for p in waiting.pods]
    commands = [get("csistoragecapacities", A=True) | grep(claim.class_name)]
    if known:
        largest = max(parse(str(c.get("capacity") or "0")) for c in known)
        sentence += f"; the most on one is {format_quantity('memory', largest)}"
        assessment.suggests(f"{driver} reports at most {format_quantity('memory', largest)}", "CSIStorageCapacities")
        return assessment.finding(
            sentence, Fix("Free storage on a node, add some, or claim less", tuple(commands)), objects
        )
    summary = f"Let {driver} tell the scheduler how much is free: its controller publishes CSIStorageCapacities"
    if case.evidence.was_read(CAPACITIES):
        sentence += f", as {driver} publishes no capacity for it"
        assessment.suggests(f"there is no CSIStorageCapacity for class {claim.class_name}", "CSIStorageCapacities")
    if component is not None:
        at = component.subject
        commands.append(logs(at.argument, at.namespace, all_containers=True))
        objects = [at.label, *objects]
    if error is not None:
        sentence += f": {error.component.label} in {error.component.namespace}, its driver, says: {error.text}"
        assessment.suggests(error.text, error.where)
        summary = error.remedy
    return assessment.finding(
        sentence,
        Fix(summary, tuple(commands)),
        objects,
        suspect=component.subject if component is not None and component.is_down else None,
    )


def _size(claim: PendingClaim) -> str:
    return str(resources_of(claim.obj["spec"], "requests").get("storage") or "enough")


@cause(
    "The storage class does not exist",
    "scheduling",
    needs=("persistentvolumeclaims", "persistentvolumes", "storageclasses", "events"),
)
def storage_class_missing(case: Case) -> Hypothesis | None:
    """The claim names a storage class that does not exist."""
    classes_read = case.evidence.was_read(CLASSES)
    found = []
    for claim in pending_claims(case):
        event = claim.newest_event("ProvisioningFailed")
        is_reported = event is not None and "storageclass" in event.message and "not found" in event.message
        missing = misconfigurations.storage_class_missing(case.scope, claim.obj, ())
        if missing is not None and not claim.volume_name and (is_reported or classes_read):
            found.append((claim, event if is_reported else None, missing))
    if not found:
        return None
    claim, event, (meant, fix) = found[0]
    assessment = claim.assess(0.3, f"claim {claim.name} is Pending")
    if classes_read:
        assessment.proves(f"there is no storage class {claim.class_name}", f"{claim.label} spec.storageClassName")
    else:
        assessment.missing("the storage classes were not read, so it may exist by now")
    if event is not None:
        assessment.proves(event, claim.label)
    classes = [name_of(c) for c in case.evidence.list(CLASSES)]
    alternatives = f"; there {verb(classes, 'is')} {', '.join(classes)}" if classes else ""
    waiting = [f for f, *_ in found]
    default = default_class(case.evidence.list(CLASSES))
    other, create = meant or (name_of(default) if default is not None else ""), as_advice(fix).title
    by_hand = _made_by_hand(case, classes) if classes_read and not meant else None
    if by_hand is not None:
        name, other_class = name_of(by_hand), storage_class_name(by_hand)
        create = (
            f"Create a PersistentVolume with storageClassName {claim.class_name} for it, as {name} is one with {other_class}, which is no class "
            "of the cluster either"
        )
    advice = change_class(case, claim, other, create)
    sentence = (
        f"claim {list_names(waiting)} cannot be bound: storage class {claim.class_name} does not exist{alternatives}"
    )
    return assessment.finding(sentence, advice, concerned_objects(case, waiting))


def _made_by_hand(case: Case, classes: list[str]) -> Obj | None:
    """Return a bound volume whose class does not exist: such names only pair claims with volumes that people create."""
    return next(
        (
            v
            for v in case.all_volumes
            if storage_class_name(v) not in ("", *classes)
            and is_statically_provisioned(v)
            and v["spec"].get("claimRef")
        ),
        None,
    )


@cause(
    "The PVC has no storage class, so no volume is provisioned",
    "scheduling",
    "mechanism",
    needs=("persistentvolumeclaims", "storageclasses", "events"),
)
def storage_class_unset(case: Case) -> Hypothesis | None:
    """The claim has no storage class, so no provisioner creates a volume for it, and no existing volume fits it."""
    claims = [p for p in pending_claims(case) if not (has_class_name(p.obj) or p.volume_name or p.delayed)]
    if not claims:
        return None
    classes_read = case.evidence.was_read(CLASSES)
    default = default_class(case.evidence.list(CLASSES))
    used = Counter(c["spec"].get("storageClassName") for c in case.evidence.list("persistentvolumeclaims"))
    likely = max(map(name_of, case.evidence.list(CLASSES)), key=lambda name: used[name], default="")
    fixes = [
        misconfigurations.storage_class_unset(case.scope, p.obj, case.claims, likely)
        for p in claims
        if not has_class(p.obj)
    ]
    if None in fixes:
        return None
    volumes = [v for v in case.all_volumes if not v["spec"].get("storageClassName")]
    if volumes and has_class(claims[0].obj):
        return None  # It needs an existing volume: no_matching_volume.py explains why none fits.
    claim = claims[0]
    event = claim.newest_event("FailedBinding")
    assessment = claim.assess(0.4, f"claim {claim.name} is Pending and names no storage class")
    if event is not None:
        assessment.proves(event, claim.label)
    if all(status_of(p.obj).get("phase") and not has_class(p.obj) for p in claims):
        text = "a default class would have been set in it when it was created"
        assessment.suggests(text, f"{claim.label} spec.storageClassName")
    if classes_read and default is None:
        assessment.suggests("no storage class is the default", "StorageClass annotations")
    elif not classes_read:
        assessment.missing("the storage classes were not read")
    sentence = (
        f"claim {list_names(claims)} cannot be bound: it names no storage class, and "
        f"{'it asks for none' if has_class(claim.obj) else 'there is no default'}"
    )
    existing = {str(v["spec"]["storageClassName"]) for v in case.all_volumes if _is_free(v)}
    hint = f". The volumes that are free are of class {', '.join(sorted(existing))}" if existing else ""
    if has_class(claim.obj):
        # A default class would do nothing for this claim, and would change where everybody else's new volumes go.
        by_hand = (
            'storageClassName "" asks for a volume that a person creates, whatever the default class is. If the data is on a disk '
            f"already, it needs a PersistentVolume without a class{hint}"
        )
        if case.evidence.was_read("persistentvolumes"):
            advice = change_class(case, claim, name_of(default) if default is not None else likely, by_hand)
        else:
            risk = "the volumes were not read: one of them may have its data, and with a class it gets an empty one"
            advice = Fix(by_hand, (LIST_CLASSES, get("pv")), risk)
    else:
        advice = as_advice(next(filter(None, fixes)), also=hint)
    return assessment.finding(sentence, advice, concerned_objects(case, claims))


def _is_free(volume: Obj) -> bool:
    return bool(volume["spec"].get("storageClassName")) and status_of(volume).get("phase") == "Available"
