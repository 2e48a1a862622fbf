"""Which observations of a live rehearsal become its calibration."""

from copy import copy
from dataclasses import replace
from pathlib import Path

from tests.rehearse.live.results import plan, result

from quorate.drills.drill_file import parse_drill
from quorate.inputs.calibration import read_calibration
from quorate.kube.clock import SECOND
from quorate.model.workload import Timings
from quorate.rehearse.live.timings import calibrate, observed_timings


def test_it_stores_the_median_start_the_cache_and_the_failover(tmp_path: Path) -> None:
    timeline = replace(plan().drills[0].predicted_timeline, outages=((0, 4 * SECOND), (61 * SECOND, 69 * SECOND)))
    message = calibrate(result(timeline=timeline), file := tmp_path / ".quorate.yaml")
    assert message.endswith("pod start 2s, DNS cache 0s, failover 4s (leader hung).")
    assert read_calibration(file).timings == {
        "statefulset/etcd": Timings(2 * SECOND, 0, {"hung": (4 * SECOND, 2_300_000)})
    }


def test_an_outage_is_no_failover_if_the_leader_may_have_resumed() -> None:
    timeline = plan().drills[0].predicted_timeline
    hung = result(timeline=replace(timeline, members={name: spans[:1] for name, spans in timeline.members.items()}))
    killed = replace(
        hung, drills=(replace(hung.drills[0], drill=parse_drill("steps:\n- kill: leader", "test", "test")),)
    )
    assert observed_timings(killed).failover
    resuming = copy(hung.application)
    resuming.rules = replace(resuming.rules, resumes=True)
    assert observed_timings(replace(hung, application=resuming)).failover
    assert not observed_timings(replace(killed, application=resuming)).failover


def test_only_the_loss_of_the_leader_alone_counts() -> None:
    for step in ("hang: all", "crash: {zone-of: leader}"):
        ran = replace(result().drills[0], drill=parse_drill(f"steps:\n- {step}", "test", "test"))
        assert not observed_timings(replace(result(), drills=(ran,))).failover


def test_without_an_observation_nothing_is_written(tmp_path: Path) -> None:
    assert "unchanged" in calibrate(plan(), tmp_path / ".quorate.yaml")
    assert not [*tmp_path.iterdir()]
