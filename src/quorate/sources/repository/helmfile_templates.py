"""Let helmfile evaluate one Go template, after proving that it has no side effects (decision 44)."""

import json
import os
import re
from base64 import b64decode, b64encode
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.sources.manifests.programs import NO_NETWORK, TRUST, RenderError, installed, run
from quorate.sources.repository.tree import Repository
from quorate.sources.repository.unknown_values import PREFIX, placeholder
from quorate.system.cache import cache_key, load, store

STRING = r'"(?>\\.|[^"\\\n])*+"|`[^`]*+`'
ACTION = lazy_regex(
    rf"""\{{\{{(?:-\s)?/\*.*?\*/(?:\s-)?\}}\}}|\{{\{{((?>{STRING}|(?!/\*|\}}\}})[^"'`])*+)\}}\}}|\{{\{{""", re.S
)
"""A comment, an action, or the start of something else."""
WORD = lazy_regex(
    rf"{STRING}|(?<![\w.$])(?:(tpl\s+\(\s*)?(readFile|isFile|requiredEnv)\s+({STRING})(?(1)(?=\s*\)))|([^\W\d]\w*))"
)
FIELD = lazy_regex(r"\{\{ *\.(Release|Environment)\.(Name|Namespace) *\}\}")
OWN_WORDS = (
    r'^helmfile.*error calling tpl: (template: )?(stringTemplate:)?|executing "stringTemplate" |at <[^>]{100,}>: '
)
"""The parts of a helmfile error that describe how we pass it the template."""
STAND_INS = {
    "env": 'printf "%.0s"',
    "requiredEnv": f'printf "{PREFIX}variable%.0s"',
    "fetchSecretValue": f'printf "{PREFIX}secret%.0s"',
    "expandSecretRefs": "default dict",
}
"""Replacements for the functions that read the user's variables and secrets."""


class NeedsExecError(RenderError):
    """The source may run commands, or read outside the repository."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason, TRUST)


@dataclass(frozen=True, slots=True)
class Templates:
    """Evaluates the templates of a helmfile. `assumed` collects the assumptions behind a result."""

    repository: Repository
    assumed: set[str] = field(default_factory=set)

    def evaluate(self, text: str, file: Path, data: Obj, folder: Path | None = None) -> str:
        """Return the result of a template in this file. It names other files relative to `folder`. Raises RenderError."""
        if "{{" not in (simple := FIELD.sub(lambda m: str(data.get(m[1], {}).get(m[2], m[0])), text)):
            return simple  # the commonest templates need no process
        folder, options = folder or file.parent, self.repository.options
        try:
            if options.allow_exec:
                return _evaluated(text, data, folder, user_variables(options.offline))
            helpers = "".join(self.repository.text(helper).strip() for helper in sorted(folder.glob("_*.tpl")))
            pure = self._pure((helpers if "include" in text else "") + text, folder)
            key = cache_key("helmfile", installed("helmfile"), pure, json.dumps(data))
            if (result := load(key)) is None:
                with TemporaryDirectory() as empty:
                    result = _evaluated(
                        pure, data, Path(empty), {"HELMFILE_DISABLE_INSECURE_FEATURES": "true"}
                    ).encode()
                store(key, result)
            return result.decode()
        except RenderError as error:
            reason = re.sub(OWN_WORDS, "", error.reason)
            error.reason = f"{self.repository.shown(file)}: {reason}"
            raise

    def _pure(self, text: str, folder: Path, is_nested: bool = False) -> str:
        """Return the template with the files that it reads written into it. Raises NeedsExecError.

        Only `tpl` calls a function that is not written as a word, so its argument must be a file that is checked, too.
        """

        def word(match: re.Match[str]) -> str:
            tpl, reader, literal, name = match.groups()
            if {name, reader} & {"env", "requiredEnv"}:
                self.assumed.add("its templates were rendered without environment variables; --allow-exec passes them")
            if reader == "requiredEnv" and not tpl:
                return json.dumps(placeholder(literal))
            if reader in ("readFile", "isFile") and "\\" not in literal and not is_nested:
                path = self.repository.resolve(folder, literal[1:-1])
                if reader == "isFile" and not tpl:
                    return json.dumps(path.is_file())
                content = self.repository.text(path)
                return f"{tpl or ''}b64dec {_encoded(self._pure(content, folder, True) if tpl else content)}"
            if reader or (name and name not in STAND_INS and name not in _pure_functions()):
                raise NeedsExecError(f"the template calls {reader or name}")
            return STAND_INS.get(name, match[0])

        def action(match: re.Match[str]) -> str:
            if match[0] == "{{":
                raise NeedsExecError("the template has an action that was not understood")
            if match[1] is None:  # Go ends a comment at its first */
                return "{{" + "- " * (match[0][2] == "-") + "/**/" + " -" * (match[0][-3] == "-") + "}}"
            return "{{" + WORD.sub(word, match[1]) + "}}"

        return ACTION.sub(action, text)


def user_variables(offline: bool) -> dict[str, str]:
    """Return the environment of a helmfile that the user trusts."""
    kept = {name: value for name, value in os.environ.items() if name != "KUBECONFIG"}
    return kept | (NO_NETWORK if offline else dict.fromkeys(NO_NETWORK.keys() - kept.keys(), ""))


@cache
def _pure_functions() -> frozenset[str]:
    return frozenset(Path(__file__).with_name("helmfile_functions.txt").read_text().split())


def _encoded(text: str) -> str:
    return f'"{b64encode(text.encode()).decode()}"'


def _evaluated(text: str, data: Obj, folder: Path, variables: dict[str, str]) -> str:
    """The result is the name of a release, in Base64: helmfile must not mistake it for hooks or references to secrets."""
    state = (
        f"{{{{ $text := b64dec {_encoded(text)} }}}}{{{{ $data := b64dec {_encoded(json.dumps(data, ensure_ascii=False))} }}}}"
        '\nreleases: [{chart: a/a, name: "x{{ tpl $text (fromYaml $data) | b64enc }}"}]'
    )
    command = ["helmfile", "list", "--file=-", "--environment=default", "--skip-charts", "--output=json"]
    printed = run(command, cwd=folder, stdin=state.encode(), environment=variables | {"HELMFILE_RENDER_YAML": "true"})
    try:
        return b64decode(json.loads(printed)[0]["name"][1:]).decode(errors="replace")
    except (ValueError, LookupError):
        raise RenderError("helmfile list printed no release") from None
