"""A watch that is found by an index gets the same events as one that sees every change."""

from unittest.mock import patch

from hypothesis import given, settings
from hypothesis import strategies as st
from tests.simulator.apiserver.conftest import CONFIG_MAPS, ApiClient, config_map

from quorate.simulator.apiserver.listing import SelectionPredicate

SELECTORS = (
    {"labelSelector": "l=1"},
    {"labelSelector": "l==1"},
    {"labelSelector": "l="},
    {"labelSelector": "l in (0,1)"},
    {"labelSelector": "l!=1"},
    {"labelSelector": "l in (0),!m"},
    {"fieldSelector": "metadata.name=a"},
    {"fieldSelector": "metadata.name!=a", "labelSelector": "l=0"},
    {"fieldSelector": "metadata.name==b", "labelSelector": "l"},
)


@settings(max_examples=25, deadline=None)
@given(st.lists(st.tuples(st.sampled_from("ab"), st.sampled_from(["0", "1", "", None, "delete"])), min_size=5))
def test_the_index_changes_no_event(steps: list[tuple[str, str | None]]) -> None:
    api = ApiClient()
    indexed: list[list[bytes]] = [[] for _ in SELECTORS]
    plain: list[list[bytes]] = [[] for _ in SELECTORS]
    queries = [{"watch": "1", **selector} for selector in SELECTORS]
    watches = [api.stream(CONFIG_MAPS, query, lines.append) for query, lines in zip(queries, indexed, strict=True)]
    assert api.server.store.watchers == 3, "the index, and the two that select no single value"
    with patch.object(SelectionPredicate, "exact_term", return_value=None):
        watches += [api.stream(CONFIG_MAPS, query, lines.append) for query, lines in zip(queries, plain, strict=True)]
    for name, label in steps:
        if label == "delete":
            api.raw("DELETE", f"{CONFIG_MAPS}/{name}")
        else:
            api.raw("POST", CONFIG_MAPS, config_map(name))
            api.patch(f"{CONFIG_MAPS}/{name}", {"metadata": {"labels": {"l": label}}})
    assert indexed == plain
    for watch in watches:
        watch.close()
    assert api.server.store.watchers == 0
