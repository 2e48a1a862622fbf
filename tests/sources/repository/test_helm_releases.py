"""HelmReleases, rendered with the real helm."""

import json
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest
from tests.sources.repository.folders import needs
from tests.sources.repository.gitops import (
    OWN_SOURCE,
    chart,
    kustomization,
    read,
    replicas,
    resource,
    sets,
    source,
    values,
    write,
)

from quorate.kube import Obj
from quorate.model.manifests import ValuesPlace

pytestmark = [needs("helm", "kustomize"), pytest.mark.usefixtures("repository")]

LOCAL = {"spec": {"chart": "./charts/db", "sourceRef": OWN_SOURCE}}
ARCHIVES = chart("../archives/db-1.0.0") | chart("../archives/db-1.4.0", "1.4.0")


def release(name: str = "db", version: str = "v2", **spec: Any) -> Obj:
    spec = spec if "chartRef" in spec else {"chart": LOCAL, **spec}
    return resource(f"helm.toolkit.fluxcd.io/{version}", "HelmRelease", name, spec=spec)


def test_names_and_namespaces_of_releases_in_a_named_file() -> None:
    releases = (
        release("a", "v2beta1", values={"motto": "\U0001f600"}),
        release("b", "v2beta2", targetNamespace="shop"),
        release("c", targetNamespace="shop", releaseName="own"),
        release("x" * 54),
    )
    write(chart())
    Path("all.yaml").write_text("\n---\n".join(json.dumps(obj, ensure_ascii=False) for obj in releases), "utf-8")
    found = sets(read({}, "all.yaml")[""])
    assert list(found)[:3] == ["flux-system/a", "shop/shop-b", "shop/own"]
    assert list(found)[3] == "flux-system/" + "x" * 40 + "-" + sha256(b"x" * 54).hexdigest()[:12]
    own = found["shop/own"].chart
    assert own is not None
    assert (own.place, own.values_at) == ("all.yaml:5", ValuesPlace("all.yaml", 5, ("spec", "values")))


def test_charts_of_each_kind_of_source() -> None:
    def from_repository(name: str, version: str) -> Obj:
        return {"chart": "db", "version": version, "sourceRef": {"kind": "HelmRepository", "name": name}}

    sources = (
        source("HelmRepository", "http", url="https://charts.example.org"),
        source("HelmRepository", "oci", url="oci://example.org/charts", type="oci"),
        source("OCIRepository", "tag", url="oci://example.org/charts/db", ref={"tag": "1.0.0"}),
        source("HelmChart", "built", **from_repository("http", "1.x")),
    )
    releases = (
        release("http", chart={"spec": from_repository("http", ">=1.0.0 <2.0.0")}),
        release("oci", chart={"spec": from_repository("oci", "1.0.0")}),
        release("tag", chartRef={"kind": "OCIRepository", "name": "tag"}),
        release("built", chartRef={"kind": "HelmChart", "name": "built"}),
        release("absent", chart={"spec": from_repository("http", "9.0.0")}),
        release("lost", chart={"spec": from_repository("lost", "1.0.0")}),
        resource("helm.cattle.io/v1", "HelmChart", "k3s", spec={"chart": "oci://example.org/db", "version": "1.0.0", "set": {"a": 1}}),
        resource("helm.cattle.io/v1", "HelmChartConfig", "k3s", spec={"valuesContent": "replicas: 3"}),
    )  # fmt: skip
    given = read(ARCHIVES | {"sources/all.yaml": sources, "apps/all.yaml": releases}, "apps")[""]
    versions = {m.obj["metadata"]["name"]: m.obj["metadata"]["annotations"]["version"] for m in sets(given).values()}
    assert versions == {"http": "1.4.0", "oci": "1.0.0", "tag": "1.0.0", "built": "1.4.0", "k3s": "1.0.0"}
    assert values(sets(given)["flux-system/k3s"]) == {"a": 1, "default": True, "replicas": 3}
    steps = {
        item.name.rpartition("/")[2]: f"{item.reason} {list(map(str, item.next_step.steps))}"
        for item in given.not_judged
    }
    assert "helm pull" in steps["absent"]
    assert "HelmRepository lost, is not in the repository" in steps["lost"]


