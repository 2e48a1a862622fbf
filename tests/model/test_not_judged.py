"""The exit code for what was not judged, and its acceptance."""

from dataclasses import replace

import pytest

from quorate.model.evidence import Evidence
from quorate.model.fix import Fix
from quorate.model.not_judged import Acceptance, NotJudged, exit_code, with_acceptances, with_shown_names

RELEASE = NotJudged("HelmRelease/shop/db", "db.yaml:1", "its chart is missing", Fix(""), "yes", ("prod", "test"))


@pytest.mark.parametrize(("stateful", "codes"), [("yes", [2, 2]), ("maybe", [2, 1]), ("no", [0, 1])])
def test_the_exit_code_without_and_with_a_failure(stateful: str, codes: list[int]) -> None:
    entry = replace(RELEASE, stateful=stateful)
    assert [exit_code(has_failed, [entry]) for has_failed in (False, True)] == codes
    assert exit_code(False, [replace(entry, accepted="why")]) == 0


def test_an_acceptance_holds_only_in_its_environments() -> None:
    found = with_acceptances([RELEASE], [Acceptance(("*/web",), "other"), Acceptance(("*/shop/*",), "why", ("t*",))])
    assert [(entry.environments, entry.accepted) for entry in found] == [(("prod",), ""), (("test",), "why")]


@pytest.mark.parametrize("name", ["HelmRelease/shop/db", "helmrelease/shop/db"])
def test_both_spellings_of_a_kind_are_accepted(name: str) -> None:
    assert [entry.accepted for entry in with_acceptances([RELEASE], [Acceptance((name,), "why")])] == ["why"]


def test_an_object_is_named_as_in_kubectl_and_a_path_as_it_is() -> None:
    assert RELEASE.title == "helmrelease/db in shop"
    folder = replace(RELEASE, name="Apps/db", place="Apps/db/kustomization.yaml")
    assert folder.title == folder.spelling == "Apps/db"


def test_labels_in_a_text_are_named_as_in_kubectl() -> None:
    custom = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "db", "namespace": "a"}}
    evidence = Evidence.of_lists({"clusters.postgresql.cnpg.io": [custom]}, 0)
    shown = with_shown_names("Cluster/db owns Pod/db-1 (Node/a.b).", evidence.objects)
    assert shown == "cluster.postgresql.cnpg.io/db owns pod/db-1 (node/a.b)."
    kept = 'TCP/udp, /var/Secret/key, Deployment/shop/web, Microsoft.Service/read, "Job/quoted"'
    assert with_shown_names(kept, evidence.objects) == kept
