"""Small repositories for the tests, in the working directory."""

import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml

from quorate.model.evidence import Evidence
from quorate.model.manifests import RenderOptions
from quorate.sources.repository.reader import read_environments


def needs(*programs: str) -> pytest.MarkDecorator:
    return pytest.mark.skipif(not all(map(shutil.which, programs)), reason=f"{' or '.join(programs)} is not installed")


def stateful_set(name: str = "db", replicas: object = 1) -> str:
    return f"""apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {name}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{containers: [{{name: main, image: store}}]}}
"""


def manifest(kind: str, name: str, api_version: str = "v1", **fields: Any) -> str:
    return yaml.safe_dump({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields})


def budget(name: str = "db") -> str:
    return manifest("PodDisruptionBudget", name, "policy/v1", spec={"selector": {"matchLabels": {"app": name}}})


def write(files: dict[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def read(*paths: str, only: tuple[str, ...] = ()) -> list[Evidence]:
    return read_environments(paths or ["."], options=RenderOptions(offline=True), only=only)


def replicas(environments: list[Evidence]) -> dict[str, dict[str, int]]:
    """Return environment -> StatefulSet -> replicas."""
    return {
        given.environment: {s["metadata"]["name"]: s["spec"]["replicas"] for s in given.list("statefulsets.apps")}
        for given in environments
    }


def not_judged(environments: list[Evidence]) -> dict[str, str]:
    """Return name -> whether it is stateful."""
    return {item.name: item.stateful for given in environments for item in given.not_judged}
