"""Commands that can be pasted: they change one object, in the cluster that was audited."""

from shlex import quote

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import KubeconfigOptions

CONTEXT_OPTIONS = {"kubectl": "--context", "helm": "--kube-context", "velero": "--kubecontext"}
QUOTED = r"'[^']*'"
PROGRAM = lazy_regex(rf"{QUOTED}|(?<![\w/.=-])({'|'.join(CONTEXT_OPTIONS)})(?= [a-z-])")
OWN_COMMAND = lazy_regex(
    rf"{QUOTED}|\b(quorate) (?:audit|checklist|claims|diagnose|drill|metrics|rehearse --from-cluster|resize|rollout|"
    r"watch(?! dashboards| routes| rules))\b"
    rf"(?:{QUOTED}|[^'|;&#>\n])*?(?= *(?:[|;&#>]|$))"
)
"""Commands of quorate that read a cluster."""


def for_cluster(command: str, options: KubeconfigOptions) -> str:
    """Return the command with the context, so that it cannot reach another cluster after a change of the current one."""
    # Ours first: "kubectl --context quorate rollout" would look like one of them.
    command = OWN_COMMAND.sub(lambda m: m[0] + (_words(options.words()) if m[1] else ""), command)
    return PROGRAM.sub(lambda m: m[0] + (_words(options.words(CONTEXT_OPTIONS[m[1]])) if m[1] else ""), command)


def _words(words: tuple[str, ...]) -> str:
    return "".join(f" {quote(word)}" for word in words)
