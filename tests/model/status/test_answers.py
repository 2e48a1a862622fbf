"""From replies to an answer."""

import pytest

from quorate.model.status.answers import Reply, answer_from
from quorate.model.status.calls import TIMED_OUT
from quorate.software.queries import Status

POD = {"metadata": {"name": "db-0"}}
STATUS = Status(
    queries={"own": (), "peers": ()},
    state={
        "role": "${own.fields.role}",
        "position": "${own.json[?0].at}",
        "members": [{"for-each": {"peer": "${peers.records}"}, "names": ["${peer.name}"]}],
        "symptoms": {"sealed": "${own.fields.?sealed.orValue('')}"},
    },
    errors={"denied": "^no entry"},
)


def answer(**replies):
    return answer_from(STATUS, POD, replies)


def test_fields_records_and_json_are_read_from_one_output():
    own = Reply(text='[warning] old client\r\nrole: primary\r\n{\n "at": 7\n}\n')
    state = answer(own=own, peers=Reply(text="name=a\nport=1\nname=b\nport=2\n")).state
    assert (state.role, state.position, [peer.names for peer in state.members]) == ("primary", 7, [("a",), ("b",)])
    assert state.symptoms == {}


@pytest.mark.parametrize(
    ("reply", "outcome"),
    [
        (Reply(text="no entry for you"), "denied"),
        (Reply(stderr="sh: 3: client: not found\n"), "missing-tool"),
        (Reply("forbidden"), "forbidden"),
        (Reply("cut", text="role: primary"), "cut"),
        (Reply(text="role: primary", stderr=TIMED_OUT), "timeout"),
        (Reply(text="something new"), "unreadable"),
        (Reply(), "unreadable"),
    ],
)
def test_a_reply_without_a_whole_answer_gives_no_state(reply, outcome):
    found = answer(own=reply)
    assert (found.outcome, found.state) == (outcome, None)


def test_a_failed_query_is_named_although_another_gives_a_state():
    found = answer(own=Reply(text="role: primary"), peers=Reply("timeout"))
    assert (found.state.members, found.gaps) == (None, ("peers: did not answer in time",))


def test_what_a_member_says_is_masked_and_safe_to_print():
    assert answer(own=Reply(text="role: \x1b[31mprimary")).state.role == "primary"
    assert "harmless" not in answer(own=Reply(stderr="no entry with password=harmless")).detail
