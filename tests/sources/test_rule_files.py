"""Alerting rules in the formats that people have."""

from pathlib import Path

import pytest
import yaml

from quorate.sources.rule_files import RuleFileError, read_rules

GROUP = {"name": "g", "rules": [{"alert": "A", "expr": "up == 0"}]}


def prometheus_rule(**more: object) -> dict[str, object]:
    spec = {"groups": [{**GROUP, **more}]}
    return {"apiVersion": "monitoring.coreos.com/v1", "kind": "PrometheusRule", "metadata": {"name": "a"}, "spec": spec}


@pytest.mark.parametrize(
    "documents",
    [
        [{"groups": [GROUP]}],
        [prometheus_rule(partial_response_strategy="abort")],
        [{"kind": "Service", "metadata": {"name": "a"}}, prometheus_rule()],
        [{"apiVersion": "v1", "kind": "List", "items": [prometheus_rule()]}],
    ],
    ids=["rule file", "PrometheusRule", "several documents", "list"],
)
def test_formats(tmp_path: Path, documents: list[object]) -> None:
    file = tmp_path / "rules.yaml"
    file.write_text(yaml.safe_dump_all(documents))
    (document,) = read_rules([str(file)])
    assert document.groups == (GROUP,)
    assert document.source.startswith(f"{file}:")


def test_files_and_folders(tmp_path: Path) -> None:
    (tmp_path / "more" / "deep").mkdir(parents=True)
    for name in ("a.yaml", "more/b.yml", "more/deep/c.rules"):
        (tmp_path / name).write_text(yaml.safe_dump({"groups": [{**GROUP, "name": name}]}))
    (tmp_path / "more" / "values.yaml").write_text("replicas: 3\n")
    found = read_rules([str(tmp_path / "a.yaml"), str(tmp_path / "more")])
    assert [group["name"] for document in found for group in document.groups] == [
        "a.yaml",
        "more/b.yml",
        "more/deep/c.rules",
    ]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("kind: Service\nmetadata: {name: a}\n", "neither a Prometheus rule file"),
        ("groups: [\n", "a.yaml:"),
        (None, "a.yaml: No such file"),
    ],
)
def test_files_without_rules(tmp_path: Path, text: str | None, message: str) -> None:
    if text is not None:
        (tmp_path / "a.yaml").write_text(text)
    with pytest.raises(RuleFileError, match=message):
        read_rules([str(tmp_path / "a.yaml")])
