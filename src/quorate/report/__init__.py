"""All output: one renderer for each format, behind one boundary for untrusted text.

output      the only module that writes to stdout and stderr
formats     a command's result, and the renderer for each value of -o
document    how a command describes its report; terminal (with shell), markdown and html render it
data        JSON and YAML; shapes has the parts that kinds share, and schema their JSON Schema
sarif       findings for code scanning
junit       test results for CI servers

Each of them passes all text through `quorate.model.redaction.sanitize`, which masks secrets and removes control characters.
This package imports no command. It imports rich, Jinja2 and junitparser only for the format that needs them.
"""
