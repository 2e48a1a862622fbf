"""Try values for a fix by rendering the chart with them, until the check that proposed the fix is satisfied."""

import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from itertools import takewhile
from pathlib import Path

from quorate.kube import Obj
from quorate.kube.objects import field_at, labels_of, spec_of
from quorate.model.fix import ChartValues, Edit, item_name, merge_three, merged, nested, value_at
from quorate.model.manifests import Chart, Manifest, ValuesPlace, is_custom
from quorate.sources.chart_values.candidates import TemplateValues, words_of
from quorate.sources.chart_values.fields import Field, changed_fields, differences
from quorate.sources.chart_values.templates import Templates, Value
from quorate.sources.manifests.chart_files import Files, all_files, mapping_in, subchart, unpacked
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.rendering import files_of, objects_of, release_name, render, values_given
from quorate.system.cache import cache_key

Wanted = Callable[[Sequence[Manifest]], Sequence[Edit] | None]
"""Returns the edits that these manifests still need; None if they are worse than before."""
MAX_TRIES = 4
"""The maximum renders per field.

One takes a second, or ten if it generates certificates. The first or second is nearly always right.
"""
MARKER = {"quorate": "marker"}
RENAMED_OFTEN = frozenset({"ConfigMap", "Secret", "Job", "Pod"})
RUNNING = frozenset({"StatefulSet", "Deployment", "DaemonSet", "CronJob"})
FOLLOWING = frozenset({"annotations", "env", "args", "command", "volumes", "volumeMounts", "initContainers", "budget"})
"""Fields that charts derive from others, such as checksums and the list of members."""
PLACEMENT = frozenset({"affinity", "topologySpreadConstraints"})


