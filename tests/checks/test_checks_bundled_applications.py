"""Applications as charts bundle them: web applications with files, copies beside a primary, voters beside the data."""

from copy import deepcopy

from tests.audit.auditing import audited, example, manifests

from quorate.checks.registry import check_named
from quorate.checks.scope import Scope
from quorate.checks.trial import Assuming
from quorate.kube import Obj
from quorate.model.finding import Finding


def members(name: str, image: str, replicas: int, **container: object) -> Obj:
    labels = {"app": name}
    main = {"name": "main", "image": image, "volumeMounts": [{"name": "data", "mountPath": "/data"}], **container}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec = {
        "replicas": replicas,
        "serviceName": name,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [main]}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name}, "spec": spec}


def env(values: dict[str, str]) -> list[Obj]:
    return [{"name": name, "value": value} for name, value in values.items()]


def detected(check: str, *objects: Obj) -> list[Finding]:
    return [f for f in check_named(check).detect(Scope(manifests(objects), "default")) if not f.is_undecided]


def blog() -> tuple[Obj, Obj]:
    claim, web = example("set-as-deployment", "clean")
    del web["spec"]["strategy"]
    web["spec"]["template"]["spec"]["containers"][0] |= {"image": "ghost:6", "ports": [{"containerPort": 2368}]}
    return claim, web


def test_a_web_application_with_a_claim_is_audited_beside_its_database() -> None:
    assert detected("set-as-deployment", *blog(), members("mariadb", "mariadb:12", 1))


def test_recreate_is_not_advised_while_another_workload_has_the_volume() -> None:
    claim, web = blog()
    worker = deepcopy(web)
    worker["metadata"]["name"] = "worker"
    worker["spec"]["selector"]["matchLabels"] = worker["spec"]["template"]["metadata"]["labels"] = {"app": "worker"}
    (finding,) = audited(manifests([claim, web, worker]), "shared-claim", "set-as-deployment").findings
    assert (finding.check, finding.proof.kind, finding.fix.edits) == ("shared-claim", "simulated", ())
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": web["spec"]["selector"]}
    affinity = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    worker["spec"]["template"]["spec"]["affinity"] = affinity
    assert not detected("shared-claim", claim, web, worker)


def test_two_voters_do_not_hide_the_members_with_data() -> None:
    cluster = {"cluster.name": "search", "discovery.seed_hosts": "master"}
    sets = [
        members(role, "elasticsearch:9.1.2", 2, env=env({**cluster, "node.roles": role})) for role in ("data", "master")
    ]
    conditions = {
        f.subject.name: f.simulation.condition
        for f in detected("spread-missing", *sets)
        if isinstance(f.simulation, Assuming)
    }
    assert conditions == {"data": "if a third voting member is added", "master": ""}


def test_two_members_are_too_few_for_three_copies() -> None:
    assert detected("members-even", members("ingester", "grafana/mimir:2.17.0", 2))
    assert not detected("members-even", members("ingester", "grafana/mimir:2.17.0", 4))
    assert not detected("members-even", members("ring", "cassandra:5", 2))


def test_a_proof_says_that_it_has_left_out_large_requests() -> None:
    large = members("etcd", "quay.io/coreos/etcd:v3.6.4", 3, resources={"requests": {"memory": "64Gi"}})
    (finding,) = audited(manifests([large]), "spread-missing").findings
    assert finding.proof.text.endswith("(if their requests fit there)")
