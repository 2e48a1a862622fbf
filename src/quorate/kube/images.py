"""Names of images and of their registries."""

from functools import lru_cache


@lru_cache(maxsize=4096)
def full_name(image: str) -> str:
    """Return the name as containerd reports it: "app:1" -> "docker.io/library/app:1", "quay.io/a/b" -> "quay.io/a/b:latest"."""
    first, slash, _ = image.partition("/")
    if not slash:
        image = f"docker.io/library/{image}"
    elif "." not in first and ":" not in first and first != "localhost":
        image = f"docker.io/{image}"
    last = image.rpartition("/")[2]
    return image if ":" in last or "@" in last else f"{image}:latest"


@lru_cache(maxsize=4096)
def repository(image: str) -> str:
    """Return the full name without tag and digest."""
    name = full_name(image).partition("@")[0]
    head, colon, tag = name.rpartition(":")
    return head if colon and "/" not in tag else name


@lru_cache(maxsize=4096)
def registry(image: str) -> str:
    """Return the host of the registry: "docker.io", "quay.io"."""
    return full_name(image).partition("/")[0]


def registry_host(image: str) -> str:
    """Return the host, and the port if there is one, to which the container runtime connects to pull the image."""
    name = registry(image)
    return "registry-1.docker.io" if name == "docker.io" else name
