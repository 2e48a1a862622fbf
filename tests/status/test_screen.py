"""What a person sees."""

import re
from pathlib import Path

import pytest
from tests.recorded_members import RECORDINGS, load, replay
from tests.status.reports import evidence_of, report_of, running

from quorate.model.status.calls import Connect, Exec
from quorate.model.status.group import TITLES
from quorate.model.status.health import OWN_TITLES, TROUBLE
from quorate.status.screen import status_formats


@pytest.mark.parametrize("file", sorted(RECORDINGS.glob("etcd/*.yaml")), ids=lambda file: file.stem)
def test_the_worst_problem_of_a_real_group_is_in_the_second_line(file):
    recording = load(f"etcd/{file.stem}")
    for pod in recording["pods"].values():  # Some were recorded before the first probe.
        pod["ready"] = True
    report = report_of(replay(recording)[0])
    formats, (workload,) = status_formats(report), report.workloads
    lines = formats.render("text", 80).splitlines()
    assert max(map(len, lines)) <= 80
    assert formats.envelope()["workloads"][0]["writable"] == recording["status"]["writable"]
    if problems := recording["status"]["problems"]:
        assert lines[1].startswith(f"! {next(title for id, title in TITLES.items() if id in problems)}")
        assert workload.verdict in TROUBLE and formats.exit_code == 1
        assert any(line.startswith("quorate diagnose statefulset/etcd -n ") for line in lines)
    else:
        assert (formats.exit_code == 0) == (not workload.group.unknowns)


def many(broken: int) -> list[str]:
    sets = [running(f"cache-{n:02}", "memcached:1", data=False, ready=2 if n >= 60 - broken else 3) for n in range(60)]
    ready = [{"type": "Ready", "status": "Unknown"}]
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-2"}, "status": {"conditions": ready}}
    report = report_of(evidence_of([*(obj for objects in sets for obj in objects), *[node] * bool(broken)]))
    assert all(f"cache-{n:02}-2" in status_formats(report, verbose=True).render("text") for n in (0, 59))
    return status_formats(report).render("text", 80).splitlines()


def test_sixty_workloads_fit_a_screen_with_the_trouble_first():
    assert many(0)[:3] == ["In the dump: 60 ready in prod", "", "ready (60): cache-00, cache-01 and 58 more"]
    lines = many(20)
    assert lines[:2] == ["In the dump: 20 degraded, 40 ready in prod", "Node node-2 is not ready."]
    assert re.fullmatch(r"cache-40 +degraded +2/3 +not ready", lines[4])
    assert "degraded (8): cache-52, cache-53 and 6 more" in lines
    assert len(lines) <= 40 and lines[-1] == lines[0]


def test_the_guide_says_what_to_do_about_each_problem():
    guide = (Path(__file__).parents[2] / "docs/guides/status.md").read_text().partition("## Act on a problem")[2]
    listed = {
        title for cell in re.findall(r"(?m)^\| (.*?) \|", guide.partition("\n## ")[0]) for title in cell.split(", ")
    }
    assert listed - {"Problem", "---"} == {*TITLES.values(), *OWN_TITLES.values()}


def test_verbose_shows_each_query_once():
    report = report_of(evidence_of(running("db", "etcd:3")))
    pods = dict.fromkeys([("prod", "db-1"), ("prod", "db-0")])
    report.reading.sent.update({Exec("main", ("client", "a b")): pods, Connect("main", 80, path="/state"): pods})
    assert "A program" not in status_formats(report).render("text")
    text = status_formats(report, verbose=True).render("text")
    assert "- A program in db-0, db-1\n  kubectl exec db-0 -c main -n prod -- client 'a b'\n" in text
    assert "- GET /state from db-0, db-1\n  kubectl port-forward db-0 80 -n prod\n" in text
    assert len(status_formats(report, verbose=True).envelope()["queries"]) == 2
