"""Content negotiation by the Accept header.

(Kubernetes: apiserver/pkg/endpoints/handlers/negotiation.) Responses are JSON or YAML, and can be
Tables or metadata only. Protobuf responses are not supported: clients that accept it also accept JSON.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import lru_cache

from quorate.kube.errors import StatusError

JSON, YAML, PROTOBUF = "application/json", "application/yaml", "application/vnd.kubernetes.protobuf"
SERVED = (JSON, YAML)
_SHAPES = ("Table", "PartialObjectMetadata", "PartialObjectMetadataList")


@dataclass(frozen=True, slots=True)
class MediaTypeOptions:
    """The negotiated form of a response.

    media     JSON or YAML
    shape     "" for the object itself, or one of Table, PartialObjectMetadata, PartialObjectMetadataList
    version   the version of meta.k8s.io for the shape
    pretty    whether to indent JSON
    """

    media: str = JSON
    shape: str = ""
    version: str = "v1"
    pretty: bool = False


DEFAULT = MediaTypeOptions()


def negotiate_media_type(headers: dict[str, str], query: dict[str, str]) -> MediaTypeOptions:
    """Return the form of the response. Raises StatusError (406)."""
    return _media_type(headers.get("accept", ""), headers.get("user-agent", ""), query.get("pretty"))


@lru_cache(maxsize=128)
def _media_type(accept: str, user_agent: str, pretty: str | None) -> MediaTypeOptions:
    options = _negotiate(accept)
    if options is None:
        raise not_acceptable()
    if _is_pretty(user_agent, pretty):
        return MediaTypeOptions(options.media, options.shape, options.version, True)
    return options


def negotiate_error_media_type(headers: dict[str, str], query: dict[str, str]) -> MediaTypeOptions:
    """Return the form of an error response: JSON if the client accepts nothing that is served."""
    options = _negotiate(headers.get("accept", ""))
    return MediaTypeOptions(JSON if options is None else options.media, pretty=is_pretty(headers, query))


def is_pretty(headers: dict[str, str], query: dict[str, str]) -> bool:
    """Whether to indent: as the query says, by default for curl, wget and browsers."""
    return _is_pretty(headers.get("user-agent", ""), query.get("pretty"))


def _is_pretty(user_agent: str, pretty: str | None) -> bool:
    if pretty:
        return pretty in ("1", "t", "T", "true", "TRUE", "True")
    return user_agent.startswith(("curl", "Wget", "Mozilla/5.0"))


@lru_cache(maxsize=512)
def _negotiate(accept: str) -> MediaTypeOptions | None:
    """Return the form for the client's first acceptable choice; None if there is none."""
    if not accept:
        return DEFAULT
    for main, sub, params in _choices(accept):
        for media in SERVED:
            if main == "*" or (main == "application" and sub in ("*", media.removeprefix("application/"))):
                options = _accept(media, params)
                if options is not None:
                    return options
    return None


def _accept(media: str, params: dict[str, str]) -> MediaTypeOptions | None:
    if params.get("stream", "watch") not in ("", "watch"):
        return None
    if not params.keys() & {"as", "g", "v"}:
        return MediaTypeOptions(media, pretty=params.get("pretty") == "1")
    shape, version = params.get("as", ""), params.get("v", "")
    if params.get("g") != "meta.k8s.io" or version not in ("v1", "v1beta1") or shape not in _SHAPES:
        return None
    return MediaTypeOptions(media, shape, version, params.get("pretty") == "1")


def _choices(accept: str) -> list[tuple[str, str, dict[str, str]]]:
    """Return (type, subtype, parameters), sorted by quality, then by how specific they are."""
    options = []
    for part in accept.split(","):
        media, *given = part.split(";")
        params = {}
        for param in given:
            name, _, value = param.partition("=")
            params[name.strip()] = value.strip().strip('"')
        main, _, sub = media.strip().lower().partition("/")
        if not main:
            continue
        options.append((-_quality(params.pop("q", "1")), main == "*", sub == "*", main, sub, params))
    options.sort(key=lambda choice: choice[:3])
    return [(main, sub, params) for _, _, _, main, sub, params in options]


def _quality(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        return 1.0


def not_acceptable() -> StatusError:
    return StatusError("NotAcceptable", f"only the following media types are accepted: {JSON}, {YAML}, {PROTOBUF}")


def unsupported_media_type(known: Iterable[str]) -> StatusError:
    what = "the body of the request was in an unknown format - accepted media types include"
    return StatusError("UnsupportedMediaType", f"{what}: {', '.join(known)}")
