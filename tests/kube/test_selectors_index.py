"""The index finds what trying every selector finds, in the same order."""

from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.selectors import SelectorIndex, selector

KEYS, VALUES = st.sampled_from("abc"), st.sampled_from("xy")
LABELS = st.dictionaries(KEYS, VALUES)
EXPRESSIONS = st.fixed_dictionaries(
    {"key": KEYS, "operator": st.sampled_from(["In", "NotIn"]), "values": st.lists(VALUES, min_size=1)}
)
SELECTORS = st.none() | st.fixed_dictionaries(
    {"matchLabels": LABELS, "matchExpressions": st.lists(EXPRESSIONS, max_size=2)}
)


@given(st.lists(SELECTORS), LABELS)
def test_finds_what_matches(specs: list[dict[str, Any] | None], labels: dict[str, str]) -> None:
    objects = [(selector(spec), {"number": i}) for i, spec in enumerate(specs)]
    assert SelectorIndex(objects).matching(labels) == [o for s, o in objects if s.matches(labels)]
