"""Build the images that images/*.toml define, and load them onto the nodes of a lab. `lab.sh image` runs this.

README.md lists the fields of a definition. A layer is stored under the hash of what defines it, so checkouts that
differ do not disturb each other, and nothing is built twice. This file needs only the standard library.
"""

import argparse
import fcntl
import hashlib
import io
import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
import tomllib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field, fields
from pathlib import Path
from urllib.parse import quote

HERE = Path(__file__).resolve().parent
FORMAT = 1
"""Raise it when the same definition gives another layer."""
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"
CONDA = "opt/conda"
PATH = f"/usr/local/sbin:/usr/local/bin:/{CONDA}/bin:/usr/sbin:/usr/bin:/sbin:/bin"
USERS = {"root": 0, "postgres": 999, "app": 1000}
SHELLS = [f"{folder}/bin/{shell}" for folder in ("usr", CONDA) for shell in ("sh", "bash", "dash", "rbash")]
UNUSED = [
    *(f"{prefix}/share/{name}" for prefix in ("usr", CONDA) for name in ("doc", "man", "info", "locale", "gtk-doc")),
    *(
        f"{CONDA}/{name}"
        for name in ("include", "man", "conda-meta", "lib/**/*.a", "lib/jvm/jmods", "lib/jvm/lib/src.zip")
    ),
    *(f"usr/lib/x86_64-linux-gnu/{name}" for name in ("libLLVM*", "libz3*", "gconv")),
    "usr/lib/postgresql/*/lib/bitcode",
    "usr/lib/postgresql/*/lib/llvmjit*",
    "usr/share/i18n",
]


class ImageError(Exception):
    """A definition is wrong, or there is none."""


@dataclass(frozen=True)
class Image:
    """A definition. The fields up to `shell` make the layer, the others the configuration."""

    name: str
    debian: list[str] = field(default_factory=list)
    suite: str = ""
    conda: list[str] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict)
    build: str = ""
    remove: list[str] = field(default_factory=list)
    shell: bool = True
    references: list[str] = field(default_factory=list)
    env: dict[str, str] = field(default_factory=dict)
    user: str = ""
    workdir: str = ""
    entrypoint: list[str] = field(default_factory=list)
    cmd: list[str] = field(default_factory=list)
    stop_signal: str = ""


def read_definition(name: str) -> dict:
    """Return the fields of images/NAME.toml, over those of its `base`. References are not inherited."""
    try:
        own = tomllib.loads((HERE / "images" / f"{name}.toml").read_text())
    except (OSError, tomllib.TOMLDecodeError) as error:
        raise ImageError(f"images/{name}.toml: {error}") from None
    base = read_definition(own.pop("base")) if "base" in own else {}
    if unknown := own.keys() - {known.name for known in fields(Image)}:
        raise ImageError(f"images/{name}.toml: unknown fields: {', '.join(sorted(unknown))}")
    return {**base, "references": [], **own, "name": name}


def all_images() -> list[Image]:
    return [Image(**read_definition(file.stem)) for file in sorted(HERE.glob("images/*.toml"))]


def full_reference(reference: str) -> str:
    """Return the reference as containerd stores it: redis:7 is docker.io/library/redis:7."""
    if ":" not in reference.rpartition("/")[2]:
        reference += ":latest"
    reference = reference.removeprefix("docker.io/")
    if "/" not in reference:
        reference = f"library/{reference}"
    return reference if set(reference.partition("/")[0]) & set(".:") else f"docker.io/{reference}"


def find(wanted: str) -> Image:
    """Return the image with this name or reference. Raises ImageError unless there is exactly one."""
    images = all_images()
    found = [image for image in images if image.name == wanted] or [
        image for image in images if full_reference(wanted) in map(full_reference, image.references)
    ]
    if len(found) != 1:
        names = " and ".join(image.name for image in found)
        raise ImageError(
            f"{names} have the reference {wanted}" if found else f"no file in {HERE}/images defines {wanted}"
        )
    return found[0]


# ---- Building


@contextmanager
def locked(file: Path) -> Iterator[None]:
    """Wait until nobody else works on `file`."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with open(f"{file}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def run(*command: str | Path, **options) -> None:
    """Raises ImageError with the end of the output, which is not shown otherwise."""
    done = subprocess.run(
        command, input="", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace", **options
    )
    if done.returncode:
        raise ImageError(f"{command[0]} failed:\n{done.stdout[-4000:]}")


def apt(settings: list[str], *arguments: str) -> None:
    settings = [
        "Dir::Cache::pkgcache=",
        "Dir::Cache::srcpkgcache=",
        "Debug::NoLocking=1",
        "APT::Sandbox::User=root",
        *settings,
    ]
    run("apt-get", "-qq", *(word for setting in settings for word in ("-o", setting)), *arguments)


def use_suite(suite: str, folder: Path) -> list[str]:
    """Fetch the index of another Debian release from the machine's mirror. Returns the settings by which apt uses it."""
    query = ["apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian", "Identifier: Packages"]
    mirrors = subprocess.check_output(query, text=True).split()
    if not mirrors:
        raise ImageError("apt knows no mirror of Debian; first: apt-get update")
    (folder / "lists/partial").mkdir(parents=True)
    (folder / "sources.list").write_text(f"deb [signed-by={KEYRING}] {mirrors[0]} {suite} main\n")
    settings = [
        f"Dir::Etc::sourcelist={folder}/sources.list",
        "Dir::Etc::sourceparts=-",
        f"Dir::State::lists={folder}/lists",
    ]
    apt([*settings, "Acquire::Languages=none"], "update", "--error-on=any")
    return settings


