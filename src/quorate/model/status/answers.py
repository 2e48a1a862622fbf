"""Read what a member has replied: its state, or why there is none."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Literal

import msgspec

from quorate.kube import Obj
from quorate.model.redaction import sanitize, sanitize_data
from quorate.model.status.calls import TIMED_OUT, pod_variable
from quorate.software.queries import MemberState, Status
from quorate.software.templates import TemplateError, render

Outcome = Literal[
    "answered",
    "not-running",
    "down",
    "timeout",
    "denied",
    "forbidden",
    "missing-tool",
    "cut",
    "unreachable",
    "unreadable",
    "not-asked",
]
OUTCOMES: Mapping[Outcome, str] = {
    "answered": "answered",
    "not-running": "is not running",
    "down": "refuses connections",
    "timeout": "did not answer in time",
    "denied": "refused the login",
    "forbidden": "may not be queried",
    "missing-tool": "has no client to query it with",
    "cut": "lost the connection while answering",
    "unreachable": "cannot be reached through the API server",
    "unreadable": "gave an answer that was not understood",
    "not-asked": "was not queried",
}
"""Each completes a sentence that begins with the name of the member."""
DOWN: frozenset[Outcome] = frozenset({"not-running", "down"})
"""The member certainly does not serve. After the other failures that is unknown."""
Source = Literal["members", "operator", "labels", "lock", "prometheus", "simulation"]

MISSING_TOOL = r"executable file not found|exec: .{0,300}no such file or directory|: (?:command )?not found$"
"""What runc, crun and shells say."""
FIELD = r"(?m)^[ \t]*+([\w.][\w. /-]*+)(?:[ \t]*[:=]|\t)[ \t]*([^\r\n]*)"
MAX_DETAIL, MAX_TEXT = 200, 500
"""Characters in the reason for a failure, and in a text of a state."""
MAX_SEARCHED = 4096
"""Errors are looked for in so many characters at each end of an output, as an entry's patterns may take quadratic time."""
MAX_NOT_JSON = 100
"""Lines that only begin like JSON, such as "[warning]". Each costs a pass over the text."""


class Reply(msgspec.Struct, frozen=True, omit_defaults=True):
    """The raw result of one request. `outcome` is "answered" if it ran to its end, whatever its exit code; `status` is HTTP's."""

    outcome: Outcome = "answered"
    text: str = ""
    stderr: str = ""
    status: int = 0

    @property
    def lacks_tool(self) -> bool:
        return not self.text.strip() and re.search(MISSING_TOOL, _ends(self.stderr), re.MULTILINE) is not None


class Answer(msgspec.Struct, frozen=True, omit_defaults=True):
    """What is known of a member at one time. Its texts are masked, and safe to print.

    state    None unless the member has answered, or another `source` knows its role
    detail   the reason, if it has not answered
    gaps     the queries that failed although others gave a state, each with the reason
    retried  whether a second query has timed out, too
    """

    outcome: Outcome = "answered"
    state: MemberState | None = None
    detail: str = ""
    source: Source = "members"
    gaps: tuple[str, ...] = ()
    retried: bool = False

    @property
    def failure(self) -> str:
        """E.g. "refused the login: WRONGPASS"."""
        return OUTCOMES[self.outcome] + (f": {self.detail}" if self.detail else "")


Answers = Mapping[tuple[str, str], Sequence[Answer]]
"""(namespace, pod) -> its answers, oldest first. A member is asked again if one answer cannot show whether it keeps up."""


