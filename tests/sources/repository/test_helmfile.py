"""Helmfiles: the objects are those of the real `helmfile template`, and nothing runs without --allow-exec."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from quorate.kube import Obj, go_yaml
from quorate.model.evidence import Evidence
from quorate.model.manifests import RenderOptions, ValuesPlace
from quorate.sources.repository.reader import read_environments

pytestmark = pytest.mark.skipif(
    not (shutil.which("helm") and shutil.which("helmfile")), reason="needs helm and helmfile"
)

CHART = {
    "db/Chart.yaml": "{apiVersion: v2, name: db, version: 1.10.0}",
    "db/values.yaml": "replicas: 1\ngone: default",
    "db/templates/set.yaml": """apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  annotations: {values: {{ toJson .Values | quote }}}
spec: {replicas: {{ .Values.replicas }}}
""",
}
LAYERED = {
    "helmfile.yaml.gotmpl": """bases: [environments.yaml]
values: [{tier: default, zones: [a, b], queue: {enabled: false}}]
---
bases: [templates.yaml]
commonLabels: {team: shop}
helmfiles:
- path: apps/*.yaml*
  values: [{given: {{ .Values.tier }}}]
  selectors: ["name!=skipped"]
- other/helmfile.yaml
releases:
- name: orders
  namespace: own
  inherit: [{template: db}]
  values:
  - {zones: {{ toJson .Values.zones }}, gone: null, big: 1000000}
  set: [{name: a.b, value: "x,y"}, {name: list, values: [1, two]}, {name: replicas, value: {{ .Values.replicas }}}]
  setString: [{name: text, value: 3}]
- {name: queue, chart: ./db, namespace: shop, condition: queue.enabled}
- {name: removed, chart: ./db, installed: false}
- name: staged
  inherit: [{template: db, except: [values]}]
  installedTemplate: '{{`{{ eq .Environment.Name "dev" }}`}}'
""",
    "environments.yaml": """environments:
  dev: {values: [{replicas: 1}]}
  prod:
    missingFileHandler: Warn
    values: [env/prod.yaml, env/absent.yaml, env/*.gotmpl]
""",
    "env/prod.yaml": "{replicas: 3, zones: [c], queue: {enabled: true}}",
    "env/tier.yaml.gotmpl": "tier: {{ .Environment.Name | upper }}",
    "templates.yaml": """templates:
  db:
    chart: ./db
    namespace: shop
    values: ["config/{{ .Release.Name }}.yaml.gotmpl"]
    valuesTemplate: [{team: "{{ .Release.Labels.team }}"}]
    setTemplate: [{name: release, value: "{{ .Release.Name }}"}]
""",
    "config/orders.yaml.gotmpl": """{{- /* exec "quoted" }} in a comment */ -}}
tier: {{ .Values | get "tier" "none" }}
script: {{ readFile "script.txt" | quote }}
user: {{ env "NOT_SET" | default "exec" }}
{{ tpl (readFile "more.txt") . }}
{{ include "shared" . }}
""",
    "config/_helpers.tpl": '{{ define "shared" }}shared: {{ .Release.Name }}{{ end }}',
    "config/script.txt": 'echo "{{ exec }}" ü\n',
    "config/more.txt": "namespace: {{ .Release.Namespace }}",
    "apps/cache.yaml.gotmpl": """namespace: all
