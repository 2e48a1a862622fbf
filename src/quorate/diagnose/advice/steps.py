"""Steps that the advice of several causes has in common, and what a step is about."""

import re
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from quorate.checks.misconfigurations import EXPANDABLE, expand
from quorate.diagnose.case import Case
from quorate.kube import Obj
from quorate.kube.claims import requested_storage
from quorate.model.command import VALUE, Command, get, kubectl, placeholder, with_brackets
from quorate.model.fix import (
    Create,
    Fix,
    Manual,
    ObjectRef,
    Patch,
    Step,
    changes_template,
    create_service,
    is_restart,
    pod_template_path,
    value_at,
)
from quorate.model.kubectl import commands_for


def corrects_template(case: Case, step: Step) -> bool:
    """Whether a step changes the pod template of the diagnosed workload, and does more than restart it."""
    is_own = isinstance(step, Patch | Manual) and step.ref == case.ref
    return is_own and changes_template(step) and not is_restart(step)


def as_advice(fix: Fix, *shown: Command, also: str = "", **fields: Any) -> Fix:
    """Return the fix of a check as a sentence that goes on with `also`, with further commands and other fields."""
    title = f"{fix.title[0].upper()}{fix.title[1:]}{also}"
    return replace(replace(fix, title=title, steps=(*fix.steps, *shown)), **fields)


def is_complete(step: Step) -> bool:
    """Whether it can be done without a value from a person."""
    return all(command.is_complete for command in commands_for([step]))


def withheld(advice: Fix, why: str) -> Fix:
    """Return the advice with only its read-only commands: half of a fix may do harm, too."""
    shown = tuple(step for step in advice.steps if isinstance(step, Command))
    title = advice.title
    for sentence in advice.step_sentences:
        title = title.replace(f". {sentence}", "")
    return replace(advice, title=f"{title}. {why}", steps=shown, remedies=(), withheld=True, step_sentences=())


def with_step_sentence(advice: Fix, sentence: str) -> Fix:
    """Return the advice with a further sentence that describes its steps, and is withheld with them."""
    return replace(advice, title=f"{advice.title}. {sentence}", step_sentences=(*advice.step_sentences, sentence))


def logs_first(steps: Iterable[Step]) -> tuple[Step, ...]:
    """Return the steps, each once, with those first that show logs: these go with the pods that a change replaces."""
    return tuple(
        sorted(dict.fromkeys(steps), key=lambda s: not (isinstance(s, Command) and s.starts_with("kubectl", "logs")))
    )


def changed_container(step: Step) -> Obj:
    """Return what a strategic merge patch has for its first container; empty for other steps."""
    spec = value_at(step.body, (*pod_template_path(step.ref.kind), "spec")) if isinstance(step, Patch) else None
    containers: list[Obj] = (spec or {}).get("containers") or [{}]
    return containers[0]


def as_settings(patch: Patch) -> tuple[str, ...] | None:
    """Return a patch of resources as the values of the remedy that does the same; None if that cannot."""
    container = changed_container(patch)
    amounts = [
        f"{'requests.' if kind == 'requests' else ''}{name}={amount}"
        for kind, of in (container.get("resources") or {}).items()
        for name, amount in of.items()
    ]
    is_known = amounts and all(re.match(r"(requests\.)?(cpu|memory)=", a) for a in amounts)
    return (with_brackets(f"container={container['name']}"), *amounts) if is_known else None


def list_variables(case: Case) -> Command:
    """Return the command that shows the variables of the containers."""
    return kubectl("set", "env", case.resource, n=case.namespace, list=True)


def show_pods_on(node: str) -> Command:
    """Return the command that lists the pods of all namespaces on a node."""
    return get("pods", A=True, o="wide", field_selector=f"spec.nodeName={node}")


def edit_by_hand(ref: ObjectRef) -> Manual:
    """Return the step that opens an object in an editor."""
    return Manual(kubectl("edit", ref.argument, n=ref.namespace), ref)


def run_now(cron_job: ObjectRef, name: str) -> Manual:
    """Return the step that starts a Job of this name from a CronJob."""
    return Manual(kubectl("create", "job", name, n=cron_job.namespace, from_=cron_job.argument))


def expose(workload: Obj, name: str, port: int, target: int | str | None) -> Create:
    """Return the creation of a Service for the pods of a workload, as `kubectl expose` makes it."""
    labels = value_at(workload, ("spec", "selector", "matchLabels")) or workload["metadata"].get("labels")
    ports = [{"port": port, "targetPort": target or port}]
    return create_service(ObjectRef.of(workload).namespace, name, selector=labels or VALUE, ports=ports)


def doubled_size(claim: Obj) -> str:
    """Return twice the storage that a PVC requests."""
    amount = re.fullmatch(r"(\d+)(\D*)", requested_storage(claim))
    return f"{2 * int(amount[1])}{amount[2]}" if amount is not None else placeholder("more")


def expansion(claim: Obj, storage_class: Obj | None) -> list[Patch]:
    """Return the patches that double the size of a PVC, and allow that if its class does not."""
    patch = expand(claim, doubled_size(claim))
    if storage_class is None or storage_class.get("allowVolumeExpansion"):
        return [patch]
    return [Patch(ObjectRef.of(storage_class), EXPANDABLE, "strategic"), patch]
