"""The options that say what a command reads: manifests, a cluster or a dump."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, fields, replace
from functools import partial, wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from quorate.cli.options import (
    KubeOptions,
    all_namespaces,
    cluster_options,
    complete_target,
    dump_option,
    software_option,
)
from quorate.cli.parsing import Decorator, argument, combined, flag, gathered, option, refuse_if, repeatable, section
from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.model.command import Command, KubeconfigOptions
from quorate.model.wording import some
from quorate.report.output import warn
from quorate.system.repository import refuse_links_out

if TYPE_CHECKING:
    from quorate.model.evidence import Evidence
    from quorate.model.manifests import RenderOptions


@dataclass(frozen=True)
class ManifestOptions(KubeOptions):
    paths: tuple[str, ...] = ()
    kustomize: tuple[str, ...] = ()
    chart: str | None = None
    values: tuple[str, ...] = ()
    set_values: tuple[str, ...] = ()
    release: str | None = None
    patterns: tuple[str, ...] = ()
    offline: bool = False
    charts_dir: tuple[str, ...] = ()
    allow_exec: bool = False
    kubernetes_version: str = ""

    @property
    def has_manifests(self) -> bool:
        return bool(self.paths or self.kustomize or self.chart)

    @property
    def render_options(self) -> RenderOptions:
        from quorate.model.manifests import RenderOptions

        folders = tuple(str(Path(folder).resolve()) for folder in self.charts_dir)
        return RenderOptions(self.offline, folders, self.allow_exec, self.kubernetes_version.removeprefix("v"))

    def check_chart(self) -> None:
        """Raises UsageError."""
        refuse_links_out(*self.paths, *self.kustomize, self.chart, *self.values, *self.charts_dir)
        refuse_if(self.patterns and not self.has_manifests, "--only selects a part of manifests: give a folder, too")
        refuse_if(
            self.values and not self.has_manifests,
            f"-f is for the values of a chart. Give manifests without it: {_this_command().followed_by(*self.values)}",
        )
        example = f", e.g. --chart ./my-chart -f {self.values[0]}" if self.values else ""
        refuse_if(
            not self.chart and (self.values or self.set_values or self.release),
            f"--values, --set-values and --release belong to --chart{example}",
        )

    def read_manifests(self, on_progress: Callable[[str], None]) -> list[Evidence]:
        """Return each environment. Raises ManifestError, UsageError."""
        from quorate.model.manifests import Chart
        from quorate.sources.manifests.files import read_once
        from quorate.sources.repository.reader import read_environments

        chart = None
        if self.chart:
            stdin = read_once(sys.stdin.buffer) if "-" in self.values else None  # helm needs it several times
            chart = Chart(self.chart, self.values, self.set_values, self.release or "", self.namespace or "", stdin)
        namespace, options = self.namespace or "", self.render_options
        return read_environments(self.paths, self.kustomize, chart, namespace, options, on_progress, only=self.patterns)


@dataclass(frozen=True)
class RehearsalInput(ManifestOptions):
    """Manifests, and with `from_cluster` what runs in a namespace."""

    from_cluster: bool = False

    def check(self, hint: str = "") -> None:
        """Raise UsageError if an option lacks the one that it belongs to, or with `hint` if there is nothing to read."""
        self.check_chart()
        hint = hint or "give YAML files or folders, e.g. quorate rehearse examples/etcd.yaml"
        refuse_if(not (self.has_manifests or self.from_cluster), f"nothing to rehearse: {hint}")
        refuse_if(
            not self.from_cluster and (self.kubeconfig or self.context or (self.namespace and not self.chart)),
            "--namespace, --context and --kubeconfig belong to --from-cluster",
        )

    def arguments(self) -> list[str]:
        """Return the words of the command line that give this input."""
        words = [*self.paths, *(["--from-cluster"] if self.from_cluster else [])]
        words += ["--offline"] * self.offline + ["--allow-exec"] * self.allow_exec
        words += [word for pattern in self.patterns for word in ("--only", pattern)]
        of_manifests = ("kustomize", "chart", "values", "set_values", "release", "charts_dir")
        for name in (*of_manifests, "namespace", "kubeconfig", "context"):
            given = getattr(self, name)
            for value in filter(None, given if isinstance(given, tuple) else [given]):
                words += [f"--{name.replace('_', '-')}", str(value)]
        return words

    def read(self) -> Evidence:
        """Read one environment, and warn of what is left out. Raises ManifestError, ClusterError, UsageError."""
        from quorate.model.discovery import not_judged_in
        from quorate.report.coverage import sentence

        given = _the_only(self.read_environments())
        warn(*(sentence(entry) for entry in not_judged_in(given) if entry.is_blocking))
        return given

    def read_environments(self, on_progress: Callable[[str], None] = lambda _: None) -> list[Evidence]:
        """Raises ManifestError, ClusterError, UsageError."""
        environments = self.read_manifests(on_progress)
        if not self.from_cluster:
            return environments
        from quorate.sources.cluster.manifests import read_cluster
        from quorate.sources.manifests.reader import evidence_of

        given = _the_only(environments)
        both = evidence_of([*read_cluster(self.cluster, self.namespace), *given.documents], self.cluster.source)
        return [replace(both, not_judged=tuple(dict.fromkeys((*given.not_judged, *both.not_judged))))]


@dataclass(frozen=True)
class Source(ManifestOptions):
    """Manifests or a dump; without either, kubectl's current cluster."""

    dump: tuple[Path, ...] = ()
    prometheus: str | None = None
    alertmanager: str | None = None

    @property
    def is_cluster(self) -> bool:
        return not (self.has_manifests or self.dump)

    @property
    def kubeconfig_options(self) -> KubeconfigOptions:
        """What the commands in a report need to reach the cluster that was read."""
        return (
            KubeconfigOptions(self.cluster.context, str(self.kubeconfig or ""))
            if self.is_cluster
            else KubeconfigOptions()
        )

    def check(self) -> None:
        """Raises UsageError."""
        self.check_chart()
        refuse_if(self.has_manifests and self.dump, "give manifests or --dump, not both")
        refuse_if(
            self.everywhere and self.has_manifests, "-A is for a cluster: manifests are read with all their namespaces"
        )
        refuse_if(
            not self.is_cluster and (self.kubeconfig or self.context),
            "--context and --kubeconfig are for a cluster, not for manifests or a dump",
        )
        self.check_namespace()
        refuse_if(
            not re.fullmatch(r"(v?1\.\d+(\.\d+)?)?", self.kubernetes_version),
            f"--kubernetes-version {self.kubernetes_version}: write it like 1.36 or 1.35.2",
        )

    def read(self, on_progress: Callable[[str], None]) -> Evidence:
        """Check the options, and read one environment. Raises QuorateError."""
        return _the_only(self.read_environments(on_progress))

    def read_environments(self, on_progress: Callable[[str], None]) -> list[Evidence]:
        """Check the options, and read. Raises QuorateError."""
        self.check()
        on_progress("reading")
        version = self.kubernetes_version.removeprefix("v")
        if self.dump:
            from quorate.sources.dump import reader as dump

            found = [replace(dump.read(self.dump, self.namespace or "", as_lists=True), version=version)]
        elif self.is_cluster:
            from quorate.inputs.cluster import read_cluster

            namespace = None if self.everywhere else self.current_namespace
            found = [read_cluster(self.cluster, namespace, version=version, on_progress=on_progress)]
        else:
            with suggesting_this_command():
                found = self._input_of_manifests(on_progress)
        if not (self.prometheus or self.alertmanager):
            return found
        from quorate.sources.prometheus import with_monitoring

        return [with_monitoring(_the_only(found), self.prometheus, self.alertmanager)]

    def read_changed(self, on_progress: Callable[[str], None]) -> list[Evidence]:
        """Take the paths for changed files, and read what they have a share in. Raises ManifestError."""
        from quorate.sources.repository.reader import read_changed

        return read_changed(self.paths, self.namespace or "", self.render_options, on_progress)

    @property
    def roots(self) -> list[Path]:
        """The files that are named, and the repositories of the folders and of the working directory."""
        from quorate.sources.repository.tree import root_of

        paths = [Path(path).resolve() for path in (*self.paths, *self.kustomize, *self.values, ".")]
        return [*paths, *(root_of([path]) for path in paths)]

    def read_others(self, files: Sequence[str]) -> list[Evidence]:
        """Read what else in their repository these files have a share in, if the input is only a part of it."""
        from quorate.sources.repository.reader import read_changed
        from quorate.sources.repository.tree import root_of

        root = root_of([Path(file).resolve() for file in files])
        is_everything = root in (Path(path).resolve() for path in self.paths) and not self.patterns
        # Without Git the extent of the repository is a guess, which may be a home folder.
        if is_everything or not ((root / ".git").exists() or self.patterns or self.kustomize):
            return []
        return read_changed(files, self.namespace or "", self.render_options, lambda _: None, str(root))

    def _input_of_manifests(self, on_progress: Callable[[str], None]) -> list[Evidence]:
        """Input without objects, such as the output of a program that has failed, is an error and no pass."""
        from quorate.sources.manifests.reader import check_auditable

        for path in self.paths:
            refuse_if(
                re.fullmatch(r"(statefulsets?|sts|deployments?|deploy)/[a-z0-9-]+", path) and not Path(path).exists(),
                f"{path}: no such file or folder. A cluster is read by namespace: {_this_command()} -n NAMESPACE",
            )
        environments = self.read_manifests(on_progress)
        for given in environments:
            check_auditable(given)
        return environments


