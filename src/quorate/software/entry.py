"""The entries of the catalogue: their format, the built-in ones, and those that a user adds.

tools/make_software_schema.py makes entry.schema.json and the reference from these types and their docstrings.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import lru_cache, wraps
from pathlib import Path
from typing import Annotated, Any, Literal, TypeVar, get_type_hints

from msgspec import Meta, Struct, field, structs

from quorate.kube.compiled import CompiledFolder
from quorate.kube.config import Section, Text, Texts, document, listed
from quorate.software.queries import Status

T = TypeVar("T")
R = TypeVar("R")

Leadership = Literal["elected", "fixed", "shared", "separate"]
Basis = Literal["measured", "documented", "assumed"]
Loss = Literal["stopped", "killed", "hung"]
Incident = Literal["restart", "lost disk", "stop at once", "full stop", "lost majority", "full crash"]
ProbeScope = Literal["process", "listed", "joined", "member", "group", "leader"]
CallFailure = Literal["refused", "unresolved", "timeout", "dns-timeout"]
"""Nothing listens there; the name does not exist; no answer; no answer of the DNS server."""
Needed = Literal["majority", "one", "all"]
Pattern = Annotated[str, Meta(description="a regular expression")]
"""Searched for in the configuration, whatever its case. ^ and $ match at lines."""
Capture = Annotated[str, Meta(description="a regular expression with a group")]
InImage = Annotated[str, Meta(description="a regular expression for an image")]
VersionText = Annotated[str, Meta(pattern=r"^(\d+(\.\d+)*)?$", description='a version in quotes, such as "3.10"')]
SettingName = Annotated[str, Meta(description="the name of a setting")]
EntryId = Annotated[str, Meta(description="the id of an entry")]
Name = Annotated[str, Meta(pattern="^[a-z0-9][a-z0-9._-]*$", description="a name of small letters, digits and .-_")]
Port = Annotated[int, Meta(ge=1, le=65535, description="a port")]
Range = float | tuple[float, float]
HOOKS = Path(__file__).with_name("hooks")
CLIENTS = Path(__file__).with_name("clients")


class Sign(Section):
    """A way to recognise the software. All conditions that are set must hold."""

    images: tuple[Name, ...] = ()
    """Names of images, of which one must match: `kafka` is in cp-kafka, but not in kafka-exporter."""
    text: Pattern = ""
    """In the commands, environment or configuration files of the pods."""
    ports: tuple[Port, ...] = ()
    """Container ports, all of them."""
    runs: Pattern = ""
    """In the command of each container that runs a server, with the scripts that it calls."""


class Setting(Section):
    """A number that the manifests may contain, and that `--assume` replaces."""

    default: Text
    """What the software does without it, such as `30s` or `"3"`."""
    read: Capture = ""
    """Its group is the number, perhaps with a unit. A match without a group stands for 0."""
    counts: Pattern = ""
    """The number is how often this stands in the group of `read`; of several groups, in the one that has it most often."""
    in_clients: bool = False
    """It is read first in the Jobs and Deployments that name the workload, such as a Job that creates the topics."""
    unit: Literal["ms", "s", ""] = ""
    """The unit of a duration that is written without one. Unset for a plain number."""
    add: float = 0
    """Added to a number that was read, e.g. 1 where the primary is not counted."""
    minimum: float = 0
    """What the software uses in place of a smaller number, in seconds or as a plain number."""


class Wait(Section):
    """Seconds that depend on settings: their product times `times`, plus `plus`."""

    of: Texts = ()
    """The name of a setting, or several."""
    times: Range = 1
    """A number, or `[lowest, highest]`."""
    plus: Range = 0
    """Seconds, or `[shortest, longest]`."""


Time = Range | Wait
"""Seconds, [shortest, longest], or a Wait."""


def settings_in(time: Time) -> tuple[str, ...]:
    """Return the names of the settings on which a time depends."""
    return listed(time.of) if isinstance(time, Wait) else ()


class Server(Section):
    """The product as a server. Of its variants only one entry has this: the diagnosis finds it by an image, a name or a port."""

    names: tuple[Name, ...] = ()
    """What images, Services, URLs and the `software` of log phrases call it, the most usual first."""
    abbreviations: tuple[Name, ...] = ()
    """In variables such as PGHOST."""
    port: Port = 0
    """The usual port for clients."""
    schemes: dict[Name, Port] = field(default_factory=dict)
    """Other schemes of its URLs, with their ports. One with a further `s` is the same with TLS."""
    speaks: tuple[Literal["http", "udp"], ...] = ()
    """`http`, `udp`: what it may speak at its port besides a protocol of its own over TCP."""
    starttls: str = ""
    """The argument of `openssl s_client -starttls`, if it upgrades to TLS on request."""
    socket: Pattern = ""
    """In a log: the Unix socket that a client tries without a host."""
    peer_ports: tuple[Port, ...] = ()
    """The ports for traffic between members."""
    peer_ports_if: Pattern = ""
    """In a setting without which they do not."""
    programs: tuple[str, ...] = ()
    """Commands that start it, and main classes. They show the software on an image that names none, such as `debian`."""
    database_variable: Pattern = ""
    """The name of a variable with the database that its image creates."""
    keeps: tuple[Literal["passwords", "messages", "cluster ids"], ...] = ()
    """`passwords` of its users, which settings set only on an empty volume; `messages` for consumers; `cluster ids` of others."""
    metrics: dict[Name, str] = field(default_factory=dict)
    """The first word of its metrics, and their exporter."""


class ErasureCoding(Section):
    """Objects are striped over sets of drives, with parity. The settings `parity` and `set-size` replace the defaults."""

    drives: Pattern
    """An address of drives, with the groups `host` and `path`. One with ranges such as `{0...3}` is a pool with sets of its own."""
    max_set_size: int
    """The most drives in a set."""
    parity: tuple[int, ...]
    """The default parity for sets of 1, 2, 3 ... drives. The last one holds for all larger sets."""


class MemberCount(Section):
    """A setting that must not exceed the number of members with data."""

    name: Text
    """As the manual spells it."""
    read: Capture
    """Its group is the number. A match without it stands for a value that is not known."""
    otherwise: Text
    """What happens with fewer members, in words."""
    default: int = 0
    """What holds without the setting, in the images of `default-in`."""
    default_in: InImage = ""
    """Images whose own configuration does not lower the default."""


class Replication(Section):
    """Where the data is, and what a write needs."""

    needed: Needed = "majority"
    """Members with the data that a write needs."""
    needed_setting: SettingName = ""
    """The setting that has this number instead."""
    factor_setting: SettingName = ""
    """The setting that says how many members have each piece of data. Without it, or with 0, all have everything."""
    needs_members: tuple[MemberCount, ...] = ()
    erasure_coding: ErasureCoding | None = None
    sharded: bool = False
    """Each shard has a primary and replicas, and fails over by itself. A majority of the primaries decides."""
    partial_writes_if: Pattern = ""
    """The other shards accept writes while one is completely down."""
    writes_anywhere: bool = False
    """New data goes to the available members, so that writes need no others."""
    independent: bool = False
    """Each member serves without copying data from the others, so that a Ready pod has nothing to catch up with."""
    gossips: bool = False
    """Although the members are independent, an empty one gets the data of the others."""
    zone_aware_if: Pattern = ""
    """Replicas are spread over zones."""
    waits_for_all: bool = False
    """A write is acknowledged when all in-sync replicas have it, not only those that it needs."""
    synchronous: bool = True
    """A write is acknowledged only when the needed members have it."""
    synchronous_if: Pattern = ""
    """A setting that makes it so."""
    wipes_replicas: bool = False
    """A primary that restarts without its data, and before a failover, leads again: its replicas drop theirs, too."""
    enable_with: str = ""
    """What to use for replication if this software alone has none, in words."""


class Hook(Section):
    """A script that a fix adds to the pods."""

    script: str = ""
    """The name of a script for sh in the folder `hooks` beside the entry, or of a built-in one. Once read, its text."""
    unless: Pattern = ""
    """Settings with which the script does not work, e.g. TLS."""
    tried: str = ""
    """The name of stored results of all drills on a real cluster whose manifest has it. Without them the fix warns."""


class Lock(Section):
    """The annotations of an Endpoints or a ConfigMap that serves as the leader's lock."""

    holder: Text
    """That with the name of the leader's pod."""
    renewed: Text
    """That with the time of the last renewal."""
    seconds: Text
    """That which says how long it holds."""


