"""A pod is parsed again unless its next version gives the same result."""

from typing import Any

import pytest

from quorate.simulator.scheduler.podinfo import PodInfo

TERM = {"topologyKey": "zone", "labelSelector": {}, "matchLabelKeys": ["app"]}
AFFINITY = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [TERM]}}


@pytest.mark.parametrize("both", [{}, {"affinity": AFFINITY}])
@pytest.mark.parametrize("spec", [{}, {"priority": 1}, {"overhead": {"cpu": "1"}}])
@pytest.mark.parametrize("meta", [{}, {"labels": {"app": "b"}}, {"uid": "2"}, {"deletionTimestamp": "soon"}])
def test_a_pod_that_takes_its_binding_equals_a_parsed_one(both: Any, spec: Any, meta: Any) -> None:
    old: Any = {"metadata": {"name": "a", "uid": "1", "labels": {"app": "a"}}, "spec": {"containers": [], **both}}
    new = {"metadata": {**old["metadata"], **meta}, "spec": {**old["spec"], "nodeName": "node-0", **spec}}
    info, parsed = PodInfo(old), PodInfo(new)
    if info.take_binding(new):
        assert [getattr(info, slot) for slot in PodInfo.__slots__] == [getattr(parsed, s) for s in PodInfo.__slots__]
    else:
        assert info.pod is old and (both or spec or meta)
