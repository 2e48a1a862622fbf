"""What a build does besides packing: it compiles folders of YAML files and, on request, the hot modules of a wheel.

With QUORATE_COMPILE=1 it is an error if they cannot be compiled; with auto the wheel is then pure. Editable wheels always are.
For a checkout, `python tools/build_hook.py` compiles the YAML files.
"""

import os
import runpy
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

SOURCE = Path(__file__).parents[1] / "src"
DEFAULT_SETTING = "0"
"""Compiled modules are not faster where they were measured (docs/decisions/029)."""
CYTHON = "Cython==3.3.2"
"""Pinned, since extension_modules.py changes a line of its output."""


def compile_folders() -> None:
    sys.path.insert(0, str(SOURCE))
    from quorate.diagnosis import log_phrases, playbook
    from quorate.kernel.compiled import COMPILED
    from quorate.software import entry

    for files in (log_phrases.phrase_folder(), playbook.FILES, entry.FILES):
        (files.folder / COMPILED).write_bytes(files.compile())


def compile_setting() -> str:
    setting = os.environ.get("QUORATE_COMPILE") or DEFAULT_SETTING
    if setting not in ("0", "1", "auto"):
        raise ValueError(f"QUORATE_COMPILE is {setting!r}, but must be 0, 1 or auto")
    return setting


def add_extensions(version: str, build_data: dict[str, Any], folder: Path) -> str:
    """Add all extensions to the wheel, or none, and return which it was. `version`, `build_data`: hatchling's."""
    wanted = compile_setting()
    if version == "editable":
        return "pure Python, since the installation is editable"
    if wanted == "0":
        return "pure Python, since QUORATE_COMPILE does not ask for more"
    builder = runpy.run_path(str(Path(__file__).with_name("extension_modules.py")))
    try:
        extensions = builder["compile_modules"](folder)
    except (builder["CompileError"], OSError) as error:
        if wanted == "1":
            raise
        return f"pure Python, since {error}"
    build_data["force_include"].update({str(file): file.relative_to(folder).as_posix() for file in extensions})
    build_data.update(pure_python=False, infer_tag=True)
    return f"Python with {len(extensions)} compiled modules"


def get_build_hook() -> type:
    from hatchling.builders.hooks.plugin.interface import BuildHookInterface

    class Hook(BuildHookInterface):
        def dependencies(self) -> list[str]:
            return [] if compile_setting() == "0" else [CYTHON]

        def initialize(self, version: str, build_data: dict[str, Any]) -> None:
            compile_folders()
            build_data["artifacts"].append("*.pickle")  # git ignores it
            self.folder = TemporaryDirectory(prefix="quorate-build-")
            outcome = add_extensions(version, build_data, Path(self.folder.name))
            self.app.display_info(f"quorate is built as {outcome}")

        def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
            self.folder.cleanup()

    return Hook


if __name__ == "__main__":
    compile_folders()
