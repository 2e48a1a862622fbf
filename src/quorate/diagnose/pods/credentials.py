"""Where workloads take their passwords from, and what is wrong with them."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import unquote

from quorate.diagnose.case import Case
from quorate.diagnose.network.names import is_slip
from quorate.diagnose.network.servers import runs
from quorate.diagnose.network.settings import Setting, pod_spec, settings_of, words_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import REVISION_RESOURCES, ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.objects import containers_in, label_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, get, kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual, ObjectRef, patch_pod_spec, restart
from quorate.model.unknown_fields import LINE_BREAK
from quorate.software.configuration import referenced_configs

# The Secrets and ConfigMaps from which a workload takes its passwords or keys.

KEYS = lazy_regex(r"jwt|jws|jwk|sign|token|session|key|auth|oidc")
PASSWORDS = lazy_regex(r"passw|pwd|secret|://[^/\s:]*:[^/\s@]+@", re.I)


def credentials_of(evidence: Evidence, workload: Obj, *, keys: bool) -> list[str]:
    """Return "Secret/db" and "ConfigMap/db", in their order. `keys`: only those whose names tell of keys or tokens."""
    found = dict.fromkeys(_sources(evidence, workload))
    return [s for s in found if not keys or KEYS.search(s.partition("/")[2].lower())]


def _sources(evidence: Evidence, workload: Obj) -> Iterator[str]:
    for kind, name in referenced_configs(pod_spec(workload)):
        if kind == "Secret":
            yield f"Secret/{name}"
            continue
        config_map = evidence.get("configmaps", namespace_of(workload), name) or {}
        if any(PASSWORDS.search(f"{k} {v}") for k, v in (config_map.get("data") or {}).items()):
            yield f"ConfigMap/{name}"


# Passwords in Secrets that end with a line break: `echo` and editors add one, and no client sends it.

_PASSWORD = lazy_regex(r"(?i)pass|pwd|\bpw\b|token|secret|api_?key")


def password_with_line_break(case: Case, taken: Iterable[tuple[str, str]]) -> tuple[str, str] | None:
    """Return (Secret, key) of a password that ends with a line break; None if there is none.

    `taken` are the passwords that the containers take, the key "" for all of a Secret. If there are none, any Secret counts.
    """
    taken = set(taken)
    for secret in case.listed("secrets"):
        name = name_of(secret)
        for key, value in (secret.get("data") or {}).items():
            if value == LINE_BREAK and _PASSWORD.search(key) and (not taken or taken & {(name, key), (name, "")}):
                return name, key
    return None


def write_without_line_break(case: Case, secret: str, key: str) -> Fix:
    jsonpath = "{.data." + key.replace(".", r"\.") + "}"
    return Fix(
        "Encode the value again without a line break (printf %s instead of echo), or write it under stringData. A database that was set up with the old "
        "value keeps it as its password: give the user the new one there, too (ALTER USER)",
        (
            case.show("secret", secret, o=f"jsonpath={jsonpath}")
            | Command(("base64", "-d"))
            | Command(("tail", "-c", "1"))
            | Command(("od", "-c")),
        ),
    )


# Passwords that a client takes from the Secret of another server than the one that it calls.

Credentials = Mapping[tuple[str, str], str]
"""(Secret, key) -> variable."""


@dataclass(frozen=True, slots=True)
class ForeignPassword:
    """A client's `variable` has the `key` of `secret`, which belongs to the workload `owner`; its server has that of `right`."""

    variable: str
    secret: str
    owner: str
    right: str
    key: str


def foreign_password(
    case: Case,
    server: Obj,
    used: tuple[str, str],
    of_client: Credentials,
    of_server: Credentials,
    software: tuple[str, ...],
) -> ForeignPassword | None:
    """Return it if another server of the same software takes its own password from the Secret that the client uses."""
    secrets = {name for name, _ in of_server}
    if not used[1] or used[0] in secrets or len(secrets) != 1 or not of_client.get(used):
        return None
    right = next(iter(secrets))
    keys = [key for _, key in of_server]
    key = used[1] if used[1] in keys else keys[0]
    for other in workloads(case.evidence, case.namespace):
        if other is server or other is case.obj or not runs(other, software):
            continue
        texts = json.dumps([c.get("env") for c in containers_in(pod_spec(other))])
        if json.dumps(used[0]) in texts and key:
            return ForeignPassword(of_client[used], used[0], label_of(other), right, key)
    return None


def take_the_right_one(case: Case, container: str, found: ForeignPassword) -> Fix:
    """Advise to refer to the Secret of the server that is called."""
    summary = (
        f"Take {found.variable} from Secret {found.right}, key {found.key}. Change neither Secret: others use them"
    )
    if case.kind not in REVISION_RESOURCES:
        return Fix(summary)
    reference = {"secretKeyRef": {"name": found.right, "key": found.key}}
    env = [{"name": found.variable, "valueFrom": reference}]
    return Fix(
        summary, (patch_pod_spec(case.ref, containers=[{"name": container, "env": env}]),), "its pods are replaced"
    )


# Passwords that workloads take from readable settings, not from Secrets: where they are written, and whether they agree.
#
# No password is ever printed: commands read it from where it is right.

_URL = lazy_regex(r"://(?P<user>[^:/@\s]*):(?P<password>[^@\s/]+)@(?P<host>[\w.-]+)")
_WORDS = frozenset({"password", "passwd", "pass", "pwd"})
_ASIDE = frozenset({"root", "admin", "replication", "exporter", "monitor", "file", "demo", "test", "login"})
"""Words of settings with the password of another user, or with none."""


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
        if w["kind"] in ROLLED_OUT and w is not server and setting in settings_of(case.evidence, w)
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
        f"{server['kind']}/{name_of(server)} needs no restart"
        + ("; in a URL, @ : and / of a password are written as %40 %3A and %2F" if url else ""),
    )


def misspelt_user(case: Case, server: Obj, user: str) -> tuple[Setting, str] | None:
    """Return the setting with a user whose name is almost that of the one which the server has created, and that name."""
    created = [
        s.value for s in settings_of(case.evidence, server) if words_of(s.key)[-1:] in (("user",), ("username",))
    ]
    right = next((name for name in created if is_slip(user, name)), "") if user and user not in created else ""
    written = re.compile(rf"(?:^|[/=]){re.escape(user)}(?:$|[:@&; ])")
    setting = next((s for s in case.settings if right and written.search(s.value)), None)
    return None if setting is None else (setting, right)
