"""Clusters and Kustomizations of Flux, built with the real flux."""

import json
from pathlib import Path
from typing import Any

import pytest
from tests.sources.repository.folders import needs
from tests.sources.repository.gitops import (
    OWN_SOURCE,
    URL,
    kustomization,
    read,
    reasons,
    replicas,
    resource,
    sets,
    source,
    stateful_set,
)

from quorate.kube import Obj

pytestmark = [needs("flux", "kustomize"), pytest.mark.usefixtures("repository")]

SOPS = "ENC[AES256_GCM,data:eA==,type:str]"


def cluster(name: str, *objects: Obj) -> dict[str, Any]:
    root = kustomization("flux-system", f"./clusters/{name}")
    return {f"clusters/{name}/flux-system/gotk-sync.yaml": root, f"clusters/{name}/apps.yaml": objects}


def settings(kind: str, name: str, **data: str) -> Obj:
    return resource("v1", kind, name, **{"data" if kind == "ConfigMap" else "stringData": data})


def test_clusters_share_an_application_and_nothing_is_written() -> None:
    apps = kustomization("apps", "./apps", targetNamespace="shop", suspend=True)
    apps["spec"]["postBuild"] = {"substituteFrom": [{"kind": "ConfigMap", "name": "settings"}]}
    files = cluster("production", apps, settings("ConfigMap", "settings", N="3")) | cluster("staging", apps)
    files |= {"apps/.hidden/db.yaml": ("# a comment", stateful_set(replicas="${N:=1}")), "old/db.yaml": stateful_set()}
    found = read(files)
    assert {name: replicas(given) for name, given in found.items()} == {
        "production": {"shop/db": 3},
        "staging": {},
        "unreferenced": {"/db": 1},
    }
    assert "replicas is unknown" in reasons(found["staging"])["StatefulSet/shop/db"]
    db = sets(found["production"])["shop/db"]
    assert (db.source, db.applications[-1]) == ("apps/.hidden/db.yaml:3", "Kustomization/flux-system/apps")
    assert "quorate" not in json.dumps(db.obj)
    assert {str(file) for file in Path().rglob("*.*") if file.is_file()} == set(files)


@pytest.mark.parametrize(
    ("folder", "bootstrap", "name"),
    [
        ("k8s/main/flux", resource("fluxcd.controlplane.io/v1", "FluxInstance", "flux", spec={"sync": {"path": "k8s/main/flux"}}), "main"),
        ("k8s/main/flux", "instance:\n  sync:\n    path: k8s/main/flux", "main"),
        ("clusters/edge", "", "edge"),
        ("start", "", ""),
    ],
)  # fmt: skip
def test_a_cluster_without_gotk_sync(folder: str, bootstrap: Any, name: str) -> None:
    patch = {"target": {"kind": "Kustomization"}, "patch": "- {op: add, path: /spec/targetNamespace, value: patched}"}
    files = {
        "bootstrap/instance.yaml": bootstrap,
        f"{folder}/apps.yaml": kustomization("apps", "./apps", patches=[patch]),
        "apps/kustomization.yaml": {"resources": ["db/ks.yaml"]},
        "apps/db/ks.yaml": kustomization("db", "./apps/db/app"),
        "apps/db/app/db.yaml": stateful_set(),
    }
    assert {own: replicas(given) for own, given in read(files).items()} == {name: {"patched/db": 1}}


def test_flux_edits_the_kustomization() -> None:
    scale = {"target": {"kind": "StatefulSet"}, "patch": "- {op: replace, path: /spec/replicas, value: 5}"}
    spec = {
        "namePrefix": "a-",
        "targetNamespace": "shop",
        "patches": [scale],
        "images": [{"name": "postgres", "newTag": "17"}],
    }
    apps = kustomization("apps", "apps/db", components=["../extra", "../absent"], ignoreMissingComponents=True, **spec)
    files = {
        "apps/db/kustomization.yaml": {"namePrefix": "b-", "namespace": "other", "resources": ["../db.yaml"]},
        "apps/db.yaml": stateful_set(),
        "apps/extra/kustomization.yaml": {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "resources": ["x.yaml"]},
        "apps/extra/x.yaml": stateful_set("x"),
    }  # fmt: skip
    given = read(cluster("one", apps) | files)["one"]
    assert replicas(given) == {"shop/a-db": 5, "shop/a-x": 5}
    assert "postgres:17" in json.dumps(sets(given)["shop/a-db"].obj)


