description: The command could not do its work. The message is also printed on stderr.
properties:
  message: {type: string, description: "What is wrong, and what to do."}
