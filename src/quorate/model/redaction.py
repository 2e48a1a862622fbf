"""Remove secrets and control characters. Logs, events, annotations and names are untrusted: any pod can write them.

All output passes `sanitize` in quorate.report. Code that shortens untrusted text or takes it apart calls `redact` before it
does, because half of a URL or a value without its key is no longer recognised. Both may be applied repeatedly.

Secrets are recognised by their context (`password=`, `://user:...@`) or by their shape (a JWT). A password that stands alone
in a sentence has neither. All expressions take linear time: they start at the beginning of a word, or are bounded.
"""

import base64
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import fields, is_dataclass
from functools import lru_cache
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex

MASK = "***"
MASKED_NOTE = f"# {MASK} stands for a secret. Put its value back before you use this."

# Neither expression removes a quote or a backslash that escapes one: the quoting of a shell command must stay as it is.
_ESCAPE_SEQUENCE = lazy_regex(
    r"""(?:\x1b\[|\x9b)[0-9;:?]*[A-Za-z]|\x1b\][^\x07\x1b\n'"\\]*(?:\x07|\x1b\\(?!['"]))|\r(?=\n)"""
)
_MASKED = lazy_regex(r"""(\\['"\\])|(?:[^'"\\]|\\[^'"\\])+""")
_CONTROL = lazy_regex(
    r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff\U000e0000-\U000e007f]"
)
"""C0 but tab and newline, C1, bidirectional controls, line separators, invisible tags, and what XML or UTF-8 cannot hold."""

# -- secrets after their name