def test_later_variables_win_and_are_not_inherited() -> None:
    refs = [{"kind": "ConfigMap", "name": "first"}, {"kind": "Secret", "name": "second"}]
    apps = kustomization("apps", "apps", postBuild={"substitute": {"C": "7"}, "substituteFrom": refs})
    exempt = stateful_set("exempt", args=["${A}"])
    exempt["metadata"]["annotations"] = {"kustomize.toolkit.fluxcd.io/substitute": "disabled"}
    files = cluster("one", apps, kustomization("settings", "settings")) | {
        "settings/all.yaml": (
            settings("ConfigMap", "first", A="2", B="2", C="2"),
            settings("Secret", "second", B="3", C="3"),
        ),
        "apps/all.yaml": (
            *(stateful_set(n.lower(), f"${{{n}:=9}}") for n in "ABCD"),
            exempt,
            kustomization("child", "child"),
        ),
        "child/db.yaml": stateful_set("child", args=["${A}"]),
    }
    given = read(files)["one"]
    assert replicas(given) == {"/a": 2, "/b": 3, "/c": 7, "/d": 9, "/exempt": 1, "/child": 1}
    assert all("${A}" in json.dumps(sets(given)[name].obj) for name in ("/exempt", "/child"))


def test_a_cluster_patches_its_own_kustomization() -> None:
    patch = kustomization("flux-system", "./clusters/one", postBuild={"substitute": {"N": "3"}})
    own = {"resources": ["gotk-sync.yaml"], "patches": [{"patch": json.dumps(patch)}]}
    files = cluster("one", stateful_set(replicas="${N}")) | {"clusters/one/flux-system/kustomization.yaml": own}
    assert replicas(read(files)["one"]) == {"/db": 3}


def test_clusters_get_their_paths_and_variables_from_patches_of_one_base() -> None:
    files: dict[str, Any] = {
        "base/kustomization.yaml": {"resources": ["sync.yaml", "apps.yaml"]},
        "base/sync.yaml": kustomization("flux-system", ""),
        "base/apps.yaml": kustomization("apps", "./apps/${NAME}"),
    }
    for name, count in (("one", 1), ("two", 2)):
        patch = kustomization("flux-system", f"./clusters/{name}", postBuild={"substitute": {"NAME": name}})
        del patch["spec"]["sourceRef"]
        own = {"resources": ["../../base"], "patches": [{"path": f"../../patches/{name}.yaml"}]}
        files |= {f"patches/{name}.yaml": patch, f"clusters/{name}/kustomization.yaml": own}
        files[f"apps/{name}/db.yaml"] = stateful_set(replicas=count)
    assert {name: replicas(given) for name, given in read(files).items()} == {"one": {"/db": 1}, "two": {"/db": 2}}


def test_only_a_decisive_unknown_keeps_a_workload_from_being_judged() -> None:
    secret = settings("Secret", "secrets", N=SOPS, PASSWORD=SOPS, PORT=SOPS, IP=SOPS) | {"sops": {"mac": SOPS}}
    apps = kustomization("apps", "apps", postBuild={"substituteFrom": [{"kind": "Secret", "name": "secrets"}]})
    env = [{"name": "PASSWORD", "value": "${PASSWORD}"}]
    service = {"externalIPs": ["${IP}"], "ports": [{"port": "${PORT}"}]}
    budget = {"minAvailable": "${N}", "selector": {"matchLabels": {"app": "budget"}}}
    objects = (
        stateful_set("harmless", "${OTHER:=2}", "${IP}/postgres:16", env=env, ports=[{"containerPort": "${PORT}"}]),
        stateful_set("memory", resources={"requests": {"memory": "2Gi"}, "limits": {"memory": "${N}"}}),
        resource("v1", "Service", "db", "", spec=service),
        resource("v1", "Secret", "db", "", data={"password": "${PASSWORD}"}),
        stateful_set("count", "${N:=1}"),
        stateful_set("image", image="postgres:${N}"),
        stateful_set("budget"),
        resource("policy/v1", "PodDisruptionBudget", "db", "", spec=budget),
    )
    given = read(cluster("one", apps, secret) | {"apps/all.yaml": objects})["one"]
    assert replicas(given) == {"/harmless": 2, "/memory": 1}
    assert [n.name for n in given.not_judged if n.stateful == "yes"] == [
        f"StatefulSet/{n}" for n in ("count", "image", "budget")
    ]
    assert [n.name for n in given.not_judged if "SOPS" in n.reason] == ["Secret/flux-system/secrets"]
    assert not given.mistyped
    assert given.list("services")[0]["spec"]["externalIPs"] == ["192.0.2.1"]


