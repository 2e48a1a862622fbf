"""HTML and SVG elements. Text becomes markup nowhere: it is escaped unless it is the result of `tag`."""

from html import escape
from typing import Any


class Markup(str):
    """Text that is markup already."""


def tag(name: str, *children: str, **attributes: Any) -> Markup:
    """Return an element, e.g. tag("text", "a < b", class_="time", text_anchor="end").

    An attribute that is True has no value; one that is None or False is left out.
    """
    words = [name]
    for key, value in attributes.items():
        if value is not None and value is not False:
            key = key.rstrip("_").replace("_", "-")
            words.append(key if value is True else f'{key}="{escape(str(value))}"')
    return Markup(f"<{' '.join(words)}>{join(*children)}</{name}>")


def join(*children: str) -> Markup:
    return Markup("".join(c if isinstance(c, Markup) else escape(c) for c in children))
