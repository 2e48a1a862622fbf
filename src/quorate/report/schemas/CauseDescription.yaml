description: What quorate diagnose --explain prints for a cause.
properties:
  name: {type: string, description: Its ID.}
  title: {type: string, description: The cause in a few words.}
  description: {type: string, description: What it is and how it is recognized.}
  reads: {ref: strings, description: The resources that it needs.}
  explains: {ref: strings, description: The causes that can be its consequences.}
