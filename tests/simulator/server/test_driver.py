"""The event loop runs even if the world is always busy."""

import asyncio
import time

from quorate.kube.clock import SECOND, Clock
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.server.driver import SLICE, Driver
from quorate.system.wall_clock import WallClock


class Storm:
    """A world in which the next call is always due at once."""

    def __init__(self) -> None:
        self.loop, self.calls = SimulationLoop(Clock(SECOND)), 0
        self.loop.call_soon(self.call)

    def call(self) -> None:
        self.calls += 1
        time.sleep(0.001)
        self.loop.call_soon(self.call)


def test_a_new_call_wakes_a_sleeping_world() -> None:
    driver = Driver(SimulationLoop(Clock(SECOND)), WallClock(SECOND))

    async def schedule() -> None:
        running = asyncio.ensure_future(driver.run())
        for _ in range(2):
            await asyncio.sleep(0.001)
            called = asyncio.Event()
            driver.simulation_loop.call_later(86_400 * SECOND, called.set)
            driver.simulation_loop.call_soon(called.set)
            driver.wake_for_new_calls()
            await asyncio.wait_for(called.wait(), 300)
        running.cancel()

    asyncio.run(schedule())


def test_the_requests_of_one_turn_wait_for_one_slice_of_a_busy_world() -> None:
    storm = Storm()
    driver = Driver(storm.loop, WallClock(SECOND))
    driver.catch_up()
    calls = storm.calls
    driver.catch_up()
    assert storm.calls == calls > 0


def test_requests_are_handled_while_the_world_never_rests() -> None:
    storm = Storm()
    driver = Driver(storm.loop, WallClock(SECOND))

    async def handle_requests() -> list[float]:
        running, waits = asyncio.ensure_future(driver.run()), []
        for _ in range(5):
            start = time.perf_counter()
            await asyncio.sleep(0)
            driver.catch_up()
            waits.append(time.perf_counter() - start)
        running.cancel()
        return waits

    waits = asyncio.run(handle_requests())
    assert storm.calls > 50, "the world goes on"
    assert min(waits) < 6 * SLICE, f"a request waited {min(waits):.2f} s"
