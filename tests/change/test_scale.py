"""resize --replicas with simulated members."""

import json
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.change.cluster import NAME, NAMESPACE, KilledError, MortalWriter, identities, statefulset, view
from tests.change.group import Group, fails, reports
from tests.stepped import stepped_cluster

from quorate.change.scale import steps
from quorate.cli.main import main
from quorate.engine.steps import Done, Stop
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.storage.claim_usage import KEPT
from quorate.software.queries import Peer

SETS, CLAIMS = "statefulsets.apps", "persistentvolumeclaims"
SENTINEL = {"image": "redis:7", "command": ("redis-server", "--sentinel")}
Run = Callable[..., tuple[int, str]]


@pytest.fixture
def impatient(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(steps, "WITHIN", 20 * SECOND)
    monkeypatch.setattr(steps, "CATCH_UP", 20 * SECOND)


def scale(group: Group, replicas: int, **fields: Any) -> Any:
    size = len(view(group.world).members)
    return group.run(partial(steps.begin, change=steps.Change(size, replicas, size, **fields)), steps.MACHINE)


def patch(group: Group, **spec: Any) -> None:
    group.world.client(manager="kubectl").patch(SETS, NAMESPACE, NAME, {"spec": spec})
    group.world.run_for(MINUTE)


def done(group: Group) -> list[str]:
    return [event.text.partition(";")[0] for event in group.events if event.state == "done"]


def volumes(group: Group) -> dict[str, Any]:
    return {volume["metadata"]["name"]: volume for volume in group.world.reader.list("persistentvolumes", None)}


def settled_size(group: Group) -> int:
    """Return the number of members, if pods, PVCs and the list of voters agree and the change has ended."""
    seen, status = view(group.world), group.read().status
    assert (seen.record, status.problems) == (None, ())
    assert {peer.names[0]: peer.votes for peer in status.leaders[0].state.members} == dict.fromkeys(
        seen.members.values(), True
    )
    assert (sorted(seen.pods), sorted(seen.claims)) == ([*seen.members], [f"data-db-{i}" for i in seen.members])
    return len(seen.members)


def test_members_leave_their_group_before_they_stop_and_return_empty() -> None:
    group = Group(leaders=["db-4"], replicas=5)
    patch(group, persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"})
    old = volumes(group)
    assert isinstance(scale(group, 3), Done)
    assert [text for text in done(group) if "PVC" not in text] == [
        "switch over from db-4 to db-0",
        "remove db-4 from the group",
        "scale statefulset/db to 4",
        "remove db-3 from the group",
        "scale statefulset/db to 3",
    ]
    group.events.clear()
    assert isinstance(scale(group, 4), Done)
    assert done(group) == ["add db-3 to the group, without a vote", "scale statefulset/db to 4", "give db-3 a vote"]
    assert settled_size(group) == 4
    assert view(group.world).claims["data-db-3"]["spec"]["volumeName"] not in old
    kept = [volumes(group)[name]["metadata"]["annotations"].get(KEPT) for name in old]
    assert sorted(filter(None, kept)) == ["db-3 was removed from its group", "db-4 was removed from its group"]


@pytest.mark.parametrize("replicas", [2, 4])
@pytest.mark.parametrize("begin", [None, steps.abort], ids=["resume", "abort"])
def test_it_can_be_killed_after_every_write_and_command(replicas: int, begin: Any) -> None:
    sizes = []
    for steps_left in count(1):
        group = Group(leaders=["db-2"])
        old, group.writer = volumes(group), MortalWriter(group.world, steps_left)

        def mortal(do: Callable[[], str], writer: MortalWriter = group.writer) -> str:
            refusal, writer.left = do(), writer.left - 1
            if writer.left == 0:
                raise KilledError
            return refusal

        group.on = dict.fromkeys(("act", "remove", "add", "promote"), mortal)
        with suppress(KilledError):
            scale(group, replicas)
        if view(group.world).record is None:
            break
        assert isinstance(group.run(begin, steps.MACHINE), Done)
        assert set(old) <= set(volumes(group))
        sizes.append(settled_size(group))
    # An abort keeps a member until it is removed, and takes a new one out until its turn has ended.
    aborted = {2: [3, 3, 3, 2, 2, 2, 2, 2, 2, 2], 4: [3, 3, 3, 3, 3, 4, 4]}
    assert sizes == (aborted[replicas] if begin else [replicas] * len(aborted[replicas]))


@pytest.mark.parametrize("fault", [fails("down"), fails("denied"), reports(lag=5), reports(leads=True)], ids=range(4))
@pytest.mark.usefixtures("impatient")
def test_no_member_is_removed_while_another_has_a_fault(fault: Any) -> None:
    group = Group()
    group.after["record {"] = lambda: group.false.update({"db-0": fault})
    result = scale(group, 2)
    assert "waiting until the group is healthy" in result.reason
    assert "db-0" in result.reason
    assert (group.steps, done(group)) == ([], [])
    assert isinstance(group.run(steps.abort, steps.MACHINE), Done)


def test_a_dead_member_can_be_removed() -> None:
    group = Group(false={"db-2": fails("down")})
    assert isinstance(scale(group, 2), Done)
    assert settled_size(group) == 2


@pytest.mark.usefixtures("impatient")
def test_the_quorum_is_counted_even_if_missing_members_are_accepted() -> None:
    listed = tuple(Peer(names=(f"db-{n}",)) for n in range(5))
    group = Group(false={"db-1": reports(members=listed)})
    reason = scale(group, 2, ignored=["member-missing"]).reason
    assert "without db-2, 2 of 4 voters are healthy, and a quorum is 3" in reason
    assert group.steps == []


def test_only_the_list_of_members_shows_whether_a_removal_has_worked() -> None:
    group = Group(on={"remove": lambda do: do() or "error 500"})
    assert isinstance(scale(group, 2), Done)
    assert (group.steps, settled_size(group)) == (["remove"], 2)

    refusals = iter(["unhealthy cluster"] * 4)
    group = Group(on={"remove": lambda do: next(refusals, "") or do()})
    assert isinstance(scale(group, 2), Done)
    assert group.steps == ["remove"] * 5

    group = Group(on={"remove": lambda _: ""})
    assert "has no lasting effect" in scale(group, 2).reason
    assert len(view(group.world).members) == 3


def test_a_leader_that_cannot_hand_over_stays() -> None:
    group = Group(leaders=["db-2"], false=dict.fromkeys(("db-0", "db-1"), reports(promotable=False)))
    assert "no member can take over from db-2" in scale(group, 2).reason
    assert group.steps == []


@pytest.mark.usefixtures("impatient")
def test_a_member_that_does_not_catch_up_gets_no_vote() -> None:
    group = Group(false={"db-3": reports(lag=5)})
    assert "db-3 is 5 entries behind" in scale(group, 4).reason
    assert isinstance(group.run(steps.abort, steps.MACHINE), Done)
    assert (group.steps, settled_size(group)) == (["add", "remove"], 3)


def test_sentinels_forget_a_member_when_it_is_gone_and_old_data_is_not_used() -> None:
    group = Group(**SENTINEL)
    pods = []
    group.on["forget"] = lambda do: pods.append(sorted(view(group.world).pods)) or do()
    assert isinstance(scale(group, 2), Done)
    assert (done(group)[-2:], pods) == (["let db-0 forget db-2", "let db-1 forget db-2"], [[0, 1]] * 2)

    group = Group(**SENTINEL)
    old = identities(group.world, CLAIMS)
    patch(group, replicas=2)
    assert isinstance(scale(group, 3), Done)
    assert identities(group.world, CLAIMS)["data-db-2"] != old["data-db-2"]
    assert len(volumes(group)) == 4


def test_a_commit_is_asked_for_after_the_removal_and_must_not_skip_a_member() -> None:
    group = Group(replicas=5)
    prompt = "until statefulset/db is scaled from the repository: commit `replicas: %d` now"
    group.after = {prompt % 4: lambda: patch(group, replicas=4), prompt % 3: lambda: patch(group, replicas=2)}
    result = scale(group, 2, committed=True)
    assert result == Stop("another client has scaled statefulset/db to 2: set its replicas back to 4, then resume")
    assert done(group) == ["remove db-4 from the group", "delete PVC data-db-4", "remove db-3 from the group"]


def test_replicas_has_its_manager_back_afterwards() -> None:
    group = Group()
    scale(group, 2)
    managers = view(group.world).obj["metadata"]["managedFields"]
    assert [one["manager"] for one in managers if "f:replicas" in one["fieldsV1"].get("f:spec", {})] == ["kubectl"]


def manifest(image: str, *command: str, **metadata: Any) -> dict[str, Any]:
    obj = statefulset()
    obj["spec"]["template"]["spec"]["containers"][0] |= {"image": image, "command": ["server", *command]}
    obj["metadata"] |= metadata
    return obj


@pytest.fixture
def resize(capsys: pytest.CaptureFixture[str]) -> Run:
    def run(*words: str) -> tuple[int, str]:
        with pytest.raises(SystemExit) as ended:
            main(["resize", *words, "-n", NAMESPACE, "-o", "json"])
        document = json.loads(capsys.readouterr().out)
        return int(ended.value.code or 0), "\n".join((document["result"], *document["notes"]))

    return run


JOINS = ("--initial-cluster-state=existing", "--initial-cluster=db-0=a,db-1=b,db-2=c,db-3=d")
AUTOSCALER = {
    "apiVersion": "autoscaling/v2",
    "kind": "HorizontalPodAutoscaler",
    "metadata": {"name": "db", "namespace": NAMESPACE},
    "spec": {
        "minReplicas": 3,
        "maxReplicas": 5,
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": NAME},
    },
}
FLUX = {"kustomize.toolkit.fluxcd.io/name": "db"}


@pytest.mark.parametrize(
    ("objects", "replicas", "code", "text"),
    [
        ([manifest("db:1")], 2, 1, "is unknown, and so is whether its members vote"),
        ([manifest("cassandra:5")], 1, 1, "For db-2, first run `nodetool decommission` in its pod"),
        ([manifest("mongo:8")], 2, 1, "Each member has only a part of the data"),
        ([manifest("etcd:v3.6.5", labels=FLUX)], 2, 1, "add --committed"),
        ([manifest("etcd:v3.6.5")], 4, 1, "db-3 would not join the group: nothing in its configuration"),
        ([manifest("etcd:v3.6.5", "--initial-cluster-state=new")], 4, 1, "starts with --initial-cluster-state=new"),
        ([manifest("etcd:v3.6.5", *JOINS)], 5, 1, "db-4 would not join the group: its --initial-cluster lists db-0"),
        ([manifest("etcd:v3.6.5", *JOINS)], 4, 0, "the group can lose 1 member, as with 3: prefer an odd number"),
    ],
    ids=range(8),
)
def test_the_plan(resize: Run, tmp_path: Path, objects: list[Any], replicas: int, code: int, text: str) -> None:
    (file := tmp_path / "db.yaml").write_text(yaml.safe_dump_all(objects))
    result = resize("sts/db", str(file), "--replicas", str(replicas))
    assert text in result[1]
    assert result[0] == code


def test_the_verbs_of_resize_act_on_it(resize: Run) -> None:
    with stepped_cluster(nodes=3, speed=60) as cluster:
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        cluster.apply(manifest("etcd:v3.6.5"))
        cluster.wait_for("statefulset/db", "rollout", within="5m", namespace=NAMESPACE)
        cluster.advance("1m")
        run = partial(resize, "sts/db", "--kubeconfig", str(cluster.kubeconfig))
        seen = view(Group().world)
        cluster.apply(steps.begin(seen, steps.Change(3, 2, 3)).action.obj)
        assert "resizing statefulset/db to 2 members" in resize("status", *run.args)[1]
        assert run("--storage", "2Gi", "--yes") == (1, "a scale of statefulset/db is in progress (2 members)")
        assert resize("abort", *run.args, "--yes") == (0, "the scaling is aborted: statefulset/db has 3 members")
        cluster.apply(AUTOSCALER)
        assert "hpa/db scales statefulset/db" in run("--replicas", "2", "--yes")[1]


@pytest.mark.parametrize(
    ("software", "step"), [({}, "remove db-3 from the group"), (SENTINEL, "scale statefulset/db to 3")]
)
def test_the_step_that_no_abort_takes_back_is_marked(software: Any, step: str) -> None:
    group = Group(replicas=4, **software)
    assert isinstance(scale(group, 3), Done)
    assert [event.text for event in group.events if event.irreversible] == [step]


def test_the_wait_for_a_new_member_shows_why_it_does_not_start(impatient: None) -> None:
    group = Group()
    for node in list(group.world.reader.list("nodes", None)):
        group.world.client().patch("nodes", "", node["metadata"]["name"], {"spec": {"unschedulable": True}})
    assert "were unschedulable" in scale(group, 4).reason


@pytest.mark.parametrize("policy", ["Retain", "Delete"])
def test_no_scale_down_is_printed_that_deletes_pvcs(resize: Run, tmp_path: Path, policy: str) -> None:
    obj = manifest("db:1")
    obj["spec"]["persistentVolumeClaimRetentionPolicy"] = {"whenScaled": policy}
    (file := tmp_path / "db.yaml").write_text(yaml.safe_dump(obj))
    _, text = resize("sts/db", str(file), "--replicas", "2")
    assert ("kubectl scale" in text) == (policy == "Retain")
    assert ("Set whenScaled to Retain first" in text) == (policy == "Delete")
