"""What the checks of a review find in pairs of manifests. Only some are simulated: the examples cover one of each check."""

from dataclasses import replace
from typing import Any

import pytest
from tests.audit.auditing import audited, example, manifests

from quorate.audit.simulations import WorldSimulator
from quorate.checks.changes.comparison import Comparison
from quorate.checks.changes.upgrade import is_stuck
from quorate.checks.registry import load
from quorate.checks.scope import scopes_of
from quorate.checks.trial import Trial
from quorate.kube import Obj
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import edit_container, new_object
from quorate.model.kubectl import shell_lines
from quorate.model.manifests import Chart, Manifest
from quorate.sources.manifests.reader import evidence_of

(DB,) = example("update-refused", "base")
(ETCD,) = example("scale-down-unsafe", "base")
(TEMPLATE,) = DB["spec"]["volumeClaimTemplates"]
CLAIM = new_object("v1", "PersistentVolumeClaim", "old", spec=TEMPLATE["spec"])
SERVICE = new_object("v1", "Service", "db", spec={"ports": [{"port": 1}]})
POD = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "a", "image": "a:1"}]}}
WEB = new_object("apps/v1", "Deployment", "web", spec={"selector": {"matchLabels": {"a": "b"}}, "template": POD})
JOB = new_object("batch/v1", "Job", "j", spec={"template": {"spec": {**POD["spec"], "restartPolicy": "Never"}}})


def spec(obj: Obj, **fields: Any) -> Obj:
    return apply_merge_patch(obj, {"spec": fields})


def meta(obj: Obj, **fields: Any) -> Obj:
    return apply_merge_patch(obj, {"metadata": fields})


def pod(obj: Obj, **fields: Any) -> Obj:
    return spec(obj, template={"spec": fields})


def server(obj: Obj, **fields: Any) -> Obj:
    (container,) = obj["spec"]["template"]["spec"]["containers"]
    return pod(obj, containers=[container | fields])


def template(**fields: Any) -> Obj:
    return spec(DB, volumeClaimTemplates=[apply_merge_patch(TEMPLATE, fields)])


def on_volume(obj: Obj, **source: Any) -> Obj:
    return pod(spec(obj, volumeClaimTemplates=None), volumes=[{"name": "data", **source}])


def on_claim(obj: Obj, name: str) -> Obj:
    return on_volume(obj, persistentVolumeClaim={"claimName": name})


def mounted(obj: Obj, path: str, sub_path: str = "", name: str = "data") -> Obj:
    return server(obj, volumeMounts=[{"name": name, "mountPath": path, "subPath": sub_path}])


def changed(old: list[Obj], new: list[Obj]) -> Evidence:
    return replace(manifests(new), base=manifests(old))


def found(old: list[Obj], new: list[Obj]) -> list[Finding]:
    """Return what all checks but that of restarts suspect, without notes."""
    checks = [check for check in load() if check.compares and check.id != "update-disrupts"]
    findings = (f for scope in scopes_of(changed(old, new)) for check in checks for f in check.run(scope))
    return [finding for finding in findings if finding.severity != "note"]


