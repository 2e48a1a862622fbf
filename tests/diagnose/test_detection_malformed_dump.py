"""A dump with values that no API server returns is repaired, also if only an index would trip over them."""

from pathlib import Path
from typing import Any

import orjson
import pytest

from quorate.diagnose.detection import MALFORMED
from quorate.sources.dump.reader import Dump


@pytest.mark.parametrize(
    ("metadata", "spec"),
    [
        ({}, {"volumes": [{"name": "data", "persistentVolumeClaim": "data"}]}),
        ({}, {"nodeName": ["node-0"]}),
        ({"ownerReferences": [{"kind": "ReplicaSet", "name": "web"}]}, {}),
    ],
)
def test_reading_fails_at_once_so_that_the_dump_is_read_again_with_repairs(
    tmp_path: Path, metadata: dict[str, Any], spec: dict[str, Any]
) -> None:
    meta = {"name": "web", "namespace": "shop", "uid": "1", **metadata}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": [], **spec}}
    (tmp_path / "pods.json").write_bytes(orjson.dumps({"apiVersion": "v1", "kind": "List", "items": [pod]}))
    with pytest.raises(MALFORMED):
        Dump([tmp_path]).evidence()
