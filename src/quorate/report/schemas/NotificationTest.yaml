description: The result of quorate alerts notify.
properties:
  deliveries:
    description: One entry for each destination.
    items:
      properties:
        destination: {type: string, description: "The destination, without secrets."}
        sent: {type: boolean, description: Whether it accepted the message.}
        error: {type: string, description: Why delivery failed. Empty if it succeeded.}
