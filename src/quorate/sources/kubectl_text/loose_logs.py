"""Lines that a program logged, pasted without the command that printed them, and what people write around them."""

import re
from collections.abc import Iterable, Iterator, Sequence

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.quoted_errors import COMPLAINT, complaints, is_known, message_within
from quorate.sources.kubectl_text.blocks import LOG_LINE, Block
from quorate.sources.kubectl_text.event_messages import PASSED, PASSES

_QUOTES = " `*\"'“”„«»"
_PROBE = lazy_regex(r"\b(?:Readiness|Liveness|Startup) probe (?:failed|errored)")
"""What the kubelet says, and no container."""
_HEADING = lazy_regex(r"#{1,6} ")
_PERSON = lazy_regex(
    r"\bI(?:['’](?:m|ve|d|ll))? [a-z]|\b(?:my|our|we)(?:['’]\w+)? [a-z]|^\W*(?:thank|please help|hello|hi\b|any ideas?)"
    r"|^\W*(?:how|what|why|where|does|do|can|could|should|has|any\w*)\b[^:]*\?",
    re.I,
)
"""Somebody speaks of what happened to them, or asks."""
_OF_THE_START = lazy_regex(
    r"(?:\b(?:error|failed|unable|invalid)\b.*)?"
    r"(?:did not receive metrics for|no metrics (?:to serve|returned)|unable to (?:get|fetch) metrics).*",
    re.I,
)
"""What is said of pods until their first measurement."""
_PARTS = lazy_regex(r"(?<=[.!?]) (?=[A-Z])")
_STEP = lazy_regex(r"\d{1,2}[.)] [A-Z]")
_SENTENCES = lazy_regex(r"[a-z)`][.!?] [A-Z][a-z]* ")
"""Where a sentence ends and another begins. Programs print few in a line."""
_REMARK = lazy_regex(r"[A-Z][a-z]*(?: [a-z-]+){2,}\.$")
_PRINTED = lazy_regex(r"^[\w./-]+: line \d+: |\bexited with code \d")
"""What shells and start scripts print: beside the log of a pod, it is a part of that."""
_INTRODUCTION = lazy_regex(
    r"\b(?:following|this|these|below|here|get|getting|says?|see|shows?)\b[^:]{0,60}:\W*$|\b(?:following|below) error\W*$",
    re.I,
)
"""The message comes below."""
_QUOTATION = lazy_regex(r"`([^`]{12,})`|\"([^\"]{12,})\"|“([^”]{12,})”|(?::|=>|->) +(?![`\"“])(\S+ \S+ \S.*)$")
"""What a sentence quotes: at least a few words."""


def said_by_programs(block: Block) -> Iterator[str]:
    """Yield the lines of a block that a program can have printed: what people write themselves is left out, but what they quote."""
    for line in block.lines:
        text = line.strip(_QUOTES)
        if _PROBE.search(text):
            continue
        if block.fenced or LOG_LINE.match(line):
            yield line
        elif LOG_LINE.match(text):
            yield text
        elif _HEADING.match(line) or PASSED.search(text):
            continue
        elif _PERSON.search(text) or _INTRODUCTION.search(text) or _is_told(text):
            yield from (next(filter(None, found)) for found in _QUOTATION.findall(line))
        elif _REMARK.match(text) and not COMPLAINT.search(text) and not is_known(text):
            continue
        elif text:
            yield line.strip("`* ") if line[:1] in "`* " else line.strip("“”")


def _is_told(text: str) -> bool:
    """Whether it is a step of a description, or a paragraph."""
    return _STEP.match(text) is not None or (len(text) > 200 and len(_SENTENCES.findall(text)) > 1)


def loose_log(blocks: Sequence[Block], *, alone: bool) -> tuple[str, bool]:
    """Return the log in a text that no command printed, and whether it is only a sentence; "" if there is none.

    `alone`: nothing else was read, so that an error counts that no phrase knows. What explains it in a configuration follows.
    """
    text, is_sentence = _loose_log(blocks, alone=alone)
    if any(PASSES.search(line) for b in blocks if not b.fenced for line in b.lines):
        text = _OF_THE_START.sub("", text)
    manifests = [b for b in blocks if b.form == "manifest" and not b.is_understood and b.text not in text]
    causes = [line for b in manifests for line in b.lines if is_known(line)]
    return "\n".join(filter(None, [text, *causes])), is_sentence


def _loose_log(blocks: Iterable[Block], *, alone: bool) -> tuple[str, bool]:
    texts = [b for b in blocks if b.form != "log" and not b.is_understood and b.text.strip()]
    logged = _joined([b for b in texts if any(LOG_LINE.match(line.strip(_QUOTES)) for line in b.lines)])
    fenced = _joined([b for b in texts if b.fenced or b.form == "manifest"])
    for text in (logged, fenced):
        if text and is_known(text):
            return _what_counts(text), False
    prose = _joined([b for b in texts if not b.fenced])
    headings = "\n".join(_HEADING.sub("", line) for b in texts for line in b.lines if _HEADING.match(line))
    quoted = "\n".join(line for line in headings.split("\n") if LOG_LINE.match(line))
    if quoted and is_known(quoted):
        return quoted, False
    printed = "\n".join(line for line in prose.split("\n") if _PRINTED.search(line))
    if printed and is_known(printed):
        return printed, False
    for text in (prose, headings):
        if text and is_known(text):
            # What people write around a message does not follow it in a log, nor settle it.
            return "\n".join(filter(is_known, text.split("\n"))) or text, True
    complaining = [text for text in (logged, fenced) if text and (text is logged or COMPLAINT.search(text))]
    within = (message_within(part) for b in texts if not b.fenced for line in b.lines for part in _PARTS.split(line))
    if found := next(filter(None, (*complaining, *within)), ""):
        return found, False
    if not alone:
        return "", False
    # People may name a message within their own words.
    known = "\n".join(line for block in texts for line in block.lines if is_known(line))
    if known:
        return known, True
    return next(filter(None, ("\n".join(complaints(prose.split("\n"))), fenced, prose)), ""), False


def _what_counts(text: str) -> str:
    """Return the complaints of an answer in single words, such as CLUSTER INFO: it is no log, where only the last lines count."""
    lines = text.split("\n")
    is_answer = sum(" " not in line.strip() for line in lines) > len(lines) / 2
    return ("\n".join(complaints(lines)) if is_answer else "") or text


def _joined(blocks: Sequence[Block]) -> str:
    return "\n".join(line for block in blocks for line in said_by_programs(block))
