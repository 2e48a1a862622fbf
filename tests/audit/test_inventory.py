"""The inventory: its cells, what it does not know, and the commands of its next steps."""

import json
import re
import shlex
from pathlib import Path
from typing import Any

import pytest
from tests.audit.auditing import cluster, manifests
from tests.audit.backup_objects import NOW, database, obj, volume_snapshot, volumes

from quorate.audit.inventory import InventoryReport, inventory_formats, inventory_of, next_steps
from quorate.cli.main import app, main
from quorate.kube.clock import DAY, HOUR
from quorate.model.command import KubeconfigOptions
from quorate.model.evidence import Evidence, collect


def report(given: Evidence) -> InventoryReport:
    found = inventory_of([given])
    return InventoryReport(found, next_steps(found.entries, KubeconfigOptions("eu")), "<test>")


def test_a_row_of_a_cluster() -> None:
    budget = obj("policy/v1", "PodDisruptionBudget", "db", spec={"minAvailable": 2, "selector": {}})
    objects = [database("etcd:3", 2), *volumes(0), *volumes(1, "Retain"), budget, volume_snapshot(3 * HOUR)]
    assert report(cluster(objects, NOW)).rows == [
        [
            "",
            "shop",
            "statefulset/db",
            "etcd",
            "0/2",
            "ssd",
            "10Gi",
            "Delete, Retain",
            "minAvailable 2",
            "none",
            "3h (VolumeSnapshot)",
        ]
    ]
    assert report(cluster([database(), volume_snapshot(20 * DAY)], NOW)).rows[0][-1] == "20d (VolumeSnapshot, stale)"


def test_what_is_not_known_is_not_shown_as_absent() -> None:
    blind = report(Evidence(collect([database("ledger:1")]), NOW, read=frozenset(), kind="dump"))
    assert blind.rows[0][3:] == ["unknown", "1", "ssd", "10Gi", "unknown", "unknown", "-", "unknown"]
    assert blind.inventory.gaps and "not in the dump" in blind.notes[-1]
    assert report(manifests([database()])).rows[0][7:] == ["unknown", "none", "-", "unknown"]


def test_the_commands_of_the_next_steps_exist() -> None:
    steps = report(manifests([database()])).steps
    assert len(steps) == 6 and all(step.commands for step in steps)
    for text in (command for step in steps for command in step.commands):
        words = shlex.split(text.partition(" > ")[0])[1:]
        command: Any = app
        while words and (
            below := getattr(command, "get_command", lambda *_: None)(command.context_class(command), words[0])
        ):
            command, words = below, words[1:]
        assert {w.partition("=")[0] for w in words if w.startswith("-")} <= {
            option for p in command.params for option in p.opts
        }, text


def test_the_formats() -> None:
    made = report(manifests([database()]))
    as_pasted = re.sub(r"\\\n +", "", inventory_formats(made).render("text", 40))
    assert "\n     quorate claims restore-test statefulset/db -n shop --context eu\n" in as_pasted
    assert "| statefulset/db | PostgreSQL |" in inventory_formats(made).render("markdown")
    assert ">statefulset/db</td>" in inventory_formats(made).render("html") and "<test>" not in inventory_formats(
        made
    ).render("html")
    assert (
        inventory_formats(report(manifests([]))).render("text", None) == "Inventory of <test>: 0 stateful workloads\n"
    )


def test_columns_that_do_not_fit_go_below() -> None:
    made = report(manifests([database()]))
    rows = [
        line
        for line in inventory_formats(made).render("text", 60).split("\n")
        if line.startswith(("WORKLOAD", "statefulset/"))
    ]
    assert len(rows) == 4 and max(map(len, rows)) <= 60 and rows[2].endswith("BACKUP")
    assert inventory_formats(made).render("text", None).count("WORKLOAD") == 1


def test_the_command(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="0"):
        main(["audit", "--inventory", str(Path(__file__).parents[2] / "examples" / "etcd.yaml"), "-o", "json"])
    (workload,) = json.loads(capsys.readouterr().out)["workloads"]
    assert (workload["spread"], workload["ready"], workload["backup"]["state"]) == (["nodes", "zones"], None, "unknown")