class Failover(Section):
    """What happens when a leader fails."""

    votes: Literal[Needed, "elsewhere"] = "majority"
    """Members that a failover needs; `elsewhere` if another system decides."""
    all_vote: bool = False
    """With `shared` leadership: the members decide as one group, so that their number should be odd."""
    watched: bool = False
    """Processes beside the members vote, such as Sentinels. They need no data."""
    watchers: EntryId = ""
    """Software that decides from a StatefulSet of its own. If one's configuration names the other, both are one application."""
    stops_without_votes: Time | None = None
    """Seconds until writes stop when the voters are missing. Without it they continue until a leader is lost."""
    takes: dict[Loss, Time] = field(default_factory=dict)
    """Seconds without writes after the leader is `stopped`, `killed` or `hung`."""
    switchover_if: Pattern = ""
    """In a preStop hook that moves the leadership before the member stops."""
    pauses_if: Pattern = ""
    """In that hook: it stops writes first, so that none are accepted while it waits in vain for a successor."""
    switchover_takes: Time = 0
    """Seconds without writes during that switchover."""
    switchover_hook: Hook = Hook()
    """The preStop hook of the fix `switchover`. It must stop writes first, and leave them stopped if it fails."""
    guard_if: Pattern = ""
    """In a script that keeps a leader with an empty volume from starting until another member has taken over."""
    guard: Hook = Hook()
    """Such a script, for the init container of the fix `empty-volume`. It gets the data directory and the members' hosts."""
    recovery_takes: Time = (1, 2)
    """Seconds until a group that had too few members accepts writes again."""
    resumes: bool = False
    """A leader that is back before the failover leads again."""
    by_address: bool = False
    """The members know each other by address: they do not recognize a new pod of the former leader."""
    by_name_if: Pattern = ""
    """Settings with which they know each other by DNS name, in spite of `by-address` or `any-name`."""
    first_leads: bool = False
    """After all members were down, the first one leads with the data that it has, and the others copy it."""
    stale_leader: Time = 0
    """Seconds for which a leader that hung and resumes accepts writes that will be lost."""
    leader_labels: dict[str, str] = field(default_factory=dict)
    """Labels of the leader's pod. A label that ends in `role`, with a value such as `primary`, counts for all software."""
    lock: Lock | None = None