def test_order_of_values_and_post_renderers() -> None:
    refs = [
        {"kind": "ConfigMap", "name": "base"},
        {"kind": "Secret", "name": "more", "valuesKey": "more.yaml"},
        {"kind": "Secret", "name": "more", "valuesKey": "n", "targetPath": "set.number"},
        {"kind": "Secret", "name": "more", "valuesKey": "n", "targetPath": "set.text", "literal": True},
        {"kind": "Secret", "name": "absent", "optional": True},
        {"kind": "Secret", "name": "absent", "valuesKey": "p", "targetPath": "auth.password"},
    ]
    patch = {"target": {"kind": "StatefulSet"}, "patch": "- {op: replace, path: /spec/replicas, value: 5}"}
    files = {"spec": LOCAL["spec"] | {"valuesFiles": ["./environments/big.yaml"]}}
    objects = (
        release(
            chart=files, valuesFrom=refs, values={"map": {"c": 3}}, postRenderers=[{"kustomize": {"patches": [patch]}}]
        ),
        resource("v1", "ConfigMap", "base", data={"values.yaml": "{map: {a: 1, b: 1, c: 1}, list: [1, 1]}"}),
        resource("v1", "Secret", "more", stringData={"more.yaml": "{map: {b: 2}, list: [2]}"}, data={"n": "Nw=="}),
    )
    given = read(chart() | {"apps/db.yaml": objects, "environments/big.yaml": {"replicas": 2}})[""]
    assert values(sets(given)["flux-system/db"]) == {
        "replicas": 2,
        "map": {"a": 1, "b": 2, "c": 3},
        "list": [2],
        "set": {"number": 7, "text": "7"},
        "auth": {"password": "unknown--absent"},
    }
    assert replicas(given) == {"flux-system/db": 5}
    assert "apps/db.yaml:1: assumed that the optional Secret absent does not exist" in given.remarks


@pytest.mark.parametrize(
    "spec",
    [
        {"valuesFrom": [{"kind": "Secret", "name": "encrypted", "optional": True}]},
        {"valuesFrom": [{"kind": "ConfigMap", "name": "absent"}]},
        {"valuesFrom": [{"kind": "Secret", "name": "encrypted", "targetPath": "replicas"}]},
        {"valuesFrom": [{"kind": "Secret", "name": "encrypted", "valuesKey": "n", "targetPath": "replicas"}], "values": {"replicas": 2}},
        {"values": {"replicas": "${N}"}},
    ],
)  # fmt: skip
def test_no_verdict_rests_on_unknown_values(spec: Obj) -> None:
    secret = resource("v1", "Secret", "encrypted", stringData={"values.yaml": "ENC[AES256_GCM,data:eA==]", "n": "3"})
    given = read(chart() | {"db.yaml": (release(**spec), secret)})[""]
    assert not sets(given)
    assert [(item.name, item.stateful) for item in given.not_judged] == [("HelmRelease/flux-system/db", "yes")]


@needs("flux")
def test_values_are_edited_where_they_win() -> None:
    generator = {"name": "file", "namespace": "flux-system", "files": ["values.yaml=db.yaml"], "options": {"disableNameSuffixHash": True}}  # fmt: skip
    generated = release("generated", valuesFrom=[{"kind": "ConfigMap", "name": "file"}])
    files = {
        "clusters/one/apps.yaml": kustomization("apps", "overlay"),
        "base/kustomization.yaml": {"resources": ["all.yaml"], "configMapGenerator": [generator]},
        "base/all.yaml": (release("patched"), release("own"), generated),
        "base/db.yaml": "replicas: 4",
        "overlay/kustomization.yaml": {"resources": ["../base"], "patches": [{"path": "more.yaml"}]},
        "overlay/more.yaml": release("patched", values={"replicas": 3}),
    }
    found = sets(read(chart() | files)["one"]).values()
    assert {m.chart.release: (m.obj["spec"]["replicas"], m.chart.values_at) for m in found if m.chart} == {
        "patched": (3, ValuesPlace("overlay/more.yaml", 1, ("spec", "values"))),
        "own": (1, ValuesPlace("base/all.yaml", 3, ("spec", "values"))),
        "generated": (4, ValuesPlace("base/db.yaml")),
    }
