"""From replies to an answer."""

import pytest
from msgspec import structs

from quorate.model.status.answers import MAX_TEXT, Reply, answer_from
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


def test_a_text_of_a_state_is_one_short_line():
    status = Status(queries={"own": ()}, state={"role": "${own.text}"})
    role = answer_from(status, POD, {"own": Reply(text="replica\ndb-1\tprimary" + "!" * 9999)}).state.role
    assert (role[:21], len(role)) == ("replica db-1 primary!", MAX_TEXT)


@pytest.mark.parametrize(("field", "value"), [("position", "9" * 30), ("position", "NaN"), ("version", '"\\ud800"')])
def test_a_value_that_cannot_be_computed_with_is_unreadable(field, value):
    state = {"role": "primary", field: "${field == 'version' ? own.json[0][0].find('.') : own.json[0][0]}"}
    status = Status(queries={"own": ()}, state={"variables": {"field": field}, **state})
    assert answer_from(status, POD, {"own": Reply(text=f"[{value}]")}).outcome == "unreadable"


@pytest.mark.parametrize("piece", [" ", "\n{", "exec: ", "node '"])
def test_a_long_output_takes_linear_time(piece):
    """In quadratic time each would take minutes."""
    status, text = structs.replace(STATUS, errors={"down": "node '.*' is down"}), "a" + piece * 300_000
    assert answer_from(status, POD, {"own": Reply(text=text), "peers": Reply(stderr=text)}).outcome == "unreadable"
