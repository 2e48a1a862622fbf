"""Pasted text becomes the objects that it tells, and damaged text never raises anything but DumpError."""

import random
from pathlib import Path
from typing import Any

import pytest

from quorate.kube.times import parse_time
from quorate.model.unknown_fields import UNNAMED
from quorate.sources.dump.files import DumpError
from quorate.sources.dump.reader import Dump
from quorate.sources.kubectl_text.commands import parse_command
from quorate.sources.kubectl_text.content import Pasted
from quorate.sources.kubectl_text.reader import read_text

Obj = dict[str, Any]

NOW = parse_time("2026-03-01T12:00:00Z")
TEXTS = sorted((Path(__file__).parents[2] / "diagnose" / "pasted").glob("*.md"))


def read(text: str) -> Pasted:
    return read_text(text, now=NOW, written=NOW)


def only(text: str, kind: str) -> Obj:
    (found,) = (o for o in read(text).objects if o["kind"] == kind)
    return found


@pytest.mark.parametrize(
    ("line", "kind", "names", "namespace", "whole"),
    [
        ("$ kubectl get po", "Pod", (), "", True),
        ("root@master:~# kubectl -n shop describe pod/web-0", "Pod", ("web-0",), "shop", False),
        ("[ada@box ~]$ oc get pods -l app=web", "Pod", (), "", False),
        ("kubectl get pods | grep web", "Pod", (), "", False),
        ("PS C:\\Users\\ada> kubectl.exe get sts db -oyaml --namespace=shop", "StatefulSet", ("db",), "shop", False),
        ("➜  ~ k get deploy -A", "Deployment", (), "", True),
        ("k get po -n shop web-0", "Pod", ("web-0",), "shop", False),
        ("Every 2.0s: kubectl get po -n shop        box: Tue Feb  3 10:00:00 2026", "Pod", (), "shop", True),
        ("In `kubectl -n shop logs web-0` I find", "Pod", ("web-0",), "shop", False),
        ("And the command kubectl describe pod web-0 -n shop gives:", "Pod", ("web-0",), "shop", False),
        ("sudo k3s kubectl exec -n shop -it web-0 -- df -h", "Pod", ("web-0",), "shop", False),
    ],
)
def test_commands(line: str, kind: str, names: tuple[str, ...], namespace: str, whole: bool) -> None:
    command = parse_command(line)
    assert command is not None
    assert [k.kind for k in command.kinds] == [kind]
    assert (command.names, command.namespace, command.whole) == (names, namespace, whole)


@pytest.mark.parametrize(
    "line",
    [
        "I ran kubectl get pods and saw nothing",
        "the kubectl logs are empty",
        "k get a life",
        "kubectl get pods shows nothing.",
        "I use kubectl logs, and the name of the pod, and see:",
    ],
)
def test_sentences_are_no_commands(line: str) -> None:
    assert parse_command(line) is None


PODS = """\
NAME    READY   STATUS             RESTARTS        AGE
web-0   1/1     Running            0               5d2h
web-1   0/1     CrashLoopBackOff   12 (3m2s ago)   41m
web-2   0/1     Pending            0               41m
web-3   0/2     Init:0/1           0               9s
web-4   0/1     Evicted            0               3h
"""


@pytest.mark.parametrize("spaces", ["as printed", "collapsed"])
def test_a_table_of_pods(spaces: str) -> None:
    """A copy may have lost the spaces between the columns."""
    text = PODS if spaces == "as printed" else "\n".join(" ".join(line.split()) for line in PODS.splitlines())
    pods = {o["metadata"]["name"]: o for o in read(text).objects}
    assert pods["web-0"]["metadata"]["creationTimestamp"] == "2026-02-24T10:00:00Z"
    crashing = pods["web-1"]["status"]["containerStatuses"][0]
    assert crashing["state"] == {"waiting": {"reason": "CrashLoopBackOff"}} and crashing["restartCount"] == 12
    assert crashing["lastState"]["terminated"]["finishedAt"] == "2026-03-01T11:56:58Z"
    assert pods["web-2"]["status"]["phase"] == "Pending" and "containerStatuses" not in pods["web-2"]["status"]
    assert pods["web-3"]["status"]["initContainerStatuses"][0]["state"].keys() == {"running"}
    assert pods["web-4"]["status"] == {"phase": "Failed", "reason": "Evicted"}


