"""Logs as data: their lines, the messages that phrases find in them, and what has been overcome since."""
