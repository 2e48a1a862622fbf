"""Limits for the estimated cost of CEL rules (Kubernetes: apiextensions/validation)."""

from quorate.kube import Obj
from quorate.kube.cel.sizes import MAX_UINT64
from quorate.simulator.apiserver.custom.rule_sizes import max_cardinality
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden

MAX_RULE_COST, MAX_SCHEMA_COST = 10_000_000, 100_000_000
MAX_NAMED_RULES = 4
"""Number of the most expensive rules that an error names."""
_HINT = "(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"

RuleCosts = list[tuple[str, int]]
"""(path of the expression, maximum cost)."""


def cardinality_below(schema: Obj, cardinality: int | None) -> int | None:
    """Return the cardinality of the items or properties of a schema that has `cardinality`; None for no limit."""
    if cardinality is None:
        return None
    if schema.get("type") == "object" and schema.get("additionalProperties") is not None:
        maximum = schema.get("maxProperties")
    elif schema.get("type") == "array":
        maximum = schema.get("maxItems")
    else:
        return cardinality
    return None if maximum is None else min(cardinality * max(maximum, 0), MAX_UINT64)


def total_cost(cost: int, schema: Obj, cardinality: int | None) -> int:
    """Return the cost of an expression for all values of its schema."""
    return min(cost * (max_cardinality(schema) if cardinality is None else cardinality), MAX_UINT64)


def expression_cost_errors(name: str, path: str, cost: int) -> list[FieldError]:
    """Return an error if an expression costs too much. `name`: "rule" or "messageExpression"."""
    return [forbidden(path, _exceeds(f"estimated {name} cost", cost, MAX_RULE_COST))] if cost > MAX_RULE_COST else []


def is_cost_error(error: FieldError) -> bool:
    """Whether the error is about the cost of an expression."""
    return error.cause == "FieldValueForbidden" and error.message.startswith("Forbidden: estimated ")


def schema_cost_errors(path: str, costs: RuleCosts) -> list[FieldError]:
    total = min(sum(cost for _, cost in costs), MAX_UINT64)
    if total <= MAX_SCHEMA_COST:
        return []
    heavy = sorted((c for c in costs if c[1] >= MAX_SCHEMA_COST // 100), key=lambda c: -c[1])[:MAX_NAMED_RULES]
    detail = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
    errors = [forbidden(at, detail) for at, _ in heavy]
    name = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
    return [*errors, forbidden(path, _exceeds(name, total, MAX_SCHEMA_COST))]


def unchanged_schemas(spec: Obj, old_spec: Obj) -> frozenset[str]:
    """Return the versions with unchanged schemas, whose rules may exceed the limits."""
    old_schemas = {v.get("name"): v.get("schema") for v in old_spec.get("versions") or ()}
    return frozenset(
        v["name"]
        for v in spec.get("versions") or ()
        if v.get("name") in old_schemas and v.get("schema") == old_schemas[v["name"]]
    )


def _exceeds(name: str, cost: int, limit: int) -> str:
    factor = cost / limit
    shown = "more than 100x" if factor > 100 else f"{factor:f}x" if factor < 1.5 else f"{factor:.1f}x"
    return f"{name} exceeds budget by factor of {shown} {_HINT}"
