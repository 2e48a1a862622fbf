"""Which drills a rehearsal knows: Quorate's, those of folders, and experiments."""

import json
from pathlib import Path

import pytest

from quorate.drills.drill_file import drills
from quorate.rehearse.drill_sources import DrillsError, known_drills
from quorate.sources.manifests.reader import read_manifests

ROOT = Path(__file__).parents[2]
EXPERIMENT = ROOT / "examples" / "experiments" / "friday.yaml"


def test_drills_of_a_folder_are_added_or_replace_others(tmp_path: Path) -> None:
    (tmp_path / "ours.yaml").write_text("steps: [kill]\n")
    (tmp_path / "pod-delete.json").write_text('{"rank": 1, "steps": [{"delete-pod": "all"}]}')
    known = known_drills([tmp_path]).drills
    assert {d.name for d in known} == {d.name for d in drills()} | {"ours"}
    (replaced,) = (d for d in known if d.name == "pod-delete")
    assert [s.text for s in replaced.steps] == ["delete pod all"]


def test_experiments_come_from_folders_or_manifests() -> None:
    etcd = read_manifests([str(ROOT / "examples" / "etcd.yaml")])
    from_folder = known_drills([EXPERIMENT.parent], etcd)
    from_manifests = known_drills((), read_manifests([str(EXPERIMENT)]) + etcd)
    assert from_folder.drills[-1].name == from_manifests.drills[-1].name == "friday"
    assert from_folder.drills[-1].steps == from_manifests.drills[-1].steps
    assert from_manifests.manifests == tuple(etcd), "no experiment is applied"
    assert known_drills([EXPERIMENT]).warnings[0].endswith("matches no StatefulSet: skipped")


def test_experiments_also_choose_databases_that_are_deployments(tmp_path: Path) -> None:
    selector = {"labelSelectors": {"app": "postgres"}}
    spec = {"action": "pod-kill", "mode": "one", "selector": selector}
    experiment = {
        "apiVersion": "chaos-mesh.org/v1alpha1",
        "kind": "PodChaos",
        "metadata": {"name": "kill"},
        "spec": spec,
    }
    (tmp_path / "kill.json").write_text(json.dumps(experiment))
    database = read_manifests([str(ROOT / "examples" / "stories" / "postgres-deployment.yaml")])
    known = known_drills([tmp_path], database)
    assert known.drills[-1].name == "kill" and known.warnings == ()


def test_errors_name_the_file(tmp_path: Path) -> None:
    with pytest.raises(DrillsError, match="no such file or folder"):
        known_drills([tmp_path / "missing"])
    with pytest.raises(DrillsError, match=r"no \.yaml, \.yml or \.json file"):
        known_drills([tmp_path])
    (tmp_path / "a.yaml").write_text("steps:\n- slepe: 1m\n")
    with pytest.raises(DrillsError, match=r"a\.yaml:2: steps\[0\]: there is no step slepe \(did you mean sleep\?\)"):
        known_drills([tmp_path])