_NAME = lazy_regex(
    r"""(?<![\w.-])(?P<name>[\w.-]++)
    (?:(?P<separator>\\*+["']?\]?[ \t]{0,9}(?:=>|:=|==?|:|%3[Dd])[ \t]*+)|(?:\\*+["']?,|\n\ *+-\ |\n\ )?[ \t]*+(?<![\w.-]))""",
    re.X,
)
"""A word and what leads to its value: `a=`, `"a": `, and without a separator `--a `, `"--a", `, or the next line of a list."""
_PASSWORD = lazy_regex(
    r"""(?i:pass(?:word|wd|phrase)s?(?:[_.-]?(?:\d+|hash|old|new|plain|value|confirmation|prod|admin|root
    |db|app|primary|master|standby|replica(?:tion)?|(?:super)?user|(?:double_)?sha\d+_hex))?|passcode
    |(?:[_.-]|db|pg|require|store|key|root|admin|user)(?<!proxy_)(?:pass|pwd|pw)|masterauth)$|[a-z](?:Pass|Pwd)$
    |^(?:PG)?PASSWORD_(?!(?:FILE|FILENAME|PATH|DIR|LOCATION|NAME|REF|ENV|VAR|SOURCE|COMMAND|CMD|URL|TYPE|METHOD|MODE
    |FORMAT|ENCRYPTION|ENCODER|ALGORITHM|SCHEME|POLICY|LENGTH|HISTORY|LIFETIME|EXPIRY|TTL)$)[A-Z\d]+$""",
    re.X,
)
"""The word after PASSWORD_ in a variable says whose it is, unless it is that of a setting."""
_CREDENTIAL = lazy_regex(
    r"""(?i:(?:^(?:pass|pwd?|sig|auth)|secret(?:_value)?|_salt|token|credentials?|[_.]auth|cookie|-signature|session_?id|key[_-](?:base|data)
    |(?:api|access|secret|private|account|encryption|master|signing|license|auth|app|unseal|shared
    |azure|s3|cipher|gossip)[_.-]?key))$|[A-Z]_KEY$""",
    re.X,
)
"""Names that are also ordinary words: "invalid token: signature has expired"."""
_SECRET_NAME = lazy_regex(
    r"(?i)(?:existing|pull|tls|ssl|cert|config|password|credentials?|auth)[_.-]?secret$|^-*(?:no|ask|skip)-"
)
"""Settings that hold the name of a Secret, and flags without a value."""
_KEY_FILE = lazy_regex(r"(?!-)[\w.-]*key-?file")
_KEY = lazy_regex(r"(?!/)[A-Za-z\d+/=\s]{6,}")
"""A field with such a name has the path of a key or, in a ConfigMap, the key itself in base64."""
_SUSPECT = lazy_regex(r"(?i)passw|pwd|secret|token(?![a-z])|credential|private|key(?![a-z])")
_VALUE = lazy_regex(
    r"""\[?b?(?P<quote>\\*+["'])(?![\s,;)])(?P<quoted>(?>''(?=\w)|(?!(?P=quote))(?:\\.|.))*+)
    |(?P<bare>(?>[^\s"'`,;&\\]|["'`](?=\w)|\\(?![\\"'n])|[,;&](?![\s"']|$|[\w. -]{1,40}[=:]))++)""",
    re.X,
)
_NO_SECRET = lazy_regex(
    r"""-?\$[({]|-?\$[A-Z_][A-Z\d_]*\b|\$[a-z_]+$|\.spec\.|<[\w -]+>|\{\{|[*.…|>\[{(=-]*$|\[?(?:\*\*\*|REDACTED|FILTERED)[\]*]*$
    |/(?:etc|var|run|home|mnt|opt)/
    |(?:[A-Z]+_)*(?:PASSWORD|TOKEN|SECRET|KEY|VALUE|NEW)$|(?i:true|false|yes|no|on|off|(?:en|dis)abled|none|null|nil|required|missing|invalid)$""",
    re.X,
)
"""References, placeholders and switches."""
_PROSE = lazy_regex(
    r"""(?:[45]\d\d|a|an|the|it|its|is|was|has|not|must|cannot|can|could|field|failed|error|expired|malformed
    |signature|secrets?
    |unexpected|unable|permission|password|authentication|access|connection|context|open|read|dial|get|post|put|patch|delete
    |please|empty|unauthorized|forbidden|denied|incorrect|wrong|fatal|pq|rpc|eof|set|exec|eacces)(?![\w@#$%!+/=-])
    |[a-z]+\ (?:the|an?|it|its|them)\ |[{\[-]""",
    re.X | re.I,
)
"""How a message continues after "...password: "."""
_NO_VALUE = lazy_regex(r"""\{\\*["'}]|(?<=:)\d{2,5}(?![\w@!#%+=-])|\d+/\d+ """)
"""What follows a host, a workload or a field that is called "auth" or "secret": a map of JSON, a port, "0/3 ready"."""
_SENTENCE = lazy_regex(r"[A-Za-z][a-z]{0,14}[,:;]? (?![\w.-]+[=:])|\S{1,80} (?:is|was|has|does|not|cannot|failed)\b")
_LAST_WORD = lazy_regex(r"""(?m)(?:"[^\n"]*+"|'[^\n']*+'|\S++)[ \t\r]*+$""")
_YAML_KEY = lazy_regex(
    r"""(?m)^(?:[ -]*+name:\ ["']?(?P<variable>[\w.-]++)["']?\n(?=\ ++value:))?
    (?P<indent>[ -]*+)["']?(?P<name>[\w.-]++)["']?:(?P<properties>(?>\ ++[!&]\S++)*+)\ *+
    (?P<block>[|>][-+\d]{0,2}\ *+(?=\#|$))?(?:\#.*+)?""",
    re.X,
)
"""A key with its tag, anchor, block indicator and comment. The `value` of a container's variable comes with its name."""
_YAML_LINE = lazy_regex(r"\n++(?P<indent> *+)(?P<quoted>.*)")
_YAML_SCALAR = lazy_regex(r"""(?m)(?:["'].*["']|[^\s#{\[]\S*+(?<!:))$""")
"""A quoted string or one word: not a map, a list or a sentence."""

# -- secrets in a fixed place, and of a known shape

