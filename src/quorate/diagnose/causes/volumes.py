"""One walk from a pod to its data, which stops at the first broken link. Each rule is a cause, worded by volumes.yaml."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

import msgspec

from quorate.diagnose.case import Case, names, per_case
from quorate.diagnose.causes import Cause, attachments, claims
from quorate.diagnose.hypothesis import Depth, Hypothesis, Phase
from quorate.diagnose.logs.messages import last_error
from quorate.diagnose.storage import Break, VolumePath, volume_paths
from quorate.kube import go_yaml
from quorate.model.command import Command, logs
from quorate.model.components import find_component, words_of
from quorate.model.fix import Fix, ProposedStep
from quorate.model.wording import some
from quorate.software.operations import Operation

Rule = Callable[[VolumePath], Break | None]
WALK: tuple[Rule, ...] = (
    claims.claim_missing,
    claims.claim_lost,
    claims.claim_terminating,
    claims.claim_outdated,
    claims.no_matching_volume,
    claims.storage_class_missing,
    claims.storage_class_unset,
    claims.provisioning_failed,
    claims.storage_capacity,
    claims.provisioner_silent,
    claims.claim_pending,
    attachments.volume_in_use,
    attachments.volume_multi_attach,
    attachments.volume_attach_failed,
    attachments.slow_ownership,
    attachments.mount_failed,
    claims.volume_resize_pending,
)
NEEDS = ("pods", "events", "persistentvolumeclaims", "persistentvolumes", "storageclasses", "volumeattachments")


class Row(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The words for a broken link, and commands that show more. {name} stands for a value of the path or of the `Break`."""

    title: str = ""
    phase: Phase = "start"
    depth: Depth = "reason"
    summary: str = ""
    do: str = ""
    steps: dict[Operation, str] = {}
    risk: str = ""
    show: tuple[str, ...] = ()


ROWS = msgspec.convert(go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes()), dict[str, Row])


@per_case
def _broken_links(case: Case) -> list[tuple[Rule, VolumePath, Break]]:
    """Return the first rule that fits each path."""
    found = (next(((rule, path, link) for rule in WALK if (link := rule(path))), None) for path in volume_paths(case))
    return list(filter(None, found))


def _detect(id: str, rule: Rule, case: Case) -> Hypothesis | None:
    """Return the finding for the first path that breaks at this rule, with the objects of the others."""
    broken = [(path, link) for at, path, link in _broken_links(case) if at is rule]
    if not broken:
        return None
    path, link = broken[0]
    row, values = ROWS[link.row or id], _values(path, link)
    sentence, title = (row.summary or ROWS[id].summary).format_map(values), row.title
    shown = (Command.from_template(template).filled({k: v for k, v in values.items() if v}) for template in row.show)
    pods = tuple(pod.name for pod in path.pods)
    # The rule gives a command where it knows that the step is due.
    proposals = tuple(
        ProposedStep(operation, text.format_map(values), pods=pods, has_command=False)
        for operation, text in row.steps.items()
    )
    advice = link.advice or Fix(
        row.do.format_map(values), (*shown, *link.steps), row.risk.format_map(values), proposals=proposals
    )
    if link.message and (meaning := case.meaning_of(link.message)):
        sentence, title = f"{sentence}: {meaning.text}: {meaning.line}", meaning.title(title)
        if meaning.is_exact and meaning.advice:
            advice = replace(advice, title=meaning.advice, risk=meaning.risk, proposals=meaning.proposals)
    elif link.message:
        sentence += f": {link.message}"
    if others := [other.name for other, its in broken[1:] if other.label in its.seen.objects]:
        sentence += f" (also {some(others, 3)})"
    objects, suspect = [label for _, its in broken for label in its.seen.objects], link.suspect
    if link.driver and title == row.title and (driver := find_component(case.evidence, words_of(link.driver))):
        suspect = driver.subject if driver.is_down else None
        if error := last_error(case.evidence, driver.subject, (path.name, path.class_name)):
            ref = driver.subject
            sentence += f": {ref.label} in {ref.namespace}, its driver, says: {error.text}"
            command = logs(ref.argument, ref.namespace, all_containers=True)
            advice = Fix(f"Correct what {ref.label} reports: it then tries again by itself", (command,))
            objects = [ref.label, *objects]
            link.seen.suggests(error.text, error.where)
    return link.seen.finding(
        sentence, advice, objects, title=title, severity=link.severity, suspect=suspect, waits_for=link.waits_for
    )


def _values(path: VolumePath, link: Break) -> dict[str, str]:
    pod = link.pod or next((p for p in path.pods if not p.is_healthy), None)
    pods = names([p for p in path.pods if not p.is_healthy])
    return {
        "claim": path.name,
        "subject": f"claim {path.name}" if path.name else f"a claim of {pods}",
        "storage_class": path.class_name,
        "volume": path.volume_name,
        "driver": link.driver or path.driver or "the provisioner",
        "pods": pods,
        "pod": pod.name if pod else "",
        "node": (pod.node if pod else "") or "its node",
        "workload": path.case.label,
        "namespace": path.case.namespace,
        **link.values,
    }


def _cause(rule: Rule) -> Cause:
    id = rule.__name__.replace("_", "-")
    detect = partial(_detect, id, rule)
    detect.__doc__ = rule.__doc__
    return Cause(id, ROWS[id].title, NEEDS, ROWS[id].phase, ROWS[id].depth, detect)


CAUSES = tuple(map(_cause, WALK))
