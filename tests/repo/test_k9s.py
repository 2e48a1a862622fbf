"""The plugin file for k9s. k9s_plugins.schema.json is internal/config/json/schemas/plugins.json of k9s 0.50.18 (Apache-2.0)."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import click
import jsonschema
import pytest
import yaml

from quorate.cli.main import app

FILE = yaml.safe_load((Path(__file__).parents[2] / "contrib/k9s/quorate.yaml").read_text())
PLUGINS = FILE["plugins"]


def test_k9s_accepts_it() -> None:
    jsonschema.validate(FILE, json.loads(Path(__file__).with_name("k9s_plugins.schema.json").read_text()))
    keys = [(scope, plugin["shortCut"]) for plugin in PLUGINS.values() for scope in plugin["scopes"]]
    assert len(keys) == len(set(keys))


@pytest.mark.skipif(shutil.which("less") is None, reason="needs less")
@pytest.mark.parametrize("name", PLUGINS)
def test_a_key_runs_a_command_that_only_reads_and_no_name_reaches_the_shell(name: str, tmp_path: Path) -> None:
    plugin, context = PLUGINS[name], "it's $(touch injected)"
    selected = {"KUBECONFIG": "a:b", "CONTEXT": context, "NAMESPACE": "prod", "NAME": "db"}
    selected["RESOURCE_NAME"] = plugin["scopes"][0]
    words = [re.sub(r"\$(\w+)", lambda found: selected[found[1]], word) for word in plugin["args"]]
    (tmp_path / "quorate").write_text('#!/bin/sh\nprintf "%s\\n" "$KUBECONFIG" "$@" > called\n')
    (tmp_path / "quorate").chmod(0o755)
    env = {"PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}", "TERM": "dumb"}
    subprocess.run([plugin["command"], *words], cwd=tmp_path, env=env, check=True, capture_output=True)
    kubeconfig, command, *arguments = (tmp_path / "called").read_text().splitlines()
    assert kubeconfig == "a:b" and not (tmp_path / "injected").exists()
    given = app.get_command(click.Context(app), command).make_context(command, arguments).params
    assert command in ("audit", "diagnose", "rehearse", "status") and not given.get("fix")
    assert given["context"] == context and given["words"][0].endswith("/db")
