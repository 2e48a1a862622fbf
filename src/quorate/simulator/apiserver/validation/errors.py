"""Field errors, worded as Kubernetes words them (apimachinery/pkg/util/validation/field)."""

import ipaddress
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Literal

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.regexes import lazy_regex

Cause = Literal[
    "FieldValueRequired",
    "FieldValueInvalid",
    "FieldValueNotSupported",
    "FieldValueForbidden",
    "FieldValueDuplicate",
    "FieldValueNotFound",
    "FieldValueTooLong",
    "FieldValueTooMany",
    "FieldValueTypeInvalid",
    "InternalError",
]


@dataclass(frozen=True, slots=True)
class FieldError:
    """An error of one field. `message` does not include the field."""

    cause: Cause
    field: str
    message: str


def _value(value: Any) -> str:
    """Return the value as Go prints it in an error: strings quoted, objects as JSON."""
    text = orjson.dumps(value).decode()
    if isinstance(value, str) or not ("<" in text or ">" in text or "&" in text):
        return text
    # Go's JSON encoder keeps its output safe to embed in HTML; its string quoting does not.
    return text.replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e")


def _detailed(text: str, detail: str) -> str:
    return f"{text}: {detail}" if detail else text


def required(field: str, detail: str = "") -> FieldError:
    return FieldError("FieldValueRequired", field, _detailed("Required value", detail))


def invalid(field: str, value: Any, detail: str) -> FieldError:
    """`value` is printed unchanged: where Kubernetes prints a struct, pass its fields in the struct's order."""
    return FieldError("FieldValueInvalid", field, _detailed(f"Invalid value: {_value(value)}", detail))


def without_value(field: str, detail: str) -> FieldError:
    """Return an "Invalid value" error without the value."""
    return FieldError("FieldValueInvalid", field, f"Invalid value: {detail}")


def each_invalid(field: str, value: Any, details: Sequence[str]) -> list[FieldError]:
    """Return one error for each detail."""
    return [invalid(field, value, detail) for detail in details] if details else []


def not_supported(field: str, value: Any, supported: Sequence[str]) -> FieldError:
    """`supported` must be in Kubernetes' order: alphabetical only where Kubernetes uses a set."""
    choices = ", ".join(_value(x) for x in supported)
    return FieldError(
        "FieldValueNotSupported", field, f"Unsupported value: {_value(value)}: supported values: {choices}"
    )


def one_of(field: str, value: str, choices: Sequence[str], detail: str = "") -> list[FieldError]:
    """Return an error if the value is missing (with this detail) or not among the choices."""
    if not value:
        return [required(field, detail)]
    return [] if value in choices else [not_supported(field, value, choices)]


def forbidden(field: str, detail: str) -> FieldError:
    return FieldError("FieldValueForbidden", field, f"Forbidden: {detail}")


def duplicate(field: str, value: Any, detail: str = "") -> FieldError:
    return FieldError("FieldValueDuplicate", field, _detailed(f"Duplicate value: {_value(value)}", detail))


def not_found(field: str, value: Any, detail: str = "") -> FieldError:
    return FieldError("FieldValueNotFound", field, _detailed(f"Not found: {_value(value)}", detail))


def immutable(field: str, value: Any) -> FieldError:
    return invalid(field, value, "field is immutable")


def not_negative(field: str, value: int | None) -> list[FieldError]:
    """Return an error if the number is negative; None passes."""
    if value is None or value >= 0:
        return []
    return [invalid(field, value, "must be greater than or equal to 0")]


def too_long(field: str, limit: int, unit: str = "bytes") -> FieldError:
    return FieldError("FieldValueTooLong", field, f"Too long: may not be more than {limit} {unit}")


def too_many(field: str, actual: int, limit: int) -> FieldError:
    return FieldError("FieldValueTooMany", field, f"Too many: {actual}: must have at most {limit} items")


