"""The rules for names, labels and keys, with the messages of apimachinery/pkg/util/validation.

Each function returns the errors, and () for a valid text.
"""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from quorate.kube.regexes import lazy_regex

# These accept what the expressions in the messages accept, without backtracking.
_NAME = lazy_regex(r"[A-Za-z0-9][-A-Za-z0-9_.]*+(?<![-_.])")
_DNS1123_LABEL = lazy_regex(r"[a-z0-9][-a-z0-9]*+(?<!-)")
_DNS1123_SUBDOMAIN = lazy_regex(r"[a-z0-9][-a-z0-9]*+(?<!-)(?:\.[a-z0-9][-a-z0-9]*+(?<!-))*")
_DNS1035_LABEL = lazy_regex(r"[a-z][-a-z0-9]*+(?<!-)")
_WHOLE = lazy_regex(r"[+-]?[0-9]+")

_NAME_MESSAGE = (
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character "
    "(e.g. 'MyName',  or 'my.name',  or '123-abc', "
    "regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
)
_LABEL_VALUE_MESSAGE = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and "
    "end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', "
    "regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
)
_DNS1123_LABEL_MESSAGE = (
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with "
    "an alphanumeric character (e.g. 'my-name',  or '123-abc', "
    "regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
)
_DNS1123_SUBDOMAIN_MESSAGE = (
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and "
    "end with an alphanumeric character (e.g. 'example.com', regex used for validation is "
    "'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
)
_DNS1035_LABEL_MESSAGE = (
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, "
    "and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', "
    "regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
)


def _max_length_error(limit: int) -> str:
    return f"must be no more than {limit} characters"


def _is_within(text: str, limit: int) -> bool:
    return len(text) <= limit and len(text.encode()) <= limit


@lru_cache(maxsize=2048)
def qualified_name_errors(text: str) -> tuple[str, ...]:
    """A label or annotation key: NAME or PREFIX/NAME."""
    prefix, slash, name = text.rpartition("/")
    errors: list[str] = []
    if slash and "/" in prefix:
        return (
            "a valid label key " + _NAME_MESSAGE + " with an optional DNS subdomain prefix and '/' "
            "(e.g. 'example.com/MyName')",
        )
    if slash:
        if not prefix:
            errors.append("prefix part must be non-empty")
        else:
            errors.extend("prefix part " + error for error in dns1123_subdomain_errors(prefix))
    if not name:
        errors.append("name part must be non-empty")
    elif not _is_within(name, 63):
        errors.append("name part " + _max_length_error(63))
    if not _NAME.fullmatch(name):
        errors.append("name part " + _NAME_MESSAGE)
    return tuple(errors)


@lru_cache(maxsize=2048)
def label_value_errors(text: str) -> tuple[str, ...]:
    return _format_errors(text, 63, _NAME, _LABEL_VALUE_MESSAGE) if text else ()


@lru_cache(maxsize=2048)
def dns1123_label_errors(text: str) -> tuple[str, ...]:
    # Only the dots are wrong if the text is a valid subdomain, and the API's message says so.
    message = "must not contain dots" if _DNS1123_SUBDOMAIN.fullmatch(text) else _DNS1123_LABEL_MESSAGE
    return _format_errors(text, 63, _DNS1123_LABEL, message)


@lru_cache(maxsize=2048)
def dns1123_subdomain_errors(text: str) -> tuple[str, ...]:
    return _format_errors(text, 253, _DNS1123_SUBDOMAIN, _DNS1123_SUBDOMAIN_MESSAGE)


@lru_cache(maxsize=2048)
def dns1035_label_errors(text: str) -> tuple[str, ...]:
    return _format_errors(text, 63, _DNS1035_LABEL, _DNS1035_LABEL_MESSAGE)


def whole_number(text: str) -> int | None:
    """A signed 64-bit integer as Go's strconv reads it; None for anything else."""
    if not _WHOLE.fullmatch(text):
        return None
    number = int(text)
    return number if -(1 << 63) <= number < 1 << 63 else None


# Names of images and of their registries.


@lru_cache(maxsize=4096)
def full_name(image: str) -> str:
    """Return the name as containerd reports it: "app:1" -> "docker.io/library/app:1", "quay.io/a/b" -> "quay.io/a/b:latest"."""
    first, slash, _ = image.partition("/")
    if not slash:
        image = f"docker.io/library/{image}"
    elif "." not in first and ":" not in first and first != "localhost":
        image = f"docker.io/{image}"
    last = image.rpartition("/")[2]
    return image if ":" in last or "@" in last else f"{image}:latest"


@lru_cache(maxsize=4096)
def repository(image: str) -> str:
    """Return the full name without tag and digest."""
    name = full_name(image).partition("@")[0]
    head, colon, tag = name.rpartition(":")
    return head if colon and "/" not in tag else name


@lru_cache(maxsize=4096)
def registry(image: str) -> str:
    """Return the host of the registry: "docker.io", "quay.io"."""
    return full_name(image).partition("/")[0]


def registry_host(image: str) -> str:
    """Return the host, and the port if there is one, to which the container runtime connects to pull the image."""
    name = registry(image)
    return "registry-1.docker.io" if name == "docker.io" else name


# The well-known topology labels of nodes.

HOSTNAME = "kubernetes.io/hostname"
ZONE, REGION = "topology.kubernetes.io/zone", "topology.kubernetes.io/region"
CONTROL_PLANE = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")


SLICES, SERVICE_NAME = "endpointslices.discovery.k8s.io", "kubernetes.io/service-name"
"""The resource of EndpointSlices, and their label that names the Service."""


LEASES = "leases.coordination.k8s.io"


def _format_errors(text: str, limit: int, pattern: re.Pattern[str], message: str) -> tuple[str, ...]:
    too_long = () if _is_within(text, limit) else (_max_length_error(limit),)
    return too_long if pattern.fullmatch(text) else (*too_long, message)


# Fields that the API server sets.

SERVER_FIELDS = (
    "uid",
    "resourceVersion",
    "generation",
    "creationTimestamp",
    "selfLink",
    "managedFields",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
)
"""Those of the metadata. A create request leaves them out."""


# The strings within an object.


def strings_in(value: Any) -> Iterator[str]:
    """Yield every string in a nested value, without the keys of mappings."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from strings_in(item)
