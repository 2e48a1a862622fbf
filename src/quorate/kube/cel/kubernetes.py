"""The functions that Kubernetes adds: regex, URLs, quantities, addresses, named formats, semantic versions."""

import ipaddress
import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

from quorate.kube import quantity, string_formats
from quorate.kube.cel.types import Library, declare, merged, opaque
from quorate.kube.cel.values import NONE, CelError, Opaque, Optional
from quorate.kube.names import (
    dns1035_label_errors,
    dns1123_label_errors,
    dns1123_subdomain_errors,
    label_value_errors,
    qualified_name_errors,
)
from quorate.kube.regexes import compile_regexp, lazy_regex

# IP addresses and CIDRs in expressions (Kubernetes: the ip and cidr libraries), with the parse errors of Go's net/netip.

IP, CIDR = "net.IP", "net.CIDR"
Row = tuple[str, str, Callable[..., Any]]

_HEX = lazy_regex(r"[0-9a-fA-F]*")
_DIGIT = lazy_regex(r"[0-9]")


def parse_addr_error(text: str) -> str:
    """The error of netip.ParseAddr for a text; "" if it is an address."""
    for letter in text:
        if letter == ".":
            return _error_text(text, _ipv4_error(text))
        if letter == ":":
            return _error_text(text, _ipv6_error(text))
        if letter == "%":
            return _error_text(text, ("missing IPv6 address", ""))
    return _error_text(text, ("unable to parse IP", ""))


_ErrorAt = tuple[str, str] | None
"""(message, the rest of the text from the error on); None for a valid text."""


def _error_text(text: str, error: _ErrorAt) -> str:
    if error is None:
        return ""
    message, where = error
    return f'ParseAddr("{text}"): {message}' + (f' (at "{where}")' if where else "")


def _ipv4_error(text: str) -> _ErrorAt:
    value, digits, dots = 0, 0, 0
    for i, letter in enumerate(text):
        if _DIGIT.match(letter):
            if digits == 1 and value == 0:
                return "IPv4 field has octet with leading zero", ""
            value, digits = value * 10 + int(letter), digits + 1
            if value > 255:
                return "IPv4 field has value >255", ""
        elif letter == ".":
            if i in (0, len(text) - 1) or text[i - 1] == ".":
                return "IPv4 field must have at least one digit", text[i:]
            if dots == 3:
                return "IPv4 address too long", ""
            dots, value, digits = dots + 1, 0, 0
        else:
            return "unexpected character", text[i:]
    return ("IPv4 address too short", "") if dots < 3 else None


def _ipv6_error(text: str) -> _ErrorAt:
    rest, zoned, zone = text.partition("%")
    if zoned and not zone:
        return "zone must be a non-empty string", ""
    compressed = rest.startswith("::")
    rest = rest[2:] if compressed else rest
    filled = 0
    while filled < 16 and (rest or filled or not compressed):
        digits = _HEX.match(rest)
        group = digits.group() if digits else ""
        if len(group) > 4:
            return "each group must have 4 or less digits", rest
        if not group:
            return "each colon-separated field must have at least one digit", rest
        after = rest[len(group) :]
        if after.startswith("."):
            if not compressed and filled != 12:
                return "embedded IPv4 address must replace the final 2 fields of the address", rest
            if filled > 12:
                return "too many hex fields to fit an embedded IPv4 at the end of the address", rest
            error = _ipv4_error(rest)
            if error is not None:
                return error
            rest, filled = "", filled + 4
            break
        filled, rest = filled + 2, after
        if not rest:
            break
        if not rest.startswith(":"):
            return "unexpected character, want colon", rest
        if rest == ":":
            return "colon must be followed by more characters", rest
        rest = rest[1:]
        if rest.startswith(":"):
            if compressed:
                return "multiple :: in address", rest
            compressed, rest = True, rest[1:]
            if not rest:
                break
    return _length_error(rest, filled, compressed)


