description: Faults that can be injected into a simulated cluster.
properties:
  items:
    description: The faults, by name.
    items:
      properties:
        name: {type: string, description: The name that sim fault inject takes.}
        about: {type: string, description: What happens.}
        story: {type: string, description: The real problem that it simulates.}
        examples: {ref: strings, description: Command lines.}
        parameters:
          description: Its parameters.
          items:
            properties:
              name: {type: string, description: Its name.}
              about: {type: string, description: What it means.}
              type: {enum: [text, number, duration], description: The type of its value.}
              default: {description: Its default value; null if it is required.}
              required: {type: boolean, description: Whether it must be given.}
