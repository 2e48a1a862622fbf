"""Image names as the container runtime and the kubelet write them."""

import hashlib
from functools import lru_cache

from quorate.kube.names import full_name, registry_host

NOT_FOUND = (
    'rpc error: code = NotFound desc = failed to pull and unpack image "{image}": '
    'failed to resolve reference "{image}": {image}: not found'
)
UNREACHABLE = (
    'rpc error: code = Unknown desc = failed to pull and unpack image "{image}": failed to resolve reference "{image}": '
    "unexpected status from HEAD request to {url}: 503 Service Unavailable"
)


@lru_cache(maxsize=4096)
def image_id(image: str) -> str:
    """Return the digest of the image: "docker.io/library/app@sha256:..."."""
    name = full_name(image)
    if "@" in name:
        return name
    repository = name[: name.rindex(":")]
    return f"{repository}@sha256:{hashlib.sha256(name.encode()).hexdigest()}"


@lru_cache(maxsize=4096)
def size(image: str) -> int:
    """Return a size in bytes between 20 MB and 500 MB, always the same for one image."""
    return 20_000_000 + int.from_bytes(hashlib.sha256(full_name(image).encode()).digest()[:8], "big") % 480_000_000


@lru_cache(maxsize=4096)
def pull_error(image: str) -> str:
    return NOT_FOUND.format(image=full_name(image))


@lru_cache(maxsize=4096)
def unreachable(image: str) -> str:
    """Return containerd's error when the image's registry does not respond."""
    name = full_name(image)
    path = name.partition("/")[2]
    at = "@" if "@" in path else ":"
    repository, _, reference = path.rpartition(at)
    url = f"https://{registry_host(image)}/v2/{repository}/manifests/{reference}"
    return UNREACHABLE.format(image=name, url=url)


@lru_cache(maxsize=4096)
def name_error(image: str) -> str:
    """Return why the reference cannot be parsed; "" if it can. Only common mistakes are checked."""
    name = image.split("@")[0]
    repository, colon, tag = name.rpartition(":")
    if not colon or "/" in tag:
        repository = name
    error = f'couldn\'t parse image name "{image}": invalid reference format'
    if not repository or " " in image:
        return error
    host, slash, path = repository.partition("/")
    if not slash or not ("." in host or ":" in host or host == "localhost"):
        path = repository
    if path != path.lower():
        shown = path if "/" in path else f"library/{path}"
        return f"{error}: repository name ({shown}) must be lowercase"
    return ""