def test_a_default_is_assumed_if_a_secret_is_absent() -> None:
    apps = kustomization("apps", "apps", postBuild={"substituteFrom": [{"kind": "Secret", "name": "vault"}]})
    given = read(cluster("one", apps) | {"apps/db.yaml": stateful_set(replicas="${N:=2}", args=["${HOST}"])})["one"]
    assert replicas(given) == {"/db": 2}
    assert "unknown--host" in json.dumps(sets(given)["/db"].obj)
    assert "clusters/one/apps.yaml:1: assumed that Secret vault does not set N" in given.remarks


def test_sources() -> None:
    def from_source(name: str, kind: str = "GitRepository", path: str = "apps") -> Obj:
        return kustomization(name, path, targetNamespace=name, sourceRef={"kind": kind, "name": name})

    copy = {"from": "@all/apps/**", "to": "@artifact/own/"}
    generator = {"sources": [{"alias": "all", **OWN_SOURCE}], "artifacts": [{"name": "part", "copy": [copy]}]}
    objects = (
        *(from_source("mirror"), source("GitRepository", "mirror", url="ssh://git@mirror.example.org/ops/Fleet")),
        *(from_source("other"), source("GitRepository", "other", url="https://me:pw@example.org/a/b")),
        *(from_source("bucket", "Bucket"), source("Bucket", "bucket", endpoint="s3.example.org", bucketName="b")),
        *(from_source("oci", "OCIRepository"), source("OCIRepository", "oci", url="oci://example.org/c")),
        source("GitRepository", "flux-system", url=URL),
        from_source("part", "ExternalArtifact", "./own"),
        kustomization("parts", "parts"),
        kustomization("remote", "apps", kubeConfig={"secretRef": {"name": "edge-kubeconfig"}}),
    )
    parts = resource("source.extensions.fluxcd.io/v1beta1", "ArtifactGenerator", "parts", spec=generator)
    found = read(cluster("one", *objects) | {"apps/db.yaml": stateful_set(), "parts/all.yaml": parts})
    assert (replicas(found["one"]), replicas(found["edge"])) == ({"mirror/db": 1, "part/db": 1}, {"/db": 1})
    assert sorted(reasons(found["one"]).values()) == [
        f"it comes from another repository, {url}"
        for url in ("https://example.org/a/b", "oci://example.org/c", "s3.example.org/b")
    ]


@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({"path": "../outside"}, "points outside the repository"),
        ({"components": ["../../outside"]}, "points outside the repository"),
        ({"path": "absent"}, "this repository has no absent"),
        ({"sourceRef": "text"}, "a field is missing or has a wrong type"),
    ],
)
def test_a_bad_kustomization_is_named(spec: Obj, reason: str) -> None:
    bad = kustomization("bad", "apps")
    bad["spec"] |= spec
    given = read(cluster("one", bad) | {"apps/db.yaml": stateful_set(), "../outside/db.yaml": stateful_set()})["one"]
    assert reason in reasons(given)["Kustomization/flux-system/bad"]
    assert not sets(given)


def test_a_resource_set_is_named() -> None:
    spec = {"resources": [kustomization("<< inputs.name >>", "apps")]}
    given = read({"set.yaml": resource("fluxcd.controlplane.io/v1", "ResourceSet", "apps", spec=spec)}, "set.yaml")[""]
    assert list(reasons(given)) == ["ResourceSet/flux-system/apps"]


def test_patches_of_older_versions() -> None:
    operation = {"op": "replace", "path": "/spec/replicas", "value": 3}
    older = {
        "patchesStrategicMerge": [stateful_set("a", 2)],
        "patchesJson6902": [{"target": {"name": "b"}, "patch": [operation]}],
    }
    files = cluster("one", kustomization("apps", "apps", **older)) | {
        "apps/all.yaml": (stateful_set("a"), stateful_set("b"))
    }
    assert replicas(read(files)["one"]) == {"/a": 2, "/b": 3}


def test_an_implied_cluster_beside_another_environment() -> None:
    remote = {"destination": {"name": "edge"}, "source": {"repoURL": URL, "path": "apps"}}
    files = {
        "argo/app.yaml": resource("argoproj.io/v1alpha1", "Application", "db", spec=remote),
        "apps/db.yaml": stateful_set(),
    }
    assert set(read(files | {"start/apps.yaml": kustomization("apps", "apps")})) == {"edge", "in-cluster"}


def test_what_two_kustomizations_apply_alike_is_no_conflict() -> None:
    files = {f"clusters/one/{file}.yaml": kustomization(file[-1], "apps") for file in ("a", "more/b")}
    given = read(files | {"apps/db.yaml": stateful_set()})["one"]
    assert ([m.obj["kind"] for m in given.documents].count("Kustomization"), given.remarks) == (2, ())
