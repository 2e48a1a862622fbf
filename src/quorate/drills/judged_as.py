"""Says in one sentence by which rules an application is judged, and where they come from."""

from quorate.drills.application_spec import ApplicationSpec
from quorate.drills.durations import short_duration
from quorate.drills.models.rules import Range
from quorate.drills.unavailability import join_words
from quorate.kube.clock import SECOND
from quorate.kube.times import duration_text
from quorate.software.recognition import Value


def judged_as(spec: ApplicationSpec) -> str:
    """Return e.g. "Patroni; one of 3 is enough, takeover after 21s to 31s (ttl 30s, from ConfigMap patroni)"."""
    if not spec.is_known:
        kept = " and keep their volumes" if spec.has_volumes else "; without volumes they keep nothing"
        return f"{spec.software.name}: only by whether its members run{kept} (--as names it, --quorum says how many must serve)"
    if spec.software.without_it:
        return f"{spec.software.name}; it holds no data, and the others go on without it"
    parts = [who_must_serve(spec)]
    if spec.recognised.cache_by:
        parts.append(f"a cache, as {spec.recognised.cache_by.partition(': ')[0]} lets it drop its data")
    if spec.stores:
        parts.append(f"depends on {join_words(spec.stores)}")
    if spec.restart_needs_a_person:
        parts.append("a restarted member waits for a person")
    if takeover := _takeover(spec):
        parts.append(takeover)
    settings = _settings(spec)
    by = spec.recognised.by
    guess = f", as its {by} suggest" if by.startswith("ports ") else ""
    text = f"{spec.software.name}{guess}; {', '.join(parts)}{f' ({settings})' if settings else ''}"
    return f"{text}. Assumed: {assumption}" if (assumption := _assumption(spec)) else text


def _assumption(spec: ApplicationSpec) -> str:
    """What is assumed of the software since nothing in the manifests and no setting of the user tells it."""
    copies = spec.recognised.settings.get(spec.software.copies)
    if spec.is_single or (copies is not None and copies.where) or spec.recognised.found(spec.software.known_if):
        return ""
    return spec.software.assumes


def who_must_serve(spec: ApplicationSpec) -> str:
    """Return e.g. "2 of 3 must serve"."""
    rules, total = spec.rules, len(spec.members)
    data = total - len(rules.arbiters)
    if total == 1:
        return "a single server: nobody takes over" if spec.holds_data else "a single server without data"
    if rules.leadership == "fixed":
        return f"only {spec.members[0].name} takes writes, and nobody takes over"
    if rules.leadership == "separate":
        if spec.holds_data:
            return f"{total} separate servers, each with data of its own"
        return f"one of {total} is enough, without data"
    if rules.shards:
        return _shards(total, rules.shards)
    if rules.shrinks:
        return f"a majority of {total} must serve, without those that stopped cleanly"
    if rules.arbiters and spec.software.watchers:
        return f"{_needed(rules.quorum, data)} ({voters_needed(spec)} for a takeover)"
    if rules.arbiters and rules.has_leader:
        return _needed(rules.votes, total)
    text = _needed(rules.quorum, data)
    if rules.arbiters:
        voters = total - len(rules.no_vote)
        text = f"{_number(rules.quorum)} of the {data} with data and {rules.votes} of the {voters} that vote must serve"
    if spec.software.writes_anywhere:
        text += " for new data"
    if (rules.has_leader or rules.takeover) and rules.votes > rules.quorum and not rules.arbiters:
        text += f" ({rules.votes} for a takeover)"
    if rules.copies:
        whole = "" if spec.software.writes_anywhere else " for all data"
        text += f"{whole} (each piece has {_copies(rules.copies)})"
    return text


def voters_needed(spec: ApplicationSpec) -> str:
    """Return e.g. "2 of 3 in sentinel", or "2 of 3" if all members vote."""
    voters = [m for i, m in enumerate(spec.members) if i not in spec.rules.no_vote]
    sets = (
        "" if len(voters) == len(spec.members) else f" in {join_words(dict.fromkeys(m.workload.name for m in voters))}"
    )
    return f"{spec.rules.votes} of {len(voters)}{sets}"


def _shards(members: int, shards: int) -> str:
    """Return e.g. "3 shards, each with a primary and one copy: one of them is enough, and 2 of 3 primaries for a takeover"."""
    copies = members // shards - 1
    if not copies:
        alone = shards - members % shards
        which = "without copies" if alone == shards else f"{_number(alone)} of them without a copy"
        return f"{shards} shards, {which}: nobody takes over there"
    each = f"{shards} shards, each with a primary and {_copies(copies)}"
    return f"{each}: one of them is enough, and {shards // 2 + 1} of {shards} primaries for a takeover"


def _needed(needed: int, members: int) -> str:
    return f"one of {members} is enough" if needed == 1 else f"{needed} of {members} must serve"


def _number(number: int) -> str:
    return "one" if number == 1 else str(number)


def _copies(number: int) -> str:
    return "one copy" if number == 1 else f"{number} copies"


def _takeover(spec: ApplicationSpec) -> str:
    killed, hung = (spec.rules.takeover.get(loss) for loss in ("killed", "hung"))
    if spec.is_single or killed is None or not killed[1]:
        return ""
    text = f"takeover after {_range(killed)}"
    if hung is not None and hung[0] > 2 * killed[1]:
        text += f", {_range(hung)} if its machine is lost"
    return text


def _range(between: Range) -> str:
    low, high = (short_duration(d) for d in between)
    return high if low == high or between[0] * 10 < between[1] else f"{low} to {high}"


def _settings(spec: ApplicationSpec) -> str:
    """The settings that count, each with its place unless it is the default."""
    if spec.is_single:
        return ""
    found = {name: value for name, value in spec.recognised.settings.items() if value.where}
    used = {name for wait in spec.software.takeover.values() for name in wait.settings} | {spec.software.copies}
    shown = {**{n: spec.recognised.settings[n] for n in sorted(used - {""})}, **found}
    texts = {name: _setting(name, value, bool(spec.software.settings[name].unit)) for name, value in shown.items()}
    read = [f"{texts[name]} from {value.where}" for name, value in shown.items() if value.where]
    defaults = [texts[name] for name, value in shown.items() if not value.where]
    return ", ".join((*read, f"{join_words(defaults)} by default") if defaults else read)


def _setting(name: str, value: Value, is_duration: bool) -> str:
    duration = round(value.number * SECOND)
    number = short_duration(duration) if duration >= SECOND else duration_text(duration)
    text = number if is_duration else f"{value.number:g}"
    return f"{name.replace('-', ' ')} {text}"
