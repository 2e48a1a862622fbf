description: Faults of a simulated cluster that are active, or were just injected or cleared.
properties:
  items:
    description: The faults.
    items:
      properties:
        id: {type: string, description: The ID that sim fault clear takes.}
        fault: {type: string, description: The name of the fault.}
        arguments: {type: object, description: The values of its parameters.}
        since: {ref: time, description: When it was injected.}
        until: {ref: time, nullable: true, description: When it ends. Null if it lasts until it is cleared.}
