"""Pods and their containers: states, crashes, probes, images and what they are configured with."""
