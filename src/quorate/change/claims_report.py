"""The output of quorate claims."""

from collections.abc import Iterator, Sequence
from typing import Any

from quorate.engine.report import input_warnings
from quorate.inputs.given import Input
from quorate.kube import quantity
from quorate.kube.claims import annotation, capacity, reclaim_policy, storage_class_name
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import name_of, status_of
from quorate.kube.times import human_duration, optional_time_text, parse_time
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.command import quorate
from quorate.model.evidence import Evidence
from quorate.model.not_judged import with_shown_names
from quorate.model.redaction import sanitize
from quorate.model.storage.claim_usage import KEPT, WORKLOADS, Claim, claims_of, released_volumes
from quorate.model.upgrades.renames import renames_among
from quorate.report.document import Block, Document, Gap, Paragraph, code, table
from quorate.report.formats import Formats

Row = dict[str, Any]
GB = 2**30
"""As providers of storage count it."""
LOST, RETAINED = "data is lost", "volume is kept"


def claims_formats(seen: Evidence, claims: Sequence[Claim], given: Input, price: float, *, everything: bool) -> Formats:
    """Return the unused PVCs, or all with `everything`, and the Released volumes."""
    namespace = given.scope or ""
    renames = renames_among(claims_of(seen))
    successors = {key_of(claim.obj): rename.owner for rename in renames for claim in rename.old}
    rows = [claim_row(c, price, successors.get(key_of(c.obj), "")) for c in claims if everything or not c.users]
    released = [_volume_row(v, price) for v in released_volumes(seen, namespace) if not given.has_selection]
    data = {"claims": rows, "releasedVolumes": released, "notes": _notes(seen, rows)}
    blocks = list(_blocks(data, len(claims), seen, namespace))
    shown = {key_of(claim.obj) for claim in claims}
    for rename in (r for r in renames if any(key_of(claim.obj) in shown for claim in (*r.old, *r.new))):
        text = f"{with_shown_names(rename.sentence)}: {rename.likeness}. {rename.fix.title}:"
        adopt = str(rename.adopt.for_cluster(given.kubeconfig_options))
        blocks += [Gap(), Paragraph(f"Warning: {text}", "warning"), *code([adopt])]
    return Formats(
        kind="ClaimList",
        exit_code=2 if any(not c.users for c in claims) and any(map(seen.why_unread, WORKLOADS)) else 0,
        data=lambda: data,
        document=lambda format: Document("" if format == "text" else "PersistentVolumeClaims", blocks),
        warnings=input_warnings(given),
    ).lacking(given.not_judged)


def claim_row(claim: Claim, price: float, successor: str = "") -> Row:
    meta, spec = claim.obj["metadata"], claim.obj["spec"]
    volume = claim.volume or {"spec": {}}
    return {
        "kind": "PersistentVolumeClaim",
        "namespace": meta["namespace"],
        "name": meta["name"],
        "state": "used" if claim.users else "unused",
        "usedBy": list(claim.users),
        "unusedSince": optional_time_text(claim.since),
        "unusedSinceIs": None if claim.since is None else "exact" if claim.exact else "at least",
        "owner": claim.owner,
        "ownerState": claim.idle,
        "pod": claim.member,
        "replacedBy": successor,
        "size": claim.size,
        "storageClass": storage_class_name(claim.obj),
        "volume": spec.get("volumeName") or "",
        "reclaimPolicy": reclaim_policy(volume) or "",
        "lastBackup": optional_time_text(claim.backup),
        "deleteAfter": optional_time_text(claim.delete_after),
        "keptBecause": "",
        "costPerMonth": _cost(claim.size if spec.get("volumeName") else "0", price),
    }


def _volume_row(volume: dict[str, Any], price: float) -> Row:
    """Return a volume with the keys of a PVC: those of the PVC that it had."""
    claim, spec = volume["spec"].get("claimRef") or {}, volume["spec"]
    since = status_of(volume).get("lastPhaseTransitionTime")
    return {
        "kind": "PersistentVolumeClaim",
        "namespace": claim.get("namespace") or "",
        "name": claim.get("name") or "",
        "state": "released",
        "usedBy": [],
        "unusedSince": since,
        "unusedSinceIs": "exact" if since else None,
        "owner": "",
        "ownerState": "",
        "pod": "",
        "replacedBy": "",
        "size": capacity(volume),
        "storageClass": storage_class_name(volume),
        "volume": name_of(volume),
        "reclaimPolicy": spec.get("persistentVolumeReclaimPolicy") or "",
        "lastBackup": None,
        "deleteAfter": None,
        "keptBecause": sanitize(annotation(volume, KEPT) or ""),
        "costPerMonth": _cost(capacity(volume), price),
    }