releases:
- {name: cache, chart: ../db, values: [{given: {{ .Values.given }}}, cache/values.yaml]}
- {name: skipped, chart: ../db}
""",
    "apps/cache/values.yaml": "plain: '{{ .Values.given }}'",
    "other/helmfile.yaml": "releases: [{name: without-environments, chart: ../db}]",
}
RAN = "ran"


@pytest.fixture(autouse=True)
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "repo/.git").mkdir(parents=True)
    (tmp_path / "outside.yaml").write_text("a: outside")
    monkeypatch.chdir(tmp_path / "repo")


def read(files: dict[str, str], **options: object) -> dict[str, Evidence]:
    for name, text in (CHART | files).items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text.replace("MARK", str(Path(RAN).absolute())))
    found = read_environments(["."], options=RenderOptions(offline=True, **options))
    return {evidence.environment: evidence for evidence in found if "unreferenced" not in evidence.environment}


def only(files: dict[str, str], **options: object) -> Evidence:
    (evidence,) = read(files, **options).values()
    return evidence


def values_of(objects: list[Obj]) -> dict[tuple[str, str], Obj]:
    metadata = (obj["metadata"] for obj in objects)
    return {(m["namespace"], m["name"]): json.loads(m["annotations"]["values"]) for m in metadata}


def values_in(evidence: Evidence) -> Obj:
    (values,) = values_of([m.obj for m in evidence.manifests]).values()
    return values


def test_each_environment_has_what_helmfile_itself_renders() -> None:
    environments = read(LAYERED)
    assert [m.obj["metadata"]["name"] for m in environments.pop("other/helmfile.yaml").manifests] == [
        "without-environments"
    ]
    assert list(environments) == ["dev", "prod"]
    for name, evidence in environments.items():
        real = subprocess.run(
            ["helmfile", "-e", name, "template", "--skip-deps"], capture_output=True, text=True, check=False
        )
        assert real.returncode == 0, real.stderr
        assert evidence.not_judged == ()
        assert values_of([m.obj for m in evidence.manifests]) == values_of(
            [d.value for d in go_yaml.documents(real.stdout)]
        )
    assert [m.obj["metadata"]["name"] for m in environments["prod"].manifests] == ["orders", "queue", "cache"]


def test_remote_charts_their_places_and_where_their_values_are_edited(tmp_path: Path) -> None:
    state = """repositories: [{name: a, url: "https://a.test"}, {name: b, url: b.test/charts, oci: true}]
releases:
- name: inline
  chart: a/db
  version: 1.10
  values: [prod.yaml, {replicas: 2}]
- name: file
  chart: b/db
  version: ~1
  values: [prod.yaml]
  strategicMergePatches: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: file}, spec: {replicas: 5}}]
- name: absent
  chart: oci://b.test/redis:2.0.0