class ManualStep(Section):
    """A step that needs manual intervention."""

    after: Incident
    """`stop at once`: all members were stopped cleanly at the same time. `full stop`: that, or in turn. `lost majority`: these,
    or a crash of the majority. `full crash`: all crashed at the same time, and are back in new pods."""
    do: Text
    """What to do, e.g. `unseal it: vault operator unseal`."""
    only_if: Pattern = ""
    """Settings without which it is unnecessary."""
    if_ordered: bool = False
    """It is unnecessary unless each pod waits for the readiness probe of the one before, as under OrderedReady."""
    unless: Pattern = ""
    """Settings that make it unnecessary."""
    avoid: str = ""
    """What makes it unnecessary, in words."""


class Bootstrap(Section):
    """How to bootstrap the group manually when its logs say that no member may do so by itself."""

    position: Capture
    """In a log: the number of a member's last transaction, negative if it is unknown."""
    newest: Text
    """How else to find the member with the newest data, in words."""
    start: Text
    """How to start the group from it, in words."""
    unreached: Pattern = ""
    """In a log: a message that a member also gives if the others run, but it does not reach them."""


class Members(Section):
    """Which pods form a group, and how they start, join and leave."""

    groups_by: Capture = ""
    """Its group names the cluster: StatefulSets with the same name form one."""
    shards_by: Capture = ""
    """Its group names the shard: StatefulSets of different ones have different data, and are judged apart."""
    primary_if: Pattern = ""
    """The StatefulSet is the fixed primary. This and the next two are also searched for in its name."""
    arbiter_if: Pattern = ""
    """Its members have no data."""
    arbiter_is_stateless: bool = False
    """Such a member also keeps no metadata that the group needs, unlike a controller or a cluster manager."""
    no_vote_if: Pattern = ""
    """Its members have no vote."""
    any_name: bool = False
    """A new member replaces a lost one whatever its name is, so that pods of a Deployment can be members."""
    start_takes: Time = 10
    """Seconds from the start of the containers until a member takes part."""
    stop_takes: Time = 0
    """Seconds for which the pod of a member remains after it has stopped serving, if that is longer than usual."""
    join_pauses: Time = 0
    """With `shared` leadership: seconds without writes while the group admits a member."""
    connects: Literal["one way", "both ways"] = "one way"
    """`one way`: a new pod takes part when it has reached another member. `both ways`: it votes only when they reach it."""
    called_back_unless: Pattern = ""
    """Without these settings a new pod runs, but takes part only when the others have its address: they connect back to it."""
    elects_by_dns: bool = False
    """The members look up each other's names during a failover, which therefore waits while DNS queries go unanswered."""
    looks_up_itself_unless: Pattern = ""
    """Without these settings a member cannot start while its own name resolves to the address of its predecessor."""
    rename: str = ""
    """How a running group takes other DNS names for its members, in words. Without it no fix edits the names."""
    redial_takes: Time = 0
    """Seconds for which the others stay with the address of a replaced pod, also without a DNS cache."""
    reconnect_takes: Time = 0
    """Seconds for which a member waits for a leader at an old address, before it looks up the name again."""
    ignores_signal: str = ""
    """A stop signal that it ignores, so that it is killed at the end of the grace period."""
    ignores_stop_if: Pattern = ""
    """Settings with which its image is assumed to have that signal, unless the image was read from its registry."""
    starts_alone: bool = False
    """A member becomes ready without the others. Always so if one member is enough for a failover."""
    starts_in_order: bool = False
    """Members that start at the same time would claim the same data, or form two groups."""
    starts_together_if: Pattern = ""
    """Settings with which they may, so that `quorate audit` accepts `Parallel`."""
    grows: bool = False
    """More replicas join by themselves."""
    grows_if: Pattern = ""
    """Settings with which they do."""
    grows_unless: Pattern = ""
    """Settings with which each stays alone."""
    shrinks: bool = False
    """Members that stop cleanly leave the count of the quorum."""
    remove_first: str = ""
    """How to decommission a member before a scale-down, in words. Only for groups that keep their members in their data."""
    removes_itself_if: Pattern = ""
    """In the preStop hook or the image: a member does that by itself when it is scaled down."""
    manual_steps: tuple[ManualStep, ...] = ()
    bootstrap: Bootstrap | None = None


