description: The clock of a simulated cluster.
properties:
  now: {ref: time, description: The simulated time.}
  speed: {type: number, description: Simulated seconds per real second.}
