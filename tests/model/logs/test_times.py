"""Times with the name of a month at the beginning of log lines."""

import pytest

from quorate.kube.times import parse_time
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.times import named_time


@pytest.mark.parametrize(
    ("line", "time"),
    [
        ("Thrift: Fri Dec 11 19:06:01 2026 TSocket::open() connect()", "2026-12-11T19:06:01Z"),
        ("[Fri Dec 11 19:06:01.123456 2026] [core:error] [pid 7] AH00124", "2026-12-11T19:06:01Z"),
        ("Dec 11, 2026 7:06:01 PM org.example.Main run", "2026-12-11T19:06:01Z"),
        ("Dec 11, 2026 12:06:01 AM org.example.Main run", "2026-12-11T00:06:01Z"),
        ('10.0.0.7 - - [11/Dec/2026:19:06:01 +0200] "GET / HTTP/1.1" 502 0', "2026-12-11T17:06:01Z"),
        ("11-Dec-2026 19:06:01.101 SEVERE [main] org.apache.catalina", "2026-12-11T19:06:01Z"),
        ("[Nest] 1  - 12/11/2026, 7:06:01 PM   ERROR [ExceptionsHandler]", "2026-12-11T19:06:01Z"),
        ("[2026-Dec-11 19:06:01.123456] <error>: (ClientPool.h:117)", "2026-12-11T19:06:01Z"),
    ],
)
def test_reads_the_time_of_a_line(line: str, time: str) -> None:
    assert named_time(line) == parse_time(time)
    assert parse_lines([line])[0].at == parse_time(time)


@pytest.mark.parametrize(
    "line",
    [
        "Dec 11 19:06:01 node-1 sshd: no year",
        "May be lost: 12:00:01",
        "no time at all",
        "13/13/2026, 7:06:01 PM is no day",
        "the certificate of this server, which all of its clients know, expired on Dec 11 19:06:01 2026",
    ],
)
def test_reads_no_time_where_there_is_none(line: str) -> None:
    assert named_time(line) is None
