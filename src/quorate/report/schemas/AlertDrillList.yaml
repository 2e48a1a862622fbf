description: The drills of quorate alerts test.
properties:
  drills:
    description: "All drills, the normal operations first."
    items:
      properties:
        drill: {type: string, description: Its name.}
        about: {type: string, description: What happens.}
        normal: {type: boolean, description: "Whether it is a normal operation, in which no alert should fire."}
        synthetic: {type: boolean, description: Whether its series are generated instead of simulated.}
