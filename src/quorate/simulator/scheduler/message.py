"""The message for a pod that fits no node: "0/3 nodes are available: ..." (Kubernetes: framework, FitError)."""

from collections import Counter
from collections.abc import Iterable

from quorate.simulator.scheduler.cycle import Diagnosis
from quorate.simulator.scheduler.filter_status import FilterStatus

MAX_NOTE_BYTES = 1024
"""Kubernetes cuts an event's note at this length, but not the condition's message."""
NO_CLAIMS_TO_DEALLOCATE = "no new claims to deallocate"
"""PostFilter message of DynamicResources, which runs before preemption, for a pod without resource claims."""
NO_CYCLE_STATE = "not found"
"""Its message if a filter rejected the pod before DynamicResources ran; preemption does not run then."""


def fit_error(diagnosis: Diagnosis, after: str) -> str:
    """`after` is the message of the PostFilter plugins (deallocation, preemption)."""
    cause = diagnosis.pre_filter_message if diagnosis.pre_filter_message else histogram(diagnosis.statuses.values())
    text = f"0/{diagnosis.nodes} nodes are available:"
    if cause:
        text += f" {cause}."
    return f"{text} {after}" if after else text


def histogram(statuses: Iterable[FilterStatus]) -> str:
    """ "1 Insufficient cpu, 2 node(s) were unschedulable": sorted as text including the counts, as in Kubernetes."""
    counts = Counter([reason for status in statuses for reason in status.reasons])
    return ", ".join(sorted(f"{count} {reason}" for reason, count in counts.items()))


def note(text: str) -> str:
    """Cut the text to the length that an event's note allows."""
    if len(text.encode()) <= MAX_NOTE_BYTES:
        return text
    return text.encode()[: MAX_NOTE_BYTES - 4].decode(errors="ignore") + " ..."