def test_the_last_of_repeated_rows_counts() -> None:
    """`kubectl get pods -w` prints a row for each change."""
    pod = only(
        f"$ kubectl get pods -w\n{PODS.splitlines()[0]}\na 0/1 ContainerCreating 0 1s\na 1/1 Running 0 4s\n", "Pod"
    )
    assert pod["status"]["containerStatuses"][0]["ready"]


def test_a_frame_of_k9s() -> None:
    text = (
        "┌─── Pods(shop)[1] ───┐\n"
        "│ NAME↑    PF READY STATUS           RESTARTS IP        NODE   AGE │\n"
        "│ web-0    ●  0/1   ImagePullBackOff 0        10.0.0.7  n1     5m  │\n└──────┘"
    )
    pod = only(text, "Pod")
    assert pod["spec"]["nodeName"] == "n1"
    assert pod["status"]["containerStatuses"][0]["state"] == {"waiting": {"reason": "ImagePullBackOff"}}


def test_what_was_listed(tmp_path: Path) -> None:
    """A list without a name or selector is complete in its namespace. A description or a single object is not."""
    (tmp_path / "a.txt").write_text(
        f"$ kubectl get pods -n shop\n{PODS}\n$ kubectl describe svc web -n shop\nName: web\n"
    )
    evidence = Dump([tmp_path / "a.txt"], NOW).evidence()
    assert evidence.was_read("pods", "shop")
    assert (
        not evidence.was_read("pods")
        and not evidence.was_read("pods", "other")
        and not evidence.was_read("services", "shop")
    )
    (tmp_path / "b.yaml").write_text("apiVersion: v1\nkind: Pod\nmetadata: {name: web-0, namespace: shop}\n")
    assert not Dump([tmp_path / "b.yaml"], NOW).evidence().was_read("pods", "shop")


def test_several_sources_of_one_object() -> None:
    """The manifest decides, the table fills in what it leaves out."""
    text = f"{PODS}\n```yaml\napiVersion: v1\nkind: Pod\nmetadata:\n  name: web-2\nspec:\n  containers:\n  - name: app\n...\n```\n"
    pod = next(o for o in read(text).objects if o["metadata"]["name"] == "web-2")
    assert pod["spec"]["containers"] == [{"name": "app"}] and pod["status"]["phase"] == "Pending"


def test_json_with_a_part_left_out() -> None:
    text = (
        'It says\n{\n "apiVersion": "v1",\n "kind": "Pod",\n "metadata": {\n  "name": "a"\n },\n'
        ' ...\n "status": {"phase": "Running"}\n}\n'
    )
    assert only(text, "Pod")["status"] == {"phase": "Running"}


def test_a_message_with_line_breaks() -> None:
    text = (
        "Name: a\nNamespace: shop\nNode: n1/10.0.0.1\nStatus: Running\nContainers:\n  app:\n    Image: x:1\n    State: Waiting\n"
        "      Reason: CrashLoopBackOff\n    Last State: Terminated\n      Reason: Error\n      Message: panic: no table\n"
        "goroutine 1 [running]:\nmain.main()\n      Exit Code: 2\n    Ready: False\n    Restart Count: 7\n"
    )
    status = only(text, "Pod")["status"]["containerStatuses"][0]
    assert status["restartCount"] == 7
    ended = status["lastState"]["terminated"]
    assert ended["exitCode"] == 2 and ended["message"] == "panic: no table\ngoroutine 1 [running]:\nmain.main()"


def test_the_text_of_a_screenshot() -> None:
    """It has lost the indentation, and its spaces."""
    text = (Path(__file__).parents[3] / "examples" / "issue.md").read_text()
    flat = "\n".join(" ".join(line.split()) for line in text.splitlines())
    pods = {o["metadata"]["name"]: o for o in read(flat).objects if o["kind"] == "Pod"}
    assert pods.keys() == {"kafka-0", "kafka-1", "kafka-2"}
    (status,) = pods["kafka-1"]["status"]["containerStatuses"]
    assert status["name"] == "kafka" and status["lastState"]["terminated"]["reason"] == "OOMKilled"
    assert pods["kafka-1"]["spec"]["containers"][0]["resources"]["limits"] == {"memory": "1Gi"}