_ARGUMENT = r"""(?:\\?["'](?P<quoted>[^\n"']+)|(?P<bare>[^\s"'-][^\s"']*))"""
_NEXT = r"""(?:\\?["'], ?|\n *+- | +)"""
"""Between two arguments: on a command line, or in a list of JSON or YAML."""
_OPTION = r"""(?:[^\n|;]|\n {0,40}+- ){0,200}?(?<=[ "'])"""
"""From a program to one of its options."""
_NO_WORD = r"""(?=[^\s"']{0,40}\d)(?P<bare>[A-Za-z\d][^\s"'/.:=-]{5,})(?![^\s"'])"""
"""Where prose could also follow, only a value that has a digit and is not a name or path counts."""
_LOGIN = r"""["']?[^\s:"']{1,64}:(?P<bare>[^\s"']+)"""
"""USER:PASSWORD as an argument."""
_OPTIONS = r"(?: +-\S{1,80}){0,5}"
_RANDOM = r"""(?=[^\s"']{0,80}[\d=])(?P<bare>[\w+/=-]{6,})"""
"""A generated key, where a word or a switch could also follow."""
_FORMS = (
    # URLs, also those that were cut off, and the connection strings of Go and Oracle.
    ("://", r"""://[^\s:/"']{0,128}:(?!\d+[/,?])(?P<bare>[^\s"]{1,256}?)@(?![^\s"@?,=]{0,64}@)"""),
    ("://", r"""://[^\s:/"'\[@]{0,128}:(?P<bare>[^\s\d"@/$<{][^\s"@/]{0,256}?)(?:\.\.\.|…)"""),
    ("://", r"://(?P<bare>[\w-]{20,256})@"),
    (
        "@",
        r"""(?<![\w.:/-])[\w.-]++:(?!//|\d+,|oracle:)(?P<bare>[^\s"]{1,128}?)@(?:tcp6?\(|unix\(|\(|/|(?!sha\d)[\w.-]+(?::\d|/\w))""",
    ),
    ("oracle:", r"oracle:\w+:\w+/(?P<bare>[^\s@]{1,128})@"),
    (
        "hook",
        r"(?:hooks\.slack\.com/\w+|discord(?:app)?\.com/api/webhooks|webhook\.office\.com/\w+)/(?P<bare>[\w/@-]{16,})",
    ),
    ("telegram", r"/bot\d+:(?P<bare>[\w-]{16,})"),
    ("key=", r"[?&]key=(?P<bare>[\w-]{8,})"),
    # HTTP headers
    (
        "authorization",
        r"""(?i)authorization\\?["']?[=:] ?\[?\\?["']?(?:basic|bearer|token|apikey|negotiate|digest) (?P<bare>[^\s"'\]]+)""",
    ),
    ("authorization", r"""(?i)authorization\\?["']?[=:] ?\[?\\?["']?(?=[a-z]*[\d_.=-]\S)(?P<bare>[\w.+/=-]{8,})"""),
    ("bearer ", r"(?i)\bbearer (?=[a-z]{16}|[a-z]*[\d_.~+/=-]\w)(?!token-|auth)(?P<bare>[\w.~+/=-]{6,})"),
    ("cookie", r"""(?i)\bcookie["']?: ?["']?(?P<quoted>[\w.-]+=[^\n"']+)"""),
    # SQL, Redis, XML, and sentences
    (
        "password",
        r"""(?i)password(?: for [^\s=]{1,80} ?=| is| was| to)?[ (]{1,3}[NE]?\\?["'](?![\s,;)])(?P<quoted>(?:[^\n"']|'')+)""",
    ),
    (
        "password",
        r"""(?i)(?:(?:with|using|wrong|invalid|bad) password|password (?:is|was)) (?=[a-z]*[\d_!@#-]\w)(?P<bare>[^\s"',;]+)""",
    ),
    (
        "identified ",
        rf"(?i)(?<!revision )identified (?:with \S{{1,64}} )?(?:by|as) (?:password )?(?=\\?[\"']){_ARGUMENT}",
    ),
    (
        "pass",
        rf"(?i)\b(?:requirepass|sentinel-pass|auth-pass [\w.-]+)(?:[\"'],?)? +(?!(?:is|in|and|or|of|to)\b){_ARGUMENT}",
    ),
    ("auth", rf"\b(?:masterauth|AUTH(?= \S+$|[\"'] ))(?:[\"'],?)? +(?!(?:is|in|and|or|of|to|failed)\b){_ARGUMENT}"),
    ("auth", rf"""\bAUTH"? "?[\w-]+"? "?{_NO_WORD}"""),
    *(
        (hint, rf"(?i)(?:password|bindpw|(?<!revision )identified by|unseal key \d+:)[ \t]+{_NO_WORD}")
        for hint in ("password", "bindpw", "identified by", "unseal key")
    ),
    ("password", rf"(?i)password (?:is generated )?for [^\n:]{{1,60}}?(?: is:?|:) {_NO_WORD}"),
    ("password", r"(?i)password: [|>]-?\n +(?P<bare>\S+)"),
    ("cannot decode", r"cannot decode !!\w+ `(?P<quoted>[^\n`]+)` as a"),  # a YAML error quotes a value without its key
    (":5432:", r"(?m):5432:[\w*-]+:[\w*-]+:(?P<bare>\S+)$"),
    ('" "', r"""(?m)^ *"[\w.@-]{1,64}" "(?P<quoted>[^\n"]+)"$"""),  # a line of a connection pooler's auth file
    (
        "user_",
        r"""(?<![\w.-])user_[\w-]{1,64}="(?P<quoted>[^\n"]+)"(?=(?:\s+\w{1,64}="[^\n"]{0,128}"){0,20};)""",
    ),  # JAAS
    ("auth", r"""\bAUTH(?:\\ | (?=[^\n\\]{1,200}\\r))(?:[\w-]{1,64}\\? )?(?P<bare>[^\s"'\\]+)(?![^"'\\\n])"""),
    ("password $", r"(?i)password (?P<tag>\$\w{0,20}\$)(?P<quoted>.{1,256}?)(?P=tag)"),
    *(
        (hint, r"""(?i)(?:auth|password)\( ?["'][^\n"']{1,128}["'], ?["'](?P<quoted>[^\n"']+)""")
        for hint in ("auth(", "password(")
    ),
    ("encrypt", rf"""(?:(?<![\w.-])encrypt["']? ?[=:] ?(?=["'])|(?<![\w-])--?encrypt[= ])["']?{_RANDOM}"""),
    ("</", r"(?i)<[\w.:-]{0,40}(?:password|secret|token|api_?key)>(?P<quoted>[^<\n]+)</"),
    # Variables of a container, as JSON, YAML and Go write them
    (
        "value",
        r"(?:PASS|PWD|SECRET|TOKEN|_KEY|_AUTH|(?i:passw(?:or)?d|authorization|api-key))"
        rf"""\\?["']?,?[\s+-]{{0,40}}\\?["']?[Vv]alue\\?["']?[:=] ?(?!,)(?:Basic |Bearer )?{_ARGUMENT}""",
    ),
    # Short options
    ("-p", rf"""\b(?:mysql|mariadb)[\w-]{{0,12}}(?=[\s"']){_OPTION}-p(?!\\?["'],){_ARGUMENT}"""),
    (
        "-p",
        rf"\b(?:sshpass|mongo\w{{0,8}}|login|cqlsh|cypher-shell)\b{_OPTION}-p{_NEXT}?(?!\\?[\"']?[{{\[/]){_ARGUMENT}",
    ),
    ("-a", rf"\b(?:redis|valkey|keydb)-cli\b{_OPTION}-a{_NEXT}{_ARGUMENT}"),
    ("sqlcmd", rf"\bsqlcmd\b{_OPTION}-P{_NEXT}?{_ARGUMENT}"),
    ("ldap", rf"\bldap(?:search|whoami|add|modify)\b{_OPTION}-w{_NEXT}{_ARGUMENT}"),
    ("rabbitmqctl", rf"\b(?:add_user|change_password|authenticate_user) \S+ {_ARGUMENT}"),
    ("sqlplus", r"\bsqlplus (?:-\w+ )?\w+/(?P<bare>[^\s@]+)"),
    *(
        (program, rf"\b{program}\b{_OPTION}(?:-[a-zA-Z]{{0,6}}u{_NEXT}?|--user(?:=|{_NEXT})){_LOGIN}")
        for program in ("curl", "etcdctl")
    ),
    # Arguments in a fixed place
    *((words, rf"\b{words} +{_LOGIN}") for words in ("user add", "stats auth")),
    *(
        (words, rf"\b{words}{_OPTIONS}(?: +[^\s|;&]{{1,200}}){{{before}}} +(?![|;&>]){_ARGUMENT}")
        for words, before in (("alias set", 3), ("config host add", 3), ("admin user add", 2))
    ),
    ("operator unseal", rf"""\boperator unseal{_OPTIONS} +["']?{_RANDOM}"""),
    (
        "-stdin",
        r"""\b(?:echo|printf)(?: -n| ["']?%s["']?)? ["']?(?P<quoted>[^\n"'|]{1,256}?)"""
        r"""["']? ?\|[^\n|;]{0,200}--password-stdin""",
    ),
    # Private keys: whole, cut off, or a line of one
    (
        "private key",
        r"-----BEGIN [A-Z ]{0,20}PRIVATE KEY[A-Z ]{0,6}-----(?>\s|\\n)*+(?P<quoted>(?:[^-\"']|-(?!----))+)",
    ),
    (
        "",
        r"(?<![\w+/=.-])(?=\S{64})(?=[\w+]{0,40}[A-Z][\w+/]{0,40}[a-z])(?P<bare>[A-Za-z\d+/]{64}(?:[A-Za-z\d+/]{6})?)(?![\w+/=.-])",
    ),
    # Copies of objects that Helm and operators keep in base64: gzip (also encoded twice), zip, JSON, YAML
    *(
        (start.lower(), rf"(?<![\w+/-])(?P<bare>{start}[\w+/-]{{24,}}+=*)")
        for start in ("H4sI", "SDRzSU", "UEsDB", "eyJ", "W3si", "YXBpVmVyc2lvbj")
    ),
    # JWTs, hashes of passwords, and tokens with the prefix of their issuer
    ("eyj", r"(?<![\w-])(?P<bare>eyJ[\w-]{8,}+\.[\w.-]*)"),
    ("$", r"(?P<bare>(?:\$2[aby]\$\d\d\$|\$argon2id?\$|SCRAM-SHA-256\$)[\w./+=$:,]{20,})"),
    ("ia", r"\b(?P<bare>A[KS]IA[A-Z\d]{16})\b"),
    (
        "",
        r"(?<![\w-])(?P<bare>(?:gh[pousr]_|github_pat_|glpat-|glsa_|xox[abeprs]-|AIza|ya29\.|[sr]k_live_|sk-(?=[\w-]{0,20}[A-Z])|hv[sb]\.|SG\.|dckr_pat_)[\w.-]{16,})",
    ),
)
_PATTERNS = tuple((hint, lazy_regex(pattern)) for hint, pattern in _FORMS)
"""(what the text in lower case must contain, expression). Most text needs none of them compiled."""

