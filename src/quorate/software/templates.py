"""YAML with CEL expressions in ${...}, in which the files of operators are written.

Only the template is evaluated. Values that come from a manifest are data, whatever they contain.
"""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import TYPE_CHECKING, Any

from quorate.kube.regexes import lazy_regex

if TYPE_CHECKING:
    from quorate.kube.cel.program import Program

Variables = Mapping[str, Any]

EXPRESSION = lazy_regex(r"\$\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}")
FOR_EACH, VARIABLES, IF = DIRECTIVES = ("for-each", "variables", "if")
"""Keys of any map, in the order in which they are evaluated. Kubernetes has no fields with these names."""
MAX_REPETITIONS = 200


class TemplateError(ValueError):
    """An expression is invalid, or has no value for these variables."""


def render(template: Any, variables: Variables) -> Any:
    """Return the value of a template; None if it has none. Raises TemplateError.

    Fields and items without a value are left out, and so is a map or list of which nothing remains.
    """
    if isinstance(template, str):
        return _text(template, variables)
    if isinstance(template, list):
        items = [item for each in template for item in _items(each, variables) if item is not None]
        return items if items or not template else None
    if isinstance(template, dict):
        return next(_maps(template, variables), None)
    return template


def instances(template: Mapping[str, Any], variables: Variables) -> Iterator[Variables]:
    """Yield the variables for each time that the directives of a map let it appear. Raises TemplateError."""
    scopes = [variables]
    for name, values in (template.get(FOR_EACH) or {}).items():
        repeated: list[Variables] = []
        for scope in scopes:
            value = render(values, scope) or []
            items = range(value) if isinstance(value, int) else value
            if not isinstance(items, list | range) or len(repeated) + len(items) > MAX_REPETITIONS:
                raise TemplateError(f"{values} is not a list of at most {MAX_REPETITIONS} items")
            repeated += [{**scope, name: item, f"{name}_index": i} for i, item in enumerate(items)]
        scopes = repeated
    for scope in scopes:
        own = dict(scope)
        for name, value in (template.get(VARIABLES) or {}).items():
            own[name] = render(value, own)
        if render(template.get(IF, True), own):
            yield own


def _maps(template: Mapping[str, Any], variables: Variables) -> Iterator[Any]:
    fields = {key: value for key, value in template.items() if key not in DIRECTIVES}
    for own in instances(template, variables):
        values = {_text(key, own): v for key, value in fields.items() if (v := render(value, own)) is not None}
        yield values if values or not fields else None


def _items(template: Any, variables: Variables) -> list[Any]:
    """An expression whose value is a list adds all its items."""
    if isinstance(template, dict):
        return list(_maps(template, variables))
    value = render(template, variables)
    return value if isinstance(template, str) and isinstance(value, list) else [value]


def _text(text: str, variables: Variables) -> Any:
    if whole := EXPRESSION.fullmatch(text):
        return _evaluate(whole[1], variables)
    return EXPRESSION.sub(lambda found: _word(found[1], variables), text)


def _word(source: str, variables: Variables) -> str:
    value = _evaluate(source, variables)
    if not isinstance(value, str | int | float):
        raise TemplateError(f"{source} is neither a text nor a number")
    return str(value).lower() if isinstance(value, bool) else str(value)


def _evaluate(source: str, variables: Variables) -> Any:
    from quorate.kube.cel.values import CelError, Optional

    try:
        value = compiled(source, frozenset(variables)).run(dict(variables))
    except TemplateError:
        raise
    except (CelError, TypeError, ValueError, ArithmeticError, AttributeError, LookupError) as error:
        # Variables are not checked: one may not be of the type that `orValue` suggests, or be a number that CEL does not have.
        raise TemplateError(f"{error}, in {' '.join(source.split())}") from None
    return value.value if isinstance(value, Optional) else value


@cache
def compiled(source: str, names: frozenset[str]) -> "Program":
    """Compile an expression over variables of any type. Raises TemplateError."""
    from quorate.kube.cel.program import CompileError, compile_text
    from quorate.kube.cel.types import DYN

    try:
        return compile_text(source, dict.fromkeys(names, DYN))
    except CompileError as error:
        raise TemplateError(f"not CEL: {str(error).splitlines()[0]}") from None
