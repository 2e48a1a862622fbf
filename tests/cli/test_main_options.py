"""--debug on every command, and kubectl's --as and --request-timeout on all that read a cluster."""

import logging
import re
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass

import pytest
from tests.change.cluster import NAMESPACE, statefulset
from tests.cli.test_main_grammar import COMMANDS, WITHOUT_WORKLOADS, options_of

from quorate.cli.main import main
from quorate.model.command import KubeconfigOptions, RequestOptions, command, kubectl, quorate
from quorate.report import debug_log
from quorate.sources.manifests import programs
from quorate.testing import Cluster


@dataclass
class Result:
    code: int
    out: str
    err: str


Run = Callable[[str], Result]


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with Cluster(authorization="rbac") as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        database = statefulset()
        database["spec"]["template"]["spec"]["containers"][0]["image"] = "postgres:16.4"
        made.apply(database)
        made.advance("5m")
        yield made


@pytest.fixture
def run(cluster: Cluster, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Run:
    monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))

    def run(line: str) -> Result:
        with pytest.raises(SystemExit) as ended:
            main([*line.split(), "-n", NAMESPACE])
        return Result(int(ended.value.code or 0), *capsys.readouterr())

    return run


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_has_them(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    for words in (["--debug", *name.split()], [*name.split(), "--debug"]):
        with suppress(SystemExit):
            main([*words, "--help"])
        assert capsys.readouterr().err.count("DEBUG quorate: version") == 1
    if not name.startswith(tuple(WITHOUT_WORKLOADS)):
        assert {"--as", "--as-group", "--as-uid", "--request-timeout"} <= options_of(name).keys()


def test_the_log_has_requests_and_members_but_no_token(run: Run, cluster: Cluster) -> None:
    logged = run("status --debug")
    assert re.search(rf"GET /api/v1/namespaces/{NAMESPACE}/pods\?limit=500 -> 200 in [\d.]+ s", logged.err)
    assert f"member {NAMESPACE}/db-0 -> " in logged.err
    assert re.findall(r'token"?: "?([\w.-]+)', cluster.kubeconfig.read_text())[0] not in logged.err
    assert "DEBUG" not in logged.out + run("status").err


def test_an_error_has_a_traceback(run: Run) -> None:
    assert "Traceback" in run("--debug status sts/none").err
    assert "Traceback" not in run("status sts/none").err


def test_records_are_sanitized(capsys: pytest.CaptureFixture[str]) -> None:
    debug_log.start()
    try:
        logging.getLogger("quorate.engine").info("it said %s", "\x1b[2J\nforged")
        programs.run([sys.executable, "-c", "pass", "--password", "Zt4hidden9"])
    finally:
        debug_log.stop()
    log = capsys.readouterr().err
    assert "INFO quorate.engine: it said \n    forged" in log
    assert "pass --password ***" in log
    assert "exited with code 0" in log


def test_the_impersonated_user_counts(run: Run) -> None:
    refused = run("--as ann status")
    assert refused.code == 2
    assert "kubectl --as ann auth can-i" in refused.err
    assert 'User "ann"' in run("resize sts/db --storage 2Gi --dry-run --as ann").err
    assert run("claims --as ann --as-group system:masters").code == 0


def test_mistakes(run: Run, cluster: Cluster) -> None:
    assert "add --as USER" in run("status --as-group a").err
    assert "--request-timeout: not a duration" in run("status --request-timeout soon").err
    assert "are for a cluster" in run("audit . --as ann").err
    assert "cannot impersonate" in run(f"diagnose --as ann --kubeconfig {cluster.kubeconfig_of('default')}").err


def test_printed_commands_keep_them_once() -> None:
    options = KubeconfigOptions(request=RequestOptions("ann", ("dba",), request_timeout="5s"))
    commands = (quorate("status"), command("helm", "list"), kubectl("auth", "can-i", as_="bob"))
    assert [str(one.for_cluster(options).for_cluster(options)) for one in commands] == [
        "quorate status --as ann --as-group dba --request-timeout 5s",
        "helm --kube-as-user ann --kube-as-group dba list",
        "kubectl auth can-i --as=bob",
    ]
