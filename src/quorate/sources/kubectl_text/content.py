"""What a pasted text tells."""

from dataclasses import dataclass, field

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.model.evidence import LogKey
from quorate.sources.kubectl_text.commands import Command
from quorate.sources.kubectl_text.fields import kind_named
from quorate.sources.kubectl_text.unnamed import UnnamedLog

MAX_TOLD = 100_000


@dataclass(slots=True)
class Pasted:
    """What a text tells.

    objects  API objects with the fields that the text has
    listed   resources that were listed in full, and in which namespaces; "": in all
    logs     logs of containers; the container is "" where the command did not name it
    unnamed  logs whose command names a workload, a selector or the id of a container
    custom   custom resources of rows that report no trouble
    now      the time at which the text was printed
    commands, mentioned  the commands in the text, and the (kind, name) in its sentences, for a hint on what else to send
    has_unserved        whether a Service has no endpoints: only then do the few labels that a selector tells count
    text     its first MAX_TOLD characters, as sentences may say what no output shows
    """

    now: Instant
    objects: list[Obj] = field(default_factory=list)
    listed: dict[str, set[str]] = field(default_factory=dict)
    logs: dict[LogKey, str] = field(default_factory=dict)
    unnamed: list[UnnamedLog] = field(default_factory=list)
    custom: list[Obj] = field(default_factory=list)
    commands: list[Command] = field(default_factory=list)
    mentioned: list[tuple[str, str]] = field(default_factory=list)
    has_unserved: bool = False
    text: str = ""

    @property
    def named(self) -> list[tuple[str, str]]:
        """The (kind, name) of the objects in the commands and sentences of the text."""
        of_cluster = [c for c in self.commands if c.tool not in ("docker", "crictl", "podman")]
        in_commands = [(c.kinds[0].kind, name) for c in of_cluster for name in c.names[:1] if len(c.kinds) == 1]
        return in_commands + [(kind[0].kind, name) for word, name in self.mentioned if (kind := kind_named(word))]

    @property
    def hints(self) -> list[str]:
        """Commands whose output would tell what this text does not."""
        named = [(c.kinds[0], next(iter(c.names), ""), c.namespace) for c in self.commands if c.kinds]
        named += [(kind_named(word)[0], name, "") for word, name in self.mentioned if kind_named(word)]
        return [
            f"kubectl get {kind.singular}{f' {name}' if name else ''}{f' -n {space}' if space else ''} -o yaml"
            for kind, name, space in named[:3]
        ]