def answer_from(status: Status, pod: Obj, replies: Mapping[str, Reply]) -> Answer:
    """Return the answer of a member from the replies to its queries, by name. One that did not fit the pod is missing."""
    failures = {name: failure for name, reply in replies.items() if (failure := failure_of(status, reply))}
    outcomes = dict.fromkeys(replies, "answered") | {name: failure.outcome for name, failure in failures.items()}
    variables = {
        name: {**_decoded(replies.get(name, Reply())), "outcome": outcomes.get(name, "not-asked")}
        for name in status.queries
    }
    try:
        state = state_from(status.state, {**variables, "pod": pod_variable(pod)})
    except (TemplateError, msgspec.ValidationError, RecursionError) as error:
        output = _line(next((r.stderr or r.text for r in replies.values() if r.stderr or r.text), "")) or "nothing"
        return next(iter(failures.values()), Answer("unreadable", detail=f"{output} ({_line(str(error))})"))
    return Answer(state=state, gaps=tuple(f"{name}: {failure.failure}" for name, failure in failures.items()))


def state_from(template: Mapping[str, Any], variables: Mapping[str, Any]) -> MemberState:
    """Return the value of a template, with its texts masked. Raises TemplateError, msgspec.ValidationError."""
    fields = render(template, variables) or {}
    return msgspec.convert(_tidied(sanitize_data(fields)), MemberState, strict=False)


def _tidied(value: Any) -> Any:
    """Leave out empty texts, and make one short line of the others: they become cells, messages and labels of metrics."""
    if isinstance(value, dict):
        return {key: tidy for key, item in value.items() if (tidy := _tidied(item)) != ""}
    if isinstance(value, list):
        return [tidy for item in value if (tidy := _tidied(item)) != ""]
    return " ".join(value.split())[:MAX_TEXT] if isinstance(value, str) else value


def failure_of(status: Status, reply: Reply) -> Answer | None:
    """Return why a query has failed; None if it has not."""
    if reply.lacks_tool:
        return Answer("missing-tool", detail=_line(reply.stderr, MISSING_TOOL))
    output = f"{_ends(reply.stderr)}\n{_ends(reply.text)}"
    for outcome, pattern in status.errors.items():
        if re.search(pattern, output, re.MULTILINE):
            return Answer(outcome, detail=_line(output, pattern))
    if TIMED_OUT in reply.stderr:
        return Answer("timeout")
    return None if reply.outcome == "answered" else Answer(reply.outcome, detail=_line(reply.stderr))


def _ends(text: str) -> str:
    """Return the text without the middle of a long one. The end begins with a line: a secret is not recognised without its name."""
    if len(text) <= 2 * MAX_SEARCHED:
        return text
    return "\n".join((text[:MAX_SEARCHED].rpartition(" ")[0], *text[-MAX_SEARCHED:].split("\n")[1:]))


def _line(text: str, pattern: str = r"\S") -> str:
    """Return the last line that matches, as clients print their warnings first."""
    line = next((line for line in reversed(_ends(text).splitlines()) if re.search(pattern, line)), "")
    line = sanitize(line.strip())
    return line if len(line) <= MAX_DETAIL else f"{line[: MAX_DETAIL // 2]} ... {line[-MAX_DETAIL // 2 :]}"


def _decoded(reply: Reply) -> dict[str, Any]:
    # A part of an answer could pass for a whole one: a list of members that ends early, say.
    text = reply.text if reply.outcome == "answered" and TIMED_OUT not in reply.stderr else ""
    pairs = [(key.rstrip(), value.strip()) for key, value in re.findall(FIELD, text)]
    records: list[dict[str, str]] = []
    for key, value in pairs:
        if not records or key in records[-1]:
            records.append({})
        records[-1][key] = value
    decoded = {"json": list(_documents(text)), "fields": dict(pairs), "records": records}
    return {"text": text, "stderr": reply.stderr, "status": reply.status, **decoded}


def _documents(text: str) -> Iterator[Any]:
    """Yield the JSON objects and lists that begin a line."""
    decoder, end, failures = json.JSONDecoder(), 0, 0
    for start in re.finditer(r"(?m)^[{\[]", text):
        if start.start() >= end:
            try:
                document, end = decoder.raw_decode(text, start.start())
            except (ValueError, RecursionError):
                if (failures := failures + 1) > MAX_NOT_JSON:
                    return
                continue
            yield document