def add_debian(root: Path, packages: list[str], suite: str) -> None:
    """Unpack packages and their dependencies. Their scripts are not run, so nothing is configured or started."""
    debs = root.parent / "debs"
    (debs / "partial").mkdir(parents=True)
    # With an empty list of installed packages, apt fetches all dependencies.
    settings = ["Dir::State::status=/dev/null", f"Dir::Cache::archives={debs}"]
    settings += use_suite(suite, root.parent) if suite else []
    apt(settings, "install", "--download-only", "--no-install-recommends", *packages)
    unpack = 'for deb in *.deb; do dpkg-deb --fsys-tarfile "$deb" | tar -x -C "$0" --keep-directory-symlink; done'
    run("bash", "-eo", "pipefail", "-c", unpack, root, cwd=debs)


def add_conda(root: Path, packages: list[str]) -> None:
    """Install with the prefix that the image will have. Files are copied: a build step must not change the cache."""
    place = ["--prefix", root / CONDA, "--relocate-prefix", f"/{CONDA}", "--always-copy", "--no-pyc"]
    run("micromamba", "create", "-y", *place, "--override-channels", "-c", "conda-forge", *packages)


def add_shell(root: Path) -> None:
    """Give the image sh and the usual commands, from BusyBox where no package has brought them."""
    links = {"sh": "bash"} if (root / "bin/bash").exists() else {}
    applets = subprocess.check_output([root / "bin/busybox", "--list"], text=True).split()
    for name, target in (dict.fromkeys(applets, "busybox") | links).items():
        if not os.path.lexists(root / "bin" / name):
            (root / "bin" / name).symlink_to(target)


def add_files(root: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        file = root / name.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)  # it may be a link, which would lead out of the image
        file.write_text(text)
        file.chmod(0o755 if text.startswith("#!") else 0o644)


def remove(root: Path, patterns: list[str]) -> None:
    for path in [path for pattern in patterns for path in root.glob(pattern.lstrip("/"))]:
        if not path.parent.resolve().is_relative_to(root.resolve()):
            continue  # an absolute link of the image leads to the machine's own files
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)


def compile_python(root: Path) -> None:
    """Without compiled modules, each start of a Python program costs seconds."""
    for prefix in ("usr", CONDA):
        if os.path.lexists(root / prefix / "bin/python3"):
            folders = [
                f"/{path.relative_to(root)}"
                for path in (root / prefix).glob("**/lib/python3*")
                if not path.is_symlink()
            ]
            compileall = [
                "-m",
                "compileall",
                "-qq",
                "--invalidation-mode",
                "unchecked-hash",
                "-x",
                "/tests?/",
                *folders,
            ]
            # Packages have files that are not meant to compile, so the exit code says nothing.
            subprocess.run(["chroot", root, f"/{prefix}/bin/python3", *compileall], check=False)


def fill(root: Path, image: Image) -> None:
    for folder in (
        "usr/bin",
        "usr/sbin",
        "usr/lib",
        "usr/lib64",
        "usr/local/bin",
        "etc",
        "root",
        "run",
        "var/lib",
        "tmp",
    ):
        (root / folder).mkdir(parents=True)
    (root / "tmp").chmod(0o1777)
    for folder in ("bin", "sbin", "lib", "lib64"):
        (root / folder).symlink_to(f"usr/{folder}")
    add_debian(root, ["libc6", *["busybox-static"] * image.shell, *image.debian], image.suite)
    if image.conda:
        add_conda(root, image.conda)
    if image.shell:
        add_shell(root)
    accounts = {
        "etc/passwd": "".join(
            f"{name}:x:{id}:{id}::{'/tmp' if id else '/root'}:/bin/sh\n" for name, id in USERS.items()
        ),
        "etc/group": "".join(f"{name}:x:{id}:\n" for name, id in USERS.items()),
    }
    add_files(root, accounts | image.files)
    if image.build:
        run("bash", "-euo", "pipefail", "-c", image.build, cwd=root, env={**os.environ, "ROOT": str(root)})
    remove(root, [*UNUSED, *image.remove, *([] if image.shell else SHELLS)])
    compile_python(root)


