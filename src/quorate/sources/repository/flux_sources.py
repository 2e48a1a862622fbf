"""The sources of Flux: where a Kustomization or a HelmRelease gets its files."""

from itertools import chain
from pathlib import Path, PurePosixPath

from quorate.kube import Obj
from quorate.kube.objects import name_of, namespace_of, spec_of
from quorate.model.fix import Fix
from quorate.model.manifests import Manifest
from quorate.sources.manifests.programs import RenderError
from quorate.sources.repository.references import checkout_of, folder_in, look_up
from quorate.sources.repository.units import Context

SOURCES = "source.toolkit.fluxcd.io"
GENERATOR = ("source.extensions.fluxcd.io", "ArtifactGenerator")
BOOTSTRAP = "flux-system"
"""The namespace of Flux, and the name of the source and of the Kustomization that bootstrap a cluster."""


def source_of(context: Context, owner: Manifest, ref: Obj) -> Manifest:
    """Return the object that a sourceRef or chartRef names. Raises RenderError."""
    namespace = ref.get("namespace") or namespace_of(owner.obj)
    if source := look_up(context, SOURCES, ref.get("kind", "HelmRepository"), namespace, ref["name"]):
        return source
    step = Fix("Audit a folder that also has this source")
    raise RenderError(f"its source, {ref.get('kind', 'HelmRepository')} {ref['name']}, is not in the repository", step)


def folder_of(context: Context, owner: Manifest, ref: Obj, path: str) -> Path:
    """Map a path in a source to this repository. Raises RenderError if the source is another repository."""
    kind, namespace = ref.get("kind", ""), ref.get("namespace") or namespace_of(owner.obj)
    if kind == "ExternalArtifact":
        return _in_artifact(context, owner, ref["name"], path)
    source = None if ref["name"] == BOOTSTRAP else look_up(context, SOURCES, kind, namespace, ref["name"])
    spec = spec_of(source.obj) if source else {}
    url = spec.get("url") or "/".join(spec[key] for key in ("endpoint", "bucketName") if key in spec)
    return folder_in(context.repository, checkout_of(context.repository, owner, url, path), path)


def _in_artifact(context: Context, owner: Manifest, name: str, path: str) -> Path:
    """Follow a path back through the ArtifactGenerator that copies folders into this artifact."""
    written = context.repository.objects(*GENERATOR, everywhere=True)
    applied = (look_up(context, *GENERATOR, "", name_of(manifest.obj)) for manifest in written)  # it waits for them
    for generator in (spec_of(m.obj) for m in chain(context.all(GENERATOR[1]), applied) if m):
        sources = {source["alias"]: source for source in generator["sources"] if source["kind"] != "ExternalArtifact"}
        copies = [copy for artifact in generator["artifacts"] if artifact["name"] == name for copy in artifact["copy"]]
        for copy in reversed(copies):
            alias, _, origin = copy["from"].removeprefix("@").partition("/")
            target, wanted = copy["to"].removeprefix("@artifact").strip("/"), PurePosixPath(path.lstrip("/"))
            if origin.endswith("**") and wanted.is_relative_to(target) and alias in sources:
                return folder_of(context, owner, sources[alias], origin[:-2] + str(wanted.relative_to(target)))
    step = Fix("Audit the folder from which the artifact is made")
    raise RenderError(f"no ArtifactGenerator copies a folder to {path} in the ExternalArtifact {name}", step)


def cluster_of(obj: Obj) -> str | None:
    """Return the name of the remote cluster to which a Kustomization or HelmRelease is applied; None for its own."""
    config = spec_of(obj).get("kubeConfig") or {}
    ref = config.get("secretRef") or config.get("configMapRef")
    return str(ref["name"]).removesuffix("-kubeconfig") if ref else None
