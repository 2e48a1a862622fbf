"""The usual names of values, for templates that compute their objects."""

from quorate.sources.chart_values.candidates import shapes, usual_values


def test_the_keys_of_the_component_come_first() -> None:
    chart = {"primary": {"affinity": {}}, "replica": {"affinity": {}, "podAntiAffinityPreset": "soft"}, "affinity": {}}
    assert usual_values("affinity", {"a": 1}, chart, {"replica"})[:3] == [
        {"replica": {"podAntiAffinityPreset": "hard"}},
        {"replica": {"affinity": {"a": 1}}},
        {"affinity": {"a": 1}},
    ]


def test_a_shape_is_preferred_whose_keys_the_chart_names() -> None:
    as_mapping = {"topologySpreadConstraints": {"maxSkew": 1, "topologyKey": "", "whenUnsatisfiable": ""}}
    value = [{"maxSkew": 1, "labelSelector": {}}]
    (first, *_) = usual_values("topologySpreadConstraints", value, as_mapping, ())
    assert first["topologySpreadConstraints"]["whenUnsatisfiable"] == "DoNotSchedule"
    assert usual_values("topologySpreadConstraints", value, {"topologySpreadConstraints": []}, ())[0] == {
        "topologySpreadConstraints": value
    }


def test_a_chart_that_names_no_key_for_a_field_has_no_value() -> None:
    assert shapes().keys() >= {"budget", "affinity", "replicas"}
    assert usual_values("replicas", 3, {"image": {"tag": ""}}, ()) == []
