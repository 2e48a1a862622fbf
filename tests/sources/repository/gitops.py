"""Small repositories for the tests of Flux and Argo CD, and what comes of reading them."""

import json
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.manifests import Manifest, RenderOptions
from quorate.sources.repository.reader import read_environments

URL = "https://git.example.org/shop/fleet.git"
OWN_SOURCE = {"kind": "GitRepository", "name": "flux-system"}


def stateful_set(name: str = "db", replicas: Any = 1, image: str = "postgres:16", **container: Any) -> Obj:
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "db", "image": image, **container}]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": pod}
    return resource("apps/v1", "StatefulSet", name, "", spec=spec)


def resource(api_version: str, kind: str, name: str, namespace: str = "flux-system", **fields: Any) -> Obj:
    metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def kustomization(name: str, path: str, **spec: Any) -> Obj:
    spec = {"path": path, "sourceRef": OWN_SOURCE, **spec}
    return resource("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, spec=spec)


def source(kind: str, name: str, **spec: Any) -> Obj:
    return resource("source.toolkit.fluxcd.io/v1", kind, name, spec=spec)


def chart(folder: str = "charts/db", version: str = "1.0.0") -> dict[str, Any]:
    """Its StatefulSet has the name of the release, and all values in the annotation `values`."""
    template = stateful_set("{{ .Release.Name }}", "REPLICAS")
    template["metadata"]["annotations"] = {"values": "VALUES", "version": "{{ .Chart.Version }}"}
    text = json.dumps(template, indent=1).replace('"REPLICAS"', "{{ .Values.replicas | int }}")
    return {
        f"{folder}/Chart.yaml": {"apiVersion": "v2", "name": "db", "version": version},
        f"{folder}/values.yaml": {"replicas": 1, "default": True},
        f"{folder}/templates/set.yaml": text.replace('"VALUES"', "{{ toJson .Values | quote }}"),
    }


def write(files: dict[str, Any]) -> None:
    """Write into the working directory. A tuple is several documents, each on one line."""
    for name, content in files.items():
        documents = content if isinstance(content, tuple) else (content,)
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text("\n---\n".join(d if isinstance(d, str) else json.dumps(d) for d in documents))


def read(files: dict[str, Any], *paths: str) -> dict[str, Evidence]:
    """Return the environments by name. The repository's remote is URL, and ../archives has the charts of others."""
    write({".git/config": f'[remote "origin"]\n\turl = {URL}\n', **files})
    options = RenderOptions(offline=True, chart_folders=(str(Path("../archives").resolve()),))
    return {given.environment: given for given in read_environments(paths or ["."], options=options)}


def sets(given: Evidence) -> dict[str, Manifest]:
    """Return the StatefulSets by "NAMESPACE/NAME"."""
    found = (m for m in given.manifests if m.obj["kind"] == "StatefulSet")
    return {f"{m.obj['metadata'].get('namespace', '')}/{m.obj['metadata']['name']}": m for m in found}


def replicas(given: Evidence) -> dict[str, Any]:
    return {name: manifest.obj["spec"]["replicas"] for name, manifest in sets(given).items()}


def values(manifest: Manifest) -> Obj:
    """Return the values with which `chart` was rendered."""
    return dict(json.loads(manifest.obj["metadata"]["annotations"]["values"]))


def reasons(given: Evidence) -> dict[str, str]:
    return {item.name: item.reason for item in given.not_judged if item.stateful != "no"}
