"""The view of whether any volume must be attached."""

from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.claims import CSI_DRIVERS, driver_of, must_attach
from quorate.kube.indexer import Indexer
from quorate.simulator.nodes.simulated.volumes import VolumeDrivers

NAMES = st.sampled_from("ab")
VOLUME_SPECS = st.sampled_from([None, {"nfs": {}}, {"csi": {"driver": "a"}}, {"csi": {"driver": "b"}}])
DRIVER_SPECS = st.sampled_from([None, {}, {"attachRequired": True}, {"attachRequired": False}])


@given(
    st.lists(
        st.tuples(st.just("persistentvolumes"), NAMES, VOLUME_SPECS)
        | st.tuples(st.just(CSI_DRIVERS), NAMES, DRIVER_SPECS)
    )
)
def test_the_view_agrees_with_a_look_at_every_volume(changes: list[tuple[str, str, Any]]) -> None:
    cache = Indexer()
    cache.add_view(VolumeDrivers)
    for revision, (resource, name, spec) in enumerate(changes):
        old, new = cache.get(resource, "", name), None if spec is None else {"metadata": {"name": name}, "spec": spec}
        if old or new:
            cache.apply(resource, old, new, revision)
        volumes = cache.list("persistentvolumes")
        expected = any(must_attach(v, cache.get(CSI_DRIVERS, "", driver_of(v))) for v in volumes)
        assert cache.view(VolumeDrivers).attaching == expected
