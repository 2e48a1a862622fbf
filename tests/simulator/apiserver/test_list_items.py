"""Long lists, which reuse the JSON of earlier ones, have the same bytes as short ones."""

from unittest.mock import patch

from hypothesis import given, settings
from hypothesis import strategies as st
from tests.simulator.apiserver.conftest import CONFIG_MAPS, TABLE, ApiClient, config_map

from quorate.kube.clock import SECOND
from quorate.kube.sized_cache import SizedCache
from quorate.simulator.apiserver import list_items, respond, table_rows

METADATA = "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"
QUERIES = ({}, {"limit": "5"}, {"labelSelector": "l=1"}, {"includeObject": "None"}, {"includeObject": "Object"})
STEPS = st.tuples(st.integers(0, 15), st.sampled_from(["0", "1", None]), st.sampled_from(QUERIES))


def fill(api: ApiClient, count: int) -> None:
    for number in range(count):
        api.post(CONFIG_MAPS, config_map(f"c-{number}"))


@settings(max_examples=20, deadline=None)
@given(st.lists(STEPS, min_size=5, max_size=20))
def test_a_list_does_not_depend_on_earlier_ones(steps: list[tuple[int, str | None, dict[str, str]]]) -> None:
    api = ApiClient()
    fill(api, 10)
    for number, label, query in steps:
        name = f"c-{number}"
        if label is None:
            api.raw("DELETE", f"{CONFIG_MAPS}/{name}")
        elif api.raw("POST", CONFIG_MAPS, config_map(name)).code == 409:
            api.patch(f"{CONFIG_MAPS}/{name}", {"metadata": {"labels": {"l": label}}})
        for accept in ("", TABLE, METADATA):
            request = "GET", CONFIG_MAPS, None, query, {"accept": accept}
            short = api.raw(*request)
            with (
                patch.object(respond, "PART_OBJECTS", 0),
                patch.object(list_items, "PART_OBJECTS", 3),
                patch.object(table_rows, "PART_ROWS", 3),
            ):
                long = api.raw(*request)
                with (
                    patch.object(list_items, "_PARTS", SizedCache(0)),
                    patch.object(table_rows, "_PARTS", SizedCache(0)),
                ):
                    assert long.content == api.raw(*request).content
            assert long.body == short.body


def test_only_the_part_with_a_change_is_made_again(api: ApiClient) -> None:
    fill(api, 400)
    before = api.raw("GET", CONFIG_MAPS).content[1:-1]
    api.patch(f"{CONFIG_MAPS}/c-7", {"data": {"k": "v"}})
    after = api.raw("GET", CONFIG_MAPS).content[1:-1]
    assert len(after) > 1 and sum(old is not new for old, new in zip(before, after, strict=True)) == 1


def test_rows_are_made_again_when_their_ages_change(api: ApiClient) -> None:
    fill(api, 200)
    request = "GET", CONFIG_MAPS, None, {}, {"accept": TABLE}
    before, again = api.raw(*request), api.raw(*request)
    assert all(old is new for old, new in zip(before.content[1:-1], again.content[1:-1], strict=True))
    api.server.loop.run(api.server.loop.now() + 7 * SECOND)
    assert api.raw(*request).body == before.body.replace(b'"0s"]', b'"7s"]') != before.body
