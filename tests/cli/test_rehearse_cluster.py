"""quorate rehearse against a live cluster and a dump."""

import copy
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import yaml

from quorate.cli.main import main
from quorate.testing import Cluster

ETCD = Path(__file__).parents[2] / "examples" / "etcd.yaml"
Run = Callable[..., tuple[int, str, str]]


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    """run(argument, ...) returns (exit code, stdout, stderr)."""

    def run(*arguments: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as end:
            main(["rehearse", *arguments])
        return (int(end.value.code or 0), *capsys.readouterr())

    return run


@pytest.fixture(scope="module")
def live() -> Iterator[Cluster]:
    """A cluster with the example in the namespace db, a Secret that it uses, and an account that may read little."""
    documents = list(yaml.safe_load_all(ETCD.read_text()))
    pod = documents[2]["spec"]["template"]["spec"]
    pod["containers"][0]["envFrom"] = [{"secretRef": {"name": "access"}}]
    more = [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "access"}, "stringData": {"A": "b"}}]
    for account, kinds in (("most", ["pods", "services", "statefulsets"]), ("least", ["services"])):
        rules = [{"apiGroups": ["", "apps"], "resources": kinds, "verbs": ["list"]}]
        subject = {"kind": "ServiceAccount", "name": account, "namespace": "db"}
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": account}
        rbac = "rbac.authorization.k8s.io/v1"
        more += [
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": account}},
            {"apiVersion": rbac, "kind": "Role", "metadata": {"name": account}, "rules": rules},
            {
                "apiVersion": rbac,
                "kind": "RoleBinding",
                "metadata": {"name": account},
                "roleRef": role,
                "subjects": [subject],
            },
        ]
    with Cluster(nodes=3, authorization="rbac") as made:
        made.apply(yaml.safe_dump({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db"}}))
        made.apply(yaml.safe_dump_all(copy.deepcopy([*more, *documents])), namespace="db")
        made.advance("2m")
        yield made


def test_what_runs_in_a_namespace(run: Run, live: Cluster) -> None:
    code, out, err = run("-n", "db", "--kubeconfig", live.env["KUBECONFIG"], "--drill", "pod-delete", "--no-fixes")
    assert code == 0 and out.startswith("statefulset/etcd in db: 3 members; seed 0")
    assert err == ""
    assert live.get("pod/etcd-0", "db") is not None, "nothing is written"


def test_what_an_account_may_not_read(run: Run, live: Cluster) -> None:
    def rehearse(account: str) -> tuple[int, str, str]:
        kubeconfig = str(live.kubeconfig_of(account, "db"))
        return run("-n", "db", "--kubeconfig", kubeconfig, "--drill", "pod-delete", "--no-fixes")

    code, _, err = rehearse("most")
    assert code == 0 and "cannot list poddisruptionbudgets.policy in db: forbidden; the drills assume" in err
    code, _, err = rehearse("least")
    assert code == 2 and re.search("kubectl --kubeconfig .* auth can-i list statefulsets.apps -n db", err)


@pytest.mark.parametrize("words", ["-A", "sts/etcd -n db", "-A -l app.kubernetes.io/name=etcd"])
def test_the_pdb_of_the_cluster_delays_a_drain(run: Run, live: Cluster, words: str) -> None:
    code, out, _ = run(*words.split(), "--kubeconfig", live.env["KUBECONFIG"], "--drill", "node-drain", "--no-fixes")
    assert code == 0 and "the PDB delayed evictions" in out


def test_commands_name_the_cluster_that_was_read(run: Run, live: Cluster) -> None:
    kubeconfig = live.env["KUBECONFIG"]
    code, out, _ = run("node/node-0", "--what-if", "drain", "--kubeconfig", kubeconfig)
    assert code == 0 and "uncordon node-0" in out and f"--kubeconfig {kubeconfig}" in out


@pytest.mark.parametrize("output", ["text", "json"])
def test_the_commands_of_fixes_name_the_cluster_that_was_read(run: Run, output: str) -> None:
    documents = list(yaml.safe_load_all(ETCD.read_text()))
    del documents[2]["spec"]["volumeClaimTemplates"]
    pod = documents[2]["spec"]["template"]["spec"]
    pod["volumes"] = [{"name": "data", "emptyDir": {}}]
    with Cluster(nodes=3) as cluster:
        cluster.apply(yaml.safe_dump_all(documents))
        kubeconfig = cluster.env["KUBECONFIG"]
        _, out, err = run("-A", "--drill", "restart-all", "--kubeconfig", kubeconfig, "-o", output)
    assert "kubectl" not in err
    assert out.count("kubectl ") == out.count(f"kubectl --kubeconfig {kubeconfig} ") > 0


def test_a_dump(run: Run) -> None:
    code, out, _ = run(str(ETCD.with_name("broken-rollback.tar.xz")), "--drill", "pod-delete", "--no-fixes")
    assert code == 0 and out.startswith("statefulset/db in prod: 3 members")


def test_an_empty_namespace(run: Run, live: Cluster) -> None:
    code, _, err = run("-n", "none", "--kubeconfig", live.env["KUBECONFIG"])
    assert code == 2 and "namespace none" in err
