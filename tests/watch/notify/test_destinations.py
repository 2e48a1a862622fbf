"""The values of --notify."""

from pathlib import Path

import pytest

from quorate.watch.notify.destinations import parse_destination


@pytest.fixture(autouse=True)
def secrets(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("HOOK", "https://u:s3cret@chat.example/s3cret")
    monkeypatch.setenv("BAD", "htps://chat.example/s3cret")
    monkeypatch.setenv("QUORATE_SMTP_URL", "smtp://me%40example.com:s3cret@mail.example")
    (tmp_path / "hook").write_text("slack:https://chat.example/s3cret\n")
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("text", "label", "routes"),
    [
        ("-", "standard output", "page ticket"),
        ("https://pager.example:8443/s3cret?page=1", "webhook at pager.example:8443", "page ticket"),
        ("https://hooks.slack.com/services/s3cret", "Slack at hooks.slack.com", "page ticket"),
        ("page=env:HOOK", "webhook at chat.example (env:HOOK)", "page"),
        ("slack:env:HOOK", "Slack at chat.example (env:HOOK)", "page ticket"),
        ("ticket=file:hook", "Slack at chat.example (file:hook)", "ticket"),
        ("mailto:a@b.example,c@d.example", "mail to a@b.example, c@d.example", "page ticket"),
    ],
)
def test_destinations(text: str, label: str, routes: str) -> None:
    destination = parse_destination(text)
    assert (destination.label, " ".join(destination.routes)) == (label, routes)
    assert "s3cret" not in repr(destination)


@pytest.mark.parametrize(
    ("text", "smtp", "error"),
    [
        ("chat.example/s3cret", "", "a destination is one of"),
        ("https://chat.example:port/s3cret", "", "a destination is one of"),
        ("env:BAD", "", "env:BAD: a destination is one of"),
        ("env:https://chat.example/s3cret", "", "the name of a variable"),
        ("env:NOTHING", "", "not set"),
        ("file:nothing", "", "No such file"),
        ("file:~no-such-user/hook", "", "No such file"),
        ("file:https://chat.example/s3cret", "", "the path of a file"),
        ("a@b.example", "", "use mailto:a@b.example"),
        ("mailto:a@b\nBcc: c@d", "", "takes an address"),
        ("mailto:a@b", "", "set QUORATE_SMTP_URL"),
        ("mailto:a@b", "smtp://u:s3cret/@h", "write / as %2F"),
        ("mailto:a@b", "smtp://u:s3cret@h", "has no sender"),
        ("mailto:a@b", "smtp+plain://u:s3cret@h?from=a@b", "not sent without encryption"),
    ],
)
def test_errors_say_what_to_do_and_no_secret(text: str, smtp: str, error: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QUORATE_SMTP_URL", smtp)
    with pytest.raises(ValueError, match=error) as raised:
        parse_destination(text)
    assert "s3cret" not in str(raised.value) and "\n" not in str(raised.value)