def test_the_log_of_the_kubelet() -> None:
    line = (
        'Mar 01 11:59:00 n1 kubelet[812]: E0301 11:59:00.1 812 pod_workers.go:1301] "Error syncing pod, skipping" err="failed to '
        '\\"StartContainer\\" for \\"app\\" with CrashLoopBackOff: \\"back-off 5m0s restarting failed container=app '
        'pod=web-0_shop(1a)\\"" pod="shop/web-0" podUID="1a"'
    )
    pod = only(f"$ journalctl -u kubelet\n{line}\n", "Pod")
    assert pod["metadata"] == {"name": "web-0", "namespace": "shop"}
    assert pod["status"]["containerStatuses"][0]["state"]["waiting"]["reason"] == "CrashLoopBackOff"


def test_logs_below_their_command() -> None:
    text = "$ kubectl logs -n shop web-0 -c app --previous\nfatal: no config\n\n$ kubectl get pods\n"
    assert read(text).logs == {("shop", "web-0", "app", True): "fatal: no config\n"}


@pytest.mark.parametrize(
    ("text", "pod"),
    [
        ("panic: open /data/x: permission denied\n", UNNAMED),
        ("It stops at once:\n```\nStarting up\nno such table: users\n```\n", UNNAMED),
        ("root@a:~# kubectl logs web-0\nlevel=error msg=refused\n", "web-0"),
        ("The log of pod web-0 says\n\n2026-02-03 10:00:00 ERROR no route\n", "web-0"),
    ],
)
def test_a_log_alone(text: str, pod: str) -> None:
    """It is that of the pod that the text names, or of one that is not known."""
    found = read(text)
    assert [o["metadata"]["name"] for o in found.objects] == [pod]
    ((key, log),) = found.logs.items()
    assert key == ("default", pod, "", False) and log.strip().splitlines()[-1] in text and "It stops" not in log


def test_events_alone() -> None:
    """They are about the object that the command, a message or their source names, else about one that is not known."""
    mount = '  Warning  FailedMount  44s (x8 over 108s)  kubelet  MountVolume.SetUp failed for volume "a" : exit status 32\n'
    bound = "  Normal  Scheduled  108s  default-scheduler  Successfully assigned files/web-0 to n1\n"
    claim = "  Warning  ProvisioningFailed  4s  persistentvolume-controller  no class\n"
    for text, about in (
        (f"Events:\n{bound}{mount}", ("Pod", "files", "web-0")),
        (f"$ kubectl describe pod web-1 -n shop\nEvents:\n{mount}", ("Pod", "shop", "web-1")),
        (mount, ("Pod", "default", UNNAMED)),
        (claim, ("PersistentVolumeClaim", "default", UNNAMED)),
    ):
        event = next(o for o in read(text).objects if o["kind"] == "Event")["involvedObject"]
        assert (event["kind"], event["namespace"], event["name"]) == about


@pytest.mark.parametrize(
    "row",
    [
        "9m 2m 7 {kubelet n1} spec.containers{app} Warning Unhealthy Readiness probe failed: no",
        "9m 2m 7 kubelet, n1 Warning Unhealthy Readiness probe failed: no",
        "Sun, 01 Mar 2026 11:51:00 +0000 Sun, 01 Mar 2026 11:58:00 +0000 7 {kubelet n1} unhealthy Readiness probe failed: no",
        "Warning Unhealthy 2m (x7 over 9m) kubelet, n1 Readiness probe failed: no",
    ],
)
def test_events_of_all_versions(row: str) -> None:
    event = only(f"$ kubectl describe pod web-0\nEvents:\n  {row}\n\nWhat can I do?\n", "Event")
    assert (event["type"], event["reason"], event["count"]) == ("Warning", "Unhealthy", 7)
    assert (event["message"], event["source"]["component"]) == ("Readiness probe failed: no", "kubelet")
    assert (event["firstTimestamp"], event["lastTimestamp"]) == ("2026-03-01T11:51:00Z", "2026-03-01T11:58:00Z")


