"""Serves a simulated cluster to kubectl and other clients: HTTP, DNS, webhooks, persistence."""
