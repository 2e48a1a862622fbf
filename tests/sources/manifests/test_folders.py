"""Folders with kustomizations, charts and several environments side by side."""

import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from quorate.sources.manifests.reader import ManifestError, read_manifests

SET = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: store}\nspec: {replicas: %d}\n"
Write = Callable[[dict[str, str]], Path]


@pytest.fixture
def write(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Write:
    """write({"k8s/a.yaml": "..."}) creates files below the current folder."""
    monkeypatch.chdir(tmp_path)

    def write(files: dict[str, str]) -> Path:
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        return tmp_path

    return write


def choices(folder: str) -> list[str]:
    with pytest.raises(ManifestError) as refused:
        read_manifests([folder])
    first, *commands = str(refused.value).splitlines()
    assert first.startswith(f"{folder} holds ") and first.endswith(": choose one")
    assert all(c.startswith("  quorate rehearse ") for c in commands)
    return [c.removeprefix("  quorate rehearse ") for c in commands]


def test_environments_in_subfolders_are_a_choice(write: Write) -> None:
    write(
        {"k8s/dev/store.yaml": SET % 1, "k8s/prod/db/store.yaml": SET % 3, "k8s/services/store.yaml": "kind: Service"}
    )
    assert choices("k8s") == ["k8s/dev k8s/services", "k8s/prod k8s/services"]
    assert [m.obj["spec"]["replicas"] for m in read_manifests(["k8s/prod"])] == [3]


def test_files_side_by_side_are_no_environments(write: Write) -> None:
    """As with `kubectl apply -f k8s`, the last one counts."""
    write({"k8s/a.yaml": SET % 1, "k8s/b.yaml": SET % 3})
    assert len(read_manifests(["k8s"])) == 2


@pytest.mark.skipif(shutil.which("kubectl") is None, reason="kubectl is not installed")
def test_overlays_of_one_base_are_a_choice(write: Write) -> None:
    files = {
        "my k8s/base/kustomization.yaml": "resources: [store.yaml]",
        "my k8s/base/store.yaml": SET % 1,
        "my k8s/dev/kustomization.yaml": "resources: [../base]\nnamePrefix: dev-",
    }
    write(files)
    assert [m.obj["metadata"]["name"] for m in read_manifests(["my k8s"])] == ["dev-store"], "the only overlay"
    write(
        {
            "my k8s/prod/kustomization.yaml": "bases: [../base]\npatchesStrategicMerge: [more.yaml]",
            "my k8s/prod/more.yaml": SET % 5,
        }
    )
    assert choices("my k8s") == ["-k 'my k8s/dev'", "-k 'my k8s/prod'"]
    assert [m.obj["spec"]["replicas"] for m in read_manifests([], ["my k8s/prod"])] == [5]


def test_charts_and_files_of_values_are_a_choice(write: Write) -> None:
    write(
        {
            "charts/db/Chart.yaml": "name: db",
            "charts/db/values.yaml": "a: b",
            "charts/db/values-prod.yaml": "a: c",
            "charts/db/templates/set.yaml": "{{ a }}",
        }
    )
    prod = "--chart charts/db -f charts/db/values-prod.yaml"
    assert choices("charts") == ["--chart charts/db", prod]
    write({"charts/mq/Chart.yaml": "name: mq"})
    assert choices("charts") == ["--chart charts/db", prod, "--chart charts/mq"]


def test_a_folder_without_kustomization_cannot_be_built(write: Write) -> None:
    write({"k8s/store.yaml": SET % 1})
    with pytest.raises(ManifestError, match=r"k8s: no kustomization.yaml in this folder"):
        read_manifests([], ["k8s"])
