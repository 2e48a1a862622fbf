"""Commands of advice: each names what exists, runs as it is printed, and together they end the trouble.

A command has no comment: not every shell takes one. `<value>` outside of quotes is what only a person knows: a shell refuses
to run it, while within quotes it would be written to the cluster.
"""

import json
import re
import shlex
from dataclasses import replace
from typing import Any

from quorate.diagnose.case import Case, names
from quorate.diagnose.finding import Advice
from quorate.diagnose.fixing.revisions import delete_blocking_pods
from quorate.diagnose.job_changes import for_job, for_pod
from quorate.diagnose.kind_names import built_in_names, built_in_resource
from quorate.diagnose.told_names import with_told_names
from quorate.kube import api_resources
from quorate.kube.claims import requested_storage
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.fix import Delete
from quorate.model.unseen import without_unseen

Obj = dict[str, Any]

VALUE = "<value>"
PLACEHOLDER = lazy_regex(r"<[^<>]+>")
_NODE = lazy_regex(r"(?<![\w.-])nodes?[ /](\w[\w.-]*)|spec\.nodeName=([\w.-]+)|/nodes/([\w.-]+)/")
_FLAGS_WITH_VALUES = ("-n", "-c", "-p", "-o", "-l", "-f")
_CHANGES = ("patch", "edit", "scale", "annotate", "label", "delete", "replace", "apply")
_CHANGE = lazy_regex(rf"kubectl (?:set|create|{'|'.join(_CHANGES)}) ")


def changes_template(case: Case, command: str) -> bool:
    """Whether the command changes the pod template of the workload."""
    return case.resource in command and bool(
        re.match(r"kubectl (set (?!selector|.* --list$)|rollout undo)", command)
        or (command.startswith("kubectl patch") and '"template"' in command)
        or command.endswith("kubectl replace -f -")
        or (command.startswith("kubectl patch") and "/spec/template" in command)
    )


def quoted(text: str) -> str:
    """Quote a text for a shell. `<value>` stays outside of the quotes, so that the shell refuses the command until it is filled in."""
    return shlex.quote(text).replace(VALUE, f"'{VALUE}'")


def patch_command(resource: str, namespace: str, patch: Obj | list[Obj]) -> str:
    """Return the command that changes fields of an object: by a JSON patch if it is a list, else by a merge patch."""
    place, kind = f" -n {namespace}" if namespace else "", "json" if isinstance(patch, list) else "merge"
    return f"kubectl patch {resource}{place} --type={kind} -p {quoted(json.dumps(patch))}"


def edit_command(resource: str, namespace: str, old: str, new: str) -> str:
    """Return the command that replaces a text in an object ("configmap/routes"). Both texts must be on one line."""
    found, written = re.sub(r"([\\.*\[\]^$|])", r"\\\1", old), re.sub(r"([\\&|])", r"\\\1", new)
    # Nearly all fields of a pod are immutable.
    force = " --force" if resource.startswith("pod/") else ""
    script = quoted(f"s|{found}|{written}|")
    return f"kubectl get {resource} -n {namespace} -o yaml | sed {script} | kubectl replace{force} -f -"


def doubled_size(claim: Obj) -> str:
    amount = re.fullmatch(r"(\d+)(\D*)", requested_storage(claim))
    return f"{2 * int(amount[1])}{amount[2]}" if amount is not None else "<more>"


def as_settings(command: str) -> tuple[str, ...] | None:
    """Return the options of `kubectl set resources` as the values of the remedy that does the same; None if it sets nothing."""
    amounts = [
        f"{'requests.' if kind == 'requests' else ''}{amount}"
        for kind, listed in re.findall(r"--(limits|requests)=(\S+)", command)
        for amount in listed.split(",")
    ]
    is_known = amounts and all(re.match(r"(requests\.)?(cpu|memory)=", a) for a in amounts)
    return (*(f"container={c}" for c in re.findall(r"(?<!\S)-c (\S+)", command)), *amounts) if is_known else None


def expansion(claim: Obj, storage_class: Obj | None) -> list[str]:
    """Return the commands that double the size of a claim, and allow that if its class does not."""
    size = doubled_size(claim)
    name, namespace = claim["metadata"]["name"], claim["metadata"].get("namespace", "")
    patch = f'kubectl patch pvc {name} -n {namespace} -p \'{{"spec":{{"resources":{{"requests":{{"storage":"{size}"}}}}}}}}\''
    if storage_class is None or storage_class.get("allowVolumeExpansion"):
        return [patch]
    name = storage_class["metadata"]["name"]
    return [f"kubectl patch storageclass {name} -p '{{\"allowVolumeExpansion\":true}}'", patch]


def recreate_command(case: Case, old: str, new: str) -> str:
    """Return the command that changes an immutable field of a workload: it is created again, and its pods and claims stay."""
    return (
        f"kubectl get {case.resource} -n {case.namespace} -o yaml | sed 's/{old}/{new}/' | "
        "kubectl replace --force --cascade=orphan -f -"
    )