def _length_error(rest: str, filled: int, compressed: bool) -> _ErrorAt:
    if rest:
        return "trailing garbage after address", rest
    if filled < 16:
        return None if compressed else ("address string too short", "")
    return ("the :: must expand to at least one field of zeros", "") if compressed else None


# -- addresses


def _ip_error(text: str) -> str:
    error = parse_addr_error(text)
    if error:
        return f'IP Address "{text}" parse error during conversion from string: {error}'
    if "%" in text:
        return f'IP address "{text}" with zone value is not allowed'
    return _mapped_error(text, text)


def _mapped_error(address: str, text: str) -> str:
    found = ipaddress.ip_address(address)
    mapped = found.version == 6 and found.ipv4_mapped is not None
    return f'IPv4-mapped IPv6 address "{text}" is not allowed' if mapped else ""


def _ip(text: str) -> Opaque:
    error = _ip_error(text)
    if error:
        raise CelError(error)
    return Opaque(IP, ipaddress.ip_address(text))


def _is_global_unicast(ip: Opaque) -> bool:
    a = ip.value
    return not (a.is_unspecified or a.is_loopback or a.is_multicast or a.is_link_local or str(a) == "255.255.255.255")


# -- networks


def _cidr_error(text: str) -> str:
    address, slash, bits = text.rpartition("/")
    error = "no '/'" if not slash else parse_addr_error(address)
    if not error and "%" in address:
        error = "IPv6 zones cannot be present in a prefix"
    if not error and not re.fullmatch(r"0|[1-9]\d*", bits, re.ASCII):
        error = f'bad bits after slash: "{bits}"'
    if not error and not string_formats.is_cidr(text):
        error = "prefix length out of range"
    if error:
        prefix = "network address parse error during conversion from string: " * 2
        return f'{prefix}netip.ParsePrefix("{text}"): {error}'
    mapped = _mapped_error(address, text)
    return mapped and f"network address parse error during conversion from string: {mapped}"


def _cidr(text: str) -> Opaque:
    error = _cidr_error(text)
    if error:
        raise CelError(error)
    return Opaque(CIDR, ipaddress.ip_interface(text))


def _contains_ip(cidr: Opaque, ip: Any) -> bool:
    address = ip.value if isinstance(ip, Opaque) else _ip(ip).value
    return address.version == cidr.value.version and address in cidr.value.network


def _contains_cidr(cidr: Opaque, other: Any) -> bool:
    inner = other.value if isinstance(other, Opaque) else _cidr(other).value
    if inner.version != cidr.value.version:
        return False
    return bool(inner.network.subnet_of(cidr.value.network))


_ADDRESSES: tuple[Row, ...] = (
    ("ip(string)", IP, _ip),
    ("isIP(string)", "bool", lambda text: not _ip_error(text)),
    ("ip.isCanonical(string)", "bool", lambda text: str(_ip(text).value) == text),
    (f"{IP}|family()", "int", lambda a: a.value.version),
    (f"string({IP})", "string", lambda a: str(a.value)),
    (f"{IP}|isUnspecified()", "bool", lambda a: a.value.is_unspecified),
    (f"{IP}|isLoopback()", "bool", lambda a: a.value.is_loopback),
    (
        f"{IP}|isLinkLocalMulticast()",
        "bool",
        lambda a: a.value in ipaddress.ip_network("224.0.0.0/24" if a.value.version == 4 else "ff02::/16"),
    ),
    (f"{IP}|isLinkLocalUnicast()", "bool", lambda a: a.value.is_link_local),
    (f"{IP}|isGlobalUnicast()", "bool", _is_global_unicast),
    ("cidr(string)", CIDR, _cidr),
    ("isCIDR(string)", "bool", lambda text: not _cidr_error(text)),
    (f"{CIDR}|containsIP({IP})", "bool", _contains_ip),
    (f"{CIDR}|containsIP(string)", "bool", _contains_ip),
    (f"{CIDR}|containsCIDR({CIDR})", "bool", _contains_cidr),
    (f"{CIDR}|containsCIDR(string)", "bool", _contains_cidr),
    (f"{CIDR}|ip()", IP, lambda c: Opaque(IP, c.value.ip)),
    (f"string({CIDR})", "string", lambda c: str(c.value)),
    (f"{CIDR}|masked()", CIDR, lambda c: Opaque(CIDR, ipaddress.ip_interface(str(c.value.network)))),
    (f"{CIDR}|prefixLength()", "int", lambda c: c.value.network.prefixlen),
)


