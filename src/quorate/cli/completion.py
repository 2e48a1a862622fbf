"""The scripts for shell completion of commands, options and names of objects."""

import click
from click.shell_completion import FishComplete, ZshComplete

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
