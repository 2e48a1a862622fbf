"""A Job counts every pod exactly once, whatever happens to its pods and whenever its controller is down."""

from typing import Any

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from quorate.kube.clock import MILLISECOND, MINUTE
from quorate.kube.errors import StatusError
from quorate.simulator.controllers.job.pods import TRACKING, finished, index_of

MOVES = st.one_of(
    st.tuples(st.just("go"), st.integers(1, 3000)),
    st.tuples(st.sampled_from(["refuse and succeed", "refuse and fail"]), st.integers(0, 3)),
    st.tuples(st.sampled_from(["succeed", "fail", "delete", "kill"]), st.integers(0, 3)),
    st.tuples(st.just("refuse"), st.integers(1, 3)),
    st.tuples(st.just("stop controller"), st.just(0)),
    st.tuples(st.just("start controller"), st.just(0)),
)


class Flaky:
    """The controller's API client, with failures: removals of finalizers, status updates, creations of pods."""

    def __init__(self, writer: Any) -> None:
        self.writer, self.refuses = writer, 0

    def _try(self) -> None:
        if self.refuses:
            self.refuses -= 1
            raise StatusError("InternalError", "not now")

    def create(self, resource: str, obj: Any) -> Any:
        if resource == "pods":
            self._try()
        return self.writer.create(resource, obj)

    def patch(self, *args: Any) -> Any:
        if args[0] == "pods":
            self._try()
        return self.writer.patch(*args)

    def update(self, *args: Any) -> Any:
        if self.refuses > 1:
            self._try()
        return self.writer.update(*args)

    def delete(self, *args: Any, **more: Any) -> Any:
        return self.writer.delete(*args, **more)


@settings(max_examples=100, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    parallelism=st.integers(1, 4),
    completions=st.integers(1, 6),
    mode=st.sampled_from(["NonIndexed", "Indexed", "PerIndex"]),
    replacement=st.sampled_from(["Failed", "TerminatingOrFailed"]),
    lag=st.sampled_from([0, 0, 700 * MILLISECOND]),
    moves=st.lists(MOVES, max_size=30),
)
def test_every_pod_is_counted_exactly_once(
    sim: Any, parallelism: int, completions: int, mode: str, replacement: str, lag: int, moves: Any
) -> None:
    on = sim(lag=lag)
    spec: dict[str, Any] = {"completionMode": "NonIndexed" if mode == "NonIndexed" else "Indexed", "backoffLimit": 100}
    if mode == "PerIndex":
        spec |= {"backoffLimitPerIndex": 50}
    on.apply(parallelism=parallelism, completions=completions, podReplacementPolicy=replacement, **spec)
    runner = on.world.manager.runners["job-controller"]
    flaky = runner.executor.writer = Flaky(runner.executor.writer)
    for what, n in moves:
        running = [p for p in on.pods() if p["status"]["phase"] in ("Running", "Pending")]
        pod = running[n % len(running)] if running else None
        if pod and "succeed" in what and pod["metadata"].get("deletionTimestamp") and replacement != "Failed":
            continue  # by this policy a terminating pod has failed, however it ends
        match what:
            case "go":
                on.go(n * MILLISECOND)
            case "refuse and succeed" | "refuse and fail" if pod is not None:
                # After the Job has been marked finished, the pod's finalizer stays for a while.
                flaky.refuses = 1
                on.finish(pod, "Succeeded" if what == "refuse and succeed" else "Failed")
                on.go(1500 * MILLISECOND)
            case "refuse":
                flaky.refuses = n
            case "stop controller":
                runner.pause()
            case "start controller":
                runner.resume()
            case "succeed" if pod is not None:
                on.finish(pod, "Succeeded")
            case "fail" if pod is not None:
                on.finish(pod, "Failed")
            case "delete" | "kill" if pod is not None:
                grace = 0 if what == "kill" else None
                on.client.delete("pods", "default", pod["metadata"]["name"], grace_seconds=grace)
        _promises(on, parallelism, completions)
    runner.resume()
    flaky.refuses = 0
    for _ in range(60):
        if finished(on.job) is not None:
            break
        on.go(MINUTE // 4)
        for pod in on.pods():
            if pod["status"]["phase"] == "Running" and not pod["metadata"].get("deletionTimestamp"):
                on.finish(pod, "Succeeded")
        _promises(on, parallelism, completions)
    on.go(MINUTE)
    assert (finished(on.job) or {}).get("type") == "Complete"
    won = [p for p in on.made.values() if p["status"]["phase"] == "Succeeded"]
    lost = [p for p in on.made.values() if p["status"]["phase"] != "Succeeded"]
    status = on.job["status"]
    assert status.get("succeeded", 0) == (len(won) if mode == "NonIndexed" else len({index_of(p) for p in won}))
    assert status.get("failed", 0) == len(lost)
    assert status["uncountedTerminatedPods"] == {}
    assert not any(TRACKING in (p["metadata"].get("finalizers") or ()) for p in on.pods())


def _promises(on: Any, parallelism: int, completions: int) -> None:
    status = on.job.get("status") or {}
    won = sum(p["status"]["phase"] == "Succeeded" for p in on.made.values())
    assert status.get("succeeded", 0) <= won
    assert status.get("succeeded", 0) + status.get("failed", 0) <= len(on.made)
    active = [
        p
        for p in on.pods()
        if p["status"]["phase"] in ("Pending", "Running") and not p["metadata"].get("deletionTimestamp")
    ]
    assert len(active) <= parallelism
