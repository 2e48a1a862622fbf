"""The commands of the README, the tutorial and the guides run as printed, page by page and in order, and answer what the page shows.

Each page gets a folder with the examples and the files that it names, and a cluster with broken and healthy workloads. A command
that a test cannot run is named in a comment on its page, which readers do not see: <!-- not run by tests: COMMAND: REASON -->
"""

import os
import pty
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.forks import forked_quorate
from tests.programs import program

from quorate.testing import Cluster

ROOT = Path(__file__).parents[2]
PAGES = [ROOT / "README.md", *sorted(ROOT.glob("docs/*.md")), *sorted(ROOT.glob("docs/guides/*.md"))]
PAGES = [page for page in PAGES if "```console" in page.read_text()]
LEFT_OUT = re.compile(r"<!-- not run by tests: (.+?): (.+?) -->")
OTHER_PROGRAMS = ("flux", "helm", "kubectl")
"""Not every machine has them. Commands that use a missing one are skipped."""
PATIENCE = 180.0
"""Seconds after which a command hangs; on an idle machine each takes a second."""
FINDS_PROBLEMS = re.compile(r"quorate (audit|diagnose|rehearse|status|alerts test)")
"""Commands for which exit code 1 is a result."""


def commands_of(page: Path) -> Iterator[tuple[str, list[str]]]:
    """Yield each command with the lines of output that the page shows below it."""
    for block in re.findall(r"^```console\n(.*?)^```", page.read_text(), re.M | re.S):
        for text in re.split(r"^\$ ", block.replace("\\\n", " "), flags=re.M)[1:]:
            command, *shown = text.splitlines()
            yield command, shown


def matches(shown: list[str], output: str) -> bool:
    """Whether the output is what the page shows, if it shows any: numbers and home folders may differ, "..." stands for anything.

    A line "..." stands for any lines.
    """
    text = "".join(f"{line.rstrip()}\n" for line in output.splitlines())
    return not shown or re.fullmatch("".join(map(_pattern, shown)), text) is not None


def _pattern(line: str) -> str:
    if line == "...":
        return r"(?:.*\n)*"
    text = re.escape(line).replace(re.escape("..."), ".*").replace(re.escape("/home/me/"), "/.*")
    return re.sub(r"\d+", r"\\d+", text) + r"\n"


class Terminal:
    """Runs commands as a reader does: in one folder, with one environment. Questions are answered with "n"."""

    def __init__(self, folder: Path, env: dict[str, str]) -> None:
        self.folder, self.outputs = folder, folder.parent / "outputs"
        self.variables = folder.parent / "variables"
        self.env = {**env, "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}", "NO_COLOR": "1"}
        self.env["COLUMNS"] = "80"  # a line of a report is broken where it is on the page
        self.env["XDG_STATE_HOME"] = str(folder.parent / "state")  # the simulated clusters of this page, and no others
        self.variables.write_text("")
        self.outputs.mkdir()
        self.keyboards: list[int] = []

    def start(self, command: str, after: str = "") -> tuple[subprocess.Popen[bytes], Path]:
        """Start it; its output goes to the returned file."""
        output = self.outputs / str(len(list(self.outputs.iterdir())))
        keyboard, terminal = pty.openpty()
        os.write(keyboard, b"n\n")
        with output.open("wb") as file:
            process = subprocess.Popen(
                ["bash", "-c", f'set -a -o pipefail; . {self.variables}; cd "$PWD"\n{command}\n{after}'],
                cwd=self.folder,
                env=self.env,
                stdin=terminal,
                stdout=file,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        os.close(terminal)
        self.keyboards.append(keyboard)
        return process, output

    def run(self, command: str, shown: list[str], *, forked: bool) -> None:
        """Run a command and check what it prints. `forked`: in a fork of a quorate that has started already."""
        function = f'quorate() {{ {shlex.join(forked_quorate())} "$@"; }}; export -nf quorate\n' if forked else ""
        process, file = self.start(function + command, f"code=$?; export -p > {self.variables}; exit $code")
        try:
            code, output = process.wait(PATIENCE), file.read_text()
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            raise
        is_fine = code == 0 or (code == 1 and FINDS_PROBLEMS.search(command))
        assert is_fine and "Traceback" not in output, f"$ {command}\n{output}\nexit code {code}"
        assert matches(shown, output), f"$ {command}\n{output}\nThe page shows:\n" + "\n".join(shown)

    def stop(self) -> None:
        """Stop the simulated clusters that the page has started."""
        subprocess.run([*forked_quorate(), "sim", "down", "--all"], env=self.env, check=True, timeout=PATIENCE)
        for keyboard in self.keyboards:
            os.close(keyboard)


def stateful_set(name: str, namespace: str, **annotations: str) -> list[dict[str, Any]]:
    labels = {"app": name}
    container = {"name": "main", "image": f"{name}:1", "ports": [{"name": "main", "containerPort": 5432}]}
    template = {"metadata": {"labels": labels, "annotations": annotations}, "spec": {"containers": [container]}}
    meta = {"name": name, "namespace": namespace}
    return [
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": meta,
            "spec": {"clusterIP": "None", "selector": labels, "ports": [{"name": "pg", "port": 5432}]},
        },
        {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": meta,
            "spec": {"serviceName": name, "replicas": 3, "selector": {"matchLabels": labels}, "template": template},
        },
    ]


