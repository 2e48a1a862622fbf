"""What the catalogue knows about the loss of members, beyond their number."""

from collections.abc import Sequence

from quorate.kube.clock import SECOND
from quorate.model.wording import join_words, short_duration
from quorate.software.configuration import configuration_of
from quorate.software.entry import Loss
from quorate.software.recognition import Recognised, recognise
from quorate.watch.needs import config_maps_of
from quorate.watch.questions.owners import Owner

COPIES_ONLY = r"^\w*REPLICATION_MODE=(?:slave|replica|secondary)"


def software_of_owner(owner: Owner) -> Recognised:
    """Recognise the software as `needs.software_of` does. The first pod stands for a template that was not read."""
    obj = owner.obj or {"metadata": {"name": owner.name}, "spec": {"template": owner.pods[0]}}
    return recognise(configuration_of(obj, config_maps_of(obj, owner.config_maps)))


def fixed_primary(owner: Owner, found: Recognised) -> str:
    """Return the member that takes all writes, and that no other one replaces; "" if there is none, or it is the only one."""
    if found.software.leadership != "fixed" or owner.wanted < 2 or found.found(COPIES_ONLY):
        return ""
    return next(iter(owner.ordinals), "")


def cautions(owner: Owner, found: Recognised, lost: Sequence[str], loss: Loss) -> list[str]:
    """Return sentences about a workload that has enough members without the lost ones."""
    software, names = found.software, join_words(lost)
    if not software.known:
        return ["Its software is not known: a majority is assumed to be enough."]
    if software.leadership == "separate" and found.holds_data and owner.kind != "Deployment":
        return [f"Each member of {software.name} has its own data: that of {names} is unavailable meanwhile."]
    out = []
    if software.copies:
        copies = found.settings[software.copies]
        number = round(copies.number)
        spare = {"one": number - 1, "majority": (number - 1) // 2, "all": 0}[software.needed]
        if software.needed_setting:
            spare = number - round(found.settings[software.needed_setting].number)
        if len(lost) > spare:
            kept = f"{number} {'copy' if number == 1 else 'copies'} ({copies.where or 'the default'})"
            out.append(f"Data that {software.name} keeps in {kept} may take no writes without {names}.")
    if loss in software.takeover:
        low, high = (short_duration(round(seconds * SECOND)) for seconds in found.seconds(software.takeover[loss]))
        time = high if low == high else f"up to {high}"
        if software.leadership == "elected":
            out.append(
                f"If {names if len(lost) == 1 else 'one of them'} leads, writes pause for {time} ({software.name})."
            )
        else:
            out.append(f"Some writes pause for {time}, until the others take over ({software.name}).")
    return out
