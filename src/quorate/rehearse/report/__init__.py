"""The report of a rehearsal: a table for the terminal, and plain data for JSON and YAML."""
