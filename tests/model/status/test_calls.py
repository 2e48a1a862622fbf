"""The requests that a query makes of a pod."""

import os
import subprocess

import pytest

from quorate.model.status.calls import TIMED_OUT, Connect, Exec, container_of, requests_for, status_section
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


def test_no_template_gets_a_password_in_a_url_or_one_that_looks_like_a_variable():
    server = {"name": "db", "args": ["--password", "$ESAME"], "env": variables(URL="db://shop:sesame@db-0/shop")}
    pod = {"metadata": {"name": "db-0"}, "spec": {"containers": [server]}}
    (request,) = requests_for(catalogue()["etcd"], [Call(run=("ask", "${env.URL}", "${flags.password}"))], pod, 5)
    assert request.command == ("ask", "", "")


def test_the_default_container_is_the_server_if_no_image_shows_it():
    containers = [{"name": "mesh", "image": "example.org/a"}, {"name": "db", "image": "example.org/b"}]
    metadata = {"name": "db-0", "annotations": {"kubectl.kubernetes.io/default-container": "db"}}
    assert container_of(catalogue()["etcd"], {"metadata": metadata, "spec": {"containers": containers}})["name"] == "db"


def test_a_limited_client_keeps_its_input_and_output():
    assert run("echo question | limited cat").stdout == "question\n"


def test_a_limited_client_that_hangs_is_ended_and_the_script_goes_on():
    done = run("limited sleep 600; echo next", limit=1)
    assert (TIMED_OUT in done.stderr, done.stdout) == (True, "next\n")


@pytest.mark.parametrize(
    ("args", "stdin"),
    [
        (["--requirepass", "open 'sesame'"], "open 'sesame'\n"),
        (["--requirepass=$ESAME"], "$ESAME\n"),
        (["--requirepass", "$(WORD)"], "sesame\n"),
        (["--requirepass", "$(FROM_A_SECRET)"], ""),
        (["sh", "-c", "redis-server --requirepass sesame"], "sesame\n"),
        (["sh", "-c", "redis-server --requirepass $FROM_A_SECRET"], ""),
    ],
)
def test_a_password_in_the_pod_s_spec_is_sent_whole_on_stdin(args, stdin):
    request = first_request("redis", "server", args=args, env=variables(WORD="sesame"))
    assert request.stdin == stdin
    assert "esame" not in " ".join(request.command).lower()
    assert ("password-in FROM_A_SECRET" in request.command[-1]) == (not stdin)


def first_request(software, query, **container):
    pod = {
        "metadata": {"name": "db-0"},
        "spec": {"containers": [{"name": "db", **container}]},
        "status": {"podIP": "10.0.0.7"},
    }
    entry = catalogue()[software]
    return next(requests_for(entry, status_section(entry).queries[query], pod, 5))


def variables(**values):
    return [{"name": name, "value": value} for name, value in values.items()]


KUBEADM = [
    "--listen-client-urls=https://10.0.0.7:2379,https://127.0.0.1:2379",
    *("--cert-file=/server.crt", "--key-file=/server.key", "--trusted-ca-file=/ca.crt"),
    *("--peer-cert-file=/peer.crt", "--peer-key-file=/peer.key"),
]


@pytest.mark.parametrize(
    ("args", "env", "wanted"),
    [
        ([], {}, ["--endpoints=http://127.0.0.1:2379"]),
        ([], {"ETCD_LISTEN_CLIENT_URLS": "http://$(POD_IP):4001"}, ["--endpoints=http://10.0.0.7:4001"]),
        ([*KUBEADM, "--peer-trusted-ca-file=/ca.crt"], {}, ["--endpoints=https://127.0.0.1:2379", "--cert=/peer.crt"]),
        (
            [*KUBEADM, "--peer-trusted-ca-file=/other.crt"],
            {},
            ["--endpoints=https://127.0.0.1:2379", "--cert=/server.crt"],
        ),
        (KUBEADM, {"ETCDCTL_CERT": "/client.crt"}, ["--endpoints=https://127.0.0.1:2379"]),
    ],
)
def test_etcd_is_asked_at_its_own_address_with_a_certificate_that_it_trusts(args, env, wanted):
    command = first_request("etcd", "own", args=args, env=variables(**env)).command
    assert [word for word in command if word.startswith(("--endpoints", "--cert"))] == wanted


