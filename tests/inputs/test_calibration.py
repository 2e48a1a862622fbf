"""The timings in .quorate.yaml: how they are written, read, and used by simulations."""

from pathlib import Path

import pytest

import quorate
from quorate.errors import ConfigError, UsageError
from quorate.inputs.calibration import calibration_file, read_calibration, store_timings
from quorate.kube.clock import SECOND
from quorate.model.workload import Timings

EXAMPLES = Path(__file__).parents[2] / "examples"
ETCD = "statefulset/etcd"
TIMINGS = Timings(2 * SECOND, 0, {"hung": (40 * SECOND, 2_300_000)})
RULES = """\
# Ask the platform team first.
audit:
  severity: {spread-missing: warning}  # one node in previews
"""


@pytest.mark.parametrize("before", [None, "", "# only a comment", RULES, RULES.replace("\n", "\r\n")])
def test_stored_timings_are_read_again_and_the_rest_of_the_file_stays(tmp_path: Path, before: str | None) -> None:
    file = tmp_path / ".quorate.yaml"
    if before is not None:
        file.write_bytes(before.encode())
    store_timings(file, ETCD, TIMINGS, "today")
    assert file.read_bytes().decode().startswith(before or "")
    assert read_calibration(file).timings == {ETCD: TIMINGS}


def test_a_second_calibration_keeps_comments_and_what_it_has_not_observed(tmp_path: Path) -> None:
    store_timings(file := tmp_path / ".quorate.yaml", ETCD, TIMINGS, "today")
    store_timings(file, "statefulset/redis", Timings(SECOND), "today")
    file.write_text(file.read_text().replace("pod-start: 2s", "pod-start: 2s # no disks here"))
    store_timings(file, ETCD, Timings(3 * SECOND), "tomorrow")
    assert "pod-start: 3s # no disks here" in file.read_text()
    expected = {ETCD: Timings(3 * SECOND, 0, TIMINGS.failover), "statefulset/redis": Timings(SECOND)}
    assert read_calibration(file).timings == expected


@pytest.mark.parametrize(
    ("entry", "error"),
    [
        ("etcd: {}", "write statefulset/NAME"),
        ("statefulset/etcd: {podstart: 1s}", "did you mean pod-start"),
        ("statefulset/etcd: {pod-start: soon}", "pod-start: "),
        ("statefulset/etcd: {failover: {hung: {observed: 1s}}}", "write observed and instead-of"),
    ],
)
def test_a_mistake_is_reported_with_its_line_before_any_drill(tmp_path: Path, entry: str, error: str) -> None:
    (file := tmp_path / ".quorate.yaml").write_text(f"calibration:\n  {entry}\n")
    with pytest.raises(ConfigError, match=f"quorate.yaml:2: .*{error}"):
        calibration_file(file)


def test_a_file_that_cannot_be_written_is_refused_before_any_drill(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="cannot write the configuration"):
        calibration_file(tmp_path / "missing" / ".quorate.yaml")


def test_a_rehearsal_uses_a_failover_until_its_settings_change(tmp_path: Path) -> None:
    def outage(modelled: int) -> float:
        store_timings(file, ETCD, Timings(failover={"hung": (40 * SECOND, modelled)}), "today")
        result = quorate.rehearse(EXAMPLES / "etcd.yaml", drills="leader-hangs", fixes=False, config=file)
        assert any(f"{ETCD} is simulated with the timings in {file}" in warning for warning in result.warnings)
        return result.to_dict()["drills"][0]["longestOutageSeconds"]

    file = tmp_path / ".quorate.yaml"
    assert outage(2_300_000) == pytest.approx(40, abs=1)
    assert outage(9 * SECOND) < 5


def test_an_audit_uses_the_start_of_pods_and_says_so(tmp_path: Path) -> None:
    def audit(pod_start: int) -> quorate.Result:
        store_timings(file, ETCD, Timings(pod_start * SECOND, 0), "today")
        return quorate.audit(EXAMPLES / "spoiled" / "etcd-no-budget.yaml", checks="budget-missing", config=file)

    file = tmp_path / ".quorate.yaml"
    fast, slow = audit(1), audit(100)
    assert "pod start 1m40s, DNS cache 0s" in slow.warnings[0]
    assert "for 1m" in slow.findings[0].proof.text and "for 1m" not in fast.findings[0].proof.text
