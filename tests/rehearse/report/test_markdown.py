"""The Markdown report: what matters first, the rest folded; names and messages of a user's manifests do not become markup."""

from quorate.rehearse.engine import Report
from quorate.rehearse.report.data import report_data
from quorate.rehearse.report.markdown import markdown


def test_a_report(recorded: Report) -> None:
    summary, *details = markdown(report_data(recorded), "To do: apply this fix.\nNobody takes over.").split("<details>")
    assert summary.startswith(
        "## ❌ Rehearsal: fail\n\n**To do: apply this fix.**\n\nNobody takes over.\n\n- etcd: judged as etcd; 2 of 3 must serve"
    )
    assert "| node-drain | ❌ fail | 17.5s |" in summary and "node-crash" not in summary
    assert details[0].startswith("<summary>All drills of etcd: 1 pass, 1 fail</summary>\n\n| Drill |")
    assert "| node-crash | ✅ pass |" in details[0]
    fixes = "<details>".join(details[1:])
    assert "   - etcd node-drain: fail → pass\n" in fixes and "   ```yaml\n   apiVersion: policy/v1\n" in fixes
    assert all(text.count("</details>") == 1 for text in (details[0], *details[2:-1]))


def test_text_is_no_markup() -> None:
    drill = {"workload": "prod/db", "drill": "<b>x", "verdict": "skipped", "why": "a|b <script>\n*c* @team `d`"}
    workload = {"namespace": "prod", "name": "db", "replicas": 3, "quorum": 2, "judgedAs": "a group"}
    report = {
        "verdict": "skipped",
        "warnings": [],
        "workloads": [workload],
        "drills": [drill],
        "fixes": None,
        "left": None,
    }
    (row,) = (line for line in markdown(report, "Nothing to do").splitlines() if "skipped |" in line)
    assert row == "| &lt;b>x | ➖ skipped |  |  | a\\|b &lt;script> \\*c\\* @\u200bteam \\`d\\` |"
