"""Answers a question about a failure (`quorate watch what-if`) by simulating it in a copy of the cluster."""
