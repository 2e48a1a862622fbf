"""What a build does besides packing: it compiles folders of YAML files. Also for a checkout: python tools/build_hook.py"""

import os
import sys
from pathlib import Path
from typing import Any

SOURCE = Path(__file__).parents[1] / "src"


def compile_folders() -> None:
    sys.path.insert(0, str(SOURCE))
    from quorate.diagnose import playbook
    from quorate.kube.compiled import COMPILED
    from quorate.software import entry, log_phrases, operator_entry

    for files in (
        log_phrases.KIND_FILES,
        log_phrases.phrase_folder(),
        playbook.FILES,
        entry.FILES,
        operator_entry.FILES,
    ):
        partial = files.folder / f"{COMPILED}.{os.getpid()}"  # two builds may run at once
        partial.write_bytes(files.compile())
        partial.replace(files.folder / COMPILED)


def get_build_hook() -> type:
    from hatchling.builders.hooks.plugin.interface import BuildHookInterface

    class Hook(BuildHookInterface):
        def initialize(self, version: str, build_data: dict[str, Any]) -> None:
            compile_folders()
            build_data["artifacts"].append("*.pickle")  # git ignores it

    return Hook


if __name__ == "__main__":
    compile_folders()