class ValuesSearch:
    """The search in one release. It reads the chart when it first needs it."""

    def __init__(self, chart: Chart) -> None:
        self.chart = chart
        self._readings: dict[bytes, tuple[Value, set[tuple[str, ...]]]] = {}
        self._rendered: dict[str, list[Manifest]] = {}

    def find(self, documents: Sequence[Manifest], workload: Manifest, wanted: Wanted, given: Obj | None = None) -> Obj:
        """Return the values with which no edit is wanted any more; {} if there are none.

        documents   those of the chart, and others that the verdict needs
        workload    the chart's object that the fix is for
        given       values of other fixes, on which this one builds
        """
        given, found = given or {}, dict[str, object]()
        try:
            before = self.with_values(documents, given)
            fields = remaining = changed_fields(wanted(before) or ())
            for field in fields:
                own = next((f for f in remaining if f == field), None)
                for values in self._candidates(own, workload, before, merged(given, found)) if own else ():
                    edits = self._try(documents, given, merged(found, values), fields, wanted)
                    if edits is not None and field not in (rest := changed_fields(edits)):
                        found, remaining = merged(found, values), rest
                        break
        except RenderError:
            return {}
        return {} if remaining else found

    def key_of(self, manifest: Manifest, path: Sequence[str]) -> str:
        """Return the dotted key of the value that becomes this field; "" if no marker value reaches it."""
        marker = old + 1 if type(old := value_at(manifest.obj, path)) is int else MARKER
        field = Field(*_name(manifest), tuple(path[:2]), new=nested(path[2:], marker))
        with suppress(RenderError):
            for values in self._candidates(field, manifest, [manifest], {}):
                if value_at(self.with_values([manifest], values)[0].obj, path) == marker:
                    return next(_keys_with(marker, values), "")
        return ""

    def _try(
        self, documents: Sequence[Manifest], given: Obj, values: Obj, fields: Sequence[Field], wanted: Wanted
    ) -> Sequence[Edit] | None:
        try:
            before, after = self._render(given), self._render(merged(given, values))
        except RenderError:
            return None
        is_harmful = _has_side_effects(before, after, fields, is_for_one="matchLabels" in str(values))
        return None if is_harmful else wanted(self.with_values(documents, merged(given, values)))

    def _render(self, values: Obj) -> list[Manifest]:
        if (key := repr(values)) not in self._rendered:
            rendered = objects_of(render(_without_settings_of(values, self.chart), values))
            self._rendered[key] = [replace(manifest, chart=self.chart) for manifest in rendered]
        return self._rendered[key]

    def with_values(self, documents: Sequence[Manifest], values: Obj) -> list[Manifest]:
        """Return the documents with what these values change. What kustomize has changed after helm stays. Raises RenderError."""
        if not values:
            return list(documents)
        old, new = (_by_name(self._render(own)) for own in ({}, values))
        own = [(m, _name(m)) for m in documents if m.chart == self.chart]
        kept = (
            replace(m, obj=merge_three(m.obj, old[name].obj, new[name].obj)) if name in old else m
            for m, name in own
            if name in new or name not in old
        )
        return [*(m for m in documents if m.chart != self.chart), *kept, *(new[n] for n in new if n not in old)]

    def offer(self, workload: Manifest, values: Obj, edits: Sequence[Edit]) -> ChartValues:
        """Return these values with their location; if there are none, another way to make these edits."""
        name = str(self.chart.reference or workload.template.partition("/")[0] or self.chart.path)
        offer = ChartValues(name, release_name(self.chart), values, at=_values_place(self.chart))
        if values:
            return offer
        if os.path.isfile(workload.source):
            otherwise = "change its templates"
        elif all(change.old is None for change in edits):
            otherwise = "add a manifest beside the release"
        else:
            otherwise = "patch what it renders, with postRenderers of a HelmRelease or with kustomize"
        return replace(offer, otherwise=otherwise, lacks=self._lacking(workload, changed_fields(edits)))

    def _lacking(self, workload: Manifest, fields: Sequence[Field]) -> str:
        """Name the fields without a value, if others have one. Half a fix is not offered: nothing has tested it."""
        with suppress(RenderError):
            names = [f.name for f in fields if len(fields) > 1 and not self._candidates(f, workload, [workload], {})]
            return " and ".join(dict.fromkeys(names)) if len(names) < len(fields) else ""
        return ""

    @cached_property
    def key(self) -> str:
        """A hash of the chart's content and of all inputs of the release. Raises RenderError."""
        files = (part for file in sorted(self._files.items()) for part in file)
        return cache_key(repr(replace(self.chart, place="", values_at=None)), *values_given(self.chart), *files)

    @cached_property
    def _files(self) -> Files:
        return files_of(self.chart)

    @cached_property
    def _templates(self) -> Templates:
        return Templates(text.decode(errors="replace") for name, text in all_files(self._files) if "templates/" in name)

    @cached_property
    def _given(self) -> Obj:
        own = [mapping_in(self._files.get("values.yaml", b""))] * (not self.chart.default_values)
        settings = (setting.partition("=") for setting in self.chart.settings)
        scalars = (nested(key.split("."), mapping_in(f"v: {text}").get("v")) for key, _, text in settings)
        return dict(merged(*own, *map(mapping_in, values_given(self.chart)), *scalars))

    def _candidates(self, field: Field, workload: Manifest, documents: Sequence[Manifest], found: Obj) -> list[Obj]:
        owner = next((m for m in documents if m.chart == self.chart and _name(m) == field.owner), None)
        folders, _, template = (owner or workload).template.partition("/templates/")
        files, values, subcharts = self._files, merged(self._given, found), folders.split("/charts/")[1:]
        for name in subcharts:
            files = unpacked(subchart(files, name))
            values = merged(mapping_in(files.get("values.yaml", b"")), field_at(values, name))
        labels = labels_of(workload.obj)
        components = (text for key, text in labels.items() if key.endswith(("component", "controller")))
        words = words_of(field.container, *map(str, components), os.path.dirname(template), item_name(workload.obj))
        texts = [files.get(f"templates/{template}", b"")]
        if owner is None:
            names = [n for n, text in files.items() if n.startswith("templates/") and field.kind.encode() in text]
            # The template of a new object is likely to be named like that of its workload, or to be in its folder.
            names.sort(key=lambda name: -sum(takewhile(bool, map(str.__eq__, name, f"templates/{template}"))))
            texts = [*(files[name] for name in names), *texts]
        members = spec_of(workload.obj).get("replicas")
        readers = [self._reader(text, values, words, members if isinstance(members, int) else 1) for text in texts]
        candidates = [*(own for reader in readers for own in reader.candidates(field)), *readers[-1].usual(field)]
        if spread := _as_spread(field):
            candidates += readers[-1].candidates(spread)
        distinct = {repr(own): own for own in candidates}.values()
        return [nested(subcharts, own) for own in distinct if merged(values, own) != values][:MAX_TRIES]

    def _reader(self, text: bytes, values: Obj, words: Sequence[str], members: int) -> TemplateValues:
        if text not in self._readings:
            self._readings[text] = self._templates.read(text.decode(errors="replace"))
        return TemplateValues(*self._readings[text], values, words, members)