def summary(errors: list[FieldError]) -> str:
    """Return the errors in one text, each once."""
    texts = list(dict.fromkeys(f"{e.field}: {e.message}" for e in errors))
    return texts[0] if len(texts) == 1 else "[" + ", ".join(texts) + "]"


def status_error(kind: APIResource, name: str, errors: list[FieldError]) -> StatusError:
    """Return the 422 for these errors. A repeated error appears once in the message, but in each cause."""
    details: Obj = {"name": name, "group": kind.group, "kind": kind.kind}
    details = {k: v for k, v in details.items() if v}
    details["causes"] = [{"reason": e.cause, "message": e.message, "field": e.field} for e in errors]
    return StatusError("Invalid", f'{kind.group_kind} "{name}" is invalid: {summary(errors)}', details)


# Unified diffs of two values, which Kubernetes appends to errors about immutable fields.


def diff_text(old: Any, new: Any) -> str:
    """Return the hunks, without file names (apimachinery/pkg/util/diff)."""
    from difflib import unified_diff

    lines = unified_diff(_lines(old), _lines(new), lineterm="")
    return "\n".join(list(lines)[2:])


def _lines(value: Any) -> list[str]:
    return orjson.dumps(value, option=orjson.OPT_INDENT_2).decode().splitlines()


# Validation of strings and numbers; names are in `objects.names` (apimachinery/pkg/util/validation).
#
# Each function returns Kubernetes' error messages; an empty tuple for a valid value.

Errors = tuple[str, ...]

_RELAXED_ENV_NAME = lazy_regex(r"[ -<>-~]*")
_CONFIG_KEY = lazy_regex(r"[-._a-zA-Z0-9]+")
_PORT_CHARACTERS = lazy_regex(r"[-a-z0-9]+")
_LETTER = lazy_regex(r"[a-z]")
_PERCENT = lazy_regex(r"[0-9]+%")
_HEADER = lazy_regex(r"[-A-Za-z0-9]+")
_SEARCH_LABEL = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?"
_SEARCH = lazy_regex(rf"{_SEARCH_LABEL}(\.{_SEARCH_LABEL})*")
_UNPREFIXED = lazy_regex(r"\d+\.\d+\.\d+\.\d+")
_OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])"
IPV4 = lazy_regex(rf"(?:{_OCTET}\.){{3}}{_OCTET}")
"""An IPv4 address in canonical form. `ipaddress` takes ten times as long to say so."""

MAX_INT32 = (1 << 31) - 1


def at_most(characters: int) -> str:
    return f"must be no more than {characters} characters"


def between(low: int, high: int) -> str:
    return f"must be between {low} and {high}, inclusive"


def _backstep_errors(text: str) -> list[str]:
    """Return errors for "." and ".." and a leading "..": keys become file names beside the kubelet's ..data links."""
    if text == ".":
        return ["must not be '.'"]
    if text == "..":
        return ["must not be '..'"]
    return ["must not start with '..'"] if text.startswith("..") else []


@lru_cache(maxsize=4096)
def env_name_errors(text: str) -> Errors:
    """Validate the name of an environment variable: any printable ASCII but "=" (RelaxedEnvironmentVariableValidation)."""
    if not text:
        return ("environment variable name must be non-empty",)
    if _RELAXED_ENV_NAME.fullmatch(text):
        return ()
    return ("a valid environment variable name must consist only of printable ASCII characters other than '='",)


@lru_cache(maxsize=4096)
def config_key_errors(text: str) -> Errors:
    """Validate a key of a ConfigMap or Secret."""
    errors = [] if len(text) <= 253 else [at_most(253)]
    if not _CONFIG_KEY.fullmatch(text):
        errors.append(
            "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or "
            "'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"
        )
    return (*errors, *_backstep_errors(text))


