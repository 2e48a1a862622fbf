"""The last error in the log of a component, if it has not been overcome."""

import pytest

from quorate.diagnose.logs.messages import last_error
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import ObjectRef

FAILED = "E0610 11:55:00.000000 1 controller.go:245] cannot attach vol-1: not authorized"
OTHER = "E0610 11:56:00.000000 1 controller.go:245] cannot attach vol-2: no such volume"
FINE = "I0610 11:58:00.000000 1 controller.go:100] attached vol-1"


@pytest.mark.parametrize(
    ("lines", "about", "expected"),
    [
        ([FAILED, OTHER], (), "vol-2"),
        ([FAILED, OTHER], ("vol-1",), "vol-1"),
        ([FAILED, *[FINE] * 20], (), None),
        ([], (), None),
    ],
)
def test_last_error(lines: list[str], about: tuple[str, ...], expected: str | None) -> None:
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "csi", "namespace": "s"},
        "spec": {"containers": [{"name": "main"}]},
    }
    evidence = Evidence(collect([pod]), 0, logs={("s", "csi", "main", False): lines})
    found = last_error(evidence, ObjectRef("Pod", "s", "csi"), about)
    assert (found is None) == (expected is None)
    assert found is None or str(expected) in found.text
