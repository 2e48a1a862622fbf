"""`Fields` knows its path and collects errors; each table of rules is found by its resource."""

from importlib import import_module
from pkgutil import iter_modules

from quorate.simulator.apiserver import validation
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.apiserver.validation.formats import port_errors


def test_parts_record_errors_at_their_paths_in_order() -> None:
    obj = Fields({"spec": {"ports": [{"port": 80, "protocol": "X"}, {}]}})
    for port in obj.child("spec").each("ports"):
        port.check_number("port", port_errors)
        port.one_of_required("protocol", ("TCP",))
    obj.child("status").required("")
    assert [f"{error.field}: {error.message}" for error in obj.errors] == [
        'spec.ports[0].protocol: Unsupported value: "X": supported values: "TCP"',
        "spec.ports[1].port: Invalid value: 0: must be between 1 and 65535, inclusive",
        "spec.ports[1].protocol: Required value",
        "status: Required value",
    ]


def test_an_empty_value_is_set() -> None:
    obj = Fields({"name": ""})
    assert obj.require_set("name") and not obj.errors
    assert not obj.require("name")
    assert obj.changed({}, "name") == []


def test_the_rules_of_every_module_are_found() -> None:
    for module in iter_modules(validation.__path__):
        table = getattr(import_module(f"{validation.__name__}.{module.name}"), "RULES", {})
        for resource, rules in table.items():
            assert validation.rules_of(resource) is rules, resource