PROMETHEUS_RULES = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "prometheusrules.monitoring.coreos.com"},
    "spec": {
        "group": "monitoring.coreos.com",
        "scope": "Namespaced",
        "names": {"kind": "PrometheusRule", "plural": "prometheusrules", "singular": "prometheusrule"},
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
            }
        ],
    },
}


def prepare_cluster(cluster: Cluster, page: str) -> None:
    """The cluster of a reader: etcd and the Prometheus operator's kind; a crashing kafka if the page needs it."""
    namespaces = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": n}} for n in ("prod", "monitoring")]
    crashing = {"sim.quorate.dev/fault": "CrashLoopBackOff"}
    cluster.apply([*namespaces, PROMETHEUS_RULES, ROOT / "examples" / "etcd.yaml"])
    if "statefulset/kafka" in page:
        cluster.apply([*stateful_set("kafka", "prod"), *stateful_set("kafka", "default")])
        cluster.advance("10m")  # the update breaks what was healthy
        cluster.apply([*stateful_set("kafka", "prod", **crashing), *stateful_set("kafka", "default", **crashing)])
    cluster.advance("10m")


def prepare_folder(folder: Path) -> None:
    """The files of a reader's own that the pages under docs/ name: a folder of manifests, a kustomization and a chart."""
    for manifests in ("k8s", "deploy/prod", "my-kafka/templates"):
        (folder / manifests).mkdir(parents=True)
        shutil.copy(ROOT / "examples" / "kafka.yaml", folder / manifests)
    (folder / "my-kafka" / "Chart.yaml").write_text("apiVersion: v2\nname: my-kafka\nversion: 1.0.0\n")
    (folder / "deploy" / "prod" / "kustomization.yaml").write_text("resources: [kafka.yaml]\n")
    (folder / "prod.yaml").write_text("{}\n")


@pytest.mark.parametrize("page", PAGES, ids=[p.name for p in PAGES])
def test_the_commands_of_a_page_run_in_its_order(page: Path, cluster: Cluster, tmp_path: Path) -> None:
    folder = tmp_path / "home"
    prepare_cluster(cluster, page.read_text())
    shutil.copytree(ROOT / "examples", folder / "examples")
    if page.parent.name == "guides":  # a newcomer has only the checkout
        prepare_folder(folder)
    left_out = tuple(command for command, _ in LEFT_OUT.findall(page.read_text()))
    commands = list(commands_of(page))
    outdated = [prefix for prefix in left_out if not any(command.startswith(prefix) for command, _ in commands)]
    assert not outdated, f"{page.name} says that a test does not run these commands, but no longer has them"
    terminal = Terminal(folder, cluster.env)
    try:
        for command, shown in commands:
            called = command.replace("--chart", "helm ").replace(" -k ", " kubectl ").replace("gitops", " flux helm ")
            missing = [p for p in OTHER_PROGRAMS if re.search(rf"\b{p} ", called) and not shutil.which(p)]
            missing += ["promtool"] if "alerts test" in command and program("promtool") is None else []
            if command.startswith(left_out) or missing:
                print(f"not run: {command}", f"(no {missing[0]} here)" if missing else "")
            else:
                terminal.run(command, shown, forked=page.name != "README.md" and "sim up" not in command)
    finally:
        terminal.stop()


def test_few_commands_are_left_out() -> None:
    assert sum(len(LEFT_OUT.findall(page.read_text())) for page in PAGES) <= 2


def test_shown_output_is_compared() -> None:
    assert matches(["...", "2 1", "a ... z"], "x\n13 4\na to z\n") and matches([], "x\n")
    assert not matches(["2 1"], "2\n") and not matches(["b", "a"], "a\nb\n")
    assert not matches(["a"], "a\nb\n"), "the page hides half of it"