class Save(Section):
    """How a running server saves the data that it has only in memory. The first that fits counts."""

    run: tuple[str, ...]
    """The program and its arguments, in the container."""
    check: tuple[str, ...]
    """Likewise: shows whether that has succeeded."""
    if_set: str = ""
    """Only if the container has this variable."""


class Image(Section):
    """A family of images of the software, as their Dockerfiles and entrypoints set it up. The first that matches counts."""

    image: Text
    """A regular expression for the owner and name, perhaps with the start of the tag: `library/postgres:1[0-7]`. It fits every
    registry and mirror."""
    paths: dict[str, str] = field(default_factory=dict)
    """Where each of `directories` is unless it is set. `${NAME:-default}` is expanded; `{1}` stands for the pattern's group."""
    volumes: tuple[str, ...] = ()
    """Its VOLUMEs."""
    env: dict[str, str] = field(default_factory=dict)
    """Its variables that the paths depend on."""
    working_dir: str = ""
    """Its WORKDIR, for relative paths."""
    stop_signal: str = ""
    """Its STOPSIGNAL, if it was read from its registry."""
    group: int = 0
    """The group that must be able to write the data, as `fsGroup`; 0 if the image starts as root."""
    lost_found: str = ""
    """What it says when it refuses a new data directory that contains lost+found."""
    refuses_mount: str = ""
    """A path at which it refuses a volume, unless its data directory is set."""


