"""Runs all controllers of a world on one simulation loop: each change enqueues keys of the controllers that watch it."""

from collections.abc import Callable

from quorate.kube import Obj
from quorate.kube.ports import Writer
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.runtime.controller import Controller, Keys
from quorate.simulator.runtime.executor import PlanExecutor
from quorate.simulator.runtime.informer import SharedInformer
from quorate.simulator.runtime.recorder import EventRecorder
from quorate.simulator.runtime.runner import Runner


class Manager:
    """The controllers of a world (controller-runtime: manager.Manager)."""

    def __init__(
        self,
        loop: SimulationLoop,
        informer: SharedInformer,
        controllers: tuple[Controller, ...],
        writer_for: Callable[[Controller], Writer],
        recorder: EventRecorder,
    ) -> None:
        self.loop, self.informer = loop, informer
        self.runners: dict[str, Runner] = {}
        self._watches: dict[str, list[tuple[Runner, Keys]]] = {}
        for controller in controllers:
            if controller.name in self.runners:
                raise ValueError(f"two controllers are named {controller.name!r}")
            executor = PlanExecutor(controller.name, writer_for(controller), recorder)
            runner = self.runners[controller.name] = Runner(controller, loop, informer, executor)
            for index in controller.indexes:
                informer.cache.add_index(index.resource, index.name, index.values)
            for view in controller.views:
                informer.cache.add_view(view)
            for watch in controller.watches:
                self._watches.setdefault(watch.resource, []).append((runner, watch.keys))
        informer.subscribe(self._on_change)

    def start(self) -> None:
        """Enqueue keys for all existing objects."""
        cache = self.informer.cache
        for resource in sorted(cache.resources()):
            for obj in cache.list(resource):
                self._on_change(resource, None, obj)

    def _on_change(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        cache = self.informer.cache
        for runner, keys in (*self._watches.get(resource, ()), *self._watches.get("*", ())):
            try:
                found = keys(cache, old, new)
                if found:
                    runner.queue.add_all(found)
            except Exception as error:
                runner.warn_of_watch(resource, new or old or {}, error)

    @property
    def is_idle(self) -> bool:
        return all(runner.is_idle for runner in self.runners.values())
