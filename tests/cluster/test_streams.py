"""pods/exec and port-forwards through a real API server, kubelet and container runtime."""

import json

import pytest
from tests.cluster.cluster import eventually

from quorate.model.status.calls import LIMITED, TIMED_OUT, Connect, Exec
from quorate.sources.cluster import streams
from quorate.sources.cluster.connection import ApiConnection

SERVE = "mkdir /tmp/www; echo hello >/tmp/www/page; exec httpd -f -p 8080 -h /tmp/www"
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "server"},
    "spec": {"containers": [{"name": "server", "image": "busybox:1.35", "command": ["sh", "-c", SERVE]}]},
}


@pytest.fixture(scope="module")
def send(cluster):
    with cluster.namespace("streams") as namespace:
        cluster.apply(namespace, json.dumps(POD))
        eventually(lambda: cluster.kubectl("-n", namespace, "wait", "--for=condition=Ready", "pod/server"))

        def to_pod(request, limit=30, pod="server", connection=cluster.client.connection):
            return streams.send(connection, namespace, pod, request, limit)

        yield to_pod


def shell(script):
    return Exec("server", ("sh", "-c", script))


def test_output_is_read_whatever_the_exit_code(send):
    reply = send(shell("echo out; echo err >&2; exit 3"))
    assert (reply.outcome, reply.text, reply.stderr) == ("answered", "out\n", "err\n")


def test_a_missing_tool_is_recognized_with_and_without_a_shell(send):
    missing = (
        Exec("server", ("absent",)),
        Exec("server", ("/opt/absent",)),
        shell(f"LIMIT=9; {LIMITED}; limited absent"),
    )
    assert [send(request).lacks_tool for request in missing] == [True] * 3


def test_a_pod_that_is_gone_is_not_running(send):
    assert send(shell("true"), pod="gone").outcome == "not-running"


def test_a_missing_permission_names_the_resource(send, cluster):
    own = cluster.client.connection
    nobody = ApiConnection(own.server, own._credentials, [("Impersonate-User", "viewer")], **own._tls)
    replies = [send(request, connection=nobody) for request in (shell("true"), Connect("server", 8080, path="/"))]
    assert [reply.outcome for reply in replies] == ["forbidden"] * 2
    assert ("pods/exec" in replies[0].stderr, "pods/portforward" in replies[1].stderr) == (True, True)


def test_a_limited_client_leaves_no_process(send):
    assert TIMED_OUT in send(shell(f"LIMIT=1; {LIMITED}; limited sleep 600")).stderr
    assert "sleep" not in send(Exec("server", ("ps",))).text


def test_a_port_answers_or_is_closed(send):
    page = send(Connect("server", 8080, path="/page"))
    assert (page.status, page.text) == (200, "hello\n")
    assert send(Connect("server", 8080, send="GET /page HTTP/1.0\r\n\r\n", until="hello")).text.endswith("hello\n")
    assert send(Connect("server", 8081, path="/")).outcome == "down"
    assert send(Connect("server", 8080, path="/", tls=True), limit=5).outcome in ("cut", "timeout")
