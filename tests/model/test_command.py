"""Whatever an argument holds, a shell passes it on as one argument."""

import json
import shlex
import subprocess

import pytest

from quorate.model.command import (
    VALUE,
    Command,
    KubeconfigOptions,
    Syntax,
    command,
    get,
    grep,
    has_placeholder,
    kubectl,
    logs,
    placeholder,
    without_placeholders,
)

HOSTILE = ("a;b", "$(id)", "`id`", "it's", 'a"b', "a\nb", "\x1b[2J", "a\\'\n", "<x> y", "|", "&&", "\u202e7", "*", "#")


def test_a_shell_passes_each_argument_on_unchanged() -> None:
    text = str(command("printf", "%s\\0", *HOSTILE))
    assert text.isprintable()
    printed = subprocess.run(["bash", "-c", text], capture_output=True, check=True).stdout.decode()
    assert tuple(printed.split("\0")[:-1]) == HOSTILE


def test_options_are_written_as_kubectl_takes_them() -> None:
    listed = get("pods", n="", A=True, o="wide", sort_by=".spec.priority", watch=False) | grep("csi", i=True)
    assert str(listed) == "kubectl get pods -A -o wide --sort-by=.spec.priority | grep -i csi"
    assert str(logs("db-0", "shop", "main", previous=True)) == "kubectl logs db-0 -n shop -c main --previous --tail=50"


def test_a_name_cannot_become_an_option() -> None:
    assert str(get("pod", "--server=https://elsewhere")) == "kubectl get pod <name>"
    assert str(grep("-f/etc/passwd")) == "grep -e -f/etc/passwd"
    assert str(Command.from_template("kubectl get crd {name}").filled({"name": "--raw=/"})) == "kubectl get crd <name>"


def test_a_placeholder_stands_outside_of_quotes() -> None:
    patch = kubectl("patch", placeholder("pod"), p=f'{{"a":"{VALUE}"}}')
    assert str(patch) == """kubectl patch <pod> -p '{"a":"'<value>'"}'"""
    assert not patch.is_complete
    assert command("echo", "<value>").is_complete


def test_a_template_is_split_before_it_is_filled_in() -> None:
    template = Command.from_template('az role --scope "{value}" --assignee <id of it> | grep {host}')
    filled = template.filled({"value": "/s/$(id)", "host": "a | b"})
    assert str(filled) == "az role --scope '/s/$(id)' --assignee <id of it> | grep 'a | b'"


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        (get("pods") | grep("kubectl"), "kubectl --context prod get pods | grep kubectl"),
        (command("helm", "list") & get("pv"), "helm --kube-context prod list && kubectl --context prod get pv"),
        (command("quorate", "diagnose", n="a"), "quorate diagnose -n a --context prod"),
        (
            command("until", "true").followed_by(Syntax(";"), Syntax("do")).followed_by(*get("pv").words),
            "until true ; do kubectl --context prod get pv",
        ),
        (command("quorate", "drain", "abort", "a"), "quorate drain abort a --context prod"),
        (
            command("quorate", "sim", "env") | kubectl("apply", f="-"),
            "quorate sim env | kubectl --context prod apply -f -",
        ),
        (command("quorate", "alerts", "rules"), "quorate alerts rules"),
    ],
)
def test_each_program_that_reads_a_cluster_gets_the_context(given: Command, expected: str) -> None:
    assert str(given.for_cluster(KubeconfigOptions("prod"))) == expected


def test_a_log_cannot_forge_a_placeholder() -> None:
    """Placeholders are printed outside of quotes."""
    forged = placeholder("$(id)")
    assert "<" not in str(Command(("echo", forged)))
    assert not has_placeholder(json.loads(without_placeholders(json.dumps(placeholder("name")))))


def test_a_shell_without_dollar_quotes_sees_one_argument() -> None:
    assert len(shlex.split(str(Command(("echo", "a\n' b '"))))) == 2