@pytest.mark.parametrize(
    ("text", "reason", "about"),
    [
        ("It says: 0/3 nodes are available: 3 Insufficient cpu.", "FailedScheduling", f"Pod/{UNNAMED}"),
        (
            'The pod web-0 has\n\n`MountVolume.SetUp failed for volume "a" : secret "b" not found`',
            "FailedMount",
            "Pod/web-0",
        ),
        (
            'Error creating: pods "web-7d9f6c5b8-" is forbidden: exceeded quota: q',
            "FailedCreate",
            "ReplicaSet/web-7d9f6c5b8",
        ),
        ("create Pod db-0 in StatefulSet db failed error: no", "FailedCreate", "StatefulSet/db"),
        (
            "code: 403         Warning   ProvisioningFailed   persistentvolumeclaim/a   no right",
            "ProvisioningFailed",
            "PersistentVolumeClaim/a",
        ),
    ],
)
def test_a_message_without_its_row(text: str, reason: str, about: str) -> None:
    """The object that it is about exists, though nothing else is known of it."""
    found = read(text).objects
    (event,) = (o for o in found if o["kind"] == "Event")
    assert event["reason"] == reason and "`" not in event["message"]
    assert f"{event['involvedObject']['kind']}/{event['involvedObject']['name']}" == about
    assert about in {f"{o['kind']}/{o['metadata']['name']}" for o in found}


@pytest.mark.parametrize(
    ("message", "kind", "namespace"),
    [
        (
            'pods "tidy-1571692440-" is forbidden: pods with that class is not permitted in tools namespace',
            "Job",
            "tools",
        ),
        ('pods "web-7d9f6c5b8-" is forbidden: no right in the namespace "shop"', "ReplicaSet", "shop"),
    ],
)
def test_a_refusal_tells_the_owner_and_the_namespace(message: str, kind: str, namespace: str) -> None:
    about = only(f"Error creating: {message}", "Event")["involvedObject"]
    assert (about["kind"], about["namespace"]) == (kind, namespace)


@pytest.mark.parametrize(
    ("line", "about"),
    [
        (
            'I0813 18:59:18.4 1 event.go:209] Event(v1.ObjectReference{Kind:"Service", Namespace:"shop", Name:"web", UID:"4", '
            "APIVersion:\"v1\"}): type: 'Warning' reason: 'CreatingLoadBalancerFailed' no subnet",
            "Service/web",
        ),
        (
            'I0813 18:59:18.4 1 event.go:294] "Event occurred" object="shop/data" fieldPath="" kind="PersistentVolumeClaim" '
            'apiVersion="v1" type="Warning" reason="FailedBinding" message="no \\"fast\\" volume"',
            "PersistentVolumeClaim/data",
        ),
        (
            "E0511 08:37:44.5 1 cronjob_controller.go:247] Cannot determine if shop/tidy needs to be started: no",
            "CronJob/tidy",
        ),
    ],
)
def test_events_in_the_log_of_a_controller(line: str, about: str) -> None:
    """They are no errors of the controller itself."""
    for text in (line, f"$ kubectl logs -n kube-system kube-controller-manager-a\n{line}"):
        found = read(text)
        assert {f"{o['kind']}/{o['metadata']['name']}" for o in found.objects if o["kind"] != "Event"} == {about}
        assert only(text, "Event")["involvedObject"]["namespace"] == "shop" and not found.logs


def test_a_webhook_that_a_client_names() -> None:
    """The Service in its address is what does not answer."""
    error = 'failed calling webhook "v.acme.io": failed to call webhook: Post "https://acme-hook.acme.svc:443/v?timeout=10s": EOF'
    found = read(
        f'```\nError from server (InternalError): error when creating "a.yaml": Internal error occurred: {error}\n```'
    )
    assert [(o["kind"], o["metadata"]["name"]) for o in found.objects if o["kind"] != "Event"] == [
        ("Service", "acme-hook")
    ]
    assert not found.logs


