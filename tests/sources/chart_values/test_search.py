"""Which values make a change: read from the templates, and confirmed by the real helm."""

import shutil
from collections.abc import Sequence
from pathlib import Path

import pytest

from quorate.kube import Obj, go_yaml
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.fix import Create, Edit, edit, new_object
from quorate.model.manifests import Chart, Manifest
from quorate.sources.chart_values import search
from quorate.sources.chart_values.search import ValuesSearch
from quorate.sources.manifests.rendering import render

pytestmark = pytest.mark.skipif(shutil.which("helm") is None, reason="no helm here")
SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: NAME
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
SPEC
  template:
    spec:
POD
      containers:
      - name: db
"""
BUDGET = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: db}\nspec:\n  selector: {}\n"
APART = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "node"}]}}


def stateful_set(spec: str = "", pod: str = "", name: str = "db") -> str:
    return SET.replace("NAME", name).replace("SPEC", spec).replace("POD", pod)


def chart_of(folder: Path, values: str, **templates: str) -> Chart:
    (folder / "templates").mkdir()
    (folder / "Chart.yaml").write_text("apiVersion: v2\nname: db\nversion: 1.0.0\n")
    (folder / "values.yaml").write_text(values)
    for name, text in templates.items():
        (folder / "templates" / f"{name}.yaml").write_text(text)
    return Chart(str(folder), release="db")


def found(chart: Chart, spec: Obj | None) -> Obj:
    """Return the values that give StatefulSet db these fields; without any, those that add a budget for one eviction."""

    def workload(documents: Sequence[Manifest]) -> Manifest:
        return next(m for m in documents if m.obj["kind"] == "StatefulSet" and m.obj["metadata"]["name"] == "db")

    def wanted(documents: Sequence[Manifest]) -> Sequence[Edit]:
        if spec is not None:
            obj = workload(documents).obj
            return [] if apply_merge_patch(obj, {"spec": spec}) == obj else [edit(obj, {"spec": spec})]
        limits = [
            {k: v for k, v in m.obj["spec"].items() if k != "selector"}
            for m in documents
            if "policy" in m.obj["apiVersion"]
        ]
        new = new_object("policy/v1", "PodDisruptionBudget", "db", spec={"maxUnavailable": 1})
        return [] if limits in ([{"maxUnavailable": 1}], [{"minAvailable": 2}]) else [Create.of(new)]

    documents = render(chart)
    return ValuesSearch(chart).find(documents, workload(documents), wanted)


@pytest.fixture
def tried(monkeypatch: pytest.MonkeyPatch) -> list[Obj]:
    """The values with which the search has rendered the chart."""
    calls: list[Obj] = []
    monkeypatch.setattr(
        search, "render", lambda chart, values: calls.extend([values] * bool(values)) or render(chart, values)
    )
    return calls


BUDGETS = {
    "a default for the other limit": (
        "guard: {active: false, keep: 1, lose: ''}",
        "{{ if .Values.guard.active }}\nBUDGET  {{ with .Values.guard.keep }}minAvailable: {{ . }}{{ end }}\n"
        "  {{- with .Values.guard.lose }}\n  maxUnavailable: {{ . }}\n  {{- end }}\n{{ end }}",
        "guard: {active: true, keep: 2}",
    ),
    "a map that is copied": (
        "evictions: {}",
        "{{- with .Values.evictions }}\nBUDGET{{ toYaml . | indent 2 }}\n{{- end }}",
        "evictions: {maxUnavailable: 1}",
    ),
    "computed keys, and a named template that answers": (
        "{wanted: false, limits: {}}",
        '{{- define "on" -}}{{ if .Values.wanted }}true{{ end }}{{- end }}\n{{- if eq (include "on" .) "true" }}\n'
        "BUDGET  {{- range $key, $value := .Values.limits }}\n  {{ $key }}: {{ $value }}\n  {{- end }}\n{{- end }}",
        "{wanted: true, limits: {maxUnavailable: 1}}",
    ),
    "a variable, a mode and a negation": (
        "ha: {mode: none, skip: true}",
        '{{- $ha := .Values.ha }}\n{{- if and (eq $ha.mode "quorum") (not $ha.skip) }}\nBUDGET  maxUnavailable: 1\n{{- end }}',
        "ha: {mode: quorum, skip: false}",
    ),
    "a named template, and keys that values.yaml lacks": (
        "",
        '{{- define "budget" }}{{ if .own.create }}\nBUDGET  maxUnavailable: {{ .own.most | default 2 }}\n{{ end }}{{ end }}\n'
        '{{ include "budget" (dict "own" (.Values.safety | default dict)) }}',
        "safety: {create: true, most: 1}",
    ),
}


@pytest.mark.parametrize(("values", "template", "expected"), BUDGETS.values(), ids=list(BUDGETS))
def test_a_budget_is_found_by_its_template_with_one_render(
    tmp_path: Path, tried: list[Obj], values: str, template: str, expected: str
) -> None:
    chart = chart_of(tmp_path, values, set=stateful_set(), other=template.replace("BUDGET", BUDGET))
    assert [found(chart, None)] == [go_yaml.load(expected)] == tried


FIELDS = {
    "a preset": (
        "apart: soft",
        '      {{- if eq .Values.apart "soft" }}\n      affinity: {}\n      {{- else if eq .Values.apart "strict" }}\n'
        "      affinity:\n        podAntiAffinity:\n          requiredDuringSchedulingIgnoredDuringExecution:\n"
        "          - topologyKey: node\n      {{- end }}",
        {"apart": "strict"},
    ),
    "text that is a template": (
        "rules: ''",
        "      affinity:\n        {{- tpl .Values.rules . | nindent 8 }}",
        {"rules": go_yaml.dump(APART)},
    ),
    "the entry of the component": (
        "parts: {cache: {}, db: {}}",
        '      {{- range $name, $part := .Values.parts }}{{ if eq $name "db" }}\n'
        '      affinity: {{ dig "pod" "placement" dict $part | toJson }}\n      {{- end }}{{ end }}',
        {"parts": {"db": {"pod": {"placement": APART}}}},
    ),
    "a map that is merged into the spec": (
        "more: {}",
        "      {{- with .Values.more }}\n      {{- toYaml . | nindent 6 }}\n      {{- end }}",
        {"more": {"affinity": APART}},
    ),
}


@pytest.mark.parametrize(("values", "pod", "expected"), FIELDS.values(), ids=list(FIELDS))
def test_a_field_is_found_whatever_its_value_is_called(tmp_path: Path, values: str, pod: str, expected: Obj) -> None:
    chart = chart_of(tmp_path, values, set=stateful_set(pod=pod))
    assert found(chart, {"template": {"spec": {"affinity": APART}}}) == expected


def test_what_a_chart_spells_out_is_switched_off_but_not_the_volumes(tmp_path: Path) -> None:
    spec = (
        "  {{- if and .Values.persist .Values.tidy }}\n  persistentVolumeClaimRetentionPolicy:\n    whenScaled: Delete\n"
        "  {{- end }}\n  {{- if .Values.persist }}\n  volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]\n  {{- end }}"
    )
    chart = chart_of(tmp_path, "{persist: true, tidy: true}", set=stateful_set(spec))
    assert found(chart, {"persistentVolumeClaimRetentionPolicy": None}) == {"tidy": False}


@pytest.mark.parametrize(
    "other",
    [
        pytest.param(stateful_set(name="log-{{ .Values.grace }}"), id="a workload is renamed"),
        pytest.param(stateful_set("  serviceName: s{{ .Values.grace }}", name="log"), id="an immutable field changes"),
        pytest.param(
            "{{ if gt (int .Values.grace) 1 }}\n" + stateful_set(name="log") + "{{ end }}", id="a workload starts"
        ),
        pytest.param('{{ if gt (int .Values.grace) 1 }}{{ fail "too long" }}{{ end }}', id="the chart refuses it"),
    ],
)
def test_values_that_do_more_than_the_fix_are_not_given(tmp_path: Path, tried: list[Obj], other: str) -> None:
    pod = "      terminationGracePeriodSeconds: {{ .Values.grace }}"
    chart = chart_of(tmp_path, "grace: 1", set=stateful_set(pod=pod), other=other)
    assert found(chart, {"template": {"spec": {"terminationGracePeriodSeconds": 30}}}) == {}
    assert tried == [{"grace": 30}]


def test_a_chart_without_the_value_is_not_rendered(tmp_path: Path, tried: list[Obj]) -> None:
    endless = (
        '{{ define "again" }}{{ if .Values.never }}{{ include "again" . }}{{ end }}{{ end }}{{ include "again" . }}\n'
    )
    chart = chart_of(tmp_path, "pdb: {create: false}", set=endless + stateful_set())
    assert found(chart, None) == {} and not tried


def test_a_fix_for_which_the_chart_has_only_some_values_names_the_missing_field(tmp_path: Path) -> None:
    chart = chart_of(tmp_path, "wait: 1", set=stateful_set("  minReadySeconds: {{ .Values.wait }}"))
    spec = {"minReadySeconds": 5, "podManagementPolicy": "Parallel"}
    (manifest,) = render(chart)
    offer = ValuesSearch(chart).offer(manifest, found(chart, spec), [edit(manifest.obj, {"spec": spec})])
    assert "no known value for podManagementPolicy, which is a part of this: change its templates" in offer.heading


def test_a_marker_shows_which_value_becomes_a_field(tmp_path: Path) -> None:
    chart = chart_of(
        tmp_path, "disk: {}", set=stateful_set("  {{- with .Values.disk }}\n  storage: {{ toJson . }}\n  {{- end }}")
    )
    (manifest,) = render(chart)
    assert [ValuesSearch(chart).key_of(manifest, ["spec", key]) for key in ("storage", "other")] == ["disk", ""]
