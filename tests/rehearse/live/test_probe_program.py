"""The probe's program, with a client that stores numbers in memory."""

import base64
import hashlib
import io
import json
import sys
import time
import zipfile

import pytest

from quorate.rehearse.live import probe_program
from quorate.rehearse.live.probe_program import CLIENT, MODULE, UNTIMED, Probe, answer

SCRIPT = """
STORED = {}
class Client:
    def __init__(self, target): self.target = target
    def prepare(self): STORED[self.target.name] = set()
    def write(self, number):
        if self.target.hosts == ["10.0.0.2"]: return None
        if self.target.hosts == ["10.0.0.3"]: raise OSError("refused")
        STORED[self.target.name].add(number)
        return ""
    def read(self): return set(STORED[self.target.name])
    def remove(self): del STORED[self.target.name]
    def close(self): pass
"""


@pytest.fixture
def call(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.setattr(probe_program, "PERIOD", 0.01)
    with zipfile.ZipFile(content := io.BytesIO(), "w") as archive:
        archive.writestr(f"{MODULE}.py", SCRIPT)
    probe = Probe(hashlib.sha256(content.getvalue()).hexdigest(), str(tmp_path))

    def call(do: str, **arguments: object) -> dict:
        return json.loads(answer(probe, json.dumps({"do": do, **arguments}).encode()))

    target = {"hosts": ["db-0.db"], "services": [], "ports": {}, "config": ""}
    call.start = {"code": base64.b64encode(content.getvalue()).decode(), "target": target, "patience": 0}
    yield call
    call("read", patience=0)
    sys.modules.pop(MODULE, None)


def test_it_reports_who_acknowledged_and_what_is_missing_and_removes_its_data(call):
    assert call("start", **call.start) == {}
    addresses = {"db-0": "10.0.0.1", "db-1": "10.0.0.2", "db-2": "10.0.0.3", "db-3": ""}
    polled = {"writes": [], "errors": {}}
    while len({writer for _, writer, _ in polled["writes"]}) < 3 or not polled["errors"]:
        time.sleep(0.01)
        polled = call("poll", addresses=addresses, since=0)
    assert {writer for _, writer, _ in polled["writes"]} == {CLIENT, UNTIMED, "db-0"}
    assert polled["errors"] == {"db-2": "OSError: refused"}
    assert call("read", patience=0) == {"lost": []}
    sys.modules[MODULE].STORED["quorate_probe"].clear()
    assert {at for at, _, _ in polled["writes"]} <= set(call("read", patience=0)["lost"])
    assert (call("remove", patience=0), sys.modules[MODULE].STORED) == ({}, {})


def test_it_runs_no_other_code_than_that_of_its_pod(call):
    assert "not the code" in call("start", **call.start | {"code": "AAAA"})["error"]
    assert MODULE not in sys.modules
