"""The options that several commands share, and the completion of names from the cluster or dump that they select."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click
from click.shell_completion import CompletionItem

from quorate.cli.parsing import (
    FILE,
    FOLDER,
    PATH,
    POSITIVE,
    Decorator,
    OneOf,
    candidates,
    combined,
    flag,
    option,
    refuse_if,
    repeatable,
)
from quorate.kube.objects import labels_of, name_of
from quorate.kube.versions import DEFAULT, RANGE
from quorate.model.command import RequestOptions
from quorate.report.output import echo

if TYPE_CHECKING:
    from quorate.sources.silences import Silencer

Typed = dict[str, Any]
"""The values of the parameters before the word to complete."""
KINDS = (
    "statefulset",
    "deployment",
    "daemonset",
    "pod",
    "pvc",
    "node",
    "pdb",
    "job",
    "cronjob",
    "hpa",
    "service",
    "ingress",
    "namespace",
    "networkpolicy",
    "resourcequota",
    "apiservice",
)
FORMATS = ("text", "json", "yaml", "markdown", "html", "sarif", "junit")
COMPLETION_TIMEOUTS = (2.0, 5.0)
"""Seconds that a completion waits for a connection, and for a response."""


def listed(typed: Typed, resource: str, *, in_context: bool = False) -> Sequence[dict[str, Any]]:
    """Return the objects of a resource in the cluster or dump: of the namespace of -n, else of all or `in_context`."""
    namespace = typed.get("namespace") or None
    if typed.get("dump"):
        from quorate.kube.api_resources import resource_of
        from quorate.sources.dump.reader import Dump

        found = (obj for obj in Dump(typed["dump"]).objects if resource_of(obj) == resource)
        return [obj for obj in found if namespace in (None, obj["metadata"].get("namespace", namespace))]
    from quorate.sources.cluster.connect import connect

    user = RequestOptions(typed.get("as_user"), typed.get("as_groups") or (), typed.get("as_uid"))
    cluster = connect(_kubeconfig(typed), typed.get("context"), user)
    cluster.connection.max_retry_wait = 0
    cluster.timeouts = COMPLETION_TIMEOUTS
    return cluster.list(resource, namespace or (cluster.namespace if in_context else ""))


def object_names(objects: Iterable[dict[str, Any]]) -> list[str]:
    return sorted(name_of(obj) for obj in objects)


def zones(typed: Typed) -> list[str]:
    from quorate.kube.names import ZONE

    return sorted(labels_of(node).get(ZONE, "") for node in listed(typed, "nodes"))


def _kubeconfig(typed: Typed) -> Path | None:
    return typed["kubeconfig"].expanduser() if typed.get("kubeconfig") else None


def contexts(typed: Typed) -> Iterable[str]:
    from quorate.sources.cluster.connect import context_names

    return context_names(_kubeconfig(typed))


def complete_target(ctx: click.Context, _: click.Parameter, prefix: str) -> list[str] | list[CompletionItem]:
    """Complete KIND/, and then the names of that kind; else paths."""
    word, slash, _name = prefix.partition("/")

    def find(typed: Typed) -> list[str]:
        if not slash and (kinds := [f"{kind}/" for kind in KINDS if kind.startswith(word)]):
            return kinds
        from quorate.model.target import Target, parse_kind

        resource = Target(parse_kind(word), "").resource
        if not slash:
            return [f"{word}/"] if resource else []
        # Only the server knows the names of custom resources.
        objects = listed(typed, resource or word, in_context=not typed.get("everywhere"))
        return [f"{word}/{name}" for name in object_names(objects)]

    is_path = word in ("", ".", "..", "~") or os.path.isdir(word) if slash else False
    return (not is_path and candidates(find, ctx.params, prefix)) or [CompletionItem(prefix, type="file")]


class _Format(OneOf):
    def convert(self, value: str, param: click.Parameter | None, ctx: click.Context | None) -> str:
        """kubectl's names for a table are accepted too."""
        return super().convert("text" if value in ("table", "wide") else value, param, ctx)


output_option = option(
    "-o",
    "--output",
    type=_Format("output format", *FORMATS),
    default="text",
    help=f"{', '.join(FORMATS[:-1])} or {FORMATS[-1]}.",
)


def report_option(function: Callable[..., Any]) -> Callable[..., Any]:
    """--report, as `reports` for `Formats.print`. A file that cannot be written is an error before the work begins."""

    @repeatable(
        "--report",
        "reports",
        type=PATH,
        metavar="FILE",
        help="Also write the report to a .html, .md, .sarif, .xml or .json file (repeatable).",
    )
    @wraps(function)
    def call(reports: Sequence[Path], **given: Any) -> Any:
        for file in reports:
            _check_report(file, click.get_current_context().params.values())
        return function(reports=reports, **given)

    return call