_ELEMENT = r"<(?P<name>[\w.:-]{1,80}+)(?:\s[^<>]{0,200})?(?<!/)>"
_PROPERTY = r"<name>(?P<name>[\w.-]{1,200}+)</name>\s*+<value>"
_CONTENTS = (r"<!\[CDATA\[(?P<quoted>(?s:.){1,256}?)\]\]>", r"(?P<quoted>[^<\s]++(?>\s++[^<\s]++)*+)\s*+</")
_NAMED_PATTERNS = (
    *(("</", lazy_regex(rf"{start}\s*+{content}")) for start in (_ELEMENT, _PROPERTY) for content in _CONTENTS),
    ("{", lazy_regex(r'\{(?P<name>\w{1,80}+),\s*+(?:<<)?"(?P<quoted>[^\n"]++)"')),
)
"""Settings in XML and in Erlang, with a hint as above. The group "name" decides whether the value is a secret."""

_ACL_RULES = (
    rf"(?im)(?:\bsetuser\b|\buser{_NEXT}[\"']?[^\s\"']{{1,64}}{_NEXT}[\"']?o(?:n|ff)\b|^user \S+(?= [>~&+]))"
    r"(?>.|\n *+- )*+"
)
_SECTIONS = tuple(
    (hint, lazy_regex(section), lazy_regex(secret))
    for hint, section, secret in (
        (">", _ACL_RULES, r"""(?<=[ "'])>(?![>&]|/dev/)(?P<bare>(?:[^\s"'\\]|\\(?![nr"']))+)"""),
        ("tokens", r"""\btokens["']?[ =:]{0,3}\{[^{}]*+""", r'[=:] *+"(?P<quoted>[^\n"]++)"'),
        ("jetstream", r"""\bjetstream["']?[ =:]{0,3}\{[^{}]*+""", rf"""\b(?:prev_)?key["']? ?[=:] *+{_ARGUMENT}"""),
    )
)
"""(hint, a part of a configuration, each secret in it), for values that only their surroundings show to be secrets."""
_NAME_HINT = lazy_regex("pass|pw|secret|token|key|auth|credential|cookie|sig|session|salt")

