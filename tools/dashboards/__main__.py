"""Write the files of src/quorate/observe/dashboards."""

from pathlib import Path

from tools.dashboards.files import files

FOLDER = Path(__file__).parents[2] / "src" / "quorate" / "observe" / "dashboards"

for name, text in files().items():
    (FOLDER / name).write_text(text, encoding="utf-8")
