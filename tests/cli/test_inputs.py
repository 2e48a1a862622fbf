"""Where quorate rehearse gets its manifests: options that belong together, and a live cluster."""

import copy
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


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["-f", "prod.yaml"], "-f is for the values of a chart. Give manifests without it"),
        ([], "nothing to rehearse: give YAML files or folders"),
        (
            ["k8s", "-f", "prod.yaml"],
            "--values, --set-values and --release belong to --chart, e.g. --chart ./my-chart -f",
        ),
        (["k8s", "--release", "a"], "--values, --set-values and --release belong to --chart\n"),
        (["k8s", "-n", "prod"], "--namespace, --context and --kubeconfig belong to --from-cluster"),
        (["--from-cluster", "--kubeconfig", "/nowhere"], "no kubeconfig at /nowhere"),
    ],
)
def test_options_that_do_not_fit(run: Run, arguments: list[str], message: str) -> None:
    code, out, err = run(*arguments)
    assert (code, out) == (2, "") and err.startswith(f"quorate: {message}")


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
    code, out, err = run(
        "--from-cluster", "-n", "db", "--kubeconfig", live.env["KUBECONFIG"], "--drill", "pod-delete", "--no-fixes"
    )
    assert code == 0 and out.startswith("db/etcd: 3 members; seed 0")
    (omitted,) = err.splitlines()
    assert "as they are created again: 3 PersistentVolumeClaim, 3 Pod" in omitted
    assert live.get("pod/etcd-0", "db") is not None, "nothing is written"


def test_what_an_account_may_not_read(run: Run, live: Cluster) -> None:
    def rehearse(account: str) -> tuple[int, str, str]:
        kubeconfig = str(live.kubeconfig_of(account, "db"))
        return run("--from-cluster", "-n", "db", "--kubeconfig", kubeconfig, "--drill", "pod-delete", "--no-fixes")

    code, _, err = rehearse("most")
    assert (
        code == 0 and "cannot list poddisruptionbudgets.policy in namespace db: forbidden; the rehearsal goes on" in err
    )
    code, _, err = rehearse("least")
    assert code == 2 and "kubectl auth can-i list statefulsets.apps -n db" in err


def test_an_empty_namespace(run: Run, live: Cluster) -> None:
    code, _, err = run("--from-cluster", "-n", "none", "--kubeconfig", live.env["KUBECONFIG"])
    assert code == 2 and "nothing runs in namespace none: choose another one" in err
