"""What `quorate rehearse --live` refuses before it changes anything."""

from pathlib import Path

import pytest

from quorate.cli.main import main

ETCD = str(Path(__file__).parents[2] / "examples" / "etcd.yaml")


def exit_code(arguments: list[str]) -> object:
    with pytest.raises(SystemExit) as ended:
        main(arguments)
    return ended.value.code


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([ETCD, "--live", "--yes"], "--live needs one namespace of a cluster"),
        ([ETCD, "--allow-data-loss"], "--allow-data-loss cannot be used with a simulation: add --live"),
        (["sts/etcd", "--live"], "confirmation is required"),
        (["sts/etcd", "--live", "--yes", "--replicas", "5"], "--replicas cannot be used with --live"),
        (["sts/etcd", "--live", "--yes", "--timeout", "10ms"], "must be at least 1s"),
    ],
)
def test_arguments_that_do_not_fit_are_refused(arguments, message, capsys):
    assert exit_code(["rehearse", *arguments]) == 2
    assert message in " ".join(capsys.readouterr().err.split())


def test_it_needs_the_label_and_a_real_cluster(cluster, capsys):
    cluster.apply(Path(ETCD))
    cluster.advance("2m")
    command = ["rehearse", "sts/etcd", "--live", "--yes", "--kubeconfig", cluster.env["KUBECONFIG"]]
    assert exit_code(command) == 2
    hint = capsys.readouterr().err
    assert "quorate.dev/rehearse=allowed" in hint and "--kubeconfig" in hint
    label = {"metadata": {"labels": {"quorate.dev/rehearse": "allowed"}}}
    cluster.world.client().patch("namespaces", "", "default", label)
    assert exit_code(command) == 2
    assert "this cluster is simulated" in capsys.readouterr().err
    assert cluster.get("configmap/quorate-rehearsal") is None
