"""quorate sweep as people run it: the same report however it is simulated, interrupted and replayed."""

import csv
import io
import json
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
from tests.forks import forked_quorate

from quorate.cli.main import main

ROOT = Path(__file__).parents[2]
ETCD, NO_BUDGET = "examples/etcd.yaml", "examples/spoiled/etcd-no-budget.yaml"
QUORATE = [sys.executable, "-m", "quorate"]


def run(*arguments: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [*forked_quorate(), *arguments], capture_output=True, text=True, cwd=ROOT, input=stdin, timeout=300, check=False
    )


def report_of(*arguments: str, stdin: str = "") -> dict:
    return json.loads(run("sweep", *arguments, "-o", "json", stdin=stdin).stdout)


def test_the_same_report_in_one_process_and_in_two() -> None:
    options = ("sweep", NO_BUDGET, "--drill", "node-drain", "--seeds", "3-6", "--replicas", "1,3")
    one, two = (run(*options, "--jobs", jobs) for jobs in ("1", "2"))
    assert one.returncode == two.returncode == 1 and one.stdout == two.stdout
    assert [line.split()[:4] for line in one.stdout.splitlines()[1:4]] == [
        ["REPLICAS", "PASS", "DEGRADED", "FAIL"],
        ["1", "-", "4", "-"],
        ["3", "-", "-", "4"],
    ]


def test_a_custom_resource_leads_to_what_its_operator_made() -> None:
    queue = {"apiVersion": "example.org/v1", "kind": "Queue", "metadata": {"name": "a", "namespace": "prod"}}
    done = run("sweep", "-", "--seeds", "1", stdin=json.dumps({**queue, "spec": {"replicas": 3, "storage": "1Gi"}}))
    text = " ".join(done.stderr.split())
    assert done.returncode == 2 and "Queue/prod/a at <stdin>:1 is not judged: it has replicas and storage" in text
    assert "kubectl get sts,deploy,pod,pvc,pdb,svc,cm -n prod -o yaml" in text
    assert "quorate rehearse --from-cluster" in text


def test_the_command_of_a_bad_seed_gives_the_same_row() -> None:
    sweep = report_of(ETCD, "--drill", "leader-hangs", "--seeds", "5", "--set", "failover=4s,9s", "--zones", "1")
    assert [row["parameters"] for row in sweep["rows"]] == [
        {"failover": "4s", "zones": "1"},
        {"failover": "9s", "zones": "1"},
    ]
    worst = sweep["rows"][1]["worst"][0]
    _, *words = shlex.split(worst["command"])
    (drill,) = json.loads(run(*words, "-o", "json").stdout)["drills"]
    assert drill["longestOutageSeconds"] == sweep["rows"][1]["longestOutageSeconds"]["worst"] > 8
    assert {key: drill[key] for key in worst if key in drill} == {
        key: value for key, value in worst.items() if key in drill
    }


def test_several_stateful_sets() -> None:
    sweep = report_of(ETCD, "examples/kafka.yaml", "--drill", "pod-delete", "--seeds", "2", "--replicas", "etcd=3,5")
    rows = [(row["parameters"]["etcd replicas"], row["workload"]) for row in sweep["rows"]]
    assert rows == [("3", "etcd"), ("3", "kafka-broker"), ("5", "etcd"), ("5", "kafka-broker")]
    assert "3 of 5" in sweep["rows"][2]["judgedAs"]


def test_standard_input_is_read_once() -> None:
    manifests = (ROOT / ETCD).read_text()
    done = run("sweep", "-", "--drill", "pod-delete", "--seeds", "1", stdin=manifests)
    assert done.returncode == 0
    assert "quorate rehearse - --drill pod-delete --seed 0 --no-fixes < manifests.yaml\n" in done.stdout
    assert "manifests.yaml stands for the standard input of this sweep: save it there." in done.stdout


