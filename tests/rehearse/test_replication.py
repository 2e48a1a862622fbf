"""Values of well-known charts with which another member takes over, or the data has copies."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from quorate.drills.drill_file import drills
from quorate.model.manifests import Chart
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.engine import Report
from quorate.rehearse.fixes import Proposal
from quorate.rehearse.report.advice import what_to_do
from quorate.sources.manifests.reader import read_manifests

pytestmark = pytest.mark.skipif(shutil.which("helm") is None, reason="no helm here")
TEMPLATE = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME}
spec:
  serviceName: db
  replicas: {{ .Values.replicaCount }}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - {name: db, image: qdrant/qdrant, env: [{name: REPLICATION_FACTOR, value: "COPIES"}]}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}}
"""
COPIES = "{{ .Values.config.storage.collection.replication_factor }}"
VALUES = "replicaCount: 3\nconfig: {storage: {collection: {replication_factor: 1}}}\n"


def rehearsed(folder: Path, name: str = "db", copies: str = COPIES, chart: str = "qdrant") -> Report:
    """The drill pod-delete for a chart whose members have one copy of each piece of data."""
    folder = folder / "shop"
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(f"apiVersion: v2\nname: {chart}\nversion: 1.2.3\n")
    (folder / "values.yaml").write_text(VALUES)
    (folder / "templates" / "set.yaml").write_text(TEMPLATE.replace("NAME", name).replace("COPIES", copies))
    manifests = read_manifests([], chart=Chart(str(folder)))
    return rehearse_manifests(manifests, [d for d in drills() if d.name == "pod-delete"], seed=0, jobs=1)


@pytest.mark.parametrize(("name", "moves"), [("db", False), ("db-" + COPIES, True)])
def test_values_that_copy_the_data_are_a_fix(tmp_path: Path, name: str, moves: bool) -> None:
    report = rehearsed(tmp_path, name)
    assert report.fix_evaluation is not None
    (fix,) = report.fix_evaluation.fixes
    assert fix.values is not None and fix.values.values["config"]["storage"]["collection"] == {"replication_factor": 2}
    assert [(c.before, c.after) for c in fix.improvements] == [("fail", "pass")]
    assert ("empty volumes" in fix.proposal.why) == moves
    assert what_to_do(report).splitlines() == ["To do: apply this fix. Then every drill passes."]


def test_fixes_for_the_old_architecture_are_an_alternative(tmp_path: Path) -> None:
    report = rehearsed(tmp_path)
    assert report.fix_evaluation is not None
    (fix,) = report.fix_evaluation.fixes
    other = replace(
        fix, proposal=Proposal("copies", (replace(fix.proposal.parts[0], check="spread"),), fix.proposal.fix)
    )
    (db,) = report.workloads
    with_copies = replace(db, workloads=(*db.workloads, replace(db.workloads[0], name="copies")))
    both = replace(report, workloads=(with_copies,), fix_evaluation=replace(report.fix_evaluation, fixes=(fix, other)))
    assert what_to_do(both).startswith(
        "To do: apply fix 1 (or fix 2, if db is to stay as it is). Then every drill passes."
    )


@pytest.mark.parametrize("change", [{"copies": "1"}, {"chart": "other"}])
def test_values_that_do_not_help_or_are_of_another_chart_are_not_offered(
    tmp_path: Path, change: dict[str, str]
) -> None:
    report = rehearsed(tmp_path, **change)
    assert report.fix_evaluation is not None and report.fix_evaluation.fixes == ()
    assert "To change that: several members, and a replication_factor of 2 or more" in what_to_do(report)
