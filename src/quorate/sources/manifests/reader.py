"""Read manifests from files and charts, each with its file and line."""

import sys
from collections.abc import Sequence
from pathlib import Path

from quorate.errors import UsageError
from quorate.kube import go_yaml
from quorate.kube.api_resources import resource_of
from quorate.kube.indexer import Indexer
from quorate.kube.objects import spec_of, with_spec
from quorate.kube.well_formed import well_formed
from quorate.model.evidence import Evidence, is_namespaced
from quorate.model.fix import ObjectRef
from quorate.model.manifests import Chart, Manifest, as_delivered, is_helm_test, latest, name_of
from quorate.model.operators.translation import translate
from quorate.model.references import in_common_namespace
from quorate.model.retired_versions import read_as_successors
from quorate.sources.manifests.documents import ManifestError, complete, manifests_in
from quorate.sources.manifests.files import read_bytes, read_once
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import objects_of, render


def read(paths: Sequence[str], namespace: str = "") -> Evidence:
    """Return the evidence of these files. Raises ManifestError."""
    return evidence_of(read_manifests(paths), " ".join(paths), namespace)


def evidence_of(documents: Sequence[Manifest], source: str = "", namespace: str = "") -> Evidence:
    """Index documents. `namespace` is for the objects that name none, as with kubectl apply -n."""
    applied, replaced = latest([m for m in documents if not is_helm_test(m)])
    successors = read_as_successors([*map(as_delivered, applied)])[0]
    left_out: list[list[str]] = [[] for _ in successors]
    served = [Manifest(m.source, well_formed(m.obj, own.append)) for m, own in zip(successors, left_out, strict=True)]
    moved, assumed = (served, ()) if namespace else in_common_namespace(served)
    objects, places, implicit, mistyped, indexed = Indexer(), {}, set(), {}, []
    for written, manifest, paths in zip(served, moved, left_out, strict=True):
        stored = resource_of(manifest.obj)
        own = manifest.obj["metadata"].get("namespace") or namespace or "default"
        meta = {**manifest.obj["metadata"], "name": name_of(manifest.obj), "namespace": own}
        if not is_namespaced(stored):
            del meta["namespace"]
        obj = {**manifest.obj, "metadata": meta}
        ref = ObjectRef.of(obj)
        objects.apply(stored, objects.get(stored, ref.namespace, ref.name), obj, 0)
        places[ref] = manifest.source
        indexed.append(Manifest(manifest.source, obj))
        if not written.obj["metadata"].get("namespace"):
            implicit.add(ref)
        if paths:
            mistyped[ref] = paths[0]
    translations, untranslated = translate(indexed)
    for translation in translations:
        for made in (m for m in translation.made if ObjectRef.of(m.obj) not in places):
            objects.apply(resource_of(made.obj), None, made.obj, 0)
            places[ObjectRef.of(made.obj)] = made.source
            implicit.update([ObjectRef.of(made.obj)] if translation.ref in implicit else [])
    return Evidence(
        objects,
        0,
        kind="manifests",
        source=source,
        remarks=(
            *(warning for m in documents for warning in m.warnings),
            *replaced,
            *assumed,
            *(text for t in translations for text in t.remarks),
        ),
        not_judged=tuple(untranslated),
        translations=tuple(translations),
        documents=tuple(documents),
        manifests=tuple(applied),
        places=places,
        implicit=frozenset(implicit),
        mistyped=mistyped,
        autoscaled=_scale_to_minimum(objects),
    )


def _scale_to_minimum(objects: Indexer) -> frozenset[ObjectRef]:
    """Set replicas to the autoscalers' minimum. An autoscaled workload's manifest should omit replicas, which apply would reset."""
    scaled = set()
    for autoscaler in objects.list("horizontalpodautoscalers.autoscaling"):
        spec = spec_of(autoscaler)
        target, minimum = spec.get("scaleTargetRef") or {}, spec.get("minReplicas") or 1
        ref = ObjectRef(target.get("kind", ""), autoscaler["metadata"]["namespace"], target.get("name", ""))
        resource = {"StatefulSet": "statefulsets.apps", "Deployment": "deployments.apps"}.get(ref.kind, "")
        obj = objects.get(resource, ref.namespace, ref.name) if resource and minimum > 1 else None
        if obj is not None and obj.get("spec") and "replicas" not in obj["spec"]:
            objects.apply(resource, obj, with_spec(obj, replicas=minimum), 0)
            scaled.add(ref)
    return frozenset(scaled)


def read_manifests(paths: Sequence[str], *, chart: Chart | None = None) -> list[Manifest]:
    """Return the objects of files ("-": standard input) and a chart, in order. Raises ManifestError.

    Folders are read by `quorate.sources.repository`.
    """
    try:
        return [*(manifest for path in paths for manifest in _read(path)), *objects_of(render(chart) if chart else ())]
    except RenderError as error:
        raise ManifestError(str(error)) from None


def _read(path: str) -> list[Manifest]:
    if path == "-":
        return manifests_in(go_yaml.decode(read_once(sys.stdin.buffer)), "<stdin>")
    try:
        return manifests_in(go_yaml.decode(read_bytes(Path(path))), str(Path(path)))
    except FileNotFoundError:
        raise ManifestError(f"{path}: no such file or folder") from None
    except OSError as error:
        raise ManifestError(f"{path}: {error.strerror}") from None


def check_auditable(given: Evidence) -> None:
    """Raise for broken documents, and for input without objects, such as the output of a program that has failed."""
    complete(given.documents)
    if not (given.documents or given.not_judged):
        raise UsageError(f"no Kubernetes object in {'standard input' if given.source == '-' else given.source}")
