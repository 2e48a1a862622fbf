"""What an audit looks at: the options that choose it, and reading it."""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from shlex import join
from typing import TYPE_CHECKING, Annotated

from quorate.cli import diagnose_complete, rehearse_input
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option
from quorate.kube.names import dns1123_label_errors

if TYPE_CHECKING:
    from quorate.model.evidence import Evidence
    from quorate.sources.cluster.client import ClusterClient

Paths = rehearse_input.Paths
Kustomize = rehearse_input.Kustomize
ChartPath = rehearse_input.ChartPath
Values = rehearse_input.Values
SetValues = Annotated[
    list[str] | None,
    Option("--set-values", "--set", help="With --chart: a value, as helm's --set.", metavar="KEY=VALUE"),
]
Release = rehearse_input.Release
Namespace = Annotated[
    str | None,
    Option(
        "--namespace",
        "-n",
        autocompletion=diagnose_complete.namespace,
        help="This namespace of the cluster or the dump. For manifests: that of the objects that name none.",
    ),
]
Everywhere = Annotated[bool, Option("--all-namespaces", "-A", help="All namespaces of the cluster.")]
Dump = Annotated[
    list[Path] | None,
    Option(help="Read this folder, archive or file instead of a cluster (repeatable); - is standard input."),
]
KubernetesVersion = Annotated[
    str, Option(help="The version of Kubernetes to judge by, e.g. 1.36; by default the cluster's.", metavar="X.Y")
]
Prometheus = Annotated[
    str | None,
    Option(
        help="Address of a Prometheus, for its alerting rules (by default those of the PrometheusRules) and the growth of volumes. "
        "For a login set PROMETHEUS_TOKEN, or PROMETHEUS_USER and PROMETHEUS_PASSWORD.",
        metavar="URL",
    ),
]
Alertmanager = Annotated[
    str | None,
    Option(
        help="Address of an Alertmanager, for its routes. Its login is ALERTMANAGER_TOKEN, likewise.", metavar="URL"
    ),
]


@dataclass(frozen=True)
class Source:
    """The options that say what to read. Without manifests and dumps it is kubectl's current cluster.

    command   the name of the command, for messages
    """

    paths: tuple[str, ...] = ()
    kustomize: tuple[str, ...] = ()
    chart: str | None = None
    values: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    release: str | None = None
    namespace: str | None = None
    everywhere: bool = False
    dump: tuple[Path, ...] = ()
    kubeconfig: Path | None = None
    context: str | None = None
    version: str = ""
    command: str = "audit"
    prometheus: str | None = None
    alertmanager: str | None = None

    @property
    def has_manifests(self) -> bool:
        return bool(self.paths or self.kustomize or self.chart)

    @property
    def is_cluster(self) -> bool:
        return not (self.has_manifests or self.dump)

    @cached_property
    def cluster(self) -> "ClusterClient":
        """The connection, made once. Raises ClusterError."""
        from quorate.sources.cluster.connect import connect

        return connect(self.kubeconfig, self.context)

    def check(self) -> None:
        """Raise UsageError if options contradict each other, or lack the one that they belong to."""
        if self.values and not self.has_manifests:
            raise UsageError(
                f"-f is for the values of a chart. Give manifests without it: quorate {self.command} {join(self.values)}"
            )
        if not self.chart and (self.values or self.settings or self.release):
            raise UsageError("--values, --set-values and --release belong to --chart")
        if self.has_manifests and self.dump:
            raise UsageError("give manifests or --dump, not both")
        if self.everywhere and self.has_manifests:
            raise UsageError("-A is for a cluster: manifests are read with all their namespaces")
        if self.everywhere and self.namespace:
            raise UsageError("give -A or -n, not both")
        if not self.is_cluster and (self.kubeconfig or self.context):
            raise UsageError("--context and --kubeconfig are for a cluster, not for manifests or a dump")
        if self.namespace and dns1123_label_errors(self.namespace):
            raise UsageError(f"-n {self.namespace}: that is no name of a namespace")
        if self.version and not re.fullmatch(r"v?1\.\d+(\.\d+)?", self.version):
            raise UsageError(f"--kubernetes-version {self.version}: write it like 1.36 or 1.35.2")

    def read(self, on_progress: Callable[[str], None]) -> "Evidence":
        """Check the options, and read. Raises UsageError."""
        given = self._read_objects(on_progress)
        if not (self.prometheus or self.alertmanager):
            return given
        from quorate.sources.alerts import InputError
        from quorate.sources.prometheus import with_monitoring

        try:
            return with_monitoring(given, self.prometheus, self.alertmanager)
        except InputError as error:
            raise UsageError(str(error)) from None

    def _read_objects(self, on_progress: Callable[[str], None]) -> "Evidence":
        from quorate.audit.reading import read_cluster
        from quorate.sources.dump import reader as dump

        self.check()
        on_progress("reading")
        namespace, version = self.namespace or "", self.version.removeprefix("v")
        with usage_errors(self.command):
            if self.dump:
                return replace(dump.read(self.dump, namespace, as_lists=True), version=version)
            if self.is_cluster:
                chosen = None if self.everywhere else namespace or self.cluster.namespace
                return read_cluster(self.cluster, chosen, version=version, on_progress=on_progress)
            return self._read_manifests(version)

    def _read_manifests(self, version: str) -> "Evidence":
        """Input without objects, such as the output of a program that has failed, is an error and no pass."""
        from quorate.sources.manifests.reader import check_complete, evidence_of

        for path in self.paths:
            if re.fullmatch(r"(statefulsets?|sts|deployments?|deploy)/[a-z0-9-]+", path) and not Path(path).exists():
                raise UsageError(
                    f"{path}: no such file or folder. A cluster is read by namespace: quorate {self.command} -n NAMESPACE"
                )
        documents = rehearse_input.read_input(
            rehearse_input.Input(
                list(self.paths),
                list(self.kustomize),
                self.chart,
                self.values,
                self.settings,
                self.release,
                namespace=self.namespace,
            )
        )
        check_complete(documents)
        source = " ".join((*self.paths, *self.kustomize, *([self.chart] if self.chart else [])))
        if all(d.skipped for d in documents):
            raise UsageError(f"no Kubernetes object in {'standard input' if source == '-' else source}")
        return replace(evidence_of(documents, source, self.namespace or ""), version=version)


@contextmanager
def usage_errors(command: str = "audit") -> Iterator[None]:
    """Raise the errors of reading and playing as UsageError. The commands that they suggest become this one."""
    from quorate.sources.cluster.api_connection import ClusterError
    from quorate.sources.dump.files import DumpError
    from quorate.sources.manifests.reader import ManifestError
    from quorate.system.parallel import WorkerError

    try:
        yield
    except (ClusterError, DumpError, ManifestError, WorkerError) as error:
        raise UsageError(str(error).replace("quorate rehearse ", f"quorate {command} ")) from None
