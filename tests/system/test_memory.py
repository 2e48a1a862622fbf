"""The garbage collector in a process that runs for long."""

import gc
import weakref

from quorate.system.memory import collect_now


def test_a_cycle_that_has_grown_old_is_freed():
    def cycle():
        pass

    cycle.itself, alive = cycle, weakref.ref(cycle)
    gc.collect(1)
    del cycle
    assert (collect_now() >= 60, alive()) == (True, None)
