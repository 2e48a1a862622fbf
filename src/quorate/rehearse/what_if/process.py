"""Simulates scenarios in a child process, for a server that has to stay responsive."""

import pickle
from collections.abc import Callable

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.rehearse.what_if.reading import WHAT_IF_RESOURCES
from quorate.rehearse.what_if.scenario import Scenario, WhatIfError, WhatIfResult
from quorate.software.entry import added

TIME_LIMIT = 60.0
"""In seconds."""


class WhatIfProcess:
    """Simulates one scenario at a time. Thread-safe.

    read        returns the live objects by resource, which must not change afterwards, and the cluster's time
    namespace   the only one that `read` knows; "" for all
    """

    def __init__(
        self, read: Callable[[], tuple[dict[str, list[Obj]], Instant]], namespace: str = "", seconds: float = TIME_LIMIT
    ) -> None:
        from quorate.system.processes import ChildProcess  # it loads asyncio, which no other rehearsal needs

        self._read, self._namespace, self._seconds = read, namespace, seconds
        self._child = ChildProcess("quorate.rehearse.what_if.child")

    def __call__(self, scenario: Scenario) -> WhatIfResult:
        """Raises WhatIfError."""
        from quorate.system.processes import ChildError

        objects, now = self._read()
        # Other threads get their turn between two objects.
        encoded = {
            r: [orjson.dumps(obj) for obj in objects[r]] for r in (*WHAT_IF_RESOURCES, "configmaps") if r in objects
        }
        try:
            output = self._child.run(pickle.dumps((scenario, encoded, now, self._namespace, added())), self._seconds)
        except ChildError as error:
            raise WhatIfError(f"the simulation failed: {error}. Try quorate rehearse --what-if") from None
        result: WhatIfResult | WhatIfError = pickle.loads(output)
        if isinstance(result, WhatIfError):
            raise result
        return result

    def close(self) -> None:
        """Stop the running simulation."""
        self._child.close()