def _without_settings_of(values: Obj, chart: Chart) -> Chart:
    """A --set parameter would override these values. If a file has it, it is changed there."""
    kept = (s for s in chart.settings if value_at(values, s.partition("=")[0].split(".")) is None)
    return replace(chart, settings=tuple(kept)) if chart.place else chart


def _values_place(chart: Chart) -> ValuesPlace | None:
    """Return where the values of a release are edited: for the command line its last file of values, or that of the chart."""
    if chart.values_at is not None or chart.place:
        return chart.values_at
    file = chart.values[-1] if chart.values else str(Path(chart.path, "values.yaml"))
    return ValuesPlace(file) if os.path.isfile(file) else None


def _as_spread(field: Field) -> Field | None:
    """Return the constraints that keep pods apart as a new anti-affinity does, for a chart that has only those."""
    terms = value_at(field.new, ("podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"))
    spread = [{"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", **term} for term in terms or ()]
    return (
        replace(field, path=(*field.path[:-1], "topologySpreadConstraints"), old=None, new=spread) if spread else None
    )


def _keys_with(marker: object, values: Obj) -> Iterator[str]:
    for key, value in values.items():
        if value == marker:
            yield key
        elif isinstance(value, dict):
            yield from (f"{key}.{rest}" for rest in _keys_with(marker, value))


def _name(manifest: Manifest) -> tuple[str, str]:
    return manifest.obj["kind"], item_name(manifest.obj)


def _by_name(manifests: Sequence[Manifest]) -> dict[tuple[str, str], Manifest]:
    return {_name(m): m for m in manifests}


def _has_side_effects(
    before: Sequence[Manifest], after: Sequence[Manifest], fields: Sequence[Field], *, is_for_one: bool = False
) -> bool:
    """Whether values change more than these fields: lose or rename an object, start a workload, or change another field.

    The same fields may change in other objects of the same template, such as shards, unless the values `is_for_one` of them.
    """
    old, new = ({k: m for k, m in _by_name(own).items() if k[0] not in RENAMED_OFTEN} for own in (before, after))
    started = {kind for kind, name in new.keys() - old.keys() if kind in RUNNING or is_custom(new[kind, name].obj)}
    if old.keys() - new.keys() or started - {field.kind for field in fields if not field.path}:
        return True
    names, owners = {field.name for field in fields}, {field.owner for field in fields}
    names |= PLACEMENT if names & PLACEMENT else set()
    templates = set() if is_for_one else {old[owner].template for owner in owners & old.keys()}
    for key, manifest in old.items():
        allowed = FOLLOWING | (names if key in owners or manifest.template in templates else set())
        for changed in differences(manifest.obj, new[key].obj) if "spec" in manifest.obj else ():
            if changed.name not in allowed or set(_claims(changed.old)) - set(_claims(changed.new)):
                return True
    return False


def _claims(items: object) -> Iterator[str]:
    """Yield the PVCs of volumes, and the names of volumeClaimTemplates."""
    for item in items if isinstance(items, list) else ():
        if isinstance(item, dict) and item.keys() & {"persistentVolumeClaim", "spec"}:
            yield str(field_at(item, "persistentVolumeClaim").get("claimName") or item_name(item))
