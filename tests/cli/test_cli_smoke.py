"""Every main command once, and with them every library. `nox -s smoke` runs this with other versions of both."""

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest
from tests.forks import forked_quorate

from quorate.kube.regexes import compile_regexp

ROOT = Path(__file__).parents[2]
PROGRAM = (sys.executable, "-m", "quorate")
SPOILED = "examples/spoiled/etcd-no-budget.yaml"
DUMP = "--dump examples/broken-rollback.tar.xz"
IN_A_CLUSTER = """
set -e
"$PYTHON" -c "$DEPLOY"
quorate sim clock advance 5m
quorate sim fault inject node-down node-0 --for 1s
quorate sim clock advance 5m
quorate sim snapshot save "$FOLDER/saved.snap"
quorate diagnose sts/etcd
quorate audit -n default --check budget-missing
quorate status -o json
quorate claims --all
quorate rollout sts/etcd --image etcd=etcd:new --dry-run
quorate resize sts/etcd --field podManagementPolicy=OrderedReady --dry-run
exit 7
"""
DEPLOY = """
import base64, os, ssl, urllib3, yaml
config = yaml.safe_load(open(os.environ["KUBECONFIG"]))
server, user = config["clusters"][0]["cluster"], next(u["user"] for u in config["users"] if "token" in u["user"])
trust = ssl.create_default_context(cadata=base64.b64decode(server["certificate-authority-data"]).decode())
pool = urllib3.PoolManager(ssl_context=trust, headers={"Authorization": f"Bearer {user['token']}"})
for obj in yaml.safe_load_all(open("examples/etcd.yaml")):
    group = "api/v1" if obj["apiVersion"] == "v1" else f"apis/{obj['apiVersion']}"
    response = pool.request("POST", f"{server['server']}/{group}/namespaces/default/{obj['kind'].lower()}s", json=obj)
    assert response.status == 201, response.data
"""


def run(program: Sequence[str], line: str, code: int, **env: str) -> str:
    done = subprocess.run(
        [*program, *shlex.split(line)], capture_output=True, text=True, cwd=ROOT, env={**os.environ, **env}, timeout=300
    )
    assert done.returncode == code and "Traceback" not in done.stderr and "Warning" not in done.stderr, done
    return done.stdout


@pytest.mark.parametrize(
    ("line", "code", "printed"),
    [
        ("--help", 0, "rehearse"),
        ("--completion zsh", 0, "compdef"),
        (f"audit {SPOILED} -o junit", 1, "<failure"),
        (f"audit {SPOILED} -o html --check budget-missing", 1, "</html>"),
        (f"audit {SPOILED} --fix --dry-run --check budget-missing", 1, "+kind: PodDisruptionBudget"),
        (
            "audit --dump examples/audit/alert-missing/found.dump.yaml --check alert-missing --fail-on note",
            1,
            "alert-missing",
        ),
        (f"audit --checklist incident {DUMP}", 1, "db"),
        (f"status {DUMP} -o markdown", 1, "db"),
        (f"rehearse {SPOILED} --drill node-drain -o sarif", 1, "node-drain"),
        ("rehearse examples/etcd.yaml --drills examples/drills --list", 0, "upgrade-night"),
        (f"diagnose -A {DUMP} -o yaml", 1, "verdict: problem"),
        ("diagnose --list", 0, "pod-pending"),
        ("rules", 0, "QuorateQuorumLost"),
        ("alerts rules --slo examples/slos/sloth.yaml --no-validate", 0, "record:"),
        (f"rehearse pod/db-0 -n prod --what-if delete {DUMP}", 1, "db"),
    ],
)
def test_a_command(line: str, code: int, printed: str) -> None:
    assert printed in run(forked_quorate(), line, code)


def test_colours() -> None:
    assert "\x1b[" in run(forked_quorate(), f"diagnose -A {DUMP}", 1, FORCE_COLOR="1", TERM="xterm")


def test_worker_processes() -> None:
    assert json.loads(run(PROGRAM, "rehearse examples/etcd.yaml --drill pod-delete --seeds 2 --jobs 2 -o json", 0))


def test_commands_in_a_simulated_cluster_and_the_exit_code_of_their_script(tmp_path: Path) -> None:
    script = f'quorate() {{ {shlex.join(forked_quorate())} "$@"; }}{IN_A_CLUSTER}'
    line = f"up --dns 0 --data-dir {tmp_path}/data -- sh -c {shlex.quote(script)}"
    printed = run(PROGRAM, line, 7, PYTHON=sys.executable, DEPLOY=DEPLOY, FOLDER=str(tmp_path))
    assert "StatusReport" in printed and printed.count("--dry-run: nothing was changed") == 2


def test_patterns_of_go() -> None:
    assert compile_regexp(r"^\pL+\z").search("é")
