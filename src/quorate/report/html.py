"""A document as a page that loads nothing, from the Jinja2 templates in templates/."""

import base64
import hashlib
from functools import cache
from importlib import resources
from typing import Any

from jinja2 import Environment, PackageLoader, StrictUndefined
from markupsafe import Markup

from quorate.model.redaction import sanitize
from quorate.report.document import Document, Figure, plain, spans, status, with_lists


def render(document: Document) -> str:
    style, script = _asset("page.css") + _asset("outages.css"), _asset("page.js")
    # The browser applies only the style and the script with these hashes.
    policy = f"default-src 'none'; style-src '{_hash(style)}'; script-src '{_hash(script)}'"
    template = _environment().get_template("page.html")
    return template.render(document=document, style=Markup(style), script=Markup(script), policy=Markup(policy))


def render_figure(figure: Figure) -> Markup:
    return Markup(_environment().get_template(figure.template).render(figure.variables))


@cache
def _environment() -> Environment:
    environment = Environment(
        loader=PackageLoader("quorate.report"),
        autoescape=True,
        finalize=_sanitized,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )
    environment.filters.update(
        spans=spans,
        plain=plain,
        status=status,
        with_lists=with_lists,
        figure=render_figure,
        kind=lambda block: type(block).__name__,
        percent=lambda share: f"{share * 100:.2f}%",
    )
    return environment


def _sanitized(value: Any) -> Any:
    """Every value that a template prints passes here, before it is escaped."""
    return sanitize(value) if isinstance(value, str) and not isinstance(value, Markup) else value


def _asset(name: str) -> str:
    return (resources.files("quorate.report") / "templates" / name).read_text("utf-8")


def _hash(text: str) -> str:
    return f"sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}"
