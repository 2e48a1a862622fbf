"""Fix a finding: choose a remedy, plan its steps, check that they are safe, execute them and report the result."""