# -- secrets in a copy of an object, such as kubectl's last-applied-configuration

MAX_NESTING = 3
"""Levels of JSON within JSON that are searched: a message quotes a patch that has an annotation that has a file."""
_BETWEEN_QUOTES = lazy_regex(r'(?>[^"\\\n]|\\.)++')
_JSON_CHARACTER = lazy_regex(r'\\u(?P<code>[0-9a-fA-F]{4})|\\(?P<letter>["\\/nrt])|.')
_JSON_ESCAPES = {"n": "\n", "r": "\r", "t": "\t"}
_SECRET_MANIFEST = lazy_regex(r"""(?m)^[ -]*+kind: ["']?Secret["']? *$""")
_SECRET_DATA = lazy_regex(r"(?m)^[ -]*+(?:data|stringData):")


def sanitize(text: str) -> str:
    """Return the text without secrets and control characters. Tabs and newlines stay."""
    return redact(printable(text))


def printable(text: str) -> str:
    """Remove escape sequences, and replace other control characters but tab and newline with U+FFFD."""
    return text if text.replace("\n", "").isprintable() else _CONTROL.sub("\ufffd", _ESCAPE_SEQUENCE.sub("", text))


def redact(text: str) -> str:
    """Replace passwords, tokens and keys with MASK. Quotes stay, so that JSON and shell commands keep their structure."""
    return _redact_cached(text) if len(text) <= 2000 else _redact(text)


