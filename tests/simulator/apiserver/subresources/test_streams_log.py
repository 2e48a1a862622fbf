from collections.abc import Iterator
from typing import Any

import pytest
from tests.simulator.apiserver.conftest import ApiClient

from quorate.kube.clock import SECOND
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.simulator.apiserver.subresources.streams import POLL_INTERVAL

PODS = "/api/v1/namespaces/default/pods"
BORN = "2026-01-01T00:00:00Z"


def lines(pod: dict[str, Any], container: str, query: dict[str, str], now: int) -> Iterator[str]:
    """Yield one line for each second. The first line names the container and the query."""
    yield f"{container} {sorted(query.items())}" if query else container
    yield from (f"second {i}" for i in range(1, (now - parse_time(BORN)) // SECOND + 1))


@pytest.fixture
def api_with_logs(api: ApiClient) -> ApiClient:
    api.handler.logs = lines
    spec = {
        "nodeName": "n",
        "containers": [{"name": "c", "image": "i"}],
        "initContainers": [{"name": "first", "image": "i"}],
    }
    api.post(PODS, {"metadata": {"name": "p"}, "spec": spec})
    running(api)
    return api


def running(api: ApiClient, **state: Any) -> None:
    status = {"name": "c", "ready": True, "restartCount": 0, "image": "i", "imageID": "x"}
    state = state or {"running": {"startedAt": BORN}}
    api.patch(f"{PODS}/p/status", {"status": {"containerStatuses": [{**status, "state": state}]}})


def read(api: ApiClient, **query: str) -> str:
    made = api.raw("GET", f"{PODS}/p/log", query=query)
    assert (made.code, made.content_type) == (200, "text/plain")
    return made.body.decode()


def test_the_only_container_need_not_be_named(api_with_logs: ApiClient) -> None:
    assert read(api_with_logs) == "c\n"
    assert read(api_with_logs, container="first") == "first\n"
    assert read(api_with_logs, limitBytes="1") == "c"
    assert read(api_with_logs, tailLines="2", timestamps="true", previous="1") == (
        "c [('previous', 'true'), ('tailLines', '2'), ('timestamps', 'true')]\n"
    )


@pytest.mark.parametrize(
    ("query", "code", "message"),
    [
        ({"container": "x"}, 400, "container x is not valid for pod p"),
        (
            {"tailLines": "-1"},
            422,
            'PodLogOptions "p" is invalid: tailLines: Invalid value: -1: must be greater than or equal to 0',
        ),
        (
            {"limitBytes": "0"},
            422,
            'PodLogOptions "p" is invalid: limitBytes: Invalid value: 0: must be greater than 0',
        ),
        ({"sinceSeconds": "0"}, 422, "must be greater than 0"),
        (
            {"sinceSeconds": "5", "sinceTime": BORN},
            422,
            "at most one of `sinceTime` or `sinceSeconds` may be specified",
        ),
        ({"tailLines": "x"}, 400, 'strconv.ParseInt: parsing "x": invalid syntax'),
    ],
)
def test_invalid_log_requests(api_with_logs: ApiClient, query: dict[str, str], code: int, message: str) -> None:
    found, _, text = api_with_logs.error("GET", f"{PODS}/p/log", query=query)
    assert found == code
    assert message in text


def test_of_several_containers_one_must_be_named(api_with_logs: ApiClient) -> None:
    spec = {"nodeName": "n", "containers": [{"name": n, "image": "i"} for n in "ab"]}
    api_with_logs.post(PODS, {"metadata": {"name": "two"}, "spec": spec})
    assert api_with_logs.error("GET", f"{PODS}/two/log")[2] == (
        "a container name must be specified for pod two, choose one of: [a b]"
    )


class Follower:
    def __init__(self, api: ApiClient, **query: str) -> None:
        self.got: list[bytes] = []
        request: Any = api.handler.handle(HttpRequest("GET", f"{PODS}/p/log", {"follow": "true", **query}, {}))
        assert not isinstance(request, HttpResponse), request
        assert request.content_type == "text/plain"
        self.stream = request.open(api.server.store, self.got.append)

    def text(self) -> str:
        return b"".join(self.got).decode()


def pass_time(api: ApiClient, seconds: int) -> None:
    api.server.loop.run(api.server.loop.now() + seconds * SECOND)


def test_a_follower_gets_new_lines_over_time(api_with_logs: ApiClient) -> None:
    follower = Follower(api_with_logs)
    assert follower.text() == "c\n"
    pass_time(api_with_logs, 2 * POLL_INTERVAL // SECOND)
    assert follower.text() == "c\n" + "".join(f"second {i}\n" for i in range(1, 5))
    follower.stream.close()
    pass_time(api_with_logs, 10)
    assert follower.text().endswith("second 4\n")
    assert api_with_logs.server.loop.next_due() is None


def test_the_stream_ends_when_the_container_terminates(api_with_logs: ApiClient) -> None:
    follower = Follower(api_with_logs)
    pass_time(api_with_logs, 1)
    running(api_with_logs, terminated={"startedAt": BORN, "finishedAt": BORN, "exitCode": 0})
    assert follower.text() == "c\nsecond 1\n"
    assert not follower.stream.is_open


def test_the_stream_ends_with_the_pod_and_at_its_byte_limit(api_with_logs: ApiClient) -> None:
    follower, short = Follower(api_with_logs), Follower(api_with_logs, limitBytes="4")
    pass_time(api_with_logs, 2)
    assert (short.text(), short.stream.is_open) == ("c\nse", False)
    api_with_logs.request("DELETE", f"{PODS}/p", {"gracePeriodSeconds": 0})
    assert not follower.stream.is_open


def test_the_log_of_a_terminated_container_ends_at_once(api_with_logs: ApiClient) -> None:
    running(api_with_logs, terminated={"startedAt": BORN, "finishedAt": BORN, "exitCode": 0})
    follower = Follower(api_with_logs)
    assert (follower.text(), follower.stream.is_open) == ("c\n", False)
    follower.stream.close()
