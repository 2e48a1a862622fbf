"""One reading of a repository: the walk, its environments, and the requested part of them."""

import json
import os
import re
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from difflib import get_close_matches
from pathlib import Path

from quorate.errors import UsageError
from quorate.model.evidence import Evidence
from quorate.model.manifests import Manifest, RenderOptions, full_name
from quorate.model.not_judged import NotJudged
from quorate.sources.manifests.documents import ManifestError
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.reader import evidence_of
from quorate.sources.repository import argo, flux, helmfile, unread
from quorate.sources.repository.environments import DEFAULT, sort_into_environments, with_context
from quorate.sources.repository.jsonnet import programs
from quorate.sources.repository.kustomize import Overlay, kustomization_in, overlays
from quorate.sources.repository.local_charts import local_charts
from quorate.sources.repository.plain import folders
from quorate.sources.repository.selection import Selection
from quorate.sources.repository.tree import Repository, root_of
from quorate.sources.repository.units import Tool, Unit, is_workload
from quorate.sources.repository.unknown_values import is_stateful
from quorate.sources.repository.walk import Visit, Walk

VARIABLE = (
    r'"(?:replicas|instances|storage|size|storageClassName|cpu|memory|name|namespace)": "[^"]*?(\$\{\w+\}|\$[A-Z_]{2,})'
)
"""In JSON: a placeholder of envsubst in a field that is not a script."""
NAMED = "the command line"


def _overlays_and_folders(repository: Repository) -> Iterator[Unit]:
    """They are walked together, because a release in one may need a ConfigMap of the other."""
    for overlay in list(overlays(repository)):
        repository.claimed |= overlay.reads
        yield overlay
    yield from folders(repository)


TOOLS = (flux.TOOL, helmfile.TOOL, argo.TOOL, Tool(programs), Tool(_overlays_and_folders), Tool(local_charts))
"""The ways to deliver manifests, in the order in which they may claim files."""


class Reading:
    """`paths` are all that the user has given, and `folders` those of them that are searched."""

    def __init__(
        self,
        paths: Sequence[str],
        folders: Sequence[str],
        source: str,
        namespace: str,
        options: RenderOptions,
        on_progress: Callable[[str], None],
    ) -> None:
        root = root_of([Path(path).resolve() for path in paths if path != "-"] or [Path.cwd()])
        if options.root and not root.is_relative_to(options.root):
            root = Path(options.root)
        scope, absolute = [Path(folder).resolve() for folder in folders], any(map(os.path.isabs, paths))
        self._repository = Repository(root, scope, replace(options, root=str(root)), namespace, absolute=absolute)
        self._source, self._on_progress = source, on_progress

    def environments(
        self,
        named: Sequence[Manifest] = (),
        kustomizations: Sequence[str] = (),
        only: Sequence[str] = (),
        changed: Sequence[str] = (),
    ) -> list[Evidence]:
        """Raises ManifestError, UsageError."""
        overlays = [self._built(folder) for folder in kustomizations]
        files = [Path(path).resolve() for path in changed]
        for is_lazy in (True, False):  # the name of a chart's workload is known only once that is rendered
            selection = Selection(self._repository, only, files, is_lazy=is_lazy)
            self._repository.claimed = {self._repository.file_of(manifest) for manifest in named}
            walk = Walk(self._repository, TOOLS, selection, self._on_progress)
            walk.run([Unit(NAMED, NAMED, lambda: named, origin="plain"), *overlays])
            own = [v for v in walk.visits if v.lineage[0].unit.name == NAMED and v.environment is None]
            environments = sort_into_environments([visit for visit in walk.visits if visit not in own]) or {"": []}
            found = [self._evidence(name, [*visits, *own], selection) for name, visits in environments.items()]
            if not selection.unmatched:
                return [given for given in found if given.documents or given.not_judged] or [
                    evidence_of((), self._source)
                ]
        raise UsageError(_no_match(next(iter(selection.unmatched)), environments, walk.visits))

    def _built(self, folder: str) -> Unit:
        """A kustomization that the user names must build."""
        if kustomization_in(Path(folder)) is None:
            raise ManifestError(f"{folder}: no kustomization.yaml in this folder")
        unit = Overlay(self._repository, Path(folder).resolve()).unit()
        try:
            built = unit.render()
        except RenderError as error:
            raise ManifestError(f"{folder}: {error}") from None
        return replace(unit, render=lambda: built)

    def _evidence(self, name: str, visits: Sequence[Visit], selection: Selection) -> Evidence:
        is_everything = selection.is_all or selection.matches(name or DEFAULT)
        not_judged = [item for v in visits if is_everything or v.is_selected or v.selected for item in v.not_judged]
        documents = [manifest for visit in visits for manifest in visit.manifests]
        selected = documents if is_everything else [manifest for visit in visits for manifest in visit.selected]
        asked_for = set(map(id, selected))
        if not is_everything:
            documents = with_context(selected, documents) if selected else []
        unsubstituted = {id(m) for v in visits if v.environment is None and v.unit.name != NAMED for m in v.manifests}
        readable = []
        for manifest in documents:
            found = _unknown(manifest, id(manifest) in unsubstituted)
            not_judged += [found] if found and (found.stateful != "no" or id(manifest) in asked_for) else []
            readable += [] if found else [manifest]
        given = evidence_of(readable, self._source, self._repository.namespace)
        discovered = frozenset(m.source for v in visits if v.unit.name != NAMED for m in v.manifests)
        return replace(
            given,
            environment=name,
            version=self._repository.options.kubernetes_version,
            discovered=discovered,
            not_judged=(*given.not_judged, *dict.fromkeys(not_judged)),
        )


def _unknown(manifest: Manifest, may_have_variables: bool) -> NotJudged | None:
    """Return an object that is not applied as it is written."""
    obj = manifest.obj
    if isinstance(obj.get("sops"), dict):
        stateful = "yes" if is_workload(obj) else unread.stateful_in(json.dumps({"kind": obj["kind"]}))
        return NotJudged(full_name(obj), manifest.source, "it is encrypted with SOPS", unread.decrypt(), stateful)
    if obj["kind"] == "Template" and "objects" in obj:
        return unread.template(full_name(obj), manifest.source, json.dumps(obj), "of OpenShift")
    is_judged = may_have_variables and not manifest.chart and (is_workload(obj) or obj["kind"] == "PodDisruptionBudget")
    if is_judged and "$" in (text := json.dumps(obj)) and (variable := re.search(VARIABLE, text)):
        found = unread.template(full_name(obj), manifest.source, text, f"with {variable[1]}, which nothing sets")
        return replace(found, stateful="yes") if is_stateful(obj) else found
    return None


def _no_match(pattern: str, environments: Collection[str], visits: Sequence[Visit]) -> str:
    names = {visit.unit.name.rpartition("/")[2]: visit.unit.name for visit in visits if visit.unit.name != NAMED}
    nearest = ", ".join(names[name] for name in get_close_matches(pattern, names, 5, 0))
    listed = ", ".join(name or DEFAULT for name in list(environments)[:10]) + ", ..." * (len(environments) > 10)
    return f"--only {pattern} matches no name, path or environment; environments: {listed}; closest applications: {nearest}"
