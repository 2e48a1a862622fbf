"""Mistakes in files that people write are named with their line, all at once."""

from typing import Literal

import pytest

from quorate.errors import ConfigError
from quorate.kube.config import Section, Text, Texts, document, documents


class Member(Section):
    host_name: Text
    role: Literal["primary", "replica"] = "replica"


class Group(Section):
    members: dict[str, Member]
    zones: Texts = ()


def test_a_valid_file_becomes_its_type() -> None:
    group = document("members: {a: {host-name: db-0}}\nzones: [a, b]", "g.yaml").read(Group)
    assert group == Group(members={"a": Member(host_name="db-0")}, zones=("a", "b"))


def test_each_mistake_has_its_line_also_in_a_later_document() -> None:
    text = "other: 1\n---\n# a comment\nmembers:\n  a: {host-name: db-0}\n  b:\n    role: leader\nzones:\n- a\n- 5\nzone: c\n"
    with pytest.raises(ConfigError) as raised:
        documents(text, "g.yaml")[1].read(Group)
    assert str(raised.value).splitlines() == [
        "g.yaml:11: zone: unknown field (did you mean zones?)",
        "g.yaml:6: members.b.host-name: is missing: write a text",
        "g.yaml:7: members.b.role: write primary or replica, not 'leader'",
        "g.yaml:10: zones[1]: write a text (in quotes), not 5",
    ]