def sanitize_code(code: str, *, is_command: bool = True) -> str:
    """Sanitize what people paste. A command that loses a secret is commented out: it would overwrite the secret with MASK."""
    text = printable(code)
    if (masked := redact(text)) == text:
        return text
    return "\n".join((MASKED_NOTE, *(f"# {line}" if is_command else line for line in masked.split("\n"))))


def sanitize_data(value: Any, name: str = "") -> Any:
    """Return dicts, dataclasses, lists and scalars as plain data, with every key and string sanitized. `name`: the value's key."""
    if isinstance(value, str):
        return _sanitized_cached(value, name) if len(value) <= 2000 else _sanitized(value, name)
    if value is None or isinstance(value, int):
        return value
    if not isinstance(value, dict | list) and is_dataclass(value):
        value = {field.name: getattr(value, field.name) for field in fields(value)}
    if isinstance(value, Mapping):
        variable = value.get("name")  # as in the env of a container
        return {
            _sanitized_key(key): sanitize_data(
                item, variable if key == "value" and isinstance(variable, str) else str(key)
            )
            for key, item in value.items()
        }
    if isinstance(value, list | tuple):
        if name in ("command", "args") and all(isinstance(item, str) and "\n" not in item for item in value):
            value = redact("\n- ".join(value)).split("\n- ") if value else ()  # ["redis-cli", "-a", "a"]
        flags = (
            item if isinstance(item, str) and _is_flag(item) else name for item in (name, *value)
        )  # ["--password", "a"]
        return [sanitize_data(item, flag) for item, flag in zip(value, flags, strict=False)]
    return value


def without_opaque_data(value: Any) -> Any:
    """Mask the parts of an object, and of copies within it, in which no secret is recognised: a Secret's values, and binaryData.

    Their keys stay. The result still needs `sanitize_data`.
    """
    if isinstance(value, str):
        if _SECRET_MANIFEST.search(value) and _SECRET_DATA.search(value):
            return MASK
        return _within_json(value, without_opaque_data)
    if isinstance(value, list):
        return [without_opaque_data(item) for item in value]
    if not isinstance(value, dict):
        return value
    result = {key: without_opaque_data(item) for key, item in value.items()}
    for field in ("data", "stringData") if value.get("kind") == "Secret" else ("binaryData",):
        if isinstance(value.get(field), dict):
            result[field] = {key: MASK if item else item for key, item in value[field].items()}
    return result


def _within_json(text: str, mask: Callable[[Any], Any]) -> str:
    """Apply `mask` to the data of a text that is a JSON object or array. A text in which it finds nothing stays as it is."""
    if not text.lstrip().startswith(("{", "[")):
        return text
    try:
        data = orjson.loads(text)
        masked = mask(data)
        return text if masked == data else orjson.dumps(masked).decode()
    except orjson.JSONDecodeError:
        return text
    except (RecursionError, orjson.JSONEncodeError):  # nested too deeply to be searched
        return MASK


def _sanitized(text: str, name: str) -> str:
    if is_secret(name, text):
        return MASK
    if name == "commands":
        return sanitize_code(text)
    return sanitize(_within_json(text, sanitize_data))


