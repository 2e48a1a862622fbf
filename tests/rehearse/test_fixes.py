"""For each fix: when it is proposed and what it changes."""

import copy

import pytest
from msgspec.structs import replace

from quorate.drills.conditions import Conditions
from quorate.kube.api_resources import by_kind
from quorate.kube.patch.strategic import apply_strategic_patch
from quorate.kube.selectors import matches
from quorate.model.manifests import Manifest
from quorate.model.workload import REHEARSED, SETTINGS
from quorate.rehearse.fixes import PROPOSERS, combine, snippet, with_edits
from quorate.software.entry import adding, catalogue

NO_CACHE = Conditions(dns_cache=0)


def given_of(etcd):
    return tuple(Manifest(f"a.yaml:{i + 1}", o) for i, o in enumerate(etcd.docs()))


def proposed(etcd, id: str):
    given = given_of(etcd)
    before = copy.deepcopy([g.obj for g in given])
    fix = combine(given, "etcd", [id])
    assert [g.obj for g in given] == before, "manifests are not changed in place"
    if fix is not None:
        assert fix.id == id and combine(with_edits(given, fix.fix.edits), "etcd", [id]) is None, (
            "once mended it is well"
        )
    return fix


def test_fixes_are_found_by_name_in_the_order_of_their_rank() -> None:
    ids = sorted(PROPOSERS, key=lambda id: PROPOSERS[id].rank)
    assert ids == [
        "switchover",
        "recreate",
        "budget",
        "spread",
        "zones",
        "readiness",
        "min-ready",
        "max-unavailable",
        "full-names",
        "replicas",
        "parallel",
        "host-name",
        "storage",
        "empty-volume",
        "publish",
        "partition",
        "image-pull",
        "startup",
    ]


@pytest.mark.parametrize("id", PROPOSERS)
def test_the_good_example_needs_no_fix(etcd, id: str) -> None:
    assert proposed(etcd, id) is None


def one(etcd) -> None:
    etcd.spec["replicas"] = 1


def sentinel(etcd, **container) -> None:
    command = ["sh", "-c", "redis-server /redis.conf & exec redis-sentinel /sentinel.conf"]
    etcd.container.update({"image": "redis:8", "command": command, **container})


def deployed(etcd) -> None:
    etcd.set.update(kind="Deployment", metadata={"name": "etcd", "annotations": {REHEARSED: "true"}})
    etcd.set["spec"] = {k: etcd.spec[k] for k in ("selector", "template")}
    etcd.pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]


def rabbitmq(etcd) -> None:
    deployed(etcd)
    etcd.container["image"] = "rabbitmq:4"


def zookeeper(etcd) -> None:
    servers = " ".join(f"server.{i + 1}=etcd-{i}.etcd:2888:3888" for i in range(3))
    etcd.container.update(image="zookeeper:3.9", env=[{"name": "ZOO_SERVERS", "value": servers}])
    del etcd.container["command"]


SPOILT = {
    "min-ready": lambda e: e.spec.pop("minReadySeconds"),
    "max-unavailable": lambda e: e.spec.update(updateStrategy={"rollingUpdate": {"maxUnavailable": 2}}),
    "full-names": zookeeper,
    "recreate": deployed,
    "host-name": rabbitmq,
    "switchover": sentinel,
    "empty-volume": sentinel,
    "budget": lambda e: e.without_budget(),
    "spread": lambda e: e.without_spread(),
    "readiness": lambda e: e.without_probe(),
    "zones": lambda e: e.pod.update(nodeSelector={"topology.kubernetes.io/zone": "a"}),
    "replicas": one,
    "parallel": lambda e: e.spec.pop("podManagementPolicy"),
    "storage": lambda e: e.without_claims(),
    "partition": lambda e: e.spec.update(updateStrategy={"rollingUpdate": {"partition": 2}}),
    "image-pull": lambda e: e.container.update(imagePullPolicy="Always"),
    "startup": lambda e: e.container["livenessProbe"].update(failureThreshold=3),
    "publish": lambda e: e.service["spec"].pop("publishNotReadyAddresses"),
}


@pytest.mark.parametrize("id", PROPOSERS)
def test_each_fix_detects_its_problem(etcd, id: str) -> None:
    SPOILT[id](etcd)
    fix = proposed(etcd, id)
    assert fix is not None and fix.fix.title and fix.why and fix.fix.edits
    for change in fix.fix.edits:
        assert snippet(change)["kind"] and snippet(change)["metadata"]["name"]
        assert set(snippet(change)["metadata"]) <= {"name", "namespace"}


