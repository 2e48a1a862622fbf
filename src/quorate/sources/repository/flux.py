"""Flux: the folders of clusters, and Kustomizations, which `flux build` renders."""

import json
import re
from base64 import b64encode
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path

from quorate.kube import Obj
from quorate.kube.objects import annotations_of, field_at, name_of, namespace_of, spec_of
from quorate.model.fix import Fix
from quorate.model.manifests import Manifest, full_name
from quorate.model.not_judged import NotJudged
from quorate.sources.manifests.programs import RenderError, run
from quorate.sources.repository import helm_releases
from quorate.sources.repository.flux_sources import BOOTSTRAP, cluster_of, folder_of
from quorate.sources.repository.kustomize import INCOMPLETE, Overlay
from quorate.sources.repository.references import as_yaml, checkout_of, components_of, data_of, folder_in, look_up
from quorate.sources.repository.roots import outermost
from quorate.sources.repository.tree import Repository, mapping_at, path_of
from quorate.sources.repository.units import Context, Declared, Rendered, Tool, Unit
from quorate.sources.repository.unknown_values import placeholder, without_unknown

KUSTOMIZATION = ("kustomize.toolkit.fluxcd.io", "Kustomization")
RESOURCE_SET = ("fluxcd.controlplane.io", "ResourceSet")
OWN_SOURCE = {"kind": "GitRepository", "name": BOOTSTRAP}
INSTANCE = (("spec",), ("spec", "values", "instance"), ("instance",))
"""Where flux-operator is configured: in a FluxInstance, in a HelmRelease of its chart, in a file of values."""
VARIABLE = r"\$\{([A-Za-z_]\w*)(:?[-=])?"
"""A variable's name, and whether it has a default."""
MASKED = r"\*\*SOPS\*\*|KipTT1BTKio="
GENERIC_FOLDERS = (
    "clusters",
    "cluster",
    "kubernetes",
    "k8s",
    "flux",
    "flux-system",
    "gotk",
    "gitops",
    "config",
    "setup",
)
"""These are not part of a cluster's name."""
BUILD_FIELDS = ("targetNamespace", "namePrefix", "nameSuffix", "commonMetadata", "images", "patches")


def find(repository: Repository) -> Declared:
    """Return the clusters that are bootstrapped; after those, the outermost Kustomizations that none of them applies."""
    clusters = dict(_bootstrapped(repository))
    units = [_cluster(repository, folder, manifest) for folder, manifest in clusters.items()]
    if not repository.claimed.issuperset(file for unit in units for file in unit.reads):
        return units
    taken = {unit.environment for unit in units}
    units = [_implied(repository, unit, taken) for unit in outermost(repository, {"Kustomization"}, KUSTOMIZATION[0])]
    return [
        u
        for u in units
        if not any(u.environment and u.environment == other.environment and u.reads < other.reads for other in units)
    ]


def _bootstrapped(repository: Repository) -> Iterator[tuple[Path, Manifest]]:
    """Yield the folders of clusters, each with its Kustomization: that of flux bootstrap, or the one that flux-operator creates."""
    roots = []
    for file in (f for f in repository.files if f.suffix == ".yaml" and any(repository.findall('sync[:"]', [f]))):
        documents = [m.obj for m in repository.manifests(file)]
        with suppress(RenderError):
            for document in documents or [repository.mapping(file)]:
                path = next(filter(None, (mapping_at(document, *keys, "sync").get("path") for keys in INSTANCE)), "")
                spec = {"path": path, "sourceRef": OWN_SOURCE}
                is_flux = "fluxcd" in str(document.get("apiVersion", "fluxcd"))
                roots += [Manifest(f"{repository.shown(file)}:1", _object(BOOTSTRAP, spec))] if path and is_flux else []
    roots += [m for m in repository.objects(*KUSTOMIZATION) if name_of(m.obj) == BOOTSTRAP]
    specs = [(root, mapping_at(root.obj, "spec")) for root in roots]
    # Patches may give each cluster its path, and their base none. Of two for one folder the later counts, so patches come first.
    specs = [pair for pair in specs if pair[1].get("path")] or [pair for pair in specs if "sourceRef" in pair[1]]
    for root, spec in sorted(specs, key=lambda pair: "sourceRef" in pair[1]):
        with suppress(RenderError):
            path = str(spec.get("path") or "")
            folder = folder_in(repository, checkout_of(repository, root, "", path), path)
            if any(map(folder.is_relative_to, repository.scope)):
                yield folder, root


def _object(name: str, spec: Obj) -> Obj:
    metadata = {"name": name, "namespace": BOOTSTRAP}
    return {"apiVersion": f"{KUSTOMIZATION[0]}/v1", "kind": "Kustomization", "metadata": metadata, "spec": spec}


def _cluster(repository: Repository, folder: Path, root: Manifest) -> Unit:
    """The folder may patch its own Kustomization, for instance with variables."""

    def render() -> Rendered:
        overlay = Overlay(repository, folder)
        with suppress(RenderError):  # flux build will report the error
            if repository.file_of(root) in overlay.reads and repository.mentions(overlay.reads, ["postBuild"]):
                built = (m for m in overlay.build() if isinstance(m, Manifest))
                return [m for m in built if full_name(m.obj) == full_name(root.obj)] or [root]
        return [root]

    name, reads = repository.shown(folder), frozenset([repository.file_of(root)])
    return Unit(name, name, render, reads, _cluster_name(repository, folder), "plain")


