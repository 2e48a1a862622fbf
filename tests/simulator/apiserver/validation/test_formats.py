"""The short ways for usual values give the same results as the rules themselves, whatever was validated before."""

import ipaddress
import re

from hypothesis import given
from hypothesis import strategies as st

from quorate.kube import names
from quorate.kube.decode import SCALARS, FastPathError
from quorate.kube.times import micro_time_text, parse_time
from quorate.simulator.apiserver.validation import formats
from quorate.simulator.apiserver.validation.formats import special_errors

OCTETS = st.sampled_from(["0", "1", "00", "01", "99", "127", "169", "199", "224", "249", "254", "255", "256", "", "٣"])


@given(st.text("aZ0-_.\né", max_size=6))
def test_names_are_judged_by_the_expressions_in_their_messages(text: str) -> None:
    for rule in (
        names.qualified_name_errors,
        names.label_value_errors,
        names.dns1123_label_errors,
        names.dns1123_subdomain_errors,
        names.dns1035_label_errors,
    ):
        expression = rule("?")[0].partition("used for validation is '")[2].removesuffix("')")
        assert bool(rule(text)) == (re.fullmatch(expression, text) is None)


@given(st.lists(OCTETS, min_size=4, max_size=4).map(".".join))
def test_addresses(text: str) -> None:
    try:
        address = ipaddress.IPv4Address(text)
    except ValueError:
        assert not formats.IPV4.fullmatch(text)
        return
    assert formats.IPV4.fullmatch(text)
    is_special = address.is_unspecified or address.is_loopback or address.is_link_local or text.startswith("224.0.0.")
    assert bool(special_errors(text)) == is_special


@given(st.sampled_from([".000000Z", ".123456Z", ".123456+01:00", ".12345Z", ".123456Z\n", "Z", ""]))
def test_micro_times_of_a_known_second(rest: str) -> None:
    (_, time), (_, micro_time), text = SCALARS["time"], SCALARS["microtime"], f"2026-01-01T00:00:00{rest}"
    assert time is not None and micro_time is not None
    time("2026-01-01T00:00:00Z")
    try:
        found = micro_time(text)
    except FastPathError:
        found = None
    assert found == (micro_time_text(parse_time(text)) if re.fullmatch(r"\.\d{6}(Z|\+01:00)", rest) else None)
