"""The parameters of commands, declared as typer wants them but without it: to import it takes a fifth of a short command.

`plain_call` reads them for the usual command line. Typer gets them through `for_typer`, for all else.
"""

from collections.abc import Callable
from functools import wraps
from typing import Annotated, Any, Protocol, get_args, get_origin


class Parameter:
    """Takes what typer.Option and typer.Argument take. The attributes are those that `values.converted` needs."""

    def __init__(self, *names: str, **settings: Any) -> None:
        self.names = names
        self.settings = settings
        self.parser = settings.get("parser")
        self.min, self.max = settings.get("min"), settings.get("max")
        self.file_okay, self.dir_okay = settings.get("file_okay", True), settings.get("dir_okay", True)


class Option(Parameter):
    pass


class Argument(Parameter):
    pass


class Typed(Protocol):
    """What has been typed before the word to complete. Typer hands it to the parameter that is named `ctx`."""

    params: dict[str, Any]


def declared(annotation: Any) -> Parameter | None:
    """Return the Option of `Annotated[int, Option()]`; None for other annotations."""
    found = annotation.__metadata__[0] if get_origin(annotation) is Annotated else None
    return found if isinstance(found, Parameter) else None


def for_typer(command: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function with typer's own classes in its annotations."""
    import inspect

    signature = inspect.signature(command, eval_str=True)
    if not any(declared(p.annotation) for p in signature.parameters.values()):
        return command

    @wraps(command)
    def call(**arguments: Any) -> Any:
        return command(**arguments)

    parameters = [p.replace(annotation=_for_typer(p.annotation)) for p in signature.parameters.values()]
    call.__signature__ = signature.replace(parameters=parameters)  # type: ignore[attr-defined]
    call.__annotations__ = {p.name: p.annotation for p in parameters}
    return call


def _for_typer(annotation: Any) -> Any:
    import typer

    parameter = declared(annotation)
    if parameter is None:
        return annotation
    make: Any = typer.Option if isinstance(parameter, Option) else typer.Argument
    return Annotated[get_args(annotation)[0], make(*parameter.names, **parameter.settings)]
