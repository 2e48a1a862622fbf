"""All output: one renderer for each format, behind one boundary for untrusted text.

output      the only module that writes to stdout and stderr
document    how a command describes its report; terminal, markdown and html render that
formats     which renderer serves which value of -o
data        JSON, YAML and CSV
sarif       findings for code scanning
junit       test results for CI servers

Each of them passes all text through `quorate.model.redaction.sanitize`, which masks secrets and removes control characters.
This package imports no command. It imports rich, Jinja2 and junitparser only for the format that needs them.
"""
