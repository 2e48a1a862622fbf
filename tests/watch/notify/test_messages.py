"""What people read."""

from dataclasses import replace
from email import message_from_bytes, policy
from email.message import EmailMessage

import orjson
from tests.watch.notify.made_up import problem, workload

from quorate.kube import Obj
from quorate.kube.clock import EPOCH
from quorate.model.command import grep
from quorate.model.kubectl import kubectl
from quorate.watch.notify.messages import mail_headers, slack_message, text_of
from quorate.watch.notify.tracker import Tracker
from quorate.watch.state import Workload


def pages(*workloads: Workload, cluster: str = "east", url: str = "http://page") -> list[Obj]:
    tracker = Tracker({}, cluster, url)
    tracker.update(workloads, [], EPOCH)
    return list(tracker.step(EPOCH).notifications)


def test_a_page_in_text_has_no_token() -> None:
    assert text_of(pages(workload(1, "quorum because:oom"), url="http://u:secret@page?t=secret#token=secret")) == (
        "PAGE [east] statefulset/db in prod is down (1 of 3 ready, needs 2) since 2026-01-01 00:00 UTC\n\n"
        "Cause:\n  It suffers from oom.\n\nEvidence:\n  the node is gone\n\n"
        "Fix:\n  Bring it back.\nkubectl get nodes\n\nRisk:\n  None.\n\n"
        "Alerts:\n  QuorateQuorumLost (critical): summary\n\nhttp://page/#workload=prod/db\n"
    )


def test_a_digest_names_each_workload_and_each_cause_once() -> None:
    text = text_of(pages(*(workload(1, f"quorum because:{'zone' if i else 'oom'}", name=f"db{i}") for i in range(50))))
    assert text.startswith(
        "PAGE 50 incidents in east (50 firing, 50 down) since 2026-01-01 00:00 UTC; 49 with one cause: Zone\n"
    )
    assert all(f"statefulset/db{i} in prod is down" in text for i in range(50))
    assert text.count("It suffers from zone") == text.count("It suffers from oom") == 1


def test_a_log_line_pings_nobody_and_moves_no_cursor() -> None:
    found = problem("oom", evidence="<!channel> & @here \x1b[2J", command=grep("<@U1>"))
    sent = pages(replace(workload(1, "quorum"), problem=found), cluster="<!here>")
    message = slack_message(sent)
    text = orjson.dumps(message).decode()
    assert "&lt;!channel&gt; &amp; @here" in text and text.count("<") == 1 and "<http://page/#workload=prod/db|" in text
    assert all(block["text"]["verbatim"] for block in message["blocks"])
    assert "\x1b" not in text_of(sent)


def test_slack_gets_no_more_than_it_takes_and_no_half_command() -> None:
    deletion, evidence = kubectl("delete", "pod", "x" * 4000), ("&" * 5000,) * 4
    long = [replace(problem(f"c{i}", command=deletion), evidence=evidence) for i in range(100)]
    many = [replace(workload(1, "quorum", name=f"db{i}"), problem=long[i]) for i in range(100)]
    short = [workload(1, f"quorum because:c{i}", name=f"db{i}") for i in range(100)]
    shared = [workload(1, "quorum because:zone", name=f"db{i}") for i in range(100)]
    for workloads in (many[:1], many, short, shared):
        texts = [block["text"]["text"] for block in slack_message(pages(*workloads))["blocks"]]
        assert len(texts) <= 50 and max(map(len, texts)) <= 3000 and "kubectl delete" not in "".join(texts)


def test_a_label_adds_no_header_to_a_mail() -> None:
    for cluster in ("east\r\nBcc: a@b", "=?utf-8?q?x=0D=0ABcc=3A_a@b?=", "east\u2028Bcc: a@b"):
        headers = mail_headers(pages(workload(1, "quorum because:oom"), cluster=cluster), "example.com")
        mail = EmailMessage()
        for name, value in headers.items():
            mail[name] = value
        read = message_from_bytes(mail.as_bytes(), policy=policy.default)
        assert read.keys() == list(headers) and read["Subject"] == headers["Subject"]
