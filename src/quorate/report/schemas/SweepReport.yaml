description: The result of quorate rehearse with --seeds, or with several values of a parameter. All figures are simulated.
properties:
  verdict: {ref: drillVerdict, description: The worst verdict.}
  seeds:
    description: The range of seeds.
    properties:
      first: {type: integer, description: The first seed.}
      last: {type: integer, description: The last seed.}
  rows:
    description: One entry for each variant, application and drill.
    items:
      properties:
        parameters: {ref: sweepParameters}
        application: {type: string, description: The application's name.}
        workload: {ref: object, description: Its first workload.}
        environments: {ref: environments}
        drill: {type: string, description: The drill's name.}
        judgedAs: {type: string, description: The rules by which it was judged.}
        model: {ref: modelBasis}
        verdicts: {type: object, additionalProperties: {type: integer}, description: The number of seeds with each verdict.}
        longestOutageSeconds:
          description: The distribution of each seed's longest outage.
          properties:
            median: {type: number, description: The 50th percentile.}
            p95: {type: number, description: The 95th percentile.}
            worst: {type: number, description: The maximum.}
        worst:
          description: Up to three seeds that fail or are degraded, each for a different reason.
          items:
            properties:
              seed: {type: integer, description: The seed.}
              reason: {type: string, description: The reason for its verdict.}
              command: {type: string, description: The command that repeats it.}
        runs:
          description: The figures of each seed.
          items:
            properties:
              seed: {type: integer, description: The seed.}
              verdict: {ref: drillVerdict}
              availability: {type: number, nullable: true, description: The share of the time in which writes were accepted.}
              downtimeSeconds: {type: number, nullable: true, description: The total time without writes.}
              longestOutageSeconds: {type: number, nullable: true, description: The longest outage.}
              recoverySeconds: {type: number, nullable: true, description: The time until all members served again. Null if they never did.}
              dataAtRiskSeconds: {type: number, nullable: true, description: The time in which one more lost volume would have lost writes.}
              lostWrites: {type: integer, description: Acknowledged writes that were lost.}
              lostNewestWrites: {type: integer, description: Writes lost to replication lag in a failover.}
  errors:
    description: The seeds that could not be simulated.
    items:
      properties:
        parameters: {ref: sweepParameters}
        message: {type: string, description: The error.}
        seeds: {items: {type: integer}, description: The seeds with this error.}
        command: {type: string, description: The command that repeats the first.}
  environments: {ref: strings, description: The environments of the repository.}
  judged: {ref: judged}
  notJudged: {ref: notJudged}
definitions:
  sweepParameters: {type: object, additionalProperties: {type: string}, description: "The variant, e.g. replicas: '5'."}
