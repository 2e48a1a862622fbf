"""`quorate watch` in a thread, for the tests, the bench and the pictures of its page."""

import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from quorate.sources.cluster.connect import connect
from quorate.testing.cluster import Cluster
from quorate.watch.serving import ServingOptions, WatchService
from quorate.watch.watching import Watcher, WatchOptions

VERDICT = "(document.querySelector('h1')?.textContent ?? '')"
"""JavaScript for the first line of the page."""


@contextmanager
def watched(cluster: Cluster, folder: Path) -> Iterator[str]:
    """Watch a cluster with the history in this folder. Yield the address of the page, with its token."""
    with (
        closing(Watcher(connect(cluster.kubeconfig), WatchOptions(data_dir=folder), print)) as watcher,
        closing(WatchService(watcher, ServingOptions("token"), print)) as service,
    ):
        thread = threading.Thread(target=service.run, args=(lambda _: None,))
        thread.start()
        try:
            yield service.page.login_url
        finally:
            service.stop()
            thread.join()
