"""quorate mcp: serve read-only tools to AI assistants."""

import signal
from importlib.util import find_spec

import click

from quorate.cli.inputs import input_options
from quorate.cli.parsing import command, flag, refuse_if
from quorate.inputs.given import Input

EPILOG = """\
The assistant starts this command and talks to it on stdin and stdout. Its tools are audit, status, diagnose, rehearse, what_if
and evidence. They read only what the options select, change nothing, and mask secrets.

Examples:
  quorate mcp --context prod               a cluster, any namespace
  quorate mcp --context prod -n shop       only this namespace
  quorate mcp --context prod --exec        status also asks the databases
  quorate mcp . --offline                  a repository; pull no charts
  quorate mcp --dump incidents/            the dumps in a folder

Exit code: 0 the assistant has disconnected, 2 an error.
"""


@command(EPILOG)
@flag(
    "--exec/--no-exec",
    "query_members",
    default=False,
    help="Let the tools status and audit run fixed, read-only queries in pods. Not related to --allow-exec.",
)
@input_options(prefer_paths=True)
def mcp(given: Input) -> int:
    """Serve read-only tools to AI assistants, by the Model Context Protocol."""
    refuse_if(find_spec("mcp") is None, "this command needs the MCP SDK: install Quorate with its extra, quorate[mcp]")
    import asyncio

    from quorate.mcp.limits import confined
    from quorate.mcp.server import serve

    served = confined(given)
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # or Ctrl-C waits for the SDK's thread that reads stdin
    asyncio.run(serve(served, click.get_current_context().params["software_dir"]))
    return 0
