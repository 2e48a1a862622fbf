"""CEL types for the selectors of devices (Kubernetes: dynamic-resource-allocation/cel)."""

from quorate.kube.cel.types import BOOL, DYN, STRING, Type, map_of, opaque

_ATTRIBUTES = Type("map", (STRING, map_of(STRING, DYN)), max_size=32)
_CAPACITIES = Type("map", (STRING, map_of(STRING, opaque("kubernetes.Quantity"))), max_size=32)
DEVICE = Type(
    "object",
    name="kubernetes.DRADevice",
    fields={
        "driver": Type("string", max_size=63),
        "attributes": _ATTRIBUTES,
        "capacity": _CAPACITIES,
        "allowMultipleAllocations": BOOL,
    },
)
