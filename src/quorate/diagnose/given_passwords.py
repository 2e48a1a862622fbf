"""Passwords that workloads take from readable settings, not from Secrets: where they are written, and whether they agree.

No password is ever printed: commands read it from where it is right.
"""

import json
import re
from dataclasses import dataclass
from urllib.parse import unquote

from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import words_of
from quorate.diagnose.connections.missing import is_slip
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get, kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual, ObjectRef, restart

_URL = lazy_regex(r"://(?P<user>[^:/@\s]*):(?P<password>[^@\s/]+)@(?P<host>[\w.-]+)")
_WORDS = frozenset({"password", "passwd", "pass", "pwd"})
_ASIDE = frozenset({"root", "admin", "replication", "exporter", "monitor", "file", "demo", "test", "login"})
"""Words of settings with the password of another user, or with none."""
_RESTARTED = ROLLED_OUT


@dataclass(frozen=True, slots=True)
class GivenPassword:
    """`place` is "ACCOUNTS_DB_URI of ConfigMap/accounts". `in_url`: the setting is a URL with the password."""

    setting: Setting
    password: str
    in_url: bool

    @property
    def place(self) -> str:
        return f"{self.setting.place} of {self.setting.holder}"


def given_to(evidence: Evidence, client: Obj, user: str, hosts: set[str]) -> GivenPassword | None:
    """Return the password with which a client logs in to a server with these names; None if no readable setting has it."""
    settings = settings_of(evidence, client)
    for setting in settings:
        url = _URL.search(setting.value)
        if url is not None and (url["host"].split(".")[0] in hosts or (user and url["user"] == user)):
            return GivenPassword(setting, unquote(url["password"]), True)
    prefixes = {words_of(s.key)[:1] for s in settings if s.value.partition(":")[0].split(".")[0] in hosts}
    plain = [s for s in settings if _is_password(s) and words_of(s.key)[:1] in prefixes]
    return GivenPassword(plain[0], plain[0].value, False) if len({s.value for s in plain}) == 1 else None


def set_at(evidence: Evidence, server: Obj, user: str) -> GivenPassword | None:
    """Return the password that a server gives to its user; None if no readable setting has a single one."""
    settings = settings_of(evidence, server)
    if user and not any(s.value == user for s in settings):
        return None  # It belongs to another user.
    found = [s for s in settings if _is_password(s)]
    return GivenPassword(found[0], found[0].value, False) if len({s.value for s in found}) == 1 else None


def _is_password(setting: Setting) -> bool:
    words = words_of(setting.key)
    return bool(setting.value) and bool(_WORDS & {*words[-1:]}) and not _ASIDE & {*words}


def write_password(case: Case, server: Obj, wrong: GivenPassword, right: GivenPassword) -> Fix:
    """Advise to write the password of the server into the setting of its clients, and to restart these."""
    setting, source, namespace = wrong.setting, right.setting, case.namespace
    clients = [
        ObjectRef.of(w)
        for w in workloads(case.evidence, namespace)
        if w["kind"] in _RESTARTED and w is not server and setting in settings_of(case.evidence, w)
    ]
    summary = f"Write the password in {right.place} into {wrong.place}, too, then restart what logs in with it"
    own = setting.holder == f"ConfigMap/{(name := setting.holder.partition('/')[2])}" and setting.key == setting.place
    if not own or not source.holder.startswith("ConfigMap/") or re.search(r"""['"\\\n{}]""", setting.value):
        return Fix(summary)
    # The password goes from one command to the other, so that it is not printed.
    read = f"{{{{index .data {json.dumps(source.place)}}}}}"
    url = _URL.search(setting.value) if wrong.in_url else None
    value = f"{setting.value[: url.start('password')]}{read}{setting.value[url.end('password') :]}" if url else read
    template = f'go-template={{"data":{{{json.dumps(setting.place)}:"{value}"}}}}'
    patch = get("configmap", source.holder.partition("/")[2], n=namespace, o=template)
    write = kubectl("patch", "configmap", name, n=namespace, patch_file="/dev/stdin")
    return Fix(
        summary,
        (Manual(patch | write, case.ref_to("ConfigMap", name)), *map(restart, clients)),
        f"{server['kind']}/{server['metadata']['name']} needs no restart"
        + ("; in a URL, @ : and / of a password are written as %40 %3A and %2F" if url else ""),
    )


def misspelt_user(case: Case, server: Obj, user: str) -> tuple[Setting, str] | None:
    """Return the setting with a user whose name is almost that of the one which the server has created, and that name."""
    created = [
        s.value for s in settings_of(case.evidence, server) if words_of(s.key)[-1:] in (("user",), ("username",))
    ]
    right = next((name for name in created if is_slip(user, name)), "") if user and user not in created else ""
    written = re.compile(rf"(?:^|[/=]){re.escape(user)}(?:$|[:@&; ])")
    setting = next((s for s in settings_of(case.evidence, case.obj) if right and written.search(s.value)), None)
    return None if setting is None else (setting, right)
