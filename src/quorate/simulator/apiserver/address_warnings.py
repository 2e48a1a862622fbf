"""Warnings about IP addresses that are valid but not in the usual form (Kubernetes: GetWarningsForIP, GetWarningsForCIDR)."""

from ipaddress import IPv6Address, IPv6Interface, ip_address, ip_interface


def ip_warnings(path: str, text: str) -> list[str]:
    try:
        parsed = ip_address(text)
    except ValueError:
        return []
    if not isinstance(parsed, IPv6Address) or str(parsed) == text:
        return []
    return [f'{path}: IPv6 address "{text}" should be in RFC 5952 canonical format ("{parsed}")']


def cidr_warnings(path: str, text: str) -> list[str]:
    try:
        parsed = ip_interface(text)
    except ValueError:
        return []
    if not isinstance(parsed, IPv6Interface) or str(parsed) == text:
        return []
    return [f'{path}: IPv6 CIDR value "{text}" should be in RFC 5952 canonical format ("{parsed}")']
