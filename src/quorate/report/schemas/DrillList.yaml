description: The result of quorate rehearse --list or --explain.
properties:
  drills:
    description: The drills, in the order in which they run.
    items:
      properties:
        name: {type: string, description: The value for --drill.}
        about: {type: string, description: What happens.}
        planned: {type: boolean, description: Whether it is planned work rather than a failure.}
        default: {type: boolean, description: Whether it runs without --drill.}
        steps: {ref: strings, description: "Its steps, in order."}