"""
    lock = "dependencies: [{name: db, repository: 'oci://b.test/charts', version: 1.10.0}]"
    files = {"clusters/eu.yaml": state, "clusters/eu.lock": lock, "clusters/prod.yaml": "replicas: 3"}
    evidence = only(files, chart_folders=(str(tmp_path / "repo/db"),))
    assert [
        (m.source, m.obj["spec"]["replicas"], m.chart.reference.version, m.chart.values_at) for m in evidence.manifests
    ] == [
        ("clusters/eu.yaml:3", 2, "1.10", ValuesPlace("clusters/eu.yaml", 1, ("releases", 0, "values", 1))),
        ("clusters/eu.yaml:7", 5, "1.10.0", ValuesPlace("clusters/prod.yaml")),
    ]
    assert [(n.name, n.place, n.stateful) for n in evidence.not_judged] == [
        ("Release/absent", "clusters/eu.yaml:12", "yes")
    ]


def test_a_helmfile_that_is_named_is_read_alone() -> None:
    read({f"{name}.yaml": f"releases: [{{name: {name}, chart: ./db}}]" for name in ("eu", "us")})
    assert [m.obj["metadata"]["name"] for evidence in read_environments(["us.yaml"]) for m in evidence.manifests] == [
        "us"
    ]


@pytest.mark.parametrize(("default", "fails"), [("{kubeContext: none}", False), ("{values: [{other: 1}]}", True)])
def test_a_default_environment_without_values_may_fail(default: str, fails: bool) -> None:
    state = f"environments: {{default: {default}, prod: {{values: [{{name: db}}]}}}}\n---\n"
    environments = read({"helmfile.yaml.gotmpl": state + "releases:\n- chart: ./db\n  name: {{ .Values.name }}"})
    assert environments["prod"].manifests and any(own.not_judged for own in environments.values()) == fails


@pytest.mark.parametrize("own", ["", "environments: {dev: {}}\n---\n"])
def test_an_environment_that_only_a_nested_helmfile_defines(own: str) -> None:
    nested = "environments: {dev: {values: [{size: 1}]}, prod: {values: [{size: 3}]}}\n---\n"
    nested += "releases:\n- name: db\n  chart: ./db\n  values:\n  - replicas: {{ .Values.size }}"
    environments = read({"helmfile.yaml": own + "helmfiles: [db.yaml.gotmpl]", "db.yaml.gotmpl": nested})
    assert [values_in(environments[name])["replicas"] for name in ("dev", "prod")] == [1, 3]
    assert not any(evidence.not_judged for evidence in environments.values())


@pytest.mark.parametrize(("touched", "is_judged"), [("MARK", True), ("own.yaml", False), ("./db/values.yaml", False)])
def test_a_global_prepare_hook_matters_if_it_names_the_chart_or_the_values(touched: str, is_judged: bool) -> None:
    state = f"hooks: [{{events: [prepare], command: touch, args: [{touched}]}}]\n"
    evidence = only({"helmfile.yaml": state + "releases: [{name: a, chart: ./db, values: [own.yaml]}]", "own.yaml": ""})
    assert any("prepare hook was not run" in remark for remark in evidence.remarks) == is_judged
    assert bool(evidence.not_judged) != is_judged and not Path(RAN).exists()


@pytest.mark.parametrize("values", ["- env/{{`{{ .Release.Name }}`}}.yaml", "- replicas: {{ add 1 2 }}"])
def test_a_plain_file_that_was_a_template_before_helmfile_1(values: str) -> None:
    state = f"releases:\n- name: db\n  chart: ./db\n  values:\n  {values}"
    evidence = only({"helmfile.yaml": state, "env/db.yaml": "replicas: 3"})
    assert values_in(evidence)["replicas"] == 3 and "as helmfile did before 1.0" in evidence.remarks[0]


def test_hooks_binaries_and_references_to_secrets_are_passed_over() -> None:
    state = """helmBinary: ./helm.sh