def _implied(repository: Repository, unit: Unit, taken: set[str | None]) -> Unit:
    """Kustomizations in clusters/NAME are those of a cluster, even if the repository has no bootstrap files."""
    own = path_of(unit.name)
    inside = (
        f for f in (own, *own.parents) if f.parent.name == "clusters" and f.parent.is_relative_to(repository.root)
    )
    folder = next(inside, None)
    if folder is None or (name := _cluster_name(repository, folder)) in taken:
        return unit
    return replace(Overlay(repository, own).unit() if own == folder else unit, environment=name)


def _cluster_name(repository: Repository, folder: Path) -> str:
    given = (f for f in repository.scope if folder.is_relative_to(f) and "clusters" in folder.relative_to(f).parts)
    start = next(given, repository.root) if len(repository.scope) == 1 else repository.root
    return "/".join(part for part in folder.relative_to(start).parts if part not in GENERIC_FOLDERS)


def kustomization(manifest: Manifest, context: Context) -> Iterator[Unit]:
    """Declare what a Kustomization applies. One that is suspended counts: it will be applied when it is resumed."""
    repository, spec = context.repository, spec_of(manifest.obj)
    folder = folder_of(context, manifest, spec.get("sourceRef") or OWN_SOURCE, spec.get("path") or ".")
    components = components_of(repository, folder, spec)
    overlay = Overlay(repository, folder, components)
    built = {field: spec[field] for field in BUILD_FIELDS if spec.get(field)} | {"components": components}
    older = [{"patch": patch} for patch in spec.get("patchesStrategicMerge") or ()] + (
        spec.get("patchesJson6902") or []
    )
    built["patches"] = [*built.get("patches", ()), *(entry | {"patch": as_yaml(entry["patch"])} for entry in older)]
    variables, assumed = _variables(manifest, context, overlay, json.dumps(built))
    if variables:
        built["postBuild"] = {"substitute": variables}

    def render() -> Rendered:
        objects = map(_marked_if_encrypted, overlay.build(partial(_build, built), json.dumps(built)))
        return without_unknown(objects, manifest.source, assumed)

    yield Unit(full_name(manifest.obj), manifest.source, render, overlay.reads, cluster_of(manifest.obj))


def _build(spec: Obj, folder: Path) -> str:
    """Run flux in a copy, because it writes into the folder. Equal Kustomizations of any name share the result."""
    file = folder / ".quorate-kustomization"
    file.write_text(as_yaml(_object("quorate", spec)), "utf-8")
    text = run(
        ["flux", "build", "kustomization", "quorate", "--dry-run", f"--path={folder}", f"--kustomization-file={file}"]
    )
    return re.sub(r"(?m)^    kustomize.toolkit.fluxcd.io/name(: quorate|space: flux-system)\n", "", text)


def _marked_if_encrypted(found: Manifest | NotJudged) -> Manifest | NotJudged:
    """flux build masks the values of an encrypted Secret, and removes the key that identifies it."""
    if isinstance(found, Manifest) and found.obj["kind"] == "Secret" and re.search(MASKED, str(found.obj)):
        return replace(found, obj={**found.obj, "sops": {}})
    return found


def _variables(
    manifest: Manifest, context: Context, overlay: Overlay, patches: str
) -> tuple[dict[str, str], list[str]]:
    """Return the variables that the files use, and what is assumed. flux build --dry-run ignores substituteFrom."""
    post_build = field_at(manifest.obj, "spec", "postBuild")
    inline = {name: str(value) for name, value in field_at(post_build, "substitute").items()}
    if not (inline or post_build.get("substituteFrom")):
        return {}, []
    repository = context.repository
    texts = (patches, *(repository.text(file) for file in sorted(overlay.reads) if file.is_file()))
    uses = [use for text in texts for use in re.findall(VARIABLE, text)]
    needed = {name for name, _ in uses} - inline.keys()
    known: dict[str, str | None] = {}
    absent = []
    for ref in post_build.get("substituteFrom") or () if needed else ():
        source = look_up(context, "", ref["kind"], namespace_of(manifest.obj), ref["name"])
        known |= data_of(source.obj) if source else {}
        if source is None or INCOMPLETE in annotations_of(source.obj):
            absent.append(ref)
    # A required ConfigMap exists to override defaults. A Secret rarely does.
    has_settings = any(ref["kind"] == "ConfigMap" and not ref.get("optional") for ref in absent)
    unknown = {name: None for name, default in uses if absent and (has_settings or not default)}
    values = unknown | known | inline
    secrets = (m.obj for f in overlay.reads if "Secret" in repository.kinds(f) for m in repository.manifests(f))
    secrets = (obj for obj in secrets if obj["kind"] == "Secret")
    encoded = {name for secret in secrets for name, _ in re.findall(VARIABLE, str(secret.get("data")))}
    variables = {}
    for name in sorted(values.keys() & dict(uses)):
        stand_in = b64encode(placeholder(name).encode()).decode() if name in encoded else placeholder(name)
        variables[name] = stand_in if (value := values[name]) is None else value
    defaults = ", ".join(sorted(needed - values.keys()))
    assumed = [f"assumed that {r['kind']} {r['name']} does not set {defaults}" for r in absent if defaults]
    # Flux substitutes nothing, not even defaults, unless it has a variable.
    return {"_": "", **variables}, assumed


def resource_set(manifest: Manifest, _: Context) -> Declared:
    """Name a ResourceSet of flux-operator whose templates may create a workload."""
    if re.search("HelmRelease|Kustomization|StatefulSet|[sS]torage", str(spec_of(manifest.obj))):
        step = Fix("Audit the output of flux-operator build resourceset")
        yield NotJudged(
            full_name(manifest.obj), manifest.source, "the templates of a ResourceSet are not rendered", step
        )


TOOL = Tool(find, {KUSTOMIZATION: kustomization, RESOURCE_SET: resource_set, **helm_releases.DECLARES})
