"""What faults need from a world. `quorate.assemble` provides it."""

from collections.abc import Mapping
from typing import Protocol

from quorate.kube.api_resources import RESTMapper
from quorate.kube.clock import Duration, Instant
from quorate.kube.ports import Reader, Writer
from quorate.simulator.apiserver.admission.simulated_webhooks import WebhookRule
from quorate.simulator.loop import RandomStreams, SimulationLoop
from quorate.simulator.runtime.controller import Controller


class Runner(Protocol):
    """Runs one controller (quorate.simulator.runtime)."""

    controller: Controller

    def pause(self, reason: str = ...) -> None: ...

    def resume(self, reason: str = ...) -> None: ...

    def set_delay(self, delay: Duration) -> None: ...

    def restart(self) -> None: ...


class Manager(Protocol):
    @property
    def runners(self) -> Mapping[str, Runner]: ...


class SharedInformer(Protocol):
    lag: Duration

    def set_lag(self, lag: Duration) -> None: ...


class Server(Protocol):
    webhook_rules: tuple[WebhookRule, ...]
    rest_mapper: RESTMapper

    def set_webhook_rules(self, rules: tuple[WebhookRule, ...]) -> None: ...


class World(Protocol):
    rng: RandomStreams
    loop: SimulationLoop

    @property
    def manager(self) -> Manager: ...

    @property
    def informer(self) -> SharedInformer: ...

    @property
    def server(self) -> Server: ...

    @property
    def now(self) -> Instant: ...

    @property
    def reader(self) -> Reader: ...

    def client(self, user: str = ..., manager: str = ...) -> Writer: ...
