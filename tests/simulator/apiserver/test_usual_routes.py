"""The shortcut for usual paths finds the same routes as the general parser."""

from itertools import product

from quorate.kube.api_resources import RESTMapper
from quorate.simulator.apiserver.route import _parse_any_route, parse_route


def test_the_shortcut_changes_nothing() -> None:
    mapper = RESTMapper()
    roots = ("/api/v1", "/apis/apps/v1", "/apis/v1", "/apis//v1", "/api/apps/v1", "/api/v1/watch", "/api/watch")
    words = ("pods", "statefulsets", "nodes", "namespaces", "status", "finalize", "watch", "a\n", "")
    for root, length in product(roots, range(4)):
        for rest in product(words, repeat=length):
            path = "/".join((root, "namespaces", *rest))
            assert parse_route(mapper, path) == _parse_any_route(mapper, path), path
