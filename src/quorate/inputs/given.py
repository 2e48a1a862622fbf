"""`Input`: the one description of what to read, for the command line, the Python API and the MCP server.

Readers are imported when they are used, since most calls need one of them.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate.errors import UsageError
from quorate.model.command import NO_OPTIONS, KubeconfigOptions, RequestOptions
from quorate.model.wording import some
from quorate.system.repository import refuse_links_out

if TYPE_CHECKING:
    from quorate.kube import Obj
    from quorate.kube.selectors import Selector
    from quorate.model.evidence import Evidence
    from quorate.model.manifests import RenderOptions
    from quorate.model.not_judged import NotJudged
    from quorate.model.target import Target
    from quorate.sources.cluster.client import ClusterClient

Progress = Callable[[str], None]
ARCHIVES = (".tar", ".tar.gz", ".tar.xz", ".tar.bz2", ".zip")
"""Such a path is a dump. A .tgz may be a chart."""
FILES = (".yaml", ".yml", ".json", ".jsonnet", ".tgz", ".txt", ".log", ".md", *ARCHIVES)
CLUSTER = "cluster"
"""The base that is no revision or path."""
NAME = re.compile(r"(?:([A-Za-z][\w.-]*)/)?(\w[\w.:@-]*)")


def _silent(_: str) -> None:
    """Show no progress."""


@dataclass(frozen=True)
class Input:
    """Manifests or a dump; without either, the cluster of the kubeconfig. Create it with `of`.

    paths        files and folders of manifests; "-" is standard input
    targets      the objects that the user has named; none: all
    selector     a label selector for the workloads, as of kubectl
    patterns     of the applications and environments of a repository that are read
    everywhere   all namespaces of a cluster
    base         what a review compares the manifests with: a Git revision, a path, or CLUSTER
    read_images  whether the configuration of images is read from their registries
    query_members  whether the members of a live cluster may be queried, through pods/exec and port-forwards
    root         a folder, with links resolved, that no reference in the manifests may leave; "": their repository
    is_confined  whether `namespace` is a limit: no other one of a live cluster is read, even to find a cause
    """

    paths: tuple[str, ...] = ()
    targets: tuple[Target, ...] = ()
    selector: str = ""
    namespace: str | None = None
    everywhere: bool = False
    kubeconfig: Path | None = None
    context: str | None = None
    dump: tuple[Path, ...] = ()
    kustomize: tuple[str, ...] = ()
    chart: str | None = None
    values: tuple[str, ...] = ()
    set_values: tuple[str, ...] = ()
    release: str | None = None
    patterns: tuple[str, ...] = ()
    offline: bool = False
    charts_dir: tuple[str, ...] = ()
    allow_exec: bool = False
    read_images: bool = False
    kubernetes_version: str = ""
    prometheus: str | None = None
    alertmanager: str | None = None
    query_members: bool = True
    root: str = ""
    is_confined: bool = False
    base: str = ""
    request_options: RequestOptions = NO_OPTIONS

    @classmethod
    def of(cls, words: Sequence[str | Path] = (), *, prefer_paths: bool = True, **fields: Any) -> Input:
        """Return the checked input for words that are paths or KIND/NAME, and other fields. Raises UsageError.

        `prefer_paths` decides about a word that can be both, such as "deploy/web" or "kafka". A Path is always a path.
        """
        is_cluster = bool(fields.get("context") or fields.get("kubeconfig"))
        paths, targets = _split(words, prefer_paths, is_cluster, fields.get("namespace"))
        paths = [*paths, *fields.pop("paths", ())]
        dump = (*fields.pop("dump", ()), *(Path(path) for path in paths if path.endswith(ARCHIVES)))
        given = cls(tuple(path for path in paths if not path.endswith(ARCHIVES)), tuple(targets), dump=dump, **fields)
        given.check()
        return given

    def check(self) -> None:
        """Raise UsageError if fields are malformed or contradict each other."""
        refuse_links_out(*self.paths, *self.kustomize, self.chart, *self.values, *self.charts_dir, self.base)
        for is_wrong, message in (
            (self.has_manifests and self.dump, "give manifests or a dump, not both"),
            (
                self.base and not self.has_manifests,
                "--base compares manifests: give their path, e.g. . or --chart ./db",
            ),
            (self.everywhere and self.namespace, "give -n or -A, not both"),
            (self.targets and self.selector, "give names or -l, not both"),
            (self.patterns and not self.has_manifests, "--only selects a part of a repository: give its folder, too"),
            (
                not self.chart and (self.values or self.set_values or self.release),
                "--values, --set and --release need --chart, e.g. --chart ./my-chart --values prod.yaml",
            ),
            (
                not self.is_live and self.base != CLUSTER and (self.kubeconfig or self.context),
                "--context and --kubeconfig select a cluster: leave them out to read manifests or a dump",
            ),
            (
                not self.is_live and self.base != CLUSTER and self.request_options != NO_OPTIONS,
                "--as and --request-timeout are for a cluster: leave them out to read manifests or a dump",
            ),
            (
                self.namespace is not None and not re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", self.namespace),
                f"-n {self.namespace!r}: not a valid namespace name",
            ),
            (
                not re.fullmatch(r"(v?1\.\d{1,3}(\.\d{1,3})?([-+][\w.+-]+)?)?", self.kubernetes_version),
                f"--kubernetes-version {self.kubernetes_version}: write it like 1.36 or 1.35.2",
            ),
        ):
            if is_wrong:
                raise UsageError(message)
        if self.selector:
            _ = self._labels

    # -- what it is

    @property
    def has_manifests(self) -> bool:
        return bool(self.paths or self.kustomize or self.chart)

    @property
    def is_live(self) -> bool:
        """Whether it is a cluster that runs. Nothing else can be changed."""
        return not (self.has_manifests or self.dump)

    @property
    def scope(self) -> str | None:
        """The namespace to read, None for all: that of -n, else of a live cluster the context's. Raises ClusterError."""
        return self.namespace or (self.cluster.namespace if self.is_live and not self.everywhere else None)

    @property
    def kubeconfig_options(self) -> KubeconfigOptions:
        """What the commands in a report need to reach the cluster that was read."""
        if not self.is_live:
            return self.named_cluster
        return KubeconfigOptions(self.cluster.context, str(self.kubeconfig or ""), self.request_options)

    @property
    def named_cluster(self) -> KubeconfigOptions:
        """The cluster as the user has named it. Commands without these options would reach the current one instead."""
        return KubeconfigOptions(self.context or "", str(self.kubeconfig or ""), self.request_options)

    def arguments(self, *, targets: bool = True) -> list[str]:
        """Return the words of a command line that give this input; without `targets`, for all its objects."""
        words = [f"./{path}" if NAME.fullmatch(path) and not path.endswith(FILES) else path for path in self.paths]
        words += [target.label for target in self.targets if targets]
        flags = {"-A": self.everywhere, "--offline": self.offline, "--allow-exec": self.allow_exec}
        flags["--read-images"] = self.read_images
        options = {
            "-l": self.selector if targets else "",
            "-n": self.namespace,
            "--kubeconfig": self.kubeconfig,
            "--context": self.context,
            "--dump": self.dump,
            "-k": self.kustomize,
            "--chart": self.chart,
            "--values": self.values,
            "--set": self.set_values,
            "--release": self.release,
            "--only": self.patterns,
            "--charts-dir": self.charts_dir,
        }
        for name, given in options.items():
            for value in filter(None, given if isinstance(given, tuple) else [given]):
                words += [name, str(value)]
        words += self.request_options.words()
        return words + [name for name, is_set in flags.items() if is_set]

    # -- which objects

    @property
    def has_selection(self) -> bool:
        return bool(self.targets or self.selector)

    def selects(self, obj: Obj) -> bool:
        """Whether the user has asked about this object: by name, by its labels or those of its pods, or about all."""
        if self.targets:
            return any(target.matches(obj) for target in self.targets)
        from quorate.kube.objects import field_at

        places = (("metadata", "labels"), ("spec", "template", "metadata", "labels"))
        labels = {key: value for place in places for key, value in (field_at(obj, *place) or {}).items()}
        return not self.selector or self._labels.matches(labels)

    def select(self, objects: Iterable[Obj], what: str = "stateful workload") -> list[Obj]:
        """Return the objects that it `selects`. Raises TargetError if a name, or the selector, matches none."""
        from quorate.kube.objects import name_of
        from quorate.kube.suggestions import nearest
        from quorate.model.target import TargetError

        known = list(objects)
        found = [obj for obj in known if self.selects(obj)]
        where = f" in namespace {scope}" if (scope := self.scope) else ""
        for target in self.targets:
            if not any(map(target.matches, found)):
                labels = [f"{obj['kind'].lower()}/{name_of(obj)}" for obj in known]
                similar = nearest(target.label, labels, 3) or sorted(set(labels))
                hint = (
                    f"found: {some(similar, 5)}" if similar else "there is none; try -A" if where else "there is none"
                )
                raise TargetError(f"no {what} {target.label}{where} ({hint})")
        if self.selector and not found:
            raise TargetError(f"no {what}{where} matches -l {self.selector}")
        return found

    def statefulset(self) -> tuple[str, str]:
        """Return the namespace and name of the one StatefulSet that is named or selected. Raises QuorateError.

        With a name and one namespace the cluster is not asked: an interrupted change may have deleted the StatefulSet.
        """
        from quorate.kube.objects import name_of, namespace_of

        if not self.has_selection or len(self.targets) > 1:
            raise UsageError("name one StatefulSet, e.g. statefulset/db")
        if self.targets and self.targets[0].kind not in ("", "StatefulSet"):
            raise UsageError(f"{self.targets[0].label} is not a StatefulSet")
        if self.targets and self.scope:
            return self.scope, self.targets[0].name
        found = self.select(self.cluster.list("statefulsets.apps", self.scope or ""), "StatefulSet")
        if len(found) > 1:
            choices = some([f"statefulset/{name_of(obj)} -n {namespace_of(obj)}" for obj in found], 5)
            raise UsageError(f"several StatefulSets match: choose one ({choices})")
        return namespace_of(found[0]), name_of(found[0])

    @cached_property
    def _labels(self) -> Selector:
        from quorate.kube.selectors import parse

        try:
            return parse(self.selector)
        except ValueError as error:
            raise UsageError(f"-l {self.selector}: {error}") from None

    # -- reading

    @cached_property
    def cluster(self) -> ClusterClient:
        """The live cluster, or else a read-only view of `snapshot`. Raises QuorateError.

        It is made once, so a command keeps its cluster if the current context changes.
        """
        if self.is_live:
            from quorate.sources.cluster.connect import connect

            client = connect(self.kubeconfig, self.context, self.request_options)
            client.only_namespace = (self.namespace or "") if self.is_confined else ""
            return client
        from quorate.sources.cluster.snapshot import snapshot_client

        return snapshot_client(self.snapshot, self.namespace or "default")

    @cached_property
    def dump_paths(self) -> tuple[Path, ...]:
        """The dump; or the paths, if they hold pods that were exported from a cluster. Raises ManifestError."""
        if self.dump or not self.paths or "-" in self.paths:
            return self.dump
        objects = (manifest.obj for given in self._manifests for manifest in given.documents)
        return tuple(map(Path, self.paths)) * any(obj["kind"] == "Pod" and obj.get("status") for obj in objects)

    @cached_property
    def snapshot(self) -> Evidence:
        """The state of what is not live: the dump, or the manifests after they were applied to a simulated cluster.

        Its `remarks` say what was assumed. Raises QuorateError.
        """
        return self.read_snapshot()

    def read_snapshot(self, *, ask: bool = False) -> Evidence:
        """Return a new `snapshot`. `ask`: with the answers of the simulated members."""
        if self.dump_paths:
            return self._read_dump(self.dump_paths)
        from quorate.inputs.deployed import deployed
        from quorate.sources.manifests.reader import check_auditable

        check_auditable(manifests := only_environment(self._manifests))
        return deployed(manifests, self.namespace or "", ask=ask)

    @property
    def not_judged(self) -> tuple[NotJudged, ...]:
        """What `snapshot` lacks, such as a chart that was not rendered. It does not matter to objects that are named."""
        return () if self.is_live or self.targets else self.snapshot.not_judged

    def read(self, on_progress: Progress = _silent) -> Evidence:
        """Read one environment. Raises QuorateError, also if there are several."""
        return only_environment(self.read_environments(on_progress))

    def read_environments(self, on_progress: Progress = _silent) -> list[Evidence]:
        """Read all that an audit needs, whatever is selected; manifests stay as they are written. Raises QuorateError."""
        on_progress("reading")
        if self.dump:
            found = [self._read_dump(self.dump)]
        elif self.is_live:
            from quorate.inputs.cluster import read_cluster

            found = [read_cluster(self.cluster, self.scope, self._version, on_progress)]
        else:
            from quorate.sources.manifests.reader import check_auditable

            found = self.read_manifests(on_progress)
            for given in found:  # no objects, as from a failed program, is an error and not a pass
                check_auditable(given)
        if not (self.prometheus or self.alertmanager):
            return found
        from quorate.sources.prometheus import with_monitoring

        return [with_monitoring(only_environment(found), self.prometheus, self.alertmanager)]

    def read_manifests(self, on_progress: Progress = _silent) -> list[Evidence]:
        """Return each environment of the manifests. Raises ManifestError, UsageError."""
        from quorate.model.manifests import Chart
        from quorate.sources.manifests.files import read_once
        from quorate.sources.repository.reader import read_environments

        namespace, chart = self.namespace or "", None
        if self.chart:
            stdin = read_once(sys.stdin.buffer) if "-" in self.values else None  # helm needs it several times
            chart = Chart(self.chart, self.values, self.set_values, self.release or "", namespace, stdin)
        return read_environments(
            self.paths, self.kustomize, chart, namespace, self.render_options, on_progress, only=self.patterns
        )

    def images_of(self, environments: Sequence[Evidence]) -> AbstractContextManager[Sequence[Evidence]]:
        """Return a block in which their images are known from the registries, if the user allows that. It yields them."""
        if not self.read_images:
            return nullcontext(environments)
        from quorate.sources.registries import images_read

        return images_read(environments, self.offline)

    @cached_property
    def _manifests(self) -> list[Evidence]:
        return self.read_manifests()

    @property
    def _version(self) -> str:
        return re.split("[-+]", self.kubernetes_version.removeprefix("v"))[0]

    def _read_dump(self, paths: Sequence[Path]) -> Evidence:
        from quorate.kube.objects import name_of, namespace_of
        from quorate.sources.dump.reader import read

        dump = read(paths, self.namespace or "", as_lists=True)
        objects = (obj for resource in dump.objects.resources() for obj in dump.list(resource))
        known = {name_of(obj) if obj["kind"] == "Namespace" else namespace_of(obj) for obj in objects} - {""}
        if self.namespace and known and self.namespace not in known:
            raise UsageError(
                f"{dump.source} has nothing of namespace {self.namespace} (found: {some(sorted(known), 5)})"
            )
        return replace(dump, version=self._version)

    # -- the repository around the paths

    @property
    def render_options(self) -> RenderOptions:
        from quorate.model.manifests import RenderOptions

        folders = tuple(str(Path(folder).resolve()) for folder in self.charts_dir)
        return RenderOptions(self.offline, folders, self.allow_exec, self._version, self.root)

    @property
    def roots(self) -> list[Path]:
        """The files that are named, and the repositories of the folders and of the working directory."""
        from quorate.sources.repository.tree import root_of

        paths = [Path(path).resolve() for path in (*self.paths, *self.kustomize, *self.values, ".")]
        return [*paths, *(root_of([path]) for path in paths)]

    def read_changed(self, on_progress: Progress = _silent) -> list[Evidence]:
        """Treat the paths as changed files, and read the applications that use them. Raises ManifestError."""
        from quorate.sources.repository.reader import read_changed

        return read_changed(self.paths, self.namespace or "", self.render_options, on_progress)

    def read_others(self, files: Sequence[str]) -> list[Evidence]:
        """Read what else in their repository uses these files, if the input is only a part of it."""
        from quorate.sources.repository.reader import read_changed
        from quorate.sources.repository.tree import root_of

        root = root_of([Path(file).resolve() for file in files])
        is_everything = root in (Path(path).resolve() for path in self.paths) and not self.patterns
        # Without Git the extent of the repository is a guess, which may be a home folder.
        if is_everything or not ((root / ".git").exists() or self.patterns or self.kustomize):
            return []
        return read_changed(files, self.namespace or "", self.render_options, _silent, str(root))


