"""The requests that a query makes of a pod."""

import subprocess

from quorate.model.status.calls import TIMED_OUT, Connect, Exec, requests_for
from quorate.software.entry import catalogue
from quorate.software.queries import Call

SERVER = {
    "name": "db",
    "image": "etcd:3.5",
    "args": ["--cert-file=$(DIR)/tls.crt", "--password", "harmless"],
    "env": [{"name": "DIR", "value": "/certs"}, {"name": "ROOT_PASSWORD", "value": "harmless"}],
    "ports": [{"name": "client", "containerPort": 2379}],
}
POD = {"metadata": {"name": "db-0"}, "spec": {"containers": [{"name": "metrics", "image": "etcd-exporter"}, SERVER]}}


def requests(*calls, limit=5):
    return list(requests_for(catalogue()["etcd"], calls, POD, limit))


def run(script, limit=60):
    return subprocess.run(requests(Call(script=script), limit=limit)[0].command, capture_output=True, text=True)


def test_a_call_runs_in_the_container_of_the_server_with_its_settings():
    calls = Call(run=("ask", "${flags['cert-file']}", "${limit}s")), Call(port="${ports.client}", path="/${pod.name}")
    assert requests(*calls) == [Exec("db", ("ask", "/certs/tls.crt", "4s")), Connect("db", 2379, path="/db-0")]


def test_ways_that_do_not_fit_the_pod_are_skipped():
    assert requests(Call(run=("ask",), container="26379"), Call(run=("ask",), when="${'TLS' in env}")) == []


def test_no_template_can_put_a_password_into_a_request():
    assert requests(Call(run=("ask", "${env.ROOT_PASSWORD}", "${flags.password}"))) == [Exec("db", ("ask", "", ""))]


def test_a_limited_client_keeps_its_input_and_output():
    assert run("echo question | limited cat").stdout == "question\n"


def test_a_limited_client_that_hangs_is_ended_and_the_script_goes_on():
    done = run("limited sleep 600; echo next", limit=1)
    assert (TIMED_OUT in done.stderr, done.stdout) == (True, "next\n")
