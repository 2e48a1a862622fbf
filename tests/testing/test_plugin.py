"""The pytest fixtures, as another project uses them."""

import re
from importlib.util import find_spec
from pathlib import Path

import pytest

pytest_plugins = ["pytester"]
ROOT = Path(__file__).parents[2]


@pytest.fixture(autouse=True)
def strict(pytester: pytest.Pytester) -> None:
    unneeded = "-p no:cacheprovider -p no:hypothesispytest -p no:anyio"  # they would take half of the time
    pytester.makeini(f"[pytest]\nfilterwarnings = error\naddopts = {unneeded} --strict-markers\n")


def test_the_examples_of_the_docs_pass(pytester: pytest.Pytester) -> None:
    page = (ROOT / "docs" / "guides" / "test-an-operator.md").read_text()
    files = {file.stem: file.read_text() for file in (ROOT / "examples" / "operator").glob("*.py")}
    (files["test_page"],) = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    if not find_spec("kopf"):
        del files["test_quorums"]
    pytester.makepyfile(**files)
    pytester.runpytest_subprocess().assert_outcomes(passed=sum(text.count("def test_") for text in files.values()))


def test_every_test_has_its_own_cluster(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("""
        import pytest

        @pytest.mark.parametrize("n", range(6))
        def test_alone(cluster, n):
            cluster.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"only-{n}"}})
            found = cluster.world.client().list("configmaps", "default")
            assert [o["metadata"]["name"] for o in found if o["metadata"]["name"] != "kube-root-ca.crt"] == [f"only-{n}"]

        def test_several(cluster_factory):
            one, other = cluster_factory(nodes=1), cluster_factory(nodes=2)
            assert one.url != other.url and one.kubeconfig != other.kubeconfig
            assert one.get("node/node-1") is None and other.get("node/node-1") is not None
    """)
    pytester.runpytest_subprocess("-n", "2").assert_outcomes(passed=7)


def test_a_mark_with_positional_arguments_is_an_error(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("""
        import pytest

        @pytest.mark.cluster(5)
        def test_it(cluster):
            pass
    """)
    done = pytester.runpytest_subprocess()
    done.assert_outcomes(errors=1)
    done.stdout.fnmatch_lines(["*takes named arguments*"])


def test_nothing_is_imported_without_a_cluster(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("""
        import sys

        def test_it():
            assert "quorate.testing.plugin" in sys.modules
            assert "quorate.simulator" not in sys.modules and "aiohttp" not in sys.modules
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=1)