@pytest.mark.parametrize(
    ("command", "about"),
    [
        ("$ kubectl port-forward web-0 -n shop 5010:6000\n", "Pod/web-0"),
        ("$ kubectl -n shop port-forward svc/web 80:6000\n", "Service/web"),
        ("It fails:\n", f"Pod/{UNNAMED}"),
    ],
)
def test_a_port_forward_that_is_refused(command: str, about: str) -> None:
    """It is no log of a pod that calls itself."""
    found = read(
        f"{command}E0926 10:48:40.3 7 portforward.go:331] an error occurred forwarding: error forwarding port 6000 to pod 9a, "
        "uid : exit status 1: socat[96552] E connect(5, AF=2 127.0.0.1:6000, 16): Connection refused\n"
    )
    assert {f"{o['kind']}/{o['metadata']['name']}" for o in found.objects if o["kind"] != "Event"} == {about}
    assert not found.logs


def test_the_answer_that_there_is_no_log() -> None:
    answer = 'Error from server (BadRequest): container "app" in pod "web-0" is waiting to start: ContainerCreating'
    assert not read(f"$ kubectl logs web-0\n{answer}\n").logs


def test_an_error_beside_a_manifest() -> None:
    """It is that of the only workload, but not if kubectl prints it; and a kind in a sentence is not followed by a name."""
    manifest = (
        "```\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  template:\n    spec:\n"
        "      containers:\n      - name: app\n        image: shop/web\n```\n"
    )
    error = 'exec: "/app/web": stat /app/web: no such file or directory'
    found = read(f"A pod anti-affinity is not it.\n`Error: {error}`\n{manifest}")
    assert list(found.logs.values()) == [f"Error: {error}"]
    (pod,) = (o for o in found.objects if o["kind"] == "Pod")
    assert pod["metadata"]["ownerReferences"] and pod["spec"]["containers"][0]["image"] == "shop/web"
    assert not read(f"`Error from server: {error}`\n{manifest}").logs


def test_tables_of_old_deployments() -> None:
    """Up to 1.14 they had the columns of a DaemonSet but READY; a list may say that there is nothing."""
    rows = "$ kubectl get pods\nNo resources found.\n$ kubectl get deploy\n"
    rows += "NAME DESIRED CURRENT UP-TO-DATE AVAILABLE AGE\nweb 2 0 0 0 22s\n"
    assert only(rows, "Deployment")["spec"]["replicas"] == 2
    assert "pods" in read(rows).listed


STATE = """
    State:          Waiting
      Reason:       CrashLoopBackOff
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
    Ready:          False
    Restart Count:  14
"""


@pytest.mark.parametrize(
    "part",
    [
        STATE,
        "\n".join(line.strip() for line in STATE.splitlines()),
        "Containers:\n  app:" + STATE,
        "```yaml\n  containerStatuses:\n  - lastState:\n      terminated:\n        exitCode: 137\n        reason: OOMKilled\n"
        "    restartCount: 14\n    state:\n      waiting:\n        reason: CrashLoopBackOff\n  hostIP: 10.0.0.4\n```\n",
        '"lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}},\n"restartCount": 14,\n'
        '"state": {\n  "waiting": {"reason": "CrashLoopBackOff"}\n},\n',
    ],
)
@pytest.mark.parametrize("command", ["", "$ kubectl describe pod web-0 -n shop | tail\n"])
def test_a_part_of_a_pod(command: str, part: str) -> None:
    pod = only(f"It restarts:\n\n{command}{part}", "Pod")
    assert (pod["metadata"]["namespace"], pod["metadata"]["name"]) == (
        ("shop", "web-0") if command else ("default", UNNAMED)
    )
    (status,) = pod["status"]["containerStatuses"]
    assert status["restartCount"] == 14 and status["state"] == {"waiting": {"reason": "CrashLoopBackOff"}}
    assert status["lastState"]["terminated"]["exitCode"] == 137
    assert {"type": "PodScheduled", "status": "True"} in pod["status"]["conditions"]


