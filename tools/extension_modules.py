"""Compiles the modules of compiled_modules.txt with Cython and a C compiler, as they are (docs/decisions/029).

All output goes to a folder of the caller's: beside its source, an extension would be imported in place of a later edit.
"""

import ctypes
import os
import shlex
import shutil
import subprocess
import sys
import sysconfig
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SOURCE = Path(__file__).parents[1] / "src"
LISTED = Path(__file__).with_name("compiled_modules.txt")
SHARED = "quorate._cython"
"""The module with what all extensions need, such as the type of their functions."""

DIRECTIVES = (
    "language_level=3",
    "annotation_typing=False",  # otherwise a value that belies its annotation raises where Python goes on
    "optimize.inline_defnode_calls=False",  # such calls would pass by GUARDED_CALL
    "optimize.unpack_method_calls=False",  # less code
    "overflowcheck=True",  # it computes with the results of len() and hash() in C
    "autotestdict=False",
)
C_FLAGS = ("-O1", "-g0", "-w", "-DNDEBUG", "-fwrapv", "-fno-plt", "-ffp-contract=off")
"""-O2 takes almost twice as long. Floats must be rounded as in Python, so operations are not fused."""

CALL = "return ((__Pyx_PyCFunctionFastWithKeywords)(void(*)(void))meth)(self, args, nargs, kwnames);"
GUARDED_CALL = f"""
    if (Py_EnterRecursiveCall("")) return NULL;
    {CALL.replace("return", "PyObject *result =")}
    Py_LeaveRecursiveCall();
    return result;"""
"""Cython does not count the depth of calls: deeply nested input would end the process instead of raising RecursionError."""

UNSUITED = (" << ", " ** ", "__file__", "exec(")
"""Modules with these stay Python. Cython takes `1 << len(nodes)` for an integer of 64 bits."""


class CompileError(Exception):
    """There are no extensions; the text says why."""


def listed_modules() -> list[str]:
    """Return the paths below src, e.g. "quorate/kernel/loop.py"."""
    return [f"quorate/{line}" for line in LISTED.read_text().splitlines() if not line.startswith("#")]


def is_suited(file: Path) -> bool:
    text = file.read_text(encoding="utf-8")
    return file.name != "__init__.py" and not any(word in text for word in UNSUITED)


def compiler_command() -> list[str]:
    """Return the command that makes an extension of a C file. CC and CFLAGS apply. Raises CompileError."""
    python_cc, link, position = (
        shlex.split(sysconfig.get_config_var(name) or "") for name in ("CC", "LDSHARED", "CCSHARED")
    )
    if sys.implementation.name != "cpython" or not link:
        raise CompileError("only CPython on Unix is supported")
    cc = shlex.split(os.environ.get("CC", "")) or python_cc
    if not shutil.which(cc[0]):
        raise CompileError(f"there is no C compiler ({cc[0]})")
    headers = Path(sysconfig.get_path("include"))
    if not (headers / "Python.h").exists():
        raise CompileError(f"there is no Python.h in {headers}")
    return [
        *cc,
        *link[len(python_cc) :],
        *position,
        f"-I{headers}",
        *C_FLAGS,
        *shlex.split(os.environ.get("CFLAGS", "")),
    ]


def compile_modules(folder: Path) -> list[Path]:
    """Build the extensions below `folder`, laid out as in a wheel, and return them. Raises CompileError or OSError."""
    command = compiler_command()
    cython = [sys.executable, "-m", "cython"]
    shutil.copytree(SOURCE / "quorate", folder / "quorate", ignore=shutil.ignore_patterns("__pycache__"))
    modules = [module for module in listed_modules() if is_suited(folder / module)]
    modules.sort(key=lambda module: -(folder / module).stat().st_size)  # no long one is left to the end
    jobs = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1

    def run(*arguments: str | Path) -> None:
        done = subprocess.run(
            arguments, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace"
        )
        if done.returncode:
            raise CompileError(f"{shlex.join(map(str, arguments))} has failed:\n{done.stdout[-2000:]}")

    def extension_of(module: str) -> Path:
        file = folder / module
        extension = file.with_suffix(sysconfig.get_config_var("EXT_SUFFIX"))
        run(*command, Path(module).with_suffix(".c"), "-o", extension)
        ctypes.CDLL(str(extension))  # one that cannot be loaded would break the installation
        return extension

    def translate(some: list[str]) -> None:
        run(*cython, "--shared", SHARED, "-X", ",".join(DIRECTIVES), *some)

    shared = SHARED.replace(".", "/") + ".c"
    run(*cython, "generate-shared", "--exclude", "MemoryView", shared)
    _guard_recursion(folder / shared)
    with ThreadPoolExecutor(jobs) as pool:
        list(pool.map(translate, [modules[i::jobs] for i in range(min(jobs, len(modules)))]))
        return list(pool.map(extension_of, [shared, *modules]))


def _guard_recursion(file: Path) -> None:
    text = file.read_text()
    if text.count(CALL) != 1:
        raise CompileError("this version of Cython calls functions in another way")
    file.write_text(text.replace(CALL, GUARDED_CALL))
