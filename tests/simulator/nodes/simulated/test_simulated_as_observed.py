"""What real kubelets did (1.34.3, containerd 1.6.20): restarts, stop signals, and what they leave in events and logs."""

from typing import Any

import pytest

from quorate.kube.objects import conditions_of
from quorate.simulator.nodes.simulated.annotations import BUSY, DOWN, FROZEN, HUNG, NETWORK, STOPPED
from quorate.simulator.nodes.simulated.logs import lines

EXEC = {"exec": {"command": ["pg_isready"]}}
SIGINT = {"stop-signal": "SIGINT", "stops-on": "SIGTERM, SIGQUIT"}


def container(**probes: Any) -> list[dict[str, Any]]:
    return [{"name": "main", "image": "app:1", **probes}]


def hang(cluster: Any, value: str | None) -> None:
    pod = cluster.pod()
    cluster.put("pods", {**pod, "metadata": {**pod["metadata"], "annotations": {HUNG: value} if value else {}}})
    cluster.run(0)


def last_exit(cluster: Any) -> tuple[str, int]:
    ended = cluster.container()["lastState"]["terminated"]
    return ended["reason"], ended["exitCode"]


def log(cluster: Any, **query: str) -> list[str]:
    return list(lines(cluster.pod(), "main", query, cluster.loop.now()))


@pytest.mark.parametrize(
    ("node", "is_probed_anew"),
    [({STOPPED: "kubelet"}, True), ({DOWN: "true"}, True), ({STOPPED: "runtime"}, False), ({NETWORK: "a"}, False)],
)
def test_after_a_restart_of_the_kubelet_pods_wait_for_their_next_probe(
    cluster: Any, node: Any, is_probed_anew: bool
) -> None:
    cluster.run_pod(containers=container(readinessProbe={**EXEC, "periodSeconds": 15}))
    cluster.run_pod("no-probe")
    cluster.run(55)
    cluster.annotate_node(node)
    cluster.run(6)
    cluster.annotate_node({})
    cluster.run(13)
    assert cluster.ready() != is_probed_anew
    cluster.run(1)
    assert cluster.ready() and cluster.container()["restartCount"] == 0
    assert cluster.trail.count("no-probe ready") == 1


def test_without_its_runtime_a_node_is_not_ready_and_its_pods_are(cluster: Any) -> None:
    def ready() -> tuple[str, str]:
        found = conditions_of(cluster.get("nodes", "", "node-0"))[-1]
        return found["status"], found["message"]

    cluster.run_pod(containers=container(readinessProbe=EXEC))
    cluster.annotate_node({STOPPED: "runtime"})
    cluster.run(29)
    assert ready()[0] == "True"
    cluster.run(2)
    assert ready() == ("False", "container runtime is down") and cluster.ready()
    assert cluster.messages("NodeNotReady") == ["Node node-0 status is now: NodeNotReady"]
    cluster.annotate_node({})
    cluster.run(10)
    assert ready()[0] == "True"


def test_between_two_crashes_the_log_is_that_of_the_new_run(cluster: Any) -> None:
    cluster.run_pod(annotations={"crash-after": "3s"})
    cluster.run(10)
    assert cluster.state() == "CrashLoopBackOff" and log(cluster)[-1].startswith("FATAL")
    cluster.run(8)
    assert cluster.state() == "running"
    assert log(cluster) == ["INFO  starting docker.io/library/app:1 (restart 2)"]
    assert log(cluster, previous="true")[-1].startswith("FATAL")


def test_the_previous_log_is_gone_once_the_next_run_has_ended(cluster: Any) -> None:
    cluster.run_pod(annotations={"crash-after": "700s"})
    cluster.run(1401.5)
    previous = cluster.container()["lastState"]["terminated"]["containerID"]
    assert log(cluster, previous="true") == [f"unable to retrieve container logs for {previous}"]
    assert log(cluster)[-1].startswith("FATAL")


@pytest.mark.parametrize("is_deleted", [True, False])
@pytest.mark.parametrize(
    ("handler", "ends_at", "errors"), [(EXEC, 19.5, 1), (EXEC, 15, 0), ({"tcpSocket": {"port": 1}}, 19.5, 0)]
)
def test_an_exec_probe_errors_in_a_container_that_has_just_ended(
    cluster: Any, is_deleted: bool, handler: Any, ends_at: float, errors: int
) -> None:
    crash = {} if is_deleted else {"crash-after": f"{ends_at}s"}
    cluster.run_pod(annotations=crash, containers=container(readinessProbe=handler))
    cluster.run(ends_at)
    if is_deleted:
        cluster.ask_to_stop()
    found = [message.partition(":")[0] for message in cluster.messages("Unhealthy")]
    assert found == ["Readiness probe errored and resulted in unknown state"] * errors


@pytest.mark.parametrize("probe", ["livenessProbe", "startupProbe"])
def test_a_kill_by_a_probe_can_look_like_a_crash(cluster: Any, probe: str) -> None:
    recovering = {"live": "false", "ready-after": "5m", "stop-code": "1", "stop-after": "2s"}
    cluster.run_pod(annotations=recovering, containers=container(**{probe: EXEC}))
    cluster.run(21)
    assert cluster.state() == "running" and len(cluster.messages("Killing")) == 1
    cluster.run(3)
    assert last_exit(cluster) == ("Error", 1) and len(cluster.messages("Killing")) == 1


@pytest.mark.parametrize(("signals", "takes"), [(SIGINT, 30), ({**SIGINT, "stop-signal": "SIGTERM"}, 3)])
def test_the_stop_signal_of_the_image_counts(cluster: Any, signals: Any, takes: int) -> None:
    cluster.run_pod(annotations={"stop-after": "3s", **signals})
    cluster.ask_to_stop()
    cluster.run(takes - 0.5)
    assert not cluster.gone()
    cluster.run(0.5)
    assert cluster.gone()


def test_the_first_restart_has_no_back_off(cluster: Any) -> None:
    cluster.run_pod(annotations={"crash-after": "60s"})
    cluster.run(62)
    assert (cluster.state(), cluster.container()["restartCount"]) == ("running", 1)
    assert "BackOff" not in cluster.reasons()
    cluster.run(62)
    assert cluster.state() == "CrashLoopBackOff"


@pytest.mark.parametrize(("own_grace", "grace"), [({}, 30), ({"terminationGracePeriodSeconds": 5}, 5)])
def test_a_frozen_process_is_killed_only_after_the_grace_period(cluster: Any, own_grace: Any, grace: int) -> None:
    cluster.run_pod(containers=container(livenessProbe={**EXEC, **own_grace}))
    hang(cluster, FROZEN)
    cluster.run(20 + grace - 1)
    assert len(cluster.messages("Killing")) == 1 and cluster.container()["restartCount"] == 0
    cluster.run(2)
    assert last_exit(cluster) == ("Error", 137)


def test_a_process_that_resumes_gets_the_stop_signal(cluster: Any) -> None:
    cluster.run_pod(containers=container(livenessProbe=EXEC))
    hang(cluster, FROZEN)
    cluster.run(25)
    hang(cluster, None)
    cluster.run(1)
    assert cluster.container()["restartCount"] == 1


@pytest.mark.parametrize(("hung", "is_gone"), [(FROZEN, False), (BUSY, True)])
def test_a_frozen_pod_terminates_for_its_whole_grace_period(cluster: Any, hung: str, is_gone: bool) -> None:
    cluster.run_pod()
    hang(cluster, hung)
    cluster.ask_to_stop()
    cluster.run(29)
    assert cluster.gone() == is_gone
    cluster.run(1)
    assert cluster.gone()
