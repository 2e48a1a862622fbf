"""quorate diagnose with a served cluster: number of requests, and errors of unreachable clusters."""

import copy
import json
import re
import socket
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

import quorate
from quorate.cli.main import main
from quorate.simulator.server.api import WorldApi
from quorate.testing import Cluster

Run = Callable[..., tuple[int, str, str]]
FAULT = "sim.quorate.dev/fault"


def workload(kind: str, name: str, pod: dict[str, Any], **spec: Any) -> dict[str, Any]:
    labels = {"app": name}
    version = {"Job": "batch/v1", "ReplicationController": "v1"}.get(kind, "apps/v1")
    selector = (
        {"selector": labels if kind == "ReplicationController" else {"matchLabels": labels}} if kind != "Job" else {}
    )
    notes, pod = (
        pod.pop("annotations", {}),
        {"containers": [{"name": "main", "image": "nginx", **pod.pop("container", {})}], **pod},
    )
    template = {"metadata": {"labels": labels, "annotations": notes}, "spec": pod}
    body = {**selector, "template": template, **spec}
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": body}


CRASH = {FAULT: "CrashLoopBackOff"}
HUGE = {"resources": {"requests": {"cpu": "1000"}}}
CLAIM = [
    {
        "metadata": {"name": "data"},
        "spec": {
            "accessModes": ["ReadWriteOnce"],
            "storageClassName": "absent",
            "resources": {"requests": {"storage": "1Gi"}},
        },
    }
]
HELD = [{"name": "conf", "configMap": {"name": "absent"}}]
ILL = [
    workload("StatefulSet", "claims", {}, serviceName="claims", replicas=3, volumeClaimTemplates=CLAIM),
    workload(
        "StatefulSet", "crashes", {"annotations": CRASH}, serviceName="none", replicas=3, podManagementPolicy="Parallel"
    ),
    workload("Deployment", "huge", {"container": HUGE}, replicas=3),
    workload("Deployment", "image", {"annotations": {FAULT: "ImagePullBackOff"}}, replicas=2),
    workload("DaemonSet", "config", {"annotations": {FAULT: "CreateContainerConfigError"}, "volumes": HELD}),
    workload("ReplicaSet", "alone", {"serviceAccountName": "absent"}, replicas=2),
    workload("ReplicationController", "old", {"annotations": CRASH}, replicas=2),
    workload("Job", "job", {"annotations": {FAULT: "Failed"}, "restartPolicy": "Never"}, backoffLimit=1),
    {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "pod"},
        "spec": {"nodeSelector": {"no": "where"}, "containers": [{"name": "c", "image": "i"}]},
    },
    {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "claim"}, "spec": CLAIM[0]["spec"]},
    {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "service"},
        "spec": {"selector": {"app": "crashes"}, "ports": [{"port": 80}]},
    },
    {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": "budget"},
        "spec": {"minAvailable": 3, "selector": {"matchLabels": {"app": "crashes"}}},
    },
]


@pytest.fixture(scope="module")
def ill() -> Iterator[Cluster]:
    """A cluster with several problems and RBAC."""
    with Cluster(nodes=2, authorization="rbac") as made:
        made.apply(yaml.safe_dump_all(ILL))
        made.advance("5m")
        yield made


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    def run(kubeconfig: Path | str, *words: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main(["diagnose", "--kubeconfig", str(kubeconfig), *words])
        out, err = capsys.readouterr()
        return int(ended.value.code or 0), out, err

    return run


@pytest.fixture
def requests(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str]]:
    """(method, path) of every request that reaches the server. A dry run has the method "DRY"."""
    out: list[tuple[str, str]] = []
    handle = WorldApi.handle

    def counted(self: WorldApi, request: Any, *rest: Any) -> Any:
        out.append(("DRY" if request.query.get("dryRun") == "All" else request.method, request.path))
        return handle(self, request, *rest)

    monkeypatch.setattr(WorldApi, "handle", counted)
    return out


TARGETS = [*(f"{o['kind'].lower()}/{o['metadata']['name']}" for o in ILL), "node/node-0", "-A"]


@pytest.mark.parametrize("target", TARGETS)
def test_a_diagnosis_makes_few_requests(ill: Cluster, run: Run, requests: list[tuple[str, str]], target: str) -> None:
    code, out, err = run(ill.kubeconfig, target, "-o", "json")
    assert code == 1, err
    reads = [request for request in requests if request[0] != "DRY"]
    assert 10 <= len(reads) <= 40 and len(requests) - len(reads) <= 6, requests
    assert {method for method, _ in reads} == {"GET"}
    assert len(set(reads)) == len(reads), "nothing is asked for twice"
    assert "left out" not in out or target == "-A"
    assert json.loads(out)["diagnoses"]


