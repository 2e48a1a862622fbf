"""Kustomizations and charts, built with the user's tools, and the values that a chart has."""

import json
import pickle
import shutil
import tarfile
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from quorate.kube import go_yaml
from quorate.model.manifests import Chart, ChartReference, RenderOptions
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.reader import ManifestError, read_manifests
from quorate.sources.manifests.rendering import files_of, release_name, render, without_big_schemas

pytestmark = pytest.mark.skipif(not shutil.which("helm"), reason="helm is not installed")


@pytest.mark.parametrize(
    ("kind", "hook", "stays"),
    [
        ("StatefulSet", "post-install,post-upgrade", True),
        ("StatefulSet", "pre-install, helm.sh/hook-delete-policy: before-hook-creation", True),
        ("ConfigMap", "pre-install, helm.sh/hook-delete-policy: hook-succeeded", False),
        ("StatefulSet", "pre-upgrade", False),
        ("Job", "post-install", False),
        ("Pod", "test", False),
    ],
)
def test_hooks_that_stay_after_an_installation(tmp_path: Path, kind: str, hook: str, stays: bool) -> None:
    hook = hook if ", " in hook else f"'{hook}'"
    annotations = f"{{helm.sh/hook: {hook}}}"
    chart = write_chart(tmp_path / "db", "db", "")
    (chart / "templates/set.yaml").write_text(
        f"apiVersion: v1\nkind: {kind}\nmetadata: {{name: a, annotations: {annotations}}}"
    )
    assert len(render(Chart(str(chart)))) == stays


@pytest.mark.parametrize(
    ("path", "release"),
    [
        ("charts/db/", "db"),
        ("kafka-3.2.1.tgz", "kafka"),
        ("oci://example.org/charts/redis-ha", "redis-ha"),
        ("my.tgz", "my"),
        ("charts/My_db+charts/", "my-db-charts"),
    ],
)
def test_the_release_is_called_like_the_chart(path: str, release: str) -> None:
    assert release_name(Chart(path)) == release


def test_a_real_chart(tmp_path: Path) -> None:
    (tmp_path / "templates").mkdir()
    (tmp_path / "Chart.yaml").write_text("apiVersion: v2\nname: db\nversion: 1.0.0\n")
    template = "apiVersion: v1\nkind: Service\nmetadata: {name: %s%s}\n"
    (tmp_path / "templates" / "a.yaml").write_text(template % ("{{ .Release.Name }}-{{ .Values.a }}", ""))
    (tmp_path / "templates" / "hook.yaml").write_text(template % ("b", ", annotations: {helm.sh/hook: test}"))
    found = read_manifests([], chart=Chart(str(tmp_path), settings=("a=c",), release="r"))
    assert [(m.source, m.obj["metadata"]["name"]) for m in found] == [(f"{tmp_path}/templates/a.yaml", "r-c")]
    with pytest.raises(ManifestError, match="helm template: "):
        read_manifests([], chart=Chart(str(tmp_path / "templates")))


# Which values a chart has: those of values.yaml and of its templates, in folders, archives and subcharts.


def write_chart(folder: Path, name: str, values: str, more: str = "") -> Path:
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(f"name: {name}\nversion: 1.0.0\n{more}")
    (folder / "values.yaml").write_text(values)
    (folder / "templates" / "set.yaml").write_text(
        "replicas: {{ .Values.replicas }}\n{{ .Values.pod.affinity | toYaml }}\n"
    )
    return folder


def pack(chart: Path, archive: Path) -> None:
    with tarfile.open(archive, "w:gz") as tar:
        tar.add(chart, "packed")


def test_an_archive_is_read_within_a_limit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.sources.manifests.chart_files.MAX_CHART", 1 << 20)
    (tmp_path / "values.yaml").write_text("#" * (2 << 20))
    with tarfile.open(tmp_path / "db.tgz", "w:gz") as archive:
        archive.add(tmp_path / "values.yaml", "db/values.yaml")
    with pytest.raises(RenderError, match="expands to more than 1 MB"):
        files_of(Chart(str(tmp_path / "db.tgz")))


# What a repository declares

SET = """apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }}}
spec: {{ toJson .Values }}
"""


def declared(tmp_path: Path, template: str = SET, values: str = "", **fields: Any) -> Chart:
    folder = write_chart(tmp_path / "repo/db", "db", values)
    (folder / "templates/set.yaml").write_text(template)
    return Chart(
        str(folder), place="release.yaml:3", options=RenderOptions(True, root=str(tmp_path / "repo")), **fields
    )