class InitialSetting(Section):
    """A setting that the server stores with its data at its first start."""

    names: tuple[str, ...]
    """A `VARIABLE`, `--flag` or `key` of a configuration file in each of its spellings, or `spec.serviceName`."""
    effect: Literal["ignored", "refuses", "splits"]
    """Another value is `ignored`, the server `refuses` its data, or it `splits` the group: new members do not join old ones."""
    why: Text
    """What happens, in words."""
    random: bool = False
    """Charts may generate it each time they are rendered, so that a change is at most a warning."""
    only_if: Pattern = ""
    """Only with these settings before the change."""
    unless: Pattern = ""
    """With these settings after the change, the server accepts another value."""


class Storage(Section):
    """What a member keeps, and where."""

    holds_data: bool = True
    """Acknowledged writes can be lost with it."""
    only_in_volumes: bool = False
    """Its data is elsewhere if its pods have no volumes, as that of many web applications."""
    needs_owner: Pattern = ""
    """In the name of an image whose server refuses a data directory of another user, even if its group may write."""
    embedded: bool = False
    """Its database is embedded unless a setting names an external one, so a Secret that was not read leaves a doubt."""
    keeps: str = ""
    """What its data is, if clients do not think of it as acknowledged writes: `its samples`."""
    keeps_only: str = ""
    """What is lost with its volumes, if that is no data of record: `its silences`. Its loss is then only a warning."""
    keeps_only_if: Pattern = ""
    """`keeps-only` holds only with these settings."""
    cache_if: Pattern = ""
    """It drops any data when its memory is full: it is a cache, unless `saved-if` matches."""
    in_memory_if: Pattern = ""
    """It saves nothing, unless `saved-if` matches. Then it is a cache too, but one that its replicas are meant to keep."""
    unsaved: float = 0
    """Seconds of writes that a killed member loses from its own disk."""
    saved_if: Pattern = ""
    """Settings with which it loses none."""
    rebuilds: bool = False
    """A replica that starts on an empty volume gets all data from the leader by itself, and cannot lead before it has it."""
    second_server: Literal["refuses", "writes", ""] = ""
    """A second server on the data of a running one `refuses` to start, or `writes` too, and data is lost."""
    host_data_unless: Pattern = ""
    """Without these settings its directory has the name of the host, so a new pod of a Deployment does not find the data."""
    directories: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """What each data directory holds, such as `data`, and what sets its path, the strongest first: a `--flag`, a `VARIABLE`, a
    `key` of a configuration file, or a regular expression with a group."""
    flat: bool = False
    """It has files directly in its data directory, so a volume at a folder within that does not keep its data."""
    images: tuple[Image, ...] = ()
    initial: tuple[InitialSetting, ...] = ()
    like: EntryId = ""
    """The entry whose `directories`, `images` and `initial` it has."""
    source: str = ""
    """Where those are from."""
    save: tuple[Save, ...] = ()


class ProbeClient(Section):
    """The client with which the probe of `rehearse --live` writes and reads back."""

    script: Annotated[str, Meta(pattern=r"^([a-z0-9-]+\.py)?$", description="the name of a built-in script")] = ""
    """The name of a built-in script, such as `postgresql.py`."""
    packages: tuple[str, ...] = ()
    """The pure-Python packages that it needs, with their dependencies."""


class Clients(Section):
    """How clients use the software."""

    probe: ProbeClient = ProbeClient()
    without_it: str = ""
    """What its absence means if its clients do not depend on it: `its metrics have a gap`. Then no outage is a failure."""
    web_application: bool = False
    """A Deployment of it is rehearsed only if there is nothing else: its database matters more."""
    programs: tuple[str, ...] = ()
    """Commands that connect to it."""
    dump_programs: tuple[str, ...] = ()
    """Those that dump its data: a container that runs one, and starts no server, is no database."""
    show_grants: str = ""
    """A script for sh in the server's container that shows the rights of `{user}`."""
    grant: str = ""
    """What grants rights to `{user}`, in words."""
    redirected: Pattern = ""
    """In the log of a client, if the server sends its clients on to the addresses of its members."""
    errors: dict[CallFailure, str] = field(default_factory=dict)
    """What a simulated client logs: `refused`, `unresolved`, `timeout`, `dns-timeout`; with `{host}`, `{address}`, `{port}`."""


