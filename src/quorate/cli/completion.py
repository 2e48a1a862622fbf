"""The scripts for shell completion of commands, options and names of objects."""

import click
from click.shell_completion import FishComplete, ShellComplete, ZshComplete

BASH = """\
_quorate() {
    local IFS=$'\\n'
    COMPREPLY=($(COMP_WORDS="${COMP_WORDS[*]}" COMP_CWORD=$COMP_CWORD _QUORATE_COMPLETE=bash_complete "$1" 2>/dev/null |
        sed -n 's/^plain,//p'))
    [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == */ ]] && compopt -o nospace
    return 0
}
complete -o default -F _quorate quorate"""
"""Unlike click's own script, it adds no space after "statefulset/" and prints nothing if something fails."""


def script(program: click.Command, shell: str, variable: str) -> str:
    """Return the script for "bash", "zsh" or "fish". It calls the program with the environment variable set."""
    of_click = ZshComplete if shell == "zsh" else FishComplete
    return BASH if shell == "bash" else of_click(program, {}, "quorate", variable).source()


def for_kubectl(program: click.Command, words: list[str]) -> str:
    """Return the candidates for the last word as kubectl expects them of a plugin: one on each line, then Cobra's directive."""
    *typed, incomplete = words or [""]
    items = ShellComplete(program, {}, "quorate", "").get_completions(typed, incomplete)
    plain = [item for item in items if item.type == "plain"]
    no_space, no_files = 2 * any(item.value.endswith("/") for item in plain), 4 * bool(plain)
    return "\n".join([*(f"{item.value}\t{item.help or ''}".rstrip() for item in plain), f":{no_space | no_files}"])