# Semantic versions in expressions (Kubernetes: the semver library).

SEMVER = "kubernetes.Semver"
_MAX_UINT64 = 2**64 - 1
_LETTERS = lazy_regex(r"[0-9A-Za-z-]*")


def _parse(text: str, normalize: bool = False) -> Opaque:
    """Parse a version. Raises CelError if it is invalid."""
    if normalize:
        text = _normalized(text)
    if not text:
        raise CelError("Version string empty")
    parts = text.split(".", 2)
    if len(parts) != 3:
        raise CelError("No Major.Minor.Patch elements found")
    major, minor = _number(parts[0], "major"), _number(parts[1], "minor")
    head, plus, build = parts[2].partition("+")
    patch, dash, prerelease = head.partition("-")
    version = major, minor, _number(patch, "patch"), tuple(map(_prerelease_part, prerelease.split("."))) if dash else ()
    for word in build.split(".") if plus else ():
        if not word:
            raise CelError("Build meta data is empty")
        if not _LETTERS.fullmatch(word):
            raise CelError(f'Invalid character(s) found in build meta data "{word}"')
    return Opaque(SEMVER, version)


def _number(text: str, which: str) -> int:
    if re.search("[^0-9]", text):
        raise CelError(f'Invalid character(s) found in {which} number "{text}"')
    if len(text) > 1 and text[0] == "0":
        raise CelError(f'{which.capitalize()} number must not contain leading zeroes "{text}"')
    if not text or int(text) > _MAX_UINT64:
        message = "value out of range" if text else "invalid syntax"
        raise CelError(f'strconv.ParseUint: parsing "{text}": {message}')
    return int(text)


def _prerelease_part(text: str) -> str:
    """Check one part of the pre-release, which follows the dash."""
    if not text:
        raise CelError("Prerelease is empty")
    if not _LETTERS.fullmatch(text):
        raise CelError(f'Invalid character(s) found in prerelease "{text}"')
    if text.isdigit() and len(text) > 1 and text[0] == "0":
        raise CelError(f'Numeric PreRelease version must not contain leading zeroes "{text}"')
    return text


def _normalized(text: str) -> str:
    """Remove a leading "v" and leading zeros, and add missing numbers."""
    parts = text.removeprefix("v").split(".", 2)
    for i, part in enumerate(parts):
        bare = part.lstrip("0")
        if len(part) > 1:
            parts[i] = bare if re.match("[0-9]", bare) else "0" + bare
    if len(parts) < 3 and re.search("[-+]", parts[-1]):
        raise CelError("short version cannot contain PreRelease/Build meta data")
    return ".".join([*parts, "0", "0"][: max(3, len(parts))])


def _is_semver(text: str, normalize: bool = False) -> bool:
    try:
        _parse(text, normalize)
    except CelError:
        return False
    return True


def _sort_key(version: Opaque) -> tuple[Any, ...]:
    major, minor, patch, prerelease = version.value
    # A version with a pre-release comes before the release; numbers before words.
    parts = tuple((0, int(m), "") if m.isdigit() else (1, 0, m) for m in prerelease)
    return major, minor, patch, not prerelease, parts


def _compare(a: Opaque, b: Opaque) -> int:
    return (_sort_key(a) > _sort_key(b)) - (_sort_key(a) < _sort_key(b))


