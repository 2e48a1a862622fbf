"""Runs a simulated cluster from the event loop, on a wall clock that can be sped up or advanced."""

import asyncio
from collections.abc import Callable
from time import perf_counter

from quorate.kube.clock import Duration, Instant
from quorate.simulator.loop import SimulationLoop
from quorate.system.wall_clock import WallClock

SLICE = 0.05
"""Seconds that the cluster runs before the event loop gets a turn: a busy cluster delays each request by no more than that."""
CALLS = 20
"""Simulated calls between two looks at the time."""


class Driver:
    def __init__(self, simulation_loop: SimulationLoop, wall: WallClock) -> None:
        self.simulation_loop, self.wall = simulation_loop, wall
        self._sleeping: asyncio.Future[None] | None = None
        self._sleeping_until: Instant | None = None
        self._is_behind = False

    def catch_up(self) -> None:
        """Run what is due before a request is handled, at most one slice for all requests of one turn of the event loop."""
        if not self._is_behind and not self.simulation_loop.run(self.wall.target(), 0):
            self._is_behind = not self._run_slice()

    def _run_slice(self) -> bool:
        """Run what is due, at most for one slice. Return whether nothing more is due."""
        target, end = self.wall.target(), perf_counter() + SLICE
        while not self.simulation_loop.run(target, CALLS):
            if perf_counter() >= end:
                return False
        return True

    def wake(self) -> None:
        """Wake `run`: new calls may be due."""
        if self._sleeping is not None and not self._sleeping.done():
            self._sleeping.set_result(None)

    def wake_for_new_calls(self) -> None:
        """Wake `run` unless it sleeps until the next call anyway."""
        if self.simulation_loop.next_due() != self._sleeping_until:
            self.wake()

    async def run(self) -> None:
        """Run the cluster until cancelled."""
        while True:
            self._is_behind = False
            if not self._run_slice():
                await asyncio.sleep(0)
                continue
            due = self.simulation_loop.next_due()
            wait = 3600.0 if due is None else self.wall.seconds_until(due)
            if wait <= 0:
                await asyncio.sleep(0)
                continue
            self._sleeping_until = due
            await self._sleep(wait)

    async def _sleep(self, seconds: float) -> None:
        """Sleep until `wake` is called. (asyncio.wait_for may lose a cancellation that arrives at the same time.)"""
        loop = asyncio.get_running_loop()
        self._sleeping = loop.create_future()
        timer = loop.call_later(seconds, self.wake)
        try:
            await self._sleeping
        finally:
            timer.cancel()
            self._sleeping = None

    async def advance(self, by: Duration) -> Instant:
        """Advance the clock, wait until the cluster has caught up, and return the simulated time."""
        self.wall.advance(by)
        target = self.wall.target()
        self.wake()
        while self.simulation_loop.now() < target:
            await asyncio.sleep(0.001)
        return self.simulation_loop.now()

    def align_clock(self) -> None:
        """Advance the wall clock to the simulated time if the cluster ran ahead of it."""
        self.wall.advance(max(0, self.simulation_loop.now() - self.wall.target()))

    async def fast_forward_until(self, holds: Callable[[], bool], within: Duration) -> bool:
        """Run the cluster as fast as possible until `holds()`, for at most `within` of its time. Return whether it holds.

        Requests are handled in between.
        """
        deadline = self.simulation_loop.now() + within
        while True:
            held, end = holds(), perf_counter() + SLICE
            while not held and perf_counter() < end:
                due = self.simulation_loop.next_due()
                if due is None or due > deadline:
                    self.simulation_loop.run(deadline)
                    self.align_clock()
                    return holds()
                self.simulation_loop.step()
                held = holds()
            self.align_clock()
            if held:
                return True
            await asyncio.sleep(0)
