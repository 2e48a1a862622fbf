"""HelmReleases of Flux and HelmCharts of k3s, as charts with values. The rules are those of helm-controller 1.6."""

import hashlib
import os
import re
from collections.abc import Iterator
from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.objects import field_at, name_of, namespace_of, spec_of
from quorate.model.fix import Fix, nested
from quorate.model.manifests import Chart, ChartReference, Manifest, ValuesPlace, full_name
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import objects_of, render
from quorate.sources.repository.flux_sources import cluster_of, folder_of, source_of
from quorate.sources.repository.kustomize import is_incomplete
from quorate.sources.repository.local_charts import chart_files
from quorate.sources.repository.references import as_yaml, data_of, look_up, parsed, values_place
from quorate.sources.repository.tree import Repository, path_of
from quorate.sources.repository.units import Context, Declare, Rendered, Unit
from quorate.sources.repository.unknown_values import (
    NEXT_STEP,
    PREFIX,
    decisive_unknown,
    is_stateful,
    leaves,
    placeholder,
    typed,
    without_unknown,
)

HELM_RELEASE = ("helm.toolkit.fluxcd.io", "HelmRelease")
MAX_RELEASE_NAME = 53


def helm_release(manifest: Manifest, context: Context) -> Iterator[Unit]:
    """Declare the release. One that is suspended counts."""
    repository, obj, spec = context.repository, manifest.obj, spec_of(manifest.obj)
    chart = replace(
        _chart(manifest, context),
        release=release_name(obj),
        namespace=spec.get("targetNamespace") or namespace_of(obj) or repository.namespace,
        post_renderers=tuple(as_yaml(r["kustomize"]) for r in spec.get("postRenderers") or () if r.get("kustomize")),
        options=repository.options,
        place=manifest.source,
        values_at=_values_at(manifest, repository),
    )
    chart, unknown, assumed = _with_values(chart, obj, context)
    name = full_name(obj)

    def rendered() -> Rendered:
        if unknown:
            raise refusal(chart, unknown)
        return without_unknown(render(chart), manifest.source, assumed)

    reads = chart_files(repository, path_of(chart.path)) if chart.path else ()
    yield Unit(name, manifest.source, rendered, frozenset(reads), cluster_of(obj))


def refusal(chart: Chart, reason: str, next_step: Fix = NEXT_STEP) -> RenderError:
    """Return the error for a release that is not judged. It is rendered only to determine whether it is stateful."""
    try:
        has_data = any(is_stateful(m.obj) for m in objects_of(render(chart)))
    except RenderError as error:  # it may require the unknown values
        has_data = error.stateful == "yes"
    return RenderError(reason, next_step, "yes" if has_data else "maybe")


def release_name(obj: Obj) -> str:
    spec = spec_of(obj)
    name: str = spec.get("releaseName") or "-".join(filter(None, (spec.get("targetNamespace"), name_of(obj))))
    return name if len(name) <= MAX_RELEASE_NAME else f"{name[:40]}-{hashlib.sha256(name.encode()).hexdigest()[:12]}"


def _chart(manifest: Manifest, context: Context) -> Chart:
    """Return the chart of chartRef or chart.spec. A HelmChart has the fields of the latter."""
    spec = field_at(manifest.obj, "spec", "chart", "spec")
    if ref := spec_of(manifest.obj).get("chartRef"):
        if ref["kind"] == "ExternalArtifact":
            return Chart(context.repository.shown(folder_of(context, manifest, ref, ".")))
        manifest = source_of(context, manifest, ref)
        spec = spec_of(manifest.obj)
        if ref["kind"] == "OCIRepository":
            url, _, name = spec["url"].rstrip("/").rpartition("/")
            pin = field_at(spec, "ref")
            version = str(pin.get("semver") or pin.get("tag") or "").removeprefix("latest")
            return Chart(
                "", reference=ChartReference(url, name, version, pin.get("digest", ""), bool(spec.get("insecure")))
            )
    if not spec.get("chart"):
        raise RenderError("it names no chart", Fix("If it is a patch, audit the overlay that applies it"))
    files = tuple(filter(None, (spec.get("valuesFile"), *(spec.get("valuesFiles") or ()))))
    if spec["sourceRef"].get("kind", "HelmRepository") == "HelmRepository":
        source = spec_of(source_of(context, manifest, spec["sourceRef"]).obj)
        version = str(spec.get("version") or "")
        reference = ChartReference(source["url"], spec["chart"], version, plain_http=bool(source.get("insecure")))
        return Chart("", reference=reference, default_values=files)
    # In a GitRepository or Bucket, valuesFiles start at the root of the source, too.
    folder = folder_of(context, manifest, spec["sourceRef"], spec["chart"])
    paths = tuple(os.path.relpath(folder_of(context, manifest, spec["sourceRef"], file), folder) for file in files)
    return Chart(context.repository.shown(folder), default_values=paths)


