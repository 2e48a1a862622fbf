"""Commands that can be pasted: they change one object, in the cluster that was audited."""

import json
import re
from dataclasses import dataclass
from shlex import quote
from typing import Any

from quorate.audit.changes import Change, ObjectRef
from quorate.kube import go_yaml
from quorate.kube.api_resources import by_kind
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import resource_of
from quorate.simulator.runtime.plan import Obj

CONTEXT_OPTIONS = {"kubectl": "--context", "helm": "--kube-context", "velero": "--kubecontext"}
QUOTED = r"'[^']*'"
PROGRAM = lazy_regex(rf"{QUOTED}|(?<![\w/.=-])({'|'.join(CONTEXT_OPTIONS)})(?= [a-z-])")
OWN_COMMAND = lazy_regex(
    rf"{QUOTED}|\b(quorate) (?:audit|checklist|claims|diagnose|drill|metrics|rehearse --from-cluster|resize|rollout|"
    r"watch(?! dashboards| routes| rules))\b"
    rf"(?:{QUOTED}|[^'|;&#>\n])*?(?= *(?:[|;&#>]|$))"
)
"""Commands of quorate that read a cluster."""
WRITING = lazy_regex(r"\bkubectl (annotate|apply|create|edit|label|patch|replace|scale|set)\b")
SHORT_NAMES = {"PersistentVolume": ("pv",), "PersistentVolumeClaim": ("pvc",), "PodDisruptionBudget": ("pdb",)}
MAX_INLINE = 70
"""Characters of a patch that stands on the line of its command."""
YAML_WIDTH = 72


@dataclass(frozen=True, slots=True)
class KubeconfigOptions:
    """The context of the audited cluster, and the kubeconfig if the user has named one; "" for dumps and manifests."""

    context: str = ""
    file: str = ""

    def words(self, context_option: str = "--context") -> str:
        options = (("--kubeconfig", self.file), (context_option, self.context))
        return "".join(f" {option} {quote(value)}" for option, value in options if value)


def for_cluster(command: str, options: KubeconfigOptions) -> str:
    """Return the command with the context, so that it cannot reach another cluster after a change of the current one."""
    # Ours first: "kubectl --context quorate rollout" would look like one of them.
    command = OWN_COMMAND.sub(lambda m: m[0] + (options.words() if m[1] else ""), command)
    return PROGRAM.sub(lambda m: m[0] + (options.words(CONTEXT_OPTIONS[m[1]]) if m[1] else ""), command)


def writes(command: str, ref: ObjectRef) -> bool:
    """Whether a command of a check creates or changes this object with kubectl."""
    kinds = "|".join((ref.kind, *SHORT_NAMES.get(ref.kind, ())))
    name = re.escape(ref.name)
    is_named = re.search(rf"\b(?:{kinds})[/ ](?:[\w.-]+ )*{name}(?![\w.-])", command, re.IGNORECASE)
    is_given = re.search(rf'"kind": ?"{ref.kind}"', command) and re.search(rf'"name": ?"{name}"', command)
    return bool(WRITING.search(command) and (is_named or is_given))


def namespace_option(ref: ObjectRef) -> str:
    return f" -n {quote(ref.namespace)}" if ref.namespace else ""


def changed_fields(change: Change) -> Obj:
    """Return what kubectl patch takes: a strategic merge patch, or a merge patch for a custom resource. A new object is whole."""
    return change.patch if change.old is None or _is_built_in(change.new) else _difference(change.old, change.new)


def compact_yaml(value: Obj) -> str:
    return go_yaml.dump(value, short=True, width=YAML_WIDTH).rstrip("\n")


def kubectl_command(change: Change, options: KubeconfigOptions) -> str:
    """Return the command that makes a change. Its YAML stands in quotes, as a here-document could not be indented."""
    ref, fields, kubectl = ObjectRef.of(change.new), changed_fields(change), f"kubectl{options.words()}"
    text = _quoted(f"\n{compact_yaml(fields)}\n")
    if change.old is None:
        return f"printf %s {text} | {kubectl} create{namespace_option(ref)} -f -"
    inline = json.dumps(fields, separators=(",", ":"))
    target = (
        quote(ref.label)
        if _is_built_in(change.new)
        else f"{quote(f'{resource_of(change.new)}/{ref.name}')} --type=merge"
    )
    return f"{kubectl} patch {target}{namespace_option(ref)} -p {quote(inline) if len(inline) <= MAX_INLINE else text}"


def _quoted(text: str) -> str:
    """Double quotes leave the single ones of YAML readable, if a shell finds nothing to expand in the text."""
    return f'"{text}"' if "'" in text and not set(text) & set('"$`\\!') else quote(text)


def _is_built_in(obj: Obj) -> bool:
    return by_kind(obj["apiVersion"], obj["kind"]) is not None


def _difference(old: Any, new: Any) -> Any:
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return new
    removed = {key: None for key in old if key not in new}
    return removed | {key: _difference(old.get(key), value) for key, value in new.items() if old.get(key) != value}