_sanitized_cached = lru_cache(maxsize=4096)(_sanitized)
_sanitized_key = lru_cache(maxsize=1024, typed=True)(sanitize_data)


def is_secret(name: str, value: str) -> bool:
    """Whether a variable or field of this name holds a secret, and not a reference to one."""
    if name.endswith("file") and _KEY_FILE.fullmatch(name):
        return bool(_KEY.fullmatch(value))
    return (_is_secret_name(name) or name.lower() == "authorization") and not _NO_SECRET.match(value)


def may_be_secret(name: str, *values: str) -> bool:
    """Whether a setting must not be quoted apart from its name ("changed from a to b"), where `redact` would not know it."""
    return bool(_SUSPECT.search(name)) or _is_secret_name(name) or any(redact(value) != value for value in values)


@lru_cache(maxsize=4096)
def _is_secret_name(name: str) -> bool:
    end = name[-40:]
    return bool(_NAME_HINT.search(end.lower()) and (_PASSWORD.search(end) or _CREDENTIAL.search(end))) and not (
        _SECRET_NAME.search(end)
    )


def _redact(text: str) -> str:
    parts, position = list[str](), 0
    for start, end in sorted(_secrets(text)):
        if end > position:
            start = max(start, position)
            parts += (text[position:start], _MASKED.sub(lambda match: match[1] or MASK, text[start:end]))
            position = end
    return "".join((*parts, text[position:]))


_redact_cached = lru_cache(maxsize=4096)(_redact)


def _secrets(text: str, nesting: int = 0) -> Iterator[tuple[int, int]]:
    """Yield the start and the end of each secret. They may overlap."""
    if nesting < MAX_NESTING and "\\" in text and '"' in text:
        yield from _escaped_secrets(text, nesting)
    lower = text.lower()
    for pattern in [pattern for hint, pattern in _PATTERNS if hint in lower]:
        for match in pattern.finditer(text):
            yield from _value_span(match)
    yield from _section_secrets(text, lower)
    if not _NAME_HINT.search(lower):
        return
    yield from _named_secrets(text)
    yield from _yaml_secrets(text)
    position = 0
    for name in _NAME.finditer(text):
        is_new = name.end() >= position
        if is_new and _is_secret_name(name["name"]) and _has_value(name) and (value := _VALUE.match(text, name.end())):
            position = value.end()
            yield from _value_span(value)


def _section_secrets(text: str, lower: str) -> Iterator[tuple[int, int]]:
    for hint, section, secret in _SECTIONS:
        for part in section.finditer(text) if hint in lower else ():
            for match in secret.finditer(text, *part.span()):
                yield from _value_span(match)


def _named_secrets(text: str) -> Iterator[tuple[int, int]]:
    for hint, pattern in _NAMED_PATTERNS:
        for match in pattern.finditer(text) if hint in text else ():
            if _is_secret_name(match["name"]):
                yield from _value_span(match)


def _escaped_secrets(text: str, nesting: int) -> Iterator[tuple[int, int]]:
    """Yield the secrets that the escapes of JSON strings hide. Go also escapes "<", ">" and "&"."""
    for string in _BETWEEN_QUOTES.finditer(text):
        if "\\" not in string[0] or not text.endswith('"', 0, string.start()):
            continue
        characters = list(_JSON_CHARACTER.finditer(text, *string.span()))
        for start, end in _secrets("".join(map(_unescaped, characters)), nesting + 1):
            yield characters[start].start(), characters[end - 1].end()


def _unescaped(character: re.Match[str]) -> str:
    if character["code"]:
        return chr(int(character["code"], 16))
    if letter := character["letter"]:
        return _JSON_ESCAPES.get(letter, letter)
    return character[0]


def _yaml_secrets(text: str) -> Iterator[tuple[int, int]]:
    """Yield the values that do not directly follow their key: after a tag or an anchor, on the next line, or in a block."""
    position = 0
    while key := _YAML_KEY.search(text, position):
        position = key.end()
        if not _is_secret_name(key["variable"] or key["name"]):
            continue
        if key["properties"] and (value := _VALUE.match(text, position)):
            yield from _value_span(value)
        while (line := _YAML_LINE.match(text, position)) and len(line["indent"]) > len(key["indent"]):
            if not (key["block"] or _YAML_SCALAR.match(line["quoted"])):
                break
            position = line.end()
            yield from _value_span(line)