def _check_report(file: Path, parameters: Iterable[Any]) -> None:
    """Raise UsageError if its format is unknown, if it cannot be written, or if it would replace an input."""
    from quorate.report.formats import SUFFIXES
    from quorate.sources.manifests.documents import ManifestError
    from quorate.sources.manifests.reader import read_manifests
    from quorate.system.files import OutputFile

    values = (one for value in parameters for one in (value if isinstance(value, tuple) else (value,)))
    paths = [os.path.realpath(value) for value in values if isinstance(value, str | Path)]
    refuse_if(file.suffix not in SUFFIXES, f"--report {file}: its name must end in one of {', '.join(SUFFIXES)}")
    refuse_if(paths.count(os.path.realpath(file)) > 1, f"--report {file}: the command has this file twice")
    with suppress(ManifestError):
        has_objects = file.suffix == ".json" and file.is_file() and read_manifests([str(file)])
        refuse_if(has_objects, f"--report {file}: it holds Kubernetes objects, and is not overwritten")
    with OutputFile(file, "report"):
        pass


kubernetes_option = option(
    "--kubernetes-version",
    default="",
    metavar="X.Y",
    help=f"Version to simulate, {RANGE}; by default the cluster's, or {DEFAULT}.",
)
images_option = flag("--read-images", help="Read the VOLUMEs, user and stop signal of images from their registries.")


def prometheus_option(purpose: str) -> Decorator:
    login = "For a login set PROMETHEUS_TOKEN, PROMETHEUS_TOKEN_FILE, or PROMETHEUS_USER and PROMETHEUS_PASSWORD."
    return option("--prometheus", metavar="URL", help=f"Address of a Prometheus, {purpose}. {login}")


def exec_option(name: str, *, default: bool) -> Decorator:
    """--exec and --no-exec, as the parameter `name`."""
    text = "Query the members through pods/exec and port-forwards. Not related to --allow-exec."
    return flag("--exec/--no-exec", name, default=default, help=text)


def software_option(function: Callable[..., Any]) -> Callable[..., Any]:
    """--software-dir. Its entries are in use while the command runs, also in its worker processes."""

    @repeatable(
        "--software-dir",
        type=FOLDER,
        envvar="QUORATE_SOFTWARE_DIR",
        section="Input",
        help="Folder with your own entries for the software catalogue.",
    )
    @wraps(function)
    def call(software_dir: Sequence[Path], **given: Any) -> Any:
        if not software_dir:
            return function(**given)
        from quorate.sources.software_dir import using

        with using(software_dir):
            return function(**given)

    return call


def cache_option(function: Callable[..., Any]) -> Callable[..., Any]:
    """--no-cache."""

    @flag("--no-cache", help="Neither read nor write the cache: $QUORATE_CACHE_DIR, by default ~/.cache/quorate.")
    @wraps(function)
    def call(no_cache: bool, **given: Any) -> Any:
        if not no_cache:
            return function(**given)
        from quorate.system.cache import cache_disabled, call_without_cache
        from quorate.system.parallel import around_tasks

        with cache_disabled(), around_tasks(call_without_cache):
            return function(**given)

    return call


jobs_options = combined(
    option("--jobs", type=POSITIVE, help="Processes; by default one for each core."),
    option("--scheduler", metavar="ADDRESS", help="Simulate on the Dask cluster of this scheduler."),
)


def worker_options(function: Callable[..., Any]) -> Callable[..., Any]:
    """--jobs and --scheduler. While the command runs, `system.workers.workers` yields these workers."""

    @jobs_options
    @wraps(function)
    def call(jobs: int | None, scheduler: str | None, **given: Any) -> Any:
        from quorate.system.workers import workers

        with workers(jobs, scheduler):
            return function(**given)

    return call


config_option = option(
    "--config", type=PATH, metavar="FILE", help="Ignore rules, goals, severities, timings; by default .quorate.yaml."
)
baseline_options = combined(
    option("--write-baseline", type=PATH, metavar="FILE", help="Accept the current findings, and save them."),
    option("--baseline", type=PATH, metavar="FILE", help="Report only findings that are not in this file."),
)
sim_options = combined(
    option(
        "--kubeconfig", type=FILE, help="Kubeconfig; by default $KUBECONFIG, else that of the only running cluster."
    ),
    option("--context", help="Context of the simulated cluster, as quorate sim up names it.", complete=contexts),
)
silence_options = combined(
    option(
        "--alertmanager",
        envvar="ALERTMANAGER_URL",
        metavar="URL",
        help="Silence alerts in this Alertmanager during the change, except quorum loss.",
    ),
    option(
        "--cluster-label",
        envvar="QUORATE_CLUSTER_LABEL",
        metavar="VALUE",
        help="Silence only alerts with this cluster label.",
    ),
)


def check_consent(*, yes: bool, dry_run: bool) -> None:
    """Raise UsageError unless a change has the user's consent, can ask for it, or needs none."""
    refuse_if(yes and dry_run, "--yes cannot be used with --dry-run")
    refuse_if(
        not (yes or dry_run or sys.stdin.isatty()),
        "confirmation is required, but there is no terminal: use --yes or --dry-run",
    )


def silencer_for(url: str, cluster_label: str | None, author: str) -> Silencer:
    """Return a Silencer that warns on stderr. Nothing is sent yet. Raises InputError."""
    from quorate.sources.alertmanager import Alertmanager
    from quorate.sources.silences import Silencer

    return Silencer(Alertmanager(url), lambda line: echo(f"quorate: {line}", err=True), cluster_label, author)