def test_an_interrupted_sweep_goes_on(tmp_path: Path) -> None:
    journal = tmp_path / "sweep.jsonl"
    options = ("sweep", ETCD, "--drill", "pod-delete", "--seeds", "10", "-o", "csv")
    with subprocess.Popen(
        [*QUORATE, *options, "--journal", str(journal)],
        cwd=ROOT,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        while not journal.exists() or journal.read_bytes().count(b"\n") < 4:
            assert process.poll() is None
            time.sleep(0.01)
        process.send_signal(signal.SIGINT)
        output, errors = process.communicate(timeout=60)
    assert process.returncode == 130
    assert 3 <= len(list(csv.DictReader(io.StringIO(output)))) < 10
    command = errors.splitlines()[-1]
    assert command == shlex.join(["quorate", *options, "--journal", str(journal)])
    with journal.open("ab") as file:
        file.write(b'{"seed": 9, "opt')  # as if the power had failed
    seen = journal.read_bytes().count(b"\n")
    done = run(*shlex.split(command)[1:])
    assert done.returncode == 0 and done.stdout == run(*options).stdout
    assert seen < journal.read_bytes().count(b"\n") == 11
    with journal.open("ab") as file:
        file.write(b"[]\n")
    damaged = run(*shlex.split(command)[1:])
    assert (damaged.returncode, damaged.stderr.count("\n")) == (2, 1) and "is damaged: delete it" in damaged.stderr
    other = run("sweep", NO_BUDGET, "--journal", str(journal))
    assert other.returncode == 2 and "is the journal of other manifests, drills or options" in other.stderr
    assert journal.read_bytes().count(b"\n") == 12


def test_errors_of_one_combination_do_not_end_the_others() -> None:
    done = run("sweep", ETCD, "--drill", "pod-delete", "--seeds", "2", "--cpu", "100m,1")
    assert done.returncode == 2 and "\n  1     2 " in done.stdout
    error = next(line for line in done.stdout.splitlines() if line.startswith("error: "))
    assert (
        error.startswith("error: cpu 100m, seed 0: StatefulSet etcd never became ready") and "Insufficient cpu" in error
    )


def test_plots_and_formats(tmp_path: Path) -> None:
    options = ("sweep", NO_BUDGET, "--drill", "node-drain", "--seeds", "2", "--fail-on", "never")
    for name in ("plot.svg", "plot.html"):
        assert run(*options, "--plot", str(tmp_path / name), "-o", "markdown").returncode == 0
    picture, page = ((tmp_path / name).read_text() for name in ("plot.svg", "plot.html"))
    assert picture.startswith("<svg ") and "2 of 2 seeds: " in picture and "2 of 2 seeds: " in page
    assert "quorate rehearse" in page and "://" not in page.replace("http://www.w3.org/2000/svg", "")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ((), "nothing to rehearse: "),
        ((ETCD, "--seeds", "0"), "--seeds 0: expected how many"),
        ((ETCD, "--seeds", "9-3"), "--seeds 9-3: expected how many"),
        ((ETCD, "--zones", "1,x"), "--zones x: expected numbers"),
        ((ETCD, "--set", "10s,30s"), "--set 10s,30s: expected values with commas"),
        ((ETCD, "--set", "takeovr=1s", "--seeds", "1"), "no such setting: takeovr"),
        ((ETCD, "--replicas", "3,,5"), "--replicas 3,,5: expected values"),
        ((ETCD, "--replicas", "kafka=5"), "--replicas: no StatefulSet kafka (there are etcd)"),
        ((ETCD, "--drill", "nonsense"), "no such drill: nonsense"),
        ((ETCD, "--plot", "a.png"), "--plot a.png: the name must end with .html or .svg"),
        ((ETCD, "--journal", "/nowhere/a"), "cannot write the journal /nowhere/a: "),
        ((ETCD, "--journal", ETCD), "or no journal: name another file"),
    ],
)
def test_bad_input_is_one_line_and_exit_code_2(
    arguments: tuple[str, ...], message: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(ROOT)
    with pytest.raises(SystemExit) as end:
        main(["sweep", *arguments])
    out, error = capsys.readouterr()
    assert (end.value.code, out) == (2, "") and error.startswith("quorate: ") and message in error
    assert error.count("\n") == 1
