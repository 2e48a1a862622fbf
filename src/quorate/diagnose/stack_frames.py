"""The place in the code of an application that a stack trace in its log leads to."""

from collections.abc import Sequence

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.lines import LogLine

LIBRARIES = lazy_regex(
    r"^at (?:java|javax|jakarta|jdk|sun|kotlin|scala|reactor|com\.(?:sun|zaxxer|mysql|microsoft|oracle|fasterxml|google)|io\.(?:netty|quarkus|"
    r"agroal|micronaut|vertx|undertow)|org\.(?:apache|hibernate|springframework(?!\.samples)|postgresql|mariadb|jboss|eclipse|wildfly|jooq))\."
    r"|site-packages|dist-packages|/lib/python|node_modules|node:internal|/usr/local/go/"
)
PLACE = lazy_regex(r"^(?:at )?(.*?\([\w.$-]+:\d+\)|.*?:\d+(?::\d+)?\)?|File \".*?\", line \d+, in \S+)")


def own_frame(lines: Sequence[LogLine], text: str) -> str:
    """Return the first frame after the last line with this text that is no library's; "" if there is none."""
    at = max((i for i, line in enumerate(lines) if line.text == text), default=-1)
    seen = False
    for line in lines[at + 1 : at + 60] if at >= 0 else ():
        if line.is_frame or line.text.startswith("at "):
            seen = True
            if not LIBRARIES.search(line.text) and (place := PLACE.match(line.text)):
                return place[1]
        elif seen:
            break
    return ""
