"""Advice that corrects the setting that gives a workload a wrong address."""

import re

from quorate.diagnose.advice.steps import edit_by_hand, list_variables
from quorate.diagnose.case import Case
from quorate.diagnose.network.settings import Setting, pod_spec
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.objects import WORKLOADS
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE
from quorate.model.fix import Fix, ObjectRef, Patch, Step, restart, set_env

_SECRET = lazy_regex(r"@|(?<!proxy_)(?<!grpc_)(?<!cgi_)(?<!sgi_)pass|pwd|secret|token|api_?key", re.I)
"""What may hold a password is not printed."""
WHOLE = 1500
"""A file of at most so many characters may be written in a command."""


def correct_setting(case: Case, setting: Setting, old: str, new: str) -> Fix:
    """Advise to write `new` instead of `old` in a setting of the workload; `new` "" if only a person knows it."""
    if setting.logged:
        right = f": {new} is right" if new else ""
        return Fix(
            f"Correct {old} where {case.label} has it{right}. It is in none of its variables, arguments and ConfigMaps, so it may be "
            "in a Secret or in the image",
            (list_variables(case),) if case.has_pods else (),
        )
    value = _corrected(setting.value, old, new or VALUE)
    summary = f"Correct {old} in {setting.where}{f': {new} is right' if new else ''}"
    kind, _, name = setting.holder.partition("/")
    if kind == "ConfigMap":
        restarts = (restart(case.ref),) if case.kind in ROLLED_OUT else ()
        command = _in_config_map(case, name, setting, old, new or VALUE)
        return Fix(summary, (command, *restarts), "the restart lets its pods read the file again, one after the other")
    if (
        setting.container
        and value != setting.value
        and not _SECRET.search(value)
        and case.kind in (*WORKLOADS, "CronJob")
    ):
        return Fix(summary, (set_env(case.obj, setting.container, {setting.key: value}),), "its pods are replaced")
    return Fix(summary, (_in_template(case, setting, old, new or VALUE),), "its pods are replaced")


def patch_config_map(namespace: str, name: str, key: str, value: str) -> Patch:
    """Return the command that sets a key of a ConfigMap."""
    return Patch(ObjectRef("ConfigMap", namespace, name), {"data": {key: value}}, "strategic")


def _corrected(text: str, old: str, new: str) -> str:
    if _is_scheme(text, old, new):
        return text.replace(f"{old}://", f"{new}://", 1)
    return re.sub(_word(text, old), lambda _: new, text, count=1)


def _is_scheme(text: str, old: str, new: str) -> bool:
    """Whether the scheme of a URL is corrected, to that with TLS or without. Its host may be the same word: redis://redis."""
    return f"{old}://" in text and old.rstrip("s") == new.rstrip("s")


def _word(text: str, old: str) -> str:
    """Return the pattern for a word of a text. In redis://redis:pw@redis the host is meant, not the scheme or the user."""
    word = rf"(?<![\w.-]){re.escape(old)}(?![\w-]|://)"
    host = rf"{word}(?![^\s/@]*@)"
    # The same word may be a path, too: location /auth { proxy_pass http://auth; }
    return next((p for p in (rf"(?:(?<=//)|(?<=[@:])){host}", host) if re.search(p, text)), word)


def _in_config_map(case: Case, name: str, setting: Setting, old: str, new: str) -> Step:
    """Return the command that corrects a key of a ConfigMap, or a line of a file in it."""
    config = case.config_map_named(name) or {}
    text = str((config.get("data") or {}).get(setting.place) or "")
    if text == setting.value and not _SECRET.search(text):
        return patch_config_map(case.namespace, name, setting.place, _corrected(text, old, new))
    ref = case.ref_to("ConfigMap", name)
    key, lines = setting.key.rpartition(".")[2], text.split("\n")
    found = [i for i, w in enumerate(lines) if key in w and setting.value in w and _corrected(w, old, new) != w]
    at = setting.line if setting.line in found else next(iter(found), None)
    if at is None or _SECRET.search(lines[at]):
        return _edit(ref, setting.value, old, new)
    line = lines[at].strip()
    alike = [w.strip() for other in config["data"].values() for w in str(other).splitlines() if line in w]
    # sed changes each line that has this text: "port: 80" is also in "port: 8000", and may be that of another host.
    if len(alike) == 1 or (set(alike) == {line} and not setting.value.isdecimal()):
        return Patch(ref, (line, _corrected(line, old, new)), "text")
    if _SECRET.search(text) or len(text) > WHOLE:
        return edit_by_hand(ref)
    lines[at] = _corrected(lines[at], old, new)
    return patch_config_map(case.namespace, name, setting.place, "\n".join(lines))


def _in_template(case: Case, setting: Setting, old: str, new: str) -> Patch:
    """Return the command that corrects an argument of a container; for a variable, only the address in it."""
    above = {"Pod": "/spec", "CronJob": "/spec/jobTemplate/spec/template/spec"}.get(case.kind, "/spec/template/spec")
    for field in ("containers", "initContainers"):
        for i, container in enumerate(pod_spec(case.obj).get(field) or () if not setting.container else ()):
            for part in ("command", "args"):
                for j, word in enumerate(map(str, container.get(part) or ())):
                    right = _corrected(word, old, new)
                    if case.kind != "Pod" and setting.value in word and right != word and not _SECRET.search(word):
                        patch = {"op": "replace", "path": f"{above}/{field}/{i}/{part}/{j}", "value": right}
                        return Patch(case.ref, [patch], "json")
    return _edit(case.ref, setting.value, old, new)


def _edit(ref: ObjectRef, value: str, old: str, new: str) -> Patch:
    """Return the command that corrects only the address in a value: what stands around it may be secret."""
    url = re.search(rf"{re.escape(old)}://(?:[\w.-]+(?![^/]*@))?", value)
    if url is not None and _is_scheme(value, old, new):
        # A scheme alone is a word of images, labels and other addresses.
        return Patch(ref, (url[0], url[0].replace(old, new, 1)), "text")
    address = re.search(rf"(?<![\w.:-])[\w.:-]*?{_word(value, old)}[\w.:-]*", value)
    found = address[0] if address is not None else old
    if address is not None and re.match(r"[^\s/@]*@", value[address.end() :]):
        found = old  # It is the user, and its password follows.
    if address is not None and value[: address.start()].endswith(("@", "//")):
        # A word alone may stand in labels and images, too.
        found = ("@" if value[address.start() - 1] == "@" else "//") + found
    return Patch(ref, (found, _corrected(found, old, new)), "text")
