"""The two sides of a review: the manifests, and their base. That is a Git revision, a path, or a cluster."""

import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory

from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import CLUSTER, Input, Progress, only_environment
from quorate.model.evidence import UNREFERENCED, Evidence
from quorate.sources.manifests.reader import evidence_of
from quorate.sources.repository.kustomize import kustomization_in
from quorate.sources.repository.reader import NoObjectsError
from quorate.sources.revision import base_commit, commit_of, copy_commit, is_ignored
from quorate.system.repository import folders_up_to_root, refuse_links_out


@dataclass(frozen=True, slots=True)
class Revisions:
    """The environments before and after a change. `base` names the former: "main (3f2a1c9)"."""

    base: str
    old: Sequence[Evidence]
    new: Sequence[Evidence]

    def pairs(self) -> Iterator[tuple[Evidence, Evidence]]:
        """Yield (old, new) for each environment. One that is renamed is known by its objects; a missing one is empty."""
        left = {old.environment: old for old in self.old}
        same = {new.environment: left.pop(new.environment) for new in self.new if new.environment in left}
        for new in self.new:
            old = same.get(new.environment)
            if old is None and left and UNREFERENCED not in new.environment:
                nearest = max(left.values(), key=lambda old: len(old.places.keys() & new.places.keys()))
                if len(self.old) == len(self.new) or not nearest.places.keys().isdisjoint(new.places):
                    old = left.pop(nearest.environment)
            yield old or evidence_of(()), new
        for name, old in left.items():
            yield old, replace(evidence_of((), old.source), environment=name)


def read_revisions(given: Input, on_progress: Progress) -> Revisions:
    """Render the manifests and their base. Raises QuorateError."""
    if given.base == CLUSTER:
        return _with_cluster(given, on_progress)
    root = _repository_of(given)
    if not os.path.exists(given.base) and given.base != "-":
        if root is None:
            raise UsageError(f"--base {given.base}: no such file or folder, and the input is not in a Git repository")
        return _with_commit(given, root, on_progress)
    if root is not None and "/" not in given.base and commit_of(root, given.base):
        raise UsageError(f"--base {given.base} is a revision and a path: write {given.base}^0 or ./{given.base}")
    return _with_path(given, on_progress)


def _repository_of(given: Input) -> Path | None:
    paths = (Path(path) for path in _paths_of(given) if path != "-" and "://" not in path)
    roots = (folders_up_to_root(path)[-1] for path in paths if not path.is_fifo())
    return next((root for root in roots if (root / ".git").exists()), None)


def _paths_of(given: Input) -> list[str]:
    return [*given.paths, *given.kustomize, *filter(None, [given.chart]), *given.values]


def _rendered(base: Input, name: str, on_progress: Progress) -> list[Evidence]:
    try:
        return base.read_environments(lambda text: on_progress(f"base: {text}"))
    except NoObjectsError:
        raise
    except QuorateError as error:
        raise UsageError(f"the base {name} cannot be rendered, so nothing was compared: {error}") from None


# A path.


def _with_path(given: Input, on_progress: Progress) -> Revisions:
    """The path takes the place of the chart or the kustomization, if it is one. Objects of a cluster are read as a dump."""
    path, new = given.base, given.read_environments(on_progress)
    other = replace(given, base="", paths=(), kustomize=(), prometheus=None, alertmanager=None)
    plain = replace(other, chart=None, values=(), set_values=(), release=None)
    if given.chart and (path.endswith(".tgz") or Path(path, "Chart.yaml").is_file()):
        return Revisions(path, _rendered(replace(other, chart=path), path, on_progress), new)
    if path.endswith(".tgz") and not given.chart:
        raise UsageError(
            f"--base {path} is taken for a chart, so give the new one with --chart: --chart CHART --base {path}. "
            "To compare with manifests, render or unpack it first"
        )
    if given.kustomize and kustomization_in(Path(path)):
        return Revisions(path, _rendered(replace(plain, kustomize=(path,)), path, on_progress), new)
    old = _rendered(replace(plain, paths=(path,)), path, on_progress)
    if any(manifest.obj["metadata"].get("uid") for manifest in old[0].manifests):
        from quorate.inputs.applied import applied_in

        old = [applied_in(old[0], only_environment(new), bool(given.kustomize))]
    return Revisions(path, old, new)


# A Git revision.


