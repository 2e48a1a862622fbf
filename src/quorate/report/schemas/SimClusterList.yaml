description: The simulated clusters that sim up has started or sim down has stopped.
properties:
  items:
    description: The clusters.
    items:
      properties:
        context: {type: string, description: The name of its kubeconfig context.}
        kubeconfig: {type: string, description: The path of its kubeconfig.}
        url: {type: string, optional: true, description: "Its API server, if it runs."}
        dnsPort: {type: integer, optional: true, nullable: true, description: The port of --dns.}