@pytest.mark.parametrize(
    ("query", "args", "env"),
    [
        ("server", ["--requirepass", "open-sesame"], {}),
        ("server", ["--requirepass", "$(SECRET)"], {"SECRET": "open-sesame", "REDIS_PASSWORD": "unused"}),
        ("server", ["{folder}/redis.conf"], {}),
        ("server", [], {"VALKEY_PASSWORD_FILE": "{folder}/password"}),
        ("server", [], {"AUTH": "open-sesame"}),
        ("sentinel", [], {"SENTINELAUTH": "open-sesame", "REDIS_PASSWORD": "of-the-server"}),
        ("sentinel", [], {"REDIS_PASSWORD": "open-sesame"}),
    ],
)
def test_the_password_of_redis_is_found_and_is_in_no_argument(tmp_path_factory, query, args, env):
    folder = tmp_path_factory.mktemp("redis")
    (folder / "password").write_text("open-sesame\n")
    (folder / "redis.conf").write_text(f"# requirepass foobared\ninclude {folder}/more.conf\n")
    (folder / "more.conf").write_text('  requirepass\t"open-sesame" ')
    (folder / "valkey-cli").write_text('#!/bin/sh\necho "SENT $REDISCLI_AUTH with $*"\n')
    (folder / "valkey-cli").chmod(0o755)
    args, env = (
        [arg.format(folder=folder) for arg in args],
        {name: value.format(folder=folder) for name, value in env.items()},
    )

    request = first_request("redis", query, name=query, args=args, env=variables(**env))
    env["PATH"] = f"{folder}:{os.defpath}"
    output = subprocess.run(request.command, input=request.stdin, env=env, capture_output=True, text=True).stdout
    assert output.startswith("SENT open-sesame with")
    assert (output.count("open-sesame"), "open-sesame" in repr(request)) == (1, False)


@pytest.mark.parametrize(
    ("software", "env", "login"),
    [
        ("postgresql", {}, "postgres:"),
        ("postgresql", {"POSTGRES_USER": "shop", "POSTGRES_PASSWORD": "a $b'", "PGUSER": "other"}, "shop:a $b'"),
        ("postgresql", {"POSTGRES_USER": "shop", "POSTGRES_POSTGRES_PASSWORD_FILE": "file"}, "postgres:in a file"),
        ("patroni", {"PGUSER_SUPERUSER": "admin", "PGPASSWORD_SUPERUSER": "spilo"}, "admin:spilo"),
        ("stolon", {"STKEEPER_PG_SU_USERNAME": "stolon", "STKEEPER_PG_SU_PASSWORDFILE": "file"}, "stolon:in a file"),
        ("mysql", {"MYSQL_ROOT_PASSWORD": "a $b'", "MYSQL_USER": "shop"}, "root:a $b'"),
        ("galera", {"MARIADB_ROOT_USER": "admin", "MARIADB_ROOT_PASSWORD_FILE": "file"}, "admin:in a file"),
    ],
)
def test_sql_clients_get_the_login_of_the_image_in_their_environment(tmp_path, software, env, login):
    (tmp_path / "file").write_text("in a file")
    for name, words in {"psql": "$PGUSER:$PGPASSWORD", "mariadb": "${1#--user=}:$MYSQL_PWD"}.items():
        (tmp_path / name).write_text(f'#!/bin/sh\necho "{words}" >login; echo "$@" >arguments\n')
        (tmp_path / name).chmod(0o755)
    entry = catalogue()[software]
    (request,) = requests_for(entry, status_section(entry).queries["sql"], POD, 60)
    subprocess.run(request.command, cwd=tmp_path, env={"PATH": f"{tmp_path}:{os.defpath}", **env}, capture_output=True)
    assert (tmp_path / "login").read_text() == f"{login}\n"
    assert (login.partition(":")[2] or "PASSWORD") not in (tmp_path / "arguments").read_text()