@pytest.mark.parametrize(
    "rows",
    [
        "$ sudo crictl ps -a | grep web\n"
        "d74dba5631b89 a9e7e6b294baf About a minute ago Exited app 7 94622ba881744 web-0 shop\n"
        "d74dba5631b80 a9e7e6b294baf 9 minutes ago Exited app 6 94622ba881744 web-0 shop\n$ sudo crictl logs d74dba5631b89\n",
        "CONTAINER ID   IMAGE     COMMAND   CREATED         STATUS                     PORTS   NAMES\n"
        'd74dba5631b8   web:1     "/app"    9 seconds ago   Exited (1) 5 seconds ago           k8s_app_web-0_shop_0c7b8b4e-1e0b_7\n'
        'd74dba5631b7   pause:3   "/pause"  9 minutes ago   Up 9 minutes                       k8s_POD_web-0_shop_0c7b8b4e-1e0b_0\n'
        "$ docker logs d74dba5631b8\n",
    ],
)
def test_containers_of_a_node(rows: str) -> None:
    found = read(f"{rows}no such table: users\n")
    (pod,) = found.objects
    (status,) = pod["status"]["containerStatuses"]
    assert (pod["metadata"], status["name"], status["restartCount"]) == (
        {"name": "web-0", "namespace": "shop"},
        "app",
        7,
    )
    assert "terminated" in status["state"]
    assert list(found.logs) == [("shop", "web-0", "", False)]


def test_the_log_of_a_workload() -> None:
    """It is that of one of its pods, also if the text shows none."""
    log = "$ oc logs deploy/web -n shop\nno such table: users\n"
    (pod,) = read(log).objects
    assert pod["metadata"]["name"] == UNNAMED and pod["metadata"]["ownerReferences"][0]["name"].startswith("web-")
    rows = "$ oc get pods -n shop\nNAME READY STATUS RESTARTS AGE\nweb-6d4b75cb6d-x7k2p 0/1 Error 0 9m\n"
    assert list(read(rows + log).logs) == [("shop", "web-6d4b75cb6d-x7k2p", "", False)]
    assert list(read(rows + log.replace("deploy/web", "-l app=web")).logs) == [
        ("shop", "web-6d4b75cb6d-x7k2p", "", False)
    ]


def test_a_log_that_names_its_pod() -> None:
    log = '{"level":"info","ts":"2026-02-03T10:00:00Z","msg":"no space","logging_pod":"db-1"}\n'
    assert [key[1] for key in read(log).logs] == ["db-1"]


def test_the_taints_of_a_node_alone() -> None:
    text = "$ kubectl describe node n1 | grep Taints\nTaints: node.kubernetes.io/disk-pressure:NoSchedule\n"
    assert only(text, "Node")["status"]["conditions"] == [{"type": "DiskPressure", "status": "True"}]


def test_the_pod_of_the_only_workload() -> None:
    manifest = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: shop}\nspec: {replicas: 1}\n"
    pod = only(f'```yaml\n{manifest}```\nIt says\n\n> Failed to pull image "web:2": 403 Forbidden\n', "Pod")
    assert pod["metadata"]["namespace"] == "shop" and pod["metadata"]["ownerReferences"][0]["name"].startswith("web-")


def test_the_last_of_a_table_and_an_older_one_counts() -> None:
    """Ages tell which was printed last: people paste the state of now above that of before."""
    header = "NAME STATUS ROLES AGE VERSION\n"
    rows = ("n1 Ready,SchedulingDisabled <none> 23d v1.27.7\n", "n1 Ready <none> 22d v1.27.5\n")
    for order in (rows, rows[::-1]):
        assert only("\nbefore or after:\n".join(header + row for row in order), "Node")["spec"] == {
            "unschedulable": True
        }


def test_pods_of_the_control_plane_are_in_its_namespace() -> None:
    found = read(
        "NAME READY STATUS RESTARTS AGE\ncoredns-5d78c9869d-8m2xk 1/1 Running 0 9m\nweave-4lgkn 1/1 Running 0 9m\n"
    )
    assert {o["metadata"]["namespace"] for o in found.objects} == {"kube-system"}


def test_a_health_report_is_no_sign_of_health() -> None:
    rows = "NAME READY STATUS RESTARTS AGE\nes-0 1/1 Running 0 9m\n"
    assert list(read(f'curl es:9200/_cluster/health\n{{"cluster_name":"logs","status":"red"}}\n\n{rows}').logs)


def test_the_tables_of_helm() -> None:
    """Old tables of several kinds have the same columns."""
    text = "==> v1beta1/StatefulSet\nNAME  DESIRED  CURRENT  AGE\ndb    3        1        9m\n"
    assert only(text, "StatefulSet")["spec"]["replicas"] == 3


