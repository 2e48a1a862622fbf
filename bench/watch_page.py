"""The page of quorate watch in Chromium: from a fault to its remedy on the screen, and the drawing of 1,000 workloads."""

import statistics
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.browser import CHROMIUM, Tab, browser
from tests.watch.page.scripted import ScriptedOverview, workload
from tests.watch.page.watched import VERDICT, watched

from quorate.testing.cluster import Cluster
from quorate.watch.page_routes import PageServer

ETCD = Path(__file__).parents[1] / "examples" / "etcd.yaml"
WORKLOADS, RUNS = 1000, 5
PAINTED = "new Promise(done => requestAnimationFrame(() => setTimeout(() => done(performance.now()))))"


def seconds_until(tab: Tab, script: str, start: float) -> float:
    tab.wait_for(script)
    tab.evaluate(PAINTED)
    return time.perf_counter() - start


def processor_time(tab: Tab) -> float:
    """Return the seconds that the page's thread has computed. Unlike the elapsed time it hardly depends on other work."""
    return next(m["value"] for m in tab.call("Performance.getMetrics")["metrics"] if m["name"] == "ThreadTime")


def summary(seconds: list[float]) -> str:
    return f"{statistics.median(seconds):.2f} s (at most {max(seconds):.2f})"


def faults(tab: Tab, folder: Path) -> None:
    down, remedy = [], []
    for run in range(RUNS):
        with Cluster(tls=False, seed=run) as cluster:
            cluster.apply(ETCD)
            cluster.advance("20m")
            with watched(cluster, folder / str(run)) as url:
                tab.open(url)
                tab.wait_for(f"{VERDICT}.endsWith('is available')")
                start = time.perf_counter()
                cluster.faults.inject("pod-crashing", pod="etcd-[01]", exit_code=137)
                down.append(seconds_until(tab, f"{VERDICT}.includes('is down')", start))
                remedy.append(seconds_until(tab, "!!document.querySelector('#problems .remedy')", start))
    print(
        f"two of three members crash, at real speed: shown as down after {summary(down)}, with a remedy after {summary(remedy)}"
    )


def updates(tab: Tab, overview: ScriptedOverview, number: int) -> str:
    elapsed, before = [], processor_time(tab)
    for _ in range(RUNS):
        for ready, word in ((1, "down"), (3, "All")):
            changed = [workload(f"db{i}", ready) for i in range(number)]
            time.sleep(0.3)  # the stream's pause after the last event
            start = time.perf_counter()
            overview.change(*changed)
            elapsed.append(seconds_until(tab, f"{VERDICT}.includes('{word}')", start))
    return f"{summary(elapsed)}, {(processor_time(tab) - before) / len(elapsed) * 1000:.0f} ms of the page's thread"


def many_workloads(tab: Tab) -> None:
    overview = ScriptedOverview(workload(f"db{i}") for i in range(WORKLOADS))
    server = PageServer(overview, "127.0.0.1", 0, "token")
    server.start()
    try:
        tab.call("Performance.enable")
        start = time.perf_counter()
        tab.open(server.login_url)
        first = seconds_until(tab, f"{VERDICT}.startsWith('All')", start)
        print(f"{WORKLOADS:,} workloads: first paint {first:.2f} s")
        print(f"one changes {updates(tab, overview, 1)}")
        print(f"all change {updates(tab, overview, WORKLOADS)}")
        start = time.perf_counter()
        tab.evaluate("document.querySelector('#workloads p button').click()")
        listed = seconds_until(tab, f"document.querySelectorAll('#workloads tbody tr').length == {WORKLOADS}", start)
        print(f"with all rows shown: {listed:.2f} s to show them; one changes {updates(tab, overview, 1)}")
    finally:
        server.stop()


def main() -> None:
    if CHROMIUM is None:
        print("skipped: no Chromium")
        return
    with TemporaryDirectory(ignore_cleanup_errors=True) as name, browser(Path(name) / "profile") as tab:
        faults(tab, Path(name))
        many_workloads(tab)


if __name__ == "__main__":
    main()
