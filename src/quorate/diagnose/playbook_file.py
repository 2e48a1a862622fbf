"""Read a playbook from YAML. Errors name the line, since people write playbooks by hand.

name, title, source, kinds            its source document, and the kinds of workload that it applies to
alerts                                names of alerts that it handles, in any rule set
symptoms                              ids of symptoms (or stages of pods) that it handles if no alert is given
meaning                               a sentence or two
steps     [{does, checks: [...]}]
rules     [{id, says, checks: [...], within: 30m, causes: [...]}]  or  {id, says, pattern: persistence, within: 1h}
widen     {within: 1h, says, checks: [...]}
suspects  [{says, causes: [...], truth}]
mitigation [...]
"""

from collections.abc import Iterable

from quorate.diagnose import causes, checks
from quorate.diagnose.playbook import Playbook, Rule, Step, Suspect
from quorate.diagnose.symptoms import SYMPTOMS
from quorate.diagnose.workload import KINDS
from quorate.diagnose.yaml_map import YamlMap, read_map
from quorate.kube.clock import HOUR, MINUTE
from quorate.software import log_phrases
from quorate.software.log_phrases import Phrase, has_phrases

PATTERNS = ("persistence",)


def parse_folder(files: Iterable[tuple[str, bytes]]) -> tuple[tuple[Playbook, ...], tuple[Phrase, ...]]:
    """Return the playbooks and the phrases of logs in a user's (path, text) files. Raises PlaybookError."""
    books: list[Playbook] = []
    phrases: list[Phrase] = []
    for path, text in files:
        if has_phrases(text):
            phrases += log_phrases.parse(text, path)
        else:
            books.append(parse(text, path))
    return tuple(books), tuple(phrases)


def parse(text: str | bytes, where: str) -> Playbook:
    """Parse a playbook. `where` is the path for error messages. Raises PlaybookError."""
    top = read_map(text, where, "a playbook", PLAYBOOK)
    if not (steps := top.each("steps", "a step", STEP)) and not top.items("rules"):
        raise top.error(top.node, "a playbook needs steps (does, checks), rules, or both")
    widen = top.map("widen", "widen", WIDEN)
    return Playbook(
        name=top.text("name", needed=True),
        title=top.text("title") or top.text("name"),
        source=top.text("source"),
        kinds=top.names("kinds", "kind", tuple(KINDS)),
        alerts=top.texts("alerts"),
        symptoms=top.names("symptoms", "symptom", SYMPTOMS),
        meaning=top.text("meaning"),
        steps=tuple(Step(s.text("does", needed=True), s.names("checks", "check", checks.names())) for s in steps),
        rules=tuple(_rule(i, r) for i, r in enumerate(top.each("rules", "a rule", RULE), 1)),
        widen_within=widen.span("within", HOUR) if widen else HOUR,
        widen_summary=widen.text("says") if widen else "",
        widen_checks=widen.names("checks", "check", checks.names()) if widen else (),
        suspects=tuple(
            Suspect(s.text("says", needed=True), s.names("causes", "cause", _causes()), s.text("truth"))
            for s in top.each("suspects", "a suspicion", SUSPECT)
        ),
        mitigation=top.texts("mitigation"),
    )


PLAYBOOK = (
    "name",
    "title",
    "source",
    "kinds",
    "alerts",
    "symptoms",
    "meaning",
    "steps",
    "rules",
    "widen",
    "suspects",
    "mitigation",
)
STEP, RULE = ("does", "checks"), ("id", "says", "checks", "within", "causes", "pattern")
WIDEN, SUSPECT = ("within", "says", "checks"), ("says", "causes", "truth")


def _causes() -> tuple[str, ...]:
    return tuple(c.id for c in causes.load())


def _rule(number: int, rule: YamlMap) -> Rule:
    pattern = rule.names("pattern", "pattern", PATTERNS)
    return Rule(
        id=rule.text("id") or str(number),
        summary=rule.text("says", needed=True),
        checks=rule.names("checks", "check", checks.names(), needed=not pattern),
        within=rule.span("within", 30 * MINUTE),
        causes=rule.names("causes", "cause", _causes()),
        pattern=pattern[0] if pattern else "",
    )