def _the_only(environments: list[Evidence]) -> Evidence:
    """Return the environment for a command that takes one. Raises UsageError if there are several."""
    names = [given.environment or "default" for given in environments]
    if len(environments) > 1:
        name = next(param.opts[0] for param in click.get_current_context().command.params if param.name == "patterns")
        raise UsageError(f"this takes one environment: select it with {name} ({some(names, 5)})")
    return environments[0]


def _this_command() -> Command:
    """Return the command that runs, such as "quorate alerts slos"."""
    ctx = click.get_current_context()
    return Command((*ctx.command_path.removeprefix("kubectl ").split(),))


@contextmanager
def suggesting_this_command() -> Iterator[None]:
    """Let the commands that errors in manifests suggest be the one that runs."""
    try:
        yield
    except QuorateError as error:
        if "quorate rehearse " not in str(error) or type(error).__name__ != "ManifestError":
            raise
        raise UsageError(str(error).replace("quorate rehearse ", f"{_this_command()} ")) from None


def _manifest_options(*more_names_of_set: str, only: str = "--only") -> Decorator:
    return combined(
        argument(
            "paths",
            nargs=-1,
            type=click.Path(readable=False),
            metavar="[PATH]...",
            help="YAML files and folders, also of kustomizations and charts; - is standard input.",
        ),
        repeatable("-k", "--kustomize", metavar="DIR", help="Build this kustomization, with kubectl or kustomize."),
        option("--chart", help="Render this Helm chart (folder or .tgz), with helm."),
        repeatable("-f", "--values", metavar="FILE", help="With --chart: a file of values."),
        repeatable(
            "--set-values", *more_names_of_set, metavar="KEY=VALUE", help="With --chart: a value, as helm's --set."
        ),
        option("--release", metavar="NAME", help="With --chart: the release's name; by default the chart's."),
        repeatable(
            only, "patterns", metavar="PATTERN", help="Only the applications of this name, path or environment (glob)."
        ),
        flag("--offline", help="Pull nothing: take charts from the cache and from --charts-dir."),
        repeatable(
            "--charts-dir",
            type=click.Path(exists=True, file_okay=False),
            metavar="DIR",
            help="A folder of chart archives, NAME-VERSION.tgz, to take before pulling.",
        ),
        flag("--allow-exec", help="Let helmfile, Tanka and SSH do what the repository says. Trust it first."),
    )


