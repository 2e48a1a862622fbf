description: The result of quorate alerts silence.
properties:
  selected: {items: {ref: object}, description: The StatefulSets to silence.}
  silenced: {items: {ref: object}, description: Those that were silenced when the command ended.}
  commandExitCode: {type: integer, nullable: true, description: The exit code of the wrapped command. Null in a dry run.}
  endsInSeconds: {type: integer, description: How long the silences last after the command.}
