"""`quorate alerts notify`: send a test message to destinations of `quorate watch --notify`."""

from collections.abc import Sequence

from quorate.report.document import Document, Paragraph
from quorate.report.formats import Formats
from quorate.watch.notify.delivery import DeliveryError, PartlyDeliveredError, send_trial
from quorate.watch.notify.destinations import Destination


def send_tests(destinations: Sequence[Destination]) -> Formats:
    """Send the message to each destination, and return what happened."""
    results = [(destination.label, _send(destination)) for destination in destinations]
    return Formats(
        kind="NotificationTest",
        exit_code=int(any(error for _, error in results)),
        data=lambda: {"deliveries": [{"destination": to, "sent": not error, "error": error} for to, error in results]},
        document=lambda _: Document("", [Paragraph(f"{to}: {error or 'sent'}") for to, error in results]),
    )


def _send(destination: Destination) -> str:
    """Return the error, or "" if the message was delivered."""
    try:
        send_trial(destination)
    except (DeliveryError, PartlyDeliveredError) as error:
        return str(error)
    return ""