def rehearsal_input(only: str = "--only") -> Decorator:
    """As `given`. `only` is the name of the option that selects applications, for a command that has its own --only."""
    return combined(
        _manifest_options(only=only),
        flag("--from-cluster", help="Take what runs in a namespace of kubectl's current cluster."),
        cluster_options("With --from-cluster or --chart: the namespace; by default the context's."),
        gathered("given", RehearsalInput),
    )


source_options = combined(
    _manifest_options("--set"),
    cluster_options("This namespace of the cluster or the dump. For manifests: that of the objects that name none."),
    dump_option,
    gathered("source", Source),
)
"""As `source`, which also gets -A, --kubernetes-version and `monitoring_options` if the command has them."""


def input_options(function: Callable[..., Any] | None = None, /, *, prefer_paths: bool = False) -> Any:
    """All options that say what to read, as `given`. It also gets --kubernetes-version, --prometheus and --alertmanager.

    `@input_options(prefer_paths=True)` is for commands that mostly read files: to them "deploy/web" is a folder if there is
    one, and a single word is always a path.
    """
    if function is None:
        return partial(input_options, prefer_paths=prefer_paths)

    @wraps(function)
    def call(words: tuple[str, ...], **given: Any) -> Any:
        chosen = {field.name: given.pop(field.name) for field in fields(Input) if field.name in given}
        if chosen["chart"] and chosen["paths"]:
            raise UsageError(f"-f is a manifest, as in kubectl. For Helm values use: --values {chosen['paths'][0]}")
        chosen["selector"] = chosen["selector"] or ""
        with suggesting_this_command():
            return function(given=Input.of(words, prefer_paths=prefer_paths, **chosen), **given)

    return _INPUT(software_option(call))


_INPUT = combined(
    argument(
        "words",
        nargs=-1,
        metavar="[PATH | KIND/NAME]...",
        shell_complete=complete_target,
        help="Manifests (a file, a folder, a repository, or - for stdin), and objects such as statefulset/db. "
        "Without a path or --dump, kubectl's current cluster is read.",
    ),
    section(
        "Input",
        cluster_options("Namespace; by default the context's. For manifests: that of objects without one."),
        all_namespaces,
        option("-l", "--selector", help="Only workloads with these labels, e.g. app=db."),
        dump_option,
        repeatable("-f", "--filename", "paths", type=click.Path(readable=False), help="Manifests, the same as PATH."),
        flag("-R", "--recursive", hidden=True, expose_value=False),  # folders are always read recursively
        repeatable("-k", "--kustomize", metavar="DIR", help="Build this kustomization."),
        option("--chart", help="Render this Helm chart."),
        repeatable("--values", metavar="FILE", help="Helm values for --chart."),
        repeatable("--set", "set_values", metavar="KEY=VALUE", help="A Helm value for --chart."),
        option("--release", metavar="NAME", help="Release name for --chart."),
        repeatable(
            "--only", "patterns", metavar="PATTERN", help="Only applications of this name, path or environment."
        ),
        flag("--offline", help="Pull no charts: use the cache and --charts-dir."),
        repeatable(
            "--charts-dir",
            type=click.Path(exists=True, file_okay=False),
            metavar="DIR",
            help="Folder of chart archives, NAME-VERSION.tgz.",
        ),
        flag("--allow-exec", help="Let helmfile, Tanka and SSH run the repository's code. Only if you trust it."),
    ),
)