def test_values_in_their_order_then_post_renderers_and_the_namespace(tmp_path: Path) -> None:
    patch = {"target": {"kind": "StatefulSet"}, "patch": "- {op: replace, path: /spec/f, value: patch}"}
    chart = declared(
        tmp_path,
        values="replaced: true",
        default_values=("./big.yaml", "../shared.yaml"),
        inline=("{c: inline, d: inline}",),
        settings=("d=1",),
        string_settings=("e=2",),
        post_renderers=(json.dumps({"patches": [patch]}),),
        namespace="shop",
    )
    (tmp_path / "repo/db/big.yaml").write_text("{a: big, f: big}")
    (tmp_path / "repo/shared.yaml").write_text("{b: shared, c: shared}")
    (manifest,) = render(chart, {"g": True})
    assert manifest.obj["spec"] == {"a": "big", "b": "shared", "c": "inline", "d": 1, "e": "2", "f": "patch", "g": True}
    assert manifest.obj["metadata"] == {"name": "db", "namespace": "shop"}
    assert (manifest.template, manifest.chart) == ("db/templates/set.yaml", pickle.loads(pickle.dumps(chart)))


def test_a_chart_sees_capabilities_but_no_cluster_and_no_dns(tmp_path: Path) -> None:
    kinds = ("policy/v1/PodDisruptionBudget", "monitoring.coreos.com/v1", "a.test/v1/Own", "route.openshift.io/v1")
    seen = " ".join(f'(.Capabilities.APIVersions.Has "{kind}")' for kind in kinds)
    seen += ' .Capabilities.KubeVersion.Version (lookup "v1" "Secret" "" "") (getHostByName "localhost")'
    chart = declared(tmp_path, SET.replace(".Values", f"(list {seen})"))
    options = replace(chart.options, kubernetes_version="1.33", api_versions=("a.test/v1/Own",))
    assert render(replace(chart, options=options))[0].obj["spec"] == [True, True, True, False, "v1.33.0", {}, ""]


def test_a_result_is_kept_until_its_input_changes_unless_the_command_line_gave_values(tmp_path: Path) -> None:
    chart = declared(tmp_path, SET.replace(".Values", "(randAlpha 20)"), settings=("password=x",))
    first = render(chart)[0].obj
    assert render(chart)[0].obj == first != render(replace(chart, inline=("a: 1",)))[0].obj
    (tmp_path / "repo/db/values.yaml").write_text("a: 2")
    assert render(chart)[0].obj != first
    assert render(replace(chart, place=""))[0].obj != render(replace(chart, place=""))[0].obj


def test_the_schema_is_strict_with_our_values_and_lenient_with_placeholders(tmp_path: Path) -> None:
    chart = declared(tmp_path)
    schema = tmp_path / "repo/db/values.schema.json"
    schema.write_text('{"properties": {"port": {"type": "integer"}}}')
    assert "schema rejects the values" in render(replace(chart, inline=("port: unknown",)))[0].warnings[0]
    with pytest.raises(RenderError, match="specifications of the schema"):
        render(chart, {"port": "x"})
    schema.write_text('{"$ref": "https://schemas.test/values.json"}')
    assert render(chart)[0].warnings == ()


def test_a_secret_whose_password_is_elsewhere_is_left_out(tmp_path: Path) -> None:
    chart = declared(tmp_path, SET + '# {{ include (print $.Template.BasePath "/secret.yaml") . | sha256sum }}')
    (tmp_path / "repo/db/templates/secret.yaml").write_text(
        'kind: Secret\ndata: {{ required "password" .Values.password }}'
    )
    (manifest,) = render(chart)
    assert "rendered without the Secret of templates/secret.yaml" in manifest.warnings[0]
    with pytest.raises(RenderError, match="password"):
        render(replace(chart, place=""))


def test_a_test_of_the_chart_that_fails_is_left_out(tmp_path: Path) -> None:
    chart, test = declared(tmp_path), tmp_path / "repo/db/templates/check.yaml"
    test.write_text('kind: Pod\nmetadata: {annotations: {"helm.sh/hook": test}}\n{{ include "gone" . }}')
    assert "without the test templates/check.yaml" in render(chart)[0].warnings[0]
    test.write_text(f"{test.read_text()}\n---\n{SET}")
    with pytest.raises(RenderError, match='no template "gone"'):
        render(chart)


