"""The processor time of commands, with all their processes. Unlike the elapsed time it hardly depends on other work."""

import os
import resource
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).parent.parent


def processor_time(*arguments: str, cache: str = "") -> float:
    """Return the seconds that `quorate ARGUMENTS` computes, from the start of the process to its end; by default with an empty cache."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    with TemporaryDirectory() as empty:
        environment["QUORATE_CACHE_DIR"] = cache or empty
        command = [sys.executable, "-m", "quorate", *arguments]
        subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, check=False)
    return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
