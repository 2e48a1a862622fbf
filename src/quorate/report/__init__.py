"""All output: one renderer for each format, behind one boundary for untrusted text.

redaction   the boundary: masks secrets, removes control characters
output      the only module that writes to stdout and stderr
document    how a command describes its report; terminal, markdown and html render that
data        JSON, YAML and CSV
sarif       findings for code scanning
junit       test results for CI servers

This package imports no command. It imports rich, Jinja2 and junitparser only for the format that needs them.
"""