def test_a_dependency_that_cannot_be_had_is_named_and_the_rest_is_rendered(tmp_path: Path) -> None:
    chart = declared(tmp_path, values="{old: {enabled: false}, own: statefulset}", namespace="shop")
    listed = [{"name": "redis", "alias": "cache"}, {"name": "proxy"}, {"name": "old", "condition": "old.enabled"}]
    with (tmp_path / "repo/db/Chart.yaml").open("a") as file:
        file.write(f"dependencies: {[own | {'repository': 'https://a.test', 'version': '1.0.0'} for own in listed]}")
    manifest, *missing = render(chart)
    assert manifest.obj["kind"] == "StatefulSet"
    assert sorted((n.name, n.stateful, n.reason) for n in missing) == [
        ("Subchart/shop/db-cache", "yes", "the chart redis 1.0.0 is not in the cache"),
        ("Subchart/shop/db-proxy", "maybe", "the chart proxy 1.0.0 is not in the cache"),
    ]
    with pytest.raises(RenderError, match="is not in the cache"):
        render(replace(chart, place=""))
    for call, reason in (
        ('include "redis.name" .', "is not in the cache"),
        ('required "no host" .Values.h', "no host"),
    ):
        (tmp_path / "repo/db/templates/more.yaml").write_text("{{ " + call + " }}")
        with pytest.raises(RenderError, match=reason):
            render(chart)


def test_the_long_schema_of_a_crd_is_not_parsed() -> None:
    head = "versions:\n- name: v1\n  schema:\n    openAPIV3Schema:\n"
    text = head + "".join(f"      k{i}: a\n\n" for i in range(400)) + "  served: true\n"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    assert go_yaml.load(without_big_schemas(text)) == {"versions": [{"name": "v1", "schema": schema, "served": True}]}
    assert without_big_schemas(head + "      type: object\n") == head + "      type: object\n"


@pytest.mark.parametrize("way", ["link", "dependency", "values", "default values"])
def test_nothing_outside_the_repository_is_read(tmp_path: Path, way: str) -> None:
    chart, outside = declared(tmp_path), write_chart(tmp_path / "outside", "outside", "a: 1") / "values.yaml"
    if way == "link":
        (tmp_path / "repo/db/linked.yaml").symlink_to(outside)
    elif way == "dependency":
        with (tmp_path / "repo/db/Chart.yaml").open("a") as file:
            file.write("dependencies: [{name: outside, repository: 'file://../../outside'}]")
    else:
        chart = (
            replace(chart, values=(str(outside),))
            if way == "values"
            else replace(chart, default_values=(str(outside),))
        )
    with pytest.raises(RenderError, match="points outside the repository"):
        render(chart)


def test_a_name_is_no_option_and_a_chart_may_not_need_itself(tmp_path: Path) -> None:
    chart = declared(tmp_path)
    with pytest.raises(RenderError, match="invalid release name"):
        render(replace(chart, release="--help"))
    with (tmp_path / "repo/db/Chart.yaml").open("a") as file:
        file.write("dependencies: [{name: db, repository: 'file://.'}]")
    with pytest.raises(RenderError, match="depends on itself"):
        render(chart)


@pytest.mark.parametrize(
    ("name", "values", "stateful"),
    [
        ("redis-ha", "", "yes"),
        ("loki-stack", "", "yes"),
        ("vault-secrets-webhook", "prometheus: {enabled: true}", "maybe"),
        ("prometheus-redis-exporter", "", "maybe"),
        ("shop", "postgresql: {enabled: true}", "yes"),
        ("shop", "{postgresql: {enabled: false, persistence: {enabled: true}}}", "maybe"),
        ("shop", "main: {volumeClaimTemplates: [{name: data}]}", "yes"),
        ("shop", "controllers: {main: {type: statefulset}}", "yes"),
        ("shop", "persistence: {data: {existingClaim: shop}}", "maybe"),
        ("shop-operator", "postgresql: {enabled: true}", "maybe"),
        ("shop", "persistence: {tmp: {type: emptyDir}}", "maybe"),
    ],
)
def test_whether_a_chart_that_is_not_at_hand_is_stateful(name: str, values: str, stateful: str) -> None:
    reference = ChartReference("https://a.test", name, "1.0.0")
    with pytest.raises(RenderError) as raised:
        render(Chart("", inline=(values,), place="a.yaml:1", reference=reference, options=RenderOptions(offline=True)))
    assert raised.value.stateful == stateful


@pytest.mark.parametrize(("kind", "stateful"), [("StatefulSet", "maybe"), ("Service", "no")])
def test_whether_a_chart_that_fails_can_be_stateful(tmp_path: Path, kind: str, stateful: str) -> None:
    with pytest.raises(RenderError, match="give a token") as raised:
        render(declared(tmp_path, f'kind: {kind}\n{{{{ fail "give a token" }}}}'))
    assert raised.value.stateful == stateful