hooks: [{events: [cleanup, presync], command: touch, args: [MARK]}]
releases:
- {name: db, chart: ./db, values: [{a: "{{ printf "%s+%s" "ref" "exec://touch?args=MARK" }}"}], secrets: [s.yaml, absent.yaml]}
"""
    secret = "password: ENC[AES256_GCM,data:AAAA,type:str]\nsops:\n  version: 3.9.0\n"
    evidence = only({"helmfile.yaml.gotmpl": state, "s.yaml": secret})
    assert values_in(evidence) == {
        "a": "unknown--secret",
        "password": "unknown--secret",
        "replicas": 1,
        "gone": "default",
    }
    assert "assumed to have only credentials" in evidence.remarks[0]
    assert not Path(RAN).exists()


@pytest.mark.parametrize(
    ("template", "reason"),
    [
        ('{{ exec "touch" (list "MARK") }}', "calls exec"),
        ('{{ print "}}" (exec "touch" (list "MARK")) }}', "calls exec"),
        ('{{/* " */}}{{ envExec dict "touch" (list "MARK") }}{{/* " */}}', "calls envExec"),
        ('{{ tpl (print "{{ ex" "ec }}") . }}', "calls tpl"),
        ('{{ tpl (readFile "text" | lower) . }}', "calls tpl"),
        ('{{ tpl (readFile "text") . }}', "calls EXEC"),
        ('{{ readFile (print ".." "/outside.yaml") }}', "calls readFile"),
        ('{{ readFile "../outside.yaml" }}', "points outside the repository"),
        ('{{ tpl (requiredEnv "text") . }}', "calls requiredEnv"),
        ('{{ expandenv "$HOME" }}', "calls expandenv"),
        ("{{ '\"' }}", "not understood"),
    ],
)
def test_a_template_that_may_do_more_than_compute_is_not_evaluated(template: str, reason: str) -> None:
    state = f"releases:\n- name: db\n  chart: ./db\n  values: [{{a: x{template}}}]\n"
    (entry,) = only({"helmfile.yaml.gotmpl": state, "text": "{{ EXEC }}"}).not_judged
    assert reason in entry.reason and entry.reason.endswith("(releases: db)")
    assert ("--allow-exec" in entry.next_step.title) == ("points outside" not in reason)
    assert not Path(RAN).exists()


def test_commands_and_variables_with_allow_exec(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TOKEN", "secret")
    files = {
        "helmfile.yaml": "releases: [{name: db, chart: ./db, values: [v.gotmpl]}]",
        "v.gotmpl": 'a: x{{ env "TOKEN" }}',
    }
    assert values_in(only(files))["a"] == "x"
    files["v.gotmpl"] += '{{ exec "cat" (list "more") }}'
    assert values_in(only(files | {"more": "-more"}, allow_exec=True))["a"] == "xsecret-more"


def test_what_only_helmfile_can_read_needs_allow_exec() -> None:
    state = "environments: {prod: {values: [prod.hcl]}}\n---\nreleases: [{name: db, chart: ./db, values: [v.gotmpl]}]"
    files = {"helmfile.yaml": state, "prod.hcl": "values {\n n = 1 + 2\n}", "v.gotmpl": "replicas: {{ .Values.n }}"}
    assert "--allow-exec" in only(files).not_judged[0].next_step.title
    assert values_in(only(files, allow_exec=True))["replicas"] == 3


@pytest.mark.parametrize(
    ("field", "reason", "stateful"),
    [
        ("values: [{replicas: 'ref+vault://db#/n'}]", "replicas is unknown", "yes"),
        ("set: [{name: replicas, value: 'ref+vault://db#/n'}]", "replicas is unknown", "yes"),
        ("postRenderer: ./patch.sh", "only helmfile itself can apply its postRenderer", "yes"),
        ("hooks: [{events: [prepare], command: touch, args: [MARK]}]", "prepare hook", "yes"),
        ("values: [../outside.yaml]", "points outside the repository", "maybe"),
        ("values: [absent.yaml]", "absent.yaml does not exist", "maybe"),
        ("values: ['https://a.test/v.yaml']", "only helmfile itself can read", "maybe"),
        (
            "values: ['{{ requiredEnv \"APPS_DIR\" }}/v.yaml']",
            "$APPS_DIR/v.yaml needs an environment variable",
            "maybe",
        ),
        ("values: 3", "wrong type", "maybe"),
        ("condition: db.enabled", "have no db for its condition", "maybe"),
        ("inherit: [{template: loop}]", "inherits from itself", "maybe"),
    ],
)
def test_a_release_that_is_not_judged_leaves_the_others(field: str, reason: str, stateful: str) -> None:
    state = "templates: {loop: {inherit: [{template: loop}]}}\n"
    evidence = only(
        {
            "helmfile.d/a.yaml": state + f"releases: [{{name: a, chart: ../db, {field.replace('../', '../../')}}}]",
            "helmfile.d/b.yaml": "releases: [{name: b, chart: ../db}]",
        }
    )
    (entry,) = evidence.not_judged
    assert (reason in entry.reason, entry.stateful) == (True, stateful), entry
    assert [m.obj["metadata"]["name"] for m in evidence.manifests] == ["b"]
    assert not Path(RAN).exists()


@pytest.mark.parametrize(
    "state", ["helmfiles: [helmfile.yaml]", "bases: [helmfile.yaml]", "releases: [3]", "releases: ["]
)
def test_a_broken_helmfile_is_named(state: str) -> None:
    assert only({"helmfile.yaml": state}).not_judged[0].name == "helmfile.yaml"
