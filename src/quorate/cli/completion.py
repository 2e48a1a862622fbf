"""quorate completion: print the script for shell completion of commands, options and names of objects."""

import click
from click.shell_completion import FishComplete, ZshComplete

from quorate.cli.parsing import OneOf, argument, command
from quorate.report.output import echo

EPILOG = """\
Examples:
  source <(quorate completion bash)                                        in this shell
  quorate completion bash > ~/.local/share/bash-completion/completions/quorate   in every new shell
  quorate completion zsh > "${fpath[1]}/_quorate"
  quorate completion fish > ~/.config/fish/completions/quorate.fish

Kinds, workloads, namespaces and contexts are completed from the cluster or dump that the command line selects
(--kubeconfig, --context, -n, --dump). If a cluster does not respond within two seconds, nothing is completed.
"""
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
SHELLS = ("bash", "zsh", "fish")


@command(EPILOG)
@argument("shell", type=OneOf("shell", *SHELLS), help="bash, zsh or fish.")
def completion(shell: str) -> None:
    """Print the completion script of a shell."""
    program = click.get_current_context().find_root().command
    of_click = ZshComplete if shell == "zsh" else FishComplete
    echo(BASH if shell == "bash" else of_click(program, {}, "quorate", "_QUORATE_COMPLETE").source(), redact=False)