def _is_flag(word: str) -> bool:
    return word.startswith("-") and "=" not in word and word != "--secret"  # that one takes the name of a Secret


def _has_value(name: re.Match[str]) -> bool:
    """Whether the name of a secret is followed by its value, and not by the rest of a sentence."""
    text, separator, end = name.string, name["separator"], name.end()
    if separator is None:
        return (_is_flag(name["name"]) and not text.startswith("-", end)) or _is_directive(name)
    if not _PASSWORD.search(name["name"][-40:]) and _NO_VALUE.match(text, end):
        return False
    if separator == "=" and " set image " in text[max(0, end - 200) : end] and "kubectl" in text:
        return False  # CONTAINER=IMAGE
    if separator.strip() == ":" and text[name.start() - 1 : name.start()] == "/":
        return False  # StatefulSet/vault-token: ...
    if separator.endswith(" ") and not text.startswith(("'", '"', "['", '["'), end):
        if name["name"] == "credentials":
            return False  # many errors begin so; the credentials themselves are not one word
        return not (
            _PROSE.match(text, end) or (not _PASSWORD.search(name["name"][-40:]) and _SENTENCE.match(text, end))
        )
    return True


def _is_directive(name: re.Match[str]) -> bool:
    """Whether the name of a password and one value make up a line of a configuration file: "tls-key-file-pass a"."""
    text, start, end = name.string, name.start(), name.end()
    before = text[max(0, start - 40) : start].rstrip(" \t")
    is_first = before.endswith("\n") or (not before and start <= 40)
    word = name["name"][-40:]
    is_setting = word.islower() and not word.isalpha() and _PASSWORD.search(word) and "\n" not in name[0]
    return bool(is_first and is_setting and _LAST_WORD.match(text, end) and not _PROSE.match(text, end))


def _value_span(match: re.Match[str]) -> Iterator[tuple[int, int]]:
    """Yield the place of the group "quoted" or "bare", unless it is no secret. Punctuation after a bare value is not part of it."""
    groups = match.groupdict()
    group = "bare" if groups.get("quoted") is None else "quoted"
    value = groups[group].rstrip(".,:;)]}" if group == "bare" else "\\")
    if not _NO_SECRET.match(value):
        yield match.start(group), match.start(group) + len(value)


LONGEST_VALUE = 20_000
"""Longer values are keys, bundles and releases of Helm, which name no server."""
_WORD = lazy_regex(r".{0,7}|[a-z_.-]{8,20}")


class SecretValues:
    """The values of Secrets, kept apart from the objects: it has no text form, and no encoder knows it.

    A diagnosis compares the addresses in them with the Services.
    """

    def __init__(self) -> None:
        self._values: dict[tuple[str, str], dict[str, str]] = {}
        self._passwords: dict[str, set[str]] = {}

    def __bool__(self) -> bool:
        return bool(self._values)

    def add(self, secret: Obj) -> None:
        """Keep the texts of a Secret as it was read, however malformed it is."""
        meta, data, plain = secret["metadata"], secret.get("data"), secret.get("stringData")
        values = {str(k): str(v) for k, v in plain.items()} if isinstance(plain, dict) else {}
        for key, encoded in data.items() if isinstance(data, dict) else ():
            with suppress(ValueError):
                values.setdefault(str(key), base64.b64decode(str(encoded), validate=True).decode())
        if kept := {key: value for key, value in values.items() if 0 < len(value) <= LONGEST_VALUE}:
            namespace = str(meta.get("namespace") or "default")
            self._values[namespace, str(meta.get("name"))] = kept
            found = [value.strip() for key, value in kept.items() if _is_secret_name(key)]
            found += [value[start:end] for value in kept.values() for start, end in _secrets(value)]
            # "postgres" is a word in logs, too.
            self._passwords.setdefault(namespace, set()).update(w for w in found if not _WORD.fullmatch(w))

    def masked(self, namespace: str, lines: Sequence[str]) -> Sequence[str]:
        """Return the lines without the passwords of a namespace, also where they stand alone."""
        for password in sorted(self._passwords.get(namespace, ()), key=len, reverse=True):
            lines = [line.replace(password, MASK) for line in lines]
        return lines

    def of(self, namespace: str, name: str) -> dict[str, str]:
        """Return the values by key; empty if they were not read. Never show them."""
        return self._values.get((namespace, name), {})
