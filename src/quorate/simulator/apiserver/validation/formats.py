"""Validation of strings and numbers; names are in `kube.names` (apimachinery/pkg/util/validation).

Each function returns Kubernetes' error messages; an empty tuple for a valid value.
"""

import ipaddress
from functools import lru_cache
from ipaddress import ip_address

from quorate.kube.names import dns1035_label_errors, dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation.fields import TextRule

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
_SPECIAL_IPV4 = ("0.", "127.", "169.254.", "224.")
PROTOCOLS = ("SCTP", "TCP", "UDP")


def at_most(characters: int) -> str:
    return f"must be no more than {characters} characters"


def between(low: int, high: int) -> str:
    return f"must be between {low} and {high}, inclusive"


def joined(rule: TextRule, separator: str = ",", prefix: str = "") -> TextRule:
    """Return a rule that makes one message of those of `rule`."""
    return lambda value: (prefix + separator.join(messages),) if (messages := rule(value)) else ()


def prefixed(rule: TextRule, prefix: str) -> TextRule:
    return lambda value: [prefix + message for message in rule(value)]


def in_any_case(rule: TextRule) -> TextRule:
    return lambda text: rule(text.lower())


kind_errors = joined(in_any_case(dns1035_label_errors), prefix="may have mixed case, but should otherwise match: ")


def group_version_errors(text: str) -> Errors:
    return (f"unexpected GroupVersion string: {text}",) if text.count("/") > 1 else ()


def domain_prefixed_errors(text: str) -> Errors:
    host, _, path = text.partition("/")
    return () if host and path else ('must be a domain-prefixed path (such as "acme.io/foo")',)


def has_line_break(text: str) -> bool:
    return "\n" in text or "\r" in text


def message_errors(message: str) -> Errors:
    """Validate the message of a CEL rule."""
    if message.isspace():
        return ("message must be non-empty if specified",)
    return ("message must not contain line breaks",) if has_line_break(message.strip()) else ()


def ip_version(text: str) -> int:
    """Return 4 or 6; 0 if the text is not an IP address."""
    try:
        return ipaddress.ip_address(text).version
    except ValueError:
        return 0


def _dot_errors(text: str) -> list[str]:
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
    return (*errors, *_dot_errors(text))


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


def port_or_name_errors(port: int | str) -> Errors:
    return port_name_errors(port) if isinstance(port, str) else port_errors(port)


service_port_errors = joined(port_errors, ", ", "port is not valid: ")
"""Validates the port in a reference to the Service of a webhook or an aggregated API."""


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


def special_errors(address: str) -> tuple[str, ...]:
    """Return errors for addresses that cannot receive traffic. Addresses that only Go's parser accepts pass."""
    if ":" not in address and not address.startswith(_SPECIAL_IPV4):
        return ()
    try:
        ip = ip_address(address)
    except ValueError:
        return ()
    if ip.is_unspecified:
        return (f"may not be unspecified ({address})",)
    if ip.is_loopback:
        return ("may not be in the loopback range (127.0.0.0/8, ::1/128)",)
    if ip.is_link_local:
        return ("may not be in the link-local range (169.254.0.0/16, fe80::/10)",)
    if address.startswith("224.0.0.") or address.lower().startswith("ff02:"):
        return ("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",)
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


def backstep_errors(path: str) -> Errors:
    """Validate a path in a volume or of a profile."""
    return ("must not contain '..'",) if ".." in path.split("/") else ()


def descending_path_errors(path: str) -> Errors:
    """Validate a relative path without ".."."""
    return (("must be a relative path",) if path.startswith("/") else ()) + backstep_errors(path)


def local_path_errors(path: str) -> Errors:
    """Validate a relative path that does not start with "..", which the kubelet reserves."""
    is_reserved = path.startswith("..") and not path.startswith("../")
    return descending_path_errors(path) + (("must not start with '..'",) if is_reserved else ())