@pytest.mark.parametrize("id", PROPOSERS)
def test_the_patch_of_a_fix_makes_the_same_change(etcd, id: str) -> None:
    SPOILT[id](etcd)
    fix = proposed(etcd, id)
    for change in fix.fix.edits:
        if (old := change.old) is not None:
            type = by_kind(old["apiVersion"], old["kind"]).type
            assert apply_strategic_patch(type, old, change.body) == change.new


@pytest.mark.parametrize("id", ["readiness", "switchover", "empty-volume", "startup"])
def test_a_probe_or_script_that_no_real_cluster_has_proven_says_so(etcd, id: str) -> None:
    def as_tried(tried: str):
        for entry in catalogue().values():
            failover, health = entry.failover, entry.health
            hooks = {key: replace(getattr(failover, key), tried=tried) for key in ("switchover_hook", "guard")}
            probes = tuple(replace(probe, tried=tried) for probe in health.readiness)
            yield replace(entry, failover=replace(failover, **hooks), health=replace(health, readiness=probes))

    SPOILT[id](etcd)
    with adding(list(as_tried(""))):
        assert proposed(copy.deepcopy(etcd), id).why.endswith("test it first")
    with adding(list(as_tried("results"))):
        # A startup probe repeats the user's liveness probe, which nobody else has run.
        assert ("test it first" in proposed(copy.deepcopy(etcd), id).why) == (id == "startup")


# -- switchover


@pytest.mark.parametrize(
    "container",
    [
        {"env": [{"name": "REDIS_TLS_ENABLED", "value": "yes"}]},
        {"args": ["--port", "7000"]},
        {"args": ["\nrequirepass secret\n"]},
        {"args": ["redis-cli -h sentinel -p 5000 ping"]},
        {"lifecycle": {"preStop": {"exec": {"command": ["sleep", "5"]}}}},
        {"image": "quay.io/coreos/etcd:v3.6.8"},
    ],
)
def test_no_hook_where_it_would_not_work(etcd, container) -> None:
    sentinel(etcd, **container)
    assert proposed(etcd, "switchover") is None


