"""What the code knows about a server comes from its entry, also from a user's."""

from collections.abc import Iterator

import pytest

from quorate.kube.config import document
from quorate.model.leaders import has_leading_label
from quorate.simulator.nodes.simulated.clients import parse_calls
from quorate.software import servers
from quorate.software.configuration import configuration_of
from quorate.software.entry import Entry, adding, software_of

ENTRY = """
name: Example DB
leadership: elected
recognise: [{images: [exampledb, example-server]}]
server: {names: [exampledb], port: 7777, schemes: {exdb: 7777}, speaks: [http], programs: [exampled]}
failover: {leader-labels: {example.org/leads: "yes"}}
clients:
  dump-programs: [exampledump]
  errors: {refused: "no Example DB at {host}:{port} {code}"}
"""


@pytest.fixture
def example() -> Iterator[None]:
    assert not servers.at_port(7777)  # what was derived before must not stay
    with adding([software_of("example", document(ENTRY, "example.yaml").read(Entry), lambda _, name: name)]):
        yield
    assert not servers.at_port(7777)


pytestmark = pytest.mark.usefixtures("example")


def test_a_server_is_found_by_its_port_or_its_image() -> None:
    assert servers.at_port(7777) == ["exampledb", "exdb"]
    assert servers.at_port(7777, unless_speaks="http") == []
    assert servers.has_data({"image": "shop/store:1", "ports": [{"containerPort": 7777}]})
    assert [entry.id for entry in servers.entries_of({"image": "example-server:2"})] == ["example"]
    assert not servers.has_data({"image": "exampledb-exporter"})


def test_its_leader_is_found_by_its_label() -> None:
    assert has_leading_label({"metadata": {"labels": {"example.org/leads": "yes"}}})


def test_a_simulated_client_logs_its_words() -> None:
    (call,) = parse_calls("exdb://db")
    assert call.error("refused", "10.0.0.1", "") == "no Example DB at db:7777 {code}"
    assert call.error("timeout", "10.0.0.1", "") == "dial tcp 10.0.0.1:7777: i/o timeout"


@pytest.mark.parametrize(
    ("script", "image"), [("exampledump -h exampled", "dump"), ("exampled & exampledump", "exampledb")]
)
def test_a_container_that_only_dumps_is_no_server(script: str, image: str) -> None:
    container = {"name": "db", "image": "exampledb", "command": ["sh", "-c", script]}
    workload = {"metadata": {"name": "db"}, "spec": {"template": {"spec": {"containers": [container]}}}}
    assert configuration_of(workload).images == (image,)
