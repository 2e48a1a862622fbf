"""The command line: one module for each command, which parses and prints.

A command imports what it runs inside its function, so that help and completion stay fast. It returns its exit code.
"""
