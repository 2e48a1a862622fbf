"""The notifier with its threads and its database, against HTTP and SMTP servers."""

import asyncio
import os
import shutil
import sqlite3
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from email import message_from_bytes, policy
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import orjson
import pytest
from aiosmtpd.smtp import SMTP, AuthResult
from click.testing import CliRunner
from tests.watch.notify.made_up import posted, webhook, workload

from quorate.cli.main import app
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, diagnose_evidence
from quorate.kube.clock import EPOCH, HOUR, MINUTE, SECOND
from quorate.kube.indexer import Indexer
from quorate.model.evidence import Evidence
from quorate.model.target import TargetError
from quorate.simulator.server.credentials import CertificateAuthority
from quorate.watch.notify import delivery, notifying
from quorate.watch.notify.delivery import DeliveryError, Outbox, post
from quorate.watch.notify.destinations import parse_destination
from quorate.watch.notify.notifying import Notifier

DOWN = workload(1, "quorum because:oom")


def until(call: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + 300
    while not (found := call()):
        assert time.monotonic() < deadline
        time.sleep(0.01)
    return found


class Hook(ThreadingHTTPServer):
    """Answers with the statuses in `answers`, then with `status`. `taken` are the bodies that got a 200."""

    def __init__(self) -> None:
        self.answers: list[int] = []
        self.status, self.requests, self.taken, self.open = 200, [], [], threading.Event()
        self.open.set()
        super().__init__(("127.0.0.1", 0), Taking)
        self.url = f"http://127.0.0.1:{self.server_port}/s3cret"

    def kinds(self) -> list[str]:
        return [f"{n['subject']} {n['status']}" for n in self.taken]


class Taking(BaseHTTPRequestHandler):
    server: Hook

    def do_POST(self) -> None:
        body = orjson.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.requests.append(self.headers)
        self.server.open.wait()
        status = self.server.answers.pop(0) if self.server.answers else self.server.status
        self.server.taken += [body] * (status == 200)
        self.send_response(status)
        self.send_header(*(("Retry-After", "120") if status == 429 else ("Location", "/elsewhere")))
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass


@pytest.fixture
def stack(monkeypatch: pytest.MonkeyPatch) -> Iterator[ExitStack]:
    monkeypatch.setattr(delivery, "FIRST_BACKOFF", 0.01)
    monkeypatch.setattr(notifying, "STALLED", HOUR)  # on a busy machine, too, only the tests move the clock
    monkeypatch.setattr("quorate.watch.notify.delivery.TIMEOUT", 300)
    with ExitStack() as stack:
        yield stack


def serve(stack: ExitStack) -> Hook:
    hook = stack.enter_context(Hook())
    threading.Thread(target=hook.serve_forever, args=(0.01,)).start()
    stack.callback(hook.shutdown)
    stack.callback(hook.open.set)
    return hook


def fails(request: DiagnosisRequest) -> DiagnosisResult:
    raise TargetError("it is gone")


def started(stack: ExitStack, folder: Path, *destinations: str, diagnose: Any = fails, log: Any = print) -> Notifier:
    notifier = Notifier(
        [*map(parse_destination, destinations)], diagnose, folder / "n.db", "east", "http://page", log, context="east"
    )
    notifier.start()
    return stack.enter_context(closing(notifier))


def rows(folder: Path) -> int:
    with closing(sqlite3.connect(folder / "n.db")) as db:
        return sum(
            db.execute(f"SELECT count(*) FROM notify_{t}").fetchone()[0] for t in ("alerts", "incidents", "outbox")
        )


def test_one_alert_from_three_sources_is_one_page_and_leaves_nothing_behind(stack: ExitStack, tmp_path: Path) -> None:
    pages, tickets = serve(stack), serve(stack)
    notifier = started(stack, tmp_path, f"page={pages.url}", f"ticket={tickets.url}")
    notifier.update([DOWN], [], EPOCH)
    for status in ("firing", "resolved"):
        for replica in "01":
            notifier.receive(webhook(posted("QuorateQuorumLost", status, pod=f"db-{replica}"), externalURL=replica))
        assert [len(alerts) for alerts in notifier.received().values()] == [1] * (status == "firing")
    notifier.update([workload()], [], EPOCH + MINUTE)
    for hour in (1, 2, 12):
        notifier.update([], [], EPOCH + hour * HOUR)
        until(lambda: not notifier._updates)
    until(lambda: "statefulset/db in prod resolved" in pages.kinds())
    notifier.update([], [], EPOCH + 24 * HOUR)
    until(lambda: rows(tmp_path) == 0)
    assert [kind for kind in pages.kinds() if "update" not in kind] == [
        "statefulset/db in prod firing",
        "statefulset/db in prod resolved",
    ]
    assert not tickets.requests


def test_the_page_does_not_wait_for_a_slow_diagnosis(stack: ExitStack, tmp_path: Path) -> None:
    hook, began, may_end = serve(stack), threading.Event(), threading.Event()
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "status": {"phase": "Pending"},
        "metadata": {"name": "cache", "namespace": "prod", "uid": "1", "creationTimestamp": "2025-12-31T00:00:00Z"},
        "spec": {
            "storageClassName": "fast",
            "accessModes": ["ReadWriteOnce"],
            "resources": {"requests": {"storage": "1Gi"}},
        },
    }

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        began.set()
        may_end.wait()
        objects = Indexer()
        objects.apply("persistentvolumeclaims", None, claim, 1)
        return diagnose_evidence(Evidence(objects, EPOCH), request)

    notifier = started(stack, tmp_path, hook.url, diagnose=diagnose)
    notifier.update([], [], EPOCH)
    notifier.receive(webhook(posted("QuorateClaimNotBound", persistentvolumeclaim="cache")))
    until(began.is_set)
    notifier.update([], [], EPOCH + 5 * SECOND)
    until(lambda: hook.taken)
    may_end.set()
    page, update = until(lambda: hook.taken[1:] and hook.taken)
    assert (page["status"], page["subject"], page["diagnosis"]) == (
        "firing",
        "persistentvolumeclaim/cache in prod",
        None,
    )
    assert update["status"] == "update" and "fast" in update["diagnosis"]["finding"]["message"]
    assert update["diagnosis"]["command"].endswith("cache -n prod --context east")


