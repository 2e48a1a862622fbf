"""The options that say what a command reads: manifests, a cluster or a dump."""

import os
from collections.abc import Callable
from contextlib import nullcontext
from dataclasses import fields
from functools import partial, wraps
from typing import Any, overload

import click

from quorate.cli.options import complete_target, contexts, listed, object_names, software_option
from quorate.cli.parsing import PATH, Decorator, argument, combined, flag, gathered, option, repeatable, section
from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.model.command import RequestOptions, naming_cluster


@overload
def input_options(function: Callable[..., Any], /) -> Callable[..., Any]: ...
@overload
def input_options(*, prefer_paths: bool) -> Decorator: ...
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
        read = Input.of(words, prefer_paths=prefer_paths, **chosen)
        # Audits and rehearsals cache texts, and add the context themselves.
        with nullcontext() if prefer_paths else naming_cluster(read.named_cluster):
            try:
                return function(given=read, **given)
            except QuorateError as error:
                if paths := [target.name for target in read.targets if not target.kind and os.path.exists(target.name)]:
                    raise UsageError(f"{error}. To read the path {paths[0]}, write ./{paths[0]}") from None
                raise

    return _INPUT(software_option(gathered("request_options", RequestOptions)(call)))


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
        option(
            "-n",
            "--namespace",
            help="Namespace; by default the context's. For manifests: that of objects without one.",
            complete=lambda typed: object_names(listed({**typed, "namespace": None}, "namespaces")),
        ),
        flag("-A", "--all-namespaces", "everywhere", help="All namespaces."),
        option("-l", "--selector", help="Only objects with these labels, e.g. app=db."),
        option("--context", help="Kubeconfig context.", complete=contexts),
        option("--kubeconfig", type=PATH, metavar="FILE", help="Kubeconfig; by default $KUBECONFIG or ~/.kube/config."),
        option("--as", "as_user", metavar="USER", help="User or service account to impersonate."),
        repeatable("--as-group", "as_groups", help="Group to impersonate (repeatable)."),
        option("--as-uid", help="UID to impersonate."),
        option(
            "--request-timeout", metavar="DURATION", help="Wait for each API response; by default 30s, 0: no limit."
        ),
        repeatable("--dump", type=PATH, help="Read a cluster dump: a folder, an archive, a file, or - for stdin."),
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
