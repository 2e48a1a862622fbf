"""Log phrases that report a recovery, and those that negate it."""

import re

from quorate.kube.regexes import lazy_regex

CONNECTED = lazy_regex(
    r"\b(re)?connected\b|connection (re-?)?(established|stored)|\bresolved\b|\brecovered\b|back online|alarm .*cleared|"
    r"\b(retry|attempt|try) \d* ?succeeded",
    re.I,
)
THERE = lazy_regex(
    r"\b(is (up|back|there|available|reachable|open)|answers|answered|responds|joined|discovered|successfully|reached|ok|succeeded)\b",
    re.I,
)
WORKS = lazy_regex(r"\b(open|established|consuming|subscribed|handled|processed|synced|loaded|applied)\b", re.I)
AILING = lazy_regex(r"\b(slow|retry\w*|again|timeout|timed|lag|no|0|5\d\d)\b|exception", re.I)
WAITS = lazy_regex(r"(still )?waiting for ", re.I)
SERVING = lazy_regex(r"\b(listening|serving|accepting|started(?! by\b)|ready)\b", re.I)
NOT = lazy_regex(
    r"\b(not|never|un\w+|fail\w*|error|cannot|can't|dis(?!k\b|cover)\w+|until|waiting|wait|without)\b|\?\s*$", re.I
)
