"""The Markdown report: what matters first, the rest folded; names and messages of a user's manifests do not become markup."""

from dataclasses import replace

from tests.rehearse.formats import rehearsal_formats

from quorate.rehearse.engine import Report


def test_a_report(recorded: Report) -> None:
    summary, drills, fixes = rehearsal_formats(recorded).render("markdown").split("<details>")
    assert summary.startswith("## ❌ Rehearsal of etcd\n\n**To do: apply this fix. Then every drill passes.**\n\n")
    assert "judged as: etcd; 2 of 3 must serve" in summary
    assert "| node-drain | ❌ fail | 8.5s |" in summary and "| node-crash" not in summary
    assert drills.startswith("<summary>All drills of etcd: 1 fail, 1 pass</summary>\n\n| Drill |")
    assert "| node-crash | ✅ pass |" in drills
    assert "node-drain: ❌ fail -> ✅ pass\n" in fixes and "```yaml\napiVersion: policy/v1\n" in fixes
    assert all(text.count("</details>") == 1 for text in (drills, fixes))


def test_text_is_no_markup(recorded: Report) -> None:
    outcome = replace(recorded.outcomes[0], drill="<b>x", verdict="skipped", why="a|b <script>\n*c* @team `d`")
    text = rehearsal_formats(replace(recorded, outcomes=(outcome,))).render("markdown")
    (row,) = (line for line in text.splitlines() if "skipped |" in line)
    assert row == "| &lt;b>x | ➖ skipped | - | - | - | - | a\\|b &lt;script> \\*c\\* @\u200bteam \\`d\\` |"
