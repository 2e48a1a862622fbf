"""Marking, backing up and deleting claims, one after the other, with the user's consent."""

from collections.abc import Callable, Sequence
from functools import partial

from quorate.change.claim_removal import (
    back_up,
    backup_name,
    delete,
    keeps_volume,
    mark,
    reasons_to_keep,
    restored_claim,
    snapshot_class,
)
from quorate.change.decision import Done, Stop
from quorate.change.report import ChangePrinter
from quorate.change.run import Show, send
from quorate.cli.live_change import GOOD
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.model.claim_usage import Claim
from quorate.model.evidence import Evidence
from quorate.model.external_owners import helm_release
from quorate.model.fix import Create
from quorate.model.kubectl import commands_for
from quorate.sources.cluster.api_writer import ClusterWriter

Step = Callable[[Show], Done | Stop]


class ClaimChange:
    """A change of these claims. The methods return the exit code."""

    def __init__(self, writer: ClusterWriter, seen: Evidence, claims: Sequence[Claim], output: str) -> None:
        self.writer, self.seen, self.claims = writer, seen, claims
        self.printer = ChangePrinter(output if output in ("json", "yaml") else "text")

    def mark(self, until: Instant | None) -> int:
        """Note until when the claims are kept; None removes the notes."""
        names = ", ".join(c.obj["metadata"]["name"] for c in self.claims)
        if until is not None and (used := [c for c in self.claims if c.users]):
            return self.end("refused", *(f"{', '.join(c.users)} uses claim {c.obj['metadata']['name']}" for c in used))
        for claim in self.claims:
            send(mark(claim, until), self.writer)
        if until is None:
            return self.end("done", f"no longer marked: {names}")
        return self.end(
            "done", f"marked: {names}. Until {time_text(until)[:10]} quorate does not delete it; after that you may."
        )

    def back_up(self) -> int:
        return self._run([self._backup_of(claim) for claim in self.claims])

    def _backup_of(self, claim: Claim) -> Step:
        name, class_name = backup_name(claim, self.seen), snapshot_class(self.writer, claim)
        return partial(back_up, self.writer, claim, name, class_name)

    def delete(self, place: str, *, with_backup: bool, dry_run: bool = False) -> int:
        """Show what is lost, ask unless `place` is "", and delete the claims. Without a backup only if the user says so."""
        if reasons := [reason for claim in self.claims for reason in reasons_to_keep(claim, self.seen)]:
            return self.end("refused", *reasons)
        steps: list[Step] = []
        restored: list[str] = []
        fates: list[str] = []
        for claim in self.claims:
            if not claim.obj["spec"].get("volumeName"):
                fate = "it has no volume"
            elif keeps_volume(claim):
                fate = "its volume stays (reclaim policy Retain), and still costs"
            elif with_backup:
                fate = "its volume goes with it; the data is kept in a VolumeSnapshot"
                steps.append(self._backup_of(claim))
                restored.append(Create.of(restored_claim(claim, backup_name(claim, self.seen))))
            else:
                fate = "its volume and data are lost" + ("" if claim.volume else ", if its reclaim policy is Delete")
            steps.append(partial(delete, self.writer, claim))
            fates += [f"{claim.obj['metadata']['name']}: {fate}"] if self.printer.output != "text" else []
            text = f"delete claim {claim.obj['metadata']['name']} ({claim.size}): {fate}"
            if claim.member:
                text += f"\n  Note: if {claim.owner} gets a {claim.member} again, it starts on an empty volume"
            if release := helm_release(claim.obj):
                text += f"\n  Note: if Helm release {release[0]} still has it, its next upgrade creates it again, empty"
            self.printer.say(text)
        if dry_run:
            return self.end("planned", "--dry-run: nothing was changed", notes=fates)
        if place and not self.printer.ask(place):
            return self.end("declined", "Nothing was changed.")
        again = "\n".join(("to get the data back:", *map(str, commands_for(restored, as_yaml=True))))
        return self._run(steps, [again] if restored else [])

    def _run(self, steps: Sequence[Step], notes: Sequence[str] = ()) -> int:
        """Take the steps, until one cannot be completed. `notes` are shown if all are."""
        summaries: list[str] = []
        for step in steps:
            result = step(self.printer.step)
            if isinstance(result, Stop):
                return self.end("stopped", *summaries, result.reason)
            summaries.append(result.summary)
        return self.end("done", *summaries, notes=notes)

    def end(self, state: str, *results: str, notes: Sequence[str] = ()) -> int:
        self.printer.end({"state": state, "result": "\n".join(results), **({"notes": list(notes)} if notes else {})})
        return 0 if state in GOOD else 1
