"""Asking Prometheus about members that have not answered."""

import yaml
from tests.recorded_members import LOADER, SCRAPES, load, replay

from quorate.model.status.group import GroupStatus
from quorate.sources.fallbacks import completed
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError

URL = "http://prometheus.invalid"
RECORDING = yaml.load((SCRAPES / "etcd.healthy.yaml").read_text(), LOADER)


def refuse(*_, **__):
    raise NoResponseError("Prometheus: connection refused")


def test_it_answers_for_the_members(monkeypatch):
    series = [{**one, "values": [[time, str(value)] for time, value in one["values"]]} for one in RECORDING["series"]]
    monkeypatch.setattr(Prometheus, "get", lambda *_, **__: {"data": {"result": series}})
    evidence, application = replay(RECORDING)
    group = GroupStatus(application, completed(evidence, [application], URL).answers)
    assert (group.sources, [m.name for m in group.leaders]) == (("prometheus",), RECORDING["status"]["leaders"])


def test_its_failure_is_a_remark_and_it_is_not_asked_without_need(monkeypatch):
    monkeypatch.setattr(Prometheus, "get", refuse)
    for recording, remarks in ((RECORDING, ("Prometheus: connection refused",)), (load("etcd/healthy"), ())):
        evidence, application = replay(recording)
        assert completed(evidence, [application], URL).remarks == remarks
