"""What all pages share: the document with its style and script, tables, and the sign of a verdict."""

import base64
import hashlib
from collections.abc import Iterable, Sequence
from importlib import resources

from quorate.rehearse.report.page.markup import Markup, join, tag

SIGNS = {"pass": "✓", "degraded": "!", "fail": "✗", "skipped": "–"}


def document(title: str, *body: str, style: str = "") -> str:
    """Return a page that loads nothing. `style`: rules in addition to page.css."""
    style, script = _asset("page.css") + style, _asset("page.js")
    policy = f"default-src 'none'; style-src '{_hash(style)}'; script-src '{_hash(script)}'"
    head = join(
        Markup('<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">'),
        Markup(f'<meta http-equiv="Content-Security-Policy" content="{policy}">'),
        tag("title", title),
        tag("style", Markup(style)),
    )
    whole = tag("html", tag("head", head), tag("body", *body, tag("script", Markup(script))), lang="en")
    return f"<!doctype html>\n{whole}\n"


def _asset(name: str) -> str:
    return (resources.files("quorate.rehearse.report.page") / name).read_text("utf-8")


def _hash(text: str) -> str:
    """The browser applies only the style and the script with these hashes, and loads nothing."""
    return f"sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}"


def badge(verdict: str, text: str = "") -> Markup:
    return tag(
        "span", tag("span", f"{SIGNS[verdict]} ", aria_hidden="true"), text or verdict, class_=f"badge {verdict}"
    )


def copyable(title: str, code: str) -> Markup:
    """Return code with a button that copies it."""
    button = tag("button", "Copy", type="button", hidden=True)
    return tag("div", tag("p", f"{title} ", button), tag("pre", code, tabindex=0), class_="yaml")


def table(headings: Sequence[str], rows: Iterable[Sequence[str]], class_: str | None = None) -> Markup:
    head = tag("thead", tag("tr", *(tag("th", h, scope="col") for h in headings)))
    body = tag("tbody", *(tag("tr", *(tag("td", cell) for cell in row)) for row in rows))
    return tag("div", tag("table", head, body, class_=class_), class_="wide")
