"""Write the picture of `quorate watch` from a real run: PYTHONPATH=. python tools/picture_watch.py.

Needs Chromium. With pngquant on the PATH the file is a third of the size.
"""

import shutil
import subprocess
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.browser import Tab, browser
from tests.watch.page.watched import VERDICT, watched

from quorate.testing.cluster import Cluster

ROOT = Path(__file__).parent.parent
START = "2026-03-03T00:12:00Z"
EXAMPLES = {"etcd": "prod", "kafka": "prod", "zookeeper": "staging", "cassandra": "staging"}


def deploy(cluster: Cluster) -> None:
    for name, namespace in EXAMPLES.items():
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        cluster.apply(ROOT / f"examples/{name}.yaml", namespace)
    cluster.advance("3h")


def advance(cluster: Cluster, minutes: int) -> None:
    """In small steps, so that the watcher sees the time pass."""
    for _ in range(minutes * 2):
        cluster.advance("30s")
        time.sleep(0.5)


def picture(tab: Tab, name: str, selector: str) -> None:
    """Save the page from its top to the end of an element."""
    bottom = tab.evaluate(f"document.querySelector('{selector}').getBoundingClientRect().bottom + scrollY")
    tab.screenshot(ROOT / f"docs/assets/{name}.png", (0, 0, tab.evaluate("innerWidth"), bottom + 12))


def main() -> None:
    with TemporaryDirectory(ignore_cleanup_errors=True) as name, Cluster(tls=False, nodes=6, start=START) as cluster:
        deploy(cluster)
        with watched(cluster, Path(name)) as url, browser(Path(name) / "profile") as tab:
            tab.open(url, 1100)
            tab.wait_for(f"{VERDICT}.startsWith('All')")
            cluster.faults.inject("pod-crashing", pod="etcd-[01]", namespace="prod", exit_code=137)
            advance(cluster, 4)
            tab.wait_for("!!document.querySelector('#problems .remedy')")
            tab.emulate(1100)
            picture(tab, "watch", "#workloads")
    if shutil.which("pngquant"):
        files = sorted(ROOT.glob("docs/assets/watch*.png"))
        subprocess.run(["pngquant", "--force", "--ext", ".png", "--nofs", "--strip", "128", *files], check=True)


if __name__ == "__main__":
    main()