def only_environment(environments: list[Evidence]) -> Evidence:
    """Return the environment for a command that takes one. Raises UsageError if there are several."""
    if len(environments) > 1:
        names = [given.environment or "default" for given in environments]
        raise UsageError(f"this command reads one environment: select it with --only ({some(names, 5)})")
    return environments[0]


def _is_built_in(kind: str) -> bool:
    from quorate.model.target import built_in_names

    return kind.lower() in built_in_names()


def _split(
    words: Sequence[str | Path], prefer_paths: bool, is_cluster: bool, namespace: str | None
) -> tuple[list[str], list[Target]]:
    """Return the paths and the objects. As in kubectl, "statefulset a b" names two objects of one kind.

    `is_cluster`: a cluster was selected, so "deploy/web" or "pod/a.log" is an object, whatever files there are.
    """
    paths: list[str] = []
    targets: list[Target] = []
    kind = ""
    for number, word in enumerate(words):
        found = NAME.fullmatch(word) if isinstance(word, str) else None
        is_file = str(word).endswith(FILES) or (prefer_paths and not kind and os.path.exists(word))
        if found is None or (is_file and not (is_cluster and _is_built_in(found[1] or ""))):
            paths.append(str(word))
            continue
        from quorate.model.target import Target, parse_kind

        prefix, name = found[1] or "", found[2]
        following = words[number + 1] if number + 1 < len(words) else None
        if not (prefix or kind) and _is_built_in(name) and re.fullmatch(r"\w[^/]*", str(following or "")):
            kind = name
        elif Path(prefix).is_dir() and not _is_built_in(prefix) if prefix else prefer_paths and not kind:
            paths.append(str(word))
        else:
            targets.append(Target(parse_kind(prefix or kind), name, namespace))
    return paths, targets
