"""Accept the old names of renamed options. They are hidden from --help and completion."""

RENAMED = {
    "--authorization": "--authorization-mode",
    "--data": "--data-dir",
    "--node-monitor-grace": "--node-monitor-grace-period",
}


def with_current_names(words: list[str]) -> list[str]:
    return [_current(word) for word in words]


def _current(argument: str) -> str:
    name, sign, value = argument.partition("=")
    return f"{RENAMED.get(name, name)}{sign}{value}"
