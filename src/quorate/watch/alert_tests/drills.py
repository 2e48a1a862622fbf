"""The drills in which alerts are played: good changes, in which none should fire, and troubles that last until they can."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from quorate.drills import steps
from quorate.drills.drill import Step
from quorate.drills.drill_file import drill_named
from quorate.watch.alert_tests import made_up
from quorate.watch.alert_tests.series import Series
from quorate.watch.alert_tests.steps import (
    brief_outages,
    crash_loop,
    create_other_set,
    create_set,
    delete_service,
    delete_set,
    exhaust_quota,
    fail_attachment,
    fail_reclaim,
    forbid_evictions,
    grow_deployment,
    hold_back_update,
    inject,
    lose_claims_volume,
    patch_deployment,
    patch_spec,
    resize,
    rewrite_spec,
    update_deployment,
    update_to,
    wait_until_ready,
)

HEALTHY, ROLLOUT, ONE_UNREADY = "healthy", "rolling-update", "member-unready"


@dataclass(frozen=True, slots=True)
class AlertDrill:
    """One drill.

    is_good        whether it is a change that goes well, or nothing at all
    before         steps before the first scrape
    stops_serving  whether the workload is meant not to serve for a while
    renews_leases  whether the Leases are really renewed, at a write per second; else their series follow the clock
    make_up        changes the series of the world
    """

    name: str
    about: str
    steps: tuple[Step, ...]
    is_good: bool = False
    before: tuple[Step, ...] = ()
    stops_serving: bool = False
    renews_leases: bool = False
    make_up: Callable[[Series], Series] | None = None


def _do(function: Callable[..., None], **arguments: Any) -> Step:
    return Step(function.__name__, function, arguments)


def _sleep(duration: str) -> Step:
    return _do(steps.sleep, duration=duration)


def _of_rehearsal(name: str, *, is_good: bool = False) -> AlertDrill:
    drill = drill_named(name)
    assert drill is not None
    return AlertDrill(name, drill.about, (*drill.steps, _sleep("15m" if is_good else "5m")), is_good)


def _good(name: str, about: str, *own: Step, **options: Any) -> AlertDrill:
    return AlertDrill(name, about, (*own, _sleep("15m")), is_good=True, **options)


def _trouble(name: str, about: str, *own: Step, lasts: str, **options: Any) -> AlertDrill:
    return AlertDrill(name, f"{about}, for {lasts}.", (*own, _sleep(lasts)), **options)


@lru_cache(maxsize=1)
def alert_drills() -> tuple[AlertDrill, ...]:
    """Return all drills, the good changes first."""
    ready = _do(wait_until_ready, within="30m")
    return (
        _good(HEALTHY, "Nothing happens."),
        _of_rehearsal(ROLLOUT, is_good=True),
        _good(
            "slow-first-start",
            "The set is created, and each member takes three minutes to start.",
            _do(steps.slow_start, takes="3m"),
            _do(create_set),
            ready,
            before=(_do(delete_set),),
            stops_serving=True,
        ),
        _good(
            "growth",
            "The set grows to more than twice its size, and each new member takes a minute more to start.",
            _do(steps.slow_start, takes="1m"),
            _do(resize, times=2, plus=1),
            ready,
        ),
        _good(
            "scale-to-zero",
            "The set is scaled to 0, and back after half an hour.",
            _do(resize, times=0),
            _sleep("30m"),
            _do(resize, times=1),
            ready,
            stops_serving=True,
        ),
        _good(
            "drain",
            "The leader's node is drained, and is back after five minutes.",
            _do(steps.drain, nodes="leader"),
            _sleep("5m"),
            _do(steps.uncordon),
            _do(steps.wait_until_healthy),
        ),
        _good("deployment-update", "The Deployment is updated.", _do(update_deployment)),
        _of_rehearsal("node-crash"),
        _of_rehearsal("zone-loss"),
        _trouble("quorum-loss", "The nodes of two members are without power", _do(steps.crash, nodes=2), lasts="30m"),
        _trouble("full-outage", "All members crash at every start", _do(crash_loop, of="all"), lasts="1h"),
        _trouble(
            "slow-burn",
            "All members stall for a minute, ten times and 105 minutes apart; then all is well",
            _do(brief_outages, times=9, pause="104m"),
            _do(brief_outages, times=1, pause="0s"),
            lasts="10m",
        ),
        _trouble(
            "crash-loop", "One member runs out of memory at every start", _do(crash_loop, of="follower"), lasts="40m"
        ),
        _trouble(ONE_UNREADY, "One member runs, but is not ready", _do(steps.break_), lasts="40m"),
        _trouble(
            "bad-image",
            "An update has an image that cannot be pulled",
            _do(update_to, fault="ImagePullBackOff"),
            lasts="70m",
        ),
        _trouble(
            "blocked-revert",
            "An update never becomes ready, and its pod blocks the revert",
            _do(update_to, fault="NeverReady"),
            _sleep("5m"),
            _do(update_to, fault=None),
            lasts="30m",
        ),
        _trouble("partition-forgotten", "A partition holds back an update", _do(hold_back_update), lasts="26h"),
        _trouble(
            "on-delete-forgotten",
            "An update with the strategy OnDelete reaches no pod",
            _do(patch_spec, updateStrategy={"type": "OnDelete", "rollingUpdate": None}),
            _do(steps.update),
            lasts="26h",
        ),
        _trouble(
            "quota-refusal",
            "The set and the Deployment grow, and a quota refuses their pods",
            _do(exhaust_quota),
            _do(resize, times=1, plus=1),
            _do(grow_deployment),
            lasts="35m",
        ),
        _trouble(
            "spec-rewritten",
            "Two clients change the spec back and forth for half an hour; then it rests",
            _do(rewrite_spec, times=60),
            lasts="5m",
        ),
        _trouble(
            "no-controller",
            "The controller manager has no leader, while the set and the Deployment are updated",
            _do(inject, fault="lease-lost"),
            _sleep("20s"),
            _do(steps.update),
            _do(update_deployment),
            lasts="20m",
            renews_leases=True,
        ),
        _trouble("service-deleted", "The headless Service is missing", _do(delete_service), lasts="20m"),
        _trouble(
            "set-deleted", "The set is missing", _do(create_other_set), _do(delete_set), lasts="45m", stops_serving=True
        ),
        _trouble("tight-budget", "A disruption budget allows no eviction", _do(forbid_evictions), lasts="70m"),
        _trouble("claim-lost", "The PersistentVolume of a claim is missing", _do(lose_claims_volume), lasts="20m"),
        _trouble(
            "claim-pending",
            "The provisioner fails, while a member needs a new volume",
            _do(inject, fault="provisioner-failing"),
            _do(steps.lose_volume, of="follower"),
            lasts="70m",
        ),
        _trouble(
            "volume-not-attached",
            "A member has moved, and its volume cannot be attached",
            _do(fail_attachment),
            lasts="30m",
        ),
        _trouble("volume-failed", "A released volume cannot be deleted", _do(fail_reclaim), lasts="20m"),
        _trouble(
            "deployment-stuck",
            "An update of the Deployment has an image that cannot be pulled",
            _do(update_deployment, fault="ImagePullBackOff"),
            lasts="40m",
        ),
        _trouble(
            "deployment-paused",
            "A paused Deployment holds back an update",
            _do(patch_deployment, spec={"paused": True}),
            _do(update_deployment),
            lasts="26h",
        ),
        _trouble("leader-churn", "etcd elects a leader every two minutes", lasts="30m", make_up=made_up.elect_often),
        _trouble(
            "backup-stops",
            "Velero's daily backups fail, and no VolumeSnapshot is taken",
            lasts="50h",
            make_up=made_up.stop_backups,
        ),
        _trouble(
            "volume-fills", "A volume that is 40 % full gets 6 GiB a day", lasts="26h", make_up=made_up.fill_volume
        ),
        _trouble("exporter-down", "kube-state-metrics does not answer", lasts="30m", make_up=made_up.stop_exporter),
        _trouble(
            "exporter-mislabeled",
            "kube-state-metrics is scraped without honor_labels",
            lasts="30m",
            make_up=made_up.drop_honor_labels,
        ),
    )