def _with_commit(given: Input, root: Path, on_progress: Progress) -> Revisions:
    if "-" in _paths_of(given):
        raise UsageError(f"standard input has no revision {given.base}: give the old manifests with --base FILE")
    commit, warning = base_commit(root, given.base)
    name = commit[:7] if commit.startswith(given.base) else f"{given.base} ({commit[:7]})"
    with TemporaryDirectory(prefix="quorate-base-") as folder:
        copy = Path(folder).resolve() / (root.name or "root")
        on_progress(f"reading {name}")
        copy_commit(root, commit, copy)
        moved = {p: str(copy / Path(p).resolve().relative_to(root)) for p in _paths_of(given) if _is_in(p, root)}
        added = {path for path, old in moved.items() if not os.path.exists(old)}
        removed = {path for path in moved if not os.path.exists(path)} - added
        new = _present(_moved(given, dict.fromkeys(removed, "")), on_progress)
        refuse_links_out(*moved.values())
        # Values that Git ignores, such as passwords, are taken for unchanged. For manifests that would be a false pass.
        ignored = {path for path in added if is_ignored(root, path)}
        if unknown := sorted(ignored.difference(given.values)):
            raise UsageError(
                f"Git ignores {unknown[0]}, so it has no revision: give the old manifests with --base PATH"
            )
        places = {path: "" if path in added else old for path, old in moved.items() if path not in ignored}
        base = replace(_moved(given, places), root="", prometheus=None, alertmanager=None)
        shown = "" if root == Path.cwd() else os.path.relpath(root) + os.sep
        try:
            old = [_relocated(one, f"{copy}{os.sep}", shown) for one in _present(base, on_progress, name)]
        except UsageError as error:
            raise UsageError(str(error).replace(f"{copy}{os.sep}", shown)) from None
    if not (old or new):
        raise NoObjectsError(f"no Kubernetes object in {' '.join(_paths_of(given))}")
    return Revisions(name, old, [replace(one, remarks=(*one.remarks, *filter(None, [warning]))) for one in new])


def _is_in(path: str, root: Path) -> bool:
    return "://" not in path and Path(path).resolve().is_relative_to(root)


def _moved(given: Input, places: dict[str, str]) -> Input:
    """Return the input with other paths. Those that become "" are left out."""

    def moved(paths: Sequence[str]) -> tuple[str, ...]:
        return tuple(filter(None, (places.get(path, path) for path in paths)))

    chart = given.chart and places.get(given.chart, given.chart)
    return replace(
        given, paths=moved(given.paths), kustomize=moved(given.kustomize), chart=chart, values=moved(given.values)
    )


def _present(given: Input, on_progress: Progress, base: str = "") -> list[Evidence]:
    """Return no environment for a side that does not have the manifests. `base`: its name, if it is the base."""
    if not given.has_manifests:
        return []
    try:
        return _rendered(given, base, on_progress) if base else given.read_environments(on_progress)
    except NoObjectsError:
        return []


def _relocated(old: Evidence, copy: str, root: str) -> Evidence:
    """Name the files of the copy as those of the work tree."""

    def own(text: str) -> str:
        return text.replace(copy, root)

    not_judged = (replace(n, name=own(n.name), place=own(n.place), reason=own(n.reason)) for n in old.not_judged)
    return replace(
        old,
        source=own(old.source),
        not_judged=tuple(not_judged),
        manifests=tuple(replace(manifest, source=own(manifest.source)) for manifest in old.manifests),
        places={ref: own(place) for ref, place in old.places.items()},
        discovered=frozenset(map(own, old.discovered)),
    )


# A cluster.


def _with_cluster(given: Input, on_progress: Progress) -> Revisions:
    from quorate.inputs.applied import applied_in, read_running
    from quorate.sources.cluster.connection import RequestError

    cluster = Input(kubeconfig=given.kubeconfig, context=given.context, request_options=given.request_options).cluster
    with suppress(RequestError):
        given = replace(given, kubernetes_version=given.kubernetes_version or cluster.version())
    # As with kubectl apply, objects without a namespace go to that of the context.
    given = replace(given, namespace=given.namespace or cluster.namespace)
    new = only_environment(given.read_environments(on_progress))
    running = read_running(cluster, new, on_progress)
    return Revisions(
        f"the cluster {cluster.context or cluster.source}", [applied_in(running, new, bool(given.kustomize))], [new]
    )