class Probe(Section):
    """What a readiness probe checks. The first that matches counts; without one, `process`."""

    read: Pattern
    """In the command or path of the probe, or in `port 5432`."""
    checks: ProbeScope
    """`process`: it answers. `listed`: the group has not removed it. `joined`: it found the others at its start. `member`: it has
    joined and has the data. `group`: the group accepts writes, too. `leader`: this member leads."""
    where: Pattern = ""
    """Only with these settings."""
    image: Pattern = ""
    """Only for these images of the server, as name and tag: `etcd:v3.5.1`."""


class GroupProbe(Section):
    """A readiness probe that asks for the health of all members: one that is down takes all out of their Services."""

    read: Pattern
    """In the command or path of the probe."""
    instead: str = "whether its port is open"
    """A probe for one member alone, in words."""


class Waiting(Section):
    """The diagnosis of a member that runs and is not ready, if no other cause is found."""

    title: Text
    """The likely cause."""
    why: Text
    """When a member becomes ready."""
    advice: Text
    """What to do."""
    check: tuple[str, ...]
    """A program and its arguments that shows its state, in the pod."""


class Readiness(Section):
    """A readiness probe to propose, which needs no password and no tool that the image may lack. The first that fits counts."""

    image: Pattern
    """In the image with its tag."""
    probe: dict[str, Any]
    """As in a container. One at a named port fits only if the container has that port."""
    if_declared: bool = False
    """It does not fit a container that declares only other ports."""
    needs_group: bool = False
    """It passes only in a group that accepts writes, so it does not fit OrderedReady, where the first pod starts alone."""
    after_join: bool = False
    """Its port may stay closed until a restarted member has found the others. Under OrderedReady it is shown, but not written."""
    unless: Pattern = ""
    """Settings with which it does not work, e.g. TLS."""
    tried: str = ""
    """The name of stored results of all drills on a real cluster whose manifest has it. Without them the fix warns."""


class Listener(Section):
    """Where the probes and scripts of fixes connect. They are not written if the manifests give reason to doubt it."""

    port: Port
    """The port that they use."""
    port_settings: tuple[Capture, ...] = ()
    """The group of each is the value of a setting for the port. Every such value must contain `port`."""
    other_port_if: Pattern = ""
    """Settings that change the default of the port."""
    other_ports: tuple[Port, ...] = ()
    """The server's further ports. A container that declares any other one must declare `port`, too, or set it."""
    tls_if: Pattern = ""
    """Settings with which it refuses them without TLS."""
    other_address_if: Pattern = ""
    """Settings with which it may not listen on the address or the socket that they use."""


class Health(Section):
    """The health checks of a member."""

    probes: tuple[Probe, ...] = ()
    readiness: tuple[Readiness, ...] = ()
    listener: Listener | None = None
    group_probes: tuple[GroupProbe, ...] = ()
    fails_in_recovery: Pattern = ""
    """In the command or path of a probe, or in `port 5432`, if it fails while the server replays its log after a crash."""
    waits_for_peers: Pattern = ""
    """In the command or path of a probe that fails while a restarted member waits for those that stopped after it."""
    waits_unless: Pattern = ""
    """Settings with which it does not wait for them."""
    ready_as_replica: bool = False
    """Healthy replicas are ready, too."""
    waiting: Waiting | None = None