def semver_library() -> Library:
    return declare(
        [
            ("semver(string)", SEMVER, _parse),
            ("semver(string, bool)", SEMVER, _parse),
            ("isSemver(string)", "bool", _is_semver),
            ("isSemver(string, bool)", "bool", _is_semver),
            (f"{SEMVER}|major()", "int", lambda v: v.value[0]),
            (f"{SEMVER}|minor()", "int", lambda v: v.value[1]),
            (f"{SEMVER}|patch()", "int", lambda v: v.value[2]),
            (f"{SEMVER}|isLessThan({SEMVER})", "bool", lambda a, b: _compare(a, b) < 0),
            (f"{SEMVER}|isGreaterThan({SEMVER})", "bool", lambda a, b: _compare(a, b) > 0),
            (f"{SEMVER}|compareTo({SEMVER})", "int", _compare),
        ]
    )


URL, QUANTITY, FORMAT = "kubernetes.URL", "kubernetes.Quantity", "kubernetes.NamedFormat"


def _regexp(pattern: str) -> Any:
    try:
        return compile_regexp(pattern)
    except ValueError as error:
        raise CelError(f"Illegal regex: {error!s}") from None


def _find(text: str, pattern: str) -> str:
    found = _regexp(pattern).search(text)
    return found.group() if found else ""


def _find_all(text: str, pattern: str, limit: int = -1) -> list[str]:
    out = [found.group() for found in _regexp(pattern).finditer(text)]
    return out if limit < 0 else out[:limit]


# -- URLs


def _url(text: str) -> Opaque:
    if not string_formats.is_uri(text):
        raise CelError(f'URL parse error during conversion from string: parse "{text}": invalid URI for request')
    return Opaque(URL, text)


def _host(url: Opaque) -> str:
    host: str = urlsplit(url.value).netloc.rpartition("@")[2]
    return host


def _hostname(url: Opaque) -> str:
    host = _host(url)
    if host.startswith("["):
        return host[1:].partition("]")[0]
    return host.partition(":")[0]


def _port(url: Opaque) -> str:
    host = _host(url)
    rest = host.partition("]")[2] if host.startswith("[") else host
    return rest.partition(":")[2]


def _query(url: Opaque) -> dict[str, list[str]]:
    return parse_qs(urlsplit(url.value).query, keep_blank_values=True)


def _escaped_path(url: Opaque) -> str:
    return quote(urlsplit(url.value).path, safe="%/:@!$&'()*+,;=~-._")


_URLS: tuple[Row, ...] = (
    ("url(string)", URL, _url),
    ("isURL(string)", "bool", string_formats.is_uri),
    (f"{URL}|getScheme()", "string", lambda u: urlsplit(u.value).scheme),
    (f"{URL}|getHost()", "string", _host),
    (f"{URL}|getHostname()", "string", _hostname),
    (f"{URL}|getPort()", "string", _port),
    (f"{URL}|getEscapedPath()", "string", _escaped_path),
    (f"{URL}|getQuery()", "map(string, list(string))", _query),
)


# -- quantities


def _quantity(text: str) -> Opaque:
    try:
        return Opaque(QUANTITY, quantity.parse(text))
    except ValueError as error:
        raise CelError(str(error)) from None


def _is_whole(q: Opaque) -> bool:
    return bool(q.value.denominator == 1 and -(2**63) <= q.value < 2**63)


def _as_integer(q: Opaque) -> int:
    if not _is_whole(q):
        raise CelError("cannot convert value to integer")
    return int(q.value)


def _sign(value: Fraction) -> int:
    return (value > 0) - (value < 0)


def _amount(value: Any) -> Fraction:
    return value.value if isinstance(value, Opaque) else Fraction(value)


