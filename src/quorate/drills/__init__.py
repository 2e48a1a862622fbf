"""Drills: failures that are simulated against an application, and their verdicts. Rehearse, audit and watch share them."""
