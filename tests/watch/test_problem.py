import pytest

from quorate.watch.problem import in_context
from quorate.watch.workload import Problem


@pytest.mark.parametrize(
    ("command", "named"),
    [
        ("kubectl delete pod db-0 -n prod", "kubectl --context a delete pod db-0 -n prod"),
        ("kubectl get x -o yaml | kubectl apply -f -", "kubectl --context a get x -o yaml | kubectl --context a apply -f -"),
        ("kubectl exec db-0 -- echo kubectl is here", "kubectl --context a exec db-0 -- echo kubectl is here"),
        ("helm rollback db", "helm --kube-context a rollback db"),
        ("quorate resize sts/db -n prod   # go on", "quorate resize sts/db -n prod --context a   # go on"),
    ],
)  # fmt: skip
def test_commands_name_the_watched_cluster(command: str, named: str) -> None:
    assert in_context(Problem(0, "", commands=(command,)), "a").commands == (named,)