class VersionChange(Section):
    """What a step between two versions does. The first that applies counts."""

    effect: Literal["manual", "irreversible", "no-downgrade", "conditional", "reversible", "unknown"]
    """`manual`: the data must be migrated by hand. `irreversible`: it is converted for good. `no-downgrade`: likewise, but
    too usual to warn of. `conditional`: a downgrade depends on the state of the server, so it is unknown. `reversible`:
    a downgrade is supported. `unknown`: the upgrade depends on that state, too."""
    why: str = ""
    """What happens, or what to do, in words."""
    back: str = ""
    """How to get back to the older version, as a sentence; by default from a backup."""
    at: tuple[VersionText, ...] = ()
    """It applies to steps across one of these versions; without any, to each step between release series."""
    every: int = 0
    """Replaces `series` here: 3 if patch releases count."""
    before: VersionText = ""
    """Only if the older of the two versions is before this one."""
    only_if: Pattern = ""
    """Only with these settings or images before the step."""
    unless: Pattern = ""
    """Not with these settings or images after the step."""


class Build(Section):
    """A family of images whose data may not fit the others of the same version."""

    image: InImage
    """In the image with its tag. With a group, it counts if both images match and the group differs."""
    why: Text
    """What differs, in words."""


class Upgrades(Section):
    """Which versions of a product start on the data of which. Only one of its entries has this: it is found by the image."""

    name: Text
    """That of the product. Variants with rules of their own have the same."""
    image: InImage
    """In the image without its tag. The first that matches counts."""
    source: Text
    """The vendor's guide."""
    only_if: Pattern = ""
    """Only with these settings or images."""
    version: tuple[InImage, ...] = ()
    """In the image with its tag: the group of the first that matches is the version. By default the tag begins with it."""
    version_setting: Capture = ""
    """A setting with the version, which counts before the tag."""
    oldest: VersionText = ""
    """A lower number is not taken for a version of this product."""
    newest: VersionText = ""
    """A step to a later release series is unknown. Unset if the rules hold for future versions."""
    series: Annotated[int, Meta(ge=1, le=3)] = 2
    """How many numbers of a version name its release series."""
    stride: Annotated[int, Meta(ge=0)] = 0
    """How many release series an upgrade may advance; 0 for any number."""
    needs: dict[VersionText, VersionText] = field(default_factory=dict)
    """For a version, the oldest from which it and later ones can be reached directly."""
    changes: tuple[VersionChange, ...] = ()
    builds: tuple[Build, ...] = ()
    reads: dict[str, VersionText] = field(default_factory=dict)
    """For the name of another product, the newest version on whose data this one starts."""
    reads_from: VersionText = ""
    """The oldest version of this product of which `reads` is known."""
    reads_until: VersionText = ""
    """The newest such version."""


class Entry(Section):
    """What Quorate knows about a database, broker or cache. The name of the file without .yaml is its id."""

    name: Text
    """Its usual name."""
    leadership: Leadership
    """`elected`: one leader, with automatic failover. `fixed`: always the same. `shared`: every member leads a part of the
    data, or takes all writes. `separate`: the members do not know each other."""
    rank: int = 50
    """Entries with a lower one are tried first: variants before the plain software."""
    known: bool = True
    """Whether its rules are described. If not, only the state of its pods counts."""
    recognise: tuple[Sign, ...] = ()
    depends_on: tuple[EntryId, ...] = ()
    """Software that decides on its failovers or has its data. If the configuration names its host, both are judged together."""
    settings: dict[str, Setting] = field(default_factory=dict)
    server: Server = Server()
    replication: Replication = Replication()
    failover: Failover = Failover()
    members: Members = Members()
    storage: Storage = Storage()
    clients: Clients = Clients()
    health: Health = Health()
    upgrades: tuple[Upgrades, ...] = ()
    status: Status = field(default_factory=Status)
    assumes: str = ""
    """What reports say is assumed, with the way to correct it, unless the replication factor was read or given."""
    known_if: Pattern = ""
    """Settings with which that need not be assumed."""
    source: str = ""
    """Where the figures are from."""
    basis: Basis = "assumed"
    """What its timings rest on: `measured` with real servers, `documented` in its manual or source code, or `assumed`. Reports
    print assumed timings as ranges, and these alone make no error."""
    measured: dict[Literal[Loss, "switchover"], tuple[float, float]] = field(default_factory=dict)
    """The shortest and the longest seconds of real trials, by the kind of loss, or `switchover`."""


