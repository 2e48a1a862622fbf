description: What quorate diagnose --explain prints for a cause.
properties:
  name: {type: string, description: Its ID.}
  title: {type: string, description: The cause in a few words.}
  description: {type: string, description: What it is and how it is recognized.}
  reads: {ref: strings, description: The resources that it needs.}
  phase: {enum: [creation, scheduling, start, run, requests, rollout, deletion, upkeep], description: What it breaks.}
  depth: {enum: [symptom, message, mechanism, reason, origin], description: "How far it gets. A deeper cause explains those of its own and of later phases."}