def is_complete(command: str) -> bool:
    """Whether it can be run without a value from a person."""
    return not PLACEHOLDER.search(command)


def followable(case: Case, advice: Advice) -> Advice:
    """Return the advice without commands for what is gone, and with those that a correction of the template needs after it."""
    named = [with_told_names(without_unseen(command), case.evidence.text) for command in advice.commands]
    commands = [c for command in named if (c := _existing(case.evidence, command))]
    if any(changes_template(case, c) for c in commands):
        steps = [s.action for s in delete_blocking_pods(case)]
        deletions = [f"kubectl delete pod {a.ref.name} -n {case.namespace}" for a in steps if isinstance(a, Delete)]
        commands += [d for d in deletions if d not in commands]
        if deletions and "delete the blocking pod" not in advice.summary:
            summary = (
                f"{advice.summary}. Then delete what never became ready: {case.label} does not replace it by itself"
            )
            advice = replace(advice, summary=summary)
        # Logs go with the pods that the change replaces.
        commands.sort(key=lambda c: not c.startswith("kubectl logs"))
    return for_pod(case, for_job(case, _with_deletion(case, replace(advice, commands=tuple(commands)))))


_OF_TEMPLATE = lazy_regex(
    r"^(?:Correct|Set|Give|Let|Add|Raise|Lower|Leave|Remove|Request)\b[^.]*?"
    r"\b(?:[pP]robe|template|securityContext|command|container|image|nodeSelector|affinity|toleration|mountPath)"
    r"|^(?!Wait).*\b(?:[rR]equest less|raise timeoutSeconds|[gG]ive (?:the )?container|runAsUser|take a version)"
)
"""Advice to change the pod template, in words. A pod for whose work one has to wait must stay."""


def _with_deletion(case: Case, advice: Advice) -> Advice:
    """Say which pod has to go after a correction of the template that has no command. It gets none either: too early it would be in vain."""
    steps = [s.action for s in delete_blocking_pods(case)] if _OF_TEMPLATE.match(advice.summary) else []
    blocking = {a.ref.name for a in steps if isinstance(a, Delete)}
    stuck = [p for p in case.unhealthy_pods if p.name in blocking and not p.was_ready]
    if not stuck or "delete" in advice.summary.lower() or any(_CHANGE.search(c) for c in advice.commands):
        return advice
    then = (
        f"After a change of the template, delete {names(stuck)}: {case.label} does not replace a pod that is not ready"
    )
    return replace(advice, summary=f"{advice.summary}. {then}")


def _existing(evidence: Evidence, command: str) -> str:
    """Return the command, without `--previous` if there is no previous log; "" if what it is about is gone or has no log."""
    node = _NODE.search(command) if "kubectl get nodes" not in command else None
    if node and evidence.was_read("nodes") and evidence.get("nodes", "", node[1] or node[2] or node[3]) is None:
        return ""
    words = command.split()
    if words[:2] != ["kubectl", "logs"] or "-n" not in words or "/" in words[2] or words[2].startswith("-"):
        return command
    namespace = words[words.index("-n") + 1]
    pod = evidence.get("pods", namespace, words[2])
    if pod is None:
        return "" if evidence.was_read("pods", namespace) else command
    if "--previous" not in words or "-c" not in words:
        return command
    status = pod.get("status") or {}
    container = words[words.index("-c") + 1]
    for found in (*(status.get("containerStatuses") or ()), *(status.get("initContainerStatuses") or ())):
        if found.get("name") == container and not found.get("restartCount") and not found.get("lastState"):
            ran = (found.get("state") or {}).keys() & {"running", "terminated"}
            return command.replace(" --previous", "") if ran else ""
    return command


def changed_object(evidence: Evidence, command: str) -> Obj | None:
    """Return the object that a command changes, as it was read; None if it changes none, or one that was not read."""
    try:
        words = shlex.split(command)
    except ValueError:
        return None
    if words[:1] != ["kubectl"] or len(words) < 3:
        return None
    rest = words[2:]
    if "| kubectl replace" in command:
        words, rest = ["kubectl", "replace", *rest], rest[:1]
    if words[1] == "set" or words[1:3] == ["rollout", "undo"]:
        rest = rest[1:]
    elif words[1] not in _CHANGES:
        return None
    namespace = words[words.index("-n") + 1] if "-n" in words[:-1] else ""
    given, skip = [], False
    for word in rest:
        if not skip and not word.startswith("-"):
            given.append(word)
        skip = word in _FLAGS_WITH_VALUES
    if not given:
        return None
    kind, slash, name = given[0].partition("/")
    if not slash:
        name = given[1] if len(given) > 1 else ""
    resource = built_in_resource(built_in_names().get(kind.lower(), kind))
    known = api_resources.by_resource(resource)
    return evidence.get(resource, namespace if known is None or known.namespaced else "", name) if resource else None