_QUANTITIES: tuple[Row, ...] = (
    ("quantity(string)", QUANTITY, _quantity),
    ("isQuantity(string)", "bool", string_formats.is_quantity),
    (f"{QUANTITY}|sign()", "int", lambda q: _sign(q.value)),
    (f"{QUANTITY}|isInteger()", "bool", _is_whole),
    (f"{QUANTITY}|asInteger()", "int", _as_integer),
    (f"{QUANTITY}|asApproximateFloat()", "double", lambda q: float(q.value)),
    (f"{QUANTITY}|isLessThan({QUANTITY})", "bool", lambda a, b: a.value < b.value),
    (f"{QUANTITY}|isGreaterThan({QUANTITY})", "bool", lambda a, b: a.value > b.value),
    (f"{QUANTITY}|compareTo({QUANTITY})", "int", lambda a, b: _sign(a.value - b.value)),
    (f"{QUANTITY}|add({QUANTITY})", QUANTITY, lambda a, b: Opaque(QUANTITY, a.value + _amount(b))),
    (f"{QUANTITY}|add(int)", QUANTITY, lambda a, b: Opaque(QUANTITY, a.value + _amount(b))),
    (f"{QUANTITY}|sub({QUANTITY})", QUANTITY, lambda a, b: Opaque(QUANTITY, a.value - _amount(b))),
    (f"{QUANTITY}|sub(int)", QUANTITY, lambda a, b: Opaque(QUANTITY, a.value - _amount(b))),
)


# -- named formats


def _format_check(format: str, message: str) -> Callable[[str], tuple[str, ...]]:
    return lambda text: () if string_formats.accepts(format, text) else (message,)


def _prefix_check(check: Callable[[str], tuple[str, ...]]) -> Callable[[str], tuple[str, ...]]:
    return lambda text: check(text[:-1] + "a" if text.endswith("-") else text)


_FORMATS: dict[str, Callable[[str], tuple[str, ...]]] = {
    "dns1123Label": dns1123_label_errors,
    "dns1123Subdomain": dns1123_subdomain_errors,
    "dns1035Label": dns1035_label_errors,
    "qualifiedName": qualified_name_errors,
    "labelValue": label_value_errors,
    "dns1123LabelPrefix": _prefix_check(dns1123_label_errors),
    "dns1123SubdomainPrefix": _prefix_check(dns1123_subdomain_errors),
    "dns1035LabelPrefix": _prefix_check(dns1035_label_errors),
    "uri": _format_check("uri", "invalid URI for request"),
    "uuid": _format_check("uuid", "does not match the UUID format"),
    "byte": _format_check("byte", "invalid base64"),
    "date": _format_check("date", "invalid date"),
    "datetime": _format_check("datetime", "invalid datetime"),
}


def _named(name: str) -> Optional:
    return Optional(True, Opaque(FORMAT, name)) if name in _FORMATS else NONE


def _validated(format: Opaque, text: str) -> Optional:
    errors = _FORMATS[format.value](text)
    return Optional(True, list(errors)) if errors else NONE


def _format_of(name: str) -> Callable[[], Opaque]:
    return lambda: Opaque(FORMAT, name)


_NAMED: tuple[Row, ...] = (
    ("format.named(string)", f"optional({FORMAT})", _named),
    (f"{FORMAT}|validate(string)", "optional(list(string))", _validated),
    *((f"format.{name}()", FORMAT, _format_of(name)) for name in _FORMATS),
)
_REGEX: tuple[Row, ...] = (
    ("string|find(string)", "string", _find),
    ("string|findAll(string)", "list(string)", _find_all),
    ("string|findAll(string, int)", "list(string)", _find_all),
)


def library() -> Library:
    return merged(declare([*_REGEX, *_URLS, *_QUANTITIES, *_NAMED, *_ADDRESSES]), semver_library())


# The authorizer in expressions (Kubernetes: apiserver/pkg/cel/library/authz.go).
#
# authorizer.group('apps').resource('deployments').namespace('a').check('create').allowed()

