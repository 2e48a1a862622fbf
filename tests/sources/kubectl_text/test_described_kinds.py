"""Descriptions of kubectl give back the fields that they were printed from."""

from typing import Any

import pytest

from quorate.sources.kubectl_text.reader import read_text

Obj = dict[str, Any]

POLICY = """\
Name:         vault-in
Namespace:    mill
Created on:   2026-03-01 10:00:00 +0000 UTC
Labels:       <none>
Annotations:  <none>
Spec:
  PodSelector:     app=vault,tier in (back,store)
  Allowing ingress traffic:
    To Port: 8200/TCP
    To Port Range: 9000-9010/UDP
    From:
      NamespaceSelector: team=flour
      PodSelector: !retired
    From:
      IPBlock:
        CIDR: 10.0.0.0/8
        Except: 10.1.0.0/16, 10.2.0.0/16
    ----------
    To Port: metrics/TCP
    From: <any> (traffic not restricted by source)
  Allowing egress traffic:
    <none> (Selected pods are isolated for egress connectivity)
  Policy Types: Ingress, Egress
"""
CONFIG_MAP = """\
Name:         routes
Namespace:    mill
Labels:       <none>
Annotations:  <none>

Data
====
PORT:
----
8080

rules.yaml:
----
# Routes of the mill
apiVersion: v1
kind: Rules
Name: inner


BinaryData
====

Events:  <none>
"""


def read(text: str) -> Any:
    return read_text(text, now=None, written=1_800_000_000_000_000)


def only(text: str, kind: str) -> Obj:
    (found,) = [o for o in read(text).objects if o["kind"] == kind]
    return found


def test_a_policy() -> None:
    in_tiers = {"key": "tier", "operator": "In", "values": ["back", "store"]}
    in_service = {"matchExpressions": [{"key": "retired", "operator": "DoesNotExist"}]}
    assert only(POLICY, "NetworkPolicy")["spec"] == {
        "podSelector": {"matchLabels": {"app": "vault"}, "matchExpressions": [in_tiers]},
        "policyTypes": ["Ingress", "Egress"],
        "ingress": [
            {
                "ports": [{"protocol": "TCP", "port": 8200}, {"protocol": "UDP", "port": 9000, "endPort": 9010}],
                "from": [
                    {"namespaceSelector": {"matchLabels": {"team": "flour"}}, "podSelector": in_service},
                    {"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16", "10.2.0.0/16"]}},
                ],
            },
            {"ports": [{"protocol": "TCP"}]},
        ],
    }


@pytest.mark.parametrize(
    "text",
    [
        POLICY[: POLICY.index("    From:")],
        "$ kubectl get netpol -n mill\nNAME   POD-SELECTOR   AGE\nin     app=vault      3d\n",
    ],
    ids=["cut off", "a row"],
)
def test_a_policy_without_all_its_rules_is_not_seen(text: str) -> None:
    found = read(text)
    assert not [o for o in found.objects if o["kind"] == "NetworkPolicy"] and not found.listed


def test_a_config_map_may_hold_any_text() -> None:
    assert [o["kind"] for o in read(CONFIG_MAP).objects] == ["ConfigMap"]
    rules = "# Routes of the mill\napiVersion: v1\nkind: Rules\nName: inner"
    assert only(CONFIG_MAP, "ConfigMap")["data"] == {"PORT": "8080", "rules.yaml": rules}
    assert "data" not in only(CONFIG_MAP[: CONFIG_MAP.index("rules.yaml")], "ConfigMap")


def test_of_a_secret_only_the_keys_are_kept() -> None:
    text = "Name:         login\nNamespace:    mill\n\nType:  Opaque\n\nData\n====\npassword:  12 bytes\ntoken:     abc.def\n"
    assert only(text, "Secret")["data"] == {"password": "", "token": ""}


def test_where_a_volume_is() -> None:
    text = "Name:  disk-a\nReclaim Policy:  Retain\nNode Affinity:\n  Required Terms:\n    Term 0:  zone in [n1, n2]\n"
    (term,) = only(text, "PersistentVolume")["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"]
    assert term["matchExpressions"] == [{"key": "zone", "operator": "In", "values": ["n1", "n2"]}]


def test_the_underlining_in_a_traceback_does_not_end_a_log() -> None:
    log = 'Traceback (most recent call last):\n  File "a.py", line 1\n    connect()\n    ~~~~~~~^^\nOSError: no route'
    (found,) = read(f"$ kubectl logs web-0 -n mill\n{log}\n").logs.values()
    assert found.strip() == log
