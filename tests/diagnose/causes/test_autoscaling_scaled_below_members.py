"""Members that come back without their data can outvote the one that has it."""

from pathlib import Path

import pytest

from quorate.diagnose.engine import diagnose
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines
from quorate.sources.dump.reader import Dump

CLAIMS = "persistentvolumeclaims"


@pytest.mark.parametrize(("read", "kept", "scales"), [(True, True, True), (True, False, False), (False, False, False)])
def test_a_group_is_scaled_back_only_to_members_with_data(read: bool, kept: bool, scales: bool) -> None:
    dump = Dump([Path(__file__).parents[1] / "cases/etcd-scaled-to-one.tar.xz"]).evidence()
    [etcd] = dump.list("statefulsets.apps")
    kinds = ("statefulsets.apps", "pods", "services", "events", "configmaps")
    objects = [o for kind in kinds for o in dump.list(kind)]
    for number in range(3 if kept else 1):
        metadata = {"name": f"data-etcd-{number}", "namespace": "vault-store", "uid": f"claim-{number}"}
        objects.append({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": {}})
    known = frozenset({*kinds, CLAIMS} if read else kinds)
    findings = diagnose(Evidence(collect(objects), dump.now, logs=dump.logs, read=known), etcd).findings
    advice = next(f.advice for f in findings if f.cause == "scaled-below-members")
    assert advice is not None and any("kubectl scale" in c for c in shell_lines(advice.steps)) == scales