def _with_values(chart: Chart, obj: Obj, context: Context) -> tuple[Chart, str, list[str]]:
    """Return the chart with valuesFrom and values, the unknown ones that prevent a verdict, and the assumptions."""
    own = field_at(obj, "spec", "values")
    layers: list[Obj] = []
    targets, unknown, assumed = [], [], []
    for ref in spec_of(obj).get("valuesFrom") or ():
        key, what = ref.get("valuesKey") or "values.yaml", f"{ref['kind']} {ref['name']}"
        source = look_up(context, "", ref["kind"], namespace_of(obj), ref["name"])
        data = data_of(source.obj) if source else {}
        if key not in data and ref.get("optional") and not (source and is_incomplete(source)):
            assumed += [] if source else [f"assumed that the optional {what} does not exist"]
        elif ref.get("targetPath"):
            targets.append((ref, data.get(key), len(layers)))
        elif (text := data.get(key)) is None:
            unknown.append(f"{key} of {what} may set any value, and is encrypted or not in the repository")
        else:
            layers.append(parsed(text, f"{key} of {what}"))
            if source and not own:
                chart = replace(chart, values_at=_file_with(text, source, context.repository) or chart.values_at)
    layers.append(own)
    for ref, text, position in targets:
        # Flux's manual and its code disagree about which wins if later values set the same key.
        keys = tuple(re.findall(r"[^.\[\]]+", ref["targetPath"]))
        if text is None or any(path == keys for layer in layers[position:] for path, _ in leaves(layer)):
            twice = (
                ""
                if text is None
                else f"{ref['targetPath']} is set by {ref['name']} and by other values: either may win"
            )
            text = placeholder(ref["name"])
            unknown.append((reason := decisive_unknown(nested(keys, text))) and (twice or reason))
        chart = _with_setting(chart, ref, text)
    unknown += map(decisive_unknown, layers)
    if chart.reference and PREFIX in repr(chart.reference):
        unknown.append("its chart depends on a variable that is encrypted, or not in the repository")
    return replace(chart, inline=tuple(map(as_yaml, typed(layers)))), next(filter(None, unknown), ""), assumed


def _with_setting(chart: Chart, ref: Obj, text: str) -> Chart:
    if ref.get("literal"):
        text = re.sub(r"[\\,\[\]{}]", r"\\\g<0>", text)
    elif text[:1] in ("'", '"') and text.endswith(text[0]):
        text = text.strip("'\"")
    else:
        return replace(chart, settings=(*chart.settings, f"{ref['targetPath']}={text}"))
    return replace(chart, string_settings=(*chart.string_settings, f"{ref['targetPath']}={text}"))


def _values_at(manifest: Manifest, repository: Repository) -> ValuesPlace | None:
    """Return spec.values of the outermost patch that sets any, or else of the HelmRelease."""
    for place in reversed(manifest.patches):
        patches = (m.obj for m in repository.manifests(path_of(place)) if m.source == place)
        if any(patch["kind"] == "HelmRelease" and field_at(patch, "spec", "values") for patch in patches):
            return values_place(place, "spec", "values")
    return None if manifest.chart else values_place(manifest.source, "spec", "values")


def _file_with(text: str, config_map: Manifest, repository: Repository) -> ValuesPlace | None:
    """Return the file from which kustomize has generated a ConfigMap."""
    file = repository.file_of(config_map)
    beside = repository.below(file.parent) if file.name.lower().startswith("kustomization") else ()
    same = (f for f in beside if f.is_file() and f.stat().st_size == len(text.encode()) and repository.text(f) == text)
    return next((ValuesPlace(repository.shown(f)) for f in same), None)


def k3s_chart(manifest: Manifest, context: Context) -> Iterator[Unit]:
    """Declare the release of a HelmChart of k3s and RKE2, with its HelmChartConfig."""
    obj, spec = manifest.obj, spec_of(manifest.obj)
    url, _, name = (
        f"{spec['repo'].rstrip('/')}/{spec['chart']}".rpartition("/")
        if spec.get("repo")
        else spec.get("chart", "").rpartition("/")
    )
    if not (spec.get("repo") or url.startswith("oci://")) or spec.get("valuesSecrets"):
        raise RenderError(
            "its chart or its values are not in a chart repository and in the file", Fix("Audit the cluster")
        )
    config = context.get("HelmChartConfig", namespace_of(obj), name_of(obj))
    layers = [manifest, *filter(None, [config])]
    chart = Chart(
        "",
        reference=ChartReference(url, name, str(spec.get("version") or "")),
        release=name_of(obj),
        namespace=spec.get("targetNamespace") or namespace_of(obj),
        inline=tuple(spec_of(layer.obj).get("valuesContent") or "{}" for layer in layers),
        settings=tuple(f"{key}={value}" for key, value in field_at(spec, "set").items()),
        options=context.repository.options,
        place=manifest.source,
        values_at=values_place(layers[-1].source, "spec", "valuesContent"),
    )
    yield Unit(full_name(obj), manifest.source, lambda: without_unknown(render(chart), manifest.source))


DECLARES: dict[tuple[str, str], Declare] = {HELM_RELEASE: helm_release, ("helm.cattle.io", "HelmChart"): k3s_chart}