def test_an_alert_of_another_cluster_is_passed_on_undiagnosed(stack: ExitStack, tmp_path: Path) -> None:
    hook, log = serve(stack), []
    notifier = started(stack, tmp_path, hook.url, log=log.append)
    notifier.update([workload()], [], EPOCH)
    notifier.receive(webhook(posted("QuorateQuorumLost", statefulset="db", cluster="west"), truncatedAlerts=2))
    (page,) = until(lambda: hook.taken)
    assert (page["cluster"], page["subject"], page["workloads"], log) == ("west", "prod/db", [], [])
    assert "--cluster-label" in notifier.warnings()[0] and "max_alerts" in notifier.warnings()[1]


def test_after_a_kill_nothing_is_lost_and_nothing_repeated(stack: ExitStack, tmp_path: Path) -> None:
    good, dead = serve(stack), serve(stack)
    dead.status = 429
    notifier = started(stack, tmp_path / "first", good.url, dead.url)
    notifier.update([DOWN], [], EPOCH)
    until(lambda: good.taken and notifier.warnings() and rows(tmp_path / "first") == 2)
    assert notifier.warnings() == (f"webhook at 127.0.0.1:{dead.server_port}: HTTP 429 (1 waiting)",)
    notifier.receive(webhook(posted("KubePodNotReady", pod="db-0", severity="warning")))
    shutil.copytree(tmp_path / "first", tmp_path / "second")  # the files as a kill would leave them
    notifier.close()
    assert len(dead.requests) == 1, "it has not waited for Retry-After"
    dead.status = 200
    notifier = started(stack, tmp_path / "second", good.url, dead.url)
    assert [alert.name for alert in notifier.received()["prod/db"]] == ["KubePodNotReady"]
    notifier.update([DOWN, workload(1, "quorum", name="other")], [], EPOCH + MINUTE)
    until(lambda: good.taken[1:] and dead.taken[1:])
    assert good.kinds() == dead.kinds() == ["statefulset/db in prod firing", "statefulset/other in prod firing"]
    assert dead.requests[0]["Idempotency-Key"] == dead.requests[1]["Idempotency-Key"] == good.taken[0]["id"]


