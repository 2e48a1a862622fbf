"""Deliver one notification by HTTP or SMTP. Errors never contain a URL, a password or what a web server answered."""

import contextlib
import smtplib
import ssl
from collections.abc import Mapping
from email.message import EmailMessage
from email.utils import formatdate
from urllib.parse import unquote, urlsplit

import urllib3

from quorate.system.http_client import NoResponseError, failure_reason, pool_manager, request
from quorate.watch.notify.destinations import Destination

TIMEOUT = 10.0
"""Seconds for each step of a connection."""
REFUSED_BODY = (400, 413, 415, 422)


class DeliveryError(Exception):
    """A notification was not delivered.

    retry_after   the seconds for which the server asks to wait; 0 if it does not
    is_refused    whether the server refuses this very message, so that the next one may pass
    """

    def __init__(self, message: str, retry_after: float = 0, is_refused: bool = False) -> None:
        super().__init__(message)
        self.retry_after, self.is_refused = retry_after, is_refused


def post(address: str, body: bytes, key: str) -> None:
    """POST JSON. `key` is the same in each attempt. Redirects are not followed. Raises DeliveryError."""
    url = urlsplit(address)
    headers = {"Content-Type": "application/json", "Idempotency-Key": key}
    if url.username:
        headers |= urllib3.make_headers(
            basic_auth=unquote(f"{url.username}:{url.password or ''}"), basic_auth_encoding="utf-8"
        )
    bare = url._replace(netloc=url.netloc.rpartition("@")[2]).geturl()
    try:
        with pool_manager(bare) as pool:
            response = request(pool, "POST", bare, body=body, headers=headers, timeout=TIMEOUT, preload_content=False)
            response.close()
    except NoResponseError as error:
        raise DeliveryError(str(error)) from None
    except urllib3.exceptions.HTTPError:
        raise DeliveryError("the proxy has no usable address") from None
    if 300 <= response.status < 400:
        raise DeliveryError(f"HTTP {response.status}: redirects are not followed; give the final URL")
    if response.status >= 400:
        wait = 0.0
        with contextlib.suppress(urllib3.exceptions.InvalidHeader, ValueError, OverflowError):
            wait = urllib3.Retry().get_retry_after(response) or 0
        raise DeliveryError(f"HTTP {response.status}", wait, response.status in REFUSED_BODY)


def send_mail(destination: Destination, headers: Mapping[str, str], text: str) -> None:
    """Send plain text. The values of `headers` are single lines. Raises DeliveryError."""
    server = destination.server
    assert server is not None
    message = EmailMessage()
    own = {"From": server.sender, "To": ", ".join(destination.recipients), "Date": formatdate(usegmt=True)}
    for name, value in {**own, **headers}.items():
        message[name] = value
    message.set_content(text, cte="quoted-printable")
    try:
        if server.scheme == "smtps":
            client: smtplib.SMTP = smtplib.SMTP_SSL(
                server.host, server.port, timeout=TIMEOUT, context=ssl.create_default_context()
            )
        else:
            client = smtplib.SMTP(server.host, server.port, timeout=TIMEOUT)
        with contextlib.closing(client):
            if server.scheme == "smtp":
                client.starttls(context=ssl.create_default_context())
            if server.user:
                client.login(server.user, server.password)
            refused = client.send_message(message, server.sender, destination.recipients)
            with contextlib.suppress(OSError):  # the server has taken the message
                client.quit()
    except smtplib.SMTPNotSupportedError:
        raise DeliveryError(
            "the server offers no STARTTLS or no login; a relay without them is smtp+plain://"
        ) from None
    except smtplib.SMTPAuthenticationError as error:
        raise DeliveryError(f"SMTP {error.smtp_code}: the user or the password is refused") from None
    except smtplib.SMTPRecipientsRefused as error:
        raise DeliveryError(f"the server refuses {', '.join(error.recipients)}") from None
    except smtplib.SMTPResponseException as error:
        is_refused = isinstance(error, smtplib.SMTPDataError) and error.smtp_code >= 500
        raise DeliveryError(f"SMTP {error.smtp_code}", is_refused=is_refused) from None
    except OSError as error:
        raise DeliveryError(failure_reason(error)) from None
    if refused:
        raise PartlyDeliveredError(f"the server refuses {', '.join(refused)}")


class PartlyDeliveredError(Exception):
    """Some recipients have the message, so it is not sent again. The text names the others."""