def build(image: Image, state: Path) -> Path:
    """Return the image's layer, a tar file that is named after its digest. Builds it if nobody has."""
    inputs = [
        FORMAT,
        image.debian,
        image.conda,
        image.files,
        image.build,
        image.remove,
        image.shell,
        *image.suite.split(),
    ]
    folder = state / "layers" / hashlib.sha256(json.dumps(inputs).encode()).hexdigest()[:16]
    with locked(folder):
        if not folder.exists():
            print(f"Building the image {image.name} ...", file=sys.stderr)
            with tempfile.TemporaryDirectory(dir=folder.parent) as work:
                root, done = Path(work, "root"), Path(work, "done")
                fill(root, image)
                done.mkdir()
                run("tar", "-cf", done / "layer", "--numeric-owner", "-C", root, ".")
                with open(done / "layer", "rb") as layer:
                    (done / "layer").rename(done / hashlib.file_digest(layer, "sha256").hexdigest())
                done.rename(folder)
    return next(folder.iterdir())


# ---- Loading


def configuration(image: Image) -> dict:
    """Return `config` of the OCI image specification. $PATH in a variable stands for the default path."""
    env = {name: value.replace("$PATH", PATH) for name, value in ({"PATH": PATH} | image.env).items()}
    settings = {
        "Env": [f"{name}={value}" for name, value in env.items()],
        "User": image.user,
        "WorkingDir": image.workdir,
        "Entrypoint": image.entrypoint,
        "Cmd": image.cmd,
        "StopSignal": image.stop_signal,
    }
    return {name: value for name, value in settings.items() if value}


def layout(image: Image, layer: Path) -> dict[str, bytes]:
    """Return the files of an OCI image layout by their paths, except for the layer."""
    files = {"oci-layout": b'{"imageLayoutVersion": "1.0.0"}'}

    def descriptor(kind: str, digest: str, size: int) -> dict:
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": f"sha256:{digest}", "size": size}

    def blob(kind: str, content: dict) -> dict:
        data = json.dumps(content).encode()
        digest = hashlib.sha256(data).hexdigest()
        files[f"blobs/sha256/{digest}"] = data
        return descriptor(kind, digest, len(data))

    rootfs = {"type": "layers", "diff_ids": [f"sha256:{layer.name}"]}
    config = blob(
        "config.v1+json", {"architecture": "amd64", "os": "linux", "config": configuration(image), "rootfs": rootfs}
    )
    layers = [descriptor("layer.v1.tar", layer.name, layer.stat().st_size)]
    manifest = blob("manifest.v1+json", {"schemaVersion": 2, "config": config, "layers": layers})
    named = [
        manifest | {"annotations": {"io.containerd.image.name": full_reference(name)}} for name in image.references
    ]
    return files | {"index.json": json.dumps({"schemaVersion": 2, "manifests": named}).encode()}


def load(image: Image, layer: Path, lab: Path, node: int) -> None:
    """Import the image on a node under all its references, unless the node has exactly this one."""
    files, loaded = layout(image, layer), lab / f"node{node}" / "images" / quote(image.name, safe="")
    with locked(loaded):
        if loaded.exists() and loaded.read_bytes() == files["index.json"]:
            return
        command = [HERE / "lab.sh", "node", lab.name, str(node), "run", "ctr", "-n", "k8s.io", "images", "import", "-"]
        with (
            subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as importer,
            tarfile.open(fileobj=importer.stdin, mode="w|", bufsize=2**16, copybufsize=2**16) as archive,
        ):
            for name, data in files.items():
                entry = tarfile.TarInfo(name)
                entry.size = len(data)
                archive.addfile(entry, io.BytesIO(data))
            archive.add(layer, f"blobs/sha256/{layer.name}")
        if importer.returncode:
            raise ImageError(f"node{node} could not import {image.name}")
        loaded.write_bytes(files["index.json"])


def main() -> None:
    parser = argparse.ArgumentParser(prog="lab.sh image")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("list")
    commands.add_parser("build").add_argument("images", nargs="+")
    loading = commands.add_parser("load")
    loading.add_argument("lab")
    loading.add_argument("images", nargs="+")
    loading.add_argument(
        "--nodes", type=lambda text: [int(n) for n in text.split(",")], help="such as 1,2; default: all"
    )
    options, state = parser.parse_args(), Path(os.environ["QUORATE_LAB"])

    if options.command == "list":
        for image in all_images():
            print(f"{image.name:24}{' '.join(image.references)}")
    elif options.command == "build":
        for image in map(find, options.images):
            print(f"{image.name}: {build(image, state).stat().st_size // 2**20} MiB")
    else:
        lab = state / "labs" / options.lab
        if not lab.exists():
            raise ImageError(f"there is no lab {lab.name}")
        nodes = options.nodes or range(1, int((lab / "nodes").read_text()) + 1)
        for image in map(find, options.images):
            if not image.references:
                raise ImageError(f"images/{image.name}.toml has no references")
            layer = build(image, state)
            with ThreadPoolExecutor() as pool:
                for result in [pool.submit(load, image, layer, lab, node) for node in nodes]:
                    result.result()


if __name__ == "__main__":
    try:
        main()
    except (ImageError, subprocess.CalledProcessError, BrokenPipeError) as error:
        sys.exit(f"lab.sh: {error}")