_PACKAGE = "kubernetes.authorization"
AUTHORIZER, PATH, GROUP, RESOURCE, DECISION = (
    f"{_PACKAGE}.{name}" for name in ("Authorizer", "PathCheck", "GroupCheck", "ResourceCheck", "Decision")
)
VARIABLES = {"authorizer": opaque(AUTHORIZER), "authorizer.requestResource": opaque(RESOURCE)}
"""The variables of expressions that can use the authorizer."""

Authorize = Callable[["AccessCheck"], tuple[bool, str]]
"""Returns (whether the request is allowed, the reason)."""


@dataclass(frozen=True, slots=True)
class AccessCheck:
    """The request to authorize. `service_account` is (namespace, name); None is the user of the current request."""

    authorize: Authorize
    service_account: tuple[str, str] | None = None
    path: str = ""
    group: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    verb: str = ""


def scope(
    authorize: Authorize, group: str, resource: str, subresource: str, namespace: str, name: str
) -> dict[str, Opaque]:
    """The values of VARIABLES during a request for this resource."""
    check = AccessCheck(authorize)
    request_check = replace(
        check, group=group, resource=resource, subresource=subresource, namespace=namespace, name=name
    )
    return {"authorizer": Opaque(AUTHORIZER, check), "authorizer.requestResource": Opaque(RESOURCE, request_check)}


def _path(target: Opaque, path: str) -> Opaque:
    if not path.strip():
        raise CelError("path must not be empty")
    return Opaque(PATH, replace(target.value, path=path))


def _account(target: Opaque, namespace: str, name: str) -> Opaque:
    if dns1123_subdomain_errors(name):
        raise CelError("Invalid service account name")
    if dns1123_label_errors(namespace):
        raise CelError("Invalid service account namespace")
    return Opaque(AUTHORIZER, replace(target.value, service_account=(namespace, name)))


def _resource(target: Opaque, resource: str) -> Opaque:
    if not resource.strip():
        raise CelError("resource must not be empty")
    return Opaque(RESOURCE, replace(target.value, resource=resource))


def _setting(field: str, kind: str = RESOURCE) -> Callable[[Opaque, str], Opaque]:
    return lambda target, value: Opaque(kind, replace(target.value, **{field: value}))


def _ignore_selector(target: Opaque, selector: str) -> Opaque:
    """Ignore the selector, as RBAC does."""
    return target


def _check(target: Opaque, verb: str) -> Opaque:
    return Opaque(DECISION, target.value.authorize(replace(target.value, verb=verb)))


def authorizer_library() -> Library:
    return declare(
        [
            (f"{AUTHORIZER}|path(string)", PATH, _path),
            (f"{AUTHORIZER}|group(string)", GROUP, _setting("group", GROUP)),
            (f"{AUTHORIZER}|serviceAccount(string, string)", AUTHORIZER, _account),
            (f"{GROUP}|resource(string)", RESOURCE, _resource),
            (f"{RESOURCE}|subresource(string)", RESOURCE, _setting("subresource")),
            (f"{RESOURCE}|namespace(string)", RESOURCE, _setting("namespace")),
            (f"{RESOURCE}|name(string)", RESOURCE, _setting("name")),
            (f"{RESOURCE}|fieldSelector(string)", RESOURCE, _ignore_selector),
            (f"{RESOURCE}|labelSelector(string)", RESOURCE, _ignore_selector),
            (f"{PATH}|check(string)", DECISION, _check),
            (f"{RESOURCE}|check(string)", DECISION, _check),
            (f"{DECISION}|allowed()", "bool", lambda decision: decision.value[0]),
            (f"{DECISION}|reason()", "string", lambda decision: decision.value[1]),
            (f"{DECISION}|errored()", "bool", lambda decision: False),
            (f"{DECISION}|error()", "string", lambda decision: ""),
        ]
    )