class Software(Entry, frozen=True, kw_only=True):
    """An entry that was read."""

    id: str

    @property
    def images(self) -> tuple[str, ...]:
        """The names of the images that are this software, or a variant of it, without any further sign."""
        certain = (name for sign in self.recognise if not (sign.text or sign.ports) for name in sign.images)
        return (*self.server.names, *certain)


def software_of(id: str, entry: Entry, text_of: Callable[[str, str], str]) -> Software:
    """Return the entry with its id, and with the texts of its scripts in place of their names.

    text_of   is called with the key of a hook in `failover`, and the name of its script
    """
    hooks = {
        key: structs.replace(hook, script=text_of(key.replace("_", "-"), hook.script))
        for key, hook in structs.asdict(entry.failover).items()
        if isinstance(hook, Hook) and hook.script
    }
    return Software(id=id, **structs.asdict(entry) | {"failover": structs.replace(entry.failover, **hooks)})


def _built_in(name: str, content: bytes) -> Software:
    entry = document(content, name).read(Entry)
    return software_of(name.removesuffix(".yaml"), entry, lambda _, script: (HOOKS / script).read_text("utf-8"))


FILES = CompiledFolder(Path(__file__).with_name("catalogue"), _built_in, HOOKS.glob("*"))


class Catalogue(dict[str, Software]):
    """Entries by id, the most special first: Redis Cluster before Redis. It never changes, so it can be the key of a cache."""

    def __init__(self, entries: Iterable[Software]) -> None:
        """A later entry replaces an earlier one with its id."""
        by_id = {entry.id: entry for entry in entries}
        super().__init__((entry.id, entry) for entry in sorted(by_id.values(), key=lambda one: (one.rank, one.id)))

    __hash__ = object.__hash__  # type: ignore[assignment]


_of_process: list[Catalogue] = []
_of_task: ContextVar[Catalogue | None] = ContextVar("catalogue", default=None)


@lru_cache(maxsize=1)
def built_in() -> Catalogue:
    return Catalogue(FILES.values())


def catalogue() -> Catalogue:
    """Return the entries in use: the built-in ones, with those of `adding` or `call_with`."""
    return _of_task.get() or (_of_process[-1] if _of_process else built_in())


def per_catalogue(derive: Callable[[Catalogue], T]) -> Callable[[], T]:
    """Turn a function of the entries into one without arguments, which derives its result once for the entries in use."""
    cached = lru_cache(maxsize=2)(derive)
    return wraps(derive)(lambda: cached(catalogue()))


def _patterns(section: Any) -> Iterator[str]:
    if isinstance(section, Struct):
        for name, hint in get_type_hints(type(section), include_extras=True).items():
            value = getattr(section, name)
            if hint == tuple[Capture, ...]:
                yield from value
            else:
                yield from filter(None, [value]) if hint in (Pattern, Capture) else _patterns(value)
    elif isinstance(section, tuple | dict):
        for part in section.values() if isinstance(section, dict) else section:
            yield from _patterns(part)


@per_catalogue
def _patterns_by_id(entries: Catalogue) -> Callable[[str], tuple[str, ...]]:
    return lru_cache(None)(lambda id: tuple(dict.fromkeys(_patterns(entries[id]))))


def patterns_of(software: Software) -> tuple[str, ...]:
    """Return every regular expression of an entry: all that it can ask of a configuration."""
    return _patterns_by_id()(software.id)


@contextmanager
def adding(entries: Iterable[Software]) -> Iterator[None]:
    """Add or replace entries meanwhile, for all threads of this process."""
    _of_process.append(Catalogue([*catalogue().values(), *entries]))
    try:
        yield
    finally:
        _of_process.pop()


def added() -> tuple[Software, ...]:
    """Return the entries in use that are not built in."""
    return tuple(entry for entry in catalogue().values() if entry is not built_in().get(entry.id))


def call_with(entries: Iterable[Software], call: Callable[[T], R], task: T) -> R:
    """Run a task with these entries beside the built-in ones, in a worker whose other threads may work for other users."""
    token = _of_task.set(Catalogue([*(_of_task.get() or built_in()).values(), *entries]))
    try:
        return call(task)
    finally:
        _of_task.reset(token)
