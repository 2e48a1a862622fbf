"""The section `status` of a catalogue entry: how to ask a running member, how to read its answer, and how to switch over.

Texts with `${...}` are templates in CEL (templates.py). quorate.model.status evaluates them.
"""

from typing import Annotated, Any, Literal

from msgspec import Meta, field

from quorate.kube.config import Section

Regex = Annotated[str, Meta(description="a regular expression for the output")]
Template = Annotated[str, Meta(description="a text, with CEL in ${...}")]
Seconds = Annotated[int, Meta(ge=1, le=3600, description="seconds, from 1 to 3600")]
Number = Annotated[int, Meta(ge=-(2**63), le=2**63 - 1)]
Symptom = Literal[
    "no-quorum",
    "replication-stopped",
    "waiting-for-standby",
    "quota-full",
    "sealed",
    "not-initialized",
    "not-a-member",
    "syncing",
    "writes-refused",
    "waiting-for-lock",
    "partitioned",
    "under-replicated",
    "no-failover",
    "wrong-leader",
    "member-down",
]
"""What a member can report about itself or its group."""
_OF_ACTIONS = ("leader", "target", "others", "remaining")
VARIABLES = ("pod", "https", "env", "flags", "paths", "ports", "limit", *_OF_ACTIONS, "value", "series")
"""Those of all templates in the section, besides the names of its queries."""


class Call(Section):
    """One way to ask. Write one of `run`, `script`, `path` and `send`.

    Its templates have the variables `pod` (`name`, `namespace`, `ip`), `env` and `flags` (those of the container by name, flags
    without their dashes; the value is empty if it is secret or not in the pod's spec), `paths` (the files that its command names),
    `ports` (by name), `https` (one of its probes uses it),
    `limit` (seconds) and the `variables` of the section.
    """

    container: Regex = ""
    """In `NAME IMAGE PORT...` of the container to use. Without a match this way is skipped. Default: the server's container."""
    when: Template = ""
    """This way is skipped unless the condition holds."""
    run: tuple[Template, ...] = ()
    """A program and its arguments, for images without a shell. It must end by itself within `limit` seconds."""
    script: str = ""
    """A script for sh, which follows the `prelude`. It is not a template: `args` become its `$1`, `$2`. It must start each client
    as `limited PROGRAM ...`, which ends the program after `$LIMIT` seconds, and must leave no process behind."""
    args: tuple[Template, ...] = ()
    """The arguments of the script."""
    stdin_flag: str = ""
    """A flag of the container that holds a password. If the pod's spec has its value, the script gets that as a line on stdin."""
    port: int | Template = 0
    """The port in the pod for `path` and `send`, which use a port-forward."""
    tls: bool = False
    """The port speaks TLS. Its certificate is not checked: the API server has identified the pod, and no secret is sent."""
    path: Template = ""
    """The path of an HTTP GET request."""
    send: str = ""
    """A text to send."""
    until: Regex = ""
    """In the answer to `send` when it is complete. Default: it ends with the connection."""
    unless: Regex = ""
    """In the answer to `send` if it is of no use, e.g. without a login. Then the next way is tried."""


Query = tuple[Call, ...]
"""Ways to ask one question. The next is tried if the image lacks a program, or the port is closed, is forbidden, or
hangs up, as it does on plain text if it speaks TLS."""


class Peer(Section):
    """Another member, as a member lists it."""

    names: tuple[str, ...]
    """Its ID, name, addresses or URLs. The first is shown."""
    position: Number | None = None
    """How far it has applied the leader's log."""
    healthy: bool | None = None
    """Only if the software really checks that: many list dead members as started."""
    votes: bool = True
    synchronous: bool = False
    """Commits wait for it. Some software switches over to no other replica."""


class MemberState(Section):
    """What a member says about itself. A field without a value is unknown, and an empty text counts as none."""

    role: Annotated[str, Meta(min_length=1)]
    """In the software's own term, such as `leader`, `primary`, `replica` or `learner`."""
    leads: bool = False
    """It considers itself the leader of the group, or of its shard."""
    writable: bool | None = None
    """A write that is sent to it would be accepted, also if it forwards the write to the leader."""
    shares_writes: bool = True
    """Such a write reaches the other members. One to a replica that is merely not read-only does not."""
    joined: bool | None = None
    """It takes part in the group: it leads, or has its data and a working link to the leader."""
    id: str = ""
    """Its ID in the group."""
    names: tuple[str, ...] = ()
    """What else the group calls it, besides the name and the IP address of its pod."""
    cluster: str = ""
    """An ID that all members of a group share."""
    shard: str = ""
    """The part of the data that it has, if each part has a leader of its own."""
    follows: tuple[str, ...] = ()
    """The ID, name or address of each member that it takes for its leader: a server and the Sentinel beside it may disagree."""
    term: Number | None = None
    """The leader's term, epoch or timeline."""
    position: Number | None = None
    """How far it has written or applied the log, in the `unit`. The lag is the leader's position minus this."""
    log: tuple[tuple[Number, Number], ...] = ()
    """If positions are offsets in its own log files: the first and last position of each file. What lies between is no lag."""
    lag: Number | None = None
    """Its lag in the `unit`, for software without positions that can be compared."""
    version: str = ""
    holds_data: bool = True
    votes: bool = True
    """It can vote on a failover now."""
    promotable: bool = True
    """It may become the leader. A delayed replica may not, nor one that the configuration excludes."""
    can_lose: Number | None = None
    """The failure tolerance, if the software knows of a limit that counting the members does not show."""
    known_voters: Number | None = None
    """The voters of which it needs a majority, itself included, if it keeps counting those that are gone."""
    usable_voters: Number | None = None
    """Those of them that it reaches."""
    members: tuple[Peer, ...] | None = None
    """All members of the group, itself included."""
    replicas: tuple[Peer, ...] | None = None
    """Those that replicate from it now. They may include backups and servers elsewhere."""
    symptoms: dict[Symptom, str] = field(default_factory=dict)
    """What is wrong, each with the software's own words for it."""
    unknown: str = ""
    """What it has not told, and why: a user without privileges gets a part of the answer. Its health is then unknown."""


