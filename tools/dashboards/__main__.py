"""Write the files of src/quorate/monitoring/dashboards."""

from pathlib import Path

from tools.dashboards.files import files

FOLDER = Path(__file__).parents[2] / "src" / "quorate" / "monitoring" / "dashboards"

for name, text in files().items():
    (FOLDER / name).write_text(text, encoding="utf-8")