def test_what_has_no_name_is_about_the_only_object_in_question() -> None:
    rows = "NAME READY STATUS RESTARTS AGE\nweb-0 1/1 Running 0 9m\nweb-1 0/1 Pending 0 9m\n"
    event = "Warning FailedScheduling 4s default-scheduler 0/3 nodes are available: 3 Insufficient cpu.\n"
    assert only(f"{rows}\n{event}", "Event")["involvedObject"]["name"] == "web-1"
    crashing = "NAME READY STATUS RESTARTS AGE\nweb-0 0/1 CrashLoopBackOff 3 9m\ndb-0 0/1 CrashLoopBackOff 4 9m\n"
    for line, pod in (("panic: db is down", "db-0"), ("panic: no disk", UNNAMED)):
        assert [key[1] for key in read(f"{crashing}\n```\n{line}\n```\n").logs] == [pod]


@pytest.mark.parametrize(
    ("row", "kind", "field", "value"),
    [
        ("shop web-0 0/1 CrashLoopBackOff 7 (2m ago) 20m", "Pod", "status.containerStatuses.0.restartCount", 7),
        ("web-0 0/1 Pending 0 20m <none> <none> <none> <none>", "Pod", "status.phase", "Pending"),
        ("n1 Ready,SchedulingDisabled control-plane 23d v1.27.7", "Node", "spec.unschedulable", True),
        ("deployment.apps/web 1/3 3 1 5d", "Deployment", "status.readyReplicas", 1),
        ("db 1/3 5d2h", "StatefulSet", "spec.replicas", 3),
        ("agent 3 3 2 3 2 <none> 9d", "DaemonSet", "status.numberReady", 2),
        ("web-6d4b75cb6d 3 3 0 9d", "ReplicaSet", "status.replicas", 3),
        ("data-db-0 Pending fast 9h", "PersistentVolumeClaim", "spec.storageClassName", "fast"),
        ("data-db-0 Bound pvc-1 8Gi RWO fast 9h", "PersistentVolumeClaim", "spec.volumeName", "pvc-1"),
        ("pv-1 8Gi RWO Retain Released shop/data-db-0 fast 9h", "PersistentVolume", "spec.claimRef.name", "data-db-0"),
        ("web NodePort 10.0.0.1 <none> 80:30080/TCP 4d", "Service", "spec.ports.0.nodePort", 30080),
        ("3s Warning Failed pod/web-0 Error: no key", "Event", "involvedObject.name", "web-0"),
        (
            "3s 9m 7 web-0.17a2b3c4d5e6f708 Pod Warning Failed kubelet, n1 Error: no key",
            "Event",
            "involvedObject.name",
            "web-0",
        ),
    ],
)
def test_rows_without_a_header(row: str, kind: str, field: str, value: Any) -> None:
    found: Any = only(f"kubectl get all | grep x\n```\n{row}\n```\n", kind)
    for part in field.split("."):
        found = found[int(part)] if part.isdecimal() else found[part]
    assert found == value


@pytest.mark.parametrize("path", TEXTS, ids=lambda p: p.stem)
def test_cut_anywhere(path: Path, tmp_path: Path) -> None:
    """Half of a text, or one with a piece missing, is read or refused with a clear error."""
    text, rng = path.read_text(), random.Random(path.stem)
    for number in range(12):
        start, end = sorted(rng.sample(range(len(text)), 2))
        part = text[start:end] if number % 2 else text[:start] + text[end:]
        (tmp_path / "part.txt").write_text(part)
        try:
            Dump([tmp_path / "part.txt"]).evidence()
        except DumpError as error:
            assert "\n" not in str(error)


def test_events_alone_tell_a_crash_loop(tmp_path: Path) -> None:
    """Between two crashes the container has started again."""
    rows = [
        "LAST SEEN TYPE REASON OBJECT MESSAGE",
        "9s Normal Started pod/db-0 Started container main",
        "41s Warning BackOff pod/db-0 Back-off restarting failed container main in pod db-0_shop(1a)",
        "50m Normal Started pod/web-0 Started container main",
    ]
    pods = {o["metadata"]["name"]: o for o in read("\n".join(rows)).objects if o["kind"] == "Pod"}
    assert pods["db-0"]["status"]["containerStatuses"][0]["state"]["waiting"]["reason"] == "CrashLoopBackOff"
    assert "status" not in pods["web-0"]
