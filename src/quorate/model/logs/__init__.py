"""Log analysis: lines, the messages that known phrases match, and which problems have since been resolved."""