def test_the_hook_has_time_to_end(etcd) -> None:
    sentinel(etcd)
    etcd.pod["terminationGracePeriodSeconds"] = 10
    (change,) = proposed(etcd, "switchover").fix.edits
    assert snippet(change)["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] == 30
    assert snippet(change)["spec"]["template"]["spec"]["containers"][0]["lifecycle"]["preStop"]["exec"]["command"][
        :2
    ] == ["timeout", "20"]


def test_a_planned_stop_costs_no_failover_with_the_hook(etcd, rehearse) -> None:
    sentinel(etcd)
    report = rehearse(etcd, "rolling-update", prove=True)
    assert [(f.proposal.id, [i.after for i in f.improvements]) for f in report.fix_evaluation.fixes] == [
        ("switchover", ["pass"])
    ]


# -- budgets


def test_a_budget_keeps_the_members_with_one_task(etcd) -> None:
    """Three members with data and three that vote: two of either are needed, whatever there is of the others."""
    image = "docker.elastic.co/elasticsearch/elasticsearch:8.17.0"
    roles = {"data": "data", "master": "master"}
    etcd.container.update({"image": image, "command": [], "args": [], "ports": [], "env": []})
    for name, role in roles.items():
        one = copy.deepcopy(etcd.set)
        one["metadata"]["name"] = f"search-{name}"
        one["spec"]["template"]["metadata"]["labels"]["role"] = name
        one["spec"]["selector"] = {"matchLabels": {"role": name}}
        one["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "node.roles", "value": role}]
        etcd.more.append(one)
    etcd.budget["spec"] = {"minAvailable": 0, "selector": {"matchLabels": {"role": "data"}}}
    etcd.set = {}
    given = given_of(etcd)
    fix = combine(given, "search-data", ["budget"])
    assert fix is not None and fix.fix.edits[0].new["spec"]["maxUnavailable"] == 1
    etcd.budget["spec"] = {"maxUnavailable": 1, "selector": {"matchLabels": {"role": "data"}}}
    assert combine(given_of(etcd), "search-data", ["budget"]) is None
    fix = combine(given_of(etcd), "search-master", ["budget"])
    assert fix is not None and fix.fix.edits[0].new["spec"]["selector"] == {"matchLabels": {"role": "master"}}


@pytest.mark.parametrize(
    ("spec", "title"),
    [
        ({"maxUnavailable": 1}, None),
        ({"minAvailable": 2}, None),
        ({"minAvailable": "51%"}, None),
        ({"maxUnavailable": 0}, "Allow one eviction at a time in PodDisruptionBudget etcd"),
        ({"minAvailable": 3}, "Allow one eviction at a time in PodDisruptionBudget etcd"),
        ({"maxUnavailable": 2}, "Limit PodDisruptionBudget etcd to one eviction at a time"),
        ({"minAvailable": 1}, "Limit PodDisruptionBudget etcd to one eviction at a time"),
    ],
)
def test_only_a_wrong_budget_is_changed(etcd, spec, title) -> None:
    etcd.budget["spec"] = {**spec, "unhealthyPodEvictionPolicy": "AlwaysAllow", "selector": etcd.spec["selector"]}
    fix = proposed(etcd, "budget")
    assert (fix.fix.title if fix else None) == title
    if fix:
        after = {"maxUnavailable": 1, "unhealthyPodEvictionPolicy": "AlwaysAllow", "selector": etcd.spec["selector"]}
        assert fix.fix.edits[0].new["spec"] == after


def test_a_new_budget_is_where_its_set_is(etcd) -> None:
    for doc in etcd.without_budget().docs():
        doc["metadata"]["namespace"] = "prod"
    fix = combine(given_of(etcd), "prod/etcd", ["budget"])
    assert fix is not None and fix.fix.edits[0].old is None
    assert snippet(fix.fix.edits[0])["metadata"] == {"name": "etcd", "namespace": "prod"}


def test_a_single_server_gets_no_budget_but_one_that_blocks_its_drain_is_opened(etcd) -> None:
    one(etcd)
    etcd.budget["spec"] = {"minAvailable": 1, "selector": etcd.spec["selector"]}
    assert proposed(etcd, "budget").why == "it requires the only member, so a node with a member can never be drained"


def test_a_budget_for_other_pods_keeps_its_name(etcd, rehearse) -> None:
    etcd.budget["spec"]["selector"] = {"matchLabels": {"app": "misspelt"}}
    assert proposed(etcd, "budget").fix.edits[0].new["metadata"]["name"] == "etcd-members"
    evaluation = rehearse(etcd, "node-drain", prove=True).fix_evaluation
    assert [f.proposal.id for f in evaluation.fixes] == ["budget"]


def test_a_single_server_gets_no_budget(etcd) -> None:
    one(etcd)
    assert proposed(etcd.without_budget(), "budget") is None


def test_no_fix_for_two_budgets(etcd) -> None:
    etcd.more.append({**etcd.budget, "metadata": {"name": "b"}, "spec": {"maxUnavailable": 0, "selector": {}}})
    assert proposed(etcd, "budget") is None


# -- placement


def test_only_what_is_missing_is_added(etcd) -> None:
    del etcd.pod["affinity"]
    fix = proposed(etcd, "spread")
    assert fix is not None and set(snippet(fix.fix.edits[0])["spec"]["template"]["spec"]) == {"affinity"}
    assert fix.why == (
        "no required scheduling rule prevents two members from sharing a node. With the rule a member stays Pending with fewer "
        "than 3 nodes"
    )


@pytest.mark.parametrize("soft", ["ScheduleAnyway", "DoNotSchedule"])
def test_soft_rules_do_not_count(etcd, soft: str) -> None:
    etcd.pod["topologySpreadConstraints"][0]["whenUnsatisfiable"] = soft
    fix = proposed(etcd, "spread")
    assert (fix is None) == (soft == "DoNotSchedule")
    if fix:
        (constraint,) = fix.fix.edits[0].new["spec"]["template"]["spec"]["topologySpreadConstraints"]
        assert constraint["whenUnsatisfiable"] == "DoNotSchedule", "in the place of the soft one"


def test_preferred_anti_affinity_is_kept_beside_the_required(etcd) -> None:
    preferred = [{"weight": 1, "podAffinityTerm": {"topologyKey": "kubernetes.io/hostname", "labelSelector": {}}}]
    etcd.pod["affinity"] = {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}
    fix = proposed(etcd, "spread")
    anti = fix.fix.edits[0].new["spec"]["template"]["spec"]["affinity"]["podAntiAffinity"]
    assert anti["preferredDuringSchedulingIgnoredDuringExecution"] == preferred
    assert len(anti["requiredDuringSchedulingIgnoredDuringExecution"]) == 1


def test_one_a_zone_is_one_a_node(etcd) -> None:
    term = {"topologyKey": "topology.kubernetes.io/zone", "labelSelector": etcd.spec["selector"]}
    etcd.without_spread().pod["affinity"] = {
        "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}
    }
    assert proposed(etcd, "spread") is None


def test_members_are_told_apart_by_the_selector_not_by_labels_that_change(etcd) -> None:
    etcd.without_spread().spec["template"]["metadata"]["labels"]["app.kubernetes.io/version"] = "3.6"
    fix = proposed(etcd, "spread")
    assert "version" not in str(snippet(fix.fix.edits[0]))


def zone_terms(*zones: list[str]):
    key = "topology.kubernetes.io/zone"
    terms = [{"matchExpressions": [{"key": key, "operator": "In", "values": z}]} for z in zones]
    return {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}


@pytest.mark.parametrize(
    ("node_affinity", "pinned"),
    [
        (zone_terms(["a"]), True),
        (zone_terms(["a"], ["a"]), True),
        (zone_terms(["a", "b"]), False),
        (zone_terms(["a"], ["b"]), False),
        ({}, False),
    ],
)
def test_one_zone_by_affinity(etcd, node_affinity, pinned: bool) -> None:
    etcd.pod["affinity"]["nodeAffinity"] = node_affinity
    fix = proposed(etcd, "zones")
    assert (fix is not None) == pinned
    if fix is not None:
        affinity = fix.fix.edits[0].new["spec"]["template"]["spec"]["affinity"]
        assert "nodeAffinity" not in affinity and "podAntiAffinity" in affinity


def test_the_rest_of_a_node_selector_is_kept(etcd) -> None:
    etcd.pod["nodeSelector"] = {"topology.kubernetes.io/zone": "a", "disk": "nvme"}
    assert proposed(etcd, "zones").fix.edits[0].new["spec"]["template"]["spec"]["nodeSelector"] == {"disk": "nvme"}


# -- the others


@pytest.mark.parametrize(
    ("image", "ports", "expected"),
    [
        (
            "registry.k8s.io/etcd:3.6",
            [{"name": "metrics", "containerPort": 2381}],
            {"path": "/readyz", "port": "metrics"},
        ),
        ("quay.io/coreos/etcd:v3.5.12", [], {"path": "/readyz", "port": 2379}),
        ("quay.io/coreos/etcd:v3.5.1", [], {"path": "/health", "port": 2379}),
        ("quay.io/coreos/etcd", [], {"path": "/readyz", "port": 2379}),
        ("redis-sentinel:7", [{"containerPort": 26379}], {"port": 26379}),
        ("mongo:4.4", [], ["mongo", "--quiet", "--eval", "h = db.isMaster(); quit(h.ismaster || h.secondary ? 0 : 1)"]),
        ("docker.io/library/zookeeper:3.9", [], ["sh", "-c", "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q Mode"]),
        ("quay.io/coreos/etcd:v3.4.3", [], {"path": "/health", "port": 2379}),
        ("rabbitmq:4", [{"containerPort": 5672}], {"port": 5672}),
        ("apache/kafka:4.0.0", [{"containerPort": 9094}], {"port": 9094}),
        ("example.org/rabbit:1", [{"containerPort": 4369}, {"containerPort": 5672}], {"port": 5672}),
        ("mine:1", [{"containerPort": 7}], {"port": 7}),
        ("mine:1", [{"name": "x", "containerPort": 7}], {"port": "x"}),
    ],
)
def test_the_probe_asks_the_server_s_own_question(etcd, image: str, ports, expected) -> None:
    etcd.without_probe().container.update(image=image, ports=ports)
    etcd.service["spec"]["ports"] = []
    probe = snippet(proposed(etcd, "readiness").fix.edits[0])["spec"]["template"]["spec"]["containers"][0][
        "readinessProbe"
    ]
    question = probe.get("httpGet") or probe.get("tcpSocket") or probe["exec"]["command"]
    assert question == expected


def test_under_ordered_ready_a_probe_needs_no_quorum(etcd) -> None:
    """Else the second pod would never be created."""
    etcd.without_probe().spec["podManagementPolicy"] = "OrderedReady"
    containers = snippet(proposed(etcd, "readiness").fix.edits[0])["spec"]["template"]["spec"]["containers"]
    assert containers[0]["readinessProbe"] == {"periodSeconds": 5, "tcpSocket": {"port": 2379}}


@pytest.mark.parametrize(
    ("ports", "expected"),
    [
        ([], {"tcpSocket": {"port": 2379}}),
        ([{"name": "metrics", "containerPort": 2381}], {"httpGet": {"path": "/readyz", "port": "metrics"}}),
    ],
)
def test_no_plain_request_to_a_port_with_tls(etcd, ports, expected) -> None:
    etcd.without_probe().container.update(args=["--listen-client-urls=https://0.0.0.0:2379"], ports=ports)
    containers = snippet(proposed(etcd, "readiness").fix.edits[0])["spec"]["template"]["spec"]["containers"]
    assert containers[0]["readinessProbe"] == {"periodSeconds": 5, **expected}


def test_the_container_with_the_data_is_the_one_to_ask(etcd) -> None:
    etcd.without_probe().pod["containers"].insert(
        0, {"name": "proxy", "image": "envoy:1", "ports": [{"containerPort": 80}]}
    )
    fix = proposed(etcd, "readiness")
    assert fix.fix.title == "Add a readiness probe to container etcd"
    containers = fix.fix.edits[0].new["spec"]["template"]["spec"]["containers"]
    assert ["readinessProbe" in c for c in containers] == [False, True]


@pytest.mark.parametrize(
    "container",
    [
        {"image": "cassandra:5"},
        {"image": "scylladb/scylla:6"},
        {"image": "bitnami/mariadb-galera:11"},
        {"image": "redis:8", "args": ["--sentinel"]},
        {"image": "mysql:8", "args": ["--server-id=1", "--log-bin"]},
        {"image": "example.org/own:1", "ports": [], "env": []},
    ],
)
def test_members_that_need_an_order_do_not_start_together(etcd, container) -> None:
    etcd.spec["podManagementPolicy"] = "OrderedReady"
    etcd.container.update({"command": [], "args": [], **container})
    assert proposed(etcd, "parallel") is None


def test_a_user_interface_with_the_labels_of_the_database_is_no_member(etcd) -> None:
    """Apart from all members it would take a node, and a budget would count it."""
    labels = {**etcd.set["spec"]["selector"]["matchLabels"], "component": "ui"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "ui", "image": "example.org/ui:1"}]}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    etcd.without_spread().more.append(
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "ui"}, "spec": spec}
    )
    pod_spec = proposed(etcd, "spread").fix.edits[0].new["spec"]["template"]["spec"]
    rules = pod_spec["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    assert not matches(rules[-1]["labelSelector"], labels)
    assert matches(rules[-1]["labelSelector"], etcd.spec["template"]["metadata"]["labels"])


def test_members_without_data_may_start_together(etcd) -> None:
    etcd.without_claims().spec["podManagementPolicy"] = "OrderedReady"
    etcd.container.update({"image": "memcached:1.6", "command": []})
    assert proposed(etcd, "parallel") is not None


def test_claims_take_the_place_of_the_directories_that_go_with_the_pod(etcd) -> None:
    etcd.without_claims().pod["volumes"].append({"name": "tmp", "emptyDir": {}})
    after = proposed(etcd, "storage").fix.edits[0].new["spec"]
    assert [t["metadata"]["name"] for t in after["volumeClaimTemplates"]] == ["data"]
    assert after["template"]["spec"]["volumes"] == [{"name": "tmp", "emptyDir": {}}], "nothing is mounted there"
    etcd.container["volumeMounts"].append({"name": "tmp", "mountPath": "/tmp"})
    after = proposed(etcd, "storage").fix.edits[0].new["spec"]
    assert [t["metadata"]["name"] for t in after["volumeClaimTemplates"]] == ["data"]


@pytest.mark.parametrize(
    ("image", "directory", "group"),
    [
        ("nacos/nacos-server:v2", "/home/nacos/data", None),
        ("docker.elastic.co/elasticsearch/elasticsearch:8", "/usr/share/elasticsearch/data", 1000),
        ("example.org/etcd:3", "", None),
    ],
)
def test_a_claim_is_mounted_where_the_image_keeps_its_data(etcd, image: str, directory: str, group: int | None) -> None:
    """A claim that no container mounts keeps nothing."""
    etcd.without_claims().pod.update({"volumes": [], "securityContext": {}})
    etcd.container.update({"image": image, "volumeMounts": [], "command": [], "args": [], "env": []})
    fix = proposed(etcd, "storage")
    if not directory:
        assert fix is None
        return
    pod = fix.fix.edits[0].new["spec"]["template"]["spec"]
    assert [(m["name"], m["mountPath"]) for m in pod["containers"][0]["volumeMounts"]] == [("data", directory)]
    assert pod["securityContext"].get("fsGroup") == group


@pytest.mark.parametrize(
    ("image", "volume"),
    [
        ("memcached:1", {"emptyDir": {}}),
        ("example.org/own:1", {"emptyDir": {}}),
        ("postgres:17", {"persistentVolumeClaim": {"claimName": "own"}}),
    ],
)
def test_no_claims_without_need(etcd, image: str, volume) -> None:
    etcd.without_claims()
    etcd.container.update({"image": image, "command": [], "args": [], "ports": [], "env": []})
    etcd.container["volumeMounts"] = [{"name": "data", "mountPath": "/var/lib/postgresql/data"}]
    etcd.pod["volumes"] = [{"name": "data", **volume}]
    assert proposed(etcd, "storage") is None


@pytest.mark.parametrize(
    ("command", "is_cache"),
    [
        ('redis-server --save "" --appendonly no', True),
        ("redis-server --maxmemory-policy allkeys-lfu", True),
        ('redis-server --save "" --appendonly yes', False),
        ("redis-server --maxmemory-policy volatile-lru", False),
    ],
)
def test_a_cache_needs_no_claims(etcd, command: str, is_cache: bool) -> None:
    etcd.without_claims()
    etcd.container.update({"image": "redis:7", "command": ["sh", "-c", command], "args": [], "ports": [], "env": []})
    assert (proposed(etcd, "storage") is None) == is_cache


def test_claims_are_kept_on_scale_down(etcd) -> None:
    etcd.spec["persistentVolumeClaimRetentionPolicy"] = {"whenScaled": "Delete", "whenDeleted": "Delete"}
    after = proposed(etcd, "storage").fix.edits[0].new["spec"]
    assert after["persistentVolumeClaimRetentionPolicy"] == {"whenScaled": "Retain", "whenDeleted": "Delete"}


# -- several


def test_combined_fixes_have_one_change_per_object(etcd) -> None:
    etcd.without_spread().without_budget().without_probe()
    given = given_of(etcd)
    fix = combine(given, "etcd", {"budget", "spread", "readiness", "min-ready"})
    assert fix is not None and fix.ids == {"budget", "spread", "readiness", "min-ready"}
    new, changed = fix.fix.edits
    assert new.old is None and new.new["kind"] == "PodDisruptionBudget"
    assert changed.place == "a.yaml:2"
    assert set(snippet(changed)["spec"]["template"]["spec"]) == {"affinity", "topologySpreadConstraints", "containers"}
    mended = with_edits(given, fix.fix.edits)
    assert len(mended) == 3 and combine(mended, "etcd") is None
    assert combine(given, "etcd", {"zones"}) is None
    assert combine(given, "etcd", {"zones", "spread"}).id == "spread"


def test_combined_fixes_of_one_container_are_all_shown(etcd) -> None:
    etcd.without_budget().without_probe()
    etcd.container["imagePullPolicy"] = "Always"
    fix = combine(given_of(etcd), "etcd", {"readiness", "image-pull"})
    (container,) = snippet(fix.fix.edits[0])["spec"]["template"]["spec"]["containers"]
    assert set(container) == {"name", "readinessProbe", "imagePullPolicy"}


def test_changes_that_help_only_together_are_combined(etcd, rehearse) -> None:
    etcd.without_spread()
    etcd.pod["nodeSelector"] = {"topology.kubernetes.io/zone": "zone-a"}
    etcd.spec["podManagementPolicy"] = "OrderedReady"
    etcd.without_budget()
    report = rehearse(etcd, "zone-loss", "node-drain", prove=True)
    (proven,) = report.fix_evaluation.fixes
    assert proven.proposal.ids == {"budget", "spread", "zones"} and report.fix_evaluation.remaining == ()
    assert [p.fix.title for p in proven.proposal.parts][-1] == "Allow etcd in every zone"


def test_combined_changes_say_for_which_drills_one_of_them_is_enough(etcd, rehearse) -> None:
    sentinel(etcd.without_spread().without_budget().without_probe())
    (proven,) = rehearse(etcd, "node-drain", "pod-delete", prove=True).fix_evaluation.fixes
    why = {p.check: p.message for p in proven.proposal.parts}
    assert why["switchover"].endswith(". Alone it is enough for pod-delete")
    assert set(why) == {"switchover", "budget"} and "enough" not in why["budget"]


def test_independent_problems_get_separate_fixes(etcd, rehearse) -> None:
    etcd.without_probe().set["metadata"]["annotations"] = {SETTINGS: "start=10s"}
    etcd.pod["nodeSelector"] = {"topology.kubernetes.io/zone": "zone-a"}
    report = rehearse(etcd, "zone-loss", "rolling-update", "bad-update", prove=True, conditions=NO_CACHE)
    assert [p.proposal.id for p in report.fix_evaluation.fixes] == ["readiness", "zones"], (
        "the one that cures more comes first"
    )
    assert report.fix_evaluation.remaining == ()


def test_a_single_member_gets_everything_that_several_members_need_at_once(etcd, rehearse) -> None:
    etcd.without_spread().without_budget().spec["replicas"] = 1
    evaluation = rehearse(etcd, "node-drain", "node-crash", prove=True).fix_evaluation
    (evaluated,) = evaluation.fixes
    assert evaluated.proposal.ids == {"budget", "replicas", "spread"} and evaluation.remaining == ()
    assert {c.after for c in evaluated.improvements} == {"pass"}


@pytest.mark.parametrize(
    ("image", "args"), [("etcd:3.6", ["--initial-cluster-state=new"]), ("rabbitmq:4", []), ("elasticsearch:8", [])]
)
def test_servers_that_would_not_find_each_other_stay_alone(etcd, image, args) -> None:
    """Three of them behind one Service would each take a third of the writes."""
    etcd.spec["replicas"] = 1
    etcd.container.update({"image": image, "command": [], "args": args, "env": []})
    assert proposed(etcd, "replicas") is None


@pytest.mark.parametrize(("type", "grows"), [("multi-node", True), ("single-node", False)])
def test_servers_that_are_told_to_stay_alone_get_no_members(etcd, type: str, grows: bool) -> None:
    """Two more of them would be clusters of their own."""
    etcd.spec["replicas"] = 1
    env = [{"name": "discovery.seed_hosts", "value": "db"}, {"name": "discovery.type", "value": type}]
    etcd.container.update({"image": "elasticsearch:8.17", "command": [], "args": [], "env": env})
    assert (proposed(etcd, "replicas") is not None) == grows


def test_fixes_say_what_they_would_do_to_members_that_run(etcd) -> None:
    etcd.without_claims().without_spread()
    assert proposed(etcd, "spread").why.endswith(
        "Pending with fewer than 3 nodes or without nodes with the label topology.kubernetes.io/zone or if two volumes are in one zone"
    )
    storage = proposed(etcd, "storage").why
    assert "Back up the data first, as each member restarts with an empty volume" in storage
    assert "delete statefulset/etcd --cascade=orphan" in storage
    etcd.set = copy.deepcopy(etcd.set)
    etcd.spec["replicas"] = 1
    assert "Join the new members to the running one" in proposed(etcd, "replicas").why


def test_the_command_to_replace_a_set_names_its_namespace(etcd) -> None:

    del etcd.spec["podManagementPolicy"]
    etcd.set["metadata"]["namespace"] = "prod"
    given = given_of(etcd)
    fix = combine(given, "prod/etcd", ["parallel"])
    assert fix is not None and "kubectl delete statefulset/etcd -n prod --cascade=orphan" in fix.why


def test_a_readiness_probe_comes_with_dns_names_for_unready_members(etcd) -> None:
    etcd.without_probe().service["spec"].pop("publishNotReadyAddresses")
    (service,) = [edit.new for edit in proposed(etcd, "readiness").fix.edits if edit.ref.kind == "Service"]
    assert service["spec"]["publishNotReadyAddresses"]
