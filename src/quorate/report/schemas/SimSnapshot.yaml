description: A snapshot of a simulated cluster that was saved or restored.
properties:
  file: {type: string, description: Its path.}
  objects: {type: integer, description: The number of objects in it.}
  revision: {type: integer, description: The cluster's resourceVersion.}