def _cost(size: str, price: float) -> float | None:
    return round(float(quantity.parse(size)) / GB * price, 2) if price else None


def _notes(seen: Evidence, rows: list[Row]) -> list[str]:
    notes = []
    if not (seen.was_read(SNAPSHOTS) or seen.why_unread(SNAPSHOTS)):
        notes.append("this cluster does not support VolumeSnapshots; only Velero backups are detected")
    if any(r["state"] == "unused" and r["unusedSince"] is None for r in rows):
        notes.append("some ages are unknown: Kubernetes records when a PVC became unused only since 1.37")
    if seen.unread:
        effect = "; PVCs that these use may be listed as unused" if any(map(seen.why_unread, WORKLOADS)) else ""
        notes.append(f"not read: {', '.join(u.resource for u in seen.unread)}{effect}")
    return notes


def _blocks(document: dict[str, Any], number: int, seen: Evidence, namespace: str) -> Iterator[Block]:
    now = seen.now
    no_backup = "unknown" if seen.why_unread(SNAPSHOTS) else "none found"
    where = f" in namespace {namespace}" if namespace else ""
    rows, released = document["claims"], document["releasedVolumes"]
    unused = [r for r in rows if r["state"] == "unused"]
    if rows:
        yield _table([_claim_cells(r if not namespace else {**r, "namespace": ""}, now, no_backup) for r in rows])
    if unused:
        yield Paragraph(
            f"{len(unused)} of {number} PVCs{where} {'is' if len(unused) == 1 else 'are'} unused{_sum(unused)}."
        )
    elif not number:
        yield Paragraph(f"No PVCs found{where}{': choose another with -n, or all with -A' if namespace else ''}.")
    else:
        yield Paragraph(f"None of the {number} PVCs{where} is unused.")
    if released:
        yield Gap()
        yield Paragraph("Released volumes, whose PVCs were deleted. They still cost money:")
        yield _table([_volume_cells(r, now) for r in released])
        yield Paragraph(f"Total{_sum(released)}. To delete one with its data: {quorate('claims', 'delete', 'pv/NAME')}")
    for note in document["notes"]:
        yield Paragraph(f"Note: {note}")


def _sum(rows: list[Row]) -> str:
    total = "0"
    for row in rows:
        total = quantity.add(total, row["size"])
    cost = sum(r["costPerMonth"] or 0 for r in rows)
    return (f": {total}" if rows else "") + (f", {cost:.2f} a month" if cost else "")


def _claim_cells(row: Row, now: Instant, no_backup: str) -> Row:
    belonged, state = row["pod"] or with_shown_names(row["owner"]), row["ownerState"]
    reason = f" ({state})" if state else ""
    until = row["deleteAfter"] or ""
    return {
        "NAMESPACE": row["namespace"],
        "PVC": row["name"],
        "SIZE": row["size"],
        "CLASS": row["storageClass"],
        "UNUSED FOR": "in use" if row["usedBy"] else _age(row, now),
        "BELONGS TO": f"{belonged}{reason}",
        "LAST BACKUP": f"{_since(row['lastBackup'], now)} ago" if row["lastBackup"] else no_backup,
        "IF DELETED": {"Retain": RETAINED, "": ""}.get(row["reclaimPolicy"], LOST),
        "KEPT UNTIL": until[:10] + (" (expired)" if until and parse_time(until) < now else ""),
        "COST/MONTH": _money(row["costPerMonth"]),
    }


def _volume_cells(row: Row, now: Instant) -> Row:
    return {
        "VOLUME": row["volume"],
        "SIZE": row["size"],
        "CLASS": row["storageClass"],
        "RELEASED FOR": _age(row, now),
        "FORMER PVC": f"{row['namespace']}/{row['name']}",
        "KEPT BECAUSE": row["keptBecause"],
        "COST/MONTH": _money(row["costPerMonth"]),
    }


def _money(cost: float | None) -> str:
    return "" if cost is None else f"{cost:.2f}"


def _age(row: Row, now: Instant) -> str:
    more = " or more" if row["unusedSinceIs"] == "at least" else ""
    return f"{_since(row['unusedSince'], now)}{more}" if row["unusedSince"] else "unknown"


def _since(text: str, now: Instant) -> str:
    return human_duration(max(now - parse_time(text), 0))


def _table(rows: list[Row]) -> Block:
    """Leave out the columns that are empty."""
    heads = [head for head in rows[0] if any(row[head] for row in rows)]
    return table(heads, ([row[head] for head in heads] for row in rows), keys=1 + ("NAMESPACE" in heads))
