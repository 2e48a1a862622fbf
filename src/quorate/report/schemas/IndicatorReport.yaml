description: The result of quorate alerts indicators.
properties:
  source: {type: string, description: "The cluster, dump, manifests or Prometheus that was read."}
  indicators:
    description: All health indicators.
    items:
      properties:
        id: {type: string, description: "Its name, e.g. replication-lag."}
        target: {type: string, description: "The target, in words."}
        result: {enum: [missed, met, measured, no-data, unknown], description: "The verdict. Measured means that there is no numeric target."}
        measures: {type: string, description: What a value means.}
        unit: {enum: [ratio, seconds, count, per-second, factor], description: The unit of the values.}
        values:
          description: "The values, worst first."
          items:
            properties:
              subject: {type: string, description: "What was measured, in words."}
              object: {ref: object, nullable: true, description: The workload. Null if the value is about something else.}
              value: {type: number, nullable: true, description: "Null if it is infinite, as for a backup that never succeeded."}
              met: {type: boolean, description: Whether it meets the target.}
        gaps: {ref: strings, description: Why values are missing.}
        needs: {type: string, description: What is needed to close the gaps.}
        expr: {type: string, description: Its PromQL. Empty if it depends on your exporter.}