@lru_cache(maxsize=4096)
def port_name_errors(text: str) -> Errors:
    errors = [] if len(text) <= 15 else [at_most(15)]
    if not _PORT_CHARACTERS.fullmatch(text):
        errors.append("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)")
    if not _LETTER.search(text):
        errors.append("must contain at least one letter (a-z)")
    if "--" in text:
        errors.append("must not contain consecutive hyphens")
    if text.startswith("-") or text.endswith("-"):
        errors.append("must not begin or end with a hyphen")
    return tuple(errors)


def port_errors(number: int) -> Errors:
    return () if 1 <= number <= 65535 else (between(1, 65535),)


def id_errors(number: int) -> Errors:
    """Validate a Unix user or group id."""
    return () if 0 <= number <= MAX_INT32 else (between(0, MAX_INT32),)


def percent_errors(text: str) -> Errors:
    if _PERCENT.fullmatch(text):
        return ()
    return (
        "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', "
        "regex used for validation is '[0-9]+%')",
    )


def header_name_errors(text: str) -> Errors:
    if _HEADER.fullmatch(text):
        return ()
    return (
        "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', "
        "regex used for validation is '[-A-Za-z0-9]+')",
    )


def _without_leading_zeros(address: str) -> str:
    return ".".join(str(int(part)) for part in address.split(".")) if _UNPREFIXED.fullmatch(address) else address


@lru_cache(maxsize=1024)
def ip_errors(text: str) -> Errors:
    """Validate an IP address. What Kubernetes before 1.36 accepted gets errors of its own (StrictIPCIDRValidation)."""
    if IPV4.fullmatch(text):
        return ()
    plain = _without_leading_zeros(text)
    try:
        address = ipaddress.ip_address(plain)
    except ValueError:
        return ("must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",)
    if plain != text:
        return ("must not have leading 0s",)
    if getattr(address, "ipv4_mapped", None) is not None:
        return ("must not be an IPv4-mapped IPv6 address",)
    return ()


@lru_cache(maxsize=1024)
def cidr_errors(text: str) -> Errors:
    """Validate a range of addresses, e.g. 10.0.0.0/8, as strictly as `ip_errors`."""
    address, slash, length = text.partition("/")
    plain = _without_leading_zeros(address)
    try:
        if not slash or not length.isdecimal():
            raise ValueError
        interface = ipaddress.ip_interface(f"{plain}/{int(length)}")
    except ValueError:
        return ("must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)",)
    if f"{plain}/{int(length)}" != text:
        return ("must not have leading 0s in IP or prefix length",)
    if getattr(interface.ip, "ipv4_mapped", None) is not None:
        return ("must not have an IPv4-mapped IPv6 address",)
    if interface.ip != interface.network.network_address:
        return ("must not have bits set beyond the prefix length",)
    return ()


def search_domain_errors(text: str) -> Errors:
    """Validate a DNS search path: a subdomain that may contain underscores."""
    errors = [] if len(text) <= 253 else [at_most(253)]
    if not _SEARCH.fullmatch(text):
        errors.append(
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and "
            "must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is "
            f"'{_SEARCH.pattern}')"
        )
    return tuple(errors)


def path_segment_errors(name: str) -> Errors:
    """Validate the name of an object as a segment of a URL path."""
    if name in (".", ".."):
        return (f"may not be '{name}'",)
    return segment_prefix_errors(name) if "/" in name or "%" in name else ()


def segment_prefix_errors(prefix: str) -> Errors:
    return tuple(f"may not contain '{letter}'" for letter in "/%" if letter in prefix)


def _complete_prefix(prefix: str) -> str:
    """Return a prefix that ends in a dash as a complete name: more characters will follow."""
    return prefix[:-2] + "a" if len(prefix) > 1 and prefix.endswith("-") else prefix


@lru_cache(maxsize=1024)
def subdomain_prefix_errors(prefix: str) -> Errors:
    return dns1123_subdomain_errors(_complete_prefix(prefix))


def label_prefix_errors(prefix: str) -> Errors:
    return dns1123_label_errors(_complete_prefix(prefix))