def test_destinations_that_hang_or_fail_hold_up_no_other(stack: ExitStack, tmp_path: Path) -> None:
    hanging, failing, refusing, log = serve(stack), serve(stack), serve(stack), []
    hanging.open.clear()
    failing.answers, refusing.answers = [500, 503, 404, 502], [400] * 3
    notifier = started(stack, tmp_path, hanging.url, failing.url, refusing.url, log=log.append)
    notifier.update([DOWN, workload(1, "quorum because:oom", name="other")], [], EPOCH)
    until(lambda: failing.taken[1:] and refusing.taken and not notifier.warnings())
    assert (failing.kinds(), refusing.kinds()) == (
        ["statefulset/db in prod firing", "statefulset/other in prod firing"],
        ["statefulset/other in prod firing"],
    )
    assert "dropped: PAGE [east] statefulset/db" in "".join(log) and "s3cret" not in "".join(log)
    hanging.open.set()


def test_a_full_queue_drops_tickets_first(stack: ExitStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(delivery, "MAX_WAITING", 2)
    hook = serve(stack)
    hook.status = 429
    notifier = started(stack, tmp_path, hook.url)
    notifier.update([DOWN, *(workload(3, "disk", name=f"db{i}") for i in range(5))], [], EPOCH)
    notifier.update([], [], EPOCH + 2 * MINUTE)
    until(lambda: "(2 waiting, 4 dropped)" in "".join(notifier.warnings()))
    notifier.close()
    with closing(Outbox(tmp_path / "n.db")) as outbox:
        assert [orjson.loads(n)["route"] for n in outbox.waiting(parse_destination(hook.url).key)] == ["page", "ticket"]


def test_without_a_disk_it_pages_but_acknowledges_nothing(stack: ExitStack, tmp_path: Path) -> None:
    hook = serve(stack)
    notifier = started(stack, tmp_path, hook.url)
    notifier._outbox.close()
    notifier.update([DOWN], [], EPOCH)
    until(lambda: hook.taken)
    assert "not stored" in notifier.warnings()[0]
    with pytest.raises(OSError, match=r"n\.db"):
        notifier.receive(webhook(posted("A")))


def test_a_password_is_not_redirected(stack: ExitStack) -> None:
    hook = serve(stack)
    hook.answers = [307]
    with pytest.raises(DeliveryError, match="redirects are not followed"):
        post(hook.url.replace("//", "//u:p%40@"), b"{}", "1")
    assert [request["Authorization"] for request in hook.requests] == ["Basic dTpwQA=="]
    with pytest.raises(DeliveryError, match=r"^connection refused$"):
        post("http://127.0.0.1:1/s3cret", b"{}", "1")


def mail_server(stack: ExitStack, folder: Path, monkeypatch: pytest.MonkeyPatch, scheme: str) -> list[Any]:
    """Start one that takes the password "s3cret", and return its mails."""
    authority, mails = CertificateAuthority(), []
    issued, context = authority.server(("127.0.0.1",)), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    (folder / "ca.pem").write_bytes(authority.certificate)
    (folder / "server.pem").write_bytes(issued.certificate + issued.key)
    context.load_cert_chain(folder / "server.pem")

    class Handler:
        async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:
            mails.append((session.authenticated, message_from_bytes(envelope.content, policy=policy.default)))
            return "250 OK"

    def session() -> SMTP:
        return SMTP(
            Handler(),
            hostname="mail",
            tls_context=context if scheme == "smtp" else None,
            auth_require_tls=scheme == "smtp",
            authenticator=lambda *given: AuthResult(success=given[-1].password == b"s3cret", handled=False),
        )

    ports, done = [], threading.Event()

    async def run() -> None:
        loop = asyncio.get_running_loop()
        async with await loop.create_server(
            session, "127.0.0.1", 0, ssl=context if scheme == "smtps" else None
        ) as server:
            ports.append(server.sockets[0].getsockname()[1])
            await asyncio.to_thread(done.wait)

    thread = threading.Thread(target=asyncio.run, args=(run(),))
    thread.start()
    stack.callback(thread.join)
    stack.callback(done.set)
    login = "" if scheme == "smtp+plain" else "me:s3cret@"
    monkeypatch.setenv("SSL_CERT_FILE", str(folder / "ca.pem"))
    monkeypatch.setenv("QUORATE_SMTP_URL", f"{scheme}://{login}127.0.0.1:{until(lambda: ports)[0]}?from=q@example.com")
    return mails


LOGIN = pytest.mark.filterwarnings("ignore:Session.login_data is deprecated")  # aiosmtpd warns of its own use


@LOGIN
def test_fifty_incidents_are_two_mails_and_the_end_is_in_their_thread(
    stack: ExitStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    mails, slack, hook = mail_server(stack, tmp_path, monkeypatch, "smtp"), serve(stack), serve(stack)
    notifier = started(stack, tmp_path, "mailto:oncall@example.com", f"slack:{slack.url}", hook.url)
    for i in range(50):
        notifier.update([workload(2, "node because:zone", name=f"db{i}")], [], EPOCH + i * SECOND // 2)
        until(lambda: mails and slack.taken)
    until(lambda: len(hook.taken) == 50)
    notifier.update([workload(name="db0")], [], EPOCH + MINUTE)
    until(lambda: mails[1:] and slack.taken[1:])
    notifier.update([], [], EPOCH + 10 * MINUTE)
    until(lambda: mails[2:] and slack.taken[2:])
    first, digest, end = (mail for is_logged_in, mail in mails if is_logged_in)
    assert [message["text"] for message in slack.taken] == [mail["Subject"] for mail in (first, digest, end)]
    assert digest["Subject"].startswith("PAGE 49 incidents") and "statefulset/db49" in digest.get_content()
    assert end["Subject"].startswith("RESOLVED [east] statefulset/db0") and end["References"] == first["Message-ID"]


@LOGIN
@pytest.mark.parametrize(
    ("scheme", "old", "new", "expected"),
    [
        ("smtps", "", "", "sent"),
        ("smtp+plain", "", "", "sent"),
        ("smtp", "s3cret", "wrong", "authentication failed"),
        ("smtp", "127.0.0.1", "localhost", "its certificate is not trusted"),
        ("smtp+plain", "smtp+plain://", "smtp://me:s3cret@", "offers no STARTTLS"),
    ],
)
def test_the_command_tries_a_mail_server(
    stack: ExitStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, scheme: str, old: str, new: str, expected: str
) -> None:
    mails = mail_server(stack, tmp_path, monkeypatch, scheme)
    monkeypatch.setenv("QUORATE_SMTP_URL", os.environ["QUORATE_SMTP_URL"].replace(old, new))
    result = CliRunner().invoke(app, ["alerts", "notify", "page=mailto:oncall@example.com"])
    assert expected in result.output and "s3cret" not in result.output
    words = [mail["Subject"].split()[0] for _, mail in mails]
    assert (result.exit_code, words) == ((0, ["PAGE", "RESOLVED"]) if expected == "sent" else (1, []))
