"""What the catalogue knows about the loss of members, beyond their number."""

from collections.abc import Sequence

from quorate.kube.clock import SECOND
from quorate.model.replication import copies_needed
from quorate.model.wording import join_words, short_duration
from quorate.software.entry import Loss
from quorate.watch.questions.owners import Owner


def cautions(owner: Owner, lost: Sequence[str], loss: Loss) -> list[str]:
    """Return sentences about a workload that has enough members without the lost ones."""
    found, software, names = owner.application.recognised, owner.application.software, join_words(lost)
    if not software.known:
        enough = "a majority" if owner.application.needed > 1 else "one member"
        return [f"Its software is not known: {enough} is assumed to be enough."]
    if software.leadership == "separate" and found.holds_data and owner.kind != "Deployment":
        return [f"Each member of {software.name} has its own data: that of {names} is unavailable meanwhile."]
    out = []
    if software.replication.factor_setting:
        copies = found.settings[software.replication.factor_setting]
        number = round(copies.number)
        if len(lost) > min(number, owner.wanted) - copies_needed(found, owner.wanted):
            kept = f"{number} {'copy' if number == 1 else 'copies'} ({copies.where or 'the default'})"
            out.append(f"Data that {software.name} keeps in {kept} may take no writes without {names}.")
    if loss in software.failover.takes:
        low, high = (
            short_duration(round(seconds * SECOND)) for seconds in found.seconds(software.failover.takes[loss])
        )
        time = high if low == high else f"up to {high}"
        if software.leadership == "elected":
            out.append(
                f"If {names if len(lost) == 1 else 'one of them'} leads, writes pause for {time} ({software.name})."
            )
        else:
            out.append(f"Some writes pause for {time}, until the others take over ({software.name}).")
    return out
