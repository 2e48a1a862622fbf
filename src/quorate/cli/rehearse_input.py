"""Where `quorate rehearse` gets its manifests from: the options, and reading them."""

import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from shlex import join
from typing import TYPE_CHECKING, Annotated

from quorate.cli import diagnose_complete
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Argument, Option

if TYPE_CHECKING:
    from quorate.model.manifests import Manifest

Paths = Annotated[
    list[str] | None,
    Argument(help="YAML files and folders, also of kustomizations and charts; - is standard input.", metavar="PATH"),
]
Kustomize = Annotated[
    list[str] | None,
    Option("--kustomize", "-k", help="Build this kustomization, with kubectl or kustomize.", metavar="DIR"),
]
ChartPath = Annotated[
    str | None, Option("--chart", help="Render this Helm chart (folder or .tgz), with helm.", metavar="CHART")
]
Values = Annotated[list[str] | None, Option("--values", "-f", help="With --chart: a file of values.", metavar="FILE")]
SetValues = Annotated[
    list[str] | None, Option("--set-values", help="With --chart: a value, as helm's --set.", metavar="KEY=VALUE")
]
Release = Annotated[
    str | None, Option(help="With --chart: the release's name; by default the chart's.", metavar="NAME")
]
FromCluster = Annotated[
    bool, Option("--from-cluster", help="Take what runs in a namespace of kubectl's current cluster.")
]
Namespace = Annotated[
    str | None,
    Option(
        "--namespace",
        "-n",
        help="With --from-cluster or --chart: the namespace; by default the context's.",
        autocompletion=diagnose_complete.namespace,
    ),
]
Kubeconfig = Annotated[
    Path | None, Option(help="With --from-cluster: kubeconfig; by default $KUBECONFIG or ~/.kube/config.")
]
Context = Annotated[
    str | None, Option(help="With --from-cluster: context of the kubeconfig.", autocompletion=diagnose_complete.context)
]


@dataclass(frozen=True, slots=True)
class Input:
    """The options that say what to rehearse."""

    paths: list[str]
    kustomize: list[str]
    chart: str | None = None
    values: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    release: str | None = None
    from_cluster: bool = False
    namespace: str | None = None
    kubeconfig: Path | None = None
    context: str | None = None

    def check(self, hint: str = "") -> None:
        """Raise UsageError if there is nothing to read, or an option without the one that it belongs to.

        `hint` says what to do if there is nothing to read.
        """
        if not (self.paths or self.kustomize or self.chart or self.from_cluster):
            if self.values:
                hint = (
                    f"-f is for the values of a chart. Give manifests without it: quorate rehearse {join(self.values)}"
                )
            hint = hint or "give YAML files or folders, e.g. quorate rehearse examples/etcd.yaml"
            raise UsageError(f"nothing to rehearse: {hint}")
        if not self.chart and (self.values or self.settings or self.release):
            hint = f", e.g. --chart ./my-chart -f {self.values[0]}" if self.values else ""
            raise UsageError(f"--values, --set-values and --release belong to --chart{hint}")
        if not self.from_cluster and (self.kubeconfig or self.context or (self.namespace and not self.chart)):
            raise UsageError("--namespace, --context and --kubeconfig belong to --from-cluster")

    def check_output(self, option: str, file: Path | None) -> None:
        """Raise UsageError if an output would replace a file of the user: manifests, values, rules or drills."""
        if file is None or not file.is_file():
            return
        if file.suffix in (".yaml", ".yml") or file.resolve() in {Path(path).resolve() for path in self.paths}:
            raise UsageError(f"{option} {file}: it exists already and is no earlier output, so it is not overwritten")


def arguments(given: Input) -> list[str]:
    """Return the words of the command line that give this input."""
    options: dict[str, Sequence[object]] = {
        "--kustomize": given.kustomize,
        "--chart": [given.chart],
        "--values": given.values,
        "--set-values": given.settings,
        "--release": [given.release],
        "--namespace": [given.namespace],
        "--kubeconfig": [given.kubeconfig],
        "--context": [given.context],
    }
    words = [word for option, values in options.items() for value in values if value for word in (option, str(value))]
    return [*given.paths, *(["--from-cluster"] if given.from_cluster else []), *words]


def read_input(given: Input) -> "list[Manifest]":
    """Raises ManifestError, ClusterError."""
    from quorate.model.manifests import Chart
    from quorate.sources.manifests.reader import read_manifests

    chart = None
    if given.chart:
        stdin = sys.stdin.buffer.read() if "-" in given.values else None  # helm needs it several times
        chart = Chart(given.chart, given.values, given.settings, given.release or "", given.namespace or "", stdin)
    manifests = read_manifests(given.paths, given.kustomize, chart)
    if not given.from_cluster:
        return manifests
    from quorate.sources.cluster.connect import connect
    from quorate.sources.cluster.manifests import read_cluster

    return [*read_cluster(connect(given.kubeconfig, given.context), given.namespace), *manifests]