class Action(Section):
    """A step of a switchover, or of scaling.

    Its templates also have `leader` and `target`: their states, with `pod`, `ip`, and `listed`, the names by which the leader
    lists them.
    """

    calls: Query
    at: Literal["leader", "target"] = "leader"
    """The member in whose pod it runs."""
    accepted: Regex = ""
    """In the output if the member has accepted it. Whether it has worked is read from the states afterwards."""


class Switchover(Section):
    """How to move the leadership to a member that is caught up."""

    act: Action
    pause: Action | None = None
    """Stops writes, where the software would go on acknowledging them. The pause must also end by itself."""
    resume: Action | None = None
    """Runs last, also after a failure, unless the old leader may still lead beside a new one."""
    picks_target: bool = False
    """The software chooses the new leader, so every candidate must be caught up."""
    limit: Seconds = 30
    """Seconds until the new leader must have taken over."""


ScalingStep = Literal["check", "remove", "forget", "add", "promote"]


class Scaling(Section):
    """How members leave and join, for `quorate resize --replicas`. Write it only if every member has all data.

    In its templates `target` is the member that leaves or joins, and `others` lists the pods of the other members that vote.
    Actions run in the leader's pod. They are repeated until they have worked, so a second run must do no harm.
    """

    check: Action | None = None
    """Only reads, before the plan of a scale-down to `remaining` members with data. Output that is not accepted says why not."""
    remove: Action | None = None
    """Takes the target off the list of `members` while its pod still runs. Without it, the pod is just stopped."""
    forget: Action | None = None
    """Runs in each voter in turn when the target's pod is gone, and must itself wait for its result. Other changes run it in a
    voter whose `known_voters` include some that were replaced."""
    add: Action | None = None
    """Puts the target on the list of `members` before its pod starts, without a vote, as it may never come."""
    promote: Action | None = None
    """Gives the target a vote when it has caught up."""
    joins_if: Regex = ""
    """In the configuration, if an empty member joins the group only with such a setting."""
    cannot_join: Template = ""
    """Why the target would not join with the settings of its container; empty if it may."""
    to_join: str = ""
    """What to change then, in words."""
    note: str = ""
    """For the plan of a scale-down."""
    limit: Seconds = 30
    """Seconds that an action may take."""


class Status(Section):
    """How `quorate status` asks the members. Queries must only read."""

    like: Annotated[str, Meta(description="the id of an entry")] = ""
    """An entry whose section provides what is not written here. Maps, such as `queries` and `state`, are merged key by key."""
    queries: dict[Annotated[str, Meta(pattern="^[a-z][a-z0-9_]*$")], Query] = field(default_factory=dict)
    """They run at the same time. In `state` each is a variable with `text` (its output), `stderr`, `status` (of HTTP), `json` (the
    JSON documents in the output), `fields` (lines such as `key: value`, `key=value` or with a tab) and `records` (these lines in
    groups: a new one begins when a key repeats). All are empty if the query has failed, and `outcome` says how, e.g. `timeout`,
    `down` or `denied`; else it is `answered`. There is no exit code."""
    variables: dict[str, Any] = field(default_factory=dict)
    """Templates for what several calls need, such as the client's options. Each may use those before it."""
    prelude: str = ""
    """The beginning of all scripts, e.g. to find the password. Pass it in the environment or on stdin, never as an argument."""
    state: dict[str, Any] = field(default_factory=dict)
    """A template of a MemberState. It also has the variable `pod`. If it has no `role`, `errors` says why."""
    metrics: dict[str, Any] = field(default_factory=dict)
    """A template of a MemberState from one scrape of the pod's exporter, for members that cannot be queried. `value.NAME` is the
    value of a metric, and `series.NAME` lists its series: their labels, and `value`. Positions have the same `unit`."""
    errors: dict[Literal["denied", "down", "timeout"], Regex] = field(default_factory=dict)
    """In the output, if the login is `denied`, the server is `down`, or the client ran into a `timeout`."""
    unit: str = ""
    """Of positions and lag, in the plural: `bytes`, `entries`, `transactions`, `seconds`."""
    limit: Seconds = 5
    """Seconds that a query may take."""
    switchover: Switchover | None = None
    scaling: Scaling | None = None
    tried: tuple[str, ...] = ()
    """The programs and versions with which it was tested."""