GADGETS = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: gadgets, singular: gadget, kind: Gadget, shortNames: [gg]}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
"""


def test_a_custom_resource(ill: Cluster, run: Run, requests: list[tuple[str, str]]) -> None:
    ill.apply(GADGETS)
    ill.advance("10s")
    ill.apply("apiVersion: example.com/v1\nkind: Gadget\nmetadata: {name: spinner}\n")
    requests.clear()
    assert run(ill.kubeconfig, "gg/spinner")[:2] == (
        0,
        "gadget.example.com/spinner in default: healthy\n  gadget.example.com/spinner is healthy\n",
    )
    assert ("GET", "/apis/example.com/v1/namespaces/default/gadgets") in requests and len(requests) <= 25
    assert "no gadget other in namespace default" in run(ill.kubeconfig, "gadget/other")[2]


UNREACHED = """
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: web, image: nginx, ports: [{containerPort: 8080}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: shop, annotations: {sim.quorate.dev/calls: "http://web"}}
spec: {containers: [{name: shop, image: shop, env: [{name: WEB_URL, value: "http://web"}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec: {containers: [{name: db, image: postgres, ports: [{containerPort: 5432}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]}
---
apiVersion: v1
kind: Pod
metadata: {name: bank, annotations: {sim.quorate.dev/calls: "postgresql://db"}}
spec: {containers: [{name: bank, image: bank, env: [{name: DATABASE_URL, value: "postgresql://db:5432/bank"}]}]}
"""


def test_callers_tell_whether_a_server_can_be_reached(cluster_factory: Callable[..., Cluster], run: Run) -> None:
    """All pods are ready: only the logs of the callers show that something is wrong."""
    cluster = cluster_factory(nodes=1)
    cluster.apply(UNREACHED)
    cluster.advance("2m")
    for target, cause in {
        "svc/web": "target-port-unserved",
        "svc/db": "network-policy-blocks",
        "pod/db": "network-policy-blocks",
    }.items():
        code, out, _ = run(cluster.kubeconfig, target)
        assert code == 1 and f"({cause}, " in out, out


REFUSED = """
apiVersion: v1
kind: ServiceAccount
metadata: {name: keeper}
---
apiVersion: v1
kind: Pod
metadata:
  name: keeper
  annotations:
    sim.quorate.dev/crash-after: 5s
    sim.quorate.dev/log: >-
      pods is forbidden: User "system:serviceaccount:default:keeper" cannot list resource "pods"
      in API group "" in the namespace "default"
spec: {serviceAccountName: keeper, containers: [{name: keeper, image: keeper}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: keeper}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: keeper}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: keeper}
subjects: [{kind: ServiceAccount, name: keeper, namespace: defualt}]
"""


def test_the_binding_that_was_meant_to_allow_it_is_read(cluster_factory: Callable[..., Cluster], run: Run) -> None:
    cluster = cluster_factory(nodes=1)
    cluster.apply(REFUSED)
    cluster.advance("2m")
    code, out, _ = run(cluster.kubeconfig, "pod/keeper")
    assert code == 1 and "rolebinding/keeper allows it to service account keeper of namespace defualt" in out, out


BY_HAND = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: by-hand}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  persistentVolumeReclaimPolicy: Retain
  hostPath: {path: /data}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: default, name: data, uid: 3c1f5a52-0d6f-4b52-9f0e-5a1c7f1b2d11}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 1Gi}}}
"""


def test_a_claim_created_again_gets_its_volume_back(cluster_factory: Callable[..., Cluster], run: Run) -> None:
    """Not one of another class, which would be empty."""
    cluster = cluster_factory(nodes=1)
    cluster.apply(BY_HAND)
    cluster.advance("2m")
    code, out, _ = run(cluster.kubeconfig, "pvc/data")
    assert code == 1 and "(no-matching-volume, " in out and "storage-class-missing" not in out, out
    assert f"kubectl --kubeconfig {cluster.kubeconfig} patch pv by-hand" in out and "replace --force" not in out, out


# -- users who may read little


@pytest.fixture(scope="module")
def robot(ill: Cluster) -> Path:
    """A service account that may list pods and sets, and nothing else."""
    ill.apply(
        yaml.safe_dump_all(
            [{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}} for name in ("robot", "nobody")]
            + [
                {
                    "apiVersion": "rbac.authorization.k8s.io/v1",
                    "kind": "Role",
                    "metadata": {"name": "some"},
                    "rules": [
                        {"apiGroups": ["", "apps"], "resources": ["pods", "statefulsets"], "verbs": ["get", "list"]}
                    ],
                },
                {
                    "apiVersion": "rbac.authorization.k8s.io/v1",
                    "kind": "RoleBinding",
                    "metadata": {"name": "some"},
                    "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "some"},
                    "subjects": [{"kind": "ServiceAccount", "name": "robot", "namespace": "default"}],
                },
            ]
        )
    )
    return ill.kubeconfig_of("robot")


def test_forbidden_resources_are_reported_and_skipped(robot: Path, run: Run) -> None:
    code, out, _ = run(robot, "sts/crashes")
    assert code == 1 and "crash-application" in out
    (line,) = [line for line in out.splitlines() if line.startswith("not read (forbidden): ")]
    assert "events in default" in line and "nodes" in line and "pods/log" not in line
    code, out, _ = run(robot, "sts/crashes", "-o", "json")
    assert "events in default: forbidden" in json.loads(out)["diagnoses"][0]["notRead"]


def test_a_name_of_a_kind_that_may_not_be_listed(robot: Path, run: Run) -> None:
    """It may well exist."""
    code, _, err = run(robot, "huge")
    assert code == 2 and err.startswith("quorate: huge was not found in namespace default (did you mean huge-")
    assert ": listing deployments.apps, " in err and "there: forbidden (ask for the role" in err


def test_healthy_nodes_do_not_stand_in_for_forbidden_workloads(ill: Cluster, run: Run) -> None:
    ill.kubectl("create", "serviceaccount", "node-viewer")
    ill.kubectl("create", "clusterrole", "nodes", "--verb=list", "--resource=nodes")
    ill.kubectl("create", "clusterrolebinding", "nodes", "--clusterrole=nodes", "--serviceaccount=default:node-viewer")
    code, _, err = run(ill.kubeconfig_of("node-viewer"), "-A", "-v")
    assert code == 2 and "you may not list workloads in all namespaces" in err


def test_no_permission_at_all(ill: Cluster, robot: Path, run: Run) -> None:
    view = '(ask for the role "view", or use another --context or -n)\n'
    missed = "quorate: statefulset crashes was not found in namespace kube-system: listing statefulsets.apps there: forbidden "
    assert run(robot, "sts/crashes", "-n", "kube-system") == (2, "", missed + view)
    code, out, err = run(ill.kubeconfig_of("nobody"))
    assert (code, out) == (2, "") and err.count("\n") == 1
    assert err.startswith(f"quorate: {ill.url}: you may not list workloads in namespace default ") and err.endswith(
        view
    )


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("sts/crashs",), "no statefulset crashs in namespace default (did you mean crashes?)"),
        (
            ("sts/crashes", "-n", "elsewhere"),
            "no statefulset crashes in namespace elsewhere; there is statefulset/crashes -n d",
        ),
        (("deploy/crashes",), "no deployment crashes in namespace default; there is statefulset/crashes"),
        (("stateful/crashes",), "no such kind: stateful (did you mean statefulset, statefulsets, statefulset.apps?)"),
        (
            ("kafkas.kafka.strimzi.io/x",),
            "no such kind: kafkas.kafka.strimzi.io (neither built in nor among what was read)",
        ),
        (("cm/absent",), "no configmap absent in namespace default"),
        (("-n", "defualt"), "there is no namespace defualt (did you mean default?)"),
        (("ns/elsewhere",), "there is no namespace elsewhere"),
        (("web", "-n", "elsewhere"), "there is no namespace elsewhere"),
        (("--context", "quorat"), "no context quorat (did you mean quorate, quorate-certificate?)"),
    ],
)
def test_missing_objects(ill: Cluster, run: Run, words: tuple[str, ...], message: str) -> None:
    code, out, err = run(ill.kubeconfig, *words)
    assert (code, out) == (2, "") and err.startswith("quorate: ") and err.count("\n") == 1
    assert message in err


# -- unreachable clusters


Change = Callable[[dict[str, Any], dict[str, Any]], Any]
EXEC = {"apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "Never"}
FAILS = "echo log in first >&2; exit 7"


def free_port() -> int:
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        return int(bound.getsockname()[1])


UNREACHABLE: list[tuple[str, Change, str]] = [
    (
        "nobody",
        lambda c, u: c.update(server=f"https://127.0.0.1:{free_port()}"),
        "connection refused: is the cluster up",
    ),
    ("unknown host", lambda c, u: c.update(server="https://nowhere.invalid:1"), "DNS lookup failed: is the VPN up"),
    (
        "other authority",
        lambda c, u: c.pop("certificate-authority-data"),
        "its certificate is not trusted by this kubeconfig: fetch a new",
    ),
    (
        "authority of rubbish",
        lambda c, u: c.update({"certificate-authority-data": "aGVsbG8="}),
        "a certificate in the kubeconfig is invalid",
    ),
    (
        "plain http",
        lambda c, u: c.update(server=c["server"].replace("https", "http")),
        "connection closed by the server: is it restarting, or does it use TLS",
    ),
    ("a port that cannot be", lambda c, u: c.update(server="https://127.0.0.1:99999"), "Port out of range"),
    (
        "a proxy without a scheme",
        lambda c, u: c.update({"proxy-url": "nonsense"}),
        "the proxy has no usable address: correct proxy-url",
    ),
    (
        "a proxy that is not there",
        lambda c, u: c.update({"proxy-url": f"http://127.0.0.1:{free_port()}"}),
        "the proxy does not connect: check proxy-url and HTTPS_PROXY (Failed to establish a new connection: [Errno ",
    ),
    ("no credentials", lambda c, u: u.clear(), "authentication failed (the request was anonymous): log in again"),
    ("a wrong token", lambda c, u: u.update(token="x"), "authentication failed (401 Unauthorized)"),
    (
        "no plugin",
        lambda c, u: (u.clear(), u.update(exec={**EXEC, "command": "no-such-plugin"})),
        "cannot get its credentials: no-such-plugin is not installed; install it",
    ),
    (
        "a plugin that fails",
        lambda c, u: (u.clear(), u.update(exec={**EXEC, "command": "sh", "args": ["-c", FAILS]})),
        "cannot get its credentials: sh failed with exit code 7: log in first; log in again",
    ),
]


@pytest.mark.parametrize(("change", "message"), [c[1:] for c in UNREACHABLE], ids=[c[0] for c in UNREACHABLE])
def test_an_unreachable_cluster(ill: Cluster, run: Run, tmp_path: Path, change: Change, message: str) -> None:
    config = copy.deepcopy(yaml.safe_load(ill.kubeconfig.read_text()))
    change(config["clusters"][0]["cluster"], config["users"][0]["user"])
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    code, out, err = run(tmp_path / "kubeconfig", "sts/crashes")
    assert (code, out) == (2, "") and err.count("\n") == 1
    assert message in err


def test_a_token_that_has_expired(cluster_factory: Callable[..., Cluster], run: Run) -> None:
    cluster = cluster_factory(nodes=1)
    cluster.apply("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: robot}\n")
    kubeconfig = cluster.kubeconfig_of("robot")
    cluster.advance("61m")
    code, _, err = run(kubeconfig, "-A")
    assert code == 2 and "your credentials are missing, wrong or expired" in err


@pytest.mark.parametrize(
    ("text", "message"),
    [("a: [", "not YAML: line 2"), ("hello", "not a kubeconfig"), ("", "file is empty"), ("{}", "kubeconfig")],
)
def test_an_invalid_kubeconfig(run: Run, tmp_path: Path, text: str, message: str) -> None:
    (tmp_path / "kubeconfig").write_text(text)
    code, out, err = run(tmp_path / "kubeconfig")
    assert (code, out) == (2, "") and err.count("\n") == 1
    assert message in err
    assert run(Path("~no-such-user/config"))[2].startswith("quorate: no kubeconfig at ~no-such-user/config: ")
    assert run(tmp_path / "absent") == (
        2,
        "",
        f"quorate: no kubeconfig at {tmp_path}/absent: set KUBECONFIG, or give --kubeconfig FILE\n",
    )


def test_every_command_of_a_report_reaches_the_cluster_that_was_named(ill: Cluster, run: Run) -> None:
    """Without the options, a pasted `kubectl delete pod` would act on the current context."""
    named = f"--kubeconfig {ill.kubeconfig} --context quorate-certificate"
    _, out, _ = run(ill.kubeconfig, "-A", "-v", "--context", "quorate-certificate")
    from_python = quorate.diagnose(all_namespaces=True, kubeconfig=ill.kubeconfig, context="quorate-certificate")
    for text in (out, from_python.render("markdown")):
        commands = re.findall(r"^\s*((?:kubectl|quorate) .*)", text, re.M)
        assert (
            commands
            and [line for line in commands if line.count(named) != len(re.findall("kubectl |^quorate ", line))] == []
        )