DEPLOYED = on_claim(spec(DB, serviceName=None) | {"kind": "Deployment"}, "old")
UNKNOWN = mounted(server(DB, image="shop:1", readinessProbe=None), "/srv")
REFUSED, BEHIND, MOVED = "error update-refused", "error data-left-behind", "error data-path-moved"
PRUNED, MAYBE_BEHIND = "error data-pruned", "warning data-left-behind"
BOUND = spec(CLAIM, volumeName="pv-1")
SMALL, LARGE = ({"requests": {"storage": size}} for size in ("1Gi", "20Gi"))
FIXED_SIZE = new_object("storage.k8s.io/v1", "StorageClass", "fixed", provisioner="example.com/disk")
OTHER_JOB = pod(JOB, containers=[{"name": "a", "image": "a:2"}])
RELABELLED = {"selector": {"matchLabels": {"v": "2"}}, "template": {"metadata": {"labels": {"v": "2"}}}}
FORCE = {"kustomize.toolkit.fluxcd.io/force": "enabled"}
DELETING = spec(DB, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"})
PGDATA = "/var/lib/postgresql/data"


def with_log(folder: str, **source: Any) -> Obj:
    """DB with a second mount within its data directory: of another volume, or else of a folder of its own."""
    log = {"name": "log" if source else "data", "mountPath": f"{PGDATA}/pg_wal", "subPath": folder}
    obj = server(DB, volumeMounts=[{"name": "data", "mountPath": PGDATA, "subPath": "pg"}, log])
    return pod(obj, volumes=[{"name": "log", **source}]) if source else obj


def in_folder(name: str) -> Obj:
    mount = {"name": "data", "mountPath": PGDATA, "subPathExpr": "$(FOLDER)"}
    return server(DB, volumeMounts=[mount], env=[{"name": "FOLDER", "value": name}])


def on_share(name: str, secret: str = "a") -> Obj:
    attributes = {"shareName": name, "secretName": secret}
    return on_volume(DEPLOYED, csi={"driver": "file.csi.azure.com", "volumeAttributes": attributes})


SECRET = new_object("v1", "Secret", "db", stringData={"password": "first-one"})
OTHER_SECRET = SECRET | {"stringData": {"password": "second-one"}}
EXTERNAL = new_object("external-secrets.io/v1", "ExternalSecret", "x", spec={"target": {"name": "db"}})
READER = server(WEB, envFrom=[{"secretRef": {"name": "db"}}])
UNREAD, MAYBE_MOVED = server(DB, envFrom=[{"secretRef": {"name": "db"}}]), "warning data-path-moved"
CACHE = mounted(server(DEPLOYED, image="memcached:1.6", readinessProbe=None), "/cache")
MISFIT, MAYBE_MISFIT = "error initial-setting-changed", "warning initial-setting-changed"
VERSIONED, POLICY = example("old-pods-cut-off", "base")
NEXT_VERSION, NEXT_POLICY = example("old-pods-cut-off", "found")


def with_env(obj: Obj, **values: str) -> Obj:
    return server(obj, env=[{"name": name, "value": value} for name, value in values.items()])


def with_password(secret: str = "db", key: str = "password", name: str = "POSTGRES_PASSWORD") -> Obj:
    return server(DB, env=[{"name": name, "valueFrom": {"secretKeyRef": {"name": secret, "key": key}}}])


def group(image: str, path: str, *args: str, replicas: int = 3) -> Obj:
    return spec(mounted(server(DB, image=image, args=[*args], readinessProbe=None), path), replicas=replicas)


def pools(replicas: int, *ranges: str) -> Obj:
    return group("minio/minio", "/data", "server", *(f"http://db-{{{r}}}.db/data" for r in ranges), replicas=replicas)


def in_memory(version: str, replicas: int = 3) -> Obj:
    return on_volume(
        group(f"redis:{version}", "/data", "--replicaof", "db-0.db", "6379", replicas=replicas), emptyDir={}
    )


def selecting(**labels: str) -> Obj:
    return spec(SERVICE, selector=labels)


BROKER = with_env(group("rabbitmq:4.1", "/var/lib/rabbitmq"), RABBITMQ_USE_LONGNAME="true")


def rabbit(password: str, updates: str) -> Obj:
    return with_env(BROKER, RABBITMQ_PASSWORD=password, RABBITMQ_UPDATE_PASSWORD=updates)


def redis(*args: str) -> Obj:
    return mounted(server(DB, image="redis:7.4", args=list(args), readinessProbe=None), "/data")


def with_secret_path(folder: str) -> list[Obj]:
    secret = new_object("v1", "Secret", "env", stringData={"PGDATA": f"{PGDATA}/{folder}"})
    return [server(DB, envFrom=[{"secretRef": {"name": "env"}}]), secret]


CASES: dict[str, tuple[list[Obj], list[Obj], list[str]]] = {
    "serviceName": ([DB], [spec(DB, serviceName="other")], [REFUSED]),
    "podManagementPolicy": ([DB], [spec(DB, podManagementPolicy="Parallel")], [REFUSED]),
    "a default is written out": ([DB], [spec(DB, podManagementPolicy="OrderedReady")], []),
    "label of a template": ([DB], [template(metadata={"labels": {"chart": "db-2"}})], [REFUSED]),
    "same size in other units": ([DB], [template(spec={"resources": {"requests": {"storage": "10240Mi"}}})], []),
    "refused and invalid": ([spec(DB, typo=1)], [spec(DB, typo=1, serviceName="other")], [REFUSED]),
    "only invalid": ([WEB], [spec(WEB, replicas=-1)], []),
    "selector of a stateless Deployment": ([WEB], [spec(WEB, **RELABELLED)], [REFUSED]),
    "Service becomes headless": ([SERVICE], [spec(SERVICE, clusterIP="None")], [REFUSED]),
    "Service gets another port": ([SERVICE], [spec(SERVICE, ports=[{"port": 2}])], []),
    "PVC shrinks": ([CLAIM], [spec(CLAIM, resources=SMALL)], [REFUSED]),
    "PVC grows": ([CLAIM], [spec(CLAIM, resources=LARGE)], []),
    "PVC cannot grow": (
        [FIXED_SIZE, spec(CLAIM, storageClassName="fixed")],
        [FIXED_SIZE, spec(CLAIM, storageClassName="fixed", resources=LARGE)],
        [REFUSED],
    ),
    "PVC is forced to another class": (
        [spec(CLAIM, storageClassName="a")],
        [meta(spec(CLAIM, storageClassName="b"), annotations=FORCE)],
        [REFUSED],
    ),
    "Job": ([JOB], [OTHER_JOB], [REFUSED]),
    "Job that is a hook": ([JOB], [meta(OTHER_JOB, annotations={"helm.sh/hook": "pre-upgrade"})], []),
    "Job that is forced": ([JOB], [meta(OTHER_JOB, annotations=FORCE)], []),
    "forced set keeps its PVCs": ([DB], [meta(spec(DB, serviceName="b"), annotations=FORCE)], []),
    "forced set deletes its PVCs": ([DELETING], [meta(spec(DELETING, serviceName="b"), annotations=FORCE)], [REFUSED]),
    "PVC becomes a hook": ([CLAIM], [meta(CLAIM, annotations={"helm.sh/hook": "pre-install"})], [PRUNED]),
    "another NFS server": (
        [on_volume(DEPLOYED, nfs={"server": "a", "path": "/db"})],
        [on_volume(DEPLOYED, nfs={"server": "b", "path": "/db"})],
        [MAYBE_BEHIND],
    ),
    "another share": ([on_share("a")], [on_share("b")], [MAYBE_BEHIND]),
    "other credentials for the share": ([on_share("a")], [on_share("a", secret="b")], []),
    "variable of subPathExpr": ([in_folder("a")], [in_folder("b")], [MOVED]),
    "subPath becomes an expression": ([DB], [in_folder("pg")], []),
    "volume of the log is dropped": ([with_log("", persistentVolumeClaim={"claimName": "log"})], [DB], [BEHIND]),
    "a mount hides the log": ([DB], [with_log("", emptyDir={})], [MAYBE_BEHIND]),
    "the log is mounted where it was": ([DB], [with_log("pg/pg_wal")], []),
    "Redis stops saving": ([redis("--appendonly", "yes")], [redis("--save", "")], [BEHIND]),
    "Redis gets a log": ([redis()], [redis("--appendonly", "yes")], [MAYBE_BEHIND]),
    "a Redis that saved nothing gets a log": ([redis("--save", "")], [redis("--appendonly", "yes")], []),
    "renamed, with an unknown image": ([DB], [meta(UNKNOWN, name="other")], [MAYBE_BEHIND]),
    "an unknown image in another namespace": ([DB], [meta(UNKNOWN, name="other", namespace="shop")], []),
    "an unread Secret may have had the new path": ([UNREAD], [with_env(UNREAD, PGDATA=f"{PGDATA}/b")], [MAYBE_MOVED]),
    "no Secret makes up for another subPath": ([UNREAD], [mounted(UNREAD, PGDATA, "other")], [MOVED]),
    "RabbitMQ keeps its password": ([rabbit("a", "no")], [rabbit("b", "no")], [MAYBE_MISFIT]),
    "RabbitMQ updates its password": ([rabbit("a", "no")], [rabbit("b", "yes")], []),
    "path in a Secret": (with_secret_path("a"), with_secret_path("b"), [MOVED]),
    "namespace": ([DB], [meta(DB, namespace="shop")], [BEHIND]),
    "other software under another name": ([DB], [ETCD], []),
    "template is renamed": (
        [DB],
        [mounted(template(metadata={"name": "pg"}), "/var/lib/postgresql/data", "pg", "pg")],
        [REFUSED, BEHIND],
    ),
    "first ordinal": ([DB], [spec(DB, ordinals={"start": 1})], [BEHIND]),
    "first ordinal of three": ([ETCD], [spec(ETCD, ordinals={"start": 1})], [MAYBE_BEHIND]),
    "Deployment becomes a StatefulSet": ([DEPLOYED, CLAIM], [DB, CLAIM], [BEHIND]),
    "it keeps its PVC": ([DEPLOYED, CLAIM], [on_claim(DB, "old"), CLAIM], []),
    "existingClaim is dropped": ([on_claim(DB, "old")], [DB], [REFUSED, BEHIND]),
    "existingClaim of unknown content": ([DEPLOYED], [on_claim(DEPLOYED, "restored")], [MAYBE_BEHIND]),
    "PVC is renamed": ([DEPLOYED, CLAIM], [on_claim(DEPLOYED, "new"), meta(CLAIM, name="new")], [BEHIND, PRUNED]),
    "new PVC for the old volume": ([DEPLOYED, BOUND], [on_claim(DEPLOYED, "new"), BOUND, meta(BOUND, name="new")], []),
    "persistence is switched off": ([DEPLOYED], [on_volume(DEPLOYED, emptyDir={})], [BEHIND]),
    "persistence is switched on": ([on_volume(DEPLOYED, emptyDir={})], [DEPLOYED], []),
    "unknown software loses its PVC": (
        [mounted(on_claim(WEB, "old"), "/srv")],
        [mounted(on_volume(WEB, emptyDir={}), "/srv")],
        [BEHIND],
    ),
    "PGDATA": ([DB], [server(DB, env=[{"name": "PGDATA", "value": "/var/lib/postgresql/data/new"}])], [MOVED]),
    "mount leaves the data directory": ([DB], [mounted(DB, "/data")], [BEHIND]),
    "mount of unknown software": ([UNKNOWN], [mounted(UNKNOWN, "/data")], ["warning data-path-moved"]),
    "subPath of unknown software": ([UNKNOWN], [mounted(UNKNOWN, "/srv", "a")], [MOVED]),
    "same files at the same paths": ([UNKNOWN], [mounted(UNKNOWN, "/srv/a", "a")], []),
    "StatefulSet is removed": ([DB, SERVICE], [SERVICE], []),
    "with its PVCs": ([spec(DB, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"})], [SERVICE], [PRUNED]),
    "PVC of a cache is removed": ([CACHE, CLAIM], [SERVICE], [PRUNED]),
    "Secret is removed": ([READER, SECRET], [READER], ["warning reference-removed"]),
    "an operator takes the Secret over": ([READER, SECRET], [READER, EXTERNAL], []),
    "pool grows": ([pools(4, "0...3")], [pools(8, "0...7")], [MISFIT]),
    "pool is added": ([pools(4, "0...3")], [pools(8, "0...3", "4...7")], []),
    "user": ([with_env(DB, POSTGRES_USER="a")], [with_env(DB, POSTGRES_USER="b")], [MAYBE_MISFIT]),
    "user without a volume": (
        [with_env(empty := on_volume(DB, emptyDir={}), POSTGRES_USER="a")],
        [with_env(empty, POSTGRES_USER="b")],
        [],
    ),
    "content of a Secret": ([with_password(), SECRET], [with_password(), OTHER_SECRET], [MAYBE_MISFIT]),
    "key of an unread Secret": ([with_password()], [with_password(key="other")], [MAYBE_MISFIT]),
    "same password by other names": (
        [with_password(), SECRET],
        [with_password("new", name="POSTGRESQL_PASSWORD"), meta(SECRET, name="new")],
        [],
    ),
    "serviceName in the name of a node": ([BROKER], [spec(BROKER, serviceName="other")], [REFUSED, MISFIT]),
    "replicas are downgraded": ([in_memory("7.4.2")], [in_memory("7.2.8")], ["error version-step"]),
    "replicas are upgraded": ([in_memory("7.2.8")], [in_memory("7.4.2")], []),
    "one empty server is downgraded": ([in_memory("7.4.2", 1)], [in_memory("7.2.8", 1)], []),
    "policy for a single server": (
        [spec(VERSIONED, replicas=1), POLICY],
        [spec(NEXT_VERSION, replicas=1), NEXT_POLICY],
        [],
    ),
    "Service selects a version": (
        [VERSIONED, selecting(chart="etcd-1")],
        [NEXT_VERSION, selecting(chart="etcd-2")],
        ["warning old-pods-cut-off"],
    ),
    "Service selects what stays": ([VERSIONED, selecting(app="etcd")], [NEXT_VERSION, selecting(app="etcd")], []),
    "etcd loses one of three": ([ETCD], [spec(ETCD, replicas=2)], ["warning scale-down-unsafe"]),
    "its hook removes the member": (
        [
            hooked := server(
                ETCD, lifecycle={"preStop": {"exec": {"command": ["sh", "-c", "etcdctl member remove $ID"]}}}
            )
        ],
        [spec(hooked, replicas=1)],
        [],
    ),
    "scaled to 0": ([DB], [spec(DB, replicas=0)], ["warning scale-down-unsafe"]),
    "scaled to 0 with its PVCs": (
        [DB],
        [spec(DB, replicas=0, persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"})],
        ["error scale-down-unsafe"],
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_what_a_change_is_suspected_of(name: str) -> None:
    old, new, expected = CASES[name]
    assert sorted(f"{f.severity} {f.check}" for f in found(old, new)) == sorted(expected)


@pytest.mark.parametrize(("prune", "expected"), [(True, ["data-pruned"]), (False, [])])
def test_a_renamed_kustomization_prunes_what_the_next_one_applies(prune: bool, expected: list[str]) -> None:
    def side(name: str) -> Evidence:
        owner = new_object("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, "flux", spec={"prune": prune})
        claim = Manifest("db.yaml:1", CLAIM, applications=(f"Kustomization/flux/{name}", "apps/db"))
        return evidence_of([Manifest("flux.yaml:1", owner), claim])

    result = audited(replace(side("new"), base=side("old")), "data-pruned")
    assert [finding.check for finding in result.findings] == expected


def test_no_command_recreates_a_set_that_would_start_empty_or_deletes_a_claim() -> None:
    for name in ("template is renamed", "PVC shrinks", "serviceName in the name of a node"):
        assert not any(finding.fix.steps for finding in found(*CASES[name][:2]))


def test_another_class_and_a_smaller_size_point_to_a_move() -> None:
    (finding,) = found(
        [DB], [template(spec={"storageClassName": "fast", "resources": {"requests": {"storage": "1Mi"}}})]
    )
    assert finding.fix.risk.endswith("resize statefulset/db -n default --storage data=1Mi --storage-class data=fast")


def test_orphaned_pods_are_labelled_for_a_new_selector_and_fail_without() -> None:
    given = changed([DB], [spec(DB, **RELABELLED)])
    (finding,) = audited(given, "update-refused").findings
    assert finding.fix_helps and shell_lines(finding.fix.steps) == (
        "kubectl delete statefulset/db -n default --cascade=orphan",
        "kubectl label pod db-0 -n default --overwrite v=2",
    )
    (suspected,) = found([DB], [spec(DB, **RELABELLED)])
    simulation: Any = suspected.simulation
    upgrade = replace(simulation.args[0], first=suspected.fix.actions[:1])
    assert is_stuck(upgrade.outcome(Trial(WorldSimulator(), (), "db", ())))


def test_a_further_template_needs_each_pod_deleted() -> None:
    new = spec(ETCD, volumeClaimTemplates=[TEMPLATE, meta(TEMPLATE, name="wal")])
    (finding,) = audited(changed([ETCD], [new]), "update-refused").findings
    assert finding.fix_helps and "one at a time" in finding.fix.title


def test_a_further_volume_is_no_loss_of_the_data() -> None:
    new = pod(DB, volumes=[{"name": "backups", "persistentVolumeClaim": {"claimName": "old"}}])
    (finding,) = audited(changed([DB], [new, CLAIM]), "update-disrupts").findings
    assert finding.severity == "note"


def test_pods_that_need_other_nodes_get_them() -> None:
    new = pod(server(DB, resources={"requests": {"cpu": "64"}}), nodeSelector={"pool": "large"})
    (finding,) = audited(changed([DB], [new]), "update-disrupts").findings
    assert finding.severity == "note" and "stops writes for" in finding.proof.text


def test_a_rollout_that_never_ended_before_is_no_error() -> None:
    new = edit_container(DEPLOYED, "postgres", {"image": "postgres:17.5"}).new
    (finding,) = audited(changed([DEPLOYED, CLAIM], [new, CLAIM]), "update-disrupts").findings
    assert finding.severity == "warning" and "like any update" in finding.message
    assert finding.proof.text.endswith("after 30m: a pod waits with FailedAttachVolume")
    recreated = spec(DEPLOYED, strategy={"type": "Recreate"})
    (finding,) = audited(changed([recreated, CLAIM], [new, CLAIM]), "update-disrupts").findings
    assert finding.severity == "error" and "never ends" in finding.message


def test_a_mount_that_alone_leaves_a_usual_data_path_is_an_error_with_any_image() -> None:
    def moved(old: str, **fields: Any) -> list[str]:
        own = server(DB, image="example/postgres:stable")
        return [f.severity for f in found([mounted(own, old)], [server(mounted(own, "/var/lib/postgresql"), **fields)])]

    assert moved("/var/lib/postgresql/data") == ["error"]
    assert moved("/var/lib/postgresql/data", env=[{"name": "DIR", "value": "x"}]) == moved("/backups") == ["warning"]


def test_labels_of_the_chart_and_generated_passwords_are_no_change() -> None:
    def release(version: str) -> Evidence:
        secret = new_object("v1", "Secret", "db", stringData={"password": version})
        return manifests([meta(obj, labels={"helm.sh/chart": f"db-{version}"}) for obj in (DB, SERVICE, secret)])

    assert not Comparison(release("1"), release("2")).changed


def test_no_fix_deletes_a_definition_or_a_set_that_cannot_be_created_again() -> None:
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    own = {"group": "x.io", "scope": "Cluster", "names": {"kind": "Db", "plural": "dbs"}, "versions": [version]}
    definition = new_object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "dbs.x.io", spec=own)
    (finding,) = found([definition], [spec(definition, scope="Namespaced")])
    assert not finding.fix.actions and "do not delete" in finding.fix.risk
    assert not any(f.fix.actions for f in found([DB], [spec(DB, template=None, serviceName="other")]))


def test_a_removed_claim_that_is_still_mounted_is_an_error_and_no_restart_is_predicted() -> None:
    given = changed([CACHE, CLAIM], [server(CACHE, image="memcached:1.7")])
    (finding,) = audited(given, "data-pruned").findings
    assert finding.severity == "error" and "No new pod of deployment/db starts" in finding.message
    assert not audited(given, "update-disrupts").findings


@pytest.mark.parametrize(("values", "expected"), [("", []), ("password: second-one", ["warning"])])
def test_a_password_counts_only_if_the_chart_was_given_it_and_is_not_shown(values: str, expected: list[str]) -> None:
    chart = Chart("", inline=(values,))
    old, new = (
        evidence_of([Manifest("db.yaml:1", obj, chart=chart) for obj in (with_password(), secret)])
        for secret in (SECRET, OTHER_SECRET)
    )
    findings = audited(replace(new, base=old), "initial-setting-changed").findings
    assert [finding.severity for finding in findings] == expected
    assert "first-one" not in repr(findings) and "second-one" not in repr(findings)


@pytest.mark.parametrize(
    ("image", "old", "new", "variable", "severity"),
    [
        ("minio/minio", "RELEASE.2022-06-25T15-50-16Z", "RELEASE.2023-05-04T21-44-30Z", "A", "warning"),
        ("minio/minio", "RELEASE.2022-06-25T15-50-16Z", "RELEASE.2022-10-24T18-35-07Z", "A", ""),
        ("getmeili/meilisearch", "v1.50", "v1.51", "MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE", "error"),
        ("getmeili/meilisearch", "v1.49", "v1.50", "MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE", "warning"),
        ("getmeili/meilisearch", "v1.50", "v1.51", "MEILI_UPGRADE_DB", "warning"),
    ],
)
def test_a_version_that_may_refuse_the_data(image: str, old: str, new: str, variable: str, severity: str) -> None:
    base = mounted(UNKNOWN, "/data" if "minio" in image else "/meili_data")
    before, after = (server(base, image=f"{image}:{t}", env=[{"name": variable, "value": "true"}]) for t in (old, new))
    assert [f.severity for f in found([before], [after])] == [severity] * bool(severity)


@pytest.mark.parametrize(("old", "count"), [(100, 1), (101, 0), (None, 0)])
def test_a_group_does_not_help_a_server_that_checks_the_owner(old: int | None, count: int) -> None:
    graph = mounted(server(UNKNOWN, image="memgraph/memgraph:3.1.0"), "/var/lib/memgraph")
    before, after = (pod(graph, securityContext={"runAsUser": user, "fsGroup": 103}) for user in (old, 101))
    assert ["checks" in f.evidence[0] for f in found([before], [after])] == [True] * count


@pytest.mark.parametrize(
    ("script", "is_found"),
    [
        (f'DIR="{PGDATA}"\nrm -rf "$DIR"', True),
        (f'DIR={PGDATA}; rm -r -f "${{DIR:?}}"/*', True),
        (f"rm -rf {PGDATA}/postmaster.pid", False),
        (f"rm -rf {PGDATA}/$UNKNOWN", False),
        (f"true\n# rm -rf {PGDATA}", False),
    ],
)
def test_a_start_script_that_newly_deletes_the_data(script: str, is_found: bool) -> None:
    wrapped = server(DB, command=["sh", "-c", script])
    assert ["can delete" in f.message for f in found([DB], [wrapped])] == [True] * is_found
    assert not found([wrapped], [server(wrapped, imagePullPolicy="Never")])
